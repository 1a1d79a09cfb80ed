// For readers who prefer reduced motion: nothing moves until asked, and then in steps.

import { t } from "../support/texts.mjs";
import { expect, isolated as test, Playground } from "./playground.mjs";

test.use({ contextOptions: { reducedMotion: "reduce" } });

test("reduced motion disables autoplay", async ({ page }) => {
  const playground = await Playground.open(page);
  expect(await page.evaluate(() => matchMedia("(prefers-reduced-motion: reduce)").matches)).toBe(true);
  await expect(playground.button(t("controls.play"))).toBeVisible();
  const { nowUs } = await playground.snapshot();
  expect(await playground.movesDuring(30)).toBe(0);
  expect((await playground.snapshot()).nowUs).toBe(nowUs);
});

test("playback advances in discrete steps", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  // At a slower speed, every event would cause a step too.
  await playground.set("speed", "100");
  await playground.button(t("controls.play")).click();
  await expect.poll(() => playground.movesDuring(60)).toBeGreaterThan(0);
  expect(await playground.movesDuring(60)).toBeLessThan(10);
});

test("every step updates the clock, the ARIA value of the slider and the timers", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.call("seek", 1_000_000);
  await playground.set("speed", "100");
  await playground.button(t("controls.play")).click();
  const readTexts = () =>
    playground.host.evaluate(({ shadowRoot }) => [
      shadowRoot.querySelector(".clock").textContent,
      shadowRoot.querySelector(".lanes").getAttribute("aria-valuenow"),
      [...shadowRoot.querySelectorAll(".remaining")].map(({ textContent }) => textContent).join(),
    ]);
  for (let step = 0; step < 3; step++) {
    const before = await readTexts();
    const unchangedTexts = async () => (await readTexts()).filter((words, which) => words === before[which]);
    await expect.poll(unchangedTexts, { timeout: 2_000 }).toEqual([]);
  }
});

/** Counts how often the clock (`steps`) and the canvas (`pictures`) change in three seconds. Runs in the page. */
async function countChanges({ shadowRoot }) {
  const clock = shadowRoot.querySelector(".clock");
  const canvas = shadowRoot.querySelector("canvas");
  const copy = Object.assign(document.createElement("canvas"), { width: canvas.width, height: canvas.height });
  const readCanvas = () => {
    const context = copy.getContext("2d");
    context.clearRect(0, 0, copy.width, copy.height);
    context.drawImage(canvas, 0, 0);
    return copy.toDataURL();
  };

  let steps = 0;
  let pictures = 0;
  let before;
  for (const end = performance.now() + 3_000; performance.now() < end;) {
    await new Promise(requestAnimationFrame);
    // Wait until everything has been painted.
    await new Promise((resolve) => setTimeout(resolve));
    const current = { clock: clock.textContent, messages: readCanvas() };
    if (before && current.clock !== before.clock) steps++;
    if (before && current.messages !== before.messages) pictures++;
    before = current;
  }
  return { steps, pictures };
}

test("messages are not redrawn between steps", async ({ page }) => {
  const playground = await Playground.open(page, "index.html?seed=7");
  await playground.call("seek", 1_000_000);
  await playground.set("writes-per-second", "50");
  await playground.call("play");

  const changes = await playground.host.evaluate(countChanges);
  expect(changes.steps).toBeGreaterThan(1);
  // The browser may show the canvas some frames after the clock.
  expect(changes.pictures).toBeLessThanOrEqual(changes.steps + 1);
});

test("no CSS animation runs", async ({ page }) => {
  const playground = await Playground.open(page);
  await playground.call("seek", 1_000_000);
  await playground.shape(1).click();
  await expect(playground.label(1)).toContainText(t("ring.crashed"));
  // Paused animations are fine: the page sets their time directly.
  const animations = await playground.host.evaluate((element) => {
    const all = [...element.shadowRoot.getAnimations(), ...document.getAnimations()];
    return all.filter(({ playState }) => playState !== "paused").length;
  });
  expect(animations).toBe(0);
});
