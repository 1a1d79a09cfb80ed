// `raft-playground render`: decides where each image goes, and writes, checks or keeps updating it.

import { basename } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

import { posterTag } from "../clips/embed-code.js";
import { sourceIn } from "../element/image-file.js";
import { STDIO_PATH, wrongUsage } from "./command-line.js";
import { draw } from "./draw.js";
import { contentOf, filesUnder, replaceFile, statusOf } from "./files.js";
import { FAILED, Refusal, report } from "./refusal.js";
import { words } from "./words.js";

/** @typedef {import("./command-line.js").Flags} Flags */
/** @typedef {"current" | "written" | "stale" | "failed"} Outcome */

// Polling also sees editors that replace a file, and folders that are mounted into a container.
const WATCH_MS = 200;

/** @type {(path: string, flags: Flags) => Promise<void>} */
export async function render(path, flags) {
  const isFolder = path !== STDIO_PATH && Boolean(statusOf(path)?.isDirectory());
  const modeFlag = (flags.check && "--check") || (flags.watch && "--watch");
  if (isFolder && flags.output !== undefined) throw wrongUsage(words("output_of_folder", path));
  if (isFolder && flags.strip) throw wrongUsage(words("step_of_folder", path, "--strip"));
  if (isFolder && flags.step !== undefined) throw wrongUsage(words("step_of_folder", path, "--step"));
  if (modeFlag && (path === STDIO_PATH || flags.output === STDIO_PATH)) throw wrongUsage(words("needs_file", modeFlag));

  if (isFolder && flags.check) filesUnder(path, /\.raft\.svg$/i).forEach(warnOfLostScript);
  const findScripts = () => (isFolder ? filesUnder(path, /\.raft$/i) : [path]);
  if (flags.watch && statusOf(path)) await watch(path, findScripts, flags);
  else if (isFolder || modeFlag) await updateAll(path, findScripts(), flags);
  else await renderOne(path, flags);
}

/**
 * This is only a warning, because an image that was saved from the page has never had a script file.
 * @param {string} image
 */
function warnOfLostScript(image) {
  const script = image.replace(/\.svg$/i, "");
  if (!sourceIn(String(contentOf(image)))) console.error(words("stripped", image));
  else if (!statusOf(script)) console.error(words("orphan", image, script));
}

/** @type {(file: string, flags: Flags) => Promise<void>} */
async function renderOne(file, flags) {
  const { output = STDIO_PATH } = flags;
  const drawing = await draw(file, output, flags);
  if (output === STDIO_PATH) {
    if (drawing.format === "gif" && process.stdout.isTTY) throw wrongUsage(words("gif_on_terminal"));
    process.stdout.write(await drawing.content());
  } else if (drawing.format === "svg") {
    replaceFile(output, await drawing.content());
    if (drawing.poster) console.log(posterTag(basename(output), drawing.poster.svg, drawing.poster.alternative));
  } else if (isCurrent(output, drawing)) {
    console.log(words("unchanged", file));
  } else {
    replaceFile(output, await drawing.content());
    console.log(words("written", output));
  }
}

/** @type {(output: string, drawing: import("./draw.js").Drawing) => boolean} */
function isCurrent(output, drawing) {
  const old = contentOf(output);
  return old !== undefined && drawing.matches(old);
}

/** @type {(path: string, scripts: string[], flags: Flags) => Promise<void>} */
async function updateAll(path, scripts, flags) {
  /** @type {Outcome[]} */
  const outcomes = [];
  for (const script of scripts) outcomes.push(await updateImage(script, flags));
  // A site may have no figures yet, but checking none is probably a mistake.
  if (scripts.length === 0) report(new Refusal(words("no_scripts", path), flags.check ? FAILED : 0));
  else if (outcomes.includes("stale")) console.error(words("how_to_update"));
  else if (!outcomes.includes("failed")) console.log(words("up_to_date", scripts.length));
}

/**
 * Reports a failure instead of throwing it, so that one run names every script that needs attention.
 * @type {(script: string, flags: Flags) => Promise<Outcome>}
 */
async function updateImage(script, flags) {
  try {
    const drawing = await draw(script, flags.output, flags);
    const { output = `${script}.${drawing.format}` } = flags;
    // Rewriting an unchanged image would make the site rebuild.
    if (isCurrent(output, drawing)) return "current";
    if (flags.check) {
      report(new Refusal(words(statusOf(output) ? "stale" : "missing", output)));
      return "stale";
    }
    replaceFile(output, await drawing.content());
    console.log(words("written", output));
    return "written";
  } catch (reason) {
    if (!(reason instanceof Refusal)) throw reason;
    // A new `Refusal` has the default exit code, whichever way this script failed.
    report(new Refusal(reason.message));
    return "failed";
  }
}

/** @type {(path: string, findScripts: () => string[], flags: Flags) => Promise<never>} */
async function watch(path, findScripts, flags) {
  /** @type {Map<string, string>} */
  let drawnVersions = new Map();
  /** @param {boolean} reportsUnchanged Whether to say if an image needs no change, as after undoing a mistake. */
  const updateChanged = async (reportsUnchanged) => {
    const versions = new Map(findScripts().map((script) => [script, versionOf(script)]));
    for (const [script, version] of versions) {
      if (!version || version === drawnVersions.get(script)) continue;
      const outcome = await updateImage(script, flags);
      if (outcome === "current" && reportsUnchanged) console.log(words("unchanged", script));
    }
    drawnVersions = versions;
  };
  await updateChanged(false);
  console.log(words("watching", path));
  for (;;) {
    await sleep(WATCH_MS);
    await updateChanged(true);
  }
}

/**
 * A string that changes whenever the file is saved. It is empty while an editor is replacing the file.
 * @param {string} path
 */
function versionOf(path) {
  const status = statusOf(path);
  return status ? `${status.ino} ${status.size} ${status.ctimeMs}` : "";
}
