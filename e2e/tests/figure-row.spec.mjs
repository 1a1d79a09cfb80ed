// The row of controls below an embed, and its menu.

import { t, textsIn } from "../support/texts.mjs";
import { elementHtml, openHost } from "./hosts.mjs";
import { expect, isolated as test, measurable } from "./playground.mjs";

const TARGET_MIN = 36;
const MARGIN_MIN = 8;

/** Checks that the row's buttons are large, on one line, apart from each other and away from the frame. */
async function expectOneRoomyLine(figure) {
  const frame = await figure.host.boundingBox();
  const buttons = await figure.host.locator(".figure-row > :not(.lead) button:visible").all();
  const boxes = await Promise.all(buttons.map((button) => button.boundingBox()));
  boxes.sort((one, other) => one.x - other.x);
  for (const [nth, { x, y, width, height }] of boxes.entries()) {
    expect(Math.min(width, height)).toBeGreaterThanOrEqual(TARGET_MIN);
    expect(y).toBeCloseTo(boxes[0].y, 0);
    expect(frame.y + frame.height - y - height).toBeGreaterThanOrEqual(MARGIN_MIN);
    expect(x).toBeGreaterThanOrEqual(nth ? boxes[nth - 1].x + boxes[nth - 1].width : frame.x + MARGIN_MIN);
    expect(frame.x + frame.width - x - width).toBeGreaterThanOrEqual(MARGIN_MIN);
  }
  return boxes.length;
}

for (const width of [358, 680]) {
  test(`the controls take one line, whatever applies, at ${width} pixels @firefox`, async ({ page }) => {
    await page.setViewportSize({ width: width + 16, height: 1400 });
    for (const lang of measurable(["en", "zh"])) {
      const text = textsIn(lang);
      const [plain, stepped] = await openHost(
        page,
        `${elementHtml(`lang="${lang}"`)}<raft-playground lang="${lang}" example="split-vote"></raft-playground>`,
      );
      expect(await expectOneRoomyLine(plain)).toBe(4);
      expect(await expectOneRoomyLine(stepped)).toBe(4);

      await stepped.shape(2).click();
      await expect(stepped.button(text("examples.back_to_step", 1))).toBeVisible();
      await expectOneRoomyLine(stepped);
      await plain.call("command", "--switch-off=persist-vote --partition=1,2/3,4,5 --pause");
      await expect(plain.button(text("cluster.heal"))).toBeVisible();
      await expect(plain.host.locator(".rules-off")).toBeVisible();
      await expectOneRoomyLine(plain);
    }
  });
}

test("Page Down still steps after the menu was used @firefox", async ({ page }) => {
  const [figure] = await openHost(page, '<raft-playground example="split-vote" speed="1"></raft-playground>');
  for (const item of ["controls.logs", "examples.start_over"]) {
    await figure.fromFigureMenu(t(item));
    await expect.poll(async () => (await figure.snapshot()).playing).toBe(false);
    const { nowUs } = await figure.snapshot();
    await page.keyboard.press("PageDown");
    await expect.poll(async () => (await figure.snapshot()).nowUs).toBeGreaterThan(nowUs);
  }
});

test("a plain embed has its key in the menu, unless `layers` names it", async ({ page }) => {
  await page.addInitScript(() => {
    globalThis.drawnTexts = new Set();
    for (const { prototype } of [CanvasRenderingContext2D, OffscreenCanvasRenderingContext2D]) {
      const { fillText } = prototype;
      prototype.fillText = function (text, ...rest) {
        globalThis.drawnTexts.add(text);
        fillText.call(this, text, ...rest);
      };
    }
  });
  const drawnTexts = () => page.evaluate(() => [...globalThis.drawnTexts]);
  const [plain] = await openHost(page, elementHtml());
  await expect.poll(drawnTexts).toContain(t("picture.log"));
  expect(await drawnTexts()).not.toContain(t("picture.key_committed"));
  await plain.set("layers", "+key");
  await expect.poll(drawnTexts).toContain(t("picture.key_committed"));

  await plain.fromFigureMenu(t("controls.signs"));
  await expect(plain.host.locator("#signs")).toBeVisible();
});

test("a read-only cluster cannot be started over", async ({ page }) => {
  const [figure] = await openHost(page, elementHtml("readonly"));
  await figure.figureMenuButton().click();
  await expect(figure.button(t("controls.open_in_full"))).toBeVisible();
  await expect(figure.button(t("examples.start_over"))).toHaveCount(0);
});

test("without controls, the ring stays in place when Start over appears", async ({ page }) => {
  const [figure] = await openHost(page, elementHtml('show="ring"'));
  const ring = () => figure.host.locator(".picture").boundingBox();
  const before = await ring();
  await figure.shape(3).click();
  await expect(figure.button(t("examples.start_over"))).toBeVisible();
  expect(await ring()).toEqual(before);
});
