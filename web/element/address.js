// Links, and what the full page keeps for the next visit: in its address, or in the browser.

// What is remembered of what the reader has chosen on the page.
export const REMEMBERED = ["theme", "lang"];
// The step of the tour at which the user is.
export const TOUR = "tour";

/**
 * Undoes what mail programs and chats do to a link: percent signs, `&amp;`, spaces, capital letters.
 * @param {string} text
 */
export function restored(text) {
  return text
    .replace(/(%[\da-f]{2})+/gi, (bytes) => new URLSearchParams(`=${bytes}`).get("") ?? "")
    .replace(/%([2-7][\da-f])/gi, (_, code) => String.fromCharCode(parseInt(code, 16)))
    .replace(/&(amp;)+/gi, "&")
    .replace(/#[\s#/]*((?:example|puzzle)=[\w-]*|v\d)/gi, (_, start) => `#${start.toLowerCase()}`);
}

// What stands behind the hash, without the punctuation of the sentence around the link.
function fragment() {
  return restored(location.hash).replace(/^#|[^\p{L}\d_-]+$/gu, "");
}

// The options in the address.
export function query() {
  const search = location.search.includes("=") ? location.search.replace(/&(amp(;|%3B))+/gi, "&") : restored(location.search);
  return new URLSearchParams(search.replace(/[?&]\w+=/g, (name) => name.toLowerCase()));
}

// The code of a recording in the address, behind the hash: servers never see it, and it may be long. What only resembles a
// link counts too, so that the page says why it cannot be opened.
export function linked() {
  const code = fragment();
  return /^v\d|^example|^puzzle|&step=|\.[\w-]{8}/.test(code) && !linkedExample() ? code.split(/[?&]/)[0] : null;
}

// An example in the address, as in `#example=split-vote&step=2`, perhaps with a time after that step in microseconds: `&at=652417`.
// Or a puzzle, perhaps with the code of a solution: `#puzzle=a-tie&v1.…`.
export function linkedExample() {
  const id = /(?:^|&)(?:example|puzzle)=([^&?]+)/.exec(fragment())?.[1];
  return id ? targetIn(id, fragment()) : null;
}

/**
 * Whether the address of an article is a link to a moment of this element, see `link` in `links.js`.
 * @param {Element} element
 */
export function linkedFigure(element) {
  const figure = /&figure=(\d+)/.exec(location.hash)?.[1];
  return Boolean(figure) && document.querySelectorAll("raft-playground")[Number(figure) - 1] === element;
}

/**
 * The origin of an address, unless it is invalid. Older browsers have no `URL.canParse`.
 * @param {string} address
 * @param {string} [base]
 */
export function originOf(address, base) {
  try {
    return new URL(address, base).origin;
  } catch {
    return undefined;
  }
}

// The folder that the page has named for the files of the playground, if any.
export function namedFolder() {
  const named = document.querySelector("meta[name=raft-playground]")?.getAttribute("content");
  return named ? new URL(named.replace(/\/?$/, "/"), document.baseURI).href : undefined;
}

/**
 * @param {string} id
 * @param {string} link
 */
function targetIn(id, link) {
  const [step, at] = [/\bstep=(\d+)/i, /\bat=(\d+)/i].map((field) => Number(field.exec(link)?.[1]));
  return { id, step: step || 1, at: at || undefined, proof: /&(v\d[\w.-]*[\w-])/.exec(link)?.[1] };
}

/**
 * What a link calls the target that the program names: only an example has steps.
 * @param {string} target
 */
export const kindOf = (target) => (target.includes("&step=") ? "example" : "puzzle");

/** @param {import("./web.js").Choice} choice */
export function keep([name, value]) {
  try {
    if ([...REMEMBERED, TOUR].includes(name)) {
      localStorage.setItem(`raft-playground-${name}`, value);
    } else {
      if (name === "state" && !linked()) return;
      if (name === "example" && !value && !linkedExample()) return;
      const address = new URL(location.href);
      if (name !== "state" && name !== "example") address.search = String(query());
      if (name === "state") address.hash = value;
      else if (name === "example") address.hash = value && `${kindOf(value)}=${value}`;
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
 * @returns {{ example?: { id: string, step: number, at?: number, proof?: string }, code?: string }}
 */
export function parseLink(text) {
  const plain = restored(text);
  const [link, id] = /#(?:example|puzzle)=((?:s\d+\.)?[\w-]+)\S*/.exec(plain) ?? [];
  return link ? { example: targetIn(id, link) } : { code: /\bv\d+\.[\w-]{8,}/.exec(plain)?.[0] };
}
