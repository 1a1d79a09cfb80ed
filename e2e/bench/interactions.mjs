// The interactions that `bench.mjs` times, in short tours. Each tour gets a newly loaded page, because the first use of
// anything is the slowest. A tour takes a `Stopwatch`, and skips what the page's layout does not offer.

import { t } from "../support/texts.mjs";

/** The name of the interaction with which the others are compared. */
export const CRASH = "a crash";

const EXAMPLE = ":is(.example, .title-row)";
/** It has many steps and lines, so its strip and its clip are among the largest. */
const LONG_EXAMPLE = "figure 8";
const without = (selector) => `.body:not(:has(${selector}))`;
const opened = (id) => `#${id}:popover-open`;
const selected = (tab) => `[role=tab][aria-selected=true][data-name="${tab}"]`;

/** The tours of the full page. */
export const PAGE_TOURS = {
  async ring(watch) {
    await crashAndRestart(watch);
    // A message that is passing would take a click.
    await watch.host.locator(".link[tabindex='0']").focus();
    await watch.press("cutting a link", "Enter", ".actions.cut");
    await watch.click("Heal", watch.find(".heal"), ".actions:not(.cut)");
    await watch.click("a server's menu", watch.find(".shape"), ".menu:popover-open", { button: "right" });
    await watch.click("a server's details", watch.find("[role=menuitem]"), ".details");
    await watch.press("closing the details", "Escape", without(".details"));
    await watch.press("a message's details", "n");
  },

  async actions(watch) {
    await watch.click("Write", watch.find(".write"), ".undo:not(.off)");
    await watch.press("Read", "r");
    await openMenu(watch, "Partition", "partition");
    await watch.click("a partition", watch.find("#partition button"), ".actions.cut");
    await watch.click("Undo", watch.find(".undo"), ".actions:not(.cut)");
    await watch.press("Redo", "Control+y", ".actions.cut");
    await openMenu(watch, "the form for a request", "request-form");
  },

  async more(watch) {
    await watch.press("Write", "w", ".undo:not(.off)");
    await openMenu(watch, "More", "more");
    await watch.click("More > Follow a write", watch.find("#more button", t("controls.follow_write")), ".details");
    await watch.press("closing the details", "Escape", without(".details"));
    await openMenu(watch, "More", "more");
    await watch.click("More > Key", watch.find("[popovertarget=signs]"), opened("signs"));
    await watch.press("closing a menu", "Escape");
    await openMenu(watch, "More", "more");
    await watch.click("More > New cluster", watch.find("#more button", t("controls.new_cluster")));
    await watch.time("the browser's Back", () => watch.page.evaluate(() => history.back()));
  },

  async time(watch) {
    await watch.click("Pause and Play", watch.find(".play"));
    await watch.click("the next event", watch.find(".step:not(.back)"));
    await watch.click("the previous event", watch.find(".step.back"));
    await watch.click("the speed", watch.find(".speed input"), undefined, { share: 0.9 });
    await watch.drag("dragging the timeline", watch.find(".lanes"), 0.6, 0.2);
    await watch.click("a click on the timeline", watch.find(".lanes"), ".to-present", { share: 0.1 });
    await watch.press("a write in the past", "w", ".opens-branches");
    await watch.click("the branches", watch.find(".opens-branches"), ".branches");
    await watch.click("comparing two branches", watch.find(".branches li button"), ".comparison");
    await watch.click("switching to a branch", watch.find(".branches li button:last-of-type"), without(".comparison"));
    await watch.click("a click beyond the timeline's end", watch.find(".lanes"), undefined, { share: 0.98 });
    await watch.click("comparing two branches", watch.find(".branches li button"), ".comparison");
    await watch.click("switching to a branch", watch.find(".branches li button:last-of-type"), without(".comparison"));
    await watch.click("undoing a write in the past", watch.find(".undo"));
    await watch.click("Pause and Play", watch.find(".play"));
  },

  async logs(watch) {
    await watch.host.evaluate((element) => element.write("x", "1"));
    await watch.host.evaluate((element) => element.seek(element.snapshot().nowUs + 1_000_000));
    await openTab(watch, t("controls.logs"));
    await watch.click("an entry's details", watch.host.locator(".logs tbody tr").first().locator(".entry").last());
  },

  async sequence(watch) {
    await openTab(watch, t("sequence.tab"), ".sequence .heads");
    await watch.click("a crash in the diagram", watch.find(".sequence .head"), ".head.down");
    await watch.click("a row of the diagram", watch.host.locator(".sequence .row[role=button]").last(), ".details");
  },

  async tabs(watch) {
    await openTab(watch, t("rules.rules"));
    await openTab(watch, t("controls.first_steps"));
    await openTab(watch, t("controls.what_happened"));
    // New lines would move the button away from under the pointer.
    await watch.click("Pause and Play", watch.find(".play"));
    await watch.click("why?", watch.find(".story .ask"), ".details");
    await watch.press("closing the details", "Escape", without(".details"));
    await watch.click("the guarantees", watch.find(".verdict"), ".guarantees");
  },

  async examples(watch) {
    await watch.click("Examples", watch.find("[popovertarget=examples]"), `${opened("examples")} details`);
    await watch.click("a chapter of examples", watch.host.locator(".examples summary").nth(1));
    await watch.find(".examples input").focus();
    await watch.type("the search", "split vote", ".examples [role=group] button");
    await watch.press("opening an example", "Enter", EXAMPLE);
    await watch.click("an example's Next", watch.find("button.primary", t("examples.next")));
    await switchPictures(watch, ".picture-switch button");
    await watch.click("a crash in an example", watch.find(".server:not(.crashed) .shape"));
    await watch.click("closing an example", closeButton(watch), without(EXAMPLE));
  },

  async puzzle(watch) {
    await fromMenu(watch, "opening a puzzle", t("practice.solve_a_puzzle"), ".puzzle");
    await watch.click("a move in a puzzle", watch.find(".shape"));
    await watch.click("Examples", watch.find("[popovertarget=examples]"), `${opened("examples")} details`);
    await watch.click("the class list", watch.find(".examples button", t("practice.class")), ".class[open]");
  },

  async menu(watch) {
    await fromMenu(watch, "Help", t("controls.help"), ".help[open]");
    await watch.press("closing a dialog", "Escape");
    await fromMenu(watch, "the dark theme", t("controls.dark_theme"));
    await fromMenu(watch, "Lesson", t("lesson.lesson"), opened("lesson"));
    await watch.click("adding a moment to a lesson", watch.find(".lesson-menu .primary"));
    await watch.page.mouse.click(1, 1);
    await fromMenu(watch, "Break a rule", t("rules.break_a_rule"), opened("rules"));
    await watch.click("switching a rule off", watch.find("#rules .switch"), ".not-raft");
    await watch.page.mouse.click(1, 1);
    await watch.press("the other language", "l", ".playground[lang^=zh]");
  },

  async cluster(watch) {
    await fromHeader(watch, "Cluster", "settings");
    for (const tab of ["raft", "network"].map((name) => t(`cluster.${name}_tab`))) {
      await watch.click("a tab of Cluster", watch.find("#settings [role=tab]", tab), selected(tab));
    }
    await watch.click("a slider of the network", watch.find("#settings input"));
    await watch.click("Random faults", watch.find("#settings .switch"), ".switch[aria-checked=true]");
    await watch.click("a tab of Cluster", watch.find("#settings [role=tab]"));
    await watch.click("the failure table", watch.find("#settings button.plain"), ".failures");
    await fromHeader(watch, "Cluster", "settings");
    await watch.click("the number of servers", watch.find("#settings .choice button", "7"));
  },

  async files(watch) {
    await fromHeader(watch, "Share", "share");
    await watch.click("Share > Copy link", shareItem(watch, "link"), ".shared:not(:empty)");
    for (const item of ["svg", "png", "save", "trace"]) {
      await fromHeader(watch, "Share", "share");
      await watch.save(`Share > ${t(`share.${item}`)}`, shareItem(watch, item));
    }
  },

  async clip(watch) {
    await openExport(watch, "clip");
    await watch.click("a choice for a clip", watch.find(".clip [name=show][value='ring logs']"));
    await watch.save("saving a clip", watch.find(".clip .primary"));
  },

  async strip(watch) {
    await openExport(watch, "strip");
    await watch.click("a choice for a strip", watch.find(".clip [name=show][value='ring logs']"));
    await watch.save("saving a strip", watch.find(".clip .primary"));
  },

  async figure(watch) {
    await openExport(watch, "element");
    for (const choice of ["ring logs", "sequence", "html"]) {
      await watch.click("a choice for a figure", watch.find(`.clip input[value='${choice}']`));
    }
  },

  async exampleFiles(watch) {
    await openExample(watch, LONG_EXAMPLE);
    for (const item of ["clip", "strip", "element"]) {
      await openExport(watch, item, "in an example");
      if (item === "element") await watch.click("all steps as a figure", watch.find(".clip input[value=all]"));
      await watch.press("closing a dialog", "Escape");
    }
  },

  async exampleScript(watch) {
    await openExample(watch, LONG_EXAMPLE);
    await fromHeader(watch, "Share", "share");
    await watch.click("editing an example", shareItem(watch, "edit"), ".editor .status:not(:empty)");
    await watch.click("the editor's figure", watch.find(".editor button", t("editor.figure")), ".figure-pane code");
    // The menu ends with the strip and the clip.
    await watch.host.locator(".figure-pane select").last().focus();
    await watch.press("the editor's clip", "End", ".figure-pane canvas");
    await watch.press("the editor's strip", "ArrowUp", ".figure-pane .primary:enabled");
  },

  async newFigure(watch) {
    await fromMenu(watch, "a new figure", t("share.draw_figure"), ".figure-pane img");
    const steps = Array.from({ length: 14 }, (_, nth) => `+100 ms: write x=${nth}; say: Write ${nth}.`);
    const script = ["version: 2", "title: Writes", "image: strip", "leader: S1", ...steps].join("\n");
    await watch.find(".cm-content").press("ControlOrMeta+a");
    await watch.time("pasting a script", () => watch.page.keyboard.insertText(script), ".figure-pane canvas");
  },

  async reloaded(watch) {
    await watch.press("Write", "w");
    await openExample(watch, LONG_EXAMPLE);
    await watch.reload();
    await watch.click("closing an example after a reload", closeButton(watch), without(EXAMPLE));
    await watch.time("Back to an example", () => watch.page.evaluate(() => history.back()), EXAMPLE);
    await watch.reload();
    await watch.time("Back after a reload", () => watch.page.evaluate(() => history.back()), without(EXAMPLE));
    await watch.time("Forward to an example", () => watch.page.evaluate(() => history.forward()), EXAMPLE);
  },

  async editor(watch) {
    await fromHeader(watch, "Share", "share");
    await watch.click("Share > Edit as a script", shareItem(watch, "edit"), ".editor .status:not(:empty)");
    await watch.press("moving in the editor", "Control+End");
    await watch.type("typing in the editor", "# A comment");
    await watch.click("the editor's syntax", watch.find(".editor button", t("editor.syntax")), ".syntax .hint");
    await watch.click("the editor's figure", watch.find(".editor button", t("editor.figure")), ".figure-pane code");
    await watch.click("closing the editor", watch.find(".editor .icon"));
  },
};

/** The tours of an embed. */
export const EMBED_TOURS = {
  async embed(watch) {
    await crashAndRestart(watch, "in an embed");
    await watch.click("Write in an embed", watch.find(".write"));
    await watch.click("Pause and Play in an embed", watch.find(".tools .icon"));
    for (const picture of [1, 2, 0]) {
      await openMenu(watch, "an embed's menu", "figure-menu");
      await watch.click("an embed's other pictures", watch.host.locator("#figure-menu button").nth(picture));
    }
  },
};

async function crashAndRestart(watch, where) {
  const server = await watch.find(".server:not(.crashed) [data-server]").getAttribute("data-server");
  const shape = watch.find(`[data-server="${server}"]`);
  const named = (name) => (where ? `${name} ${where}` : name);
  await watch.click(named(CRASH), shape, `.crashed [data-server="${server}"]`);
  await watch.click(named("a restart"), shape, `.server:not(.crashed) [data-server="${server}"]`);
}

function openMenu(watch, name, id) {
  return watch.click(name, watch.find(`[popovertarget=${id}]`), opened(id));
}

async function fromMenu(watch, name, item, result) {
  await openMenu(watch, "Menu", "main-menu");
  await watch.click(name, watch.find("#main-menu button", item), result);
}

/** Opens one of the header's menus, unless it is open. A phone has them in the main menu. */
async function fromHeader(watch, name, id) {
  if (await watch.find(opened(id)).isVisible()) return;
  if (!(await watch.find(`header > [popovertarget=${id}]`).isVisible())) await openMenu(watch, "Menu", "main-menu");
  await openMenu(watch, name, id);
}

async function openTab(watch, name, result = selected(name)) {
  const tab = watch.find(`.tabs [data-name="${name}"]`);
  if (await tab.isVisible()) await watch.click(`the tab ${name}`, tab, result);
}

async function switchPictures(watch, selector) {
  for (const picture of [1, 2, 0]) {
    await watch.click("an example's other pictures", watch.host.locator(selector).nth(picture));
  }
}

const shareItem = (watch, item) => watch.find("#share button", t(`share.${item}`));

const closeButton = (watch) => watch.find(`[aria-label="${t("examples.close")}"]`);

async function openExample(watch, query) {
  await watch.click("Examples", watch.find("[popovertarget=examples]"), `${opened("examples")} details`);
  await watch.find(".examples input").focus();
  await watch.type("the search", query, ".examples [role=group] button");
  await watch.press("opening an example", "Enter", EXAMPLE);
}

async function openExport(watch, item, where) {
  await fromHeader(watch, "Share", "share");
  const name = `Share > ${t(`share.${item}`)}`;
  await watch.click(where ? `${name} ${where}` : name, shareItem(watch, item), ".clip[open]");
}
