// What the first picture does not need comes in a second file: nobody notices, unless it does not come.

import { expect, isolated as test, Playground } from './playground.mjs';

const FILE = '**/split_late.wasm';

/** Keeps the file back until the function that this gives is called. */
async function hold(page) {
  let letGo;
  const held = new Promise((resolve) => (letGo = resolve));
  await page.route(FILE, async (route) => {
    await held;
    await route.continue();
  });
  return letGo;
}

/** The page as it is until the file comes: time can stand and run, and all else waits. */
async function openEarly(page) {
  await page.goto('index.html?seed=7');
  const playground = new Playground(page.locator('raft-playground'));
  await playground.button('Pause').click();
  return playground;
}

test('it is there before anybody asks for it @chromium', async ({ page, watch }) => {
  const playground = await Playground.open(page);
  await expect(playground.host.locator('dialog')).toBeAttached();
  expect(watch.requests.filter((address) => address.endsWith('split_late.wasm'))).toHaveLength(1);
});

test('in an article it comes when somebody turns to an element, or looks at it for a while', async ({ page, watch }) => {
  const later = () => watch.requests.filter((address) => /\/(split|chunk)_/.test(address));
  await page.goto('example.html');
  const first = new Playground(page.locator('#first'));
  await expect(first.host.locator('.story')).toContainText('Press Play');
  expect(later()).toEqual([]);
  // A script that only listens hears of it, too.
  await page.evaluate(() => new Promise((resolve) => document.addEventListener('raft-ready', resolve, { once: true })));
  expect(later()).not.toEqual([]);

  await page.reload();
  await page.evaluate(() => {
    document.addEventListener('raft-change', ({ target }) => (globalThis.seen = target.snapshot().servers.length));
  });
  await first.shape(3).click();
  await expect.poll(() => page.evaluate(() => globalThis.seen)).toBe(5);
  await first.button('Play').click();
  await expect(first.host.locator('.story')).toContainText('S5');
});

test('in an article, the first press on “Open in full” counts @chromium', async ({ page }) => {
  await page.goto('example.html');
  const full = page.waitForEvent('popup');
  await page.locator('#first .full').click();
  await expect.poll(async () => (await full).url()).toContain('#v1.');
});

test('in an article, Play and `ready` try again what could not be loaded', async ({ page, watch }) => {
  watch.expects(/ERR_FAILED|failed: |Loading failed|NS_ERROR|NetworkError|console: (\{\}|Error)|Failed to fetch/);
  const rest = /\/(split|chunk)_/;
  await page.route(rest, (route) => route.abort());
  await page.goto('example.html');
  const [first, second] = ['#first', '#second'].map((id) => new Playground(page.locator(id)));
  await first.button('Play').click();
  await expect(first.host.getByRole('alert')).toContainText('could not be loaded');
  const isReady = () => second.host.evaluate((element) => element.ready.then(() => true, () => false));
  expect(await isReady()).toBe(false);
  await page.unroute(rest);
  await expect.poll(isReady).toBe(true);
  await expect(first.host.locator('.story')).toContainText('S5');
});

test('details open when it is there, and nothing moves before @chromium', async ({ page }) => {
  const letGo = await hold(page);
  const playground = await openEarly(page);
  const panels = playground.host.locator('.stage, .tabs, .logs, .transport');
  const places = () => panels.evaluateAll((all) => all.map((panel) => JSON.stringify(panel.getBoundingClientRect())));
  const before = await places();
  await playground.host.locator('.opens-diagram').click();
  await playground.label(2).locator('.name').click();
  expect(await places()).toEqual(before);
  letGo();
  await expect(playground.host.locator('.details')).toBeVisible();
  await expect(playground.host.locator('.diagram')).toBeVisible();
});

for (const [what, open, opened] of [
  ['a list', (playground) => playground.button('Partition').click(), '#partition'],
  ['the rules', (playground) => playground.button('Rules').click(), '#rules'],
  ['the help', (playground) => playground.button('Help').click(), 'dialog'],
  ['the menu of a server', (playground) => playground.shape(3).click({ button: 'right' }), '.menu'],
]) {
  test(`${what} opens when it is there @chromium`, async ({ page }) => {
    const letGo = await hold(page);
    const playground = await openEarly(page);
    await open(playground);
    await expect(playground.host.locator(opened)).toBeHidden();
    letGo();
    await expect(playground.host.locator(opened)).toBeVisible();
    await expect(playground.host.locator(opened).getByRole('button').or(playground.host.getByRole('menuitem')).first()).toBeVisible();
  });
}

test('what is done before it is there happens then, and is told @chromium', async ({ page }) => {
  const letGo = await hold(page);
  const playground = await openEarly(page);
  await playground.shape(3).click();
  await playground.host.locator('.write').click();
  const isReady = () => playground.host.evaluate((element) => Promise.race([element.ready.then(() => true), false]));
  expect(await isReady()).toBe(false);
  letGo();
  await playground.ready();
  const { servers } = await playground.snapshot();
  expect(servers.map(({ role }) => role === 'crashed')).toEqual([false, false, true, false, false]);
  await expect(playground.host.locator('.story')).toContainText('S3');
});

test('a file that does not come is told where somebody asks for it, and the next try loads it', async ({ page, watch }) => {
  // Firefox prints errors of a program without their text.
  watch.expects(/split_late\.wasm|404|WebAssembly|console: (\{\}|Error)$/);
  await page.route(FILE, (route) => route.fulfill({ status: 404, contentType: 'text/plain', body: 'not found' }));
  const playground = await openEarly(page);
  const message = page.getByRole('alert');
  const problem = playground.host.evaluate((element) => element.ready.catch((reason) => reason.message));
  expect(await problem).toContain('could not be loaded');
  await expect(message).toBeHidden();
  await playground.button('Help').click();
  await expect(message).toContainText('This part of the playground could not be loaded.');
  await playground.button('Try again').click();
  await expect(message).toBeVisible();
  await page.unroute(FILE);
  await playground.button('Try again').click();
  await expect(playground.host.getByRole('dialog', { name: 'Help' })).toBeVisible();
  await expect(message).toBeHidden();
  await playground.ready();
});

test('the link of an example shows no other cluster until it is there @chromium', async ({ page }) => {
  const letGo = await hold(page);
  await page.goto('index.html#example=split-vote&step=2');
  await expect(page.locator('.ring')).toBeAttached();
  await expect(page.locator('.ring')).toBeHidden();
  letGo();
  await expect(page.locator('.example')).toBeVisible();
  await page.goto('');
  await expect(page.locator('.first-steps')).toBeVisible();
});

test('until it is there, the list of events does not deny an election @chromium', async ({ page }) => {
  await hold(page);
  await page.goto('index.html?seed=7');
  const playground = new Playground(page.locator('raft-playground'));
  await playground.leader();
  await playground.button('Pause').click();
  await expect(playground.button('Play')).toBeVisible();
  await expect(playground.story()).toHaveText('Loading the events …');
});
