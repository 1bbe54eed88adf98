// The places of the site's inputs and outputs. The site has the folders of the repository.
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

export const here = path.dirname(fileURLToPath(import.meta.url))
export const root = path.resolve(here, '../..')
export const javadoc = `${here}/target/javadoc`
export const pages = `${here}/target/pages`
export const site = `${root}/target/site`

/** The path of the site on its host, with a slash at both ends. */
export const base = path.join('/', process.env.SITE_BASE ?? '', '/')

/** The modules that have types for applications. */
export const apiModules = [
  'sharding',
  'integrations/management',
  'integrations/projection',
  'testkit',
  'actors',
  'persistence',
  'protocols'
]

/** The files that Git tracks. No other file of the checkout gets into the site. */
export const files = execFileSync('git', ['ls-files', '-z'], { cwd: root, encoding: 'utf8', maxBuffer: 2 ** 26 })
  .split('\0')
  .filter((file) => file && fs.existsSync(`${root}/${file}`))

export const artifactOf = (module) => `troupe-${path.basename(module)}`
export const pageOf = (file) => file.replace(/(^|\/)README\.md$/, '$1index.md')
export const isImage = (file) => /\.(png|svg|jpe?g|gif)$/.test(file)
export const isExternal = (link) => /^([a-z][a-z+]*:|\/\/)/i.test(link)
export const read = (file) => fs.readFileSync(path.resolve(root, file), 'utf8')

export function write(file, content) {
  fs.mkdirSync(path.dirname(file), { recursive: true })
  fs.writeFileSync(file, content)
}
