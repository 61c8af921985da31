// Opens every page of the built site in Chromium. The browser gets the files from this process, without a server,
// and a request to another host fails the test.
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { after, before, test } from 'node:test'
import { chromium } from 'playwright-core'

const site = path.resolve(import.meta.dirname, '../../dist/docs')
const host = 'https://docs.example'
const sizes = { wide: { width: 1440, height: 900 }, narrow: { width: 360, height: 740 } }

let browser, page
const problems = []

before(async () => {
  browser = await chromium.launch({ executablePath: browserProgram() })
  page = await browser.newPage({ viewport: sizes.wide })
  await page.route('**/*', serve)
  page.on('console', message => {
    if (['error', 'warning'].includes(message.type())) problems.push(`${page.url()}: ${message.text()}`)
  })
  page.on('pageerror', error => problems.push(`${page.url()}: ${error}`))
})

after(() => browser?.close())

test('every page', async () => {
  const anchors = new Map()
  const links = []
  const queue = ['/']
  for (const address of queue) {
    await page.goto(host + address)
    await page.waitForFunction(() => document.querySelector('#app').__vue_app__)
    await page.locator('.diagram:not(:has(svg))').first().waitFor({ state: 'detached' })
      .catch(error => problems.push(`${address}: a diagram was not drawn: ${error}`))
    const found = await page.evaluate(() => ({
      anchors: [...document.querySelectorAll('[id]')].map(({ id }) => id),
      links: [...document.links].map(({ href }) => href),
      images: [...document.images].filter(image => image.naturalWidth === 0).map(({ src }) => src),
    }))
    anchors.set(address, new Set(found.anchors))
    for (const image of found.images) problems.push(`${address}: the image ${image} is empty`)
    for (const link of new Set(found.links)) {
      const { origin, pathname, hash } = new URL(link)
      if (origin !== host) continue
      links.push({ from: address, to: pathname, anchor: decodeURIComponent(hash.slice(1)) })
      if (!queue.includes(pathname)) queue.push(pathname)
    }
    for (const [size, viewport] of Object.entries(sizes)) {
      await page.setViewportSize(viewport)
      const excess = await page.evaluate(() => {
        const header = [...document.querySelectorAll('header a')].map(link => Math.round(link.getBoundingClientRect().right))
        return Math.max(document.documentElement.scrollWidth, ...header) - document.documentElement.clientWidth
      })
      if (excess > 0) problems.push(`${address}: ${excess} pixels too wide for a ${size} screen`)
    }
    await page.setViewportSize(sizes.wide)
  }
  for (const { from, to, anchor } of links) {
    if (anchor && !anchors.get(to).has(anchor)) problems.push(`${from}: link to ${to}#${anchor}, which does not exist`)
  }
  for (const file of fs.readdirSync(site, { recursive: true })) {
    const address = '/' + file.replace(/(^|\/)index\.html$/, '$1')
    if (file.endsWith('.html') && file !== '404.html' && !anchors.has(address)) problems.push(`no page has a link to ${address}`)
  }
  assert.deepEqual(problems, [])
})

test('only the guide is unfolded', async () => {
  await page.goto(`${host}/guide/quick-start.html`)
  assert.deepEqual(await page.locator('.VPSidebarItem.level-0:not(.collapsed) > .item').allInnerTexts(), ['Guide'])
})

test('diagrams follow the color scheme', async () => {
  await page.goto(`${host}/architecture.html`)
  const diagram = page.locator('.diagram svg')
  const light = await diagram.innerHTML()
  await page.emulateMedia({ colorScheme: 'dark' })
  await page.waitForFunction(before => document.querySelector('.diagram svg')?.innerHTML !== before, light)
  await page.emulateMedia({ colorScheme: 'light' })
})

test('search', async () => {
  await page.goto(host)
  await page.getByRole('button', { name: 'Search' }).click()
  await page.getByRole('searchbox').fill('maxSurge')
  await page.locator('.result', { hasText: 'Rollouts' }).first().click()
  await page.waitForURL(`${host}/rollouts.html*`)
  assert.deepEqual(problems, [])
})

async function serve(route) {
  const url = new URL(route.request().url())
  const file = path.join(site, url.pathname, url.pathname.endsWith('/') ? 'index.html' : '')
  if (url.origin === host && fs.existsSync(file)) return route.fulfill({ path: file })
  problems.push(`${page.url()}: request to ${url}, which does not exist`)
  return route.fulfill({ status: 404 })
}

function browserProgram() {
  const names = ['chromium', 'chromium-browser', 'google-chrome']
  const programs = process.env.PATH.split(path.delimiter).flatMap(folder => names.map(name => path.join(folder, name)))
  return programs.find(program => fs.existsSync(program)) ?? assert.fail(`none of ${names.join(', ')} is in PATH`)
}
