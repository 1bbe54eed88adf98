// Fails if the built site has a broken link, or if its HTML or CSS loads anything from another host.
import fs from 'node:fs'
import path from 'node:path'
import { base, isExternal, read, site } from './layout.js'

const built = new Set(fs.readdirSync(site, { recursive: true }))
const texts = new Map([...built].filter((file) => /\.(html|css)$/.test(file)).map((file) => [file, read(`${site}/${file}`)]))
const faults = new Set()

for (const [file, text] of texts) {
  const references = file.endsWith('.css')
    ? text.matchAll(/(url\(|@import\s*(?=["']))["']?([^"')]+)/g)
    : text.matchAll(/<(\w+)\s(?:[^<>]*?\s)?(?:href|src)="([^"]+)"/g)
  // Javadoc checks its own links.
  const checksLinks = file.endsWith('.html') && !file.startsWith('api/troupe-')
  for (const [, tag, link] of references) {
    if (isExternal(link)) {
      if (tag !== 'a' && !link.startsWith('data:')) faults.add(`${file} loads ${link} from another host`)
    } else if (checksLinks && !leadsSomewhere(file, link)) {
      faults.add(`${file} has a broken link to ${link}`)
    }
  }
}

function leadsSomewhere(file, link) {
  const { pathname, hash } = new URL(link, `file://${base}${file}`)
  const target = path.relative(base, decodeURIComponent(pathname).replace(/\/$/, '/index.html'))
  return built.has(target) && (!hash || texts.get(target)?.includes(` id="${decodeURIComponent(hash.slice(1))}"`))
}

if (faults.size > 0) {
  console.error([...faults, 'Correct the Markdown. A new file needs "git add".'].join('\n'))
  process.exit(1)
}
console.log('The site is in target/site. To look at it: npm --prefix dev/site run serve')
