/**
 * The custom element `<raft-playground>`: a Raft cluster that you can see, break and understand.
 *
 * Importing the package defines the element. On a server it does nothing.
 */
export interface RaftPlaygroundElement extends HTMLElement {
  /** Fulfilled when the playground has started. Reading it starts a `lazy` one. Before that, every method throws. */
  readonly ready: Promise<RaftPlaygroundElement>;

  /** The parts to show, separated by spaces: any of {@link Part}, or `all`. */
  get show(): string | null;
  set show(parts: Part | "all" | (string & {}) | null | undefined);
  /** The id of an example to open, such as `split-vote`. Setting the same one again shows it again. */
  get example(): string | null;
  set example(id: string | null | undefined);
  /** The id of a puzzle to open, such as `next-in-line`. It replaces `example`. Setting the same one again starts over. */
  get puzzle(): string | null;
  set puzzle(id: string | null | undefined);
  /** The text of a scenario to play. */
  get scenario(): string | null;
  set scenario(text: string | null | undefined);
  /** The code of a recording, `v1.…`, or a link with one. It replaces `seed`, `nodes` and `writesPerSecond`. */
  get state(): string | null;
  set state(code: string | null | undefined);
  /** The address of a trace on the same site. It replaces everything above. */
  get trace(): string | null;
  set trace(address: string | null | undefined);
  /** The time at which it begins, such as `520 ms` or `1.5 s`; a number is in microseconds. */
  get at(): string | null;
  set at(time: string | number | null | undefined);
  /** From 0 to 18446744073709551615. The same seed gives the same history. */
  get seed(): string | null;
  set seed(seed: string | number | bigint | null | undefined);
  /** How many times slower than real time: 0.1 to 1000. */
  get speed(): string | null;
  set speed(slowdown: string | number | null | undefined);
  /** The number of servers: 1 to 9. */
  get nodes(): string | null;
  set nodes(servers: string | number | null | undefined);
  /** Writes by clients of their own, per second of the cluster: 0 to 1000. */
  get writesPerSecond(): string | null;
  set writesPerSecond(writes: string | number | null | undefined);
  /** `auto` follows the page. */
  get theme(): string | null;
  set theme(theme: Theme | null | undefined);
  /** Whether the element loads only when it comes near the visible part of the page. */
  get loading(): string | null;
  set loading(loading: Loading | null | undefined);
  /** Whether time runs from the start. */
  autoplay: boolean;
  /** Whether readers can only watch. */
  readOnly: boolean;

  /** Lets time run, also if the element is out of sight now. */
  play(): void;
  pause(): void;
  /** Goes to the next event. */
  step(): void;
  /** Goes to a time in microseconds of the cluster, at most one minute beyond what has been played. */
  seek(us: number): void;
  /** Starts again, with the attributes of the element. */
  reset(): void;

  /** Crashes a server. Servers are numbered from 1. */
  crash(server: number): void;
  /** Restarts a crashed server. */
  restart(server: number): void;
  /** Splits the network: only servers of the same group reach each other, as in `[[1, 2], [3, 4, 5]]`. */
  partition(groups: number[][]): void;
  /** Repairs all links. */
  heal(): void;
  /**
   * Lets a client send a write to the leader, or try one server after another.
   *
   * @param key 1 to 64 characters
   * @param value up to 256 characters
   * @returns whether there is a leader
   */
  write(key: string, value: string): boolean;
  /** Switches a rule of Raft on or off, on all servers. Throws a `RangeError` if there is no such rule. */
  setRule(id: Rule, on: boolean): void;
  /** Does what a button with this `command` does, as in `--crash-leader` or `--heal --write=x=1`. It waits for `ready`. */
  command(words: string): Promise<void>;

  /** Whether a condition of a scenario is true at the moment that is shown, as in `two servers lead`. It waits for `ready`. */
  holds(condition: string): Promise<boolean>;
  /** What is shown, as a plain object. */
  snapshot(): Snapshot;
  /** The code of what is shown, `v1.…`. It replays exactly, everywhere. */
  getState(): string;
  /**
   * Shows a recording. Throws an `Error` if the code is invalid.
   *
   * @returns whether the history is exactly the one that its author saw
   */
  setState(code: string): boolean;
  /** A link to what is shown. */
  shareUrl(): string;
  /** A picture of what is shown, which needs no style sheet. */
  toSVG(): Promise<string>;
}

export type Part = "ring" | "logs" | "guide" | "rules" | "guarantees" | "time" | "controls";
/** The rules of Raft that can be switched off. */
export type Rule =
  | "one-vote-per-term" | "persist-vote" | "record-own-vote" | "match-vote-term" | "distinct-votes" | "majority"
  | "log-up-to-date" | "compare-term-first" | "commit-own-term-only" | "adopt-higher-term" | "refuse-lower-term"
  | "check-previous-entry" | "truncate-only-on-conflict" | "bound-commit-by-match" | "acknowledge-only-the-request"
  | "hint-is-not-match" | "persist-before-acknowledge" | "write-term-with-entries" | "confirm-leadership-for-reads"
  | "own-term-before-reads" | "lease-margin" | "own-term-before-membership" | "overlapping-majorities" | "only-voters-count"
  | "keep-matching-suffix" | "configuration-when-appended" | "deduplicate-retries" | "randomized-timeouts"
  | "equal-logs-may-win" | "keep-timer-on-denied-vote" | "no-op-per-term" | "answer-stale-leaders";
export type Theme = "auto" | "light" | "dark";
export type Loading = "lazy" | "eager";

/** The details of the events. They bubble, also out of shadow roots. */
export interface RaftPlaygroundEvents {
  /** The playground has started. */
  "raft-ready": CustomEvent<{ lang: string; title: string }>;
  /** Something has changed in what `snapshot()` tells, other than the running time and the messages in flight. */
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
    /** `null` if it concerns the cluster as a whole. */
    server: number | null;
    atUs: number;
    text: string;
  }>;
  /** The reader has solved the open puzzle. `#puzzle=…&` and the code are the link that proves it. */
  "raft-solved": CustomEvent<{ puzzle: string; moves: number; code: string }>;
  /** An attribute or a command is invalid, or the program could not be loaded or has stopped. */
  "raft-error": CustomEvent<{ message: string }>;
}

export interface Snapshot {
  nowUs: number;
  playing: boolean;
  /** Whether it plays, but time stands because the element is out of sight. */
  waiting: boolean;
  /** How many times slower than real time. */
  slowdown: number;
  lang: string;
  seed: string;
  traceHash: string;
  /** The server that the reader has selected. */
  selected: number | null;
  /** The server that would receive a write. */
  leader: number | null;
  servers: Server[];
  /** The directions of links that are cut. */
  cut: [from: number, to: number][];
  /** The rules that are switched off. */
  rulesOff: Rule[];
  /** The open example, until the reader changes its cluster. Steps count from 1. */
  example: { id: string; step: number; steps: number } | null;
  /** While homework is open: what a link needs at its end to keep the task. `shareUrl()` has it already. */
  task: string | null;
  /** The messages in flight. */
  messages: Message[];
  clients: Client[];
  /** Raft's guarantees. */
  properties: { name: string; holds: boolean }[];
  /** What happened, in sentences. */
  story: string[];
}

export interface Server {
  id: number;
  name: string;
  role: "follower" | "pre-candidate" | "candidate" | "leader" | "crashed";
  paused: boolean;
  term: number;
  leader: number | null;
  votedFor: number | null;
  /** The servers that have granted it their vote. */
  votes: number[];
  commitIndex: number;
  /** The last entry on its disk. */
  durableIndex: number;
  log: { index: number; term: number; label: string; committed: boolean; durable: boolean }[];
  /** The keys and values of its state machine. */
  state: Record<string, string>;
  /** What the leader knows of this server. */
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
  /** Whether it will be lost on its way. */
  lost: boolean;
  text: string;
}

export interface Client {
  id: number;
  /** The pending request: a write as in `x=8`, or the key that it reads. */
  waitsFor: string | null;
  /** The server that it has asked. */
  asked: number | null;
  tries: number;
  queued: number;
}

/** What JSX accepts, beside what every element has. Names with `-` also work when a server renders them. */
export interface RaftPlaygroundProps {
  show?: Part | "all" | (string & {}) | undefined;
  example?: string | undefined;
  puzzle?: string | undefined;
  scenario?: string | undefined;
  state?: string | undefined;
  trace?: string | undefined;
  at?: string | number | undefined;
  seed?: string | number | bigint | undefined;
  speed?: string | number | undefined;
  nodes?: string | number | undefined;
  "writes-per-second"?: string | number | undefined;
  theme?: Theme | undefined;
  loading?: Loading | undefined;
  autoplay?: boolean | undefined;
  readOnly?: boolean | undefined;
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

// Each ignored line is an error only where that library is not installed.

// @ts-ignore
declare module "react" {
  namespace JSX {
    interface IntrinsicElements {
      // @ts-ignore
      "raft-playground": RaftPlaygroundProps & import("react").HTMLAttributes<RaftPlaygroundElement> & import("react").ClassAttributes<RaftPlaygroundElement>;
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
