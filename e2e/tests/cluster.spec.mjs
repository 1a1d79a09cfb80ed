// What a reader does to the cluster with the mouse, and the results.

import { t } from "../support/texts.mjs";
import { ALL_SERVERS, Playground, expect, test } from "./playground.mjs";

test("a click on the leader crashes it, and another one is elected @firefox", async ({ page }) => {
  const playground = await Playground.open(page);
  await playground.hurry();
  const first = await playground.leadership();
  await playground.shape(first.server).click();
  await expect(playground.label(first.server)).toContainText(t("ring.crashed"));
  await expect(playground.row(first.server)).toContainText(t("ring.crashed"));
  await expect(playground.state(first.server)).toHaveText(t("logs.state_down"));
  const second = await playground.leadership(first.server);
  expect(second.term).toBeGreaterThan(first.term);
  await expect(playground.label(first.server)).toContainText(t("ring.crashed"));
});

test("clicking the label of a server only selects it", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.label(3).click();
  await expect.poll(async () => (await playground.snapshot()).selected).toBe(3);
  await expect(playground.label(3)).toContainText(t("ring.follower"));
  await playground.row(4).getByRole("rowheader").click();
  await expect.poll(async () => (await playground.snapshot()).selected).toBe(4);
  await expect(playground.label(4)).toContainText(t("ring.follower"));
});

test("a write reaches every log and every key-value map", async ({ page }) => {
  const playground = await Playground.open(page);
  await playground.hurry();
  await playground.leader();
  await expect(playground.writeButton()).toHaveText(t("controls.write", "x", 1));

  await playground.writeButton().click();
  await expect(playground.writeButton()).toHaveText(t("controls.write", "y", 2));
  await playground.writeButton().click();
  for (const server of ALL_SERVERS) {
    await expect(playground.entry(server, 2)).toContainText("x=1");
    await expect(playground.entry(server, 3)).toContainText("y=2");
    await expect(playground.entry(server, 3)).toHaveClass(/\bcommitted\b/);
    await expect(playground.state(server).locator(".pair")).toHaveText(["x=1", "y=2"]);
  }
});

test("a client retries until there is a leader", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.call("seek", 0);
  const title = t("controls.no_leader");
  await expect(playground.writeButton()).toHaveAttribute("title", title);

  await playground.writeButton().click();
  await expect(playground.writeButton()).toHaveText(t("controls.write", "y", 2));
  const asking = await playground.snapshot();
  expect(asking.clients).toMatchObject([{ id: 1, waitsFor: "x=1", tries: 1, queued: 0 }]);
  await expect(playground.story().first()).toContainText(
    t("story.client_asked_to_write", 1, asking.clients[0].asked, "x=1"),
  );

  await playground.call("seek", 2_000_000);
  for (const server of ALL_SERVERS) await expect(playground.state(server)).toHaveText("x=1");
  await expect(
    playground.story().filter({ hasText: t("story.client_received", 1, /\d/, t("story.written", "x=1")) }),
  ).toHaveCount(1);
  expect((await playground.snapshot()).clients).toMatchObject([{ id: 1, waitsFor: null, queued: 0 }]);
});

test("the host page gets events for elections, commits, crashes and restarts", async ({ page }) => {
  const playground = await Playground.open(page);
  await page.evaluate(() => {
    globalThis.heard = [];
    document.body.addEventListener("raft-change", ({ detail }) => globalThis.heard.push(detail));
  });
  const firstEvent = (kind) => page.evaluate((kind) => globalThis.heard.find((change) => change.kind === kind), kind);
  await playground.hurry();
  const leader = await playground.leader();
  await playground.call("write", "key", "value");
  await expect
    .poll(() => firstEvent("committed"))
    .toMatchObject({ text: t("story.committed", leader, "key=value"), server: leader });

  await playground.call("crash", leader);
  await expect.poll(() => firstEvent("crashed")).toMatchObject({ text: t("story.crashed", leader), server: leader });
  await playground.call("restart", leader);
  await expect
    .poll(() => firstEvent("restarted"))
    .toMatchObject({ text: t("story.restarted", leader), server: leader });
  const next = await playground.leader(leader);
  await expect
    .poll(() => page.evaluate(() => globalThis.heard.findLast(({ kind }) => kind === "elected")?.server))
    .toBe(next);
  const change = await firstEvent("crashed");
  expect(change.atUs).toBeGreaterThan(0);
});

test("all nine properties hold through crashes", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  const verdict = playground.host.locator(".verdict");
  await expect(verdict).toHaveText(`✓ ${t("properties.all_hold", 9)}`);

  for (const server of ALL_SERVERS) {
    const { nowUs } = await playground.snapshot();
    await playground.call("seek", nowUs + 1_000_000);
    await playground.call("write", "x", String(server));
    await playground.call("crash", server);
    await playground.call("seek", nowUs + 2_000_000);
    await playground.call("restart", server);
  }
  await expect(playground.state(1)).not.toHaveText(t("logs.state_down"));
  await expect(verdict).toHaveText(`✓ ${t("properties.all_hold", 9)}`);
  expect((await playground.snapshot()).properties.map(({ holds }) => holds)).toEqual(Array(9).fill(true));
});

test("each tab of the Cluster menu fits a laptop, and the first one adds a server", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  const playground = await Playground.openPaused(page, "index.html?seed=7&zones=2+2+1");
  await playground.call("seek", 2_000_000);
  const menu = playground.host.locator("#settings");
  for (const tab of ["raft", "network", "servers"]) {
    await playground.openSettings(tab);
    await expect(menu.getByRole("tabpanel", { name: t(`cluster.${tab}_tab`) })).toBeVisible();
    expect(await menu.evaluate((menu) => menu.scrollHeight - menu.clientHeight), tab).toBe(0);
  }
  await playground.button(t("server.add_none")).click();
  await expect(playground.shapes()).toHaveCount(6);
});

test("the stage reports packet loss and random faults, and one click ends each", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html?seed=7&loss=20");
  const notices = playground.host.locator(".conditions");
  await expect(notices).toContainText(t("cluster.has_loss", 200_000));
  await playground.openSettings("network");
  await playground.host.getByRole("switch", { name: t("cluster.random_faults") }).click();
  await page.keyboard.press("Escape");
  await expect(notices).toContainText(t("cluster.guarantees_hold"));

  const picture = playground.host.locator(".picture");
  const bounds = await picture.boundingBox();
  await playground.button(t("cluster.stop_random_faults")).click();
  await playground.button(t("cluster.restore")).click();
  await expect(notices).toBeHidden();
  expect(await picture.boundingBox()).toEqual(bounds);
});
