//! Bugs that students make are found and explained, and harmless habits raise no alarm.

use std::sync::atomic::{AtomicUsize, Ordering};

use raft_trace::run::{Answer, Failure, Input, Options, Outcome, Server, search};

use super::planted::find;
use super::server::{Bug, Raft};

/// Plants the bug in a correct server, and expects the report to name this cause, alone or among the possible ones.
fn check(bug: Bug, cause: &str) {
    let report = find(bug).to_string();
    let headings = [
        "  The cause:",
        "  The usual cause:",
        "  Possible causes:",
        "these common bugs:",
    ];
    let causes = headings.into_iter().find_map(|heading| report.split_once(heading));
    assert!(causes.is_some_and(|(_, causes)| causes.contains(cause)), "{report}");
}

macro_rules! causes {
    ($($test:ident: $bug:ident => $cause:literal,)*) => {
        $(#[test]
        fn $test() {
            check(Bug::$bug, $cause);
        })*
    };
}

causes! {
    stale_reply: CountsStaleReply => "reply from an earlier term",
    match_index_not_reset: KeepsMatchIndex => "keeps matchIndex",
    match_index_from_own_length: MatchFromOwnLength => "higher than what the follower acknowledged",
    acknowledgement_of_own_length: AcknowledgesOwnLength => "acknowledges more than the request",
    heartbeat_without_check: HeartbeatSkipsCheck => "without checking the previous entry",
    timer_reset_by_refusal: RefusalResetsTimer => "when it refuses a vote",
    timer_not_reset_by_heartbeat: HeartbeatKeepsTimer => "does not reset its election timer",
    vote_demands_term_and_length: DemandsTermAndLength => "at least as long",
    leader_without_heartbeats: NoHeartbeats => "sends no heartbeats",
    leader_keeps_its_role: LeaderKeepsRole => "does not become a follower",
    vote_never_cleared: NeverClearsVote => "does not clear its vote",
    vote_cleared_in_its_term: ClearsVoteInTerm => "clears its vote even though",
    stale_votes: CountsStaleVotes => "counts votes from earlier terms",
    nothing_saved: NeverSaves => "--without crashes",
    read_from_a_follower: FollowerReads => "not the leader answers reads",
    read_from_a_deposed_leader: ReadsLocally => "without confirming",
    write_acknowledged_early: RepliesBeforeCommit => "before it is committed",
    rejection_ignored: NeverSendsAgain => "does not lower nextIndex",
    fixed_timeout: FixedTimeout => "not randomized",
}

#[test]
fn a_register_that_starts_at_zero_breaks_the_protocol() {
    let make = || Box::new(Raft::new(Some(Bug::RegisterStartsAtZero))) as Box<dyn Server>;
    let error = search(&make, &Options::default(), &|_| ()).unwrap_err();
    assert!(error.to_string().contains("`value` must be null"), "{error}");
}

/// A correct server that addresses its peers in a different order each time.
struct MapOrder(Raft);

impl Server for MapOrder {
    fn call(&mut self, now_us: u64, input: &Input) -> Result<Answer, Failure> {
        static CALLS: AtomicUsize = AtomicUsize::new(0);
        let mut answer = self.0.call(now_us, input)?;
        let by = CALLS.fetch_add(1, Ordering::Relaxed) % 7 % answer.send.len().max(1);
        answer.send.rotate_left(by);
        Ok(answer)
    }
}

#[test]
fn messages_to_different_servers_can_come_in_any_order() {
    let options = Options {
        seeds: 1..3,
        ..Options::default()
    };
    let outcome = search(&|| Box::new(MapOrder(Raft::new(None))), &options, &|_| ());
    assert!(matches!(outcome, Ok(Outcome::Passed(_))), "{outcome:?}");
}

/// A correct server whose first election begins after a millisecond, because its clock starts almost at its timeout.
struct Hurried {
    raft: Raft,
    /// How far the server's clock jumps ahead after its start.
    ahead_us: u64,
}

impl Server for Hurried {
    fn call(&mut self, now_us: u64, input: &Input) -> Result<Answer, Failure> {
        let is_start = matches!(input, Input::Start { .. });
        let clock_us = if is_start { now_us } else { now_us + self.ahead_us };
        let mut answer = self.raft.call(clock_us, input)?;
        if is_start {
            self.ahead_us = answer.wake_us.unwrap() - now_us - 1_000;
        }
        answer.wake_us = answer.wake_us.map(|us| us.saturating_sub(self.ahead_us));
        Ok(answer)
    }
}

#[test]
fn a_hurried_first_election_is_not_taken_for_the_timeout() {
    let make = || {
        Box::new(Hurried {
            raft: Raft::new(None),
            ahead_us: 0,
        }) as Box<dyn Server>
    };
    let options = Options {
        seeds: 1..21,
        ..Options::default()
    };
    let outcome = search(&make, &options, &|_| ()).unwrap();
    assert!(matches!(outcome, Outcome::Passed(totals) if totals.commits > 20));
}
