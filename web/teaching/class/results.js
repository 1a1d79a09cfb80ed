// Combines a list with the grades of its links, counting each student once and finding links that are alike.
//
// Every row gets a `Result`, with the grade of its best link. The results are grouped by student, and each student's
// best one is counted. Finally, notes point out what the teacher should check. A link's "signature" is the name in it.

import { columnsOf, isBlank } from "./columns.js";
import { columnsDespiteName, columnsInsteadOfId } from "./doubts.js";
import { namesDiffer, normalizeName } from "./names.js";
import { groupByStudent, identityOf } from "./students.js";

/** @import { Grade } from "../../element/web.js" */
/** @import { List, Row } from "./list.js" */
/**
 * @typedef {object} Result
 * @property {Row} row
 * @property {Grade | undefined} grade The grade of the row's best link.
 * @property {string} [link] The row's best link.
 * @property {string} name The row's student, or else the name in the link.
 * @property {string} bareName The name in the row, without IDs and email addresses.
 * @property {import("./students.js").Identity} identity
 * @property {number} [student] The same number for all of a student's rows.
 * @property {"counted" | "repeat" | "unclear" | "remark"} status Only a student's best row is counted.
 * @property {number} submissions The number of rows from this student.
 * @property {boolean} hasOtherName Whether the name in the link differs from the row's.
 * @property {Result[]} twins One row for each other student who handed in the same run.
 * @property {string[]} [names] The names in this student's rows, if they differ.
 * @property {boolean} [hasNamesake] Whether another student has the same name.
 * @property {number[]} [joinedDespite] The columns in which this student's rows differ, if only a name joins them.
 * @property {number[]} [separatedBy] The columns that keep this student apart from a namesake, if no ID does.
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
  const rows = list.isChat ? useSignatures(list.rows, grades) : list.rows;
  const results = rows.map((row) => resultOf(row, list, identifying, grades));
  const students = groupByStudent(results.filter(({ status }) => status === "counted"));

  const countsEachPuzzle = !hasHomework && puzzlesIn(results).length > 1;
  for (const [student, own] of students.entries()) {
    const names = [...new Set(own.map(({ bareName }) => bareName).filter(Boolean))];
    const hasConflict = names.some((one) => names.some((other) => namesDiffer(one, other)));
    const joinedDespite = columnsDespiteName(own, list.kinds);
    const bestFirst = own.toSorted((one, other) => compareGrades(one.grade, other.grade));
    for (const attempts of countsEachPuzzle ? groupBy(bestFirst, ({ grade }) => grade?.puzzle) : [bestFirst]) {
      for (const result of attempts) {
        result.student = student;
        result.joinedDespite = joinedDespite;
        result.submissions = attempts.length;
        if (result !== attempts[0]) result.status = "repeat";
        if (hasConflict) result.names = names;
      }
    }
  }
  noteNamesakesAndTwins(students.flat(), list, identifying);
  return results;
}

/**
 * Groups the results that are for a puzzle by its title.
 * @param {Result[]} results
 */
export const puzzlesIn = (results) =>
  groupBy(results, ({ grade }) => grade?.puzzle).filter(([first]) => first.grade?.puzzle);

/**
 * Credits a link without a sender to its signature. The signature also replaces a guessed name, which may be only a
 * greeting, unless the same signature appears under several names, which suggests a copied link.
 * @type {(rows: Row[], grades: Map<string, Grade>) => Row[]}
 */
function useSignatures(rows, grades) {
  const signatures = rows.map((row) => (row.isRemark ? undefined : grades.get(row.links[0])?.name));
  const names = rows.map(({ cells }, nth) => (isBlank(cells[0]) ? signatures[nth] : cells[0]));
  return rows.map((row, nth) => {
    const [name, url] = row.cells;
    const signature = signatures[nth];
    if (!signature) return row;
    const mayBeCopy = () => names.some((other, at) => signatures[at] === signature && other !== name);
    const isWrongGuess = row.isGuess && namesDiffer(name, signature) && !mayBeCopy();
    return !name || isWrongGuess ? { ...row, cells: [signature, url] } : row;
  });
}

/** @type {(row: Row, list: List, identifying: number[], grades: Map<string, Grade>) => Result} */
function resultOf(row, list, identifying, grades) {
  const { kinds, isChat } = list;
  const links = row.isRemark ? [] : row.links;
  const [link] = links.toSorted((one, other) => compareGrades(grades.get(one), grades.get(other)));
  const grade = grades.get(link);
  const signature = grade?.name ?? "";

  const known = columnsOf(kinds, "id", "email", "name");
  const columns = known.length > 0 ? known : columnsOf(kinds, "group", "other");
  const texts = columns.map((column) => row.cells[column].trim()).filter((text) => !isBlank(text));
  const name = texts.join(" ") || signature;
  const bareName = identityOf(row.cells, list, columnsOf(kinds, "name")).name;
  const identity = identityOf(row.cells, list, identifying);
  const hasOtherName = namesDiffer(name, signature);

  const studentStatus = isChat && !name ? "unclear" : "counted";
  const status = row.isRemark ? "remark" : studentStatus;
  return { row, grade, link, name, bareName, identity, status, submissions: 1, hasOtherName, twins: [] };
}

/** @type {(results: Result[], list: List, identifying: number[]) => void} */
function noteNamesakesAndTwins(results, { kinds }, identifying) {
  // A result without a name or a run is in a group of its own.
  for (const sameName of groupBy(results, (result) => normalizeName(result.bareName) || result)) {
    const namesakes = groupBy(sameName, ({ student }) => student);
    if (namesakes.length === 1) continue;
    const separatedBy = columnsInsteadOfId(namesakes, kinds, identifying);
    for (const result of sameName) Object.assign(result, { hasNamesake: true, separatedBy });
  }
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
