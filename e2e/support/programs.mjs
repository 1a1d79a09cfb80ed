// Runs other programs for the tests of the npm package. No shell is involved, because on Windows it would split
// arguments at spaces.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** Where `cargo xtask package` puts the package. */
export const packageFolder = fileURLToPath(new URL("../../target/npm", import.meta.url));

/** Runs a program, and fails with its output unless it succeeds. */
export function run(cwd, program, ...args) {
  const { status, error, stdout, stderr } = spawnSync(program, args, { cwd, encoding: "utf8" });
  assert.equal(status, 0, `${program} ${args.join(" ")}\n${error ?? stdout + stderr}`);
}

/** Runs the npm that started the tests. Its command is a batch file on Windows, so this runs its script. */
export function npm(cwd, ...args) {
  assert.ok(process.env.npm_execpath, "start these tests with `npm run`");
  run(cwd, process.execPath, process.env.npm_execpath, ...args);
}

/**
 * Packs the package into an empty folder and returns the tarball's path. What `npm pack` prints depends on npm's
 * version.
 */
export function pack(folder) {
  npm(packageFolder, "pack", "--pack-destination", folder);
  return join(folder, readdirSync(folder)[0]);
}
