// Lecture mode, which is for a projector: it fills the screen, hides some controls and enlarges the text.

import { t } from "../support/texts.mjs";
import { Playground, expect, isolated, smallestLetter, test } from "./playground.mjs";

// In lecture mode, the smallest letters must be at least this share of the window's height.
const LECTURE_LETTER_MIN = 0.0179;

/** Identifies the history up to the moment shown, so it changes with every event. */
const historyHash = async (playground) => (await playground.snapshot()).traceHash;

async function expectLectureMode(page, playground, isOn) {
  await expect(playground.host.locator(".lecture")).toHaveCount(isOn ? 1 : 0);
  await expect.poll(() => page.evaluate(() => Boolean(document.fullscreenElement))).toBe(isOn);
}

test("F toggles lecture mode, with fewer controls and text large enough for the back row", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  const root = playground.host.locator(".playground");
  const parts = [".stage", ".story", ".logs", ".play", ".timeline"].map((part) => playground.host.locator(part));
  const hiddenParts = ["header [popovertarget=main-menu]", ".lane-names"].map((part) => playground.host.locator(part));

  // F enters the mode.
  await page.keyboard.press("f");
  await expect(root).toHaveClass(/\blecture\b/);
  await expect(playground.host.getByRole("heading", { level: 1 })).toHaveCount(1);
  await expect.poll(() => page.evaluate(() => Boolean(document.fullscreenElement))).toBe(true);
  for (const part of parts) await expect(part).toBeInViewport({ ratio: 0.99 });
  for (const part of hiddenParts) await expect(part).toBeHidden();
  await expect
    .poll(() => playground.host.evaluate(smallestLetter), "share of the height")
    .toBeGreaterThanOrEqual(LECTURE_LETTER_MIN);

  // A presenter's remote sends Page Down.
  const before = await historyHash(playground);
  await page.keyboard.press("PageDown");
  await expect.poll(() => historyHash(playground)).not.toBe(before);

  // F leaves the mode.
  await page.keyboard.press("f");
  await expect(root).not.toHaveClass(/\blecture\b/);
  await expect.poll(() => page.evaluate(() => Boolean(document.fullscreenElement))).toBe(false);
  for (const part of hiddenParts) await expect(part).toBeVisible();

  // The menu enters it too. Both its button and the end of fullscreen leave it.
  await playground.fromMenu(t("controls.lecture"));
  await expectLectureMode(page, playground, true);
  await playground.button(t("controls.lecture")).click();
  await expectLectureMode(page, playground, false);

  await playground.fromMenu(t("controls.lecture"));
  await expectLectureMode(page, playground, true);
  await page.evaluate(() => document.exitFullscreen());
  await expect(root).not.toHaveClass(/\blecture\b/);
});

/**
 * The ring's texts whose letters reach beyond it. A text's box would not do: some fonts leave much empty space above
 * and below.
 */
function clippedLabels(ring) {
  const frame = ring.getBoundingClientRect();
  const canvas = new OffscreenCanvas(1, 1).getContext("2d");
  const isClipped = (text) => {
    const { fontWeight, fontSize, fontFamily } = getComputedStyle(text);
    canvas.font = `${fontWeight} ${fontSize} ${fontFamily}`;
    const ink = canvas.measureText(text.textContent);
    const onScreen = (belowBaseline) =>
      new DOMPoint(0, text.y.baseVal[0].value + belowBaseline).matrixTransform(text.getScreenCTM()).y;
    const { left, right } = text.getBoundingClientRect();
    return (
      left < frame.left ||
      right > frame.right ||
      onScreen(-ink.actualBoundingBoxAscent) < frame.top ||
      onScreen(ink.actualBoundingBoxDescent) > frame.bottom
    );
  };
  return [...ring.querySelectorAll("text")].filter(isClipped).map((text) => text.textContent);
}

isolated(
  "lecture mode splits a portrait screen between the ring and the guide, and clips nothing on a phone",
  async ({ page }) => {
    // Remove fullscreen support, as on an iPhone, because the test could not resize a fullscreen window.
    await page.addInitScript(() => delete Element.prototype.requestFullscreen);
    const playground = await Playground.openWithLeader(page);
    const height = async (part) => (await playground.host.locator(part).boundingBox()).height;

    // A tablet.
    await page.setViewportSize({ width: 1024, height: 1366 });
    await playground.fromMenu(t("controls.lecture"));
    await expect.poll(() => height(".picture")).toBeGreaterThan(0.4 * 1366);
    await expect.poll(() => height(".story")).toBeGreaterThan(0.27 * 1366);
    await expect
      .poll(() => playground.host.evaluate(smallestLetter), "share of the height")
      .toBeGreaterThanOrEqual(LECTURE_LETTER_MIN);

    await page.keyboard.press("?");
    await expect(playground.host.getByRole("dialog", { name: t("controls.help") })).toBeInViewport({ ratio: 0.99 });
    await expect
      .poll(() => playground.host.evaluate(smallestLetter), "with the help")
      .toBeGreaterThanOrEqual(LECTURE_LETTER_MIN);
    await page.keyboard.press("Escape");

    // A phone.
    await page.setViewportSize({ width: 390, height: 844 });
    for (const part of [".verdict", ".ring", ".speed output"]) {
      for (const shown of await playground.host.locator(part).all()) {
        await expect(shown).toBeInViewport({ ratio: 0.99 });
      }
    }
    await expect.poll(() => playground.host.locator("svg.words").evaluate(clippedLabels)).toEqual([]);

    // Readers without a keyboard leave with this button.
    await playground.button(t("controls.lecture")).click();
    await expect(playground.host.locator(".playground")).not.toHaveClass(/\blecture\b/);
  },
);
