// Finds the folder of the playground's files. The entry script cannot, because it also runs as a classic script. This
// file is the same in every build, so its name has no hash.

// A bundle has no folder: it renames this script or gives it a non-web URL.
export default /^(?!file:)(.*\/)folder\.js(\?|$)/.exec(import.meta.url)?.[1];
