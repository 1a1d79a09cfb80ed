// Keeps the tutorial's text in sync with its live figures. A "scene" is one figure with its text. The figure's caption
// shows the first sentence whose condition holds. If the text lists numbered "stages", those reached are highlighted.
//
// Sentences and stages have their condition in `data-if`, in the scenario language. A figure's own sentences come
// first, followed by the page's general ones in `#usual`.

import { evaluateConditions, fillPlaceholders, joinNames, queryAll, sceneOf, sentencesOf } from "./parts.js";

/** @typedef {import("./parts.js").Playground} Playground */

export function followFigures() {
  // Listen on the document: a listener on the element would load it before the reader scrolls near.
  for (const name of ["raft-ready", "raft-change"]) {
    document.addEventListener(name, ({ target }) => {
      if (sceneOf(target)?.querySelector("figcaption")) updateCaption(/** @type {Playground} */ (target));
    });
  }
}

/** @param {Playground} playground */
async function updateCaption(playground) {
  const scene = sceneOf(playground);
  const sentences = [scene?.querySelector("figcaption template") ?? null, document.querySelector("#usual")]
    .flatMap(sentencesOf)
    .filter(({ dataset }) => !dataset.layer || playground.layers?.split(" ").includes(dataset.layer));
  const stages = queryAll(scene, ".stages li");

  // If the conditions cannot be evaluated, show no sentence rather than a stale one.
  const evaluate = (/** @type {HTMLElement[]} */ parts) => evaluateConditions(playground, parts).catch(() => [false]);
  const [isTrue, isPassed] = await Promise.all([evaluate(sentences), evaluate(stages)]);

  const [output] = queryAll(scene, "figcaption output");
  const text = fillPlaceholders(sentences[isTrue.indexOf(true)], placeholderValues(playground.snapshot()));
  if (output.textContent !== text) output.textContent = text;

  for (const [index, stage] of stages.entries()) {
    stage.classList.toggle("passed", Boolean(isPassed[index]));
    stage.ariaCurrent = index === isPassed.lastIndexOf(true) ? "step" : null;
  }
}

/**
 * The values for a sentence's placeholders.
 * @param {import("../npm/index.js").Snapshot} snapshot
 */
function placeholderValues({ servers, leader: id }) {
  const running = servers.filter(({ role }) => role !== "crashed");
  const leader = servers.find((server) => server.id === id);
  const names = (/** @type {typeof servers} */ some) => joinNames(some.map(({ name }) => name));

  // Candidates can be in different terms. A sentence names one term, so it only lists the latest election's candidates.
  const candidates = running.filter(({ role }) => role === "candidate");
  const election = Math.max(0, ...candidates.map(({ term }) => term));

  const write = leader?.log.findLast(({ label }) => label.startsWith("x="));
  /** @param {(typeof servers)[number]["log"][number]} entry */
  const isDurableCopy = ({ index, term, durable }) => durable && index === write?.index && term === write.term;

  return {
    leader: leader?.name,
    term: leader?.term,
    old: names(running.filter((server) => server.role === "leader" && server !== leader)),
    election,
    candidates: names(candidates.filter(({ term }) => term === election)),
    up: running.length,
    x: leader?.state.x,
    holders: running.filter(({ state }) => state.x !== undefined).length,
    copies: servers.filter(({ log }) => log.some(isDurableCopy)).length,
  };
}
