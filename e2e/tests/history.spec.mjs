// Nobody loses their cluster: Back, Forward, Close and a reload return to where the reader was.

import { t, zh } from "../support/texts.mjs";
import { expect, isolated as test, Playground } from "./playground.mjs";

/** The history up to the moment shown, and the example that it belongs to. */
async function readShownState(playground) {
  const { traceHash, nowUs, example } = await playground.snapshot();
  return { traceHash, nowUs, example: example?.id };
}

const expectShown = (playground, expected, what) =>
  expect.poll(() => readShownState(playground), what).toEqual(expected);

test("Back, Forward and Close move between the reader’s cluster and a puzzle", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  await playground.shape(2).click();
  const ownCluster = await readShownState(playground);
  await playground.fromMenu(t("practice.solve_a_puzzle"));
  await expect(page).toHaveURL(/#puzzle=next-in-line$/);
  await playground.shape(1).click();
  const puzzle = await readShownState(playground);

  await page.goBack();
  await expectShown(playground, ownCluster, "Back");
  await expect(page).not.toHaveURL(/#/);
  await page.goForward();
  await expectShown(playground, puzzle, "Forward keeps the move");

  await playground.host.locator(".puzzle .close").click();
  await expectShown(playground, ownCluster, "Close");
  await expect(page).not.toHaveURL(/#/);
  await playground.host.locator(".undo").click();
  await expect(playground.label(2), "the crash can still be undone").toContainText(t("ring.leader"));
});

test("Back from an example returns to a new cluster, not to the one before it", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.fromMore(t("controls.new_cluster"));
  await playground.call("pause");
  await playground.call("seek", 1_000_000);
  const ownCluster = await readShownState(playground);
  await playground.fromMenu(t("practice.solve_a_puzzle"));
  await expect(page).toHaveURL(/#puzzle=/);

  await page.goBack();
  await expectShown(playground, ownCluster);
});

test("Back and undo both revert a change of cluster, and Forward and redo bring it back", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  await playground.shape(2).click();
  const five = await readShownState(playground);
  await playground.chooseServers(3);
  await page.keyboard.press("Escape");
  await playground.shape(1).click();
  await playground.call("pause");
  const three = await readShownState(playground);

  await page.goBack();
  await expectShown(playground, five, "Back");
  await expect(page).not.toHaveURL(/nodes/);
  await expect(playground.host.locator(".undo")).toHaveAccessibleName(t("controls.undo", t("undo.crash", 2)));
  await page.goForward();
  await expectShown(playground, three, "Forward");
  await expect(page).toHaveURL(/nodes=3/);

  await page.keyboard.press("ControlOrMeta+z");
  await page.keyboard.press("ControlOrMeta+z");
  await expectShown(playground, five, "undo");
  await expect(page).not.toHaveURL(/nodes/);
  await page.keyboard.press("ControlOrMeta+Shift+z");
  await page.keyboard.press("Control+y");
  await expectShown(playground, three, "the keys for redo");
  await playground.host.locator(".undo").click();
  await playground.fromMore(t("controls.redo", t("undo.crash", 1)));
  await expectShown(playground, three, "the menu's item for redo");
});

test("the full page stops after an hour, survives a reload there, and offers a new cluster", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html?seed=7&nodes=1");
  await playground.host.evaluate((element) => {
    for (let seeks = 0; seeks < 15; seeks++) element.seek(3_660_000_000);
  });
  const alert = playground.host.getByRole("alert");
  await expect(alert).toContainText(t("problems.at_link_end"));
  await playground.shape(1).click();
  await expect(playground.label(1)).toContainText(t("ring.crashed"));
  const atEnd = await readShownState(playground);
  expect(atEnd.nowUs).toBe(3_600_000_000);

  await page.reload();
  await playground.ready();
  await expectShown(playground, atEnd);
  await alert.getByRole("button", { name: t("controls.new_cluster") }).click();
  await expect(alert).toBeHidden();
});

test("a bad link's error goes when another link is opened", async ({ page }) => {
  const playground = await Playground.open(page, "index.html#v1.AAAA");
  await expect(playground.host.getByRole("alert")).toBeVisible();
  await page.evaluate(() => (location.hash = "example=split-vote"));
  await expect.poll(async () => (await playground.snapshot()).example?.id).toBe("split-vote");
  await expect(playground.host.getByRole("alert")).toBeHidden();
});

test("Back and the table’s button return from a row to the failure table", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html?seed=7&zones=3+2");
  const table = playground.host.locator(".failures");
  const outageRow = table.locator("tbody tr", { hasText: t("zones.is_down", "A") }).first();
  await playground.button(t("zones.table")).click();
  const ownCluster = await readShownState(playground);
  for (const goBack of [() => page.goBack(), () => playground.button(t("zones.back_to_table")).click()]) {
    await outageRow.click();
    await expect(playground.label(1)).toContainText(t("ring.crashed"));
    await goBack();
    await expect(table).toContainText(t("zones.stopped_by", "A"));
    await expectShown(playground, ownCluster);
  }
  await outageRow.click();
  await expect(playground.label(1)).toContainText(t("ring.crashed"));

  await page.goBack();
  await expect(table).toBeVisible();
  await page.goForward();
  await expect(playground.label(1), "Forward returns to the row").toContainText(t("ring.crashed"));

  await playground.button(t("zones.back_to_table")).click();
  await expectShown(playground, ownCluster);
});

test("a pasted recording survives a reload, and Back returns to the example that it replaced", async ({
  page,
  context,
}) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const playground = await Playground.openWithLeader(page);
  await playground.call("crash", 2);
  const recording = await readShownState(playground);
  await playground.host.evaluate((element) => navigator.clipboard.writeText(element.shareUrl()));
  await playground.fromMenu(t("practice.solve_a_puzzle"));
  await expect(page).toHaveURL(/#puzzle=/);
  const puzzle = await readShownState(playground);

  await page.keyboard.press("ControlOrMeta+v");
  await expectShown(playground, recording, "the paste");
  await page.reload();
  await playground.ready();
  await expectShown(playground, recording, "the reload");

  await page.goBack();
  await expectShown(playground, puzzle, "Back");
});

test("the theme and the language carry over to the tutorial and the comparison, and back", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  const root = page.locator("html");
  await playground.fromMenu(t("controls.dark_theme"));
  await playground.button(t("controls.other_language")).click();
  await playground.button(zh("controls.menu")).click();
  const followLink = async (link, address) => {
    await link.click();
    await expect(page).toHaveURL(address);
    await expect(root).toHaveCSS("color-scheme", "dark");
  };

  await followLink(playground.host.locator("#main-menu a"), /learn\.zh\.html$/);
  await followLink(page.locator('a[href="compare.zh.html"]'), /compare\.zh\.html$/);
  await followLink(page.getByRole("link", { name: "English" }), /compare\.html$/);
  await page.goto("index.html");
  await playground.ready();
  await expect(root).toHaveAttribute("lang", "en");
  await expect(playground.host.locator(".playground")).toHaveAttribute("data-theme", "dark");
});

const branchesButton = (playground, count) => playground.button(t("controls.branches", count));

/** Crashes S1, rewinds and crashes S4 instead, plays on and rewinds again. Returns the end of the first branch. */
async function makeTwoBranches(playground) {
  const { nowUs } = await playground.snapshot();
  await playground.shape(1).click();
  await playground.call("seek", nowUs + 900_000);
  const first = await readShownState(playground);
  await playground.call("seek", nowUs - 50_000);
  await playground.shape(4).click();
  await playground.call("seek", nowUs + 1_500_000);
  await playground.call("seek", nowUs + 500_000);
  return first;
}

const RETURNS = {
  "a reload": (page) => page.reload(),
  "another page and Back": async (page) => {
    await page.goto("example.html");
    await page.goBack();
  },
};

for (const [name, leaveAndReturn] of Object.entries(RETURNS)) {
  test(`${name} keeps the branches, the end of the history and the earlier clusters`, async ({ page }) => {
    const playground = await Playground.openWithLeader(page);
    await playground.shape(2).click();
    const earlier = await readShownState(playground);
    await playground.fromMore(t("controls.new_cluster"));
    await playground.call("pause");
    await playground.call("seek", 1_000_000);
    const first = await makeTwoBranches(playground);
    const shown = await readShownState(playground);

    for (const round of [1, 2]) {
      await leaveAndReturn(page);
      await playground.ready();
      await expectShown(playground, shown, `round ${round}`);
    }
    await playground.button(t("controls.back_to_present")).click();
    await playground.call("pause");
    expect((await playground.snapshot()).nowUs).toBeGreaterThanOrEqual(2_500_000);
    await branchesButton(playground, 2).click();
    await playground.button(t("time.switch")).click();
    await expectShown(playground, first, "the first branch");
    await playground.host.locator(".undo").click();
    await expectShown(playground, earlier, "undo");
  });
}

test("a reload in an example keeps the branches of the example and of the reader’s cluster", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  await makeTwoBranches(playground);
  const own = await readShownState(playground);
  await page.goto("index.html?seed=7#example=partition&step=2");
  await expect.poll(() => playground.snapshot()).toMatchObject({ example: { step: 2 }, playing: false });
  await playground.call("pause");
  await makeTwoBranches(playground);
  const experiment = await readShownState(playground);
  const count = await playground.host.locator(".opens-branches").textContent();

  await page.reload();
  await playground.ready();
  await expectShown(playground, experiment, "reload");
  await expect(playground.host.locator(".opens-branches")).toHaveText(count);
  await playground.host.locator(".example .close").click();
  await expectShown(playground, own, "Close");
  await expect(branchesButton(playground, 2)).toBeVisible();
});

test("the page says so if the storage refuses the reader’s work", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("The quota has been exceeded.", "QuotaExceededError");
    };
  });
  await playground.shape(2).click();
  await expect(playground.host.getByText(t("problems.work_not_stored"))).toBeVisible();
});
