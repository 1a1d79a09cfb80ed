//! The searches: one for each rule, with the property that must break and the bias of its swarms.
//!
//! A search turns its rule off and simulates random clusters until the property `breaks` is violated. A *swarm* is one
//! such cluster, with the faults that can happen to it and their relative weights. `apply_bias` steers it toward the
//! situation in which the rule matters; `set_faults` replaces all its faults. `off` and `bias` are the texts for
//! `rules.md`.

use raft_core::{ElectionStyle, Rule};
use raft_sim::{Command, Links, NodeId, Property};

use super::biases::{frequent_elections, many_reads, no_bias, no_faults, one_entry_per_message, set_faults};
use super::openings::{
    figure_8, late_snapshot, learners_decide, new_side_decides, old_lease, stale_tail, term_after_entries,
};
use super::{MS, RuleSearch};
use crate::swarm::{Fault, flip_coin};

/// Pairs of a searched rule and another rule that is off too, because it would hide the effect.
pub(super) const ALSO_OFF: &[(Rule, Rule)] = &[(Rule::AcknowledgeOnlyTheRequest, Rule::NoOpPerTerm)];

/// The searches, one for each rule, in the order of [`Rule::ALL`].
pub const SEARCHES: &[RuleSearch] = &[
    RuleSearch {
        rule: Rule::OneVotePerTerm,
        off: "a server votes again in the same term",
        breaks: Property::ElectionSafety,
        bias: "",
        apply_bias: no_bias,
    },
    RuleSearch {
        rule: Rule::PersistVote,
        off: "a granted vote is not written to disk",
        breaks: Property::ElectionSafety,
        bias: "timeouts, and servers that restart immediately, because only a crash makes a server forget its vote",
        apply_bias: |swarm, random| {
            frequent_elections(swarm, random);
            set_faults(swarm, &[(Fault::TimeOut, 8), (Fault::QuickRestart, 8), (Fault::Cut, 1)]);
            swarm.config.servers = 3;
        },
    },
    RuleSearch {
        rule: Rule::RecordOwnVote,
        off: "a candidate votes for itself without recording it",
        breaks: Property::ElectionSafety,
        bias: "",
        apply_bias: no_bias,
    },
    RuleSearch {
        rule: Rule::MatchVoteTerm,
        off: "votes from an earlier election are counted",
        breaks: Property::ElectionSafety,
        bias: "timeouts and delayed messages, because an old reply must arrive late",
        apply_bias: |swarm, random| {
            frequent_elections(swarm, random);
            set_faults(
                swarm,
                &[
                    (Fault::TimeOut, 8),
                    (Fault::Message, 8),
                    (Fault::Cut, 2),
                    (Fault::Latency, 2),
                ],
            );
        },
    },
    RuleSearch {
        rule: Rule::DistinctVotes,
        off: "replies are counted instead of voters",
        breaks: Property::ElectionSafety,
        bias: "duplicated messages",
        apply_bias: |swarm, _| swarm.set_weight(Fault::Duplication, 4),
    },
    RuleSearch {
        rule: Rule::Majority,
        off: "half of the servers count as a majority",
        breaks: Property::ElectionSafety,
        bias: "an even number of servers, so that the cluster can split into equal halves",
        apply_bias: |swarm, random| swarm.config.servers = 2 * random.between(1, 2),
    },
    RuleSearch {
        rule: Rule::LogUpToDate,
        off: "logs are not compared when voting",
        breaks: Property::LeaderCompleteness,
        bias: "frequent elections and cut links",
        apply_bias: frequent_elections,
    },
    RuleSearch {
        rule: Rule::CompareTermFirst,
        off: "the longer log wins, even if its last term is older",
        breaks: Property::LeaderCompleteness,
        bias: "frequent elections and cut links",
        apply_bias: frequent_elections,
    },
    RuleSearch {
        rule: Rule::CommitOwnTermOnly,
        off: "entries from earlier terms are committed by counting replicas",
        breaks: Property::LeaderCompleteness,
        bias: "a scripted opening with randomized timing: the paper's Figure 8, with one entry per message so that \
            earlier entries arrive before the leader's own",
        apply_bias: figure_8,
    },
    RuleSearch {
        rule: Rule::AdoptHigherTerm,
        off: "a server grants a vote for a higher term without adopting that term",
        breaks: Property::LeaderCompleteness,
        bias: "frequent elections and cut links",
        apply_bias: frequent_elections,
    },
    RuleSearch {
        rule: Rule::RefuseLowerTerm,
        off: "AppendEntries from a lower term is accepted",
        breaks: Property::LeaderCompleteness,
        bias: "three servers, with a third of all messages delayed, because the old leader's entries must arrive \
            after the new one's",
        apply_bias: |swarm, random| {
            frequent_elections(swarm, random);
            set_faults(
                swarm,
                &[
                    (Fault::Cut, 2),
                    (Fault::TimeOut, 3),
                    (Fault::CrashLeader, 1),
                    (Fault::Ask, 8),
                ],
            );
            swarm.config.servers = 3;
            swarm.config.network.reordering_ppm = 300_000;
            swarm.config.network.latency_us_min = 2 * MS;
            swarm.config.network.latency_us_max = 10 * MS;
        },
    },
    RuleSearch {
        rule: Rule::CheckPreviousEntry,
        off: "the previous entry's term is not checked",
        breaks: Property::LogMatching,
        bias: "frequent elections and cut links",
        apply_bias: frequent_elections,
    },
    RuleSearch {
        rule: Rule::TruncateOnlyOnConflict,
        off: "all entries after the previous one are removed, even if they match",
        breaks: Property::LeaderCompleteness,
        bias: "reordered messages, several messages in flight at once, and frequent elections",
        apply_bias: |swarm, random| {
            frequent_elections(swarm, random);
            swarm.set_weight(Fault::Message, 6);
            swarm.set_weight(Fault::Latency, 2);
            swarm.config.raft.in_flight_max = 16;
            swarm.config.raft.batch_bytes_max = 1;
        },
    },
    RuleSearch {
        rule: Rule::BoundCommitByMatch,
        off: "a follower commits up to its own last entry, even if it does not match",
        breaks: Property::StateMachineSafety,
        bias: "frequent elections and one entry per message",
        apply_bias: |swarm, random| {
            frequent_elections(swarm, random);
            one_entry_per_message(swarm);
        },
    },
    RuleSearch {
        rule: Rule::AcknowledgeOnlyTheRequest,
        off: "a follower acknowledges its own last entry",
        breaks: Property::LeaderCompleteness,
        bias: "a scripted opening with randomized timing: a follower keeps old entries at the end of its log. The new \
            leader's no-op is also turned off, because it would overwrite those entries in the first message that the \
            follower accepts",
        apply_bias: stale_tail,
    },
    RuleSearch {
        rule: Rule::HintIsNotMatch,
        off: "the hint in a rejection counts as a match",
        breaks: Property::LeaderCompleteness,
        bias: "frequent elections and cut links",
        apply_bias: frequent_elections,
    },
    RuleSearch {
        rule: Rule::PersistBeforeAcknowledge,
        off: "entries are acknowledged before they are durable, even by the leader itself",
        breaks: Property::LeaderCompleteness,
        bias: "crashes and slow disks, because a crash only loses writes that are not yet durable",
        apply_bias: |swarm, random| {
            frequent_elections(swarm, random);
            swarm.set_weight(Fault::QuickRestart, 6);
            swarm.set_weight(Fault::SlowDisk, 4);
        },
    },
    RuleSearch {
        rule: Rule::WriteTermWithEntries,
        off: "the term is written after the entries, and the acknowledgment waits only for the entries",
        breaks: Property::LeaderCompleteness,
        bias: "a scripted opening with randomized timing: a server receives entries along with a new term, crashes \
            between the two writes, and then hears from an older leader",
        apply_bias: term_after_entries,
    },
    RuleSearch {
        rule: Rule::ConfirmLeadershipForReads,
        off: "a leader answers reads without asking a majority",
        breaks: Property::Linearizability,
        bias: "partitions, and many reads of one key",
        apply_bias: |swarm, random| {
            frequent_elections(swarm, random);
            set_faults(swarm, &[(Fault::Partition, 1), (Fault::Cut, 1), (Fault::Ask, 20)]);
            many_reads(swarm);
            swarm.pause_us = 20 * MS;
        },
    },
    RuleSearch {
        rule: Rule::OwnTermBeforeReads,
        off: "a leader answers reads before it has committed an entry from its own term",
        breaks: Property::Linearizability,
        bias: "frequent elections, slow disks, and many reads of one key, because a read must come before the \
               leader's first commit",
        apply_bias: |swarm, random| {
            frequent_elections(swarm, random);
            many_reads(swarm);
            swarm.set_weight(Fault::SlowDisk, 4);
            swarm.set_weight(Fault::StallDisk, 1);
            swarm.config.raft.announce_commit = false;
        },
    },
    RuleSearch {
        rule: Rule::LeaseMargin,
        off: "a lease lasts for a full election timeout after the reply",
        breaks: Property::Linearizability,
        bias: "a scripted opening with randomized timing: clocks drift as much as allowed, and the leader is cut off",
        apply_bias: old_lease,
    },
    RuleSearch {
        rule: Rule::OwnTermBeforeMembership,
        off: "a leader changes the membership before it has committed an entry from its own term",
        breaks: Property::LeaderCompleteness,
        bias: "four servers with frequent membership changes and elections, because a change must come before the new \
            leader's first commit",
        apply_bias: |swarm, random| {
            frequent_elections(swarm, random);
            set_faults(
                swarm,
                &[
                    (Fault::Members, 12),
                    (Fault::TimeOut, 4),
                    (Fault::Crash, 2),
                    (Fault::Cut, 3),
                    (Fault::Partition, 1),
                    (Fault::Ask, 1),
                ],
            );
            swarm.config.servers = 4;
            swarm.pause_us = 5 * MS;
        },
    },
    RuleSearch {
        rule: Rule::OverlappingMajorities,
        off: "in a joint configuration, a majority of the new voters is enough",
        breaks: Property::ElectionSafety,
        bias: "a scripted opening with randomized timing: the new servers catch up and are then cut off along with \
            one of the old ones",
        apply_bias: new_side_decides,
    },
    RuleSearch {
        rule: Rule::OnlyVotersCount,
        off: "learners count toward a majority",
        breaks: Property::LeaderCompleteness,
        bias: "a scripted opening with randomized timing: a joint-consensus change drops the learners, because that \
            is the only way to get two majorities that do not overlap",
        apply_bias: learners_decide,
    },
    RuleSearch {
        rule: Rule::KeepMatchingSuffix,
        off: "installing a snapshot discards all later entries",
        breaks: Property::LeaderCompleteness,
        bias: "a scripted opening with randomized timing: a snapshot arrives after entries that were sent before it",
        apply_bias: late_snapshot,
    },
    RuleSearch {
        rule: Rule::ConfigurationWhenAppended,
        off: "a configuration takes effect only when it is committed",
        breaks: Property::ElectionSafety,
        bias: "membership changes and frequent elections",
        apply_bias: |swarm, random| {
            frequent_elections(swarm, random);
            swarm.set_weight(Fault::Members, 6);
        },
    },
    RuleSearch {
        rule: Rule::DeduplicateRetries,
        off: "a retried client write is applied again",
        breaks: Property::Linearizability,
        bias: "lost and duplicated messages, and many reads of one key",
        apply_bias: |swarm, random| {
            frequent_elections(swarm, random);
            many_reads(swarm);
            swarm.set_weight(Fault::Duplication, 4);
            swarm.set_weight(Fault::Loss, 4);
        },
    },
    RuleSearch {
        rule: Rule::RandomizedTimeouts,
        off: "all election timeouts are equal",
        breaks: Property::LeaderEmerges,
        bias: "no faults: all servers start at the same time",
        apply_bias: no_faults,
    },
    RuleSearch {
        rule: Rule::EqualLogsMayWin,
        off: "only a candidate with a strictly newer log gets a vote",
        breaks: Property::LeaderEmerges,
        bias: "no faults: all servers start with the same log",
        apply_bias: no_faults,
    },
    RuleSearch {
        rule: Rule::KeepTimerOnDeniedVote,
        off: "denying a vote resets the election timer",
        breaks: Property::LeaderEmerges,
        bias: "all servers restart after the faults are repaired, and one server's clock runs so fast that it \
            campaigns before the others time out; that server's log must be behind",
        apply_bias: |swarm, random| {
            swarm.config.servers = swarm.config.servers.max(3);
            swarm.set_weight(Fault::CrashLeader, 2);
            swarm.config.raft.election_style = ElectionStyle::Standard;
            swarm.config.raft.pre_vote = false;
            swarm.config.raft.check_quorum = false;
            swarm.config.raft.lease_drift_ppm_max = None;
            swarm.config.raft.election_timeout_us_min = 150 * MS;
            swarm.config.raft.election_timeout_us_max = 300 * MS;
            swarm.config.raft.heartbeat_interval_us = 20 * MS;
            swarm.restart_after_repair = true;
            let server = NodeId(random.between(1, swarm.config.servers));
            swarm.after_repair = vec![
                Command::SetLatency {
                    on: Links::All,
                    us_min: 1_000,
                    us_max: 3_000,
                },
                Command::SetDrift { server, ppm: 1_200_000 },
            ];
        },
    },
    RuleSearch {
        rule: Rule::NoOpPerTerm,
        off: "a new leader does not append a no-op entry",
        breaks: Property::LogsAgree,
        bias: "clients that do not retry until some time after the faults are repaired",
        apply_bias: |swarm, _| {
            swarm.config.client_timeout_us = 120_000 * MS;
            swarm.set_weight(Fault::CrashLeader, 4);
        },
    },
    RuleSearch {
        rule: Rule::AnswerStaleLeaders,
        off: "a leader from an earlier term gets no reply",
        breaks: Property::LeaderEmerges,
        bias: "PreVote and CheckQuorum",
        apply_bias: |swarm, random| {
            swarm.config.raft.election_style = ElectionStyle::Standard;
            swarm.config.raft.check_quorum = true;
            swarm.config.raft.pre_vote = flip_coin(random);
            swarm.set_weight(Fault::Partition, 2);
        },
    },
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_rule_has_a_search() {
        let searched: Vec<Rule> = SEARCHES.iter().map(|search| search.rule).collect();
        assert_eq!(searched, Rule::ALL);
    }
}
