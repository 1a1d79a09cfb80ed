// Handles the page's buttons and links that name a playground and a command, such as `<button commandfor="one"
// command="--heal">` and `<a href="#one--heal">`.

import { percentDecode } from "../opening/link-parser.js";

const INVOKERS = "button[commandfor], a[href]";

/**
 * Handles clicks on all such buttons and links.
 * @param {(target: Element) => { command(words: string): Promise<unknown> } | undefined} playgroundOf
 */
export function listenToInvokers(playgroundOf) {
  /** @param {MouseEvent} event */
  function onClick(event) {
    const invoker = event.composedPath().find((node) => node instanceof Element && node.matches(INVOKERS));
    if (!(invoker instanceof Element)) return;
    const isLink = invoker instanceof HTMLAnchorElement;
    const [id, words] = isLink ? idAndCommandOfLink(invoker) : idAndCommandOfButton(invoker);
    if (!id || !words) return;

    const root = /** @type {Document | ShadowRoot} */ (invoker.getRootNode());
    const target = root.getElementById(id) ?? document.getElementById(id);
    const playground = target && playgroundOf(target);
    if (!playground) return;

    event.preventDefault();
    // Some routers ignore `defaultPrevented`.
    if (isLink) event.stopImmediatePropagation();
    target.scrollIntoView({ block: "nearest" });
    // The playground shows the error itself.
    playground.command(words).catch(() => {});
  }

  // Older browsers lack the `command` event. The capture phase runs before client-side routers, which intercept all
  // links.
  globalThis.addEventListener?.("click", onClick, { capture: true });
}

/** @param {Element} button */
function idAndCommandOfButton(button) {
  return [button.getAttribute("commandfor"), button.getAttribute("command")];
}

/** @param {HTMLAnchorElement} link */
function idAndCommandOfLink({ hash, host, pathname }) {
  const isHere = host === location.host && pathname === location.pathname;
  const text = percentDecode(hash);
  if (!isHere || !text) return [];
  // The ID itself can contain `--`, so take the longest ID that exists: for `#a--b--heal`, prefer `a--b` to `a`.
  const splits = [...text.matchAll(/--/g)].map(({ index }) => [text.slice(1, index), text.slice(index)]);
  return splits.filter(([id]) => document.getElementById(id)).pop() ?? [];
}
