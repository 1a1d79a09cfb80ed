//! A *comparison* is what a server checks when a vote request or an AppendEntries arrives, and with what result.

use std::cmp::Ordering;

use playground_text::{Text, comparison as words, ring};
use raft_core::Position;

use super::{Layer, Layers, MessageKind, TAIL_ENTRIES, Target};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Comparison {
    /// The ID of the message that is checked.
    pub message: u64,
    pub kind: MessageKind,
    pub sender: u64,
    pub receiver: u64,
    pub check: Check,
    pub verdict: Verdict,
}

/// `theirs` comes from the message, and `mine` from its receiver just before the arrival.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Check {
    /// The terms of the candidate's and the voter's last entries (§5.4.1).
    LastTerms { theirs: Position, mine: Position },
    /// The same entries' indexes, if their terms do not decide.
    Lengths { theirs: Position, mine: Position },
    /// The consistency check (§5.3). `mine` is the term of the follower's entry at that index.
    PreviousEntry { theirs: Position, mine: Option<u64> },
    /// The voter has given its vote in this term to another server (§5.2).
    Vote { given_to: u64, term: u64 },
    /// The message's term is outdated (§5.1).
    Terms { theirs: u64, mine: u64 },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    Passes,
    Fails,
    /// The check should have failed, but its rule is off.
    IsIgnored,
}

impl Comparison {
    /// The entry that the message names.
    pub fn carried(&self) -> Option<Position> {
        match self.check {
            Check::LastTerms { theirs, .. } | Check::Lengths { theirs, .. } | Check::PreviousEntry { theirs, .. } => {
                Some(theirs)
            }
            Check::Vote { .. } | Check::Terms { .. } => None,
        }
    }

    /// The index in the receiver's log that the carried entry is held against.
    pub fn slot(&self) -> Option<u64> {
        match self.check {
            Check::LastTerms { mine, .. } | Check::Lengths { mine, .. } => {
                Some(mine.index.0).filter(|&index| index > 0)
            }
            Check::PreviousEntry { theirs, .. } => Some(theirs.index.0),
            Check::Vote { .. } | Check::Terms { .. } => None,
        }
    }

    /// The sender's and the receiver's entries that are compared, and the last few that the message brings.
    pub fn entries(&self) -> impl Iterator<Item = Target> + use<> {
        let entry = |server, index| Target::Entry { server, index };
        let theirs = self.carried().map(|named| entry(self.sender, named.index.0));
        let brought = match (self.kind, self.check) {
            (MessageKind::Entries(count), Check::PreviousEntry { theirs, .. }) => {
                let last = theirs.index.0 + count;
                last + 1 - count.min(TAIL_ENTRIES)..last + 1
            }
            _ => 0..0,
        };
        theirs
            .into_iter()
            .chain(brought.map(Target::Index))
            .chain(self.slot().map(|index| entry(self.receiver, index)))
    }

    /// Whether these layers show both the message and what it is compared with.
    pub fn is_visible(&self, layers: Layers) -> bool {
        let shows_operands = match self.check {
            Check::Vote { .. } => layers.has(Layer::Votes),
            Check::Terms { .. } => layers.has(Layer::Terms),
            _ => layers.has(Layer::Logs) && layers.has(Layer::Terms),
        };
        let shows_message = layers.has(self.kind.layer()) || layers.has(Layer::Verdicts);
        shows_operands && shows_message && !layers.has(Layer::NoComparisons)
    }

    /// The two sides, as in "term 1 < term 2": a long wording and a short one.
    pub fn formula(&self) -> [Text; 2] {
        let terms = |theirs, sign, mine| {
            [
                words::terms(theirs, sign, mine),
                words::terms_in_short(theirs, sign, mine),
            ]
        };
        match self.check {
            Check::LastTerms { theirs, mine } => terms(theirs.term.0, sign(theirs.term.cmp(&mine.term)), mine.term.0),
            Check::Lengths { theirs, mine } => {
                let (theirs, mine) = (theirs.index.0, mine.index.0);
                let sign = sign(theirs.cmp(&mine));
                [
                    words::lengths(theirs, sign, mine),
                    words::lengths_in_short(theirs, sign, mine),
                ]
            }
            Check::PreviousEntry {
                theirs,
                mine: Some(mine),
            } => terms(theirs.term.0, if theirs.term.0 == mine { "=" } else { "≠" }, mine),
            Check::PreviousEntry { theirs, mine: None } => {
                [words::no_entry(theirs.index.0), words::no_entry_in_short()]
            }
            Check::Vote { given_to, .. } if given_to == self.receiver => {
                [words::voted_for_itself(), words::has_voted()]
            }
            Check::Vote { given_to, .. } => [ring::voted_for(given_to), words::has_voted()],
            Check::Terms { theirs, mine } => terms(theirs, "<", mine),
        }
    }

    /// What the formula means for the message, in a word or two.
    pub fn conclusion(&self) -> Text {
        match (self.check, self.verdict) {
            (Check::Lengths { theirs, mine }, Verdict::IsIgnored) if theirs.index >= mine.index => {
                words::terms_ignored()
            }
            (_, Verdict::IsIgnored) => words::ignored(),
            (Check::LastTerms { theirs, mine }, _) if theirs < mine => words::older(),
            (Check::LastTerms { .. }, _) => words::newer(),
            (Check::Lengths { theirs, mine }, _) => match theirs.index.cmp(&mine.index) {
                Ordering::Less => words::shorter(),
                Ordering::Equal => words::equal(),
                Ordering::Greater => words::longer(),
            },
            (Check::PreviousEntry { .. }, Verdict::Passes) => words::matches(),
            (Check::PreviousEntry { .. }, _) => words::no_match(),
            (Check::Vote { term, .. }, _) => words::in_term(term),
            (Check::Terms { .. }, _) => words::outdated(),
        }
    }
}

fn sign(ordering: Ordering) -> &'static str {
    match ordering {
        Ordering::Less => "<",
        Ordering::Equal => "=",
        Ordering::Greater => ">",
    }
}
