//! Opens a link in small pieces, because replaying a long history takes many seconds.
//!
//! The caller calls [`LinkReplay::advance`] until it returns a session. The first calls convert the link's code for
//! this version of the simulator, and the later ones replay its recording.

use playground_text::{Text, controls, problems};
use raft_sim::{Code, CodeError, Conversion, Instant, Moment};

use super::Session;
use super::link_end::LINK_END;
use super::playhead::Playhead;
use super::workbench::Workbench;

/// Whether a replay shows what the link's author saw.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Replay {
    Exact,
    /// The link was made with another version of the program.
    Differs,
    /// The link goes beyond one hour, and the replay stopped there.
    TooLate,
    /// The link goes beyond the step limit, and the replay stopped there.
    TooManySteps,
}

impl Replay {
    /// The message for the user, if there is a problem.
    pub fn problem(self) -> Option<Text> {
        match self {
            Replay::Exact => None,
            Replay::Differs => Some(problems::other_version()),
            Replay::TooLate => Some(problems::beyond_one_hour()),
            Replay::TooManySteps => Some(problems::beyond_step_limit()),
        }
    }
}

#[derive(Debug)]
pub struct LinkReplay {
    conversion: Conversion,
    /// Set once the code is converted.
    converted: Option<(Code, Workbench)>,
    /// Where the replay ends, in the steps of the engine that made the code.
    until: Moment,
}

impl LinkReplay {
    /// The number of steps per call of [`LinkReplay::advance`].
    pub const STEPS: u64 = 200;

    /// Fails if the text is not a valid code.
    pub fn new(code: &str) -> Result<LinkReplay, CodeError> {
        let code = Code::decode(code)?;
        Ok(LinkReplay {
            until: Moment {
                at: code.moment.at.min(LINK_END.at),
                ..code.moment
            },
            conversion: Conversion::new(code, LINK_END),
            converted: None,
        })
    }

    /// Replays the next piece. After the last one, returns the session at the link's moment, or as far as the
    /// limits allow.
    pub fn advance(&mut self) -> Option<(Session, Replay)> {
        let Some((code, bench)) = &mut self.converted else {
            let code = self.conversion.advance(LinkReplay::STEPS)?;
            let bench = Workbench::replay(code.recording.clone());
            self.converted = Some((code, bench));
            return None;
        };

        let replay = replay_piece(code, &mut bench.playhead)?;
        let (_, bench) = self.converted.take()?;
        Some((Session::with_bench(bench), replay))
    }

    /// About how many steps the whole replay takes.
    pub fn steps(&self) -> u64 {
        self.until.step
    }

    pub fn progress(&self) -> Text {
        let [now, until] = self.times();
        controls::replaying(now.0 / 1_000_000, until.0 / 1_000_000)
    }

    /// The time that the replay has reached, and the time at which it ends.
    pub(super) fn times(&self) -> [Instant; 2] {
        let now_us = self.converted.as_ref().map_or(0, |(_, bench)| bench.playhead.now_us());
        [Instant(now_us), self.until.at]
    }
}

/// Plays at most [`LinkReplay::STEPS`] steps toward the code's moment. Returns `None` if it must be called again.
fn replay_piece(code: &Code, playhead: &mut Playhead) -> Option<Replay> {
    let is_too_late = code.moment.at > LINK_END.at;
    let target = if is_too_late {
        // Stop at the time limit, whichever step that is.
        Moment {
            step: u64::MAX,
            ..LINK_END
        }
    } else {
        code.moment
    };
    while playhead.world().steps() < target.step.min(LINK_END.step) && playhead.has_step_until(target.at) {
        playhead.step();
        if playhead.world().steps().is_multiple_of(LinkReplay::STEPS) {
            return None;
        }
    }

    if playhead.world().steps() == LINK_END.step && target.step > LINK_END.step {
        playhead.finish_jump();
        return Some(Replay::TooManySteps);
    }
    playhead.skip_to(target);
    let replay = if is_too_late {
        Replay::TooLate
    } else if code.matches(playhead.world().trace_hash()) {
        Replay::Exact
    } else {
        Replay::Differs
    };
    Some(replay)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::Action;

    fn busy_session() -> Session {
        let mut session = Session::new(7);
        session.update(Action::SetWritesPerSecond { writes: 10 });
        session.update(Action::SeekTo { us: 1_000_000 });
        session.update(Action::Crash { server: 2 });
        session.update(Action::SeekTo { us: 3_000_000 });
        session.update(Action::WriteNext);
        session.update(Action::SeekTo { us: 3_456_789 });
        session
    }

    #[test]
    fn a_link_shows_exactly_what_its_author_saw() {
        let session = busy_session();
        let mut other = Session::new(1);
        other.update(Action::SetSlowdown { milli: 1_000 });
        assert_eq!(other.open_code(&session.code()), Ok(Replay::Exact));
        assert_eq!(other.trace_hash(), session.trace_hash());
        assert_eq!(other.timeline().moment(), session.timeline().moment());
        assert_eq!(other.timeline().recording(), session.timeline().recording());
        assert!(other.scene().story.len() > 5, "the story is rebuilt too");
        assert_eq!(other.scene().slowdown_milli, 1_000, "the user's speed stays");
        assert_eq!(other.code(), session.code());
    }

    #[test]
    fn an_invalid_code_changes_nothing() {
        let mut session = busy_session();
        let before = session.code();
        for text in ["", "v1", "v1.", "v1.!", "v9.AAAA", &before[..before.len() - 3]] {
            let error = Code::decode(text).expect_err("the code is invalid");
            assert_eq!(session.open_code(text).err(), Some(error), "{text}");
            assert_eq!(session.code(), before);
        }
    }

    #[test]
    fn a_replay_that_differs_is_shown_and_announced() {
        let session = busy_session();
        let mut code = Code::decode(&session.code()).unwrap();
        code.trace ^= 1;
        let mut other = Session::new(1);
        let differs = other.open_code(&code.encode());
        assert_eq!(differs, Ok(Replay::Differs));
        assert_eq!(differs.unwrap().problem(), Some(problems::other_version()));
        assert_eq!(other.trace_hash(), session.trace_hash());
    }

    #[test]
    fn a_replay_is_cut_short_after_an_hour() {
        // Nothing happens in an hour without servers.
        let mut quiet = Session::new(1);
        (1..=5).for_each(|server| quiet.update(Action::Crash { server }));
        let mut code = Code::decode(&quiet.code()).unwrap();
        code.moment.at.0 = u64::MAX;

        let mut other = Session::new(1);
        let cut_short = other.open_code(&code.encode());
        assert_eq!(cut_short, Ok(Replay::TooLate));
        assert_eq!(cut_short.unwrap().problem(), Some(problems::beyond_one_hour()));
        assert_eq!(other.now_us(), LINK_END.at.0);
    }
}
