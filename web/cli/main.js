#!/usr/bin/env node
// The npm package's command, `raft-playground`. The build bundles it into `cli.mjs`.

import { VERSION } from "../element/built.js";
import { help, parseCommandLine } from "./command-line.js";
import { copy } from "./copy.js";
import { asRefusal, report } from "./refusal.js";
import { render } from "./render.js";

// A reader such as `head` may close the pipe early.
process.stdout.on("error", (/** @type {NodeJS.ErrnoException} */ error) => {
  if (error.code !== "EPIPE") throw error;
});

// Frames are drawn ahead, so one can fail while nothing waits for it.
process.on("uncaughtException", (reason) => {
  report(asRefusal(reason));
  process.exit();
});

try {
  const { command, paths, flags } = parseCommandLine();
  if (flags.help) console.log(help());
  else if (flags.version) console.log(VERSION);
  else if (command === "copy") copy(paths[0]);
  else await render(paths, flags);
} catch (reason) {
  report(asRefusal(reason));
}
