// Positions each curve's label close to the curve, and clear of all curves and other labels.
//
// The labels are placed greedily, one after another. For each label, we try a fixed list of candidate positions around
// its curve and take the one with the lowest cost. A candidate costs its distance from the curve, plus a penalty for
// everything that it covers or crowds. A label that is not next to its curve gets a "pointer", a thin line to it.
//
// To find collisions quickly, the chart is divided into a grid, in which each cell knows the curves that cross it.

/** @import { Pair, Series } from "./types.js" */
/** @typedef {{ left: number, right: number, top: number, bottom: number }} Box */
/** @typedef {Box & { lines: string[], x: number, anchor: string, pointer?: [Pair, Pair] }} LabelBox */
/** @typedef {{ labelBox: LabelBox, start: Pair, cost: number }} Candidate `start` is its point on the curve. */
/** @typedef {Map<number, number>} Grid A bit set for each `cellKey`, in which bit n stands for the nth curve. */
/**
 * @typedef {object} Obstacles
 * @property {Box} area The label should stay inside it.
 * @property {Grid} cells
 * @property {Box[]} placed The labels that have their positions already.
 * @property {number} others A bit set of the curves that the label does not describe.
 */

export const FONT_PX = 13;
export const LINE_PX = 15;

// Candidate label positions: fractions along the curve, directions, and distances in pixels.
const CURVE_FRACTIONS = Array.from({ length: 19 }, (_, nth) => (nth + 1) / 20);
const DIRECTIONS = [
  [1, 0],
  [-1, 0],
  [1, 1],
  [-1, -1],
  [1, -1],
  [-1, 1],
];
const GAPS_PX = [7, 20, 40, 70, 110];
const PREFERRED_FRACTION = 0.45;
const VERTICAL_GAP_PX_MAX = 16;
// How much free space a label wants around it, and around the point that it refers to.
const CLEARANCE_PX = { label: 4, curve: 1, otherCurve: 14, start: 6 };
// From a label's anchor to the end of its pointer.
const POINTER_OFFSET_PX = { x: 3, y: 4 };
const MARKER_RADIUS_PX = 8;
const FIRST_CJK_CHARACTER = "\u2e80";
const LETTER_EMS = { chinese: 1, wide: 0.68, other: 0.52 };

// The cell size of the grid used to detect collisions with curves.
const CELL_PX = 4;
const CELL_ROWS_MAX = 4_096;
const ALL_CURVES = ~0;

// Penalties for a position, in units of one pixel's distance from the curve.
const COSTS = {
  coversCurve: 300, // Per cell of a curve under the label, and per point of the pointer inside another label.
  coversLabel: 10, // Per square pixel.
  outside: 10, // Per square pixel outside the plot's area.
  pointerCrosses: 30, // Per point of the pointer on another curve.
  curveAtStart: 12, // Per cell of another curve near the point that the label refers to.
  curveNearby: 3, // Per cell of another curve near the label.
  offCentre: 40, // Times the distance from `PREFERRED_FRACTION`.
  noNote: 70, // Once, for leaving out the label's optional last line.
};

// A label only moves if another position is better by this much; otherwise it would jump around while a curve grows.
const MOVE_COST = 20;

/**
 * @param {Series[]} curves The curves, in pixels.
 * @param {Box} area
 * @param {Map<string, number>} lastChoices The index of the candidate that each curve's label had last time, by the
 *   curve's ID. It is updated in place.
 * @returns {(LabelBox | undefined)[]}
 */
export function layOutLabels(curves, area, lastChoices) {
  const samples = curves.map((curve) => pointsAlong(curve.line));
  /** @type {Grid} */
  const cells = new Map();
  for (const [nth, { dots = [], marked }] of curves.entries()) {
    const marker = marked ? markerOutline(marked) : [];
    markOccupied(cells, [...samples[nth], ...dots, ...marker], nth);
  }

  /** @type {(LabelBox | undefined)[]} */
  const labelBoxes = [];
  // The solid curves, which are the reader's own runs, get their labels before the dashed ones.
  const labeled = [...curves.entries()].filter(([, curve]) => curve.label.length > 0);
  labeled.sort(([, one], [, other]) => Number(one.isDashed ?? false) - Number(other.isDashed ?? false));
  for (const [nth, { id, label, note }] of labeled) {
    const placed = labelBoxes.filter((box) => box !== undefined);
    const obstacles = { area, cells, placed, others: otherCurves(curves, nth) };
    const withNote = note ? listCandidates(samples[nth], [...label, note], 0) : [];
    const withoutNote = listCandidates(samples[nth], label, note ? COSTS.noNote : 0);

    const best = pickCheapest([...withNote, ...withoutNote], obstacles, lastChoices.get(id));
    lastChoices.set(id, best.choice);
    labelBoxes[nth] = best.labelBox;
    if (best.labelBox?.pointer) markOccupied(cells, pointsAlong(best.labelBox.pointer), nth);
  }
  return labelBoxes;
}

/**
 * @param {Candidate[]} candidates
 * @param {Obstacles} obstacles
 * @param {number | undefined} lastChoice The index of the candidate that spares the label a move.
 */
function pickCheapest(candidates, obstacles, lastChoice) {
  /** @type {{ labelBox?: LabelBox, choice: number, cost: number }} */
  let best = { choice: 0, cost: Infinity };
  for (const [choice, candidate] of candidates.entries()) {
    if (choice === lastChoice) candidate.cost -= MOVE_COST;
    const cost = costOf(candidate, obstacles, best.cost);
    if (cost < best.cost) best = { labelBox: candidate.labelBox, choice, cost };
  }
  return best;
}

/** @type {(center: Pair) => Pair[]} */
const markerOutline = ([x, y]) => DIRECTIONS.map(([dx, dy]) => [x + MARKER_RADIUS_PX * dx, y + MARKER_RADIUS_PX * dy]);

/**
 * A bit set of the curves that a curve's label does not describe. Curves of the same color share a label.
 * @param {Series[]} curves
 * @param {number} own
 */
function otherCurves(curves, own) {
  let bits = 0;
  for (const [nth, { color }] of curves.entries()) {
    const hasSameColor = color !== undefined && color === curves[own].color;
    if (nth !== own && !hasSameColor) bits |= 1 << nth;
  }
  return bits;
}

/**
 * A candidate's own cost plus its penalties.
 * @param {Candidate} candidate
 * @param {Obstacles} obstacles
 * @param {number} limit Once the cost reaches this, the slower checks are skipped.
 */
function costOf({ labelBox, start, cost }, { area, cells, placed, others }, limit) {
  const padded = padBox(labelBox, CLEARANCE_PX.label);
  const labelArea = overlapArea(labelBox, labelBox);
  cost += COSTS.outside * (labelArea - overlapArea(labelBox, area));
  cost += COSTS.coversLabel * placed.reduce((sum, other) => sum + overlapArea(padded, other), 0);
  if (cost >= limit) return cost;
  cost += COSTS.coversCurve * countOccupied(cells, padBox(labelBox, CLEARANCE_PX.curve), ALL_CURVES);
  if (cost >= limit) return cost;

  // A label beside two curves could belong to either.
  const startBox = { left: start[0], right: start[0], top: start[1], bottom: start[1] };
  cost += COSTS.curveAtStart * countOccupied(cells, padBox(startBox, CLEARANCE_PX.start), others);
  cost += COSTS.curveNearby * countOccupied(cells, padBox(labelBox, CLEARANCE_PX.otherCurve), others);

  const pointer = labelBox.pointer ? pointsAlong(labelBox.pointer) : [];
  const onCurves = pointer.filter(([x, y]) => (cells.get(cellKey(x, y)) ?? 0) & others);
  const onLabels = pointer.filter((point) => placed.some((box) => contains(box, point)));
  return cost + COSTS.pointerCrosses * onCurves.length + COSTS.coversCurve * onLabels.length;
}

/**
 * All positions for a label. Their order is always the same, so an index identifies a position across redraws.
 * @param {Pair[]} points
 * @param {string[]} label
 * @param {number} cost The label's base cost, regardless of position.
 */
function listCandidates(points, label, cost) {
  const width = Math.max(...label.map(textWidth));
  const height = label.length * LINE_PX;

  /** @type {Candidate[]} */
  const candidates = [];
  for (const along of CURVE_FRACTIONS) {
    const start = points[Math.floor(along * points.length)];
    for (const [dx, dy] of DIRECTIONS) {
      for (const gap of GAPS_PX) {
        const labelBox = boxBeside(start, { dx, dy, gap }, { lines: label, width, height });
        candidates.push({ labelBox, start, cost: cost + gap + COSTS.offCentre * Math.abs(along - PREFERRED_FRACTION) });
      }
    }
  }
  return candidates;
}

/**
 * @param {Pair} start A point on the curve.
 * @param {{ dx: number, dy: number, gap: number }} offset The label's direction and distance from that point.
 * @param {{ lines: string[], width: number, height: number }} text
 */
function boxBeside(start, { dx, dy, gap }, { lines, width, height }) {
  const x = start[0] + dx * gap;
  const y = start[1] + dy * Math.min(gap, VERTICAL_GAP_PX_MAX);
  const left = dx > 0 ? x : x - width;
  // The box is above `y`, centered on it or below it, for a `dy` of -1, 0 or 1.
  const top = y + ((dy - 1) * height) / 2;
  const anchor = dx > 0 ? "start" : "end";

  /** @type {LabelBox} */
  const labelBox = { lines, x, anchor, left, right: left + width, top, bottom: top + height };
  if (gap > GAPS_PX[0]) labelBox.pointer = [start, [x - POINTER_OFFSET_PX.x * dx, y + POINTER_OFFSET_PX.y * dy]];
  return labelBox;
}

/** A generous estimate, because the build has no fonts to measure with. */
function textWidth(/** @type {string} */ text) {
  const emsOf = (/** @type {string} */ letter) => {
    if (letter >= FIRST_CJK_CHARACTER) return LETTER_EMS.chinese;
    return /[\d–m]/.test(letter) ? LETTER_EMS.wide : LETTER_EMS.other;
  };
  return [...text].reduce((sum, letter) => sum + emsOf(letter) * FONT_PX, 0);
}

/**
 * Points along a line, close enough to touch every cell that it crosses.
 * @param {Pair[]} line
 */
function pointsAlong(line) {
  const points = [line[0]];
  for (const [x, y] of line) {
    const [fromX, fromY] = points[points.length - 1];
    const steps = Math.floor(Math.hypot(x - fromX, y - fromY) / (CELL_PX / 2));
    for (let step = 1; step <= steps; step += 1) {
      points.push([fromX + ((x - fromX) * step) / steps, fromY + ((y - fromY) * step) / steps]);
    }
  }
  return points;
}

/** @type {(x: number, y: number) => number} */
const cellKey = (x, y) => Math.floor(x / CELL_PX) * CELL_ROWS_MAX + Math.floor(y / CELL_PX);

/**
 * Records that the nth curve passes through these points.
 * @param {Grid} cells
 * @param {Pair[]} points
 * @param {number} nth
 */
function markOccupied(cells, points, nth) {
  for (const [x, y] of points) {
    const key = cellKey(x, y);
    cells.set(key, (cells.get(key) ?? 0) | (1 << nth));
  }
}

/**
 * Counts the cells in a box that contain any of these curves.
 * @param {Grid} cells
 * @param {Box} box
 * @param {number} curves
 */
function countOccupied(cells, { left, right, top, bottom }, curves) {
  let found = 0;
  for (let x = left; x < right + CELL_PX; x += CELL_PX) {
    for (let y = top; y < bottom + CELL_PX; y += CELL_PX) {
      const inCell = cells.get(cellKey(Math.min(x, right), Math.min(y, bottom))) ?? 0;
      if (inCell & curves) found += 1;
    }
  }
  return found;
}

/** @type {(box: Box, point: Pair) => boolean} */
const contains = ({ left, right, top, bottom }, [x, y]) => x > left && x < right && y > top && y < bottom;

/** @type {(box: Box, by: number) => Box} */
const padBox = ({ left, right, top, bottom }, by) => ({
  left: left - by,
  right: right + by,
  top: top - by,
  bottom: bottom + by,
});

/** @type {(one: Box, other: Box) => number} */
const overlapArea = (one, other) =>
  Math.max(0, Math.min(one.right, other.right) - Math.max(one.left, other.left)) *
  Math.max(0, Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top));
