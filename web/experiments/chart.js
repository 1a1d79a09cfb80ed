// Draws a plot as SVG shapes, in pixels. It uses no browser APIs, so the build can draw the same charts.
//
// A `Plot` has two axes and some series, in the units of the experiment. A `Shape` is an SVG element as plain data:
// `[tag, attributes, ...children]`. The "area" is the rectangle between the axes.

import { FONT_PX, LINE_PX, layOutLabels } from "./labels.js";

/** @import { LabelBox } from "./labels.js" */
/** @import { Axis, Pair, Plot, Series, Shape } from "./types.js" */
/** @typedef {Shape[1]} Attributes */

// One hue per run. Mixed with 30% of the page's text color, each is legible on light and dark backgrounds.
export const HUES = ["#2f86dd", "#e0661a", "#1f9d5f", "#b85bcb"];

// Below this width a plot has fewer labels.
export const NARROW_PX = 480;

const MARGIN = { left: 46, right: 18, top: 34, bottom: 42 };
const OPACITY = { grid: 0.12, minorTick: 0.35, baseline: 0.55, tickLabel: 0.75, markerLines: 0.45, graySeries: 0.7 };
const WEIGHT = { regular: 400, bold: 600 };
const SOLID_LINE = { "stroke-width": 2.4 };
const DASHED_LINE = { "stroke-width": 1.4, "stroke-dasharray": "4 3" };
const POINTER_LINE = { "stroke-width": 0.8 };
const DOT = { r: 2.6, opacity: 0.45 };
// How far the axes' ticks and the baselines of their texts are from the plot's area, in pixels.
const OFFSET = { tick: 5, minorTick: 4, xLabel: 18, xTitle: 37, yLabel: 6, yTitle: 15 };
// A text looks centered on a line if its baseline is this far below the line.
const CENTERED_BASELINE_PX = 4;
// Hides a shape where it would cross a label; see `#clipPath`.
const CLIPPED_AT_LABELS = { "clip-path": "url(#beside-labels)" };

export class Chart {
  #plot;
  #area;

  /**
   * @param {Plot} plot
   * @param {number} width
   * @param {number} height
   */
  constructor(plot, width, height) {
    this.#plot = plot;
    this.#area = { left: MARGIN.left, right: width - MARGIN.right, top: MARGIN.top, bottom: height - MARGIN.bottom };
  }

  /**
   * Converts a pair of values to pixels.
   * @param {Pair} values
   * @returns {Pair}
   */
  pixel([x, y]) {
    const { left, right, top, bottom } = this.#area;
    return [
      round(left + fractionAlong(this.#plot.x, x) * (right - left)),
      round(bottom - fractionAlong(this.#plot.y, y) * (bottom - top)),
    ];
  }

  /**
   * Draws the axes and every series with its label. A "curve" is a series converted to pixels.
   * @param {Map<string, number>} labelChoices The previous label positions, which are updated in place.
   * @returns {Shape[]}
   */
  shapes(labelChoices = new Map()) {
    const { series } = this.#plot;
    const curves = series.map((one) => ({
      ...one,
      line: this.#visiblePixels(one.line),
      dots: one.dots?.map((dot) => this.pixel(dot)),
      marked: one.marked && this.pixel(one.marked),
    }));
    const labels = layOutLabels(curves, this.#area, labelChoices);
    return [this.#clipPath(labels), this.#axes(), ...curves.map((curve, nth) => drawSeries(curve, labels[nth]))];
  }

  /**
   * The whole chart, with a hole for each label. A chart has no background color that could hide the grid behind a
   * label, so the grid is clipped instead.
   * @param {(LabelBox | undefined)[]} labels
   * @returns {Shape}
   */
  #clipPath(labels) {
    // One rectangle around everything, then one for each label. The even-odd rule turns the inner ones into holes.
    let d = `M0 0H${this.#area.right + MARGIN.right}V${this.#area.bottom + MARGIN.bottom}H0Z`;
    for (const box of labels) {
      if (box) {
        d += `M${round(box.left)} ${round(box.top)}H${round(box.right)}V${round(box.bottom)}H${round(box.left)}Z`;
      }
    }
    return ["clipPath", { id: "beside-labels" }, ["path", { d, "clip-rule": "evenodd" }]];
  }

  /**
   * Marks a chosen point, with lines to both axes.
   * @param {Pair} values
   * @param {number} color
   * @returns {Shape}
   */
  marker(values, color) {
    const [x, y] = this.pixel(values);
    const toAxes = `M${this.#area.left} ${y}H${x}V${this.#area.bottom}`;
    const halo = { cx: x, cy: y, r: 9, fill: "currentColor", "fill-opacity": 0.15 };
    const dot = { cx: x, cy: y, r: 4, fill: "currentColor" };
    return [
      "g",
      { class: `run-${color}`, stroke: "currentColor" },
      ["path", { d: toAxes, fill: "none", opacity: OPACITY.markerLines, ...CLIPPED_AT_LABELS }],
      ["circle", halo],
      ["circle", dot],
    ];
  }

  /** @returns {Shape} */
  #axes() {
    const { x, y } = this.#plot;
    const { left, right, top, bottom } = this.#area;
    return [
      "g",
      { fill: "currentColor", "font-size": FONT_PX },
      ["g", CLIPPED_AT_LABELS, ...this.#xTicks(), ...this.#yTicks()],
      ["text", { x: 0, y: top - OFFSET.yTitle }, y.title],
      ["text", { x: (left + right) / 2, y: bottom + OFFSET.xTitle, "text-anchor": "middle" }, x.title],
    ];
  }

  /** A vertical grid line for each tick with a label, and a short stroke for each of the others. */
  #xTicks() {
    const { top, bottom } = this.#area;
    const shapes = [];
    for (const [value, label] of this.#plot.x.ticks) {
      const [x] = this.pixel([value, this.#plot.y.min]);
      if (label) {
        shapes.push(gridLine(`M${x} ${top}V${bottom + OFFSET.tick}`, OPACITY.grid));
        shapes.push(tickLabel(label, { x, y: bottom + OFFSET.xLabel, anchor: "middle" }));
      } else {
        shapes.push(gridLine(`M${x} ${bottom}v${OFFSET.minorTick}`, OPACITY.minorTick));
      }
    }
    return shapes;
  }

  /** A horizontal grid line and a label for each tick. */
  #yTicks() {
    const { left, right } = this.#area;
    const shapes = [];
    for (const [value, label] of this.#plot.y.ticks) {
      const [, y] = this.pixel([this.#plot.x.min, value]);
      const opacity = value === this.#plot.y.min ? OPACITY.baseline : OPACITY.grid;
      shapes.push(gridLine(`M${left} ${y}H${right}`, opacity));
      shapes.push(tickLabel(label, { x: left - OFFSET.yLabel, y: y + CENTERED_BASELINE_PX, anchor: "end" }));
    }
    return shapes;
  }

  /**
   * A line's points in pixels, cut off at the end of the axis. Points less than a pixel apart are dropped.
   * @param {Pair[]} line
   */
  #visiblePixels(line) {
    const { right } = this.#area;
    /** @type {Pair[]} */
    const kept = [];
    for (const [nth, values] of line.entries()) {
      const [x, y] = this.pixel(values);
      const last = kept.at(-1);
      if (last && x > right) {
        // End where the segment crosses the area's right edge.
        const [lastX, lastY] = last;
        kept.push([right, round(lastY + ((y - lastY) * (right - lastX)) / (x - lastX))]);
        break;
      }
      const isFinalPoint = nth === line.length - 1;
      const isDistinct = !last || Math.hypot(x - last[0], y - last[1]) >= 1;
      if (isDistinct || isFinalPoint) kept.push([x, y]);
    }
    return kept;
  }
}

/** @type {(d: string, opacity: number) => Shape} */
function gridLine(d, opacity) {
  return ["path", { d, stroke: "currentColor", opacity, "shape-rendering": "crispEdges" }];
}

/** @type {(label: string, position: { x: number, y: number, anchor: string }) => Shape} */
function tickLabel(label, { x, y, anchor }) {
  return ["text", { x, y, "text-anchor": anchor, "font-size": FONT_PX - 1, opacity: OPACITY.tickLabel }, label];
}

/**
 * @param {Series} curve The curve, in pixels.
 * @param {LabelBox | undefined} labelBox
 * @returns {Shape}
 */
function drawSeries({ line, dots = [], color, isDashed }, labelBox) {
  /** @type {Attributes} */
  const style = isDashed ? DASHED_LINE : SOLID_LINE;
  /** @type {Shape[]} */
  const shapes = [];
  for (const [cx, cy] of dots) shapes.push(["circle", { cx, cy, ...DOT }]);
  shapes.push([
    "path",
    { d: pathThrough(line), fill: "none", stroke: "currentColor", "stroke-linejoin": "round", ...style },
  ]);
  if (labelBox) shapes.push(...drawLabel(labelBox, isDashed ? WEIGHT.regular : WEIGHT.bold));

  // A run's class sets `currentColor`. A series without a color is drawn in the text color, faded to gray.
  /** @type {Attributes} */
  const tint = color === undefined ? { opacity: OPACITY.graySeries } : { class: `run-${color}` };
  return ["g", { fill: "currentColor", "font-size": FONT_PX, ...tint }, ...shapes];
}

/**
 * A label's lines of text, and the thin line that points from it to its curve, if it has one.
 * @param {LabelBox} box
 * @param {number} firstLineWeight
 * @returns {Shape[]}
 */
function drawLabel(box, firstLineWeight) {
  /** @type {Shape[]} */
  const shapes = [];
  if (box.pointer) {
    const ends = box.pointer.map((end) => end.map(round));
    shapes.push(["path", { d: pathThrough(ends), stroke: "currentColor", ...POINTER_LINE }]);
  }
  for (const [nth, words] of box.lines.entries()) {
    const baseline = round(box.top + nth * LINE_PX + FONT_PX - 1);
    const weight = nth === 0 ? firstLineWeight : WEIGHT.regular;
    shapes.push(["text", { x: round(box.x), y: baseline, "text-anchor": box.anchor, "font-weight": weight }, words]);
  }
  return shapes;
}

/**
 * The path data for straight lines through the points, such as "M1,2 3,4".
 * @param {number[][]} points
 */
const pathThrough = (points) => `M${points.join(" ")}`;

/**
 * How far along an axis a value is, from 0 to 1.
 * @param {Axis} axis
 * @param {number} value
 */
const fractionAlong = ({ min, max, isLog }, value) =>
  isLog ? Math.log(value / min) / Math.log(max / min) : (value - min) / (max - min);

/** @param {number} pixels */
const round = (pixels) => Math.round(pixels * 10) / 10;
