//! A layer is one kind of detail that can be shown or hidden, such as timers or heartbeats. A scenario's author lists
//! layers (`layers: roles terms`) to introduce Raft's concepts one at a time.
//!
//! Layers apply to the ring (the circle of servers), the log table and the sequence diagram. They affect only what is
//! drawn: the simulation, and the state and events that scripts can read, stay complete.
//!
//! A layer that needs other layers includes their bits. `ROLES`, for example, includes `LEADER`, so switching it on
//! switches both on, and [`Layers::has`] requires both.

use playground_text::{Text, problems};
use serde::{Deserialize, Serialize};

use super::{Actor, EntryState, Membership, Role, ServerView};

/// A set of layers, one bit each.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Layers(u32);

impl Layers {
    /// A server shows a value from its state machine instead of its term.
    pub const VALUES: Layers = Layers(1);
    /// The leader's shape and title.
    pub const LEADER: Layers = Layers(1 << 1);
    /// The shapes and titles of all roles.
    pub const ROLES: Layers = Layers(1 << 2 | Layers::LEADER.0);
    /// Each server's election timer.
    pub const TIMERS: Layers = Layers(1 << 3);
    /// The time left on each timer, as a number.
    pub const COUNTDOWNS: Layers = Layers(1 << 4 | Layers::TIMERS.0);
    pub const TERMS: Layers = Layers(1 << 5);
    /// The votes of an election that is under way.
    pub const VOTES: Layers = Layers(1 << 6);
    /// Followers keep showing their votes after the leader is known.
    pub const PAST_VOTES: Layers = Layers(1 << 19 | Layers::VOTES.0);
    pub const HEARTBEATS: Layers = Layers(1 << 7);
    /// Messages that carry log entries or a snapshot.
    pub const ENTRIES: Layers = Layers(1 << 8);
    /// Replies to AppendEntries and to snapshots.
    pub const REPLIES: Layers = Layers(1 << 9);
    /// Vote requests, their replies and TimeoutNow.
    pub const ELECTIONS: Layers = Layers(1 << 10);
    /// Requests travel between a client and a server, so this layer includes the clients.
    pub const REQUESTS: Layers = Layers(1 << 11 | Layers::CLIENTS.0);
    pub const CLIENTS: Layers = Layers(1 << 12);
    pub const LINKS: Layers = Layers(1 << 13);
    /// Committed entries are solid, and the others are dashed.
    pub const COMMITS: Layers = Layers(1 << 14);
    /// The leader's nextIndex, matchIndex and commitIndex.
    pub const PROGRESS: Layers = Layers(1 << 15);
    /// Disks, clocks and the remaining marks in the logs.
    pub const DETAILS: Layers = Layers(1 << 16);
    pub const ACTIONS: Layers = Layers(1 << 17);
    pub const TIMELINE: Layers = Layers(1 << 18);
    /// The end of each server's log, in the ring.
    pub const LOGS: Layers = Layers(1 << 20);
    /// The leader's count of the servers that have replicated an entry.
    pub const COPIES: Layers = Layers(1 << 21 | Layers::LEADER.0 | Layers::COMMITS.0);
    /// The warning that no majority is left.
    pub const QUORUM: Layers = Layers(1 << 22);
    /// Brief notes on important moments.
    pub const EFFECTS: Layers = Layers(1 << 23);
    /// The one-line legend below the ring.
    pub const KEY: Layers = Layers(1 << 24);
    /// The number of voters and the majority, in a cluster whose members change.
    pub const CHANGING_MEMBERS: Layers = Layers(1 << 25);
    /// The number of voters and the majority, in any cluster.
    pub const MEMBERS: Layers = Layers(1 << 26 | Layers::CHANGING_MEMBERS.0);
    /// The timeline, even in a figure (a playground that is embedded in an article).
    pub const FIGURE_TIMELINE: Layers = Layers(1 << 27 | Layers::TIMELINE.0);
    /// The paper's fields, on the arrows of a sequence diagram.
    pub const FIELDS: Layers = Layers(1 << 28);
    /// The time that passes between the rows of a sequence diagram.
    pub const WAITS: Layers = Layers(1 << 29);
    /// Each participant's state, above and below the events of a sequence diagram.
    pub const STATES: Layers = Layers(1 << 30);
    /// The moment at which a write reaches a disk, in a sequence diagram.
    pub const DISKS: Layers = Layers(1 << 31);
    /// The moment at which a follower applies a write.
    pub const APPLYING: Layers = Layers(Layers::COMMITS.0 | Layers::EFFECTS.0);
    /// The moment at which a timer runs out, in a diagram that also shows the states.
    pub const TIMEOUTS: Layers = Layers(Layers::TIMERS.0 | Layers::STATES.0);

    pub const NONE: Layers = Layers(0);
    /// Everything but the values, which would replace the terms.
    pub const ALL: Layers = Layers(!Layers::VALUES.0);
    /// Everything but the values, the countdowns, the votes of past elections, members that never change, a figure's
    /// timeline, and a sequence diagram's fields, states and disks.
    pub const DEFAULT: Layers = Layers(Layers::ALL.0 & !Layers::OFF_BY_DEFAULT);
    /// A layer that includes another contributes only its own bit. For example, `COUNTDOWNS & !TIMERS` switches the
    /// countdowns off but leaves the timers on.
    const OFF_BY_DEFAULT: u32 = (Layers::COUNTDOWNS.0 & !Layers::TIMERS.0)
        | (Layers::PAST_VOTES.0 & !Layers::VOTES.0)
        | (Layers::MEMBERS.0 & !Layers::CHANGING_MEMBERS.0)
        | (Layers::FIGURE_TIMELINE.0 & !Layers::TIMELINE.0)
        | Layers::FIELDS.0
        | Layers::STATES.0
        | Layers::DISKS.0;

    /// The names that [`Layers::without`] accepts.
    pub const OPTIONAL: [&str; 8] = [
        "heartbeats",
        "replies",
        "timers",
        "logs",
        "clients",
        "links",
        "key",
        "progress",
    ];

    const MESSAGES: Layers =
        Layers(Layers::HEARTBEATS.0 | Layers::ENTRIES.0 | Layers::REPLIES.0 | Layers::ELECTIONS.0 | Layers::REQUESTS.0);

    /// The names that authors use. Naming `votes` or `timeline` selects the fuller variant, which is off by default.
    const NAMES: [(&str, Layers); 32] = [
        ("values", Layers::VALUES),
        ("leader", Layers::LEADER),
        ("roles", Layers::ROLES),
        ("timers", Layers::TIMERS),
        ("countdowns", Layers::COUNTDOWNS),
        ("terms", Layers::TERMS),
        ("votes", Layers::PAST_VOTES),
        ("messages", Layers::MESSAGES),
        ("heartbeats", Layers::HEARTBEATS),
        ("entries", Layers::ENTRIES),
        ("replies", Layers::REPLIES),
        ("elections", Layers::ELECTIONS),
        ("requests", Layers::REQUESTS),
        ("clients", Layers::CLIENTS),
        ("links", Layers::LINKS),
        ("commits", Layers::COMMITS),
        ("progress", Layers::PROGRESS),
        ("details", Layers::DETAILS),
        ("actions", Layers::ACTIONS),
        ("timeline", Layers::FIGURE_TIMELINE),
        ("logs", Layers::LOGS),
        ("copies", Layers::COPIES),
        ("quorum", Layers::QUORUM),
        ("members", Layers::MEMBERS),
        ("effects", Layers::EFFECTS),
        ("key", Layers::KEY),
        ("fields", Layers::FIELDS),
        ("waits", Layers::WAITS),
        ("states", Layers::STATES),
        ("disks", Layers::DISKS),
        ("all", Layers::ALL),
        ("none", Layers::NONE),
    ];

    /// Parses layer names separated by spaces or commas. If the first name has a plus or minus sign, the list changes
    /// the default layers; otherwise, it starts from nothing. For example, `-timers` is the default without timers, and
    /// `roles terms` is only those two. An empty text selects the default layers, and `none` shows only the servers.
    pub fn parse(text: &str) -> Result<Layers, Text> {
        Layers::DEFAULT.changed_by(text)
    }

    /// Like [`Layers::parse`], with these layers as the default.
    pub fn changed_by(self, text: &str) -> Result<Layers, Text> {
        let words = text.split(|letter: char| letter == ',' || letter.is_whitespace());
        // `None` until the first word has decided whether to start from `self` or from nothing.
        let mut bits = None;
        for word in words.filter(|word| !word.is_empty()) {
            let name = word.strip_prefix(['-', '+']).unwrap_or(word);
            let Some(layer) = Layers::by_name(name) else {
                let known_names = Layers::NAMES.map(|(name, _)| name).join(", ");
                return Err(problems::bad_layer(word, &known_names));
            };
            bits = Some(match word.chars().next() {
                Some('-') => bits.unwrap_or(self.0) & !layer.bits_to_clear(),
                Some('+') => bits.unwrap_or(self.0) | layer.0,
                _ => bits.unwrap_or(0) | layer.0,
            });
        }
        Ok(bits.map_or(self, Layers))
    }

    fn by_name(name: &str) -> Option<Layers> {
        let (_, layer) = Layers::NAMES.iter().find(|(known, _)| *known == name)?;
        Some(*layer)
    }

    /// The bits that `-name` switches off. Prerequisites that are useful on their own stay on: `-roles` keeps the
    /// leader, which only `-leader` hides.
    fn bits_to_clear(self) -> u32 {
        const PREREQUISITES: u32 = Layers::LEADER.0 | Layers::TIMERS.0 | Layers::CLIENTS.0 | Layers::COMMITS.0;
        let own_bits = self.0 & !PREREQUISITES;
        let is_prerequisite = own_bits == 0;
        if is_prerequisite { self.0 } else { own_bits }
    }

    pub fn has(self, layer: Layers) -> bool {
        self.0 & layer.0 == layer.0
    }

    /// Removes the layer with this name. Returns `None` unless the name is in [`Layers::OPTIONAL`].
    pub fn without(self, name: &str) -> Option<Layers> {
        if !Layers::OPTIONAL.contains(&name) {
            return None;
        }
        let layer = Layers::by_name(name)?;
        Some(Layers(self.0 & !layer.0))
    }

    /// Adds what a reader needs to follow the consequences of an action. Hidden clients stay hidden.
    #[must_use]
    pub fn with_motion(self) -> Layers {
        let messages = Layers::MESSAGES.0 & !Layers::CLIENTS.0;
        Layers(self.0 | messages | Layers::TIMERS.0 | Layers::ROLES.0 | Layers::VOTES.0)
    }

    #[must_use]
    pub fn without_messages(self) -> Layers {
        Layers(self.0 & !Layers::MESSAGES.bits_to_clear())
    }

    /// Shows or hides the countdowns. The timers are shown either way.
    #[must_use]
    pub fn with_countdowns(self, is_on: bool) -> Layers {
        if is_on {
            Layers(self.0 | Layers::COUNTDOWNS.0)
        } else {
            Layers((self.0 & !Layers::COUNTDOWNS.0) | Layers::TIMERS.0)
        }
    }

    /// The candidate that a follower voted for, if the ring should show it.
    pub fn shown_vote(self, server: &ServerView) -> Option<u64> {
        let is_shown = self.has(Layers::PAST_VOTES) || server.leader.is_none();
        let is_member = server.membership != Membership::NotAMember;
        if is_shown && is_member {
            server.follower_vote()
        } else {
            None
        }
    }

    /// Whether an actor is drawn and its events are narrated. Only clients can be hidden.
    pub fn shows_actor(self, actor: Actor) -> bool {
        self.has(Layers::CLIENTS) || !matches!(actor, Actor::Client(_))
    }

    /// Whether a lost message leaves a cross on its link.
    pub fn shows_losses(self) -> bool {
        let between_servers = [Layers::HEARTBEATS, Layers::ENTRIES, Layers::REPLIES, Layers::ELECTIONS];
        self.has(Layers::LINKS) && self.has(Layers::EFFECTS) && between_servers.into_iter().any(|layer| self.has(layer))
    }

    /// Whether a server with this role gets a title. A crash is always shown.
    pub fn shows_title(self, role: Role) -> bool {
        match role {
            Role::Crashed => true,
            Role::Leader => self.has(Layers::LEADER),
            Role::Follower | Role::PreCandidate | Role::Candidate => self.has(Layers::ROLES),
        }
    }

    /// Whether the log table shows each server's state machine.
    pub fn shows_states(self) -> bool {
        self.has(Layers::DETAILS) || self.has(Layers::VALUES)
    }

    /// The state in which to draw a log entry. Without `COMMITS`, an entry looks neither committed nor uncommitted.
    /// Without `DETAILS`, an entry that is only in memory looks as if it were on disk.
    pub fn shown_state(self, state: EntryState) -> EntryState {
        match state {
            // A crashed server's entries look the same with any layers.
            EntryState::Kept => state,
            _ if !self.has(Layers::COMMITS) => EntryState::Unknown,
            EntryState::NotDurable if !self.has(Layers::DETAILS) => EntryState::Uncommitted,
            EntryState::CommittedElsewhere if !self.has(Layers::DETAILS) => EntryState::Committed,
            _ => state,
        }
    }

    /// Hides the disks and the leader's indexes, which the tour does not explain.
    #[must_use]
    pub(crate) fn for_tour(self) -> Layers {
        Layers(self.0 & !(Layers::PROGRESS.0 | Layers::DETAILS.0))
    }
}
