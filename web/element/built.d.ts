// The module that `web/build.mjs` generates for each bundle.

export const VERSION: string;
/** Empty if the page was not built from a Git repository. */
export const COMMIT: string;
/** The script that a page includes. Its name has no hash. */
export const ENTRY: string;
/** Maps the unhashed name of each file that the script loads to its actual name. */
export const NAMES: Record<string, string>;
/** A dynamic import for each file, by unhashed name. */
export const IMPORTS: Record<string, () => Promise<any>>;
/** The width of an article's column, and so of a figure's image, in pixels. */
export const COLUMN_WIDTH: number;
/** A style sheet with the sizes of figures and copied iframes; see `crates/playground-assets/src/sizes.rs`. */
export const FIGURE_SIZES: string;
/** An SVG element: its name, attributes, text and children. */
export type Tree = [string, Record<string, string>, string, Tree[]];
/** The default cluster before it starts, by language tag; see `crates/playground-assets/src/loading_picture.rs`. */
export const LOADING_PICTURES: Record<string, { wide: Tree; narrow: Tree }>;
/** A style sheet with the colors of that picture. */
export const LOADING_PALETTE: string;
/** The query parameters that configure a cluster; see `session/options.rs`. */
export const CLUSTER_OPTIONS: string[];
