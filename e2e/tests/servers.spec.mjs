// Actions on a server, its details, and the cluster's options.

import { ANY, startingWith, t } from "../support/texts.mjs";
import { expect, Playground, test } from "./playground.mjs";

/** Paused at one second, with a leader. */
async function openWithLeader(page) {
  const playground = await Playground.openWithLeader(page);
  return { playground, leader: await playground.leader() };
}

const menu = (playground) => playground.host.getByRole("menu");
const details = (playground) => playground.host.locator(".details");

test("right-clicking a server opens a working menu @firefox", async ({ page }) => {
  const { playground, leader } = await openWithLeader(page);
  await playground.shape(leader).click({ button: "right" });
  await expect(menu(playground)).toBeVisible();
  await expect(menu(playground).getByRole("menuitem", { name: t("server.transfer") })).toHaveAttribute(
    "title",
    t("server.leads_already"),
  );

  await menu(playground)
    .getByRole("menuitem", { name: t("server.pause") })
    .click();
  await expect(menu(playground)).toBeHidden();
  await expect(playground.host.locator(".stage")).toBeFocused();
  const { servers } = await playground.snapshot();
  expect(servers[leader - 1].paused).toBe(true);
});

test("the keyboard opens, navigates and closes the menu", async ({ page }) => {
  const { playground, leader } = await openWithLeader(page);
  await playground.shape(leader).focus();
  await page.keyboard.press("m");
  await expect(menu(playground).getByRole("menuitem").first()).toBeFocused();

  await page.keyboard.press("ArrowDown");
  await expect(menu(playground).getByRole("menuitem").nth(1)).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(menu(playground)).toBeHidden();
  await expect(playground.shape(leader)).toBeFocused();
});

test("a menu at the edge of a phone screen is fully visible", async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  const { playground } = await openWithLeader(page);
  // The servers at the top, right, bottom and left of the ring.
  for (const server of [1, 2, 3, 5]) {
    await playground.shape(server).focus();
    await page.keyboard.press("m");
    await expect(menu(playground)).toBeInViewport({ ratio: 1 });
    await page.keyboard.press("Escape");
  }
});

test("server details show the state from figure 2 and the last role change", async ({ page }) => {
  const { playground, leader } = await openWithLeader(page);
  await playground.label(leader).click();
  await expect(details(playground).locator(".stage-box.now")).toContainText(t("ring.leader"));
  await expect(details(playground).locator(".way.lit")).toHaveCount(1);
  await expect(details(playground).locator(".role-diagram p")).toContainText(t("server.won", ANY, 3));

  // Expand the collapsed sections.
  await details(playground)
    .locator("details:not([open]) > summary")
    .evaluateAll((all) => all.forEach((one) => one.click()));
  for (const field of ["currentTerm", "votedFor", "commitIndex", "lastApplied", "nextIndex", "matchIndex"]) {
    await expect(details(playground).getByText(field, { exact: true })).toBeVisible();
  }

  await playground.button(t("controls.close")).click();
  await expect(details(playground)).toHaveCount(0);
});

test("an incompatible option is disabled with an explanation", async ({ page }) => {
  const { playground } = await openWithLeader(page);
  await playground.openSettings("raft");
  const lease = playground.host.getByRole("switch", { name: startingWith(t("cluster.lease_reads")) });
  await expect(lease).toHaveAttribute("aria-disabled", "true");
  await expect(lease).toContainText(t("cluster.lease_without_check_quorum"));

  // Once the option that it depends on is on, it can be switched on too.
  await playground.host.getByRole("switch", { name: startingWith(t("cluster.check_quorum")) }).click();
  await lease.click();
  await expect(lease).toHaveAttribute("aria-checked", "true");
});

test("a warning is shown while any rule is off", async ({ page }) => {
  const { playground } = await openWithLeader(page);
  const warning = playground.host.locator("header .warning:visible");
  await expect(warning).toHaveCount(0);
  await playground.fromMenu(t("rules.break_a_rule"));
  const rules = playground.host.locator(".rules");
  await rules.getByRole("switch").first().click();
  await expect(warning).toHaveText(t("rules.not_raft", 1), { useInnerText: true });

  await rules.getByRole("button", { name: t("rules.all_on") }).click();
  await expect(warning).toHaveCount(0);
});

for (const { width, height } of [
  { width: 1280, height: 720 },
  { width: 375, height: 667 },
]) {
  test(`at ${width} x ${height} px the story stays visible after a crash and explains the next election`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    const { playground, leader } = await openWithLeader(page);
    const story = playground.host.locator(".story");
    await playground.shape(leader).click();
    await expect(playground.story().first()).toContainText(t("story.crashed", leader));
    await expect(story).toBeInViewport({ ratio: 1 });
    await expect(details(playground)).toHaveCount(0);

    await playground.call("seek", 2_000_000);
    const next = await playground.leadership(leader);
    const line = playground.story().filter({ hasText: t("story.elected", next.server, next.term) });
    await line.getByRole("button", { name: startingWith(t("controls.why")) }).click();
    await expect(details(playground)).toContainText(t("reasons.majority_voted", /\d/, 5));

    await playground.button(t("controls.close")).click();
    await expect(line).toBeInViewport();
  });
}

/** The positions of the parts that must not move. */
const measureFixedParts = (playground) =>
  playground.host.evaluate(({ shadowRoot }) =>
    [".play", ".write", '[data-server="3"] .outline'].map((part) => {
      const { x, y, width } = shadowRoot.querySelector(part).getBoundingClientRect();
      return [x, y, width].map(Math.round);
    }),
  );

/** Expects the open panel to be above the time controls, clear of the ring, and tall enough to read. */
async function expectPanelInPlace({ host }, message) {
  const [panel, ring, timeControls] = await Promise.all(
    [".panel", ".stage", ".transport"].map((part) => host.locator(part).boundingBox()),
  );
  const isBesideRing = panel.x >= ring.x + ring.width - 1;
  const isBelowRing = panel.y >= ring.y + ring.height - 1;
  expect(panel.y + panel.height, message).toBeLessThanOrEqual(timeControls.y + 1);
  expect(isBesideRing || isBelowRing, message).toBe(true);
  expect(panel.height, message).toBeGreaterThan(180);
}

test("panels over the guide do not move or cover Play or the ring", async ({ page }) => {
  const { playground, leader } = await openWithLeader(page);
  // Fork the history, so that there are branches to open.
  await playground.host.evaluate((element) => {
    element.crash(element.snapshot().leader);
    element.seek(900_000);
    element.write("x", "1");
  });
  const panel = playground.host.locator(".panel");
  const branches = playground.host.locator(".opens-branches");
  await expect(branches).toBeVisible();

  for (const { width, height } of [
    { width: 1024, height: 640 },
    { width: 1280, height: 900 },
    { width: 375, height: 812 },
    { width: 375, height: 667 },
  ]) {
    await page.setViewportSize({ width, height });
    await expect(playground.host.locator(width > height ? ".wide" : ".tall")).toBeVisible();
    const before = await measureFixedParts(playground);
    const expectUnmoved = async (what) => {
      expect(await measureFixedParts(playground), `${what} at ${width} x ${height}`).toEqual(before);
      await expectPanelInPlace(playground, what);
    };

    await playground.label(leader).click();
    await expect(panel).toContainText(`S${leader}`);
    await expectUnmoved("details");
    await playground.button(t("controls.close")).click();

    await playground.host.locator(".verdict").click();
    await expect(panel).toContainText(t("properties.election_safety"));
    await expectUnmoved("guarantees");
    await playground.button(t("controls.close")).click();

    await branches.click();
    await expect(panel).toContainText(t("time.begins_at"));
    await expectUnmoved("branches");
    await branches.click();
    await expect(panel).toHaveCount(0);

    await playground.shape(leader).focus();
    await page.keyboard.press("m");
    await expect(menu(playground)).toBeVisible();
    expect(await measureFixedParts(playground), `menu at ${width} x ${height}`).toEqual(before);
    await page.keyboard.press("Escape");
  }
});

test("Back returns to the previous details, and Close returns to the guide", async ({ page }) => {
  const { playground, leader } = await openWithLeader(page);
  const heading = details(playground).locator("h2");
  await playground.label(leader).click();
  await expect(playground.button(t("controls.back"))).toHaveCount(0);

  await playground.entry(2, 1).click();
  await expect(heading).toContainText(t("logs.heading", 1, ANY));
  await details(playground)
    .getByRole("button", { name: t("controls.why") })
    .first()
    .click();
  await expect(playground.host.locator(".event-details")).toBeVisible();

  await playground.button(t("controls.back")).click();
  await expect(heading).toContainText(t("logs.heading", 1, ANY));
  await playground.button(t("controls.back")).click();
  await expect(heading).toContainText(`S${leader} ${t("ring.leader")}`);
  await expect(playground.button(t("controls.back"))).toHaveCount(0);

  await playground.entry(2, 1).click();
  await playground.button(t("controls.close")).click();
  await expect(details(playground)).toHaveCount(0);
  await expect(playground.story().first()).toBeInViewport();
});
