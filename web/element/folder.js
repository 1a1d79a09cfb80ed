// Finds the folder of the playground's files. The entry script cannot, because it also runs as a classic script. This file is the
// same in every build, so its name has no hash.

// A bundle has no folder: there this script has another name, or no address on the web.
export default /^(?!file:)(.*\/)folder\.js(\?|$)/.exec(import.meta.url)?.[1];
