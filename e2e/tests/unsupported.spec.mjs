// Browsers that are too old for the element.

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";

import { pageFolder } from "../support/machine.mjs";
import { t, zh } from "../support/texts.mjs";
import { elementHtml, serveHost } from "./hosts.mjs";
import { expect, isolated } from "./playground.mjs";

/** For each feature that the elements need, a function that removes it. They run before the page's own scripts. */
const REMOVALS = {
  "constructable style sheets": () => {
    delete ShadowRoot.prototype.adoptedStyleSheets;
    delete CSSStyleSheet.prototype.replaceSync;
  },
  // As in Chrome 112 to 119, which pass `CSS.supports("selector(&)")`.
  "nested rules that start with a tag name": () => {
    const { replaceSync } = CSSStyleSheet.prototype;
    CSSStyleSheet.prototype.replaceSync = function (css) {
      replaceSync.call(this, css.replace(/(?<=[{;])\s*[a-z]+\s*\{[^{}]*\}/g, ""));
    };
  },
  popovers: () => delete HTMLElement.prototype.showPopover,
  WebAssembly: () => delete globalThis.WebAssembly,
  "WebAssembly SIMD": () => {
    const V128 = 0x7b;
    const { validate } = WebAssembly;
    WebAssembly.validate = (bytes) => !bytes.includes(V128) && validate(bytes);
  },
};

async function expectNotice(container) {
  await expect(container.getByRole("alert")).toContainText(t("loading.unsupported"));
  await expect(container.getByRole("alert")).toContainText(zh("loading.unsupported"));
}

for (const [feature, remove] of Object.entries(REMOVALS)) {
  isolated(`without ${feature}, the elements say so and keep their fallbacks`, async ({ page, watch }) => {
    await page.addInitScript(remove);
    await serveHost(
      page,
      `${elementHtml()}<script type="module" src="experiments.js"></script><raft-experiment>A chart.</raft-experiment>`,
    );
    await page.goto("host.html");
    await expectNotice(page.locator("raft-playground"));
    await expectNotice(page.locator("raft-experiment"));
    await expect(page.getByText("Five servers.")).toBeVisible();
    await expect(page.getByText("A chart.")).toBeVisible();
    await expect(page.locator("raft-playground").evaluate(({ ready }) => ready)).rejects.toThrow(
      t("loading.unsupported"),
    );
    expect(watch.requests.filter((url) => url.endsWith(".wasm"))).toEqual([]);
  });
}

isolated("the full page and the iframe say so too, under a strict policy", async ({ page, watch }) => {
  watch.expects(/preloaded/);
  await page.addInitScript(REMOVALS.popovers);
  await page.goto("strict/embed.html");
  await expectNotice(page);
  await page.goto("strict/index.html");
  await expectNotice(page);
  await expect(page.locator(".first-picture")).toBeVisible();
  await expect(page.locator(".loading")).toHaveCount(0);
});

isolated("the scripts that check the browser use no syntax after ES2017, except for imports", () => {
  const { transformSync } = createRequire(new URL("../../web/", import.meta.url))("esbuild");
  for (const name of ["raft-playground.js", "experiments.js", "embed.js"]) {
    const script = readFileSync(join(pageFolder, name), "utf8");
    const compileFor = (target) =>
      transformSync(script, { target, supported: { "dynamic-import": true, "import-meta": true } }).code;
    // If the script had newer syntax, esbuild would rewrite it for ES2017 and the outputs would differ.
    expect(compileFor("es2017"), name).toBe(compileFor("esnext"));
  }
});
