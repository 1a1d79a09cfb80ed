// Class lists in which several rows may belong to one student.
//
// In `lines`, {link} stands for a student's link. `rowsPerStudent` has one number for each expected student, in any
// order: [2, 1] means two students, one of whom has handed in twice.

export const IDENTITIES = {
  "short IDs": {
    lines: ["Student ID,Name,Link", "017,Wei Wang,{link}", "023,Wei Wang,{link}"],
    rowsPerStudent: [1, 1],
  },
  "IDs under an unknown heading": {
    lines: ["Roll,Name,Link", "1,Wei Wang,{link}", "2,Wei Wang,{link}"],
    rowsPerStudent: [1, 1],
  },
  "IDs after the link": {
    lines: ["Wei Wang\t{link}\t017", "Wei Wang\t{link}\t023", "Wei Wang\t{link}\t017"],
    rowsPerStudent: [2, 1],
  },
  "a link in place of an ID": {
    lines: ["Name,Student ID,Link", "Wei Wang,1,{link}", "Wei Wang,2,{link}", "Bo,{link},"],
    rowsPerStudent: [1, 1, 1],
  },
  "IDs that a spreadsheet has rounded": {
    lines: ["学号,姓名,链接", "2.02301E+11,王伟,{link}", "2.02301E+11,王伟,{link}"],
    rowsPerStudent: [1, 1],
  },
  "missing IDs": {
    lines: ["学号,姓名,链接", ",王伟,{link}", ",王伟,{link}", "2023001,李芳,{link}", ",李芳,{link}"],
    rowsPerStudent: [2, 2],
  },
  "a missing ID among namesakes": {
    lines: ["学号,姓名,链接", "01,王伟,{link}", ",王伟,{link}", "02,王伟,{link}"],
    rowsPerStudent: [1, 1, 1],
  },
  "classes without IDs": {
    lines: ["班级,姓名,链接", "1班,王伟,{link}", "2班,王伟,{link}"],
    rowsPerStudent: [1, 1],
  },
  "points for the ID": {
    lines: ["Student ID,Points - Student ID,Link", "17,1,{link}", "23,1,{link}"],
    rowsPerStudent: [1, 1],
  },
  "a mistyped ID": {
    lines: ["SID,Email,Name,Link", "17,a@x.edu,Ann,{link}", "71,a@x.edu,Ann,{link}"],
    rowsPerStudent: [2],
  },
  "a friend’s account": {
    lines: ["SID,Email,Name,Link", "17,a@x.edu,Ann,{link}", "23,a@x.edu,Bo,{link}", "23,b@x.edu,Bo,{link}"],
    rowsPerStudent: [1, 2],
  },
  "a shared account, first without an ID": {
    lines: ["SID,Email,Name,Link", ",a@x.edu,Ann,{link}", "17,a@x.edu,Ann,{link}", "23,a@x.edu,Bo,{link}"],
    rowsPerStudent: [2, 1],
  },
  "a collaborator’s address": {
    lines: ["Email,Collaborator email,Link", "a@x.edu,b@x.edu,{link}", "b@x.edu,a@x.edu,{link}"],
    rowsPerStudent: [1, 1],
  },
  "a second address under an unknown heading": {
    lines: ["Email,Seen by,Link", "a@x.edu,wu@x.edu,{link}", "b@x.edu,wu@x.edu,{link}"],
    rowsPerStudent: [1, 1],
  },
  "a question about the ID": {
    lines: ["Name,Did you add your student ID?,Link", "Ann,Yes,{link}", "Bo,Yes,{link}"],
    rowsPerStudent: [1, 1],
  },
  "a question for the ID": {
    lines: ["Name,What is your ID?,Link", "Ann,17,{link}", "Ann,23,{link}"],
    rowsPerStudent: [1, 1],
  },
  "namesakes in a Zoom poll": {
    lines: ["User Name,User Email,Link", "Ann Lee,a@x.edu,{link}", "Ann Lee,b@x.edu,{link}"],
    rowsPerStudent: [1, 1],
  },
  "namesakes with addresses": {
    lines: ["School email,Name,Link", "a@x.edu,Ann,{link}", "b@x.edu,Ann,{link}"],
    rowsPerStudent: [1, 1],
  },
  "cells that run together": {
    lines: ["1,12,{link}", "11,2,{link}", "Xi An,1,{link}", "Xian,1,{link}"],
    rowsPerStudent: [1, 1, 1, 1],
  },
  "an assignment’s name": {
    lines: ["Assignment name,Submitted by,Link", "HW3,Ann,{link}", "HW3,Bo,{link}", "HW3,Cy,{link}", "HW3,bo ,{link}"],
    rowsPerStudent: [1, 2, 1],
  },
  "missing names": {
    lines: ["Assignment name,Submitted by,Link", "HW3,,{link}", "HW3,,{link}", "HW3,Cy,{link}"],
    rowsPerStudent: [1, 1, 1],
  },
  "a teacher’s address": {
    lines: ["Teacher email,Kto,Link", "wu@x.edu,Ann,{link}", "wu@x.edu,Bo,{link}"],
    rowsPerStudent: [1, 1],
  },
  "no column for students": {
    lines: ["Timestamp,Section,Link", "12/24 8:15,A,{link}", "12/24 8:16,A,{link}"],
    rowsPerStudent: [1, 1],
  },
  "forms with addresses": {
    lines: [
      "Name: Ann",
      "Email: a@x.edu",
      "Link: {link}",
      "",
      "Name: Ann",
      "Email: b@x.edu",
      "Link: {link}",
      "",
      "Name: Ann",
      "Email: a@x.edu",
      "Link: {link}",
    ],
    rowsPerStudent: [2, 1],
  },
  "forms on one line": {
    lines: ["Name: Ann, Email: a@x.edu, Link: {link}", "Name: Ann, Email: b@x.edu, Link: {link}"],
    rowsPerStudent: [1, 1],
  },
  "an anonymous form": {
    lines: ["ID,Email,Name,Link", "1,anonymous,,{link}", "2,anonymous,,{link}"],
    rowsPerStudent: [1, 1],
  },
  Gradescope: {
    lines: [
      "Name,SID,Email,Submission ID,Submission Time,Link",
      "Ann,17,a@x.edu,901,2026-12-24 08:15,{link}",
      "Ann,17,a@x.edu,902,2026-12-24 09:15,{link}",
    ],
    rowsPerStudent: [2],
  },
  Blackboard: {
    lines: [
      "Last Name\tFirst Name\tUsername\tAttempt\tLink",
      "Wang\tWei\twwang\t1\t{link}",
      "Wang\tWei\tweiw\t1\t{link}",
      "Wang\tWei\twwang\t2\t{link}",
    ],
    rowsPerStudent: [2, 1],
  },
  问卷星: {
    lines: [
      "序号,提交答卷时间,所用时间,来自IP,1、您的姓名：,2、学号,3、作业链接",
      "1,2026/12/24 8:15:00,35秒,a,王伟,01,{link}",
      "2,2026/12/24 8:16:00,9秒,b,王　伟,01,{link}",
      "3,2026/12/24 8:17:00,9秒,b,王伟,02,{link}",
    ],
    rowsPerStudent: [2, 1],
  },
  "times without a header": {
    lines: ["12/24 8:15,Ann,{link}", "12/24 8:16,Ann,{link}", "12/24 8:17,Bo,{link}"],
    rowsPerStudent: [2, 1],
  },
  "a new nickname in QQ": {
    lines: ["2026-12-24 20:15:03 小王(10001)", "{link}", "", "2026-12-24 20:16:03 王伟(10001)", "{link}"],
    rowsPerStudent: [2],
  },
  "only an ID in a sign-up chain": {
    lines: ["#接龙", "1. 王伟 2023001 {link}", "2. 王伟 2023002 {link}", "3. 2023001 {link}"],
    rowsPerStudent: [2, 1],
  },
  "IDs on their own lines in a sign-up chain": {
    lines: ["#接龙", "1. 王伟", "2023001", "{link}", "2. 2023002", "3. 王伟", "2023003", "{link}"],
    rowsPerStudent: [1, 1, 1],
  },
  "a class’s number beside names": {
    lines: [
      "2023211班 王伟 {link}",
      "2023211班 李芳 {link}",
      "2023211 张娜 2023003 {link}",
      "2023211 刘敏 2023004 {link}",
    ],
    rowsPerStudent: [1, 1, 1, 1],
  },
  "the same date or class beside several names": {
    lines: [
      "王伟 20261230 {link}",
      "李芳 20261230 {link}",
      "李芳 20261230 {link}",
      "Ann 2023211 {link}",
      "Bo 2023211 {link}",
    ],
    rowsPerStudent: [1, 2, 1, 1],
  },
  "the same date in several messages": {
    lines: ["王伟 2026/12/30 10:00", "20261230 {link}", "", "李芳 2026/12/30 10:01", "20261230 {link}"],
    rowsPerStudent: [1, 1],
  },
  "dates in a column without a heading": {
    lines: ["王伟，20261230，{link}", "李芳，20261230，{link}", "张娜，20261231，{link}"],
    rowsPerStudent: [1, 1, 1],
  },
  "an ID that looks like a date": {
    lines: ["姓名,学号,链接", "王伟,20230101,{link}", "小王,20230101,{link}"],
    rowsPerStudent: [2],
  },
  "a second attempt typed with Chinese commas": {
    lines: ["姓名,学号,链接", "王伟,2301,{link}", "李芳,2302,{link}", "王伟，2301，{link}"],
    rowsPerStudent: [2, 1],
  },
  "damaged names": {
    lines: ["李芳 {link}", "李芳 {link}", "李? {link}", "李? {link}", "李\ufffd {link}", "李\ufffd {link}"],
    rowsPerStudent: [2, 1, 1, 1, 1],
  },
};
