// The fields around the list: the assigned homework, and the encoding of a dropped file.

import { html } from "../../experiments/dom.js";
import { storedDrafts, titleOf } from "../editor/drafts.js";

/** @typedef {import("../../element/words.js").Words} Words */

/** The encodings that spreadsheets use, depending on the system's language. */
const ENCODINGS = ["GBK", "Big5", "Shift_JIS", "EUC-KR", "windows-874", ...[0, 1, 2, 3, 4, 5, 6, 7, 8].map((digit) => `windows-125${digit}`), "macintosh"];

/**
 * A menu of the teacher's own puzzles and the built-in ones.
 * @param {import("../../element/web.js").Grader} grader
 * @param {string} lang
 * @param {Words} words
 * @param {(source: string) => Promise<string>} homeworkLink
 * @param {(link: string) => void} onPick
 */
export function homeworkMenu(grader, lang, words, homeworkLink, onPick) {
  const drafts = storedDrafts().filter(({ playable }) => /^(goal|目标)\s*[:：]/im.test(playable));
  const own = drafts.map((draft) => ({ title: titleOf(draft, lang.startsWith("zh")), link: () => homeworkLink(draft.playable) }));
  const builtIn = grader.puzzles().map(([id, title]) => ({ title, link: async () => `#puzzle=${id}` }));
  const group = (/** @type {string} */ name, /** @type {{ title: string }[]} */ puzzles) =>
    puzzles.length > 0 ? [html("optgroup", { label: words(name) }, ...puzzles.map(({ title }) => html("option", {}, title)))] : [];
  const menu = html("select", { "aria-label": words("pick") }, html("option", {}, words("pick")), ...group("own", own), ...group("built_in", builtIn));
  menu.addEventListener("change", async () => {
    const puzzle = [...own, ...builtIn][menu.selectedIndex - 1];
    onPick(puzzle ? await puzzle.link() : "");
  });
  return menu;
}

/**
 * Says that a file's encoding was guessed, and offers the alternatives.
 * @param {{ bytes: Uint8Array, encoding: string }} file
 * @param {Words} words
 * @param {(text: string) => void} onDecoded
 */
export function encodingMenu({ bytes, encoding }, words, onDecoded) {
  const menu = html("select", {}, ...[...new Set([encoding, ...ENCODINGS])].map((label) => html("option", {}, label)));
  menu.addEventListener("change", () => onDecoded(new TextDecoder(menu.value).decode(bytes)));
  return html("label", {}, words("guessed_encoding"), " ", menu);
}
