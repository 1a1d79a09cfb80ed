// The manual's leading recipe in real site generators. Each folder of generators/ is a dark site without the recipe,
// with placeholders such as THE_SNIPPET where the manual says that a line goes.

import assert from "node:assert/strict";
import { cpSync, mkdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

import { commandsFor, markdown, script, snippetsOf } from "../manual.mjs";
import { holdRequests } from "../network.mjs";
import { GENERATORS } from "./generators.mjs";
import { isChosen, Project } from "./project.mjs";

const skeletonFolder = (name) => fileURLToPath(new URL(`generators/${name}`, import.meta.url));
// The system prefers the light theme, so a dark figure has followed the site.
const LAPTOP = { viewport: { width: 1366, height: 768 }, colorScheme: "light" };
const PHONE = { viewport: { width: 390, height: 664 }, colorScheme: "light", hasTouch: true, isMobile: true };

/** Replaces a placeholder in one of the project's files, together with a comment sign before it. */
function fillPlaceholder(project, name, placeholder, text) {
  const content = readFileSync(project.path(name), "utf8");
  project.write(
    name,
    content.replace(new RegExp(`(// |# )?${placeholder}`), () => text.trimEnd()),
  );
}

/** Opens a page without figures, goes to the figure, crashes a server, and returns to the figure once more. */
async function visit(project, home, device, storage = {}) {
  const page = await project.newPage(device);
  await page.addInitScript((items) => Object.assign(localStorage, items), storage);
  // A page without figures loads only the entry script.
  const requestedFiles = [];
  page.on("request", (request) => {
    if (request.url().includes("/raft-playground/")) requestedFiles.push(basename(new URL(request.url()).pathname));
  });
  await page.goto(home, { waitUntil: "networkidle" });
  assert.deepEqual(requestedFiles, ["raft-playground.js"]);

  // The image is shown while the program loads.
  const release = await holdRequests(page, "**/*.wasm");
  const link = page.getByRole("link", { name: "Go to the figure" }).last();
  await Promise.all([page.waitForRequest("**/*.wasm"), link.click()]);
  await page.evaluate(() => document.fonts.ready);
  const image = page.getByRole("img", { name: "infra4 joins as a learner" });
  const paragraphBoxes = () =>
    Promise.all(["Before", "After"].map((word) => page.locator("p", { hasText: `${word} the figure.` }).boundingBox()));
  const before = await paragraphBoxes();
  const { y, height } = await image.boundingBox();
  assert.ok(height > 100 && y + height < before[1].y, "the image is shown");

  // The live figure replaces it without moving the text, and follows the site's theme.
  release();
  const figure = page.locator("raft-playground");
  const caption = figure.locator(".caption > .now", { hasText: "infra4 has the log" });
  await caption.waitFor();
  await image.waitFor({ state: "hidden" });
  for (const [nth, place] of (await paragraphBoxes()).entries()) {
    assert.ok(Math.abs(place.y - before[nth].y) < 1, `text has moved from ${before[nth].y} to ${place.y}`);
  }
  assert.equal(await figure.locator(".playground").evaluate((box) => getComputedStyle(box).colorScheme), "dark");

  await figure.locator('[data-server="1"]').click();
  await page.waitForFunction(() => document.querySelector("raft-playground").snapshot().servers[0].role === "crashed");
  // Nothing of the site's, such as an enlarged image, covers the figure.
  await figure.locator('[data-server="2"]').click({ trial: true });

  await page.goBack();
  await figure.waitFor({ state: "detached" });
  await link.click();
  await caption.waitFor();

  // A direct visit is the one that a framework hydrates.
  await page.reload();
  await caption.waitFor();
  assert.equal(await figure.count(), 1);
  assert.deepEqual(page.problems, []);
  await page.close();
}

const chosenGenerators = GENERATORS.filter(({ name }) => isChosen(name));
for (const { name, heading, page, settings, build, output, storage } of chosenGenerators) {
  test(`the recipe works in ${heading}`, async (context) => {
    const project = new Project(context, skeletonFolder(name));
    const origin = await project.serve("served");
    project.write(join(dirname(page), "learner.raft"), script);
    fillPlaceholder(project, page, "THE_IMAGE", markdown);
    fillPlaceholder(project, settings.at(-1), "THE_SNIPPET", snippetsOf(heading, 1)[0]);
    fillPlaceholder(project, settings[0], "THE_ORIGIN", origin);
    project.shell(commandsFor(heading));
    project.shell(build);
    cpSync(project.path(output), project.path("served/project"), { recursive: true });
    for (const device of [LAPTOP, PHONE]) await visit(project, `${origin}/project/`, device, storage);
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
    for (const device of [LAPTOP, PHONE]) await visit(project, `${origin}/project/manual/index.html`, device, storage);

    // As on docs.rs: the documentation loads the playground and the image from another origin.
    for (const name of ["src/guide.rs", "head.html"]) fillPlaceholder(project, name, "/project/", `${origin}/project/`);
    const [metadata] = snippetsOf("docs.rs", 1);
    project.write("Cargo.toml", `${readFileSync(project.path("Cargo.toml"), "utf8")}\n${metadata}`);
    project.shell("cargo metadata --format-version 1 --no-deps > metadata.json");
    const [crate] = JSON.parse(readFileSync(project.path("metadata.json"), "utf8")).packages;
    const words = crate.metadata.docs.rs["rustdoc-args"];
    mkdirSync(project.path("docs-rs"));
    project.shell(`cargo rustdoc --target-dir docs-rs -- ${words.join(" ")}`);
    await visit(project, `${await project.serve("docs-rs/doc")}/manual/index.html`, LAPTOP, storage);
  });
}
