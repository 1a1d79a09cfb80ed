//! The lines of the story.

use playground_text::{Text, reasons, story};

/// One line of the story: what happened, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Story {
    /// The event's id.
    pub event: u64,
    pub at_us: u64,
    pub who: Actor,
    pub kind: StoryKind,
    /// In every language the text begins with [`Actor::name`] and a space, because the page sets the name apart, by
    /// [`Text::name_and_rest`].
    pub what: Text,
    pub why: Option<Text>,
    /// The rule whose absence `why` names.
    pub missing_rule: Option<raft_core::Rule>,
    pub section: Option<Section>,
}

/// The kind of an event, as far as the page treats it differently.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum StoryKind {
    StartedElection,
    Elected,
    /// A candidate learned that another one has won.
    LostElection,
    /// A leader appended a client's write.
    Appended,
    /// A leader committed a write, not only a no-op.
    Committed,
    Crashed,
    Restarted,
    Violated,
    /// Any other important moment: a request or its answer, an overwritten entry, a leader that steps down, a link that
    /// is cut or healed.
    Notable,
    /// An expected consequence of another event: votes in an election, the no-op of a new leader, entries that
    /// followers apply.
    Consequence,
    #[default]
    Other,
}

impl StoryKind {
    pub fn is_important(self) -> bool {
        !matches!(
            self,
            StoryKind::LostElection | StoryKind::Consequence | StoryKind::Other
        )
    }
}

/// The server or client that a line is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Actor {
    Server(u64),
    Client(u64),
    /// The cluster as a whole, or its network.
    Cluster,
}

impl Actor {
    /// `None` for the cluster, which is not named.
    pub fn name(self) -> Option<Text> {
        match self {
            Actor::Server(server) => Some(story::server(server)),
            Actor::Client(client) => Some(story::client(client)),
            Actor::Cluster => None,
        }
    }

    pub fn server(self) -> Option<u64> {
        match self {
            Actor::Server(server) => Some(server),
            Actor::Client(_) | Actor::Cluster => None,
        }
    }
}

/// A section to read, as in `5.4.1`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Section {
    /// Of the extended version of the Raft paper.
    Paper(&'static str),
    /// Of Ongaro's dissertation.
    Dissertation(&'static str),
}

impl Section {
    /// As in `§5.4.1`.
    pub fn name(self) -> Text {
        match self {
            Section::Paper(section) => reasons::paper(section),
            Section::Dissertation(section) => reasons::dissertation(section),
        }
    }
}
