// The worker that draws the ring's moving parts, to take load off the main thread.
//
// The page sends each frame as a `Float32Array` of "marks" (shapes to draw). Its other messages set up the canvas, the
// style and the sprites; see `canvas-renderer.js`. The worker only ever sends `null`: once to say that it can draw, and
// again after the first frame on each new canvas.

import { CanvasRenderer } from "./canvas-renderer.js";

const renderer = new CanvasRenderer();
/**
 * Messages to apply before drawing the next marks.
 * @type {import("./canvas-renderer.js").Message[]}
 */
let setupMessages = [];
/**
 * The marks to draw next. A slow worker skips all but the latest.
 * @type {Float32Array | undefined}
 */
let marks;
let isDrawScheduled = false;

onmessage = ({ data }) => {
  if (data instanceof Float32Array) {
    marks = data;
  } else {
    setupMessages.push(data);
    // Pending marks may refer to sprites that this message discards. New marks will follow.
    marks = undefined;
  }
  if (marks && !isDrawScheduled) {
    requestAnimationFrame(draw);
    isDrawScheduled = true;
  }
};

function draw() {
  isDrawScheduled = false;
  if (!marks) return;
  const hasNewCanvas = setupMessages.some((message) => message instanceof OffscreenCanvas);
  // The renderer has the interface of a worker, but this is an ordinary call.
  for (const message of [...setupMessages, marks]) renderer.postMessage(message);
  setupMessages = [];
  marks = undefined;
  if (hasNewCanvas) postMessage(null);
}

// Tells the page that this worker can draw. Otherwise the page keeps drawing.
if ("requestAnimationFrame" in globalThis) postMessage(null);
