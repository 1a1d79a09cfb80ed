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
    rowsPerStudent: [2, 1, 1],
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
    rowsPerStudent: [1, 1],
  },
  "a friend’s account": {
    lines: ["SID,Email,Name,Link", "17,a@x.edu,Ann,{link}", "23,a@x.edu,Bo,{link}", "23,b@x.edu,Bo,{link}"],
    rowsPerStudent: [1, 1, 1],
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
  "IDs beside names": {
    lines: ["Name,Link", "王伟 2023001,{link}", "王伟 2023002,{link}", "王伟 2023001,{link}"],
    rowsPerStudent: [2, 1],
  },
  "dates in a column without a heading": {
    lines: ["王伟,20261230,{link}", "李芳,20261230,{link}", "张娜,20261231,{link}"],
    rowsPerStudent: [1, 1, 1],
  },
  "seat numbers in two classes": {
    lines: [
      "班级,学号,姓名,链接",
      "1班,01,王伟,{link}",
      "1班,02,李芳,{link}",
      "2班,01,王伟,{link}",
      "2班,02,刘敏,{link}",
    ],
    rowsPerStudent: [1, 1, 1, 1],
  },
  "a seat number without its class": {
    lines: ["Class,Student ID,Link", ",1,{link}", "0,1,{link}", "1,1,{link}", "1,1,{link}", ",1,{link}"],
    rowsPerStudent: [1, 1, 2, 1],
  },
  "classes that are named after their time": {
    lines: ["Section,Student ID,Link", "L1 10:00,1,{link}", "L2 14:00,1,{link}"],
    rowsPerStudent: [1, 1],
  },
  "different names with one ID": {
    lines: ["Student ID,Name,Link", "17,Li Li,{link}", "17,Li Wei,{link}", "17,W. Li,{link}"],
    rowsPerStudent: [1, 2],
  },
  "different names with one address": {
    lines: ["Email,Name,Link", "a@x.edu,Student 1,{link}", "a@x.edu,Student 2,{link}"],
    rowsPerStudent: [1, 1],
  },
  "one row with the ID, one with the address and one with both": {
    lines: ["SID,Email,Link", "17,,{link}", ",a@x.edu,{link}", "17,a@x.edu,{link}"],
    rowsPerStudent: [3],
  },
  "namesakes with phones": {
    lines: ["Name,Phone,Link", "Bo Wu,555-0101,{link}", "Bo Wu,555-0102,{link}", "Bo Wu,555-0101,{link}"],
    rowsPerStudent: [2, 1],
  },
  "namesakes who left out their IDs": {
    lines: ["Name,Student ID,Desk,Link", "Bo Wu,,left,{link}", "Bo Wu,,right,{link}", "Ann,17,left,{link}"],
    rowsPerStudent: [1, 1, 1],
  },
  "a second attempt with another comment": {
    lines: ["Timestamp,Name,Any comments?,Link", "12/24 8:15,Ann,,{link}", "12/24 8:16,Ann,fixed it,{link}"],
    rowsPerStudent: [2],
  },
  "a second attempt with another answer about the class": {
    lines: ["Email,How was this class?,Link", "a@x.edu,hard,{link}", "a@x.edu,fine,{link}"],
    rowsPerStudent: [2],
  },
  "a second attempt typed with Chinese commas": {
    lines: ["姓名,学号,链接", "王伟,2301,{link}", "李芳,2302,{link}", "王伟，2301，{link}"],
    rowsPerStudent: [2, 1],
  },
  "questions that mention a class, a section or a name": {
    lines: [
      "Email,What did you learn in class?,12: Which section of the paper explains this?,Name the winner,Link",
      "a@x.edu,votes,5.2,oak,{link}",
      "a@x.edu,terms,5.4,elm,{link}",
    ],
    rowsPerStudent: [2],
  },
  "a question for the class": {
    lines: ["Student ID,Which section of the course are you in?,Link", "1,A,{link}", "1,B,{link}"],
    rowsPerStudent: [1, 1],
  },
  "a damaged name beside an ID": {
    lines: ["学号,姓名,链接", "01,李?,{link}", "01,王芳,{link}"],
    rowsPerStudent: [1, 1],
  },
  "the same word in every row": {
    lines: ["Done\t{link}", "Done\t{link}"],
    rowsPerStudent: [1, 1],
  },
  "a typed table": {
    lines: ["Name, Link", "Ann, {link}", "Ann, {link}"],
    rowsPerStudent: [2],
  },
  "damaged names": {
    lines: [
      "姓名\t链接",
      "李芳\t{link}",
      "李芳\t{link}",
      "李?\t{link}",
      "李?\t{link}",
      "李\ufffd\t{link}",
      "李\ufffd\t{link}",
    ],
    rowsPerStudent: [2, 1, 1, 1, 1],
  },
};
