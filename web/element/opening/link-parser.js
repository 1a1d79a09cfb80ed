// Finds the example, puzzle or recording in a link. `address.js` describes the format.
//
// Links travel through mail and chat programs, so the parsers accept the usual damage.

/** A link to an example or a puzzle. Captures the ID, which has a prefix such as `s1.` if it is a packed scenario. */
const EXAMPLE_LINK = /#(?:example|puzzle)=((?:s\d+\.)?[\w-]+)\S*/;
/** A format version and base64url data. */
const RECORDING_CODE = /\bv\d+\.[\w-]{8,}/;
/** Captures the recording that follows a puzzle's ID, without a final full stop. */
const SOLUTION_FIELD = /&(v\d[\w.-]*[\w-])/;

const ENCODED_BYTES = /(%[\da-f]{2})+/gi;
const ENCODED_ASCII = /%[2-7][\da-f]/gi;
const ESCAPED_AMPERSAND = /&(amp;)+/gi;
/** Skips stray characters after a `#`, and captures the part of the fragment that has to be in lowercase. */
const FRAGMENT_START = /#[\s#/]*((?:example|puzzle)=[\w-]*|v\d)/gi;

/**
 * Finds the example or recording code in a text, which can be a link, a bare code, or a file containing either.
 * @param {string} text
 * @returns {{ example?: import("../web.js").Target, code?: string }}
 */
export function parseLink(text) {
  const plain = repairLink(text);
  const [link, id] = EXAMPLE_LINK.exec(plain) ?? [];
  return link ? { example: parseTarget(id, link) } : { code: RECORDING_CODE.exec(plain)?.[0] };
}

/**
 * The example or puzzle `id`, at the place that the link's other fields name.
 * @param {string} id
 * @param {string} link
 */
export function parseTarget(id, link) {
  const number = (/** @type {RegExp} */ field) => Number(field.exec(link)?.[1]) || undefined;
  return {
    id,
    step: number(/\bstep=(\d+)/i) ?? 1,
    at: number(/\bat=(\d+)/i),
    question: number(/\bquestion=(\d+)/i),
    proof: SOLUTION_FIELD.exec(link)?.[1],
  };
}

/**
 * Tells an example (`split-vote&step=2`) from a puzzle (`a-tie`), which has no step. Links use the result as the key.
 * @param {string} target
 */
export const targetKind = (target) => (target.includes("&step=") ? "example" : "puzzle");

/**
 * Repairs a link that a mail or chat program has mangled with percent-encoding, `&amp;`, spaces or capital letters.
 * @param {string} text
 */
export function repairLink(text) {
  // Some programs encode a link twice, so decode ASCII characters once more.
  const decoded = percentDecode(text).replace(ENCODED_ASCII, decodeURIComponent);
  return decoded.replace(ESCAPED_AMPERSAND, "&").replace(FRAGMENT_START, (_, start) => `#${start.toLowerCase()}`);
}

/**
 * Unlike `decodeURIComponent`, this accepts a stray percent sign.
 * @param {string} text
 */
export function percentDecode(text) {
  return text.replace(ENCODED_BYTES, (bytes) => new URLSearchParams(`=${bytes}`).get("") ?? "");
}

/**
 * A URL's origin, or undefined if the URL is invalid. Older browsers lack `URL.canParse`.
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

// The attributes that can hold a link.
export const LINK_ATTRIBUTES = ["state", "example", "puzzle"];

/** @param {HTMLElement} element */
export const linkInAttributes = (element) => LINK_ATTRIBUTES.map((name) => element.getAttribute(name) ?? "").join(" ");
