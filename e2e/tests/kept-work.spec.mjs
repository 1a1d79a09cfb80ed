// Nobody loses their work: drafts, solved puzzles, lessons, and the moves in an embedded puzzle.

import { deflateRawSync } from "node:zlib";

import { ANY, t } from "../support/texts.mjs";
import { openHost, serveHost } from "./hosts.mjs";
import { Playground, expect, isolated as test } from "./playground.mjs";

const DRAFTS_KEY = "raft-playground-drafts";
const SOLVED_KEY = "raft-playground-solved";

const script = (title) => `version: 2\ntitle: ${title}\n\nat 0 ms: time out S1\nwhen S1 leads: say: S1 leads.\n`;
const puzzleScript = (title) =>
  `version: 2\ntitle: ${title}\ngoal: S2 leads\nmay: crash, time out\nservers: 3\n\nat 100 ms: time out S1\nwhen S1 leads: say: Elect S2.\n`;

const storedTexts = (page) =>
  page.evaluate((key) => JSON.parse(localStorage.getItem(key) ?? "[]").map(({ text }) => text), DRAFTS_KEY);

function fillStorage(page, storage) {
  return page.evaluate((storage) => {
    for (let size = 1 << 22, nth = 0; size > 0; nth++) {
      try {
        window[storage].setItem(`filler ${nth}`, "x".repeat(size));
      } catch {
        size >>= 1;
      }
    }
  }, storage);
}

function editorOf({ host }) {
  const editor = host.locator(".editor");
  const text = editor.getByRole("textbox");
  const button = (name) => editor.getByRole("button", { name, exact: true });
  async function type(words) {
    await text.press("ControlOrMeta+End");
    await text.page().keyboard.insertText(words);
  }
  return { editor, text, button, type, rows: editor.locator(".draft"), status: editor.getByRole("status") };
}

/** Opens a new figure in a browser that has drafts with these titles, stored as every release has stored them. */
async function openEditor(page, titles = []) {
  const drafts = titles.map((title) => ({ id: title, text: script(title), playable: script(title) }));
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.addInitScript(([key, drafts]) => (localStorage[key] ??= JSON.stringify(drafts)), [DRAFTS_KEY, drafts]);
  const parts = editorOf(await Playground.open(page, "index.html#figure"));
  await expect(parts.status).toContainText(t("editor.figure_works"));
  return parts;
}

test.describe("drafts", () => {
  test("only the user deletes a draft, and can undo that", async ({ page }) => {
    const titles = Array.from({ length: 25 }, (_, nth) => `Draft ${nth}`);
    const { button, type, rows } = await openEditor(page, titles);
    await type(" ");
    await button(t("editor.open")).click();
    await expect(rows).toHaveCount(26);

    await button(t("editor.delete_draft", "Draft 24")).click();
    expect(await storedTexts(page)).not.toContain(script("Draft 24"));
    await expect(button(t("editor.undo"))).toBeFocused();
    await page.keyboard.press("Enter");
    expect(await storedTexts(page)).toEqual(expect.arrayContaining(titles.map(script)));
  });

  test("the list opens a draft's latest text, whichever tab has written it", async ({ page, context }) => {
    const { text, button, type } = await openEditor(page);
    await type("# first");
    await button(t("editor.open")).click();
    await type(" second");
    const choose = (tab) => tab.locator(".draft .choice").click();
    await choose(page);
    await expect(text).toContainText("# first second");

    await button(t("editor.open")).click();
    const tab = await context.newPage();
    const other = await openEditor(tab);
    await other.button(t("editor.open")).click();
    await choose(tab);
    await other.type(" third");
    await choose(page);
    await type(" fourth");
    expect(await storedTexts(page)).toEqual([expect.stringContaining("# first second third fourth")]);
  });

  test("with full storage, the tab keeps a draft until there is room for it", async ({ page }) => {
    const { editor, text, button, type, rows } = await openEditor(page, ["Old", "Long ".repeat(400).trim()]);
    await fillStorage(page, "localStorage");
    await type("a mistake");
    await expect(editor.getByRole("alert")).toContainText(t("editor.not_stored"));

    await button(t("editor.open")).click();
    await button("Old").click();
    await expect(editor.getByRole("alert")).toBeHidden();
    await page.reload();
    await expect(text).toContainText("title:");
    await button(t("editor.open")).click();
    await expect(rows.first()).toContainText(t("editor.only_in_tab"));

    await rows.last().locator(".plain").click();
    expect(await storedTexts(page)).toEqual([expect.stringContaining("a mistake"), script("Old")]);
  });

  test("Save names the script as the manual expects", async ({ page }) => {
    const { button } = await openEditor(page);
    const [download] = await Promise.all([page.waitForEvent("download"), button(t("editor.save")).click()]);
    expect(download.suggestedFilename()).toBe("one-write.raft");
  });
});

test("a file with a mistake opens in the editor, and so does any script while the editor is open", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  const { editor, text, button, type, status } = editorOf(playground);
  async function drop(target, content) {
    const bytes = [...Buffer.from(content)];
    const dataTransfer = await page.evaluateHandle((bytes) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([new Uint8Array(bytes)], "mine.raft"));
      return transfer;
    }, bytes);
    await target.dispatchEvent("drop", { dataTransfer });
  }

  await drop(playground.host, script("Sound"));
  await expect(playground.host.locator(".example")).toContainText("Sound");
  await expect(editor).toBeHidden();

  await drop(playground.host, script("Typo").replace("time out", "tmie out"));
  await expect(status).toContainText(t("editor.in_line", 4, ANY));
  await expect(playground.host.getByRole("alert"), "the mistake is shown only once").toHaveCount(0);
  await type("# edited");
  await drop(text, "name: Hardly a script");
  await expect(text).toHaveText("name: Hardly a script");
  await drop(text, script("Corrected"));
  await expect(text).toContainText("Corrected");
  await expect(status).toContainText(t("editor.works"));
  expect(await storedTexts(page)).toEqual([expect.stringContaining("# edited")]);

  // The note about a guessed encoding stays. These bytes are 选举 in GBK.
  await drop(text, [...Buffer.from("Title: t\nsay "), 0xd1, 0xa1, 0xbe, 0xd9]);
  await expect(status).toContainText(t("editor.in_line", 2, ANY));
  await expect(playground.host.getByRole("alert")).toContainText(t("problems.guessed_encoding", ANY));

  await button(t("editor.close")).click();
  await drop(playground.host, `${script("Failing")}+1 ms: expect S2 leads\n`);
  await expect(status).toContainText(t("editor.in_line", 6, ANY));
});

for (const isFull of [false, true]) {
  test(`erasing the progress can be undone${isFull ? " with full storage" : ", even after a reload"}`, async ({
    page,
  }) => {
    const playground = await Playground.openPaused(page);
    const store = (solved) => page.evaluate(([key, solved]) => (localStorage[key] = solved), [SOLVED_KEY, solved]);
    const puzzles = playground.host.locator("details", { has: page.locator(".erase") }).locator("summary");
    async function openPuzzles() {
      await playground.host.locator(".opens[popovertarget=examples]").click();
      await puzzles.click();
    }
    await store("a-tie=3 next-in-line=1");
    if (isFull) await fillStorage(page, "localStorage");
    await openPuzzles();
    await playground.button(t("practice.forget")).dblclick();
    await expect(puzzles).toContainText(t("practice.solved_of", 0, ANY));

    if (!isFull) {
      // Another tab has solved more puzzles in the meantime.
      await store("a-tie=5 not-yet=2");
      await page.reload();
      await openPuzzles();
    }
    await playground.button(t("practice.restore")).click();
    await expect(playground.button(t("practice.restore"))).toBeHidden();
    await expect(playground.button(t("practice.forget"))).toBeFocused();
    const solved = await page.evaluate((key) => localStorage[key], SOLVED_KEY);
    expect(solved).toBe(isFull ? "a-tie=3 next-in-line=1" : "a-tie=3 next-in-line=1 not-yet=2");
  });
}

test("saving a lesson or a draft asks for persistent storage once, and advises a file", async ({ page }) => {
  await page.addInitScript(() => {
    window.requests = 0;
    const persist = async () => {
      window.requests++;
      return false;
    };
    Object.defineProperty(navigator, "storage", { value: { persist } });
  });
  const requests = () => page.evaluate(() => window.requests);
  const playground = await Playground.openPaused(page);
  await playground.fromMenu(t("lesson.lesson"));
  expect(await requests()).toBe(0);
  await playground.button(t("lesson.keep")).click();
  await playground.button(t("lesson.keep")).click();
  await expect(playground.host.getByText(t("lesson.keep_a_file"))).toBeVisible();
  expect(await requests()).toBe(1);

  await page.goto("about:blank");
  const { editor, button, type } = await openEditor(page);
  expect(await requests()).toBe(0);
  await type(" ");
  await button(t("editor.open")).click();
  await expect(editor.getByText(t("editor.keep_a_file"))).toBeVisible();
  expect(await requests()).toBe(1);
});

test.describe("embedded work", () => {
  const embed = (puzzle) => `<raft-playground puzzle="${puzzle}" speed="1" loading="eager"></raft-playground>`;
  const panel = (playground) => playground.host.locator(".puzzle");
  const expectMoves = (playground, count) =>
    expect(panel(playground).locator(".moves")).toHaveText(t("practice.moves", count, ANY));
  const isUp = async (playground, server) => (await playground.snapshot()).servers[server - 1].role !== "crashed";

  async function reload(page, ...playgrounds) {
    await page.reload();
    for (const playground of playgrounds) await playground.ready();
  }

  test("each of a page's puzzles survives a reload, until it is reset", async ({ page }) => {
    const embeds = await openHost(page, embed("next-in-line") + embed("a-tie") + embed("a-tie"));
    const [solved, untouched, begun] = embeds;
    expect(await page.evaluate(() => sessionStorage.length), "reading stores nothing").toBe(0);
    await solved.shape(1).click();
    await solved.button(t("controls.play")).click();
    await expect(panel(solved)).toContainText(t("practice.solved_in", 1));
    await begun.shape(1).click();

    // A second reload must not lose what the first has restored.
    await reload(page, ...embeds);
    await reload(page, ...embeds);
    await expect(panel(solved)).toContainText(t("practice.solved_in", 1));
    await expect(solved.button(t("practice.copy_solution")), "it is the reader's own").toBeVisible();
    await expectMoves(untouched, 0);
    await expectMoves(begun, 1);

    await solved.call("reset");
    await begun.button(t("practice.start_again")).click();
    await expectMoves(solved, 0);
    await reload(page, ...embeds);
    await expectMoves(solved, 0);
    await expectMoves(begun, 0);
  });

  test("the work belongs to the puzzle that the attribute names", async ({ page }) => {
    const [playground] = await openHost(page, embed("a-tie"));
    await playground.shape(1).click();
    const title = await panel(playground).locator("h2").textContent();

    await serveHost(page, embed("next-in-line"));
    await reload(page, playground);
    await expect(panel(playground).locator("h2")).not.toHaveText(title);
    await expectMoves(playground, 0);

    // The page's script returns to the puzzle from before the reload, and then starts it over.
    await playground.set("puzzle", "a-tie");
    await expectMoves(playground, 1);
    await playground.set("puzzle", "a-tie");
    await expectMoves(playground, 0);
  });

  test("a custom puzzle keeps its moves and the answer, unless its file has changed", async ({ page }) => {
    let title = "First";
    await page.route("**/mine.raft", (route) => route.fulfill({ body: puzzleScript(title) }));
    const [playground] = await openHost(page, `<raft-playground src="mine.raft"></raft-playground>`);
    await playground.call("crash", 1);
    await playground.button(t("lesson.sign")).click();
    await playground.host.getByLabel(t("lesson.your_answer")).fill("S2 times out");

    await reload(page, playground);
    await expect(panel(playground)).toContainText("S2 times out");
    expect(await isUp(playground, 1)).toBe(false);

    title = "Second";
    await reload(page, playground);
    await expect(panel(playground)).toContainText("Second");
    expect(await isUp(playground, 1)).toBe(true);
  });

  test("homework survives a reload, in an embed and on the full page, where a link carries it on", async ({
    page,
    context,
  }) => {
    const playground = await Playground.openWithLeader(page);
    await page.evaluate(() => (navigator.clipboard.writeText = async (text) => (window.copied = text)));
    await playground.fromMenu(t("lesson.lesson"));
    await playground.button(t("lesson.keep")).click();
    await playground.host.getByLabel(t("lesson.note_of", 1)).fill("Elect S3.");
    await playground.button(t("lesson.homework_link")).click();
    const { hash } = new URL(await page.evaluate(() => window.copied));

    async function expectWork(playground) {
      await expect(playground.host.getByRole("region", { name: t("lesson.task") })).toContainText("My answer");
      expect(await isUp(playground, 2)).toBe(false);
    }
    for (const address of ["embed.html", "index.html"]) {
      await Playground.open(page, address + hash);
      await playground.shape(2).click();
      await playground.button(t("lesson.sign")).click();
      await playground.host.getByLabel(t("lesson.your_answer")).fill("My answer");
      await reload(page, playground);
      await expectWork(playground);
    }

    await page.evaluate(() => (navigator.clipboard.writeText = async (text) => (window.copied = text)));
    await playground.button(t("share.share")).click();
    await playground.host.getByRole("button", { name: t("share.link") }).click();
    await expectWork(await Playground.open(await context.newPage(), await page.evaluate(() => window.copied)));
  });

  test("frames keep their work apart, and a sandboxed one works without storage", async ({ page, watch }) => {
    // The form for the student's name asks for the focus, which a sandboxed frame may not take.
    watch.expects(/Blocked autofocusing/);
    const puzzle = `s1.${deflateRawSync(puzzleScript("Framed")).toString("base64url")}`;
    const frame = (attributes = "") =>
      `<iframe src="embed.html#puzzle=${puzzle}" width="900" height="600" ${attributes}></iframe>`;
    await serveHost(page, frame() + frame() + frame(`sandbox="allow-scripts"`));
    await page.goto("host.html");
    const framed = [0, 1, 2].map(
      (nth) => new Playground(page.locator("iframe").nth(nth).contentFrame().locator("raft-playground")),
    );
    for (const [nth, playground] of framed.entries()) await playground.shape(nth + 1).click();

    await reload(page, ...framed);
    const down = (playground) => async () =>
      (await playground.snapshot()).servers.filter(({ role }) => role === "crashed").map(({ id }) => id);
    for (const [nth, expected] of [[1], [2], []].entries()) await expect.poll(down(framed[nth])).toEqual(expected);
  });

  test("with full storage, a puzzle works and starts over", async ({ page }) => {
    const [playground] = await openHost(page, embed("a-tie"));
    await fillStorage(page, "sessionStorage");
    await playground.shape(1).click();
    await expectMoves(playground, 1);
    await reload(page, playground);
    await expectMoves(playground, 0);
  });

  test("a puzzle that is removed and put back keeps its moves", async ({ page }) => {
    const [playground] = await openHost(page, embed("a-tie"));
    await playground.shape(1).click();
    await playground.host.evaluate(async (element) => {
      element.remove();
      // The element frees its playground in the next task.
      await new Promise((resolve) => setTimeout(resolve));
      document.body.append(element);
      await element.ready;
    });
    await expectMoves(playground, 1);
  });
});
