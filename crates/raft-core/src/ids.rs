//! Raft's IDs and counters. Each has its own type, so that they cannot be confused.

use core::fmt;

macro_rules! number {
    ($(#[$doc:meta])* $name:ident) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
        pub struct $name(pub u64);

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.fmt(f)
            }
        }
    };
}

number! {
    /// A server's ID, which can be any number that is unique in the cluster and never reused.
    NodeId
}

number! {
    /// A term: a period with at most one leader (§5.1). Zero before the first election.
    Term
}

number! {
    /// The index of a log entry (§5.3). The first entry has index 1; zero means before the first entry.
    Index
}

number! {
    /// A write's sequence number, in the order in which the node issues writes. The first write after startup is number
    /// 1, and zero means that there is no write to wait for.
    Seq
}

number! {
    /// The number of a heartbeat round, which a leader uses to confirm that it is still the leader. Every message from
    /// the leader that needs a reply carries the latest round, and the reply echoes it.
    Round
}

number! {
    /// An ID that the host chooses for a read, and that the answer echoes.
    ReadId
}

impl NodeId {
    /// Finds this ID's position in a list sorted by ID.
    ///
    /// IDs are distinct, so the position is at most this ID minus the first one, and the search runs backward from
    /// there. In `[1, 2, 3]`, the search for 3 starts at position 2 and succeeds at once. In `[1, 3, 7]`, it takes one
    /// step back.
    pub(crate) fn find_in<T>(self, list: &[T], id_of: impl Fn(&T) -> NodeId) -> Option<usize> {
        let distance = self.0.wrapping_sub(id_of(list.first()?).0);
        let mut slot = distance.min(list.len() as u64 - 1) as usize;
        while id_of(&list[slot]) != self {
            slot = slot.checked_sub(1)?;
        }
        Some(slot)
    }
}

impl Term {
    /// The highest term that a server accepts from a peer. At a million elections a second it takes 146,000 years to
    /// get here, so a higher term can only come from a damaged message, and could leave no later term in which to elect
    /// a leader.
    pub const VALID_MAX: Term = Term(1 << 62);

    /// The furthest above its own term that a server accepts a peer's term. At ten elections a second, it takes 13
    /// years to get that far ahead. A damaged message can waste this many terms, but plenty remain.
    pub const JUMP_MAX: u64 = 1 << 32;

    /// Whether a server in term `current` accepts this term from another server.
    #[must_use]
    pub const fn is_plausible_in(self, current: Term) -> bool {
        self.0 <= current.0.saturating_add(Term::JUMP_MAX)
    }

    /// The next term, in which a new candidate campaigns.
    #[must_use]
    pub fn next(self) -> Term {
        Term(self.0 + 1)
    }
}

impl Index {
    /// The highest index that a server accepts from a peer, which leaves room to increment it safely.
    pub const VALID_MAX: Index = Index(1 << 62);

    /// The next index, saturating at the maximum.
    #[must_use]
    pub fn next(self) -> Index {
        Index(self.0.saturating_add(1))
    }

    /// The previous index, saturating at zero.
    #[must_use]
    pub fn previous(self) -> Index {
        Index(self.0.saturating_sub(1))
    }
}

impl Round {
    /// The value that precedes all rounds. A request that carries it needs no reply, and a reply that carries it does
    /// not confirm leadership.
    pub const NONE: Round = Round(0);

    /// The next round.
    #[must_use]
    pub fn next(self) -> Round {
        Round(self.0 + 1)
    }
}

impl Seq {
    /// No write. A message that waits for it is sent immediately.
    pub(crate) const NONE: Seq = Seq(0);

    /// The next write's sequence number.
    #[must_use]
    pub fn next(self) -> Seq {
        Seq(self.0 + 1)
    }
}
