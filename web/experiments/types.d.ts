// The data that the scripts of the experiments pass to each other.

import type { Words } from "../element/words.js";

export type { Words };

/** Keyed by the names used in `raft-result`. Times are in milliseconds; a switch is 0 or 1. */
export type Settings = Record<string, number>;

/** The name of the program's function that starts a run, and its arguments. */
export type Job = [start: string, ...values: number[]];

/** A trial, as `crates/raft-experiments/src/run.rs` reports it. Each experiment has only its own fields. */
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
  color: number;
  state: "running" | "stopped" | "complete";
}

/** A curve from figure 16, as pairs of milliseconds and the share of crashes. */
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
  /** A tick without a label is drawn fainter. */
  ticks: [value: number, label: string][];
}

export interface Series {
  /** Stays the same while the series grows. */
  id: string;
  line: Pair[];
  dots?: Pair[];
  /** The marker's position after a run. Labels keep clear of it. */
  marked?: Pair;
  /** The series is grey if this is absent. */
  color?: number;
  isDashed?: boolean;
  label: string[];
  /** An extra line for the label, shown if there is room. */
  note?: string;
}

export interface Plot {
  x: Axis;
  y: Axis;
  series: Series[];
}

/** An SVG element as plain data, which both the page and the build can render. */
export type Shape = [tag: string, attributes: Record<string, string | number>, ...children: (Shape | string)[]];

export interface Control {
  /** The key in `Settings` . The attribute's name is the same in kebab case. */
  name: string;
  /** The name of its text in the topic `experiments`. */
  label: string;
  initial: number;
  /** The slider's values, ascending; an attribute can also set any whole number in between. Absent for a switch. */
  stops?(settings: Settings): number[];
  /** The name of another setting whose changes this one follows. */
  follows?: string;
  isMs?: boolean;
}

export interface Experiment {
  name: "downtime" | "throughput";
  controls: Control[];
  job(settings: Settings): Job;
  plot(runs: Run[], view: { words: Words; isNarrow: boolean; settings: Settings; published: Published[] }): Plot;
  /** A run's points, in the order in which the arrow keys visit them. */
  points(run: Run): Point[];
  /** The point that is chosen when a run ends. */
  typical(points: Point[]): Point;
  /** The summary of a run with at least one trial. `*stars*` mark bold text. */
  sentence(run: Run, words: Words, published: Published[]): string;
  describe(point: Point, run: Run, words: Words): string;
  /** The best slowdown factor for watching a trial. */
  slowdown(point: Point, run: Run): number;
  /** The first row and the first column are headings. */
  table(runs: Run[], words: Words, published: Published[]): string[][];
  /** This experiment's fields in `raft-result`. */
  figures(run: Run): object;
}
