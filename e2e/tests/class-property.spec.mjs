// Random classes with colliding IDs, namesakes and second attempts. The generator knows whose each row is.
// `CLASS_SEED` chooses other classes.

import { expect, test } from "@playwright/test";
import fc from "fast-check";

import { proposedColumns } from "../../web/teaching/class/columns.js";
import { readList } from "../../web/teaching/class/list.js";
import { resultsOf } from "../../web/teaching/class/results.js";

const RUNS = { seed: Number(process.env.CLASS_SEED ?? 1), numRuns: 500 };

/** Each column's headings and values. There are few values, so that students collide. */
const COLUMNS = {
  id: { headings: ["Student ID", "学号", "SID"], values: ["01", "02", "2023001"] },
  email: { headings: ["Email address", "邮箱"], values: ["a@x.edu", "b@x.edu", "c@x.edu"] },
  group: { headings: ["Class", "班级", "Section"], values: ["1", "2", "A"] },
  name: { headings: ["Name", "姓名"], values: ["Ann Lee", "Ann Kim", "王伟"] },
  desk: { headings: ["Phone", "宿舍"], values: ["13800000001", "13800000002"] },
};
const KINDS = Object.keys(COLUMNS);
const eachColumn = (arbitraryOf) =>
  fc.record(Object.fromEntries(KINDS.map((kind) => [kind, arbitraryOf(COLUMNS[kind])])));

function classes({ hasBlanks }) {
  const attempt = fc.record({
    isSolved: fc.boolean(),
    blanks: hasBlanks ? fc.subarray(KINDS, { maxLength: 2 }) : fc.constant([]),
    position: fc.nat(),
  });
  const student = fc.record({
    cells: eachColumn(({ values }) => fc.constantFrom(...values)),
    attempts: fc.array(attempt, { minLength: 1, maxLength: 3 }),
  });
  return fc.record({
    kinds: fc.shuffledSubarray(KINDS).filter((kinds) => kinds.includes("name") || kinds.some(isKey)),
    headings: eachColumn(({ headings }) => fc.constantFrom(...headings)),
    separator: fc.constantFrom(",", ";", "\t"),
    students: fc.array(student, { minLength: 2, maxLength: 8, size: "max" }),
  });
}

const isKey = (kind) => kind === "id" || kind === "email";

/** One row for each attempt, in a random order. */
function rowsOf({ kinds, students }) {
  const rows = students.flatMap(({ cells, attempts }, owner) =>
    attempts.map(({ isSolved, blanks, position }, nth) => ({
      owner,
      isSolved,
      position,
      cells: Object.fromEntries(kinds.map((kind) => [kind, blanks.includes(kind) ? "" : cells[kind]])),
      link: `puzzle=p&v1.${owner}-${nth}`,
    })),
  );
  return rows.toSorted((one, other) => one.position - other.position);
}

/** Adds to each row the student that the class list has made of it, and whether it counts. */
async function grade({ kinds, headings, separator }, rows) {
  const header = ["Timestamp", ...kinds.map((kind) => headings[kind]), "Comments", "Link"];
  const lines = rows.map(({ cells, link }, nth) => [
    `2026-12-24 20:${10 + nth}`,
    ...Object.values(cells),
    `try ${nth}`,
    `https://example.org/#${link}`,
  ]);
  const list = await readList([header, ...lines].map((cells) => cells.join(separator)).join("\n"), () => true);
  const grades = new Map(rows.map(({ link, isSolved }) => [link, { verdict: isSolved ? "solved" : "unsolved" }]));
  const results = resultsOf(list, proposedColumns(list), grades, true);
  expect(results.map(({ link }) => link)).toEqual(rows.map(({ link }) => link));
  return rows.map((row, nth) => ({ ...row, student: results[nth].student, counts: results[nth].status === "counted" }));
}

/** Whether a column tells two rows apart. A desk does so only if one of them has neither an ID nor an email address. */
function areToldApart(one, other) {
  const filled = Object.keys(one.cells).filter((kind) => one.cells[kind] && other.cells[kind]);
  const differing = filled.filter((kind) => one.cells[kind] !== other.cells[kind]);
  const hasKey = ({ cells }) => cells.id || cells.email;
  return differing.some((kind) => kind !== "desk" || !hasKey(one) || !hasKey(other));
}

/** The rows of each student whom a column tells apart from everybody else. */
function distinctStudents(rows) {
  const isDistinct = (own) =>
    own.every((row) => rows.every((other) => other.owner === row.owner || areToldApart(row, other)));
  const owners = new Set(rows.map(({ owner }) => owner));
  return [...owners].map((owner) => rows.filter((row) => row.owner === owner)).filter(isDistinct);
}

const hasCredit = (rows) => rows.some(({ counts, isSolved }) => counts && isSolved);

test("no student whom a column tells apart gains or loses credit", async () => {
  const property = fc.asyncProperty(classes({ hasBlanks: true }), async (list) => {
    const rows = await grade(list, rowsOf(list));

    const isWronglyMerged = (row) => rows.some((other) => other.student === row.student && areToldApart(row, other));
    expect(rows.filter(isWronglyMerged)).toEqual([]);
    for (const own of distinctStudents(rows)) {
      expect(own.some(({ counts }) => counts)).toBe(true);
      expect(hasCredit(own)).toBe(own.some(({ isSolved }) => isSolved));
    }
  });
  await fc.assert(property, RUNS);
});

test("a student whose rows are complete counts once", async () => {
  const property = fc.asyncProperty(classes({ hasBlanks: false }), async (list) => {
    const rows = await grade(list, rowsOf(list));

    for (const own of distinctStudents(rows)) expect(own.filter(({ counts }) => counts)).toHaveLength(1);
  });
  await fc.assert(property, RUNS);
});

test("the order of the rows does not decide who is who", async () => {
  const groupsOf = (rows) =>
    rows.map((row) => String(rows.flatMap(({ student, link }) => (student === row.student ? link : [])).sort())).sort();
  const property = fc.asyncProperty(classes({ hasBlanks: true }), async (list) => {
    const rows = rowsOf(list);

    expect(groupsOf(await grade(list, rows.toReversed()))).toEqual(groupsOf(await grade(list, rows)));
  });
  await fc.assert(property, RUNS);
});
