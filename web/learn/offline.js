// The tutorial without a network: kept by the browser after a visit, or opened from a disk.

/** The figures come first. */
const SAVE_AFTER_MS = 3_000;

/** Lets a service worker save the files of the playground. */
export async function keepOffline() {
  await new Promise((later) => setTimeout(later, SAVE_AFTER_MS));
  const script = new URL("learn-worker.js", location.href).href;
  try {
    const known = await navigator.serviceWorker.getRegistration();
    // The site around has a worker of its own.
    if (known?.active && known.active.scriptURL !== script) return;
    await navigator.serviceWorker.register(script);
    await navigator.serviceWorker.ready;
    document.querySelector("#offline")?.removeAttribute("hidden");
  } catch {
    // Private windows, `http:` and some policies allow none. Then the page does not say that it is saved.
  }
}

/** Browsers load no modules from a disk. `cargo xtask site` joins them into one classic script; without it, pictures stand in. */
export function runFromDisk() {
  const script = Object.assign(document.createElement("script"), { src: "learn-from-disk.js" });
  script.addEventListener("error", () => document.documentElement.classList.add("without-figures"));
  document.head.append(script);
}
