// The interactive chart: fills its container and lets the reader pick a trial with the pointer or the keyboard.
//
// Each curve is one run of an experiment, and each of its points is a trial. For the keyboard and for screen readers,
// the chart is a slider over one curve's points. The up and down arrows switch to another curve.

import { Chart, NARROW_PX } from "./chart.js";
import { html } from "../element/dom.js";
import { svg } from "./svg.js";

/** @import { Plot, Point, Run } from "./types.js" */
/** @typedef {{ run: Run, points: Point[] }} Curve */
/** @typedef {{ run: Run, point: Point }} Choice */

// How close the pointer must be to a point to select it.
const REACH_PX = 40;
// Hovering has a shorter reach, so that moving from a point to the button doesn't select another point.
const HOVER_REACH_PX = REACH_PX / 3;

export class Picker {
  element;
  /** @type {Choice | undefined} */
  choice;
  #drawing = svg(["svg", { "aria-hidden": "true" }]);
  #marker = svg(["g", {}]);
  /** @type {Chart | undefined} */
  #chart;
  /** @type {Curve[]} */
  #curves = [];
  /** @type {Map<string, number>} */
  #labelChoices = new Map();
  #owner;

  /**
   * @param {object} owner
   * @param {(isNarrow: boolean) => Plot} owner.plot
   * @param {() => void} owner.onChoice
   * @param {() => void} owner.onOpen
   */
  constructor(owner) {
    this.#owner = owner;
    this.element = html("div", { class: "chart" }, this.#drawing);
    this.element.addEventListener("keydown", (event) => this.#onKey(event));
    this.element.addEventListener("pointermove", (event) => {
      const isNear = this.#chooseNear(event, event.buttons ? REACH_PX : HOVER_REACH_PX);
      this.element.classList.toggle("near", isNear);
    });

    let isMouse = false;
    this.element.addEventListener("pointerdown", ({ pointerType }) => (isMouse = pointerType === "mouse"));
    // A finger hides the point it taps, so a tap only selects; the button opens the trial.
    this.element.addEventListener("click", (event) => {
      const hasChosen = this.#chooseNear(event, REACH_PX);
      if (hasChosen && isMouse) owner.onOpen();
    });

    new ResizeObserver(() => this.#draw()).observe(this.element);
  }

  /** @param {Curve[]} curves */
  show(curves) {
    this.#curves = curves;
    // A point moves while its curve grows.
    const curve = curves.find(({ run }) => run === this.choice?.run);
    const point = curve?.points.find(({ trial }) => trial === this.choice?.point.trial);
    this.choice = curve && point && { run: curve.run, point };
    this.#draw();
  }

  /** @param {Choice | undefined} choice */
  choose(choice) {
    this.choice = choice;
    this.#showChoice();
  }

  #draw() {
    const { clientWidth: width, clientHeight: height } = this.element;
    if (width && height) {
      this.#chart = new Chart(this.#owner.plot(width < NARROW_PX), width, height);
      this.#drawing.setAttribute("viewBox", `0 0 ${width} ${height}`);
      this.#drawing.replaceChildren(...this.#chart.shapes(this.#labelChoices).map(svg), this.#marker);
    }
    this.#showChoice();
  }

  #showChoice() {
    const { choice } = this;
    this.#marker.replaceChildren();
    if (choice && this.#chart) this.#marker.append(svg(this.#chart.marker(choice.point.at, choice.run.color)));
    this.#updateAria();
    this.#owner.onChoice();
  }

  /** Presents the chart as a slider whose values count from 1, or as an image while it has no curve. */
  #updateAria() {
    const { element } = this;
    const { points } = this.#chosenCurve() ?? {};
    const slider = {
      tabindex: 0,
      "aria-valuemin": 1,
      "aria-valuemax": points?.length,
      "aria-valuenow": Math.max(this.#chosenIndex(), 0) + 1,
    };
    element.setAttribute("role", points ? "slider" : "img");
    for (const [name, value] of Object.entries(slider)) {
      if (points) element.setAttribute(name, String(value));
      else element.removeAttribute(name);
    }
  }

  /** The curve with the chosen point, or else the last curve. */
  #chosenCurve() {
    return this.#curves.find(({ run }) => run === this.choice?.run) ?? this.#curves.at(-1);
  }

  /** The chosen point's index in its curve, or -1. */
  #chosenIndex() {
    return this.#chosenCurve()?.points.findIndex((point) => point === this.choice?.point) ?? -1;
  }

  /**
   * Selects the nearest point within reach and returns whether there is one.
   * @param {MouseEvent} event
   * @param {number} reachPx
   */
  #chooseNear({ clientX, clientY }, reachPx) {
    const { left, top, width } = this.element.getBoundingClientRect();
    // The host page may scale the chart, as slides do.
    const scale = width / this.element.offsetWidth;

    /** @type {Choice | undefined} */
    let nearest;
    let distancePx = reachPx;
    for (const { run, points } of this.#curves) {
      for (const point of points) {
        const [x, y] = this.#chart?.pixel(point.at) ?? [Infinity, Infinity];
        const px = Math.hypot(left + x * scale - clientX, top + y * scale - clientY);
        if (px <= distancePx) {
          nearest = { run, point };
          distancePx = px;
        }
      }
    }

    if (nearest && nearest.point !== this.choice?.point) this.choose(nearest);
    return Boolean(nearest);
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const curve = this.#chosenCurve();
    if (!curve || event.altKey || event.ctrlKey || event.metaKey) return;

    const index = indexAfterKey(event, this.#chosenIndex(), curve.points.length - 1);
    if (index !== undefined) this.#choosePoint(curve, index);
    else if (event.key === "ArrowUp") this.#switchCurve(curve, -1);
    else if (event.key === "ArrowDown") this.#switchCurve(curve, 1);
    else if (event.key === "Enter" || event.key === " ") this.#owner.onOpen();
    else return;

    event.preventDefault();
    // Documentation sites use the arrow keys to change pages.
    event.stopPropagation();
  }

  /**
   * Chooses the point that is equally far along the previous or the next curve.
   * @param {Curve} curve The current curve.
   * @param {-1 | 1} direction
   */
  #switchCurve(curve, direction) {
    const next = this.#curves.at((this.#curves.indexOf(curve) + direction) % this.#curves.length) ?? curve;
    const share = this.#chosenIndex() / Math.max(curve.points.length - 1, 1);
    this.#choosePoint(next, share * (next.points.length - 1));
  }

  /**
   * @param {Curve} curve
   * @param {number} index It is rounded to the nearest point that exists.
   */
  #choosePoint({ run, points }, index) {
    const nearest = Math.min(Math.max(Math.round(index), 0), points.length - 1);
    this.choose({ run, point: points[nearest] });
  }
}

/**
 * Where a key moves along a curve, if it does. An arrow moves by 1% of the points, or by one point with Shift, and a
 * page key by 10%.
 * @param {KeyboardEvent} event
 * @param {number} index The chosen point's index.
 * @param {number} last The last point's index.
 */
function indexAfterKey(event, index, last) {
  const step = event.shiftKey ? 1 : Math.ceil(last / 100);
  const page = Math.ceil(last / 10);
  /** @type {Record<string, number | undefined>} */
  const indexByKey = {
    ArrowLeft: index - step,
    ArrowRight: index + step,
    PageDown: index - page,
    PageUp: index + page,
    Home: 0,
    End: last,
  };
  return indexByKey[event.key];
}
