// Posters and images, drawn by the command that authors use.

import { execFileSync, spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";

import { test } from "@playwright/test";

import { pageFolder } from "../support/machine.mjs";

/** Draws a script's poster into `figure.svg` in the test's output folder, and returns its tag. */
export function render(script) {
  const source = test.info().outputPath("figure.raft");
  const poster = test.info().outputPath("figure.svg");
  writeFileSync(source, script);
  return execFileSync(process.execPath, [join(pageFolder, "cli.mjs"), "render", source, "-o", poster], {
    encoding: "utf8",
    stdio: "pipe",
  });
}

/** The text of the image that `render` puts beside `NAME.raft`. Without a name, the image stores none. */
export function imageOf(script, name) {
  const source = name ? test.info().outputPath(`${name}.raft`) : "-";
  if (name) writeFileSync(source, script);
  return execFileSync(process.execPath, [join(pageFolder, "cli.mjs"), "render", source, "--theme", "auto"], {
    encoding: "utf8",
    input: name ? undefined : script,
  });
}

/** Whether `render --check` accepts a downloaded file as the script's image. */
export async function isCurrentImage(script, download) {
  const source = test.info().outputPath("figure.raft");
  const image = test.info().outputPath(download.suggestedFilename());
  writeFileSync(source, script);
  await download.saveAs(image);
  return (
    spawnSync(process.execPath, [join(pageFolder, "cli.mjs"), "render", source, "-o", image, "--check"]).status === 0
  );
}
