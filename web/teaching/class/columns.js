// Classifies the columns of a table of students' submissions that a teacher has pasted, and proposes which of them
// identify a student. The teacher sees the proposal and can change it.

import { ADDRESS, hasLink } from "./links.js";
import { mayBeName } from "./names.js";

/** @typedef {"id" | "email" | "name" | "group" | "time" | "link" | "empty" | "other"} Kind */

/**
 * Patterns for lowercase headings, in several languages. The first match decides.
 * @type {[Kind, RegExp][]}
 */
const HEADINGS = [
  // A quiz repeats each question's heading above its points.
  ["other", /^(points|punkte|feedback|积分|分数|反馈) [-–] |\[(score|feedback)\]$/],
  // Somebody else's name, ID or address.
  ["other", /teacher|instructor|professor|lecturer|supervisor|advis[eo]r|grader|reviewer|marker|tutor|\bta\b/],
  ["other", /partner|collaborator|teammate|\bparent\b|guardian|教师|老师|导师|助教|队友|批[阅改]/],
  // A yes-or-no question can mention an ID.
  ["other", /^(did|do|have|are) you\b|是否/],
  // Headings that are unmistakably about the student.
  ["email", /\be-?mail|邮箱|邮件/],
  ["id", /(student|user|login|net|campus|university|defined|reg\.?|registration) ?(id|no|nr|number)\b|学号|學號/],
  ["name", /(submitted|handed in) by|submitter|(your|full) name|姓名|提交[者人]|填写[者人]/],
  // A class or a team, a time, or the coursework. These catch "Team ID" and "Assignment name" before the rules below.
  ["group", /\b(class|section|group|team|school|cohort|slot|birth)|班|小组|组[名号别]|学校|学院|院系|专业|上课|出生/],
  ["time", /\b(time|timestamp|date|datum|duration)\b|时间|時間|日期|时长/],
  ["other", /assignment|homework|exercise|task|course|module|\blab\b|quiz|project|puzzle|file/],
  ["other", /submission|respon[sd]|attempt|question|作业|课程|任务|题目|文件|序号|编号/],
  // General words, such as "ID" and "name", which by now can only mean the student's.
  ["id", /^id( number)?$|\b(your|andrew) id\b|sis ?(id|no|nr|number)\b|student ?#|^identifier$/],
  ["id", /\b([su]id|roll)\b|user ?name|login|matri[ck]|工号|考号|账号/],
  ["name", /\b((first|last|full|nick|student)?name|surname|vorname|nachname)\d?\b|名字|昵称|用户名|氏名/],
  ["name", /^(学生|姓|名)$/],
  ["name", /^(student|learner|participant|author|who|nom|prénom|nombre|apellidos?|nome|naam|namn|navn)$/],
  ["link", /\b(link|url)\b|链接/],
];
export const EMAIL = /[^\s<>(),;:@]{1,64}@[\w.-]*\w/;
/** A number that is too long for a score or a duration, or that has leading zeros. */
const isStudentNumber = (/** @type {string} */ text) => /^[a-z]{0,3}(\d{5,}|0\d\d+)$/i.test(text);
/** What people and programs write in place of a value. */
const BLANK = /^(|[-–—/]+|0|n\/a|none|null|unknown|anonymous|无|匿名|[(（]空[)）])$/i;
const CLOCK = /\d{1,2}:\d\d(:\d\d)?/g;

/**
 * Classifies each column: first by its heading, and then, where that says nothing, by its values.
 * @param {string[][]} rows The students' rows.
 * @param {string[] | undefined} headings
 * @returns {Kind[]}
 */
export function classifyColumns(rows, headings) {
  const columns = (headings ?? rows[0]).map((_, column) =>
    rows.map((cells) => cells[column].trim()).filter((text) => !isBlank(text)),
  );
  const kinds = columns.map((values, column) => evidentKind(values, headings?.[column] ?? ""));
  // Microsoft Forms numbers its rows under the heading "ID", and puts their start times in the next column.
  const mayBeRowNumbers = new Set(columns[0]).size === rows.length && !columns[0].some(isStudentNumber);
  if (mayBeRowNumbers && /^id$/i.test(headings?.[0].trim() ?? "") && kinds[1] === "time") kinds[0] = "other";

  return columns.map((values, column) => {
    if (kinds[column]) return kinds[column];
    // Email addresses and IDs are guessed only if no heading announces them.
    if (!kinds.includes("email") && values.every((text) => EMAIL.exec(text)?.[0] === text)) return "email";
    const isMostlyDistinct = new Set(values).size > values.length / 2;
    if (!kinds.includes("id") && isMostlyDistinct && values.every(isStudentNumber)) return "id";
    // Names are guessed only in a table without headings.
    const names = values.filter((text) => mayBeName(text) && /^\p{L}/u.test(text));
    return !headings && names.length > rows.length / 2 ? "name" : "other";
  });
}

/**
 * Checks a column's heading against its nonblank values. Returns undefined if the kind has to be guessed.
 * @type {(values: string[], heading: string) => Kind | undefined}
 */
function evidentKind(values, heading) {
  if (values.length === 0) return "empty";
  const kind = kindOfHeading(heading);

  // One student may have pasted a link in place of a name or an ID.
  const strayLinksMax = kind && ["id", "email", "name", "group"].includes(kind) ? values.length / 2 : 0;
  if (values.filter(hasLink).length > strayLinksMax) return "link";
  if (values.every(isTimestamp)) return "time";
  // The heading promises links or email addresses, but the column has none.
  if (kind === "link" || (kind === "email" && !values.some((text) => EMAIL.test(text)))) return "other";

  // Zoom's "User Name" is a full name, which two students can share. A login has no spaces.
  const fullNames = values.filter((text) => /\p{L} \p{L}/u.test(text));
  if (kind === "id" && /name/i.test(heading) && fullNames.length > values.length / 2) return "name";
  return kind;
}

/**
 * The columns that identify a student by default. Without IDs and email addresses, the group columns are included to
 * tell namesakes apart.
 * @param {Kind[]} kinds
 */
export function proposedColumns(kinds) {
  if (kinds.includes("id") || kinds.includes("email")) return columnsOf(kinds, "id", "email", "name");
  return kinds.includes("name") ? columnsOf(kinds, "name", "group") : [];
}

/**
 * The columns that are exported but not shown, so that the results fit on the screen.
 * @type {(kinds: Kind[], checked: number[]) => number[]}
 */
export function incidentalColumns(kinds, checked) {
  if (checked.length === 0) return [];
  return columnsOf(kinds, "time", "empty", "other").filter((column) => !checked.includes(column));
}

/**
 * The indexes of the columns that have any of the wanted kinds.
 * @type {(kinds: Kind[], ...wanted: Kind[]) => number[]}
 */
export const columnsOf = (kinds, ...wanted) => [...kinds.keys()].filter((column) => wanted.includes(kinds[column]));

/** @param {string} heading */
export function kindOfHeading(heading) {
  const words = heading.trim().toLowerCase().replaceAll("_", " ");
  return HEADINGS.find(([, pattern]) => pattern.test(words))?.[0];
}

/** @type {(text: string) => boolean} Whether a cell is a heading for IDs, email addresses, names or links. */
export const isHeading = (text) =>
  !text.includes("@") && ["id", "email", "name", "link"].includes(kindOfHeading(text.replace(ADDRESS, "")) ?? "");

/** @param {string} text */
export const isBlank = (text) => BLANK.test(text.trim());

/**
 * Whether a text has both a date and a time of day. A date alone could be a birthday or an ID, and a time alone a
 * class's time slot.
 * @param {string} text
 */
export const isTimestamp = (text) => text.search(CLOCK) >= 0 && /\d/.test(text.replace(CLOCK, ""));
