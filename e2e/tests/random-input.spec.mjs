// Clicks, drags and types at random, with and without simulated browser translation. It fails on a panic, a console
// error, sideways scrolling or a text such as `NaN`. A test run tries a few seeds, and the nightly run many more.
//
// A seed repeats exactly on the same build, browser and fonts; `RANDOM_FROM`, `RANDOM_SEEDS` and `RANDOM_STEPS` choose
// what runs. Each run lists its steps in a `steps.txt` under `e2e/results/`.
//
// Each seed also sends `--until` commands to a figure while it presses the line controls, the remote's keys and "To
// step". Every command must settle once, going back must leave it pending, and "To step" must interrupt it.
// `crates/playground-session/tests/session/place.rs` checks the same without a browser.

import { writeFile } from "node:fs/promises";

import { expect, isolated } from "./playground.mjs";
import { isPhone, RandomReader } from "./random-input.mjs";

const FROM = Number(process.env.RANDOM_FROM ?? 0);
const SEEDS = Number(process.env.RANDOM_SEEDS ?? 2);
const STEPS = Number(process.env.RANDOM_STEPS ?? 40);

isolated.describe.configure({ mode: "parallel", timeout: 60_000 + STEPS * 2_000 });
isolated.use({ serviceWorkers: "block", permissions: ["clipboard-write"] });

for (let seed = FROM; seed < FROM + SEEDS; seed++) {
  isolated.describe(`seed ${seed}`, () => {
    isolated.use({ hasTouch: isPhone(seed), isMobile: isPhone(seed) });

    for (const isTranslated of [false, true]) {
      isolated(`random input ${isTranslated ? "with" : "without"} translation`, async ({ page, watch }, info) => {
        watch.expects(/Service Worker registration blocked|ERR_ABORTED/);
        const reader = new RandomReader(page, seed, isTranslated);
        await reader.run(STEPS).finally(() => writeFile(info.outputPath("steps.txt"), reader.log.join("\n")));
        expect(reader.log).toHaveLength(STEPS);
      });
    }

    isolated("every --until settles once while the reader moves by lines", async ({ page, watch }, info) => {
      watch.expects(/Service Worker registration blocked|ERR_ABORTED/);
      const reader = new RandomReader(page, seed, false);
      const saveSteps = () => writeFile(info.outputPath("steps.txt"), reader.log.join("\n"));
      const waits = await reader.readLines(STEPS).finally(saveSteps);
      expect(waits.flatMap(({ events }) => events)).not.toEqual([]);
    });
  });
}
