// Chats, emails and plain lists of names that a teacher might paste into the class list.
//
// In `lines`, {link} stands for a student's link and {homework} for the link that the teacher gave out.
// `names` has the name that is expected for each row. Titles, totals and the teacher's messages have no entry.

export const MESSAGES = {
  "names beside links": {
    lines: ["Ann Lee {link}", "Bo: {link}", "Cy", "3. 黄伟{link}", "{link} Di"],
    names: ["Ann Lee", "Bo", "Cy (no link)", "黄伟", "Di"],
  },
  "names above links": {
    lines: ["Ann", "{link}", "Bo", "Hello professor, here is mine:", "{link}"],
    names: ["Ann", "Bo"],
  },
  WeChat: {
    lines: [
      "李芳 2026/12/24 20:16:40",
      "老师好",
      "{link}",
      "",
      "张娜:",
      "做完了{link}谢谢",
      "",
      "刘敏",
      "2026年12月24日 20:21",
      "好啦",
      "{link}",
      "",
      "陈静 20:22",
      "[图片]",
    ],
    names: ["李芳", "张娜", "刘敏", "陈静 (no link)"],
  },
  QQ: {
    lines: ["2026-12-24 20:15:03 王伟(10001)", "交", "{link}", "", "李芳(10002) 下午8:16:40", "{link}"],
    names: ["王伟(10001)", "李芳(10002)"],
  },
  WhatsApp: {
    lines: [
      "[24/12/2026, 20:15:03] Ann Lee: Good evening",
      "[24/12/2026, 20:15:09] Ann Lee: {link}",
      "24/12/2026, 20:16 - Bo: finally, {link}",
    ],
    names: ["Ann Lee", "Bo"],
  },
  "Slack and Discord": {
    lines: ["Ann Lee  8:15 PM", "Attempt two", "{link}", "Bo — Today at 8:20 PM", "Hi, {link}"],
    names: ["Ann Lee", "Bo"],
  },
  mail: {
    lines: [
      "From: Ann Lee",
      "Sent: Thursday 20:15",
      "Subject: Raft",
      "",
      "Dear Dr. Wu,",
      "",
      "{link}",
      "",
      "From: Bo",
      "{link}",
    ],
    names: ["Ann Lee", "Bo"],
  },
  "two possible senders": {
    lines: ["Ann", "Finally", "{link}"],
    names: ["(unclear sender)"],
  },
  "only a greeting": {
    lines: ["老师好，这是我的作业", "{link}", "", "Good afternoon", "{link}"],
    names: ["(unclear sender)", "(unclear sender)"],
  },
  "a question before a link": {
    lines: ["Ann: when is it due?", "Bo: {link}", "Cy: {link}"],
    names: ["Ann (no link)", "Bo", "Cy"],
  },
  "a colon in a message": {
    lines: ["王伟:", "老师好", "作业: {link}"],
    names: ["王伟"],
  },
  "a title with a colon": {
    lines: ["Solutions:", "Ann: {link}", "Bo {link}"],
    names: ["Solutions (no link)", "Ann", "Bo"],
  },
  "times in messages": {
    lines: ["Ann 8:15 PM", "finished at 7:30", "{link}", "Bo", " 8:20 PM", "ok", "8:21", "{link}"],
    names: ["Ann", "Bo"],
  },
  "Google Chat": {
    lines: ["Ann, Mon 4:02 PM", "{link}", "Bo, Yesterday 2:10 PM, Edited", "sorry! {link}", "Cy, 12 min", "{link}"],
    names: ["Ann", "Bo", "Cy"],
  },
  Gmail: {
    lines: ["Ann Lee <ann@x.edu>", "Thu, Dec 24, 8:15 PM (2 days ago)", "to me", "", "{link}"],
    names: ["Ann Lee <ann@x.edu>"],
  },
  forms: {
    lines: ["姓名：王伟", "学号：2023010001", "链接：{link}", "", "Name: Ann", "Link: {link}"],
    names: ["王伟 (2023010001)", "Ann"],
  },
  "a chat without times": {
    lines: ["Ann: {link}", "sorry, wrong one", "{link}", "Bo: {link}"],
    names: ["Ann", "Ann", "Bo"],
  },
  "bare times below names": {
    lines: ["Ann", "18:02", "{link}", "Bo", "18:03", "{link}"],
    names: ["Ann", "Bo"],
  },
  "a sign-up chain": {
    lines: ["李芳 20:15", "#接龙", "交作业", "", "1. 王伟 {link}", "2. 李芳 {link}"],
    names: ["王伟", "李芳"],
  },
  "a sign-up chain copied without its sender": {
    lines: ["#接龙", "请提交Raft作业", "", "1. 王伟", "{link}", "2. 李娜", "3. 李芳 {link}"],
    names: ["王伟", "李娜 (no link)", "李芳"],
  },
  "a quotation in WeChat": {
    lines: ["王伟:", "{link}", "", "李芳:", "「王伟：{link}」", "- - - - -", "怎么做的"],
    names: ["王伟", "李芳 (no link)"],
  },
  "a quoted link": {
    lines: ["Ann 20:15", "{link}", "Bo 20:16", "> {link}", "How?"],
    names: ["Ann", "Bo (no link)"],
  },
  "names below links": {
    lines: ["{link}", "Minh To", "{link}", "Nguyen Van An", "{link}", "I-Chen Wu"],
    names: ["Minh To", "Nguyen Van An", "I-Chen Wu"],
  },
  "lowercase names": {
    lines: ["ann {link}", "bo {link}", "cy {link}"],
    names: ["ann", "bo", "cy"],
  },
  "a forwarded mail": {
    lines: ["---------- Forwarded message ---------", "From: Ann Lee", "Subject: Raft", "", "{link}"],
    names: ["Ann Lee"],
  },
  replies: {
    lines: [
      "On Fri, 18 Dec 2026 at 15:10, Ann Lee <a1@x.edu> wrote:",
      "{link}",
      "",
      "On Fri, Dec 18, 2026 at 3:11 PM Bo <b@x.edu>",
      "wrote:",
      "> {link}",
      "",
      "在 2026-12-18 15:12:00，王伟 写道：",
      "> {link}",
    ],
    names: ["Ann Lee <a1@x.edu>", "Bo <b@x.edu>", "王伟"],
  },
  "replies from other mail programs": {
    lines: [
      "> On Dec 18, 2026, at 3:10 p.m., Ann Lee wrote:",
      ">",
      "> {link}",
      "",
      "On 18 Dec 2026 at 03:11:02 PM EST, Cy Do wrote:",
      "{link}",
      "",
      "Am 18.12.2026 um 15:11 schrieb Jörg:",
      "{link}",
      "",
      "Le 18 déc. 2026 à 15:12, Zoé a écrit :",
      "{link}",
    ],
    names: ["Ann Lee", "Cy Do", "Jörg", "Zoé"],
  },
  "an unmarked quotation of the assignment": {
    lines: ["From: Ann", "{link}", "On 12/18/26 15:10, Dr. Wu wrote:", "{homework}"],
    names: ["Ann"],
  },
  "a reply below the assignment": {
    lines: ["From: Ann", "On 12/18/26 15:10, Dr. Wu wrote:", "> {homework}", "", "{link}"],
    names: ["Ann"],
  },
  "markup as a name": {
    lines: ["<b>x</b> {link}", '"Bo" <{link}>'],
    names: ["<b>x</b>", '"Bo"'],
  },
  "a title above names": {
    lines: ["Homework 3: {homework}", "第三次作业", "Ann", "{link}", "Bo {link}", "Total: 2"],
    names: ["Ann", "Bo"],
  },
  "IDs before and after names": {
    lines: [
      "学号：01",
      "姓名：王伟",
      "{link}",
      "学号：02",
      "姓名：王伟",
      "{link}",
      "",
      "姓名：李芳",
      "{link}",
      "学号：03",
    ],
    names: ["王伟 (01)", "王伟 (02)", "李芳 (03)"],
  },
  "IDs in messages": {
    lines: ["王伟 20:15", "2023001 {link}", "王伟 20:16", "我是2023002", "{link}"],
    names: ["王伟 (2023001)", "王伟 (2023002)"],
  },
  "IDs after links": {
    lines: ["Wei Wang {link} 017", "Wei Wang: 023 {link}"],
    names: ["Wei Wang 017", "Wei Wang 023"],
  },
  "a numbered title with the homework": {
    lines: ["Übung 3: {homework}", "Ann: {link}", "Bo: {link}"],
    names: ["Ann", "Bo"],
  },
  "a first student who sends the homework back": {
    lines: ["Ann: {homework}", "Bo: {link}"],
    names: ["Ann", "Bo"],
  },
  "a title like a name": {
    lines: ["Raft Puzzle Results", "Ann {link}", "Bo {link}"],
    names: ["Ann", "Bo"],
  },
  "a header aligned with spaces": {
    lines: ["Student ID  Name  Link", "017  Ann  {link}", "023  Bo  {link}"],
    names: ["017 Ann", "023 Bo"],
  },
  "unusual names in a plain list": {
    lines: ["Ann {link}", "Maria de los santos", "Anna maria Ek {link}"],
    names: ["Ann", "Maria de los santos (no link)", "Anna maria Ek"],
  },
  "fields before names": {
    lines: ["Matrikelnummer: 17", "Name: Ann", "Link: {link}", "", "Matrikelnummer: 23", "Name: Ann", "Link: {link}"],
    names: ["Ann (17)", "Ann (23)"],
  },
  "a teacher in a chat without times": {
    lines: ["Dr. Wu: Homework: {homework}", "Ann: {link}"],
    names: ["Ann"],
  },
  "a direct message in Zoom": {
    lines: [
      "20:15:03 From Minh To to Everyone:",
      "\t{link}",
      "20:16:03 From Minh To to Dr. Wu(Direct Message):",
      "\t{link}",
    ],
    names: ["Minh To", "Minh To"],
  },
  "a message like Zoom’s header": {
    lines: ["Ann [8:15 PM]", "sent to you 7:30", "{link}"],
    names: ["Ann"],
  },
  "a quotation above names": {
    lines: ["> Send your links here:", "Ann {link}", "Bo {link}"],
    names: ["Ann", "Bo"],
  },
  "commas before every link": {
    lines: ["Ann  8:15 PM", "Hi, {link}", "Bo  8:16 PM", "Sorry, {link}"],
    names: ["Ann", "Bo"],
  },
  LINE: {
    lines: [
      "[LINE] Chat history in Raft",
      "",
      "2026/12/24(Thu)",
      "20:15\tDr. Wu\t{homework}",
      "20:16\tAnn\t{link}",
      "20:17\tBo\t[Sticker]",
    ],
    names: ["Ann", "Bo (no link)"],
  },
};
