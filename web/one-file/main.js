// The single-file playground. Opened directly, it fills the page; in a frame, it reads its options from the URL like
// `embed.html`.

import "./raft-playground.js";

if (parent === window) {
  const element = document.createElement("raft-playground");
  for (const name of ["full-page", "autoplay"]) element.setAttribute(name, "");
  document.body.append(element);
} else {
  import("./embed.js");
}
