// Nothing that a reader does to an embed hides its words or its buttons.

import { t } from "../support/texts.mjs";
import { openHost } from "./hosts.mjs";
import { expect, isolated as test, Playground } from "./playground.mjs";

const FIGURE = '<raft-playground example="partition" step="2" speed="1"></raft-playground>';

for (const width of [390, 680]) {
  test(`details lie on top of a figure's picture, and move nothing, at ${width} pixels @firefox`, async ({ page }) => {
    await page.setViewportSize({ width, height: 800 });
    const [figure] = await openHost(page, FIGURE);
    const [picture, caption, details] = [".picture", ".caption", ".details"].map((part) => figure.host.locator(part));
    const before = await picture.boundingBox();
    await figure.host.locator(".tray").nth(1).click();
    await figure.button(t("examples.back")).focus();
    await expect(details).toHaveCount(0);

    await figure.label(2).click();
    await expect(details).toBeVisible();
    await expect(caption.locator("> .now")).toBeVisible();
    await expect(figure.button(t("examples.next"))).toBeVisible();
    expect(await picture.boundingBox()).toEqual(before);
    const { y, height } = await details.boundingBox();
    expect(y + height).toBeLessThanOrEqual((await caption.boundingBox()).y);
  });

  test(`a tour in a frame has the buttons that it asks for, at ${width} pixels`, async ({ page }) => {
    await page.setViewportSize({ width, height: 600 });
    const press = async (button) => {
      await expect(button).toBeInViewport({ ratio: 1 });
      await button.click();
    };
    let tour = await Playground.open(page, "embed.html?example=tour&step=3&speed=1");
    await press(tour.writeButton());
    await expect.poll(() => tour.snapshot()).toMatchObject({ example: { step: 4 } });

    tour = await Playground.open(page, "embed.html?example=tour&step=6&speed=1");
    await press(tour.host.locator("[popovertarget=partition]").first());
    await press(tour.host.locator("#partition button").first());
    await press(tour.host.locator(".to-old-leader"));
    await expect.poll(() => tour.snapshot()).toMatchObject({ example: { step: 7 } });
    await press(tour.writeButton());
    await press(tour.button(t("cluster.heal")));
    await expect.poll(() => tour.snapshot()).toMatchObject({ example: { step: 8 } });
  });
}

test("the hint about Enter takes no click, and goes once the reader uses a key", async ({ page }) => {
  const [figure] = await openHost(page, `${FIGURE}<a href="#">After</a>`);
  const hint = () =>
    figure.host.locator(".playground").evaluate((root) => {
      const { content, pointerEvents, top } = getComputedStyle(root, "::after");
      return content === "none" ? null : { pointerEvents, top };
    });
  await page.keyboard.press("Tab");
  expect(await hint()).toEqual({ pointerEvents: "none", top: "0px" });
  await page.keyboard.press("PageDown");
  await expect.poll(() => figure.snapshot()).toMatchObject({ example: { step: 3 }, playing: false });
  expect(await hint()).toBeNull();

  await page.keyboard.press("Tab");
  await page.keyboard.press("Shift+Tab");
  expect(await hint()).not.toBeNull();
  const { x, y, width, height } = await figure.button(t("examples.back")).boundingBox();
  await page.mouse.click(x + width / 2, y + height / 2);
  await expect.poll(() => figure.snapshot()).toMatchObject({ example: { step: 2 } });
});

test("the key below a log table is one row on a phone", async ({ page }) => {
  await page.setViewportSize({ width: 340, height: 800 });
  const [figure] = await openHost(
    page,
    '<raft-playground example="commit-own-term-only" step="3" show="logs headline">',
  );
  const key = figure.host.locator(".table-key");
  await expect(key.locator("li").first()).toBeInViewport({ ratio: 0.9 });
  expect((await key.boundingBox()).height).toBeLessThan(20);
});
