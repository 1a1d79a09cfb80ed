// What an element shows when the program cannot be loaded, or has stopped.

// Only for what happens before the program is there; everything else it says itself.
export const NOT_LOADED = {
  en: ["The playground could not be loaded.", "Try again"],
  zh: ["无法加载演练场。", "重试"],
};
export const NOT_COMPLETE = "A part of the playground could not be loaded.";

// What a Content Security Policy has blocked, by the directive that has to allow it.
/** @type {Set<string>} */
export const blocked = new Set();
globalThis.document?.addEventListener("securitypolicyviolation", ({ effectiveDirective, blockedURI }) => {
  if (blockedURI === "wasm-eval") blocked.add("script-src 'wasm-unsafe-eval'");
  else if (/\/(web|surroundings|text\.\w+)\.js(\?|$)|\.wasm$/.test(blockedURI)) {
    blocked.add(`${effectiveDirective} ${new URL(blockedURI).origin}`);
  }
});

/**
 * @param {string[]} lines
 * @param {string | undefined} button
 * @param {() => void} act
 */
export function failurePanel(lines, button, act) {
  const panel = Object.assign(document.createElement("div"), { className: "failure" });
  panel.setAttribute("role", "alert");
  panel.append(...lines.map((textContent) => Object.assign(document.createElement("p"), { textContent })));
  if (button) panel.append(Object.assign(document.createElement("button"), { textContent: button, onclick: act }));
  return panel;
}
