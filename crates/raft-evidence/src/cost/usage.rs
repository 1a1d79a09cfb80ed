//! How much of each kind of network traffic a server has received, and how much it may receive.

/// How much of one resource a server has received (`spent`), and its limit (`allowed`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Usage {
    pub spent: u64,
    pub allowed: u64,
}

/// A kind of traffic that has a limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Resource {
    Appends,
    EntryBytes,
    Snapshots,
    Chunks,
    VoteRequests,
}

impl Resource {
    pub const ALL: [Resource; 5] = [
        Resource::Appends,
        Resource::EntryBytes,
        Resource::Snapshots,
        Resource::Chunks,
        Resource::VoteRequests,
    ];

    pub fn name(self) -> &'static str {
        match self {
            Resource::Appends => "AppendEntries",
            Resource::EntryBytes => "entry bytes",
            Resource::Snapshots => "snapshots",
            Resource::Chunks => "chunks",
            Resource::VoteRequests => "vote requests",
        }
    }

    /// The waste as a clause of a sentence.
    pub fn describe(self) -> &'static str {
        match self {
            Resource::Appends => "a server received more AppendEntries than it needed",
            Resource::EntryBytes => "a server received the same entries repeatedly",
            Resource::Snapshots => "a server received one snapshot after another",
            Resource::Chunks => "a server received a snapshot's chunks repeatedly",
            Resource::VoteRequests => "a server was asked for its vote repeatedly",
        }
    }
}

/// The requests to one server, in the order of [`Resource::ALL`].
#[derive(Clone, Copy, Debug, Default)]
pub struct Usages(pub(super) [Usage; 5]);

impl Usages {
    /// Each resource with its usage.
    pub fn iter(&self) -> impl Iterator<Item = (Resource, Usage)> {
        Resource::ALL.into_iter().zip(self.0)
    }

    pub(crate) fn of(&self, resource: Resource) -> Usage {
        self.0[resource as usize]
    }

    /// The first resource of which more was spent than allowed.
    pub fn exceeded(&self) -> Option<Resource> {
        let mut exceeded = self.iter().filter(|(_, usage)| usage.spent > usage.allowed);
        exceeded.next().map(|(resource, _)| resource)
    }

    /// For each resource, keeps whichever of the two usages has spent the larger share of its limit.
    pub fn keep_highest(&mut self, other: &Usages) {
        for (mine, theirs) in self.0.iter_mut().zip(other.0) {
            if theirs.share() > mine.share() {
                *mine = theirs;
            }
        }
    }
}

impl Usage {
    /// How much of what is allowed was spent, in percent.
    pub fn share(&self) -> u64 {
        100 * self.spent / self.allowed.max(1)
    }
}
