//! Requests from the embedding page, in the scenario language: run an instruction, test a condition, play until a goal.

use playground_text::{Text, problems};
use raft_scenario::{Phrase, PhraseError};

use super::example::solved_before;
use super::stop_condition::{StopCondition, Wait};
use super::{Action, Session};

/// How far ahead `skip_to` searches for its goal, in cluster time.
const SKIP_US_MAX: u64 = 60_000_000;
/// How far ahead `stop_when` searches, so that the director can pace the way to the goal.
const EXPECT_US_MAX: u64 = 3_000_000;

impl Session {
    /// Carries out an instruction, such as `time out S3`. The error says why nothing was done.
    pub fn perform<'a>(&mut self, instruction: impl Into<Phrase<'a>>) -> Result<(), Text> {
        let instruction = instruction.into();
        let commands = instruction.commands(self.timeline());
        let commands = commands.map_err(|error| problem(instruction, &error))?;
        // The new history shares the way to the goals behind the cursor, so the next goal can continue their passage.
        let mut goals = std::mem::take(&mut self.place.goals);
        goals.retain(|&goal| goal <= self.timeline().moment());
        self.update(Action::DoAll(commands));
        self.place.goals = goals;
        self.forget_episode();
        Ok(())
    }

    /// Whether a condition is true at the cursor. Fails if the text is not a valid condition.
    pub fn holds<'a>(&self, condition: impl Into<Phrase<'a>>) -> Result<bool, Text> {
        let condition = condition.into();
        let holds = condition.holds(self.timeline());
        holds.map_err(|error| problem(condition, &error))
    }

    /// Makes playback pause as soon as a goal is met, and keep going through any violation until then. If the goal is
    /// near, the way there is told line by line, which begins with the instructions that have just been carried out.
    /// Fails if the text is not a valid goal.
    pub fn stop_when<'a>(&mut self, goal: impl Into<Phrase<'a>>) -> Result<(), Text> {
        let goal = goal.into();
        let judge = goal.judge(self.timeline()).map_err(|error| problem(goal, &error))?;
        // Plan for the history that will play.
        self.in_example(|open, bench| open.leave_task_to_user(bench));
        self.follow_history();
        let expected = solved_before(
            &mut judge.clone(),
            self.timeline().recording(),
            self.now_us() + EXPECT_US_MAX,
        );
        self.forget_episode();
        self.place.stop_condition = StopCondition::Goal(Box::new(judge), expected);
        if let Some(expected) = expected {
            if self.bench.playhead.playback.is_paced() {
                self.bench.playhead.rewind_unreported_commands();
            }
            self.place.add_goal(self.timeline().moment(), expected);
            self.bench.scenes.invalidate_all();
        }
        Ok(())
    }

    /// Jumps to the moment at which [`Session::stop_when`] would pause. Fails if that is not within a minute.
    pub fn skip_to<'a>(&mut self, goal: impl Into<Phrase<'a>>) -> Result<(), Text> {
        let goal = goal.into();
        let mut judge = goal.judge(self.timeline()).map_err(|error| problem(goal, &error))?;
        let met = solved_before(&mut judge, self.timeline().recording(), self.now_us() + SKIP_US_MAX);
        let moment = met.ok_or_else(|| problems::never_met(goal.text).shortened())?;
        self.bench.playhead.jump_to(moment);
        self.update(Action::Pause);
        Ok(())
    }

    /// Cancels [`Session::stop_when`], and lets films play by themselves again.
    pub fn forget_stop(&mut self) {
        self.place.stop_condition = StopCondition::Nothing;
        self.forget_goals();
        self.bench.scenes.invalidate_all();
    }

    /// Call this when the page shows a trace instead of this session.
    pub fn interrupt_wait(&mut self) {
        self.place.stop_condition.interrupt();
    }

    /// How the wait for a goal ended, if it has ended since the last call.
    pub fn take_wait(&mut self) -> Option<Wait> {
        self.place.stop_condition.take_wait()
    }
}

fn problem(phrase: Phrase<'_>, error: &PhraseError) -> Text {
    problems::bad_phrase(phrase.text, error.describe()).shortened()
}

#[cfg(test)]
mod tests {
    use playground_text::Lang;

    use super::*;

    fn perform(session: &mut Session, instruction: &str) -> Result<(), String> {
        let done = session.perform(instruction);
        done.map_err(|problem| problem.text(Lang::En))
    }

    fn holds(session: &Session, condition: &str) -> bool {
        session.holds(condition) == Ok(true)
    }

    fn play_until(session: &mut Session, goal: &str, frame_us: u64) {
        assert!(session.stop_when(goal).is_ok());
        session.update(Action::Play);
        (0..100_000).for_each(|_| session.tick(frame_us));
        assert_eq!(session.take_wait(), Some(Wait::Reached));
        assert_eq!(session.take_wait(), None, "the end of a wait is reported once");
        assert!(!session.is_playing());
    }

    #[test]
    fn playback_stops_at_the_same_moment_at_any_frame_rate() {
        let [slow, fast] = [1_000, 250_000].map(|frame_us| {
            let mut session = Session::new(7);
            assert_eq!(perform(&mut session, "write x=1 by c1"), Ok(()));
            play_until(&mut session, "c1 was told x=1", frame_us);
            assert!(holds(&session, "c1 was told x=1 and the leader has x=1"));
            let told = session.timeline().moment();
            session.update(Action::StepBack);
            assert!(holds(&session, "not c1 was told x=1"));
            told
        });
        assert_eq!(slow, fast);
    }

    #[test]
    fn goals_can_have_a_duration_and_count_events_from_the_cursor() {
        let mut session = Session::new(7);
        play_until(&mut session, "somebody was elected", 16_000);
        assert_eq!(perform(&mut session, "isolate the leader"), Ok(()));
        play_until(&mut session, "somebody was elected", 16_000);
        let elected_us = session.now_us();
        play_until(&mut session, "two servers lead for 1 s", 16_000);
        assert_eq!(session.now_us(), elected_us + 1_000_000);
    }

    #[test]
    fn a_change_ends_the_wait_and_a_violation_does_not() {
        let mut session = Session::new(7);
        assert!(session.stop_when("S1 is down").is_ok());
        session.update(Action::Crash { server: 2 });
        assert_eq!(session.take_wait(), Some(Wait::Interrupted));
        for instruction in ["switch off majority", "partition S1, S3 | S4, S5"] {
            assert_eq!(perform(&mut session, instruction), Ok(()));
        }
        assert_eq!(perform(&mut session, "time out S1, S4"), Ok(()));
        play_until(&mut session, "violated election-safety for 100 ms", 16_000);
    }

    #[test]
    fn one_instruction_is_one_step_to_undo() {
        let mut session = Session::new(7);
        assert_eq!(perform(&mut session, "cut S1 <-> S2, S3"), Ok(()));
        assert!(holds(&session, "S1 cannot reach S3"));
        session.update(Action::Undo);
        assert!(holds(&session, "everybody can reach everybody"));
    }

    #[test]
    fn a_mistake_is_named_and_changes_nothing() {
        let mut session = Session::new(7);
        for (instruction, why) in [
            ("crsh S1", "crash"),
            ("crash S9", "there is no S9"),
            ("crash S1 twice", "column 10"),
            ("drop the next vote", "only a scenario"),
        ] {
            let problem = perform(&mut session, instruction).expect_err(instruction);
            assert!(problem.contains(instruction) && problem.contains(why), "{problem}");
        }
        assert!(session.recorded().0.commands.is_empty());
        let problem = session.holds("S1 dances").expect_err("no such condition");
        assert!(problem.text(Lang::En).contains("dances"), "{problem:?}");
        let problem = session.stop_when("").expect_err("an empty condition");
        assert!(problem.text(Lang::En).contains("expected"), "{problem:?}");
    }
}
