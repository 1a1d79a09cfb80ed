// What the tutorial needs, with everything inside.

import "./raft-playground.js";
import "./experiments.js";
