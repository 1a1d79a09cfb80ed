// No work without need: a playground that cannot be seen or stands still asks for no picture of the screen.

import { expect, isolated as test, Playground } from './playground.mjs';

test.beforeEach(async ({ page }) => {
  await page.addInitScript(() => {
    const own = globalThis.requestAnimationFrame.bind(globalThis);
    const count = { asked: 0 };
    globalThis.requestAnimationFrame = (callback) => {
      count.asked++;
      return own(callback);
    };
    /** How often the page asks for a picture while so many go by. */
    globalThis.askedDuring = async (frames) => {
      const before = count.asked;
      for (let frame = 0; frame < frames; frame++) await new Promise(own);
      return count.asked - before;
    };
    // No driver of browsers can cover a window; the page is only told that it is.
    let state = 'visible';
    Object.defineProperty(document, 'visibilityState', { get: () => state });
    Object.defineProperty(document, 'hidden', { get: () => state === 'hidden' });
    globalThis.setVisibility = (next) => {
      state = next;
      document.dispatchEvent(new Event('visibilitychange'));
    };
  });
});

const FRAMES = 20;
// Between messages it asks for every third picture.
const RUNNING = FRAMES / 5;
const asked = (page) => page.evaluate((frames) => globalThis.askedDuring(frames), FRAMES);

test('while messages fly it asks once for each picture', async ({ page }) => {
  // At the default speed, with messages in flight all the time.
  const playground = await Playground.open(page, 'index.html?seed=7&writes-per-second=200');
  await playground.call('seek', 1_000_000);
  // The frame in which the count begins or ends may be missed.
  await expect.poll(() => asked(page)).toBeGreaterThanOrEqual(FRAMES - 1);
  expect(await asked(page)).toBeLessThanOrEqual(FRAMES + 1);
});

test('while only timers move it asks for few pictures, and time goes on @chromium', async ({ page }) => {
  const playground = await Playground.open(page, 'index.html?seed=7&nodes=1');
  const { nowUs } = await playground.snapshot();
  await expect.poll(() => asked(page)).toBeLessThan(FRAMES / 2);
  await expect.poll(async () => (await playground.snapshot()).nowUs).toBeGreaterThan(nowUs + 20_000);
});

test('while it plays nearly every picture is another one @chromium', async ({ page }) => {
  const playground = await Playground.open(page);
  await playground.set('speed', '5');
  expect(await playground.movesDuring(60)).toBeGreaterThan(40);
});

test('while it is paused it does nothing @chromium', async ({ page }) => {
  const playground = await Playground.open(page);
  await playground.button('Pause').click();
  await expect(playground.button('Play')).toBeVisible();
  expect(await asked(page)).toBe(0);
  await playground.button('Play').click();
  await expect.poll(() => asked(page)).toBeGreaterThan(RUNNING);
});

test('while the document is hidden it does nothing, and time is paused', async ({ page }) => {
  const playground = await Playground.open(page);
  await expect.poll(() => asked(page)).toBeGreaterThan(RUNNING);
  await page.evaluate(() => globalThis.setVisibility('hidden'));
  expect(await asked(page)).toBe(0);
  const { nowUs } = await playground.snapshot();
  expect(await asked(page)).toBe(0);
  expect((await playground.snapshot()).nowUs).toBe(nowUs);
  await page.evaluate(() => globalThis.setVisibility('visible'));
  await expect.poll(() => asked(page)).toBeGreaterThan(RUNNING);
  await expect.poll(async () => (await playground.snapshot()).nowUs).toBeGreaterThan(nowUs);
});

test('while it is off the screen it does nothing @chromium', async ({ page }) => {
  await page.setViewportSize({ width: 800, height: 500 });
  const playground = await Playground.open(page, 'example.html');
  await playground.host.scrollIntoViewIfNeeded();
  await playground.call('play');
  await expect.poll(() => asked(page)).toBeGreaterThan(RUNNING);
  await page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight));
  await expect.poll(() => asked(page)).toBe(0);
  const { nowUs } = await playground.snapshot();
  expect(await asked(page)).toBe(0);
  expect((await playground.snapshot()).nowUs).toBe(nowUs);
  await playground.host.scrollIntoViewIfNeeded();
  await expect.poll(() => asked(page)).toBeGreaterThan(RUNNING);
});

test('taken out of the page it does nothing @chromium', async ({ page }) => {
  const playground = await Playground.open(page, 'example.html');
  await playground.call('play');
  await expect.poll(() => asked(page)).toBeGreaterThan(RUNNING);
  await playground.host.evaluate((element) => {
    globalThis.kept = element;
    element.remove();
  });
  await expect.poll(() => asked(page)).toBe(0);
  expect(await asked(page)).toBe(0);
  await page.evaluate(() => document.querySelector('main').prepend(globalThis.kept));
  await expect.poll(() => asked(page)).toBeGreaterThan(RUNNING);
});
