// Tells what a table's columns hold, and proposes which of them identify a student. The teacher sees the proposal and can change it.

import { linksIn } from "./links.js";

/**
 * `group` is a class or a team, and `time` also covers the number of an attempt.
 * @typedef {"id" | "name" | "group" | "time" | "link" | "empty" | "other"} Kind
 */

/**
 * The first match decides, so that "Assignment name" and "Team ID" are not taken for a student's.
 * @type {[Kind, RegExp][]}
 */
const HEADINGS = [
  ["name", /submitted by|submitter|提交[者人]|填写[者人]/],
  ["group", /\b(class|section|group|team|school|cohort|slot|birth)|班|小组|组[名号别]|学校|学院|院系|专业|上课|出生/],
  ["time", /\b(time(stamp)?|date|attempt|modified|submitted (at|on)|zeitstempel|datum)\b|时间|時間|日期|次数/],
  ["other", /assignment|homework|exercise|task|course|quiz|project|puzzle|file|submission|作业|课程|任务|题目|文件/],
  ["other", /teacher|instructor|grader|marker|tutor|partner|\bta\b|教师|老师|助教|批[阅改]/],
  ["id", /^id( number)?$|^identifier$|(student|user|login|net|campus|university) ?(id|no|nr|number)\b|\b[su]id\b|\be-?mail|user ?name|login|matri[ck]/],
  ["id", /学号|學號|工号|考号|账号|邮箱|邮件/],
  ["name", /\b(first|last|full|nick|student)?name\b|surname|vorname|nachname|^(student|participant|author|who|nom|prénom|nombre|apellidos?|nome|naam|namn|navn)$/],
  ["name", /姓名|名字|昵称|用户名|氏名|^(学生|姓|名)$/],
  ["link", /\b(link|url)\b|链接/],
];
/** What people and programs write in place of a value. */
const BLANK = /^(|[-–—/]+|0|n\/a|none|null|unknown|anonymous|无|匿名|[(（]空[)）])$/i;
const CLOCK = /\d{1,2}:\d\d(:\d\d)?/g;

/**
 * @param {string[][]} rows The students' rows.
 * @param {string[] | undefined} headings
 * @returns {Kind[]}
 */
export function kindsOf(rows, headings) {
  const columns = (headings ?? rows[0]).map((_, column) => rows.map((cells) => cells[column].trim()).filter((text) => !isBlank(text)));
  const kinds = columns.map((texts, column) => kindOf(texts, headings?.[column] ?? ""));
  // Microsoft Forms numbers its responses under "ID", next to the email address.
  const counter = headings?.findIndex((heading, column) => /^id$/i.test(heading.trim()) && isCounter(columns[column])) ?? -1;
  return counter >= 0 && kinds.some((kind, column) => kind === "id" && column !== counter) ? kinds.with(counter, "other") : kinds;
}

/**
 * The columns in which two rows must agree to be one student's. With too many, a student is listed twice; with too few, two
 * students would share a grade. So a column is left out only if it holds links or times, or if a name and an ID leave no doubt.
 * @param {Kind[]} kinds
 * @param {boolean} hasHeader
 */
export function proposedColumns(kinds, hasHeader) {
  const [hasId, hasName] = [kinds.includes("id"), kinds.includes("name")];
  if (hasId && hasName) return columnsOf(kinds, "id", "name", "group");
  return hasHeader && !hasId && !hasName ? [] : columnsOf(kinds, "id", "name", "group", "other");
}

/**
 * @param {Kind[]} kinds
 * @param {Kind[]} wanted
 */
export const columnsOf = (kinds, ...wanted) => [...kinds.keys()].filter((column) => wanted.includes(kinds[column]));

/**
 * @param {string} heading
 * @returns {Kind}
 */
export function kindOfHeading(heading) {
  const words = heading.trim().toLowerCase().replaceAll("_", " ");
  return HEADINGS.find(([, pattern]) => pattern.test(words))?.[0] ?? "other";
}

/** @param {string} text */
export const isBlank = (text) => BLANK.test(text.trim());

/**
 * Whether a text has both a date and a time of day. A date alone could be a birthday or an ID, and a time alone a section's.
 * @param {string} text
 */
export const isTimestamp = (text) => text.search(CLOCK) >= 0 && /\d/.test(text.replace(CLOCK, ""));

/**
 * A heading counts only if the values fit it.
 * @param {string[]} texts
 * @param {string} heading
 * @returns {Kind}
 */
function kindOf(texts, heading) {
  if (texts.length === 0) return "empty";
  if (texts.some((text) => linksIn(text).length > 0)) return "link";
  const kind = kindOfHeading(heading);
  if (kind === "id") return texts.some((text) => /[\d@]/.test(text)) ? "id" : "name";
  if (kind === "name" || kind === "group") return kind;
  return texts.every((text) => (kind === "time" ? /\d/.test(text) : isTimestamp(text))) ? "time" : "other";
}

/** @param {string[]} texts */
const isCounter = (texts) => texts.every((text, nth) => /^[1-9]\d{0,3}$/.test(text) && (nth === 0 || Number(text) > Number(texts[nth - 1])));
