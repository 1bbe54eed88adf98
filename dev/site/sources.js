// Pages for the source files and folders that the manual links to. The site thus needs no host of the repository.
import fs from 'node:fs'
import path from 'node:path'
import highlighter from 'highlight.js'
import { base, files, here, isImage, read, root, site, write } from './layout.js'

const LANGUAGES = { conf: 'ini', proto: 'protobuf' }

const linked = new Set()

/** Returns the address of a file or folder in the site, and notes that it needs a page. */
export function linkToSource(name) {
  linked.add(name)
  if (!files.includes(name)) return `source/${name}/index.html`
  return isImage(name) ? `source/${name}` : `source/${name}.html`
}

/** Writes no page for a name that the repository lacks, so that check.js reports the link. */
export function writeSources() {
  const colours = (name) => read(`${here}/node_modules/highlight.js/styles/${name}.css`)
  write(
    `${site}/source/style.css`,
    `${read(`${here}/sources.css`)}${colours('github')}@media (prefers-color-scheme: dark) {${colours('github-dark')}}`
  )
  // The loop also visits the files that the list of a folder adds.
  for (const name of linked) {
    const output = `${site}/${linkToSource(name)}`
    const below = files.filter((file) => file.startsWith(`${name}/`))
    if (below.length > 0) {
      write(output, page(name, list(name, below)))
    } else if (files.includes(name)) {
      write(output, isImage(name) ? fs.readFileSync(`${root}/${name}`) : page(name, code(name)))
    }
  }
}

function list(folder, below) {
  const item = (file) => `<li><a href="${base}${encodeURI(linkToSource(file))}">${escape(path.relative(folder, file))}</a>`
  return `<ul>${below.map(item).join('\n')}</ul>`
}

function code(file) {
  const text = read(file)
  if (text.includes('\0')) return '<p>This file is binary. Open it in a clone of the repository.</p>'
  const extension = path.extname(file).slice(1)
  const language = LANGUAGES[extension] ?? extension
  return `<pre>${highlighter.getLanguage(language) ? highlighter.highlight(text, { language }).value : escape(text)}</pre>`
}

function page(name, body) {
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escape(path.basename(name))} | Troupe</title>
<link rel="stylesheet" href="${base}source/style.css">
<h1><a href="${base}">Troupe</a> / ${escape(name)}</h1>
${body}
</html>
`
}

function escape(text) {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')
}
