//! The last row of `rules.md`. PreVote is an option, so there is no violation to search for. Instead, one fixed history
//! is played with and without it, and the elections are counted.

use raft_core::Reason;
use raft_sim::{Command, Config, Event, EventKind, Instant, Moment, NodeId, Observer, Recording, World};

use super::format_seconds;
use crate::report::link;
use crate::script::{TimedHistory, play_through};

pub(super) const PRE_VOTE_EXPLANATION: &str = "- **pre-vote** is an option, not a rule. \
    S1, S2 and S3 can reach each other, but S4 can only \
    reach S2, and S5 can only reach S3. Without pre-votes, S4 and S5 never hear from most leaders, so they keep \
    campaigning and depose one leader after another with their higher terms. With pre-votes, there are no elections \
    after the links are cut, because a server that is hearing from a leader does not grant a pre-vote.\n";

/// When the links are cut in the history for PreVote, which ends a minute later.
const CUT_AT: Instant = Instant(1_000_000);
const ENDS_AT: Instant = Instant(61_000_000);

pub(super) fn pre_vote_row() -> String {
    let recording = record_partly_connected_cluster();
    let without_pre_vote = count_elections(&recording, false);
    let moment = end_of_the_minute(&recording);
    let code = link(&recording, moment);
    let commands = recording.commands.len();
    format!(
        "| pre-vote (option) | servers campaign without asking for pre-votes \
         | a stable leader: {without_pre_vote} elections in a minute instead of {} | 1 | {commands} | {} | `{code}` |",
        count_elections(&recording, true),
        format_seconds(moment),
    )
}

/// Five servers with a leader. Then server 4 reaches only server 2, and server 5 only server 3.
pub(super) fn record_partly_connected_cluster() -> Recording {
    let mut script = TimedHistory {
        config: Config {
            manual_retention: raft_core::Retention::ForNextLeader,
            ..Config::default()
        },
        seed: 0,
        commands: Vec::new(),
    };
    for (a, b) in [(1, 4), (1, 5), (2, 5), (3, 4), (4, 5)] {
        for (from, to) in [(a, b), (b, a)] {
            let (from, to) = (NodeId(from), NodeId(to));
            script.commands.push((CUT_AT, Command::Cut { from, to }));
        }
    }

    // Choose a seed that elects S1, S2 or S3, which still reach a majority after the cuts.
    let elects_connected_leader = |seed: &u64| {
        let mut world = World::without_properties(script.config.clone(), *seed);
        world.advance_to(CUT_AT, &mut ());
        world.leader().is_some_and(|leader| leader.0 <= 3)
    };
    script.seed = (0..100).find(elects_connected_leader).unwrap_or(0);
    play_through(&script, Instant(0)).0
}

pub(super) fn end_of_the_minute(recording: &Recording) -> Moment {
    let (_, world) = play_through(&TimedHistory::of(recording), ENDS_AT);
    world.moment()
}

/// The number of leaders elected in the minute after the links are cut.
pub(super) fn count_elections(recording: &Recording, pre_vote: bool) -> u64 {
    struct Counter(u64);
    impl Observer for Counter {
        fn observe(&mut self, event: Event) {
            let is_elected = matches!(event.kind, EventKind::Because(Reason::Elected { .. }));
            self.0 += u64::from(is_elected && event.at > CUT_AT);
        }
    }

    let mut config = recording.config.clone();
    config.raft.pre_vote = pre_vote;
    let mut world = World::new(config, recording.seed);
    let mut counter = Counter(0);
    for (moment, command) in &recording.commands {
        world.advance_to(moment.at, &mut counter);
        world.command(command, &mut counter);
    }
    world.advance_to(ENDS_AT, &mut counter);
    counter.0
}
