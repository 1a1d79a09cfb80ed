// Formats the results: the totals, and the table that goes back into a spreadsheet.
//
// "Twins" are students who handed in the same run. A "remark" is a row that belongs to no student.

import { isDamaged } from "./names.js";
import { puzzlesIn } from "./results.js";

/** @typedef {import("./results.js").Result} Result */
/** @typedef {import("../../element/words.js").Words} Words */

/** The maximum number of names that a note lists. */
const NAMES_MAX = 3;

/**
 * The totals. If no homework is set and there are several puzzles, a line follows for each puzzle.
 * @param {import("./list.js").List} list
 * @param {Result[]} results
 * @param {boolean} hasHomework
 * @param {Words} words
 */
export function summarize(list, results, hasHomework, words) {
  const counted = results.filter(({ status }) => status === "counted");
  const withVerdict = (/** @type {string} */ verdict) => counted.filter(({ grade }) => grade?.verdict === verdict);

  /** @type {[textName: string, rows: Result[]][]} The kinds of rows that the teacher should know about. */
  const specialCases = [
    ["total_unconfirmed", withVerdict("unconfirmed")],
    ["total_other_puzzle", withVerdict("different")],
    ["total_ungraded", withVerdict("ungraded")],
    ["total_invalid", withVerdict("invalid")],
    ["total_without_link", counted.filter(({ grade }) => !grade)],
    ["total_twins", counted.filter(({ grade, twins }) => twins.length > 0 && !grade?.isObvious)],
    ["total_other_name", counted.filter(({ hasOtherName }) => hasOtherName)],
    ["total_repeats", results.filter(({ status }) => status === "repeat")],
  ];
  const sentences = specialCases.filter(([, rows]) => rows.length > 0).map(([name, rows]) => words(name, rows.length));
  // Doubts about the number of students go right beside that number.
  sentences.unshift(...describeDoubts(list, results, words));

  const skipped = list.titleRows + results.filter(({ status }) => status === "remark").length;
  if (skipped > 0) sentences.push(words("total_remarks", skipped));

  if (puzzlesIn(counted).length === 0 && withVerdict("ungraded").length > 0) {
    return [words("total_students", counted.length), ...sentences].join(" · ");
  }
  const puzzles = hasHomework ? [] : puzzlesIn(counted);
  if (puzzles.length <= 1) return [words("total_solved", ...scoreOf(counted)), ...sentences].join(" · ");
  const total = words("total_of_puzzles", ...scoreOf(counted), puzzles.length);
  const lines = puzzles.map((group) => words("total_of_puzzle", group[0].grade?.puzzle ?? "", ...scoreOf(group)));
  return [[total, ...sentences].join(" · "), ...lines].join("\n");
}

/** @type {(list: import("./list.js").List, results: Result[], words: Words) => string[]} */
function describeDoubts(list, results, words) {
  const countStudents = (/** @type {(result: Result) => unknown} */ test) =>
    new Set(results.filter(test).map(({ student }) => student)).size;
  const separated = countStudents(({ separatedBy }) => separatedBy);
  const columns = nameColumns(list, [...new Set(results.flatMap(({ separatedBy }) => separatedBy ?? []))], words);
  const joined = countStudents(({ isJoinedByName }) => isJoinedByName);
  const unsigned = countStudents(({ isUnsigned }) => isUnsigned);
  return [
    separated > 0 && (columns ? words("total_separated_by", separated, columns) : words("total_separated", separated)),
    joined > 0 && words("total_joined_by_name", joined),
    unsigned > 0 && words("total_unsigned", unsigned),
  ].filter((sentence) => sentence !== false);
}

/** @type {(list: import("./list.js").List, columns: number[], words: Words) => string} */
const nameColumns = (list, columns, words) =>
  columnNames(list, words)
    .filter((_, column) => columns.includes(column))
    .join(" / ");

/** @type {(results: Result[]) => [solved: number, total: number]} */
function scoreOf(results) {
  const solved = results.filter(({ grade }) => grade?.verdict === "solved" || grade?.verdict === "unconfirmed");
  return [solved.length, results.length];
}

/**
 * The pasted columns, followed by the results. Empty result columns are left out, except for the moves.
 * @param {import("./list.js").List} list
 * @param {Result[]} results
 * @param {Words} words
 * @returns {import("./export.js").Table}
 */
export function buildReport(list, results, words) {
  const pasted = list.headings ?? columnNames(list, words);
  /** @type {[string, (result: Result) => string | undefined][]} */
  const columns = [
    ["result", ({ grade, status }) => (status === "remark" ? "" : words(grade?.verdict ?? "no_link"))],
    ["moves", ({ grade }) => grade?.moves?.toString()],
    ["note", (result) => writeNote(result, list, words)],
    // In free text, the name and the ID are the link's already.
    ["name_in_link", ({ grade }) => (list.isFreeText ? "" : grade?.name)],
    ["id_in_link", ({ grade }) => (list.isFreeText ? "" : grade?.id)],
    ["label", ({ row }) => row.label],
    ["answer", ({ grade }) => grade?.answer],
    ["puzzle", ({ grade }) => grade?.puzzle],
    ["counted", ({ status }) => (status === "counted" ? "1" : "0")],
  ];
  const added = columns.filter(([name, cell]) => name === "moves" || results.some(cell));
  return {
    headings: [...pasted, ...added.map(([name]) => words(name))],
    rows: results.map((result) => [...result.row.cells, ...added.map(([, cell]) => cell(result) ?? "")]),
  };
}

/**
 * What to call each pasted column.
 * @param {import("./list.js").List} list
 * @param {Words} words
 */
export const columnNames = ({ headings, isFreeText, kinds }, words) =>
  isFreeText
    ? [words("name"), words("id"), words("link")]
    : kinds.map((_, column) => headings?.[column].trim() || words("column", column + 1));

/**
 * @param {Result} result
 * @param {import("./list.js").List} list
 * @param {Words} words
 */
function writeNote(result, list, words) {
  const { row, grade, name, status, submissions, hasOtherName, twins, isJoinedByName, isUnsigned, separatedBy } =
    result;
  if (status === "remark") return words("remark");
  const twinNames = twins.map((twin) => twin.name || "?");
  const sentences = [
    isUnsigned && words("unsigned"),
    status === "repeat" && words("repeat"),
    status === "counted" &&
      submissions > 1 &&
      words(grade?.verdict === "ungraded" ? "last_of" : "best_of", submissions),
    isJoinedByName && words("joined_by_name"),
    separatedBy &&
      (separatedBy.length > 0 ? words("separated_by", nameColumns(list, separatedBy, words)) : words("separated")),
    !list.isFreeText && isDamaged(name) && words("damaged_name"),
    row.links.length > 1 && words("several_links", row.links.length),
    grade?.reason,
    hasOtherName && words("other_name", grade?.name ?? ""),
    twins.length > 0 && (grade?.isObvious ? words("obvious_twins", twins.length) : words("twins", listOf(twinNames))),
  ];
  // No space follows a Chinese full stop.
  return sentences.filter(Boolean).join(" ").replaceAll("。 ", "。");
}

/** @param {string[]} names */
const listOf = (names) => (names.length > NAMES_MAX ? [...names.slice(0, NAMES_MAX), "…"] : names).join(", ");
