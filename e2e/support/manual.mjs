// The snippets of docs/recipes.md and the README, so that the tests run what the manual says rather than a copy of it.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

const text = readFileSync(new URL("../../docs/recipes.md", import.meta.url), "utf8").replaceAll("\r", "");

// One pattern finds both, so that a `#` comment inside a code block is not taken for a heading.
const HEADING_OR_CODE_BLOCK = /^#+ ([^\n]*)|^```\w*\n(.*?)^```$/gms;

/** The code blocks under each heading that has any. */
export const snippets = {};
let heading;
for (const [, title, code] of text.matchAll(HEADING_OR_CODE_BLOCK)) {
  if (title) heading = title;
  else (snippets[heading] ??= []).push(code);
}

/** The code blocks under a heading. The count fails a test when the manual gains a snippet that it doesn't run. */
export function snippetsOf(heading, count) {
  assert.equal(snippets[heading]?.length, count, `the number of snippets under "${heading}"`);
  return snippets[heading];
}

const readme = readFileSync(new URL("../../README.md", import.meta.url), "utf8");
const lastInReadme = (language) =>
  readme
    .split("```" + language)
    .at(-1)
    .split("```")[0]
    .trim();

/** The README's steps from a clone to a live cluster, and from there to a figure. */
export const readmeSteps = {
  html: lastInReadme("html"),
  commands: lastInReadme("sh")
    .split("\n")
    .map((line) => line.trim()),
  scenario: new URL(`../../${/\((docs\/\S+\.raft)\)/.exec(readme)[1]}`, import.meta.url),
  render: /`(node .+ render .+?)`/.exec(readme)[1],
  image: /`(<img .+>)`/.exec(readme)[1],
};

export const LEADING_RECIPE = "Put a figure in your documentation";
export const INSTALLATION = "Install the npm package";

// The main recipe has a figure's script, the commands that render it, and the Markdown that shows it.
const [script, commands, markdown] = snippetsOf(LEADING_RECIPE, 3);
export { markdown, script };

export const COMMANDS_RECIPE = "Add command buttons and links";
/** Two Markdown links that crash the leader in the main recipe's figure: by their fragment, and by their title. */
export const [, commandLink, titledLink] = snippetsOf(COMMANDS_RECIPE, 3);

/** The main recipe's commands, with the folders that the manual's table lists for a site generator such as Hugo. */
export function commandsFor(generator) {
  // A row looks like: | [Generator](link) | `sources` | `target` |
  const [, sources, target] = new RegExp(`^\\| \\[${generator}\\]\\S* \\| \`(.*)\` \\| \`(.*)\` \\|$`, "m").exec(text);
  return commands.replace(/render \S+/, `render ${sources}`).replace(/copy \S+/, `copy ${target}`);
}
