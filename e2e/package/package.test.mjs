// The npm package as its users see it: installed into an app, rendered by a server, bundled by Vite, checked by
// TypeScript. `cargo xtask test` builds it in target/npm.

import assert from "node:assert/strict";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";

import { chromium } from "playwright-core";

import { needs } from "../support/machine.mjs";
import { failOnce } from "../support/network.mjs";
import { chromium as chromiumSettings } from "../playwright.config.mjs";
import { npm, pack, packageFolder, run } from "../support/programs.mjs";
import { serve } from "../support/server.mjs";
import { t } from "../support/texts.mjs";

const app = fileURLToPath(new URL(".", import.meta.url));
const installed = join(app, "node_modules/raft-playground");
const tempFolder = mkdtempSync(join(tmpdir(), "raft-playground-"));

/** Installs the package from the given source without changing the app's manifest. */
const install = (source) => npm(app, "install", "--no-save", "--silent", "--allow-git=all", source);

let browser;

before(async () => {
  install(pack(tempFolder));
  if (!needs("Chromium").skip) browser = await chromium.launch(chromiumSettings.launchOptions);
});

after(async () => {
  await browser?.close();
  rmSync(tempFolder, { recursive: true });
});

test("the tarball contains the required files and nothing else", () => {
  const files = readdirSync(installed).sort();
  const texts = files
    .filter((name) => !name.endsWith(".wasm"))
    .map((name) => readFileSync(join(installed, name), "utf8"));
  const others = files.filter((name) => !/\.(js|wasm|html|css|svg)$/.test(name));
  assert.deepEqual(others, ["LICENSES.txt", "README.md", "cli.mjs", "frame.d.ts", "index.d.ts", "package.json"]);

  // Bundlers only follow imports, so each WebAssembly file must also be imported as a script.
  for (const name of files.filter((name) => name.endsWith(".wasm"))) {
    assert.ok(
      texts.some((text) => text.includes(`import("./packed.${name}.js")`)),
      `no bundle would have ${name}`,
    );
  }
  const licences = readFileSync(join(installed, "LICENSES.txt"), "utf8");
  for (const part of ["The Raft Playground", "yew ", "wasm-bindgen ", "standard library"]) {
    assert.ok(licences.includes(part), `the licence of ${part} is missing`);
  }
});

test("the package installs from a git URL", needs("git"), () => {
  const repository = join(tempFolder, "repository");
  const git = (...args) => run(repository, "git", "-c", "user.name=A", "-c", "user.email=a@example.org", ...args);
  cpSync(packageFolder, repository, { recursive: true });
  git("init", "--quiet");
  git("add", ".");
  git("commit", "--quiet", "--message", "The package");
  rmSync(installed, { recursive: true });
  install(`git+${pathToFileURL(repository)}`);
  assert.deepEqual(readdirSync(installed), readdirSync(packageFolder));
});

test("the element can be rendered on a server", async () => {
  await import("raft-playground");
  const { createElement } = await import("react");
  const { renderToString } = await import("react-dom/server");
  const html = renderToString(createElement("raft-playground", { seed: 7, autoplay: true }, "Five servers."));
  assert.equal(html, '<raft-playground seed="7" autoplay="">Five servers.</raft-playground>');
});

test("the types pass a strict TypeScript check", () => {
  run(app, process.execPath, join(app, "../../node_modules/typescript/bin/tsc"), "--project", app);
});

test("the package folder can be served as a site", needs("Chromium"), async (context) => {
  const server = await serve(installed, 0);
  context.after(() => server.close());
  const page = await browser.newPage();
  await page.goto(`http://127.0.0.1:${server.address().port}/embed.html`);
  await page.goto(await page.locator("raft-playground").evaluate(async (element) => (await element.ready).shareUrl()));
  await page.getByRole("heading", { name: t("controls.title") }).waitFor();
  await page.close();
});

/** Opens the app, and waits until its playground runs. */
async function checkAppRuns(address) {
  const page = await browser.newPage();
  const failures = [];
  page.on("response", (response) => response.ok() || failures.push(response.url()));
  await page.goto(address);
  await page.waitForFunction(() => document.title === "3 servers, term 0");
  assert.deepEqual(failures, []);

  // The help is loaded on demand.
  for (const name of [t("controls.menu"), t("controls.help")]) {
    await page.locator("raft-playground").getByRole("button", { name, exact: true }).click();
  }
  await page.getByRole("dialog").waitFor();
  await page.close();
}

test("Vite's development server resolves every file", needs("Chromium"), async () => {
  const { createServer } = await import("vite");
  const server = await createServer({ root: app, logLevel: "warn", server: { host: "127.0.0.1", port: 0 } });
  await server.listen();
  await checkAppRuns(server.resolvedUrls.local[0]);
  await server.close();
});

test("Vite bundles the package", needs("Chromium"), async () => {
  const { build, preview } = await import("vite");
  const settings = {
    root: app,
    base: "./",
    logLevel: "warn",
    build: { outDir: join(tempFolder, "built"), emptyOutDir: true },
  };

  await build(settings);
  const server = await preview({ ...settings, preview: { host: "127.0.0.1", port: 0 } });
  await checkAppRuns(server.resolvedUrls.local[0]);

  // A download that fails can be tried again, although the bundler has renamed the file.
  const page = await browser.newPage();
  await failOnce(page, "**/bindings-*.js");
  await page.goto(server.resolvedUrls.local[0]);
  await page.getByRole("button", { name: t("loading.try_again") }).click();
  await page.waitForFunction(() => document.title === "3 servers, term 0");
  await server.close();
});
