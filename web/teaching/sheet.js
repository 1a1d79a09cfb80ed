/**
 * Adds a style sheet to the shadow root that contains an element. Unlike a `<style>` element, this needs no permission
 * from a Content Security Policy.
 * @param {Element} element
 * @param {string} css
 */
export function adoptSheet(element, css) {
  const root = /** @type {ShadowRoot} */ (element.getRootNode());
  const sheet = new (element.ownerDocument.defaultView ?? window).CSSStyleSheet();
  sheet.replaceSync(css);
  root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
}
