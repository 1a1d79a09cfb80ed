// The scripts that the user has edited. They are kept in the browser, so that neither a reload nor opening another
// script loses one.
//
// The list of drafts is in local storage, which all tabs share. Each tab also keeps its open draft in session storage.
// Either storage can be blocked, full or damaged, so every access tolerates failure.

/**
 * @typedef {object} Draft
 * @property {string} id
 * @property {string} text
 * @property {string} playable The last version that could be played, which is what the page shows.
 */

const STORAGE_KEY = "raft-playground-drafts";
const DRAFTS_MAX = 20;

const randomId = () => crypto.getRandomValues(new Uint32Array(2)).join("-");

/** @param {string} text */
export const newDraft = (text) => ({ id: randomId(), text, playable: text });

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
 * Returns the new version, and whether the browser has stored it.
 * @param {Draft} before The version that this tab last saw.
 * @param {Partial<Draft>} changes
 */
export function storeDraft(before, changes) {
  const stored = storedDrafts();
  const isChangedElsewhere = stored.some(({ id, text }) => id === before.id && text !== before.text);
  const draft = { ...before, ...changes, id: isChangedElsewhere ? randomId() : before.id };

  // Move the draft to the front, and drop the oldest drafts beyond the limit.
  const others = stored.filter(({ id }) => id !== draft.id);
  const drafts = [draft, ...others].slice(0, DRAFTS_MAX);
  const isStored = tryWrite(() => localStorage.setItem(STORAGE_KEY, JSON.stringify(drafts)));
  return { draft, isStored };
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
 * Remembers this tab's open draft for a reload, or forgets it if `draft` is undefined.
 * @param {string} key
 * @param {Draft | undefined} draft
 */
export function setOpenDraft(key, draft) {
  if (draft) tryWrite(() => sessionStorage.setItem(key, JSON.stringify(draft)));
  else tryWrite(() => sessionStorage.removeItem(key));
}

/**
 * The script's title in the preferred language, or else in the other one. Empty if it has none.
 * @param {Draft} draft
 * @param {boolean} isChinese
 */
export function titleOf({ text }, isChinese) {
  const english = /^\s*title\s*[:：](.*)/im.exec(text)?.[1].trim();
  // The keyword "title", in simplified or traditional characters.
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

/**
 * Returns whether the write succeeded.
 * @param {() => void} set
 */
function tryWrite(set) {
  try {
    set();
    return true;
  } catch {
    return false;
  }
}
