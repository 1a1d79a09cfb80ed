// On phones, the pictures need the space of their controls. The puzzle and the rules keep theirs, which their tasks
// need.

import { queryAll } from "./parts.js";

export function dropControlsOnPhones() {
  if (matchMedia("(max-width: 519px)").matches) {
    for (const figure of queryAll(document, ".scene:not(.wide) raft-playground")) {
      figure.setAttribute("show", figure.getAttribute("show")?.replace(" controls", "") ?? "");
    }
  }
}
