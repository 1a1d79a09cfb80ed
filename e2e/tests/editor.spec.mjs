// The scenario editor. `journeys/own-puzzle.spec.mjs` writes a whole puzzle in it.

import { readFileSync } from "node:fs";

import AxeBuilder from "@axe-core/playwright";

import { sourceIn } from "../../web/element/images/image-file.js";
import { ANY, inOrder, t, zh } from "../support/texts.mjs";
import { Playground, expect, isolated as test } from "./playground.mjs";
import { imageOf, isCurrentImage } from "./posters.mjs";

const LAPTOP = { width: 1280, height: 800 };

const roleOf = async (playground, server) => (await playground.snapshot()).servers[server - 1].role;

function locateEditorParts({ host }) {
  const editor = host.locator(".editor");
  const line = (text) => editor.locator(".cm-line", { hasText: text });
  return {
    editor,
    line,
    text: editor.getByRole("textbox"),
    status: editor.getByRole("status"),
    playedLine: editor.locator(".played"),
  };
}

/** Unlike `fill`, this selects through the editor, which resets any other selection when it marks the played line. */
async function replaceText(text, replacement) {
  await text.press("ControlOrMeta+a");
  await text.page().keyboard.insertText(replacement);
}

test("the cluster follows the script under a strict policy, and the editor loads only when it opens @firefox", async ({
  page,
  watch,
}) => {
  // The policy also forbids the canvas's worker and the service worker.
  watch.expects(/trusted-?(type|ScriptURL)/i);
  await page.setViewportSize(LAPTOP);
  const playground = await Playground.open(page, "strict/index.html#example=partition&step=2");
  const { editor, line, text, status, playedLine } = locateEditorParts(playground);
  expect(watch.requests.join()).not.toContain("editor");

  await playground.button(t("examples.edit")).click();
  await expect(playedLine, "the open caption").toContainText("ask: Two leaders");
  await expect(playedLine).toBeInViewport();

  // The cluster follows the cursor, and the played line follows the cluster.
  await editor.getByRole("button", { name: t("editor.open") }).click();
  await editor.getByRole("button", { name: t("editor.new_example") }).click();
  await line("crash S1").click();
  await expect(playedLine).toContainText("crash S1");
  expect(await roleOf(playground, 1)).toBe("crashed");

  await page.keyboard.press("ArrowUp");
  await expect.poll(() => roleOf(playground, 1)).toBe("leader");
  await playground.hurry();
  await playground.button(t("examples.next")).click();
  await expect(playedLine).toContainText("The new leader has x=1 too.");

  // An unfinished 13th line is a mistake. Once completed it plays, but its expectation fails.
  await text.press("ControlOrMeta+End");
  await page.keyboard.type("+5 ms: rest");
  await expect(editor.getByRole("option", { name: "restart" })).toBeVisible();
  await expect(status).toContainText(t("editor.in_line", 13, ANY));
  expect(await roleOf(playground, 1), "the last good cluster stays").toBe("crashed");

  await page.keyboard.press("Enter");
  await page.keyboard.type(" S1; expect S1 leads");
  await expect(status).toContainText(t("editor.in_line", 13, t("failures.not_true", ANY)));
  // A policy without `img-src data:` would block marks that are images.
  await expect(editor.locator(".cm-lintRange-warning").first()).toHaveCSS("text-decoration-style", "wavy");
  await expect(editor.locator(".cm-lint-marker")).toHaveCSS("content", "normal");
  expect(await roleOf(playground, 1)).toBe("follower");

  await playground.button(t("controls.other_language")).click();
  await expect(status).toContainText(zh("editor.in_line", 13, zh("failures.not_true", ANY)));
  await text.press("Tab");
  await expect(status.getByRole("button"), "Tab leaves the text").toBeFocused();
});

test("a cluster becomes a script with the same history, and no draft is lost", async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  const playground = await Playground.openPaused(page, "index.html?nodes=4&seed=9");
  const { editor, line, text, status } = locateEditorParts(playground);
  await playground.call("seek", 600_000);
  await playground.call("write", "k", "v");
  await playground.call("step");
  await playground.shape(2).click();
  await playground.call("seek", 900_000);
  const { traceHash } = await playground.snapshot();

  await playground.button(t("share.share")).click();
  await playground.host.getByRole("button", { name: t("share.edit") }).click();
  await expect(status).toContainText(t("editor.works"));
  await line("crash S2").click();
  await expect.poll(async () => (await playground.snapshot()).traceHash).not.toBe(traceHash);

  await line("at 900 ms").click();
  await expect.poll(async () => (await playground.snapshot()).traceHash).toBe(traceHash);

  // Leave an unfinished draft for a template.
  await text.press("ControlOrMeta+End");
  await page.keyboard.type("half a thought");
  await editor.getByRole("button", { name: t("editor.open") }).click();
  await editor.getByRole("button", { name: t("editor.new_puzzle") }).click();
  await editor.getByRole("button", { name: t("editor.syntax") }).click();
  await editor.getByRole("button", { name: "seed: 7" }).click();
  await expect(text).toContainText("servers: 3seed: 7");
  await expect(status).toContainText(t("editor.puzzle_works"));
  const { violations } = await new AxeBuilder({ page })
    .setLegacyMode()
    .include({ fromShadowDom: ["raft-playground", ".editor"] })
    .analyze();
  expect(violations.filter(({ impact }) => ["serious", "critical"].includes(impact))).toEqual([]);

  // The unfinished draft is still there after a reload.
  await editor.getByRole("button", { name: t("editor.close") }).click();
  await page.reload();
  await playground.button(t("examples.edit")).click();
  await editor.getByRole("button", { name: t("editor.open") }).click();
  await editor.getByRole("button", { name: t("examples.my_scenario"), exact: true }).click();
  await expect(text).toContainText("half a thought");
});

test("the editor fails a script without a version that passes only in a retry", async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  const playground = await Playground.open(page, "index.html#example=split-vote&step=1");
  const { editor, text, status } = locateEditorParts(playground);
  const note = editor.locator(".warnings");
  await playground.button(t("examples.edit")).click();
  await expect(status).toContainText(t("editor.works"));

  await replaceText(
    text,
    `title: Unanswered
options: check-quorum
at 0 ms: time out S1
when S1 has all matched: isolate S1; write x=1 to S1
when S1 lost its quorum
+20 ms: expect c1 was never refused by S1`,
  );
  await expect(status).toContainText(t("editor.in_line", 6, t("failures.passes_only_in_retry", ANY)));
  await expect(note).toBeHidden();

  await text.press("ControlOrMeta+Home");
  await page.keyboard.insertText("version: 2\n");
  await expect(status).toContainText(t("editor.in_line", 7, t("failures.not_true", ANY)));
  await expect(note).toBeHidden();
});

test("like the editor, Share saves no image of a script that fails", async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  const playground = await Playground.open(page, "index.html#example=split-vote&step=1");
  const { text, status } = locateEditorParts(playground);
  const dialog = playground.host.getByRole("dialog");
  await playground.button(t("examples.edit")).click();

  for (const [claim, verdict, passes] of [
    ["S2 leads", t("failures.not_true", ANY), false],
    ["S9 never crashed", t("failures.server_is_missing", 9), false],
    ["S1 leads", t("editor.works"), true],
  ]) {
    await replaceText(text, `version: 2\ntitle: T\nleader: S1\nthen: expect ${claim}; say: Look.`);
    await expect(status).toContainText(verdict);

    await playground.fromHeader(t("share.share"));
    await playground.host.getByRole("button", { name: t("share.element") }).click();

    await expect(dialog.getByRole("button", { name: t("clip.save_image") })).toBeEnabled({ enabled: passes });
    if (!passes) await expect(dialog.getByRole("status")).toContainText(inOrder("line 4", verdict));
    await page.keyboard.press("Escape");
  }
});

test("without the editor, a script's warning goes to the console and not to the reader", async ({ page, watch }) => {
  const warning = t("mistakes.chosen_terms", ANY);
  watch.expects(warning);
  const script = "title: t\nservers: 3\nlog of S1: 3\nlog of S2: 3 3 4\nlog of S3: 3 3 5\nat 0 ms: say: Look.";
  const warned = page.waitForEvent("console", (line) => warning.test(line.text()));
  const { host } = await Playground.open(page, `embed.html?scenario=${encodeURIComponent(script)}`);
  await warned;
  await expect(host).toContainText("Look.");
  await expect(host).not.toContainText(warning);
});

test("the editor saves the clip that the command would draw, and its menus never damage the script", async ({
  page,
}) => {
  await page.setViewportSize(LAPTOP);
  const playground = await Playground.open(page, "index.html#figure");
  const { editor, text } = locateEditorParts(playground);
  const script =
    "version: 2\nimage: step 3\ntitle: Down\nshow: sequence time\nleader: S1\nat 0 ms: crash S3; say: Down.\n";
  await replaceText(text, script);
  await expect(editor.getByRole("alert")).toContainText("image: step 3");
  await editor.getByLabel(t("clip.show")).selectOption("logs");
  await expect(text).toContainText(/image: step 3.*show: logs time/);

  await editor.getByLabel(t("clip.steps")).selectOption("clip");
  await expect(editor.locator(".image canvas")).toBeVisible();
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    playground.button(t("editor.save_clip")).click(),
  ]);
  expect(download.suggestedFilename()).toBe("down.raft.gif");
  await expect(editor).toContainText(t("clip.saved_clip", "down.raft.gif", /\d+/, /\d+/, /\d+/));
  const edited = script.replace("step 3", "clip").replace("sequence", "logs");
  expect(await isCurrentImage(edited, download)).toBe(true);
});

test("the figure follows the script, and one click saves the image that the command would draw", async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  const playground = await Playground.open(page, "index.html#figure");
  const { editor, text, status } = locateEditorParts(playground);
  const image = editor.locator(".image img");
  const save = playground.button(t("clip.save_image"));
  await expect(image).toBeInViewport({ ratio: 1 });
  await expect(playground.shape(1)).toBeHidden();

  // A mistake leaves the last image in view, but not for saving.
  await text.press("ControlOrMeta+End");
  await page.keyboard.insertText("+1 ms: sa");
  await expect(status).toContainText(t("editor.in_line", 12, ANY));
  await expect(save).toBeDisabled();
  await expect(image).toBeVisible();
  await page.keyboard.insertText("y: The end.");
  await expect(image).toHaveAttribute("alt", /replicates.*The end/);

  await editor.getByLabel(t("clip.show")).selectOption("logs");
  await expect(text).toContainText("image: strip");
  await editor.getByLabel(t("clip.steps")).selectOption("step 3");
  await expect(image).toHaveAttribute("alt", "The end.");
  const [download] = await Promise.all([page.waitForEvent("download"), save.click()]);
  expect(download.suggestedFilename()).toBe("one-write.raft.svg");
  const svg = readFileSync(await download.path(), "utf8");
  expect(sourceIn(svg).script).toContain("show: logs");
  expect(imageOf(sourceIn(svg).script, "one-write")).toBe(svg);

  await page.reload();
  await expect(image).toHaveAttribute("alt", "The end.");
  await editor.getByRole("button", { name: t("editor.cluster") }).click();
  await playground.button(t("controls.ring")).click();
  await expect(playground.shape(1)).toBeVisible();

  await editor.locator(".tools button").first().click();
  await editor.getByRole("button", { name: "Losing a zone" }).click();
  await expect(image).toHaveAttribute("alt", /other two zones/);
  await expect(image).toBeVisible();
});

test("on a phone, the menu opens a new figure, which gives way to an example", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const playground = await Playground.open(page);
  const { editor, text } = locateEditorParts(playground);
  await playground.button(t("controls.menu")).click();
  await playground.button(t("share.draw_figure")).click();
  await expect(editor.locator(".image img")).toBeInViewport();
  await expect(text).toBeInViewport();

  await page.evaluate(() => (location.hash = "example=split-vote&step=1"));
  await expect(playground.button(t("clip.save_image"))).toBeHidden();
});

test("the logs of figure 7 are all in view", async ({ page }) => {
  for (const { width, height } of [
    { width: 1280, height: 800 },
    { width: 390, height: 844 },
  ]) {
    await page.setViewportSize({ width, height });
    await page.goto("about:blank");
    const { host } = await Playground.open(page, "index.html#example=figure-7&step=2");
    const entries = host.locator(".logs tbody tr").nth(4).locator(".entry");
    await expect(entries).toHaveText(["1", "1", "1", "4", "4", "5", "5", "6", "6", "6", "7", "7"], {
      useInnerText: true,
    });
    expect(await host.locator(".logs .scroller").evaluate((table) => table.scrollWidth - table.clientWidth)).toBe(0);
  }
});

test("after one visit the editor works offline, and two tabs keep both versions of a draft", async ({
  page,
  context,
  watch,
}) => {
  watch.expects(/ERR_INTERNET_DISCONNECTED/);
  const typeIn = async (tab, words) => {
    const { text, status } = locateEditorParts({ host: tab.locator("raft-playground") });
    await text.press("ControlOrMeta+End");
    await tab.keyboard.type(words);
    await expect.poll(() => tab.evaluate(() => localStorage.getItem("raft-playground-drafts"))).toContain(words);
    await expect(status).toContainText(t("editor.works"));
  };

  await page.setViewportSize(LAPTOP);
  const playground = await Playground.open(page, "index.html#example=split-vote&step=1");
  await playground.button(t("examples.edit")).click();
  await typeIn(page, "# shared");
  await expect(page).toHaveURL(/#example=s1\./);
  await page.evaluate(() => navigator.serviceWorker.ready);
  await context.setOffline(true);

  const other = await context.newPage();
  await other.goto(page.url());
  await other.getByRole("button", { name: t("examples.edit"), exact: true }).click();
  await typeIn(other, " second tab");
  await typeIn(page, " first tab");
  expect(await page.evaluate(() => localStorage.getItem("raft-playground-drafts"))).toContain("# shared second tab");
});

test("on a phone, an example that is shown as a figure can be edited", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const playground = await Playground.open(page, "index.html#example=split-vote");
  await expect(playground.host.locator(".as-figure")).toBeVisible();
  await playground.fromMenu(t("share.share"));
  await playground.host.getByRole("button", { name: t("share.edit") }).click();
  const { text, status } = locateEditorParts(playground);
  await expect(status).toHaveText(t("editor.works"));
  await expect(text).toBeVisible();
});
