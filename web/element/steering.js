// What scripts, commands and the menu "Share" need. It comes with the second file of the program, and not when somebody
// presses: Safari allows to copy, to open a tab and to choose a file only during the press.

import { lessonLink, link, texts, traceLink } from "./links.js";

export { checkGroups, checkRule, checkServer, checkText } from "./arguments.js";
export { attend } from "./classroom.js";
export { openFigure, run } from "./commands.js";
export { ask } from "./phrases.js";
export { link };

/**
 * Does what the reader has chosen to share.
 * @param {import("./lifecycle.js").Lifecycle} life
 * @param {string} kind
 * @param {string} example the step of the open example, if that is exactly what is shown; for the kind `trace`, the trace;
 *   for a lesson, the end of its link
 * @param {Window | null} tab one that is open already
 * @param {{ files(): Promise<typeof import("./files.js")>, share(): Promise<typeof import("./share.js")> }} scripts load them
 */
export async function share(life, kind, example, tab, scripts) {
  const { element, playground, mount, opener } = life;
  if (kind in texts) {
    const text = kind === "link" && mount?.querySelector(".about-trace") ? traceLink(opener) : texts[kind](element, example);
    if (!text) {
      playground?.shared("", 0);
      return;
    }
    try {
      await navigator.clipboard.writeText(text);
      playground?.shared(undefined, kind === "link" || kind === "lesson" ? text.length : 0);
    } catch {
      playground?.shared(text, text.length);
    }
    return;
  }
  // Only what is copied is confirmed in the menu.
  mount?.querySelectorAll(":popover-open").forEach((menu) => /** @type {HTMLElement} */ (menu).hidePopover());
  if (kind === "full") {
    const address = link(element, example, opener.traceAddress());
    if (tab) Object.assign(tab, { opener: null, location: address });
    else open(address, "_blank", "noopener");
  } else if (kind === "open") {
    const input = Object.assign(document.createElement("input"), { type: "file" });
    input.addEventListener("change", () => {
      const [file] = input.files ?? [];
      if (file) opener.after(scripts.files(), ({ openFile }) => openFile(file, opener));
    });
    input.click();
  } else {
    const address = kind === "lesson-file" ? lessonLink(element, example) : kind === "save" ? link(element, example) : "";
    opener.after(scripts.share(), ({ save }) => save(life, kind, address, example));
  }
}
