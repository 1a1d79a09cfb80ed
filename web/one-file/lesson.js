// What the article needs, with everything inside.

import "./raft-playground.js";
