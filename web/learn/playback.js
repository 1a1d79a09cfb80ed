// On phones, the figures with logs need the space of their controls.

import { all } from "./parts.js";

export function dropControlsOnPhones() {
  if (matchMedia("(max-width: 519px)").matches) {
    for (const figure of all(document, "raft-playground[show='ring logs controls']")) figure.setAttribute("show", "ring logs");
  }
}
