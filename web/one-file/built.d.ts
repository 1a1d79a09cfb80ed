// The experiments' script is only next to `tutorial.js` during bundling.

declare module "*experiments.js" {}
