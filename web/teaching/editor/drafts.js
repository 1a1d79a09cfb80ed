// The scripts that the user has edited. They are kept in the browser, so that neither a reload nor opening another
// script loses one.

/**
 * @typedef {object} Draft
 * @property {string} id
 * @property {string} text
 * @property {string} playable The last version that could be played, which is what the page shows.
 */

const STORAGE_KEY = "raft-playground-drafts";
const DRAFTS_MAX = 20;

/** @param {string} text */
export const newDraft = (text) => ({ id: crypto.getRandomValues(new Uint32Array(2)).join("-"), text, playable: text });

/**
 * Returns the drafts, latest first. Other tabs write to the same list.
 * @returns {Draft[]}
 */
export function storedDrafts() {
  const drafts = tryReadJson(() => localStorage.getItem(STORAGE_KEY));
  return Array.isArray(drafts) ? drafts.filter(isDraft) : [];
}

/**
 * Stores the next version of a draft. If another tab has changed that draft in the meantime, both versions are kept.
 * @param {Draft} before
 * @param {Partial<Draft>} changes
 */
export function storeDraft(before, changes) {
  const stored = storedDrafts();
  const hasForked = stored.some(({ id, text }) => id === before.id && text !== before.text);
  const draft = { ...before, ...changes, id: hasForked ? newDraft("").id : before.id };
  const drafts = [draft, ...stored.filter(({ id }) => id !== draft.id)].slice(0, DRAFTS_MAX);
  return { draft, isStored: tryWrite(() => localStorage.setItem(STORAGE_KEY, JSON.stringify(drafts))) };
}

/**
 * The draft that was open in this tab before a reload.
 * @param {string} key
 */
export function loadOpenDraft(key) {
  const draft = tryReadJson(() => sessionStorage.getItem(key));
  return isDraft(draft) ? draft : undefined;
}

/**
 * @param {string} key
 * @param {Draft | undefined} draft
 */
export function setOpenDraft(key, draft) {
  tryWrite(() => (draft ? sessionStorage.setItem(key, JSON.stringify(draft)) : sessionStorage.removeItem(key)));
}

/**
 * @param {Draft} draft
 * @param {boolean} isChinese
 */
export function titleOf({ text }, isChinese) {
  const english = /^\s*title\s*[:：](.*)/im.exec(text)?.[1].trim();
  const chinese = /^\s*[标標][题題]\s*[:：](.*)/m.exec(text)?.[1].trim();
  return (isChinese ? chinese || english : english || chinese) ?? "";
}

/**
 * @param {any} draft
 * @returns {draft is Draft}
 */
function isDraft(draft) {
  return ["id", "text", "playable"].every((field) => typeof draft?.[field] === "string");
}

/**
 * @param {() => string | null} get
 * @returns {unknown}
 */
function tryReadJson(get) {
  try {
    return JSON.parse(get() ?? "null");
  } catch {
    return undefined;
  }
}

/** @param {() => void} set */
function tryWrite(set) {
  try {
    set();
    return true;
  } catch {
    return false;
  }
}
