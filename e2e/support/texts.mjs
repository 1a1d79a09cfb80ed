// The page's texts by key, so that tests survive a rewording. A key is the topic and the name of a text in
// `crates/playground-text`, and the arguments are those of its Rust function:
//
//     t('story.elected', 3, 2)      'S3 became the leader of term 2'
//     t('story.elected', 3, ANY)    /S3 became the leader of term .*/
//     zh('controls.play')           '播放'

import { readFileSync, statSync } from "node:fs";

/** An argument whose value does not matter. */
export const ANY = /.*/;

/** Returns a text in English. If an argument is a regular expression, so is the result. */
export const t = textsIn("en");

/** Like `t`, in Chinese. */
export const zh = textsIn("zh");

/** Returns the lookup function for a language tag, such as `zh-CN`. */
export function textsIn(tag) {
  const lang = tag.replace(/^zh-.*/, "zh");
  return (key, ...args) => {
    const template = templates.get(`${lang} ${key}`);
    if (template === undefined) throw new Error(`the catalog has no text "${key}" in the language "${lang}"`);
    const arity = new Set(template.match(/\{\d+/g)).size;
    if (args.length !== arity) throw new Error(`"${key}" takes ${arity} arguments, not ${args.length}: ${template}`);

    // Splitting with a capture group puts the placeholders at the odd indexes.
    const pieces = template.split(/\{(.*?)\}/).map((piece, index) => (index % 2 ? fill(piece, args) : piece));
    return join(pieces, lang);
  };
}

/** Matches anything that contains this text, for assertions that compare a string as a whole. */
export const containing = (text) => new RegExp(sourceOf(text));

/** Matches texts or patterns in this order, with anything between them. */
export const inOrder = (...parts) => new RegExp(parts.map(sourceOf).join(".*"));

/** Matches a name that starts with this text or pattern. Many buttons have a hint after their label. */
export const startingWith = (part) => new RegExp(`^${sourceOf(part)}`);

/** Matches one of several texts or patterns. */
export const anyOf = (...parts) => new RegExp(parts.map(sourceOf).join("|"));

const templates = readCatalog();

/** Each build profile writes its own catalog. The latest one has the current texts. */
function readCatalog() {
  const writtenMs = (file) => statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const [latest] = ["optimized", "quick"]
    .map((profile) => new URL(`../../target/web/${profile}/assets/catalog.tsv`, import.meta.url))
    .sort((one, other) => writtenMs(other) - writtenMs(one));
  if (!writtenMs(latest)) throw new Error("the catalog of texts is missing: run `cargo xtask build`");
  const rows = readFileSync(latest, "utf8")
    .split("\n")
    .map((line) => line.split("\t"));
  return new Map(rows.map(([lang, key, template]) => [`${lang} ${key}`, template]));
}

/** The formats of `crates/playground-text/src/template.rs`. */
const FORMATS = {
  "": String,
  ":data": String,
  ":name": (server) => `S${server}`,
  ":s": (us) => (Math.floor(us / 1_000) / 1_000).toFixed(3),
  ":ms": (us) => String(us / 1_000),
  ":n": (milli) => String(milli / 1_000),
  ":%": (ppm) => String(Math.floor(ppm / 10) / 1_000),
};

/** Fills a placeholder such as `0`, `0:ms` or `0|entry|entries`. */
function fill(placeholder, args) {
  const [, index, format] = /(\d+)(.*)/.exec(placeholder);
  const value = args[index];
  if (format.startsWith("|")) return choosePlural(format, value);
  if (format.startsWith(":or ")) return unnamedClient(format, value);
  if (!(value instanceof RegExp)) return FORMATS[format](value);
  return format === ":name" ? new RegExp(`S${sourceOf(value)}`) : value;
}

/** A client without a label, in a format such as `:or client C#`. */
function unnamedClient(format, client) {
  const [before, after] = format.slice(":or ".length).split("#");
  return join([before, client instanceof RegExp ? client : String(client), after], "en");
}

/** Picks a form from `|entry|entries`. For a pattern, either form matches. */
function choosePlural(format, value) {
  const [, one, many] = format.split("|");
  if (value instanceof RegExp) return new RegExp(`${sourceOf(many)}|${sourceOf(one)}`);
  // A string stands for a list with one item.
  return value === 1 || typeof value === "string" ? one : many;
}

/**
 * Joins a text's pieces into a string, or into a pattern if any piece is one. In Chinese, the page puts a space where a
 * Chinese character meets a Latin letter or a digit of another piece.
 */
function join(pieces, lang) {
  if (pieces.some((piece) => piece instanceof RegExp)) {
    return new RegExp(pieces.map(sourceOf).join(lang === "zh" ? " ?" : ""));
  }
  const needsSpace = (pair) => lang === "zh" && /\p{sc=Han}[A-Za-z\d]|[A-Za-z\d]\p{sc=Han}/u.test(pair);
  return pieces.reduce((text, piece) => text + (needsSpace(text.slice(-1) + piece.slice(0, 1)) ? " " : "") + piece);
}

/** The source of a regular expression that matches this text or pattern, and can be concatenated with others. */
function sourceOf(part) {
  if (!(part instanceof RegExp)) return part.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");
  return part.source.includes("|") ? `(?:${part.source})` : part.source;
}
