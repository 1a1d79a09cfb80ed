// A page with the printed snippets does not jump when the element's script comes late.

import { readFileSync } from "node:fs";

import { COMMANDS_RECIPE, readmeSteps, script as LEARNER, snippets } from "../support/manual.mjs";
import { holdRequests } from "../support/network.mjs";
import { t } from "../support/texts.mjs";
import { faultsOf, SCRIPTS } from "./live-images.mjs";
import { expect, isolated as test, Playground, waitForFrames } from "./playground.mjs";
import { imageOf } from "./posters.mjs";

const SCREENS = { phone: { width: 390, height: 664 }, desktop: { width: 1366, height: 650 } };
const LATE_MS = 1_500;
// The limit of a "good" cumulative layout shift in the Core Web Vitals.
const SHIFT_MAX = 0.1;

const TEXT = `<p>${"A leader replicates every write to its followers. ".repeat(8)}</p>`;
const IMAGE = '<p><img src="a.raft.svg" alt="A figure"></p>';
const STRIP = LEARNER.replace("image: step 2", "image: strip");

/**
 * Opens an article, lets the script arrive late, and waits until the figure is live. Returns the sum of all layout
 * shifts since the script's arrival, which is at least the cumulative layout shift.
 */
async function openLate(page, snippet, svg) {
  const body = `<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,">
    <style>body { max-width: 680px; margin: auto; padding: 0 16px } img { max-width: 100% }</style>
    <script type="module" src="raft-playground.js"></script>
    <h1>Replication</h1>${snippet.replace(/<script type="module".*/, "")}${TEXT.repeat(8)}`;
  await page.route("**/late.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.route("**/a.raft.svg", (route) => route.fulfill({ contentType: "image/svg+xml", body: svg }));
  const release = await holdRequests(page, "**/raft-playground.js");
  await page.goto("late.html", { waitUntil: "commit" });
  await page.waitForFunction((lateMs) => {
    const [paint] = performance.getEntriesByName("first-contentful-paint");
    return performance.now() > paint?.startTime + lateMs && [...document.images].every(({ complete }) => complete);
  }, LATE_MS);

  const shifts = await page.evaluateHandle(() => {
    const values = [];
    const observer = new PerformanceObserver((list) => values.push(...list.getEntries().map(({ value }) => value)));
    observer.observe({ type: "layout-shift" });
    return values;
  });
  release();
  await expect(page.locator(".sized-box.live")).toBeAttached();
  await waitForFrames(page, 10);
  const shift = (await shifts.jsonValue()).reduce((sum, value) => sum + value, 0);
  test.info().annotations.push({ type: "layout shift", description: shift.toFixed(3) });
  return shift;
}

const ELEMENT_RECIPES = ["Add the playground to a page", COMMANDS_RECIPE, "Introduce one idea at a time"];
const IMAGE_SCRIPTS = {
  "the README's image": readFileSync(readmeSteps.scenario, "utf8"),
  "the recipe's image": LEARNER,
  "a table's image": SCRIPTS.table,
  "a diagram's image": SCRIPTS.sequence,
  "a strip": STRIP,
};

for (const [screen, viewport] of Object.entries(SCREENS)) {
  test.describe(`on a ${screen}`, () => {
    test.use({ viewport });

    test("the README's element has its room", async ({ page }) => {
      expect(await openLate(page, readmeSteps.html)).toBeLessThan(SHIFT_MAX);
    });

    for (const heading of ELEMENT_RECIPES) {
      test(`the element has its room: ${heading}`, async ({ page }) => {
        expect(await openLate(page, snippets[heading][0])).toBeLessThan(SHIFT_MAX);
      });
    }

    for (const [kind, script] of Object.entries(IMAGE_SCRIPTS)) {
      test(`${kind} moves no text`, async ({ page }) => {
        expect(await openLate(page, IMAGE, imageOf(script))).toBeLessThan(SHIFT_MAX);
        await expect(enlargeButton(page)).toHaveCount(screen === "phone" ? 1 : 0);
      });
    }

    test("Share's HTML has the room of its preview", async ({ page, context }) => {
      const source = await Playground.openPaused(await context.newPage(), "index.html?seed=7&nodes=3");
      await source.fromHeader(t("share.share"));
      await source.host.getByRole("button", { name: t("share.element") }).click();
      for (const name of ["clip.as_html", "clip.table"]) {
        await source.host.getByRole("radio", { name: t(name), exact: true }).check();
      }
      const preview = source.host.locator("dialog raft-playground");
      await expect(preview.locator(".live .logs")).toBeVisible();
      const field = source.host.getByLabel(t("clip.code"));
      await expect(async () => {
        expect(await field.inputValue()).toContain(`${await preview.evaluate((element) => element.offsetHeight)}px`);
      }).toPass();
      expect(await openLate(page, await field.inputValue())).toBeLessThan(SHIFT_MAX);
    });
  });
}

const enlargeButton = (page) => page.getByRole("button", { name: t("loading.enlarge") });

test.describe("a figure that needs more room than its image", () => {
  test.use({ viewport: SCREENS.phone });

  const LINK = '<a href="#a--step=1">The first step</a>';
  for (const [way, enlarge] of Object.entries({
    "its button": (page) => enlargeButton(page).press("Enter"),
    "a tap": (page) => page.locator(".raft-figure").click(),
    "a command": (page) => page.getByRole("link").click(),
  })) {
    test(`is whole and legible after ${way}`, async ({ page }) => {
      const svg = imageOf(SCRIPTS.ring);
      await openLate(page, LINK + IMAGE, svg);
      await enlarge(page);
      const figure = new Playground(page.locator("raft-playground"));
      await expect.poll(() => figure.host.evaluate(faultsOf, svg)).toEqual([]);
      await expect(enlargeButton(page)).toHaveCount(0);
      expect(await figure.call("holds", "somebody is down")).toBe(false);
      if (way === "its button") await expect(figure.host).toBeFocused();
    });
  }

  test("takes it at once if no text in sight would move", async ({ page }) => {
    expect(await openLate(page, TEXT.repeat(3) + IMAGE, imageOf(SCRIPTS.ring))).toBeLessThan(SHIFT_MAX);
    await expect(page.locator("raft-playground")).toBeVisible();
  });
});
