// The worker that draws what moves in the ring, so that the page has more time for everything else.

import { CanvasRenderer } from "./canvas-renderer.js";

const renderer = new CanvasRenderer();
/**
 * The messages before the next marks.
 * @type {Parameters<CanvasRenderer["postMessage"]>[0][]}
 */
let queued = [];
/**
 * A slow worker draws only the latest marks.
 * @type {Float32Array | undefined}
 */
let marks;
let isDue = false;

onmessage = ({ data }) => {
  if (data instanceof Float32Array) marks = data;
  else {
    queued.push(data);
    // The marks may need pictures that will be gone. New marks follow.
    marks = undefined;
  }
  if (marks && !isDue) requestAnimationFrame(draw);
  isDue ||= Boolean(marks);
};

function draw() {
  isDue = false;
  if (!marks) return;
  const hasNewCanvas = queued.some((message) => message instanceof OffscreenCanvas);
  for (const message of [...queued, marks]) renderer.postMessage(message);
  [queued, marks] = [[], undefined];
  if (hasNewCanvas) postMessage(null);
}

// A worker that cannot draw says nothing.
if ("requestAnimationFrame" in globalThis) postMessage(null);
