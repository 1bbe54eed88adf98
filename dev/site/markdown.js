// A plugin of markdown-it that renders pages which are written for GitHub.
import path from 'node:path'
import { files, isExternal, pageOf } from './layout.js'
import { linkToSource } from './sources.js'

export function likeGitHub(md) {
  md.core.ruler.push('like-github', ({ tokens, env }) => {
    for (const token of tokens.flatMap((block) => block.children ?? [])) {
      if (token.type === 'link_open') redirect(token, path.dirname(env.relativePath))
      if (token.type === 'code_inline') token.attrSet('v-pre', '') // Vue would evaluate {{ }}
      if (token.type === 'text') token.content = token.content.replace(/^\[ ] /, '☐ ')
    }
  })

  const fence = md.renderer.rules.fence
  md.renderer.rules.fence = (tokens, index, ...rest) =>
    tokens[index].info === 'mermaid'
      ? `<Diagram encoded="${encodeURIComponent(tokens[index].content)}" />`
      : fence(tokens, index, ...rest)
}

/** Points a link to a file or folder of the repository at its page. */
function redirect(link, folder) {
  const [target, anchor] = link.attrGet('href').split('#')
  if (!target || isExternal(target)) return
  const name = path.join(folder, decodeURI(target)).replace(/\/$/, '')
  const markdown = [name, path.join(name, 'README.md')].find((file) => file.endsWith('.md') && files.includes(file))
  const address = path.relative(folder, markdown ? pageOf(markdown) : linkToSource(name))
  link.attrSet('href', anchor ? `${address}#${anchor}` : address)
  if (!markdown) link.attrSet('target', '_self') // the router of VitePress knows only its own pages
}
