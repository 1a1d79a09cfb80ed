//! The numbers of Raft, each with a type of its own so that they cannot be confused.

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
    /// The ID of a server. It can be any number that is unique in the cluster and never reused.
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
    /// The number of a write, in the order in which the node issues them. The first write after a start has number 1;
    /// zero means that there is no write to wait for.
    Seq
}

number! {
    /// The number of a round of heartbeats, with which a leader confirms that it is still the leader. Each message of a
    /// leader that needs a reply carries the latest round, and the reply repeats it.
    Round
}

number! {
    /// The host's ID of a read, which the answer repeats.
    ReadId
}

impl NodeId {
    /// The position of this ID in a list with ascending IDs. The position is at most the distance from the first ID, so
    /// the search goes backwards from there: with consecutive IDs it takes one step.
    #[inline]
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
    /// The highest term that a server accepts from another one. At a million elections a second it takes 146,000 years
    /// to get here, so a higher term can only come from a damaged message, and could leave no later term to elect a
    /// leader in.
    pub const VALID_MAX: Term = Term(1 << 62);

    /// The same as [`VALID_MAX`](Term::VALID_MAX).
    #[deprecated(note = "use `VALID_MAX`")]
    pub const BELIEVABLE_MAX: Term = Term::VALID_MAX;

    /// How far above its own term a server accepts another one. At ten elections a second it takes 13 years to get that
    /// far. A damaged message may waste as many terms, but enough remain.
    pub const JUMP_MAX: u64 = 1 << 32;

    /// Whether a server in term `current` accepts this term from another server.
    #[must_use]
    pub const fn is_plausible_in(self, current: Term) -> bool {
        self.0 <= current.0.saturating_add(Term::JUMP_MAX)
    }

    /// The same as [`is_plausible_in`](Term::is_plausible_in).
    #[deprecated(note = "use `is_plausible_in`")]
    #[must_use]
    pub const fn is_believable_in(self, current: Term) -> bool {
        self.is_plausible_in(current)
    }

    /// The next term, in which a new candidate campaigns.
    #[must_use]
    pub fn next(self) -> Term {
        Term(self.0 + 1)
    }
}

impl Index {
    /// The highest index that a server accepts from another one, so that it can safely count on from there.
    pub const VALID_MAX: Index = Index(1 << 62);

    /// The same as [`VALID_MAX`](Index::VALID_MAX).
    #[deprecated(note = "use `VALID_MAX`")]
    pub const BELIEVABLE_MAX: Index = Index::VALID_MAX;

    /// The next index; the highest index has no next one and returns itself.
    #[must_use]
    pub fn next(self) -> Index {
        Index(self.0.saturating_add(1))
    }

    /// The previous index; zero stays zero.
    #[must_use]
    pub fn previous(self) -> Index {
        Index(self.0.saturating_sub(1))
    }
}

impl Round {
    /// Before all rounds. A request with it needs no reply, and a reply with it confirms no leadership.
    pub const NONE: Round = Round(0);

    /// The next round.
    #[must_use]
    pub fn next(self) -> Round {
        Round(self.0 + 1)
    }
}

impl Seq {
    /// The number of the next write.
    #[must_use]
    pub fn next(self) -> Seq {
        Seq(self.0 + 1)
    }
}
