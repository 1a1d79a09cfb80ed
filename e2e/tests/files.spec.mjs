// The page must open files in other encodings or compressed, and links that a mail program or a chat has mangled.

import { gzipSync } from "node:zlib";

import { t, zh } from "../support/texts.mjs";
import { expect, isolated, Playground } from "./playground.mjs";

/** Drops one file onto the page. Its parts are strings or bytes. */
function dropFile(page, ...parts) {
  const bytes = [...Buffer.concat(parts.map((part) => Buffer.from(part)))];
  return page.evaluate((bytes) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([new Uint8Array(bytes)], "mine"));
    dispatchEvent(new DragEvent("drop", { dataTransfer }));
  }, bytes);
}

isolated("the page reads files as the command-line tools do", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const playground = await Playground.openPaused(page);
  const { host } = playground;
  await playground.fromMenu(t("controls.other_language"));
  await expect(host.getByRole("button", { name: zh("controls.play") })).toBeVisible();

  // A mistake is reported in the page's language.
  await dropFile(page, "Title: t\nlatency: 10");
  const editor = host.locator(".editor");
  await expect(editor.getByRole("status")).toContainText(zh("editor.in_line", 2, zh("mistakes.no_unit", "10")));
  await editor.getByRole("button", { name: zh("editor.close") }).click();

  // A scenario in GBK, whose text also resembles a link and a trace, and has a word too long for one line.
  const gbk = [0xd1, 0xa1, 0xbe, 0xd9]; // 选举
  const longWord = "9f".repeat(40);
  await dropFile(page, 'Title: Like #example=tour\nAt 0 ms: time out S1\n  say: {"x":1} ', gbk, ` ${longWord}`);
  const caption = host.getByText(`{"x":1} 选举 ${longWord}`).first();
  await expect(caption).toBeVisible();
  await expect(host.getByRole("alert")).toContainText(zh("problems.guessed_encoding", "GBK"));
  expect(await caption.evaluate((text) => text.getBoundingClientRect().left + text.scrollWidth)).toBeLessThanOrEqual(
    390,
  );

  // The Chinese page does not take a script's apostrophe in Windows-1252 for GBK.
  await dropFile(page, "Title: t\nAt 0 ms: time out S1\n  say: It is S1", [0x92], "s turn.");
  await expect(host.getByText("It is S1’s turn.").first()).toBeVisible();

  // A trace made of two concatenated gzip files.
  await dropFile(page, ...["b", "c"].map((vote) => gzipSync(`{"t":1,"server":"a","term":4,"vote":"${vote}"}\n`)));
  await expect(host.locator(".broken")).toContainText(zh("trace.voted_twice", "a", 4));
});

isolated("a mangled link still opens, or explains why it cannot", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html?Seed=7&amp;nodes=3");
  await playground.call("seek", 700_000);
  const code = await playground.call("getState");
  const moment = await playground.snapshot();
  expect(moment.servers).toHaveLength(3);

  const goToFragment = (hash) => page.evaluate((hash) => (location.hash = hash), hash);
  // The damage: changed case, HTML entities, extra percent-encoding, and added punctuation or parameters.
  for (const [example, recording] of [
    ["Example=Split-Vote&amp;Step=2).", `V${code.slice(1)}.`],
    ["example%3Dsplit-vote%2526step%253D2。", `%20${code}?from=chat`],
  ]) {
    await goToFragment(example);
    await expect(page).toHaveURL(/#example=split-vote&step=2$/);
    await goToFragment(recording);
    await expect.poll(async () => (await playground.snapshot()).traceHash).toBe(moment.traceHash);
  }

  // A code that has lost its first character cannot be repaired.
  await goToFragment(code.slice(1));
  await expect(playground.host.getByRole("alert")).toContainText(t("problems.link_without_version"));
});
