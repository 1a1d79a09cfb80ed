// The reader moves through an example by lines, in each layout. `tests/film/reader.rs` has the rules.

import { t } from "../support/texts.mjs";
import { expect, isolated as test, Playground } from "./playground.mjs";

const EXAMPLE = "example=persist-before-acknowledge&step=2";

const segments = (playground) => playground.host.locator(".line-bar > *");

async function expectWaitingAt(playground, index) {
  await expect(segments(playground).nth(index)).toHaveAttribute("aria-current", "step");
  await expect.poll(() => playground.snapshot()).toMatchObject({ playing: false });
  const { subtitle } = await playground.snapshot();
  await expect(playground.host.locator(".subtitle")).toHaveText(subtitle.text);
}

for (const [layout, width, height] of [
  ["the page", 1366, 650],
  ["a phone", 390, 664],
]) {
  test(`Back, Next and the bar move by lines on ${layout}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const playground = await Playground.open(page, `index.html#${EXAMPLE}`);
    await playground.button(t("examples.back")).click();
    await expectWaitingAt(playground, -1);
    await segments(playground).first().click();
    await expectWaitingAt(playground, 0);
    await playground.button(t("examples.next")).click();
    await expectWaitingAt(playground, 1);
    await playground.button(t("examples.back")).click();
    await expectWaitingAt(playground, 0);
    await playground.button(t("examples.skip_step")).click();
    await expect.poll(() => playground.snapshot()).toMatchObject({ example: { step: 2 }, subtitle: null });
  });
}

test("in a figure, each press of Next or Back changes the counter by one", async ({ page }) => {
  await page.setViewportSize({ width: 680, height: 600 });
  const figure = await Playground.open(page, "embed.html?example=partition&step=1");
  const counter = figure.host.locator(".buttons > span");
  const [back, next, skip] = ["back", "next", "skip"].map((name) => figure.button(t(`examples.${name}`)));
  await expect(back).toBeDisabled();
  for (const step of [2, 3]) {
    await next.click();
    await expect(counter).toHaveText(new RegExp(`^${step} `));
    await figure.button(t("controls.pause")).click();
    await skip.click();
    await expect.poll(() => figure.snapshot()).toMatchObject({ example: { step }, subtitle: null, playing: false });
  }
  for (const step of [2, 1]) {
    await back.click();
    await expect(counter).toHaveText(new RegExp(`^${step} `));
  }
  await expect(back).toBeDisabled();
});

test("a remote, the transcript and single events lead to lines", async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 970 });
  const playground = await Playground.open(page, `index.html#${EXAMPLE}`);
  await expect(playground.button(t("examples.back"))).toBeVisible();
  await page.keyboard.press("PageUp");
  await expectWaitingAt(playground, -1);
  await playground.host.locator(".lines .earlier").last().click();
  await expectWaitingAt(playground, 0);
  await page.keyboard.press("PageDown");
  await expectWaitingAt(playground, 1);
  await page.keyboard.press(".");
  await expectWaitingAt(playground, 2);
});

test("a low frame keeps the table and the words, and a tall one has the ring too", async ({ page }) => {
  await page.setViewportSize({ width: 680, height: 560 });
  const figure = await Playground.open(page, "embed.html?example=figure-7&step=2");
  await expect(figure.row(7)).toBeInViewport({ ratio: 0.9 });
  await expect(figure.button(t("examples.next"))).toBeInViewport();
  await expect(figure.host.locator(".ring")).toHaveCount(0);
  await page.setViewportSize({ width: 680, height: 1000 });
  await expect(figure.host.locator(".ring")).toBeVisible();
});
