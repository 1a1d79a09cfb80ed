// Lessons and homework. `crates/playground-session/src/lesson/tests/` tests key navigation and the contents of links.

import { readFile } from "node:fs/promises";

import { t } from "../support/texts.mjs";
import { Playground, expect, isolated as test, smallestLetter } from "./playground.mjs";

test.use({ permissions: ["clipboard-read", "clipboard-write"] });

/** The smallest legible text, as a share of the window's height. */
const LEGIBLE_MIN = 0.0179;

const historyHash = async (playground) => (await playground.snapshot()).traceHash;

async function copyWithButton(page, playground, name) {
  await playground.button(name).click();
  await expect(playground.host.getByText(t("share.copied")).first()).toBeAttached();
  return page.evaluate(() => navigator.clipboard.readText());
}

test("in lecture mode, a note and the menus fit and can be read from the back row", async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  const playground = await Playground.open(page, "index.html#example=partition&step=2");
  await playground.fromMenu(t("lesson.lesson"));
  await playground.button(t("lesson.keep")).click();
  await playground.host
    .getByLabel(t("lesson.note_of", 1))
    .fill(["Who can commit?", "S1 and S2", "S3, S4 and S5", "Both sides", "Neither side"].join("\n"));
  await playground.button(t("lesson.keep")).click();
  await playground.button(t("lesson.hold")).click();

  // F starts lecture mode.
  await page.keyboard.press("f");
  await expect(playground.host.locator(".playground")).toHaveClass(/\blecture\b/);
  const hiddenPixels = (note) => note.scrollHeight - note.clientHeight;
  await expect
    .poll(() => playground.host.locator(".words-of-author").evaluate(hiddenPixels), "a note of five lines")
    .toBe(0);

  for (const menu of [t("examples.examples"), t("rules.break_a_rule"), t("cluster.partition"), t("lesson.lesson")]) {
    await playground.button(menu).click();
    await expect(playground.host.locator(":popover-open")).toBeInViewport({ ratio: 0.99 });
    expect(await playground.host.evaluate(smallestLetter), menu).toBeGreaterThanOrEqual(LEGIBLE_MIN);
  }

  await playground.button(t("lesson.lesson")).click();
  await playground.button(t("controls.more")).click();
  await playground.host.locator("[popovertarget=signs]").click();
  expect(await playground.host.evaluate(smallestLetter), "legend").toBeGreaterThanOrEqual(LEGIBLE_MIN);
});

test("homework keeps its task in an iframe and in the submission, and the PNG is 16:9", async ({ page, context }) => {
  const playground = await Playground.openWithLeader(page);
  await playground.fromMenu(t("lesson.lesson"));
  await playground.button(t("lesson.keep")).click();
  await playground.host.getByLabel(t("lesson.note_of", 1)).fill("让 S3 当选。");
  const { hash } = new URL(await copyWithButton(page, playground, t("lesson.homework_link")));

  // A link that has lost its end is refused.
  await page.evaluate((hash) => (location.hash = hash.slice(0, -5)), hash);
  await expect(playground.host.getByRole("alert")).toContainText(t("lesson.damaged"));

  await page.goto(`embed.html${hash}`);
  await expect(playground.host.getByRole("region", { name: t("lesson.task") })).toContainText("让 S3 当选。");
  await playground.shape(2).click();
  const submittedHash = await historyHash(playground);
  const [fullPage] = await Promise.all([context.waitForEvent("page"), playground.host.locator(".full").click()]);
  const handedIn = new Playground(fullPage.locator("raft-playground"));
  await expect(handedIn.host.getByRole("region", { name: t("lesson.task") })).toContainText("让 S3 当选。");
  expect(await historyHash(handedIn)).toBe(submittedHash);

  await handedIn.button(t("share.share")).click();
  const [picture] = await Promise.all([
    fullPage.waitForEvent("download"),
    handedIn.host.getByRole("button", { name: t("share.png") }).click(),
  ]);
  const png = await readFile(await picture.path());
  // The size is at fixed offsets in a PNG's header.
  const width = png.readUInt32BE(16);
  const height = png.readUInt32BE(20);
  expect(width / height).toBeCloseTo(16 / 9);
});
