// Downloads what the playground shows: as a picture, a lesson, or a file that can be opened again.

import { SUMMARY } from "../api/summary.js";
import { download } from "./download.js";
import { loadScript } from "../loading/loader.js";
import { ImagesBlocked, pngOf } from "./raster.js";
import { exampleOrigin, formatScenarioFile, unpack } from "../opening/scenario.js";

/**
 * @param {import("../lifecycle.js").Lifecycle} instance
 * @param {string} kind "svg", "png", "lesson-file", or "save" for the open example or cluster.
 * @param {string} link The link to the lesson ("lesson-file") or to the cluster ("save").
 * @param {string} detail The `example` argument of `saveExampleOrCluster` ("save").
 */
export async function save(instance, kind, link, detail) {
  const playground = instance.requirePlayground();
  if (kind === "svg") {
    download(playground.svg(true), "image/svg+xml", "raft.svg");
  } else if (kind === "png") {
    const image = await pngOf(playground.svg(true)).catch(() => undefined);
    if (image) download(image, "image/png", "raft.png");
    else playground.report("png", ImagesBlocked.NEEDED);
  } else if (kind === "lesson-file") {
    download(`${link}\n`, "text/plain", "raft-lesson.txt");
  } else {
    await saveExampleOrCluster(instance, link, detail);
  }
}

/**
 * Saves the open example as a scenario, which keeps its captions. Failing that, saves the cluster's link and state.
 * @param {import("../lifecycle.js").Lifecycle} instance
 * @param {string} link
 * @param {string} example The example's ID and step, as in `split-vote&step=2`. Empty unless exactly a step is shown.
 */
async function saveExampleOrCluster({ element }, link, example) {
  const [id, step = "1"] = example.split(/&\w+=/);
  // Only a link can carry a task.
  const canSaveScenario = example && !element[SUMMARY]().task;
  const source = canSaveScenario ? await sourceOf(id).catch(() => undefined) : undefined;
  // A custom example's ID encodes its whole scenario, so it is no use as a file name.
  const name = exampleOrigin(id) === "custom" ? "example" : id;
  if (source) download(formatScenarioFile(source, step), "text/plain", `${name}.raft`);
  else download(`${link}\n${element.getState()}\n`, "text/plain", "raft-playground.txt");
}

/**
 * An example's scenario source, if it has one.
 * @param {string} id
 * @returns {Promise<string | undefined>}
 */
export async function sourceOf(id) {
  return exampleOrigin(id) === "custom" ? unpack(id) : (await loadScript("sources.js")).default[id];
}
