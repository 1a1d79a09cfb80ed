// Combines a list with the grades of its links, counting each student once and finding links that are alike.
//
// Every row gets a `Result`, with the grade of its best link. The results are grouped by student, and each student's
// best one is counted. Finally, notes point out what the teacher should check. A link's "signature" is the name in it.

import { columnsOf, isBlank } from "./columns.js";
import { namesDiffer, normalizeName } from "./names.js";
import { groupByStudent, identityOf } from "./students.js";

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

/** Ordered from worst to best. `undefined` stands for a row without a link. */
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

  // At this point, every student's row still has the status "repeat".
  const entries = results
    .filter(({ status }) => status === "repeat")
    .map((result) => ({ result, identity: identityOf(result.row.cells, list.kinds, identifying) }));
  const students = groupByStudent(entries).map((studentResults) => studentResults.map(({ result }) => result));

  const hasSeveralPuzzles = !hasHomework && puzzlesIn(results).length > 1;
  for (const studentResults of students) {
    const submissions = hasSeveralPuzzles ? groupBy(studentResults, ({ grade }) => grade?.puzzle) : [studentResults];
    submissions.forEach(countBest);
  }

  noteDifferingNames(students, list.kinds);
  noteNamesakes(students, list.kinds);
  noteTwins(students);
  return results;
}

/**
 * Groups the results that are for a puzzle by its title.
 * @param {Result[]} results
 */
export const puzzlesIn = (results) =>
  groupBy(results, ({ grade }) => grade?.puzzle).filter(([first]) => first.grade?.puzzle);

/**
 * @param {Row} row
 * @param {List} list
 * @param {Map<string, Grade>} grades
 * @returns {Result}
 */
function resultOf(row, { kinds, isChat }, grades) {
  const [link] = row.isRemark
    ? []
    : row.links.toSorted((one, other) => compareGrades(grades.get(one), grades.get(other)));
  const grade = link ? grades.get(link) : undefined;
  const signature = grade?.name ?? "";

  const known = columnsOf(kinds, "id", "email", "name");
  const columns = known.length > 0 ? known : columnsOf(kinds, "group", "other");
  const texts = columns.map((column) => row.cells[column].trim()).filter((text) => !isBlank(text));
  const name = texts.join(" ") || signature;

  // A student's row is a repeat until `countBest` picks it.
  /** @type {Result["status"]} */
  let status = "repeat";
  if (row.isRemark) status = "remark";
  else if (isChat && !name) status = "unclear";
  return { row, grade, link, name, status, submissions: 1, hasOtherName: namesDiffer(name, signature), twins: [] };
}

/**
 * Credits a link without a sender to its signature. The signature also replaces a guessed name, which may be only a
 * greeting, unless the same signature appears under several names, which suggests a copied link.
 * @param {Result[]} results
 */
function useSignatures(results) {
  for (const sameSignature of groupBy(results, ({ grade }) => grade?.name)) {
    const signature = sameSignature[0].grade?.name;
    const mayBeCopy = sameSignature.some(({ name }) => name !== sameSignature[0].name);
    for (const result of sameSignature) {
      const { row, hasOtherName } = result;
      const isWrongGuess = row.isGuess && hasOtherName && !mayBeCopy;
      const [sender, ...otherCells] = row.cells;
      if (signature && (!sender || isWrongGuess)) {
        result.name = signature;
        result.hasOtherName = false;
        result.row = { ...row, cells: [signature, ...otherCells] };
      }
    }
  }
}

/** @param {Result[]} studentResults One student's results. */
function countBest(studentResults) {
  const [best] = studentResults.toSorted((one, other) => compareGrades(one.grade, other.grade));
  best.status = "counted";
  for (const result of studentResults) result.submissions = studentResults.length;
}

/** @type {(students: Result[][], kinds: List["kinds"]) => void} */
function noteDifferingNames(students, kinds) {
  for (const studentResults of students) {
    const names = [...new Set(studentResults.map((result) => bareName(result, kinds)).filter(Boolean))];
    const hasConflict = names.some((one) => names.some((other) => namesDiffer(one, other)));
    if (!hasConflict) continue;
    for (const result of studentResults) result.names = names;
  }
}

/** @type {(students: Result[][], kinds: List["kinds"]) => void} */
function noteNamesakes(students, kinds) {
  for (const sameName of groupAcrossStudents(students, (result) => normalizeName(bareName(result, kinds)))) {
    const isShared = new Set(sameName.map(({ student }) => student)).size > 1;
    for (const { result } of sameName) result.hasNamesake = isShared;
  }
}

/** @param {Result[][]} students */
function noteTwins(students) {
  for (const sameRun of groupAcrossStudents(students, ({ grade }) => grade?.run)) {
    const onePerStudent = groupBy(sameRun, ({ student }) => student).map(([first]) => first);
    for (const { result, student } of sameRun) {
      result.twins = onePerStudent.filter((twin) => twin.student !== student).map((twin) => twin.result);
    }
  }
}

/**
 * Groups all results by a key, each with its student's index. A result without a key is in a group of its own.
 * @param {Result[][]} students Each student's results.
 * @param {(result: Result) => unknown} keyOf
 */
function groupAcrossStudents(students, keyOf) {
  const entries = students.flatMap((studentResults, student) => studentResults.map((result) => ({ result, student })));
  return groupBy(entries, ({ result }) => keyOf(result) || result);
}

/**
 * The name in a row, without IDs and email addresses.
 * @type {(result: Result, kinds: List["kinds"]) => string}
 */
const bareName = ({ row }, kinds) => identityOf(row.cells, kinds, columnsOf(kinds, "name")).name;

/**
 * Sorts the better grade first: by verdict, and then by fewest moves.
 * @param {Grade | undefined} one
 * @param {Grade | undefined} other
 */
const compareGrades = (one, other) =>
  VERDICTS.indexOf(other?.verdict) - VERDICTS.indexOf(one?.verdict) || (one?.moves ?? 0) - (other?.moves ?? 0);

/**
 * @template T
 * @param {T[]} items
 * @param {(item: T) => unknown} keyOf
 * @returns {T[][]}
 */
function groupBy(items, keyOf) {
  const groups = new Map();
  for (const item of items) {
    const key = keyOf(item);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key).push(item);
  }
  return [...groups.values()];
}
