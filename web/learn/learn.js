// The script of the tutorial. It knows no words and no answers: both are in the HTML or come from the clusters. It uses only
// what docs/embedding.md describes.

import { attachExerciseListeners } from "./exercises.js";
import { followFigures } from "./following.js";
import { followMajorities } from "./majorities.js";
import { keepOffline, runFromDisk } from "./offline.js";
import { playOnClick } from "./playback.js";

followFigures();
attachExerciseListeners();
followMajorities();
playOnClick();
if (location.protocol === "file:") runFromDisk();
else addEventListener("load", keepOffline);
