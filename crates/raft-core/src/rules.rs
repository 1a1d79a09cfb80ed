//! The rules of Raft that can be switched off, to show what each one is for.
//!
//! The code checks each rule on exactly one line, where it matters. With all rules on, the node implements Raft;
//! switching one off deliberately introduces a bug.

macro_rules! rules {
    ($($(#[$doc:meta])* $name:ident = $number:literal, $id:literal;)*) => {
        /// A rule of Raft. Its documentation says what happens when it is off, and which property that violates.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Rule {
            $($(#[$doc])* $name,)*
        }

        impl Rule {
            /// All rules, roughly in the order of the paper.
            pub const ALL: &[Rule] = &[$(Rule::$name,)*];

            /// The rule's ID in links, texts and scenarios. It never changes.
            #[must_use]
            pub const fn id(self) -> &'static str {
                match self {
                    $(Rule::$name => $id,)*
                }
            }

            /// The rule's number in links and trace hashes. It never changes.
            #[must_use]
            pub const fn number(self) -> u64 {
                match self {
                    $(Rule::$name => $number,)*
                }
            }
        }
    };
}

rules! {
    /// Off: a server grants its vote although it has voted for another candidate. Violates Election Safety (§5.2).
    OneVotePerTerm = 0, "one-vote-per-term";
    /// Off: a server does not write its vote to disk before it grants it. Violates Election Safety (§5.2).
    PersistVote = 1, "persist-vote";
    /// Off: a candidate counts its own vote without recording it. Violates Election Safety (§5.2).
    RecordOwnVote = 2, "record-own-vote";
    /// Off: a candidate counts votes of earlier terms. Violates Election Safety (§5.2).
    MatchVoteTerm = 3, "match-vote-term";
    /// Off: a candidate counts replies instead of voters. Violates Election Safety (§5.2).
    DistinctVotes = 4, "distinct-votes";
    /// Off: half of the servers count as a majority. Violates Election Safety (§5.2).
    Majority = 5, "majority";
    /// Off: voters do not compare logs. Violates Leader Completeness (§5.4.1).
    LogUpToDate = 6, "log-up-to-date";
    /// Off: voters prefer the longer log, whatever its last term. Violates Leader Completeness (§5.4.1).
    CompareTermFirst = 7, "compare-term-first";
    /// Off: the leader commits entries of earlier terms by counting replicas. Violates Leader Completeness (§5.4.2,
    /// figure 8).
    CommitOwnTermOnly = 8, "commit-own-term-only";
    /// Off: a server grants its vote in a higher term without adopting that term. Violates Leader Completeness (§5.1).
    AdoptHigherTerm = 9, "adopt-higher-term";
    /// Off: followers accept AppendEntries of a lower term. Violates Leader Completeness (§5.1).
    RefuseLowerTerm = 10, "refuse-lower-term";
    /// Off: followers do not compare the term of the previous entry; they still reject gaps. Violates Log Matching
    /// (§5.3).
    CheckPreviousEntry = 11, "check-previous-entry";
    /// Off: followers remove everything after the previous entry, even if it matches. Violates Leader Completeness
    /// (§5.3).
    TruncateOnlyOnConflict = 12, "truncate-only-on-conflict";
    /// Off: a follower commits up to its own last entry, whether that matches the leader's log or not. Violates State
    /// Machine Safety (§5.3).
    BoundCommitByMatch = 13, "bound-commit-by-match";
    /// Off: a follower acknowledges its own last entry instead of the last one in the request. Violates Leader
    /// Completeness (§5.3).
    AcknowledgeOnlyTheRequest = 14, "acknowledge-only-the-request";
    /// Off: the leader takes the hint of a rejection for a match. Violates Leader Completeness (§5.3).
    HintIsNotMatch = 15, "hint-is-not-match";
    /// Off: servers acknowledge entries before they are durable, and the leader counts its own. Violates Leader
    /// Completeness (figure 2).
    PersistBeforeAcknowledge = 16, "persist-before-acknowledge";
    /// Off: the term is written after the entries that came with it, and the acknowledgement waits only for the
    /// entries. Violates Leader Completeness (figure 2).
    WriteTermWithEntries = 17, "write-term-with-entries";
    /// Off: a leader answers reads without confirming its leadership. Violates linearizability (§8).
    ConfirmLeadershipForReads = 18, "confirm-leadership-for-reads";
    /// Off: a leader answers reads before it has committed an entry of its term. Violates linearizability (§8).
    OwnTermBeforeReads = 19, "own-term-before-reads";
    /// Off: a lease lasts a full election timeout, counted from the reply. Violates linearizability (§8).
    LeaseMargin = 20, "lease-margin";
    /// Off: a leader changes the configuration before it has committed an entry of its term. Violates Leader
    /// Completeness (dissertation, §4.1 as corrected).
    OwnTermBeforeMembership = 21, "own-term-before-membership";
    /// Off: in a joint configuration the new voters decide alone. Violates Election Safety (§6).
    OverlappingMajorities = 22, "overlapping-majorities";
    /// Off: learners count towards majorities. Violates Leader Completeness (dissertation, §4.2.1).
    OnlyVotersCount = 23, "only-voters-count";
    /// Off: installing a snapshot removes all entries after it. Violates Leader Completeness (§7).
    KeepMatchingSuffix = 24, "keep-matching-suffix";
    /// Off: a configuration is in force only once it is committed. Violates Election Safety (§6).
    ConfigurationWhenAppended = 25, "configuration-when-appended";
    /// Off: a retried client write is applied again. Violates linearizability (§8). [`session`](crate::session) reads
    /// this rule.
    DeduplicateRetries = 26, "deduplicate-retries";
    /// Off: all servers have the same election timeout. Violates liveness (§5.2).
    RandomizedTimeouts = 27, "randomized-timeouts";
    /// Off: voters grant their votes only to strictly newer logs. Violates liveness (§5.4.1).
    EqualLogsMayWin = 28, "equal-logs-may-win";
    /// Off: a server restarts its election timer even if it denies its vote. Violates liveness (§5.2).
    KeepTimerOnDeniedVote = 29, "keep-timer-on-denied-vote";
    /// Off: a new leader appends no entry of its own. Violates liveness, because earlier entries stay uncommitted (§8).
    NoOpPerTerm = 30, "no-op-per-term";
    /// Off: a leader of an earlier term gets no reply, and so never learns of the later one. Violates liveness (§5.1).
    AnswerStaleLeaders = 31, "answer-stale-leaders";
}

impl Rule {
    /// Looks up a rule by its ID.
    #[must_use]
    pub fn from_id(id: &str) -> Option<Rule> {
        Rule::ALL.iter().copied().find(|rule| rule.id() == id)
    }
}

/// The set of rules that are switched on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    /// One bit for each rule that is off, and [`BROKEN`].
    off: u64,
}

/// Set if a rule has ever been off, because logs and messages may still show the consequences.
const BROKEN: u64 = 1 << 63;

/// The rules that concern reads, retries and liveness. Without them, servers still send only messages that Raft allows.
const SOUND_WHEN_OFF: u64 = {
    use Rule::{
        AnswerStaleLeaders, ConfirmLeadershipForReads, DeduplicateRetries, EqualLogsMayWin, KeepTimerOnDeniedVote,
        LeaseMargin, NoOpPerTerm, OwnTermBeforeReads, RandomizedTimeouts,
    };
    1 << ConfirmLeadershipForReads as u64
        | 1 << OwnTermBeforeReads as u64
        | 1 << LeaseMargin as u64
        | 1 << DeduplicateRetries as u64
        | 1 << RandomizedTimeouts as u64
        | 1 << EqualLogsMayWin as u64
        | 1 << KeepTimerOnDeniedVote as u64
        | 1 << NoOpPerTerm as u64
        | 1 << AnswerStaleLeaders as u64
};

impl Rules {
    /// All rules switched on, which is correct Raft.
    pub const ALL: Rules = Rules { off: 0 };

    /// Returns these rules with `rule` switched off.
    #[must_use]
    pub const fn without(self, rule: Rule) -> Rules {
        Rules {
            off: self.off | 1 << rule as u64,
        }
    }

    /// Returns these rules with `rule` switched on.
    #[must_use]
    pub const fn with(self, rule: Rule) -> Rules {
        Rules {
            off: self.off & !(1 << rule as u64),
        }
    }

    /// Marks these rules as belonging to a cluster in which a rule has been off. Its logs and messages may still
    /// contain things that Raft never produces, so the nodes assert nothing about them.
    #[must_use]
    pub const fn in_a_broken_cluster(self) -> Rules {
        Rules { off: self.off | BROKEN }
    }

    /// Whether a rule is switched on.
    #[must_use]
    pub const fn has(self, rule: Rule) -> bool {
        self.off & (1 << rule as u64) == 0
    }

    /// Whether servers under these rules send, and always have sent, only messages that Raft allows. A node then
    /// ignores all others, because they are damaged or forged. Otherwise, a correct server may encounter a second
    /// leader in its term, or a log that contradicts committed entries. It must accept their messages, or the bug would
    /// stay hidden.
    #[must_use]
    pub const fn keep_messages_sound(self) -> bool {
        self.off & !SOUND_WHEN_OFF == 0
    }

    /// Whether all rules are on, and always have been.
    #[must_use]
    pub const fn are_all_on(self) -> bool {
        self.off == 0
    }
}

impl Default for Rules {
    fn default() -> Rules {
        Rules::ALL
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rules_have_distinct_bits_and_ids() {
        assert_eq!(Rule::ALL.len(), 32);
        for &rule in Rule::ALL {
            assert!(Rules::ALL.has(rule));
            let without = Rules::ALL.without(rule);
            assert!(!without.are_all_on());
            for &other in Rule::ALL {
                assert_eq!(without.has(other), other != rule);
            }
            assert_eq!(without.with(rule), Rules::ALL);

            // A cluster stays marked as broken after the rule is switched back on.
            let again = without.in_a_broken_cluster().with(rule);
            assert!(again.has(rule) && !again.are_all_on() && !again.keep_messages_sound());

            assert_eq!(Rule::from_id(rule.id()), Some(rule));
            let same_number = Rule::ALL.iter().filter(|other| other.number() == rule.number());
            assert_eq!(same_number.count(), 1, "{rule:?}");
            assert!(rule.id().bytes().all(|byte| byte == b'-' || byte.is_ascii_lowercase()));
        }
        assert_eq!(Rule::from_id("no-such-rule"), None);
    }
}
