// The tutorial's script. It contains no text and no answers: those are in the HTML or come from the clusters. It only
// uses the API in docs/embedding.md.

import { addControls } from "./controls.js";
import { attachExerciseListeners } from "./exercises.js";
import { followFigures } from "./following.js";
import { followMajorities } from "./majorities.js";
import { offerOffline, runFromDisk } from "./offline.js";

addControls();
followFigures();
attachExerciseListeners();
followMajorities();
if (location.protocol === "file:") runFromDisk();
else addEventListener("load", offerOffline);
