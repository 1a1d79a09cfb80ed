// The headers with which chat and mail programs name a message's sender. Each pattern matches a whole line, and
// captures the sender as `name`. If the message begins on the same line, it is captured as `message`.

import { LINK_MARK } from "./links.js";
import { trimSeparators } from "./names.js";

const { raw } = String;
const wholeLine = (/** @type {string} */ source) => new RegExp(`^${source}$`, "i");

const WEEKDAY = raw`(?:mon|tues?|wed(?:nes)?|thu(?:rs)?|fri|sat(?:ur)?|sun)(?:day)?\b|(?:星期|周)[一二三四五六日天]`;
const DAY = `(?:today|yesterday|今天|昨天|${WEEKDAY})`;
const MONTH = "(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*";
const DATE = raw`(?:(?:\d{1,4}[/.年-])?\d{1,2}[/.月-]\d{1,4}日?|${MONTH} \d{1,2}(?:st|[nr]d|th)?(?:, \d{4})?)`;
const CLOCK = raw`(?:[上下中]午|晚上|早上|凌晨)? ?\d{1,2}:\d\d(?::\d\d)?(?: ?[ap]\.? ?m\b\.?)?`;
const ZONE = raw`(?:[+-]\d{4}|(?:[ECMP][SD]T|CES?T|BST|UTC|GMT)(?:[+-]\d+)?)`;
const TIME = `(?:${DAY},? ?)?(?:${DATE},? ?)?(?:at )?${CLOCK}`;
const NAME = `(?<name>[^:：${LINK_MARK}]+?)`;
const MESSAGE = "[:：](?<message>.*)";
const WHATSAPP_TIME = raw`\[${DATE},? ${CLOCK}\]|\[${CLOCK}, ${DATE}\]|${DATE},? (?:${CLOCK}|\d\d\.\d\d) -`;
/** Zoom names the recipient too. The sender's name is greedy, because "To" is also a surname. */
const ZOOM_NAMES = `(?<name>[^:：${LINK_MARK}]+) to [^:：${LINK_MARK}]+?`;

/** [24/12/2026, 20:15] Ann: Hello */
const WHATSAPP = wholeLine(`(?:${WHATSAPP_TIME}) ${NAME}${MESSAGE}`);
/** Ann, [24.12.2026 20:15] */
const TELEGRAM = wholeLine(raw`${NAME}, \[[^\]]*\d:\d\d[^\]]*\](?:${MESSAGE})?`);
/** Ann — Today at 8:15 PM */
const DISCORD = wholeLine(raw`${NAME} — (?:\S+ ){0,2}${CLOCK}`);
/** Ann [8:15 PM] */
const SLACK = wholeLine(raw`${NAME}(?: ?:[\w+-]+:)?(?: {2}| \[)${TIME}\]?`);
/** Ann 2026/12/24 20:15 */
const WECHAT = wholeLine(`${NAME}[:：]? ${DATE} ${CLOCK}`);
/** 2026-12-24 20:15:03 Ann */
const QQ = wholeLine(raw`\[?${DATE} ${CLOCK}\]? (?!- |[ap]m )${NAME}`);
/** Ann <ann@example.org> */
const GMAIL = wholeLine(raw`(?<name>[^:：<>${LINK_MARK}]+<\S+@\S+>)(?: +${TIME}.*)?`);
/** From: Ann */
const MAIL = wholeLine(`(?:from|发件人) *[:：] *${NAME}(?<message> ${LINK_MARK}.*)?`);
/** Name: Ann, Link: … */
export const FORM = wholeLine(`(?:name|姓名) *[:：] *${NAME}(?:[ ,，]+(?<message>[^ ,，]+[:：].*|${LINK_MARK}.*))?`);
/** by Ann - Thursday, 24 December 2026, 8:15 PM */
const MOODLE = wholeLine(`by ${NAME} - ${DAY}, .*${CLOCK}`);
/** [20:15] <Ann> Hello */
const IRC = wholeLine(raw`\[?${TIME}\]? <${NAME}>(?<message>.*)`);
const ZOOM = [
  // 20:15:03 From Ann to Everyone: Hello
  wholeLine(`${TIME} +From ${ZOOM_NAMES}${MESSAGE}`),
  // 20:15:03 From Ann : Hello
  wholeLine(raw`\d\d:\d\d:\d\d +(?:From )?${NAME}:(?<message> .*)?`),
  // Ann to Everyone 8:15 PM
  wholeLine(raw`(?:From )?${NAME} to (?:Everyone|(?:Me|You) ?\(.*\)):? +${CLOCK}`),
];

/** Lines that only a program writes. */
export const HEADERS = [MAIL, GMAIL, ...ZOOM, MOODLE, IRC, WHATSAPP, TELEGRAM, DISCORD, SLACK, WECHAT, QQ];
/** Headers that can have a comma or a tab, which makes a chat look like a table. */
export const HEADERS_WITH_SEPARATORS = [WHATSAPP, TELEGRAM, IRC, ...ZOOM];
/** Lines that a student could also have typed, such as "done 7:30". */
export const LOOSE_HEADERS = [
  // Google Chat: "Ann, 12 min, Edited"
  wholeLine(raw`${NAME}, (?:${TIME}|\d+ min)(?:, Edited)?`),
  wholeLine(raw`${NAME}[ ,:：(-]+${TIME}\)? *(?:${MESSAGE})?`),
  wholeLine(raw`[[(]?${TIME}(?:[\])] ?| )(?:- )?${NAME}${MESSAGE}`),
  wholeLine(raw`\[${TIME}\] ${NAME}`),
];
/** Headers without a time: "> Ann:" from Telegram on macOS, and "Ann:" from WeChat on a phone. */
export const COLON_HEADERS = [wholeLine(`> ${NAME}:`), wholeLine(`${NAME}:`), wholeLine(`${NAME}：`)];
/** Slack and WeChat can put the time below the name. */
export const ONLY_TIME = wholeLine(raw`(?::[\w+-]+: *)?${TIME}`);
/** Words that come before a time without being a name. */
const NOT_A_NAME = /(^| )(at|by|on|is|around|before|after|until|since|Due|due|[Dd]eadline|Sent|Date)$|截止|时间|日期/;

/** The ways in which a reply names the author of the email that it quotes. */
export const ATTRIBUTIONS = [
  `(?:On |Le |El |在).*?${CLOCK}(?: ${ZONE})?[,， ]+(?<name>.+?)[, ]*(?:wrote|a écrit ?|escribió|写道)[:：]`,
  raw`Am .*\d.* schrieb (?<name>.+?):`,
  raw`On .*\d, (?<name>.+?) wrote:`,
  raw`(?<name>.+?) ?于 ?\d{4}.*写道[:：]`,
].map(wholeLine);

/**
 * Parses a line with the first pattern that finds a name in it.
 * @param {string} text
 * @param {RegExp[]} patterns
 */
export function parseHeader(text, patterns) {
  for (const pattern of patterns) {
    const { name, message = "" } = pattern.exec(text)?.groups ?? {};
    if (name && !NOT_A_NAME.test(name)) return { name: trimSeparators(name), message: message.trim(), pattern };
  }
  return undefined;
}
