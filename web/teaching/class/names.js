// Heuristics for names: whether a text looks like a name, and whether two names could be the same person's.

const WORDS_MAX = 5;
/** Lowercase words that can appear between the capitalized parts of a name. */
const PARTICLE = /^(van|von|der|den|de|da|di|do|dos|del|la|las|los|al|bin)$/;
/** A lowercase word, perhaps followed by a punctuation mark. */
const LOWERCASE_WORD = /^\p{Ll}+\P{L}?$/u;
const STARTS_WITH_CAPITAL = /^\p{Lu}/u;
const LETTER_OR_DIGIT = /[\p{L}\d]/u;
/** Marks that no name has, a final question mark, or a comma before two lowercase words. */
const SENTENCE_PUNCTUATION = /[!！？。，#[【]|--|[\w ]\?$|, \p{Ll}+ \p{Ll}/u;
/** Other scripts' marks, such as the vowels of Devanagari, are not optional. */
const ACCENTS = /[\u0300-\u036f]/g;
const EMAILS = /\S+@\S+/g;
const IDS = /[a-z]*\d{4,}/g;
/** A run of Chinese characters, of other letters or of digits. */
const NAME_PART = /\p{sc=Han}+|(?:[^\P{L}\p{sc=Han}]|\p{M})+|\d+/gu;
const SPACE_BESIDE_CHINESE = / (?=\p{sc=Han})|(?<=\p{sc=Han}) /gu;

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
 * Whether two names cannot belong to the same person. Order, case, initials and missing parts are ignored. So are
 * accents, IDs and addresses, unless both names have them.
 * @param {string} one
 * @param {string} other
 */
export function namesDiffer(one, other) {
  if (!one || !other) return false;
  let names = [one, other].map((name) => name.normalize("NFKD").toLowerCase());
  for (const optional of [ACCENTS, EMAILS, IDS]) {
    if (names.some((name) => name.search(optional) < 0)) names = names.map((name) => name.replace(optional, ""));
  }
  const parts = names.map((name) => Array.from(name.match(NAME_PART) ?? []));
  const [shorter, longer] = parts.sort((first, second) => first.length - second.length);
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

/**
 * Normalizes a name for comparison. It drops the spaces that align Chinese names, but not those that tell "Xi An" from
 * "Xian". It folds only ASCII case, because in a wrong encoding the case of other letters can distinguish names.
 * @param {string} text
 */
export function normalizeName(text) {
  const spaced = text.normalize("NFKC").trim().replace(/\s+/g, " ").replace(SPACE_BESIDE_CHINESE, "");
  return spaced.replace(/[A-Z]/g, (letter) => letter.toLowerCase());
}
