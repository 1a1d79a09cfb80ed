// What `cargo xtask` tells the tests: which build to open, how slowly, and what this machine lacks.

import { fileURLToPath } from "node:url";

/** The folder of the page under test. */
export const pageFolder = process.env.PLAYGROUND_DIST ?? fileURLToPath(new URL("../../dist", import.meta.url));

/** How many times slower the pages' processor runs; see `tests/throttle.mjs`. */
export const throttle = Number(process.env.PLAYGROUND_THROTTLE ?? 1);

const missing = process.env.PLAYGROUND_MISSING?.split(",") ?? [];

/** The options of a test that is skipped without 'Chromium', 'Firefox', 'a Chinese font' or 'git'. */
export const needs = (tool) => ({ skip: missing.includes(tool) && `needs ${tool}` });
