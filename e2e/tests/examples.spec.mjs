// Examples: searching, stepping through captions, leaving and resuming; and the ways to share a moment.
//
// A snapshot's `traceHash` identifies the history up to the moment shown, so equal hashes mean the same moment.

import { readFile } from "node:fs/promises";

import { ANY, inOrder, t, zh } from "../support/texts.mjs";
import { expect, isolated, Playground, test } from "./playground.mjs";

/** The panel with the open example's caption and buttons. */
const guide = (playground) => playground.host.locator(".example");
const searchBox = (playground) => playground.host.getByRole("searchbox");
const guideButton = (playground, name) => guide(playground).getByRole("button", { name });

/** Chooses an item of the Share menu, which may be open already. */
async function share(playground, name) {
  if (!(await playground.host.locator("#share").isVisible())) await playground.button(t("share.share")).click();
  await playground.host.locator("#share").getByRole("button", { name }).click();
}

const readClipboard = (page) => page.evaluate(() => navigator.clipboard.readText());

/** Copies the link to the current moment, and returns it. */
async function copyLink(page, playground) {
  await share(playground, t("share.link"));
  await expect(playground.host.locator("#share .shared")).toHaveText(t("share.copied"));
  return readClipboard(page);
}

/** Chooses an item of the Share menu that downloads a file, and returns the file's bytes. */
async function saveFile(page, playground, item) {
  const [download] = await Promise.all([page.waitForEvent("download"), share(playground, item)]);
  return readFile(await download.path());
}

async function openFile(page, playground, name, buffer) {
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), share(playground, t("share.open"))]);
  await chooser.setFiles({ name, mimeType: "text/plain", buffer });
}

test("a question leads to an example, which plays in steps", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.hurry();
  await playground.button(t("examples.examples")).click();
  await searchBox(playground).fill("can there be two leaders");
  const first = playground.host.locator(".examples [role=group] button").first();
  await expect(first).toBeVisible();

  // The arrow key reaches the first result. Back in the search box, Enter opens it, paused at its first caption.
  await page.keyboard.press("ArrowDown");
  await expect(first).toBeFocused();
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("Enter");
  await expect(guide(playground)).toContainText("on the minority side");
  await expect(playground.button(t("controls.play"))).toBeVisible();
  await expect(playground.host.locator(".highlights > [stroke]")).toHaveCount(1);

  // The second step has a leader on each side of the partition, and the URL follows it.
  await guideButton(playground, t("examples.next")).click();
  await expect(guide(playground)).toContainText("which entry will stay");
  const { nowUs, servers } = await playground.snapshot();
  expect(servers.filter(({ role }) => role === "leader").map(({ id }) => id)).toEqual([1, 3]);
  await expect(page).toHaveURL(/index\.html#example=partition&step=2$|\/#example=partition&step=2$/);

  // The reader can go back, or jump to the last step, which answers the question from the search.
  await guideButton(playground, t("examples.back")).click();
  await expect(guide(playground)).toContainText("on the minority side");
  await guideButton(playground, t("examples.step_of", 4, 4)).click();
  await expect(guide(playground)).toContainText(/Can there be two leaders.*? Yes, but never in the same term/);

  // Any action leaves the example, and the reader can return to it.
  await guideButton(playground, t("examples.step_of", 2, 4)).click();
  await playground.shape(3).click();
  await expect(page).not.toHaveURL(/#/);
  await guideButton(playground, t("examples.back_to_example")).click();
  await expect(guide(playground)).toContainText("which entry will stay");
  expect((await playground.snapshot()).nowUs).toBe(nowUs);
});

isolated("a link leads to a step, in the language of the reader who opens it", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html#example=split-vote&step=2");
  await expect(guide(playground)).toContainText("two votes each, but it takes three to win.");
  await playground.button(t("controls.other_language")).click();
  await expect(guide(playground)).toContainText("各得两票，而过半要三票");
  await playground.hurry();
  await page.evaluate(() => (location.hash = "#example=roles&step=1"));
  await expect(guide(playground)).toContainText("一开始都是 Follower");
});

isolated("a link to a moment between captions keeps the step and the time", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const playground = await Playground.openPaused(page, "index.html#example=partition&step=2");
  await playground.call("seek", 500_000);
  const { traceHash } = await playground.snapshot();
  const link = await copyLink(page, playground);
  expect(link).toMatch(/#example=partition&step=2&at=500000$/);

  await page.goto("about:blank");
  const other = await Playground.open(page, link);
  await expect(guide(other)).toContainText("The network heals.");
  await expect.poll(async () => (await other.snapshot()).traceHash).toBe(traceHash);

  await other.hurry();
  await guideButton(other, t("examples.next")).click();
  await expect(guide(other)).toContainText("its client has to retry.");
});

test("the question about roles shows their diagram, and its answer is folded above the quiz", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.button(t("examples.examples")).click();
  await searchBox(playground).fill("role transitions");
  const first = playground.host.locator(".examples [role=group] button").first();
  await expect(first.locator(".role-diagram")).toBeVisible();

  await first.click();
  await expect(guide(playground).locator(".choices")).toBeVisible();
  await expect(guide(playground).locator(".role-diagram")).toBeVisible();
  const answer = guide(playground).getByText("A follower that times out becomes a candidate");
  await expect(answer).toBeHidden();
  await guide(playground).getByText("What are the three roles").click();
  await expect(answer).toBeVisible();
});

test("a search without results offers the chapters", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.button(t("examples.examples")).click();
  await expect(searchBox(playground)).toBeFocused();
  // These letters are also keyboard shortcuts.
  await page.keyboard.type("qwertz wmpf");
  await expect(searchBox(playground)).toHaveValue("qwertz wmpf");
  await expect(playground.host.locator(".examples [role=group]")).toContainText(t("examples.nothing_found"));
  await expect(playground.host.locator(".examples summary").first()).toBeVisible();
});

test("the menu opens at the open example, and a choice by keyboard focuses Next", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const playground = await Playground.openPaused(page, "index.html#example=three-groups-of-three&step=1");
  await playground.button(t("examples.examples")).click();
  await expect(playground.host.locator(".examples [aria-current]")).toBeInViewport();
  await playground.host.locator(".examples [aria-current] + button").press("Enter");
  await expect(playground.button(t("examples.next"))).toBeFocused();
});

test("a wrong name in a link is reported", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await page.evaluate(() => (location.hash = "#example=two-kings"));
  await expect(page.getByRole("alert")).toContainText(t("problems.no_example", "two-kings"));
  await expect(guide(playground)).toHaveCount(0);
});

test("a rule example shows a violation with the rule off and none with it on", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.fromMenu(t("rules.break_a_rule"));
  await playground.host
    .locator("#rules")
    .getByRole("button", { name: t("examples.what_breaks") })
    .first()
    .click();
  await expect(guide(playground)).toBeVisible();

  // The last step compares the outcomes without and with the rule.
  await guide(playground)
    .locator(".progress")
    .getByRole("button", { name: t("examples.step_of", /\d+/, /\d+/) })
    .last()
    .click();
  await expect(playground.host.locator(".verdict")).toHaveClass(/violated/);
  const verdicts = guide(playground).getByRole("row", { name: t("examples.guarantees") });
  await expect(verdicts).toContainText(inOrder(t("examples.violated", ANY), t("properties.all_hold", 9)));

  const violation = await playground.call("getState");
  await playground.hurry();
  await guideButton(playground, t("examples.same_with_rule")).click();
  await expect(guide(playground)).toContainText(t("examples.with_rule", ANY));
  await expect(playground.host.locator(".verdict")).not.toHaveClass(/violated/);

  // With two leaders in one term, the first steps do not promise that one of them steps down.
  await playground.call("setState", violation);
  await playground.host.getByRole("tab", { name: t("controls.first_steps") }).click();
  await expect(playground.host.locator(".first-steps .now")).toContainText(t("headline.violated", /.+/));
});

isolated("a moment can be shared as a link, a picture and a file", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const playground = await Playground.openPaused(page);
  await playground.call("seek", 2_000_000);
  const { traceHash } = await playground.snapshot();

  // Copy the link, the element and the iframe.
  const link = await copyLink(page, playground);
  await share(playground, t("share.element"));
  await playground.host.getByRole("radio", { name: t("clip.as_html") }).check();
  await playground.button(t("clip.copy_code")).click();
  await page.keyboard.press("Escape");
  await expect
    .poll(() => readClipboard(page))
    .toMatch(/^<script type="module" src="http.*raft-playground\.js"><\/script>\n<raft-playground state="v1\./);

  await share(playground, t("share.frame"));
  await expect.poll(() => readClipboard(page)).toMatch(/^<iframe src="http.*#v1\./);

  // Save both pictures and the recording.
  expect((await saveFile(page, playground, t("share.svg"))).toString()).toMatch(/^<svg .*<path .*S5.*<\/svg>$/s);
  expect((await saveFile(page, playground, t("share.png"))).subarray(1, 4).toString()).toBe("PNG");
  const file = await saveFile(page, playground, t("share.save"));

  // Both the file and the link restore the moment.
  await playground.call("seek", 500_000);
  await openFile(page, playground, "raft.txt", file);
  await expect.poll(async () => (await playground.snapshot()).traceHash).toBe(traceHash);

  await page.goto("about:blank");
  const other = await Playground.openPaused(page, link);
  expect((await other.snapshot()).traceHash).toBe(traceHash);
});

const CUSTOM_SCRIPT = `title: One slow disk
标题: 一块慢磁盘
servers: 3

at 100 ms: time out S1
when S1 leads
    the disk of S3 takes 80 to 100 ms
    write x=1 by c1
when c1 was told x=1
    ask: Two disks have it. What about S3?
    问: 两块磁盘写完了，S3 呢？
    look at S3 and entry 2
when S3 has entry 2 on disk
    say: It is only late.
    说: 它只是晚一点。
`;

isolated("a custom example is shared and saved with its captions", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const playground = await Playground.openPaused(page);
  const open = (buffer) => openFile(page, playground, "slow.raft", buffer);

  await playground.hurry();
  await open(Buffer.from(CUSTOM_SCRIPT));
  await expect(guide(playground)).toContainText("What about S3?");
  await guideButton(playground, t("examples.show_answer")).click();
  await expect(guide(playground)).toContainText("It is only late.");
  await expect(page).toHaveURL(/#example=s1\.[\w-]+&step=2$/);

  const link = await copyLink(page, playground);
  const file = await saveFile(page, playground, t("share.save"));
  expect(file.toString()).toBe(`# Opens at step 2.\n${CUSTOM_SCRIPT}`);

  // Both the link and the file open at the second step.
  await page.goto("about:blank");
  const other = await Playground.openPaused(page, link);
  await expect(guide(other)).toContainText("It is only late.");
  await other.button(t("controls.other_language")).click();
  await expect(guide(other)).toContainText("它只是晚一点。");

  await other.button(zh("controls.other_language")).click();
  await guideButton(other, t("examples.close")).click();
  await open(file);
  await expect(guide(other)).toContainText("It is only late.");

  // A failed expectation opens the editor, which names its line, 14.
  await other.hurry();
  await open(Buffer.from(CUSTOM_SCRIPT.replace("say: It is only late.", "expect S3 leads")));
  await expect(other.host.locator(".editor .status")).toContainText(t("editor.in_line", 14, ANY));
});

isolated("the link is shown as text when copying fails", async ({ page }) => {
  await page.addInitScript(() => {
    navigator.clipboard.writeText = () => Promise.reject(new Error("not allowed"));
  });
  const playground = await Playground.openPaused(page);
  await share(playground, t("share.link"));
  await expect(playground.host.locator("#share .shared textarea")).toHaveValue(/#v1\./);
});

isolated("examples that fail to load are reported, and the next try loads them", async ({ page, watch }) => {
  watch.expects(/examples\.en-|404|dynamically imported/);
  await page.route("**/examples.en-*.js", (route) =>
    route.fulfill({ status: 404, contentType: "text/plain", body: "not found" }),
  );
  const playground = await Playground.openPaused(page);
  await playground.button(t("examples.examples")).click();
  await expect(playground.host.locator(".examples").getByRole("alert")).toHaveText(t("problems.examples_not_loaded"));
  await page.unrouteAll();

  const examples = playground.host.locator(".examples");
  await examples.getByRole("button", { name: t("problems.try_again") }).click();
  await expect(examples).toContainText("Figure 8");
});
