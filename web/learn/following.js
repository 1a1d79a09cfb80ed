// Keeps the tutorial's text in sync with its live figures. A "scene" is one figure with its text. The figure's caption
// shows the playground's subtitle, or else the first sentence whose condition holds. If the text lists numbered
// "stages", those reached are highlighted.
//
// Sentences and stages have their condition in `data-if`, in the scenario language. A figure's own sentences come
// first, followed by the page's general ones in `#usual`.
//
// The captions belong to the article rather than to the playground, so that they have the reader's font size.

import { evaluateConditions, fillPlaceholders, joinNames, queryAll, sceneOf, sentencesOf } from "./parts.js";

/** @typedef {import("./parts.js").Playground} Playground */

// A subtitle stays in gray for this long, so that no sentence flashes up between two parts of one film.
const LINGER_MS = { playing: 2500, paused: 150 };

/**
 * Per figure: when its last subtitle ended, and the timer that replaces it.
 * @type {WeakMap<Playground, { endedMs?: number, timer?: number }>}
 */
const subtitles = new WeakMap();

export function followFigures() {
  // Listen on the document: a listener on the element would load it before the reader scrolls near.
  for (const name of ["raft-ready", "raft-change"]) {
    document.addEventListener(name, ({ target }) => {
      if (sceneOf(target)?.querySelector("figcaption")) updateScene(/** @type {Playground} */ (target));
    });
  }
}

/**
 * Updates a figure's caption and stages to match its current state.
 * @param {Playground} playground
 */
async function updateScene(playground) {
  const scene = sceneOf(playground);
  const ownSentences = sentencesOf(scene?.querySelector("figcaption template") ?? null);
  const generalSentences = sentencesOf(document.querySelector("#usual"));
  const sentences = [...ownSentences, ...generalSentences].filter((sentence) => appliesTo(playground, sentence));
  const stages = queryAll(scene, ".stages li");

  // If the conditions cannot be evaluated, show no sentence rather than a stale one.
  const evaluate = (/** @type {HTMLElement[]} */ parts) => evaluateConditions(playground, parts).catch(() => [false]);
  const [sentencesTrue, stagesReached] = await Promise.all([evaluate(sentences), evaluate(stages)]);

  const [output] = queryAll(scene, "figcaption output");
  const firstTrueSentence = sentences[sentencesTrue.indexOf(true)];
  const snapshot = playground.snapshot();
  const isLingering = lingers(playground, snapshot);
  output.classList.toggle("past-line", snapshot.subtitle?.past ?? isLingering);
  const text = snapshot.subtitle?.text ?? fillPlaceholders(firstTrueSentence, placeholderValues(snapshot));
  if (!isLingering && output.textContent !== text) output.textContent = text;
  showRuleWarning(output, snapshot.rulesOff.length > 0);

  const currentStage = stagesReached.lastIndexOf(true);
  for (const [index, stage] of stages.entries()) {
    stage.classList.toggle("passed", Boolean(stagesReached[index]));
    stage.ariaCurrent = index === currentStage ? "step" : null;
  }
}

/**
 * Warns beside a caption that the cluster is not running Raft, so that nobody blames Raft.
 * @param {HTMLElement} output
 * @param {boolean} isRuleOff
 */
function showRuleWarning(output, isRuleOff) {
  const shown = output.parentElement?.querySelector(".rule-off");
  const [warning] = sentencesOf(document.querySelector("#rule-off"));
  if (!isRuleOff) shown?.remove();
  else if (!shown) output.after(warning.cloneNode(true));
}

/**
 * Whether a figure's subtitle has ended too recently to be replaced. If so, schedules another update.
 * @param {Playground} playground
 * @param {import("../npm/index.js").Snapshot} snapshot
 */
function lingers(playground, { subtitle, playing }) {
  const last = subtitles.get(playground);
  clearTimeout(last?.timer);
  if (subtitle) subtitles.set(playground, {});
  if (subtitle || !last) return false;

  last.endedMs ??= performance.now();
  const leftMs = last.endedMs + (playing ? LINGER_MS.playing : LINGER_MS.paused) - performance.now();
  if (leftMs > 0) last.timer = window.setTimeout(() => updateScene(playground), leftMs);
  else subtitles.delete(playground);
  return leftMs > 0;
}

/**
 * A sentence with `data-layer` is about an optional layer of the drawing, and applies only to figures that show it.
 * @param {Playground} playground
 * @param {HTMLElement} sentence
 */
function appliesTo(playground, { dataset }) {
  return !dataset.layer || playground.layers?.split(" ").includes(dataset.layer);
}

/**
 * The values for a sentence's placeholders, as in "x=2 is on {copies} of 3 disks".
 * @param {import("../npm/index.js").Snapshot} snapshot
 */
function placeholderValues({ servers, leader: leaderId }) {
  const running = servers.filter(({ role }) => role !== "crashed");
  const leader = servers.find((server) => server.id === leaderId);
  const names = (/** @type {typeof servers} */ some) => joinNames(some.map(({ name }) => name));

  // Candidates can be in different terms. A sentence names one term, so it only lists the latest election's candidates.
  const candidates = running.filter(({ role }) => role === "candidate");
  const electionTerm = Math.max(0, ...candidates.map(({ term }) => term));

  const write = leader?.log.findLast(({ label }) => label.startsWith("x="));
  /** @param {(typeof servers)[number]["log"][number]} entry */
  const isDurableCopy = ({ index, term, durable }) => durable && index === write?.index && term === write.term;

  return {
    leader: leader?.name,
    term: leader?.term,
    // Deposed leaders that have not stepped down yet.
    old: names(running.filter((server) => server.role === "leader" && server !== leader)),
    election: electionTerm,
    candidates: names(candidates.filter(({ term }) => term === electionTerm)),
    up: running.length,
    x: leader?.state.x,
    // How many running servers have applied any write to x.
    holders: running.filter(({ state }) => state.x !== undefined).length,
    // How many disks have the leader's latest write to x, including those of crashed servers.
    copies: servers.filter(({ log }) => log.some(isDurableCopy)).length,
  };
}
