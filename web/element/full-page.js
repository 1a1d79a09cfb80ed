// What only the page itself does: it follows its address, takes all keys and files, and has a worker draw.

import { linked, linkedExample, query } from "./address.js";
import { fetchFiles, fetchScript } from "./program.js";

/** @param {import("./lifecycle.js").Lifecycle} life */
export function attendPage(life) {
  const { element, opener } = life;
  addEventListener("hashchange", () => {
    if (!opener.isInPage()) return;
    const [code, example] = [linked(), linkedExample()];
    if (code) opener.code(code);
    if (example) opener.goTo(example);
  });
  // An embed takes keys only while the focus is inside.
  document.addEventListener("keydown", (event) => {
    const focused = event.target !== document.body && event.target !== document.documentElement;
    if (focused || event.defaultPrevented || !element.isConnected || life.mount?.querySelector("dialog[open]")) return;
    // The event serves as its own description: each of its facts is a property with the same name.
    const again = new KeyboardEvent(event.type, event);
    if (life.mount?.querySelector(".playground")?.dispatchEvent(again) === false) event.preventDefault();
  });
  fetchFiles().then(({ attend }) => attend(opener, query().get("trace")), () => life.becomeReady());
  fetchScript("beside.js", () => import("./beside.js"))
    .then(({ drawBeside }) => life.playground && life.mount && drawBeside(life.playground, life.mount))
    .catch(() => {});
}
