// Loads the editor and the class list (`web/teaching/`) when they are first opened, and connects them to the program.
//
// The editor is for writing scenarios, and the class list grades students' links. Each is a "tool": a script that fills
// an empty element, its "box", which the WebAssembly program has rendered for it.

import { afterFrame } from "../pauses.js";
import { fragmentLink } from "../sharing/links.js";
import { LoadError, loadScript } from "../loading/loader.js";
import { loadProgram } from "../loading/program.js";
import { requestPersistentStorage } from "./persistence.js";
import { sourceOf } from "../sharing/save.js";
import { pack } from "../opening/scenario.js";
import { leaveToScript } from "../host/translation.js";
import { fileTag } from "../words.js";

/** @typedef {import("../lifecycle.js").Lifecycle} Lifecycle */

/** The session storage key that holds the editor's text while it is open, so that a reload can reopen it. */
export const OPEN_DRAFT = "raft-playground-open-draft";

/**
 * The loaded tools, keyed by the element that each one fills.
 * @type {WeakMap<Element, any>}
 */
const tools = new WeakMap();
/** The playgrounds that have told the reader that a tool could not be loaded. */
const failedPlaygrounds = new WeakSet();

/**
 * @param {Lifecycle} instance
 * @returns {import("../web.js").Editor | undefined}
 */
export function editorOf({ mount }) {
  const box = mount?.querySelector(".editor");
  return box ? tools.get(box) : undefined;
}

/**
 * Opens the editor on an example, on a script, on a figure's template, or else on the draft from before a reload.
 * @param {Lifecycle} instance
 * @param {{ example?: string, script?: string, isNewFigure?: boolean }} what
 */
export async function openEditor(instance, { example, script, isNewFigure }) {
  // A phone shows an example as a figure, which has no box for the editor.
  if (!instance.mount?.querySelector(".editor")) {
    await afterFrame();
    instance.playground?.leaveFigure();
    await afterFrame();
  }
  await withTool(instance, ".editor", async (box, playground) => {
    const [{ Editor }, web, text] = await Promise.all([
      loadScript("editor.js"),
      loadProgram(),
      example ? sourceOf(example) : script,
    ]);
    const copyHomework = (/** @type {string} */ source) => copyLater(homeworkLink(source));
    const isInFolder = Boolean(box.closest(".in-folder"));
    const options = { playground, web, copyHomework, requestPersistentStorage, isInFolder, storageKey: OPEN_DRAFT };
    // Loading CodeMirror, creating the editor and showing it each take most of a frame.
    await afterFrame();
    if (!tools.has(box)) tools.set(box, new Editor(box, options));
    await afterFrame();
    if (isNewFigure) await tools.get(box).openNewFigure(instance.locale.lang);
    else await tools.get(box).open(instance.locale.lang, text);
  });
}

/**
 * @param {Lifecycle} instance
 * @param {import("../web.js").ClassFile} [file] The links to grade.
 */
export async function openClass(instance, file) {
  await withTool(instance, "dialog.class", async (box) => {
    const { lang } = instance.locale;
    const files = [loadScript("class.js"), loadScript(`examples.${fileTag(lang)}.js`)];
    const [web, { ClassDialog }, examples] = await Promise.all([loadProgram(), ...files]);
    if (!tools.has(box)) tools.set(box, new ClassDialog(box, homeworkLink));
    tools.get(box).open(lang, new web.Grader(lang, examples.default), file);
  });
}

/**
 * Calls `open` with a tool's box, and tells the reader if the tool's files cannot be loaded.
 * @param {Lifecycle} instance
 * @param {string} selector Selects the element that the tool fills.
 * @param {(box: Element, playground: import("../web.js").Playground) => Promise<void>} open
 */
export async function withTool({ mount, playground }, selector, open) {
  const box = mount?.querySelector(selector);
  if (!box || !playground) return;
  leaveToScript(box);
  try {
    await open(box, playground);
    // Clear an earlier failure to load, but not a note about the file that the tool has opened.
    if (failedPlaygrounds.delete(playground)) playground.report("", "");
  } catch (reason) {
    if (!(reason instanceof LoadError)) throw reason;
    failedPlaygrounds.add(playground);
    if (reason.isOutdated) playground.outdated();
    else playground.report("not-loaded", "");
  }
}

/**
 * The link to a puzzle without its solution and hint.
 * @param {string | Promise<string | undefined>} source
 */
export async function homeworkLink(source) {
  const text = (await loadProgram()).withoutSolution((await source) ?? "");
  if (!text) throw new Error("This is not a puzzle.");
  return fragmentLink(`puzzle=${await pack(text)}`);
}

/**
 * Copies text that is still being generated to the clipboard, and returns whether that worked. Safari only allows
 * copying during the click.
 * @param {Promise<string>} text
 */
export async function copyLater(text) {
  try {
    const content = text.then((ready) => new Blob([ready], { type: "text/plain" }));
    await navigator.clipboard.write([new ClipboardItem({ "text/plain": content })]);
    return true;
  } catch {
    return false;
  }
}
