// The life of one <raft-playground>: it starts the program in its shadow root, and passes on what scripts ask of it.

import { keep, linked, linkedExample, parseLink, query } from "./address.js";
import { checkGroups, checkServer, checkText } from "./arguments.js";
import { HISTORY, OBSERVED, asked, followsPage, languages, readAttributes, takeOver } from "./attributes.js";
import { NOT_LOADED, blocked, failurePanel } from "./failure.js";
import {
  fetchExamples, fetchFiles, fetchScenario, fetchScript, fetchShare, fetchTexts,
  installTexts, isWhole, load, loadLate, stopped, stoppedWords,
} from "./program.js";
import { elements, sheetsOf } from "./styles.js";

/** @typedef {typeof import("./web.js")} Web */
/** @typedef {import("./web.js").Playground} Playground */
/** @typedef {import("./web.js").Attributes} Attributes */

/** @typedef {typeof import("./surroundings.js")} Surroundings */
/** @typedef {{ mount: HTMLElement, playground: Playground }} Place */

// The build puts in the version of the page.
const VERSION = "0.0.0";
const NOT_COMPLETE = "A part of the playground could not be loaded.";
// A script that hears of a failure and asks again at once would ask for ever.
const RETRY_MS = 1_000;

/** @param {() => void} act */
function whenIdle(act) {
  if ("requestIdleCallback" in globalThis) requestIdleCallback(act, { timeout: 3_000 });
  else setTimeout(act);
}

// Some servers run the modules of a page, and have neither elements nor observers.
export class RaftPlayground extends (globalThis.HTMLElement ?? Object) {
  static version = VERSION;
  static observedAttributes = OBSERVED;
  // An element that is far away starts when the reader comes near.
  static #near = globalThis.IntersectionObserver && new IntersectionObserver(
    (entries) => {
      for (const { isIntersecting, target } of entries) {
        if (isIntersecting) /** @type {RaftPlayground} */ (target).#start();
      }
    },
    { rootMargin: "100% 0px" },
  );
  // Of removed elements: Yew never frees all of a place where it has drawn, so the next element takes it over.
  /** @type {Place[]} */
  static #free = [];

  #root = this.attachShadow({ mode: "open" });
  #slot = document.createElement("slot");
  #width = Object.assign(document.createElement("div"), { className: "width" });
  #place = Object.assign(document.createElement("div"), { className: "place" });
  /** @type {HTMLElement | undefined} */
  #mount;
  /** @type {Playground | undefined} */
  #playground;
  /** @type {Surroundings | undefined} */
  #surroundings;
  /** @type {import("./surroundings.js").Settled | undefined} */
  #settled;
  #starting = false;
  // Nothing of it could be loaded.
  #hasFailed = false;
  #failedAt = 0;
  // The first picture is drawn.
  #isShown = false;
  // The rest of the program comes when somebody turns to the element, or a script asks something of it.
  #isWanted = false;
  /**
   * Stops waiting for that.
   * @type {(() => void) | undefined}
   */
  #stopWaiting;
  // It is there.
  #isComplete = false;
  // It could not be loaded, and is tried again when somebody opens a part of it.
  #isIncomplete = false;
  // All is there, and what was asked for is open: now the program can answer.
  #isReady = false;
  // An element with an example or a trace is ready when that is open.
  #waits = false;
  #hasTrace = false;
  // For an author who names none.
  #seed = String(crypto.getRandomValues(new Uint32Array(1))[0]);
  /**
   * How it has started.
   * @type {{ lang: string, title: string } | undefined}
   */
  #started;
  // The open example and its step, as in `split-vote&step=2`.
  #openExample = "";
  // What it speaks, or most probably will.
  #lang = "en";
  /**
   * What a removed element has shown, and what was asked of it since: it goes on with that when it comes back.
   * @type {{ code?: string, example: string, trace: string, snapshot: import("./web.js").Snapshot, then: (() => void)[] } | undefined}
   */
  #kept;
  /** @type {Promise<RaftPlayground>} */
  #ready;
  /** @type {(element: RaftPlayground) => void} */
  #resolve = () => {};
  /** @type {(error: Error) => void} */
  #reject = () => {};

  constructor() {
    super();
    this.#ready = this.#promise();
    this.#root.adoptedStyleSheets = sheetsOf(this.ownerDocument);
    this.#place.append(this.#slot);
    this.#width.append(this.#place);
    this.#root.append(this.#width);
  }

  /** Is fulfilled when the playground has started. Asking for it starts the playground before the reader comes near. */
  get ready() {
    if (this.isConnected) this.#loadAll();
    else this.#isWanted = true;
    return this.#ready;
  }

  /**
   * A script that listens to what happens needs the whole program.
   * @override
   * @param {string} event
   * @param {EventListenerOrEventListenerObject | null} listener
   * @param {boolean | AddEventListenerOptions} [options]
   */
  addEventListener(event, listener, options) {
    super.addEventListener(event, /** @type {EventListener} */ (listener), options);
    if (!String(event).startsWith("raft-")) return;
    this.#isWanted = true;
    if (this.isConnected) this.#loadAll();
  }

  #promise() {
    /** @type {Promise<RaftPlayground>} */
    const promise = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
    // A rejection that nobody waits for is no error.
    promise.catch(() => {});
    return promise;
  }

  connectedCallback() {
    elements.add(this);
    takeOver(this);
    this.#clearFailure();
    if (stopped) this.stopped(stopped);
    else if (this.#playground) {
      this.#playground.connected(true);
      if (this.#isIncomplete) this.#complete();
    } else if (this.#isWanted || this.#isEager()) this.#start();
    else RaftPlayground.#near.observe(this);
  }

  /** In another document, such as that of a frame or of a window. */
  adoptedCallback() {
    this.#root.adoptedStyleSheets = sheetsOf(this.ownerDocument);
    this.#settle();
    if (followsPage(this)) this.#updateTheme();
  }

  disconnectedCallback() {
    elements.delete(this);
    RaftPlayground.#near.unobserve(this);
    this.#playground?.connected(false);
    // An element that is only moved is back by then.
    setTimeout(() => this.#release());
  }

  #isEager() {
    const isElsewhere = this.ownerDocument !== document;
    return this.hasAttribute("full-page") || this.getAttribute("loading") === "eager" || isElsewhere;
  }

  /**
   * @param {string} name
   * @param {string | null} before
   * @param {string | null} value
   */
  attributeChangedCallback(name, before, value) {
    if (before === value) return;
    if (!this.#playground) {
      if (HISTORY.includes(name)) this.#kept = undefined;
      if (name === "loading" && this.isConnected && this.#isEager()) this.#start();
      return;
    }
    this.#loadAll();
    if (name === "theme") this.#updateTheme();
    else if (name === "lang") this.#playground.change(name, value ?? languages(this)[0]);
    else if (["example", "state", "trace"].includes(name)) this.#whenReady(() => this.reset());
    // What is removed has its default again.
    else this.#playground.change(name, name === "readonly" ? String(value !== null) : (value ?? ""));
  }

  /** Starts it with all of the program, also after a failure. */
  #loadAll() {
    const isNew = !this.#isWanted;
    const isDue = performance.now() > this.#failedAt + RETRY_MS;
    this.#isWanted = true;
    if (isDue) this.#clearFailure();
    this.#start();
    if (isDue && this.#isIncomplete) {
      this.#isIncomplete = false;
      this.#ready = this.#promise();
      this.#complete();
    } else if (isNew && this.#isShown) this.#complete();
  }

  /** After a failure, the next try begins as if there had been none. */
  #clearFailure() {
    if (!this.#hasFailed || stopped) return;
    this.#hasFailed = false;
    this.#ready = this.#promise();
    this.#place.replaceChildren(this.#slot);
    this.#root.replaceChildren(this.#width);
  }

  async #start() {
    if (this.#starting || this.#hasFailed) return;
    this.#starting = true;
    RaftPlayground.#near.unobserve(this);
    try {
      const attributes = this.#attributes();
      this.#lang = this.#guess(attributes);
      // Together with the program, and not after it. If it fails, that is told below.
      fetchTexts(this.#lang, false).catch(() => {});
      if (this.hasAttribute("full-page") && linkedExample()) fetchExamples(this.#lang);
      const around = fetchScript("surroundings.js", () => import("./surroundings.js"));
      around.catch(() => {});
      const web = await load();
      this.#surroundings = await around;
      // The author may change them meanwhile.
      for (let known = ""; known !== JSON.stringify(this.#attributes()); ) {
        const attributes = this.#attributes();
        known = JSON.stringify(attributes);
        this.#lang = web.languageOf(attributes);
        await installTexts(web, this.#lang);
        // Only the second file can read a link.
        if (attributes.state && !(await loadLate(web)) && !(await loadLate(web))) throw new Error(NOT_COMPLETE);
      }
      if (stopped) return;
      if (!this.isConnected) {
        this.#starting = false;
        return;
      }
      this.#run(web);
      if (this.hasAttribute("full-page")) this.#listenToPage();
    } catch (reason) {
      // The browser says a little later what it has blocked.
      await new Promise((resolve) => setTimeout(resolve));
      this.#starting = false;
      const missing = [...blocked].map((directive) => `Content-Security-Policy: ${directive}`);
      if (missing.length) console.error(`<raft-playground> needs more of this page. ${missing.join("; ")}`);
      const [headline, again] = this.#lang === "zh" ? NOT_LOADED.zh : NOT_LOADED.en;
      this.#fail([headline, ...missing], String(reason), again, () => {
        this.#clearFailure();
        this.#start();
      });
    }
  }

  /** @param {Web} web */
  #run(web) {
    const free = RaftPlayground.#free.pop();
    this.#mount = free?.mount ?? Object.assign(document.createElement("div"), { className: "mount" });
    this.#place.append(this.#mount);
    const attributes = this.#attributes();
    const isPage = this.hasAttribute("full-page");
    const example = this.#kept ? parseLink(`#example=${this.#kept.example}`).example : (isPage && linkedExample()) || asked(this).example;
    const { code, snapshot, trace = this.getAttribute("trace") } = this.#kept ?? {};
    this.#waits = Boolean(trace || example || (isPage && query().get("trace")));
    if (snapshot) Object.assign(attributes, { state: code, speed: String(snapshot.slowdown) });
    const notify = (/** @type {import("./web.js").Notice} */ ...notice) => {
      // Later, so that a listener may call a method: now the program is in the middle of something.
      queueMicrotask(() => this.#onNotice(notice));
    };
    this.#playground = free?.playground ?? new web.Playground(this.#mount);
    this.#playground.start(attributes, notify);
    this.#playground.connected(true);
    if (trace) this.#openTrace(trace);
    else if (example) this.#goTo(example);
  }

  /** The page itself is asked by its address, and takes all keys. */
  #listenToPage() {
    document.addEventListener("keydown", this.#onPageKey);
    addEventListener("hashchange", () => {
      const code = linked();
      if (code) this.#openCode(code);
      this.#openLinkedExample();
    });
  }

  /** Frees what a removed element needs. It keeps the code of what it shows. */
  #release() {
    const [playground, mount] = [this.#playground, this.#mount];
    if (this.isConnected || !playground || !mount || this.hasAttribute("full-page")) return;
    if (this.#isReady) {
      const [snapshot, trace] = [playground.snapshot(), this.#trace()];
      this.#kept = { code: playground.getState(), example: this.#openExample, trace, snapshot, then: [] };
      if (trace) this.#kept.then.push(() => this.seek(snapshot.nowUs));
      if (snapshot.playing) this.#kept.then.push(() => this.play());
    } else if (!this.#isShown || (this.#isWanted && !this.#isIncomplete)) return;
    playground.stop();
    this.#stopWaiting?.();
    this.#settled?.leave();
    this.#place.replaceChildren(this.#slot);
    RaftPlayground.#free.push({ mount, playground });
    this.#playground = this.#mount = this.#settled = undefined;
    this.#starting = this.#isReady = this.#isShown = this.#hasTrace = false;
    this.#isWanted = this.#isComplete = this.#isIncomplete = false;
    this.#started = undefined;
    this.#ready = this.#promise();
  }

  /** Whether some of its parts are empty without the rest of the program: the others would have to make room for them. */
  #needsAll() {
    return /all|logs|guarantees/.test(this.getAttribute("show") ?? "");
  }

  /** The address of the trace, while that is open. */
  #trace() {
    return (this.#hasTrace && this.getAttribute("trace")) || "";
  }

  #attributes() {
    return readAttributes(this, this.#seed, this.#surroundings);
  }

  /** Takes over the theme of the page, or that of the attribute. */
  #updateTheme() {
    const theme = followsPage(this) ? this.#surroundings?.themeAround(this) : this.getAttribute("theme");
    this.#playground?.change("theme", theme ?? "auto");
  }

  /** @param {Attributes} attributes */
  #guess({ lang, languages }) {
    return String(lang ?? languages[0]).toLowerCase().startsWith("zh") ? "zh" : "en";
  }

  /**
   * Fetches the texts of another language: the old one stays until they are there.
   * @param {string} lang
   */
  async #loadLanguage(lang) {
    let isLoaded = true;
    try {
      const web = await load();
      await installTexts(web, lang, true);
    } catch {
      isLoaded = false;
    }
    this.#playground?.textsArrived(isLoaded);
  }

  /** @param {[kind: string, example: string]} wish */
  async #share([kind, example]) {
    // Somebody may press "Open in full" as soon as it stands there.
    if (!this.#isReady && !(await this.ready.catch(() => undefined))) return;
    const isCopied = ["link", "element", "frame"].includes(kind);
    // What is copied is confirmed in the menu; on a phone, that stands in another one.
    if (!isCopied) this.#mount?.querySelectorAll(":popover-open").forEach((menu) => /** @type {HTMLElement} */ (menu).hidePopover());
    if (kind === "open") {
      (await fetchFiles()).chooseFile(this.#opener);
      return;
    }
    const { share } = await fetchShare();
    const { notCopied, length } = await share(this, kind, example);
    if (isCopied) this.#playground?.shared(notCopied, length);
  }

  /** @type {import("./files.js").Opener} */
  #opener = {
    file: (file) => this.#playground?.openFile(file),
    trace: (source) => this.#playground?.readTrace(source),
    link: (text) => {
      const { example, code } = parseLink(text);
      if (example) this.#goTo(example);
      else if (code) this.#openCode(code);
      return Boolean(example ?? code);
    },
    scenario: async (file) => {
      const { opened, pack } = await fetchScenario();
      const { text, step } = opened(file);
      this.#playground?.playScenario(text, await pack(text).catch(() => ""), step);
    },
  };

  /**
   * Opens an example: one of ours, or a scenario that is its own name.
   * @param {{ id: string, step: number, at?: number }} example
   */
  async #goTo({ id, step, at }) {
    if (!id.includes(".")) {
      this.#playground?.openExample(id, step, at);
      return;
    }
    const file = await fetchScenario().catch(() => this.#onNotice(["error", { message: NOT_COMPLETE }]));
    if (file) this.#playground?.playScenario(await file.unpack(id), id, step, at);
  }

  /** Loads the rest of the program, and tells if it does not come. */
  async #complete() {
    if (await load().then(loadLate)) return;
    this.#isIncomplete = true;
    this.#failedAt = performance.now();
    this.#reject(new Error(NOT_COMPLETE));
    // With what there is: an example would never open.
    this.#onNotice(["error", { message: NOT_COMPLETE }]);
  }

  /**
   * At once if possible: then a script finds it done in its next line.
   * @param {() => void} act
   */
  #whenReady(act) {
    if (this.#isReady) act();
    else this.#ready.then(act, () => {});
  }

  /** @param {string} code */
  #openCode(code) {
    this.#whenReady(() => this.#playground?.change("state", code));
  }

  /** @param {string} address */
  async #openTrace(address) {
    (await fetchFiles()).openAddress(address, this.#opener);
  }

  #openLinkedExample() {
    const example = linkedExample();
    if (example) this.#goTo(example);
  }

  /**
   * Fetches the examples in a language.
   * @param {string} lang
   */
  async #fetchExamples(lang) {
    const file = await fetchExamples(lang);
    this.#playground?.examplesArrived(lang, file?.default);
    if (!file && this.#waits) this.#onNotice(["error", { message: `examples.${lang}.js could not be loaded.` }]);
  }

  /** @param {import("./web.js").Notice} notice */
  #onNotice([event, detail]) {
    if (event === "examples") {
      this.#fetchExamples(detail);
    } else if (event === "texts") {
      this.#loadLanguage(detail);
    } else if (event === "share") {
      this.#share(detail);
    } else if (event === "lang") {
      this.#setLanguage(detail);
    } else if (event === "chosen") {
      if (this.hasAttribute("full-page")) keep(detail);
      if (detail[0] === "example") this.#openExample = detail[1];
      if (detail[0] === "trace") this.#hasTrace = false;
      if (detail[0] === "example" && detail[1]) this.#becomeReady();
    } else if (event === "trace") {
      this.#hasTrace = true;
      const speed = this.getAttribute("speed");
      if (speed) this.#playground?.change("speed", speed);
      if (this.hasAttribute("autoplay") && this.#trace() && !this.#kept) {
        this.#playground?.seek(0);
        this.#playground?.play();
      }
      this.#becomeReady();
    } else if (event === "replayed") {
      this.#becomeReady();
    } else if (event === "busy") {
      // Until what was asked for is open, only the progress is shown.
      this.#waits ||= !this.#started;
      this.#mount?.classList.toggle("opening", this.#waits);
      this.#show();
    } else if (event === "shown") {
      // After the first picture, so that it need not wait. An article is read before anybody tries its playgrounds, and
      // some have many of them.
      this.#isWanted ||=
        isWhole || this.#waits || this.#isEager() || this.#needsAll() || this.hasAttribute("autoplay") || Boolean(this.#kept);
      if (this.#isWanted) this.#complete();
      else this.#stopWaiting = this.#surroundings?.whenNoticed(this, () => this.#loadAll());
      whenIdle(() => import("./print.js").then(({ print }) => print(elements), () => {}));
      if (this.hasAttribute("full-page")) {
        fetchFiles().then(({ attend }) => attend(this.#opener, query().get("trace")), () => this.#becomeReady());
        import("./beside.js").then(({ drawBeside }) => this.#playground && drawBeside(this.#playground, this.#root)).catch(() => {});
      }
      this.#setLanguage(detail);
      this.#started = detail;
      if (!this.#waits) this.#becomeReady();
      if (!this.isConnected) this.#release();
    } else if (event === "complete") {
      this.#isComplete = true;
      // A script that waited has been told of the failure; the next one hears of the success.
      if (this.#isIncomplete) this.#ready = this.#promise();
      this.#isIncomplete = false;
      if (!this.#waits) this.#becomeReady();
    } else if (event === "change") {
      // A listener may ask for more.
      this.#whenReady(() => this.#dispatch(event, detail));
    } else {
      // In the place of an example that does not exist, there is a cluster.
      this.#becomeReady();
      this.#dispatch(event, detail);
    }
  }

  /** What has started takes the place of what the author has put inside. */
  #show() {
    if (this.#isShown || !this.#started || !this.#mount) return;
    if (this.#needsAll() && !this.#isComplete && !this.#isIncomplete) return;
    this.#isShown = true;
    this.#slot.remove();
    this.#settle();
    if (followsPage(this)) this.#updateTheme();
  }

  /** It is ready when it shows what it was asked for, and can also do all that it may be asked to. */
  #becomeReady() {
    this.#waits = false;
    this.#mount?.classList.remove("opening");
    if (this.#isReady || !this.#started || !this.#mount) return;
    this.#show();
    if (!this.#isShown || !this.#isComplete) return;
    this.#isReady = true;
    for (const act of this.#kept?.then ?? []) act();
    this.#kept = undefined;
    this.#resolve(this);
    this.#dispatch("ready", this.#started);
    if (!this.isConnected) this.#release();
  }

  #settle() {
    this.#settled?.leave();
    if (!this.#mount || !this.#isShown || this.hasAttribute("full-page")) return;
    this.#settled = this.#surroundings?.settle(this, this.#mount, () => followsPage(this) && this.#updateTheme());
  }

  /**
   * @param {string} event
   * @param {unknown} detail
   */
  #dispatch(event, detail) {
    this.dispatchEvent(new CustomEvent(`raft-${event}`, { detail, bubbles: true, composed: true }));
  }

  /**
   * The page itself takes over the language; a page around an embed keeps its own.
   * @param {{ lang: string, title: string }} spoken
   */
  #setLanguage({ lang, title }) {
    this.#lang = lang.slice(0, 2);
    if (!this.hasAttribute("full-page")) return;
    document.documentElement.lang = lang;
    document.title = title;
  }

  /**
   * The page itself takes keys before anything has the focus; an embed only while the focus is inside.
   * @param {KeyboardEvent} event
   */
  #onPageKey = (event) => {
    const focused = event.target !== document.body && event.target !== document.documentElement;
    if (focused || event.defaultPrevented || !this.isConnected || this.#mount?.querySelector("dialog[open]")) return;
    // The event serves as its own description: each of its facts is a property with the same name.
    const again = new KeyboardEvent(event.type, event);
    if (this.#mount?.querySelector(".playground")?.dispatchEvent(again) === false) event.preventDefault();
  };

  /**
   * What the author has put inside comes back, and above it stands what has happened.
   * @param {string[]} lines
   * @param {string} reason
   * @param {string | undefined} button
   * @param {() => void} act
   */
  #fail(lines, reason, button, act) {
    this.#hasFailed = true;
    this.#failedAt = performance.now();
    this.#mount?.remove();
    this.#root.replaceChildren(failurePanel([...lines, reason], button, act), this.#slot);
    this.#reject(new Error(reason));
    this.#onNotice(["error", { message: [...lines, reason].join(" ") }]);
  }

  /** @param {string} reason */
  stopped(reason) {
    const [headline, help, reload] = stoppedWords[this.#lang] ?? NOT_LOADED.en;
    this.#playground = undefined;
    this.#fail([headline, help], reason, reload, () => location.reload());
  }

  play() { this.#do((playground) => playground.play()); }
  pause() { this.#do((playground) => playground.pause()); }
  step() { this.#do((playground) => playground.step()); }
  /** @param {number} us */
  seek(us) {
    if (typeof us !== "number") throw new TypeError("seek(us): us must be a number of microseconds.");
    if (!Number.isFinite(us) || us < 0) throw new RangeError(`seek(us): us must be finite and not negative, and is ${us}.`);
    this.#do((playground) => playground.seek(us));
  }
  /** @param {number} server */
  crash(server) {
    checkServer("crash(server)", server, this.snapshot());
    this.#do((playground) => playground.crash(server));
  }
  /** @param {number} server */
  restart(server) {
    checkServer("restart(server)", server, this.snapshot());
    this.#do((playground) => playground.restart(server));
  }
  /**
   * @param {string} key
   * @param {string} value
   */
  write(key, value) {
    const { leader } = this.snapshot();
    checkText("key", key, 1, 64);
    checkText("value", value, 0, 256);
    this.#do((playground) => playground.write(key, value));
    return leader !== null;
  }
  /**
   * Only servers of the same group reach each other; who is in none is alone.
   * @param {number[][]} groups
   */
  partition(groups) {
    checkGroups(groups, this.snapshot());
    const of = this.snapshot().servers.map(({ id }) => groups.findIndex((group) => group.includes(id)));
    this.#do((playground) => playground.partition(Int32Array.from(of)));
  }
  heal() { this.#do((playground) => playground.heal()); }
  /** Begins again, as the attributes say. */
  reset() {
    this.#do((playground) => {
      if (!this.hasAttribute("autoplay")) playground.pause();
      const { example, code } = asked(this);
      const trace = this.getAttribute("trace");
      if (trace) this.#openTrace(trace);
      else if (example) this.#goTo(example);
      else if (code ?? this.getAttribute("state")) playground.change("state", code ?? this.getAttribute("state") ?? "");
      else playground.change("seed", this.getAttribute("seed") ?? "");
    });
  }
  snapshot() { return this.#kept?.snapshot ?? this.#running().snapshot(); }
  getState() { return this.#kept?.code ?? this.#running().getState(); }
  /** @param {string} code */
  setState(code) {
    const playground = this.#running();
    if (typeof code !== "string") throw new TypeError("setState(code): code must be a string.");
    return playground.setState(parseLink(code).code ?? code);
  }
  /** A link to this moment. */
  shareUrl() {
    if (!this.#kept) this.#running();
    const trace = this.#trace();
    return trace ? this.#surroundings?.traceLink(trace) : this.#surroundings?.link(this, "");
  }
  /** The picture of this moment, with the logs. */
  async toSVG() {
    await this.ready;
    return (await fetchShare()).drawing(this).svg;
  }

  /**
   * What is asked of a removed element is done when it comes back.
   * @param {(playground: Playground) => void} act
   */
  #do(act) {
    if (this.#kept && !this.#playground) this.#kept.then.push(() => this.#do(act));
    else act(this.#running());
  }

  #running() {
    if (!this.#playground || !this.#isReady) {
      if (this.isConnected) this.#loadAll();
      throw new Error("<raft-playground> is not running yet: wait for its promise `ready`.");
    }
    return this.#playground;
  }
}
