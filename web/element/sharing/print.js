// In print, each playground is replaced by a picture with its caption.
//
// A browser does not wait for downloads before it prints. So if an element has not started and has no poster (an image
// from its author), it fetches what it needs in advance, and draws its picture when the reader prints.
//
// An `instance` is the state behind one element, and the "program" is the WebAssembly that draws the pictures.

import { loadScript } from "../loading/loader.js";
import { requestedContent } from "../api/options.js";
import { programRequested } from "../loading/program.js";
import { exampleOrigin, parseScenarioFile, unpack } from "../opening/scenario.js";
import { createBox } from "../host/shadow.js";
import { instances } from "../host/sheets.js";

/** @typedef {import("../lifecycle.js").Lifecycle} Lifecycle */

/**
 * The pictures that were added for the current print job.
 * @type {HTMLElement[]}
 */
const printouts = [];
/**
 * For each prepared element, a function that draws its picture without waiting for anything.
 * @type {WeakMap<Lifecycle, () => Element | undefined>}
 */
const painters = new WeakMap();

export function listenToPrinting() {
  // Server-side rendering has no `addEventListener`.
  globalThis.addEventListener?.("afterprint", removePrintouts);
  globalThis.addEventListener?.("beforeprint", () => {
    removePrintouts();
    instances.forEach(addPrintout);
  });
}

/**
 * Makes an element printable before it has started.
 * @param {Lifecycle} instance
 */
export async function prepareToPrint(instance) {
  const { element } = instance;
  // The element's content must be complete.
  if (document.readyState === "loading") {
    await new Promise((parsed) => addEventListener("DOMContentLoaded", parsed, { once: true }));
  } else {
    // Let the script that has added the element add its content too.
    await Promise.resolve();
  }
  // A lazy element must not trigger the program's download, so wait until something else does.
  if (element.getAttribute("loading") === "lazy") await programRequested;
  if (instance.isReady || instance.shadow.poster || !element.isConnected) return;

  // A trace is read in the background, which only a running playground can do.
  if (requestedContent(element).trace) {
    instance.start();
    return;
  }
  try {
    painters.set(instance, await loadPainter(instance));
  } catch {
    // The element reports the failure when it starts.
    painters.delete(instance);
  }
}

/**
 * Downloads what the element's picture needs, and returns a function that draws it synchronously.
 * @param {Lifecycle} instance
 */
async function loadPainter(instance) {
  const { element, locale } = instance;
  const { example } = requestedContent(element);
  // A built-in example comes from the library of examples. Anything else is played from a scenario's text.
  const isBuiltIn = example && exampleOrigin(example.id) === "built-in";
  const [program, scenario] = await Promise.all([instance.load(), isBuiltIn ? "" : loadScenario(instance)]);
  const library = isBuiltIn ? (await loadScript(`examples.${locale.lang}.js`)).default : undefined;
  const file = parseScenarioFile(scenario || "");

  return () => {
    // The attributes override the moment that the link or the file names.
    const step = element.getAttribute("step") || String(example?.step ?? file.step);
    const at = element.getAttribute("at") || example?.at;
    const figure = new program.Figure({ ...instance.options(), theme: "light" });
    try {
      if (isBuiltIn) figure.chooseExample(library, example.id);
      else if (file.text) figure.play(file.text, false);
      figure.open(step);
      if (at) figure.seek(String(at));
      figure.highlight(element.getAttribute("highlight") ?? "");
      return figure.sheet();
    } finally {
      // The figure lives in WebAssembly memory.
      figure.free();
    }
  };
}

/**
 * The text of the author's scenario, which is packed into an example's ID, in a file, or in the element itself.
 * @param {Lifecycle} instance
 */
function loadScenario({ element, opener }) {
  const { example, src, scenario } = requestedContent(element);
  if (example) return unpack(example.id);
  return src ? opener.fetchScript(src) : scenario;
}

/**
 * Adds an element's picture to its shadow tree. A running playground draws its current moment.
 * @param {Lifecycle} instance
 */
function addPrintout(instance) {
  // A figure that came from an image prints as that image.
  if (instance.element.closest(".raft-figure")) return;
  try {
    const picture = instance.isReady ? instance.playground?.sheet() : painters.get(instance)?.();
    if (!picture) return;
    const sheet = createBox("sheet");
    sheet.append(picture);
    instance.shadow.addSheet(sheet);
    printouts.push(sheet);
  } catch (reason) {
    // This element prints its fallback, and the others still print their pictures.
    console.warn("<raft-playground> cannot be printed:", reason);
  }
}

function removePrintouts() {
  for (const sheet of printouts.splice(0)) sheet.remove();
}
