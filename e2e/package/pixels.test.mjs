// Tests how the command's GIF and PNG files cope with the machine's fonts and the project's version of sharp.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, test } from "node:test";
import { fileURLToPath } from "node:url";

import sharp from "sharp";

import { labelFitter } from "../../web/cli/labels.js";
import { npm, pack, packageFolder } from "../support/programs.mjs";

const NOTE = "waits until its disk is free";
// Other systems may draw a missing character with a font of last resort.
const ON_LINUX = { skip: process.platform !== "linux" };

let cwd;
beforeEach(() => (cwd = mkdtempSync(join(tmpdir(), "raft-playground-"))));
afterEach(() => rmSync(cwd, { recursive: true }));

const renderWith = (folder, ...flags) =>
  spawnSync(process.execPath, [join(folder, "cli.mjs"), "render", "a.raft", ...flags], { cwd, encoding: "utf8" });
const render = (...flags) => renderWith(packageFolder, ...flags);

function writeScript(note) {
  const script = `version: 2
title: A note
servers: 3
leader: S1

at 0 ms: crash S3
+1 ms: say: Down.
    note on S3: ${note}
`;
  writeFileSync(join(cwd, "a.raft"), script);
}

function installSharp() {
  mkdirSync(join(cwd, "node_modules"));
  const source = fileURLToPath(new URL("../node_modules/sharp", import.meta.url));
  symlinkSync(source, join(cwd, "node_modules/sharp"), "junction");
}

const fitted = async (svg) => Buffer.from((await labelFitter(sharp, [svg]))(svg));

/** Draws a label by itself. Returns the width of its ink, and how far that is from being centered. */
async function measure(label, family) {
  const [x, y] = /x="(.*?)" y="(.*?)"/.exec(label).slice(1).map(Number);
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="${x - 300} ${y - 30} 600 60" font-family="${family}"
    text-anchor="middle">${label}</svg>`;
  const { info } = await sharp(await fitted(svg))
    .trim()
    .toBuffer({ resolveWithObject: true });
  return { width: info.width, offset: Math.abs(info.width / 2 - info.trimOffsetLeft - 300) };
}

test("a label is centered within its reserved width, in narrow and wide fonts", async () => {
  writeScript(NOTE);
  const label = /<text [^>]*>waits[^<]*<\/text>/.exec(render().stdout)[0];
  const reserved = /textLength="(.*?)"/.exec(label)[1] * /matrix\((\S*)/.exec(label)[1];
  for (const family of ["serif", "sans-serif", "monospace"]) {
    const { width, offset } = await measure(label, family);
    assert.ok(offset <= 1.5, `${family} is ${offset} off center`);
    assert.ok(width > 0.8 * reserved && width <= reserved + 2, `${family} takes ${width} of ${reserved}`);
  }

  // The layout only guesses this label's width.
  writeScript(NOTE.replace("u", "ü"));
  const { width } = await measure(/<text [^>]*>waits[^<]*<\/text>/.exec(render().stdout)[0], "monospace");
  assert.ok(width < 1.1 * reserved, `it takes ${width} of ${reserved}`);
});

test("a PNG has the fitted labels, and is drawn at its width rather than enlarged", async () => {
  installSharp();
  writeScript(NOTE);
  assert.equal(render("-o", "a.png", "--width", "1600").stderr, "");
  const expected = sharp(await fitted(render().stdout)).resize(1600);
  const actual = sharp(readFileSync(join(cwd, "a.png")));
  assert.ok((await actual.raw().toBuffer()).equals(await expected.raw().toBuffer()));
});

for (const output of ["a.png", "a.gif"]) {
  test(`missing glyphs fail both drawing and checking ${output}, and are named`, ON_LINUX, () => {
    installSharp();
    const draw = (...flags) => render("-o", output, "--width", "320", ...flags);
    writeScript("ü □");
    assert.equal(draw().status, 0, "the square only looks like a missing glyph");
    const good = readFileSync(join(cwd, output));

    // Unicode has not assigned the last two, so no font has them.
    writeScript("ü □ \u0378 \u{5abcd}");
    for (const { status, stderr } of [draw(), draw("--check")]) {
      assert.match(stderr, /^a\.raft: No installed font can draw . \(U\+0378\), . \(U\+5ABCD\)\./mu);
      assert.equal(status, 1);
    }
    assert.deepEqual(readFileSync(join(cwd, output)), good);
  });
}

test("--check fails a file that an earlier release has drawn with missing glyphs", () => {
  installSharp();
  writeScript(NOTE);
  render("-o", "a.png");
  const [stamp] = /raft-playground frames \w+/.exec(readFileSync(join(cwd, "a.png"), "latin1"));
  rmSync(join(cwd, "node_modules"), { recursive: true });
  assert.equal(render("-o", "a.png", "--check").status, 0);

  appendFileSync(join(cwd, "a.png"), `${stamp} with missing glyphs`);

  assert.equal(render("-o", "a.png", "--check").status, 1);
});

test("a project that pins sharp 0.32 installs the package and draws SVG, but no PNG", () => {
  const tarball = pack(cwd);
  // This stands in for the real one, which downloads its binary from outside the registry.
  mkdirSync(join(cwd, "old"));
  writeFileSync(join(cwd, "old/package.json"), JSON.stringify({ name: "sharp", version: "0.32.6" }));
  writeFileSync(join(cwd, "old/index.js"), "throw new Error('no binary');");
  writeFileSync(join(cwd, "package.json"), JSON.stringify({ dependencies: { sharp: "file:old" } }));
  npm(cwd, "install", "--offline", "--no-audit", tarball);

  writeScript(NOTE);
  const installed = join(cwd, "node_modules/raft-playground");
  assert.match(renderWith(installed).stdout, /<svg /);
  const { status, stderr } = renderWith(installed, "-o", "a.png");
  assert.match(stderr, /needs sharp 0\.33\.0 or later, but 0\.32\.6 is installed/);
  assert.equal(status, 1);
});
