//! A *comparison* is what a server checks when a vote request or an AppendEntries arrives, and with what result.

use std::cmp::Ordering;

use playground_text::{Text, comparison as words, picture, ring, story};
use raft_core::Position;

use super::{Layer, Layers, MessageKind, Target};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Comparison {
    /// The ID of the message that is checked.
    pub message: u64,
    pub kind: MessageKind,
    pub sender: u64,
    pub receiver: u64,
    pub check: Check,
    pub verdict: Verdict,
    /// Whether the sender still has the term or the entry that its message names. A late message can outlive them.
    pub is_sender_unchanged: bool,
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
    /// The new entry from which on the follower deletes its own (§5.3). `mine` is the term of its entry at that index.
    Conflict { theirs: Position, mine: u64 },
    /// The leader's commit index, and the last index that its request has shown to match (Figure 2).
    Commit { theirs: u64, checked: u64 },
    /// The voter has given its vote in this term to another server (§5.2).
    Vote { given_to: u64 },
    /// The message's term is outdated (§5.1).
    Terms { theirs: u64, mine: u64 },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    Passes,
    Fails,
    /// The server does what the check would have kept it from, because its rule is off.
    IsIgnored,
}

/// One of the two things that are compared. Each text has a long and a short wording.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Side {
    /// Whose it is.
    pub heading: [Text; 2],
    pub value: [Text; 2],
    /// The term whose color it has.
    pub term: Option<u64>,
}

impl Comparison {
    /// The index of the entry that the message names, in its sender's log.
    fn named_index(&self) -> Option<u64> {
        let index = match self.check {
            Check::LastTerms { theirs, .. }
            | Check::Lengths { theirs, .. }
            | Check::PreviousEntry { theirs, .. }
            | Check::Conflict { theirs, .. } => theirs.index.0,
            Check::Commit { theirs, .. } => theirs,
            Check::Vote { .. } | Check::Terms { .. } => 0,
        };
        (index > 0).then_some(index)
    }

    /// The index in the receiver's log that the named entry is held against.
    pub fn slot(&self) -> Option<u64> {
        match self.check {
            Check::LastTerms { mine, .. } | Check::Lengths { mine, .. } => {
                Some(mine.index.0).filter(|&index| index > 0)
            }
            _ => self.named_index(),
        }
    }

    /// The index of the entry that is compared in a server's log, if it is the sender or the receiver.
    pub fn index_in(&self, server: u64) -> Option<u64> {
        if server == self.receiver {
            self.slot()
        } else {
            self.named_index()
                .filter(|_| server == self.sender && self.is_sender_unchanged)
        }
    }

    /// The receiver, and the two entries that are compared. The receiver's may be missing, which is then the point.
    pub fn targets(&self) -> impl Iterator<Item = Target> + use<> {
        let entry = |server| {
            Some(Target::Entry {
                server,
                index: self.index_in(server)?,
            })
        };
        let entries = [self.receiver, self.sender].map(entry).into_iter().flatten();
        std::iter::once(Target::Server(self.receiver)).chain(entries)
    }

    /// Whether these layers show both the message and what it is compared with.
    pub fn is_visible(&self, layers: Layers) -> bool {
        let shows_operands = match self.check {
            Check::Vote { .. } => layers.has(Layer::Votes),
            Check::Terms { .. } => layers.has(Layer::Terms),
            Check::Commit { .. } => layers.has(Layer::Logs) && layers.has(Layer::Commits),
            _ => layers.has(Layer::Logs) && layers.has(Layer::Terms),
        };
        let shows_message = layers.has(self.kind.layer()) || layers.has(Layer::Verdicts);
        shows_operands && shows_message && !layers.has(Layer::NoComparisons)
    }

    /// The message's side and the receiver's.
    pub fn sides(&self) -> [Side; 2] {
        let [mut theirs, mine] = self.sides_by_owner();
        if !self.is_sender_unchanged {
            theirs.heading = [words::request_of(self.sender), words::request()];
        }
        [theirs, mine]
    }

    fn sides_by_owner(&self) -> [Side; 2] {
        let Comparison { sender, receiver, .. } = *self;
        match self.check {
            Check::LastTerms { theirs, mine } => [(sender, theirs), (receiver, mine)]
                .map(|(owner, last)| Side::of_term(owner, words::last_entry_of(owner), last.term.0)),
            Check::Lengths { theirs, mine } => [(sender, theirs), (receiver, mine)]
                .map(|(owner, last)| Side::of(owner, words::log_of(owner), words::entries(last.index.0))),
            Check::PreviousEntry { theirs, mine } => self.entry_sides(theirs, mine),
            Check::Conflict { theirs, mine } => self.entry_sides(theirs, Some(mine)),
            Check::Commit { theirs, checked } => [
                Side::of(sender, words::committed_by(sender), words::up_to(theirs)),
                Side::of(receiver, words::checked_by(receiver), words::up_to(checked)),
            ],
            // A name alone would not say what these are.
            Check::Vote { given_to } => {
                [(words::candidate(), sender), (words::vote_of(receiver), given_to)].map(|(heading, server)| Side {
                    heading: [heading.clone(), heading.clone()],
                    ..Side::of(server, heading, story::server(server))
                })
            }
            Check::Terms { theirs, mine } => [(sender, theirs), (receiver, mine)]
                .map(|(owner, term)| Side::of_term(owner, words::term_of(owner), term)),
        }
    }

    fn entry_sides(&self, theirs: Position, mine: Option<u64>) -> [Side; 2] {
        [(self.sender, Some(theirs.term.0)), (self.receiver, mine)].map(|(owner, term)| {
            let heading = words::entry_of(owner, theirs.index.0);
            match term {
                Some(term) => Side::of_term(owner, heading, term),
                None => Side::of(owner, heading, words::none()),
            }
        })
    }

    /// The sign between the two sides.
    pub fn sign(&self) -> &'static str {
        let ordering = match self.check {
            Check::LastTerms { theirs, mine } => theirs.term.cmp(&mine.term),
            Check::Lengths { theirs, mine } => theirs.index.cmp(&mine.index),
            Check::Commit { theirs, checked: mine } | Check::Terms { theirs, mine } => theirs.cmp(&mine),
            Check::PreviousEntry {
                theirs,
                mine: Some(mine),
            }
            | Check::Conflict { theirs, mine }
                if theirs.term.0 == mine =>
            {
                Ordering::Equal
            }
            Check::PreviousEntry { .. } | Check::Conflict { .. } | Check::Vote { .. } => return "≠",
        };
        match ordering {
            Ordering::Less => "<",
            Ordering::Equal => "=",
            Ordering::Greater => ">",
        }
    }

    /// The finding and the outcome, as in "older: no vote".
    pub fn result(&self) -> Text {
        words::result(self.finding(), self.outcome())
    }

    /// The result without its sides. It points at the receiver, so it has to say who is "older" or "shorter".
    pub fn result_alone(&self) -> Text {
        match self.check {
            Check::LastTerms { .. } | Check::Lengths { .. } | Check::Terms { .. } => {
                words::result(words::of_sender(self.sender, self.finding()), self.outcome())
            }
            _ => self.result(),
        }
    }

    /// What the two sides mean for the message.
    fn finding(&self) -> Text {
        match (self.check, self.verdict) {
            (Check::LastTerms { theirs, mine }, _) if theirs < mine => words::older(),
            (Check::LastTerms { .. }, _) => words::newer(),
            (Check::Lengths { theirs, mine }, _) => match theirs.index.cmp(&mine.index) {
                Ordering::Less => words::shorter(),
                Ordering::Equal if theirs < mine => words::as_long_but_older(),
                Ordering::Equal => words::equal(),
                Ordering::Greater if theirs < mine => words::longer_but_older(),
                Ordering::Greater => words::longer(),
            },
            (Check::PreviousEntry { mine: None, .. }, _) => words::missing(),
            (Check::PreviousEntry { .. }, Verdict::Passes) => words::matches(),
            (Check::PreviousEntry { .. }, _) => words::no_match(),
            (Check::Conflict { .. }, Verdict::IsIgnored) => words::no_conflict(),
            (Check::Conflict { .. }, _) => words::conflict(),
            (Check::Commit { .. }, _) => words::unchecked(),
            (Check::Vote { .. }, _) => words::has_voted(),
            (Check::Terms { .. }, _) => words::outdated(),
        }
    }

    /// What the receiver does.
    pub fn outcome(&self) -> Text {
        let is_about_vote = self.kind.layer() == Layer::Elections;
        match (self.check, self.verdict) {
            (Check::Conflict { .. }, Verdict::IsIgnored) => words::deletes_anyway(),
            (Check::Conflict { .. }, _) => words::replaced(),
            (Check::Commit { .. }, _) => words::commits_anyway(),
            (Check::Vote { .. }, Verdict::Fails) => words::rejected(),
            (_, Verdict::Passes) if self.kind == MessageKind::PreVoteRequest => words::would_vote(),
            (_, Verdict::Passes) if is_about_vote => words::votes(),
            (_, Verdict::Fails) if is_about_vote => words::no_vote(),
            (_, Verdict::IsIgnored) if is_about_vote => words::votes_anyway(),
            (_, Verdict::Passes) => words::accepted(),
            (_, Verdict::Fails) => words::rejected(),
            (_, Verdict::IsIgnored) => words::accepted_anyway(),
        }
    }
}

impl Side {
    fn of(owner: u64, heading: Text, value: Text) -> Side {
        Side {
            heading: [heading, story::server(owner)],
            value: [value.clone(), value],
            term: None,
        }
    }

    fn of_term(owner: u64, heading: Text, term: u64) -> Side {
        Side {
            heading: [heading, story::server(owner)],
            value: [ring::term(term), picture::term_in_short(term)],
            term: Some(term),
        }
    }
}
