import fs from 'node:fs'
import path from 'node:path'

// redirects has the address of each page that has become a section of another page, and the address of that section.
export const redirects = Object.entries(JSON.parse(fs.readFileSync(path.join(import.meta.dirname, 'moved.json'), 'utf8')))
  .map(pages => pages.map(page => page.replace('.md', '.html')))

// writeRedirects adds a file for each old address to the built site, because a static host has no other way to redirect.
// The anchor of a link is kept, since the headings have moved with their page.
export function writeRedirects({ outDir, site }) {
  for (const [from, to] of redirects) {
    const [page, section] = (site.base + to).split('#')
    fs.writeFileSync(path.join(outDir, from), `<!DOCTYPE html>
<html lang="en">
<meta charset="utf-8">
<title>This page has moved</title>
<script>location.replace('${page}' + (location.hash || '#${section}'))</script>
<a href="${page}#${section}">This page has moved.</a>
</html>
`)
  }
}
