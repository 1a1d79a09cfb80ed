// The npm package in the production builds of bundlers and frameworks: each folder of apps/ is a site as the manual
// describes it.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

import { script } from "../support/manual.mjs";
import { npm } from "../support/programs.mjs";
import { zh } from "../support/texts.mjs";
import { isChosen, Project } from "./project.mjs";

const apps = fileURLToPath(new URL("apps", import.meta.url));
/** Further arguments for the build, for systems with several bundlers. */
const VARIANTS = { next: [["--turbopack"], ["--webpack"]] };
/** The apps that render their page on the server. Their pages also contain a figure's image. */
const HYDRATED = ["next", "nuxt"];

process.env.NEXT_TELEMETRY_DISABLED = "1";

/** Exercises every file of the package. */
async function exerciseApp(page, address) {
  await page.goto(address);
  const playground = page.locator("#one");
  await playground.getByRole("button", { name: "Nobody" }).waitFor();
  await page.getByRole("button", { name: "Crash the leader" }).click();
  await page.waitForFunction(
    () =>
      document
        .querySelector("#one")
        .snapshot()
        .servers.filter(({ role }) => role === "crashed").length === 2,
  );
  assert.match(await playground.evaluate((element) => element.toSVG()), /^<svg/);
  await playground.evaluate((element) => element.setAttribute("lang", "zh"));
  await playground.getByRole("button", { name: zh("controls.pause") }).waitFor();

  // The app configures no separate page for shared links, so a link reopens the same history in this element.
  const [link, hash] = await playground.evaluate(
    (element) => (element.pause(), [element.shareUrl(), element.snapshot().traceHash]),
  );
  await page.goto("about:blank");
  await page.goto(link);
  await playground.locator(".playground").waitFor();
  assert.equal(await playground.evaluate(async (element) => (await element.ready).snapshot().traceHash), hash);
}

/** Angular's `<base href="/">` makes a fragment on any other page lead to the home page. */
async function followLinkUnderBase(page, address) {
  await page.goto(address);
  await page.getByRole("link", { name: "The third step" }).click();
  await page.locator("#one .live").waitFor();
  await page.waitForFunction(() => document.querySelector("#one").snapshot().example.step === 3);
  assert.equal(page.url(), address);
}

for (const name of readdirSync(apps).filter(isChosen)) {
  test(`the package runs in ${name}`, async (context) => {
    const project = new Project(context, join(apps, name));
    if (HYDRATED.includes(name)) {
      project.write("public/learner.raft", script);
      project.shell("npx --no-install raft-playground render public");
    }
    for (const variant of VARIANTS[name] ?? [[]]) {
      npm(project.folder, "run", "build", "--", ...variant);
      const page = await project.newPage();
      const origin = await project.serve("out");
      await exerciseApp(page, `${origin}/`);
      if (name === "angular") await followLinkUnderBase(page, `${origin}/index.html`);
      if (HYDRATED.includes(name)) await page.locator(".raft-figure .caption").waitFor();
      assert.deepEqual(page.problems, []);
      await page.close();
    }
  });
}
