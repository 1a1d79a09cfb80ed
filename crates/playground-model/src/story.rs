//! The *story* is the list of events that the page shows, with one line for what happened in each and why.

mod builder;

use playground_text::{Text, reasons, story};
use serde::{Deserialize, Serialize};

/// One line of the story: what happened, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Story {
    pub event: u64,
    pub at_us: u64,
    pub who: Actor,
    pub kind: StoryKind,
    /// In every language, this text begins with [`Actor::name`] and a space, so that the page can split off the name
    /// with [`Text::name_and_rest`] and style it differently.
    pub what: Text,
    pub why: Option<Text>,
    /// The disabled rule that `why` mentions.
    pub missing_rule: Option<raft_core::Rule>,
    pub section: Option<Section>,
}

/// The kinds of event that the page treats differently.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum StoryKind {
    StartedElection,
    Elected,
    /// A candidate learned that another one has won.
    LostElection,
    /// A leader appended a client's write.
    Appended,
    /// A leader committed a client's write rather than just a no-op.
    Committed,
    Crashed,
    Restarted,
    Violated,
    /// Any other important moment: a request or its answer, an overwritten entry, a leader that steps down, a link that
    /// is cut or healed.
    Notable,
    /// A snapshot, a pause or its end. It can be the latest news, but a clip does not stop for it.
    MinorNews,
    /// An expected consequence of another event, such as a vote in an election, a new leader's no-op or a follower
    /// applying entries.
    Consequence,
    #[default]
    Other,
}

impl StoryKind {
    pub fn is_news(self) -> bool {
        self.is_important() || self == StoryKind::MinorNews
    }

    pub fn is_important(self) -> bool {
        !matches!(
            self,
            StoryKind::LostElection | StoryKind::MinorNews | StoryKind::Consequence | StoryKind::Other
        )
    }
}

/// The server or client that a line is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Actor {
    Server(u64),
    Client(u64),
    /// Whoever asks for changes of membership and transfers of leadership. Only a sequence diagram shows the operator.
    Operator,
    /// The cluster as a whole, or its network.
    Cluster,
}

impl Actor {
    /// `None` for the cluster, which is not named.
    pub fn name(self) -> Option<Text> {
        match self {
            Actor::Server(server) => Some(story::server(server)),
            Actor::Client(client) => Some(story::client(client)),
            Actor::Operator => Some(playground_text::sequence::the_operator()),
            Actor::Cluster => None,
        }
    }

    pub fn server(self) -> Option<u64> {
        match self {
            Actor::Server(server) => Some(server),
            Actor::Client(_) | Actor::Operator | Actor::Cluster => None,
        }
    }
}

/// A section for further reading, such as `5.4.1`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Section {
    /// A section of the extended Raft paper.
    Paper(&'static str),
    /// A section of Ongaro's dissertation.
    Dissertation(&'static str),
}

impl Section {
    /// For example, `§5.4.1`.
    pub fn name(self) -> Text {
        match self {
            Section::Paper(section) => reasons::paper(section),
            Section::Dissertation(section) => reasons::dissertation(section),
        }
    }
}
