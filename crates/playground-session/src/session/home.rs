//! The *home* is the user's own cluster, set aside while an example or a row of the failure table is open.
//!
//! It is set aside whole, because a recording's code has no branches or undo history.

use playground_model::Selection;
use raft_sim::Code;

use super::example::ExampleState;
use super::link_end::LINK_END;
use super::workbench::Workbench;
use super::{Action, SavedHome, Session};

impl Session {
    /// What a reload needs in order to return home.
    pub fn saved_home(&self) -> Option<SavedHome> {
        self.bench.clusters.home().map(|(_, home)| home.clone())
    }

    /// Recovers the home from [`Session::saved_home`], after a reload or the browser's Back or Forward. An invalid code
    /// is ignored.
    pub fn restore_home(&mut self, saved: SavedHome) {
        let Ok(code) = Code::decode(&saved.code) else {
            return;
        };
        let Code { recording, moment, .. } = code.for_this_engine(LINK_END);
        // Prefer a cluster in memory, because a code has neither branches nor an undo history.
        let is_on_screen = self.example.open().is_none() && *self.timeline().recording() == recording;
        if let Some(index) = self.bench.clusters.find(&recording, moment) {
            self.bench.clusters.set_home(index, saved);
        } else if !is_on_screen {
            // The history is replayed only if the user returns to it.
            let mut session = Session::with_bench(Workbench::replay(recording));
            session.restore_instruction(&saved.first_steps, Default::default());
            session.bench.inherit();
            self.bench
                .clusters
                .push(session.bench.into_cluster().at(moment, moment));
            if let Some(index) = self.bench.clusters.previous() {
                self.bench.clusters.set_home(index, saved);
            }
        }
        self.bench.scenes.invalidate_all();
    }

    /// Returns to the cluster that a code describes, if it is still in memory, and says whether it is. Opening the code
    /// instead would lose the cluster's branches and its undo history.
    pub fn return_to(&mut self, code: &str) -> bool {
        let Ok(Code { recording, moment, .. }) = Code::decode(code) else {
            return false;
        };
        let is_on_screen = self.example.open().is_none()
            && self.bench.undo_stack.has_changes()
            && *self.timeline().recording() == recording
            && moment <= self.timeline().end();
        if let Some(index) = self.bench.clusters.find(&recording, moment) {
            self.return_to_cluster(index);
        } else if is_on_screen {
            self.bench.playhead.jump_to(moment);
        } else {
            return false;
        }
        self.bench.clusters.forget_home();
        self.update(Action::Pause);
        true
    }

    /// Closes the example or the outage, and shows the user's own cluster again. If there is none, the example's
    /// cluster stays. Redo leads to whatever the user has done in the example.
    pub(super) fn return_home(&mut self) {
        let Some((index, home)) = self.bench.clusters.home() else {
            return self.example.close(self.bench.timeline());
        };
        let shows_failures = home.shows_failures;
        self.return_to_cluster(index);
        self.bench.clusters.forget_later();
        if shows_failures {
            self.bench.select(Selection::Failures);
        }
    }

    fn return_to_cluster(&mut self, index: usize) {
        self.example = ExampleState::None;
        self.bench.playhead.pause();
        self.bench.go_to_cluster(index);
    }
}

#[cfg(test)]
mod tests {
    use playground_model::first_steps::Prompt;
    use playground_model::zones::parse_zones;
    use playground_text::Lang;
    use playground_view::library;

    use super::*;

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
        assert!(!session.return_to(&session.code()));
        assert!(session.return_to(&code));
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
        reloaded.restore_home(saved);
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
    fn redo_into_an_example_makes_the_cluster_the_home_again() {
        let mut session = session_with_branches();
        let code = session.code();
        open_example(&mut session, "roles");
        open_example(&mut session, "split-vote");
        for action in [
            Action::Undo,
            Action::Undo,
            Action::Redo,
            Action::Redo,
            Action::CloseExample,
        ] {
            session.update(action);
        }
        assert_eq!(session.code(), code);
    }

    #[test]
    fn a_code_of_the_cluster_on_screen_keeps_its_branches() {
        let mut session = session_with_branches();
        let code = session.code();
        session.update(Action::SeekTo { us: 0 });
        assert!(session.return_to(&code));
        assert_eq!((session.code(), session.scene().branches), (code, 1));
    }

    #[test]
    fn a_reload_leaves_no_opening_to_undo_to() {
        let mut reloaded = Session::opening_result();
        reloaded.open_code(&session_with_branches().code()).unwrap();
        assert_eq!(reloaded.scene().undo, None);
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
    fn closing_leads_home_whatever_the_reader_has_started_in_the_example() {
        let new_cluster = Action::SetServers { servers: 7 };
        for actions in [
            vec![new_cluster.clone()],
            vec![new_cluster.clone(), Action::ReturnToExample],
            vec![new_cluster, Action::WriteNext, Action::Reset { seed: 5 }],
        ] {
            let mut session = session_with_branches();
            let code = session.code();
            open_example(&mut session, "roles");
            actions.iter().for_each(|action| session.update(action.clone()));
            session.update(Action::CloseExample);
            assert_eq!((session.code(), session.scene().branches), (code, 1), "{actions:?}");
        }
    }

    #[test]
    fn closing_leads_home_after_undo_has_been_there() {
        let opens: [fn(&mut Session); 2] = [
            |session| session.update(Action::ReturnToExample),
            |session| open_example(session, "split-vote"),
        ];
        for open in opens {
            let mut session = session_with_branches();
            open_example(&mut session, "roles");
            session.update(Action::Undo);
            session.update(Action::WriteNext);
            let code = session.code();
            open(&mut session);
            session.update(Action::CloseExample);
            assert_eq!(session.code(), code);
        }
    }

    #[test]
    fn a_cluster_that_the_reader_has_only_chosen_is_kept_for_an_example_or_a_link() {
        let mut session = Session::new(1);
        session.update(Action::SetServers { servers: 7 });
        let code = session.code();
        open_example(&mut session, "roles");
        session.update(Action::CloseExample);
        assert_eq!(session.code(), code);
        session.open_code(&Session::new(2).code()).unwrap();
        session.update(Action::Undo);
        assert_eq!(session.code(), code);
    }

    #[test]
    fn closing_keeps_the_home_that_undo_has_returned_to() {
        let mut session = session_with_branches();
        open_example(&mut session, "roles");
        session.update(Action::Undo);
        session.update(Action::WriteNext);
        let code = session.code();
        session.update(Action::CloseExample);
        assert_eq!(session.code(), code);
    }
}
