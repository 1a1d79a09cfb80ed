//! Turns the fuzzer's bytes into values. Every sequence of bytes is valid, so the fuzzer wastes no input.

use raft_core::{
    AppendEntries, Body, Configuration, ElectionStyle, Entries, Entry, Index, InstallSnapshot, NodeId, Payload,
    Position, Round, Rule, Rules, Settings, Term,
};

/// The fuzzer's bytes, and the values read from them. After the end, all bytes are zero.
pub(super) struct Script<'a> {
    pub(super) bytes: &'a [u8],
}

impl Script<'_> {
    pub(super) fn byte(&mut self) -> u8 {
        let (first, rest) = self.bytes.split_first().unwrap_or((&0, &[]));
        self.bytes = rest;
        *first
    }

    /// Consumes one byte and returns a number in `0..end`.
    pub(super) fn below(&mut self, end: u64) -> u64 {
        u64::from(self.byte()) % end
    }

    fn flag(&mut self) -> bool {
        self.byte() & 1 == 1
    }

    /// Mostly small numbers, so that they often match; sometimes the highest valid or the highest possible ones.
    pub(super) fn number(&mut self) -> u64 {
        match self.byte() {
            255 => u64::MAX,
            254 => u64::MAX - 1,
            253 => Term::VALID_MAX.0 + 1,
            252 => Term::VALID_MAX.0,
            251 => Term::VALID_MAX.0 - 1,
            small => u64::from(small) % 16,
        }
    }

    pub(super) fn id(&mut self) -> NodeId {
        NodeId(self.number())
    }

    fn position(&mut self) -> Position {
        Position {
            term: Term(self.number()),
            index: Index(self.number()),
        }
    }

    fn ids(&mut self) -> Vec<NodeId> {
        (0..self.below(5)).map(|_| self.id()).collect()
    }

    pub(super) fn configuration(&mut self) -> Configuration {
        let configuration = Configuration::new(self.ids());
        match self.below(4) {
            0 => configuration.with_learners(self.ids()),
            1 => configuration.joint_with(&Configuration::new(self.ids())),
            _ => configuration,
        }
    }

    pub(super) fn data(&mut self) -> Vec<u8> {
        (0..self.below(8)).map(|_| self.byte()).collect()
    }

    fn entries(&mut self) -> Entries<u64> {
        let entry = |script: &mut Self| Entry {
            term: Term(script.number()),
            payload: match script.below(8) {
                0 => Payload::NoOp,
                1 => Payload::Configuration(script.configuration()),
                command => Payload::Command(command),
            },
        };
        (0..self.below(5)).map(|_| entry(self)).collect()
    }

    pub(super) fn body(&mut self) -> Body<u64> {
        let round = Round(self.number());
        match self.below(11) {
            0 => Body::RequestPreVote {
                next_term: Term(self.number()),
                last: self.position(),
            },
            1 => Body::RequestPreVoteReply {
                next_term: Term(self.number()),
                granted: self.flag(),
            },
            2 => Body::RequestVote {
                last: self.position(),
                transfer: self.flag(),
            },
            3 => Body::RequestVoteReply { granted: self.flag() },
            4 | 5 => Body::AppendEntries(AppendEntries {
                previous: self.position(),
                entries: self.entries(),
                commit: Index(self.number()),
                round,
            }),
            6 => Body::AppendEntriesReply {
                match_index: Index(self.number()),
                round,
            },
            7 => Body::AppendEntriesRejected {
                previous_index: Index(self.number()),
                hint: self.position(),
                round,
            },
            8 => Body::InstallSnapshot(InstallSnapshot {
                last: self.position(),
                configuration: self.configuration(),
                offset: self.number(),
                data: self.data(),
                done: self.flag(),
                round,
            }),
            9 => Body::InstallSnapshotReply {
                last_index: Index(self.number()),
                next_offset: self.number(),
                round,
            },
            _ => Body::TimeoutNow,
        }
    }
}

/// Valid settings, with any option, and any rule off.
pub(super) fn settings(script: &mut Script) -> Settings {
    // Each bit of the first byte switches one option.
    let options = script.byte();
    let is_bit_set = |bit: u8| options >> bit & 1 == 1;
    let two_stages = is_bit_set(0);
    let check_quorum = is_bit_set(2);

    let mut rules = Rules::ALL;
    // Switch off up to three rules, but only for bytes above 200, because a missing rule hides other bugs.
    for _ in 0..script.byte().saturating_sub(200) % 4 {
        let nth = usize::from(script.byte()) % Rule::ALL.len();
        rules = rules.without(Rule::ALL[nth]);
    }

    let settings = Settings {
        election_style: if two_stages {
            ElectionStyle::TWO_STAGE
        } else {
            ElectionStyle::Standard
        },
        pre_vote: is_bit_set(1) && !two_stages,
        check_quorum,
        lease_drift_ppm_max: (is_bit_set(3) && check_quorum).then_some(100_000),
        announce_commit: is_bit_set(4),
        batch_bytes_max: if is_bit_set(5) { 1 } else { 64 },
        uncommitted_bytes_max: if is_bit_set(6) { 40 } else { u64::MAX },
        in_flight_max: 1 + usize::from(is_bit_set(7)),
        compaction_keeps: script.below(4),
        snapshot_chunk_bytes: 1 + usize::from(script.byte() % 4),
        rules,
        ..Settings::default()
    };
    assert_eq!(settings.check(), Ok(()), "invalid settings");
    settings
}
