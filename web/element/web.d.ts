// The types of web.js, which wasm-bindgen makes of `web/src/element/mod.rs` when the page is built.

/** Starts the program. */
export default function init(from: { module_or_path: Response }): Promise<unknown>;

/** The language in which an element with these attributes begins: `en` or `zh`. */
export function languageOf(attributes: Attributes): string;

/** Takes over the texts of a language: what `texts.en.js` or `texts.zh.js` exports. */
export function installTexts(lang: string, table: string): void;

/** A headline, advice, and the label of a button that reloads the page; its texts must have been installed. */
export function stoppedWords(lang: string): string[];

export function onPanic(stopped: (reason: string) => void): void;

export class Playground {
  /** A mount point in which playgrounds run, one after the other. */
  constructor(root: Element);
  start(attributes: Attributes, renderer: import("./canvas-renderer.js").CanvasRenderer, notify: (...notice: Notice) => void): void;
  /** Frees everything but the mount point. */
  stop(): void;
  play(): void;
  pause(): void;
  step(): void;
  /** The group of each server; -1 for who is alone. */
  partition(groups: Int32Array): void;
  heal(): void;
  setRule(id: string, on: boolean): void;
  seek(us: number): void;
  crash(server: number): void;
  restart(server: number): void;
  write(key: string, value: string): boolean;
  /** Throws if the text cannot be read or carried out. */
  phrase(kind: PhraseKind, text: string): boolean;
  snapshot(): Snapshot;
  getState(): string;
  setState(code: string): boolean;
  /** Returns whether the value is valid. */
  change(name: string, value: string): boolean;
  /** Shows what has gone wrong, and sends the notice `error`. Without a kind, it takes that away. */
  report(kind: "" | "command" | "rule" | "no-leader" | "png", detail: string): void;
  /** What moves in the ring, as shapes of SVG. */
  stillMotion(): Element | undefined;
  /** Answers the notice `texts`. */
  textsArrived(arrived: boolean): void;
  /** Answers the notice `examples`. */
  examplesArrived(lang: string, file: object | undefined): void;
  openExample(id: string, step: number, at?: number, proof?: string): void;
  /** Plays the text of a scenario as an example with this name, at a step; nothing if it was damaged on its way. */
  playScenario(text: string | undefined, id: string, step: number, at?: number, proof?: string): void;
  openFile(file: ShortFile): void;
  readTrace(source: TraceSource): void;
  /** Answers the notice `share`, with what could not be copied, and how long the link is. */
  shared(notCopied: string | undefined, length: number): void;
  /** Has a worker of `canvas-worker.js` draw what moves in the ring. */
  renderInWorker(worker: Worker): void;
  openLesson(link: string): void;
  openClass(): void;
  storeVisit(): void;
  restoreVisit(): void;
  /** Offers to reload the page. */
  outdated(): void;
  connected(connected: boolean): void;
}

/** The attributes of the element by their names, and what the element knows of its page. */
export interface Attributes {
  [name: string]: unknown;
  /** The reader's languages, the preferred one first. */
  languages: string[];
  autoplay: boolean;
  readonly: boolean;
  fullPage: boolean;
}

/** A request in the language of scenarios. `until` makes time stop for a goal, and `forget` takes that back. */
export type PhraseKind = "do" | "holds" | "until" | "forget";

/** The file of a trace. The program calls its methods one after the other. */
export interface TraceSource {
  name: string;
  /** Whether it would come from another site, which is not allowed. */
  isElsewhere?: boolean;
  /** Gives the length, if that is known. */
  open(): Promise<number | undefined>;
  /** Gives the next bytes, or nothing at the end. */
  next(): Promise<Uint8Array | undefined>;
  /** Ends the reading, complete or not. */
  stop(): Promise<unknown>;
  /** It is a trace, and will be shown. */
  accept(): Promise<void>;
}

/** A file of which the program finds out what it is. */
export interface ShortFile {
  bytes: Uint8Array;
  /** Its text in an encoding. Throws if it is not valid there. */
  decode(label: string): string;
  scenario(text: string): unknown;
  /** It is no scenario. The text may have a link; it is empty for a trace. */
  other(text: string): unknown;
}

/** The name of an event, and its detail. */
export type Notice =
  // The first frame is drawn, or another language is spoken.
  | ["shown" | "lang", { lang: string; title: string }]
  | ["texts" | "examples", string]
  | ["share", [kind: string, example: string]]
  // What takes a while to open is open.
  | ["opened", "example" | "trace" | "recording"]
  // Something takes long, and can be cancelled.
  | ["busy", null]
  | ["chosen", Choice]
  | ["change", { kind: string; server: number | null; atUs: number; text: string }]
  | ["solved", { puzzle: string; moves: number; code: string }]
  | ["error", string];

/** An attribute that the reader has set on the page, and its value. */
export type Choice = [name: string, value: string];

/** `web/src/app/snapshot.rs` has all fields. */
export interface Snapshot {
  [field: string]: unknown;
  nowUs: number;
  lang: string;
  playing: boolean;
  slowdown: number;
  /** The end of a link that keeps the open task. */
  task: string | null;
  /** The server that would receive a write. */
  leader: number | null;
  servers: ServerSnapshot[];
}

export interface ServerSnapshot {
  id: number;
  name: string;
  role: string;
  log: { index: number; term: number; label: string; committed: boolean }[];
}
