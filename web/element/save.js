// Saves a moment as a picture or a file.

import { download } from "./download.js";
import { loadScript } from "./loader.js";
import { ImagesBlocked, pngOf } from "./raster.js";
import { exampleOrigin, formatScenarioFile, unpack } from "./scenario.js";

/**
 * @param {import("./lifecycle.js").Lifecycle} instance
 * @param {string} kind
 * @param {string} link The link to this moment.
 * @param {string} example The open example's step, if exactly that step is shown. For the kind `trace`, the trace.
 */
export async function save(instance, kind, link, example) {
  const { element } = instance;
  const playground = instance.requirePlayground();
  if (kind === "svg") {
    download(playground.svg(true), "image/svg+xml", "raft.svg");
  } else if (kind === "png") {
    const image = await pngOf(playground.svg(true)).catch(() => undefined);
    if (image) download(image, "image/png", "raft.png");
    else playground.report("png", ImagesBlocked.NEEDED);
  } else if (kind === "lesson-file") {
    download(`${link}\n`, "text/plain", "raft-lesson.txt");
  } else if (kind === "trace") {
    download(example, "application/jsonl", "raft-playground.jsonl");
  } else {
    // Save an example with its captions, or else this moment. Only a link can carry a task.
    const [id, step = "1"] = example.split(/&\w+=/);
    const text = example && !element.snapshot().task && (await sourceOf(id).catch(() => undefined));
    const name = exampleOrigin(id) === "custom" ? "example" : id;
    if (text) download(formatScenarioFile(text, step), "text/plain", `${name}.raft`);
    else download(`${link}\n${element.getState()}\n`, "text/plain", "raft-playground.txt");
  }
}

/**
 * An example's scenario source, if it has one.
 * @param {string} id
 * @returns {Promise<string | undefined>}
 */
export async function sourceOf(id) {
  return exampleOrigin(id) === "custom" ? unpack(id) : (await loadScript("sources.js")).default[id];
}
