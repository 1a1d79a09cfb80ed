// The methods of the element that the page around a frame may call.

export const METHODS = [
  "play", "pause", "step", "seek", "reset", "crash", "restart", "partition", "heal", "write", "setRule", "command", "holds",
  "snapshot", "getState", "setState", "shareUrl", "toSVG", "setAttribute", "removeAttribute",
];
