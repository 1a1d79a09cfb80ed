#!/usr/bin/env node
// `raft-playground render`: draws a scenario with the page's own program, and without a browser.

import { createReadStream, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, extname } from "node:path";
import { Readable } from "node:stream";
import { parseArgs } from "node:util";

import loadingTexts from "texts:loading";
import renderTexts from "texts:render";

import { posterTag } from "./clips/embed-code.js";
import { NAMES, VERSION } from "./element/built.js";
import { opened } from "./element/scenario.js";
import { readScript } from "./element/script-file.js";
import { wordsOf } from "./element/words.js";

const OPTIONS = /** @type {const} */ ({
  output: { type: "string", short: "o" },
  step: { type: "string" },
  strip: { type: "boolean" },
  theme: { type: "string", default: "light" },
  lang: { type: "string", default: "en" },
  help: { type: "boolean", short: "h" },
  version: { type: "boolean" },
});
const CHOICES = { theme: ["light", "dark"], lang: Object.keys(NAMES).flatMap((name) => /^texts\.(.+)\.js$/.exec(name)?.[1] ?? []) };
// The exit codes for a figure that is wrong, for a command line that is, and for a scenario that exceeds a limit.
const WRONG_FIGURE = 1;
const WRONG_USAGE = 2;
const TOO_LARGE = 2;

const words = wordsOf(String(parseArgs({ options: OPTIONS, strict: false }).values.lang), renderTexts, loadingTexts);
const { values: flags, positionals: [command, file, ...extra] } = orExit(() => parseArgs({ options: OPTIONS, allowPositionals: true }), String, WRONG_USAGE);
flags.lang = flags.lang.replace(/^zh-CN$/i, "zh");

if (flags.help) console.log(help());
else if (flags.version) console.log(VERSION);
else await render();

async function render() {
  orExit(checkUsage, String, WRONG_USAGE);
  const stream = /** @type {ReadableStream<Uint8Array<ArrayBuffer>>} */ (Readable.toWeb(createReadStream(file)));
  const script = await readScript(stream, words).catch((reason) =>
    exit(words("script_not_read", file, reason.message), reason instanceof RangeError ? TOO_LARGE : WRONG_FIGURE),
  );
  const web = await loadProgram();
  const [svg, caption] = draw(web, script);
  const { output } = flags;
  if (output) orExit(() => replaceFile(output, `${svg}\n`), (why) => words("not_written", output, why));
  else console.log(svg);
  if (output && !flags.strip) console.log(posterTag(basename(output), svg, caption));
}

function checkUsage() {
  if (command !== "render" || !file || extra.length) throw new Error(help());
  if (flags.strip && flags.step !== undefined) throw new Error(words("conflict", "--step", "--strip"));
  if (flags.output !== undefined && extname(flags.output).toLowerCase() !== ".svg") throw new Error(words("not_svg", flags.output));
  for (const name of /** @type {const} */ (["theme", "lang"])) {
    if (!CHOICES[name].includes(flags[name])) throw new Error(words("bad_value", `--${name}`, flags[name], CHOICES[name].join(", ")));
  }
}

function help() {
  const rows = [
    ["-o, --output FILE.svg", words("output")],
    ["--step N", words("step")],
    ["--strip", words("strip")],
    [`--theme ${CHOICES.theme.join("|")}`, words("theme")],
    [`--lang ${CHOICES.lang.join("|")}`, words("lang")],
  ];
  const options = rows.map(([flag, about]) => `  ${flag.padEnd(24)}${about}`);
  return [words("usage", "raft-playground render FILE.raft [OPTIONS]"), "", words("about"), "", ...options].join("\n");
}

async function loadProgram() {
  const address = (/** @type {string} */ name) => new URL(NAMES[name], import.meta.url);
  /** @type {typeof import("./element/web.js")} */
  const web = await import(address("bindings.js").href);
  await web.default({ module_or_path: readFileSync(address("web_bg.wasm")) });
  web.installTexts(flags.lang, (await import(address(`texts.${flags.lang}.js`).href)).default);
  return web;
}

/**
 * Returns the image, and for a poster its alt text. Exits if the script fails.
 * @param {typeof import("./element/web.js")} web
 * @param {string} script
 */
function draw(web, script) {
  const figure = new web.Figure({ seed: "1", theme: flags.theme, lang: flags.lang, languages: [], autoplay: false, readonly: true, fullPage: false });
  try {
    const failure = figure.play(script, flags.step ?? String(opened(script).step));
    const note = figure.note();
    if (note) console.error(`${file}: ${note}`);
    if (failure) throw new Error(failure);
    return flags.strip ? [figure.strip()] : figure.poster();
  } catch (reason) {
    return exit(`${file}: ${/** @type {Error} */ (reason).message}`, figure.exceedsLimit() ? TOO_LARGE : WRONG_FIGURE);
  }
}

/**
 * Leaves the old file alone unless the new one is complete.
 * @type {(path: string, content: string) => void}
 */
function replaceFile(path, content) {
  const draft = `${path}.${process.pid}.tmp`;
  mkdirSync(dirname(path), { recursive: true });
  try {
    writeFileSync(draft, content);
    renameSync(draft, path);
  } finally {
    rmSync(draft, { force: true });
  }
}

/**
 * @template T
 * @param {() => T} attempt
 * @param {(why: string) => string} describe
 * @returns {T}
 */
function orExit(attempt, describe, code = WRONG_FIGURE) {
  try {
    return attempt();
  } catch (reason) {
    return exit(describe(/** @type {Error} */ (reason).message), code);
  }
}

/** @type {(message: string, code: number) => never} */
function exit(message, code) {
  console.error(message);
  return process.exit(code);
}
