import { defineConfig } from 'vitepress'
import { configureMarkdown, slugify } from './markdown.js'
import { introduction, sections } from './navigation.js'
import { repository } from './repository.js'

// Only the guide and the group of the open page are unfolded.
const sidebar = sections().map(group => ({ ...group, collapsed: group.text !== 'Guide' }))

const firstLink = entry => entry.link ?? firstLink(entry.items[0])

// Three Pods in one frame: a gang.
const icon = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32"><rect x="1" y="1" width="30" height="30" rx="8" fill="#0f766e"/><g fill="#fff"><rect x="6" y="12" width="5" height="8" rx="1.5"/><rect x="13.5" y="12" width="5" height="8" rx="1.5"/><rect x="21" y="12" width="5" height="8" rx="1.5"/></g></svg>`
const iconURL = `data:image/svg+xml,${encodeURIComponent(icon)}`

export default defineConfig({
  lang: 'en',
  title: 'Gangway',
  description: introduction(),
  head: [['link', { rel: 'icon', type: 'image/svg+xml', href: iconURL }]],
  outDir: '../dist/docs',
  cacheDir: '.vitepress/node_modules/.vite',

  // GitHub shows README.md as the page of its folder.
  rewrites: file => file.replace(/(^|\/)README\.md$/, '$1index.md'),
  transformPageData(page) {
    if (page.relativePath === 'index.md') page.frontmatter = home()
  },
  markdown: {
    attrs: { disable: true },
    anchor: { slugify },
    config: configureMarkdown,
  },

  themeConfig: {
    logo: { src: iconURL, alt: '' },
    nav: [
      ...sidebar.map(group => ({ text: group.text, link: firstLink(group) })),
      { text: 'GitHub', link: repository },
    ],
    sidebar,
    outline: [2, 3],
    search: { provider: 'local' },
    editLink: { pattern: `${repository}/edit/main/docs/:path`, text: 'Edit this page' },
    footer: { message: 'Apache License 2.0' },
  },
  vite: {
    plugins: [{
      // The packages are in .vitepress, where imports of the pages above would not find them.
      name: 'packages',
      enforce: 'pre',
      configResolved({ optimizeDeps }) {
        optimizeDeps.include = optimizeDeps.include.filter(name => !name.startsWith('vitepress >'))
      },
      resolveId: {
        order: 'pre',
        handler(source, importer, options) {
          if (/^vue(\/|$)/.test(source)) return this.resolve(source, import.meta.filename, { ...options, skipSelf: true })
        },
      },
    }],
  },
})

function home() {
  return {
    layout: 'home',
    hero: {
      name: 'Gangway',
      tagline: introduction(),
      actions: [
        { theme: 'brand', text: 'Quick start', link: '/guide/quick-start' },
        { theme: 'alt', text: 'Serve a model', link: '/guide/serve' },
      ],
    },
  }
}
