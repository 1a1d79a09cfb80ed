// Parses the text that a teacher pastes into rows, one for each student or link.

import { readFreeText } from "./free-text.js";
import { joinBrokenLinks } from "./links.js";
import { readTable } from "./table.js";

/**
 * @typedef {object} Row
 * @property {string[]} cells The cells as they were pasted.
 * @property {string[]} links The fragment of each link.
 * @property {string} [label] In free text, the words beside or above a link that is signed.
 * @property {boolean} [isRemark] Whether the row belongs to no student, like a grade book's row of points.
 *
 * @typedef {object} List
 * @property {string[] | undefined} headings The table's own header, if it has one.
 * @property {boolean} [isFreeText] Whether each row is one link, with three cells: a name, an ID and the link.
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
  return readTable(text) ?? readFreeText(text);
}
