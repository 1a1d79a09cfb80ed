// Using the page with a keyboard, a screen reader, touch, and the reader's own colors and text size.

import { ANY, t } from "../support/texts.mjs";
import { expect, isolated, Playground, test } from "./playground.mjs";

async function press(page, ...keys) {
  for (const key of keys) await page.keyboard.press(key);
}

test("a write and its answer are announced, and slider and search announcements are brief", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  const status = playground.host.locator(".unseen[role=status]");
  await playground.writeButton().press("Enter");
  await expect(status).toContainText(t("story.client_asked_to_write", 1, ANY, "x=1"));
  await expect(playground.slider()).toHaveAttribute("aria-valuetext", t("story.client_asked_to_write", 1, ANY, "x=1"));

  await playground.hurry();
  // K starts playback.
  await press(page, "k");
  await expect(status).toContainText(t("story.client_received", 1, ANY, t("story.written", "x=1")));

  // A log's row is named by its server and one more word.
  await expect(playground.row(1).getByRole("rowheader")).toHaveAccessibleName(/^S1 \S+$/);

  // A search announces only the number of results.
  await playground.button(t("examples.examples")).click();
  await playground.host.getByRole("searchbox").fill("snapshot");
  await expect(playground.host.locator(".examples [aria-live]")).toHaveText(t("controls.results", /\d+/));
});

test("the keyboard can drop a message, reach the loss slider of a link, and choose partition sides", async ({
  page,
}) => {
  const playground = await Playground.openWithLeader(page);
  const details = playground.host.locator(".details");
  // N selects a message and opens its details.
  await playground.writeButton().press("n");
  await expect(details).toBeFocused();

  // Dropping the message returns the focus to where it came from.
  await press(page, "Tab", "Tab");
  await expect(playground.button(t("details.drop"))).toBeFocused();
  await press(page, "Enter");
  await expect(playground.writeButton()).toBeFocused();

  const link = playground.host.locator('[data-link="1 2"]');
  // M opens the focused link's details.
  await link.press("m");
  await expect(details).toBeFocused();
  await expect(details.getByRole("slider", { name: t("cluster.loss") })).toBeVisible();

  await press(page, "Escape");
  await expect(link).toBeFocused();

  // P opens the partition menu. It ends with the servers, followed by the item that confirms the choice.
  await press(page, "p");
  await press(page, "End", "ArrowUp", "Enter"); // Pick S5.
  await press(page, "ArrowUp", "ArrowUp", "Enter"); // Pick S3.
  await press(page, "End", "Enter"); // Confirm.
  await expect(playground.story().first()).toContainText("S1 S2 S4 | S3 S5");
  await expect(playground.button(t("cluster.partition"))).toBeFocused();
});

test("the focus stays nearby when the focused button disappears", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  await playground.writeButton().click();
  await playground.call("seek", 500_000);
  await playground.button(t("controls.back_to_present")).press("Enter");
  await expect(playground.host.locator(".transport")).toBeFocused();

  await playground.host.getByRole("tab", { name: t("controls.first_steps") }).click();
  await playground.fromMenu(t("practice.solve_a_puzzle"));
  await playground.host.locator(".example .close").press("Enter");
  await expect(playground.host.locator(".first-steps")).toBeFocused();
});

test("toggling a rule or opening the sequence diagram does not move any button", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  const buttons = playground.host.locator("header .opens:not([popovertarget=rules]), .actions > button, .play");
  const positions = () =>
    buttons.evaluateAll((all) => all.map((button) => JSON.stringify(button.getBoundingClientRect())));
  const before = await positions();
  await playground.host.getByRole("tab", { name: t("sequence.tab") }).click();
  await playground.fromMenu(t("rules.break_a_rule"));
  await playground.host.getByRole("switch").first().click();
  await expect(playground.host.locator(".warning")).not.toBeEmpty();
  expect(await positions()).toEqual(before);
});

test("on the smallest phone the tour keeps the ring in place and its buttons visible", async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 568 });
  const withoutTour = await Playground.openWithLeader(page);
  const ring = await withoutTour.host.locator(".picture").boundingBox();

  const { host } = await Playground.open(page, "index.html#example=tour&step=6");
  await expect(host.getByRole("button", { name: t("examples.show_me") })).toBeInViewport({ ratio: 1 });
  expect(await host.locator(".picture").boundingBox()).toEqual(ring);
});

isolated("a larger browser font size enlarges the page, which still fits the window", async ({ page }) => {
  const devTools = await page.context().newCDPSession(page);
  await devTools.send("Page.setFontSizes", { fontSizes: { standard: 24 } });
  const playground = await Playground.openWithLeader(page);
  // The font is 1.5 times the default of 16 px, so the button grows from 32 px to 48 px.
  await expect.poll(async () => (await playground.writeButton().boundingBox()).height).toBe(48);
  await expect(playground.slider()).toBeInViewport({ ratio: 1 });
  await playground.shape(3).click({ button: "right" });
  await expect(playground.host.getByRole("menu")).toBeInViewport({ ratio: 1 });
});

isolated.describe(() => {
  isolated.use({ isMobile: true, hasTouch: true, viewport: { width: 390, height: 844 } });

  isolated("pinching on the ring zooms in and out", async ({ page }) => {
    await Playground.openPaused(page);
    const devTools = await page.context().newCDPSession(page);
    // Two fingers start `from` pixels on either side of the screen's middle (x = 195). They move apart in ten
    // steps, or together if `perStep` is negative.
    const pinch = async ({ from, perStep }) => {
      for (let step = 0; step <= 10; step++) {
        const touchPoints = [-1, 1].map((side, id) => ({ id, x: 195 + side * (from + step * perStep), y: 240 }));
        const type = step === 0 ? "touchStart" : "touchMove";
        await devTools.send("Input.dispatchTouchEvent", { type, touchPoints });
      }
      await devTools.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
    };
    const scale = () => page.evaluate(() => visualViewport.scale);
    await pinch({ from: 40, perStep: 6 });
    await expect.poll(scale).toBeGreaterThan(1.3);

    await pinch({ from: 150, perStep: -13 });
    await expect.poll(scale).toBe(1);
  });
});
