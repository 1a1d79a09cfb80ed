// The tutorial's service worker. It is network-first, so it changes nothing for a reader who is online.

const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self));

// The build inserts a hash of the files, then their names. Each version gets its own cache, which is only used once
// complete.
const [VERSION, ...FILES] = "<files>".split(" ");
const PREFIX = `raft-playground ${worker.registration.scope} `;
const CACHE_NAME = PREFIX + VERSION;
const ADDRESSES = FILES.map((name) => new URL(name, worker.registration.scope).href);

// Download every file, then take over from the previous version without waiting for its tabs to close.
worker.addEventListener("install", (event) => {
  const requests = ADDRESSES.map((address) => new Request(address, { cache: "no-cache" }));
  event.waitUntil(
    caches
      .open(CACHE_NAME)
      .then((cache) => cache.addAll(requests))
      .then(() => worker.skipWaiting()),
  );
});

// Delete the caches of other versions, then start serving the tabs that are already open.
worker.addEventListener("activate", (event) => {
  const isOld = (/** @type {string} */ name) => name.startsWith(PREFIX) && name !== CACHE_NAME;
  const cleared = caches.keys().then((names) => Promise.all(names.filter(isOld).map((name) => caches.delete(name))));
  event.waitUntil(cleared.then(() => worker.clients.claim()));
});

// Serve one of our files from the cache only if the network fails.
worker.addEventListener("fetch", (event) => {
  const address = fileAt(event.request.url);
  if (event.request.method !== "GET" || !address) return;
  event.respondWith(fetch(event.request).catch(() => fromCache(address)));
});

/**
 * The address under which a URL's file is cached, if it is one of ours. A folder stands for its `index.html`, and many
 * hosts serve `learn.html` as `learn`.
 * @param {string} url
 */
function fileAt(url) {
  const path = url.replace(/[?#].*/, "");
  return [path, `${path}.html`, `${path}index.html`].find((address) => ADDRESSES.includes(address));
}

/** @param {string} address */
async function fromCache(address) {
  const response = await caches.match(address, { cacheName: CACHE_NAME });
  if (!response) return Response.error();
  // Browsers refuse to show a page from a response that was redirected, but accept a copy of it.
  return response.redirected ? new Response(response.body, response) : response;
}
