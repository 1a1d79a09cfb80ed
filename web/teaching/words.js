// The texts of the editor, the class list and the clip dialog. They are written in `crates/playground-text`, like all others.

import templates from "assets:teaching-texts";

/** @typedef {(name: string, ...args: (string | number)[]) => string} Words */

/**
 * @param {string} lang A language tag, such as `zh-CN`.
 * @param {"editor" | "class" | "clip"} topic
 * @returns {Words}
 */
export function wordsOf(lang, topic) {
  const table = templates[lang] ?? templates.en;
  return (name, ...args) =>
    table[`${topic}.${name}`].replace(/\{(\d)(?:\|([^|}]*)\|([^}]*))?\}/g, (_, index, one, many) => {
      if (one === undefined) return String(args[index]);
      return args[index] === 1 ? one : many;
    });
}
