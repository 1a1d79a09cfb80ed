/** One of the `SCRIPT_TOPICS` of `crates/playground-text`, which `web/build.mjs` adds to the bundle. */
declare module "texts:*" {
  const topic: import("./words.js").Topic;
  export default topic;
}
