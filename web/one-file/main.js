// The playground with everything inside. Opened alone it is the whole page; in a frame it takes its options from the address,
// as `embed.html` does.

import "./raft-playground.js";

if (parent === window) {
  const element = document.createElement("raft-playground");
  for (const name of ["full-page", "autoplay"]) element.setAttribute(name, "");
  document.body.append(element);
} else {
  import("./embed.js");
}
