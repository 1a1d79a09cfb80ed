// Everything on screen can explain why it is there, and asking does not change the cluster.

import { ANY, startingWith, t } from "../support/texts.mjs";
import { expect, Playground, test } from "./playground.mjs";

const details = (playground) => playground.host.locator(".details");

/** Paused where a candidate has some votes and others are in flight. Also returns the candidate. */
async function openMidElection(page) {
  const playground = await Playground.openPaused(page);
  const candidate = await playground.host.evaluate((element) => {
    for (let us = 200_000; us < 400_000; us += 1_000) {
      element.seek(us);
      const { messages, servers } = element.snapshot();
      if (messages.some(({ kind }) => kind === "vote-granted")) {
        return servers.find(({ role }) => role === "candidate").id;
      }
    }
    throw new Error("no server became a candidate");
  });
  return { playground, candidate };
}

test("clicking a vote mark explains the vote and does not crash the server", async ({ page }) => {
  const { playground, candidate } = await openMidElection(page);
  const marks = playground.host.locator(".vote-mark");
  await expect(marks).toHaveCount(5);

  const neighbor = (candidate % 5) + 1;
  for (const voter of [candidate, neighbor]) {
    await marks.nth(voter - 1).click();
    await expect(details(playground).locator("h2")).toContainText(`S${voter}`);
    await expect(details(playground).locator("p").first()).not.toBeEmpty();
  }
  const { servers } = await playground.snapshot();
  expect(servers[candidate - 1].role).toBe("candidate");
});

test("candidate details list each vote with its reason", async ({ page }) => {
  const { playground, candidate } = await openMidElection(page);
  await playground.label(candidate).click();
  const votes = details(playground).locator(".votes li");
  await expect(votes).toHaveCount(5);

  await votes
    .nth(candidate - 1)
    .getByRole("button", { name: t("controls.why") })
    .click();
  await expect(details(playground)).toContainText(t("reasons.election_timed_out", ANY));
});

test("a message explains why it was sent and links to its causes", async ({ page }) => {
  const { playground } = await openMidElection(page);
  await page.keyboard.press("n");
  await expect(details(playground).locator(".why")).toContainText("§5.4.1");
  await details(playground)
    .getByRole("button", { name: t("controls.why") })
    .click();
  await expect(details(playground)).toContainText(t("events.causes"));
});

/** Starts a "followed" write, whose details show its progress one stage at a time. */
async function writeAndFollow(playground) {
  await playground.button(t("controls.more")).click();
  await playground.host.getByRole("button", { name: startingWith(t("controls.follow_write")) }).click();
  await playground.button(t("write.write_and_follow")).click();
}

test("a followed write shows each stage in turn, and the button stays in place", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  await writeAndFollow(playground);
  const next = playground.button(t("write.next_stage"));
  await expect(next).toBeVisible();

  const { x, y } = await next.boundingBox();
  const done = details(playground).locator("li.done");
  let stages = 0;
  while (await next.count()) {
    expect((await next.boundingBox()).y).toBe(y);
    const before = await details(playground).innerText();
    // Playwright's own click would scroll in Firefox.
    await page.mouse.click(x + 9, y + 9);
    await expect(details(playground)).not.toHaveText(before, { useInnerText: true });
    await expect(done.last()).toBeInViewport({ ratio: 0.9 });
    stages++;
  }
  expect(stages).toBeGreaterThan(4);
  await expect(done).toHaveCount(8);
});

/** How many stages are partly hidden behind the panel's heading and outcome. Runs in the page. */
function countClippedStages(panel) {
  const headerBoxes = [...panel.querySelectorAll(".heading, .fate")].map((part) => part.getBoundingClientRect());
  const bottom = Math.max(...headerBoxes.map((part) => part.bottom));
  const boxes = [...panel.querySelectorAll("li")].map((stage) => stage.getBoundingClientRect());
  return boxes.filter((box) => box.top < bottom && box.bottom > bottom + 8).length;
}

test("on a phone no stage of a followed write is clipped at the top", async ({ page }) => {
  for (const { width, height } of [
    { width: 390, height: 844 },
    { width: 320, height: 568 },
  ]) {
    const playground = await Playground.openWithLeader(page);
    await page.setViewportSize({ width, height });
    await expect(playground.host.locator(".playground")).toHaveClass(/\btall\b/);

    await writeAndFollow(playground);
    const next = playground.button(t("write.next_stage"));
    for (let stage = 0; stage < 4; stage++) {
      const clippedStages = () => details(playground).evaluate(countClippedStages);
      await expect.poll(clippedStages, `stage ${stage} at ${width} px`).toBe(0);
      await next.click();
    }
    await playground.button(t("controls.close")).click();
  }
});

test("a followed write ends with its outcome and its entry in every log", async ({ page }) => {
  for (const { width, height, nodes } of [
    { width: 390, height: 844, nodes: 9 },
    { width: 320, height: 568, nodes: 5 },
    { width: 1280, height: 800, nodes: 9 },
    { width: 1280, height: 800, nodes: 5 },
  ]) {
    const playground = await Playground.openPaused(page);
    await page.setViewportSize({ width, height });
    await playground.host.evaluate((host, nodes) => host.setAttribute("nodes", nodes), nodes);
    await expect(playground.host.locator(".ring .server")).toHaveCount(nodes);

    await playground.call("seek", 1_000_000);
    await writeAndFollow(playground);
    const next = playground.button(t("write.next_stage"));
    while (await next.count()) {
      const before = await details(playground).innerText();
      await next.click();
      await expect(details(playground)).not.toHaveText(before, { useInnerText: true });
    }
    const context = `${nodes} servers at ${width} x ${height}`;
    await expect(details(playground).getByRole("status"), context).toContainText(t("write.safe"));
    await expect(details(playground).getByRole("status"), context).toBeInViewport({ ratio: 0.99 });
    const hasLogs = await playground.host.locator(".logs:visible").count();
    const entries = details(playground).locator(".few-entries .committed");
    await expect(entries, context).toHaveCount(hasLogs ? 0 : nodes);
    for (const entry of await entries.all()) await expect(entry, context).toBeInViewport({ ratio: 0.99 });
  }
});

test("shortcuts act on the server selected by number, whichever details are open", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.call("seek", 1_052_000);
  await playground.label(1).click();
  await expect(details(playground)).toContainText("S1");

  // "3" selects S3, and "n" opens a message's details. "m" must still open S3's menu.
  await page.keyboard.press("3");
  await expect(playground.row(3)).toHaveClass(/\bselected\b/);
  await page.keyboard.press("n");
  await expect(playground.host.locator(".message-details")).toBeVisible();

  await page.keyboard.press("m");
  await expect(playground.host.getByRole("menu")).toHaveAccessibleName(/S3/);
});

test("each branch shows its own messages", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  const picture = playground.host.locator(".picture");
  // Messages are on the canvas. The shapes below it are antialiased differently after a partial repaint.
  await picture.locator(".ring").evaluate((ring) => (ring.style.opacity = 0));

  /** A screenshot of the ring 8 ms after an action. */
  const screenshotAfter = async (method, ...args) => {
    await playground.call("seek", 999_999);
    await playground.call(method, ...args);
    await playground.call("seek", 1_008_000);
    await expect(playground.clock()).toHaveText(t("controls.seconds", 1_008_000));
    return picture.screenshot();
  };
  const shortWrite = await screenshotAfter("write", "x", "1");
  const longWrite = await screenshotAfter("write", "a longer key", "and value");
  expect(longWrite.equals(shortWrite)).toBe(false);

  await playground.button(t("controls.branches", 2)).click();
  for (const expected of [shortWrite, longWrite]) {
    await playground.button(t("time.switch")).click();
    await expect.poll(async () => (await picture.screenshot()).equals(expected)).toBe(true);
  }
});

test("a violation pauses playback, opens the guarantees, and names the disabled rule", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html?seed=15");
  // Before the first election.
  await playground.call("seek", 50_000);
  await playground.fromMenu(t("rules.break_a_rule"));
  await playground.host.getByRole("switch", { name: startingWith(t("rules.one_vote_per_term")) }).click();
  await page.keyboard.press("Escape");
  await expect(playground.host.locator(".verdict")).toContainText(t("properties.all_hold", 9));
  await playground.hurry();
  await playground.button(t("controls.play")).click();

  const violated = playground.host.locator(".guarantees li.violated");
  await expect(violated).toContainText(t("properties.election_safety"));
  await expect(violated).toBeInViewport();
  await expect(violated.locator(".without")).toHaveText(t("rules.one_vote_per_term"));
  await expect(playground.button(t("controls.play"))).toBeVisible();
  await expect(playground.host.locator(".verdict")).toContainText(t("properties.election_safety"));

  await violated.getByRole("button", { name: t("controls.why") }).click();
  await expect(playground.host.locator(".event-details")).toBeVisible();
  await playground.button(t("controls.back")).click();
  await expect(violated).toBeVisible();
});
