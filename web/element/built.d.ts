// The module that `web/build.mjs` gives to each script that it bundles.

export const VERSION: string;
/** Empty if the page was not built in a repository. */
export const COMMIT: string;
/** The script that a page includes. Its name has no hash. */
export const ENTRY: string;
/** The names of the files that the script loads, by their names without a hash. */
export const NAMES: Record<string, string>;
/** Imports each of them. */
export const IMPORTS: Record<string, () => Promise<any>>;
