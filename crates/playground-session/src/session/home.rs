//! The user's own cluster, set aside while an example or a row of the failure table is open.

use playground_model::Selection;
use raft_sim::{Code, Recording, Timeline};

use super::first_steps::FirstSteps;
use super::opening;
use super::sharing::code_of;
use super::undo::UndoStack;
use super::workbench::Workbench;

/// Everything needed to return: the history with its branches, and what the user has done in it.
#[derive(Debug)]
pub struct Home {
    timeline: Timeline,
    undo_stack: UndoStack,
    first_steps: FirstSteps,
    shows_failures: bool,
}

/// What a reload keeps of a [`Home`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SavedHome {
    /// The encoded history.
    pub code: String,
    pub shows_failures: bool,
    /// In the format of `Session::save_instruction`.
    pub first_steps: String,
}

impl Home {
    /// Saves the cluster on the workbench. Returns `None` if the cluster is unused, as when a link opens an example.
    pub(super) fn of(bench: &Workbench) -> Option<Home> {
        let shows_failures = bench.selected.current() == Selection::Failures;
        let is_used =
            bench.timeline().end().step > 0 || shows_failures || opening::is_untouched(bench.timeline().recording());
        is_used.then(|| Home::rebuilt(bench, shows_failures))
    }

    /// Saves the cluster on the workbench, even if it is unused. The caller supplies `shows_failures`, because a
    /// cluster rebuilt from a link's code does not know whether the failure table was open.
    pub(super) fn rebuilt(bench: &Workbench, shows_failures: bool) -> Home {
        Home {
            timeline: bench.timeline().clone(),
            undo_stack: bench.undo_stack.clone(),
            first_steps: bench.first_steps.clone(),
            shows_failures,
        }
    }

    /// Puts the cluster back on the workbench, paused.
    pub(super) fn restore(self, bench: &mut Workbench) {
        bench.playhead.pause();
        bench.undo_stack = self.undo_stack;
        bench.first_steps = self.first_steps;
        bench.return_to_cluster(self.timeline);
        if self.shows_failures {
            bench.select(Selection::Failures);
        }
    }

    pub(super) fn save(&self) -> SavedHome {
        SavedHome {
            code: code_of(&self.timeline),
            shows_failures: self.shows_failures,
            first_steps: self.first_steps.write(),
        }
    }

    pub(super) fn has_recording(&self, recording: &Recording) -> bool {
        self.timeline.recording() == recording
    }

    /// Whether a code has this cluster's recording and moment.
    pub(super) fn has_code(&self, code: &str) -> bool {
        Code::decode(code)
            .is_ok_and(|code| self.has_recording(&code.recording) && self.timeline.moment() == code.moment)
    }
}

#[cfg(test)]
mod tests {
    use playground_model::first_steps::Prompt;
    use playground_model::zones::parse_zones;
    use playground_text::Lang;
    use playground_view::library;

    use super::*;
    use crate::session::{Action, Session};

    /// A cluster with two branches, and the cursor in the past.
    fn session_with_branches() -> Session {
        let mut session = Session::opening_result();
        session.update(Action::SeekTo { us: 900_000 });
        session.update(Action::SeekTo { us: 500_000 });
        session.update(Action::Toggle { server: 1 });
        session.update(Action::SeekTo { us: 1_500_000 });
        session.update(Action::SeekTo { us: 1_200_000 });
        session
    }

    fn open_example(session: &mut Session, id: &str) {
        let example = library(Lang::En).find(id).unwrap();
        session.update(Action::OpenExample { example, stop: 0 });
    }

    #[test]
    fn closing_returns_to_the_cluster_with_its_branches_first_steps_and_undo() {
        let mut session = session_with_branches();
        let before = session.scene();
        let code = session.code();
        assert_eq!(before.branches, 1);
        assert!(matches!(before.first_steps, Prompt::Instruction { number: 2, .. }));

        open_example(&mut session, "roles");
        open_example(&mut session, "next-in-line");
        assert!(!session.return_home_to(&session.code()));
        assert!(session.return_home_to(&code));
        let after = session.scene();
        assert_eq!(session.code(), code);
        assert!(after.example.is_none());
        assert!(!after.is_away);
        assert_eq!(after.branches, before.branches);
        assert_eq!(after.future_us, before.future_us);
        assert_eq!(after.undo, before.undo);
        assert_eq!(after.first_steps, before.first_steps);
    }

    #[test]
    fn closing_returns_to_the_cluster_after_a_reload() {
        let mut session = session_with_branches();
        let code = session.code();
        let prompt = session.scene().first_steps.clone();
        open_example(&mut session, "roles");
        let saved = session.saved_home().unwrap();
        let mut reloaded = Session::new(1);
        open_example(&mut reloaded, "roles");
        let home = reloaded.find_home(&saved).unwrap();
        reloaded.keep_home(home);
        reloaded.update(Action::CloseExample);
        assert_eq!(reloaded.code(), code);
        assert_eq!(reloaded.scene().first_steps, prompt);
    }

    #[test]
    fn undoing_a_new_cluster_brings_the_first_steps_back() {
        let mut session = session_with_branches();
        let before = session.scene().first_steps.clone();
        session.update(Action::Reset { seed: 5 });
        session.update(Action::Undo);
        assert_eq!(session.scene().first_steps, before);
    }

    #[test]
    fn closing_a_row_returns_to_the_failure_table() {
        let mut session = Session::new(3);
        session.update(Action::SetZones(parse_zones("3+2").unwrap()));
        session.update(Action::Select(Selection::Failures));
        let code = session.code();
        session.update(Action::OpenOutage(None));
        assert_ne!(session.code(), code);
        session.update(Action::CloseExample);
        assert_eq!(session.code(), code);
        assert_eq!(session.scene().selection, Selection::Failures);
    }

    #[test]
    fn closing_keeps_a_cluster_that_the_reader_has_started_or_returned_to_since() {
        for action in [Action::Reset { seed: 5 }, Action::Undo] {
            let mut session = session_with_branches();
            open_example(&mut session, "roles");
            session.update(action);
            session.update(Action::WriteNext);
            let code = session.code();
            session.update(Action::CloseExample);
            assert_eq!(session.code(), code);
        }
    }
}
