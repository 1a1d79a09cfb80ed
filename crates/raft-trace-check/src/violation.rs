//! What a check finds, as plain data: the guarantees, their violations and the steps behind them.

use raft_core::Rule;

use crate::doubt::Doubt;
use crate::history::{ServerId, Vote};
use crate::log::EntryId;

/// Declares `Guarantee`, its list `ALL` and its `id` method from one table.
macro_rules! guarantees {
    ($($(#[$doc:meta])* $name:ident = $id:literal,)*) => {
        /// What Raft guarantees. The first five are those of the paper's figure 3.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Guarantee {
            $($(#[$doc])* $name,)*
        }

        impl Guarantee {
            /// Every guarantee, in the order of its declaration.
            pub const ALL: &[Guarantee] = &[$(Guarantee::$name,)*];

            /// The guarantee's ID in the text catalog. It matches the simulator's ID if the simulator checks the
            /// guarantee too.
            #[must_use]
            pub const fn id(self) -> &'static str {
                match self {
                    $(Guarantee::$name => $id,)*
                }
            }
        }
    };
}

guarantees! {
    /// A term has at most one leader (§5.2).
    ElectionSafety = "election-safety",
    /// A leader never overwrites or deletes entries of its log (§5.3).
    LeaderAppendOnly = "leader-append-only",
    /// Logs with the same entry at an index are equal up to it (§5.3).
    LogMatching = "log-matching",
    /// A committed entry is in the log of every later leader (§5.4).
    LeaderCompleteness = "leader-completeness",
    /// No two servers commit different entries at the same index (§5.4.3).
    StateMachineSafety = "state-machine-safety",
    /// A server votes for at most one candidate in a term (§5.2).
    OneVotePerTerm = "one-vote-per-term",
    /// A server's term never decreases, even across restarts (§5.1).
    TermsNeverFall = "terms-never-fall",
    /// A running server's commit index never decreases (figure 2).
    CommitsNeverFall = "commits-never-fall",
}

impl Guarantee {
    #[doc(hidden)]
    pub fn is_about_logs(self) -> bool {
        matches!(
            self,
            Self::LeaderAppendOnly | Self::LogMatching | Self::LeaderCompleteness | Self::StateMachineSafety
        )
    }
}

/// A fact about a server, tied to an event in the history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    /// The event's index in the history.
    pub event: u32,
    /// The server that the fact is about.
    pub server: ServerId,
    /// What the server did.
    pub fact: Fact,
}

/// What a server did in a [`Step`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "most are explained by their names")]
pub enum Fact {
    /// The server became leader in this term.
    Elected {
        term: u64,
    },
    /// The server granted its vote.
    Voted {
        term: u64,
        candidate: ServerId,
    },
    /// The server restarted with the state that it had saved.
    Restarted {
        term: Option<u64>,
        vote: Vote,
    },
    TermFell {
        from: u64,
        to: u64,
    },
    CommitFell {
        from: u64,
        to: u64,
    },
    /// The server was the first to commit this entry.
    Committed {
        index: u64,
        entry: EntryId,
        in_term: Option<u64>,
    },
    /// The leader has a different entry at this index, or none.
    Lacks {
        index: u64,
    },
    /// The server's log has this entry, preceded by the given one.
    Has {
        index: u64,
        entry: EntryId,
        previous: Option<EntryId>,
    },
    /// The server removed this range of entries.
    Removed {
        first: u64,
        last: u64,
    },
    /// The server acknowledged entries up to this index but lacks the entry at the index.
    AcknowledgedWithout {
        index: u64,
    },
    /// The server committed an entry or became leader with the support of only `had` out of `voters` servers.
    Counted {
        had: u32,
        voters: u32,
    },
}

/// A broken guarantee.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The guarantee that is broken.
    pub guarantee: Guarantee,
    /// The event after which the guarantee no longer held.
    pub event: u32,
    /// The steps that contradict the guarantee. The last one happens in `event`.
    pub contradiction: Vec<Step>,
    /// The steps that led to the violation, oldest first.
    pub led_to: Vec<Step>,
    /// The Raft rule that is usually to blame. [`diagnose`](crate::diagnose) weighs more evidence, and names bugs that
    /// have no [`Rule`].
    pub rule: Option<Rule>,
    /// If this violation is only a consequence, the guarantee that the same bug broke first.
    pub follows_from: Option<Guarantee>,
}

impl Violation {
    /// The steps of `led_to` and `contradiction` together, oldest first.
    #[must_use]
    pub fn steps(&self) -> Vec<Step> {
        let mut steps = [&self.led_to[..], &self.contradiction].concat();
        steps.sort_by_key(|step| step.event);
        steps
    }
}

/// The violations in a history, and the questions that it leaves open.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Verdict {
    /// The first violation of each guarantee, in the order in which they happened.
    pub violations: Vec<Violation>,
    /// Each kind of doubt, with the first line that raises it.
    pub doubts: Vec<(Doubt, u32)>,
}
