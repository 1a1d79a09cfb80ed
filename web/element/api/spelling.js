// Warns about attributes that are one typo away from one of ours.

import { ATTRIBUTES } from "./attributes.js";

const STANDARD_ATTRIBUTE = /^(class|role|is|part|slot|data-|aria-|on)/;
// Too many unrelated names are one typo away from `at`.
const SUGGESTIONS = Object.keys(ATTRIBUTES).filter((name) => name !== "at");

/** @param {HTMLElement} element */
export function warnAboutTypos(element) {
  for (const name of element.getAttributeNames()) {
    if (name in ATTRIBUTES || name in HTMLElement.prototype || STANDARD_ATTRIBUTE.test(name)) continue;
    const meant = SUGGESTIONS.find((known) => isWithinOneTypo(lettersOf(name), lettersOf(known)));
    if (meant) console.warn(`<raft-playground> has no attribute "${name}". Did you mean "${meant}"?`);
  }
}

/** @param {string} name */
const lettersOf = (name) => name.replace(/[-_]/g, "");

/** @type {(typed: string, known: string) => boolean} */
function isWithinOneTypo(typed, known) {
  if (typed === known) return true;
  if (typed[0] === known[0]) return isWithinOneTypo(typed.slice(1), known.slice(1));

  const hasWrongLetter = typed.slice(1) === known.slice(1);
  const hasExtraLetter = typed.slice(1) === known;
  const lacksLetter = typed === known.slice(1);
  const hasSwappedLetters = typed[0] === known[1] && typed[1] === known[0] && typed.slice(2) === known.slice(2);
  return hasWrongLetter || hasExtraLetter || lacksLetter || hasSwappedLetters;
}
