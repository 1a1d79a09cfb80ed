// Defines the custom element. The build bundles this file and its imports into one script, which works both as a module
// and as a classic script. In either case, `import()` resolves relative to the script.

// This import comes first, because an old browser may fail in any other.
import "./loading/unsupported.js";

import { RaftPlayground } from "./element.js";
import { findImage, readImages, watchImages } from "./images/images.js";
import { listenToInvokers } from "./api/invokers.js";
import { listenToPrinting } from "./sharing/print.js";
import { defineProperties } from "./api/properties.js";

const { version } = RaftPlayground;
const first = /** @type {{ version?: string } | undefined} */ (globalThis.customElements?.get("raft-playground"));
if (!first) {
  defineProperties(RaftPlayground.prototype);
  globalThis.customElements?.define("raft-playground", RaftPlayground);
  listenToPrinting();
  watchImages();
  listenToInvokers((target) => (target instanceof RaftPlayground ? target : undefined), { findImage, readImages });
} else if (first.version !== version) {
  const other = first.version ? `version ${first.version}` : "another version";
  console.warn(
    `This page loads <raft-playground> twice. It uses ${other}, which loaded first, instead of version ${version}.`,
  );
}
