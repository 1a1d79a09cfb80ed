// Reads lines that have no sender. A link then belongs to the name beside or above it:
//
//     1. Ann Lee: <link>
//     Bo Wu
//     <link>
//
// A line's "label" is its first words, which can be a student's name or the assignment's title.

import { kindOfHeading } from "./columns.js";
import { LINK_MARK, hasMoves, linksIn } from "./links.js";
import { isTitle, mayBeName, trimSeparators } from "./names.js";

/** @typedef {import("./lines.js").Line} Line */
/** @typedef {import("./list.js").Row} Row */

/** A number that does not begin a date or a time. */
const BARE_ID = /\b\d{3,}\b(?![:/.-]\d)/g;
/** In WeChat's sign-up chain, one message has instructions, and then a numbered line for each student. */
export const SIGN_UP_CHAIN = /^#(接龙|Group Note)/;
const LIST_NUMBER = /^(?:\d{1,3}[.、)）]|[-*•] )\s*/;
const ENDS_IN_SMALL_NUMBER = / \d\d?$/;
const COLON_OUTSIDE_TIME = /[:：](?!\d\d)/;

/**
 * Returns a row for each link, and for each name without a link.
 * @param {Line[]} lines
 * @returns {Row[]}
 */
export function readPlainList(lines) {
  const entryPattern = lines.some(({ text }) => SIGN_UP_CHAIN.test(text)) ? LIST_NUMBER : /./;
  const entries = lines.filter(({ text, addresses }) => addresses.some(hasMoves) || entryPattern.test(text));
  if (hasNamesBelowLinks(entries)) return readPlainList(entries.toReversed()).toReversed();

  /** @type {Row[]} */
  const rows = [];
  /** @type {string[]} The names since the last link. */
  let namesAbove = [];
  // After "Ann: …", the lines that name nobody are Ann's too.
  let speaker = "";
  for (const line of entries) {
    const label = labelOf(line.text);
    if (line.addresses.length === 0) {
      if (mayBeName(label) && !isTitle(label)) namesAbove.push(label);
      continue;
    }

    const isAssignment = announcesAssignment(line, label, rows.length === 0);
    const hasOwnName = isAssignment || (mayBeName(label) && kindOfHeading(label) !== "link");
    // If this line has its own name, the students above it have handed in nothing.
    if (hasOwnName) rows.push(...namesAbove.map(rowWithoutLink));

    const name = hasOwnName ? appendIds(label, line.text) : inheritName(namesAbove, speaker);
    for (const address of new Set(line.addresses)) {
      rows.push({ ...rowOf(name, address), isGuess: true, isRemark: isAssignment });
    }

    const isSpeaking = !isAssignment && line.text.replace("：", ":").startsWith(`${name}:`);
    if (name !== speaker) speaker = isSpeaking ? name : "";
    namesAbove = [];
  }
  return [...rows, ...namesAbove.map(rowWithoutLink)];
}

/**
 * Whether bare links and other lines alternate, with a link first and a name last.
 * @param {Line[]} lines
 */
function hasNamesBelowLinks(lines) {
  const alternates = lines.every(({ text }, nth) => (nth % 2 === 0 ? text === LINK_MARK : !text.includes(LINK_MARK)));
  return alternates && lines.at(-1)?.addresses.length === 0;
}

/** @type {(line: Line, label: string, isFirstLink: boolean) => boolean} */
function announcesAssignment({ text, addresses }, label, isFirstLink) {
  if (addresses.some(hasMoves)) return false;
  if (isTitle(label)) return true;
  // The first line can also be "Dr. Wu: Here is the homework: …" or "Übung 3: …".
  return isFirstLink && (isTitle(text) || ENDS_IN_SMALL_NUMBER.test(label));
}

/** @type {(namesAbove: string[], speaker: string) => string} */
function inheritName(namesAbove, speaker) {
  // Below several names, a link could be anybody's.
  if (namesAbove.length > 1) return "";
  return namesAbove[0] ?? speaker;
}

/**
 * Adds the student numbers from the rest of a line to its label.
 * @type {(label: string, text: string) => string}
 */
function appendIds(label, text) {
  const numbers = (text.match(BARE_ID) ?? []).filter((number) => !label.includes(number));
  return [label, ...numbers].join(" ");
}

/**
 * The first words before, between or after a line's links, up to a colon and without a list number.
 * @param {string} text
 */
function labelOf(text) {
  const parts = text.replace(LIST_NUMBER, "").replace(/ +/g, " ").split(LINK_MARK);
  const labels = parts.map((part) => trimSeparators(part.split(COLON_OUTSIDE_TIME)[0]));
  return labels.find((label) => /[\p{L}\d]/u.test(label)) ?? "";
}

/** @type {(name: string, address: string) => Row} */
export const rowOf = (name, address) => ({ cells: [name, address], links: linksIn(address) });

/** @param {string} name */
const rowWithoutLink = (name) => rowOf(name, "");
