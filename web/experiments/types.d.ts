// The data that the scripts of the experiments pass to each other.

import type { en } from "./texts.js";

export type Texts = typeof en;

/** By the names that `raft-result` gives them. Times are in milliseconds; a switch is 0 or 1. */
export type Settings = Record<string, number>;

/** A function of the program that starts a run, and its arguments. */
export type Job = [start: string, ...values: number[]];

/** As `crates/raft-experiments/src/run.rs` reports it. Each experiment has only its own fields. */
export interface Trial {
  seed: number;
  terms: number;
  code: string;
  us: number | null;
  loss: number;
  writes: number;
}

export interface Report {
  trials: Trial[];
  planned: number;
  trialUsMax: number;
  figures: Record<string, number | null>;
  isLast: boolean;
}

/** All reports for one choice of settings. */
export interface Run extends Omit<Report, "isLast"> {
  settings: Settings;
  colour: number;
  state: "running" | "stopped" | "complete";
}

/** A curve of figure 16: milliseconds and the share of the crashes. */
export interface Published {
  timeoutMin: number;
  timeoutMax: number;
  medianMs: number;
  line: Pair[];
}

export type Pair = [x: number, y: number];

/** A trial in the chart. */
export interface Point {
  at: Pair;
  trial: Trial;
}

export interface Axis {
  title: string;
  min: number;
  max: number;
  isLog?: boolean;
  /** One without a label is a fainter line. */
  ticks: [value: number, label: string][];
}

export interface Series {
  /** Stays the same while the series grows. */
  id: string;
  line: Pair[];
  dots?: Pair[];
  /** Where the marker stands after a run: labels keep clear of it. */
  marked?: Pair;
  /** Without one, it is grey. */
  colour?: number;
  isDashed?: boolean;
  label: string[];
  /** One more line of the label, if there is room. */
  note?: string;
}

export interface Plot {
  x: Axis;
  y: Axis;
  series: Series[];
}

/** An SVG element, which the page and the build both can make. */
export type Shape = [tag: string, attributes: Record<string, string | number>, ...children: (Shape | string)[]];

export interface Control {
  /** In `Settings` and in the texts. Its attribute has the same name, with hyphens. */
  name: keyof Texts["controls"];
  initial: number;
  /** The values of its slider, ascending. An attribute can name any whole number between them. None: it is a switch. */
  stops?(settings: Settings): number[];
  /** Another setting, whose changes this one follows. */
  follows?: string;
  isMs?: boolean;
}

export interface Experiment {
  name: "downtime" | "throughput";
  controls: Control[];
  job(settings: Settings): Job;
  plot(runs: Run[], view: { texts: Texts; isNarrow: boolean; settings: Settings; published: Published[] }): Plot;
  /** In the order of the arrow keys. */
  points(run: Run): Point[];
  /** The point that is chosen when a run ends. */
  typical(points: Point[]): Point;
  /** The result, for a run with at least one trial. `*` surrounds what is bold. */
  sentence(run: Run, texts: Texts, published: Published[]): string;
  describe(point: Point, run: Run, texts: Texts): string;
  /** How many times slower than real time a trial is best watched. */
  slowdown(point: Point, run: Run): number;
  /** The first row and the first column are headings. */
  table(runs: Run[], texts: Texts, published: Published[]): string[][];
  /** Its part of `raft-result`. */
  figures(run: Run): object;
}
