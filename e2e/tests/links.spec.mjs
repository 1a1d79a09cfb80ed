// Links that replay exactly what somebody saw: the URL fragment holds a "code", which is a recording in text form.

import { ANY, t } from "../support/texts.mjs";
import { expect, Playground, test } from "./playground.mjs";

/** Crashes the leader and plays on. Returns the recording's code, and a hash that identifies its history. */
async function recordCrash(playground) {
  return playground.host.evaluate((element) => {
    element.seek(1_000_000);
    element.crash(element.snapshot().leader);
    element.seek(2_345_678);
    return { code: element.getState(), historyHash: element.snapshot().traceHash };
  });
}

test("a link opens paused at exactly the shared moment", async ({ page }) => {
  const { code, historyHash } = await recordCrash(await Playground.openPaused(page, "index.html?seed=7"));
  expect(code.length).toBeLessThan(60);
  const opened = await Playground.open(page, `index.html#${code}`);
  const { traceHash, nowUs, playing } = await opened.snapshot();
  expect(traceHash).toBe(historyHash);
  expect(nowUs).toBe(2_345_678);
  expect(await opened.host.evaluate((element) => element.getState())).toBe(code);
  await expect(page.getByRole("alert")).toHaveCount(0);
  expect(playing).toBe(false);
});

for (const [what, hash, expectedError] of [
  ["of a later version", "v9.AAAA", t("problems.link_of_other_version", 9, ANY)],
  ["with a wrong character", "v1.AB!C", t("problems.link_bad_character", 6, "!")],
  ["that is not whole", "v1.AAAA", t("problems.bad_link", ANY)],
]) {
  test(`a link ${what} shows a clear error, and a cluster still runs`, async ({ page }) => {
    const playground = await Playground.open(page, `index.html#${hash}`);
    await expect(page.getByRole("alert")).toContainText(expectedError);
    await playground.hurry();
    await playground.leader();
  });
}

test("a new cluster takes the link out of the address", async ({ page }) => {
  const { code } = await recordCrash(await Playground.openPaused(page, "index.html?seed=7"));
  const opened = await Playground.open(page, `index.html#${code}`);
  await opened.button(t("controls.more")).click();
  await opened.host.getByRole("button", { name: t("controls.new_cluster") }).click();
  await expect.poll(() => new URL(page.url()).hash).toBe("");
});

test("a reload keeps a cluster chosen after opening a link", async ({ page }) => {
  const { code } = await recordCrash(await Playground.openPaused(page, "index.html?seed=7"));
  const opened = await Playground.open(page, `index.html#${code}`);
  await opened.chooseServers(7);
  await expect(opened.shapes()).toHaveCount(7);
  await expect.poll(() => new URL(page.url()).hash).toBe("");
  const { search, hash } = new URL(page.url());
  const again = await Playground.open(page, `index.html${search}${hash}`);
  await expect(again.shapes()).toHaveCount(7);
});

test("changing the cluster of a link removes the link from the URL", async ({ page }) => {
  const { code } = await recordCrash(await Playground.openPaused(page, "index.html?seed=7"));
  const opened = await Playground.open(page, `index.html#${code}`);
  await opened.button(t("controls.previous_event")).click();
  expect(new URL(page.url()).hash).toBe(`#${code}`);
  await opened.writeButton().click();
  await expect.poll(() => new URL(page.url()).hash).toBe("");
});

test("an embed opens the code in its `state` attribute without changing the page URL", async ({ page }) => {
  const playground = await Playground.openPaused(page, "example.html");
  const { code, historyHash } = await recordCrash(playground);
  await playground.host.evaluate((element) => element.seek(0));
  await playground.set("state", code);
  await expect.poll(async () => (await playground.snapshot()).traceHash).toBe(historyHash);
  expect(new URL(page.url()).hash).toBe("");
});

test("setState throws on an invalid code and changes nothing", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  const thrown = await playground.host.evaluate((element) => {
    const before = element.getState();
    const messages = [7, "v1.", "hello"].map((code) => {
      try {
        element.setState(code);
        return "nothing thrown";
      } catch ({ message }) {
        return message;
      }
    });
    return { messages, same: element.getState() === before };
  });
  expect(thrown.same).toBe(true);
  expect(thrown.messages[0]).toContain("must be a string");
  for (const message of thrown.messages.slice(1)) expect(message).toMatch(t("problems.bad_link", ANY));
});

/** Opens a recording, cancels as soon as its progress appears, and returns the progress text. Runs in the page. */
function openAndCancel({ shadowRoot }, code) {
  location.hash = code;
  return new Promise((resolve) => {
    new MutationObserver(() => {
      const progress = shadowRoot.querySelector(".reading");
      progress?.querySelector("button").click();
      if (progress) resolve(progress.textContent);
    }).observe(shadowRoot, { childList: true, subtree: true });
  });
}

test("a long history is replayed in slices and can be cancelled", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html?seed=7&nodes=9&writes-per-second=20");
  await playground.call("seek", 60_000_000);
  const code = await playground.call("getState");
  await Playground.open(page, `index.html#${code}`);
  expect(await playground.call("getState")).toBe(code);

  await Playground.openPaused(page);
  const progress = await playground.host.evaluate(openAndCancel, code);
  expect(progress).toMatch(t("controls.replaying", /\d+/, 60));
  await expect(page).not.toHaveURL(/#/);
  expect((await playground.snapshot()).servers).toHaveLength(5);
});
