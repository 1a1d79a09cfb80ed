//! The levels of detail at which the ring of servers can be drawn, and the sizes and fonts at each level.
//!
//! A row of height 0 is omitted. Sizes are in the ring's own units, which `Ring::scale` converts to pixels.
//!
//! Five servers get full detail on a laptop, where messages have words. In an article's column and on a phone they get
//! the compact and small levels, whose wordings are shorter. Below about 350×310 pixels they get the mini level, whose
//! entries are colored blocks unless the cards can be wider.
//!
//! Below full detail, entries are also blocks from 50 automatic writes a second on, so that a tray reaches back to the
//! followers' last entries.

use super::Font;

/// How much detail a ring has room for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Detail {
    /// Cards have no notes. Entries are colored blocks, or have one line of text if the cards are wide.
    Mini,
    /// Like `Compact`, in the smallest readable size.
    Small,
    /// Short wordings, such as "T2" on an entry.
    Compact,
    Full,
}

/// The sizes at one level of detail.
#[derive(Debug, PartialEq)]
pub struct Metrics {
    /// The radius of a follower's circle.
    pub radius: f64,
    /// The radius within which a server's shape and timer stay.
    pub reach: f64,
    pub card_width: f64,
    pub index_height: f64,
    pub log_height: f64,
    pub title_height: f64,
    pub note_height: f64,
    /// The minimum path length for a message between neighbors, in a ring of up to five servers.
    pub path_min: f64,
    /// The width and height of a client with a status line.
    pub client: (f64, f64),
    pub name: Font,
    pub title: Font,
    /// The font for terms, notes, messages and the footer.
    pub note: Font,
    pub entry: Font,
}

impl Detail {
    pub fn metrics(self) -> &'static Metrics {
        const FULL: Metrics = Metrics {
            radius: 33.0,
            reach: 43.0,
            card_width: 180.0,
            index_height: 13.0,
            log_height: 34.0,
            title_height: 20.0,
            note_height: 16.0,
            path_min: 86.0,
            client: (112.0, 42.0),
            name: Font::bold(18.0),
            title: Font::regular(14.0),
            note: Font::regular(12.5),
            entry: Font::bold(13.0),
        };
        const COMPACT: Metrics = Metrics {
            radius: 24.0,
            reach: 31.0,
            card_width: 116.0,
            index_height: 12.0,
            log_height: 30.0,
            title_height: 17.0,
            note_height: 14.0,
            path_min: 62.0,
            client: (94.0, 36.0),
            name: Font::bold(15.0),
            title: Font::regular(12.5),
            note: Font::regular(12.0),
            entry: Font::bold(12.0),
        };
        const SMALL: Metrics = Metrics {
            radius: 21.0,
            reach: 26.0,
            card_width: 100.0,
            index_height: 11.0,
            log_height: 27.0,
            title_height: 14.0,
            note_height: 12.0,
            path_min: 42.0,
            client: (86.0, 30.0),
            ..MINI
        };
        const MINI: Metrics = Metrics {
            radius: 21.0,
            reach: 27.0,
            card_width: 62.0,
            index_height: 0.0,
            log_height: 14.0,
            title_height: 15.0,
            note_height: 0.0,
            path_min: 30.0,
            client: (58.0, 22.0),
            name: Font::bold(13.0),
            title: Font::regular(12.0),
            note: Font::regular(11.0),
            entry: Font::bold(11.0),
        };
        match self {
            Detail::Mini => &MINI,
            Detail::Small => &SMALL,
            Detail::Compact => &COMPACT,
            Detail::Full => &FULL,
        }
    }
}
