//! Updates the highlighted clauses while the Rules tab is visible. The highlights are not part of the scene
//! because they fade over time and should cost nothing while hidden.

use std::rc::Rc;

use super::App;

impl App {
    /// Returns whether the highlights have changed.
    pub(super) fn update_lights(&mut self) -> bool {
        let is_shown = self.appearance.shows_clauses(self.panels.tab) && self.drawing.scene.trace.is_none();
        let lights = is_shown.then(|| self.session.get_mut().lights());
        let has_changed = lights.as_ref() != self.panels.lights.as_deref();
        if has_changed {
            self.panels.lights = lights.map(Rc::new);
        }
        if !is_shown {
            self.panels.pointed_clause = None;
        }
        has_changed
    }
}
