import "raft-playground";

import { Component, CUSTOM_ELEMENTS_SCHEMA } from "@angular/core";
import { bootstrapApplication } from "@angular/platform-browser";

@Component({
  selector: "app-root",
  schemas: [CUSTOM_ELEMENTS_SCHEMA],
  template: `
    <p><button commandfor="one" command="--crash-leader">Crash the leader</button></p>
    <p><a href="#one--step=3">The third step</a></p>
    <raft-playground id="one" example="split-vote">Two candidates share the votes.</raft-playground>
  `,
})
class App {}

bootstrapApplication(App);
