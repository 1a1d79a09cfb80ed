//! What the details panel shows when the user selects a server.

use playground_text::Text;

use crate::{Role, Section, VoteMark};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerDetails {
    pub id: u64,
    pub role: Role,
    pub title: Text,
    pub term: u64,
    pub diagram: RoleDiagram,
    pub sections: Vec<FieldSection>,
    /// The keys and values in the server's state machine.
    pub state: Vec<(String, String)>,
    /// What a leader tracks for each follower. Empty in other roles.
    pub peers: Vec<Peer>,
    /// The votes for a candidate or pre-candidate.
    pub votes: Vec<VoteMark>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldSection {
    pub name: Text,
    /// Whether the section starts out expanded.
    pub is_open: bool,
    pub fields: Vec<Field>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    pub name: FieldName,
    /// Each value is shown on its own line.
    pub values: Vec<Text>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FieldName {
    /// A name from figure 2 of the paper, which is not translated.
    Paper(&'static str),
    Words(Text),
}

/// What a leader tracks for a follower.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Peer {
    pub server: u64,
    pub next_index: u64,
    pub match_index: u64,
    /// Whether the leader is probing the follower, replicating to it or sending it a snapshot.
    pub state: Text,
}

/// A state in the role diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RoleState {
    Follower,
    /// In a two-stage election, a follower that has incremented its term and is waiting a random time before it becomes
    /// a candidate.
    Waiting,
    PreCandidate,
    Candidate,
    Leader,
}

/// The state diagram of a server (figure 4 of the paper).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RoleDiagram {
    /// The states that are possible with the current settings.
    pub stages: Vec<RoleState>,
    /// The current state; `None` if the server is down.
    pub now: Option<RoleState>,
    /// The server's most recent change of role.
    pub last: Option<RoleChange>,
    /// For a follower that is not a voter, this explains its title and takes the place of `last`.
    pub membership: Option<Text>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RoleChange {
    /// `None` if the server was down.
    pub from: Option<RoleState>,
    /// `None` if the server crashed.
    pub to: Option<RoleState>,
    pub at_us: u64,
    pub event: u64,
    pub why: Text,
    pub section: Option<Section>,
}
