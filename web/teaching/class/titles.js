// Recognizes the rows of a table that are titles or totals.

/** The rows that grade books and teachers put above and below a list of students. */
const TITLES = [
  /\b(homework|assignment|submissions|lab|puzzle|results|distributed systems)\b/i,
  /^(hw|exercise|problem set|roster|deadline|exported|generated|downloaded)(?!\p{L})/iu,
  /^(points possible|manual posting|muted|max(imum)? (points|grade))\b/i,
  /^((grand )?total|submitted|(overall )?average|median|maximum)\s*([:：(\d].*|students.*)?$/i,
  /^(\d+ (students|rows|responses)|page \d|sep=|#|link$|(open-ended )?response$)/i,
  /^(summe|(gesamt)?durchschnitt|gesamt|mittelwert|moyenne|promedio)\b/i,
  // A course's number, as in "CS 425", a unit in brackets, or headings that are aligned with spaces.
  /^[A-Z]{2,4} \d{3}\b|^[[(（].*[\])）]$|(\b[Nn]ame|姓名) .*([Ll]ink|URL|链接)/,
  /^(作业|满分|可能的分数|合计|总计|总?平均|(共|[已未]交)\s*\d|导出|截止|链接$)|课程|名单|第.{1,3}[周次章]|作业(\s*\d|提交|收集)|统计表|汇总/,
];

/** Words that are also names, and begin a title only with a number or a letter after them. */
const NUMBERED_TITLE = /^(week|course|class|section|group|count|mean)[\s:：#]+(\d|[a-z]\d*$)/i;

/**
 * Whether a row's values, of which the first two are enough, are those of a title or a total.
 * @param {string[]} values
 */
export const isTitle = ([first = "", second = ""]) =>
  TITLES.some((pattern) => pattern.test(first)) ||
  NUMBERED_TITLE.test(first) ||
  (/^\d/.test(second) && NUMBERED_TITLE.test(`${first} ${second}`));
