//! A layer is one kind of detail that can be shown or hidden, such as timers or heartbeats. A scenario's author lists
//! layers (`layers: roles terms`) to introduce Raft's concepts one at a time.
//!
//! Layers apply to the ring (the circle of servers), the log table and the sequence diagram. They affect only what is
//! drawn: the simulation, and the state and events that scripts can read, stay complete.

use enumflags2::{BitFlags, bitflags, make_bitflags};
use playground_text::{Text, problems};
use serde::{Deserialize, Serialize};

use crate::sequence_options::PictureKind;

use super::{Actor, EntryState, Membership, Role, ServerView};

#[bitflags]
#[repr(u64)]
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Layer {
    /// A server shows a value from its state machine instead of its term.
    Values,
    /// The leader's shape and title.
    Leader,
    /// The shapes and titles of all roles.
    Roles,
    /// Each server's election timer.
    Timers,
    /// The time left on each timer, as a number.
    Countdowns,
    Terms,
    /// The votes of an election that is under way.
    Votes,
    /// Followers keep showing their votes after the leader is known.
    PastVotes,
    Heartbeats,
    /// Messages that carry log entries or a snapshot.
    Entries,
    /// Replies to AppendEntries and to snapshots.
    Replies,
    /// Vote requests, their replies and TimeoutNow.
    Elections,
    Requests,
    Clients,
    Links,
    /// Committed entries are solid, and the others are dashed.
    Commits,
    /// The leader's nextIndex, matchIndex and commitIndex.
    Progress,
    /// Disks, clocks and the remaining marks in the logs.
    Details,
    Actions,
    Timeline,
    /// The end of each server's log, in the ring.
    Logs,
    /// The leader's count of the servers that have replicated an entry.
    Copies,
    /// The warning that no majority is left.
    Quorum,
    /// Brief notes on important moments.
    Effects,
    /// The one-line legend below the ring.
    Key,
    /// The number of voters and the majority, in a cluster whose members change.
    ChangingMembers,
    /// The number of voters and the majority, in any cluster.
    Members,
    /// The timeline, even in a figure (a playground that is embedded in an article).
    FigureTimeline,
    /// The paper's fields, on the arrows of a sequence diagram.
    Fields,
    /// The time that passes between the rows of a sequence diagram.
    Waits,
    /// Each participant's state, above and below the events of a sequence diagram.
    States,
    /// The moment at which a write reaches a disk, in a sequence diagram. In an example's ring, what a server has yet
    /// to save.
    Disks,
    /// The results of comparisons, in a log table that cannot draw their messages. Authors cannot name it.
    Verdicts,
    /// No comparisons at all, as in a sequence diagram. Authors cannot name it either.
    NoComparisons,
    /// A no-op shows only its term, unless it is pointed at or selected.
    QuietNoOps,
    /// The key, even in a plain embed, which otherwise has it in its menu.
    FigureKey,
    /// Idle links are barely drawn, as suits a figure. Authors cannot name it.
    FaintLinks,
}

/// A set of layers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Layers(BitFlags<Layer>);

impl From<Layer> for Layers {
    fn from(layer: Layer) -> Layers {
        Layers::of(layer)
    }
}

impl Layers {
    pub const NONE: Layers = Layers(BitFlags::EMPTY);
    /// Everything but the layers that replace or remove something.
    pub const ALL: Layers = Layers::all_but(make_bitflags!(Layer::{
        Values | Verdicts | NoComparisons | QuietNoOps | FaintLinks
    }));
    pub const DEFAULT: Layers = Layers::all_but(make_bitflags!(Layer::{
        Values | Countdowns | PastVotes | Members | FigureTimeline | Fields | States | Disks
            | Verdicts | NoComparisons | QuietNoOps | FigureKey | FaintLinks
    }));
    pub const FREE_PLAY: Layers = Layers(Layers::DEFAULT.0.union_c(make_bitflags!(Layer::{QuietNoOps})));
    /// The moment at which a follower applies a write.
    pub const APPLYING: Layers = Layers(make_bitflags!(Layer::{Commits | Effects}));
    /// The moment at which a timer runs out, in a diagram that also shows the states.
    pub const TIMEOUTS: Layers = Layers(make_bitflags!(Layer::{Timers | States}));
    const MESSAGES: Layers = Layers(make_bitflags!(Layer::{
        Heartbeats | Entries | Replies | Elections | Requests | Clients
    }));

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

    /// The names that authors use. Naming `votes`, `timeline` or `key` selects the fuller variant, which is off by
    /// default.
    const NAMES: [(&str, Layers); 33] = [
        ("values", Layers::of(Layer::Values)),
        ("leader", Layers::of(Layer::Leader)),
        ("roles", Layers::of(Layer::Roles)),
        ("timers", Layers::of(Layer::Timers)),
        ("countdowns", Layers::of(Layer::Countdowns)),
        ("terms", Layers::of(Layer::Terms)),
        ("votes", Layers::of(Layer::PastVotes)),
        ("messages", Layers::MESSAGES),
        ("heartbeats", Layers::of(Layer::Heartbeats)),
        ("entries", Layers::of(Layer::Entries)),
        ("replies", Layers::of(Layer::Replies)),
        ("elections", Layers::of(Layer::Elections)),
        ("requests", Layers::of(Layer::Requests)),
        ("clients", Layers::of(Layer::Clients)),
        ("links", Layers::of(Layer::Links)),
        ("commits", Layers::of(Layer::Commits)),
        ("progress", Layers::of(Layer::Progress)),
        ("details", Layers::of(Layer::Details)),
        ("actions", Layers::of(Layer::Actions)),
        ("timeline", Layers::of(Layer::FigureTimeline)),
        ("logs", Layers::of(Layer::Logs)),
        ("copies", Layers::of(Layer::Copies)),
        ("quorum", Layers::of(Layer::Quorum)),
        ("members", Layers::of(Layer::Members)),
        ("effects", Layers::of(Layer::Effects)),
        ("key", Layers::of(Layer::FigureKey)),
        ("fields", Layers::of(Layer::Fields)),
        ("waits", Layers::of(Layer::Waits)),
        ("states", Layers::of(Layer::States)),
        ("disks", Layers::of(Layer::Disks)),
        ("quiet-no-ops", Layers::of(Layer::QuietNoOps)),
        ("all", Layers::ALL),
        ("none", Layers::NONE),
    ];

    /// A layer and the layers that it needs.
    const fn of(layer: Layer) -> Layers {
        Layers(match layer {
            Layer::Roles => make_bitflags!(Layer::{Roles | Leader}),
            Layer::Countdowns => make_bitflags!(Layer::{Countdowns | Timers}),
            Layer::PastVotes => make_bitflags!(Layer::{PastVotes | Votes}),
            Layer::Requests => make_bitflags!(Layer::{Requests | Clients}),
            Layer::Copies => make_bitflags!(Layer::{Copies | Leader | Commits}),
            Layer::Members => make_bitflags!(Layer::{Members | ChangingMembers}),
            Layer::FigureTimeline => make_bitflags!(Layer::{FigureTimeline | Timeline}),
            Layer::FigureKey => make_bitflags!(Layer::{FigureKey | Key}),
            _ => BitFlags::<Layer>::from_bits_truncate_c(layer as u64, BitFlags::CONST_TOKEN),
        })
    }

    const fn all_but(layers: BitFlags<Layer>) -> Layers {
        Layers(layers.not_c(BitFlags::CONST_TOKEN))
    }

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
        let mut set = None;
        for word in words.filter(|word| !word.is_empty()) {
            let name = word.strip_prefix(['-', '+']).unwrap_or(word);
            let Some(layer) = Layers::by_name(name) else {
                let known_names = Layers::NAMES.map(|(name, _)| name).join(", ");
                return Err(problems::bad_layer(word, &known_names));
            };
            set = Some(match word.chars().next() {
                Some('-') => set.unwrap_or(self.0) & !layer.without_prerequisites(),
                Some('+') => set.unwrap_or(self.0) | layer.0,
                _ => set.unwrap_or_default() | layer.0,
            });
        }
        Ok(set.map_or(self, Layers))
    }

    /// Whether a picture looks different with these layers than with the default ones.
    pub fn differ_from_default_in(self, picture: PictureKind) -> bool {
        let used = match picture {
            PictureKind::Ring => !make_bitflags!(Layer::{Progress | Fields | Waits | States}),
            PictureKind::Logs => make_bitflags!(Layer::{
                Values | Leader | Roles | Terms | Links | Commits | Progress | Details | Key | QuietNoOps
                    | Actions | Timeline | FigureTimeline
            }),
            PictureKind::Sequence => !make_bitflags!(Layer::{Quorum | QuietNoOps}),
        };
        // A script's figure has its key anyway.
        (self.0 ^ Layers::DEFAULT.0).intersects(used & !Layer::FigureKey)
    }

    fn by_name(name: &str) -> Option<Layers> {
        let (_, layer) = Layers::NAMES.iter().find(|(known, _)| *known == name)?;
        Some(*layer)
    }

    /// What `-name` switches off. Prerequisites that are useful on their own stay on: `-roles` keeps the leader, which
    /// only `-leader` hides.
    fn without_prerequisites(self) -> BitFlags<Layer> {
        let own = self.0 & !(Layer::Leader | Layer::Timers | Layer::Clients | Layer::Commits);
        if own.is_empty() { self.0 } else { own }
    }

    /// A layer counts only if the layers that it needs are on too.
    pub fn has(self, layers: impl Into<Layers>) -> bool {
        self.0.contains(layers.into().0)
    }

    #[must_use]
    pub fn with(self, layer: Layer) -> Layers {
        Layers(self.0 | Layers::of(layer).0)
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
        let messages = Layers::MESSAGES.without_prerequisites();
        Layers(self.0 | messages | Layer::Timers | Layer::Votes).with(Layer::Roles)
    }

    #[must_use]
    pub fn without_messages(self) -> Layers {
        Layers(self.0 & !Layers::MESSAGES.without_prerequisites())
    }

    /// Whether the author has chosen among the kinds of messages between servers, or has asked for everything.
    pub fn has_chosen_messages(self) -> bool {
        let kinds = [Layer::Heartbeats, Layer::Entries, Layer::Replies, Layer::Elections];
        self.has(Layers::ALL) || !kinds.into_iter().all(|kind| self.has(kind))
    }

    /// What a log table on its own shows of these layers.
    #[must_use]
    pub fn in_table(self) -> Layers {
        let has_requests = self.has(Layer::Elections) && self.has(Layer::Entries) && self.has(Layer::Heartbeats);
        let layers = self.without_messages();
        if has_requests {
            layers.with(Layer::Verdicts)
        } else {
            layers
        }
    }

    /// Shows or hides the countdowns. The timers are shown either way.
    #[must_use]
    pub fn with_countdowns(self, is_on: bool) -> Layers {
        if is_on {
            self.with(Layer::Countdowns)
        } else {
            Layers(self.0 & !Layer::Countdowns).with(Layer::Timers)
        }
    }

    /// The candidate that a follower voted for, if the ring should show it.
    pub fn shown_vote(self, server: &ServerView) -> Option<u64> {
        let is_shown = self.has(Layer::PastVotes) || server.leader.is_none();
        let is_member = server.membership != Membership::NotAMember;
        if is_shown && is_member {
            server.follower_vote()
        } else {
            None
        }
    }

    /// Whether an actor is drawn and its events are narrated. Only clients can be hidden.
    pub fn shows_actor(self, actor: Actor) -> bool {
        self.has(Layer::Clients) || !matches!(actor, Actor::Client(_))
    }

    /// Whether a lost message leaves a cross on its link.
    pub fn shows_losses(self) -> bool {
        let between_servers = [Layer::Heartbeats, Layer::Entries, Layer::Replies, Layer::Elections];
        self.has(Layer::Links) && self.has(Layer::Effects) && between_servers.into_iter().any(|layer| self.has(layer))
    }

    /// Whether a server with this role gets a title. A crash is always shown.
    pub fn shows_title(self, role: Role) -> bool {
        match role {
            Role::Crashed | Role::Stopped => true,
            Role::Leader => self.has(Layer::Leader),
            Role::Follower | Role::PreCandidate | Role::Candidate => self.has(Layer::Roles),
        }
    }

    /// Whether the log table shows each server's state machine.
    pub fn shows_states(self) -> bool {
        self.has(Layer::Details) || self.has(Layer::Values)
    }

    /// The state in which to draw a log entry. Without `Commits`, an entry looks neither committed nor uncommitted.
    /// Without `Details`, an entry that is only in memory looks as if it were on disk.
    pub fn shown_state(self, state: EntryState) -> EntryState {
        match state {
            // A crashed server's entries look the same with any layers.
            EntryState::Kept => state,
            _ if !self.has(Layer::Commits) => EntryState::Unknown,
            EntryState::NotDurable if !self.has(Layer::Details) => EntryState::Uncommitted,
            EntryState::CommittedElsewhere if !self.has(Layer::Details) => EntryState::Committed,
            _ => state,
        }
    }

    /// Hides the disks and the leader's indexes, which a newcomer has not met yet.
    #[must_use]
    pub fn for_newcomers(self) -> Layers {
        Layers(self.0 & !(Layer::Progress | Layer::Details))
    }
}
