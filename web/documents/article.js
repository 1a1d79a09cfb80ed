// Keeps a sentence in article.html in sync with its cluster.

const playground = /** @type {import("../element/element.js").RaftPlayground} */ (document.querySelector("#one"));
const sentence = /** @type {HTMLOutputElement} */ (document.querySelector("#now"));

function describe() {
  const { leader, servers } = playground.snapshot();
  const up = servers.filter(({ role }) => role !== "crashed").length;
  const leadership = leader ? `S${leader} is the leader` : "there is no leader";
  const text = `Right now ${leadership}, and ${up} of ${servers.length} servers are up.`;
  // Setting the same text would make a screen reader repeat it.
  if (sentence.value !== text) sentence.value = text;
}

playground.addEventListener("raft-ready", describe);
playground.addEventListener("raft-change", describe);
