// Shares the playground's theme and language with the tutorial and the comparison. This script blocks rendering, so
// that the other theme never flashes.

import { loadChoice, saveChoice } from "../element/full-page/choices.js";

function showTheme() {
  document.documentElement.dataset.theme = loadChoice("theme") ?? "auto";
}

showTheme();
// The theme can change in another tab, or while this page waits in the browser's history.
for (const name of ["storage", "pageshow"]) addEventListener(name, showTheme);

// Only the language link counts as a choice. Following someone's link to a page in another language does not.
document.addEventListener("click", ({ target }) => {
  const link = target instanceof Element ? target.closest("a[hreflang]") : null;
  if (link instanceof HTMLAnchorElement) saveChoice(["lang", link.hreflang]);
});
