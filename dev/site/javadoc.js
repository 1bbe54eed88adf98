// Builds the Javadoc of each artifact with the settings of a release.
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import { apiModules, artifactOf, javadoc, root } from './layout.js'

const outputOf = (module) => `${root}/${module}/target/reports/apidocs`
const stampOf = (module) => `${root}/${module}/target/maven-javadoc-plugin-stale-data.txt`

// Javadoc would keep the pages of deleted types.
for (const old of [javadoc, ...apiModules.map(outputOf), ...apiModules.map(stampOf)]) {
  fs.rmSync(old, { recursive: true, force: true })
}

const options = ['-B', '-ntp', '-Dmaven.test.skip', '-pl', apiModules.join(), '-am']
const maven = spawnSync('mvn', [...options, 'package', 'javadoc:javadoc-no-fork'], { cwd: root, stdio: 'inherit' })
if (maven.status !== 0) process.exit(1)

for (const module of apiModules) {
  fs.cpSync(outputOf(module), `${javadoc}/${artifactOf(module)}`, { recursive: true, dereference: true })
}
