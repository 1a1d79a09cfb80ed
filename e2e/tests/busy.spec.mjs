// On a slow device, Yew (the UI framework) defers rendering with a timer. The reader's actions must take effect without
// that timer: before a method returns, a link is copied or the page goes away.

import { holdRequests } from "../support/network.mjs";
import { inOrder, startingWith, t } from "../support/texts.mjs";
import { elementHtml, openHost } from "./hosts.mjs";
import { expect, isolated as test, Playground } from "./playground.mjs";
import { SLOW_PROCESSOR } from "./throttle.mjs";

test.use(SLOW_PROCESSOR);

/**
 * Makes every piece of work look as if it took too long, and disables timers, as on a page that is unloading.
 * Whatever Yew defers from now on never runs.
 */
function simulateOverload(page) {
  return page.evaluate(() => {
    let now = Date.now();
    Date.now = () => (now += 20);
    globalThis.setTimeout = () => 0;
  });
}

async function reload(page, playground) {
  await page.reload();
  await playground.ready();
}

const crashedServers = async (playground) =>
  (await playground.snapshot()).servers.filter(({ role }) => role === "crashed").map(({ id }) => id);

test("a reload keeps the last clicks and keys @firefox", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await simulateOverload(page);
  await playground.shape(1).click();
  await playground.shape(2).click();
  await playground.shape(3).press("x");
  await reload(page, playground);
  expect(await crashedServers(playground)).toEqual([1, 2, 3]);
});

test("a reload keeps what was done to a playing cluster", async ({ page }) => {
  const playground = await Playground.open(page);
  await playground.shape(4).click();
  await simulateOverload(page);
  await playground.call("crash", 5);
  await reload(page, playground);
  expect(await crashedServers(playground)).toEqual([4, 5]);
});

test("a reload keeps the move in a puzzle", async ({ page }) => {
  const playground = await Playground.open(page, "index.html#puzzle=next-in-line");
  await simulateOverload(page);
  await playground.shape(1).click();
  await reload(page, playground);
  await expect(playground.host.locator(".example")).toContainText(
    inOrder(t("practice.moves", 1, 1), "Make S3 the leader"),
  );
});

test("a preference and a lesson are stored during the click", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  const stored = (name) => page.evaluate((name) => localStorage.getItem(`raft-playground-${name}`), name);
  await simulateOverload(page);
  await playground.fromMenu(t("controls.dark_theme"));
  expect(await stored("theme")).toBe("dark");

  await playground.fromMenu(t("lesson.lesson"));
  await playground.host
    .locator("#lesson")
    .getByRole("button", { name: t("lesson.keep") })
    .click();
  expect(await stored("lesson")).not.toBeNull();
});

test("a reload keeps the cluster although the URL changed after it began", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.shape(2).click();
  // Change the URL on `pagehide`, after the browser has already chosen which URL to reload.
  await page.evaluate(() =>
    addEventListener("pagehide", () => history.replaceState(history.state, "", "#later"), true),
  );
  await reload(page, playground);
  expect(await crashedServers(playground)).toEqual([2]);
});

test("a reload keeps the visit although the example moved on as it began", async ({ page }) => {
  // With reduced motion, Back goes to the previous step, which has another URL.
  await page.emulateMedia({ reducedMotion: "reduce" });
  const playground = await Playground.openPaused(page, "index.html#example=partition&step=2");
  await playground.button(t("examples.back")).evaluate((back) => addEventListener("beforeunload", () => back.click()));
  await reload(page, playground);
  await expect.poll(() => playground.snapshot()).toMatchObject({ example: { step: 1 } });
});

test("Back from another page of the playground keeps the last click", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.shape(2).click();
  await page.goto("index.html?seed=8");
  await playground.ready();
  await page.goBack();
  await playground.ready();
  expect(await crashedServers(playground)).toEqual([2]);
});

/** Opens an example in a new history entry, and crashes S2 in it. */
async function crashInExample(page) {
  const playground = await Playground.openPaused(page);
  await page.goto("index.html?seed=7#example=split-vote&step=2");
  await expect(playground.host.locator(".example")).toBeVisible();
  await playground.shape(2).click();
  return playground;
}

test("Back and Forward lose nothing while a reload waits for the examples", async ({ page }) => {
  const playground = await crashInExample(page);
  const release = await holdRequests(page, "**/examples.en-*");
  await page.reload({ waitUntil: "commit" });
  await expect(playground.host.locator(".ring")).toBeAttached();

  await page.goBack({ waitUntil: "commit" });
  await playground.ready();
  await page.goForward({ waitUntil: "commit" });
  release();
  await expect.poll(() => crashedServers(playground)).toContain(2);
});

test("a reload without the examples loses neither the visit nor later clicks", async ({ page, watch }) => {
  watch.expects(/ERR_FAILED/);
  const playground = await crashInExample(page);
  const reloadOffline = async () => {
    await page.route("**/examples.en-*", (route) => route.abort());
    await reload(page, playground);
    await expect(playground.host.getByRole("alert")).toContainText(t("problems.examples_not_loaded"));
    await page.unroute("**/examples.en-*");
  };

  // The crash in the example is back once the examples load again.
  await reloadOffline();
  await reload(page, playground);
  await expect.poll(() => crashedServers(playground)).toContain(2);

  // A click made while they are missing replaces the saved state.
  await reloadOffline();
  await playground.shape(4).click();
  await reload(page, playground);
  await expect.poll(() => crashedServers(playground)).toEqual([4]);
});

test("a copied link has the click before it", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const playground = await Playground.openPaused(page);
  await simulateOverload(page);
  await playground.shape(2).click();
  await playground.fromHeader(t("share.share"));
  await playground.host
    .locator("#share")
    .getByRole("button", { name: startingWith(t("share.link")) })
    .first()
    .click();
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toContain(await playground.call("getState"));
});

test("methods and printing see the attributes that were set just before", async ({ page }) => {
  const [{ host }] = await openHost(page, elementHtml());
  await simulateOverload(page);
  const seen = await host.evaluate(async (element) => {
    element.crash(1);
    await element.ready;
    element.names = "east, west";
    const names = element
      .snapshot()
      .servers.slice(0, 2)
      .map(({ name }) => name);
    const before = await element.toSVG();
    element.layers = "none";
    const after = await element.toSVG();
    element.layers = "roles";
    dispatchEvent(new Event("beforeprint"));
    return { names, before, after, printed: element.shadowRoot.querySelector(".sheet").textContent };
  });
  expect(seen.names).toEqual(["east", "west"]);
  expect(seen.before).toContain(t("ring.follower"));
  expect(seen.after).not.toContain(t("ring.follower"));
  expect(seen.printed).toContain(t("ring.follower"));
});
