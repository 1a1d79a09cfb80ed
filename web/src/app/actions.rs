//! Applies one of the user's actions to the cluster or the open trace, and keeps the rest of the page in step.
//!
//! Opening an example, or an *outage* from the failure table, sets the user's own cluster aside. The scene then
//! `is_away`, and `Action::CloseExample` returns to that cluster and to its tab, the `home_tab`.

use playground_session::model::Selection;
use playground_session::session::Action;
use yew::prelude::*;

use super::App;
use super::drawing::Pace;
use super::element_script::ElementScript;
use super::reader::prefers_reduced_motion;
use crate::menus::share::ShareStatus;
use crate::ui::Tab;

impl App {
    /// Applies an action, and updates playback, the selected tab and the address to match. Returns whether a render is
    /// needed.
    pub(super) fn on_action(&mut self, ctx: &Context<App>, action: &Action) -> bool {
        let script = &ctx.props().script;
        if self.appearance.is_readonly && action.changes_cluster() {
            return false;
        }

        // The "Copied" message refers to the previous state.
        self.panels.share_status = ShareStatus::Nothing;
        let pace = match action {
            Action::SeekTo { .. } => Pace::Seeking,
            _ => Pace::Whole,
        };
        let tab = self.tab_after(action);
        let outdates_link = self.outdates_link(action);

        self.prepare_to_leave(script, action);
        if action.replaces_cluster() || matches!(action, Action::Select(Selection::Failures)) {
            self.postpone_render(ctx);
        }

        self.act_and_play(action);
        // A click selects a server before crashing it, so selecting must not clear `awaits_play`.
        if !matches!(action, Action::Mark { .. } | Action::Select(_)) {
            self.awaits_play = false;
        }

        if let Some(tab) = tab {
            self.panels.tab = tab;
        }
        self.sync_options_to_address(script, outdates_link);
        self.refresh_and_paint(ctx, pace)
    }

    /// Applies an action, and starts or skips the playback that shows its result.
    fn act_and_play(&mut self, action: &Action) {
        let resumes_playback = self.note_action(action);
        self.act(action.clone());
        if action.is_intervention() {
            self.note_crash();
        }
        if plays_to_stop(action) && prefers_reduced_motion() && self.session.get_mut().is_playing() {
            self.act(Action::SkipToStop);
        }
        // The action may have raised a question, which pauses until it is answered.
        if resumes_playback && !self.player().scene().awaits_guess() {
            self.session.get_mut().update(Action::Play);
        }
    }

    /// Whether a recording in the address will no longer describe the cluster after this action.
    fn outdates_link(&self, action: &Action) -> bool {
        match action {
            Action::OpenOutage(_) => true,
            // Without an example, this closes an outage.
            Action::CloseExample if self.drawing.scene.example.is_none() => true,
            _ => action.changes_cluster(),
        }
    }

    /// If an action leaves what is on screen, remembers the way back and gives up what is still loading. This must run
    /// before the action is applied.
    fn prepare_to_leave(&mut self, script: &ElementScript, action: &Action) {
        // An example or an outage sets the user's own cluster aside, together with its tab.
        let sets_cluster_aside = matches!(action, Action::OpenExample { .. } | Action::OpenOutage(_));
        if sets_cluster_aside && !self.drawing.scene.is_away && self.panels.tab != Tab::Example {
            self.panels.home_tab = self.panels.tab;
        }
        // The editor reopens its draft after every change, which must not add to the browser's history.
        let opens_outside_editor = sets_cluster_aside && !self.panels.is_editing;
        let starts_cluster = action.replaces_cluster() && action.changes_cluster();
        let returns = matches!(action, Action::CloseExample | Action::ResumeFirstSteps);
        // The history entry belongs to the canceled visit, so work on what has stayed on screen needs a new one.
        let gives_up_visit = (returns || action.changes_cluster()) && self.is_visit_cancelled.take();
        if opens_outside_editor || starts_cluster || returns || gives_up_visit {
            self.announce_leaving(script);
        }
        if starts_cluster {
            self.alerts.clear_problems();
        }
        if action.replaces_cluster() {
            self.abandon_opening(script);
        }
        // An example failed to load, and the user is working with the cluster on screen instead. Stop waiting for it.
        if action.changes_cluster() && self.examples.has_failed_to_open() {
            self.loading_visit = None;
        }
    }

    /// The tab that shows an action's result, if the action calls for one.
    fn tab_after(&self, action: &Action) -> Option<Tab> {
        let scene = &self.drawing.scene;
        match action {
            Action::OpenExample { .. } => Some(Tab::Example),
            Action::CloseExample if scene.is_away => Some(self.panels.home_tab),
            Action::CloseExample | Action::OpenOutage(_) => Some(Tab::Story),
            // For a trace, the example tab explains which guarantees are violated.
            Action::Select(Selection::Guarantees) if scene.trace.is_some() => Some(Tab::Example),
            _ => None,
        }
    }
}

fn plays_to_stop(action: &Action) -> bool {
    matches!(
        action,
        Action::NextStop | Action::NextLine | Action::Forward | Action::Reply(_) | Action::OpenExample { .. }
    )
}
