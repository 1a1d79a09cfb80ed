// Finds the students who were counted separately although they may be one person, so that the teacher can look.

import { groupBy } from "./group-by.js";
import { comparable } from "./students.js";

/** @import { Result } from "./results.js" */

/**
 * Finds the rows that share a name, an ID or an email address with another student's row.
 * @param {Result[]} results Their students have been numbered.
 * @param {number[]} checked The columns that identify a student.
 * @param {number[]} telling All columns that can keep students apart. They are named only if no checked one differs.
 * @returns {Map<Result, number[]>} For each such row, the columns in which those rows differ.
 */
export function findLookalikes(results, checked, telling) {
  const traits = results.flatMap((result) => {
    const { ids, name } = result.identity;
    const ofIds = ids.map((id) => ({ trait: id, isId: !id.includes("@"), result }));
    return name ? [...ofIds, { trait: `name:${name}`, isId: false, result }] : ofIds;
  });

  /** @type {Map<Result, number[]>} */
  const lookalikes = new Map();
  for (const sharers of groupBy(traits, ({ trait }) => trait)) {
    const alike = sharers.map(({ result }) => result);
    if (alike.every(({ student }) => student === alike[0].student)) continue;
    if (sharers[0].isId && isSeatNumber(alike)) continue;
    const differs = (/** @type {number} */ column) =>
      new Set(alike.map(({ row }) => comparable(row.cells[column]))).size > 1;
    const differing = (checked.some(differs) ? checked : telling).filter(differs);
    for (const result of alike) lookalikes.set(result, [...(lookalikes.get(result) ?? []), ...differing]);
  }
  return lookalikes;
}

/**
 * Whether the students with one ID each have a name and a class of their own. Classes often number their students
 * from 1, and pointing out all of them would bury the real doubts.
 * @param {Result[]} results
 */
function isSeatNumber(results) {
  const classes = groupBy(results, ({ identity }) => identity.group);
  const hasOneStudent = (/** @type {Result[]} */ rows) => rows.every(({ student }) => student === rows[0].student);
  return results.every(({ identity }) => identity.name && identity.group) && classes.every(hasOneStudent);
}
