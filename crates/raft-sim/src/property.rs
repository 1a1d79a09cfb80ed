//! The properties that the simulator checks: those in the paper's figure 3, and a few more.

/// Defines [`Property`] from the table at the end of this file. Each row is `Variant = number, "id", kind;`.
macro_rules! properties {
    ($(
        $(#[doc = $doc:literal])*
        $(#[cfg($cfg:meta)])?
        $name:ident = $number:literal, $id:literal, $kind:ident;
    )*) => {
        /// A property of a history.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Property {
            $($(#[doc = $doc])* $(#[cfg($cfg)])? $name,)*
        }

        impl Property {
            /// All properties, starting with those in the paper's figure 3, in the same order.
            pub const ALL: &[Property] = &[$($(#[cfg($cfg)])? Property::$name,)*];

            pub(crate) const COUNT: usize = Property::ALL.len();

            /// The property's name in tables and texts. It never changes.
            #[must_use]
            pub const fn id(self) -> &'static str {
                match self {
                    $($(#[cfg($cfg)])? Property::$name => $id,)*
                }
            }

            /// The property's number in the trace hash. It never changes.
            pub(crate) const fn number(self) -> u64 {
                match self {
                    $($(#[cfg($cfg)])? Property::$name => $number,)*
                }
            }

            /// Whether the property concerns safety, liveness or coverage.
            #[must_use]
            pub const fn kind(self) -> PropertyKind {
                match self {
                    $($(#[cfg($cfg)])? Property::$name => PropertyKind::$kind,)*
                }
            }
        }

        /// Fails to compile if two properties have the same number.
        const _: () = {
            #[expect(dead_code, reason = "only the compiler reads it")]
            enum Numbers {
                $($name = $number,)*
            }
        };
    };
}

/// What a property says about a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PropertyKind {
    /// Safety: the property holds after every event.
    Always,
    /// Liveness: the property becomes true within [a bounded time](crate::World::liveness_timeout_us) while the cluster
    /// is healthy.
    Eventually,
    /// Coverage: the property holds in some histories. Tests that never reach it are not testing much.
    Sometimes,
}

// A new property gets the next free number, wherever it is in the list.
properties! {
    /// Exists only in this crate's tests, which show that adding a property changes no hash.
    #[cfg(test)]
    AddedLater = 1_000, "added-later", Sometimes;
    /// "At most one leader can be elected in a given term" (§5.2).
    ElectionSafety = 0, "election-safety", Always;
    /// "A leader never overwrites or deletes entries in its log; it only appends new entries" (§5.3).
    LeaderAppendOnly = 1, "leader-append-only", Always;
    /// "If two logs contain an entry with the same index and term, then the logs are identical in
    /// all entries up through the given index" (§5.3).
    LogMatching = 2, "log-matching", Always;
    /// "If a log entry is committed in a given term, then that entry will be present in the logs
    /// of the leaders for all higher-numbered terms" (§5.4).
    LeaderCompleteness = 3, "leader-completeness", Always;
    /// "If a server has applied a log entry at a given index to its state machine, no other
    /// server will ever apply a different log entry for the same index" (§5.4.3).
    StateMachineSafety = 4, "state-machine-safety", Always;
    /// Each answer to a client is one that a single map could have given at some time between the call and its return
    /// (§8).
    Linearizability = 5, "linearizability", Always;
    /// A write that has been acknowledged to a client is in the log of every later leader.
    Durability = 6, "durability", Always;
    /// A healthy cluster elects a leader and all members follow it.
    LeaderEmerges = 7, "leader-emerges", Eventually;
    /// In a healthy cluster, all members apply the entries that the leader's log had when they all began to follow it.
    LogsAgree = 8, "logs-agree", Eventually;
    /// A leader is elected.
    LeaderElected = 9, "leader-elected", Sometimes;
    /// Another server is elected in a later term.
    LeaderReplaced = 10, "leader-replaced", Sometimes;
    /// A client's write is committed.
    WriteCommitted = 11, "write-committed", Sometimes;
    /// A client gets an answer to a call that it had to retry.
    RetryAnswered = 12, "retry-answered", Sometimes;
    /// A server installs a snapshot from the leader.
    SnapshotInstalled = 13, "snapshot-installed", Sometimes;
    /// A membership change is committed.
    MembersChanged = 14, "members-changed", Sometimes;
}
