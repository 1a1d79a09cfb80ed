// One script for each kind of image, and the check that its live figure is whole, for the tests of all three engines.

const HEADER = "version: 2\ntitle: A write\nservers: 3\nleader: S1\n";
const WRITE = "at 0 ms: write k=7 by c1 to S1\n";

export const SCRIPTS = {
  ring: `${HEADER}${WRITE}+200 ms: say: Everybody has it.\n  note on S2: up to date\n`,
  table: `${HEADER}show: logs\n${WRITE}+100 ms: write m=8 by c1 to S1\n+200 ms: say: Two writes.\n`,
  sequence: `${HEADER}show: sequence\n${WRITE}when c1 was told k=7: say: Written.\n`,
  "wide sequence": `${HEADER.replace("3", "5")}show: sequence\n${WRITE}+1 ms: say: Sent.\n+60 ms: say: Written.\n`,
};

/** The widths of a phone's column and of an article's. */
export const COLUMNS = [358, 680];

/**
 * Compares a live figure with its image, and lists the texts that are missing, covered, clipped or too small. It runs
 * in the page, and the whole figure must be in the viewport.
 */
export function faultsOf(element, svg) {
  const { shadowRoot } = element;
  if (!shadowRoot.querySelector(".live")) return ["not live"];
  if (element.parentElement.nextElementSibling.offsetHeight > 1) return ["the image is still shown"];
  const wordsIn = (text) => text.match(/[\w=-]+/g) ?? [];

  const shown = [];
  const walker = document.createTreeWalker(shadowRoot.querySelector(".body"), NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const { parentElement: parent, data } = walker.currentNode;
    const range = document.createRange();
    range.selectNode(walker.currentNode);
    const { left, right, top, height } = (parent instanceof SVGElement ? parent : range).getBoundingClientRect();
    const part = parent.closest("td, th, .rows, .body > *");
    const isSeen = (x) => part.contains(shadowRoot.elementFromPoint(x, top + height / 2));
    if (height >= 11 && isSeen(left + 1) && isSeen(right - 1)) shown.push(...wordsIn(data));
  }

  // A ring's logs and key are on a canvas, and a phone shortens the headings, so only these words are compared.
  const compared = shadowRoot.querySelector(".ring") ? /^(S\d|follower|date)$/ : /^(S\d|\w=\d|no-op|OK|AppendEntries)$/;
  const image = new DOMParser().parseFromString(svg, "image/svg+xml");
  const texts = [...image.querySelectorAll("text:not(.narrow *)")];
  const wanted = texts.flatMap(({ textContent }) => wordsIn(textContent)).filter((word) => compared.test(word));
  const count = (words, word) => words.filter((other) => other === word).length;
  return [...new Set(wanted)].filter((word) => count(shown, word) < count(wanted, word));
}
