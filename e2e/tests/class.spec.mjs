// The class list, with lists in the forms that teachers paste. `crates/raft-playground/tests/authoring.rs` tests the
// verdicts.

import { readFile } from "node:fs/promises";

import { test } from "@playwright/test";

import { proposedColumns } from "../../web/teaching/class/columns.js";
import { asFile, asText } from "../../web/teaching/class/export.js";
import { readList } from "../../web/teaching/class/list.js";
import { differ } from "../../web/teaching/class/names.js";
import { resultsOf } from "../../web/teaching/class/results.js";
import { inOrder, startingWith, t } from "../texts.mjs";
import { Playground, expect, isolated } from "./playground.mjs";

const PAGE = "https://example.org/raft/#puzzle=next-in-line&";
const [ONE_MOVE, TWO_MOVES, UNSOLVED] = [
  "v1.2iUxpoiHiFUE7pmBAA",
  "v1.2oMxppCBeKUiEKKDZiw",
  "v1.mjAupoiHiFUICl8QAA",
].map((code) => PAGE + code);
const isWhole = (link) =>
  [ONE_MOVE, TWO_MOVES, UNSOLVED, PAGE.slice(0, -1)].some((known) => known.endsWith(`#${link}`));

/**
 * The results for a text, with the proposed columns. `gradeOf` gets the number of the row and returns the grade of its
 * link.
 */
async function resultsFor(text, gradeOf = () => ({ verdict: "solved" })) {
  const list = await readList(text, isWhole);
  const grades = new Map(list.rows.flatMap(({ links }, nth) => links.map((link) => [link, gradeOf(nth)])));
  return resultsOf(list, proposedColumns(list.kinds), grades, true);
}
const withLinks = (text) => text.replaceAll("@", ONE_MOVE).replaceAll("§", "@").replaceAll("¶", PAGE.slice(0, -1));

/**
 * `@` stands for a link, `¶` for the homework's link and `§` for an at sign. In the expected rows, `-` marks a student
 * without a link, and `?` a link without a sender.
 */
const LISTS = {
  "a sheet with a title and a header": [
    "第三周\n序号\t学号\t姓名\t链接\n1\t2023010001\t王伟\t\n2\t2023010002\t王伟\t@",
    "2023010001 王伟-, 2023010002 王伟",
  ],
  "a sheet without a header": ["Ann\tLee\t\nAnn\tKim\t@\nBo\tWu\t@", "Ann Lee-, Ann Kim, Bo Wu"],
  "a CSV file with quotes": [
    '\ufeffTimestamp,Full name,Your link\r\n"12/24 8:15","Lee, Ann",@\r\n"12/24 8:20","Wu ""Bo""","see\n@"\r\nx,Cy,@',
    'Lee, Ann, Wu "Bo", Cy',
  ],
  "a stray quote": ['"Ann,@\nBo,@', '"Ann, Bo'],
  semicolons: ["Nr;Vorname;URL\n1;Jörg;@\n2;Eva;@", "Jörg, Eva"],
  Markdown: ["| Name | Link |\n|---|---|\n| Ann | @ |\n| Bo | |", "Ann, Bo-"],
  "names beside links": ["Ann Lee @\nBo: @\nCy\n3. 黄伟@\n@ Di", "Ann Lee, Bo, Cy-, 黄伟, Di"],
  "names above links": ["Ann\n@\nBo\nHello professor, here is mine:\n@", "Ann, Bo"],
  WeChat: [
    "李芳 2026/12/24 20:16:40\n老师好\n@\n\n张娜:\n做完了@谢谢\n\n刘敏\n2026年12月24日 20:21\n好啦\n@\n\n陈静 20:22\n[图片]",
    "李芳, 张娜, 刘敏, 陈静-",
  ],
  QQ: ["2026-12-24 20:15:03 王伟(10001)\n交\n@\n\n李芳(10002) 下午8:16:40\n@", "王伟(10001), 李芳(10002)"],
  WhatsApp: [
    "[24/12/2026, 20:15:03] Ann Lee: Good evening\n[24/12/2026, 20:15:09] Ann Lee: @\n24/12/2026, 20:16 - Bo: finally, @",
    "Ann Lee, Bo",
  ],
  "Slack and Discord": ["Ann Lee  8:15 PM\nAttempt two\n@\nBo — Today at 8:20 PM\nHi, @", "Ann Lee, Bo"],
  mail: ["From: Ann Lee\nSent: Thursday 20:15\nSubject: Raft\n\nDear Dr. Wu,\n\n@\n\nFrom: Bo\n@", "Ann Lee, Bo"],
  "two possible senders": ["Ann\nFinally\n@", "?"],
  "only a greeting": ["老师好，这是我的作业\n@\n\nGood afternoon\n@", "?, ?"],
  "a question before a link": ["Ann: when is it due?\nBo: @\nCy: @", "Ann-, Bo, Cy"],
  "a colon in a message": ["王伟:\n老师好\n作业: @", "王伟"],
  "a title with a colon": ["Solutions:\nAnn: @\nBo @", "Solutions-, Ann, Bo"],
  "times in messages": ["Ann 8:15 PM\nfinished at 7:30\n@\nBo\n 8:20 PM\nok\n8:21\n@", "Ann, Bo"],
  Gmail: ["Ann Lee <ann§x.edu>\nThu, Dec 24, 8:15 PM (2 days ago)\nto me\n\n@", "Ann Lee <ann@x.edu>"],
  forms: ["姓名：王伟\n学号：2023010001\n链接：@\n\nName: Ann\nLink: @", "王伟 (2023010001), Ann"],
  "a chat without times": ["Ann: @\nsorry, wrong one\n@\nBo: @", "Ann, Ann, Bo"],
  "bare times below names": ["Ann\n18:02\n@\nBo\n18:03\n@", "Ann, Bo"],
  "a sign-up chain": ["李芳 20:15\n#接龙\n交作业\n\n1. 王伟 @\n2. 李芳 @", "王伟, 李芳"],
  "a quotation in WeChat": ["王伟:\n@\n\n李芳:\n「王伟：@」\n- - - - -\n怎么做的", "王伟, 李芳-"],
  "a quoted link": ["Ann 20:15\n@\nBo 20:16\n> @\nHow?", "Ann, Bo-"],
  "names below links": ["@\nMinh To\n@\nNguyen Van An\n@\nI-Chen Wu", "Minh To, Nguyen Van An, I-Chen Wu"],
  "lowercase names": ["ann @\nbo @\ncy @", "ann, bo, cy"],
  "a class number": ["班级,姓名,链接\n2023011,王伟,@\n2023011,李芳,@", "王伟, 李芳"],
  namesakes: ["No,Name,Link\n1001,王伟,@\n1002,王伟,@", "王伟, 王伟"],
  "words in the cells of links": ["Who\tWork\nAnn\tmy link: @\nBo\there it is @", "Ann, Bo"],
  Moodle: [
    'Identifier,"Full name",Status,"Online text"\n"Participant 7",Ann,Submitted,"<p dir=""ltr""><a href=""@"">@</a><br></p>"\n"Participant 8",Bo,"No submission",',
    "Participant 7 Ann, Participant 8 Bo-",
  ],
  "a forwarded mail": ["---------- Forwarded message ---------\nFrom: Ann Lee\nSubject: Raft\n\n@", "Ann Lee"],
  replies: [
    "On Fri, 18 Dec 2026 at 15:10, Ann Lee <a1§x.edu> wrote:\n@\n\nOn Fri, Dec 18, 2026 at 3:11 PM Bo <b§x.edu>\nwrote:\n> @\n\n在 2026-12-18 15:12:00，王伟 写道：\n> @",
    "Ann Lee <a1@x.edu>, Bo <b@x.edu>, 王伟",
  ],
  "replies from other mail programs": [
    "> On Dec 18, 2026, at 3:10 p.m., Ann Lee wrote:\n>\n> @\n\nOn 18 Dec 2026 at 03:11:02 PM EST, Cy Do wrote:\n@\n\nAm 18.12.2026 um 15:11 schrieb Jörg:\n@\n\nLe 18 déc. 2026 à 15:12, Zoé a écrit :\n@",
    "Ann Lee, Cy Do, Jörg, Zoé",
  ],
  "an unmarked quotation of the assignment": [
    `From: Ann\n@\nOn 12/18/26 15:10, Dr. Wu wrote:\n${PAGE.slice(0, -1)}`,
    "Ann",
  ],
  "names like totals": [
    "First name,Last name,Link\nMax,Müller,\nSum,Wong,\nAnn,Lee,@",
    "Max Müller-, Sum Wong-, Ann Lee",
  ],
  "a reply below the assignment": [`From: Ann\nOn 12/18/26 15:10, Dr. Wu wrote:\n> ${PAGE.slice(0, -1)}\n\n@`, "Ann"],
  "markup as a name": ['<b>x</b> @\n"Bo" <@>', '<b>x</b>, "Bo"'],
  "a grade book": ['Student,ID,Link\n    Points Possible,,10\n"Lee, Ann",1001,@', "Lee, Ann 1001"],
  "a title with the homework": ["Week 3: ¶\nName;Link\nAnn;@\nBo;@", "Ann, Bo"],
  "a title with an open-ended task": ["Task:,@\nName,Link\nAnn,@\nBo,@", "Ann, Bo"],
  "more titles than students": [
    "Distributed Systems\nSpring\nCourse name:,Raft\nTeacher,Dr. Wu\n\nName,Link\nAnn,@\nExported by Dr. Wu",
    "Ann",
  ],
  "a title without a header": ["Homework 3,¶\nAnn,@\nBo,\nCy,¶\nTotal: 3,", "Ann, Bo-, Cy"],
  "a title and a footer without separators": ["Distributed Systems\nAnn\t@\nBo\t@\nEnd of report", "Ann, Bo"],
  "a title in two cells": ["CS 425,Spring 2026\nAnn,@\nSection B,\nBo,@", "Ann, Bo"],
  "a title above IDs": ["Distributed Systems,,\n017,Ann,@\n023,Bo,@", "017 Ann, 023 Bo"],
  "a title above names": ["Homework 3: ¶\n第三次作业\nAnn\n@\nBo @\nTotal: 2", "Ann, Bo"],
  "two header rows and totals": [
    "分布式系统,,,\n学号,姓名,第三周,\n,,链接,得分\n2023001,王伟,@,\n2023002,李芳,,\n共2人,,,\n导出时间：,2026-12-24,,",
    "2023001 王伟, 2023002 李芳-",
  ],
  "a student without a link beside an assignment": [
    "Assignment name,Submitted by,Link\nHomework 3,Ann,\nHomework 3,Bo,@",
    "Ann-, Bo",
  ],
  "commas between semicolons": ["Lee, Ann;8,5;@\nWu, Bo;7,5;@", "Lee, Ann, Wu, Bo"],
  "tabs that keep IDs as text": ["学号,姓名,链接\n2023001\t,王伟,@\n2023002\t,李芳,@", "2023001 王伟, 2023002 李芳"],
  "IDs before and after names": [
    "学号：01\n姓名：王伟\n@\n学号：02\n姓名：王伟\n@\n\n姓名：李芳\n@\n学号：03",
    "王伟 (01), 王伟 (02), 李芳 (03)",
  ],
  "IDs in messages": ["王伟 20:15\n2023001 @\n王伟 20:16\n我是2023002\n@", "王伟 (2023001), 王伟 (2023002)"],
  "IDs after links": ["Wei Wang @ 017\nWei Wang: 023 @", "Wei Wang 017, Wei Wang 023"],
  "a numbered title with the homework": ["Übung 3: ¶\nAnn: @\nBo: @", "Ann, Bo"],
  "a first student who sends the homework back": ["Ann: ¶\nBo: @", "Ann, Bo"],
  "a course as a title": ["Distributed Systems,\nAnn,@\nBo,@", "Ann, Bo"],
  "a title like a name": ["Raft Puzzle Results\nAnn @\nBo @", "Ann, Bo"],
  "a title that cannot be told from a name": ["Verteilte Systeme,\nAnn,@", "Verteilte Systeme-, Ann"],
  "a header aligned with spaces": ["Student ID  Name  Link\n017  Ann  @\n023  Bo  @", "017 Ann, 023 Bo"],
  "a total in place of a link": ["Name,Link\nAnn,@\nBo,\nSumme,1", "Ann, Bo-"],
  "a total without an ID": [
    "Name;Matrikelnummer;Punkte;Abgabe\nAnn;17;4,5;@\nCy;;;\nBo;23;;\nGesamt;;4,5;",
    "Ann 17, Cy-, Bo 23-",
  ],
  "no address without a link": ["Name,Email,Link\nAnn,a1§x.edu,@\nBo,,", "Ann a1@x.edu, Bo-"],
  "unusual names without links": [
    "Name,Link\nJohn Smith 2,\nAnn,@\nMaria de los santos,\nAnna maria Ek,\nPer ek,",
    "John Smith 2-, Ann, Maria de los santos-, Anna maria Ek-, Per ek-",
  ],
  "unusual names in a plain list": [
    "Ann @\nMaria de los santos\nAnna maria Ek @",
    "Ann, Maria de los santos-, Anna maria Ek",
  ],
  "fields before names": [
    "Matrikelnummer: 17\nName: Ann\nLink: @\n\nMatrikelnummer: 23\nName: Ann\nLink: @",
    "Ann (17), Ann (23)",
  ],
  "a row of units": ["Name,Duration,Link\n(text),(min),(url)\nAnn,3,@", "Ann"],
  "units and dashes": ["Name,Student ID,Duration,Link\n,-,min,\nAnn,17,3,@", "Ann 17"],
  "a row of types": ["Name,Student ID,Link\nResponse,Response,Response\nAnn,17,@", "Ann 17"],
  "an excuse in the first row": ["Name,Student ID,Link\nBo,23,too hard\nAnn,17,@", "Bo 23-, Ann 17"],
  "a teacher in a chat without times": ["Dr. Wu: Homework: ¶\nAnn: @", "Ann"],
  "a direct message in Zoom": [
    "20:15:03 From Minh To to Everyone:\n\t@\n20:16:03 From Minh To to Dr. Wu(Direct Message):\n\t@",
    "Minh To, Minh To",
  ],
  "a message like Zoom’s header": ["Ann [8:15 PM]\nsent to you 7:30\n@", "Ann"],
  "a table like Zoom’s chat": ["Duration\tName\tTime\tLink\n00:15:03\tAnn\t20:15\t@", "Ann"],
  "a quotation above names": ["> Send your links here:\nAnn @\nBo @", "Ann, Bo"],
  "names like headings": ["Ann\tLee\t\nCurly\tLinker\t\nBo\tWu\t@", "Ann Lee-, Curly Linker-, Bo Wu"],
};

test("each link goes to its student", async () => {
  for (const [form, [text, expected]] of Object.entries(LISTS)) {
    const results = (await resultsFor(withLinks(text))).filter(({ status }) => status !== "remark");
    const found = results.map(({ name, grade, status }) => (status === "unclear" ? "?" : name + (grade ? "" : "-")));
    expect.soft(found.join(", "), form).toBe(expected);
  }
});

/** Each list, with the number of rows of each student. */
const STUDENTS = {
  "short IDs": ["Student ID,Name,Link\n017,Wei Wang,@\n023,Wei Wang,@", [1, 1]],
  "IDs under an unknown heading": ["Roll,Name,Link\n1,Wei Wang,@\n2,Wei Wang,@", [1, 1]],
  "IDs after the link": ["Wei Wang\t@\t017\nWei Wang\t@\t023\nWei Wang\t@\t017", [2, 1]],
  "a link in place of an ID": ["Name,Student ID,Link\nWei Wang,1,@\nWei Wang,2,@\nBo,@,", [1, 1, 1]],
  "IDs that a spreadsheet has rounded": ["学号,姓名,链接\n2.02301E+11,王伟,@\n2.02301E+11,王伟,@", [1, 1]],
  "missing IDs": ["学号,姓名,链接\n,王伟,@\n,王伟,@\n2023001,李芳,@\n,李芳,@", [2, 2]],
  "a missing ID among namesakes": ["学号,姓名,链接\n01,王伟,@\n,王伟,@\n02,王伟,@", [1, 1, 1]],
  "classes without IDs": ["班级,姓名,链接\n1班,王伟,@\n2班,王伟,@", [1, 1]],
  "points for the ID": ["Student ID,Points - Student ID,Link\n17,1,@\n23,1,@", [1, 1]],
  "a mistyped ID": ["SID,Email,Name,Link\n17,a§x.edu,Ann,@\n71,a§x.edu,Ann,@", [2]],
  "a friend’s account": ["SID,Email,Name,Link\n17,a§x.edu,Ann,@\n23,a§x.edu,Bo,@\n23,b§x.edu,Bo,@", [1, 2]],
  "a shared account, first without an ID": [
    "SID,Email,Name,Link\n,a§x.edu,Ann,@\n17,a§x.edu,Ann,@\n23,a§x.edu,Bo,@",
    [2, 1],
  ],
  "a collaborator’s address": ["Email,Collaborator email,Link\na§x.edu,b§x.edu,@\nb§x.edu,a§x.edu,@", [1, 1]],
  "a second address under an unknown heading": ["Email,Seen by,Link\na§x.edu,wu§x.edu,@\nb§x.edu,wu§x.edu,@", [1, 1]],
  "a question about the ID": ["Name,Did you add your student ID?,Link\nAnn,Yes,@\nBo,Yes,@", [1, 1]],
  "a question for the ID": ["Name,What is your ID?,Link\nAnn,17,@\nAnn,23,@", [1, 1]],
  "namesakes in a Zoom poll": ["User Name,User Email,Link\nAnn Lee,a§x.edu,@\nAnn Lee,b§x.edu,@", [1, 1]],
  "namesakes with addresses": ["School email,Name,Link\na§x.edu,Ann,@\nb§x.edu,Ann,@", [1, 1]],
  "cells that run together": ["1,12,@\n11,2,@\nXi An,1,@\nXian,1,@", [1, 1, 1, 1]],
  "an assignment’s name": ["Assignment name,Submitted by,Link\nHW3,Ann,@\nHW3,Bo,@\nHW3,Cy,@\nHW3,bo ,@", [1, 2, 1]],
  "missing names": ["Assignment name,Submitted by,Link\nHW3,,@\nHW3,,@\nHW3,Cy,@", [1, 1, 1]],
  "a teacher’s address": ["Teacher email,Kto,Link\nwu§x.edu,Ann,@\nwu§x.edu,Bo,@", [1, 1]],
  "no column for students": ["Timestamp,Section,Link\n12/24 8:15,A,@\n12/24 8:16,A,@", [1, 1]],
  "forms with addresses": [
    ["a", "b", "a"].map((user) => `Name: Ann\nEmail: ${user}§x.edu\nLink: @`).join("\n\n"),
    [2, 1],
  ],
  "forms on one line": ["Name: Ann, Email: a§x.edu, Link: @\nName: Ann, Email: b§x.edu, Link: @", [1, 1]],
  "an anonymous form": ["ID,Email,Name,Link\n1,anonymous,,@\n2,anonymous,,@", [1, 1]],
  Gradescope: [
    "Name,SID,Email,Submission ID,Submission Time,Link\nAnn,17,a§x.edu,901,2026-12-24 08:15,@\nAnn,17,a§x.edu,902,2026-12-24 09:15,@",
    [2],
  ],
  Blackboard: [
    "Last Name\tFirst Name\tUsername\tAttempt\tLink\nWang\tWei\twwang\t1\t@\nWang\tWei\tweiw\t1\t@\nWang\tWei\twwang\t2\t@",
    [2, 1],
  ],
  问卷星: [
    "序号,提交答卷时间,所用时间,来自IP,1、您的姓名：,2、学号,3、作业链接\n1,2026/12/24 8:15:00,35秒,a,王伟,01,@\n2,2026/12/24 8:16:00,9秒,b,王　伟,01,@\n3,2026/12/24 8:17:00,9秒,b,王伟,02,@",
    [2, 1],
  ],
  "times without a header": ["12/24 8:15,Ann,@\n12/24 8:16,Ann,@\n12/24 8:17,Bo,@", [2, 1]],
  "a new nickname in QQ": ["2026-12-24 20:15:03 小王(10001)\n@\n\n2026-12-24 20:16:03 王伟(10001)\n@", [2]],
  "damaged names": ["李芳 @\n李芳 @\n李? @\n李? @\n李\ufffd @\n李\ufffd @", [2, 1, 1, 1, 1]],
};

test("the ID decides who a student is, or else the email, or else the name", async () => {
  for (const [form, [text, expected]] of Object.entries(STUDENTS)) {
    const counted = (await resultsFor(withLinks(text))).filter(({ status }) => status === "counted");
    expect.soft(counted.map(({ submissions }) => submissions).sort(), form).toEqual(expected.toSorted());
  }
});

isolated("the teacher sees and changes the columns that identify a student", async ({ page }) => {
  const { host } = await Playground.open(page, "index.html#class");
  const dialog = host.getByRole("dialog");
  const text = `Week 3\nStudent ID;Name;Link\n017;Wei Wang;${UNSOLVED}\n023;Wei Wang;${ONE_MOVE}`;
  await dialog.getByLabel(t("class.list")).fill(text);
  await expect(dialog).toContainText(
    inOrder(t("class.total_solved", 1, 2), t("class.total_namesakes", 2), t("class.total_remarks", 1)),
  );
  await expect(dialog.locator("tbody tr").first()).toContainText(t("class.namesake"));
  await dialog.getByRole("checkbox", { name: "Student ID" }).uncheck();
  await expect(dialog).toContainText(t("class.total_solved", 1, 1));

  await dialog.getByLabel(t("class.list")).fill(`${text}\n031;"x;=2+2";${UNSOLVED}`);
  await expect(dialog, "an edit keeps the choice").toContainText(t("class.total_solved", 1, 2));
  await dialog.getByRole("checkbox", { name: "Name" }).uncheck();
  await expect(dialog).toContainText(inOrder(t("class.none_identifying"), t("class.total_solved", 1, 3)));
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    dialog.getByRole("button", { name: t("class.save") }).click(),
  ]);
  const lines = (await readFile(await file.path(), "utf8")).split("\r\n");
  expect(lines[0]).toMatch(startingWith("\ufeffStudent ID;Name;Link;"));
  expect(lines[3]).toMatch(startingWith(`031;"x;'=2+2";`));
});

isolated("different names under one ID are pointed out, and another column separates them", async ({ page }) => {
  const { host } = await Playground.open(page, "index.html#class");
  const dialog = host.getByRole("dialog");
  await dialog.getByLabel(t("class.list")).fill(`Class,Student ID,Name,Link\nA,5,Ann,${UNSOLVED}\nB,5,Bo,${ONE_MOVE}`);
  await expect(dialog).toContainText(inOrder(t("class.total_solved", 1, 1), t("class.total_several_names", 1)));
  await expect(dialog.locator("tbody tr").first()).toContainText(t("class.several_names", "Ann / Bo"));
  await dialog.getByRole("checkbox", { name: "Class" }).check();
  await expect(dialog).toContainText(t("class.total_solved", 1, 2));
});

/** Each student's verdict, where only `ONE_MOVE` is a solution. */
async function verdictsFor(text) {
  const { rows } = await readList(text, isWhole);
  const gradeOf = (nth) => ({ verdict: ONE_MOVE.endsWith(rows[nth].links[0]) ? "solved" : "unsolved" });
  const counted = (await resultsFor(text, gradeOf)).filter(({ status }) => status === "counted");
  return counted.map(({ grade }) => grade?.verdict ?? "no link");
}

/** Each system's header, and how it writes a row. */
const EXPORTS = {
  Moodle: [
    "Full name,ID number,Email address,Duration,Response 1",
    ({ name, id, nth, link }) => `${name},${nth % 2 ? id : ""},s${id}@x.edu,${nth} mins,${link || "-"}`,
  ],
  Canvas: [
    "name,id,sis_id,section,section_id,submitted,attempt,4711: Paste your link,1.0,n correct,score",
    ({ name, id, time, nth, link }) => `${name},${id % 100},U${id},CS 1,88123,${time} UTC,${nth},${link},0.0,0,0.0`,
  ],
  Blackboard: [
    "Username,Full Name,Question ID 1,Question 1,Answer 1,Possible Points 1",
    ({ name, id, link }) => `${"abcd"[id % 10]}lee,${name},Question ID 1,Your link?,${link || "<Unanswered>"},10`,
  ],
  "Google Forms": [
    "Timestamp,Username,Your name,Your link,How hard was it?",
    ({ name, id, time, nth, link }) => `${time},${nth % 2 ? "s" : "S"}${id}@x.edu,${name},${link},${nth}`,
  ],
  "Microsoft Forms": [
    "ID,Start time,Completion time,Email,Name,Last modified time,Your link",
    ({ name, id, time, nth, link }) => `${nth + 3},${time},${time},s${id}@x.edu,${name},,${link}`,
  ],
  "Microsoft Forms without sign-in": [
    "Id,Start time,Completion time,Email,Name,Name1,Your link",
    ({ name, id, time, nth, link }) => `${2 * nth},${time},${time},anonymous,,${name} ${"ABCD"[id % 10]},${link}`,
  ],
  腾讯问卷: [
    "编号,开始答题时间,答题时长,1.你的姓名,2.你的学号,3.作业链接,地理位置市,IP",
    ({ name, id, time, nth, link }) => `${nth},${time},${100 * nth},${name},${id}\t,${link},武汉市,192.0.2.${nth}`,
  ],
  学习通: [
    "第三次作业,,,,,,\n学号/工号,学生姓名,班级,提交时间,状态,批阅教师,答案",
    ({ name, id, time, nth, link }) => `${id},${name},${nth % 2 ? "1" : "一"}班,${time},待批阅,吴老师,${link}`,
  ],
};

test("an export counts a second attempt once, and namesakes separately", async () => {
  const submissions = [
    { name: "Ann Lee", id: 2023001, link: UNSOLVED },
    { name: "Ann Lee", id: 2023001, link: ONE_MOVE },
    { name: "Ann Lee", id: 2023002, link: UNSOLVED },
    { name: "Bo Wu", id: 2023003, link: "" },
  ];
  for (const [system, [header, write]] of Object.entries(EXPORTS)) {
    const rows = submissions.map((row, index) => write({ ...row, nth: index + 1, time: `2026-12-24 20:1${index}` }));
    expect.soft(await verdictsFor([header, ...rows].join("\n")), system).toEqual(["solved", "unsolved", "no link"]);
  }
});

/** How each program writes a message. */
const CHATS = {
  Telegram: "NAME, [24.12.2026 20:15]\nTEXT\n",
  "Telegram on macOS": "> NAME:\nTEXT\n",
  Zoom: "2026-12-24 20:15:03 From NAME to Everyone:\n\tTEXT",
  "Zoom’s recording": "00:15:03\tNAME:\tTEXT",
  "Zoom’s window": "NAME to Everyone 8:15 PM\nTEXT",
  "a Moodle forum": "by NAME - Thursday, 24 December 2026, 8:15 PM\nTEXT",
  IRC: "[20:15] <NAME> TEXT",
  "WhatsApp with a dot in the time": "24/12/26 20.15 - NAME: TEXT",
  "WhatsApp on Android": "12/24/26, 8:15\u202fPM - NAME: TEXT",
  "WhatsApp on iOS": "[24.12.26, 20:15:03] ~\u202fNAME: TEXT",
  "WhatsApp in a browser": "[20:15, 24/12/2026] NAME: TEXT",
  WeChat: "NAME 2026/12/24 20:15\nTEXT\n",
  "WeChat with the time below": "NAME\n2026年12月24日 20:15\nTEXT\n",
  "WeChat without times": "NAME:\nTEXT\n",
  QQ: "NAME: 12-24 20:15:03\nTEXT\n",
  "QQ’s export": "2026-12-24 20:15:03 NAME\nTEXT\n",
  Slack: "NAME  [8:15 PM]\nTEXT",
  "Slack with the time below": "NAME\n  8:15 PM\nTEXT\n8:16\nthanks\n8:17\nbye",
  Teams: "[8:15 PM] NAME\nTEXT",
  Discord: "NAME — Yesterday at 8:15 PM\nTEXT",
  "Discord in three lines": "NAME\n — \n24/12/2026 20:15\nTEXT",
  mail: "From: NAME\nDate: 24.12.2026 20:15\n\nTEXT\n",
};
const CORRECTIONS = [
  "sorry, wrong one\n",
  "oops, try this:\n",
  "Correction: ",
  "发错了\n用这个：\n",
  "Hi\ndone 7:30\n",
  "1. fixed ",
  "Hello\n\nName: Annie\n",
  "发错了\n\n用这个：\n",
];

test("in a chat, a link belongs to its sender, whatever the message says", async () => {
  for (const [program, format] of Object.entries(CHATS)) {
    for (const correction of CORRECTIONS) {
      const messages = [
        ["Dr. Wu", `Send me your link\n${withLinks("¶")}`],
        ["Ann Lee", UNSOLVED],
        ["bo_99 🌱", `${UNSOLVED} thanks!`],
        ["Ann Lee", correction + ONE_MOVE],
        ["王伟", "Is it due today?"],
        ["Dr. Wu", "Yes"],
      ];
      const chat = messages.map(([name, text]) => format.replace("NAME", name).replace("TEXT", text)).join("\n");
      expect.soft(await verdictsFor(chat), `${program}: ${correction}`).toEqual(["unsolved", "solved", "no link"]);
    }
  }
});

test("the name in a link wins over a guess, unless the link may be a copy", async () => {
  const results = await resultsFor(`Hi Professor\n${UNSOLVED}\nAnn\n${ONE_MOVE}\nBo\n${ONE_MOVE}`, (nth) => ({
    verdict: "solved",
    name: nth ? "Ann" : "Cy",
  }));
  expect(results.map(({ name, hasOtherName }) => [name, hasOtherName])).toEqual([
    ["Cy", false],
    ["Ann", false],
    ["Bo", true],
  ]);
});

test("a link is rejoined wherever it breaks, and the next name is left alone", async () => {
  for (let at = "https://".length; at < ONE_MOVE.length; at++) {
    for (const gap of ["\n", "\r\n> "]) {
      const { rows } = await readList(
        `Ann ${ONE_MOVE.slice(0, at)}${gap}${ONE_MOVE.slice(at)}\nBo\n${TWO_MOVES}`,
        isWhole,
      );
      expect(
        rows.map(({ cells }) => cells),
        `at ${at}`,
      ).toEqual([
        ["Ann", ONE_MOVE],
        ["Bo", TWO_MOVES],
      ]);
    }
  }
});

test("names agree in any order, and guessed ones never merge two students", async () => {
  for (const [one, other] of [
    ["Lee, A.", "ann lee"],
    ["José <j@x.edu>", "Jose Díaz"],
    ["2023001 王伟", "王 伟"],
    ["s1234567", "Ann"],
  ]) {
    expect.soft(differ(one, other), one).toBe(false);
  }
  expect([differ("Ann Lee", "Ann Kim"), differ("王伟", "王伟杰")]).toEqual([true, true]);

  for (const greeting of ["早上好 ", ""]) {
    const text = [ONE_MOVE, TWO_MOVES, ONE_MOVE, TWO_MOVES].map((link) => greeting + link).join("\n");
    const results = await resultsFor(text, (nth) => ({ verdict: "solved", name: nth % 2 ? "Bo" : "Ann" }));
    expect(
      results.filter(({ status }) => status === "counted"),
      greeting,
    ).toHaveLength(2);
  }
});

isolated("a file that is not UTF-8 keeps its names, and its encoding can be corrected @firefox", async ({ page }) => {
  const { host } = await Playground.open(page, "index.html");
  const dialog = host.getByRole("dialog");
  const drop = (...names) =>
    page.evaluate(
      (text) => {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([Uint8Array.from(text, (byte) => byte.charCodeAt(0))], "class.csv"));
        dispatchEvent(new DragEvent("drop", { dataTransfer }));
      },
      names.map((name) => `${name},${ONE_MOVE}\r\n`).join(""),
    );
  await drop("\xc0\xee\xb7\xbc", "\xc0\xee\xab\x68");
  await expect(dialog.locator("tbody tr")).toContainText([
    inOrder("李芳", t("class.solved"), t("class.obvious_twins", 1)),
    inOrder("李玥", t("class.solved")),
  ]);
  await drop("J\xf6rg M\xfcller", "Ren\xe8");
  await expect(dialog.locator("tbody tr")).toContainText(["Jörg Müller", "Renè"]);
  await dialog.getByLabel(t("class.guessed_encoding")).selectOption("windows-1250");
  await expect(dialog.locator("tbody tr")).toContainText(["Jörg Müller", "Renč"]);
});

test("formulas stay text, whichever separator a spreadsheet splits on", () => {
  const table = {
    headings: ["=h", "b"],
    rows: [
      ["+1", "-2"],
      ["@a", " =1\n+1"],
      ["王伟", "a=1"],
      ["x;=2+2", 'x,"=1'],
      ["x\t@a", "x\r -1"],
    ],
  };
  expect(asText({ ...table, rows: table.rows.slice(0, 3) }, "\t")).toBe(
    `'=h\tb\r\n'+1\t'-2\r\n'@a\t"' =1\n'+1"\r\n王伟\ta=1`,
  );
  for (const separator of ",;\t") {
    const { text } = asFile(table, separator);
    expect(text.startsWith(`\ufeff'=h${separator}b\r\n`)).toBe(true);
    expect(text.split(/[,;\t\r\n]/).filter((cell) => /^[\s"]*[=+@-]/.test(cell))).toEqual([]);
  }
});

isolated("a student counts once, with the best link, and 1,000 rows are shown in portions", async ({ page }) => {
  const { host } = await Playground.open(page, "index.html#class");
  const dialog = host.getByRole("dialog");
  const repeats = [UNSOLVED, TWO_MOVES, ONE_MOVE].map((link) => `7000000,<b>Ann</b>,${link}`);
  const others = Array.from({ length: 997 }, (_, nth) => `${7_000_001 + nth},Bo,${nth % 2 ? UNSOLVED : ONE_MOVE}`);
  // `fill` would insert the lines one by one, unlike a paste.
  await dialog.getByLabel(t("class.list")).evaluate(
    (field, text) => {
      field.value = text;
      field.dispatchEvent(new Event("input"));
    },
    ["Student ID,Name,Link", ...repeats, ...others].join("\n"),
  );
  await expect(dialog).toContainText(inOrder(t("class.total_solved", 500, 998), t("class.total_repeats", 2)));
  await expect(dialog.locator("tr", { hasText: "<b>Ann</b>" })).toContainText([
    inOrder(t("class.unsolved"), t("class.repeat")),
    inOrder(`${t("class.solved")}2`, t("class.repeat")),
    inOrder(`${t("class.solved")}1`, t("class.best_of", 3)),
  ]);
  await expect(dialog.locator("tbody tr")).toHaveCount(150);
  await dialog.getByRole("button", { name: t("class.more", 850) }).click();
  await expect(dialog.locator("tbody tr")).toHaveCount(300);
});

isolated("the open list accepts a file with a single student", async ({ page }) => {
  const { host } = await Playground.open(page, "index.html#class");
  await expect(host.getByLabel(t("class.list"))).toBeVisible();
  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "class.csv"));
    dispatchEvent(new DragEvent("drop", { dataTransfer }));
  }, `Name;Link\nAnn;${ONE_MOVE}`);
  await expect(host.getByRole("dialog")).toContainText(t("class.total_solved", 1, 1));
});

isolated(
  "several links pasted onto the page are graded, and a second link in a row is pointed out",
  async ({ page }) => {
    const { host } = await Playground.open(page, "index.html");
    await page.evaluate((text) => {
      const event = new Event("paste");
      event.clipboardData = { getData: () => text };
      dispatchEvent(event);
    }, `Ann\t${ONE_MOVE}\t${TWO_MOVES}\nBo\t${UNSOLVED}\t`);
    await expect(host.getByRole("dialog").locator("tbody tr")).toContainText([
      inOrder("Ann", t("class.solved"), t("class.several_links", 2)),
      inOrder("Bo", t("class.unsolved")),
    ]);
  },
);
