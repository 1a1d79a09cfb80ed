// Text that is not a table. In `lines`, {link} stands for a student's unsigned link and {homework} for the link that
// the teacher gave out. `names` has the label that is expected for each link.

export const FREE_TEXTS = {
  "names beside links": {
    lines: ["Ann Lee {link}", "Bo: {link}", "Cy", "黄伟{link}", "{link} Di", "Ed <{link}>"],
    names: ["Ann Lee", "Bo", "黄伟", "Di", "Ed"],
  },
  "names above links": {
    lines: ["Ann", "{link}", "{link}", "Bo:", "", "> {link}"],
    names: ["Ann", "", "Bo"],
  },
  "a date with commas on every line": {
    lines: [
      "Tue, Jan 5, 2027, 09:09:00 - Teacher: send me your name, and your link",
      "Tue, Jan 5, 2027, 09:10:03 - Student A: {link}",
      "Tue, Jan 5, 2027, 09:10:44 - Student B: {link}",
    ],
    names: ["Tue, Jan 5, 2027, 09:10:03 - Student A", "Tue, Jan 5, 2027, 09:10:44 - Student B"],
  },
  "times above messages": {
    lines: ["00:05:20.906,00:05:23.906", "Student A: {link}", "", "00:06:01.100,00:06:04.100", "Student B: {link}"],
    names: ["Student A", "Student B"],
  },
  "the same words before a comma": {
    lines: ["Sorry, {link}", "Sorry, {link}"],
    names: ["Sorry", "Sorry"],
  },
  "the same words before a Chinese comma": {
    lines: ["老师好，{link}", "老师好，{link}"],
    names: ["老师好", "老师好"],
  },
  "senders above lines that look like CSV": {
    lines: ["王伟 2026/12/24 20:15", "老师好,{link}", "", "李娜 2026/12/24 20:16", "老师好,{link}"],
    names: ["老师好", "老师好"],
  },
  "the bare homework first": {
    lines: ["Ann: {homework}", "Bo: {link}"],
    names: ["Ann", "Bo"],
  },
  "a link twice in Markdown": {
    lines: ["Ann [{link}]({link})"],
    names: ["Ann"],
  },
};
