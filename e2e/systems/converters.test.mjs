// Checks that the SVG converters resvg and rsvg-convert draw an exported figure the way Chromium does.

import assert from "node:assert/strict";
import { test } from "node:test";

import { script } from "../support/manual.mjs";
import { isChosen, Project } from "./project.mjs";

const SENTENCE =
  "The leader runs `log_store::append()` and `pre_commit()`, and then replicates the entry to its followers. ";
const LONG_CAPTION = SENTENCE.repeat(3);
// Variants of the manual's example script: one step with a caption that wraps, a strip of steps, and the log table.
const SCRIPTS = {
  poster: script.replace(/After `member.*/, LONG_CAPTION),
  strip: script.replace("image: step 2", "image: strip"),
  table: script.replace("image: step 2", "image: step 2\nshow: logs"),
};
const CONVERTERS = { resvg: (from, to) => `resvg ${from} ${to}`, rsvg: (from, to) => `rsvg-convert ${from} -o ${to}` };
// Letters are hinted differently, so the images are compared in blocks. Missing, misplaced or dark content still
// changes a block's average lightness.
const BLOCK_PX = 17;
const DIFFERENCE_MAX = 0.15;

/** Runs in the page. Returns the largest difference in lightness between two images' blocks, from 0 to 1. */
async function largestDifference({ files, blockPx }) {
  /** Approximates the lightness of RGBA pixels by the mean of their green channel. */
  function meanLightness(rgba) {
    let sum = 0;
    for (let green = 1; green < rgba.length; green += 4) sum += rgba[green];
    return sum / (255 * blockPx ** 2);
  }

  /** Draws an image on white, and returns the lightness of each whole block, row by row. */
  async function measureBlocks(src) {
    const image = Object.assign(new Image(), { src });
    await image.decode();
    const canvas = new OffscreenCanvas(image.width, image.height).getContext("2d");
    canvas.fillStyle = "white";
    canvas.fillRect(0, 0, image.width, image.height);
    canvas.drawImage(image, 0, 0);
    const blocks = [];
    for (let y = 0; y + blockPx <= image.height; y += blockPx) {
      for (let x = 0; x + blockPx <= image.width; x += blockPx) {
        blocks.push(meanLightness(canvas.getImageData(x, y, blockPx, blockPx).data));
      }
    }
    return blocks;
  }

  const [one, other] = await Promise.all(files.map(measureBlocks));
  // Images with different numbers of blocks count as completely different.
  if (one.length !== other.length) return 1;
  return Math.max(...one.map((value, nth) => Math.abs(value - other[nth])));
}

if (isChosen("converters")) {
  test("resvg and rsvg-convert draw an image as Chromium does", async (context) => {
    const project = new Project(context);
    for (const [name, text] of Object.entries(SCRIPTS)) project.write(`${name}.raft`, text);
    project.write("index.html", "<!doctype html>");
    project.shell("npx --no-install raft-playground render .");
    const page = await project.newPage({ colorScheme: "light" });
    await page.goto(await project.serve("."));

    // Compare each SVG, as Chromium draws it, with each converter's PNG.
    for (const name of Object.keys(SCRIPTS)) {
      for (const [converter, command] of Object.entries(CONVERTERS)) {
        const svg = `${name}.raft.svg`;
        const png = `${name}-${converter}.png`;
        project.shell(command(svg, png));
        const difference = await page.evaluate(largestDifference, { files: [svg, png], blockPx: BLOCK_PX });
        context.diagnostic(`${png}: ${difference.toFixed(3)}`);
        assert.ok(difference < DIFFERENCE_MAX, `${png} differs by ${difference}`);
      }
    }
  });
}
