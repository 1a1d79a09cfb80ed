//! The *opening* is the history that plays on a first visit: an uncontested election and one write.
//!
//! The opening is an ordinary recording. The user's first command replaces whatever is still to come.

use raft_core::Instant;
use raft_sim::{ClientId, Command, Config, Recording, Timeline};

/// In this seed's first election, S1 is the only candidate and gets every vote.
const SEED: u64 = 19;
/// The time from the start until S1 times out.
const LEAD_IN_US: u64 = 120_000;
/// The time from S1's election until the write.
const PAUSE_US: u64 = 70_000;
/// This long after the write, every server knows that it is committed.
const RESULT_US: u64 = 150_000;

/// Simulates until a leader is elected, waits briefly and records the write `x=1`.
pub(crate) fn recording() -> Recording {
    let mut timeline = Timeline::new(Config::default(), SEED);
    let leader = loop {
        timeline.step_forward();
        if let Some(leader) = timeline.world().leader() {
            break leader;
        }
    };
    timeline.advance_to(timeline.world().now().after_us(PAUSE_US));
    timeline.record(Command::put(ClientId(1), "x", "1").to(leader));
    timeline.recording().clone()
}

/// Where playback starts, given the opening's timeline before its first step.
pub(crate) fn start(timeline: &Timeline) -> Instant {
    let first_timeout = timeline.next_step_at().unwrap_or_default();
    Instant(first_timeout.0.saturating_sub(LEAD_IN_US))
}

/// When the opening's write has reached every log.
pub(crate) fn result_at(opening: &Recording) -> Instant {
    let (written, _) = opening.commands[0];
    written.at.after_us(RESULT_US)
}

/// Whether the history has the opening's write, and the cursor is before its [result](result_at).
pub(crate) fn is_under_way(timeline: &Timeline) -> bool {
    given_commands(timeline.recording()) > 0 && timeline.world().now() < result_at(timeline.recording())
}

/// Whether this is the opening, without any command by the user.
pub(crate) fn is_untouched(history: &Recording) -> bool {
    history.commands.len() == 1 && given_commands(history) == 1
}

/// How many of a recording's commands are the opening's rather than the user's.
pub(crate) fn given_commands(history: &Recording) -> usize {
    // Cached, because making the recording simulates an election.
    thread_local! {
        static OPENING: Recording = recording();
    }
    let is_opening = history.seed == SEED && OPENING.with(|opening| history.commands.starts_with(&opening.commands));
    // The opening has exactly one command: its write.
    usize::from(is_opening)
}

#[cfg(test)]
mod tests {
    use playground_model::first_steps::Prompt;
    use playground_text::Lang;
    use playground_view::headline;

    use crate::session::{Action, Session};

    const FRAME_US: u64 = 20_000;

    /// Plays, and returns each sentence with how long it is shown, in milliseconds of real time.
    fn play_and_collect_headlines(session: &mut Session, seconds: u64) -> Vec<(String, u64)> {
        let mut all: Vec<(String, u64)> = Vec::new();
        session.update(Action::Play);
        for _ in 0..seconds * 1_000_000 / FRAME_US {
            session.tick(FRAME_US);
            let sentence = headline(&session.scene(), playground_model::Layers::DEFAULT)
                .main
                .text(Lang::En);
            match all.last_mut().filter(|(last, _)| *last == sentence) {
                Some((_, ms)) => *ms += FRAME_US / 1_000,
                None => all.push((sentence, 0)),
            }
        }
        all
    }

    #[test]
    fn the_opening_tells_an_election_and_a_write_in_sentences_that_can_be_read() {
        let sentences = play_and_collect_headlines(&mut Session::opening(), 30);
        let expected = [
            "No server leads yet, so each one waits for its timer.",
            "S1 timed out and asks the others for their votes.",
            "S1 is the leader, with a majority of the votes.",
            "A client writes x=1, which S1 must copy to the others.",
            "A majority has stored x=1, so it is committed.",
            "Every log has x=1, and S1’s heartbeats keep it in charge.",
        ];
        assert!(sentences.iter().map(|(text, _)| text).eq(expected), "{sentences:#?}");
        assert!(sentences.iter().all(|&(_, ms)| ms >= 1_200), "{sentences:#?}");
    }

    #[test]
    fn the_opening_is_an_ordinary_recording_and_not_the_readers_work() {
        let mut session = Session::opening_result();
        let scene = session.scene();
        assert!(scene.logs.iter().all(|log| log.commit_index == 2));
        assert!(!scene.playing);
        assert!(scene.undo.is_none());
        assert_eq!(scene.first_steps, Prompt::Invitation);

        let (copy, _) = Session::with_code(&session.code()).unwrap();
        assert_eq!(copy.trace_hash(), session.trace_hash());
    }

    #[test]
    fn interfering_cancels_the_write_and_leaves_no_branch() {
        let mut session = Session::opening();
        play_and_collect_headlines(&mut session, 3);
        session.update(Action::Toggle { server: 1 });
        play_and_collect_headlines(&mut session, 30);
        let scene = session.scene();
        assert!(scene.leader.is_some() && scene.clients.is_empty());
        assert_eq!(scene.branches, 0);
    }

    #[test]
    fn choosing_a_speed_ends_the_pacing() {
        let mut session = Session::opening();
        session.update(Action::SetSlowdown { milli: 10_000 });
        let start_us = session.now_us();
        play_and_collect_headlines(&mut session, 2);
        assert_eq!(session.now_us() - start_us, 200_000);
    }
}
