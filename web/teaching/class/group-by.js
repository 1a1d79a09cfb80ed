/**
 * Groups items by a key, in the order in which the keys first appear. The tests run in Node 20, which lacks
 * `Map.groupBy`.
 * @type {<T>(items: T[], keyOf: (item: T) => unknown) => T[][]}
 */
export function groupBy(items, keyOf) {
  const groups = new Map();
  for (const item of items) {
    const key = keyOf(item);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key).push(item);
  }
  return [...groups.values()];
}
