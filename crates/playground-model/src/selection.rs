//! What the user has selected, and which panel is open.

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Selection {
    #[default]
    Nothing,
    Server(u64),
    Client(u64),
    Message(u64),
    /// The lower server number comes first.
    Link(u64, u64),
    /// An entry in a server's log. The term distinguishes it from other entries at the same index.
    Entry {
        server: u64,
        index: u64,
        term: u64,
    },
    Event(u64),
    /// Raft's guarantees and any violations of them; see [`Scene::properties`](super::Scene::properties).
    Guarantees,
    /// The table that shows which outages the cluster survives.
    Failures,
    /// The latest write before the cursor; the user's own writes take precedence over the workload.
    LatestWrite,
    Write {
        client: u64,
        /// The serial number of the client's request.
        serial: u64,
    },
}

/// The panel above the time slider.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum TimePanel {
    #[default]
    Nothing,
    Branches,
}
