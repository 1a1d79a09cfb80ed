// What the menus show, and how they respond to keys.

import { t } from "../support/texts.mjs";
import { expect, Playground, test } from "./playground.mjs";

test("the arrow keys lead from a menu's button through its visible items", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  for (const id of ["partition", "main-menu"]) {
    await playground.host.locator(`.opens[popovertarget=${id}]`).press("Enter");
    const items = playground.host.locator(`#${id} :is(button, a):visible`);
    await expect(items.first()).toBeVisible();
    for (const item of await items.all()) {
      await page.keyboard.press("ArrowDown");
      await expect(item).toBeFocused();
    }
    await page.keyboard.press("Escape");
  }
});

test("the number of servers follows the members", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  await playground.button(t("cluster.settings")).click();
  await playground.button(t("server.add_none")).click();
  await playground.call("seek", 2_000_000);
  const sizes = playground.host.getByRole("group", { name: t("cluster.servers"), exact: true });
  await expect(sizes.getByRole("button", { pressed: true })).toHaveText("6");

  const rates = playground.host.getByRole("group", { name: t("cluster.writes_per_second"), exact: true });
  await rates.getByRole("button").nth(1).click();
  await expect.poll(async () => (await playground.snapshot()).nowUs).toBeLessThan(2_000_000);
  expect((await playground.snapshot()).servers, "the next cluster has that size").toHaveLength(6);
});

test("an input method's Enter does not open a search result", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.button(t("examples.examples")).click();
  const search = playground.host.getByRole("searchbox");
  await search.fill("partition");
  const result = playground.host.locator(".examples [role=group] button").first();
  await expect(result).toBeVisible();
  await search.dispatchEvent("keydown", { key: "Enter", isComposing: true });
  await expect(result).toBeVisible();
  await search.press("Enter");
  await expect(page).toHaveURL(/example=/);
});
