// The element in unusual pages: printed, in other documents, under strict policies, and with two versions loaded.

import { holdRequests } from "../support/network.mjs";
import { t, zh } from "../support/texts.mjs";
import { expect, isolated, Playground } from "./playground.mjs";
import { timersIn } from "./timers.mjs";

/** The example page with its first playground running. */
async function openFirst(page) {
  await page.goto("example.html");
  const first = new Playground(page.locator("#first"));
  await first.ready();
  return first;
}

/** Serves a third-party page with its own headers. */
const serveArticle = (page, body, headers) =>
  page.route("**/article.html", (route) =>
    route.fulfill({ contentType: "text/html", body: `<!doctype html><title>A</title><main>${body}</main>`, headers }),
  );

const ELEMENT =
  '<script type="module" src="raft-playground.js"></script><raft-playground seed="7">Five servers.</raft-playground>';

isolated("printing shows the current moment, dark on white", async ({ page }) => {
  const first = await openFirst(page);
  await first.set("theme", "dark");
  await first.call("seek", 1_000_000);
  await page.emulateMedia({ media: "print" });
  const sheet = first.host.locator(".sheet");
  const dispatch = (event) => page.evaluate((event) => dispatchEvent(new Event(event)), event);
  await dispatch("beforeprint");
  await expect(sheet).toBeVisible();
  await expect(first.host.locator(".playground")).toBeHidden();
  await expect(sheet).toContainText(t("ring.leader"));
  await expect(sheet, "a mark from the canvas").toContainText(t("picture.log"));
  expect(timersIn(await sheet.innerHTML()), "a still with a leader is calm").toHaveLength(0);
  await expect(sheet.getByText("S1", { exact: true }).first()).toHaveCSS("fill", "rgb(26, 29, 36)");

  await dispatch("afterprint");
  await expect(first.host.locator(".playground")).toBeVisible();
  await expect(first.host.locator(".playground")).toHaveCSS("color-scheme", "dark");
});

isolated("printing works for an element that has not been used", async ({ page }) => {
  await page.goto("example.html");
  const sheet = page.locator("#first .sheet");
  await expect(page.locator("#first .playground")).toBeVisible();
  await page.emulateMedia({ media: "print" });
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await expect(sheet).toContainText(t("ring.follower"));
  await expect(page.locator("#first .transport")).toBeHidden();
});

isolated(
  "an element keeps running when moved into an iframe, and survives the removal of the iframe @firefox",
  async ({ page }) => {
    const first = await openFirst(page);
    await first.call("seek", 1_000_000);
    await page.evaluate(() => {
      const frame = Object.assign(document.createElement("iframe"), { width: 800, height: 600 });
      document.querySelector("main").prepend(frame);
      frame.contentDocument.documentElement.style.background = "#111";
      globalThis.moved = document.querySelector("#first");
      frame.contentDocument.body.append(globalThis.moved);
    });
    const framed = new Playground(page.frameLocator("iframe").locator("raft-playground"));
    await expect(framed.host.locator(".playground")).toHaveCSS("color-scheme", "dark");
    await expect(framed.host.locator(".playground")).toHaveCSS("border-radius", "12px");

    await framed.button(t("controls.play")).click();
    await expect.poll(() => page.evaluate(() => globalThis.moved.snapshot().nowUs)).toBeGreaterThan(1_000_000);

    // Removing the iframe detaches the element. Back in the main page, the element resumes where it was.
    const isConnected = await page.evaluate(() => {
      document.querySelector("iframe").remove();
      return globalThis.moved.isConnected;
    });
    expect(isConnected).toBe(false);

    await page.evaluate(() => document.querySelector("main").prepend(globalThis.moved));
    await first.ready();
    expect((await first.snapshot()).nowUs).toBeGreaterThan(1_000_000);
  },
);

isolated("loading the script causes no layout shift or horizontal scrolling", async ({ page }) => {
  const release = await holdRequests(page, "**/raft-playground.js");
  await page.goto("example.html", { waitUntil: "commit" });
  const tops = () => page.locator("main > *").evaluateAll((all) => all.map((one) => one.getBoundingClientRect().top));
  await expect(page.locator("raft-playground")).toHaveCount(2);

  const before = await tops();
  release();
  for (const element of await page.locator("raft-playground").all()) await new Playground(element).ready();
  expect(await tops()).toEqual(before);

  await page.addStyleTag({ content: "body, main { max-width: none; margin: 0; padding: 0 }" });
  expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBe(0);
});

isolated("properties set during loading apply, including on an element added later", async ({ page }) => {
  await serveArticle(page, '<script type="module" src="raft-playground.js"></script>');
  await page.goto("article.html");
  const addElement = (lang, state) =>
    page.evaluate(
      async ([lang, state]) => {
        const element = document.querySelector("main").appendChild(document.createElement("raft-playground"));
        element.setAttribute("loading", "eager");
        Object.assign(element, { lang, state });
        await element.ready;
        const { servers, story } = element.snapshot();
        return { roles: servers.map(({ role }) => role), story: story.join(" ") };
      },
      [lang, state],
    );

  // Three servers, of which S2 has crashed.
  const state = "v1.0gsPDoIhVgfhmoYAAAAB";
  const roles = ["follower", "crashed", "follower"];
  expect(await addElement("zh", state)).toEqual({ roles, story: expect.stringContaining(zh("story.crashed", 2)) });
  expect(await addElement("en", state)).toEqual({ roles, story: expect.stringContaining(t("story.crashed", 2)) });
});

for (const [missing, policy] of [
  ["script-src 'wasm-unsafe-eval'", "script-src 'self'"],
  ["connect-src http://127.0.0.1", "connect-src 'none'"],
]) {
  isolated(`a policy without ${missing} is reported @firefox`, async ({ page, watch }) => {
    watch.expects(/./);
    const lines = [];
    page.on("console", (line) => lines.push(line.text()));
    await serveArticle(page, ELEMENT, { "content-security-policy": policy });
    await page.goto("article.html");
    await expect(page.getByRole("alert")).toContainText(`Content-Security-Policy: ${missing}`);
    await expect(page.getByText("Five servers.")).toBeVisible();
    expect(lines.join("\n")).toContain(missing);
  });
}

isolated("the element runs when the server sends the wrong MIME type for WebAssembly", async ({ page, watch }) => {
  watch.expects(/does not serve Wasm with `application\/wasm`/);
  await page.route("**/*.wasm", async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), "content-type": "text/plain" } });
  });
  const first = await openFirst(page);
  await first.label(1).click();
  await expect(first.host.locator(".details")).toBeVisible();
});

isolated("with two versions on a page, the first one runs and logs a warning", async ({ page, watch }) => {
  watch.expects(/loads <raft-playground> twice/);
  const warnings = [];
  page.on("console", (line) => warnings.push(line.text()));
  await page.route("**/other/raft-playground.js", async (route) => {
    const response = await route.fetch({ url: route.request().url().replace("other/", "") });
    const script = await response.text();
    await route.fulfill({ response, body: script.replace(/"\d+\.\d+\.\d+[^"]*"/, '"99.0.0"') });
  });
  await serveArticle(page, `${ELEMENT}<script type="module" src="other/raft-playground.js"></script>`);
  await page.goto("article.html");
  await new Playground(page.locator("raft-playground")).ready();
  expect(warnings).toEqual([
    expect.stringMatching(/It uses version \d.*, which loaded first, instead of version 99\.0\.0/),
  ]);
});
