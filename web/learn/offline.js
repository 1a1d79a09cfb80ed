// Runs the tutorial offline: cached by the browser after a visit, or opened from disk.
//
// The service worker requires HTTPS or localhost. Its scope is the whole folder, because a narrower one would miss the
// experiments' worker.

import { keepOffline } from "../element/loading/offline.js";

/** Tells the reader once the browser has saved the tutorial. */
export async function offerOffline() {
  if (await keepOffline()) document.querySelector("#offline")?.removeAttribute("hidden");
}

/**
 * Browsers don't load modules from disk, so `cargo xtask site` bundles them as a classic script. Without it, pictures
 * are shown.
 */
export function runFromDisk() {
  const script = Object.assign(document.createElement("script"), { src: "learn-from-disk.js" });
  script.addEventListener("error", () => document.documentElement.classList.add("without-figures"));
  document.head.append(script);
}
