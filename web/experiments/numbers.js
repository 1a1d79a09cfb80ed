// Formats the numbers in the experiments' texts.

/** @param {number} value */
export const formatCount = (value) => value.toLocaleString("en");

/** A time with its unit: whole milliseconds as in `cargo xtask figure16`, or seconds. */
export function formatTime(/** @type {number} */ ms) {
  /** @type {(value: number, maximumFractionDigits: number) => string} */
  const rounded = (value, maximumFractionDigits) =>
    value.toLocaleString("en", { maximumFractionDigits, roundingMode: "halfEven" });
  return ms < 9_999.5 ? `${rounded(ms, ms < 10 ? 1 : 0)}\u00a0ms` : `${rounded(ms / 1_000, 1)}\u00a0s`;
}

/** Writes per second, rounded to the trials' precision. */
export const rate = (/** @type {number} */ value) => formatCount(Number(value.toFixed(value < 10 ? 1 : 0)));
