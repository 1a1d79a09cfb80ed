// Pastes the manual's snippets into plain pages and runs them. `generators.test.mjs` covers those for site generators.

import assert from "node:assert/strict";
import { test } from "node:test";

import { COMMANDS_RECIPE, INSTALLATION, LEADING_RECIPE, snippets, snippetsOf } from "../support/manual.mjs";
import { holdRequests } from "../support/network.mjs";
import { GENERATORS } from "./generators.mjs";
import { isChosen, Project } from "./project.mjs";

const [withScript] = snippetsOf("Add the playground to a page", 1);
const [SCRIPT_TAG] = withScript.split("\n");
const [FRAME] = snippetsOf("Use an iframe", 2);
const asModule = (code) => `<script type="module">${code}</script>`;

/** Waits until a condition of the scenario language holds in the first element of a page or a frame. */
async function waitUntil(page, condition) {
  await page.locator("raft-playground").evaluate(async (element, condition) => {
    await element.ready;
    element.speed = 1;
    while (!(await element.holds(condition))) await new Promise(requestAnimationFrame);
  }, condition);
}

/**
 * For each heading of the manual, a function that runs its snippets. `open` shows a page with the given body, and
 * `project` is the folder that is served.
 */
const RECIPES = {
  "Add the playground to a page": async ([html], { open }) => {
    const page = await open(html);
    await page.locator(".caption > .now p").first().waitFor();
  },

  "Prevent layout shift": async ([rule], { open }) => {
    let release;
    const body = `${SCRIPT_TAG}<style>${rule}</style><raft-playground></raft-playground><p id="below">Below</p>`;
    const page = await open(body, async (page) => (release = await holdRequests(page, "**/raft-playground.js")));
    const before = await page.locator("#below").boundingBox();
    release();
    await page.locator(".figure-row").waitFor();
    assert.deepEqual(await page.locator("#below").boundingBox(), before);
  },

  // `generators.test.mjs` runs the other snippets, which are Markdown.
  [COMMANDS_RECIPE]: async ([html], { open }) => {
    const page = await open(SCRIPT_TAG + html);
    await page.getByRole("button", { name: "Crash the leader" }).click();
    await waitUntil(page, "somebody is down");
    await page.locator("raft-playground").evaluate((element) =>
      element.partition([
        [1, 2],
        [3, 4, 5],
      ]),
    );
    await page.getByRole("link", { name: "Heal the network" }).click();
    await waitUntil(page, "S1 can reach S5");
  },

  "Introduce one idea at a time": async ([html], { open }) => {
    const page = await open(SCRIPT_TAG + html);
    await page.getByRole("button", { name: "Write x=8" }).click();
    await waitUntil(page, "everybody has x=8");
  },

  "Control the playground from a script": async ([code], { open }) => {
    const page = await open(`${SCRIPT_TAG}<raft-playground seed="7"></raft-playground>${asModule(code)}`);
    await Promise.all([
      page.waitForEvent("console", (line) => /^\d$/.test(line.text())),
      waitUntil(page, "S2 is down and S1 has x=8"),
    ]);
  },

  "Use an iframe": async ([html, code], { open }) => {
    const page = await open(`<script>${code}</script>${html}`);
    await page.frameLocator("iframe").locator(".figure-row").waitFor();
    await page.locator('iframe:not([height="500"])').waitFor();
  },

  "Control an iframe": async ([code], { open }) => {
    const page = await open(FRAME + asModule(code));
    await waitUntil(page.frameLocator("iframe"), "S2 is down");
  },

  "Serve the package folder": async ([meta], { open, project }) => {
    project.shell("npx --no-install raft-playground copy raft && cp raft/raft-playground.js moved.js");
    const page = await open(`${meta}<script type="module" src="moved.js"></script><raft-playground></raft-playground>`);
    await page.locator(".figure-row").waitFor();
    await page.goto(
      await page.locator("raft-playground").evaluate(async (element) => (await element.ready).shareUrl()),
    );
    await page.locator(".playground.full-page").waitFor();
    // The copy has no tutorial to link to.
    assert.equal(await page.locator(".to-tutorial:visible").count(), 0);
  },
};

/** Every other heading has one snippet. */
const SNIPPET_COUNTS = { "Use an iframe": 2, [COMMANDS_RECIPE]: 3 };

if (isChosen("recipes")) {
  test("a test runs every snippet", () => {
    const generators = [...GENERATORS.map(({ heading }) => heading), "MDX", "rustdoc", "docs.rs"];
    const elsewhere = [LEADING_RECIPE, INSTALLATION, ...generators];
    assert.deepEqual(Object.keys(snippets).sort(), [...new Set(elsewhere), ...Object.keys(RECIPES)].sort());
  });

  for (const [heading, run] of Object.entries(RECIPES)) {
    test(`the recipe works: ${heading}`, { timeout: 120_000 }, async (context) => {
      const project = new Project(context);
      project.shell("npx --no-install raft-playground copy raft-playground");
      const origin = await project.serve(".");
      const pages = [];
      const open = async (body, prepare) => {
        project.write(
          "index.html",
          `<!doctype html><html lang="en"><meta charset="utf-8"><body style="max-width: 680px"><p>Above</p>${body}`,
        );
        const page = await project.newPage();
        pages.push(page);
        await prepare?.(page);
        await page.goto(origin, { waitUntil: "commit" });
        return page;
      };

      await run(snippetsOf(heading, SNIPPET_COUNTS[heading] ?? 1), { open, project });
      assert.deepEqual(
        pages.flatMap(({ problems }) => problems),
        [],
      );
    });
  }
}
