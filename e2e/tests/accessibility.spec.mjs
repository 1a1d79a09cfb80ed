// Accessibility: axe findings, accessible names, announcements, and windows of any size.

import AxeBuilder from "@axe-core/playwright";

import { goToLivelyMoment } from "../pictures/moment.mjs";
import { ANY, t, textsIn } from "../support/texts.mjs";
import { layoutProblems } from "./layout-problems.mjs";
import { expect, measurable, needsChineseFont, Playground, test } from "./playground.mjs";

/**
 * Runs axe on the page, or only on the selector `part`. Returns its serious and critical findings, and any skipped
 * heading levels.
 */
async function axeFindings(page, part) {
  // Axe inspects every element several times, which is slow on two busy cores.
  test.slow();
  // Without the legacy mode axe puts its results together in another page, which takes longer than finding them. It
  // needs that for frames of other origins only, and there are none.
  const axe = new AxeBuilder({ page }).setLegacyMode().options({ resultTypes: ["violations"] });
  if (part) axe.include({ fromShadowDom: ["raft-playground", part] });
  const { violations } = await axe.analyze();
  return violations
    .filter(({ id, impact }) => ["serious", "critical"].includes(impact) || id === "heading-order")
    .map(({ id, help, nodes }) => ({
      id,
      help,
      nodes: nodes.map(({ target, failureSummary }) => ({ target, failureSummary })),
    }));
}

// The theme affects colors and the language affects names, so two of the four pairs cover both.
for (const [theme, lang] of [
  ["light", "en"],
  ["dark", "zh-CN"],
]) {
  test(`axe finds nothing serious on the page, ${theme}, ${lang}`, async ({ page }) => {
    const text = textsIn(lang);
    const playground = await Playground.openPaused(page, "index.html");
    await playground.set("theme", theme);
    await playground.set("lang", lang);
    await expect(playground.host.locator(".playground")).toHaveAttribute("lang", lang);
    expect(await axeFindings(page, ".body"), "the first screen").toEqual([]);

    await playground.writeButton().click();
    await expect(playground.host.locator(".first-steps .instruction")).toBeVisible();
    expect(await axeFindings(page, ".first-steps"), "first steps").toEqual([]);
    await playground.host.evaluate(goToLivelyMoment);
    await playground.host.getByRole("tab").nth(1).click();
    await expect(playground.story().nth(5)).toBeAttached();
    expect(await axeFindings(page), "a lively moment").toEqual([]);

    const openMenu = (id) => playground.host.locator(`.opens[popovertarget=${id}]`).click();
    // How to open each of the other parts, by its selector.
    const openers = {
      ".details": () => playground.label(2).click(),
      ".guarantees": () => playground.host.locator(".verdict").click(),
      "#settings": () => openMenu("settings"),
      "#request-form": () => openMenu("request-form"),
      "#main-menu": () => openMenu("main-menu"),
      "#rules": () => playground.fromMenu(text("rules.break_a_rule")),
      "#share": () => openMenu("share"),
      "#examples": () => openMenu("examples"),
      ".example": async () => {
        await openMenu("examples");
        await playground.host.locator(".examples summary").last().click();
        await playground.host.locator(".examples details[open] button").first().click();
      },
      "dialog[open]": () => page.keyboard.press("?"),
      ".sequence-tab": () => playground.host.getByRole("tab", { name: text("sequence.tab") }).click(),
    };

    for (const [selector, open] of Object.entries(openers)) {
      await page.keyboard.press("Escape");
      await open();
      await expect(playground.host.locator(selector)).toBeVisible();
      expect(await axeFindings(page, selector), selector).toEqual([]);
    }
  });
}

test("axe finds nothing serious in an embedding page or an error message", async ({ page }) => {
  await Playground.openPaused(page, "index.html?seed=abc");
  await expect(page.getByRole("alert")).toBeVisible();
  expect(await axeFindings(page, ".problem")).toEqual([]);
  const playground = await Playground.openPaused(page, "example.html");
  await playground.host.evaluate(goToLivelyMoment);
  await expect(playground.host.locator(".headline p")).not.toBeEmpty();
  expect(await axeFindings(page)).toEqual([]);

  await playground.set("show", "ring guide controls");
  await expect(playground.story().nth(5)).toBeAttached();
  expect(await axeFindings(page)).toEqual([]);
});

test("the accessible name of a server describes its full state", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.host.evaluate(goToLivelyMoment);
  const { servers } = await playground.snapshot();
  for (const { id, role, term, log, commitIndex, votes, votedFor } of servers) {
    const facts = [`S${id}`, t(`ring.${role}`), t("ring.term", term), t("ring.log_facts", log.length, commitIndex)];
    if (role === "candidate") {
      facts.push(votes.includes(id) ? t("ring.votes", votes.length, 3) : t("ring.writing_own_vote"));
    }
    // The crashed leader had not saved its last entry.
    if (role === "crashed") facts.push(t("ring.kept", log.length, log.length + 1));
    if (role === "follower" && votedFor && votedFor !== id) facts.push(t("ring.voted_for", votedFor));
    await expect(playground.shape(id)).toHaveAccessibleName(facts.join(", "));
    await expect(playground.shape(id)).toHaveRole("button");
  }
});

/** Crashes all servers at once. Returns the announcements up to the one with `lastCrash`. Runs in the page. */
function crashAllAndListen(element, lastCrash) {
  const status = element.shadowRoot.querySelector(".unseen[role=status]");
  const announcements = [];
  return new Promise((done) => {
    const observer = new MutationObserver(() => {
      announcements.push(status.textContent);
      if (!status.textContent.includes(lastCrash)) return;
      observer.disconnect();
      done(announcements);
    });
    observer.observe(status, { childList: true, characterData: true, subtree: true });
    for (const server of [1, 2, 3, 4, 5]) element.crash(server);
  });
}

test("elections and crashes are announced politely and batched", async ({ page }) => {
  const playground = await Playground.open(page);
  const status = playground.host.locator(".unseen[role=status]");
  await playground.hurry();
  const leader = await playground.leader();
  await expect(status).toContainText(t("story.elected", leader, ANY));

  await playground.call("pause");
  const announcements = await playground.host.evaluate(crashAllAndListen, t("story.crashed", 5));
  // Five crashes at once: some are announced together, after a pause.
  for (const server of [1, 2, 3, 4, 5]) expect(announcements.join(" ")).toContain(t("story.crashed", server));
  expect(announcements.length).toBeLessThan(4);
});

// Small and large laptops, a large screen, a tablet, phones in portrait and landscape, and a laptop at 200%.
const WINDOWS = [
  { width: 1024, height: 640 },
  { width: 1280, height: 800 },
  { width: 1920, height: 1080 },
  { width: 768, height: 1024 },
  { width: 390, height: 844 },
  { width: 320, height: 568 },
  { width: 844, height: 390 },
  { width: 640, height: 400 },
];

for (const lang of ["en", "zh-CN"]) {
  test(`everything is visible, unclipped and large enough at any window size, ${lang}`, async ({ page }) => {
    if (lang !== "en") needsChineseFont();
    const text = textsIn(lang);
    const playground = await Playground.openPaused(page);
    await playground.set("lang", lang);
    await expect(playground.host.locator(".playground")).toHaveAttribute("lang", lang);

    await playground.host.evaluate(goToLivelyMoment);
    for (const { width, height } of WINDOWS) {
      await page.setViewportSize({ width, height });
      // This call only waits for the new layout.
      await playground.host.evaluate(layoutProblems);
      const expectSoundLayout = (tab) =>
        expect.poll(() => playground.host.evaluate(layoutProblems), `${width} x ${height}, ${tab}`).toEqual([]);

      const tabs = playground.host.getByRole("tab");
      for (const name of await tabs.allTextContents()) {
        await playground.host.getByRole("tab", { name }).click();
        await expectSoundLayout(name);
      }
      const isPortraitPhone = width <= 400;
      if (!isPortraitPhone) continue;

      // On a phone, a menu opens the rules' tab.
      await playground.fromMenu(text("rules.break_a_rule"));
      await playground.button(text("clauses.open")).click();
      await expect(playground.host.locator(".rule-sheet")).toBeVisible();
      await expectSoundLayout("the rules");
    }
  });
}

test("nothing overflows, overlaps or is too small in an embedding page of any width @firefox", async ({ page }) => {
  const playground = await Playground.openPaused(page, "example.html");
  await playground.host.evaluate(goToLivelyMoment);
  for (const lang of measurable(["en", "zh-CN"])) {
    await playground.set("lang", lang);
    await expect(playground.host.locator(".playground")).toHaveAttribute("lang", lang);
    for (const show of ["ring headline controls", "ring guide controls"]) {
      await playground.set("show", show);
      for (const width of [320, 375, 640, 768, 1280]) {
        await page.setViewportSize({ width, height: 900 });
        await expect.poll(() => playground.host.evaluate(layoutProblems), `${width} px, ${lang}, ${show}`).toEqual([]);
      }
    }
  }
});
