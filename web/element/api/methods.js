// The element's methods that a frame's parent page can call.

export const METHODS = [
  "play",
  "pause",
  "step",
  "seek",
  "reset",
  "crash",
  "restart",
  "partition",
  "heal",
  "write",
  "setRule",
  "command",
  "holds",
  "snapshot",
  "getState",
  "setState",
  "shareUrl",
  "toSVG",
  "toGIF",
  "toStrip",
  "setAttribute",
  "removeAttribute",
];

/** The second argument of `command` if the reader has clicked a button or a link. A symbol could not reach a frame. */
export const CLICK = "click";
