//! Tags: the numbers that identify commands, fields and rules in a *code*, the text form of a recording in a link.
//!
//! Tags never change, because existing links contain them. A new command, field or rule gets the next free number, and
//! does not compile without one.
//!
//! To keep codes short, a struct stores only the fields that differ from the *usual values in this file*. Unlike the
//! defaults, the usual values never change.
//!
//! `by_tag!` encodes an enum as a variant's tag followed by its fields. Its first block lists the variants with named
//! fields, and its second those with one unnamed field. `by_field!` encodes a struct. In both, the string names the
//! item in error messages. Tags have a variable length, and those below 2^`min_bits` are the shortest.
//!
//! The remaining types implement [`Codec`] by hand: `put` encodes and `take` decodes. `take` returns no `Result`. It
//! records a problem in the reader and returns a placeholder.

use std::sync::Arc;

use raft_core::{Change, Configuration, ElectionStyle, NodeId, ReadMode, Retention, Rule, Rules, Settings};

use super::CodeProblem;
use super::codec::{Codec, Reader, Writer};
use super::tag_macros::{by_field, by_tag};
use crate::client::Operation;
use crate::command::Links;
use crate::config::{DiskConfig, NetworkConfig};
use crate::{Command, Config, InitialDisk, InitialPut, ManualTimeout, Workload, Zone, Zones, kv};

by_tag!(Command, "command", min_bits = 1, {
    0 = Crash { server },
    1 = Restart { server },
    2 = Cut { from, to },
    3 = Heal { from, to },
    4 = Ask { client, to, operation },
    5 = Partition { groups },
    6 = HealAll {},
    7 = Pause { server },
    8 = Resume { server },
    9 = TimeOut { server },
    10 = SetRule { rule, on },
    11 = SetLoss { on, ppm },
    12 = SetLatency { on, us_min, us_max },
    13 = TransferLeadership { to },
    14 = ChangeMembers { change },
    15 = StallDisk { server },
    16 = UnstallDisk { server },
    17 = SetDisk { server, disk },
    18 = SetDrift { server, ppm },
    19 = Drop { message },
    20 = Delay { message, by_us },
    21 = Duplicate { message },
    22 = SetDuplication { on, ppm },
    23 = SetReordering { on, ppm },
    24 = TakeSnapshot { server },
    26 = SetServerSettings { server, settings },
    27 = EraseDisk { server },
    28 = SetClock { server, by_us },
    29 = FailWrite { server },
    30 = CrashWhileWriting { server },
    31 = ChangeMembersAt { server, change },
    32 = TransferLeadershipAt { server, to },
    33 = StopWorkload {},
    34 = GiveUp { client },
} {
    25 = SetSettings,
});

by_tag!(Links, "link selection", min_bits = 0, {
    0 = All {},
    1 = One { from, to },
} {});

by_tag!(Operation, "operation", min_bits = 0, {
    1 = Read { key, mode },
} {
    0 = Write,
});

// `by_tag!` takes a single identifier, not a path.
use kv::Write as KvWrite;
by_tag!(KvWrite, "write", min_bits = 0, {
    0 = Put { key, value },
    1 = CompareAndSet { key, expected, value },
} {});

by_tag!(ReadMode, "kind of read", min_bits = 0, {
    0 = ReadIndex {},
    1 = Lease {},
    2 = Local {},
} {});

by_tag!(Change, "membership change", min_bits = 1, {} {
    0 = AddVoter,
    1 = Remove,
    2 = AddLearner,
    3 = Replace,
});

by_tag!(ElectionStyle, "election style", min_bits = 0, {
    0 = Standard {},
    1 = TwoStage { heartbeat_timeout_us },
} {});

by_tag!(Retention, "retention", min_bits = 0, {
    0 = ForFollowers {},
    1 = Nothing {},
    2 = ForNextLeader {},
} {});

by_field!(Config, "configuration field", usual = usual_config(), {
    1 = servers,
    2 = raft,
    3 = network,
    4 = disk,
    5 = client_timeout_us,
    6 = workload,
    7 = snapshot_every,
    8 = former_leaders_answer,
    9 = initial_disks,
    10 = zones,
    11 = manual_retention,
    12 = newcomers_know_initial_members,
    13 = manual_timeouts,
});

by_field!(ManualTimeout, "manual timeout field", usual = ManualTimeout { server: NodeId(0), until_us: 0 }, {
    1 = server,
    2 = until_us,
});

by_field!(Zones, "zones field", usual = Zones::default(), {
    1 = list,
    2 = round_trips_us,
});

by_field!(Zone, "zone field", usual = Zone::default(), {
    1 = name,
    2 = voters,
    3 = learners,
    4 = newcomers,
});

by_field!(InitialDisk, "initial disk field", usual = InitialDisk::new(NodeId(0), Vec::new()), {
    1 = server,
    2 = log,
    3 = term,
    4 = vote,
    5 = commands,
});

by_field!(InitialPut, "initial put field", usual = InitialPut::default(), {
    1 = key,
    2 = value,
});

by_field!(NetworkConfig, "network field", usual = usual_config().network, {
    1 = latency_us_min,
    2 = latency_us_max,
    3 = loss_ppm,
    4 = duplication_ppm,
    5 = reordering_ppm,
});

by_field!(DiskConfig, "disk field", usual = usual_config().disk, {
    1 = write_us_min,
    2 = write_us_max,
});

by_field!(Workload, "workload field", usual = usual_workload(), {
    1 = clients,
    2 = interval_us,
    3 = keys,
    4 = reads_percent,
    5 = compare_and_sets_percent,
    6 = read_mode,
});

by_field!(Settings, "setting", usual = usual_settings(), {
    1 = rules,
    2 = pre_vote,
    3 = check_quorum,
    4 = election_timeout_us_min,
    5 = election_timeout_us_max,
    6 = heartbeat_interval_us,
    7 = election_style,
    8 = lease_drift_ppm_max,
    9 = announce_commit,
    10 = batch_bytes_max,
    11 = in_flight_max,
    12 = uncommitted_bytes_max,
    13 = compaction_keeps,
    14 = snapshot_chunk_bytes,
});

/// The default configuration as it was when codes were introduced.
fn usual_config() -> Config {
    Config {
        servers: 5,
        raft: usual_settings(),
        network: NetworkConfig {
            latency_us_min: 10_000,
            latency_us_max: 15_000,
            loss_ppm: 0,
            duplication_ppm: 0,
            reordering_ppm: 0,
        },
        disk: DiskConfig {
            write_us_min: 2_000,
            write_us_max: 4_000,
        },
        client_timeout_us: 500_000,
        workload: None,
        snapshot_every: None,
        former_leaders_answer: false,
        manual_retention: Retention::ForNextLeader,
        newcomers_know_initial_members: true,
        initial_disks: Vec::new(),
        zones: Zones::default(),
        manual_timeouts: Vec::new(),
    }
}

fn usual_workload() -> Workload {
    Workload {
        clients: 1,
        interval_us: 100_000,
        keys: 8,
        reads_percent: 0,
        compare_and_sets_percent: 0,
        read_mode: ReadMode::ReadIndex,
    }
}

fn usual_settings() -> Settings {
    Settings {
        election_timeout_us_min: 150_000,
        election_timeout_us_max: 300_000,
        heartbeat_interval_us: 75_000,
        election_style: ElectionStyle::Standard,
        pre_vote: false,
        check_quorum: false,
        lease_drift_ppm_max: None,
        batch_bytes_max: 64 * 1024,
        in_flight_max: 16,
        uncommitted_bytes_max: 64 * 1024 * 1024,
        compaction_keeps: 16,
        snapshot_chunk_bytes: 64 * 1024,
        announce_commit: false,
        rules: Rules::ALL,
    }
}

/// A rule's tag. It is independent of the rule's position in the enum, which may change.
fn rule_number(rule: Rule) -> u64 {
    match rule {
        Rule::OneVotePerTerm => 0,
        Rule::PersistVote => 1,
        Rule::RecordOwnVote => 2,
        Rule::MatchVoteTerm => 3,
        Rule::DistinctVotes => 4,
        Rule::Majority => 5,
        Rule::LogUpToDate => 6,
        Rule::CompareTermFirst => 7,
        Rule::CommitOwnTermOnly => 8,
        Rule::AdoptHigherTerm => 9,
        Rule::RefuseLowerTerm => 10,
        Rule::CheckPreviousEntry => 11,
        Rule::TruncateOnlyOnConflict => 12,
        Rule::BoundCommitByMatch => 13,
        Rule::AcknowledgeOnlyTheRequest => 14,
        Rule::HintIsNotMatch => 15,
        Rule::PersistBeforeAcknowledge => 16,
        Rule::WriteTermWithEntries => 17,
        Rule::ConfirmLeadershipForReads => 18,
        Rule::OwnTermBeforeReads => 19,
        Rule::LeaseMargin => 20,
        Rule::OwnTermBeforeMembership => 21,
        Rule::OverlappingMajorities => 22,
        Rule::OnlyVotersCount => 23,
        Rule::KeepMatchingSuffix => 24,
        Rule::ConfigurationWhenAppended => 25,
        Rule::DeduplicateRetries => 26,
        Rule::RandomizedTimeouts => 27,
        Rule::EqualLogsMayWin => 28,
        Rule::KeepTimerOnDeniedVote => 29,
        Rule::NoOpPerTerm => 30,
        Rule::AnswerStaleLeaders => 31,
    }
}

fn rule_of(number: u64) -> Option<Rule> {
    Rule::ALL.iter().copied().find(|&rule| rule_number(rule) == number)
}

/// Enough for the tags of all 32 rules.
const RULE_MIN_BITS: u32 = 5;

impl Codec for Rule {
    fn put(&self, w: &mut Writer) {
        w.bits.number(rule_number(*self), RULE_MIN_BITS);
    }

    fn take(r: &mut Reader<'_>) -> Rule {
        let tag = r.bits.number(RULE_MIN_BITS);
        rule_of(tag).unwrap_or_else(|| {
            r.bits.fail(CodeProblem::Unknown { what: "rule", tag });
            // Any rule will do, because the caller discards what a failed reader returns.
            Rule::OneVotePerTerm
        })
    }
}

/// Encoded as the tags of the rules that are switched off.
impl Codec for Rules {
    fn put(&self, w: &mut Writer) {
        // List the rules by tag, so that a code does not depend on the order of the enum.
        let rules = (0..Rule::ALL.len() as u64).filter_map(rule_of);
        let off: Vec<Rule> = rules.filter(|&rule| !self.has(rule)).collect();
        off.put(w);
    }

    fn take(r: &mut Reader<'_>) -> Rules {
        Vec::take(r).into_iter().fold(Rules::ALL, Rules::without)
    }
}

/// Decoding rejects invalid settings, so that no command can contain them.
impl Codec for Arc<Settings> {
    fn put(&self, w: &mut Writer) {
        Settings::put(self, w);
    }

    fn take(r: &mut Reader<'_>) -> Arc<Settings> {
        let settings = Settings::take(r);
        if let Err(error) = settings.check() {
            r.bits.fail(CodeProblem::Settings(error));
        }
        Arc::new(settings)
    }
}

/// Encoded as three lists. The outgoing voters are empty unless the configuration is joint.
impl Codec for Configuration {
    fn put(&self, w: &mut Writer) {
        for members in [self.voters(), self.outgoing(), self.learners()] {
            members.to_vec().put(w);
        }
    }

    fn take(r: &mut Reader<'_>) -> Configuration {
        let voters = Vec::<NodeId>::take(r);
        let outgoing = Vec::<NodeId>::take(r);
        let learners = Vec::<NodeId>::take(r);
        let next = Configuration::new(voters).with_learners(learners);
        if outgoing.is_empty() {
            next
        } else {
            Configuration::new(outgoing).joint_with(&next)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::codec::server_bits;
    use super::*;

    #[test]
    fn the_numbers_of_the_rules_never_change() {
        let mut rules = Rule::ALL.to_vec();
        rules.sort_by_key(|&rule| rule_number(rule));
        let ids: Vec<_> = rules
            .iter()
            .map(|rule| format!("{} {}", rule_number(*rule), rule.id()))
            .collect();
        // Only add lines at the end: existing tags never change.
        let expected = "\
            0 one-vote-per-term\n1 persist-vote\n2 record-own-vote\n3 match-vote-term\n4 distinct-votes\n\
            5 majority\n6 log-up-to-date\n7 compare-term-first\n8 commit-own-term-only\n9 adopt-higher-term\n\
            10 refuse-lower-term\n11 check-previous-entry\n12 truncate-only-on-conflict\n13 bound-commit-by-match\n\
            14 acknowledge-only-the-request\n15 hint-is-not-match\n16 persist-before-acknowledge\n\
            17 write-term-with-entries\n18 confirm-leadership-for-reads\n19 own-term-before-reads\n20 lease-margin\n\
            21 own-term-before-membership\n22 overlapping-majorities\n23 only-voters-count\n24 keep-matching-suffix\n\
            25 configuration-when-appended\n26 deduplicate-retries\n27 randomized-timeouts\n28 equal-logs-may-win\n\
            29 keep-timer-on-denied-vote\n30 no-op-per-term\n31 answer-stale-leaders";
        assert_eq!(ids.join("\n"), expected);
    }

    fn encoded_bits<P: Codec>(part: &P) -> usize {
        let mut writer = Writer {
            server_bits: server_bits(5),
            ..Writer::default()
        };
        // Write the part eight times, so that the total in bytes equals the size of one part in bits.
        for _ in 0..8 {
            part.put(&mut writer);
        }
        writer.bits.into_bytes().len()
    }

    #[test]
    fn usual_values_are_short() {
        assert_eq!(encoded_bits(&usual_config()), 1);
        assert_eq!(encoded_bits(&Command::Crash { server: NodeId(5) }), 5);
        assert_eq!(encoded_bits(&200_000u64), 9);
    }
}
