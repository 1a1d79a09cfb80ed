// Controls a playground in an iframe from the parent page. `web/documents/embed.js` is the other end.
//
// The frame hands over a message port. Each call goes over that port with an ID, which its answer repeats. A message
// with an `event` instead of an ID is one of the element's events.

import { listenToInvokers } from "./invokers.js";
import { METHODS } from "./methods.js";

/** @typedef {{ resolve(result: unknown): void, reject(error: Error): void }} Call */

/** @type {WeakMap<HTMLIFrameElement, EventTarget & { command(words: string, source: string): Promise<unknown> }>} */
const proxies = new WeakMap();

/**
 * Returns a proxy for the playground in a frame, with the element's events, `ready`, and async versions of its methods.
 * @param {HTMLIFrameElement} frame
 */
export function connect(frame) {
  const known = proxies.get(frame);
  if (known) return known;

  const events = new EventTarget();
  /** @type {Map<number, Call>} */
  const pendingCalls = new Map();
  let lastId = 0;
  let port = handshake(frame, onMessage, (portAfterReload) => {
    for (const { reject } of pendingCalls.values()) reject(new Error("The frame was reloaded."));
    pendingCalls.clear();
    port = portAfterReload;
  });

  /** @param {MessageEvent} message */
  function onMessage({ data: { id, result, error, event, detail } }) {
    if (event) events.dispatchEvent(new CustomEvent(event, { detail }));
    else if (error) pendingCalls.get(id)?.reject(error);
    else pendingCalls.get(id)?.resolve(result);
    pendingCalls.delete(id);
  }

  /** @type {(method: string, ...args: unknown[]) => Promise<unknown>} */
  async function call(method, ...args) {
    const openPort = await port;
    const id = ++lastId;
    return new Promise((resolve, reject) => {
      openPort.postMessage({ id, method, args });
      pendingCalls.set(id, { resolve, reject });
    });
  }

  const methods = Object.fromEntries(METHODS.map((method) => [method, call.bind(undefined, method)]));
  // `command` is repeated only so that its type is known.
  const playground = Object.assign(events, methods, { command: methods.command });
  Object.defineProperty(playground, "ready", { get: () => call("ready").then(() => playground) });
  proxies.set(frame, playground);
  return playground;
}

/**
 * Asks the frame for a message port and waits for it. The frame announces when it has loaded, and is then asked again.
 * @param {HTMLIFrameElement} frame
 * @param {(message: MessageEvent) => void} onMessage
 * @param {(port: Promise<MessagePort>) => void} onReload Called for each document that the frame loads later.
 * @returns {Promise<MessagePort>}
 */
function handshake(frame, onMessage, onReload) {
  // "*" is safe because the request reveals nothing, and needed because a sandboxed frame has no origin.
  const requestPort = () => frame.contentWindow?.postMessage({ raftPlayground: { connect: true } }, "*");
  let isFirst = true;
  return new Promise((resolve, reject) => {
    addEventListener("message", ({ source, origin, data, ports: [port] }) => {
      if (source !== frame.contentWindow || !data?.raftPlayground) return;
      if (!isOriginOf(frame, origin)) return;

      const { loaded, refused } = data.raftPlayground;
      if (loaded) requestPort();
      if (refused) reject(new Error(refused));
      if (!port) return;

      port.onmessage = onMessage;
      if (isFirst) resolve(port);
      else onReload(Promise.resolve(port));
      isFirst = false;
    });
    requestPort();
  });
}

/**
 * A sandboxed frame and a local file can have the origin "null".
 * @type {(frame: HTMLIFrameElement, origin: string) => boolean}
 */
function isOriginOf(frame, origin) {
  const isOpaque = frame.sandbox.length > 0 || frame.src.startsWith("file:");
  return origin === new URL(frame.src).origin || (isOpaque && origin === "null");
}

listenToInvokers((target) => (target instanceof HTMLIFrameElement ? connect(target) : undefined));
