// Saves a moment as a picture or a file.

import { download } from "./download.js";
import { loadScript } from "./loader.js";
import { saved, unpack } from "./scenario.js";

// PNG pixels per SVG pixel: enough for a slide.
const SCALE = 3;


/**
 * Renders the SVG as a PNG. Returns null if the browser or the page's policy does not allow that.
 * @param {string} svg
 * @returns {Promise<Blob | null>}
 */
async function painted(svg) {
  const blob = URL.createObjectURL(new Blob([svg], { type: "image/svg+xml" }));
  // Content Security Policies allow `data:` more often than `blob:`.
  for (const src of [`data:image/svg+xml,${encodeURIComponent(svg)}`, blob]) {
    const image = Object.assign(new Image(), { src });
    if (await image.decode().then(() => false, () => true)) continue;
    const canvas = Object.assign(document.createElement("canvas"), { width: image.width * SCALE, height: image.height * SCALE });
    canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
    URL.revokeObjectURL(blob);
    return new Promise((done) => canvas.toBlob(done));
  }
  URL.revokeObjectURL(blob);
  return null;
}

/**
 * @param {import("./lifecycle.js").Lifecycle} instance
 * @param {string} kind
 * @param {string} link to this moment
 * @param {string} example the open example's step, if exactly that step is shown; for the kind `trace`, the trace
 */
export async function save(instance, kind, link, example) {
  const [element, playground] = [instance.element, instance.running()];
  if (kind === "svg") {
    download(playground.svg(true), "image/svg+xml", "raft.svg");
  } else if (kind === "png") {
    const image = await painted(playground.svg(true));
    if (image) download(image, "image/png", "raft.png");
    else playground.report("png", "img-src data:");
  } else if (kind === "lesson-file") {
    download(`${link}\n`, "text/plain", "raft-lesson.txt");
  } else if (kind === "trace") {
    download(example, "application/jsonl", "raft-playground.jsonl");
  } else {
    // Save an example with its captions, or else this moment. Only a link can carry a task.
    const [id, step = "1"] = example.split(/&\w+=/);
    const text = example && !element.snapshot().task && (await sourceOf(id).catch(() => undefined));
    if (text) download(saved(text, step), "text/plain", id.includes(".") ? "example.raft" : `${id}.raft`);
    else download(`${link}\n${element.getState()}\n`, "text/plain", "raft-playground.txt");
  }
}

/**
 * The scenario of an example, if it has one.
 * @param {string} id
 * @returns {Promise<string | undefined>}
 */
export async function sourceOf(id) {
  return id.includes(".") ? unpack(id) : (await loadScript("sources.js")).default[id];
}
