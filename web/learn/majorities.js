// The tutorial's figure that shows why any two majorities share a server. Group A is fixed, and the reader moves
// servers into and out of group B. The SVG's origin is the middle of the ring of servers.

import { fillPlaceholders, joinNames, queryAll, sentencesOf } from "./parts.js";
import { noteDone } from "./progress.js";

/** @typedef {{ x: number, y: number }} Point */

/** The distance from a server's center to the outline of group B. */
const OUTLINE_RADIUS = 42;

/** Turns each server into a checkbox for group B, and redraws the figure whenever one is toggled. */
export function followMajorities() {
  for (const figure of queryAll(document, ".majorities")) {
    figure.querySelector("svg")?.setAttribute("role", "group");
    for (const server of queryAll(figure, ".server")) {
      const toggle = () => {
        server.classList.toggle("in-b");
        draw(figure);
        noteDone(figure.closest("section")?.id ?? "");
      };
      server.setAttribute("role", "checkbox");
      server.tabIndex = 0;
      server.addEventListener("click", toggle);
      server.addEventListener("keydown", (event) => {
        if (![" ", "Enter"].includes(event.key)) return;
        event.preventDefault();
        toggle();
      });
    }
    draw(figure);
  }
}

/** @param {HTMLElement} figure */
function draw(figure) {
  const servers = queryAll(figure, ".server");
  const members = queryAll(figure, ".in-b");
  for (const server of servers) server.setAttribute("aria-checked", String(members.includes(server)));

  const centers = members.map(centerOf);
  figure.querySelector(".group-b path")?.setAttribute("d", outline(centers));
  if (centers.length > 0) {
    const { x, y } = labelPosition(centers);
    figure.querySelector(".group-b text")?.setAttribute("transform", `translate(${x} ${y})`);
  }

  const outcome = members.length > servers.length / 2 ? "shared" : "too-few";
  const sentence = sentencesOf(figure.querySelector("template")).find(({ className }) => className === outcome);
  const inBoth = queryAll(figure, ".in-a.in-b").map((server) => server.querySelector("text")?.textContent ?? "");
  queryAll(figure, "output")[0].textContent = fillPlaceholders(sentence, {
    size: members.length,
    shared: joinNames(inBoth),
  });
}

/**
 * Where group B's label goes: at the average of its servers' centers. A lone server would cover that point, so its
 * label goes halfway between the server and the origin.
 * @param {Point[]} centers
 */
function labelPosition(centers) {
  const weight = centers.length === 1 ? 0.5 : 1 / centers.length;
  return {
    x: weight * centers.reduce((sum, { x }) => sum + x, 0),
    y: weight * centers.reduce((sum, { y }) => sum + y, 0),
  };
}

/**
 * Reads a server's position from its `transform="translate(x y)"`.
 * @param {HTMLElement} server
 * @returns {Point}
 */
function centerOf(server) {
  const [x, y] = server.getAttribute("transform")?.match(/-?\d+/g)?.map(Number) ?? [];
  return { x, y };
}

/**
 * The path of a rubber band around some of the ring's servers.
 * @param {Point[]} centers in clockwise order
 */
function outline(centers) {
  if (centers.length === 0) return "";
  if (centers.length === 1) {
    const [{ x, y }] = centers;
    const top = `${x} ${y - OUTLINE_RADIUS}`;
    const bottom = `${x} ${y + OUTLINE_RADIUS}`;
    return `M${top}${arcTo(bottom)}${arcTo(top)}Z`;
  }

  // Straight sides between neighbors alternate with arcs around the servers.
  const next = (/** @type {number} */ index) => (index + 1) % centers.length;
  const sides = centers.map((center, index) => sideBetween(center, centers[next(index)]));
  const strokes = sides.map(({ end }, index) => `L${end}${arcTo(sides[next(index)].start)}`);
  return `M${sides[0].start}${strokes.join("")}Z`;
}

/**
 * The line between two centers, moved outward at a right angle by `OUTLINE_RADIUS`.
 * @type {(from: Point, to: Point) => { start: string, end: string }}
 */
function sideBetween(from, to) {
  const scale = OUTLINE_RADIUS / Math.hypot(to.x - from.x, to.y - from.y);
  const shiftX = (to.y - from.y) * scale;
  const shiftY = (from.x - to.x) * scale;
  return { start: `${from.x + shiftX} ${from.y + shiftY}`, end: `${to.x + shiftX} ${to.y + shiftY}` };
}

/**
 * A short clockwise arc in an SVG path.
 * @param {string} point
 */
const arcTo = (point) => `A${OUTLINE_RADIUS} ${OUTLINE_RADIUS} 0 0 1 ${point}`;
