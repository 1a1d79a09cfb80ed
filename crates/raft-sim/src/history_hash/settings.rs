//! How the nodes' settings and initial disks enter the trace hash, the fingerprint of a history.
//!
//! `fields!` hashes a struct's fields in the listed order, and `unless` skips a field that has the given value. Links
//! contain the hash, so the order never changes.

use raft_core::{ElectionStyle, Rule, Rules, Settings};

use super::TraceHash;
use super::table::{Hashed, fields};
use crate::{InitialDisk, InitialPut};

fields!(Settings {
    election_timeout_us_min,
    election_timeout_us_max,
    heartbeat_interval_us,
    election_style,
    pre_vote,
    check_quorum,
    announce_commit,
    lease_drift_ppm_max,
    batch_bytes_max,
    in_flight_max,
    uncommitted_bytes_max,
    compaction_keeps,
    snapshot_chunk_bytes,
    rules
});

fields!(InitialDisk {
    server,
    log,
    term,
    vote,
    commands unless []
});

impl Hashed for Option<InitialPut> {
    fn add_to(&self, hash: &mut TraceHash) {
        self.is_some().add_to(hash);
        if let Some(InitialPut { key, value }) = self {
            key.add_to(hash);
            value.add_to(hash);
        }
    }
}

impl Hashed for ElectionStyle {
    fn add_to(&self, hash: &mut TraceHash) {
        hash.word(match self {
            ElectionStyle::Standard => 0,
            ElectionStyle::TwoStage { heartbeat_timeout_us } => *heartbeat_timeout_us,
        });
    }
}

impl Hashed for Rules {
    fn add_to(&self, hash: &mut TraceHash) {
        hash.rules(Rule::ALL.iter().map(|&rule| (rule.number(), self.has(rule))));
    }
}

impl TraceHash {
    /// Hashes which rules are on. Each item is a rule's number and whether that rule is on, in any order.
    ///
    /// The rules that existed when the first link was made are always hashed. A newer rule is hashed only if it is off.
    pub(super) fn rules(&mut self, rules: impl Iterator<Item = (u64, bool)>) {
        const ORIGINAL_RULES: u64 = 32;
        // Bit n is set if rule n is off.
        let off_mask = rules
            .filter(|(_, is_on)| !is_on)
            .fold(0, |off_mask, (number, _)| off_mask | 1 << number);
        for number in 0..ORIGINAL_RULES {
            self.word(u64::from(off_mask & 1 << number == 0));
        }
        let newer_off_mask: u64 = off_mask >> ORIGINAL_RULES;
        if newer_off_mask != 0 {
            self.word(newer_off_mask);
        }
    }
}
