// Reads the published curves of the Raft paper's figure 16, and keeps only as many points as a chart can show.
//
// There is one curve for each range of election timeouts. A point `[ms, share]` is the share of leader crashes after
// which the cluster had a new leader within that time.

import { readFileSync } from "node:fs";

const CSV = new URL("../../crates/raft-experiments/data/fig16_randomness.csv", import.meta.url);

// A point is kept if the curve has risen by this share since the last one, or the time has grown by this factor.
const SHARE_STEP = 0.015;
const TIME_FACTOR = 1.05;

/** @returns {import("./types.js").Published[]} */
export function readPublished() {
  const rows = readRows();
  const timeoutRanges = new Set(rows.map((row) => row.timeoutRange));
  return [...timeoutRanges].map((range) => {
    const [timeoutMin, timeoutMax] = range.split("-").map(Number);
    const points = rows.filter((row) => row.timeoutRange === range);
    const medianMs = points.find(({ share }) => share >= 0.5)?.ms ?? 0;
    return { timeoutMin, timeoutMax, medianMs, line: downsample(points) };
  });
}

/** The file's rows, without its comments and its header. A `timeoutRange` looks like "150-300". */
function readRows() {
  const lines = readFileSync(CSV, "utf8").trim().split(/\r?\n/);
  const rows = lines.filter((line) => !line.startsWith("#")).slice(1);
  return rows.map((row) => {
    const [, timeoutRange, ms, share] = row.split(",");
    return { timeoutRange, ms: Number(ms), share: Number(share) };
  });
}

/**
 * Drops the points that are too close to the last one kept. The end of the curve always stays.
 * @param {{ ms: number, share: number }[]} points
 */
function downsample(points) {
  const finalShare = points.at(-1)?.share;
  const kept = /** @type {import("./types.js").Pair[]} */ ([]);
  for (const { ms, share } of points) {
    const [lastMs, lastShare] = kept.at(-1) ?? [0, 0];
    const isFarEnough = share >= lastShare + SHARE_STEP || ms >= lastMs * TIME_FACTOR;
    if (isFarEnough || share === finalShare) kept.push([Number(ms.toPrecision(4)), share]);
  }
  return kept;
}
