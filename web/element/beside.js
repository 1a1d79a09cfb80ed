// Draws what moves in the ring beside the page: then the page has more time for everything else. As a module of the page,
// this starts itself as a worker.

import { Easel } from "./easel.js";

/**
 * Has a worker draw, as soon as it can.
 * @param {import("./web.js").Playground} playground
 * @param {Element} root
 */
export function drawBeside(playground, root) {
  const address = import.meta.url;
  // In a bundle, there is no script that a worker could run.
  if (!/^http.*\/beside\.js/.test(address)) return;
  // Pages may ask for the name of a policy that starts scripts.
  const policy = /** @type {any} */ (globalThis).trustedTypes?.createPolicy("raft-playground", {
    createScriptURL: (/** @type {string} */ own) => own,
  });
  const worker = new Worker(policy?.createScriptURL(address) ?? address, { type: "module" });
  worker.onmessage = () => {
    // It shows something. Until then, the canvas of the page did.
    worker.onmessage = () => root.querySelectorAll(".motion > :not(:last-child)").forEach((canvas) => canvas.remove());
    playground.drawBeside(worker);
  };
}

// A worker that cannot draw says nothing.
if (!("document" in globalThis) && "requestAnimationFrame" in globalThis) {
  const easel = new Easel();
  /**
   * What comes before the next marks.
   * @type {Parameters<Easel["postMessage"]>[0][]}
   */
  let told = [];
  /**
   * A slow worker draws only the last ones.
   * @type {Float32Array | undefined}
   */
  let marks;
  let isDue = false;
  onmessage = ({ data }) => {
    if (data instanceof Float32Array) marks = data;
    else {
      told.push(data);
      // They may need pictures that will be gone. Others follow.
      marks = undefined;
    }
    if (marks && !isDue) requestAnimationFrame(draw);
    isDue ||= Boolean(marks);
  };
  const draw = () => {
    isDue = false;
    if (!marks) return;
    const isNew = told.some((one) => one instanceof OffscreenCanvas);
    for (const one of [...told, marks]) easel.postMessage(one);
    [told, marks] = [[], undefined];
    if (isNew) postMessage(null);
  };
  postMessage(null);
}
