//! The *opening* is the history that plays on a first visit and in a plain embed: an uncontested election and one
//! write.
//!
//! The opening is an ordinary recording. Its seed is fixed, because about half of all random first elections have
//! several candidates. The user's first command replaces whatever is still to come, so that no unseen branch is left
//! behind.

use std::cell::RefCell;
use std::ops::Range;

use raft_core::{Instant, NodeId};
use raft_sim::{ClientId, Command, Config, Recording, Timeline};

/// The seeds to try, in order. The first one suits the default cluster, and stored links to its opening have it.
const SEEDS: Range<u64> = 19..1_000;
const LEADER: NodeId = NodeId(1);
/// The time from the start until S1 times out.
const LEAD_IN_US: u64 = 120_000;
/// The time from S1's election until the write.
const PAUSE_US: u64 = 70_000;
/// This long after the write, every server knows that it is committed.
const RESULT_US: u64 = 150_000;

/// A cluster's opening. A cluster with zones or a workload has none, nor does one whose network is too bad for it.
pub(crate) fn recording(config: &Config) -> Option<Recording> {
    SEEDS.into_iter().find_map(|seed| with_seed(config, seed))
}

/// The opening with this seed, if S1 wins its first election with every vote.
fn with_seed(config: &Config, seed: u64) -> Option<Recording> {
    if !config.zones.is_empty() || config.workload.is_some() {
        return None;
    }
    let mut timeline = Timeline::new(config.clone(), seed);
    let deadline = Instant(config.raft.election_timeout_us_max);
    while timeline.world().leader().is_none() {
        if timeline.next_step_at()? > deadline {
            return None;
        }
        timeline.step_forward();
    }
    timeline.advance_to(timeline.world().now().after_us(PAUSE_US));
    let is_unanimous = timeline
        .world()
        .running_nodes()
        .all(|node| node.current_term().0 == 1 && node.voted_for() == Some(LEADER));
    is_unanimous.then(|| {
        timeline.record(Command::put(ClientId(1), "x", "1").to(LEADER));
        timeline.recording().clone()
    })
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
    let history = timeline.recording();
    !history.commands.is_empty() && timeline.world().now() < result_at(history) && given_commands(history) > 0
}

/// Whether this is the opening, without any command by the user.
pub(crate) fn is_untouched(history: &Recording) -> bool {
    history.commands.len() == 1 && given_commands(history) == 1
}

/// How many of a recording's commands are the opening's rather than the user's.
pub(crate) fn given_commands(history: &Recording) -> usize {
    // The latest result is kept, because finding an opening simulates an election.
    thread_local! {
        static LATEST: RefCell<Option<(Config, u64, Option<Recording>)>> = const { RefCell::new(None) };
    }
    if !SEEDS.contains(&history.seed) || history.commands.is_empty() {
        return 0;
    }
    LATEST.with_borrow_mut(|latest| {
        let Recording { config, seed, .. } = history;
        latest.take_if(|known| (&known.0, &known.1) != (config, seed));
        let (.., opening) = latest.get_or_insert_with(|| (config.clone(), *seed, with_seed(config, *seed)));
        match opening {
            Some(opening) if history.commands.starts_with(&opening.commands) => opening.commands.len(),
            _ => 0,
        }
    })
}

#[cfg(test)]
mod tests {
    use playground_model::first_steps::Prompt;
    use playground_text::Lang;
    use playground_view::headline;

    use super::*;
    use crate::session::{Action, Session, read_options};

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

    fn opening_of(nodes: u64, election_timeout: u64) -> Session {
        let [nodes, election_timeout] = [nodes, election_timeout].map(|number| number.to_string());
        let (config, _) = read_options([("nodes", &*nodes), ("election-timeout", &*election_timeout)]);
        let mut session = Session::with_config(config, 7);
        session.start_opening();
        session
    }

    #[test]
    fn the_default_cluster_keeps_the_seed_of_its_links() {
        assert_eq!(opening_of(5, 150).seed(), 19);
    }

    #[test]
    fn every_cluster_opens_with_one_candidate_and_a_write_in_every_log() {
        for nodes in 1..=Config::SERVERS_MAX {
            for election_timeout in [100, 101, 120, 150, 333, 1_000, 10_000] {
                let mut session = opening_of(nodes, election_timeout);
                let cluster = format!("{nodes} servers, {election_timeout} ms");
                assert!(session.is_opening_under_way(), "{cluster}");
                session.finish_opening();
                assert!(!session.is_opening_under_way(), "{cluster}");
                for node in session.world().running_nodes() {
                    let found = (node.current_term().0, node.voted_for(), node.commit_index().0);
                    assert_eq!(found, (1, Some(LEADER), 2), "{cluster}");
                }
                assert_eq!(session.holds("everybody has x=1"), Ok(true), "{cluster}");
            }
        }
    }

    #[test]
    fn a_cluster_with_zones_or_a_workload_keeps_its_history() {
        for option in [("zones", "2+1"), ("writes-per-second", "10"), ("loss", "100")] {
            let mut session = Session::with_config(read_options([option]).0, 7);
            let code = session.code();
            session.start_opening();
            session.finish_opening();
            assert_eq!(session.code(), code, "{option:?}");
        }
    }

    #[test]
    fn the_pending_write_is_canceled_wherever_the_cursor_is() {
        for is_rewound in [false, true] {
            for interfere in [Session::cancel_opening_write, |session: &mut Session| {
                session.update(Action::Crash { server: 3 });
            }] {
                let mut session = opening_of(3, 150);
                let start_us = session.now_us();
                play_and_collect_headlines(&mut session, 3);
                if is_rewound {
                    session.update(Action::SeekTo { us: start_us });
                }
                interfere(&mut session);
                assert!(!session.is_opening_under_way());
                session.update(Action::SeekTo { us: 2_000_000 });
                assert!(session.scene().clients.is_empty());
            }
        }
    }

    #[test]
    fn a_write_that_has_been_sent_stays() {
        let mut session = opening_of(3, 150);
        session.finish_opening();
        session.update(Action::SeekTo { us: 0 });
        session.cancel_opening_write();
        session.update(Action::SeekTo { us: 2_000_000 });
        assert_eq!(session.holds("everybody has x=1"), Ok(true));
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
