// `raft-playground copy`: puts the element and the full page into a folder of a site.
//
// A manifest in that folder has the hash of each file that was written. Only those files are ever replaced or deleted.

import { createHash } from "node:crypto";
import { readFileSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";

import { NAMES } from "../element/built.js";
import { contentOf, packaged, replaceFile } from "./files.js";
import { Refusal } from "./refusal.js";
import { STUB, stubNames } from "./stubs.js";
import { words } from "./words.js";

// The name starts with a dot so that static site generators don't publish the manifest.
const MANIFEST = ".raft-playground.json";
const NAMES_SHOWN_MAX = 5;

/** @param {string} folder */
export function copy(folder) {
  const files = readSiteFiles();
  const oldHashes = readManifest(folder);
  const newHashes = Object.fromEntries([...files].map(([name, content]) => [name, hashOf(content)]));

  // Refuse before writing anything if a file that we would replace was written or edited by someone else.
  const conflicts = [...files.keys()].filter((name) => {
    const hash = hashOnDisk(folder, name);
    return hash !== undefined && hash !== oldHashes[name] && hash !== newHashes[name];
  });
  if (conflicts.length > 0) throw new Refusal(words("in_the_way", folder, abbreviateNames(conflicts)));

  for (const [name, content] of files) {
    if (hashOnDisk(folder, name) !== newHashes[name]) replaceFile(join(folder, name), content);
  }

  // Delete the files that only an earlier version needed, unless they have been edited.
  const outdated = readdirSync(folder).filter((name) => Object.hasOwn(oldHashes, name) && !files.has(name));
  const unedited = outdated.filter((name) => hashOnDisk(folder, name) === oldHashes[name]);
  for (const name of unedited) rmSync(join(folder, name));

  replaceFile(join(folder, MANIFEST), `${JSON.stringify(newHashes, null, 2)}\n`);
  console.log(words("copied", files.size, folder));
}

/**
 * A file's hash, or undefined if the file does not exist.
 * @param {string} folder
 * @param {string} name
 */
function hashOnDisk(folder, name) {
  const content = contentOf(join(folder, name));
  return content && hashOf(content);
}

/** @param {string[]} names */
function abbreviateNames(names) {
  const shown = names.slice(0, NAMES_SHOWN_MAX);
  if (names.length > NAMES_SHOWN_MAX) shown.push("…");
  return shown.join(", ");
}

/** The content of each file that a site needs, by name. The build fills in `NAMES`. */
function readSiteFiles() {
  const read = (/** @type {string} */ name) => {
    const content = readFileSync(packaged(name));
    // The pages must not link to the tutorial, which is left out; see `lifecycle.js`.
    return name.endsWith(".html")
      ? Buffer.from(content.toString().replace("<html ", "<html data-without-tutorial "))
      : content;
  };
  const names = [...Object.values(NAMES), "LICENSES.txt"].sort();
  const files = new Map(names.map((name) => [name, read(name)]));
  for (const name of stubNames(names)) files.set(name, Buffer.from(STUB));
  return files;
}

/**
 * The hash of each file that the previous `copy` wrote, by name. A missing or damaged manifest counts as empty.
 * @param {string} folder
 * @returns {Record<string, string | undefined>}
 */
function readManifest(folder) {
  const text = contentOf(join(folder, MANIFEST))?.toString();
  try {
    return { ...JSON.parse(text ?? "{}") };
  } catch {
    return {};
  }
}

/**
 * Ignores carriage returns, which Git adds to a checkout on Windows.
 * @param {Buffer} content
 */
const hashOf = (content) =>
  createHash("sha256").update(content.toString("latin1").replaceAll("\r", ""), "latin1").digest("hex");
