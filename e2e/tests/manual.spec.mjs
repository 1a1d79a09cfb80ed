// The manual's screenshots, which `cargo xtask screenshots` remakes. Pixels depend on the installed fonts, so a
// screenshot counts as stale when the labels that were saved beside it differ from the page's.

import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

import { t, zh } from "../support/texts.mjs";
import { expect, isolated, Playground } from "./playground.mjs";

const HOMEWORK = "http://localhost:8080/#puzzle=next-in-line";
const CLASS_LIST = `Student ID,Name,Link
1001,Student A,${HOMEWORK}&v1.2iUxpoiHiFUE7pmBAA
1002,Student B,${HOMEWORK}&v1.mjAupoiHiFUICl8QAA
1002,Student B,${HOMEWORK}&v1.2oMxppCBeKUiEKKDZiw
1003,Student C,`;

async function open(page, address, height) {
  await page.setViewportSize({ width: 1200, height });
  await page.emulateMedia({ reducedMotion: "reduce" });
  return (await Playground.open(page, `index.html${address}`)).host;
}

async function expectCurrent(name, part, selector) {
  const path = fileURLToPath(new URL(`../../docs/screenshots/${name}`, import.meta.url));
  const labels = part.locator(selector).filter({ visible: true });
  if (isolated.info().config.updateSnapshots === "all") {
    await part.screenshot({ path: `${path}.webp`, quality: 85 });
    writeFileSync(`${path}.txt`, `${(await labels.allTextContents()).join("\n")}\n`);
  }
  const saved = readFileSync(`${path}.txt`, "utf8").split("\n").slice(0, -1);
  await expect(labels, "Run: cargo xtask screenshots").toHaveText(saved);
}

/** Draws a mouse pointer on a part of the page, because screenshots leave out the real one. */
async function drawPointer(part) {
  const { x, y, width, height } = await part.boundingBox();
  // Off center, so that a server's name stays readable.
  const style = `position: fixed; left: ${x + width * 0.7}px; top: ${y + height * 0.65}px; pointer-events: none`;
  const pointer = `<svg style="${style}" width="32" height="48" viewBox="-1 -1 14 21">
    <path d="M0 0v16l4-3.5 2.5 6 2.5-1-2.5-6h5z" stroke="white" />
  </svg>`;
  await part.page().evaluate((html) => document.body.insertAdjacentHTML("beforeend", html), pointer);
}

const CHINESE_CLASS_LIST = CLASS_LIST.replace("Student ID,Name,Link", "学号,姓名,链接").replaceAll("Student ", "学生 ");

for (const [lang, suffix, text, classList] of [
  ["en", "", t, CLASS_LIST],
  ["zh", ".zh", zh, CHINESE_CLASS_LIST],
]) {
  isolated(`the manual shows the current page in ${lang}`, async ({ page }) => {
    const host = await open(page, `?seed=19&lang=${lang}`, 760);
    await host.evaluate((element) => {
      element.pause();
      element.seek(400_000);
      element.write("x", "3");
      element.seek(600_000);
      element.crash(element.snapshot().leader);
      element.seek(1_100_000);
      element.write("y", "1");
      element.seek(1_119_000);
    });
    await page.getByRole("tab", { name: text("controls.what_happened") }).click();
    await expect(host).toContainText("nextIndex");
    await expectCurrent(`page${suffix}`, host, "header button, [role=tab], .actions > button");
  });

  isolated(`the README shows a click that crashes the leader in ${lang}`, async ({ page }) => {
    const host = await open(page, `?seed=19&lang=${lang}`, 700);
    const playground = new Playground(host);
    await playground.call("command", "--seek=400ms --write=x=3 --pause --seek=600ms");
    await page.getByRole("tab", { name: text("controls.what_happened") }).click();
    const { leader } = await playground.snapshot();
    await playground.shape(leader).click();
    await expect.poll(() => playground.call("holds", `S${leader} is down`)).toBe(true);
    // The click has started playback, which may be past the election by now.
    await playground.call("command", "--seek=650ms --skip-to=a vote is in flight --pause");
    await drawPointer(playground.shape(leader));
    await expectCurrent(`crash${suffix}`, host, "header button, [role=tab], .actions > button, .words .label");
  });

  isolated(`the manual shows the current editor in ${lang}`, async ({ page }) => {
    const host = await open(page, `?lang=${lang}#figure`, 620);
    await host.locator(".image img").evaluate((image) => image.decode());
    await expectCurrent(`editor${suffix}`, host, "header button, .editor button, .cm-line");
  });

  isolated(`the manual shows the current class list in ${lang}`, async ({ page }) => {
    const dialog = (await open(page, `?lang=${lang}#class`, 760)).getByRole("dialog");
    await dialog.getByLabel(text("class.homework"), { exact: true }).fill(HOMEWORK);
    await dialog.getByLabel(text("class.list")).fill(classList);
    await expect(dialog).toContainText(text("class.total_solved", 2, 3));
    await expectCurrent(`class-list${suffix}`, dialog, "button, tr");
  });
}

isolated("the manual shows the current failure table", async ({ page }) => {
  const host = await open(page, "?zones=east:2+west:2+cloud:1@2,30,30&election-timeout=500&failure-table", 1060);
  const table = host.locator(".failures");
  await expectCurrent("failure-table", table, ".summary, button:not(tr *), tr");
});
