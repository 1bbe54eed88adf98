import path from 'node:path'
import { slug } from 'github-slugger'
import { defineConfig } from 'vitepress'
import { base, here, pageOf, pages, read, site } from '../layout.js'
import { likeGitHub } from '../markdown.js'
import { writeSources } from '../sources.js'

/** The indexes of the manual: a group for each heading, with the pages that begin the rows of its table. */
const sidebar = ['docs', 'docs/internals']
  .flatMap((folder) =>
    read(`${folder}/README.md`)
      .split(/^## /m)
      .slice(1)
      .map((section) => ({
        text: section.split('\n')[0],
        items: [...section.matchAll(/^\| \[(.+?)]\((.+?\.md)\)/gm)].map(([, text, file]) => ({
          text,
          link: pageOf(path.join('/', folder, file))
        }))
      }))
  )
  .filter((group) => group.items.length > 0)
  .map((group, index) => ({ ...group, collapsed: index > 0 }))

export default defineConfig({
  title: 'Troupe',
  description: 'Strongly consistent, replicated actors for Apache Pekko',
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  base,
  srcDir: pages,
  srcExclude: ['public/**'],
  outDir: site,
  cacheDir: `${here}/target/cache`,
  ignoreDeadLinks: true, // check.js finds them, and also knows anchors, sources and the Javadoc
  transformPageData(page) {
    if (page.relativePath === 'index.md') page.frontmatter.pageClass = 'readme'
  },
  buildEnd: writeSources,
  vite: { build: { chunkSizeWarningLimit: 2000 } }, // the search index, which is loaded on demand
  markdown: {
    anchor: { slugify: (heading) => slug(heading) },
    attrs: { disable: true },
    languageAlias: { hocon: 'hcl', sbt: 'scala' },
    config: likeGitHub
  },
  themeConfig: {
    nav: [
      { text: 'Manual', link: '/docs/', activeMatch: '^/docs/' },
      { text: 'Javadoc', link: '/api/' },
      { text: 'Changes', link: '/CHANGELOG' }
    ],
    sidebar,
    outline: [2, 3],
    search: {
      provider: 'local',
      options: {
        miniSearch: {
          // Most readers are users, so their pages come before the internals.
          searchOptions: { combineWith: 'AND', boostDocument: (id) => (id.includes('/internals/') ? 0.5 : 1) }
        }
      }
    }
  }
})
