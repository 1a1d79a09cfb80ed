// The README's snippet: the opening, what cancels its write, and the invitation.

import { t } from "../support/texts.mjs";
import { openHost } from "./hosts.mjs";
import { expect, isolated as test, waitForFrames } from "./playground.mjs";

const embed = (attributes = "") =>
  `<main style="max-width: 680px"><raft-playground autoplay ${attributes}></raft-playground></main>`;
const hasWrite = (figure) => figure.call("holds", "everybody has x=1");

/** Opens an embed, and pauses it before its first frame. */
async function openPaused(page, attributes) {
  await page.addInitScript(() => addEventListener("raft-ready", ({ target }) => target.pause()));
  const [figure] = await openHost(page, embed(attributes));
  return figure;
}

async function expectOpening(figure) {
  await expect.poll(() => hasWrite(figure)).toBe(true);
  const { leader, servers } = await figure.snapshot();
  expect(leader).toBe(1);
  for (const server of servers) expect(server).toMatchObject({ term: 1, votedFor: 1 });
}

/** Plays past the time of the opening's write, and checks that no client has sent it. */
async function expectNoWrite(figure) {
  await figure.hurry();
  await figure.call("play");
  await expect.poll(async () => (await figure.snapshot()).nowUs).toBeGreaterThan(1_000_000);
  expect((await figure.snapshot()).clients).toEqual([]);
}

for (const attributes of ["", 'nodes="3" election-timeout="400"', 'nodes="9"']) {
  test(`one election is followed by one write, again after each restart: ${attributes}`, async ({ page }) => {
    const [figure] = await openHost(page, embed(`speed="2" ${attributes}`));
    await expectOpening(figure);
    for (const restart of [() => figure.fromFigureMenu(t("examples.start_over")), () => figure.call("reset")]) {
      await figure.shape(1).click();
      await figure.leader(1);
      await restart();
      await expect.poll(async () => (await figure.snapshot()).leader).toBe(1);
      await expectOpening(figure);
    }
  });
}

test("a change of `nodes` starts another opening, and a move in the page keeps this one", async ({ page }) => {
  const figure = await openPaused(page);
  await figure.set("nodes", "3");
  await figure.host.evaluate((element) => document.body.append(element));
  await figure.ready();
  await figure.hurry();
  await figure.call("play");
  await expectOpening(figure);
  await expect(figure.shapes()).toHaveCount(3);
});

for (const attributes of ['seed="19"', 'at="10 ms"', 'zones="2+1"']) {
  test(`an author who chooses the history gets no write: ${attributes}`, async ({ page }) => {
    await expectNoWrite(await openPaused(page, attributes));
  });
}

for (const [name, interfere] of Object.entries({
  "a click on a server": (figure) => figure.shape(3).click(),
  "crash()": (figure) => figure.call("crash", 3),
  "seek()": (figure) => figure.call("seek", 900_000),
  "--skip-to": (figure) => figure.call("command", "--skip-to=somebody leads"),
  "--crash-leader": (figure) => figure.call("command", "--crash-leader"),
  "--switch-off": (figure) => figure.call("command", "--switch-off=persist-vote"),
})) {
  test(`${name} cancels the pending write`, async ({ page }) => {
    const figure = await openPaused(page);
    await interfere(figure);
    await expectNoWrite(figure);
  });
}

test("without an opening, reset() keeps a pause", async ({ page }) => {
  const figure = await openPaused(page, 'zones="2+1"');
  await figure.call("reset");
  await waitForFrames(page, 2);
  expect((await figure.snapshot()).playing).toBe(false);
});

test("with reduced motion, the opening is over at once", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const [figure] = await openHost(page, embed());
  expect(await hasWrite(figure)).toBe(true);
  expect((await figure.snapshot()).playing).toBe(false);
  await expect(figure.invitation()).toBeVisible();
});

test("the invitation comes with the leader, outlasts a write, and says once how to restart @firefox", async ({
  page,
}) => {
  const figure = await openPaused(page, 'speed="1"');
  const anyInvitation = figure.invitation().or(figure.host.locator(".prompt .by-mouse"));
  await waitForFrames(page, 2);
  await expect(anyInvitation).toHaveCount(0);
  await figure.hurryUntil("S1 leads");
  await expect(anyInvitation).toHaveText(t("examples.click_it_to_crash"));
  expect(await hasWrite(figure)).toBe(false);

  await figure.call("play");
  await expectOpening(figure);
  expect(await figure.call("toSVG")).not.toContain(t("examples.click_it_to_crash"));
  await figure.writeButton().click();
  await expect(anyInvitation).toHaveText(t("examples.click_it_to_crash"));

  await figure.invitation().click();
  await expect(figure.label(1)).toContainText(t("ring.crashed"));
  await expect(anyInvitation).toHaveText(t("examples.click_it_to_restart"));
  await figure.shape(1).click();
  await expect(anyInvitation).toHaveCount(0);
  await figure.shape(2).click();
  await expect(figure.label(2)).toContainText(t("ring.crashed"));
  await expect(anyInvitation).toHaveCount(0);
});

test("after a crash by a command, the invitation says how to restart", async ({ page }) => {
  const figure = await openPaused(page, 'seed="7" at="1 s"');
  for (const command of ["--crash-leader", "--crash=3"]) {
    await figure.call("reset");
    await expect(figure.invitation()).toHaveText(t("examples.click_it_to_crash"));
    await figure.call("command", command);
    await expect(figure.invitation()).toHaveText(t("examples.click_it_to_restart"));
  }
});

test("a figure invites a click at its last step", async ({ page }) => {
  const script = "version: 2\ntitle: Two steps\nservers: 3\nleader: S1\nat 0 ms: say: One.\n+10 ms: say: Two.";
  const [figure] = await openHost(page, `<raft-playground speed="1" scenario="${script}"></raft-playground>`);
  await expect(figure.button(t("examples.next"))).toBeEnabled();
  await expect(figure.invitation().or(figure.host.getByText(t("examples.click_to_crash")))).toHaveCount(0);
  await figure.button(t("examples.next")).click();
  await expect(figure.invitation()).toBeVisible();
});

for (const attributes of ['show="logs controls" at="1 s"', 'at="1 ms"', 'show="ring" at="1 s"']) {
  test(`without a ring, a leader or controls, the invitation is in the row: ${attributes}`, async ({ page }) => {
    const figure = await openPaused(page, attributes);
    await expect(figure.host.locator(".figure-row").getByText(t("examples.click_to_crash"))).toBeVisible();
    await expect(figure.invitation()).toHaveCount(0);
  });
}

test("::part(invitation) hides the label and the way back", async ({ page }) => {
  const figure = await openPaused(page, 'seed="7" at="1 s"');
  await expect(figure.invitation()).toBeVisible();
  await page.addStyleTag({ content: "::part(invitation) { display: none }" });
  await expect(figure.invitation()).toBeHidden();
  await figure.figureMenuButton().click();
  await expect(figure.button(t("controls.open_in_full"))).toBeVisible();
  await expect(figure.button(t("examples.start_over"))).toBeHidden();
});
