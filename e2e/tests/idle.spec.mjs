// No needless work: a hidden or paused playground requests no animation frames.

import { t } from "../support/texts.mjs";
import { expect, isolated as test, Playground } from "./playground.mjs";

test.beforeEach(async ({ page }) => {
  await page.addInitScript(() => {
    const nativeRequestFrame = globalThis.requestAnimationFrame.bind(globalThis);
    const count = { asked: 0 };
    globalThis.requestAnimationFrame = (callback) => {
      count.asked++;
      return nativeRequestFrame(callback);
    };

    /** How many animation frames the page requests during the given number of frames. */
    globalThis.askedDuring = async (frames) => {
      const before = count.asked;
      for (let frame = 0; frame < frames; frame++) await new Promise(nativeRequestFrame);
      return count.asked - before;
    };

    // Browser drivers cannot hide a window, so the test fakes the visibility state.
    let state = "visible";
    Object.defineProperty(document, "visibilityState", { get: () => state });
    Object.defineProperty(document, "hidden", { get: () => state === "hidden" });
    globalThis.setVisibility = (next) => {
      state = next;
      document.dispatchEvent(new Event("visibilitychange"));
    };
  });
});

const FRAMES = 20;
// Between messages, the page requests every third frame. One in five leaves a margin.
const REQUESTS_WHILE_PLAYING_MIN = FRAMES / 5;
const requestedFrames = (page) => page.evaluate((frames) => globalThis.askedDuring(frames), FRAMES);

test("every frame is requested once while messages are in flight @firefox", async ({ page }) => {
  // At the default speed, with messages in flight all the time.
  const playground = await Playground.open(page, "index.html?seed=7&writes-per-second=200");
  await playground.call("seek", 1_000_000);
  // The frame in which the count begins or ends may be missed.
  await expect.poll(() => requestedFrames(page)).toBeGreaterThanOrEqual(FRAMES - 1);
  expect(await requestedFrames(page)).toBeLessThanOrEqual(FRAMES + 1);
});

test("few frames are requested while only timers move, and time still advances", async ({ page }) => {
  const playground = await Playground.open(page, "index.html?seed=7&nodes=1");
  const { nowUs } = await playground.snapshot();
  await expect.poll(() => requestedFrames(page)).toBeLessThan(FRAMES / 2);
  await expect.poll(async () => (await playground.snapshot()).nowUs).toBeGreaterThan(nowUs + 20_000);
});

test("nearly every frame changes during playback", async ({ page }) => {
  const playground = await Playground.open(page);
  await playground.set("speed", "5");
  expect(await playground.movesDuring(60)).toBeGreaterThan(40);
});

test("no frames are requested while paused", async ({ page }) => {
  const playground = await Playground.open(page);
  await playground.button(t("controls.pause")).click();
  await expect(playground.button(t("controls.play"))).toBeVisible();
  expect(await requestedFrames(page)).toBe(0);
  await playground.button(t("controls.play")).click();
  await expect.poll(() => requestedFrames(page)).toBeGreaterThan(REQUESTS_WHILE_PLAYING_MIN);
});

test("no frames are requested and time stops while the document is hidden", async ({ page }) => {
  const playground = await Playground.open(page);
  await expect.poll(() => requestedFrames(page)).toBeGreaterThan(REQUESTS_WHILE_PLAYING_MIN);
  await page.evaluate(() => globalThis.setVisibility("hidden"));
  expect(await requestedFrames(page)).toBe(0);
  const { nowUs } = await playground.snapshot();
  expect(await requestedFrames(page)).toBe(0);
  expect((await playground.snapshot()).nowUs).toBe(nowUs);

  await page.evaluate(() => globalThis.setVisibility("visible"));
  await expect.poll(() => requestedFrames(page)).toBeGreaterThan(REQUESTS_WHILE_PLAYING_MIN);
  await expect.poll(async () => (await playground.snapshot()).nowUs).toBeGreaterThan(nowUs);
});

test("no frames are requested while off screen", async ({ page }) => {
  await page.setViewportSize({ width: 800, height: 500 });
  const playground = await Playground.open(page, "example.html");
  await playground.host.scrollIntoViewIfNeeded();
  await playground.call("play");
  await expect.poll(() => requestedFrames(page)).toBeGreaterThan(REQUESTS_WHILE_PLAYING_MIN);

  await page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight));
  await expect.poll(() => requestedFrames(page)).toBe(0);
  const { nowUs } = await playground.snapshot();
  expect(await requestedFrames(page)).toBe(0);
  expect((await playground.snapshot()).nowUs).toBe(nowUs);

  await playground.host.scrollIntoViewIfNeeded();
  await expect.poll(() => requestedFrames(page)).toBeGreaterThan(REQUESTS_WHILE_PLAYING_MIN);
});

test("no frames are requested after removal from the page", async ({ page }) => {
  const playground = await Playground.open(page, "example.html");
  await playground.call("play");
  await expect.poll(() => requestedFrames(page)).toBeGreaterThan(REQUESTS_WHILE_PLAYING_MIN);

  await playground.host.evaluate((element) => {
    globalThis.kept = element;
    element.remove();
  });
  await expect.poll(() => requestedFrames(page)).toBe(0);
  expect(await requestedFrames(page)).toBe(0);

  await page.evaluate(() => document.querySelector("main").prepend(globalThis.kept));
  await expect.poll(() => requestedFrames(page)).toBeGreaterThan(REQUESTS_WHILE_PLAYING_MIN);
});
