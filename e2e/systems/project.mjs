// What the tests of `cargo xtask systems` share: an empty project with the package installed as the manual says.

import assert from "node:assert/strict";
import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { after, before } from "node:test";

import { chromium } from "playwright-core";

import { INSTALLATION, snippetsOf } from "../support/manual.mjs";
import { chromium as settings } from "../playwright.config.mjs";
import { pack, run } from "../support/programs.mjs";
import { serve } from "../support/server.mjs";
import { t } from "../support/texts.mjs";

const chosen = process.env.PLAYGROUND_SYSTEMS?.split(" ").filter(Boolean) ?? [];
// Outside the repository, so that no build system mistakes the repository for its project.
const tempFolder = mkdtempSync(join(tmpdir(), "raft-playground-"));

let tarball;
let browser;

before(() => {
  tarball = pack(tempFolder);
});

after(async () => {
  await browser?.close();
  rmSync(tempFolder, { recursive: true });
});

/** Whether `cargo xtask systems` was given this name, or none. */
export const isChosen = (name) => chosen.length === 0 || chosen.includes(name);

export class Project {
  #context;

  /** Creates a temporary project, which is deleted when the test ends. `skeleton` is an optional folder to copy. */
  constructor(context, skeleton) {
    this.#context = context;
    this.folder = mkdtempSync(join(tempFolder, "project-"));
    context.after(() => rmSync(this.folder, { recursive: true, force: true }));
    if (skeleton) cpSync(skeleton, this.folder, { recursive: true });
    cpSync(tarball, this.path(basename(tarball)));

    // Run the manual's install command, with the version filled in.
    const [install] = snippetsOf(INSTALLATION, 1);
    this.shell(install.replace("raft-playground-VERSION.tgz", basename(tarball)));
    assert.ok(existsSync(this.path("node_modules/raft-playground")));
  }

  path(name) {
    return join(this.folder, name);
  }

  write(name, content) {
    mkdirSync(dirname(this.path(name)), { recursive: true });
    writeFileSync(this.path(name), content);
  }

  shell(commands) {
    run(this.folder, "sh", "-ec", commands);
  }

  /** Serves one of the project's folders, and returns its origin. */
  async serve(name) {
    const server = await serve(this.path(name), 0);
    this.#context.after(() => server.close());
    return `http://127.0.0.1:${server.address().port}`;
  }

  /** A page in a new browser profile. Its `problems` are its errors and failed requests. */
  async newPage(options) {
    browser ??= await chromium.launch(settings.launchOptions);
    const context = await browser.newContext(options);
    this.#context.after(() => context.close());

    const problems = [];
    const isIcon = (address) => address.endsWith("favicon.ico");
    context.on("response", (response) => {
      if (response.status() >= 400 && !isIcon(response.url())) problems.push(response.url());
    });
    context.on("weberror", (error) => problems.push(error.error().message));
    context.on("console", (line) => {
      if (line.type() === "error" && !isIcon(line.location().url)) problems.push(line.text());
    });
    const page = await context.newPage();
    // On a busy machine, the script can be late, and a phone's figure then waits for a tap.
    await page.addLocatorHandler(page.getByRole("button", { name: t("loading.enlarge") }), (button) => button.click());
    return Object.assign(page, { problems });
  }
}
