// Gives a talk in real slide tools: one click on a figure, and otherwise only the keys of a presenter's remote.
//
// Each folder of slides/ is a deck of three slides, with the figure on the second.

import assert from "node:assert/strict";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

import { isChosen, Project } from "./project.mjs";

const SCRIPT = `version: 2
title: A write
servers: 3
leader: S1

at 0 ms: write x=1 by c1 to S1
+1 ms: say: The write is sent.
when x=1 is committed: say: The write is committed.
`;

/** `hashes` are the URL fragments of the last two slides. A deck `hasLinks` if its router rewrites command links. */
const TOOLS = [
  { name: "reveal", copy: "raft-playground", output: ".", hashes: ["#/1", "#/2"] },
  {
    name: "slidev",
    copy: "public/raft-playground",
    build: "npx --no-install slidev build",
    output: "dist",
    hashes: ["#/2", "#/3"],
    hasLinks: true,
  },
  {
    name: "marp",
    copy: "raft-playground",
    build: "npx --no-install marp --html --no-stdin slides.md -o index.html",
    output: ".",
    hashes: ["#2", "#3"],
  },
];

// More presses than the figure has lines.
const PRESSES_MAX = 20;

async function giveTalk(page, origin, [figureSlide, lastSlide]) {
  const figure = page.locator("raft-playground").first();
  const caption = figure.locator(".caption > .now");
  const snapshot = () => figure.evaluate((element) => element.snapshot());
  const pressFor = async (key, hash) => {
    await page.keyboard.press(key);
    await page.waitForFunction((hash) => location.hash === hash, hash);
  };

  await page.goto(origin);
  await page.getByText("Before the figure.").first().waitFor();
  await pressFor("PageDown", figureSlide);
  await caption.filter({ hasText: "is sent" }).waitFor();

  // After a click, the remote finishes the story before it changes the slide.
  await figure.locator(".figure-row").getByRole("button", { name: "Next" }).click();
  for (let presses = 0; (await snapshot()).example.step < 2 || (await snapshot()).playing; presses++) {
    assert.ok(presses < PRESSES_MAX, "the figure gets to its last step");
    assert.equal(new URL(page.url()).hash, figureSlide);
    await page.keyboard.press("PageDown");
  }
  await caption.filter({ hasText: "is committed" }).waitFor();
  await pressFor("PageDown", lastSlide);

  // The focus has left with that key, so the figure takes no more.
  await pressFor("PageUp", figureSlide);
  assert.equal((await snapshot()).example.step, 2);

  // A remote's key for a blank screen does nothing to a figure.
  await figure.locator('[data-server="3"]').click();
  await figure.evaluate((element) => element.pause());
  const before = await snapshot();
  for (const key of [".", "."]) await page.keyboard.press(key);
  assert.deepEqual(await snapshot(), before);
  await pressFor("PageDown", lastSlide);
}

async function followLinks(page, origin, [figureSlide]) {
  const figure = page.locator("raft-playground").first();
  await page.goto("about:blank");
  await page.goto(`${origin}/${figureSlide}`);
  await page.getByRole("link", { name: "Commit it" }).click();
  await figure.locator(".caption > .now", { hasText: "is committed" }).waitFor();
  await page.getByRole("link", { name: "set a key" }).click();
  await page.waitForFunction(
    (element) => element.snapshot().servers[0].state["/config/replicas"] === "3",
    await figure.elementHandle(),
  );
}

for (const { name, copy, build = "", output, hashes, hasLinks } of TOOLS.filter(({ name }) => isChosen(name))) {
  test(`a remote gets through a figure in ${name}`, async (context) => {
    const project = new Project(context, fileURLToPath(new URL(`slides/${name}`, import.meta.url)));
    project.write("talk.raft", SCRIPT);
    project.shell(`npx --no-install raft-playground render .\nnpx --no-install raft-playground copy ${copy}\n${build}`);
    const page = await project.newPage({ viewport: { width: 1366, height: 768 } });
    const origin = await project.serve(output);
    await giveTalk(page, origin, hashes);
    if (hasLinks) await followLinks(page, origin, hashes);
    assert.deepEqual(page.problems, []);
  });
}
