// Languages and themes: what comes from the reader's settings, and what the buttons change.

import { t, zh } from "../support/texts.mjs";
import { expect, Playground, test } from "./playground.mjs";

const LIGHT_MIN = 200;
const DARK_MAX = 60;
const CHINESE_CHARACTER = /[\u4e00-\u9fff]/;

/** How light the background is, from 0 to 255. */
async function lightness(playground) {
  const color = await playground.host
    .locator(".playground")
    .evaluate((element) => getComputedStyle(element).backgroundColor);
  const [red, green, blue] = color.match(/[\d.]+/g).map(Number);
  return (red + green + blue) / 3;
}

test("the language button translates the whole page at once", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.call("seek", 1_000_000);
  await playground.button(t("controls.other_language")).click();
  await expect(page.locator("html")).toHaveAttribute("lang", /^zh/);
  await expect(page.getByRole("heading", { name: zh("controls.title") }).first()).toBeVisible();
  await expect(playground.writeButton()).toHaveText(zh("controls.write", "x", 1));
  await expect(playground.clock()).toHaveText(zh("controls.seconds", 1_000_000));
  await expect(playground.story().first()).toContainText(CHINESE_CHARACTER);
  // Nothing is left untranslated: the only Latin text is names, units and terms from the paper.
  const allowedLatin = /S\d|Raft|Leader|Follower|Candidate|English|ms|(commit|match|next)Index|no-op/g;
  const words = await playground.host.locator(".playground").innerText();
  const untranslated = words.replace(allowedLatin, "").match(/[A-Za-z]{2,}/g);
  expect(untranslated).toBeNull();
  for (const part of await playground.host.locator(".playground [aria-label]").all()) {
    expect((await part.getAttribute("aria-label")).replace(allowedLatin, "")).not.toMatch(/[A-Za-z]{2,}/);
  }

  await playground.button(zh("controls.other_language")).click();
  await expect(page.locator("html")).toHaveAttribute("lang", "en");
  await expect(playground.writeButton()).toHaveText(t("controls.write", "x", 1));
});

test("a crash in Chinese is narrated in Chinese", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.set("lang", "zh-CN");
  await playground.shape(3).click();
  await expect(playground.label(3)).toHaveText(zh("ring.crashed"));
  await expect(playground.state(3)).toHaveText(zh("logs.state_down"));
  await expect(playground.story().first()).toContainText(zh("story.crashed", 3));
});

test("the theme button switches the theme", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  expect(await lightness(playground)).toBeGreaterThan(LIGHT_MIN);
  await playground.fromMenu(t("controls.dark_theme"));
  await expect.poll(() => lightness(playground)).toBeLessThan(DARK_MAX);
  await playground.fromMenu(t("controls.light_theme"));
  await expect.poll(() => lightness(playground)).toBeGreaterThan(LIGHT_MIN);
});

test("the page follows a system switch to dark mode at once", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  expect(await lightness(playground)).toBeGreaterThan(LIGHT_MIN);
  await page.emulateMedia({ colorScheme: "dark" });
  await expect.poll(() => lightness(playground)).toBeLessThan(DARK_MAX);
});
