//! The data behind a sequence diagram: the messages and state changes in part of a history.
//!
//! `playground-view` or a trace collects this, and `playground-picture` orders it into rows and draws it.
//!
//! Each server or client has a *lifeline*. A [`Sequence`] is a list of [`Item`]s: messages between lifelines, changes
//! on one lifeline, and bands across all of them. *Routine* messages, such as heartbeats, are only counted unless they
//! turn out to matter.
//!
//! A history consists of numbered *steps*, and a diagram ends at the *cursor*, the step that is on screen. By default,
//! a diagram shows the latest events. In an *example*, a recorded history with captions, the author's [`Plot`] decides
//! where it begins. A history can also be a *trace*, another Raft implementation's event log, which may omit details.

use playground_text::Text;
use raft_core::Rule;

pub use super::states::Standing;
use super::states::States;
use super::{Actor, Layers, MessageKind};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sequence {
    /// Each server as it was before the first item. The first is S1.
    pub servers: Vec<Start>,
    /// The links that were already cut before the first item, as `(sender, receiver)`. Only set with a [`Plot`].
    pub cuts: Vec<(u64, u64)>,
    /// In the order in which they began.
    pub items: Vec<Item>,
    /// The lifelines' state before the first item. Only set with a [`Plot`].
    pub before: Option<States>,
    /// The lifelines' state at the cursor. Only set with a [`Plot`].
    pub after: Option<States>,
    /// Each zone's name and server IDs. Only set with a [`Plot`].
    pub zones: Vec<(String, Vec<u64>)>,
    /// The step after which the diagram begins, if its author has chosen one. Earlier items are messages that were in
    /// flight then.
    pub break_step: Option<u64>,
    /// The step at the cursor.
    pub step: u64,
    /// Whether to leave out what the servers have sent, but nobody has received by the cursor.
    pub ends_at_cursor: bool,
    /// If the reader has changed the open example's history, the last step that both histories share.
    pub left_after: Option<u64>,
    /// When the latest rounds of routine messages were sent. Each stamp's counters include its own round.
    pub rounds: Vec<Stamp>,
    /// Whether events before the first item have been left out.
    pub has_earlier: bool,
    /// Whether automatic clients are at work. They get no lifelines.
    pub has_workload: bool,
    /// Whether the cluster uses `ElectionStyle::TwoStage`, which the diagram's footer points out.
    pub has_two_stage_elections: bool,
    /// The rules that are switched off at the cursor.
    pub rules_off: Vec<Rule>,
    /// The event of the selected message or change.
    pub selected: Option<u64>,
    /// The events that led to the selected one, or to a trace's violation.
    pub causes: Vec<u64>,
}

impl Sequence {
    pub fn last_round(&self) -> Stamp {
        self.rounds.last().copied().unwrap_or_default()
    }

    /// Fills in when and how each message in flight ends, by looking it up in a later diagram of the same history.
    pub fn complete_arrivals(&mut self, later: &Sequence) {
        for item in &mut self.items {
            let Item::Sent(messages) = item else { continue };
            for message in messages.iter_mut().filter(|message| message.end.is_none()) {
                let same = later.messages().find(|other| other.sent.event == message.sent.event);
                message.end = same.and_then(|same| same.end);
            }
        }
    }

    pub fn messages(&self) -> impl Iterator<Item = &Message> {
        self.items.iter().flat_map(Item::messages)
    }
}

/// The stretch of an example's history that a diagram shows. Without a plot, a diagram shows the latest events.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Plot {
    /// The cluster time at which the diagram begins.
    pub from_us: u64,
    /// Several steps can happen at `from_us`. If this is set, the diagram begins after this step.
    pub from_step: Option<u64>,
    /// The moments after which the diagram is cleared and starts afresh, as `(step, time_us)` in ascending order.
    pub breaks: Vec<(u64, u64)>,
    /// The moments that have a caption or a note, as `(step, time_us)`. The messages that these texts describe are
    /// shown even if they are routine.
    pub told: Vec<(u64, u64)>,
}

impl Plot {
    /// The step and time of the last break before `step`. The plot's start counts as a break if `from_step` is set.
    pub fn last_break_before(&self, step: u64) -> Option<(u64, u64)> {
        let start = self.from_step.map(|from_step| (from_step, self.from_us));
        start
            .iter()
            .chain(&self.breaks)
            .copied()
            .rfind(|&(earlier, _)| earlier < step)
    }

    /// Drops the breaks that no longer apply because the reader has changed the history after the step `left_after`.
    /// `None` leaves the plot unchanged.
    #[must_use]
    pub fn until(mut self, left_after: Option<u64>) -> Plot {
        if let Some(last) = left_after {
            self.breaks.retain(|&(step, _)| step < last);
            self.from_step.take_if(|step| *step > last);
        }
        self
    }

    /// The same plot without its breaks.
    #[must_use]
    pub fn unbroken(self) -> Plot {
        Plot {
            breaks: Vec::new(),
            ..self
        }
    }
}

/// A server's state at the top of a diagram.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Start {
    /// `None` for a server that has not been added yet.
    pub standing: Option<Standing>,
    /// The terms of its entries, if they are known.
    pub log: Option<Text>,
}

/// When something happened. Stamps sort chronologically.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Stamp {
    pub step: u64,
    /// A serial number. It orders the stamps within one event of a trace, which can report several things.
    pub nth: u64,
    /// The event's ID. One step can produce several events.
    pub event: u64,
    /// Cluster time, in microseconds.
    pub us: u64,
    /// A running count of heartbeat rounds. It has no fixed origin: subtract two stamps' counts to get the number of
    /// rounds between them.
    pub heartbeats: u64,
    /// Like `heartbeats`, for rounds of repeated requests.
    pub repeats: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Item {
    /// One message, or a broadcast.
    Sent(Vec<Message>),
    Change(Change),
    Band(Band),
}

impl Item {
    pub fn is_violation(&self) -> bool {
        match self {
            Item::Change(change) => matches!(change.badge, Some(Badge::Violation(_))),
            Item::Band(band) => matches!(band.kind, BandKind::Violation(_)),
            Item::Sent(_) => false,
        }
    }

    pub fn messages(&self) -> &[Message] {
        match self {
            Item::Sent(messages) => messages,
            Item::Change(_) | Item::Band(_) => &[],
        }
    }

    /// Whether the item takes up room. A change without a badge only alters the look of its lifeline.
    pub fn has_row(&self) -> bool {
        !matches!(self, Item::Change(Change { badge: None, .. }))
    }

    pub fn fold(&self) -> Option<&Fold> {
        match self {
            Item::Band(Band {
                kind: BandKind::Folded(fold),
                ..
            }) => Some(fold),
            _ => None,
        }
    }

    pub fn at(&self) -> Stamp {
        match self {
            Item::Sent(messages) => messages[0].sent,
            Item::Change(change) => change.at,
            Item::Band(band) => band.at,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    pub from: Actor,
    pub to: Actor,
    pub content: Content,
    pub sent: Stamp,
    /// When and how the message's flight ended. `None` while it is in flight, or if a trace does not record its end.
    pub end: Option<(Stamp, Fate)>,
    /// Whether the message was delayed deliberately, and not just by the network's latency.
    pub is_delayed: bool,
    /// Whether the network made it as a copy of another.
    pub is_duplicate: bool,
    /// Whether it is a heartbeat, or says the same as the previous such message on its link.
    pub is_routine: bool,
    /// For a reply, the [`Stamp::nth`] of its request, if that is known.
    pub request: Option<u64>,
    /// The step from which a routine message is known to matter.
    pub matters_since: Option<u64>,
}

impl Message {
    /// Whether the message tells the reader something by this step.
    pub fn is_news_at(&self, step: u64) -> bool {
        !self.is_routine || self.matters_since.is_some_and(|since| since <= step)
    }
}

/// What a message says. A trace may leave any of the paper's fields unknown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Content {
    pub kind: MessageKind,
    /// The gist of the message: the entries, the reason for a refusal, or a client's request or answer.
    pub subject: Option<Text>,
    pub term: Option<u64>,
    /// The index and the term that it refers to: the previous entry, the end of a log, or a snapshot's last entry.
    pub index: Option<u64>,
    pub index_term: Option<u64>,
    /// The last index of the entries that it carries, or else `index`.
    pub last_index: Option<u64>,
    pub commit: Option<u64>,
    /// The message's name in the paper, if a trace omits its outcome or entries. `kind` is then only a guess.
    pub bare_name: Option<&'static str>,
    /// Whether a client has sent this request before.
    pub is_retry: bool,
    /// Whether it is an answer after which the client has to try again.
    pub asks_to_retry: bool,
    /// Whether it carries or acknowledges nothing but a no-op.
    pub is_no_op: bool,
}

impl Content {
    pub fn of_kind(kind: MessageKind) -> Content {
        Content {
            kind,
            subject: None,
            term: None,
            index: None,
            index_term: None,
            last_index: None,
            commit: None,
            bare_name: None,
            is_retry: false,
            asks_to_retry: false,
            is_no_op: false,
        }
    }
}

/// How a message's flight ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    Arrived,
    Lost,
    ReceiverDown,
    /// The receiver had stopped as planned.
    ReceiverStopped,
}

/// Something that happened on one lifeline. A client has no role or term, so its `standing` is `None`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    pub at: Stamp,
    pub actor: Actor,
    /// The server's role and term from here on, if they change.
    pub standing: Option<Standing>,
    /// If `None`, the change takes no row and only alters how the lifeline looks.
    pub badge: Option<Badge>,
}

impl Change {
    pub fn is_note(&self) -> bool {
        matches!(self.badge, Some(Badge::Note(_) | Badge::Conditional(_)))
    }

    /// The server with its new role and term, if they change.
    pub fn new_standing(&self) -> Option<(u64, Standing)> {
        self.actor.server().zip(self.standing)
    }
}

/// The box on a lifeline that describes a change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Badge {
    /// Names the new role and term. The text adds a new leader's votes, or the reason why a leader steps down.
    Role(Option<Text>),
    /// Names a follower's new term.
    Term,
    /// An event such as a commit. It is shown only if the layer is on.
    Fact(Text, Layers),
    /// A commit of nothing but a no-op.
    NoOpCommit(Text),
    /// The terms of the server's entries.
    Log(Text),
    /// Like `Fact`, for an event that occurs in every election. A [`Fold`] of elections hides it too.
    Routine(Text, Layers),
    Pauses,
    Resumes,
    Fault(Text),
    Violation(Text),
    /// An author's or a trace's own words.
    Note(Text),
    /// An author's note that begins with a condition in brackets. It tells what would happen, so it is drawn dashed.
    Conditional(Text),
}

/// Something that happened to the whole cluster or its network.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Band {
    pub at: Stamp,
    pub kind: BandKind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BandKind {
    /// These links were cut. Each is one direction, as `(sender, receiver)`.
    Cut(Vec<(u64, u64)>),
    /// These links work again, as `(sender, receiver)`.
    Healed(Vec<(u64, u64)>),
    /// A change of the whole network, with all directions that are cut from now on.
    Network(Text, Vec<(u64, u64)>),
    Fault(Text),
    Violation(Text),
    Other(Text),
    Folded(Fold),
}

impl BandKind {
    /// Whether it may cause the loss of a message.
    pub fn is_fault(&self) -> bool {
        match self {
            BandKind::Cut(_) | BandKind::Fault(_) => true,
            BandKind::Network(_, cuts) => !cuts.is_empty(),
            _ => false,
        }
    }
}

/// A one-line summary that replaces a run of items, like folded code in an editor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fold {
    pub text: Text,
    /// Whether it hides clients' retries, which its text does not mention.
    pub has_retries: bool,
    /// When the first item after it began.
    pub until: Stamp,
}

impl Fold {
    /// The items that replace the `hidden` ones, which must not be empty: the fold's band, and then the changes of role
    /// and term without their badges, so that the lifelines keep their true colors.
    pub fn in_place_of(self, hidden: &[Item]) -> Vec<Item> {
        let band = Item::Band(Band {
            at: hidden[0].at(),
            kind: BandKind::Folded(self),
        });
        let unlabeled_changes = hidden.iter().filter_map(|item| match item {
            Item::Change(change) if change.standing.is_some() => Some(Item::Change(Change { badge: None, ..*change })),
            _ => None,
        });
        std::iter::once(band).chain(unlabeled_changes).collect()
    }
}
