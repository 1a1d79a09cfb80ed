// Checks that the SVG converters resvg and rsvg-convert draw an exported figure the way Chromium does.

import assert from "node:assert/strict";
import { test } from "node:test";

import { script } from "../manual.mjs";
import { isChosen, Project } from "./project.mjs";

const LONG_CAPTION =
  "The leader runs `log_store::append()` and `pre_commit()`, and then replicates the entry to its followers. ".repeat(
    3,
  );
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
async function difference([addresses, block]) {
  const lightness = async (src) => {
    const image = Object.assign(new Image(), { src });
    await image.decode();
    const canvas = new OffscreenCanvas(image.width, image.height).getContext("2d");
    canvas.fillStyle = "white";
    canvas.fillRect(0, 0, image.width, image.height);
    canvas.drawImage(image, 0, 0);
    const blocks = [];
    for (let y = 0; y + block <= image.height; y += block) {
      for (let x = 0; x + block <= image.width; x += block) {
        // The mean of the green channel (the second byte of each RGBA pixel) approximates lightness.
        blocks.push(
          canvas
            .getImageData(x, y, block, block)
            .data.reduce((sum, value, nth) => sum + (nth % 4 === 1 ? value : 0), 0) /
            (255 * block ** 2),
        );
      }
    }
    return blocks;
  };
  const [one, other] = await Promise.all(addresses.map(lightness));
  // Images with different numbers of blocks count as completely different.
  return one.length === other.length ? Math.max(...one.map((value, nth) => Math.abs(value - other[nth]))) : 1;
}

if (isChosen("converters")) {
  test("resvg and rsvg-convert draw an image as Chromium does", async (context) => {
    const project = new Project(context);
    for (const [name, text] of Object.entries(SCRIPTS)) project.write(`${name}.raft`, text);
    project.write("index.html", "<!doctype html>");
    project.shell("npx --no raft-playground render .");
    const page = await project.newPage({ colorScheme: "light" });
    await page.goto(await project.serve("."));
    for (const name of Object.keys(SCRIPTS)) {
      for (const [converter, command] of Object.entries(CONVERTERS)) {
        const files = [`${name}.raft.svg`, `${name}-${converter}.png`];
        project.shell(command(...files));
        const found = await page.evaluate(difference, [files, BLOCK_PX]);
        context.diagnostic(`${files[1]}: ${found.toFixed(3)}`);
        assert.ok(found < DIFFERENCE_MAX, `${files[1]} differs by ${found}`);
      }
    }
  });
}
