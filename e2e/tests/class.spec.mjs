// The class list turns what a teacher pastes into one result for each student. The first tests call its modules
// directly, with made-up grades and the sample lists in `class/`. The `isolated` tests use its dialog in a browser.
// `crates/playground-session/tests/authoring/` tests the verdicts.

import { readFile } from "node:fs/promises";

import { test } from "@playwright/test";

import { proposedColumns } from "../../web/teaching/class/columns.js";
import { asFile, asText } from "../../web/teaching/class/export.js";
import { readList } from "../../web/teaching/class/list.js";
import { namesDiffer } from "../../web/teaching/class/names.js";
import { buildReport, summarize } from "../../web/teaching/class/report.js";
import { resultsOf } from "../../web/teaching/class/results.js";
import { inOrder, startingWith, t, zh } from "../support/texts.mjs";
import { FREE_TEXTS } from "./class/free-text.mjs";
import { IDENTITIES } from "./class/identities.mjs";
import { CHATS, EXPORTS } from "./class/systems.mjs";
import { TABLES } from "./class/tables.mjs";
import { Playground, expect, isolated } from "./playground.mjs";

const HOMEWORK = "https://example.org/raft/#puzzle=next-in-line";
// Three attempts at the homework. The first two solve it.
const ONE_MOVE = `${HOMEWORK}&v1.2iUxpoiHiFUE7pmBAA`;
const TWO_MOVES = `${HOMEWORK}&v1.2oMxppCBeKUiEKKDZiw`;
const UNSOLVED = `${HOMEWORK}&v1.mjAupoiHiFUICl8QAA`;

const fragmentOf = (link) => link.split("#")[1];

/** Stands in for the decoder, which tells a complete link from the beginning of one. */
const isWhole = (fragment) => [HOMEWORK, ONE_MOVE, TWO_MOVES, UNSOLVED].map(fragmentOf).includes(fragment);

/** Joins a sample's lines and fills in its links. */
const textOf = (lines) => lines.join("\n").replaceAll("{link}", ONE_MOVE).replaceAll("{homework}", HOMEWORK);

/** Each row's result, with the proposed columns. `signatures` maps a link to its name and ID. */
async function resultsFor(text, signatures = {}) {
  const grades = new Map();
  for (const link of [HOMEWORK, ONE_MOVE, TWO_MOVES, UNSOLVED]) {
    const verdict = [ONE_MOVE, TWO_MOVES].includes(link) ? "solved" : "unsolved";
    grades.set(fragmentOf(link), { verdict, name: "", id: "", ...signatures[link] });
  }
  const list = await readList(text, isWhole);
  const hasHomework = true;
  return resultsOf(list, proposedColumns(list), grades, hasHomework);
}

/** Each student's best result. */
async function studentsIn(text, signatures) {
  const results = await resultsFor(text, signatures);
  return results.filter(({ status }) => status === "counted");
}

async function verdictsFor(text) {
  const students = await studentsIn(text);
  return students.map(({ grade }) => grade?.verdict ?? "no link");
}

/** Writes a result as the samples' `names` do. */
const describe = ({ name, grade }) => (grade ? name : `${name} (no link)`);

/** Stands in for the texts. */
const words = (...nameAndArguments) => nameAndArguments.join(" ");

test("each link goes to its student", async () => {
  for (const [sample, { lines, names }] of Object.entries({ ...TABLES, ...FREE_TEXTS })) {
    const results = await resultsFor(textOf(lines));

    const studentRows = results.filter(({ status }) => status !== "remark");
    expect.soft(studentRows.map(describe), sample).toEqual(names);
  }
});

test("rows are one student’s only if no identifying column disagrees", async () => {
  for (const [sample, { lines, rowsPerStudent }] of Object.entries(IDENTITIES)) {
    const students = await studentsIn(textOf(lines));

    expect.soft(students.map(({ submissions }) => submissions).sort(), sample).toEqual(rowsPerStudent.toSorted());
  }
});

test("doubtful pairs are pointed out, with the columns to check", async () => {
  const joined = ["total_joined_by_name 1"];
  const separated = (column) => [`total_separated_by 2 ${column}`];
  for (const [header, first, second, doubts] of [
    ["Last name,Middle", "Okafor,B.", "Okafor,T.", separated("Middle")],
    ["Nom,Compte,Date", "Léa Roy,lroy,2026-12-24 20:10", "Léa Roy,lroy7,2026-12-24 20:15", separated("Compte")],
    ["Name,Date", "Bo Wu,2026-12-24 20:10", "Bo Wu,2026-12-24 20:15", joined],
    ["Name,Student ID", "Bo Wu,2023001", "Bo Wu,", separated("Student ID")],
    ["Name,Section", "Bo Wu,A", "Bo Wu,B", separated("Section")],
    ["Name,Email", "Bo Wu,bo@example.org", "Bo Wu,wu@example.org", separated("Email")],
    ["Name,Email", "Bo Wu,bo@example.org", "Ann Lee,bo@example.org", separated("Name")],
    ["Name,Desk", "Bo Wu,left", "bo wu,Left", joined],
    ["Name,Student ID,Desk", "Bo Wu,2023001,left", "Bo Wu,2023001,right", []],
    ["Name,Student ID", "Bo Wu,2023001", "Ann Lee,2023002", []],
    ["Class,Student ID,Name", "A,1,Bo Wu", "B,1,Ann Lee", []],
    ["Class,Student ID,Name", "A,1,Bo Wu", "A,1,Ann Lee", separated("Name")],
    ["Class,Student ID,Name", "A,1,Bo Wu", "B,1,Bo Wu", separated("Class")],
  ]) {
    const text = `${header},Link\n${first},${ONE_MOVE}\n${second},${UNSOLVED}`;

    const summary = summarize(await readList(text, isWhole), await resultsFor(text), true, words);

    const notices = summary.split(" · ").filter((part) => /joined|separated/.test(part));
    expect.soft(notices, text).toEqual(doubts);
  }
});

test("an export counts a second attempt once, and namesakes separately", async () => {
  const submissions = [
    { name: "Ann Lee", id: 2023001, link: UNSOLVED },
    { name: "Ann Lee", id: 2023001, link: ONE_MOVE },
    { name: "Ann Lee", id: 2023002, link: UNSOLVED },
    { name: "Bo Wu", id: 2023003, link: "" },
  ];
  for (const [system, { header, rowOf }] of Object.entries(EXPORTS)) {
    const rows = submissions.map((row, index) => rowOf({ ...row, nth: index + 1, time: `2026-12-24 20:1${index}` }));
    expect.soft(await verdictsFor([header, ...rows].join("\n")), system).toEqual(["solved", "unsolved", "no link"]);
  }
});

/** A chat in a program's format. Everybody writes under the same nickname, so only the links tell them apart. */
const chatOf = (format, messages) =>
  messages.map((text) => format.replace("NAME", "me").replace("TEXT", text)).join("\n");

test("in free text, links merge only if their names and IDs agree", async () => {
  const ann = { name: "Ann Lee", id: "17" };
  for (const [program, format] of Object.entries(CHATS)) {
    const chat = chatOf(format, ["Send me your link", UNSOLVED, "Is it due today?", `sorry, ${ONE_MOVE}`]);
    for (const [first, second, verdicts] of [
      [ann, { name: "ann  lee", id: "17" }, ["solved"]],
      [{ name: "Ann Lee" }, { name: "Ann Lee" }, ["solved"]],
      [ann, { name: "Ann Lee", id: "23" }, ["unsolved", "solved"]],
      [ann, { name: "Ann Lee" }, ["unsolved", "solved"]],
      [ann, { name: "Bo Wu", id: "17" }, ["unsolved", "solved"]],
      [ann, {}, ["unsolved", "solved"]],
      [{}, {}, ["unsolved", "solved"]],
    ]) {
      const students = await studentsIn(chat, { [UNSOLVED]: first, [ONE_MOVE]: second });

      const found = students.map(({ grade }) => grade?.verdict);
      expect.soft(found, `${program}: ${JSON.stringify([first, second])}`).toEqual(verdicts);
    }
  }
});

test("an unsigned link is never merged, not even with itself", async () => {
  for (const [sample, { lines, names }] of Object.entries(FREE_TEXTS)) {
    expect.soft(await studentsIn(textOf(lines)), sample).toHaveLength(names.length);
  }
});

test("links tell apart the rows of a table that doesn’t", async () => {
  const signatures = { [UNSOLVED]: { name: "Bo Wu", id: "17" }, [ONE_MOVE]: { name: "Bo Wu", id: "23" } };
  for (const column of ["Name,Bo Wu", "Email,lab@x.edu", "Timestamp,12/24 8:15"]) {
    const [heading, cell] = column.split(",");
    const text = [`${heading},Link`, ...[UNSOLVED, ONE_MOVE, ONE_MOVE].map((link) => `${cell},${link}`)].join("\n");

    const students = await studentsIn(text, signatures);

    expect(students, heading).toMatchObject([{ submissions: 1 }, { submissions: 2 }]);
  }
});

test("a link in a comment is not graded, unless the links are nowhere else", async () => {
  expect(await verdictsFor(`Name,Link,Any comments?\nAnn,${UNSOLVED},see ${ONE_MOVE}`)).toEqual(["unsolved"]);
  expect(await verdictsFor(`Name,Comments\nAnn,${ONE_MOVE}`)).toEqual(["solved"]);
});

test("of a student’s rows that are graded by hand, the last one counts", async () => {
  const list = await readList(`Name,Link\nAnn,${UNSOLVED}\nAnn,${ONE_MOVE}`, isWhole);
  const grades = new Map([UNSOLVED, ONE_MOVE].map((link) => [fragmentOf(link), { verdict: "ungraded" }]));

  const results = resultsOf(list, proposedColumns(list), grades, true);

  expect(results.map(({ status }) => status)).toEqual(["repeat", "counted"]);
});

test("the export keeps each row’s own name and result", async () => {
  const text = `Ann: ${UNSOLVED}\nBo: ${ONE_MOVE}\nCy: ${ONE_MOVE}\nDi: ${TWO_MOVES}`;
  const bo = { name: "Bo Wu", id: "23" };
  const results = await resultsFor(text, { [UNSOLVED]: bo, [ONE_MOVE]: bo });

  const { headings, rows } = buildReport(await readList(text, isWhole), results, words);

  const columns = ["name", "id", "label", "result", "counted"].map((heading) => headings.indexOf(heading));
  expect(rows.map((cells) => columns.map((column) => cells[column]))).toEqual([
    ["Bo Wu", "23", "Ann", "unsolved", "0"],
    ["Bo Wu", "23", "Bo", "solved", "1"],
    ["Bo Wu", "23", "Cy", "solved", "0"],
    ["Di", "", "", "solved", "1"],
  ]);
});

test("a link is rejoined wherever it breaks, and the next name is left alone", async () => {
  for (let at = "https://".length; at < ONE_MOVE.length; at++) {
    for (const gap of ["\n", "\r\n> "]) {
      const broken = ONE_MOVE.slice(0, at) + gap + ONE_MOVE.slice(at);

      const { rows } = await readList(`Ann ${broken}\nBo\n${TWO_MOVES}`, isWhole);

      const cells = rows.map((row) => row.cells);
      expect(cells, `at ${at}`).toEqual([
        ["Ann", "", ONE_MOVE],
        ["Bo", "", TWO_MOVES],
      ]);
    }
  }
});

test("names agree despite their order, initials, accents and IDs", () => {
  expect(namesDiffer("Lee, A.", "ann lee")).toBe(false);
  expect(namesDiffer("José <j@x.edu>", "Jose Diaz")).toBe(false);
  expect(namesDiffer("2023001 王伟", "王 伟")).toBe(false);
  expect(namesDiffer("s1234567", "Ann")).toBe(false);

  expect(namesDiffer("Ann Lee", "Ann Kim")).toBe(true);
  expect(namesDiffer("王伟", "王伟杰")).toBe(true);
  expect(namesDiffer("Văn Hùng", "Văn Hưng")).toBe(true);
  expect(namesDiffer("Student 1001", "Student 1002")).toBe(true);
  expect(namesDiffer("Li Li", "Li Wei")).toBe(true);
  expect(namesDiffer("Student S", "Student T")).toBe(true);
  expect(namesDiffer("राम", "रीमा")).toBe(true);
});

test("formulas stay text, whichever separator a spreadsheet splits on", () => {
  const table = {
    headings: ["=h", "b"],
    rows: [
      ["+1", "-2"],
      ["@a", " =1\n+1"],
      ["王伟", "a=1"],
      ["x;=2+2", 'x,"=1'],
      ["x\t@a", "x\r -1"],
    ],
  };
  expect(asText({ ...table, rows: table.rows.slice(0, 3) }, "\t")).toBe(
    `'=h\tb\r\n'+1\t'-2\r\n'@a\t"' =1\n'+1"\r\n王伟\ta=1`,
  );

  for (const separator of ",;\t") {
    const { text } = asFile(table, separator);
    expect(text.startsWith(`\ufeff'=h${separator}b\r\n`)).toBe(true);
    expect(text.split(/[,;\t\r\n]/).filter((cell) => /^[\s"]*[=+@-]/.test(cell))).toEqual([]);
  }
});

/** Drops a file onto the page. Each character of `bytes` is one byte of the file. */
function dropFile(page, bytes, name = "class.csv") {
  return page.evaluate(
    ([text, name]) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([Uint8Array.from(text, (byte) => byte.charCodeAt(0))], name));
      dispatchEvent(new DragEvent("drop", { dataTransfer }));
    },
    [bytes, name],
  );
}

isolated("a survey's export with JSON in its header is a class list", async ({ page }) => {
  const header = ["Q1,Q3", "Your name,Paste your link", '"{""ImportId"":""QID1""}","{""ImportId"":""QID3""}"'];
  const { host } = await Playground.open(page, "index.html");
  await dropFile(page, [...header, `Ann,${ONE_MOVE}`, `Bo,${TWO_MOVES}`].join("\n"));
  const rows = host.getByRole("dialog").locator("tbody tr", { hasText: t("class.solved") });
  await expect(rows).toContainText(["Ann", "Bo"]);

  // While the list is open, a file is for it, even if it looks like a trace.
  await dropFile(page, `Name,"server",Link\nCy,S1,${ONE_MOVE}`);
  await expect(rows).toContainText(["Cy"]);
});

isolated("the teacher sees and changes the columns that identify a student", async ({ page }) => {
  const { host } = await Playground.open(page, "index.html#class");
  const dialog = host.getByRole("dialog");
  const text = `Week 3\nStudent ID;Name;Link\n017;Wei Wang;${UNSOLVED}\n023;Wei Wang;${ONE_MOVE}`;
  await dialog.getByLabel(t("class.list")).fill(text);
  await expect(dialog).toContainText(
    inOrder(t("class.total_solved", 1, 2), t("class.total_separated_by", 2, "Student ID"), t("class.total_remarks", 1)),
  );
  await expect(dialog.locator("tbody tr").first()).toContainText(t("class.separated_by", "Student ID"));

  await dialog.getByRole("checkbox", { name: "Student ID" }).uncheck();
  await expect(dialog).toContainText(t("class.total_solved", 1, 1));

  await dialog.getByLabel(t("class.list")).fill(`${text}\n031;"x;=2+2";${UNSOLVED}`);
  await expect(dialog, "an edit keeps the choice").toContainText(t("class.total_solved", 1, 2));

  await dialog.getByRole("checkbox", { name: "Name" }).uncheck();
  await expect(dialog).toContainText(inOrder(t("class.none_identifying"), t("class.total_solved", 1, 3)));

  const [file] = await Promise.all([
    page.waitForEvent("download"),
    dialog.getByRole("button", { name: t("class.save") }).click(),
  ]);
  const lines = (await readFile(await file.path(), "utf8")).split("\r\n");
  expect(lines[0]).toMatch(startingWith("\ufeffStudent ID;Name;Link;"));
  expect(lines[3]).toMatch(startingWith(`031;"x;'=2+2";`));
});

isolated("the export keeps the columns that are not shown, and marks the row that counts", async ({ page }) => {
  const { host } = await Playground.open(page, "index.html#class");
  const dialog = host.getByRole("dialog");
  await dialog.getByLabel(t("class.list")).fill(`Name,Duration,Link\nAnn,9 mins,${UNSOLVED}\nAnn,2 mins,${ONE_MOVE}`);
  await expect(dialog.locator("th").nth(1)).toHaveText("Link");

  const downloaded = page.waitForEvent("download");
  await dialog.getByRole("button", { name: t("class.save") }).click();
  const lines = (await readFile(await (await downloaded).path(), "utf8")).split("\r\n");
  expect(lines[1]).toMatch(/^Ann,9 mins,.*,0$/);
  expect(lines[2]).toMatch(/^Ann,2 mins,.*,1$/);

  await dialog.getByRole("checkbox", { name: "Duration" }).check();
  await expect(dialog.locator("tbody tr")).toContainText(["9 mins", "2 mins"]);
});

isolated("a file that is no text replaces the grades with an error in the dialog", async ({ page }) => {
  const { host } = await Playground.open(page, "index.html#class");
  const dialog = host.getByRole("dialog");
  const signatures = { "class.xlsx": "PK\x03\x04\x14\0\x06\0", "class.xls": "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1\0\0" };
  for (const [name, bytes] of Object.entries(signatures)) {
    await dialog.getByLabel(t("class.list")).fill(`Ann,${ONE_MOVE}`);
    await expect(dialog).toContainText(t("class.total_solved", 1, 1));
    await expect(dialog.getByRole("alert")).toHaveCount(0);

    await dropFile(page, bytes, name);

    await expect(dialog.getByRole("alert")).toHaveText(t("class.not_text", name));
    await expect(dialog.locator("tbody tr")).toHaveCount(0);
    await expect(dialog.getByLabel(t("class.list"))).toHaveValue(`Ann,${ONE_MOVE}`);
  }
});

isolated("a file that is not UTF-8 keeps its names, and its encoding can be corrected @firefox", async ({ page }) => {
  const { host } = await Playground.open(page, "index.html");
  const dialog = host.getByRole("dialog");
  const csvOf = (names) => names.map((name) => `${name},${ONE_MOVE}\r\n`).join("");
  const namesInGbk = ["\xcd\xf5\xce\xb0", "\xc0\xee\xb7\xbc", "\xd5\xc5\xc3\xf4", "\xc1\xf5\xd1\xf3"];
  const namesInWindows1252 = ["J\xf6rg M\xfcller", "Ren\xe8"];

  await dropFile(page, csvOf(namesInGbk));
  await expect(dialog.locator("tbody tr")).toContainText(["王伟", "李芳", "张敏", "刘洋"]);

  await dropFile(page, csvOf(namesInWindows1252));
  await expect(dialog.locator("tbody tr")).toContainText(["Jörg Müller", "Renè"]);

  await dialog.getByLabel(t("class.guessed_encoding")).selectOption("windows-1250");
  await expect(dialog.locator("tbody tr")).toContainText(["Jörg Müller", "Renč"]);
});

isolated("the Chinese page recognizes GBK from a single name", async ({ page }) => {
  const { host } = await Playground.open(page, "index.html?lang=zh");
  await dropFile(page, `\xc0\xee\xab\x68,${ONE_MOVE}\r\n\xc0\xee\xab\x68,${ONE_MOVE}\r\n`);

  await expect(host.getByRole("dialog").locator("tbody tr")).toContainText(["李玥"]);
  await expect(host.getByLabel(zh("class.guessed_encoding"))).toHaveValue("GBK");
});

isolated("a list in UTF-16 needs its byte order mark, but not the detector", async ({ page }) => {
  const requested = [];
  page.on("request", (request) => requested.push(request.url()));
  const { host } = await Playground.open(page, "index.html");
  const list = `王伟\t${ONE_MOVE}\r\n李芳\t${ONE_MOVE}\r\n`;

  await dropFile(page, Buffer.from(list, "utf16le").toString("latin1"));
  await expect(host.getByRole("alert")).toContainText(t("problems.null_bytes"));

  await dropFile(page, Buffer.from(`\ufeff${list}`, "utf16le").toString("latin1"));
  await expect(host.getByRole("dialog").locator("tbody tr")).toContainText(["王伟", "李芳"]);
  await expect(host.getByLabel(t("class.guessed_encoding"))).toHaveCount(0);
  expect(requested.filter((url) => url.includes("encoding"))).toEqual([]);
});

isolated("a student counts once, with the best link, and 1,000 rows are shown in portions", async ({ page }) => {
  const { host } = await Playground.open(page, "index.html#class");
  const dialog = host.getByRole("dialog");
  const repeats = [UNSOLVED, TWO_MOVES, ONE_MOVE].map((link) => `7000000,<b>Ann</b>,${link}`);
  const others = Array.from({ length: 997 }, (_, nth) => `${7_000_001 + nth},Bo,${nth % 2 ? UNSOLVED : ONE_MOVE}`);

  // `fill` would insert the lines one by one, unlike a paste.
  await dialog.getByLabel(t("class.list")).evaluate(
    (field, text) => {
      field.value = text;
      field.dispatchEvent(new Event("input"));
    },
    ["Student ID,Name,Link", ...repeats, ...others].join("\n"),
  );

  // Ann and 499 of the 997 others have solved it.
  await expect(dialog).toContainText(inOrder(t("class.total_solved", 500, 998), t("class.total_repeats", 2)));
  await expect(dialog.locator("tr", { hasText: "<b>Ann</b>" })).toContainText([
    inOrder(t("class.unsolved"), t("class.repeat")),
    inOrder(`${t("class.solved")}2`, t("class.repeat")),
    inOrder(`${t("class.solved")}1`, t("class.best_of", 3)),
  ]);
  await expect(dialog.locator("tbody tr")).toHaveCount(150);

  await dialog.getByRole("button", { name: t("class.more", 850) }).click();
  await expect(dialog.locator("tbody tr")).toHaveCount(300);
});

isolated("the open list accepts a file with a single student", async ({ page }) => {
  const { host } = await Playground.open(page, "index.html#class");
  await expect(host.getByLabel(t("class.list"))).toBeVisible();

  await dropFile(page, `Name;Link\nAnn;${ONE_MOVE}`);

  await expect(host.getByRole("dialog")).toContainText(t("class.total_solved", 1, 1));
});

isolated(
  "several links pasted onto the page are graded, and a second link in a row is pointed out",
  async ({ page }) => {
    const { host } = await Playground.open(page, "index.html");
    await page.evaluate((text) => {
      const event = new Event("paste");
      event.clipboardData = { getData: () => text };
      dispatchEvent(event);
    }, `Ann\t${ONE_MOVE}\t${TWO_MOVES}\nBo\t${UNSOLVED}\t`);
    await expect(host.getByRole("dialog").locator("tbody tr")).toContainText([
      inOrder("Ann", t("class.solved"), t("class.several_links", 2)),
      inOrder("Bo", t("class.unsolved")),
    ]);
  },
);
