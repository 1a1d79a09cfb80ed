/**
 * The `<raft-playground>` custom element: a Raft cluster that you can watch, break and understand.
 *
 * Importing the package defines the element. On a server, the import has no effect.
 */
export interface RaftPlaygroundElement extends HTMLElement {
  /**
   * Resolves once the playground has started. Reading this property starts a `lazy` element.
   *
   * `command`, `holds`, `toSVG`, `toGIF` and `toStrip` wait for it; the other methods throw if they are called too early.
   */
  readonly ready: Promise<RaftPlaygroundElement>;

  /** The parts to show, separated by spaces: any of {@link Part}, or `all`. */
  get show(): string | null;
  set show(parts: Part | "all" | (string & {}) | null | undefined);
  /** The marks to draw, separated by spaces: any of {@link Layer}, `all`, or `none`. */
  get layers(): string | null;
  set layers(layers: Layer | "all" | "none" | (string & {}) | null | undefined);
  /** The servers' names, separated by commas. */
  get names(): string | null;
  set names(names: string | null | undefined);
  /** The URL of a scenario on the same origin. */
  get src(): string | null;
  set src(url: string | null | undefined);
  /** What to highlight, such as `S1, index 2, S3 index 4`. A server can also go by its name. */
  get highlight(): string | null;
  set highlight(targets: string | null | undefined);
  /** The ID of an example to open, such as `split-vote`. Setting the same ID again restarts the example. */
  get example(): string | null;
  set example(id: string | null | undefined);
  /** The ID of a puzzle to open, such as `next-in-line`. Overrides `example`. Setting the same ID again restarts the puzzle. */
  get puzzle(): string | null;
  set puzzle(id: string | null | undefined);
  /** The text of a scenario to play. */
  get scenario(): string | null;
  set scenario(text: string | null | undefined);
  /** A recording code (`v1.…`) or a link that contains one. Overrides `scenario`, `seed`, `nodes` and `writesPerSecond`. */
  get state(): string | null;
  set state(code: string | null | undefined);
  /** The URL of a trace on the same origin, or a `#trace=` link. Overrides `puzzle`, `example`, `state` and `scenario`. */
  get trace(): string | null;
  set trace(address: string | null | undefined);
  /** The start time, such as `520 ms` or `1.5 s`. A plain number is in microseconds. */
  get at(): string | null;
  set at(time: string | number | null | undefined);
  /** From 0 to 18446744073709551615. The same seed always produces the same history. */
  get seed(): string | null;
  set seed(seed: string | number | bigint | null | undefined);
  /** A constant speed, from 0.1 to 1000 times slower than real time. Without it, the speed is automatic. */
  get speed(): string | null;
  set speed(slowdown: string | number | null | undefined);
  /** The number of servers, from 1 to 9. */
  get nodes(): string | null;
  set nodes(servers: string | number | null | undefined);
  /** The zones and their round trips, such as `2+2+1 @ 2, 30, 30 ms`. Overrides `nodes`. */
  get zones(): string | null;
  set zones(zones: string | null | undefined);
  /** The shortest election timeout in milliseconds, from 100 to 10000. The longest is twice that. */
  get electionTimeout(): string | null;
  set electionTimeout(ms: string | number | null | undefined);
  /** How many writes automatic clients send per simulated second, from 0 to 1000. */
  get writesPerSecond(): string | null;
  set writesPerSecond(writes: string | number | null | undefined);
  /** The color theme. `auto` matches the background of the page. */
  get theme(): string | null;
  set theme(theme: Theme | null | undefined);
  /** `lazy` waits until the element is near the viewport; `eager` loads it immediately. */
  get loading(): string | null;
  set loading(loading: Loading | null | undefined);
  /** Whether playback starts immediately. */
  autoplay: boolean;
  /** Whether readers are prevented from changing the cluster. */
  readOnly: boolean;
  /** Whether the element opens with the table of the failures that its zones survive. */
  failureTable: boolean;

  /** Starts playback, even if the element is currently off screen. */
  play(): void;
  pause(): void;
  /** Advances to the next event. */
  step(): void;
  /** Jumps to a simulated time in microseconds, up to one minute past the end of the history so far. */
  seek(us: number): void;
  /** Starts over from the element's current attributes. */
  reset(): void;

  /** Crashes a server. Servers are numbered from 1. */
  crash(server: number): void;
  /** Restarts a crashed server. */
  restart(server: number): void;
  /** Partitions the network so that only servers in the same group can communicate, as in `[[1, 2], [3, 4, 5]]`. */
  partition(groups: number[][]): void;
  /** Restores all links. */
  heal(): void;
  /**
   * Makes a client send a write to the leader. If there is no leader, the client tries each server in turn.
   *
   * @param key 1 to 64 characters
   * @param value up to 256 characters
   * @returns whether there is a leader
   */
  write(key: string, value: string): boolean;
  /** Turns one of Raft's rules on or off for all servers. Throws a `RangeError` if there is no such rule. */
  setRule(id: Rule, on: boolean): void;
  /** Runs one or more commands, such as `--step=3` or `--heal --write=x=1`. Waits for `ready` first. */
  command(words: string): Promise<void>;

  /** Checks whether a scenario condition, such as `two servers lead`, is true at the current moment. Waits for `ready` first. */
  holds(condition: string): Promise<boolean>;
  /** Returns the current state as a plain object. */
  snapshot(): Snapshot;
  /** Returns a recording code (`v1.…`) for the current moment. The code replays identically on every platform. */
  getState(): string;
  /**
   * Loads a recording. Throws an `Error` if the code is invalid.
   *
   * @returns whether the replayed history exactly matches the original
   */
  setState(code: string): boolean;
  /** Returns a link to the current moment, or to the open trace. Empty if that trace fits in no link. */
  shareUrl(): string;
  /** Renders the current moment as a self-contained SVG image. Waits for `ready` first. */
  toSVG(): Promise<string>;
  /**
   * Makes an animated GIF. Without options, it shows the open example, or else the last action and its consequences.
   * Rejects with a `RangeError` if the clip would last more than 120 seconds.
   */
  toGIF(options?: GIFOptions): Promise<Blob>;
  /** Makes one image of numbered stills with their captions. Rejects with a `RangeError` if there are more than 24. */
  toStrip(options?: StripOptions): Promise<Blob>;
}

export interface ClipOptions {
  /** The start, in microseconds of cluster time. */
  fromUs?: number | undefined;
  /** The end, in microseconds of cluster time. */
  toUs?: number | undefined;
  /** The ring, the log table, or both. Only a strip can be a sequence diagram. */
  show?: "ring" | "logs" | "ring logs" | "sequence" | undefined;
  /** The default is the playground's current theme. */
  theme?: "light" | "dark" | undefined;
  /** The default is `true`. */
  captions?: boolean | undefined;
  /** Replaces the element's layers. */
  layers?: Layer | "all" | "none" | (string & {}) | undefined;
  /** Layers to leave out, separated by spaces. The default is `progress`. */
  hide?:
    "heartbeats" | "replies" | "timers" | "logs" | "clients" | "links" | "key" | "progress" | (string & {}) | undefined;
}

export interface GIFOptions extends ClipOptions {
  /** In pixels, from 320 to 1600. The default is 640. */
  width?: number | undefined;
}

export interface StripOptions extends ClipOptions {
  /** In pixels, from 320 to 1600. The default is 680. */
  width?: number | undefined;
  /** The default is `svg`. */
  format?: "svg" | "png" | undefined;
}

export type Part = "ring" | "logs" | "sequence" | "headline" | "guide" | "rules" | "guarantees" | "time" | "controls";

/** A kind of mark in the ring, the logs or the controls. */
export type Layer =
  | "logs"
  | "copies"
  | "quorum"
  | "members"
  | "effects"
  | "key"
  | "values"
  | "leader"
  | "roles"
  | "timers"
  | "countdowns"
  | "terms"
  | "votes"
  | "clients"
  | "links"
  | "messages"
  | "heartbeats"
  | "entries"
  | "replies"
  | "elections"
  | "requests"
  | "commits"
  | "progress"
  | "details"
  | "actions"
  | "timeline"
  | "fields"
  | "waits"
  | "states"
  | "disks"
  | "quiet-no-ops";
/** The Raft rules that can be turned off. */
export type Rule =
  | "one-vote-per-term"
  | "persist-vote"
  | "record-own-vote"
  | "match-vote-term"
  | "distinct-votes"
  | "majority"
  | "log-up-to-date"
  | "compare-term-first"
  | "commit-own-term-only"
  | "adopt-higher-term"
  | "refuse-lower-term"
  | "check-previous-entry"
  | "truncate-only-on-conflict"
  | "bound-commit-by-match"
  | "acknowledge-only-the-request"
  | "hint-is-not-match"
  | "persist-before-acknowledge"
  | "write-term-with-entries"
  | "confirm-leadership-for-reads"
  | "own-term-before-reads"
  | "lease-margin"
  | "own-term-before-membership"
  | "overlapping-majorities"
  | "only-voters-count"
  | "keep-matching-suffix"
  | "configuration-when-appended"
  | "deduplicate-retries"
  | "randomized-timeouts"
  | "equal-logs-may-win"
  | "keep-timer-on-denied-vote"
  | "no-op-per-term"
  | "answer-stale-leaders";
export type Theme = "auto" | "light" | "dark";
export type Loading = "lazy" | "eager";

/** The element's events. All of them bubble and cross shadow DOM boundaries. */
export interface RaftPlaygroundEvents {
  /** The playground has started. */
  "raft-ready": CustomEvent<{ lang: string; title: string }>;
  /** Something in `snapshot()` has changed, other than the clock and the messages in flight. */
  "raft-change": CustomEvent<{
    kind:
      | "elected"
      | "campaigned"
      | "stepped-down"
      | "crashed"
      | "restarted"
      | "committed"
      | "violated"
      | "partitioned"
      | "healed"
      | "moved"
      | "played"
      | "paused"
      | "reached"
      | "interrupted"
      | "changed";
    /** `null` if the change affects the cluster as a whole. */
    server: number | null;
    atUs: number;
    text: string;
  }>;
  /** The reader has solved the current puzzle. To link to the solution, append `code` to `#puzzle=…&`. */
  "raft-solved": CustomEvent<{ puzzle: string; moves: number; code: string }>;
  /** An attribute or command is invalid, or the playground has failed to load or has crashed. */
  "raft-error": CustomEvent<{ message: string }>;
}

export interface Snapshot {
  /** The simulated time in microseconds. */
  nowUs: number;
  playing: boolean;
  /** Whether playback is on but suspended because the element is off screen. */
  waiting: boolean;
  /** How many times slower than real time the simulation runs. */
  slowdown: number;
  /** Whether the speed adapts to what is happening. `slowdown` then scales the whole film, and 25 is normal. */
  paced: boolean;
  lang: string;
  seed: string;
  traceHash: string;
  /** The server that the reader has selected. */
  selected: number | null;
  /** The leader with the highest term. */
  leader: number | null;
  servers: Server[];
  /** The names that the author has given, including those of servers that have not been added. */
  names: string[];
  /** One pair for each link direction that is cut. */
  cut: [from: number, to: number][];
  /** The rules that are turned off. */
  rulesOff: Rule[];
  /** The open example, or `null` if there is none or the reader has changed its cluster. `step` is 0 before the first caption. */
  example: { id: string; step: number; steps: number } | null;
  /** While homework is open, the suffix that adds the assignment to a link. `shareUrl()` already includes it. */
  task: string | null;
  /** The messages in flight. */
  messages: Message[];
  clients: Client[];
  /** Raft's guarantees. */
  properties: { name: string; holds: boolean }[];
  /** Descriptions of the most recent events, newest first. */
  story: string[];
  /**
   * The line on screen. On the way to an example's caption, an `--until` goal or a conclusion of Start here, it is also
   * set while playback is paused. `past` is true once the cluster has moved on from it.
   */
  subtitle: { text: string; past: boolean } | null;
}

export interface Server {
  id: number;
  name: string;
  role: "follower" | "pre-candidate" | "candidate" | "leader" | "crashed";
  paused: boolean;
  term: number;
  leader: number | null;
  votedFor: number | null;
  /** The servers that have voted for this server. */
  votes: number[];
  commitIndex: number;
  /** The index of the last entry on this server's disk. */
  durableIndex: number;
  log: { index: number; term: number; label: string; committed: boolean; durable: boolean }[];
  /** The keys and values in this server's state machine. */
  state: Record<string, string>;
  /** The leader's replication progress for this server. */
  nextIndex: number | null;
  matchIndex: number | null;
}

export interface Message {
  id: number;
  from: number;
  to: number;
  term: number;
  kind:
    | "vote-request"
    | "vote-granted"
    | "vote-denied"
    | "heartbeat"
    | "entries"
    | "accepted"
    | "rejected"
    | "pre-vote-request"
    | "pre-vote-granted"
    | "pre-vote-denied"
    | "snapshot"
    | "snapshot-received"
    | "timeout-now"
    | "request"
    | "answer"
    | "turned-away";
  sentUs: number;
  arrivesUs: number;
  /** Whether the message will be dropped in transit. */
  lost: boolean;
  text: string;
}

export interface Client {
  id: number;
  /** The pending request: either a write, such as `x=8`, or the key being read. */
  waitsFor: string | null;
  /** The server that the request was sent to. */
  asked: number | null;
  tries: number;
  queued: number;
}

/** The element's JSX props, in addition to the standard HTML ones. Hyphenated names also work with server-side rendering. */
export interface RaftPlaygroundProps {
  show?: Part | "all" | (string & {}) | undefined;
  layers?: Layer | "all" | "none" | (string & {}) | undefined;
  highlight?: string | undefined;
  names?: string | undefined;
  src?: string | undefined;
  step?: number | string | undefined;
  example?: string | undefined;
  puzzle?: string | undefined;
  scenario?: string | undefined;
  state?: string | undefined;
  trace?: string | undefined;
  at?: string | number | undefined;
  seed?: string | number | bigint | undefined;
  speed?: string | number | undefined;
  nodes?: string | number | undefined;
  zones?: string | undefined;
  "election-timeout"?: string | number | undefined;
  "writes-per-second"?: string | number | undefined;
  theme?: Theme | undefined;
  loading?: Loading | undefined;
  autoplay?: boolean | undefined;
  readOnly?: boolean | undefined;
  failureTable?: boolean | undefined;
  "onraft-ready"?: ((event: RaftPlaygroundEvents["raft-ready"]) => void) | undefined;
  "onraft-change"?: ((event: RaftPlaygroundEvents["raft-change"]) => void) | undefined;
  "onraft-solved"?: ((event: RaftPlaygroundEvents["raft-solved"]) => void) | undefined;
  "onraft-error"?: ((event: RaftPlaygroundEvents["raft-error"]) => void) | undefined;
}

declare global {
  interface HTMLElementTagNameMap {
    "raft-playground": RaftPlaygroundElement;
  }
  interface GlobalEventHandlersEventMap extends RaftPlaygroundEvents {}
}

// Each `ts-ignore` below suppresses an error that occurs only when that library is not installed.

// @ts-ignore
declare module "react" {
  namespace JSX {
    interface IntrinsicElements {
      "raft-playground": RaftPlaygroundProps &
        // @ts-ignore
        import("react").HTMLAttributes<RaftPlaygroundElement> &
        // @ts-ignore
        import("react").ClassAttributes<RaftPlaygroundElement>;
    }
  }
}

// @ts-ignore
declare module "preact" {
  namespace JSX {
    interface IntrinsicElements {
      // @ts-ignore
      "raft-playground": RaftPlaygroundProps & import("preact").HTMLAttributes<RaftPlaygroundElement>;
    }
  }
}
