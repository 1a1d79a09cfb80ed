// Runs the tutorial offline: cached by the browser after a visit, or opened from disk.

/** Lets the figures load first. */
const SAVE_AFTER_MS = 3_000;

/** Lets a service worker save the files of the playground. */
export async function keepOffline() {
  await new Promise((later) => setTimeout(later, SAVE_AFTER_MS));
  const script = new URL("learn-worker.js", location.href).href;
  try {
    const known = await navigator.serviceWorker.getRegistration();
    // The host site has its own service worker.
    if (known?.active && known.active.scriptURL !== script) return;
    await navigator.serviceWorker.register(script);
    await navigator.serviceWorker.ready;
    document.querySelector("#offline")?.removeAttribute("hidden");
  } catch {
    // Private windows, `http:` and some policies forbid service workers. The offline notice then stays hidden.
  }
}

/**
 * Browsers don't load modules from disk, so `cargo xtask site` bundles them as a classic script. Without it, pictures are shown.
 */
export function runFromDisk() {
  const script = Object.assign(document.createElement("script"), { src: "learn-from-disk.js" });
  script.addEventListener("error", () => document.documentElement.classList.add("without-figures"));
  document.head.append(script);
}
