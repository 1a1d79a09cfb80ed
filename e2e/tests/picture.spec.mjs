// What the ring's picture shows by default and on request, and that the canvas agrees with the exported picture.

import { t } from "../support/texts.mjs";
import { expect, Playground, test } from "./playground.mjs";

// How far a pixel's channel can be from a color and still match it, out of 255.
const CHANNEL_TOLERANCE = 8;
// The side of the square of pixels that is sampled around an entry.
const SAMPLE_SIDE_PX = 16;

/** Paused once every server has committed x=7. */
async function openWithWrite(page, address) {
  const playground = await Playground.openPaused(page, address);
  await playground.call("seek", 1_000_000);
  await playground.call("write", "x", "7");
  await playground.call("seek", 1_500_000);
  return playground;
}

/** The texts of the ring that are in a server's log. */
async function textsInLog(playground, server) {
  const log = await playground.host
    .locator(".ring .tray")
    .nth(server - 1)
    .boundingBox();
  const { texts } = await playground.picture();
  return texts.filter(({ x, y }) => x > log.x && x < log.x + log.width && y > log.y && y < log.y + log.height);
}

test("the default embed shows the logs and a headline, and `guide` shows the list instead", async ({ page }) => {
  const playground = await openWithWrite(page, "example.html");
  for (const server of [1, 2, 3, 4, 5]) {
    expect(
      (await textsInLog(playground, server)).map(({ text }) => text),
      `S${server}'s log`,
    ).toContain("x=7");
  }

  const leader = await playground.leader();
  await playground.shape(leader).click();
  await playground.call("pause");
  const headline = playground.host.locator(".headline");
  await expect(headline).toContainText(`S${leader} is down`);
  await expect(playground.story()).toHaveCount(0);

  await playground.set("show", "ring guide controls");
  await expect(playground.story().filter({ hasText: t("story.crashed", leader) })).toHaveCount(1);
  await expect(headline).toHaveCount(0);
});

test("countdowns appear only on request", async ({ page }) => {
  const playground = await openWithWrite(page);
  const countdowns = async () => (await playground.texts()).filter((text) => /\d ms$/.test(text));
  const chooseFromMoreMenu = async (name) => {
    await playground.button(t("controls.more")).click();
    await playground.host.locator("#more").getByRole("button", { name }).click();
  };
  expect(await countdowns()).toEqual([]);

  const imageWithoutCountdowns = await playground.settledCanvasImage();
  await chooseFromMoreMenu(t("controls.show_countdowns"));
  await expect.poll(countdowns).toHaveLength(5);
  await expect.poll(() => playground.canvasImage()).not.toBe(imageWithoutCountdowns);

  await chooseFromMoreMenu(t("controls.hide_countdowns"));
  await expect.poll(countdowns).toEqual([]);
  await playground.set("layers", "all");
  await expect.poll(countdowns).toHaveLength(5);
});

test("the canvas paints a committed entry where the exported picture has it, in the color of its term", async ({
  page,
}) => {
  const playground = await openWithWrite(page);
  // The leader's shape is solid in the same color.
  const leader = playground.shape(await playground.leader()).locator(".outline path");
  const color = (await leader.evaluate((shape) => getComputedStyle(shape).fill)).match(/\d+/g).map(Number);
  const isTermColor = (pixel) =>
    [...color, 255].every((value, channel) => Math.abs(pixel[channel] - value) < CHANNEL_TOLERANCE);
  const termColorShareAt = async (point) => {
    const pixels = await playground.pixelsAt(point, SAMPLE_SIDE_PX);
    return pixels.filter(isTermColor).length / pixels.length;
  };

  const entries = [];
  for (const server of [1, 2, 3, 4, 5]) {
    entries.push((await textsInLog(playground, server)).find(({ text }) => text === "x=7"));
  }
  // Only part of each sample has the term's color, because the entry's text covers the rest.
  for (const entry of entries) await expect.poll(() => termColorShareAt(entry)).toBeGreaterThan(0.4);

  await playground.call("seek", 900_000);
  for (const entry of entries) await expect.poll(() => termColorShareAt(entry), "before the write").toBeLessThan(0.1);
});

// Pages that embedded an earlier release have its iframe height in their HTML, so that height must keep working.
test("a frame of a released height shows the whole playground, also with details open", async ({ page }) => {
  await page.setViewportSize({ width: 720, height: 424 });
  const playground = await openWithWrite(page, "embed.html?seed=7");
  await expect(playground.button(t("controls.play"))).toBeInViewport({ ratio: 1 });
  await playground.label(2).click();
  await expect(playground.host.locator(".details")).toBeInViewport({ ratio: 1 });
  await expect(playground.button(t("controls.play"))).toBeInViewport({ ratio: 1 });
});

test("a link that has just been cut shows one hint", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  const link = await playground.host.locator('[data-link="1 2"] .link-hit').boundingBox();
  await page.mouse.click(link.x + link.width / 2, link.y + link.height / 2);
  await expect(playground.host.locator(".barrier .link-hint")).toBeVisible();
  await expect(playground.host.locator(".link-hint:visible")).toHaveCount(1);
});
