// Pauses between two pieces of work, which keep the page responsive.

/** Yields to the event loop. It uses a message, because a timer would be delayed in a hidden tab. */
export const nextTask = () =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => resolve(port1.close());
    port2.postMessage(null);
  });

/** Waits until the browser has drawn a frame. That is for work on what is shown, because a hidden tab draws none. */
export const afterFrame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));

/**
 * The watcher of work that shows no progress and cannot be canceled.
 * @returns {import("./web.js").Watcher}
 */
export const unwatched = () => ({ signal: new AbortController().signal, onProgress() {} });
