// The script of the experiments is beside `tutorial.js` only when the build joins them.

declare module "*experiments.js" {}
