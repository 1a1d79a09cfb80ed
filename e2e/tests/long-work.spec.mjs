// Work on a long history runs in slices, shows its progress and can be canceled. Its speed is in `bench/`.

import { readFile } from "node:fs/promises";

import { ANY, t } from "../support/texts.mjs";
import { expect, isolated, Playground } from "./playground.mjs";

const END_US = 60_000_000;

/** A minute of history, on a page that is stalling. */
async function openStalling(page) {
  const playground = await Playground.openPaused(page);
  await playground.call("seek", 1_000_000);
  await playground.call("crash", 2);
  await playground.call("seek", END_US);
  await expect(playground.slider()).toHaveAttribute("aria-valuemax", "100000");
  await stall(page);
  return playground;
}

/** From now on, long work shows its progress and then waits for `resume`. */
function stall(page) {
  // Each slice is scheduled through a `MessagePort`, and the clock decides when progress is due.
  return page.evaluate(() => {
    const { postMessage } = MessagePort.prototype;
    const { now } = Date;
    const held = [];
    let time = now();
    Date.now = () => (time += 500);
    MessagePort.prototype.postMessage = function (...args) {
      held.push(() => postMessage.apply(this, args));
    };
    globalThis.resume = () => {
      Date.now = now;
      MessagePort.prototype.postMessage = postMessage;
      for (const post of held) post();
    };
  });
}

/** Simulates enough history that replaying it takes several slices. */
async function seekFarAhead(playground) {
  const { nowUs } = await playground.snapshot();
  for (const minutes of [1, 2, 3]) await playground.call("seek", nowUs + minutes * 60_000_000);
}

const resume = (page) => page.evaluate(() => globalThis.resume());
const progress = (playground) => playground.host.locator(".reading");

async function share(playground, item) {
  await playground.button(t("share.share")).click();
  await playground.host.getByRole("button", { name: t(`share.${item}`) }).click();
}

isolated("a trace has the history up to the click, although the reader goes on", async ({ page }) => {
  const playground = await openStalling(page);
  await share(playground, "trace");
  await expect(progress(playground)).toContainText(t("controls.writing_trace", 0, 60));
  await playground.shape(3).click();

  const [download] = await Promise.all([page.waitForEvent("download"), resume(page)]);
  const text = await readFile(await download.path(), "utf8");
  expect(text.length, "the file has several parts").toBeGreaterThan(1 << 20);
  const events = text.trimEnd().split("\n").map(JSON.parse);
  expect(events.filter(({ event }) => event === "crash").map(({ server }) => server)).toEqual(["S2"]);
  expect(events.at(-1).t).toBeCloseTo(60, 0);
  await expect(progress(playground)).toHaveCount(0);
});

isolated("a canceled trace is not saved, and the cluster stays", async ({ page }) => {
  const playground = await openStalling(page);
  const { traceHash } = await playground.snapshot();
  const names = [];
  page.on("download", (download) => names.push(download.suggestedFilename()));
  await share(playground, "trace");
  await progress(playground).getByRole("button").click();
  await expect(progress(playground)).toHaveCount(0);
  await resume(page);

  // Writing the script replays the same history, so the trace would have been under way in the meantime.
  await share(playground, "edit");
  await expect(playground.host.locator(".editor .status")).toHaveText(t("editor.works"));
  await expect(progress(playground)).toHaveCount(0);
  expect(names).toEqual([]);
  expect((await playground.snapshot()).traceHash).toBe(traceHash);
});

isolated("a seek far beyond the end can be canceled, and otherwise arrives", async ({ page }) => {
  const playground = await openStalling(page);
  await playground.slider().press("End");
  await expect(progress(playground)).toContainText(t("controls.simulating", ANY, 100));
  await progress(playground).getByRole("button").click();
  await resume(page);
  const seconds = await playground.seconds();
  expect(seconds).toBeGreaterThan(60);
  expect(seconds).toBeLessThan(70);

  await playground.slider().press("End");
  await expect.poll(() => playground.seconds()).toBe(100);
});

isolated("a seek that is under way does not go on in a new cluster", async ({ page }) => {
  const playground = await openStalling(page);
  await playground.slider().press("End");
  await expect(progress(playground)).toBeVisible();
  await playground.fromMore(t("controls.new_cluster"));
  await expect(progress(playground)).toHaveCount(0);
  await resume(page);
  await playground.call("pause");
  expect((await playground.snapshot()).nowUs).toBeLessThan(END_US);
});

isolated(
  "a figure is previewed before its script has been played, and can be saved after a cancel",
  async ({ page }) => {
    const playground = await openStalling(page);
    await share(playground, "element");
    const dialog = playground.host.locator("dialog.clip");
    const save = dialog.getByRole("button", { name: t("clip.save_image") });
    await expect(dialog.getByRole("status")).toContainText(t("controls.writing_script", ANY, 60));
    await expect(save).toBeDisabled();
    await expect.poll(() => dialog.locator("canvas").evaluate(({ width }) => width)).toBeGreaterThanOrEqual(680);

    await dialog.getByRole("button", { name: t("clip.cancel") }).click();
    await resume(page);
    const [download] = await Promise.all([page.waitForEvent("download"), save.click()]);
    expect(await readFile(await download.path(), "utf8")).toContain("crash S2");
  },
);

isolated("a second redo waits for a slow one", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.shape(2).click();
  await seekFarAhead(playground);
  await playground.shape(3).click();
  const code = await playground.call("getState");
  await page.keyboard.press("ControlOrMeta+z");
  await page.keyboard.press("ControlOrMeta+z");

  await stall(page);
  await page.keyboard.press("Control+y");
  await expect(progress(playground)).toBeVisible();
  await page.keyboard.press("Control+y");
  await resume(page);
  await expect.poll(() => playground.call("getState")).toBe(code);
});

isolated("after a reload in an example, its experiment and the user's own cluster come back", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  const state = () => playground.call("getState");
  await playground.shape(2).click();
  await seekFarAhead(playground);
  const own = await state();

  await page.evaluate(() => (location.hash = "example=roles&step=2"));
  await expect.poll(async () => (await playground.snapshot()).example?.step).toBe(2);
  await playground.shape(1).click();
  await playground.call("pause");
  await seekFarAhead(playground);
  const experiment = await state();
  await page.reload();
  await playground.ready();
  await expect.poll(state).toBe(experiment);

  // Forward overtakes the replay that Back has begun.
  await stall(page);
  await page.goBack();
  await expect(progress(playground)).toContainText(t("controls.simulating", ANY, 180));
  await page.goForward();
  await expect(progress(playground)).toHaveCount(0);
  await resume(page);
  await expect.poll(state).toBe(experiment);

  await page.goBack();
  await expect.poll(state).toBe(own);
});

isolated("a history whose return was canceled is still in the tab's history", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  const state = () => playground.call("getState");
  await playground.shape(2).click();
  // A link is replayed at once up to a greater length.
  await seekFarAhead(playground);
  await seekFarAhead(playground);
  const own = await state();
  await playground.fromMore(t("controls.new_cluster"));
  await page.reload();
  await playground.ready();

  await stall(page);
  await page.goBack();
  await progress(playground).getByRole("button").click();
  await resume(page);
  await playground.shape(1).click();
  await page.goBack();
  await expect.poll(state).toBe(own);
});

isolated("a second reload keeps a long history that the first is still replaying", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html?seed=7&writes-per-second=200");
  await playground.call("seek", 20_000_000);
  await playground.call("crash", 2);
  const code = await playground.call("getState");

  // Stall the first reload's replay. It schedules each slice of work through a `MessagePort`, so drop those messages.
  await page.addInitScript(() => {
    if (sessionStorage.getItem("has-stalled")) return;
    sessionStorage.setItem("has-stalled", "yes");
    MessagePort.prototype.postMessage = () => {};
    let now = Date.now();
    Date.now = () => (now += 20);
  });
  await page.reload();
  await playground.ready();
  expect(await playground.call("getState"), "the replay has not finished").not.toBe(code);

  await page.reload();
  await playground.ready();
  await expect.poll(() => playground.call("getState")).toBe(code);
});

isolated("saving the editor's clip can be canceled", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html#example=split-vote");
  const button = (name) => playground.host.locator(".editor").getByRole("button", { name, exact: true });
  await share(playground, "edit");
  await button(t("editor.figure")).click();
  await expect(playground.host.locator(".figure-pane code")).toBeVisible();

  await stall(page);
  await button(t("editor.save_clip")).click();
  await button(t("clip.cancel")).click();
  await resume(page);
  await expect(playground.host.locator(".clip-facts")).toContainText(t("clip.cancelled"));
  await expect(button(t("editor.save_clip"))).toBeFocused();
  await expect(button(t("clip.cancel"))).toBeHidden();
});
