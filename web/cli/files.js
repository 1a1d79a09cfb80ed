// Reads and writes the command's files.

import { mkdirSync, readFileSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

import { Refusal, describe } from "./refusal.js";
import { words } from "./words.js";

/**
 * The URL of a file that is shipped next to this script in the npm package.
 * @param {string} name
 */
export const packaged = (name) => new URL(name, import.meta.url);

/**
 * A file's content, or undefined if there is no such file.
 * @param {string} path
 */
export function contentOf(path) {
  try {
    return readFileSync(path);
  } catch (reason) {
    if (/** @type {NodeJS.ErrnoException} */ (reason).code === "ENOENT") return undefined;
    throw unreadable(path, reason);
  }
}

/** @type {(path: string, reason: unknown, exitCode?: number) => Refusal} */
export const unreadable = (path, reason, exitCode) =>
  new Refusal(words("script_not_read", path, describe(reason)), exitCode);

/**
 * A path's `stat`, or undefined after any error. The error is reported later, when the file is read.
 * @param {string} path
 */
export function statusOf(path) {
  try {
    return statSync(path);
  } catch {
    return undefined;
  }
}

/**
 * The files under a folder, in order. Leaves out hidden files and folders, `node_modules` and links to folders.
 * @param {string} folder
 * @param {RegExp} pattern What their names must match.
 * @returns {string[]}
 */
export function filesUnder(folder, pattern) {
  let entries;
  try {
    entries = readdirSync(folder, { withFileTypes: true });
  } catch (reason) {
    // A static site generator may be deleting its output at this moment.
    if (/** @type {NodeJS.ErrnoException} */ (reason).code === "ENOENT") return [];
    throw unreadable(folder, reason);
  }
  const visible = entries.filter(({ name }) => !name.startsWith(".") && name !== "node_modules");
  return visible
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) return filesUnder(path, pattern);
      return pattern.test(entry.name) ? [path] : [];
    })
    .sort();
}

/**
 * Writes a file atomically, by renaming a temporary file. After a failure, the old file is intact.
 * @param {string} path
 * @param {string | Uint8Array} content
 */
export function replaceFile(path, content) {
  const draft = `${path}.${process.pid}.tmp`;
  try {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(draft, content);
    renameSync(draft, path);
  } catch (reason) {
    if (statusOf(draft)) rmSync(draft);
    throw new Refusal(words("not_written", path, describe(reason)));
  }
}
