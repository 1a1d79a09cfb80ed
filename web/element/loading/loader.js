// Loads a build's files from next to the entry script, from the folder that the page names, or from a bundle.
//
// File names contain a hash, so callers pass the plain name and `NAMES` translates it. "A bundle" means that the site's
// own bundler has processed our scripts. Their URLs are then unknown, and only the functions in `IMPORTS` reach them.

import { folderFromMeta } from "../opening/address.js";
import { ENTRY, IMPORTS, NAMES } from "../built.js";

/**
 * The folder that holds the files, as set by `findFolder`. A bundle has none.
 * @type {string | undefined}
 */
export let folder;

/**
 * How many times each script has failed to load.
 * @type {Record<string, number>}
 */
const failureCounts = {};

/**
 * The Trusted Types policy for the worker's URL, created on first use.
 * @type {{ createScriptURL(address: string): string } | undefined}
 */
let workerPolicy;

export class LoadError extends Error {
  /**
   * @param {string} file
   * @param {unknown} reason
   * @param {boolean} isOutdated Whether another build has replaced this one.
   */
  constructor(file, reason, isOutdated) {
    const remedy = isOutdated
      ? "The playground has been updated: reload the page."
      : "If it is missing, copy all of the playground files into a folder on your site and point to that folder " +
        'with <meta name="raft-playground" content="/folder/">.';
    super(`${file} could not be loaded (${reason}). ${remedy}`);
    this.isOutdated = isOutdated;
  }
}

async function findFolder() {
  folder ??= folderFromMeta() ?? (await loadScript("folder.js")).default;
  return folder;
}

/**
 * Imports a module, or throws a `LoadError`. Calling it again after a failure makes a new request.
 * @param {string} name The file's name, without its hash.
 * @returns {Promise<any>}
 */
export async function loadScript(name) {
  const metaFolder = folderFromMeta();
  const file = NAMES[name];
  const earlierFailures = failureCounts[name] ?? 0;
  try {
    const script = metaFolder ? import(metaFolder + file) : IMPORTS[name]();
    return await script.catch((reason) => {
      if (!earlierFailures) throw reason;
      // Some browsers never refetch a URL that has failed. Only the error message reveals the URL that a bundler chose.
      const address = /\bhttps?:\/\/[^\s?]+/.exec(reason)?.[0] ?? (metaFolder ?? "./") + file;
      return import(address + "?again=" + earlierFailures);
    });
  } catch (reason) {
    failureCounts[name] = earlierFailures + 1;
    throw new LoadError((metaFolder ?? "") + file, reason, await isOutdated());
  }
}

/**
 * Fetches a WebAssembly file, or throws a `LoadError`.
 * @param {string} name The file's name, without its hash.
 */
export async function fetchWasm(name) {
  if (!(await findFolder())) return unpackWasm(name);

  const address = folder + NAMES[name];
  try {
    const response = await fetch(address);
    if (!response.ok) throw response.status;
    // Many servers return their home page for any unknown URL.
    if (response.headers.get("content-type")?.includes("html")) throw "it is a web page";
    return response;
  } catch (reason) {
    throw new LoadError(address, reason, await isOutdated());
  }
}

/**
 * Bundlers do not agree on how to copy a WebAssembly file, so a bundle has it packed into a script.
 * @param {string} name
 */
async function unpackWasm(name) {
  const base64 = (await loadScript(name)).default;
  const gzipped = Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));
  const program = new Blob([gzipped]).stream().pipeThrough(new DecompressionStream("gzip"));
  return new Response(program, { headers: { "content-type": "application/wasm" } });
}

/**
 * Starts a worker. Throws if the page's policy forbids that, or if the script comes from another origin or a bundle.
 * @param {string} name The script's name, without its hash.
 * @param {string} policy The name of the Trusted Types policy.
 */
export function startWorker(name, policy) {
  if (!folder) throw new Error("A bundled build has no worker script.");
  const address = folder + NAMES[name];
  workerPolicy ??= /** @type {any} */ (globalThis).trustedTypes?.createPolicy(policy, {
    createScriptURL: () => address,
  });
  return new Worker(workerPolicy?.createScriptURL(address) ?? address, { type: "module" });
}

/**
 * Whether the entry script on the server now refers to different files. The request also refreshes the script in the
 * browser's cache, which reloading the page would not do.
 */
async function isOutdated() {
  const loaded = [
    ...[...document.scripts].map(({ src }) => src),
    ...performance.getEntriesByType("resource").map(({ name }) => name),
  ];
  const entry = loaded.find((address) => address.split("?")[0].endsWith(`/${ENTRY}`));
  const response = entry && (await fetch(entry, { cache: "reload" }).catch(() => undefined));
  if (!response || !response.ok || !response.headers.get("content-type")?.includes("javascript")) return false;
  const script = await response.text().catch(() => undefined);
  if (script === undefined) return false;
  return Object.values(NAMES).some((file) => !script.includes(file));
}
