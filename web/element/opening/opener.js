// Opens an element's content: an example, a scenario, a recording or a trace.
//
// The request comes from the element's attributes (`openInitialContent` and `reset`), or from a link or a file of the
// reader's. The rest of the element asks `isLoading` whether the author's content has yet to open.
//
// Opening takes two steps. This class fetches or unpacks the content and hands it to the playground. The playground
// later reports the outcome in a notice, for which `notices.js` calls `onSettled` or `onAbandoned`. Requests can
// overlap, so they are numbered, and content that arrives after a later request is dropped. `reset` skips both steps
// for content that it has opened before.
//
// The "playground" is the WebAssembly program. Its `change(name, value)` applies an attribute's value and returns
// whether it could. The "failure table" is a panel that shows how the cluster copes with each outage of its zones.

import loadingTexts from "texts:loading";

import { linkedExample, linksToTable, queryOptions } from "./address.js";
import { saveChoice } from "../full-page/choices.js";
import { decodeFile } from "./encoding.js";
import { addEntry as addHistoryEntry } from "../full-page/history.js";
import { parseLink, repairLink } from "./link-parser.js";
import { requestedContent } from "../api/options.js";
import { exampleOrigin, formatScenarioFile, pack, parseScenarioFile, unpack } from "./scenario.js";
import { downloadScript, tooLarge } from "./script-file.js";
import { openClass, openEditor } from "../full-page/teaching.js";
import { openTraceUrl } from "./traces.js";
import { wordsOf } from "../words.js";

/** @typedef {"opened" | "failed" | "abandoned"} Outcome */
/** @typedef {import("./request.js").Request} Request */
/** @typedef {import("../web.js").Playground} Playground */

// The fragment of a link to a puzzle, an example or a recording.
const LINK_FRAGMENT = /#(?:puzzle=|example=|v\d+\.)[\w.&=-]*\w/g;

export class Opener {
  // The open example and its step, as in `split-vote&step=2`.
  example = "";
  /**
   * The open trace, encoded for a link. Empty if the trace is too long.
   * @type {string | undefined}
   */
  traceCode;
  // The URL that the open trace was fetched from. Empty if it came from a file or was embedded in a link.
  traceUrl = "";
  /**
   * Resolves when the latest content that was loading has settled.
   * @type {Promise<Outcome>}
   */
  outcome = Promise.resolve("opened");
  /**
   * Set while content is loading. Only a `reset` has a request, and only a removed element resumes.
   * @type {{ resolve(outcome: Outcome): void, request?: Request, isResuming?: boolean } | undefined}
   */
  #load;
  // The content that the attributes asked for last, as JSON.
  #requested = "";
  /**
   * The latest scenario: the `src` or the text that it came from, and how the playground knows it.
   * @type {{ source: string, target: import("../web.js").Target } | undefined}
   */
  #scenario;
  /**
   * The latest trace, if an attribute has asked for it.
   * @type {{ source: string, hasOpened: boolean } | undefined}
   */
  #trace;
  // Whether the link to the latest recording asks for the failure table.
  #opensTable = false;
  // Whether the attribute `highlight` waits for the author's content. It may not suit what a reader opens later.
  #isHighlightDue = false;
  /** @type {{ src: string, text: Promise<string> } | undefined} */
  #scriptDownload;
  // The number of the latest request to open something.
  #latestRequest = 0;
  #instance;

  /** @param {import("../lifecycle.js").Lifecycle} instance */
  constructor(instance) {
    this.#instance = instance;
  }

  get #words() {
    return wordsOf(this.#instance.locale.lang, loadingTexts);
  }

  /** Whether the element is in the document. Once removed, it must ignore URL changes and dropped files. */
  isInPage() {
    return this.#instance.element.isConnected;
  }

  get hasTrace() {
    return this.#instance.detachedState?.hasTrace ?? this.#instance.playground?.hasTrace() ?? false;
  }

  /** Whether the content that the author has asked for has yet to open. */
  get isLoading() {
    return Boolean(this.#load);
  }

  /**
   * Counts as loading until the playground reports an outcome.
   * @param {{ request?: Request, isResuming?: boolean }} [about]
   */
  expectContent(about) {
    if (!this.#load) this.outcome = new Promise((resolve) => (this.#load = { resolve, ...about }));
  }

  /** @param {Outcome} outcome */
  #endLoad(outcome) {
    if (this.#load?.request) this.#load.request.isOver = true;
    this.#load?.resolve(outcome);
    this.#load = undefined;
  }

  /** Opens content that a newly started playground cannot open by itself. */
  openInitialContent() {
    const { element, isPage } = this.#instance;
    const wanted = requestedContent(element);
    this.#requested = JSON.stringify(wanted);
    this.#isHighlightDue = element.hasAttribute("highlight") && !this.#instance.options().highlight;

    // On the full page, an example in the URL overrides the one in the attributes.
    const example = isPage && linkedExample();
    const isOpening = this.#openFirstOf(example ? { ...wanted, example } : wanted);
    if (isOpening) this.expectContent();
  }

  /**
   * Reopens what a removed element has shown.
   * @type {(playground: Playground, visit: string) => void}
   */
  resumeVisit(playground, visit) {
    this.#beginResuming();
    playground.restoreVisit(visit);
    if (!playground.isLoading()) this.onSettled("recording");
  }

  /** @param {string} address A result of `traceAddress`. */
  resumeTrace(address) {
    this.#beginResuming();
    this.#openTraceSource(address);
  }

  #beginResuming() {
    this.#isHighlightDue = this.#instance.element.hasAttribute("highlight");
    this.#opensTable = false;
    this.expectContent({ isResuming: true });
  }

  /**
   * Restarts from the state that the attributes have described.
   * @type {(playground: Playground, request: Request) => void}
   */
  reset(playground, request) {
    this.cancel();
    if (!this.#instance.element.hasAttribute("autoplay")) playground.pause();
    // The old errors don't apply to the new cluster.
    playground.report("", "");
    this.#isHighlightDue = true;
    this.#opensTable = false;

    this.expectContent({ request });
    const wanted = request.content;
    const isKnown = JSON.stringify(wanted) === this.#requested;
    this.#requested = JSON.stringify(wanted);
    const reopened = isKnown && this.#reopen(playground, wanted);
    if (reopened) this.onSettled(reopened);
    else if (!this.#openFirstOf(wanted)) this.#startCluster(playground, request, isKnown);
  }

  /**
   * Returns to the start of content that the playground still has. Returns the content's kind if it has.
   * @param {Playground} playground
   * @param {ReturnType<typeof requestedContent>} wanted
   */
  #reopen(playground, wanted) {
    const { trace } = wanted;
    if (trace) {
      const isOpen = this.#trace?.source === trace && this.#trace.hasOpened;
      return isOpen && playground.reopenTrace() ? "trace" : undefined;
    }
    const target = this.#knownTarget(wanted);
    return target && playground.reopenExample(target) ? "example" : undefined;
  }

  /**
   * How the playground knows the wanted example or scenario. Undefined for a scenario other than the latest.
   * @param {ReturnType<typeof requestedContent>} wanted
   */
  #knownTarget({ example, src, scenario }) {
    const isLatestScenario = this.#scenario?.source === (src || scenario);
    return example ?? (isLatestScenario ? this.#scenario?.target : undefined);
  }

  /** Whether the attributes ask for an example or a scenario that is not open, as after the reader has closed it. */
  get hasLeftExample() {
    const { element, playground } = this.#instance;
    const wanted = requestedContent(element);
    if (wanted.trace || !(wanted.example || wanted.src || wanted.scenario)) return false;
    const open = playground?.summary().example;
    return !open || open.id !== this.#knownTarget(wanted)?.id;
  }

  /**
   * Starts the cluster from a recording or a seed.
   * @param {Playground} playground
   * @param {Request} request
   * @param {boolean} isKnown Whether the recording has been requested before. Only a new one may open in the background.
   */
  #startCluster(playground, { content, state, seed, playsOpening }, isKnown) {
    const code = content.code ?? state;
    const isValid = code ? playground.openCode(code, !isKnown, /* isScripted */ true) : playground.change("seed", seed);
    if (playsOpening && playground.startOpening()) this.#autoplay();
    if (!playground.isLoading()) this.onSettled(isValid ? "recording" : undefined);
  }

  /** Gives up whatever is still loading, because the caller is about to replace the cluster. */
  cancel() {
    this.#instance.playground?.cancelLoading();
    this.#latestRequest++;
    this.#isHighlightDue = false;
    this.#endLoad("abandoned");
  }

  /** Called when the reader has replaced the cluster, and the playground has given up what was loading. */
  onAbandoned() {
    this.#latestRequest++;
    this.#isHighlightDue = false;
    this.#endLoad("abandoned");
    if (this.#instance.isReady) this.#instance.calls.drop();
    this.#instance.onContentSettled();
  }

  /**
   * Starts to open the content that takes precedence. Returns whether there is any.
   * @param {Partial<ReturnType<typeof requestedContent>>} wanted
   */
  #openFirstOf({ trace, example, src, scenario }) {
    if (trace) this.#openTraceSource(trace);
    else if (example) this.openExample(example);
    else if (src) this.#openScript(src);
    else if (scenario) this.openScenario(scenario);
    return Boolean(trace || example || src || scenario);
  }

  /** @param {string} source a URL, or a link that embeds the trace */
  #openTraceSource(source) {
    openTraceUrl(source, this);
    this.#trace = { source, hasOpened: false };
  }

  /** @param {string} src */
  #openScript(src) {
    const isLatest = this.#beginRequest();
    this.fetchScript(src).then(
      (text) => isLatest() && this.openScenario(text, src),
      ({ message }) => isLatest() && this.#instance.playground?.notOpened(message),
    );
  }

  /** Supersedes all earlier requests. Returns a function that tells whether the new one is still the latest. */
  #beginRequest() {
    const request = ++this.#latestRequest;
    return () => request === this.#latestRequest;
  }

  /**
   * Loads a scenario from the page's own origin. Printing and starting over share that download, unless it has failed.
   * @param {string} src
   */
  fetchScript(src) {
    if (this.#scriptDownload?.src !== src) {
      this.#scriptDownload = { src, text: downloadScript(src, this.#words) };
      this.#scriptDownload.text.catch(() => (this.#scriptDownload = undefined));
    }
    return this.#scriptDownload.text;
  }

  /**
   * Called when opening has finished. `kind` is missing if it failed.
   * @param {"example" | "trace" | "recording"} [kind]
   */
  onSettled(kind) {
    if (kind) this.#instance.shadow.setUnopened(false);
    if (kind === "trace") this.#startTrace();
    if (kind === "recording") this.#openLinkedTable();
    if (kind && this.#isHighlightDue) this.applyHighlight();

    // Only content that `reset` asked for starts at the position in the attributes.
    const request = this.#load?.request;
    this.#endLoad(kind ? "opened" : "failed");
    if (request) {
      if (kind) this.goToStart(request.start);
      const isStillRequested = this.#requested === JSON.stringify(requestedContent(this.#instance.element));
      this.#instance.savedWork.onReset(Boolean(kind) && isStillRequested);
    }
    this.#instance.onContentSettled();
  }

  /** Applies the attribute `highlight`, which can use the names of the open content. */
  applyHighlight() {
    const { element, playground } = this.#instance;
    this.#isHighlightDue = false;
    playground?.change("highlight", element.getAttribute("highlight") ?? "");
  }

  /** Applies the attributes `speed` and `autoplay` to a trace that has just opened. */
  #startTrace() {
    const { element, playground } = this.#instance;
    if (this.#trace) this.#trace.hasOpened = true;
    const speed = element.getAttribute("speed");
    if (speed) playground?.change("speed", speed);
    // Autoplay is for the trace in the attribute, and does not start over when the element is put back in the page.
    if (element.hasAttribute("autoplay") && element.getAttribute("trace") && !this.#load?.isResuming) {
      playground?.seek(0);
      playground?.play();
    }
  }

  /**
   * Goes to a step and a time, and opens the failure table if requested.
   * @param {import("./start.js").Start} start
   */
  goToStart({ step, at, hasSrc, hasState }) {
    const { element, playground, isPage } = this.#instance;
    // A URL's fragment decides whether the table opens. Without a fragment, a query that sets up zones opens it.
    const urlAsksForTable = isPage && (location.hash ? linksToTable() : queryOptions().has("zones"));
    if (urlAsksForTable || element.hasAttribute("failure-table")) playground?.change("failure-table", "true");

    // A figure with a `src` or a placeholder image starts paused at its first caption, instead of playing up to it.
    const isStill = (hasSrc || this.#instance.shadow.poster) && !element.hasAttribute("autoplay");
    if (step) playground?.change("step", step);
    else if (isStill && playground?.summary().playing) playground.change("step", "1");

    const hasMoved = at && playground?.change("at", at);
    if (!element.hasAttribute("autoplay")) {
      // Otherwise an example would keep playing to its next caption.
      if (hasMoved) playground?.pause();
    } else if (!isPage && (step || hasState)) {
      // A step and a shared moment open paused. The full page always has `autoplay`, so there they stay paused.
      this.#autoplay();
    }
  }

  #autoplay() {
    if (!matchMedia("(prefers-reduced-motion: reduce)").matches) this.#instance.playground?.play();
  }

  /**
   * The URL or the fragment that opens the current trace again. Empty without a trace, or for a file too long for a
   * link.
   */
  traceAddress() {
    if (!this.hasTrace) return "";
    return this.traceUrl || (this.traceCode ? `#trace=${this.traceCode}` : "");
  }

  /**
   * Opens a built-in example, or a scenario that is packed into its ID.
   * @param {import("../web.js").Target} target
   */
  openExample(target) {
    const isLatest = this.#beginRequest();
    // A request that the playground has queued cannot be canceled, so this waits for the script's remaining calls.
    const isBuiltIn = exampleOrigin(target.id) === "built-in";
    if (isBuiltIn) queueMicrotask(() => isLatest() && this.#instance.playground?.openExample(target));
    else unpack(target.id).then((text) => isLatest() && this.#instance.playground?.playScenario(text, target));
  }

  /**
   * Opens the link in a text. Returns whether there is one.
   * @param {string} text
   */
  tryOpenLink(text) {
    const { example, code } = parseLink(text);
    if (example) {
      this.openExample(example);
    } else if (code) {
      addHistoryEntry(this.#instance);
      // Otherwise a reload would replace the recording with whatever the URL pointed to before.
      if (this.#instance.isPage) saveChoice(["recording", code]);
      const opensTable = /[?&]failure-table/.test(repairLink(text));
      this.openRecording(code, opensTable);
    }

    const hasLink = Boolean(example ?? code);
    if (hasLink) this.#instance.enqueue("replacement", () => this.openLesson(text));
    return hasLink;
  }

  /**
   * Opens the lesson that a link belongs to, if any.
   * @param {string} link
   */
  openLesson(link) {
    this.#instance.playground?.openLesson(`#${repairLink(link)}`);
  }

  /** Opens the class list, in which a teacher checks the links that students have handed in. */
  openClass() {
    this.#instance.playground?.openClass();
  }

  get isClassListOpen() {
    return Boolean(this.#instance.mount?.querySelector("dialog.class[open]"));
  }

  /**
   * Opens a text as a class list if it has several links, or the same link on several lines. Returns whether it did.
   * @param {import("../web.js").ClassFile} file
   */
  tryOpenClassList(file) {
    const lines = repairLink(file.text).split(/[\r\n]/);
    const links = lines.flatMap((line) => [...new Set(line.match(LINK_FRAGMENT))]);
    if (links.length < 2) return false;

    this.openClassList(file);
    return true;
  }

  /** @param {import("../web.js").ClassFile} file */
  openClassList(file) {
    this.#instance.enqueue("action", () => openClass(this.#instance, file));
  }

  /**
   * Opens a recording once the playground is ready, along with the failure table if `opensTable` is set.
   * @param {string} code
   */
  openRecording(code, opensTable = false) {
    this.#opensTable = opensTable;
    this.#instance.enqueue("replacement", (playground) => {
      this.cancel();
      playground.openCode(code, /* mayTakeTime */ true, /* isScripted */ false);
      this.#openLinkedTable();
    });
  }

  /** A short recording opens immediately and a long one only after its replay, so both paths call this. */
  #openLinkedTable() {
    if (this.#opensTable) this.#instance.playground?.change("failure-table", "true");
  }

  /**
   * Opens a scenario. Its ID is its packed text, so that a link can carry it.
   * @param {string} file The script, perhaps with a first line that names the step to open at.
   * @param {string} source The script's `src`, if it has one.
   */
  openScenario(file, source = file) {
    const { text, step } = parseScenarioFile(file);
    const isLatest = this.#beginRequest();
    // A scenario that is too long for a link has no ID.
    pack(text)
      .catch(() => "")
      .then((id) => {
        if (!isLatest()) return;
        this.#scenario = { source, target: { id, step } };
        this.#instance.playground?.playScenario(text, { id, step });
      });
  }

  /**
   * Opens the script of a figure's image at the image's step, and on the full page also in the editor.
   * @param {string} name
   * @param {import("../images/image-file.js").Source | undefined} source
   */
  async openImage(name, source) {
    const instance = this.#instance;
    if (!source) {
      instance.playground?.notOpened(this.#words("script_not_read", name, this.#words("image_without_script")));
      return;
    }

    const { text } = parseScenarioFile(source.script);
    // A strip is an image of all steps, so it opens at the first.
    const step = source.step === "strip" ? "1" : String(source.step);
    this.openScenario(formatScenarioFile(text, step));
    if (instance.isPage) await openEditor(instance, { script: text });
  }

  /** @param {string} name the name of a scenario that is too large to read */
  refuseScenario(name) {
    this.#instance.playground?.notOpened(this.#words("script_not_read", name, tooLarge(this.#words).message));
  }

  /**
   * Decodes a file, and lets the program detect its type and open it.
   * @param {Omit<import("../web.js").ShortFile, "text" | "guessedEncoding">} file
   * @param {boolean} [isScript] Whether the file's name or title says so.
   */
  async openShortFile(file, isScript = false) {
    const isLatest = this.#beginRequest();
    // A class list may have too few names for a guess without a hint. A script has to read alike in every language.
    const expectsChinese = !isScript && this.#instance.locale.lang.startsWith("zh");
    const decoded = await decodeFile(file.bytes, expectsChinese);
    if (isLatest()) this.#instance.playground?.openFile({ ...file, ...decoded });
  }

  /** @param {import("../web.js").TraceSource} source */
  openTrace(source) {
    const isLatest = this.#beginRequest();
    this.#trace = undefined;
    addHistoryEntry(this.#instance);
    queueMicrotask(() => isLatest() && this.#instance.playground?.readTrace(source));
  }
}
