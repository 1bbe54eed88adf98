// Collects the input of VitePress: the Markdown and its pictures, the Javadoc, and a list of the API's types.
import fs from 'node:fs'
import path from 'node:path'
import { apiModules, artifactOf, files, here, isImage, javadoc, pageOf, pages, read, root, write } from './layout.js'

if (!fs.existsSync(javadoc)) {
  console.error('The Javadoc is missing: run dev/site/build first.')
  process.exit(2)
}

fs.rmSync(pages, { recursive: true, force: true })
for (const file of files.filter((file) => file.endsWith('.md') || isImage(file))) {
  fs.cpSync(`${root}/${file}`, `${pages}/${pageOf(file)}`)
}
fs.cpSync(javadoc, `${pages}/public/api`, { recursive: true })
fs.cpSync(`${here}/node_modules/@mermaid-js/tiny/dist/mermaid.tiny.js`, `${pages}/public/mermaid.js`)

const introduction = [
  '# Javadoc',
  'To run an application on Troupe, add `troupe-sharding`, and [end its `application.conf`](../docs/start/switch.md) with:',
  read('README.md').match(/```hocon.*?```/s)[0],
  'The [manual](../docs/README.md) explains the rest, and begins with a [tutorial](../docs/start/tutorial.md).'
]
write(`${pages}/api/index.md`, [...introduction, ...apiModules.flatMap(section)].join('\n\n'))

/** Lists the types of a module, so that the site's search finds them. */
function section(module) {
  const artifact = artifactOf(module)
  const link = (text, file) => `<a href="${artifact}/${file}" target="_self">${text}</a>`
  const types = (name) => {
    const folder = name.replaceAll('.', '/')
    return fs
      .readdirSync(`${javadoc}/${artifact}/${folder}`)
      .filter((file) => /^[A-Z]\w*\.html$/.test(file))
      .map((file) => link(path.basename(file, '.html'), `${folder}/${file}`))
  }
  const description = read(`${module}/pom.xml`).match(/<description>(.*?)</s)[1]
  const packages = read(`${javadoc}/${artifact}/element-list`).trim().split('\n')
  return [
    `## ${artifact}`,
    `${description} ${link('Open its Javadoc', 'index.html')}.`,
    ...packages.map((name) => `### ${name}\n\n${types(name).join(', ')}`)
  ]
}
