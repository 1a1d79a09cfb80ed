// If the program stops or the tab crashes, the reader is told why and loses nothing.

import { readFileSync } from "node:fs";

import { script as SCRIPT } from "../support/manual.mjs";
import { t } from "../support/texts.mjs";
import { serveHost } from "./hosts.mjs";
import { expect, isolated as test, Playground } from "./playground.mjs";
import { imageOf } from "./posters.mjs";

const CAUSE = "memory access out of bounds";

test.beforeEach(async ({ page, watch }) => {
  watch.expects(/out of bounds|unreachable|panicked|RuntimeError/);
  // The program calls this function while it draws or plays.
  await page.addInitScript((cause) => {
    const { requestAnimationFrame: request } = globalThis;
    globalThis.requestAnimationFrame = (callback) => {
      const Trap = globalThis.Trap ?? WebAssembly.RuntimeError;
      if (sessionStorage.getItem("trap") && /wasm/.test(new Error().stack)) throw new Trap(cause);
      return request(callback);
    };
  }, CAUSE);
});

const setTrap = (page, isSet) => page.evaluate((value) => sessionStorage.setItem("trap", value), isSet ? "yes" : "");

/** Crashes S1 in a puzzle, and waits until the page has saved that. */
async function makeMove(page) {
  const playground = await Playground.open(page, "index.html#puzzle=next-in-line");
  await playground.shape(1).click();
  await expect(playground.label(1)).toContainText(t("ring.crashed"));
  await page.waitForFunction(() => sessionStorage.getItem("raft-playground-open-at"));
  return playground;
}

async function trapDuringPlayback(page, playground) {
  await setTrap(page, true);
  await playground.host.locator(".play").click();
  await expect(playground.host.getByRole("alert")).toContainText(CAUSE);
}

test("after a trap, the page names it and a reload restores the puzzle's move", async ({ page }) => {
  const playground = await makeMove(page);
  await playground.call("pause");
  await page.evaluate(() => addEventListener("raft-error", ({ detail }) => (globalThis.reported = detail.message)));
  await trapDuringPlayback(page, playground);
  expect(await page.evaluate(() => globalThis.reported)).toContain(CAUSE);

  await setTrap(page, false);
  await playground.button(t("problems.reload")).click();
  await expect(playground.label(1)).toContainText(t("ring.crashed"));
  await expect(page).toHaveURL(/#puzzle=next-in-line/);
});

test("a fault that repeats offers a link and a new cluster", async ({ page }) => {
  const playground = await makeMove(page);
  await playground.call("pause");
  await trapDuringPlayback(page, playground);
  await page.reload();
  await expect(playground.label(1)).toContainText(t("ring.crashed"));
  await trapDuringPlayback(page, playground);
  await expect(playground.host.getByRole("link", { name: t("problems.report_link") })).toHaveAttribute("href", /#v1\./);

  await setTrap(page, false);
  await playground.button(t("problems.start_fresh")).click();
  await expect(playground.shapes()).toHaveCount(5);
  await expect(playground.label(1)).not.toContainText(t("ring.crashed"));
  await expect(page).not.toHaveURL(/#/);

  await page.goBack();
  await expect(playground.label(1), "Back returns to the move").toContainText(t("ring.crashed"));
});

test("a stack overflow stops the page, which still opens the next link", async ({ page }) => {
  const playground = await makeMove(page);
  await page.evaluate(() => void (globalThis.Trap = RangeError));
  await playground.call("pause");
  await trapDuringPlayback(page, playground);
  await setTrap(page, false);
  await page.evaluate(() => (location.hash = "example=partition"));
  await expect(playground.shapes()).toHaveCount(5);
  await playground.ready();
  await expect.poll(async () => (await playground.snapshot()).example?.id).toBe("partition");
});

test("a trap in the host page's own WebAssembly stops nothing", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  await page.evaluate((cause) => reportError(new WebAssembly.RuntimeError(cause)), CAUSE);
  await playground.shape(2).click();
  await expect(playground.label(2)).toContainText(t("ring.crashed"));
});

/** Leaves the page as a crash does: without `pagehide`, and without the state of its history entry. */
async function reloadAsAfterCrash(page) {
  await page.evaluate(() => {
    Storage.prototype.setItem = Storage.prototype.removeItem = () => {};
    history.replaceState(null, "");
  });
  await page.reload();
}

test("a reload restores the move after the tab has crashed, but not into a second crash", async ({ page }) => {
  const playground = await makeMove(page);
  await reloadAsAfterCrash(page);
  await expect(playground.label(1)).toContainText(t("ring.crashed"));

  await page.evaluate(() => sessionStorage.setItem("raft-playground-restoring", "true"));
  await reloadAsAfterCrash(page);
  await expect(playground.button(t("problems.start_fresh"))).toBeVisible();
  await playground.button(t("problems.reload")).click();
  await expect(playground.label(1)).toContainText(t("ring.crashed"));
});

test("a tab that is duplicated right after a reload has not crashed", async ({ page, context }) => {
  const playground = await makeMove(page);
  // Keep the marks that the page would remove when it is left, or after a few seconds.
  await page.addInitScript(() => (Storage.prototype.removeItem = () => {}));
  await reloadAsAfterCrash(page);
  await expect(playground.label(1)).toContainText(t("ring.crashed"));

  const items = await page.evaluate(() => ({ ...sessionStorage }));
  expect(items).toHaveProperty("raft-playground-restoring");
  const tab = await context.newPage();
  await tab.addInitScript((items) => Object.assign(sessionStorage, items), items);
  const duplicate = await Playground.open(tab, page.url());
  await expect(duplicate.label(1)).toContainText(t("ring.crashed"));
});

test("a tab that crashed under release 49de3b65 gets its move back", async ({ page, baseURL }) => {
  const saved = readFileSync(new URL("released/49de3b65-crashed-tab.json", import.meta.url), "utf8");
  const items = JSON.parse(saved.replaceAll("http://127.0.0.1:4173/", baseURL));
  await page.addInitScript((items) => Object.assign(sessionStorage, items), items);
  const playground = await Playground.open(page, "index.html#puzzle=next-in-line");
  await expect(playground.label(1)).toContainText(t("ring.crashed"));
});

test("after a trap, an article's figures return to their images", async ({ page }) => {
  const body = imageOf(SCRIPT);
  await page.route("**/a.raft.svg", (route) => route.fulfill({ contentType: "image/svg+xml", body }));
  await serveHost(page, '<img src="a.raft.svg" alt="one"><img src="a.raft.svg" alt="two">');
  await page.goto("host.html");
  await expect(page.locator("raft-playground")).toHaveCount(2);
  const playground = new Playground(page.locator("raft-playground").first());
  await playground.ready();

  await setTrap(page, true);
  await playground.host.evaluate((element) => void setTimeout(() => element.play()));
  await expect(page.locator("raft-playground")).toHaveCount(0);
  for (const name of ["one", "two"]) await expect(page.getByRole("img", { name })).toBeVisible();
});

test("saving during playback does not render the panels more often", async ({ page }) => {
  const PLAYED_MS = 6_000;
  const CROWDED_PANELS_EVERY_MS = 750;
  await page.clock.install({ time: 0 });
  const { host } = await Playground.openPaused(page, "index.html?nodes=9&writes-per-second=1000&duplication=10&seed=7");
  await page.clock.pauseAt(3_600_000);
  await host.evaluate((element) => {
    element.seek(1_200_000);
    element.play();
  });
  await page.clock.runFor(500);

  const renders = await host.locator(".logs tbody").evaluateHandle((table) => {
    // A row's description changes with its log, but not when the table scrolls.
    const times = new Set();
    new MutationObserver(() => times.add(Date.now())).observe(table, {
      subtree: true,
      attributeFilter: ["aria-description"],
    });
    return times;
  });
  const savedVisit = () => page.evaluate(() => sessionStorage.getItem("raft-playground-visit"));
  const before = await savedVisit();
  await page.clock.runFor(PLAYED_MS);

  expect(await savedVisit()).not.toBe(before);
  const count = await renders.evaluate((times) => times.size);
  expect(count).toBeGreaterThan(0);
  expect(count).toBeLessThanOrEqual(PLAYED_MS / CROWDED_PANELS_EVERY_MS + 1);
});
