// The scripts that the user has edited. They are kept in the browser until the user deletes them.
//
// The list of drafts is in local storage, which all tabs share. Each tab also keeps its open draft in session storage,
// along with any drafts that local storage has refused. Either storage can be blocked, full or damaged, so every access
// tolerates failure.

/**
 * @typedef {object} Draft
 * @property {string} id
 * @property {string} text
 * @property {string} playable The last version that could be played, which is what the page shows.
 */

/**
 * A version of a draft that only this tab has.
 * @typedef {object} Unshared
 * @property {Draft} draft
 * @property {string} sharedText The text that it was meant to replace in local storage.
 */

const STORAGE_KEY = "raft-playground-drafts";
const UNSHARED_KEY = "raft-playground-unshared-drafts";

/** @type {Unshared[]} */
let unshared = readList(() => sessionStorage.getItem(UNSHARED_KEY)).filter((entry) => isDraft(entry?.draft));

const randomId = () => crypto.getRandomValues(new Uint32Array(2)).join("-");

/** @param {string} text */
export const newDraft = (text) => ({ id: randomId(), text, playable: text });

/** Returns the drafts, latest first. Other tabs write to the same list. */
export function storedDrafts() {
  const own = unshared.map(({ draft }) => draft);
  return [...own, ...sharedDrafts().filter(({ id }) => !isUnshared(id))];
}

/**
 * A draft as it is stored now. The user may have gone on typing since it was read, in this tab or in another.
 * @param {Draft} draft
 */
export const latestVersion = (draft) => storedDrafts().find(({ id }) => id === draft.id) ?? draft;

/**
 * Whether this draft's latest version will be lost when the tab is closed.
 * @param {string} id
 */
export const isUnshared = (id) => unshared.some(({ draft }) => draft.id === id);

/**
 * Stores the next version of a draft, and returns it. If another tab has changed that draft in the meantime, both
 * versions are kept.
 * @param {Draft} before The version that this tab last saw.
 * @param {Partial<Draft>} [changes]
 */
export function storeDraft(before, changes) {
  const shared = sharedDrafts();
  const sharedText = unshared.find(({ draft }) => draft.id === before.id)?.sharedText ?? before.text;
  const isChangedElsewhere = shared.some(({ id, text }) => id === before.id && text !== sharedText);
  const draft = { ...before, ...changes, id: isChangedElsewhere ? randomId() : before.id };

  const isShared = share([draft, ...shared.filter(({ id }) => id !== draft.id)]);
  const others = unshared.filter((entry) => entry.draft.id !== before.id);
  setUnshared(isShared ? others : [{ draft, sharedText }, ...others]);
  return draft;
}

/** @param {string} id */
export function deleteDraft(id) {
  share(sharedDrafts().filter((draft) => draft.id !== id));
  setUnshared(unshared.filter(({ draft }) => draft.id !== id));
  // There may be room for the others now.
  for (const { draft } of [...unshared].reverse()) storeDraft(draft);
}

/** @returns {Draft[]} */
const sharedDrafts = () => readList(() => localStorage.getItem(STORAGE_KEY)).filter(isDraft);

/** @param {Draft[]} drafts */
const share = (drafts) => tryWrite(() => localStorage.setItem(STORAGE_KEY, JSON.stringify(drafts)));

/** @param {Unshared[]} entries */
function setUnshared(entries) {
  unshared = entries;
  if (entries.length > 0) tryWrite(() => sessionStorage.setItem(UNSHARED_KEY, JSON.stringify(entries)));
  else tryWrite(() => sessionStorage.removeItem(UNSHARED_KEY));
}

/**
 * The draft that was open in this tab before a reload.
 * @param {string} key
 */
export function loadOpenDraft(key) {
  const draft = tryReadJson(() => sessionStorage.getItem(key));
  return isDraft(draft) ? latestVersion(draft) : undefined;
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
 * The name of a script's file, such as `one-write.raft` for "One write". Its images add their extension to that.
 * @param {string} title
 */
export function fileNameOf(title) {
  const words = title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? ["figure"];
  return `${words.join("-")}.raft`;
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
 * @returns {any[]}
 */
function readList(get) {
  const list = tryReadJson(get);
  return Array.isArray(list) ? list : [];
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
