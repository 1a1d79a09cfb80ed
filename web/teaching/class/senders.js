// Splits a chat log or a series of emails into messages. A message begins at a header, which is a line that names the
// sender, and lasts until the next header.
//
// Some headers can only have been written by a program, and always count. Others, such as "Ann 7:30", look like what a
// student might type ("done 7:30"), so they count only where they fit the rest of the chat.

import {
  ATTRIBUTIONS,
  COLON_HEADERS,
  FORM,
  HEADERS,
  LOOSE_HEADERS,
  ONLY_TIME,
  QUOTED_HEADER,
  headerIn,
} from "./headers.js";
import { LINK_MARK } from "./links.js";
import { isTitle, mayBeName } from "./names.js";

/** @typedef {import("./chat.js").Line} Line */
/**
 * @typedef {object} Message
 * @property {string} sender
 * @property {Line[]} lines
 * @property {RegExp} [header] The pattern that its header matched.
 * @property {boolean} [isQuoted] Whether it is quoted in somebody's reply.
 */

/**
 * @param {Line[]} lines
 * @returns {Message[]} The first has no sender, and holds the lines above the first header.
 */
export function messagesIn(lines) {
  /** @type {Message[]} */
  const messages = [{ sender: "", lines: [] }];
  // The current message at each quote level.
  const open = [messages[0]];
  const begin = (/** @type {Message} */ message, /** @type {number} */ depth) => {
    messages.push(message);
    open.length = depth;
    open.push(message);
  };

  for (const [nth, line] of lines.entries()) {
    const author = headerIn(line.text, ATTRIBUTIONS);
    const header = line.depth === 0 ? headerAt(lines, nth, open[0]) : quotedHeaderAt(lines, nth, open[0]);
    if (author) {
      // An email copied from a browser loses its quote markers, so the next line tells the level.
      const depth = lines.slice(nth + 1).find(({ text }) => text)?.depth ?? 0;
      begin({ sender: author.name, header: author.pattern, lines: [], isQuoted: true }, depth);
    } else if (header) {
      const firstLines = header.message ? [{ ...line, text: header.message }] : [];
      begin({ sender: header.name, header: header.pattern, lines: firstLines }, 0);
    } else if (!ONLY_TIME.test(line.text)) {
      if (!open[line.depth]) begin({ sender: "", lines: [], isQuoted: true }, line.depth);
      open[line.depth].lines.push(line);
    }
  }
  return messages;
}

/**
 * The header on a line, unless the line continues the current message.
 * @param {Line[]} lines
 * @param {number} nth
 * @param {Message} current
 */
function headerAt(lines, nth, current) {
  const { text } = lines[nth];
  if (!text || ONLY_TIME.test(text)) return undefined;
  const isFirst = !current.header;

  const certain = headerIn(text, isFirst || current.header === FORM ? [FORM, ...HEADERS] : HEADERS);
  if (certain) return certain;
  // A message has at least one line.
  if (!isFirst && current.lines.length === 0) return undefined;

  if (isNameAboveTime(lines, nth, current)) return { name: text, message: "", pattern: ONLY_TIME };
  const loose = headerIn(text, [...LOOSE_HEADERS, ...COLON_HEADERS]);
  return loose && fitsChat(loose, lines, nth, current) ? loose : undefined;
}

/**
 * A line such as "> Ann:" is a header if the chat begins with one, and the message below it is not quoted.
 * @param {Line[]} lines
 * @param {number} nth
 * @param {Message} current
 */
function quotedHeaderAt(lines, nth, current) {
  const header = lines[nth + 1]?.depth === 0 ? headerIn(lines[nth].text, [QUOTED_HEADER]) : undefined;
  if (!header || current.header === QUOTED_HEADER) return header;
  return !current.header && mayBeName(header.name) && !isTitle(header.name) ? header : undefined;
}

/**
 * Whether a line is a sender's name, with the message's time on the next line.
 * @param {Line[]} lines
 * @param {number} nth
 * @param {Message} current
 */
function isNameAboveTime(lines, nth, current) {
  const { text } = lines[nth];
  const next = lines[nth + 1];
  if (!next || !ONLY_TIME.test(next.text) || text.includes(LINK_MARK)) return false;
  if (!current.header || !lines[nth - 1]?.text) return true;
  if (!mayBeName(text)) return false;
  if (!isBareTime(next)) return true;

  // Slack puts a bare time between two messages from one sender, so it marks a header only if all times are bare.
  return current.header === ONLY_TIME && lines.filter((line) => ONLY_TIME.test(line.text)).every(isBareTime);
}

/** @param {Line} line */
const isBareTime = ({ text, isIndented }) => /^\d+:\d\d$/.test(text) && !isIndented;

/**
 * Whether a line that a student could have typed is a header, judging by its name and by the previous header.
 * @param {{ name: string, pattern: RegExp }} header
 * @param {Line[]} lines
 * @param {number} nth
 * @param {Message} current
 */
function fitsChat({ name, pattern }, lines, nth, current) {
  const isFirst = !current.header;
  const isAfterGap = !lines[nth - 1]?.text;
  const isLikePrevious = pattern === current.header;
  if (isLikePrevious && isAfterGap) return true;
  if (!mayBeName(name) || isTitle(name)) return false;
  if (LOOSE_HEADERS.includes(pattern)) return isFirst || isLikePrevious || isAfterGap;

  // The line is only a name and a colon.
  if (isFirst) return !isListOfNames(lines);
  // A chat has an empty line either before every header or before none.
  if (isLikePrevious) return lines.every((line) => line.text);
  // After Chinese, a student would have typed "：", so ":" is the program's.
  return isAfterGap && /\p{sc=Han}:$/u.test(lines[nth].text);
}

/**
 * If most names are beside their links, a line that ends in a colon is only a title.
 * @param {Line[]} lines
 */
const isListOfNames = (lines) =>
  lines.filter(({ text }) => text.indexOf(LINK_MARK) > 0).length >
  lines.filter(({ text }) => headerIn(text, COLON_HEADERS)).length;
