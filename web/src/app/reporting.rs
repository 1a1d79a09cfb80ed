//! Reports scene changes to the host page, to screen readers, and to the panels, which preserve their focus and scroll
//! positions.
//!
//! A [`Scene`] is everything that the playground shows at one moment. Changes come from two sources: the player's
//! [`Notice`]s, which are events in the cluster, and the [`SceneChange`]s found by comparing two scenes. The host page
//! gets both through the custom element's JavaScript, the [`ElementScript`].

use playground_session::model::{MarkKind, Scene};
use playground_session::session::{Notice, Wait};
use playground_session::view::{SceneChange, changes};
use playground_text::controls;
use web_sys::Element;
use yew::prelude::*;

use super::drawing::Drawing;
use super::element_script::{ChangeEvent, ElementScript};
use super::{App, practice};
use crate::ring::legend;
use crate::ui::{Intent, dom};

impl App {
    /// Reports the changes since `before`. Returns whether a render is needed.
    pub(super) fn report_changes(&mut self, ctx: &Context<App>, before: &Scene) -> bool {
        let script = &ctx.props().script;
        let locale = self.ui.locale;
        let root = self.root.element();

        // Report a newly solved puzzle.
        practice::report(self.session.get_mut(), script, self.appearance.is_full_page);
        // The script can ask playback to run until a condition holds.
        let wait_outcome = self.session.get_mut().take_wait().map(|wait| match wait {
            Wait::Reached => SceneChange::reached(),
            Wait::Interrupted => SceneChange::interrupted(),
        });

        let has_lesson_changed = self.update_lesson_progress();
        let has_new_rule_highlights = self.update_lights();

        // Collect what has happened since the last report, and whether the time was reached by a seek.
        let mut announcements = self.player().announcements(self.appearance.layers);
        let notices = self.player().notices();
        let now_us = self.now().us;
        let has_jumped = self.drawing.has_jumped_to(now_us);
        self.drawing.ran_to_us.set(Some(now_us));

        let scene = &*self.drawing.scene;
        let has_new_content = !std::ptr::eq(before, scene) && !scene.differs_in_motion_only(before);
        if has_new_content {
            // The next render may remove the focused element, so the panels look at the focus now.
            self.panels.log_scroll.note_focus(root.as_ref());
            self.panels.focus.plan_move(root.as_ref(), before, scene);
        }
        if scene.branches > before.branches {
            announcements.push(controls::new_branch());
        }

        // Tell the host page.
        let jumped_to_us = has_jumped.then_some(now_us);
        let scene_changes = changes(before, scene, jumped_to_us);
        self.send_change_events(script, &notices, scene_changes, now_us);
        if let Some(wait_outcome) = wait_outcome {
            script.notify("change", &ChangeEvent::between_scenes(&wait_outcome, now_us, locale));
        }

        // Tell screen readers about every notice except commits.
        let announced = notices.into_iter().filter(|notice| notice.kind != MarkKind::Committed);
        announcements.extend(announced.map(|notice| notice.text));
        let has_new_symbols = self.extend_open_legend(root.as_ref());
        let has_announcement = self.announcer.say(&announcements, locale);
        has_announcement || has_new_symbols || has_lesson_changed || has_new_rule_highlights
    }

    /// Tells the host page about events in the cluster (`notices`) and about other differences between two scenes.
    fn send_change_events(
        &self,
        script: &ElementScript,
        notices: &[Notice],
        scene_changes: Vec<SceneChange>,
        now_us: u64,
    ) {
        let locale = self.ui.locale;
        for notice in notices {
            script.notify("change", &ChangeEvent::of(notice, locale));
        }
        for change in scene_changes {
            // An unspecific change only makes the host page refresh, which any notice has done already.
            if change.kind != SceneChange::OTHER || notices.is_empty() {
                script.notify("change", &ChangeEvent::between_scenes(&change, now_us, locale));
            }
        }
    }

    /// Adds the scene's symbols to the legend while it is open. Returns whether any of them is new.
    fn extend_open_legend(&mut self, root: Option<&Element>) -> bool {
        let Some(root) = root else { return false };
        if self.panels.legend_signs.is_empty() || dom::find(root, "#signs:popover-open").is_none() {
            return false;
        }
        legend::add(&mut self.panels.legend_signs, &self.drawing.scene, &[])
    }

    /// Brings the ring's picture up to date, and remembers which element has the focus.
    pub(super) fn before_render(&mut self) {
        let Drawing { picture, scene, .. } = &mut self.drawing;
        *picture = picture.updated(scene, self.appearance.ring_size, self.appearance.layers, self.ui.locale);
        // The user may have switched to the Rules tab, whose clauses light up as servers follow them.
        self.update_lights();
        self.panels.focus.remember_focus(self.root.element().as_ref());
    }

    /// Updates the log table's scroll position. Call this once the table shows `scene` and has been laid out.
    pub(super) fn after_logs_render(&mut self, scene: &Scene) {
        let root = self.root.element();
        let highlighted = self.drawing.picture.pointed_at(scene).first_index();
        let Some(root) = root else { return };
        let needs_measuring = self.panels.log_scroll.after_render(&root, highlighted);
        if needs_measuring {
            self.ui.send(Intent::LogsScrolled);
        }
    }
}
