// Classifies the columns of a table of students' submissions that a teacher has pasted, and proposes which of them
// identify a student. The teacher sees the proposal and can change it.

import { ADDRESS, hasLink } from "./links.js";
import { mayBeName } from "./names.js";

/**
 * A "group" is a class or a team. An "incidental" column holds comments, or a form's count of its responses.
 * @typedef {"id" | "email" | "name" | "group" | "time" | "link" | "incidental" | "empty" | "other"} Kind
 */

const GROUP =
  /\b(class|section|group|team|school|cohort|slot|birth)|班|年级|小组|组[名号别]|学校|学院|院系|专业|上课|出生/;
/** A heading of up to four words or seven Chinese characters, and a longer one that asks where the student belongs. */
const ASKS_FOR_GROUP =
  /^(?!.*\p{sc=Han})\S+( \S+){0,3}$|^.{1,7}$|\byour (\w+ ){0,2}\w+\W*$|\byou (in|enrolled|attend|belong)|所在|[你您]的班/u;
const QUESTION_NUMBER = /^\d+ ?[:.、] ?/;
const HINT_IN_BRACKETS = / ?[(（].*[)）]/;

/**
 * Patterns for lowercase headings, in several languages. The first match decides.
 * @type {[Kind, RegExp][]}
 */
const HEADINGS = [
  // A quiz repeats each question's heading above its points.
  ["other", /^(points|punkte|feedback|积分|分数|反馈) [-–] |\[(score|feedback)\]$/],
  ["incidental", /^(\w+ ){0,2}(comment|remark|note|feedback|kommentar|(an|be)merkung)(s|e|en)?\b/],
  ["incidental", /(备注|留言|评论|感想|说明)[:：]?$/],
  // Somebody else's name, ID or address, except in the name of a class.
  ["group", /tutor(ial)? (group|section|class)|^tutorial$/],
  ["other", /teacher|instructor|professor|lecturer|supervisor|advis[eo]r|grader|reviewer|marker|tutor|\bta\b/],
  ["other", /partner|collaborator|teammate|\bparent\b|guardian|教师|老师|导师|助教|队友|批[阅改]/],
  // A question about the homework can mention an ID or the class.
  ["other", /^(did|do|have|are) you\b|^(how|why|explain|describe|what (did|do|does))\b|是否/],
  ["other", /^name (the|an?|one|two)\b|\bname of (the|an?)\b/],
  // Headings that are unmistakably about the student.
  ["email", /\be-?mail|邮箱|邮件/],
  ["id", /(student|user|login|net|campus|university|defined|reg\.?|registration) ?(id|no|nr|number)\b|学号|學號/],
  ["name", /(submitted|handed in) by|submitter|(your|full) name|姓名|提交[者人]|填写[者人]/],
  // A class or a team, a time, or the coursework. These catch "Team ID" and "Assignment name" before the rules below.
  ["group", GROUP],
  ["group", /^(form|year|sec|course|lab|period|homeroom|klasse|kurs|cla(s|ss)e|gr(upp|oup)e|grupo|turma|组|クラス)$/],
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
const isEmail = (/** @type {string} */ text) => EMAIL.exec(text)?.[0] === text;
/** A number that is too long for a score or a duration, or that has leading zeros. */
const isStudentNumber = (/** @type {string} */ text) => /^[a-z]{0,3}(\d{5,}|0\d\d+)$/i.test(text);
/** What people and programs write in place of a value. */
const BLANK = /^(|[-–—/]+|0|n\/a|none|null|unknown|tb[ad]|anonymous|无|暂无|待定|不知道|忘了|匿名|[(（]空[)）])$/i;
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
  // Microsoft Forms numbers its rows under the heading "ID", and puts their start and end times in the next columns.
  const mayBeRowNumbers = new Set(columns[0]).size === rows.length && !columns[0].some(isStudentNumber);
  const hasTwoTimes = kinds[1] === "time" && kinds[2] === "time";
  if (mayBeRowNumbers && hasTwoTimes && /^id$/i.test(headings?.[0].trim() ?? "")) kinds[0] = "incidental";

  return columns.map((values, column) => {
    if (kinds[column]) return kinds[column];
    // Email addresses and IDs are guessed only if no heading announces them.
    const isMostlyDistinct = new Set(values).size > values.length / 2;
    if (!kinds.includes("email") && isMostlyDistinct && values.every(isEmail)) return "email";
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
  // A class can be named after the time at which it meets.
  if (kind !== "group" && values.every(isTimestamp)) return "time";
  // The heading promises links or email addresses, but the column has none.
  if (kind === "link" || (kind === "email" && !values.some((text) => EMAIL.test(text)))) return "other";

  // Zoom's "User Name" is a full name, which two students can share. A login has no spaces.
  const fullNames = values.filter((text) => /\p{L} \p{L}/u.test(text));
  if (kind === "id" && /name/i.test(heading) && fullNames.length > values.length / 2) return "name";
  return kind;
}

/**
 * The columns in which one equal value makes two rows one student's: email addresses, and IDs that a heading announces.
 * A number that only looks like an ID could be a date or a class.
 * @type {(list: import("./list.js").List) => number[]}
 */
export function keyColumns({ kinds, headings }) {
  const isAnnounced = (/** @type {number} */ column) => kindOfHeading(headings?.[column] ?? "") === "id";
  return columnsOf(kinds, "id", "email").filter((column) => kinds[column] === "email" || isAnnounced(column));
}

/**
 * The columns that identify a student by default. Without IDs and email addresses, any column can tell namesakes apart.
 * If no column names the students, their links have to.
 * @param {import("./list.js").List} list
 */
export function proposedColumns(list) {
  const { kinds, headings, rows, isFreeText } = list;
  if (isFreeText || columnsOf(kinds, "id", "email", "name").length === 0) return [];
  if (keyColumns(list).length > 0) return columnsOf(kinds, "id", "email", "name", "group");

  // Without a header, words that repeat in most rows are more likely a greeting than a class's names.
  const students = rows.filter(({ isRemark }) => !isRemark);
  const personal = columnsOf(kinds, "id", "name");
  const distinct = new Set(students.map(({ cells }) => String(personal.map((column) => cells[column])))).size;
  if (!headings && distinct < Math.max(students.length / 2, Math.min(students.length, 2))) return [];
  return columnsOf(kinds, "id", "name", "group", "other");
}

/**
 * The columns that are exported but not shown, so that the results fit on the screen.
 * @type {(kinds: Kind[], checked: number[]) => number[]}
 */
export function hiddenColumns(kinds, checked) {
  if (checked.length === 0) return [];
  return columnsOf(kinds, "time", "incidental", "empty", "other").filter((column) => !checked.includes(column));
}

/**
 * The indexes of the columns that have any of the wanted kinds.
 * @type {(kinds: Kind[], ...wanted: Kind[]) => number[]}
 */
export const columnsOf = (kinds, ...wanted) => [...kinds.keys()].filter((column) => wanted.includes(kinds[column]));

/** @param {string} heading */
function kindOfHeading(heading) {
  const words = heading.trim().toLowerCase().replaceAll("_", " ").replace(QUESTION_NUMBER, "");
  const [kind, pattern] = HEADINGS.find(([, pattern]) => pattern.test(words)) ?? [];
  // "Which section of the paper explains this?" is a question of the homework.
  return pattern === GROUP && !ASKS_FOR_GROUP.test(words.replace(HINT_IN_BRACKETS, "")) ? "other" : kind;
}

/** @type {(text: string) => boolean} Whether a cell is a heading for IDs, email addresses, names or links. */
export const isHeading = (text) =>
  !text.includes("@") && ["id", "email", "name", "link"].includes(kindOfHeading(text.replace(ADDRESS, "")) ?? "");

/** @param {string} text */
export const isCommentHeading = (text) => kindOfHeading(text) === "incidental";

/** @param {string} text */
export const isBlank = (text) => BLANK.test(text.trim());

/**
 * Whether a text has both a date and a time of day. A date alone could be a birthday or an ID, and a time alone a
 * class's time slot.
 * @param {string} text
 */
export const isTimestamp = (text) => text.search(CLOCK) >= 0 && /\d/.test(text.replace(CLOCK, ""));
