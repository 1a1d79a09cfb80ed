// Heuristics for names: whether a text looks like a name, and whether two names could be the same person's.

const WORDS_MAX = 5;
/** Lowercase words that can appear between the capitalized parts of a name. */
const PARTICLE = /^(van|von|der|den|de|da|di|do|dos|del|la|las|los|al|bin)$/;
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

/** A lowercase word, perhaps followed by a punctuation mark. */
const LOWERCASE_WORD = /^\p{Ll}+\P{L}?$/u;
const STARTS_WITH_CAPITAL = /^\p{Lu}/u;
const LETTER_OR_DIGIT = /[\p{L}\d]/u;
/** Marks that no name has, a final question mark, or a comma before two lowercase words. */
const SENTENCE_PUNCTUATION = /[!！？。，#[【]|--|[\w ]\?$|, \p{Ll}+ \p{Ll}/u;
/** Other scripts' marks, such as the vowels of Devanagari, do tell names apart. */
const ACCENTS_EMAILS_AND_IDS = /[\u0300-\u036f]|\S+@\S+|[a-z]*\d{4,}/gu;
/** A run of Chinese characters, of other letters or of digits. */
const NAME_PART = /\p{sc=Han}+|(?:[^\P{L}\p{sc=Han}]|\p{M})+|\d+/gu;
const SPACE_BESIDE_CHINESE = / (?=\p{sc=Han})|(?<=\p{sc=Han}) /gu;

/**
 * Whether a row's values, of which the first two are enough, are those of a title or a total.
 * @param {string[]} values
 */
export const isTitle = ([first = "", second = ""]) =>
  TITLES.some((pattern) => pattern.test(first)) ||
  NUMBERED_TITLE.test(first) ||
  (/^\d/.test(second) && NUMBERED_TITLE.test(`${first} ${second}`));

/**
 * Whether a text could be a name: it is short, and has neither the punctuation nor the capitalization of a sentence.
 * @param {string} text
 */
export function mayBeName(text) {
  if (!LETTER_OR_DIGIT.test(text) || SENTENCE_PUNCTUATION.test(text)) return false;
  const words = text.split(" ");
  const parts = words.filter((word) => !PARTICLE.test(word));
  if (parts.length > WORDS_MAX) return false;
  // Without an initial capital, the case of the other words says nothing.
  if (!STARTS_WITH_CAPITAL.test(text)) return true;

  // One part of a name may have been typed in lowercase, in the middle or after a particle.
  const lowercase = parts.slice(1).filter((word) => LOWERCASE_WORD.test(word));
  const endsInLowercase = lowercase.includes(words[words.length - 1]) && !PARTICLE.test(words[words.length - 2]);
  return lowercase.length <= 1 && !endsInLowercase;
}

/**
 * Whether a name has lost characters to a wrong encoding or to a program that writes `?` for anything it cannot
 * encode, or an ID has lost digits to a spreadsheet's `2.02301E+11`.
 * @param {string} name
 */
export const isDamaged = (name) => /[\ufffd?]|\d[.,]\d+E\+\d/i.test(name);

/**
 * Whether two names cannot belong to the same person. Order, case, accents, initials, IDs, addresses and missing parts
 * are ignored.
 * @param {string} one
 * @param {string} other
 */
export function namesDiffer(one, other) {
  if (isDamaged(one) || isDamaged(other)) return false;
  const [shorter, longer] = [one, other].map(partsOf).sort((first, second) => first.length - second.length);
  // "Xiao Ming" and "Xiaoming" differ only in their spaces.
  if (shorter.join("") === longer.join("")) return false;

  // Each part needs a counterpart of its own, or "Li Li" would fit "Li Wei". Equal parts choose theirs first.
  const isEqualFirst = (/** @type {string} */ part) => (longer.includes(part) ? 0 : 1);
  for (const part of shorter.toSorted((first, second) => isEqualFirst(first) - isEqualFirst(second))) {
    const fits = (/** @type {string} */ candidate) => isInitialOf(part, candidate) || isInitialOf(candidate, part);
    const position = longer.includes(part) ? longer.indexOf(part) : longer.findIndex(fits);
    if (position < 0) return true;
    longer.splice(position, 1);
  }
  return false;
}

/** @type {(initial: string, part: string) => boolean} */
const isInitialOf = (initial, part) => /^[a-z]$/.test(initial) && part.startsWith(initial);

/** @param {string} name */
function partsOf(name) {
  const plain = name.normalize("NFKD").toLowerCase().replace(ACCENTS_EMAILS_AND_IDS, "");
  return Array.from(plain.match(NAME_PART) ?? []);
}

/**
 * Normalizes a name for comparison. It drops the spaces that align Chinese names, but not those that tell "Xi An" from
 * "Xian". It folds only ASCII case, because in a wrong encoding the case of other letters can distinguish names.
 * @param {string} text
 */
export function normalizeName(text) {
  const spaced = text.normalize("NFKC").trim().replace(/\s+/g, " ").replace(SPACE_BESIDE_CHINESE, "");
  return spaced.replace(/[A-Z]/g, (letter) => letter.toLowerCase());
}
