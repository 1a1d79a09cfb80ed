// Combines a list with the grades of its links, counting each student once and finding links that are alike.
//
// Every row gets a `Result`, with the grade of its best link. The results are grouped by student, and each student's
// best one is counted. Finally, notes point out what the teacher should check. A link's "signature" is the name in it.

import { columnsOf, isBlank } from "./columns.js";
import { findLookalikes } from "./doubts.js";
import { withSignature } from "./free-text.js";
import { groupBy } from "./group-by.js";
import { isDamaged, namesDiffer } from "./names.js";
import { groupByStudent, identifier, tellingColumns } from "./students.js";

/** @import { Grade } from "../../element/web.js" */
/** @import { List, Row } from "./list.js" */
/**
 * @typedef {object} Result
 * @property {Row} row
 * @property {Grade | undefined} grade The grade of the row's best link.
 * @property {string} [link] The row's best link.
 * @property {string} name The row's student, or else the name in the link.
 * @property {import("./students.js").Identity} identity
 * @property {number} [student] The same number for all of a student's rows.
 * @property {"counted" | "repeat" | "remark"} status Only a student's best row is counted.
 * @property {number} submissions The number of rows from this student.
 * @property {boolean} hasOtherName Whether the name in the link differs from the row's.
 * @property {Result[]} twins One row for each other student who handed in the same run.
 * @property {boolean} isUnsigned Whether only the link could say whose this row is, and it doesn't.
 * @property {boolean} [isJoinedByName] Whether this student has several rows, but no ID or email address.
 * @property {number[]} [separatedBy] If another student has the same name, ID or email address: the columns that differ.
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
  const identify = identifier(list, identifying);
  const results = list.rows.map((row) => resultOf(row, list, identifying, grades, identify));
  const students = groupByStudent(results.filter(({ status }) => status === "counted"));

  const countsEachPuzzle = !hasHomework && puzzlesIn(results).length > 1;
  for (const [student, own] of students.entries()) {
    const isJoinedByName = own.length > 1 && own.some(({ identity }) => identity.ids.length === 0);
    // Work that is graded by hand has no best row, so the last one counts.
    const position = (/** @type {Result} */ result) =>
      (result.grade?.verdict === "ungraded" ? -1 : 1) * results.indexOf(result);
    const bestFirst = own.toSorted(
      (one, other) => compareGrades(one.grade, other.grade) || position(one) - position(other),
    );
    for (const attempts of countsEachPuzzle ? groupBy(bestFirst, ({ grade }) => grade?.puzzle) : [bestFirst]) {
      for (const result of attempts) {
        Object.assign(result, { student, isJoinedByName, submissions: attempts.length });
        if (result !== attempts[0]) result.status = "repeat";
      }
    }
  }

  const studentRows = students.flat();
  for (const [result, columns] of findLookalikes(studentRows, identifying, tellingColumns(list, identifying)))
    result.separatedBy = columns;
  noteTwins(studentRows);
  return results;
}

/**
 * Groups the results that are for a puzzle by its title.
 * @param {Result[]} results
 */
export const puzzlesIn = (results) =>
  groupBy(results, ({ grade }) => grade?.puzzle).filter(([first]) => first.grade?.puzzle);

/**
 * @param {Row} pastedRow
 * @param {List} list
 * @param {number[]} identifying
 * @param {Map<string, Grade>} grades
 * @param {ReturnType<typeof identifier>} identify
 * @returns {Result}
 */
function resultOf(pastedRow, { kinds, isFreeText }, identifying, grades, identify) {
  const links = pastedRow.isRemark ? [] : pastedRow.links;
  const [link] = links.toSorted((one, other) => compareGrades(grades.get(one), grades.get(other)));
  const grade = grades.get(link);
  const signature = grade?.name ?? "";
  const row = isFreeText ? withSignature(pastedRow, grade) : pastedRow;

  const known = columnsOf(kinds, "id", "email", "name");
  const columns = known.length > 0 ? known : columnsOf(kinds, "group", "other");
  const texts = columns.map((column) => row.cells[column].trim()).filter((text) => !isBlank(text));
  const name = texts.join(" ") || signature;
  const namesInRow = columnsOf(kinds, "name").map((column) => row.cells[column]);
  const identity = identify(row.cells, grade);
  return {
    row,
    grade,
    link,
    name,
    identity,
    status: row.isRemark ? "remark" : "counted",
    submissions: 1,
    hasOtherName: !namesInRow.some(isDamaged) && namesDiffer(namesInRow.join(" "), signature),
    isUnsigned: grade !== undefined && identifying.length === 0 && !identity.whole,
    twins: [],
  };
}

/** @param {Result[]} results */
function noteTwins(results) {
  // A result without a run is in a group of its own.
  for (const sameRun of groupBy(results, (result) => result.grade?.run || result)) {
    const onePerStudent = groupBy(sameRun, ({ student }) => student).map(([first]) => first);
    for (const result of sameRun) result.twins = onePerStudent.filter(({ student }) => student !== result.student);
  }
}

/**
 * Sorts the better grade first: by verdict, and then by fewest moves.
 * @param {Grade | undefined} one
 * @param {Grade | undefined} other
 */
const compareGrades = (one, other) =>
  VERDICTS.indexOf(other?.verdict) - VERDICTS.indexOf(one?.verdict) || (one?.moves ?? 0) - (other?.moves ?? 0);
