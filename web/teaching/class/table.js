// Reads a list that comes from a spreadsheet, a CSV file or a Markdown table.
//
// Once the text has been split into cells, each row below the header is one of three things: a submission, which has a
// student's link; a student who has handed in nothing; or a remark, such as a title, a row of units or a total.

import { hasLabel, isHeading, submissionsIn, textsIn } from "./cells.js";
import { classifyColumns, columnsOf, isBlank } from "./columns.js";
import { hasMoves, linksIn } from "./links.js";
import { mayBeName } from "./names.js";
import { splitTable } from "./split.js";

/**
 * @param {string} text
 * @returns {import("./list.js").List | undefined} Undefined if the text is not a table.
 */
export function readTable(text) {
  const split = splitTable(text);
  if (!split) return undefined;
  const { separator, lines, header } = split;

  const width = lines.reduce((widest, cells) => Math.max(widest, cells.length), 0);
  const padded = lines.map((cells) => Array.from({ length: width }, (_, column) => cells[column] ?? ""));
  const headings = header >= 0 ? padded[header] : undefined;

  // Without a header, the table begins at the first line with a separator. A student's work above it is kept too.
  const top = headings ? header + 1 : lines.findIndex((cells) => cells.length > 1);
  const body = padded.filter(
    (cells, nth) => nth >= top || (nth !== header && cells.some(hasMoves) && !hasLabel(cells)),
  );

  const submissions = submissionsIn(body);
  const identifying = columnsOf(classifyColumns(submissions, headings), "id", "email", "name");

  // A column without anybody's moves only repeats the assignment's link, as Blackboard's column of questions does.
  const columns = padded[0].map((_, column) => body.map((cells) => cells[column]));
  const answerColumns = submissionsIn(columns);
  const rows = body.map((cells, nth) => ({
    cells,
    links: [...new Set(answerColumns.flatMap((column) => linksIn(column[nth])))],
    isRemark: String(cells) === String(headings) || !isStudent(cells, submissions, identifying),
  }));

  const studentRows = rows.filter((row) => !row.isRemark).map(({ cells }) => cells);
  const titleRows = lines.length - body.length - (headings ? 1 : 0);
  return { headings, kinds: classifyColumns(studentRows, headings), rows, separator, titleRows };
}

/**
 * A row is a student's if it is a submission, or if it is not a title and has an ID, an email address or a name.
 * @param {string[]} cells
 * @param {string[][]} submissions
 * @param {number[]} identifying The columns in which the submissions have IDs, email addresses and names.
 */
function isStudent(cells, submissions, identifying) {
  if (submissions.includes(cells)) return true;

  const texts = textsIn(cells);
  const isSentence = texts.length === 1 && texts[0].split(" ").length > 2 && !mayBeName(texts[0]);
  if (isSentence || cells.filter(isHeading).length > 1) return false;
  if (hasLabel(cells) && !submissions.some(hasLabel)) return false;
  if (identifying.length === 0) return texts.length > 0;

  // Some identifying cell must resemble the submissions' cells. For example, "Average" does not count in a column where
  // every submission has a number, an email address or a login.
  return identifying.some((column) => {
    const hasOnlyWords = (/** @type {string[]} */ row) => !/[\d@]|^[a-z]+$/.test(row[column]);
    return !isBlank(cells[column]) && (!hasOnlyWords(cells) || submissions.some(hasOnlyWords));
  });
}
