// Asks the browser not to evict the user's lesson and drafts when it runs short of space or the site goes unvisited.

// Firefox asks the user, who should hear the question only once.
let hasAsked = false;

/** The browser may refuse, so the lesson menu and the editor also advise saving a file. */
export function requestPersistentStorage() {
  if (hasAsked) return;
  hasAsked = true;
  // An insecure page has no `storage`, and a sandboxed one is refused.
  navigator.storage?.persist?.().catch(() => {});
}
