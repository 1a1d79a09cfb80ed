// The figure in which the reader tries to pick two majorities that share no server.

import { all, filled, listed, sentencesOf } from "./parts.js";
import { noteDone } from "./progress.js";

export function followMajorities() {
  for (const figure of all(document, ".majorities")) {
    describe(figure);
    figure.addEventListener("change", () => describe(figure));
  }
}

/** @param {HTMLElement} figure */
function describe(figure) {
  const boxes = (/** @type {string} */ selector) => /** @type {HTMLInputElement[]} */ (all(figure, `input${selector}`));
  const groups = ["A", "B"].map((name) => ({ name, servers: boxes(`[name=${name}]:checked`).map(({ value }) => value) }));
  const tooFew = groups.find(({ name, servers }) => servers.length <= boxes(`[name=${name}]`).length / 2);
  const shared = groups[0].servers.filter((server) => groups[1].servers.includes(server));
  const sentence = sentencesOf(figure.querySelector("template")).find(({ className }) => className === (tooFew ? "too-few" : "shared"));
  all(figure, "output")[0].textContent = filled(sentence, { group: tooFew?.name, size: tooFew?.servers.length, shared: listed(shared) });
  if (!tooFew) noteDone(figure.closest("section")?.id ?? "");
}
