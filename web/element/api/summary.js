/**
 * The key of the element's method that returns a snapshot with empty logs. Our own scripts call it instead of
 * `snapshot()`, which copies every entry of every log.
 */
export const SUMMARY = Symbol("summary");
