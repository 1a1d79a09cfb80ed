// The panels about time: branches side by side, and the lanes.
//
// Acting after a rewind forks the history into "branches". The "lanes" are the timeline below the ring.

import { t } from "../support/texts.mjs";
import { expect, Playground, test } from "./playground.mjs";

// A click on the lanes snaps to an event's mark within this distance; see `REACH_PX` in `slider.rs`.
const SNAP_PX = 12;

/** The leader crashed in one branch, and there is a write in the other; time is paused at 1.6 s. */
async function openWithTwoBranches(page) {
  const playground = await Playground.openPaused(page);
  await playground.host.evaluate((element) => {
    element.seek(1_000_000);
    element.crash(element.snapshot().leader);
    element.seek(2_000_000);
    // Rewind to before the crash, so that the write starts a second branch.
    element.seek(900_000);
    element.write("x", "1");
    element.seek(1_600_000);
  });
  return playground;
}

test("two branches are compared side by side, with the differences highlighted", async ({ page }) => {
  const playground = await openWithTwoBranches(page);
  const panel = playground.host.locator(".branches");
  await playground.button(t("controls.branches", 2)).click();
  await expect(panel).toContainText(t("time.begins_at"));

  await panel.getByRole("button", { name: t("time.compare") }).click();
  await expect(panel.getByRole("columnheader", { name: t("time.shown_now") })).toBeVisible();
  await expect(panel.locator("tr.differs", { hasText: t("time.role") }).first()).toContainText(t("ring.crashed"));
  // The key's row has three cells: x, its value 1 in this branch, and no value in the other.
  await expect(panel.locator("tr.differs", { hasText: /^x/ }).first()).toHaveText(`x1${t("time.nothing")}`);

  await panel.getByRole("button", { name: t("time.stop_comparing") }).click();
  await expect(panel.getByRole("table")).toHaveCount(0);
  await playground.button(t("controls.close")).click();
  await expect(panel).toHaveCount(0);
});

/** How many pixels an election's mark reaches beyond the lanes or the window. Runs in the page. */
function markOverhang({ shadowRoot }) {
  const [lanes, mark] = [".lanes", ".marks .elected"].map((part) =>
    shadowRoot.querySelector(part).getBoundingClientRect(),
  );
  return Math.max(lanes.top - mark.top, mark.bottom - lanes.bottom, mark.bottom - innerHeight);
}

/** How many of the shapes reach below the y coordinate `edge`. Runs in the page. */
const countBelow = (shapes, edge) => shapes.filter((shape) => shape.getBoundingClientRect().bottom > edge).length;

test("the lanes fit below the ring and respond to the pointer, even in a low window", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  const boxOf = (selector) => playground.host.locator(selector).first().boundingBox();
  for (const { width, height, servers } of [
    { width: 1024, height: 640, servers: 5 },
    { width: 1280, height: 720, servers: 9 },
    { width: 1280, height: 900, servers: 5 },
  ]) {
    const where = `${servers} servers at ${width} x ${height}`;
    await page.setViewportSize({ width, height });
    await playground.set("nodes", String(servers));
    await playground.call("seek", 1_000_000);
    await expect(playground.shapes()).toHaveCount(servers);
    // Event marks fit inside the lanes, even when the lanes are thin.
    await expect(playground.host.locator(".marks .elected").first()).toBeAttached();
    const measureOverhang = () => playground.host.evaluate(markOverhang);
    await expect.poll(measureOverhang, `pixels of a mark outside of the lanes of ${where}`).toBeLessThan(1);

    // No server reaches into the row of actions.
    const edge = (await boxOf(".actions")).y + 1;
    const outlines = playground.host.locator(".ring .outline");
    await expect.poll(() => outlines.evaluateAll(countBelow, edge), where).toBe(0);

    // A click at a quarter of the lanes' width moves the cursor there.
    const lanes = await boxOf(".lanes");
    const clickX = lanes.x + lanes.width / 4;
    await page.mouse.click(clickX, lanes.y + lanes.height / 2);
    await expect.poll(async () => Math.abs((await boxOf(".cursor")).x - clickX)).toBeLessThan(SNAP_PX);
  }
});

/** Compares the two branches, and returns their panel. */
async function openComparison(playground) {
  await playground.button(t("controls.branches", 2)).click();
  const panel = playground.host.locator(".branches");
  await panel.getByRole("button", { name: t("time.compare") }).click();
  return panel;
}

test("on a phone a comparison scrolls into view", async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 812 });
  const playground = await openWithTwoBranches(page);
  const panel = await openComparison(playground);
  await expect(panel.locator("tr.differs").nth(2)).toBeInViewport({ ratio: 1 });
});

test("a comparison opens at its column headers and keeps them visible", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  // S1 crashes in the first branch, and S2 in the second.
  await playground.call("seek", 1_000_000);
  await playground.call("crash", 1);
  await playground.call("seek", 900_000);
  await playground.call("crash", 2);
  await playground.call("seek", 1_800_000);
  const panel = await openComparison(playground);
  const column = panel.getByRole("columnheader", { name: t("time.branch", 1) });
  async function gapBelowHeading() {
    const columnTop = (await column.boundingBox()).y;
    const headingBottom = await panel.locator(".heading").evaluate((heading) => heading.getBoundingClientRect().bottom);
    return columnTop - headingBottom;
  }

  // Before and after scrolling, the column headers are just below the panel's heading, and not hidden behind it.
  for (const scrolled of [0, 150]) {
    await panel.evaluate((element, by) => element.scrollBy(0, by), scrolled);
    await expect(async () => {
      expect(await gapBelowHeading()).toBeGreaterThan(-2);
      expect(await gapBelowHeading()).toBeLessThan(30);
    }).toPass();
  }
});
