// Links, and what the full page keeps for the next visit: in its address, or in the browser.

// What is remembered of what the reader has chosen on the page.
export const REMEMBERED = ["theme", "lang"];
// Says whether the user has gone on from the first steps.
export const GUIDE = "guide";
// The step of the tour at which the user is.
export const TOUR = "tour";

// The code of a recording in the address, behind the hash: servers never see it, and it may be long.
export function linked() {
  const code = location.hash.slice(1);
  return /^v\d/.test(code) ? code : null;
}

// An example in the address, as in `#example=split-vote&step=2`, perhaps with a time after that step in microseconds: `&at=652417`.
export function linkedExample() {
  const hash = new URLSearchParams(location.hash.slice(1));
  const id = hash.get("example");
  return id ? { id, step: Number(hash.get("step")) || 1, at: Number(hash.get("at")) || undefined } : null;
}

/** @param {import("./web.js").Choice} choice */
export function keep([name, value]) {
  try {
    if ([...REMEMBERED, GUIDE, TOUR].includes(name)) {
      localStorage.setItem(`raft-playground-${name}`, value);
    } else {
      if (name === "state" && !linked()) return;
      if (name === "example" && !value && !linkedExample()) return;
      const address = new URL(location.href);
      if (name === "state") address.hash = value;
      else if (name === "example") address.hash = value && `example=${value}`;
      else if (value) address.searchParams.set(name, value);
      else address.searchParams.delete(name);
      history.replaceState(history.state, "", address);
    }
  } catch {
    // A page in a sandbox has no storage and may not change its address: then nothing is kept.
  }
}

/** @param {string} name */
export function remembered(name) {
  try {
    return localStorage.getItem(`raft-playground-${name}`);
  } catch {
    return null;
  }
}

/**
 * What a text asks for: a link, a code, or the content of a file with one of them.
 * @param {string} text
 * @returns {{ example?: { id: string, step: number, at?: number }, code?: string }}
 */
export function parseLink(text) {
  const [, id, step, at] = /#example=((?:s\d+\.)?[\w-]+)(?:&step=(\d+))?(?:&at=(\d+))?/.exec(text) ?? [];
  if (id) return { example: { id, step: Number(step) || 1, at: Number(at) || undefined } };
  return { code: /\bv\d+\.[\w-]{8,}/.exec(text)?.[0] };
}
