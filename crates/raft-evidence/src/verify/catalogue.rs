//! The bounds that `verify` explores, and the rules that it shows to be necessary.
//!
//! A [`Bound`] limits how many timeouts, crashes and requests can happen on one path; the model checker tries every
//! interleaving of them. Each bound starts from three voters with empty logs and no events, and lists only what it
//! changes.

use raft_core::{Change, Configuration, ElectionStyle, Entry, NodeId, Payload, Rule, Rules, Term};

use super::bound::{Bound, LeaderRequest, Start};

/// A rule, and a bound in which a property is violated without it.
#[derive(Clone, Debug)]
pub struct NeededRule {
    pub rule: Rule,
    /// The violated property.
    pub breaks: &'static str,
    /// The bound, with all rules on.
    pub bound: Bound,
}

impl NeededRule {
    pub fn without_rule(&self) -> Bound {
        self.bound.with_rules(Rules::ALL.without(self.rule))
    }
}

const ELECTION_SAFETY: &str = "Election Safety";
const LOG_MATCHING: &str = "Log Matching";
const LEADER_COMPLETENESS: &str = "Leader Completeness";
const LINEARIZABLE_READS: &str = "Linearizable reads";

/// States to start from, in which S1 already leads. In the second, S3 has missed everything so far.
const ELECTED_BY_ALL: Start = Start { servers: 3 };
const ELECTED_WITHOUT_S3: Start = Start { servers: 2 };

/// The bounds that are explored with all rules on.
pub fn bounds() -> Vec<Bound> {
    [small_bounds(), election_bounds(), bounds_with_a_leader()].concat()
}

/// Two election timeouts and a crash, for each way of electing a leader.
fn election_bounds() -> Vec<Bound> {
    let with_crash = |name, style| Bound {
        timeouts: 2,
        crashes: 1,
        ..Bound::new(name, style)
    };
    vec![
        with_crash("elections with a crash", ElectionStyle::Standard),
        with_crash("elections with a crash", ElectionStyle::TWO_STAGE),
        with_pre_vote_and_check_quorum(with_crash("PreVote and CheckQuorum", ElectionStyle::Standard)),
    ]
}

/// Bounds that start after the first election, which leaves far fewer interleavings to explore.
fn bounds_with_a_leader() -> Vec<Bound> {
    let change = |change| vec![LeaderRequest::Members(change)];
    vec![
        Bound {
            timeouts: 0,
            heartbeats: 1,
            crashes: 1,
            slow_disks: true,
            requests: vec![LeaderRequest::Write],
            ..after_election("a write with slow disks and a crash", ELECTED_BY_ALL)
        },
        Bound {
            requests: vec![LeaderRequest::Write, LeaderRequest::Read],
            ..after_election("a read after a write", ELECTED_BY_ALL)
        },
        compacting(Bound {
            heartbeats: 1,
            crashes: 1,
            ..after_election("a snapshot", ELECTED_WITHOUT_S3)
        }),
        Bound {
            requests: vec![LeaderRequest::Write, LeaderRequest::Transfer(NodeId(2))],
            ..after_election("a leadership transfer", ELECTED_BY_ALL)
        },
        Bound {
            servers: 4,
            campaigners: 4,
            requests: change(Change::AddVoter(NodeId(4))),
            ..after_election("adding a voter", ELECTED_BY_ALL)
        },
        Bound {
            crashes: 1,
            requests: change(Change::Remove(NodeId(1))),
            ..after_election("removing the leader", ELECTED_BY_ALL)
        },
        Bound {
            crashes: 1,
            requests: change(Change::Replace(Configuration::new([NodeId(2)]))),
            ..after_election("joint consensus", ELECTED_BY_ALL)
        },
        compacting(Bound {
            timeouts: 0,
            heartbeats: 1,
            crashes: 1,
            requests: change(Change::Remove(NodeId(2))),
            ..after_election("a snapshot and a removal", ELECTED_WITHOUT_S3)
        }),
        compacting(Bound {
            voters: 2,
            requests: change(Change::AddVoter(NodeId(3))),
            ..after_election("a snapshot, a new server and an election", ELECTED_WITHOUT_S3)
        }),
        compacting(Bound {
            voters: 2,
            timeouts: 0,
            heartbeats: 1,
            crashes: 1,
            requests: change(Change::AddVoter(NodeId(3))),
            ..after_election("a snapshot and a new server", ELECTED_WITHOUT_S3)
        }),
    ]
}

/// Bounds that begin with empty disks, and together take hours.
pub fn large_bounds() -> Vec<Bound> {
    [
        large_bounds_for(ElectionStyle::Standard),
        large_bounds_for(ElectionStyle::TWO_STAGE),
        large_extension_bounds(),
    ]
    .concat()
}

/// Elections, writes and reads, which are explored in both election styles.
fn large_bounds_for(style: ElectionStyle) -> Vec<Bound> {
    let bound = |name| Bound::new(name, style);
    vec![
        Bound {
            timeouts: 2,
            crashes: 1,
            slow_disks: true,
            ..bound("elections with slow disks and a crash")
        },
        Bound {
            timeouts: 2,
            slow_disks: true,
            requests: vec![LeaderRequest::Write],
            ..bound("a write with slow disks")
        },
        Bound {
            timeouts: 3,
            crashes: 1,
            ..bound("several terms with a crash")
        },
        Bound {
            timeouts: 2,
            requests: vec![LeaderRequest::Write, LeaderRequest::Read],
            ..bound("a read after a write")
        },
        Bound {
            servers: 4,
            voters: 4,
            campaigners: 4,
            timeouts: 2,
            crashes: 1,
            ..bound("four servers")
        },
    ]
}

/// PreVote, snapshots, leadership transfers and membership changes, which are explored with standard elections only.
fn large_extension_bounds() -> Vec<Bound> {
    let bound = |name| Bound::new(name, ElectionStyle::Standard);
    vec![
        with_pre_vote_and_check_quorum(Bound {
            timeouts: 3,
            ..bound("PreVote and CheckQuorum")
        }),
        compacting(Bound {
            timeouts: 2,
            heartbeats: 1,
            ..bound("a snapshot")
        }),
        Bound {
            timeouts: 2,
            crashes: 1,
            requests: vec![LeaderRequest::Transfer(NodeId(2))],
            ..bound("a leadership transfer")
        },
        Bound {
            servers: 4,
            campaigners: 2,
            timeouts: 2,
            requests: vec![LeaderRequest::Members(Change::AddVoter(NodeId(4)))],
            ..bound("adding a voter")
        },
        Bound {
            timeouts: 2,
            crashes: 1,
            requests: vec![LeaderRequest::Members(Change::Remove(NodeId(1)))],
            ..bound("removing the leader")
        },
        Bound {
            timeouts: 2,
            crashes: 1,
            requests: vec![LeaderRequest::Members(Change::Replace(Configuration::new([NodeId(2)])))],
            ..bound("joint consensus")
        },
    ]
}

/// Small bounds for the tests.
pub fn small_bounds() -> Vec<Bound> {
    let mut bounds = Vec::new();
    for style in [ElectionStyle::Standard, ElectionStyle::TWO_STAGE] {
        bounds.push(Bound {
            timeouts: 2,
            requests: vec![LeaderRequest::Write],
            ..Bound::new("a write across two terms", style)
        });
        bounds.push(Bound {
            timeouts: 1,
            crashes: 1,
            slow_disks: true,
            ..Bound::new("an election with slow disks and a crash", style)
        });
    }
    bounds.push(Bound {
        timeouts: 2,
        requests: vec![LeaderRequest::Read],
        ..Bound::new("a read across two terms", ElectionStyle::Standard)
    });
    bounds
}

/// The rules that are shown to be necessary, in the order of [`Rule::ALL`].
///
/// `logs` lists the initial logs from S1 on. For example, `no_ops(&[1, 1])` is a log with two entries from term 1.
pub fn needed_rules() -> Vec<NeededRule> {
    let needed = |rule, breaks, bound| NeededRule { rule, breaks, bound };
    let no_ops = |terms: &[u64]| terms.iter().map(|&term| entry(term, Payload::NoOp)).collect::<Vec<_>>();
    let members = |ids: &[u64]| Payload::Configuration(Configuration::new(ids.iter().copied().map(NodeId)));
    vec![
        needed(Rule::OneVotePerTerm, ELECTION_SAFETY, elections(2)),
        needed(
            Rule::PersistVote,
            ELECTION_SAFETY,
            Bound {
                crashes: 1,
                ..elections(2)
            },
        ),
        needed(Rule::RecordOwnVote, ELECTION_SAFETY, elections(2)),
        needed(Rule::MatchVoteTerm, ELECTION_SAFETY, elections(3)),
        needed(
            Rule::DistinctVotes,
            ELECTION_SAFETY,
            Bound {
                servers: 4,
                voters: 4,
                campaigners: 4,
                ..elections(2)
            },
        ),
        needed(Rule::Majority, ELECTION_SAFETY, elections(2)),
        needed(Rule::LogUpToDate, LEADER_COMPLETENESS, elections(2)),
        needed(
            Rule::CompareTermFirst,
            LEADER_COMPLETENESS,
            Bound {
                logs: vec![no_ops(&[1, 1])],
                ..elections(2)
            },
        ),
        // Figure 8 from step (c) on: S1 was the leader of term 1, S3 the leader of term 2.
        needed(
            Rule::CommitOwnTermOnly,
            LEADER_COMPLETENESS,
            one_entry_per_message(Bound {
                logs: vec![no_ops(&[1]), no_ops(&[]), no_ops(&[2])],
                ..elections(2)
            }),
        ),
        needed(Rule::AdoptHigherTerm, LEADER_COMPLETENESS, two_elections_and_a_write()),
        needed(
            Rule::RefuseLowerTerm,
            LEADER_COMPLETENESS,
            with_leader(two_elections_and_a_write(), ELECTED_BY_ALL),
        ),
        needed(
            Rule::CheckPreviousEntry,
            LOG_MATCHING,
            Bound {
                logs: vec![no_ops(&[1]), no_ops(&[2])],
                ..elections(1)
            },
        ),
        needed(
            Rule::TruncateOnlyOnConflict,
            LEADER_COMPLETENESS,
            one_entry_per_message(two_elections_and_a_write()),
        ),
        needed(
            Rule::PersistBeforeAcknowledge,
            LEADER_COMPLETENESS,
            Bound {
                crashes: 1,
                slow_disks: true,
                ..elections(2)
            },
        ),
        needed(
            Rule::ConfirmLeadershipForReads,
            LINEARIZABLE_READS,
            Bound {
                requests: vec![LeaderRequest::Read],
                ..elections(2)
            },
        ),
        needed(
            Rule::OwnTermBeforeReads,
            LINEARIZABLE_READS,
            Bound {
                requests: vec![LeaderRequest::Read],
                ..elections(2)
            },
        ),
        // S1 has added S5. Only S1 knows whether that is committed.
        needed(
            Rule::OwnTermBeforeMembership,
            LEADER_COMPLETENESS,
            Bound {
                servers: 5,
                voters: 4,
                campaigners: 2,
                requests: vec![LeaderRequest::Members(Change::Remove(NodeId(1)))],
                logs: vec![
                    [no_ops(&[1]), vec![entry(1, members(&[1, 2, 3, 4, 5]))]].concat(),
                    no_ops(&[1]),
                    no_ops(&[1]),
                    no_ops(&[1]),
                ],
                ..elections(2)
            },
        ),
        needed(
            Rule::OverlappingMajorities,
            ELECTION_SAFETY,
            Bound {
                crashes: 1,
                requests: vec![LeaderRequest::Members(Change::Replace(Configuration::new([NodeId(1)])))],
                ..with_leader(elections(2), ELECTED_BY_ALL)
            },
        ),
        // S3 has been removed, and S1 has started to remove S2.
        needed(
            Rule::ConfigurationWhenAppended,
            LEADER_COMPLETENESS,
            Bound {
                requests: vec![LeaderRequest::Write],
                logs: vec![
                    [no_ops(&[1]), vec![entry(1, members(&[1, 2])), entry(1, members(&[1]))]].concat(),
                    [no_ops(&[1]), vec![entry(1, members(&[1, 2])), entry(1, members(&[1]))]].concat(),
                ],
                ..elections(2)
            },
        ),
    ]
}

fn elections(timeouts: u8) -> Bound {
    Bound {
        timeouts,
        ..Bound::new("elections", ElectionStyle::Standard)
    }
}

fn two_elections_and_a_write() -> Bound {
    Bound {
        requests: vec![LeaderRequest::Write],
        ..elections(2)
    }
}

fn one_entry_per_message(mut bound: Bound) -> Bound {
    bound.settings.batch_bytes_max = 1;
    bound
}

/// A cluster in which S1 already leads, with one more election timeout.
fn after_election(name: &'static str, start: Start) -> Bound {
    with_leader(Bound { name, ..elections(1) }, start)
}

fn with_leader(mut bound: Bound, start: Start) -> Bound {
    bound.start = Some(start);
    bound
}

fn with_pre_vote_and_check_quorum(mut bound: Bound) -> Bound {
    bound.settings.pre_vote = true;
    bound.settings.check_quorum = true;
    bound
}

/// Allows one compaction that keeps no spare entries, so that a follower that is behind needs the snapshot.
fn compacting(mut bound: Bound) -> Bound {
    bound.compactions = 1;
    bound.settings.compaction_keeps = 0;
    bound
}

fn entry(term: u64, payload: Payload<u64>) -> Entry<u64> {
    let term = Term(term);
    Entry { term, payload }
}
