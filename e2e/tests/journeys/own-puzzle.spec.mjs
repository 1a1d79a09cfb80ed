// A teacher writes a puzzle in the page and sets it as homework, a student solves it, and the teacher grades the class.
//
// Each `stop(name)` is a checkpoint, which asserts that every control on the page is usable. `stranger()` opens a page
// in another person's browser, and `watch` records the network requests.

import { readFile } from "node:fs/promises";
import { deflateRawSync, inflateRawSync } from "node:zlib";

import { ANY, anyOf, inOrder, startingWith, t } from "../../support/texts.mjs";
import { expect } from "../playground.mjs";
import { journey, Visitor } from "./journey.mjs";

// The teacher pastes this part and types the rest. It is long enough that the browser deflates it with dynamic Huffman
// codes when it makes the link.
const SCRIPT_START = `title: Hand over to S2
标题: 交给 S2
goal: S2 leads | S2 is the leader | S2 成为 Leader
goal: S2 has y=5 | S2 has y=5 | S2 的状态机里有 y=5
may: crash once, time out
moves: 2
hint: Which follower times out first once the leader is gone?
learned: The first server to time out usually wins, provided that its log is up to date.
servers: 3

at 100 ms: time out S1
when S1 leads: write y=5 by c1
when c1 was told y=5
`;

const BUILT_IN_PUZZLES = 16;

journey("a teacher writes a puzzle, sets it as homework and grades it", async ({ page, stop, stranger, watch }) => {
  const teacher = await Visitor.arrive(page);
  await writePuzzle(teacher, stop);
  const task = await setAsHomework(teacher, stop);

  const student = await Visitor.arrive(await stranger(), task);
  const { unfinished, solution } = await solvePuzzle(student, stop);

  await gradeClass(teacher, { task, unfinished, solution }, stop);
  // The students' names are neither sent nor stored. In this list, they are "Row 1", "Row 2" and so on.
  const stored = await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]));
  expect([...watch.requests, stored].join()).not.toContain("Row");

  await exportGrades(teacher);
  await reviewSolution(teacher);
});

/** The compressed script in a puzzle's link. */
const packedScript = (link) => /#puzzle=s1\.([\w-]+)$/.exec(link)[1];
const unpack = (packed) => String(inflateRawSync(Buffer.from(packed, "base64url")));
const classRow = ({ host }, name) => host.getByRole("dialog").getByRole("row", { name: new RegExp(`^${name}`) });
const editorOf = ({ host }) => host.getByRole("region", { name: t("editor.script") });
/** The text of two adjacent cells in the class list: the result and the number of moves. */
const grade = (result, moves) => `${result}${moves}`;

/** Writes the puzzle with a typo in its last line, and corrects the typo after a reload. */
async function writePuzzle(teacher, stop) {
  const { page } = teacher;
  const editor = editorOf(teacher);
  const status = editor.getByRole("status");
  await teacher.openShare();
  await stop("the menu Share");

  await teacher.item(t("share.edit")).click();
  await editor.getByRole("button", { name: t("editor.open") }).click();
  await editor.getByRole("button", { name: t("editor.new_puzzle") }).click();
  await expect(status).toContainText(t("editor.puzzle_works"));

  await editor.getByRole("button", { name: t("editor.syntax") }).click();
  await stop("the template and the syntax");
  await editor.getByRole("button", { name: t("editor.syntax") }).click();

  await editor.getByRole("textbox").press("ControlOrMeta+a");
  await teacher.paste(SCRIPT_START);
  await page.keyboard.type(
    "when S1 has all matched:\nsay: S1 leads. Make S2 the leader, and keep y=5.\n" +
      "solution:\n+10 ms: time out S2; crsh S1",
  );
  const mistake = inOrder(t("editor.in_line", 17, ANY), t("hints.did_you_mean", "crash"));
  await expect(status).toContainText(mistake);
  await stop("a mistake");

  await page.reload();
  await expect(status, "a reload keeps the draft").toContainText(mistake);
  // Clicking the error moves the cursor to the typo.
  await status.getByRole("button").click();
  await page.keyboard.press("Shift+End");
  await page.keyboard.type("crash S1");
  await expect(status).toContainText(t("editor.puzzle_works"));
  await stop("the finished puzzle");
}

/** Returns the homework's link, and checks that the other ways to share warn if they include the solution. */
async function setAsHomework(teacher, stop) {
  // The homework has no solution, hint or lesson in it.
  const task = await teacher.copy(t("editor.homework"));
  expect(unpack(packedScript(task))).not.toMatch(/solution|times? out (first|S2|usually)/);
  await editorOf(teacher)
    .getByRole("button", { name: t("editor.close") })
    .click();
  await teacher.openShare();
  await expect(teacher.item(t("share.link"))).toContainText(t("share.link_without_solution"));
  await teacher.host.getByRole("checkbox", { name: t("share.include_solution") }).check();
  for (const name of [t("share.link"), t("share.element"), t("share.frame")]) {
    await expect(teacher.item(name)).toContainText(t("share.link_has_solution"));
  }

  await stop("the warnings in Share");
  expect(await teacher.copy(t("lesson.homework_link")), "the menu gives the same link").toBe(task);
  return task;
}

/** Returns the student's links after the first move, and after solving the puzzle. */
async function solvePuzzle(student, stop) {
  await expect(student.guide).toContainText("Make S2 the leader");
  await expect(
    student.guide.getByRole("button", { name: anyOf(t("practice.hint"), t("practice.show_solution")) }),
  ).toHaveCount(0);

  await student.speedUp();
  await student.shape(1).click();
  await student.openShare();
  const unfinished = await student.copy(t("share.link"));
  await student.closeMenu();
  await student.button(t("lesson.sign")).click();
  await student.page.keyboard.type("Ann 王");
  await student.page.keyboard.press("Tab");
  await student.page.keyboard.type("2027001");
  await student.page.keyboard.press("Tab");

  // These letters are shortcuts outside the field. The "=" would start a formula in a spreadsheet.
  await student.page.keyboard.type("=S2 times out first, w x f.");
  await stop("the name and the answer", student.page);
  await student.page.reload();
  await expect(student.guide, "a reload keeps the move and the name").toContainText(
    inOrder(t("practice.moves", 1, 2), "Ann 王 2027001"),
  );

  await student.timeOut(2);
  await student.button(t("controls.play")).click();
  await expect(student.guide).toContainText(t("practice.solved_in", 2));
  await stop("the solved puzzle", student.page);
  await student.button(t("practice.copy_solution")).click();
  const solution = await student.copy(t("lesson.confirm_hand_in"));
  return { unfinished, solution };
}

/** Six students' links, as tab-separated text from a spreadsheet. */
function classList({ task, unfinished, solution }) {
  // A cheater replaces the goals with one that the first move, crashing S1, already meets.
  const packed = packedScript(task);
  const easierScript = unpack(packed).replace(/goal: [^|]+/g, "goal: S1 is down ");
  const withEasierGoals = unfinished.replace(packed, deflateRawSync(easierScript).toString("base64url"));
  // This link names the built-in puzzle "not-yet" instead of the teacher's, and has no student's name.
  const otherPuzzle = unfinished.replace(/s1\.[\w-]+/, "not-yet").replace(/&by=.*/, "");

  const rows = [
    ["Name", "Link"],
    ["Row 1", solution],
    ["Row 2", unfinished],
    ["Row 3", otherPuzzle],
    ["Row 4", ""],
    ["Row 5", withEasierGoals],
    ["Row 6", solution], // Copied from the first student.
  ];
  return rows.map(([name, link]) => `${name}\t${link}\n`).join("");
}

/** Pastes the class list. The grades appear once the teacher has said which puzzle was the homework. */
async function gradeClass(teacher, { task, unfinished, solution }, stop) {
  await teacher.closeMenu();
  await teacher.button(t("examples.examples")).click();
  await teacher.host.getByText(t("practice.solved_of", 0, BUILT_IN_PUZZLES)).click();
  await teacher.button(t("practice.class")).click();
  const dialog = teacher.host.getByRole("dialog");
  await expect(dialog.getByLabel(t("class.list"))).toBeFocused();
  await stop("the empty list");

  await teacher.paste(classList({ task, unfinished, solution }));
  const row = (name) => classRow(teacher, name);
  await expect(row("Row 5"), "nobody is called right or wrong yet").toContainText(t("class.unconfirmed"));
  await stop("the class without its homework");

  await dialog.getByLabel(t("class.pick")).selectOption("Hand over to S2");
  await expect(row("Row 5")).toContainText(inOrder(t("class.different"), t("practice.other_task")));
  await dialog.getByLabel(t("class.homework"), { exact: true }).fill(task);
  const sameRun = anyOf(t("class.twins", ANY), t("class.obvious_twins", 1));
  await expect(row("Row 6")).toContainText(
    inOrder(grade(t("class.solved"), 2) + t("class.other_name", "Ann 王"), sameRun),
  );
  await expect(row("Row 1")).toContainText(
    inOrder(grade(t("class.solved"), 2), "Ann 王2027001=S2 times out first", "Hand over to S2"),
  );
  await expect(row("Row 2")).toContainText(inOrder(grade(t("class.unsolved"), 1), "Hand over to S2"));
  await expect(row("Row 3")).toContainText(t("class.different"));
  await expect(row("Row 4")).toContainText(t("class.no_link"));
  await expect(dialog).toContainText(t("class.total_solved", 2, 6));
  await stop("the checked class");
}

/** Copies the grades as tab-separated text, and saves them as CSV. */
async function exportGrades(teacher) {
  const { page } = teacher;
  const dialog = teacher.host.getByRole("dialog");
  const headings = ["Name", "Link", t("class.result"), t("class.moves"), ""];
  expect(await teacher.copy(t("class.copy"))).toMatch(
    inOrder(startingWith(headings.join("\t")), /\r?\nRow 1\thttp\S+/, `\t${t("class.solved")}\t2\t`),
  );

  await dialog.getByLabel(t("class.separator")).selectOption(",");
  const [file] = await Promise.all([page.waitForEvent("download"), teacher.button(t("class.save")).click()]);
  const csv = await readFile(await file.path(), "utf8");
  // The file starts with a byte order mark, and an apostrophe keeps the answer from being run as a formula.
  expect(csv).toMatch(
    inOrder(
      startingWith(`\ufeffName,Link,${t("class.result")},`),
      /\r\nRow 1,.*,Ann 王,2027001,"'=S2 times out first, w x f\."/,
    ),
  );
}

/** Opens a student's solution from the list, and returns to the list after closing it. */
async function reviewSolution(teacher) {
  const { page } = teacher;
  const dialog = teacher.host.getByRole("dialog");
  const [opened] = await Promise.all([
    page.context().waitForEvent("page"),
    classRow(teacher, "Row 1").getByRole("link").click(),
  ]);
  await expect(new Visitor(opened).guide).toContainText(
    inOrder(t("practice.solved_in", 2), t("practice.own_link_checked"), "Ann 王 2027001 · =S2 times out first"),
  );

  await opened.close();
  await page.keyboard.press("Escape");
  await expect(dialog).toHaveCount(0);
  await teacher.button(t("examples.examples")).click();
  await teacher.button(t("practice.class")).click();
  await expect(classRow(teacher, "Row 2"), "Esc keeps the list").toBeVisible();
}
