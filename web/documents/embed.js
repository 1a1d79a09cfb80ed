// The playground in a frame: reads its options from the URL, reports its height to the parent page, and accepts that
// page's calls. `web/element/api/frame.js` is the other end.
//
// Messages between the windows are objects under the key `raftPlayground`. The frame posts `loaded`, the parent asks to
// `connect`, and the frame either refuses or hands over a message port. Calls and events then travel over that port.

import { originOf } from "../element/opening/link-parser.js";
import { METHODS } from "../element/api/methods.js";

// The playground shrinks to fit a shorter frame, down to this share of its preferred height or to
// `ENOUGH_PX`, whichever is less. Below that, the frame scrolls.
const HEIGHT_SHARE_MIN = 0.68;
const ENOUGH_PX = 560;

const element = /** @type {import("../element/element.js").RaftPlayground} */ (
  document.createElement("raft-playground")
);
// A URL that was copied from HTML source may still have its ampersands escaped.
const query = new URLSearchParams(location.search.replace(/&amp;/g, "&"));
const elementClass = /** @type {{ observedAttributes: string[] }} */ (
  /** @type {unknown} */ (customElements.get("raft-playground"))
);
const attributes = [...elementClass.observedAttributes, "autoplay"];

/** @type {MessagePort | undefined} */
let parentPort;

setAttributesFromUrl();
const whenReady = new Promise((resolve) => element.addEventListener("raft-ready", resolve));
document.body.append(element);
keepReportingHeight();
addEventListener("message", onConnectRequest);
// Parent pages read the height from every message, so include it here too.
parent.postMessage({ raftPlayground: { loaded: true, height: fitIntoFrame() } }, "*");

function setAttributesFromUrl() {
  for (const name of attributes) {
    const value = query.get(name);
    if (value !== null) element.setAttribute(name, value);
  }
  // A link to a moment, an example or a trace works here, too.
  if (location.hash) element.setAttribute(location.hash.startsWith("#trace=") ? "trace" : "state", location.href);
  if (location.hash.includes("&failure-table")) element.setAttribute("failure-table", "");
  element.setAttribute("loading", "eager");
}

function keepReportingHeight() {
  // The height is not sensitive, so any origin can receive it.
  const reportHeight = () => parent.postMessage({ raftPlayground: { height: fitIntoFrame() } }, "*");
  // Resizing an element from within its own observer's callback would be reported as an error.
  new ResizeObserver(() => setTimeout(reportHeight)).observe(element);
  new MutationObserver(reportHeight).observe(element, { attributeFilter: attributes });
  addEventListener("resize", reportHeight);
}

/** Fits the playground into the frame, and returns the height that it would prefer. */
function fitIntoFrame() {
  element.style.height = "";
  const preferred = Math.ceil(element.getBoundingClientRect().height);
  const least = Math.min(HEIGHT_SHARE_MIN * preferred, ENOUGH_PX);
  if (innerHeight < preferred && innerHeight >= least) element.style.height = `${innerHeight}px`;
  return preferred;
}

/**
 * Whether a page can control the playground: it must be same-origin, or its origin must be listed in the URL.
 * @param {string} origin
 */
function mayControl(origin) {
  const isListed = query.getAll("origin").some((address) => originOf(address) === origin);
  // A page opened from a file has the origin "null". Accept that only if this frame is a local file too.
  if (origin === "null") return location.protocol === "file:";
  return isListed || origin === location.origin;
}

/** @param {{ method: string, args: unknown[] }} call */
async function callMethod({ method, args }) {
  await element.ready;
  if (method === "ready") return undefined;
  // Methods such as `setAttribute` may only touch the playground's own attributes.
  const isAllowed = METHODS.includes(method) && (!method.endsWith("Attribute") || attributes.includes(String(args[0])));
  if (!isAllowed) throw new TypeError(`${method}(${args[0]}) is not available in a frame.`);
  return Reflect.get(element, method).apply(element, args);
}

/** @param {MessageEvent} message */
function onConnectRequest({ source, origin, data }) {
  if (source !== parent || !data?.raftPlayground?.connect || parentPort) return;
  // The origin "null" cannot be named as a target.
  const targetOrigin = origin === "null" ? "*" : origin;
  if (!mayControl(origin)) {
    const refused = `${origin} is not allowed to control this playground: add origin=${origin} to the frame's URL.`;
    console.error(refused);
    parent.postMessage({ raftPlayground: { refused, height: fitIntoFrame() } }, targetOrigin);
    return;
  }

  const { port1, port2 } = new MessageChannel();
  parentPort = port1;
  serveParent(port1);
  parent.postMessage({ raftPlayground: { height: fitIntoFrame() } }, targetOrigin, [port2]);
}

/**
 * Answers the parent page's calls, and forwards the element's events to it.
 * @param {MessagePort} port
 */
function serveParent(port) {
  port.onmessage = ({ data: { id, ...call } }) =>
    callMethod(call).then(
      (result) => port.postMessage({ id, result }),
      (error) => port.postMessage({ id, error }),
    );

  for (const event of ["raft-change", "raft-solved", "raft-error"]) {
    element.addEventListener(event, (happened) =>
      port.postMessage({ event, detail: /** @type {CustomEvent} */ (happened).detail }),
    );
  }
  // The element may have become ready before the page connected.
  whenReady.then(({ detail }) =>
    port.postMessage({ event: "raft-ready", detail: { ...detail, lang: element.snapshot().lang } }),
  );
}
