// Tables that a teacher might paste into the class list.
//
// In `lines`, {link} stands for a student's link and {homework} for the link that the teacher gave out.
// `names` has the name that is expected for each row. Titles, totals and the teacher's messages have no entry.

export const TABLES = {
  "a sheet with a title and a header": {
    lines: ["第三周", "序号\t学号\t姓名\t链接", "1\t2023010001\t王伟\t", "2\t2023010002\t王伟\t{link}"],
    names: ["2023010001 王伟 (no link)", "2023010002 王伟"],
  },
  "a sheet without a header": {
    lines: ["Ann\tLee\t", "Ann\tKim\t{link}", "Bo\tWu\t{link}"],
    names: ["Ann Lee (no link)", "Ann Kim", "Bo Wu"],
  },
  "a CSV file with quotes": {
    lines: [
      "\ufeffTimestamp,Full name,Your link\r",
      '"12/24 8:15","Lee, Ann",{link}\r',
      '"12/24 8:20","Wu ""Bo""","see',
      '{link}"\r',
      "x,Cy,{link}",
    ],
    names: ["Lee, Ann", 'Wu "Bo"', "Cy"],
  },
  "a stray quote": {
    lines: ['"Ann,{link}', "Bo,{link}"],
    names: ['"Ann', "Bo"],
  },
  semicolons: {
    lines: ["Nr;Vorname;URL", "1;Jörg;{link}", "2;Eva;{link}"],
    names: ["Jörg", "Eva"],
  },
  Markdown: {
    lines: ["| Name | Link |", "|---|---|", "| Ann | {link} |", "| Bo | |"],
    names: ["Ann", "Bo (no link)"],
  },
  "a class number": {
    lines: ["班级,姓名,链接", "2023011,王伟,{link}", "2023011,李芳,{link}"],
    names: ["王伟", "李芳"],
  },
  namesakes: {
    lines: ["No,Name,Link", "1001,王伟,{link}", "1002,王伟,{link}"],
    names: ["王伟", "王伟"],
  },
  "words in the cells of links": {
    lines: ["Who\tWork", "Ann\tmy link: {link}", "Bo\there it is {link}"],
    names: ["Ann", "Bo"],
  },
  Moodle: {
    lines: [
      'Identifier,"Full name",Status,"Online text"',
      '"Participant 7",Ann,Submitted,"<p dir=""ltr""><a href=""{link}"">{link}</a><br></p>"',
      '"Participant 8",Bo,"No submission",',
    ],
    names: ["Participant 7 Ann", "Participant 8 Bo (no link)"],
  },
  "names like totals": {
    lines: ["First name,Last name,Link", "Max,Müller,", "Sum,Wong,", "Ann,Lee,{link}"],
    names: ["Max Müller (no link)", "Sum Wong (no link)", "Ann Lee"],
  },
  "names like titles": {
    lines: ["Last name,First name,Link", "Week,Ann,", "Count,Bo,", "Lab,Cy,", "Lee,Di,{link}", "Count,1,"],
    names: ["Week Ann (no link)", "Count Bo (no link)", "Lab Cy (no link)", "Lee Di"],
  },
  "a single name like a title": {
    lines: ["Name,Link", "Week 3,", "Week,", "Mean Sok,", "Ann,{link}", "Count,1"],
    names: ["Week (no link)", "Mean Sok (no link)", "Ann"],
  },
  "a grade book": {
    lines: ["Student,ID,Link", "    Points Possible,,10", '"Lee, Ann",1001,{link}', '"Student, Test",1002,'],
    names: ["Lee, Ann 1001"],
  },
  "a title with the homework": {
    lines: ["Week 3: {homework}", "Name;Link", "Ann;{link}", "Bo;{link}"],
    names: ["Ann", "Bo"],
  },
  "a title with an open-ended task": {
    lines: ["Task:,{link}", "Name,Link", "Ann,{link}", "Bo,{link}"],
    names: ["Ann", "Bo"],
  },
  "more titles than students": {
    lines: [
      "Distributed Systems",
      "Spring",
      "Course name:,Raft",
      "Teacher,Dr. Wu",
      "",
      "Name,Link",
      "Ann,{link}",
      "Exported by Dr. Wu",
    ],
    names: ["Ann"],
  },
  "a title without a header": {
    lines: ["Homework 3,{homework}", "Ann,{link}", "Bo,", "Cy,{homework}", "Total: 3,"],
    names: ["Ann", "Bo (no link)", "Cy"],
  },
  "a title and a footer without separators": {
    lines: ["Distributed Systems", "Ann\t{link}", "Bo\t{link}", "End of report"],
    names: ["Ann", "Bo"],
  },
  "a title in two cells": {
    lines: ["CS 425,Spring 2026", "Ann,{link}", "Section B,", "Bo,{link}"],
    names: ["Ann", "Bo"],
  },
  "a title above IDs": {
    lines: ["Distributed Systems,,", "017,Ann,{link}", "023,Bo,{link}"],
    names: ["017 Ann", "023 Bo"],
  },
  "two header rows and totals": {
    lines: [
      "分布式系统,,,",
      "学号,姓名,第三周,",
      ",,链接,得分",
      "2023001,王伟,{link},",
      "2023002,李芳,,",
      "共2人,,,",
      "导出时间：,2026-12-24,,",
    ],
    names: ["2023001 王伟", "2023002 李芳 (no link)"],
  },
  "a student without a link beside an assignment": {
    lines: ["Assignment name,Submitted by,Link", "Homework 3,Ann,", "Homework 3,Bo,{link}"],
    names: ["Ann (no link)", "Bo"],
  },
  "commas between semicolons": {
    lines: ["Lee, Ann;8,5;{link}", "Wu, Bo;7,5;{link}"],
    names: ["Lee, Ann", "Wu, Bo"],
  },
  "tabs that keep IDs as text": {
    lines: ["学号,姓名,链接", "2023001\t,王伟,{link}", "2023002\t,李芳,{link}"],
    names: ["2023001 王伟", "2023002 李芳"],
  },
  "a course as a title": {
    lines: ["Distributed Systems,", "Ann,{link}", "Bo,{link}"],
    names: ["Ann", "Bo"],
  },
  "a title that cannot be told from a name": {
    lines: ["Verteilte Systeme,", "Ann,{link}"],
    names: ["Verteilte Systeme (no link)", "Ann"],
  },
  "a total in place of a link": {
    lines: ["Name,Link", "Ann,{link}", "Bo,", "Summe,1"],
    names: ["Ann", "Bo (no link)"],
  },
  "a total without an ID": {
    lines: ["Name;Matrikelnummer;Punkte;Abgabe", "Ann;17;4,5;{link}", "Cy;;;", "Bo;23;;", "Gesamt;;4,5;"],
    names: ["Ann 17", "Cy (no link)", "Bo 23 (no link)"],
  },
  "no address without a link": {
    lines: ["Name,Email,Link", "Ann,a1@x.edu,{link}", "Bo,,"],
    names: ["Ann a1@x.edu", "Bo (no link)"],
  },
  "unusual names without links": {
    lines: ["Name,Link", "John Smith 2,", "Ann,{link}", "Maria de los santos,", "Anna maria Ek,", "Per ek,"],
    names: [
      "John Smith 2 (no link)",
      "Ann",
      "Maria de los santos (no link)",
      "Anna maria Ek (no link)",
      "Per ek (no link)",
    ],
  },
  "a row of units": {
    lines: ["Name,Duration,Link", "(text),(min),(url)", "Ann,3,{link}"],
    names: ["Ann"],
  },
  "units and dashes": {
    lines: ["Name,Student ID,Duration,Link", ",-,min,", "Ann,17,3,{link}"],
    names: ["Ann 17"],
  },
  "a row of types": {
    lines: ["Name,Student ID,Link", "Response,Response,Response", "Ann,17,{link}"],
    names: ["Ann 17"],
  },
  "an excuse in the first row": {
    lines: ["Name,Student ID,Link", "Bo,23,too hard", "Ann,17,{link}"],
    names: ["Bo 23 (no link)", "Ann 17"],
  },
  "a table like Zoom’s chat": {
    lines: ["Duration\tName\tTime\tLink", "00:15:03\tAnn\t20:15\t{link}"],
    names: ["Ann"],
  },
  "names like headings": {
    lines: ["Ann\tLee\t", "Curly\tLinker\t", "Bo\tWu\t{link}"],
    names: ["Ann Lee (no link)", "Curly Linker (no link)", "Bo Wu"],
  },
  "a question that repeats the homework’s link": {
    lines: ["Full Name,Question 1,Answer 1", "Ann,Solve {homework},{link}", "Bo,Solve {homework},<Unanswered>"],
    names: ["Ann", "Bo (no link)"],
  },
  "a last student without an ID": {
    lines: ["Name,Student ID,Link", "Ann,17,{link}", "Bo,,"],
    names: ["Ann 17", "Bo (no link)"],
  },
};
