// A reader goes through “Raft, understood in 30 minutes” in three sittings: in English on a desktop, and in Chinese on
// a phone.
//
// The text beside each figure has "marked words", buttons that run commands in the figure. Many figures also have a
// "guess", a multiple-choice question that the figure answers. `stop` checks that all controls are usable.
//
// A marked word must lead to the same history whatever the reader did before. `tryFigure` tests this by pressing the
// words in reverse order, answering the guess, crashing servers, and then pressing the words in reading order.
//
// Names such as "one" and "ballot" are the figures' element IDs. `tutorial-figures.mjs` lists what to expect of each.

import { readFileSync } from "node:fs";

import { test } from "@playwright/test";

import { startingWith, t, zh } from "../../support/texts.mjs";
import { expect, needsChineseFont, Playground } from "../playground.mjs";
import { journey } from "./journey.mjs";
import { FIGURES } from "./tutorial-figures.mjs";

const LANGUAGES = {
  en: {
    file: "learn.html",
    run: t("experiments.run"),
    shared: "they share S2.",
    oneVote: startingWith(t("clauses.one_vote")),
  },
  zh: {
    file: "learn.zh.html",
    run: zh("experiments.run"),
    shared: "都包含 S2。",
    oneVote: startingWith(zh("clauses.one_vote")),
  },
};

test("the figures that both languages share have the same commands", () => {
  expect(commandsIn(LANGUAGES.zh.file)).toEqual(commandsIn(LANGUAGES.en.file));
});

/** The command attributes of each tag in a tutorial's source, except for "stages", which exists only in Chinese. */
function commandsIn(file) {
  const html = readFileSync(new URL(`../../../web/learn/${file}`, import.meta.url), "utf8");
  const tagsWithCommands = html.match(/<[^>]* (command|data-run)="[^>]*>/g);
  return tagsWithCommands
    .filter((tag) => !tag.includes('commandfor="stages"'))
    .map((tag) => tag.match(/(commandfor|command|data-run)="[^"]*"/g));
}

journey("the tutorial on elections, with its marked words in any order", async ({ page, stop, isPhone }) => {
  const lang = await openTutorial(page, isPhone);
  await expect(page.locator("#one .shape"), "the first figure is on the first screen").toBeInViewport({ ratio: 1 });
  await page.locator("nav summary").click();
  await stop("the contents");
  await pickMajorities(page, LANGUAGES[lang]);
  await readFigures(page, lang, stop, { first: "one", last: "stages" });
  await expectFinishedSections(page, 7);
});

journey("the tutorial on logs, with its marked words in any order", async ({ page, stop, isPhone }) => {
  const lang = await openTutorial(page, isPhone);
  await readFigures(page, lang, stop, { first: "write", last: "join" });
  await expectFinishedSections(page, 6);
});

journey("the end of the tutorial, with its rules, experiments and questions", async ({ page, stop, isPhone }) => {
  const lang = await openTutorial(page, isPhone);
  await readFigures(page, lang, stop, { first: "old", last: "deaf" });
  await breakTheRules(page, LANGUAGES[lang]);
  await stop("the rules");

  await runExperiments(page, LANGUAGES[lang]);
  await stop("the experiments");

  const questions = page.locator("#questions details");
  await expect(questions).toHaveCount(12);
  for (const question of await questions.all()) await question.locator("summary").click();
  await stop("the questions");

  // An answer links back to the section that explains it.
  await questions.nth(9).getByRole("link").click();
  await expect(page.locator("#members > h2")).toBeInViewport();
  await expectFinishedSections(page, 4);
});

/** Opens the tutorial in this screen's language, and returns that language. */
async function openTutorial(page, isPhone) {
  const lang = isPhone ? "zh" : "en";
  if (lang === "zh") needsChineseFont();
  await openPage(page, LANGUAGES[lang].file);
  await new Playground(page.locator("#one")).ready();
  return lang;
}

/** Expects the table of contents to tick off this many sections, even after a reload. */
async function expectFinishedSections(page, sections) {
  await page.reload();
  await expect(page.locator("nav .tick")).toHaveCount(sections);
}

/** Tries every figure from the first to the last. */
async function readFigures(page, lang, stop, { first, last }) {
  const ids = Object.keys(FIGURES);
  for (const id of ids.slice(ids.indexOf(first), ids.indexOf(last) + 1)) {
    const isInLanguage = Boolean(FIGURES[id].words[0][lang]);
    if (!isInLanguage) continue;
    await tryFigure(page, lang, stop, id);
    if (id === "ballot") await solvePuzzle(page, stop);
  }
}

/** Presses all of a figure's marked words and answers its guess. */
async function tryFigure(page, lang, stop, id) {
  const { rightChoice, setupWord, words } = FIGURES[id];
  const hasGuess = rightChoice !== undefined;
  // Both languages have the same commands, so one language is enough for testing the reverse order.
  const isOnlyInChinese = !words[0].en;
  const triesBothOrders = lang === "en" || isOnlyInChinese;
  const figure = await Figure.reach(page, id);
  const marked = figure.scene.locator(":is(.text, .exercise) [commandfor]");
  await expect(marked, id).toHaveCount(words.length);

  /** Presses a word, checks its effect and returns the hash of the resulting history. */
  const pressAndCheckWord = async (index, options) => {
    const name = `${id}: ${await marked.nth(index).textContent()}`;
    await figure.press(marked.nth(index), options);
    await expect(figure.sentence, name).toContainText(words[index][lang]);
    expect(await figure.call("holds", words[index].holds), name).toBe(true);
    return (await figure.snapshot()).traceHash;
  };

  // Press the words in reverse order.
  if (hasGuess) await figure.exercise.locator("summary").click();
  const hashByWord = [];
  if (triesBothOrders) {
    for (const index of [...words.keys()].reverse()) hashByWord[index] = await pressAndCheckWord(index);
  }

  // Some guesses are disabled until a certain word has been pressed.
  if (setupWord !== undefined) {
    await figure.press(figure.scene.locator(".start-again"));
    await expect(figure.choices.first(), `${id}: the figure cannot answer the guess yet`).toBeDisabled();
    await pressAndCheckWord(setupWord);
  }

  // Guess wrong, and then right.
  if (hasGuess) {
    const wrongChoice = rightChoice === 0 ? 1 : 0;
    await figure.guess(wrongChoice, "wrong");
    await expect(figure.choices.nth(rightChoice), id).toHaveClass("true");
    await figure.guess(rightChoice, "right");
  }
  await stop(`the guess of ${id}`, figure.scene);

  // Disturb the cluster. Figures that show only logs have no ring to click in.
  if (triesBothOrders && !["mend", "old"].includes(id)) await figure.crashMajority();

  // Press the words in reading order, alternating between the mouse and the keyboard.
  for (const index of words.keys()) {
    const hash = await pressAndCheckWord(index, { byKey: index % 2 === 1 });
    if (triesBothOrders) expect(hash, `${id}: word ${index} shows the same history`).toBe(hashByWord[index]);
  }
}

/** Takes S3 out of group B, which leaves too few servers, and adds S2, which both majorities then share. */
async function pickMajorities(page, labels) {
  const figure = page.locator(".majorities");
  await figure.getByRole("checkbox", { name: "S3", checked: true }).click();
  await expect(figure.locator("output")).toContainText(/B.* 2 /);
  await figure.getByRole("checkbox", { name: "S2", checked: false }).press("Space");
  await expect(figure.locator("output")).toContainText(labels.shared);
}

/** Solves the puzzle in the figure "next" by clicking S1 and letting the cluster run. */
async function solvePuzzle(page, stop) {
  const figure = await Figure.reach(page, "next");
  await expect(figure.host.locator(".example")).toBeVisible();
  await expect(figure.exercise).not.toHaveAttribute("data-verdict");
  await figure.shape(1).click();
  await figure.scene.locator(".controls .play").click();
  await expect(figure.exercise).toHaveAttribute("data-verdict", "solved");
  await stop("the solved puzzle", figure.scene);
}

/**
 * Solves the exercise in which the reader switches a rule off. Its marked word must keep the reader's switches, so it
 * repairs the cluster instead of starting over.
 */
async function breakTheRules(page, labels) {
  const figure = await Figure.reach(page, "all");
  const timeOut = figure.exercise.locator("[commandfor]");
  const highestTerm = async () => Math.max(...(await figure.snapshot()).servers.map(({ term }) => term));

  // With all rules on, the word leads to an ordinary election, which does not solve the exercise.
  await figure.crashMajority();
  const before = await highestTerm();
  await figure.press(timeOut);
  await figure.expectSoon(`the leader is past term ${before}`);
  await expect(figure.exercise).not.toHaveAttribute("data-verdict");

  // With the one-vote rule off, the same word solves it.
  await figure.press(figure.scene.locator(".start-again"));
  expect((await figure.snapshot()).playing).toBe(false);
  await figure.host.getByRole("switch", { name: labels.oneVote }).click();
  await figure.press(timeOut);
  await expect(figure.exercise).toHaveAttribute("data-verdict", "solved");
}

/** The downtime exercise fails with the default election timeouts, and is solved with shorter ones. */
async function runExperiments(page, labels) {
  const [downtime, throughput] = await page.locator("raft-experiment").all();
  const exercise = page.locator("[data-event=raft-result]");
  const run = downtime.getByRole("button", { name: labels.run, exact: true });
  await downtime.scrollIntoViewIfNeeded();
  await downtime.locator("[name=crashes]").press("Home");
  await run.click();
  await expect(exercise).toHaveAttribute("data-verdict", "not-yet");

  const shortest = downtime.locator("[name=timeoutMin]");
  const longest = downtime.locator("[name=timeoutMax]");
  for (const { slider, ms } of [
    { slider: shortest, ms: 50 },
    { slider: longest, ms: 100 },
  ]) {
    while (Number.parseInt(await slider.getAttribute("aria-valuetext")) > ms) await slider.press("ArrowLeft");
  }
  await run.click();
  await expect(exercise).toHaveAttribute("data-verdict", "solved");

  await throughput.scrollIntoViewIfNeeded();
  await expect(throughput.locator(".chart")).toBeVisible();
}

/** Opens the tutorial. Saves each command's promise as `latestCommand` for `press`. */
async function openPage(page, file) {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(file);
  await page.evaluate(async () => {
    document.addEventListener("raft-error", ({ detail }) => console.error(detail.message));
    const { prototype } = await customElements.whenDefined("raft-playground");
    const { command } = prototype;
    prototype.command = function (words) {
      return (this.latestCommand = command.call(this, words));
    };
  });
}

/** A playground with the text and the exercise around it. */
class Figure extends Playground {
  /** Scrolls to a figure, waits until it has loaded, and speeds it up. */
  static async reach(page, id) {
    const figure = new Figure(page.locator(`#${id}`));
    figure.scene = page.locator(".scene").filter({ has: figure.host });
    figure.sentence = figure.scene.locator("figcaption output");
    figure.exercise = figure.scene.locator(".exercise");
    figure.choices = figure.exercise.locator("> button");
    await figure.host.scrollIntoViewIfNeeded();
    await figure.ready();
    await figure.hurry();
    return figure;
  }

  /** Presses a marked word, and waits until its commands have run, with both the word and the figure in sight. */
  async press(word, { byKey = false } = {}) {
    await (byKey ? word.press("Enter") : word.click());
    await this.host.evaluate((element) => element.latestCommand);
    await expect(this.host).toBeInViewport({ ratio: 0.95 });
    await expect(word).toBeInViewport({ ratio: 0.5 });
  }

  async guess(index, verdict) {
    await this.choices.nth(index).click();
    await expect(this.exercise).toHaveAttribute("data-verdict", verdict);
  }

  async crashMajority() {
    const { servers } = await this.snapshot();
    for (const { id } of servers.filter(({ role }) => role !== "crashed")) {
      if (await this.call("holds", "a majority is up")) await this.shape(id).click();
    }
    await this.expectSoon("not a majority is up");
  }

  expectSoon(condition) {
    return expect.poll(() => this.call("holds", condition), { message: condition, intervals: [20] }).toBe(true);
  }
}
