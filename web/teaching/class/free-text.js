// Reads pasted text that is not a table, such as a chat or some emails.
//
// Every program lays out its messages differently, so nothing here decides who sent a link. Each link becomes a row,
// and says itself whose it is. The text beside or above it is only a label for the teacher.

import { ADDRESS, hasLink, linksIn } from "./links.js";

const HAS_WORDS = /[\p{L}\p{N}]/u;
/** Quote markers, and the punctuation between a text and its link. */
const OUTER_SEPARATORS = /^[\s>,，:：;；|—-]+|[\s<(,，:：;；|—-]+$/g;
const EMPTY_BRACKETS = /<>|\(\)|\[\]|""/g;

/**
 * @param {string} text
 * @returns {import("./list.js").List}
 */
export function readFreeText(text) {
  const rows = [];
  let textAbove = "";
  for (const line of text.split("\n")) {
    // Markdown and HTML can have a link twice, as its target and as its text.
    const urls = new Map((line.match(ADDRESS) ?? []).filter(hasLink).map((url) => [linksIn(url)[0], url]));
    const words = withoutLinks(line);
    const label = HAS_WORDS.test(words) ? words : textAbove;
    for (const [link, url] of urls) rows.push({ cells: [label, "", url], links: [link] });
    textAbove = urls.size > 0 ? "" : label;
  }
  return { headings: undefined, isFreeText: true, kinds: ["name", "id", "link"], rows, titleRows: 0 };
}

/**
 * Puts the name and the ID with which a row's link is signed in place of its label.
 * @type {(row: import("./list.js").Row, grade?: import("../../element/web.js").Grade) => import("./list.js").Row}
 */
export function withSignature(row, grade) {
  if (!grade?.name && !grade?.id) return row;
  const [label, , url] = row.cells;
  return { ...row, cells: [grade.name, grade.id, url], label };
}

/** @param {string} line */
function withoutLinks(line) {
  const words = line.replace(ADDRESS, (url) => (hasLink(url) ? "" : url));
  return words.replace(EMPTY_BRACKETS, "").replace(/\s+/g, " ").replace(OUTER_SEPARATORS, "");
}
