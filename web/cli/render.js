// `raft-playground render`: decides where each image goes, and writes, checks or keeps updating it.

import { basename, extname, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

import { posterTag } from "../clips/embed-code.js";
import { STAMP_PREFIX, kilobytes, secondsAndFrames } from "../clips/reel.js";
import { sourceIn } from "../element/images/image-file.js";
import { STDIO_PATH, formatOf, wrongUsage } from "./command-line.js";
import { draw, scriptName } from "./draw.js";
import { contentOf, filesUnder, linkTarget, replaceFile, statusOf } from "./files.js";
import { missingGlyphsIn } from "./pixels.js";
import { FAILED, Refusal, asRefusal, report } from "./refusal.js";
import { quoted } from "./shell.js";
import { findVariant, possibleLooks } from "./variants.js";
import { words } from "./words.js";

/** @typedef {import("./command-line.js").Flags} Flags */
/** @typedef {import("./draw.js").Drawing} Drawing */
/** @typedef {{ command: string }} Stale An image that is missing or out of date, and the command that draws only it. */
/** @typedef {"current" | "written" | "other-options" | "failed" | Stale} Outcome */

// Polling also sees editors that replace a file, and folders that are mounted into a container.
const WATCH_MS = 200;

/** @type {(paths: string[], flags: Flags) => Promise<void>} */
export async function render(paths, flags) {
  checkUsage(paths, flags);
  const folders = paths.filter(isFolder);
  if (flags.check) folders.flatMap((folder) => filesUnder(folder, /\.raft\.(svg|gif)$/i)).forEach(warnOfLostScript);

  if (flags.watch && paths.every(statusOf)) await watch(paths, flags);
  else if (paths.length > 1 || folders.length > 0 || flags.check || flags.watch) await updateAll(paths, flags);
  else await renderOne(paths[0], flags);
}

/**
 * Refuses the flags that don't apply to these paths.
 * @type {(paths: string[], flags: Flags) => void}
 */
function checkUsage(paths, { output, step, strip, check, watch }) {
  const folder = paths.find(isFolder);
  const stepFlag = (strip && "--strip") || (step !== undefined && "--step");
  if (folder && output !== undefined) throw wrongUsage(words("output_of_folder", folder));
  if (folder && stepFlag) throw wrongUsage(words("step_of_folder", folder, stepFlag));

  const forOneScript = stepFlag || (output !== undefined && "-o") || (paths.includes(STDIO_PATH) && STDIO_PATH);
  if (forOneScript && paths.length > 1) throw wrongUsage(words("needs_one_script", forOneScript, paths.length));

  const modeFlag = (check && "--check") || (watch && "--watch");
  if (modeFlag && [...paths, output].includes(STDIO_PATH)) throw wrongUsage(words("needs_file", modeFlag));
}

/** @param {string} path */
const isFolder = (path) => path !== STDIO_PATH && Boolean(statusOf(path)?.isDirectory());

/**
 * The scripts that these paths name or contain, each of them once.
 * @param {string[]} paths
 */
function findScripts(paths) {
  const scripts = paths.flatMap((path) => (isFolder(path) ? filesUnder(path, /\.raft$/i) : path));
  return [...new Map(scripts.map((script) => [resolve(script), script])).values()];
}

/**
 * This is only a warning, because an image that was saved from the page has never had a script file.
 * @param {string} image
 */
function warnOfLostScript(image) {
  const script = image.slice(0, -extname(image).length);
  // A clip carries no script.
  const isClip = formatOf(image) === "gif";
  if (!isClip && !sourceIn(String(contentOf(image)))) console.error(words("stripped", image));
  else if (!statusOf(script)) console.error(words(isClip ? "orphan_clip" : "orphan", image, script));
}

/** @type {(file: string, flags: Flags) => Promise<void>} */
async function renderOne(file, flags) {
  const { output = STDIO_PATH } = flags;
  const drawing = await draw(file, output, flags);
  if (output === STDIO_PATH) {
    if (drawing.format === "gif" && process.stdout.isTTY) throw wrongUsage(words("gif_on_terminal"));
    if (drawing.format === "svg" && flags.width !== undefined) throw wrongUsage(words("width_of_svg"));
    const content = await drawing.content();
    process.stdout.write(content);
    if (drawing.delays) console.error(words("piped_clip", scriptName(file), ...clipFacts(drawing.delays, content)));
  } else if (drawing.format === "svg") {
    replaceFile(linkTarget(output), await drawing.content());
    if (drawing.poster) console.log(posterTag(basename(output), drawing.poster.svg, drawing.poster.alternative));
  } else if (isCurrent(output, drawing)) {
    console.log(words("unchanged", file));
  } else {
    await write(output, drawing);
  }
}

/** @type {(output: string, drawing: Drawing) => Promise<void>} */
async function write(output, drawing) {
  const { delays } = drawing;
  const content = await drawing.content();
  replaceFile(linkTarget(output), content);
  console.log(delays ? words("written_clip", output, ...clipFacts(delays, content)) : words("written", output));
}

/** @type {(delays: number[], content: { length: number }) => number[]} */
const clipFacts = (delays, content) => [...secondsAndFrames(delays), kilobytes(content.length)];

/** @type {(output: string, drawing: Drawing) => boolean} */
function isCurrent(output, drawing) {
  const old = contentOf(output);
  return old !== undefined && drawing.matches(old);
}

/** @type {(paths: string[], flags: Flags) => Promise<void>} */
async function updateAll(paths, flags) {
  // A site may have no figures yet, but checking none is probably a mistake.
  for (const path of paths) {
    if (findScripts([path]).length === 0) report(new Refusal(words("no_scripts", path), flags.check ? FAILED : 0));
  }
  const scripts = findScripts(paths);
  if (scripts.length === 0) return;

  /** @type {Outcome[]} */
  const outcomes = [];
  for (const script of scripts) outcomes.push(await updateImage(script, flags));

  const commands = outcomes.filter((outcome) => typeof outcome === "object").map((stale) => stale.command);
  const hasOtherOptions = outcomes.includes("other-options");
  if (commands.length > 0) {
    console.error(hasOtherOptions ? [words("how_to_update_each"), ...commands].join("\n  ") : words("how_to_update"));
  } else if (!hasOtherOptions && !outcomes.includes("failed")) {
    console.log(words("up_to_date", scripts.length));
  }
}

/**
 * Reports a failure instead of throwing it, so that one run names every script that needs attention.
 * @type {(script: string, flags: Flags) => Promise<Outcome>}
 */
async function updateImage(script, flags) {
  try {
    if (formatOf(script) && flags.output === undefined) throw new Refusal(words("image_needs_output", script));
    const drawing = await draw(script, flags.output, flags);
    const { output = `${script}.${drawing.format}` } = flags;
    if (flags.output === undefined && isForeign(output)) {
      const { theme, lang, width } = flags;
      throw new Refusal(words("foreign_image", output, commandFor(script, output, { theme, lang, width })));
    }
    const leftover = await staleLeftover(script, drawing, flags);
    if (leftover) {
      const message = words("stale_leftover", leftover.path, output, leftover.command);
      if (flags.check) report(new Refusal(message));
      else console.error(message);
    }

    // Rewriting an unchanged image would make the site rebuild.
    if (isCurrent(output, drawing)) return leftover ? "failed" : "current";
    if (scriptDecides(flags) && statusOf(output)) {
      const { theme, lang, width } = flags;
      const otherStep = await findVariant(script, output, [{ theme, lang, width }], true);
      if (otherStep.isCurrent) {
        console.log(words("kept", output, argumentsFor(otherStep.advised).join(" ")));
        return leftover ? "failed" : "current";
      }
    }
    if (flags.check) return await reportMismatch(script, output, drawing, flags);
    await write(output, drawing);
    return leftover ? "failed" : "written";
  } catch (reason) {
    // A new `Refusal` has the default exit code, whichever way this script failed.
    report(new Refusal(asRefusal(reason).message));
    return "failed";
  }
}

/**
 * Whether there is a file at this path that neither this command nor the page has drawn.
 * @param {string} image
 */
function isForeign(image) {
  const content = contentOf(image);
  if (!content) return false;
  return formatOf(image) === "svg" ? !sourceIn(String(content)) : !content.includes(STAMP_PREFIX);
}

/**
 * Says why an image fails `--check`. One that was only drawn with other options is not stale, so that nobody is
 * advised to overwrite it.
 * @type {(script: string, output: string, drawing: Drawing, flags: Flags) => Promise<Outcome>}
 */
async function reportMismatch(script, output, { frames, format }, flags) {
  const looks = possibleLooks(output, flags);
  const isOwnImage = resolve(output) === resolve(`${script}.${format}`);
  const variant = statusOf(output) && (await findVariant(script, output, looks, isOwnImage));
  if (variant?.isCurrent) {
    report(new Refusal(words("other_options", output, `${commandFor(script, output, variant.advised)} --check`)));
    return "other-options";
  }
  report(new Refusal(words(variant ? "stale" : "missing", output)));
  const missingGlyphs = frames && (await missingGlyphsIn(frames));
  if (missingGlyphs) console.error(`${script}: ${missingGlyphs}`);
  const { theme, lang } = flags;
  const width = formatOf(output) === "svg" ? undefined : flags.width;
  return { command: commandFor(script, output, { theme, lang, width }) };
}

/** @param {Flags} flags */
const scriptDecides = ({ output, step, strip }) => output === undefined && step === undefined && !strip;

/**
 * The still beside a script that asks for a clip, or the clip beside one that asks for a still, if it is out of date.
 * It is never replaced or deleted, because the author may have drawn it with other options.
 * `command` draws it again.
 * @type {(script: string, drawing: Drawing, flags: Flags) => Promise<{ path: string, command: string } | undefined>}
 */
async function staleLeftover(script, { format }, flags) {
  const path = `${script}.${format === "gif" ? "svg" : "gif"}`;
  if (!scriptDecides(flags) || !statusOf(path)) return undefined;
  const { isCurrent, advised } = await findVariant(script, path, possibleLooks(path, flags));
  if (isCurrent) return undefined;
  return { path, command: commandFor(script, path, advised) };
}

/** @type {(script: string, output: string, flags: Flags) => string} */
const commandFor = (script, output, flags) =>
  ["raft-playground render", quoted(script), "-o", quoted(output), ...argumentsFor(flags)].join(" ");

/** @type {(flags: Flags) => string[]} */
const argumentsFor = (flags) =>
  Object.entries(flags)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => (value === true ? `--${name}` : `--${name} ${value}`));

/** @type {(paths: string[], flags: Flags) => Promise<never>} */
async function watch(paths, flags) {
  /** @type {Map<string, string>} */
  let drawnVersions = new Map();
  /** @param {boolean} reportsUnchanged Whether to say if an image needs no change, as after undoing a mistake. */
  const updateChanged = async (reportsUnchanged) => {
    const versions = new Map(findScripts(paths).map((script) => [script, versionOf(script)]));
    for (const [script, version] of versions) {
      if (!version || version === drawnVersions.get(script)) continue;
      const outcome = await updateImage(script, flags);
      if (outcome === "current" && reportsUnchanged) console.log(words("unchanged", script));
    }
    drawnVersions = versions;
  };
  await updateChanged(false);
  console.log(words("watching", paths.join(", ")));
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
