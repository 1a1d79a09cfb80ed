//! The space-time diagram: servers as lines, messages as arrows, other events as points, in a window of time.

use std::rc::Rc;

use playground_text::{Locale, Text, time};

use super::{MessageKind, Role};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagram {
    /// The start of the window, in cluster time.
    pub from_us: u64,
    pub to_us: u64,
    /// Whether the window follows the cursor.
    pub follows: bool,
    /// Whether the diagram can be zoomed in, and whether it can be zoomed out.
    pub zooms: [bool; 2],
    /// By ascending server number.
    pub rows: Rc<[DiagramRow]>,
    /// By ascending [`Arrow::event`].
    pub arrows: Rc<[Arrow]>,
    pub points: Rc<[Point]>,
    /// How many arrows and points are omitted because there are too many to tell apart.
    pub hidden: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DiagramRow {
    pub server: u64,
    pub name: Text,
    /// The server's roles and terms within the window.
    pub stretches: Rc<[VisibleStretch]>,
}

/// The part of a [`Stretch`](super::Stretch) that is inside the window.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VisibleStretch {
    pub from_us: u64,
    /// The last stretch extends to the end of the window even if the cursor is earlier, because the page covers
    /// everything after the cursor.
    pub until_us: u64,
    pub role: Role,
    pub term: u64,
}

/// A message between servers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Arrow {
    /// The event in which the message was sent.
    pub event: u64,
    pub ended_by: Option<u64>,
    pub kind: MessageKind,
    pub words: Text,
    pub term: u64,
    pub from: u64,
    pub to: u64,
    pub sent_us: u64,
    /// When the message arrives or is lost.
    pub end_us: u64,
    pub fate: Fate,
    /// Whether the message is one of the selected event's causes.
    pub is_highlighted: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    InFlight,
    Arrived,
    /// Dropped by the network, by the user or by a cut link.
    Lost,
    Undeliverable,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Point {
    pub event: u64,
    pub at_us: u64,
    /// 0 for the cluster as a whole.
    pub server: u64,
    pub kind: PointKind,
    pub words: Text,
    /// Whether this event is one of the selected event's causes.
    pub is_highlighted: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PointKind {
    BecameCandidate,
    Elected,
    Crashed,
    Started,
    /// A leader advanced its commit index.
    Committed,
    /// A client's request arrived.
    Requested,
    /// The server answered a client.
    Answered,
    Violated,
}

impl Diagram {
    pub fn window_us(&self) -> u64 {
        self.to_us - self.from_us
    }

    /// The event id and text of every arrow and point, in chronological order.
    pub fn items(&self, locale: impl Into<Locale>) -> Vec<(u64, String)> {
        let locale = locale.into();
        let mut items: Vec<(u64, String)> = Vec::with_capacity(self.arrows.len() + self.points.len());
        items.extend(self.arrows.iter().map(|arrow| (arrow.event, arrow.text().text(locale))));
        items.extend(self.points.iter().map(|point| (point.event, point.text().text(locale))));
        items.sort_by_key(|(event, _)| *event);
        items
    }
}

impl Arrow {
    pub fn text(&self) -> Text {
        let fate = match self.fate {
            Fate::InFlight => time::in_flight(),
            Fate::Arrived => time::arrived_after((self.end_us - self.sent_us) / 100 * 100),
            Fate::Lost => time::lost(),
            Fate::Undeliverable => time::receiver_down(),
        };
        time::message(self.sent_us, self.words.clone(), fate)
    }
}

impl Point {
    pub fn text(&self) -> Text {
        time::turn(self.at_us, self.words.clone())
    }
}
