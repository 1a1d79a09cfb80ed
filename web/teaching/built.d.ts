// The modules that `web/build.mjs` generates for this folder's bundles.

declare module "*.css" {
  const minified: string;
  export default minified;
}

declare module "*.txt" {
  const text: string;
  export default text;
}

declare module "*.raft" {
  const text: string;
  export default text;
}

/** The templates for the `editor`, `class` and `clip` topics in `crates/playground-text`, by language and name. */
declare module "assets:teaching-texts" {
  const templates: Record<string, Record<string, string>>;
  export default templates;
}
