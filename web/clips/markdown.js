// Names a saved picture and writes the Markdown that shows it.

// A file name ends in a hash of this many base-36 digits, as in `raft-split-vote-0k3z.gif`.
const HASH_DIGITS = 4;

/**
 * The same choices always give the same name, and different choices give a different one. Otherwise the browser would
 * rename a second file, and the Markdown would no longer match it.
 * @param {string} fragment The fragment of the link to the picture's start.
 * @param {unknown} choices Everything else that determines the picture.
 * @param {string} extension
 * @param {string} kind What to call a picture that shows no built-in example.
 */
export function fileName(fragment, choices, extension, kind = extension === "gif" ? "clip" : "steps") {
  const example = /^example=([a-z\d-]+)&/.exec(fragment)?.[1] ?? kind;
  let hash = 0;
  for (const letter of JSON.stringify([fragment, choices])) {
    hash = (hash * 31 + letter.charCodeAt(0)) % 36 ** HASH_DIGITS;
  }
  return `raft-${example}-${hash.toString(36).padStart(HASH_DIGITS, "0")}.${extension}`;
}

/**
 * A Markdown image, optionally inside a link. Characters that Markdown would interpret are escaped.
 * @param {string} alternative The alt text, which may contain anything that a user has typed.
 * @param {string} name
 * @param {string} link Empty if there is no link.
 */
export function markdown(alternative, name, link) {
  const text = alternative.replace(/\s+/g, " ").replace(/[\\`*_[\]<>&~|$]/g, "\\$&");
  const address = link.replace(/[ ()<>]/g, (letter) => `%${letter.charCodeAt(0).toString(16).toUpperCase()}`);
  return link ? `[![${text}](${name})](${address})` : `![${text}](${name})`;
}

/**
 * The link under a Chinese clip opens in Chinese. English is the default, so the link under an English one leaves the
 * choice to the reader's browser.
 * @param {string} link Empty if there is no link.
 * @param {string} lang
 */
export function inLanguage(link, lang) {
  if (!link || lang === "en") return link;
  const address = new URL(link);
  address.searchParams.set("lang", lang);
  return address.href;
}

/** @param {string} link */
export function isLocal(link) {
  const { protocol, hostname } = new URL(link);
  return protocol === "file:" || ["localhost", "127.0.0.1", "[::1]"].includes(hostname);
}
