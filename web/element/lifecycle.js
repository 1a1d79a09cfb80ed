// The life cycle of one <raft-playground>.
//
// The "program" is the WebAssembly module, which all elements of a page share. Each element runs one `Playground` of
// that program, which renders into the element's "mount", a box in its shadow root. An element passes through these
// stages:
//
//     idle ─start()─> loading ─> starting ─onFirstFrame()─> opening ─onContentSettled()─> placing
//     placing ─becomeReady()─> ready
//
// `element.js` forwards the browser's callbacks to this class. From `starting` on, the program's notices drive the
// transitions; see `notices.js`. A transition is ignored unless the element is in the stage before it.
//
// A ready element that is removed from the document saves its state, frees its playground and is `idle` again. After a
// failed download, the element can try again. A crash of the program is final for all elements.
//
// In every stage, calls reach the playground through one `CallQueue`.

import loadingTexts from "texts:loading";

import { isLinkedFigure, linkedExample } from "./opening/address.js";
import { ATTRIBUTES } from "./api/attributes.js";
import { CallQueue } from "./call-queue.js";
import { CanvasRenderer } from "./canvas/canvas-renderer.js";
import { watchScale } from "./canvas/canvas-scale.js";
import { abortCommands, abortPlayingUntil } from "./api/commands.js";
import { detach } from "./detached.js";
import { keepDragsInside } from "./host/drags.js";
import { describeLoadFailure, describePanic } from "./loading/failures.js";
import { attachPageListeners } from "./full-page/full-page.js";
import { keepKeysInside } from "./host/keys.js";
import { attachLessonListeners, noteArrival, openLessonInAttributes } from "./full-page/lessons.js";
import { pageAddress } from "./sharing/links.js";
import { folder, loadScript } from "./loading/loader.js";
import { onNotice } from "./notices.js";
import { Opener } from "./opening/opener.js";
import { isDefaultCluster, readOptions } from "./api/options.js";
import { prepareToPrint } from "./sharing/print.js";
import { loadProgram, loadTexts, panicMessage } from "./loading/program.js";
import { readRequest } from "./opening/request.js";
import { readStart } from "./opening/start.js";
import { SavedWork } from "./host/saved-work.js";
import { Shadow, createBox } from "./host/shadow.js";
import { instances } from "./host/sheets.js";
import { makeSingleTabStop } from "./host/tab-stop.js";
import { followTheme, followsPage, updateBackground } from "./host/theme.js";
import { allowTranslation } from "./host/translation.js";
import { closestLanguage, fileTag } from "./words.js";

/** @typedef {import("./web.js").Playground} Playground */
/** @typedef {import("./element.js").RaftPlayground} Element */

// Without a delay, a script that retries on every failure would loop forever.
const RETRY_MS = 1_000;

// An off-screen element starts when the reader scrolls near it.
const nearbyObserver =
  globalThis.IntersectionObserver && new IntersectionObserver(startNearby, { rootMargin: "100% 0px" });

/** @param {IntersectionObserverEntry[]} entries */
function startNearby(entries) {
  const nearby = entries.filter((entry) => entry.isIntersecting).map((entry) => entry.target);
  for (const instance of instances) {
    if (nearby.includes(instance.element)) instance.start();
  }
}

/**
 * The mount points of removed elements. Yew never fully frees a mount point, so the next element reuses it.
 * @type {{ mount: HTMLElement, playground: Playground }[]}
 */
const freeMounts = [];

export class Lifecycle {
  /**
   * - `idle`: the element shows its fallback and its placeholder.
   * - `loading`: the files are being fetched.
   * - `starting`: the program runs, but has not drawn its first frame.
   * - `opening`: the program has drawn a frame, but the requested example, trace or recording is not open yet.
   * - `placing`: the content is open, and the poster stays until the requested step has been drawn.
   * - `ready`: the element's methods work.
   * - `failed`: the program could not be loaded, or has stopped.
   * @type {"idle" | "loading" | "starting" | "opening" | "placing" | "ready" | "failed"}
   */
  #stage = "idle";
  /** @type {Playground | undefined} */
  playground;
  /** @type {HTMLElement | undefined} */
  mount;
  /**
   * Draws the ring's moving parts, unless a worker has taken over.
   * @type {CanvasRenderer | undefined}
   */
  renderer;
  calls = new CallQueue(this);
  opener = new Opener(this);
  savedWork = new SavedWork(this);
  /**
   * Set from when a removed element frees its playground until it is ready again.
   * @type {import("./detached.js").DetachedState | undefined}
   */
  detachedState;
  /** The current language, or the best guess until the program has started. */
  locale = { lang: "en", title: "" };
  /** The page's theme when the playground last followed it. */
  pageTheme = "";
  /** @type {(element: Element) => void} */
  #resolve = () => {};
  /** @type {(error: Error) => void} */
  #reject = () => {};
  /** Settles when the element is ready or has failed. It is replaced when the element is freed or tries again. */
  ready = this.#newReadyPromise();

  shadow;
  /** Whether a script wants the playground to start as soon as it is in a document. */
  #isStartRequested = false;
  /**
   * The request of the latest call, if that was a `reset`.
   * @type {import("./opening/request.js").Request | undefined}
   */
  #latestRequest;
  /** The time of the last failure, by `performance.now()`. */
  #failedAt = 0;
  /**
   * The controller that removes the listeners from the host page.
   * @type {AbortController | undefined}
   */
  #pageListeners;
  #stopWatchingScale = () => {};
  // Used if the author gives no seed.
  #defaultSeed = String(crypto.getRandomValues(new Uint32Array(1))[0]);

  /** @param {Element} element */
  constructor(element) {
    this.element = element;
    this.shadow = new Shadow(element, () => this.#updatePlaceholder());
  }

  get isPage() {
    return this.element.hasAttribute("full-page");
  }

  get isEager() {
    return this.isPage || this.element.getAttribute("loading") === "eager" || this.element.ownerDocument !== document;
  }

  get isReady() {
    return this.#stage === "ready";
  }

  /** Whether the element is ready, or was when it was removed. */
  get hasStarted() {
    return this.isReady || Boolean(this.detachedState);
  }

  onConnected() {
    instances.add(this);
    // The styles may have arrived while the element was out of the page, or it may be in another document now.
    this.shadow.adoptStyles();
    this.#stopWatchingScale = watchScale(this.element, () => this.playground?.rescale());
    // An element that has been moved has new ancestors, whose theme it must follow.
    if (this.#pageListeners) this.#listenToPage();
    this.#clearFailure();
    this.#updatePlaceholder();

    if (panicMessage) {
      this.onPanic(panicMessage);
    } else if (this.playground) {
      this.playground.connected(true);
    } else if (this.#isStartRequested || this.isEager || isLinkedFigure(this.element)) {
      this.start();
    } else {
      nearbyObserver.observe(this.element);
      prepareToPrint(this);
    }
  }

  onDisconnected() {
    instances.delete(this);
    this.#stopWatchingScale();
    nearbyObserver.unobserve(this.element);
    this.playground?.connected(false);
    this.#freeSoon();
  }

  /** @type {(name: string, before: string | null, value: string | null) => void} */
  onAttributeChanged(name, before, value) {
    // A subclass can observe attributes of its own.
    const { restarts, choosesHistory, onChange, onEarlyChange } = ATTRIBUTES[name] ?? {};
    if (before === value && !restarts) return;
    if (this.playground) {
      onChange?.(this, name, value);
      return;
    }

    onEarlyChange?.(this, name, value);
    this.#updatePlaceholder();
    if (choosesHistory) {
      if (this.detachedState) onChange?.(this, name, value);
      if (this.element.isConnected) prepareToPrint(this);
    }
  }

  /** Shows what the attributes say about the embed, while it waits for the program. */
  #updatePlaceholder() {
    const { element } = this;
    if (this.playground || this.isPage || !element.isConnected) return;
    const { lang, languages, theme } = this.options();
    this.shadow.showPlaceholder({ lang: lang ?? languages[0], theme, isDefaultCluster: isDefaultCluster(element) });
  }

  /** Starts the playground for a script that needs it, even off screen or after a failure. */
  requestStart() {
    this.#isStartRequested = true;
    if (!this.element.isConnected) return;
    if (performance.now() > this.#failedAt + RETRY_MS) this.#clearFailure();
    this.start();
  }

  async start() {
    if (this.#stage !== "idle") return;
    this.#stage = "loading";
    nearbyObserver.unobserve(this.element);
    try {
      const web = await this.load();
      if (panicMessage) return;
      if (this.element.isConnected) this.#startPlayground(web);
      else this.#stage = "idle";
    } catch (reason) {
      if (panicMessage) return;
      // The browser reports Content Security Policy violations a little later.
      await new Promise((resolve) => setTimeout(resolve));
      this.#fail(describeLoadFailure(reason, this.locale.lang, () => this.#retry()));
    }
  }

  /** Loads the program and its texts, without starting a playground. */
  async load() {
    const { lang, languages } = this.options();
    this.locale.lang = fileTag(closestLanguage(lang ?? languages[0], loadingTexts));
    this.#prefetch(this.locale.lang);
    const web = await loadProgram();

    // An inline scenario may not be fully parsed yet.
    if (document.readyState === "loading") {
      await new Promise((parsed) => document.addEventListener("readystatechange", parsed));
    }

    // The author can change the language while the texts load.
    do {
      this.locale.lang = web.languageOf(this.options());
      await loadTexts(this.locale.lang);
    } while (this.locale.lang !== web.languageOf(this.options()));
    return web;
  }

  /**
   * Fetches the likely language's files in parallel with the program. A failure is reported when they are needed.
   * @param {string} lang
   */
  #prefetch(lang) {
    const names = [`texts.${lang}.js`];
    if (this.isPage && linkedExample()) names.push(`examples.${lang}.js`);
    for (const name of names) loadScript(name).catch(() => {});
  }

  /** @param {typeof import("./web.js")} web */
  #startPlayground(web) {
    const options = this.options();
    if (this.detachedState) {
      // The first waiting call says what to open.
      Object.assign(options, { state: undefined, playsOpening: false });
      options.speed = String(this.detachedState.snapshot.slowdown);
      if (this.detachedState.snapshot.paced) options.paced = "true";
    }

    const reused = freeMounts.pop();
    this.mount = reused?.mount ?? createBox("mount");
    this.#prepareMount(this.mount);

    this.#stage = "starting";
    this.playground = reused?.playground ?? new web.Playground(this.mount);
    this.renderer = new CanvasRenderer();
    // Notices are deferred so that listeners can call methods: the program is not re-entrant.
    this.playground.start(options, this.renderer, (...notice) => queueMicrotask(() => onNotice(this, notice)));
    this.playground.connected(true);

    if (this.isPage) noteArrival();
    if (!this.detachedState) this.opener.openInitialContent();
  }

  /** @param {HTMLElement} mount */
  #prepareMount(mount) {
    keepKeysInside(mount);
    keepDragsInside(mount);
    allowTranslation(mount);

    // The folder that `raft-playground copy` writes lacks the tutorial and its service worker.
    const hasTutorial = !document.documentElement.hasAttribute("data-without-tutorial");
    const pageFolder = location.origin + location.pathname.replace(/[^/]*$/, "");
    mount.classList.toggle("in-folder", hasTutorial && folder === pageFolder);
    mount.classList.toggle("on-host", followsPage(this.element));
    mount.classList.toggle("in-frame", document.documentElement.hasAttribute("data-raft-frame"));
    mount.classList.toggle("without-page", !pageAddress());

    this.pageTheme = "";
    updateBackground(this);
    this.shadow.prepare(mount);
  }

  /** Called when the program has drawn its first frame. */
  onFirstFrame() {
    if (this.#stage !== "starting") return;
    this.#stage = "opening";
    if (this.isPage) {
      const isOpeningTrace = attachPageListeners(this);
      if (isOpeningTrace) this.opener.expectContent();
    } else if (this.detachedState) {
      openLessonInAttributes(this);
      this.calls.runNext();
    }
    if (!this.opener.isLoading) this.onContentSettled();
  }

  /** Called when a slow operation starts. Until the element is ready, only the operation's progress is shown. */
  onBusy() {
    if (this.#stage === "starting") this.opener.expectContent();
    this.mount?.classList.toggle("opening", !this.isReady && this.opener.isLoading);
    if (this.#stage === "opening" && !this.shadow.poster) this.#reveal();
  }

  /** Called when the requested content has opened, or has failed to open. */
  onContentSettled() {
    this.mount?.classList.remove("opening");
    this.calls.flush();
    if (this.#stage !== "opening") return;

    this.#stage = "placing";
    if (!this.detachedState) this.opener.goToStart(readStart(this.element));
    // The poster stays until the program has confirmed its next render.
    if (this.shadow.poster) this.playground?.confirmRender();
    else this.becomeReady();
  }

  /** Called when the playground shows the requested step. */
  becomeReady() {
    if (this.#stage !== "placing") return;
    this.#reveal();
    this.#stage = "ready";
    this.calls.runAhead(() => {
      attachLessonListeners(this);
      if (!this.isPage) this.savedWork.start();
    });
    if (panicMessage) return;

    this.detachedState = undefined;
    this.calls.flush();

    this.#resolve(this.element);
    this.dispatch("ready", this.locale);

    // The element may have been removed while it was starting.
    if (!this.element.isConnected) this.#freeSoon();
  }

  #reveal() {
    this.shadow.reveal();
    if (!this.#pageListeners && !this.isPage) this.#listenToPage();
  }

  #listenToPage() {
    this.#pageListeners?.abort();
    this.#pageListeners = new AbortController();
    if (this.mount) makeSingleTabStop(this.element, this.mount, this.#pageListeners.signal);
    followTheme(this, this.#pageListeners.signal);
  }

  /** An element that is only being moved will be reattached before it is freed. */
  #freeSoon() {
    setTimeout(() => this.#freeIfDetached());
  }

  /** Saves the element's state and frees its playground, if it is a ready embed that has left the document. */
  #freeIfDetached() {
    const { element, playground, mount } = this;
    if (element.isConnected || !this.isReady || !playground || !mount || this.isPage) return;
    if (this.opener.isLoading) {
      this.opener.outcome.then(() => this.#freeSoon());
      return;
    }
    this.savedWork.stop();
    abortPlayingUntil(this);
    this.#stage = "idle";
    this.detachedState = detach(this, playground);

    playground.stop();
    freeMounts.push({ mount, playground });
    this.#pageListeners?.abort();
    this.playground = this.mount = this.renderer = this.#pageListeners = undefined;
    this.#isStartRequested = false;
    this.#becomeIdle();
  }

  #becomeIdle() {
    this.#stage = "idle";
    this.ready = this.#newReadyPromise();
    this.shadow.showFallback();
    this.#updatePlaceholder();
  }

  #clearFailure() {
    if (this.#stage === "failed" && !panicMessage) this.#becomeIdle();
  }

  #retry() {
    this.#clearFailure();
    this.start();
  }

  /**
   * Called when the program has crashed. It cannot be restarted.
   * @param {string} reason
   */
  onPanic(reason) {
    abortCommands(this);
    this.playground = undefined;
    // Only a new program can open another link, or the entry that Back leads to.
    if (this.isPage) addEventListener("popstate", () => location.reload());
    this.#fail(describePanic(reason, this.locale.lang, this.isPage));
  }

  /**
   * Reports a failure to the reader in a panel, and to scripts through `ready` and `raft-error`.
   * @param {import("./loading/failures.js").Failure} failure
   */
  #fail(failure) {
    const { lines, reason } = failure;
    this.#stage = "failed";
    this.#failedAt = performance.now();
    this.mount?.remove();
    this.shadow.showFailure(failure);
    const error = new Error(reason);
    this.#reject(error);
    this.calls.fail(error);
    this.dispatch("error", { message: [...lines, reason].join(" ") });
  }

  /**
   * Makes a call in its turn; see `call-queue.js`.
   * @param {import("./call-queue.js").Kind} kind
   * @param {(playground: Playground) => void} run
   * @param {(reason: Error) => void} [onCanceled]
   */
  enqueue(kind, run, onCanceled) {
    this.#latestRequest = undefined;
    this.calls.add({ kind, run: () => this.playground && run(this.playground), onCanceled });
  }

  /**
   * Like `enqueue`, but starts the element if necessary, and resolves to the call's result.
   * @template Result
   * @param {import("./call-queue.js").Kind} kind
   * @param {(playground: Playground) => Result | Promise<Result>} run
   * @returns {Promise<Result>}
   */
  async resultOf(kind, run) {
    if (!this.isReady) this.requestStart();
    if (this.#stage === "failed") await this.ready;
    const attempt = async (/** @type {Playground} */ playground) => run(playground);
    return new Promise((resolve, reject) => this.enqueue(kind, (playground) => resolve(attempt(playground)), reject));
  }

  /**
   * Restarts from the state that the attributes describe now.
   * @param {string} [lessonLink] The link whose lesson goes with that state, if it has changed.
   */
  reset(lessonLink) {
    const request = readRequest(this.element);
    this.enqueue("replacement", (playground) => {
      // Restoring the reader's work on the new content needs its lesson.
      if (lessonLink !== undefined) this.opener.openLesson(lessonLink);
      this.opener.reset(playground, request);
    });
    this.#latestRequest = request;
  }

  /**
   * A framework sets attributes one by one, so a change of `step` that directly follows a request for content belongs
   * to it. Returns whether there is such a request.
   */
  amendRequest() {
    if (!this.#latestRequest || this.#latestRequest.isOver) return false;
    this.#latestRequest.start = readStart(this.element);
    return true;
  }

  /** Throws unless the playground is running, or was running when the element was removed. */
  requireStart() {
    if (!this.detachedState) this.requirePlayground();
  }

  /** Returns the playground. If the element is not ready, this starts it and throws. */
  requirePlayground() {
    if (this.playground && this.isReady) return this.playground;
    if (this.element.isConnected) this.requestStart();
    throw new Error("<raft-playground> is not running yet: wait for its `ready` promise.");
  }

  /** @type {(event: string, detail: unknown) => void} */
  dispatch(event, detail) {
    this.element.dispatchEvent(new CustomEvent(`raft-${event}`, { detail, bubbles: true, composed: true }));
  }

  options() {
    return readOptions(this.element, this.#defaultSeed);
  }

  #newReadyPromise() {
    /** @type {Promise<Element>} */
    const promise = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
    // Avoids an unhandled rejection if nothing awaits `ready`.
    promise.catch(() => {});
    return promise;
  }
}
