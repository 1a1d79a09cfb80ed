// Lets a browser translate the page while Yew, the Rust UI framework, keeps rendering it.
//
// Yew holds on to the text nodes that it has created, and translators replace, merge or rewrite them. Yew would then
// update a node that nobody sees, or panic when it inserts something before that node. So before each render, the
// missing nodes return as empty placeholders. If the render touches an element's content, the translation of that
// content is dropped, and the translator sees new text. All other translations stay.
//
// One `MutationObserver` sees the changes of both sides, and tells them apart by their time: those between
// `beforeRender` and the next microtask are Yew's, and all others are the translator's.

/**
 * The elements into which Yew has rendered text. Scripts such as the editor look after their own.
 * @type {WeakSet<Node>}
 */
const renderedParents = new WeakSet();
/** @type {WeakMap<Node, Original>} */
const originals = new WeakMap();
/**
 * The content that has been translated since the last render.
 * @type {Set<Original>}
 */
const newlyTranslated = new Set();
let isRendering = false;

// Server-side rendering runs this module without `MutationObserver`.
const observer = globalThis.MutationObserver && new MutationObserver(handleMutations);

/** @param {HTMLElement} mount */
export function allowTranslation(mount) {
  observer.observe(mount, { subtree: true, childList: true, characterData: true, characterDataOldValue: true });
}

/**
 * Marks an element that a script fills. The script's changes can coincide with a render, and must not be taken for
 * Yew's.
 * @param {Element} box
 */
export function leaveToScript(box) {
  box.toggleAttribute("data-scripted", true);
}

/** The program calls this before it renders any component. All changes until the next microtask are then Yew's. */
export function beforeRender() {
  if (isRendering) return;
  handleMutations(observer.takeRecords());

  for (const original of newlyTranslated) original.addPlaceholders();
  newlyTranslated.clear();
  // Discard the records of the placeholders.
  observer.takeRecords();

  isRendering = true;
  queueMicrotask(() => handleMutations(observer.takeRecords()));
}

/** @param {MutationRecord[]} records */
function handleMutations(records) {
  if (isRendering) noteRender(records);
  else noteTranslation(records);
  isRendering = false;
  // Discard the records of our own repairs.
  observer.takeRecords();
}

/**
 * Remembers where Yew has added text, and drops the translation of each element that Yew has changed.
 * @param {MutationRecord[]} records
 */
function noteRender(records) {
  for (const { target, addedNodes } of records) {
    if (addedNodes.length === 0 || !target.isConnected) continue;
    const parent = /** @type {Element} */ (target);
    if (!parent.closest("[data-scripted]")) addedNodes.forEach(rememberTextParents);
  }
  for (const [parent, changes] of groupByParent(records, originals)) {
    originals.get(parent)?.restore(changes);
    originals.delete(parent);
  }
}

/** @param {MutationRecord[]} records */
function noteTranslation(records) {
  for (const [parent, changes] of groupByParent(records, renderedParents)) {
    const original = originals.get(parent) ?? new Original(parent, changes);
    originals.set(parent, original);
    original.noteTranslation(changes);
    newlyTranslated.add(original);
  }
}

/** A translated element's content, as Yew believes it to be. */
class Original {
  #parent;
  /** @type {Node[]} */
  #children;
  /**
   * Yew's text for each node whose text has been translated or emptied.
   * @type {Map<Node, string | null>}
   */
  #texts = new Map();

  /**
   * @param {Node} parent
   * @param {MutationRecord[]} changes What the translator has done to the element so far.
   */
  constructor(parent, changes) {
    this.#parent = parent;
    this.#children = [...parent.childNodes];
    // Undo the changes in our copy of the list, from the latest to the first.
    for (const { addedNodes, removedNodes, previousSibling } of [...changes].reverse()) {
      this.#remove(addedNodes);
      const index = previousSibling ? this.#children.indexOf(previousSibling) + 1 : 0;
      this.#children.splice(index, 0, ...removedNodes);
    }
  }

  /** @param {MutationRecord[]} changes */
  noteTranslation(changes) {
    for (const { type, target, oldValue, addedNodes } of changes) {
      if (type === "characterData") this.#keepText(target, oldValue);
      // "Show original" puts back the nodes that the translator took, which may be placeholders by now.
      for (const node of addedNodes) if (node.nodeValue === "") node.nodeValue = this.#texts.get(node) ?? "";
    }
  }

  /**
   * Gives Yew back every child that it may refer to. A missing text node returns empty, and so stays invisible. An
   * element cannot return invisibly, so if one is missing, the whole translation is dropped.
   */
  addPlaceholders() {
    const missing = this.#children.filter(({ parentNode }) => parentNode !== this.#parent);
    if (missing.some(({ nodeType }) => nodeType !== Node.TEXT_NODE)) {
      this.restore([]);
      return;
    }
    for (const text of missing) {
      // The translator may have only wrapped the node.
      text.parentNode?.insertBefore(text.cloneNode(), text);
      this.#keepText(text, text.nodeValue);
      text.nodeValue = "";
      this.#parent.appendChild(text);
    }
  }

  /**
   * Replaces the translation with what Yew has rendered.
   * @param {MutationRecord[]} changes What Yew has done to the element.
   */
  restore(changes) {
    // Apply Yew's changes to our list of children.
    for (const { target, addedNodes, removedNodes, nextSibling } of changes) {
      this.#texts.delete(target);
      this.#remove(removedNodes);
      const before = nextSibling ? this.#children.indexOf(nextSibling) : this.#children.length;
      this.#children.splice(before, 0, ...addedNodes);
    }

    for (const [node, text] of this.#texts) node.nodeValue = text;
    this.#texts.clear();

    this.#restoreChildren();
  }

  /** Makes the element's children match our list. */
  #restoreChildren() {
    // Elements stay in place if they can, because moving one takes away its focus.
    for (const child of [...this.#parent.childNodes]) {
      if (child.nodeType === Node.TEXT_NODE || !this.#children.includes(child)) child.remove();
    }
    for (const [index, child] of this.#children.entries()) {
      const present = this.#parent.childNodes.item(index);
      if (present !== child) this.#parent.insertBefore(child, present);
    }
  }

  /**
   * @param {Node} node
   * @param {string | null} text
   */
  #keepText(node, text) {
    if (!this.#texts.has(node)) this.#texts.set(node, text);
  }

  /** @param {NodeList} nodes */
  #remove(nodes) {
    const removed = new Set(nodes);
    this.#children = this.#children.filter((child) => !removed.has(child));
  }
}

/**
 * Remembers the parents of all text nodes in a subtree.
 * @param {Node} root
 */
function rememberTextParents(root) {
  if (root.nodeType === Node.TEXT_NODE && root.parentNode) renderedParents.add(root.parentNode);
  for (let child = root.firstChild; child; child = child.nextSibling) rememberTextParents(child);
}

/**
 * Groups changes by the element whose content they changed, and keeps only the groups of the wanted elements.
 * @param {MutationRecord[]} records
 * @param {{ has(parent: Node): boolean }} wanted
 */
function groupByParent(records, wanted) {
  /** @type {Map<Node, MutationRecord[]>} */
  const groups = new Map();
  for (const record of records) {
    const parent = record.type === "childList" ? record.target : record.target.parentNode;
    if (parent && wanted.has(parent)) groups.set(parent, [...(groups.get(parent) ?? []), record]);
  }
  return groups;
}
