// Combines a list with the grades of its links, counting each student once and finding links that are alike.

import { columnsOf, isBlank } from "./columns.js";
import { differ, normalized } from "./names.js";
import { identityOf, studentsOf } from "./students.js";

/** @typedef {import("../../element/web.js").Grade} Grade */
/** @typedef {import("./list.js").List} List */
/** @typedef {import("./list.js").Row} Row */
/**
 * @typedef {object} Result
 * @property {Row} row
 * @property {Grade | undefined} grade The grade of the row's best link.
 * @property {string} [link] The row's best link.
 * @property {string} name The row's student, or else the name in the link.
 * @property {"counted" | "repeat" | "unclear" | "remark"} status Only a student's best row is counted.
 * @property {number} submissions The number of rows from this student.
 * @property {boolean} hasOtherName Whether the name in the link differs from the row's.
 * @property {Result[]} twins One row for each other student who handed in the same run.
 * @property {string[]} [names] The names in this student's rows, if they differ.
 * @property {boolean} [hasNamesake] Whether another student has the same name.
 */

/** Ordered from worst to best. */
const VERDICTS = [undefined, "invalid", "different", "unsolved", "ungraded", "unconfirmed", "solved"];

/**
 * @param {List} list
 * @param {number[]} identifying The columns that identify a student.
 * @param {Map<string, Grade>} grades The grades, keyed by link.
 * @param {boolean} hasHomework If false, a student counts once for each puzzle.
 * @returns {Result[]}
 */
export function resultsOf(list, identifying, grades, hasHomework) {
  const results = list.rows.map((row) => resultOf(row, list, grades));
  if (list.isChat) useSignatures(results);

  const entries = results
    .filter(({ status }) => status === "repeat")
    .map((result) => ({ result, identity: identityOf(result.row.cells, list.kinds, identifying) }));
  const students = studentsOf(entries).map((own) => own.map(({ result }) => result));

  const hasSeveralPuzzles = !hasHomework && puzzlesIn(results).length > 1;
  for (const own of students) {
    const submissions = hasSeveralPuzzles ? groupsOf(own, ({ grade }) => grade?.puzzle) : [own];
    submissions.forEach(countBest);
  }
  addNotes(students, list.kinds);
  return results;
}

/**
 * Groups the results that are for a puzzle by its title.
 * @param {Result[]} results
 */
export const puzzlesIn = (results) =>
  groupsOf(results, ({ grade }) => grade?.puzzle).filter(([first]) => first.grade?.puzzle);

/**
 * @param {Row} row
 * @param {List} list
 * @param {Map<string, Grade>} grades
 * @returns {Result}
 */
function resultOf(row, { kinds, isChat }, grades) {
  const [link] = row.isRemark ? [] : row.links.toSorted((one, other) => compare(grades.get(one), grades.get(other)));
  const grade = link ? grades.get(link) : undefined;
  const signed = grade?.name ?? "";

  const known = columnsOf(kinds, "id", "email", "name");
  const columns = known.length > 0 ? known : columnsOf(kinds, "group", "other");
  const texts = columns.map((column) => row.cells[column].trim()).filter((text) => !isBlank(text));
  const name = texts.join(" ") || signed;

  // A student's row is a repeat until `countBest` picks it.
  /** @type {Result["status"]} */
  let status = "repeat";
  if (row.isRemark) status = "remark";
  else if (isChat && !name) status = "unclear";
  return { row, grade, link, name, status, submissions: 1, hasOtherName: differ(name, signed), twins: [] };
}

/**
 * Credits a link without a sender to the name inside it. A guessed name may be a greeting, so it gives way too, unless
 * the same signature appears under another name, which suggests a copy.
 * @param {Result[]} results
 */
function useSignatures(results) {
  for (const alike of groupsOf(results, ({ grade }) => grade?.name)) {
    const signed = alike[0].grade?.name;
    const mayBeCopy = alike.some(({ name }) => name !== alike[0].name);
    for (const result of alike) {
      const { row, hasOtherName } = result;
      const isWrongGuess = row.isGuess && hasOtherName && !mayBeCopy;
      if (signed && (!row.cells[0] || isWrongGuess)) {
        Object.assign(result, { name: signed, hasOtherName: false, row: { ...row, cells: row.cells.with(0, signed) } });
      }
    }
  }
}

/** @param {Result[]} own One student's results. */
function countBest(own) {
  const [best] = own.toSorted((one, other) => compare(one.grade, other.grade));
  best.status = "counted";
  for (const result of own) result.submissions = own.length;
}

/**
 * Notes what the teacher should check: a student with several names, and students who share a name or a run.
 * @param {Result[][]} students Each student's results.
 * @param {List["kinds"]} kinds
 */
function addNotes(students, kinds) {
  const nameOf = (/** @type {Result} */ { row }) => identityOf(row.cells, kinds, columnsOf(kinds, "name")).name;
  const entries = students.flatMap((own, student) => own.map((result) => ({ result, student })));

  for (const own of students) {
    const names = [...new Set(own.map(nameOf).filter(Boolean))];
    if (!names.some((one) => names.some((other) => differ(one, other)))) continue;
    for (const result of own) result.names = names;
  }
  for (const alike of groupsOf(entries, ({ result }) => normalized(nameOf(result)) || result)) {
    for (const { result, student } of alike) result.hasNamesake = alike.some((other) => other.student !== student);
  }
  for (const alike of groupsOf(entries, ({ result }) => result.grade?.run || result)) {
    const onePerStudent = groupsOf(alike, ({ student }) => student).map(([first]) => first);
    for (const { result, student } of alike) {
      result.twins = onePerStudent.filter((twin) => twin.student !== student).map((twin) => twin.result);
    }
  }
}

/**
 * Sorts the better grade first.
 * @param {Grade | undefined} one
 * @param {Grade | undefined} other
 */
const compare = (one, other) =>
  VERDICTS.indexOf(other?.verdict) - VERDICTS.indexOf(one?.verdict) || (one?.moves ?? 0) - (other?.moves ?? 0);

/**
 * @template T
 * @param {T[]} items
 * @param {(item: T) => unknown} keyOf
 * @returns {T[][]}
 */
function groupsOf(items, keyOf) {
  const groups = new Map();
  for (const item of items) {
    const key = keyOf(item);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key).push(item);
  }
  return [...groups.values()];
}
