// Reads and writes the command's files.

import {
  mkdirSync,
  readFileSync,
  readdirSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, isAbsolute, join, relative, sep } from "node:path";

import { Refusal, describe } from "./refusal.js";
import { words } from "./words.js";

/** The links that have had their warning. A folder is searched several times in one run. */
const skippedLinks = new Set();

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
 * The files under a folder, in order. Leaves out hidden files and folders and `node_modules`. A folder that links lead
 * to is visited once. A link that leads nowhere or is not followed gets a warning.
 * @param {string} folder
 * @param {RegExp} pattern What their names must match.
 */
export function filesUnder(folder, pattern) {
  const files = [];
  const visited = new Set();
  // Links wait until the real folders are done, so that a file is found under its own path if possible.
  const [folders, links] = [[folder], /** @type {string[]} */ ([])];
  for (let next = folders.pop(), linksDone = 0; next !== undefined; next = folders.pop() ?? links[linksDone++]) {
    for (const entry of unvisitedEntries(next, visited)) {
      if (entry.name.startsWith(".") || entry.name === "node_modules") continue;
      const path = join(next, entry.name);
      const target = entry.isSymbolicLink() ? statusOf(path) : entry;
      const warning = target?.isDirectory() && entry.isSymbolicLink() && reasonToSkip(path, folder, links);
      if (warning) warnOnce(warning, path);
      else if (target?.isDirectory()) (entry.isSymbolicLink() ? links : folders).push(path);
      else if (pattern.test(entry.name)) files.push(path);
      else if (!target && !/\.raft$/i.test(path)) warnOnce("broken_link", path);
    }
  }
  return files.sort();
}

/**
 * @param {string} folder
 * @param {Set<string>} visited Real paths, to which this folder's is added.
 */
function unvisitedEntries(folder, visited) {
  try {
    const realPath = realpathSync(folder);
    if (visited.has(realPath)) return [];
    visited.add(realPath);
    return readdirSync(folder, { withFileTypes: true });
  } catch (reason) {
    // A static site generator may be deleting its output at this moment.
    if (/** @type {NodeJS.ErrnoException} */ (reason).code === "ENOENT") return [];
    throw unreadable(folder, reason);
  }
}

/**
 * The name of the warning for a link to a folder that must not be searched, or else undefined.
 * @param {string} link
 * @param {string} root The folder in which the search began.
 * @param {string[]} links The links that the search follows.
 */
function reasonToSkip(link, root, links) {
  const wayFrom = (/** @type {string} */ folder) => relative(realpathSync(folder), realpathSync(link)).split(sep);
  const entered = [root, ...links.filter((outer) => link.startsWith(outer + sep))];
  if (entered.some((folder) => wayFrom(folder).every((part) => part === ".."))) return "link_above";
  return wayFrom(root).includes("node_modules") ? "link_to_packages" : undefined;
}

/** @type {(textName: string, link: string) => void} */
function warnOnce(textName, link) {
  if (!skippedLinks.has(link)) console.error(words(textName, link));
  skippedLinks.add(link);
}

/**
 * The file that a link leads to, even if it does not exist yet. Any other path is returned unchanged.
 * @param {string} path
 * @returns {string}
 */
export function linkTarget(path) {
  try {
    const target = readlinkSync(path);
    const status = statSync(path, { throwIfNoEntry: false });
    if (status && !status.isFile()) return path;
    // `join` would resolve `..` wrongly inside a linked folder.
    return linkTarget(isAbsolute(target) ? target : dirname(path) + sep + target);
  } catch {
    // The path is not a link, or its links form a loop.
    return path;
  }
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
