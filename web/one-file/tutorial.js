// Everything the tutorial needs, as a single script.

import "./raft-playground.js";
import "./experiments.js";
