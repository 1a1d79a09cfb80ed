//! Whatever the reader presses, the lines belong to the history on screen, and every wait for a goal ends once.

use playground_session::model::library::Library;
use playground_session::session::{Action, Player, Recording, Session, Wait};
use playground_session::view::library;
use playground_text::Lang;
use raft_core::Random;

const SEEDS: u64 = 60;
const STEPS: usize = 60;
/// An instruction, if any, and a goal.
const COMMANDS: [(Option<&str>, &str); 3] = [
    (Some("crash S3"), "S3 is down for 300 ms"),
    (Some("crash S1"), "S1 is down"),
    (None, "not S2 is down for 100 ms"),
];
const BY_LINES: [Action; 6] = [
    Action::PreviousLine,
    Action::Backward,
    Action::Forward,
    Action::GoToLine(0),
    Action::GoToLine(1),
    Action::SkipToStop,
];

#[test]
#[ignore = "slow"]
fn the_place_belongs_to_one_history_under_random_input() {
    let library = library(Lang::En);
    let mut outcomes = Vec::new();
    for seed in 0..SEEDS {
        println!("seed {seed}");
        let mut reader = Reader::new(seed, &library);
        (0..STEPS).for_each(|_| reader.step());
        reader.play_to_goal();
        outcomes.extend(reader.outcomes);
    }
    assert!(outcomes.contains(&Wait::Reached));
    assert!(outcomes.contains(&Wait::Interrupted));
}

struct Reader {
    session: Session,
    random: Random,
    /// The history for which the last goal was set.
    planned_for: Option<Recording>,
    is_pending: bool,
    outcomes: Vec<Wait>,
}

impl Reader {
    fn new(seed: u64, library: &Library) -> Reader {
        let mut session = Session::opening_result();
        match [None, Some("partition"), Some("split-vote")][seed as usize % 3] {
            Some(id) => {
                let example = library.find(id).unwrap();
                session.update(Action::OpenExample {
                    example,
                    stop: seed as usize % 4,
                });
            }
            None => _ = session.show_first_steps(true),
        }
        Reader {
            session,
            random: Random::new(seed),
            planned_for: None,
            is_pending: false,
            outcomes: Vec::new(),
        }
    }

    fn step(&mut self) {
        match self.random.between(0, 9) {
            0 => self.command(),
            1..=4 => self.move_by_line(),
            5..=7 => self.press_anything(),
            _ => (0..self.random.between(1, 20)).for_each(|_| self.session.tick(250_000)),
        }
        self.check(false);
    }

    fn command(&mut self) {
        let (instruction, goal) = self.choose(&COMMANDS);
        self.session.forget_stop();
        self.is_pending = false;
        if instruction.is_some_and(|instruction| self.session.perform(instruction).is_err()) {
            return;
        }
        // A restart that is recorded ahead of the cursor can put the goal out of reach.
        let (mut copy, _) = Session::with_code(&self.session.code()).unwrap();
        if copy.skip_to(goal).is_err() {
            return;
        }
        self.session.stop_when(goal).unwrap();
        self.session.update(Action::Resume);
        self.planned_for = Some(self.session.recorded().0);
        self.is_pending = true;
    }

    fn move_by_line(&mut self) {
        let action = self.choose(&BY_LINES);
        let (before, _) = self.session.recorded();
        self.session.update(action);
        assert_eq!(self.session.recorded().0, before, "reading has changed the history");
    }

    fn press_anything(&mut self) {
        let us = self.random.between(0, self.session.end_us() + 100_000);
        let seed = self.random.next_u64();
        let action = self.choose(&[
            Action::NextLine,
            Action::TogglePlay,
            Action::StepBack,
            Action::SeekTo { us },
            Action::ToggleConstantSpeed,
            Action::GoToStop(1),
            Action::ReplayToStop,
            Action::ReturnToExample,
            Action::LeaveExample,
            Action::Toggle { server: 1 },
            Action::Toggle { server: 3 },
            Action::WriteNext,
            Action::Undo,
            Action::CycleBranches,
            Action::Reset { seed },
        ]);
        // Repeating a command that was rewound, or undoing that, interrupts although the recording stays equal.
        let may_interrupt = action.changes_cluster();
        self.session.update(action);
        self.check(may_interrupt);
    }

    fn play_to_goal(&mut self) {
        for _ in 0..2_000 {
            if !self.is_pending {
                return;
            }
            self.session.update(Action::Play);
            self.session.tick(250_000);
            self.check(false);
        }
        panic!("the wait never ends");
    }

    fn check(&mut self, may_interrupt: bool) {
        let is_same_history = self.planned_for.as_ref() == Some(self.session.timeline().recording());
        if let Some(outcome) = self.session.take_wait() {
            assert!(self.is_pending, "{outcome:?} without a wait");
            match outcome {
                Wait::Reached => assert!(is_same_history, "reached in another history"),
                Wait::Interrupted => assert!(may_interrupt || !is_same_history, "interrupted for no reason"),
            }
            self.is_pending = false;
            self.outcomes.push(outcome);
        }
        let tells_goal = self
            .session
            .scene()
            .lines
            .as_ref()
            .is_some_and(|lines| lines.lead_to_goal);
        assert!(is_same_history || !self.is_pending, "a wait has outlived its history");
        assert!(is_same_history || !tells_goal, "lines have outlived their history");
    }

    fn choose<T: Clone + std::fmt::Debug>(&mut self, options: &[T]) -> T {
        let chosen = &options[self.random.between(0, options.len() as u64 - 1) as usize];
        println!("  {chosen:?}");
        chosen.clone()
    }
}
