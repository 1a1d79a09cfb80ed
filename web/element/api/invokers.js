// Handles the page's buttons and links that name a playground and a command, such as `<button commandfor="one"
// command="--heal">` and `<a href="#one--heal">`. The name is a playground's ID, or any name of a live image.
//
// Some site generators rewrite every fragment, so a link's title can hold the name and the commands instead.

import { beginsWithCommand } from "./commands.js";
import { percentDecode } from "../opening/link-parser.js";
import { CLICK } from "./methods.js";

const INVOKERS = "button[command], a[href]";
// Generators derive a heading's ID from its text, so it can easily equal a figure's name.
const HEADINGS = "h1, h2, h3, h4, h5, h6";
// A page's own widgets may have these commands too.
const COMMON_COMMAND = /^--(play|pause|step|reset)$/;
// The route of a router in hash mode, with any query and the next `#`. Captures the route's path.
const HASH_ROUTE = /^#(\/[^?#]*)[^#]*#?/;

/** @typedef {{ element: Element, run(words: string): Promise<unknown> }} Target `run` also scrolls to the element. */
/** @typedef {(element: Element) => { command(words: string, source: string): Promise<unknown> } | undefined} PlaygroundOf */
/** @typedef {Pick<typeof import("../images/images.js"), "findImage" | "readImages">} Images */

/**
 * What a button or a link may be asking for.
 * @typedef {object} Request
 * @property {string} name
 * @property {string} words
 * @property {Element | null} rival The element to which the browser would take the click.
 */

/**
 * Handles clicks on all such buttons and links.
 * @param {PlaygroundOf} playgroundOf
 * @param {Images} [images] Only the script that knows the images can tell that a button has no target.
 */
export function listenToInvokers(playgroundOf, images) {
  if (!globalThis.document) return;

  /**
   * Runs the invoker's commands if their target is known, and returns whether it is.
   * @param {Element} invoker
   */
  function tryRun(invoker) {
    for (const { name, words, rival } of requestsOf(invoker)) {
      const target = name && (findPlayground(invoker, name, playgroundOf) ?? images?.findImage(name.normalize()));
      // A mistyped command goes to its playground too, unless the click has another meaning.
      if (!target || (rival && rival !== target.element && !beginsWithCommand(words))) continue;
      // The playground shows the error itself.
      target.run(words).catch(() => {});
      return true;
    }
    return false;
  }

  /**
   * The target may be an image whose name is only in its file, which has not been read yet.
   * @param {Element} invoker
   */
  async function runLater(invoker) {
    const request = requestsOf(invoker).find(({ words }) => beginsWithCommand(words));
    if (!images || !request) return;
    await images.readImages();
    if (!tryRun(invoker) && invoker instanceof HTMLButtonElement) warnOfMissingTarget(request);
  }

  /** @param {MouseEvent} event */
  function onClick(event) {
    const invoker = event.composedPath().find((node) => node instanceof Element && node.matches(INVOKERS));
    if (!(invoker instanceof Element)) return;
    if (tryRun(invoker)) {
      event.preventDefault();
      // Some routers ignore `defaultPrevented`.
      if (invoker instanceof HTMLAnchorElement) event.stopImmediatePropagation();
    } else {
      // Under `<base>`, the browser would leave the page before the images have been read.
      if (images && leavesPageByAccident(invoker)) event.preventDefault();
      runLater(invoker);
    }
  }

  // Older browsers lack the `command` event. The capture phase runs before client-side routers, which intercept all
  // links.
  addEventListener("click", onClick, { capture: true });

  const link = linkFollowedEarlier();
  if (link && !tryRun(link)) runLater(link);
}

/** A link that the reader has clicked before this script arrived has left its fragment in the URL. */
function linkFollowedEarlier() {
  if (!location.hash) return undefined;
  const [arrival] = performance.getEntriesByType("navigation");
  if (!arrival || arrival.name === location.href) return undefined;
  const links = [...document.links].filter(({ href }) => href === location.href);
  // Links that differ only in their titles can be told apart by the focus.
  const areAlike = links.every(({ title }) => title === links[0].title);
  return areAlike ? links[0] : links.find((link) => link === document.activeElement);
}

/** @param {Element} invoker */
function leavesPageByAccident(invoker) {
  const leadsAway = invoker instanceof HTMLAnchorElement && !leadsToThisPage(invoker);
  return leadsAway && requestsOf(invoker).some(({ words }) => beginsWithCommand(words));
}

/** @type {(invoker: Element, id: string, playgroundOf: PlaygroundOf) => Target | undefined} */
function findPlayground(invoker, id, playgroundOf) {
  for (const element of elementsWithId(invoker, id)) {
    const playground = playgroundOf(element);
    if (!playground) continue;
    const run = (/** @type {string} */ words) => {
      element.scrollIntoView({ block: "nearest" });
      return playground.command(words, CLICK);
    };
    return { element, run };
  }
  return undefined;
}

/**
 * Searches the invoker's shadow root, if it is in one, and then the document.
 * @type {(invoker: Element, id: string) => Element[]}
 */
function elementsWithId(invoker, id) {
  const roots = new Set([/** @type {ParentNode} */ (invoker.getRootNode()), document]);
  return [...roots].flatMap((root) => [...root.querySelectorAll(`[id="${CSS.escape(id)}"]`)]);
}

/** @type {(invoker: Element) => Request[]} */
function requestsOf(invoker) {
  const requests = invoker instanceof HTMLAnchorElement ? requestsOfLink(invoker) : [requestOfButton(invoker)];
  return requests.filter(({ words }) => words);
}

/** @type {(button: Element) => Request} */
function requestOfButton(button) {
  const name = button.getAttribute("commandfor") ?? "";
  // A script can give a button a target that has no ID.
  const candidates = name ? elementsWithId(button, name) : [Reflect.get(button, "commandForElement")];
  const rival = candidates.find((element) => element && !element.matches(HEADINGS)) ?? null;
  return { name, words: button.getAttribute("command") ?? "", rival };
}

/** @type {(link: HTMLAnchorElement) => Request[]} */
function requestsOfLink(link) {
  // `<base>` makes even a bare fragment lead to another page.
  if (!link.getAttribute("href")?.startsWith("#") && !leadsToThisPage(link)) return [];
  const fragment = percentDecode(fragmentIn(link.hash));
  // The heading "Terms & votes" may have the ID `terms--votes`.
  const rival = document.getElementById(fragment);
  return [fragment, link.title].flatMap((text) =>
    // The name itself can contain `--`, so the longest comes first: for `#a--b--heal`, prefer `a--b` to `a`.
    [...text.matchAll(/(?=--)/g)]
      .map(({ index }) => ({ name: text.slice(0, index).trimEnd(), words: text.slice(index), rival }))
      .reverse(),
  );
}

/** @param {HTMLAnchorElement} link */
const leadsToThisPage = ({ host, pathname }) => host === location.host && pathname === location.pathname;

/**
 * The fragment that the author wrote. A router in hash mode puts its route in front, as in `#/3#one--heal`.
 * @param {string} hash
 */
function fragmentIn(hash) {
  const [prefix, route] = HASH_ROUTE.exec(hash) ?? [];
  const isCurrentRoute = prefix && route === HASH_ROUTE.exec(location.hash)?.[1];
  return hash.slice(isCurrentRoute ? prefix.length : 1);
}

/** @param {Request} request A button's. */
function warnOfMissingTarget({ name, words, rival }) {
  // `frame.js` handles the buttons of iframes.
  if (rival instanceof HTMLIFrameElement || (rival && COMMON_COMMAND.test(words))) return;
  console.warn(
    `<raft-playground> found no target for <button commandfor="${name}" command="${words}">. ` +
      "Set commandfor to the ID of a playground or a live image, or to the name of an image's script without .raft.",
  );
}
