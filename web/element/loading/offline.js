// Saves the playground's files in the browser, so that the tutorial, the editor and clips work offline after a visit.

/** Saving is delayed so that the page can load first. */
const SAVE_AFTER_MS = 3_000;

/** Has a service worker cache the files next to the page. Returns whether that succeeded. */
export async function keepOffline() {
  await new Promise((later) => setTimeout(later, SAVE_AFTER_MS));
  const script = new URL("learn-worker.js", location.href).href;
  try {
    const known = await navigator.serviceWorker.getRegistration();
    // The host site has its own service worker.
    if (known?.active && known.active.scriptURL !== script) return false;
    await navigator.serviceWorker.register(script);
    await navigator.serviceWorker.ready;
    return true;
  } catch {
    // Private windows, `http:` and some policies forbid service workers.
    return false;
  }
}
