// Finds the servers' timers in an exported picture, where they have no names.

/** A timer is an open path of four arcs that starts at the top of its circle. */
const ARC = / d="M([\d.]+) ([\d.]+)A([\d.]+)[^A-Z"]+(?:A[^A-Z"]+){3}"/g;
/** The sample of a timer in the key is smaller than this, in the ring's units. */
const RADIUS_MIN = 10;

/** The center and the radius of each timer in the text of an SVG image, in the ring's units. */
export function timersIn(svg) {
  return [...svg.matchAll(ARC)]
    .map((match) => match.slice(1).map(Number))
    .map(([x, top, radius]) => ({ x, y: top + radius, radius }))
    .filter(({ radius }) => radius >= RADIUS_MIN);
}
