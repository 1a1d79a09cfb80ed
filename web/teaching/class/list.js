// Reads what a teacher pastes into one row for each student or link.

import { readChat } from "./chat.js";
import { withLinksJoined } from "./links.js";
import { readTable } from "./table.js";

/**
 * @typedef {object} Row
 * @property {string[]} cells as they were pasted
 * @property {string[]} links the fragment of each link
 * @property {string} student the same for all rows of one student; empty if unknown
 * @property {boolean} [isLaterLink] whether it follows another link under the same header, so that a header may have been missed
 * @property {boolean} [isSenderUnclear] whether the chat leaves open who sent the link
 * @property {boolean} [isGuess] whether the student is only what stands next to the link
 * @property {boolean} [isRemark] whether the row is no student's, like a grade book's row of points
 *
 * @typedef {object} List
 * @property {string[] | undefined} headings the table's own header, if it has one
 * @property {boolean} [isChat] whether each row has two cells: a name and a link
 * @property {Row[]} rows
 */

/**
 * @param {string} pasted
 * @param {import("./links.js").IsWhole} isWhole
 * @param {() => Promise<void>} checkpoint lets the page respond
 * @returns {Promise<List>}
 */
export async function readList(pasted, isWhole, checkpoint = async () => {}) {
  // Chat programs insert invisible characters where a long link may wrap.
  const visible = pasted.replace(/[\u200b\u200e\u200f\u2060\ufeff\u00ad]/g, "").replace(/\r\n?/g, "\n");
  const text = await withLinksJoined(visible, isWhole, checkpoint);
  await checkpoint();
  return readTable(text) ?? { headings: undefined, isChat: true, rows: readChat(text) };
}
