// Saves a moment as a picture or a file. Loaded when somebody does that for the first time.

import { picture, shape, styled } from "./picture.js";
import { saved } from "./scenario.js";

/** @typedef {import("./element.js").RaftPlayground} Element */
/** @typedef {import("./web.js").Playground} Playground */

// Pixels of a picture for each unit: enough for a slide.
const SCALE = 3;

/**
 * @param {Element} element
 * @param {Playground} playground
 */
export function drawing(element, playground) {
  const root = /** @type {HTMLElement} */ (element.shadowRoot?.querySelector(".playground"));
  const drawn = picture(root, element.snapshot().servers, (canvas) => {
    // For a moment in the page, where the style sheet gives them their colours.
    const layer = shape("svg", {}, playground.stillMotion() ?? "");
    canvas.after(layer);
    const still = shape("g", {}, ...styled(layer).children);
    layer.remove();
    return still;
  });
  const [width, height] = ["width", "height"].map((name) => Number(drawn.getAttribute(name)));
  return { svg: new XMLSerializer().serializeToString(drawn), width, height };
}

/**
 * @param {BlobPart} content
 * @param {string} type
 * @param {string} name
 */
function download(content, type, name) {
  const anchor = document.createElement("a");
  anchor.href = URL.createObjectURL(new Blob([content], { type }));
  anchor.download = name;
  anchor.click();
  setTimeout(() => URL.revokeObjectURL(anchor.href), 10_000);
}

/**
 * Nothing if the browser, or the policy of the page, does not allow it.
 * @param {ReturnType<typeof drawing>} drawing
 * @returns {Promise<Blob | null>}
 */
async function painted({ svg, width, height }) {
  const canvas = Object.assign(document.createElement("canvas"), { width: width * SCALE, height: height * SCALE });
  const blob = URL.createObjectURL(new Blob([svg], { type: "image/svg+xml" }));
  // Policies allow the first more often.
  for (const src of [`data:image/svg+xml,${encodeURIComponent(svg)}`, blob]) {
    const image = Object.assign(new Image(), { src });
    if (await image.decode().then(() => false, () => true)) continue;
    canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
    URL.revokeObjectURL(blob);
    return new Promise((done) => canvas.toBlob(done));
  }
  URL.revokeObjectURL(blob);
  return null;
}

/**
 * @param {import("./lifecycle.js").Lifecycle} life
 * @param {string} kind
 * @param {string} link to this moment
 * @param {string} example the step of the open example, if that is exactly what is shown; for the kind `trace`, the trace
 */
export async function save(life, kind, link, example) {
  const [element, playground] = [life.element, life.running()];
  if (kind === "svg") {
    download(drawing(element, playground).svg, "image/svg+xml", "raft.svg");
  } else if (kind === "png") {
    const image = await painted(drawing(element, playground));
    if (image) download(image, "image/png", "raft.png");
    else playground.report("png", "img-src data:");
  } else if (kind === "trace") {
    download(example, "application/jsonl", "raft-playground.jsonl");
  } else {
    // An example with its captions, or this moment.
    const [id, step = "1"] = example.split(/&step=|&at=/);
    const scenario = example && (await saved(id, step).catch(() => undefined));
    if (scenario) download(scenario, "text/plain", id.includes(".") ? "example.raft" : `${id}.raft`);
    else download(`${link}\n${element.getState()}\n`, "text/plain", "raft-playground.txt");
  }
}
