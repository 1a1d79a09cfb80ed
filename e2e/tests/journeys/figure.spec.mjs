// An author follows the README from an empty folder to a live cluster and a figure, and a reader uses both.

import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { pageFolder } from "../../support/machine.mjs";
import { readmeSteps } from "../../support/manual.mjs";
import { expect, Playground } from "../playground.mjs";
import { journey } from "./journey.mjs";

journey("the README leads to a live figure", followReadme, { quickOn: ["desktop", "phone"] });

async function followReadme({ page, context }) {
  const clone = mkdtempSync(join(tmpdir(), "raft-readme-"));
  try {
    buildSite(clone);
    await context.route("**/site/**", (route) =>
      route.fulfill({ path: join(clone, new URL(route.request().url()).pathname) }),
    );
    await context.route("**/favicon.ico", (route) => route.fulfill({ status: 204 }));
    await page.goto("site/index.html");
    await readArticle(page);
  } finally {
    await context.unrouteAll({ behavior: "wait" });
    rmSync(clone, { recursive: true });
  }
}

/** The page under test stands in for the README's first command, and the tests' server for its last. */
function buildSite(clone) {
  cpSync(pageFolder, join(clone, "dist"), { recursive: true });
  mkdirSync(join(clone, "site"));
  cpSync(readmeSteps.scenario, join(clone, "site/minority.raft"));
  writeFileSync(join(clone, "site/index.html"), `${readmeSteps.html}\n${readmeSteps.image}`);
  for (const command of [...readmeSteps.commands.slice(1, -1), readmeSteps.render]) {
    const [program, ...words] = command.split(" ");
    execFileSync(program, words, { cwd: clone });
  }
}

async function readArticle(page) {
  const cluster = new Playground(page.locator("body > raft-playground"));
  await cluster.ready();
  await cluster.hurry();
  await crash(cluster, await cluster.leader());

  const figure = new Playground(page.locator(".raft-figure raft-playground"));
  await expect(figure.host.locator(".caption > .now")).toContainText("x=1 is stuck in two logs");
  await crash(figure, 1);
}

async function crash(playground, server) {
  await playground.shape(server).click();
  await expect.poll(() => playground.call("holds", `S${server} is down`)).toBe(true);
}
