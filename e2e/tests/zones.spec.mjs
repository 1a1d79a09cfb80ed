// Zones in embeds, and the page that compares Raft with other protocols.
//
// A zone is a group of servers that are close together: `zones=3+2` makes zone A with three and zone B with two. The
// failure table has a row for each outage, and a click on a row plays that outage.

import { ANY, t, zh } from "../support/texts.mjs";
import { expect, isolated as test, Playground } from "./playground.mjs";

test("a frame shows the failure table, and a reader who can only watch opens its runs", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const playground = await Playground.open(
    page,
    "embed.html?zones=Frankfurt:2+Amsterdam:2+Dublin:1&failure-table&readonly",
  );
  const table = playground.host.locator(".failures");
  await expect(table.locator("tbody tr")).toHaveCount(14);
  await expect(table.locator("input")).toHaveCount(0);
  expect(await table.evaluate((panel) => panel.scrollWidth - panel.clientWidth)).toBe(0);

  // A name is not broken into several lines to fit its column.
  const name = table.locator("thead").getByText("Amsterdam");
  const lineCount = await name.evaluate((name) => {
    const letters = new Range();
    letters.selectNodeContents(name);
    return letters.getClientRects().length;
  });
  expect(lineCount).toBe(1);

  await table.getByRole("button", { name: t("zones.is_down", "Dublin"), exact: true }).click();
  await expect(playground.label(5)).toContainText(t("ring.crashed"));
  await expect(playground.button(t("zones.crash"))).toHaveCount(0);
  await playground.button(t("zones.back_to_table")).click();
  await expect(table).toBeVisible();
});

test("the attribute places the servers, and removing it restores their number", async ({ page }) => {
  const playground = await Playground.open(page, "embed.html?nodes=4");
  const names = playground.host.locator(".zone-name");
  await expect(names).toHaveCount(0);
  await playground.set("zones", "1 + west: 1/1L @ 30 ms");
  await expect(names).toHaveText([t("zones.zone", "A"), "west"]);
  await expect(playground.label(3)).toContainText(t("ring.learner"));

  await playground.set("zones", "3 + x");
  await expect(playground.host.getByRole("alert")).toContainText(t("zones.bad_size", 2));
  await expect(playground.shapes()).toHaveCount(3);
  await playground.host.evaluate((element) => (element.zones = null));
  await expect(playground.shapes()).toHaveCount(4);
  await expect(names).toHaveCount(0);
});

test("an example with zones can open on its table", async ({ page }) => {
  const playground = await Playground.open(page, "embed.html?example=two-data-centers&failure-table");
  await expect(playground.host.locator(".failures")).toContainText(t("zones.stopped_by", "A"));
});

test("both comparisons fit a phone, cite the same sources and open real examples", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const links = [];
  for (const address of ["compare.html", "compare.zh.html"]) {
    await page.goto(address);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
    links.push(await page.locator("td a").evaluateAll((all) => all.map((link) => link.getAttribute("href"))));
    // Every cell cites a source, and every cell about Raft links to an example.
    await expect(page.locator("tbody td:not(:has(small a))")).toHaveCount(0);
    await expect(page.locator("td[data-name=Raft]:not(:has(.example))")).toHaveCount(0);
  }
  const [englishLinks, chineseLinks] = links;
  expect(chineseLinks).toEqual(englishLinks.map((link) => link.replace("?lang=en#", "?lang=zh#")));

  await page.locator(".example").first().click();
  const playground = new Playground(page.locator("raft-playground"));
  await playground.ready();
  const exampleIds = englishLinks.map((link) => link.split("#example=")[1]).filter(Boolean);
  for (const id of exampleIds) {
    await page.evaluate((id) => (location.hash = `example=${id}`), id);
    await expect.poll(async () => (await playground.snapshot()).example?.id).toBe(id);
  }
});

test("an example opens in the language of the comparison, until the reader chooses another", async ({ page }) => {
  await page.goto("compare.zh.html");
  await page.locator(".example").first().click();
  const playground = new Playground(page.locator("raft-playground"));
  await playground.ready();
  await expect(page.locator("html")).toHaveAttribute("lang", "zh-CN");

  await playground.button(zh("controls.other_language")).click();
  await expect(page.locator("html")).toHaveAttribute("lang", "en");
  await page.reload();
  await playground.ready();
  expect(await playground.snapshot()).toMatchObject({ lang: "en", example: { id: "terms" } });
});

test("what is typed into a round trip survives the render of the previous one", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html?zones=1+1+1");
  const table = playground.host.locator(".failures");
  // All within one task, as when a slow device handles queued keys before it renders.
  await table.getByRole("group").evaluate((group) => {
    const [first, second, third] = group.querySelectorAll("input");
    [first.value, second.value, third.value] = ["65", "130", "7"];
    for (const field of [first, second]) field.dispatchEvent(new Event("change", { bubbles: true }));
  });
  await expect(table).toContainText(t("zones.short_timeout", ANY, t("zones.round_trip"), 130_000));

  for (const [pair, value] of [
    ["A – B", "65"],
    ["A – C", "130"],
    ["B – C", "7"],
  ]) {
    await expect(table.getByLabel(pair)).toHaveValue(value);
  }
});

test("a click right after typing reaches its target, although the new value moves it @firefox", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html?zones=3+2");
  const table = playground.host.locator(".failures");
  await table.getByLabel("A – B").fill("");
  await page.keyboard.type("40");
  await table.getByRole("button", { name: t("zones.is_down", "B"), exact: true }).click();
  await expect(playground.label(5)).toContainText(t("ring.crashed"));
  await expect(page).toHaveURL(/zones=3%2B2%4040/);
});

test("a new layout keeps the focus in the next field, and the pressed row in its place", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html?zones=2+2+1");
  const table = playground.host.locator(".failures");
  await table.getByLabel(t("zones.layout")).fill("east:2+west:2+1");
  await page.keyboard.press("Tab");
  await expect(table.getByLabel("east – west")).toBeFocused();

  await table.getByLabel(t("zones.layout")).fill("east:3+west:2");
  await table.getByRole("button", { name: t("zones.is_cut_off", "east"), exact: true }).click();
  await expect(
    playground.host.getByRole("group", { name: t("zones.zone", "east") }).getByRole("button", { pressed: true }),
  ).toHaveText(t("zones.cut_off"));
});

test("round trips typed with the layout move to their own fields", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html?zones=2+2+1");
  const table = playground.host.locator(".failures");
  const layout = table.getByLabel(t("zones.layout"));
  await layout.fill("2+2+1@2,30,80");
  await layout.press("Enter");
  await expect(table.getByLabel("B – C")).toHaveValue("80");
  await expect(layout).toHaveValue("2+2+1");
});

test("a pasted link opens the table, and its cluster replaces the options in the address", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html?zones=1+1+1");
  const code = await playground.call("getState");
  await Playground.openPaused(page, "index.html?nodes=7");
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
  }, `https://example.org/#${code}&failure-table`);
  await playground.host
    .locator(".failures")
    .getByRole("button", { name: t("zones.is_down", "A"), exact: true })
    .click();
  await expect(page).toHaveURL(/[?&]zones=1%2B1%2B1/);
  await expect(page).not.toHaveURL(/nodes/);
});

test("a field is marked for as long as it holds a mistake", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.button(t("cluster.settings")).click();
  await playground.button("3+2").click();
  const layout = playground.host.getByLabel(t("zones.layout"));
  const border = await layout.evaluate((field) => getComputedStyle(field).borderColor);
  await layout.fill("5+5");
  await layout.press("Enter");
  await expect(layout).not.toHaveCSS("border-color", border);

  await playground.button("2+2+1").click();
  await expect(layout).toHaveValue("2+2+1");
  await expect(layout).toHaveCSS("border-color", border);
});

test("a link opens the table in a tab that is already open, and the table stays with that link", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html?zones=3+2");
  const code = await playground.call("getState");
  const table = playground.host.locator(".failures");
  await table.getByRole("button", { name: t("controls.close") }).click();
  await page.evaluate((code) => (location.hash = `${code}&failure-table`), code);
  await expect(table).toContainText(t("zones.stopped_by", "A"));

  for (const address of [`index.html#${code}&failure-table`, `index.html?failure-table#${code}`]) {
    await page.goto("about:blank");
    await Playground.open(page, address);
    await table.getByRole("button", { name: t("zones.is_down", "A"), exact: true }).click();
    await expect(page).not.toHaveURL(/failure-table/);
    // The recording has left the address, so the zones must be spelled out.
    await expect(page).toHaveURL(/[?&]zones=3%2B2/);
  }
});
