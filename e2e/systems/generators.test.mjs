// Follows the manual's instructions for embedding a figure (its "recipe") in real site generators, such as MkDocs, and
// checks each built site in a browser. The figure starts as a static image, which the live playground then replaces.
//
// Each folder of generators/ is a minimal site with a dark theme. The test fills in its placeholders:
//
// - THE_IMAGE: the manual's markup for the figure, and its link that sends a command.
// - THE_SNIPPET: the manual's configuration for this generator.
// - THE_ORIGIN: the test server's origin.

import assert from "node:assert/strict";
import { cpSync, mkdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

import { commandLink, commandsFor, markdown, script, snippetsOf } from "../support/manual.mjs";
import { holdRequests } from "../support/network.mjs";
import { GENERATORS } from "./generators.mjs";
import { isChosen, Project } from "./project.mjs";

const skeletonFolder = (name) => fileURLToPath(new URL(`generators/${name}`, import.meta.url));
// The system prefers the light theme, so a dark figure has followed the site.
const LAPTOP = { viewport: { width: 1366, height: 768 }, colorScheme: "light" };
const FIRST_VISITS = 3;
const PHONE = { viewport: { width: 390, height: 664 }, colorScheme: "light", hasTouch: true, isMobile: true };

/** Replaces a placeholder in one of the project's files, together with a comment sign before it. */
function fillPlaceholder(project, name, placeholder, text) {
  const content = readFileSync(project.path(name), "utf8");
  project.write(
    name,
    content.replace(new RegExp(`(// |# )?${placeholder}`), () => text.trimEnd()),
  );
}

/**
 * Browses a built site from its `home` URL, and returns the URL of the figure's page. `storage` has the `localStorage`
 * items that select its dark theme.
 */
async function checkSite(project, home, device, storage = {}) {
  const page = await project.newPage(device);
  await page.addInitScript((items) => Object.assign(localStorage, items), storage);
  const link = page.getByRole("link", { name: "Go to the figure" }).last();
  const figure = page.locator("raft-playground");
  const caption = figure.locator(".caption > .now", { hasText: "infra4 has the log" });

  await checkHomeLoadsOnlyEntryScript(page, home);
  await checkFigureReplacesImage(page, { link, figure, caption });
  await checkFigureTakesClicks(page, figure);
  await checkFigureSurvivesNavigation(page, { link, figure, caption });
  assert.deepEqual(page.problems, []);
  const address = page.url();
  await checkFirstVisits(project, address, device);
  await page.close();
  return address;
}

/** Clicks the command link as soon as it is there, which may be before the page is hydrated or our script has run. */
async function checkCommandLink(project, address, device) {
  const page = await project.newPage(device);
  await page.goto(address, { waitUntil: "commit" });
  await page.getByRole("link", { name: "Crash the leader" }).click();
  await page.locator("raft-playground .live").waitFor();
  await page.waitForFunction(() => document.querySelector("raft-playground").snapshot().servers[0].role === "crashed");
  assert.deepEqual(page.problems, []);
  await page.context().close();
}

/** Opens the page with the manual's two elements for MDX. React reports a failed hydration as an error. */
async function checkMdx(project, address) {
  const page = await project.newPage(LAPTOP);
  await page.goto(address);
  await page.locator("raft-playground .caption > .now", { hasText: "infra4 has the log" }).waitFor();
  await page.getByAltText("infra4 joins as a learner").waitFor({ state: "hidden" });
  await page.getByRole("link", { name: "Write x=8" }).click();
  await page.locator("#copies").evaluate(async (element) => {
    while (!(await element.holds("everybody has x=8"))) await new Promise(requestAnimationFrame);
  });
  assert.deepEqual(page.problems, []);
  await page.context().close();
}

/** Opens the figure's page with an empty cache, several times, because our downloads race with the framework's. */
async function checkFirstVisits(project, address, device) {
  for (let visit = 0; visit < FIRST_VISITS; visit++) {
    const page = await project.newPage(device);
    await page.goto(address);
    await page.locator("raft-playground .caption > .now", { hasText: "infra4 has the log" }).waitFor();
    await checkFigureTakesClicks(page, page.locator("raft-playground"));
    assert.deepEqual(page.problems, []);
    await page.context().close();
  }
}

/** Opens the home page. It has no figures, so it must not download the WebAssembly program. */
async function checkHomeLoadsOnlyEntryScript(page, home) {
  const requestedFiles = [];
  page.on("request", (request) => {
    if (request.url().includes("/raft-playground/")) requestedFiles.push(basename(new URL(request.url()).pathname));
  });
  await page.goto(home, { waitUntil: "networkidle" });
  assert.deepEqual(requestedFiles, ["raft-playground.js"]);
}

/** Follows the link to the figure, and holds back the program's download to observe the page before and after it. */
async function checkFigureReplacesImage(page, { link, figure, caption }) {
  // While the program loads, the figure has its room and shows a copy of the image.
  const release = await holdRequests(page, "**/*.wasm");
  await Promise.all([page.waitForRequest("**/*.wasm"), link.click()]);
  await page.evaluate(() => document.fonts.ready);
  const image = page.getByRole("figure", { name: "infra4 joins as a learner" }).locator("img");
  const paragraphBoxes = () =>
    Promise.all(["Before", "After"].map((word) => page.locator("p", { hasText: `${word} the figure.` }).boundingBox()));
  const initialBoxes = await paragraphBoxes();
  const [, textBelow] = initialBoxes;
  const { y, height } = await image.boundingBox();
  assert.ok(height > 100 && y + height < textBelow.y, "the image is shown");

  // The live figure replaces it without moving the text, and follows the site's theme.
  release();
  await caption.waitFor();
  await image.waitFor({ state: "hidden" });
  for (const [nth, place] of (await paragraphBoxes()).entries()) {
    assert.ok(Math.abs(place.y - initialBoxes[nth].y) < 1, `text has moved from ${initialBoxes[nth].y} to ${place.y}`);
  }
  assert.equal(await figure.locator(".playground").evaluate((box) => getComputedStyle(box).colorScheme), "dark");
}

async function checkFigureTakesClicks(page, figure) {
  await figure.locator('[data-server="1"]').click();
  await page.waitForFunction(() => document.querySelector("raft-playground").snapshot().servers[0].role === "crashed");
  // Nothing of the site's, such as an enlarged image, covers the figure.
  await figure.locator('[data-server="2"]').click({ trial: true });
}

async function checkFigureSurvivesNavigation(page, { link, figure, caption }) {
  await page.goBack();
  await figure.waitFor({ state: "detached" });
  await link.click();
  await caption.waitFor();

  // On a direct visit, a framework may hydrate the prerendered HTML. That must leave exactly one figure.
  await page.reload();
  await caption.waitFor();
  assert.equal(await figure.count(), 1);
}

const chosenGenerators = GENERATORS.filter(({ name }) => isChosen(name));
for (const { name, heading, page, figures, link, mdxPage, settings, build, output, storage } of chosenGenerators) {
  test(`the recipe works in ${name}`, async (context) => {
    const project = new Project(context, skeletonFolder(name));
    const origin = await project.serve("served");
    const [snippet, image = markdown] = snippetsOf(heading, figures ? 2 : 1);
    project.write(join(figures ?? dirname(page), "learner.raft"), script);
    fillPlaceholder(project, page, "THE_IMAGE", `${image}\n${link ?? commandLink}`);
    if (mdxPage) project.write(mdxPage, snippetsOf("MDX", 1)[0]);
    fillPlaceholder(project, settings.at(-1), "THE_SNIPPET", snippet);
    fillPlaceholder(project, settings[0], "THE_ORIGIN", origin);
    project.shell(commandsFor(heading));
    project.shell(build);
    cpSync(project.path(output), project.path("served/project"), { recursive: true });
    for (const device of [LAPTOP, PHONE]) {
      const article = await checkSite(project, `${origin}/project/`, device, storage);
      await checkCommandLink(project, article, device);
    }
    if (mdxPage) await checkMdx(project, `${origin}/project/element/`);
  });
}

if (isChosen("rustdoc")) {
  test("the recipe works in rustdoc, and from another site as on docs.rs", async (context) => {
    const project = new Project(context, skeletonFolder("rustdoc"));
    const storage = { "rustdoc-use-system-theme": "false", "rustdoc-theme": "dark" };
    const [image, head, commands] = snippetsOf("rustdoc", 3);

    // Under its real name, Cargo would take the skeleton for a part of this repository.
    project.shell("mv Cargo.toml.in Cargo.toml");
    project.write("figures/learner.raft", script);
    fillPlaceholder(project, "src/guide.rs", "THE_IMAGE", image);
    project.write("head.html", head);
    project.shell(`unset CARGO_TARGET_DIR\n${commands}`);
    cpSync(project.path("target/doc"), project.path("served/project"), { recursive: true });
    const origin = await project.serve("served");
    for (const device of [LAPTOP, PHONE])
      await checkSite(project, `${origin}/project/manual/index.html`, device, storage);

    // As on docs.rs: the documentation loads the playground and the image from another origin.
    for (const name of ["src/guide.rs", "head.html"]) fillPlaceholder(project, name, "/project/", `${origin}/project/`);
    const [metadata] = snippetsOf("docs.rs", 1);
    project.write("Cargo.toml", `${readFileSync(project.path("Cargo.toml"), "utf8")}\n${metadata}`);
    project.shell("cargo metadata --format-version 1 --no-deps > metadata.json");
    const [crate] = JSON.parse(readFileSync(project.path("metadata.json"), "utf8")).packages;
    const rustdocArgs = crate.metadata.docs.rs["rustdoc-args"];
    mkdirSync(project.path("docs-rs"));
    project.shell(`cargo rustdoc --target-dir docs-rs -- ${rustdocArgs.join(" ")}`);
    await checkSite(project, `${await project.serve("docs-rs/doc")}/manual/index.html`, LAPTOP, storage);
  });
}
