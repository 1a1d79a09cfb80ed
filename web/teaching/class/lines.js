// Splits a pasted chat or email into lines of a uniform shape, which the other parsers then read.

import { ADDRESS, LINK_MARK, linksIn } from "./links.js";

/**
 * @typedef {object} Line
 * @property {string} text The line without quote markers, and with `LINK_MARK` in place of each link.
 * @property {number} depth The line's quote level.
 * @property {boolean} isIndented
 * @property {string[]} addresses The URL of each link.
 */

/** Mail programs can wrap "On <date>, Ann wrote:" over two lines. */
const WRAPPED_ATTRIBUTION = /^([> ]*On .*\d.*(?<!wrote: *))\n[> ]*((?!On ).*wrote: *)$/gm;
/** Discord can break "Ann — Today at 8:15 PM" at the dash. */
const WRAPPED_DASH = /(\nOP)?\n — \n?/g;
/** WeChat quotes a message as 「name：message」. */
const WECHAT_QUOTE = /^「[^」]*[:：][^」]*」$/gm;
/** LINE's export puts tabs between the time, the sender and the message. */
const LINE_APP_HEADER = /^(.{0,3}\d:\d\d.{0,3})\t([^\t\n]+)\t/gm;
/** A form can ask for an ID or an email address before the name. */
const FIELD_ABOVE_NAME = /^(.+[:：] *[\w.@+-]+ *)\n((?:name|姓名) *[:：].*)/gim;
const BRACKETED_LINK = new RegExp(`[<("“]${LINK_MARK}[>)"”]`, "g");

/**
 * Splits a text into lines, and rewrites them so that each message begins with a header of one line.
 * @param {string} text
 * @returns {Line[]}
 */
export function parseLines(text) {
  let rewritten = text.replace(WRAPPED_ATTRIBUTION, "$1 $2").replace(WRAPPED_DASH, " — ").replace(WECHAT_QUOTE, ">");
  if (text.startsWith("[LINE]")) rewritten = rewritten.replace(LINE_APP_HEADER, "[$1] <$2> ");
  // The name must begin each message, so if the form puts another field first, swap the two lines.
  const beginsWithField = text.search(FIELD_ABOVE_NAME) < text.search(/^(name|姓名)/im);
  if (beginsWithField) rewritten = rewritten.replace(FIELD_ABOVE_NAME, "$2\n$1");

  return rewritten.split("\n").map(parseLine);
}

/** @type {(rawLine: string) => Line} */
function parseLine(rawLine) {
  const addresses = (rawLine.match(ADDRESS) ?? []).filter((address) => linksIn(address).length > 0);
  const [margin] = /^[>\s]*/.exec(rawLine) ?? [""];
  const words = rawLine
    .slice(margin.length)
    .replace(ADDRESS, (address) => (addresses.includes(address) ? LINK_MARK : ""))
    .replace(BRACKETED_LINK, LINK_MARK)
    .replace(/\s/g, " ")
    // Two spaces are kept, because Slack puts them between the sender and the time.
    .replace(/ {3,}/g, "  ");
  return { text: words.trim(), depth: margin.split(">").length - 1, isIndented: margin !== "", addresses };
}
