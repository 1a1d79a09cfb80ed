// The npm package in the production builds of bundlers and frameworks: each folder of systems/ is a site as the manual
// describes it. `cargo xtask systems` has made the package in target/npm, and names the systems to try in PLAYGROUND_SYSTEMS.

import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { chromium } from 'playwright-core';

import { chromium as settings } from './playwright.config.mjs';
import { npm, pack } from './programs.mjs';
import { serve } from './server.mjs';
import { zh } from './texts.mjs';

const systems = fileURLToPath(new URL('systems', import.meta.url));
const chosen = process.env.PLAYGROUND_SYSTEMS?.split(' ').filter(Boolean) ?? [];
// Outside the repository, so that no build system mistakes the repository for its project.
const work = mkdtempSync(join(tmpdir(), 'raft-playground-'));
/** Further arguments for the build, for systems with several bundlers. */
const VARIANTS = { next: [['--turbopack'], ['--webpack']] };

process.env.NEXT_TELEMETRY_DISABLED = '1';

let packed;
let browser;

before(async () => {
  packed = pack(work);
  browser = await chromium.launch(settings.launchOptions);
});

after(async () => {
  await browser?.close();
  rmSync(work, { recursive: true });
});

/** Exercises every file of the package. */
async function use(address) {
  const page = await browser.newPage();
  const problems = [];
  page.on('response', (response) => response.ok() || response.url().endsWith('favicon.ico') || problems.push(response.url()));
  page.on('pageerror', (error) => problems.push(error.message));
  await page.goto(address);
  const playground = page.locator('raft-playground');
  await playground.getByRole('button', { name: 'Nobody' }).waitFor();
  await page.getByRole('button', { name: 'Crash the leader' }).click();
  await page.waitForFunction(() => document.querySelector('#one').snapshot().servers.filter(({ role }) => role === 'crashed').length === 2);
  assert.match(await playground.evaluate((element) => element.toSVG()), /^<svg/);
  await playground.evaluate((element) => element.setAttribute('lang', 'zh'));
  await playground.getByRole('button', { name: zh('controls.pause') }).waitFor();

  // The site names no page, so a link leads to the element itself.
  const [link, hash] = await playground.evaluate((element) => (element.pause(), [element.shareUrl(), element.snapshot().traceHash]));
  await page.goto('about:blank');
  await page.goto(link);
  await playground.locator('.playground').waitFor();
  assert.equal(await playground.evaluate(async (element) => (await element.ready).snapshot().traceHash), hash);
  assert.deepEqual(problems, []);
  await page.close();
}

for (const name of chosen.length ? chosen : readdirSync(systems)) {
  test(`the package runs in ${name}`, async (context) => {
    const site = join(work, name);
    context.after(() => rmSync(site, { recursive: true, force: true }));
    cpSync(join(systems, name), site, { recursive: true });
    npm(site, 'install', '--engine-strict', '--no-audit', '--no-fund', packed);
    for (const variant of VARIANTS[name] ?? [[]]) {
      npm(site, 'run', 'build', '--', ...variant);
      const server = await serve(join(site, 'out'), 0);
      context.after(() => server.close());
      await use(`http://127.0.0.1:${server.address().port}/`);
    }
  });
}
