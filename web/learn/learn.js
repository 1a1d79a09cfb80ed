// The script of the tutorial. It knows no words and no answers: both stand in the HTML, or come from the clusters. It uses only
// what docs/embedding.md describes.

import { attachExerciseListeners } from "./exercises.js";
import { followFigures } from "./following.js";
import { keepOffline, runFromDisk } from "./offline.js";

followFigures();
attachExerciseListeners();
if (location.protocol === "file:") runFromDisk();
else addEventListener("load", keepOffline);
