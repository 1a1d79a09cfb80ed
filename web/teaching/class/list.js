// Parses the text that a teacher pastes into rows, one for each student or link.

import { readChat } from "./chat.js";
import { isHeading } from "./columns.js";
import { HEADERS_WITH_SEPARATORS, parseHeader } from "./headers.js";
import { joinBrokenLinks } from "./links.js";
import { parseLines, splitMessages } from "./messages.js";
import { readTable } from "./table.js";

/**
 * @typedef {object} Row
 * @property {string[]} cells The cells as they were pasted.
 * @property {string[]} links The fragment of each link.
 * @property {boolean} [isGuess] Whether the student's name was only guessed from the text next to the link.
 * @property {boolean} [isRemark] Whether the row belongs to no student, like a grade book's row of points.
 *
 * @typedef {object} List
 * @property {string[] | undefined} headings The table's own header, if it has one.
 * @property {boolean} [isChat] Whether each row has two cells: a name and a link.
 * @property {import("./columns.js").Kind[]} kinds What each column holds.
 * @property {Row[]} rows
 * @property {string} [separator] What separated the table's cells.
 * @property {number} titleRows How many rows above the table were left out.
 */

/**
 * @param {string} pasted
 * @param {import("./links.js").IsWhole} isWhole
 * @param {() => Promise<void>} checkpoint Yields so that the page stays responsive.
 * @returns {Promise<List>}
 */
export async function readList(pasted, isWhole, checkpoint = async () => {}) {
  // Chat programs insert invisible characters where a long link may wrap.
  const visible = pasted.replace(/[\u200b\u200e\u200f\u202a-\u202e\u2060\ufeff\u00ad]/g, "").replace(/\r\n?/g, "\n");
  const text = await joinBrokenLinks(visible, isWhole, checkpoint);
  await checkpoint();

  const lines = parseLines(text.trim());
  const table = lines.some((line) => parseHeader(line.text, HEADERS_WITH_SEPARATORS)) ? undefined : readTable(text);
  if (table?.headings?.some(isHeading)) return table;

  // A message such as "Sorry, <link>" also looks like a CSV row. The text is a chat if several messages have links
  // and each of those has a sender.
  const messages = splitMessages(lines);
  const withLinks = messages.filter((message) => message.lines.some(({ urls }) => urls.length > 0));
  const isChat = withLinks.length > 1 && withLinks.every(({ sender }) => sender);
  if (table && !isChat) return table;
  return { headings: undefined, isChat: true, kinds: ["name", "link"], rows: readChat(messages), titleRows: 0 };
}
