// The tutorial's Continue button: alone from the first section to the last, and together with everything else that a
// reader can press.

import { FIGURES } from "./journeys/tutorial-figures.mjs";
import { expect, isolated as test, needsChineseFont, Playground } from "./playground.mjs";

const SCREENS = {
  laptop: { viewport: { width: 1366, height: 650 } },
  phone: { viewport: { width: 390, height: 664 }, hasTouch: true },
};
const FILES = { en: "learn.html", zh: "learn.zh.html" };

/** A scene, as seen through its row of buttons. */
class Scene {
  constructor(root) {
    this.root = root;
    this.figure = new Playground(root.locator("raft-playground"));
    this.button = root.locator(".continue");
    this.playButton = root.locator(".controls .play");
    this.label = this.button.locator("[data-for]:visible");
    this.words = root.locator("[commandfor]");
    this.guess = root.locator("[data-run]");
    this.lit = root.locator(":is([commandfor], [data-run])[aria-current]");
    this.sentence = root.locator("figcaption output");
  }

  static async open(page, id, speed) {
    await page.goto(FILES.en);
    const scene = new Scene(page.locator(`.scene:has(#${id})`));
    await scene.root.scrollIntoViewIfNeeded();
    await scene.figure.ready();
    await scene.figure.set("speed", speed);
    return scene;
  }

  expectLabel(name) {
    return expect(this.label).toHaveAttribute("data-for", name);
  }

  expectToHold(condition) {
    return expect.poll(() => this.figure.call("holds", condition), { message: condition }).toBe(true);
  }

  /** Waits for the end of a step, whose result is `holds`. */
  async expectResult(holds) {
    await this.expectToHold(holds);
    await expect(this.playButton.locator("[data-for=pause]")).toBeHidden();
  }

  /** The text names the entries, so the log table must not shorten them. */
  async expectWholeLabels() {
    const shortened = (labels) =>
      labels.filter((label) => label.scrollWidth > label.clientWidth).map((label) => label.textContent);
    await expect.poll(() => this.figure.host.locator(".entry .long").evaluateAll(shortened)).toEqual([]);
  }

  /** The figure, its button and the first line of a text are on screen, and the figure does not cover that line. */
  async expectInSight(text) {
    await expect(this.root.locator("figure")).toBeInViewport({ ratio: 0.98 });
    const isUncovered = (element) => {
      const { left, top } = element.getBoundingClientRect();
      return element.contains(document.elementFromPoint(left + 12, top + 12));
    };
    await expect.poll(() => text.evaluate(isUncovered)).toBe(true);
  }
}

for (const [screen, options] of Object.entries(SCREENS)) {
  test.describe(`on a ${screen}`, () => {
    test.use({ ...options, reducedMotion: "reduce" });

    for (const [lang, file] of Object.entries(FILES)) {
      test(`Continue alone leads through every section of ${file}`, async ({ page }) => {
        test.slow();
        if (lang === "zh") needsChineseFont();
        await page.goto(file);
        await page.evaluate(() =>
          document.addEventListener("raft-error", ({ detail }) => console.error(detail.message)),
        );

        const scenes = await page.locator("section:not(.more) .scene").all();
        expect(scenes.length).toBeGreaterThan(18);
        for (const root of scenes) {
          const scene = new Scene(root);
          await expect(scene.button, "the reader need not scroll").toBeInViewport({ ratio: 0.9 });
          if (await scene.words.count()) await followStory(scene, lang);
          else await scene.expectLabel("read-on");
          await readOn(scene);
        }
        await expect(page.locator("#rules > h2")).toBeInViewport();
        // Of the 15 sections, only the one with the puzzle is left to do.
        await expect(page.locator("nav .tick")).toHaveCount(14);
      });
    }
  });
}

/** Presses Continue for every step, and expects what `tutorial-figures.mjs` lists. */
async function followStory(scene, lang) {
  const { words, rightChoice } = FIGURES[await scene.figure.host.getAttribute("id")];
  await scene.figure.ready();
  await scene.figure.hurry();
  await expect(scene.root.locator("button.primary:visible"), "the element has no main button").toHaveCount(0);
  await expect(scene.playButton).toBeHidden();

  let wordsSeen = 0;
  for (let step = 0; step < words.length + Number(rightChoice !== undefined); step++) {
    await scene.expectLabel("continue");
    await scene.button.click();
    await expect(scene.lit).toHaveCount(1);

    if (await scene.lit.getAttribute("data-run")) {
      await scene.expectInSight(scene.guess);
      await expect(scene.guess.locator("> button").first()).toBeEnabled();
      await expect(scene.guess.locator("details")).not.toHaveAttribute("open");
      await scene.expectLabel("reveal");
      await scene.button.click();
      await expect(scene.guess).toHaveAttribute("data-verdict", "revealed");
      await expect(scene.guess.locator("> button").nth(rightChoice)).toHaveClass("true");
      await scene.expectInSight(scene.guess.locator("output"));
    } else {
      await expect(scene.words.nth(wordsSeen)).toHaveAttribute("aria-current", "step");
      await scene.expectResult(words[wordsSeen].holds);
      await expect(scene.sentence).toContainText(words[wordsSeen][lang]);
      await scene.expectInSight(scene.lit);
      wordsSeen += 1;
    }
    await scene.expectWholeLabels();
  }
  await scene.expectLabel("done");
  await expect(scene.playButton.locator("[data-for=play-freely]")).toBeVisible();
}

/** Presses the button until it has turned through the rest of the text, and has handed the focus to the next scene. */
async function readOn(scene) {
  for (let presses = 0; presses < 8; presses++) {
    await scene.button.click();
    if (await scene.button.evaluate((button) => button !== document.activeElement)) break;
  }
  await expect(scene.button).not.toBeFocused();
  await expect(scene.root.page().locator(".scene:has(:focus) > :first-child")).toBeInViewport();
}

test("Continue resumes a paused step, and repeats one that a click has interrupted @firefox", async ({ page }) => {
  const scene = await Scene.open(page, "terms", "1000");
  await scene.button.click();
  await scene.expectToHold("S1 is down");
  await scene.playButton.click();
  await expect(scene.playButton).toBeHidden();
  const paused = await scene.figure.snapshot();
  expect(paused.playing).toBe(false);

  await scene.button.click();
  await expect.poll(async () => (await scene.figure.snapshot()).nowUs).toBeGreaterThan(paused.nowUs);
  await expect(scene.words.first()).toHaveAttribute("aria-current");

  // The reader strays, and can then let the cluster run.
  await scene.figure.shape(3).click();
  await scene.expectToHold("S3 is down");
  await scene.playButton.click();
  await expect(scene.playButton).toHaveText("Play freely", { useInnerText: true });

  await scene.figure.hurry();
  await scene.button.click();
  await scene.expectResult("S3 is up and S2 is a candidate");
  await expect(scene.words.first()).toHaveAttribute("aria-current");
});

test("Continue goes on from the words that the reader has pressed, and from the start again", async ({ page }) => {
  const scene = await Scene.open(page, "ballot", "0.1");
  await scene.words.nth(1).click();
  await scene.expectResult("S3 denied S2");
  await scene.button.click();
  await scene.expectResult("S1 leads");
  await scene.expectLabel("done");

  await scene.playButton.click();
  await scene.expectToHold("S2 follows S1");

  await scene.root.getByRole("button", { name: "Start again" }).click();
  await expect(scene.lit).toHaveCount(0);
  await expect(scene.playButton).toBeHidden();
  await scene.button.click();
  await scene.expectResult("S1 is a candidate and S2 is a candidate");
});

test("an impatient reader's Continue skips ahead, but keeps the verdict and the last result", async ({ page }) => {
  const scene = await Scene.open(page, "tie", "1000");
  await scene.button.click();
  await scene.button.click();
  await scene.guess.getByRole("button", { name: "The tie repeats" }).click();
  await expect(scene.guess).toHaveAttribute("data-verdict", "running");
  await expect(scene.root.locator(".rule-off")).toBeVisible();
  await scene.button.click();
  await expect(scene.guess).toHaveAttribute("data-verdict", "right");

  await scene.button.click();
  await expect(scene.root.locator(".rule-off")).toBeHidden();
  await scene.button.click();
  await expect(scene.sentence).toContainText("leader of term 6");
  await scene.expectLabel("done");
});

test("Continue also leads through the optional figure of the rules", async ({ page }) => {
  const scene = await Scene.open(page, "all", "0.1");
  await expect(scene.root.locator("button.primary:visible")).toHaveCount(0);
  await scene.button.click();
  await scene.expectResult("c1 was told x=1");
  await expect(scene.lit).toBeInViewport();
  await scene.button.click();
  await scene.expectResult("S1 is down and somebody leads");
  await scene.button.click();
  await scene.expectToHold("S1 is up and the leader is past term 2");
  await expect(scene.lit).toBeInViewport();
  // The task is to get two leaders.
  await scene.expectLabel("read-on");
});

test("a double click on Continue takes one step", async ({ page }) => {
  const scene = await Scene.open(page, "ballot", "1000");
  await scene.button.dblclick();
  await expect(scene.words.first()).toHaveAttribute("aria-current");
});

test("a figure's buttons stay out of sight until its figure is seen or the scene before is gone", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const scene = await Scene.open(page, "ballot", "1");
  await scene.root.locator("figure").evaluate((figure) => scrollBy(0, figure.getBoundingClientRect().top - 650));
  await expect(scene.root.locator("figure")).toBeInViewport();
  await expect(scene.button).not.toBeInViewport();
});

test("a press of Continue before the element has loaded is not lost", async ({ page }) => {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route("**/raft-playground.js*", (route) => released.then(() => route.continue()));
  await page.goto(FILES.en, { waitUntil: "commit" });
  const scene = new Scene(page.locator(".scene:has(#one)"));
  await scene.button.click();
  await expect(scene.lit).toHaveCount(1);

  release();
  await expect(scene.sentence).toHaveText("S1 is down, and x is gone.");
  await scene.expectLabel("done");
});
