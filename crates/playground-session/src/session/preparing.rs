//! Does an action's simulating in advance and in small pieces, so that the page stays responsive.
//!
//! A few actions can need up to an hour of history: a seek beyond the end, and whatever leads to a branch or a cluster
//! that has lost its checkpoints. Preparing them changes no history, but lets a seek go further than it can at once.

use playground_model::Action;
use playground_text::{Text, controls};
use raft_sim::{Instant, Recording};

use super::Session;

/// How far a seek goes beyond the end of the history in one piece.
const SEEK_PIECE_US: u64 = 500_000;

/// The time that a simulation has reached, and the time at which it ends. `None` if it is over.
type Progress = Option<[Instant; 2]>;

impl Session {
    /// Simulates the next piece for an action, and describes the progress. Returns `None` once the action is quick.
    pub fn prepare(&mut self, action: &Action) -> Option<Text> {
        let undo_stack = &self.bench.undo_stack;
        let [now, until] = match *action {
            Action::SeekTo { us } => self.prepare_seek(self.within_link(us)),
            // The reader can compare at any time of the current branch.
            Action::Compare(Some(index)) => self.prepare_branch(index, self.timeline().end().at),
            Action::SwitchBranch(index) => self.prepare_switch(index),
            Action::CycleBranches => self.prepare_switch(0),
            Action::Undo => {
                let recording = undo_stack.undo_target(self.timeline().recording());
                self.prepare_return(recording, self.previous_cluster())
            }
            Action::Redo => self.prepare_return(undo_stack.redo_target(), self.bench.clusters.next()),
            Action::CloseExample => self.prepare_return(None, self.bench.clusters.home().map(|(index, _)| index)),
            Action::ReturnToExample | Action::GoToStop(_) | Action::GoToMoment(_) => {
                let recording = self.example.open()?.recording();
                let has_left = recording != self.timeline().recording();
                self.prepare_return(has_left.then(|| recording.clone()), None)
            }
            _ => None,
        }?;
        Some(controls::simulating(now.0 / 1_000_000, until.0 / 1_000_000))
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

    /// Prepares the branch with this recording if there is one to restore, or else the cluster at this position.
    fn prepare_return(&mut self, recording: Option<Recording>, cluster: Option<usize>) -> Progress {
        let Some(recording) = recording else {
            return self.bench.clusters.prepare(cluster?);
        };
        let mut branches = self.timeline().branches().iter();
        let index = branches.position(|branch| branch.recording == recording)?;
        self.prepare_switch(index)
    }

    fn prepare_switch(&mut self, index: usize) -> Progress {
        self.prepare_branch(index, self.timeline().branches().get(index)?.end.at)
    }

    fn prepare_branch(&mut self, index: usize, until: Instant) -> Progress {
        Some([self.bench.playhead.prepare_branch(index, until)?, until])
    }
}

#[cfg(test)]
mod tests {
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
