// The types of web.js, which wasm-bindgen generates from `web/src/element/`.

/** Starts the program. */
export default function init(from: { module_or_path: Uint8Array | Response }): Promise<unknown>;

/** The initial language of an element with these attributes: `en` or `zh`. */
export function languageOf(attributes: Attributes): string;

/** Installs a language's texts, as exported by `texts.en.js` or `texts.zh.js`. */
export function installTexts(lang: string, table: string): void;

/** The crash panel's headline, advice and reload label. The language's texts must already be installed. */
export function stoppedWords(lang: string): string[];

export function onPanic(stopped: (reason: string) => void): void;
export function stackPosition(): number;
/** `before` is called before each component renders, and must not call the program. */
export function onRender(before: () => void): void;

/** Returns the number of characters to replace before the cursor, and the possible completions. */
export function completions(textBeforeCursor: string): [replaces: number, options: string[]];

/** A puzzle's text without its solution and hint; undefined if the text is not a puzzle. */
export function withoutSolution(text: string): string | undefined;

/** A link's fragment without the solution of any custom puzzle. `names` are the servers' names, with commas. */
export function withoutScriptedSolutions(fragment: string, names: string): string;

/** Grades links by their fragments, without the `#`. */
export class Grader {
  constructor(lang: string, examples: Uint8Array);
  /** Whether every part of the link can be decoded. */
  isWhole(link: string): boolean;
  puzzles(): [id: string, title: string][];
  /** Sets the puzzle or the task that all links are for. Returns its title, or undefined if this link has neither. */
  setHomework(link: string): string | undefined;
  grade(link: string): Grade;
  free(): void;
}

/** See `Grade` in `crates/playground-session/src/lesson/grader.rs`. */
export interface Grade {
  verdict: "solved" | "unconfirmed" | "unsolved" | "different" | "invalid" | "ungraded";
  moves: number | null;
  puzzle: string;
  reason: string;
  run: string;
  isObvious: boolean;
  name: string;
  id: string;
  answer: string;
}

/** Draws a figure without a playground. Its methods throw errors in the figure's language. */
export class Figure {
  exceedsLimit(): boolean;
  note(): string | undefined;
  constructor(attributes: Attributes);
  /** Returns the scenario's first failure, if any. For its author, a flaw is a failure too. */
  play(scenario: string, isForAuthor: boolean): string | undefined;
  /** Like `play`, but the page stays responsive. The figure must not be used until the promise has settled. */
  playInSlices(scenario: string, isForAuthor: boolean, watcher: Watcher): Promise<string | undefined>;
  outline(): Outline;
  chooseExample(library: Uint8Array, id: string): void;
  /** Opens the scenario or the example at a step, if there is one. */
  open(step: string): void;
  seek(time: string): void;
  highlight(targets: string): void;
  poster(): [svg: string, alternative: string];
  strip(watcher: Watcher): Promise<[svg: string, alternative: string]>;
  /** The whole script, or only the way to the step with this index, for an animation. The caller frees it. */
  animation(stop?: number): Clip;
  narrowHeight(): number;
  sheet(): Element | undefined;
  free(): void;
}

/** Follows long work. If the signal aborts it, the work's result is undefined. */
export interface Watcher {
  signal: AbortSignal;
  /** Not called for work that is over before anyone would notice it. */
  onProgress(text: string): void;
}

export interface Outline {
  steps: number;
  /** The most steps that a strip can have. */
  stillsMax: number;
  /** How long a clip can last. */
  secondsMax: number;
  show: "ring" | "ring logs" | "logs" | "sequence";
  /** The rest of the `show:` line, such as `time`. */
  otherParts: string;
  /** The script's `image:` line. Its value is `step 2`, `strip` or `clip`. */
  asked: { line: number; value: string } | null;
}

/** A scenario with this line in its header, instead of any other with the same heading. */
export function withHeading(scenario: string, heading: "names" | "show" | "image", value: string): string;

/** The scenario without the header lines that change nothing in its pictures. */
export function withoutIdleLines(scenario: string): string;

export class Playground {
  /** A mount point that successive playgrounds can reuse. */
  constructor(root: Element);
  start(
    attributes: Attributes,
    renderer: import("./canvas/canvas-renderer.js").CanvasRenderer,
    notify: (...notice: Notice) => void,
  ): void;
  /** Loads the editor's draft into a figure, if this text was played last. Returns whether it was. */
  lendDraft(text: string, figure: Figure): boolean;
  /** Frees everything but the mount point. */
  stop(): void;
  play(): void;
  resume(): void;
  startOpening(): boolean;
  pause(): void;
  step(): void;
  /** The group of each server, or -1 for an isolated server. */
  partition(groups: Int32Array): void;
  heal(): void;
  setRule(id: string, on: boolean): void;
  seek(us: number): void;
  crash(server: number): void;
  restart(server: number): void;
  write(key: string, value: string): boolean;
  /** Throws if the text cannot be parsed or executed. */
  phrase(kind: PhraseKind, text: string): boolean;
  snapshot(): Snapshot;
  /** Like `snapshot`, but with empty logs. */
  summary(): Snapshot;
  /** Counts the script's changes to the cluster as the reader's work, which undo can always reach. */
  claimChanges(): void;
  getState(): string;
  setState(code: string): boolean;
  /** Returns whether the value is valid. */
  change(name: string, value: string): boolean;
  /** Shows an error and sends the `error` notice. An empty `kind` clears the error. */
  report(
    kind: "" | "command" | "rule" | "server" | "step" | "no-leader" | "not-loaded" | "png" | "not-stored",
    detail: string,
  ): void;
  /** Shows why the requested file could not be loaded. */
  notOpened(why: string): void;
  /** Asks for a `rendered` notice once the effects of all earlier calls are in the document. */
  confirmRender(): void;
  /** The current moment as the text of an SVG file. */
  svg(isSlide: boolean): string;
  /** The current moment as an SVG element for printing. */
  sheet(): Element | undefined;
  /** Answers the `texts` notice. */
  textsArrived(arrived: boolean): void;
  /** Answers the `examples` notice. */
  examplesArrived(lang: string, file: Uint8Array | undefined): void;
  /** Gives up the example, trace or recording that is still loading. */
  cancelLoading(): void;
  isLoading(): boolean;
  hasTrace(): boolean;
  /** Opens a recording and returns whether it is valid. If `mayTakeTime`, a long one opens in the background. */
  openCode(code: string, mayTakeTime: boolean, isScripted: boolean): boolean;
  openExample(target: Target): void;
  /** Opens an example or a scenario at once, if it has been loaded before. Returns whether it has. */
  reopenExample(target: Target): boolean;
  /** Returns the open trace to where it was opened. Returns whether there is one. */
  reopenTrace(): boolean;
  /** Plays a scenario as an example. `text` is undefined if the link was corrupt. */
  playScenario(text: string | undefined, target: Target): void;
  openFile(file: ShortFile): void;
  readTrace(source: TraceSource): void;
  /** Answers the `share` notice with any text that could not be copied, and the link's length. */
  shared(notCopied: string | undefined, length: number): void;
  /** Hands drawing of the ring's moving parts to a `canvas-worker.js` worker. */
  renderInWorker(worker: {
    postMessage(message: import("./canvas/canvas-renderer.js").Message, transfer: Transferable[]): void;
  }): void;
  /** Redraws the ring's canvas if it now covers a different number of screen pixels. */
  rescale(): void;
  /** Redraws the ring's canvas after the color behind it has changed. */
  recolor(): void;
  openLesson(link: string): void;
  openClass(): void;
  /** Leaves the layout in which a phone shows an example, if it is on screen. */
  leaveFigure(): void;
  showEditor(isShown: boolean): void;
  /**
   * Plays a draft and sends the `played` notice. If a line is given, the draft opens at that line as the example `id`.
   */
  playDraft(text: string, id: string, line?: number): void;
  goToLine(line: number): void;
  /** Stores what the page shows before it returns. Returns whether the storage has taken all of it. */
  storeVisit(): boolean;
  /** Restores this result of `visit`, or else what `storeVisit` stored. */
  restoreVisit(visit?: string): void;
  /** A copy of the history for making clips. The caller frees it. */
  clip(): Clip;
  /** Like `clip`, but quicker, because its default range is only the current moment. */
  clipOfMoment(): Clip;
  /** A scenario that reproduces the cluster up to a time, or else up to the cursor. */
  script(untilUs: number | undefined, watcher: Watcher): Promise<string | undefined>;
  /** Serializes what the page shows, for `returnTo` or `restoreVisit`. Empty for a trace. */
  visit(): string;
  /** Like `visit`, but with all of the reader's clusters and branches. */
  wholeVisit(): string;
  returnTo(visit: string): void;
  /** The open puzzle or homework and the reader's work on it, for `restoreVisit`. Undefined if neither is open. */
  work(): string | undefined;
  /** Offers to reload the page. */
  outdated(): void;
  connected(connected: boolean): void;
}

/** The element's attributes by name, plus facts about its page. */
export interface Attributes {
  [name: string]: unknown;
  /** The reader's languages, in order of preference. */
  languages: string[];
  autoplay: boolean;
  readonly: boolean;
  fullPage: boolean;
}

/** A request in the scenario language. `until` pauses playback when a goal is met, and `forget` cancels that. */
export type PhraseKind = "do" | "do-and-play" | "holds" | "until" | "skip-to" | "forget";

/** A trace file. The program never overlaps calls to its methods. */
export interface TraceSource {
  name: string;
  /** Whether the file is on another origin, which is not allowed. */
  isElsewhere?: boolean;
  /** Resolves to the length in bytes, if known. */
  open(): Promise<number | undefined>;
  /** Resolves to the next chunk, or undefined at the end. */
  next(): Promise<Uint8Array | undefined>;
  /** Stops reading, even if bytes remain. */
  stop(): Promise<unknown>;
  /**
   * Called once the file has been recognized as a trace and will be shown. `textForLink` is the trace with only what
   * was read, or undefined if it is too long for a link.
   */
  accept(textForLink: string | undefined): Promise<void>;
}

/** A file whose type the program has to detect. */
export interface ShortFile {
  bytes: Uint8Array;
  /** The decoded bytes. */
  text: string;
  /** The label of the encoding, if the file is not Unicode. */
  guessedEncoding?: string;
  /** Whether the class list is open, so that any text is meant for it. */
  isClassList: boolean;
  /** Whether the name ends in `.raft`. */
  hasScenarioName?: boolean;
  scenario(text: string): unknown;
  /** Called if the file is not a scenario. The text may contain a link; it is empty for a trace. */
  other(text: string, guessedEncoding?: string): unknown;
}

/** A class list that was dropped or pasted onto the page. */
export interface ClassFile {
  text: string;
  /** If the encoding is uncertain: the guess, and the bytes for trying another one. */
  guessed?: { bytes: Uint8Array; encoding: string };
  /** The file's name, if it cannot be read as text. */
  refusedName?: string;
}

/** The name of an event, and its detail. */
export type Notice =
  // The first frame has been drawn, or the language has changed.
  | ["shown" | "lang", { lang: string; title: string }]
  | ["texts" | "examples", string]
  | ["share", [kind: string, detail: string, keepsSolution: boolean]]
  // Content that loads asynchronously has opened. An example is already in the document.
  | ["opened", "example" | "trace" | "recording"]
  // A slow, cancellable operation has started.
  | ["busy" | "unopened" | "start-over" | "rendered", null]
  // The reader has chosen something else while content was loading.
  | ["abandoned", null]
  // Some attributes were invalid at startup.
  | ["ignored", string]
  // A doubtful line in a script, for its author.
  | ["warning", string]
  // The user wants to edit an example, or else this script, which reproduces the cluster.
  | ["edit", [example: string, script: string]]
  // The user has asked to save the history as this trace.
  | ["trace-file", Blob]
  // The user wants to draw a new figure.
  | ["new-figure", null]
  | ["played", DraftOutcome]
  // The draft's line that is being played, or 0.
  | ["line", number]
  // The user wants to check a class's links.
  | ["class", null]
  // The user has changed their own lesson, which stores it, or has saved it to a file.
  | ["lesson-saved", null]
  // The cluster is about to be replaced. The text is what `visit` returned.
  | ["leaving", string]
  | ["chosen", Choice]
  | ["change", { kind: string; server: number | null; atUs: number; text: string }]
  | ["solved", { puzzle: string; moves: number; code: string }]
  | ["error", string];

/** See `Outcome` in `web/src/app/editor.rs`. A line or column of 0 means "all of it". */
export interface DraftOutcome {
  isPlayable: boolean;
  kind: "example" | "figure" | "puzzle";
  hasSolution: boolean;
  remarks: { line: number; column: number; message: string }[];
  note: string;
}

/** The methods that the element calls on `web/teaching/editor.js`. */
export interface Editor {
  translate(lang: string): void;
  showOutcome(outcome: DraftOutcome): void;
  markLine(line: number): void;
  onExampleChanged(id: string): void;
}

/** An attribute that the reader has set on the page, and its value. */
export type Choice = [name: string, value: string];

/** Only some of the fields; see `web/src/app/snapshot.rs` for the rest. */
export interface Snapshot {
  [field: string]: unknown;
  nowUs: number;
  lang: string;
  playing: boolean;
  slowdown: number;
  paced: boolean;
  /** The link suffix that preserves the open task. */
  task: string | null;
  /** The server that would receive a write. */
  leader: number | null;
  servers: ServerSnapshot[];
  names: string[];
  example: { id: string; step: number } | null;
}

export interface ServerSnapshot {
  id: number;
  name: string;
  role: string;
  log: { index: number; term: number; label: string; committed: boolean }[];
}

/** An example or a puzzle, and where to open it. */
export interface Target {
  id: string;
  /** The step, starting at 1. */
  step: number;
  /** A time after that step, in microseconds. */
  at?: number;
  /** The code of an attempt at a puzzle. */
  proof?: string;
  /** The question to answer first, counted from 1. */
  question?: number;
}

/** The options of both `toGIF` and `toStrip`, which `web/npm/index.d.ts` describes. */
export interface ClipOptions {
  fromUs?: number;
  toUs?: number;
  show?: "ring" | "logs" | "ring logs" | "sequence";
  theme?: "light" | "dark";
  captions?: boolean;
  layers?: string;
  hide?: string;
  width?: number;
  format?: "svg" | "png";
}

export interface ClipDefaults {
  fromUs: number;
  toUs: number;
  theme: "light" | "dark";
  show: "ring" | "logs" | "ring logs" | "sequence";
  /** What the open example shows by itself. */
  showOfExample: ClipDefaults["show"];
  /** The visible layers that a clip can hide. */
  optional: string[];
}

/** See `web/src/element/clip.rs`. */
export interface Clip {
  defaults(): ClipDefaults;
  choices(): [us: number, caption: string][];
  /** Fails if the range is too long, or if the watcher cancels. */
  plan(options: ClipOptions, watcher: Watcher): Promise<[width: number, height: number, delaysMs: number[]]>;
  /** Renders a frame of the most recently planned clip as SVG. */
  frame(nth: number): string;
  /** The sentence that stands for a figure, and its time. */
  opening(stop: number): [sentence: string, atUs: number];
  /** The image of a figure at the stop with this index, drawn without playing its script. */
  sketch(stop: number, options: ClipOptions): string;
  /** Fails like `plan`. */
  strip(options: ClipOptions, watcher: Watcher): Promise<string>;
  describe(options: ClipOptions): [alternative: string, fragment: string];
  free(): void;
}
