// The formats in which course systems export submissions, and in which chat programs copy messages.

/** Each system's header, and how it writes a submission. `nth` counts the rows from 1, and varies incidental cells. */
export const EXPORTS = {
  Moodle: {
    header: "Full name,ID number,Email address,Duration,Response 1",
    rowOf: ({ name, id, nth, link }) => `${name},${nth % 2 ? id : ""},s${id}@x.edu,${nth} mins,${link || "-"}`,
  },
  Canvas: {
    header:
      "name,id,sis_id,section,section_id,section_sis_id,submitted,attempt,4711: Paste your link,1.0,n correct,score",
    rowOf: ({ name, id, time, nth, link }) =>
      `${name},${id % 100},U${id},CS 1,88123,F26,${time} UTC,${nth},${link},0.0,0,0.0`,
  },
  Blackboard: {
    header: "Username,Full Name,Question ID 1,Question 1,Answer 1,Possible Points 1",
    rowOf: ({ name, id, link }) =>
      `${"abcd"[id % 10]}lee,${name},Question ID 1,Your link?,${link || "<Unanswered>"},10`,
  },
  "Google Forms": {
    header: "Timestamp,Username,Your name,Your link,How hard was it?",
    rowOf: ({ name, id, time, nth, link }) => `${time},${nth % 2 ? "s" : "S"}${id}@x.edu,${name},${link},${nth}`,
  },
  "Microsoft Forms": {
    header: "ID,Start time,Completion time,Email,Name,Last modified time,Your link",
    rowOf: ({ name, id, time, nth, link }) => `${nth + 3},${time},${time},s${id}@x.edu,${name},,${link}`,
  },
  "Microsoft Forms without sign-in": {
    header: "Id,Start time,Completion time,Email,Name,Name1,Your link",
    rowOf: ({ name, id, time, nth, link }) =>
      `${2 * nth},${time},${time},anonymous,,${name} ${"ABCD"[id % 10]},${link}`,
  },
  腾讯问卷: {
    header: "编号,开始答题时间,答题时长,1.你的姓名,2.你的学号,3.作业链接,地理位置市,IP",
    rowOf: ({ name, id, time, nth, link }) =>
      `${nth},${time},${100 * nth},${name},${id}\t,${link},武汉市,192.0.2.${nth}`,
  },
  学习通: {
    header: "第三次作业,,,,,,\n学号/工号,学生姓名,班级,提交时间,状态,批阅教师,答案",
    rowOf: ({ name, id, time, link }) => `${id},${name},1班,${time},待批阅,吴老师,${link}`,
  },
};

/** How each program writes a message, with NAME for the sender and TEXT for the message. */
export const CHATS = {
  Telegram: "NAME, [24.12.2026 20:15]\nTEXT\n",
  "Telegram on macOS": "> NAME:\nTEXT\n",
  Zoom: "2026-12-24 20:15:03 From NAME to Everyone:\n\tTEXT",
  "Zoom’s recording": "00:15:03\tNAME:\tTEXT",
  "Zoom’s window": "NAME to Everyone 8:15 PM\nTEXT",
  "a Moodle forum": "by NAME - Thursday, 24 December 2026, 8:15 PM\nTEXT",
  Element: "Tue, Jan 5, 2027, 09:10:03 - NAME: TEXT",
  "Google Meet": "00:05:20.906,00:05:23.906\nNAME: TEXT\n",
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
