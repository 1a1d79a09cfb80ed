// Loads the code for clips and strips (`web/clips/`) when it is first used, and connects it to the program.
//
// The dialog for clips and strips also makes figures.
//
// `opener.example` names the open example and its position, as in `split-vote&step=2`. It is empty if none is open.

import { SUMMARY } from "../api/summary.js";
import { afterFrame } from "../pauses.js";
import { targetKind } from "../opening/link-parser.js";
import { describeEmbedding, fragmentLink, subjectOf, traceLink, withoutSolutions } from "./links.js";
import { loadScript } from "../loading/loader.js";
import { loadProgram } from "../loading/program.js";
import { sourceOf } from "./save.js";
import { exampleOrigin, unpack } from "../opening/scenario.js";
import { editorOf, withTool } from "../full-page/teaching.js";

/** @typedef {import("../lifecycle.js").Lifecycle} Lifecycle */

/**
 * The `ClipDialog` that fills each playground's `<dialog>`, kept for the next time it opens.
 * @type {WeakMap<Element, any>}
 */
const dialogs = new WeakMap();

/**
 * Opens the dialog that makes a clip, a strip or a figure of what the playground shows.
 * @param {Lifecycle} instance
 * @param {"clip" | "strip" | "figure"} kind
 * @param {boolean} wasPlaying Whether to resume when the dialog closes.
 * @param {boolean} keepsSolution Whether links and code have a custom puzzle's solution.
 */
export async function openClipDialog(instance, kind, wasPlaying, keepsSolution) {
  const { element, opener } = instance;
  const linkTo = (/** @type {string} */ fragment) => {
    // The dialog links to a moment by its URL fragment. A trace's moments have none, so it links to the whole trace.
    if (!fragment) return traceLink(opener);
    return fragmentLink(keepsSolution ? fragment : withoutSolutions(element, fragment));
  };
  await withTool(instance, "dialog.clip", async (dialogElement, playground) => {
    const { ClipDialog } = await loadScript("clip.js");
    if (!dialogs.has(dialogElement)) dialogs.set(dialogElement, new ClipDialog(dialogElement));
    const dialog = dialogs.get(dialogElement);

    // A figure is offered as an HTML element and, if possible, as an image.
    const figure = kind === "figure" ? await embeddingOf(instance, keepsSolution) : undefined;
    const image = figure && (await imageOf(instance, figure));
    // Whether the page is served from the playground's own folder.
    const isInFolder = Boolean(dialogElement.closest(".in-folder"));
    await afterFrame();
    if (instance.playground !== playground) return;
    const clip = figure ? playground.clipOfMoment() : playground.clip();
    await afterFrame();
    dialog.open({ kind, clip, lang: instance.locale.lang, linkTo, isInFolder, figure, image });
    if (wasPlaying) dialogElement.addEventListener("close", () => element.play(), { once: true });
  });
}

/**
 * Describes the element that embeds the current content. An example is embedded at its current step, with its script
 * if it is not built in. Any other cluster is embedded at the current moment.
 * @param {Lifecycle} instance
 * @param {boolean} keepsSolution
 */
export async function embeddingOf({ element, opener }, keepsSolution) {
  const subject = subjectOf(element, opener.example, keepsSolution);
  const [id] = subject.example.split("&");
  const isPuzzle = id !== "" && targetKind(subject.example) === "puzzle";
  const { example, nowUs } = element[SUMMARY]();
  // Only an example has steps. The time before its first caption belongs to step 1.
  const hasSteps = id !== "" && !isPuzzle;
  const step = hasSteps && example?.step ? example.step : 1;
  const start = { ...subject, example: hasSteps ? `${id}&step=${step}` : id };
  const embedded = { ...describeEmbedding(element, start), nowUs, step, isPuzzle };

  // A teacher's task cannot be spelled out in attributes, so its link is embedded unchanged.
  if (!id || embedded.hasTask) return { ...embedded, script: undefined };
  const script = exampleOrigin(id) === "custom" ? await unpack(id) : undefined;

  // Spell out the example in readable attributes. An inline script takes the place of the ID.
  const attributes = Object.entries(embedded.attributes).filter(([name]) => name !== "example" && name !== "puzzle");
  if (!script) attributes.unshift([targetKind(subject.example), id]);
  if (hasSteps) attributes.push(["step", String(step)]);
  return { ...embedded, attributes: Object.fromEntries(attributes), script };
}

/**
 * What the dialog needs for a figure's image: the open example's script, or else one that reproduces the cluster.
 * @param {Lifecycle} instance
 * @param {Awaited<ReturnType<typeof embeddingOf>>} embedded
 */
export async function imageOf(instance, { attributes, hasTask, isPuzzle, linkWithTable }) {
  const { element, opener } = instance;
  // An image cannot carry a task or open the failure table, and a puzzle's script would give its solution away.
  if (hasTask || linkWithTable || isPuzzle) return undefined;

  const [id] = opener.example.split("&");
  const [program, exampleScript] = await Promise.all([loadProgram(), id ? sourceOf(id) : ""]);
  const { names } = element[SUMMARY]();
  /** @param {string} text */
  const withServerNames = (text) => (names.length > 0 ? program.withHeading(text, "names", names.join(", ")) : text);

  /**
   * @param {number | undefined} untilUs Where a generated script ends. The default is the current time.
   * @param {import("../web.js").Watcher} watcher
   */
  const script = async (untilUs, watcher) => {
    if (!exampleScript) {
      const written = await instance.requirePlayground().script(untilUs, watcher);
      watcher.signal.throwIfAborted();
      return withServerNames(written ?? "");
    }
    // An example's script already has its own names, unless the attribute overrides them.
    return attributes.names ? withServerNames(exampleScript) : exampleScript;
  };
  /** @type {"author" | "reader"} */
  const audience = editorOf(instance) ? "author" : "reader";
  return { web: program, script, audience };
}

/**
 * Implements the element's `toGIF` and `toStrip` methods.
 * @param {Lifecycle} instance
 * @param {"toGIF" | "toStrip"} method
 * @param {unknown} options
 * @returns {Promise<Blob>}
 */
export async function makeFile(instance, method, options) {
  // Copy the history first, because the cluster keeps playing while the script loads.
  const clip = await instance.resultOf("question", (playground) => playground.clip());
  try {
    const makers = await loadScript("clip.js");
    return await makers[method](clip, options);
  } finally {
    clip.free();
  }
}
