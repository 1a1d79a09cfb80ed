//! Does an action's simulating in advance and in small pieces, so that the page stays responsive.
//!
//! A few actions can need up to an hour of history: a seek beyond the end, and whatever leads to a code, or to a branch
//! or a cluster without checkpoints. Preparing them changes no history, but lets a seek go further than it can at once.

use std::rc::Rc;

use playground_model::Action;
use playground_text::{Text, controls};
use raft_sim::{Code, Instant};

use super::undo::State;
use super::{LinkReplay, Session};

/// How far a seek goes beyond the end of the history in one piece.
const SEEK_PIECE_US: u64 = 500_000;
/// This makes a piece of a code's replay as long as a piece of a branch.
const ADVANCES_PER_PIECE: usize = 10;

/// The time that a simulation has reached, and the time at which it ends. `None` if it is over.
type Progress = Option<[Instant; 2]>;

/// A valid code, decoded once for all the pieces.
#[derive(Debug)]
pub struct Destination {
    text: Rc<str>,
    code: Code,
}

impl Destination {
    pub fn decode(text: &str) -> Option<Destination> {
        let code = Code::decode(text).ok()?;
        Some(Destination {
            text: text.into(),
            code,
        })
    }
}

/// The history of a code that the session is about to open.
#[derive(Debug)]
pub(super) struct PreparedCode {
    code: Rc<str>,
    replay: LinkReplay,
    /// Set once the replay is over.
    session: Option<Session>,
}

impl Session {
    /// Simulates the next piece for an action, and describes the progress. Returns `None` once the action is quick.
    pub fn prepare(&mut self, action: &Action) -> Option<Text> {
        let undo_stack = &self.bench.undo_stack;
        let progress = match *action {
            Action::SeekTo { us } => self.prepare_seek(self.within_link(us)),
            // The reader can compare at any time of the current branch.
            Action::Compare(Some(index)) => self.prepare_branch(index, self.timeline().end().at),
            Action::SwitchBranch(index) => self.prepare_switch(index),
            Action::CycleBranches => self.prepare_switch(0),
            Action::Undo => {
                let state = undo_stack.undo_target(self.timeline().recording());
                self.prepare_return(state, self.previous_cluster())
            }
            Action::Redo => self.prepare_return(undo_stack.redo_target(), self.bench.clusters.next()),
            Action::CloseExample => self.prepare_return(None, self.bench.clusters.home().map(|(index, _)| index)),
            Action::ReturnToExample | Action::GoToStop(_) | Action::GoToMoment(_) => {
                let recording = self.example.open()?.recording();
                let has_left = recording != self.timeline().recording();
                let mut branches = self.timeline().branches().iter();
                self.prepare_switch(branches.rposition(|branch| has_left && branch.recording == *recording)?)
            }
            Action::ResumeFirstSteps => {
                let code = Rc::clone(&self.bench.first_steps.departure.as_ref()?.code);
                self.prepare_replay(&code)
            }
            _ => None,
        };
        progress.map(describe)
    }

    /// Like [`Session::prepare`], for [`Session::return_to`].
    pub fn prepare_return_to(&mut self, Destination { code, .. }: &Destination) -> Option<Text> {
        let index = self.bench.clusters.find(&code.recording, code.moment)?;
        self.bench.clusters.prepare(index).map(describe)
    }

    /// Like [`Session::prepare`], for [`Session::leave_example_for`].
    pub fn prepare_experiment(&mut self, Destination { text, code }: &Destination) -> Option<Text> {
        let progress = match self.experiment_in_memory(code) {
            Some(index) => self.bench.clusters.prepare(index),
            None => self.prepare_replay(text),
        };
        progress.map(describe)
    }

    /// A session that has replayed a code, unless the code is invalid.
    pub(super) fn take_replayed(&mut self, code: &str) -> Option<Session> {
        while self.prepare_replay(code).is_some() {}
        self.prepared_code.take()?.session
    }

    fn prepare_replay(&mut self, code: &str) -> Progress {
        self.prepared_code.take_if(|prepared| *prepared.code != *code);
        let prepared = match &mut self.prepared_code {
            Some(prepared) => prepared,
            none => none.insert(Box::new(PreparedCode {
                code: code.into(),
                replay: LinkReplay::new(code).ok()?,
                session: None,
            })),
        };
        if prepared.session.is_none() {
            let replayed = (0..ADVANCES_PER_PIECE).find_map(|_| prepared.replay.advance());
            prepared.session = replayed.map(|(session, _)| session);
        }
        prepared.session.is_none().then(|| prepared.replay.times())
    }

    fn prepare_seek(&mut self, until_us: u64) -> Progress {
        // A comparison is redrawn after each seek, so the other branch has to keep up.
        let compared = self.bench.time_view.compared();
        if let Some([now, _]) = compared.and_then(|index| self.prepare_branch(index, self.timeline().end().at)) {
            return Some([now, Instant(until_us.max(self.end_us()))]);
        }
        let us = self.end_us() + SEEK_PIECE_US;
        if us >= until_us {
            return None;
        }
        self.update(Action::SeekTo { us });
        (self.end_us() >= us).then_some([Instant(us), Instant(until_us)])
    }

    /// Prepares the state if there is one to restore, or else the cluster at this position.
    fn prepare_return(&mut self, state: Option<State>, cluster: Option<usize>) -> Progress {
        match state {
            Some(State { recording, end, .. }) => self.bench.playhead.prepare_restore(&recording, end),
            None => self.bench.clusters.prepare(cluster?),
        }
    }

    fn prepare_switch(&mut self, index: usize) -> Progress {
        self.prepare_branch(index, self.timeline().branches().get(index)?.end.at)
    }

    fn prepare_branch(&mut self, index: usize, until: Instant) -> Progress {
        Some([self.bench.playhead.prepare_branch(index, until)?, until])
    }
}

fn describe([now, until]: [Instant; 2]) -> Text {
    controls::simulating(now.0 / 1_000_000, until.0 / 1_000_000)
}

#[cfg(test)]
mod tests {
    use playground_text::Lang;
    use playground_view::library;

    use super::*;

    const LONG_US: u64 = 50_000_000;

    /// Five branches, each of which leaves the previous one early and then goes on for long.
    fn with_long_branches() -> Session {
        let mut session = Session::new(7);
        for server in 1..=5 {
            session.update(Action::SeekTo { us: server * 1_000_000 });
            session.update(Action::Toggle { server: server % 2 + 1 });
            session.update(Action::WriteNext);
            session.update(Action::SeekTo { us: LONG_US });
        }
        session
    }

    /// Carries out the actions with and without preparation, and returns which of them have needed several pieces.
    fn are_sliced(start: fn() -> Session, actions: &[Action]) -> Vec<bool> {
        let [mut prepared, mut plain] = [start(), start()];
        let is_sliced = |action: &Action| {
            let pieces = std::iter::from_fn(|| prepared.prepare(action)).count();
            prepared.update(action.clone());
            plain.update(action.clone());
            assert_eq!(prepared.code(), plain.code(), "{action:?}");
            assert_eq!(prepared.timeline().end(), plain.timeline().end(), "{action:?}");
            assert_eq!(prepared.timeline().milestones(), plain.timeline().milestones());
            assert_eq!(prepared.scene().branch_list, plain.scene().branch_list, "{action:?}");
            pieces > 1
        };
        actions.iter().map(is_sliced).collect()
    }

    #[test]
    fn only_an_old_branch_needs_a_replay() {
        let sliced = are_sliced(with_long_branches, &[Action::SwitchBranch(3), Action::SwitchBranch(0)]);
        assert_eq!(sliced, [false, true]);
    }

    #[test]
    fn a_comparison_takes_a_branch_beyond_its_end_but_a_switch_does_not() {
        let actions = [
            Action::SeekTo { us: 2 * LONG_US },
            Action::TogglePanel(playground_model::TimePanel::Branches),
            Action::Compare(Some(3)),
            Action::SeekTo { us: 3 * LONG_US },
            Action::Compare(Some(3)),
            Action::SwitchBranch(3),
        ];
        let sliced = are_sliced(with_long_branches, &actions);
        assert_eq!(sliced, [true, false, true, true, false, false]);
    }

    #[test]
    fn undo_and_redo_replay_the_branches_that_they_return_to() {
        let actions = [vec![Action::Undo; 8], vec![Action::Redo; 8]].concat();
        let sliced = are_sliced(with_long_branches, &actions);
        assert!(!sliced[0] && sliced.contains(&true), "{sliced:?}");
    }

    #[test]
    fn redo_replays_a_history_that_no_branch_has_kept() {
        let start = || {
            let mut session = Session::new(7);
            for action in [Action::WriteNext, Action::SeekTo { us: LONG_US }, Action::WriteNext] {
                session.update(action);
            }
            session
        };
        let sliced = are_sliced(start, &[Action::Undo, Action::Undo, Action::Redo, Action::Redo]);
        assert_eq!(sliced, [false, false, true, false]);
    }

    #[test]
    fn resuming_the_first_steps_replays_their_history() {
        let start = || {
            let mut session = with_long_branches();
            session.update(Action::ToggleRandomFaults);
            session
        };
        assert_eq!(are_sliced(start, &[Action::ResumeFirstSteps]), [true]);
    }

    fn in_example(mut session: Session) -> Session {
        let example = library(Lang::En).find("split-vote").unwrap();
        session.update(Action::OpenExample { example, stop: 0 });
        session
    }

    #[test]
    fn a_reloaded_home_is_replayed_only_when_the_example_closes() {
        let own = with_long_branches();
        let (code, hash) = (own.code(), own.trace_hash());
        let mut reloaded = in_example(Session::new(1));
        reloaded.restore_home(in_example(own).saved_home().unwrap());
        assert!(std::iter::from_fn(|| reloaded.prepare(&Action::CloseExample)).count() > 1);
        reloaded.update(Action::CloseExample);
        assert_eq!((reloaded.code(), reloaded.trace_hash()), (code, hash));
    }

    #[test]
    fn going_back_replays_a_distant_cluster() {
        let mut session = with_long_branches();
        let code = session.code();
        (0..12).for_each(|seed| session.update(Action::Reset { seed }));
        let destination = Destination::decode(&code).unwrap();
        assert!(std::iter::from_fn(|| session.prepare_return_to(&destination)).count() > 1);
        assert!(session.return_to(&code));
        assert_eq!((session.code(), session.scene().branches), (code, 4));
    }

    #[test]
    fn a_reloaded_experiment_is_replayed_once() {
        let mut before = in_example(Session::new(1));
        before.update(Action::Toggle { server: 1 });
        before.update(Action::SeekTo { us: LONG_US });
        let code = before.code();
        let destination = Destination::decode(&code).unwrap();

        let mut reloaded = in_example(Session::new(1));
        assert!(std::iter::from_fn(|| reloaded.prepare_experiment(&destination)).count() > 1);
        assert_eq!(reloaded.prepare_experiment(&destination), None);
        reloaded.leave_example_for(&code);
        assert_eq!(reloaded.code(), code);
    }

    #[test]
    fn undo_replays_a_distant_cluster() {
        let start = || {
            let mut session = with_long_branches();
            (0..12).for_each(|seed| session.update(Action::Reset { seed }));
            session
        };
        let sliced = are_sliced(start, &vec![Action::Undo; 11]);
        assert!(matches!(sliced[..], [false, .., true]), "{sliced:?}");
    }
}
