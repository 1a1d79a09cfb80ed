// A framework that takes over a page from the server reports any node that it did not render, and may redraw the whole
// page. No event announces that it has finished, so this looks for the marks that the frameworks leave.

const POLL_MS = 50;
// Other frameworks have usually finished when the page has loaded. But one slow image or frame can delay that for ever.
const LOAD_MS_MAX = 3_000;
// An unknown React app may never take over the part of the page that has the element.
const REACT_MS_MAX = 3_000;

/** @param {number} ms */
const after = (ms) => new Promise((later) => setTimeout(later, ms));

/**
 * Resolves when a sibling can be added to an element, or when the element has left the page.
 * @param {Element} element
 */
export async function waitForHydration(element) {
  if (document.readyState !== "complete") {
    await Promise.race([new Promise((loaded) => addEventListener("load", loaded, { once: true })), after(LOAD_MS_MAX)]);
  }
  const isPending = () =>
    document.readyState === "loading" || awaitsReact(element) || awaitsVue(element) || awaitsAstro(element);
  while (element.isConnected && isPending()) await after(POLL_MS);

  const deadline = performance.now() + REACT_MS_MAX;
  while (isInReactApp(element) && !isTakenOver(element) && performance.now() < deadline) await after(POLL_MS);
}

/** @param {Element} element */
function awaitsReact(element) {
  const docusaurus = document.documentElement.dataset.hasHydrated;
  if (docusaurus) return docusaurus === "false";
  const isKnownApp = "__next_f" in window || element.closest("#__next, #___gatsby, #__rspress_root");
  return Boolean(isKnownApp) && !isTakenOver(element);
}

/** @type {(node: Node) => boolean} */
function isInReactApp({ parentNode }) {
  if (!parentNode) return false;
  return Object.keys(parentNode).some((key) => key.startsWith("__reactContainer$")) || isInReactApp(parentNode);
}

/**
 * React marks each node that it has taken over, but none inside HTML that it was given as text.
 * @param {Element} element
 */
function isTakenOver(element) {
  for (let box = element.parentElement; box; box = box.parentElement) {
    const props = Object.entries(box).find(([key]) => key.startsWith("__reactProps$"))?.[1];
    if (props) return box === element.parentElement || Boolean(props.dangerouslySetInnerHTML);
  }
  return false;
}

/** @param {Element} element */
function awaitsVue(element) {
  const isVitePress = "__VP_HASH_MAP__" in window;
  const root = element.closest(isVitePress ? "#app" : "#__nuxt");
  const app = root && Reflect.get(root, "__vue_app__");
  return Boolean(root) && (!app || app.$nuxt?.isHydrating);
}

/**
 * An island that depends on a media query may never start.
 * @param {Element} element
 */
function awaitsAstro(element) {
  return Boolean(element.closest("astro-island[ssr]:not([client=media])"));
}
