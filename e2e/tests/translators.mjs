// Stand-ins for the browsers' translators. They "translate" into capital letters, so a test can compare with the
// original.

export const TRANSLATORS = ["replacing", "merging", "wrapping"];

/**
 * Translates an element's text now and whenever it changes. Runs in the page.
 *
 * - `replacing` swaps each text node for two nested `<font>` elements, as Chrome does.
 * - `merging` joins neighboring text nodes and rewrites them in place.
 * - `wrapping` moves each text node into a new element and rewrites it there.
 */
export function keepTranslating({ shadowRoot }, kind) {
  const wrapped = (...content) => {
    const font = document.createElement("font");
    font.append(...content);
    return font;
  };
  const translations = {
    replacing: (text) => text.replaceWith(wrapped(wrapped(text.data.toUpperCase()))),
    merging(text) {
      text.parentNode.normalize();
      text.data = text.data.toUpperCase();
    },
    wrapping(text) {
      const font = wrapped();
      text.before(font);
      font.append(text);
      text.data = text.data.toUpperCase();
    },
  };
  const translate = () => {
    const walker = document.createTreeWalker(shadowRoot, NodeFilter.SHOW_TEXT);
    const texts = [];
    while (walker.nextNode()) texts.push(walker.currentNode);
    for (const text of texts) {
      const parent = text.parentElement;
      if (/[a-z]/.test(text.data) && parent?.translate && !parent.closest("textarea, option")) translations[kind](text);
    }
  };
  translate();
  new MutationObserver(translate).observe(shadowRoot, { subtree: true, childList: true, characterData: true });
}
