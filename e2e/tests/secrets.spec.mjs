// A link holds only what its sender can see. Each test plants a secret and searches what is copied.
//
// `crates/raft-trace/tests/links.rs` tests what a trace's link contains, and
// `crates/playground-session/tests/authoring/homework.rs` does that for puzzles.

import { readFile } from "node:fs/promises";
import { deflateRawSync, gunzipSync, gzipSync, inflateRawSync } from "node:zlib";

import { t } from "../support/texts.mjs";
import { Visitor } from "./journeys/journey.mjs";
import { expect, isolated as test } from "./playground.mjs";
import { VOTES_TWICE } from "./traces.mjs";

test.use({ permissions: ["clipboard-read", "clipboard-write"] });

const SECRET = "SECRET";
const PUZZLE = `标题: 让 S1 停机
目标: S1 is down
提示: 点一下 S1。
may: crash
servers: 3

at 100 ms: time out S1
when S1 has all matched:
    say: Stop S1.

solution: # ${SECRET}
+10 ms: crash S1
    say: ${SECRET}
`;
const ID = `s1.${deflateRawSync(PUZZLE).toString("base64url")}`;

/** The text, followed by the content of each script and lesson that is packed into it. */
function unpacked(text) {
  const codes = Array.from(text.matchAll(/\b[sl]1\.([\w-]+)/g), ([, code]) => Buffer.from(code, "base64url"));
  return [text, ...codes.map((code) => unpacked(String(inflateRawSync(code))))].join("\n");
}

function expectPuzzleWithoutSolution(text) {
  expect(unpacked(text)).toContain("点一下 S1。");
  expect(unpacked(text)).not.toContain(SECRET);
}

const solutionBox = ({ host }) => host.getByRole("checkbox", { name: t("share.include_solution") });

async function savedText(visitor, name) {
  const [file] = await Promise.all([visitor.page.waitForEvent("download"), visitor.button(name).click()]);
  return readFile(await file.path(), "utf8");
}

test("a trace's link has its events on their lines, and nothing else", async ({ page }) => {
  const events = VOTES_TWICE.replaceAll('{"t"', `${SECRET} {"${SECRET}":"${SECRET}","t"`);
  const file = gzipSync(Buffer.from(`postgres://user:${SECRET}@db\n${events}`, "utf16le"));
  const oldLink = `index.html#trace=${file.toString("base64url")}`;
  const sender = await Visitor.arrive(page, oldLink);
  const causes = await sender.host.locator(".broken ol").first().innerText();
  await sender.openShare();
  const link = await sender.copy(t("share.trace_link"));

  expect(String(gunzipSync(Buffer.from(link.split("#trace=")[1], "base64url")))).not.toContain(SECRET);
  expect(page.url(), "the address bar keeps what was opened").toContain(oldLink);
  await page.goto("about:blank");
  const { host } = await Visitor.arrive(page, link);
  await expect(host.locator(".broken ol").first()).toHaveText(causes, { useInnerText: true });
});

for (const [place, fragment] of Object.entries({ start: `puzzle=${ID}`, solution: `example=${ID}&step=2` })) {
  test(`at a puzzle's ${place}, Share leaves out the solution unless the box is ticked`, async ({ page }) => {
    const sender = await Visitor.arrive(page, `index.html#${fragment}`);
    for (const isTicked of [false, true]) {
      const check = isTicked ? (text) => expect(unpacked(text)).toContain(SECRET) : expectPuzzleWithoutSolution;
      await sender.openShare();
      await solutionBox(sender).setChecked(isTicked);
      check(await sender.copy(t("share.link")));
      check(await sender.copy(t("share.frame")));

      await sender.item(t("share.element")).click();
      const dialog = sender.host.getByRole("dialog");
      await expect(dialog).toBeVisible();
      // A figure is offered as an image only together with its whole script.
      if (isTicked && place === "solution") await dialog.getByRole("radio", { name: t("clip.as_html") }).check();
      const code = dialog.locator("textarea:visible");
      await expect(code).toHaveValue(/<raft-playground/);
      check(await code.inputValue());
      await page.keyboard.press("Escape");

      await sender.openShare();
      expect(await savedText(sender, t("share.save_with_solution"))).toContain(SECRET);
    }
    expect(page.url()).toContain(ID);
  });
}

test("a lesson's link leaves out the solution unless the box is ticked, and an attempt's always", async ({ page }) => {
  const teacher = await Visitor.arrive(page, `index.html#puzzle=${ID}`);
  await teacher.openLessonMenu();
  await expect(solutionBox(teacher)).toHaveCount(0);
  await teacher.button(t("lesson.keep")).click();
  expectPuzzleWithoutSolution(await teacher.copy(t("lesson.copy_link")));
  expect(unpacked(await savedText(teacher, t("lesson.save")))).toContain(SECRET);
  await teacher.button(t("lesson.lesson")).click();
  await solutionBox(teacher).check();
  const lesson = await teacher.copy(t("lesson.copy_link"));
  expect(unpacked(lesson)).toContain(SECRET);

  // A lesson of one moment is homework, which the student's links carry along.
  await page.goto("about:blank");
  const student = await Visitor.arrive(page, lesson);
  await student.openShare();
  await student.item(t("share.link")).press("Tab");
  await page.keyboard.press("Space");
  await expect(solutionBox(student)).toBeChecked();
  await student.closeMenu();
  await student.shape(1).click();
  await student.openShare();
  await expect(solutionBox(student)).toHaveCount(0);
  expectPuzzleWithoutSolution(await student.copy(t("share.link")));
  expectPuzzleWithoutSolution(await student.call("shareUrl"));
  await student.closeMenu();

  await student.button(t("practice.copy_solution")).click();
  await student.host.getByLabel(t("lesson.your_name"), { exact: true }).fill("Ann");
  const attempt = await student.copy(t("lesson.confirm_hand_in"));
  expectPuzzleWithoutSolution(attempt);
  await page.goto("about:blank");
  await expect((await Visitor.arrive(page, attempt)).guide).toContainText(t("practice.solved_in", 1));
});

test("a clip of the solution links to the puzzle without it", async ({ page }) => {
  const sender = await Visitor.arrive(page, `index.html#example=${ID}&step=2`);
  await sender.openShare();
  await sender.item(t("share.strip")).click();
  await sender.button(t("clip.markdown")).click();
  const markdown = () => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(markdown).toMatch(/^\[!\[.*#puzzle=/s);
  // The picture's description has the captions that it shows.
  expectPuzzleWithoutSolution(/#puzzle=[\w.-]+/.exec(await markdown())[0]);
});

test("an embed opens the full page with the solution only before the first move", async ({ page, context }) => {
  const reader = await Visitor.arrive(page, `embed.html#puzzle=${ID}`);
  async function fullPageAddress() {
    const [tab] = await Promise.all([context.waitForEvent("page"), reader.host.locator(".full").click()]);
    await tab.waitForURL(/#puzzle=/);
    const address = tab.url();
    await tab.close();
    return address;
  }
  expect(await fullPageAddress()).toContain(ID);
  await reader.shape(1).click();
  expectPuzzleWithoutSolution(await fullPageAddress());
});

test("a built-in puzzle has no box", async ({ page }) => {
  const sender = await Visitor.arrive(page, "index.html#puzzle=next-in-line");
  await sender.openShare();
  expect(await sender.copy(t("share.link"))).toContain("#puzzle=next-in-line");
  await expect(solutionBox(sender)).toHaveCount(0);
});
