//! An overview of a whole run: the slider's lanes and marks, and the events that deserve a line in the story.
//!
//! The builder plays the run once and compares each event's server before and after the event. A difference worth
//! telling becomes a note, and some notes also become marks on the slider. A new role or term begins a new stretch in
//! the server's lane.

use std::collections::HashMap;
use std::rc::Rc;

use playground_text::{Text, story, trace as words};
use raft_trace_check::internal::{NO_HINTS, TEST_FAILED};
use raft_trace_check::{Change, Event, History, Role as TracedRole, State, describe};

use super::shown_role;
use crate::model::{Lane, Mark, MarkKind, StoryKind, Stretch};
use crate::view::lanes::thinned;

/// A lane can show at most this many distinguishable marks of one kind.
const MARKS_MAX: u64 = 150;

/// Builds an [`Overview`] incrementally.
pub(super) struct OverviewBuilder {
    state: State,
    /// For each server, whether it has had an event. This tells a restart from the first start.
    has_run: Vec<bool>,
    stretches: Vec<Vec<Stretch>>,
    notes: Vec<Note>,
    marks: Vec<Mark>,
    /// For each server and kind of mark, the time until which a new mark would touch the previous one.
    taken_until: HashMap<(u64, MarkKind), u64>,
    /// A mark's width on the slider, in the trace's time.
    mark_us: u64,
}

pub(super) struct Overview {
    pub(super) lanes: Vec<Lane>,
    /// The lanes without the stretches that are too short to see on the slider.
    pub(super) thin_lanes: Rc<[Lane]>,
    pub(super) marks: Vec<Mark>,
    /// In event order.
    pub(super) notes: Vec<Note>,
}

/// An event that deserves a line in the story.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Note {
    pub(super) event: u32,
    pub(super) what: NoteKind,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum NoteKind {
    /// The number here, in `BecameCandidate` and in `Restarted` is the server's term.
    Elected(Option<u64>),
    BecameCandidate(u64),
    BeganPreVote,
    SteppedDown,
    GaveUp,
    Started,
    Restarted(Option<u64>),
    Stopped,
    /// A leader committed entries up to this index.
    Committed(u64),
    /// The first and last index of the entries that were removed from the log.
    Removed(u64, u64),
    Snapshot(u64),
    /// The new members, as an index into the history's list.
    Members(u32),
    /// One of the trace's own notes, by its index in the history.
    Noted(u32),
}

impl OverviewBuilder {
    pub(super) fn new(history: &History) -> OverviewBuilder {
        let servers = history.servers().len();
        let end_us = history.events().last().map_or(0, |event| event.at_us);
        OverviewBuilder {
            state: history.state(0),
            has_run: vec![false; servers],
            stretches: vec![Vec::new(); servers],
            notes: Vec::new(),
            marks: Vec::new(),
            taken_until: HashMap::new(),
            mark_us: end_us / MARKS_MAX,
        }
    }

    /// Processes at most `events` events. Returns whether there are more.
    pub(super) fn advance(&mut self, history: &History, events: usize) -> bool {
        (0..events).all(|_| self.process_event(history))
    }

    /// Returns false if there is no event left.
    fn process_event(&mut self, history: &History) -> bool {
        let event = self.state.position();
        let Some(&Event { at_us, server: id, .. }) = history.events().get(event) else {
            return false;
        };
        let server_index = usize::from(id.0);
        let server = self.state.server(id);
        let old_role = server.role;
        let old_term = server.term;
        let old_commit = server.commit.unwrap_or(0);
        let old_last_index = server.log.last_index();
        self.state.advance(history);
        let current = self.state.server(id);

        // Note the changes that the event lists.
        let mut notes = Vec::new();
        let has_run = std::mem::replace(&mut self.has_run[server_index], true);
        let has_started = history.changes(event).contains(&Change::Started);
        for change in history.changes(event) {
            notes.extend(match *change {
                Change::Started if has_run => Some(NoteKind::Restarted(current.term)),
                Change::Started => Some(NoteKind::Started),
                Change::Log(change) => {
                    let first = history.log_change(change).0.removes_from;
                    first.map(|first| NoteKind::Removed(first, old_last_index))
                }
                Change::Snapshot(index) => Some(NoteKind::Snapshot(index)),
                Change::Members(members) => Some(NoteKind::Members(members)),
                Change::Noted(note) if history.note(note) != NO_HINTS => Some(NoteKind::Noted(note)),
                _ => None,
            });
        }

        // Note what follows from the server's new role, term and commit index.
        let has_new_role_or_term = (old_role, old_term) != (current.role, current.term);
        notes.extend(match current.role {
            TracedRole::Leader if has_new_role_or_term => Some(NoteKind::Elected(current.term)),
            TracedRole::Candidate if has_new_role_or_term => current.term.map(NoteKind::BecameCandidate),
            TracedRole::PreCandidate if old_role != current.role => Some(NoteKind::BeganPreVote),
            TracedRole::Down if old_role != current.role => Some(NoteKind::Stopped),
            TracedRole::Follower if old_role == TracedRole::Leader && !has_started => Some(NoteKind::SteppedDown),
            TracedRole::Follower if old_role == TracedRole::Candidate && !has_started => Some(NoteKind::GaveUp),
            _ => None,
        });
        if let Some(index) = current.commit
            && index > old_commit
            && current.role == TracedRole::Leader
        {
            notes.push(NoteKind::Committed(index));
        }

        if has_new_role_or_term || has_started || !has_run {
            let stretch = Stretch {
                from_us: at_us,
                role: shown_role(current.role),
                term: current.term.unwrap_or(0),
            };
            self.begin_stretch(server_index, stretch);
        }

        for what in notes {
            self.add_mark(at_us, server_index as u64 + 1, what);
            let event = event as u32;
            self.notes.push(Note { event, what });
        }
        true
    }

    /// Adds a stretch to a lane, unless it would look the same as the last one.
    fn begin_stretch(&mut self, server_index: usize, stretch: Stretch) {
        let lane = &mut self.stretches[server_index];
        let is_same = |last: &Stretch| (last.role, last.term) == (stretch.role, stretch.term);
        if !lane.last().is_some_and(is_same) {
            lane.push(stretch);
        }
    }

    fn add_mark(&mut self, at_us: u64, server: u64, what: NoteKind) {
        let kind = match what {
            NoteKind::Elected(_) => MarkKind::Elected,
            NoteKind::Stopped => MarkKind::Crashed,
            NoteKind::Restarted(_) => MarkKind::Restarted,
            NoteKind::Committed(_) => MarkKind::Committed,
            _ => return,
        };
        let taken_until = self.taken_until.entry((server, kind)).or_default();
        if *taken_until <= at_us {
            *taken_until = at_us + self.mark_us;
            self.marks.push(Mark { at_us, server, kind });
        }
    }

    pub(super) fn finish(self, end_us: u64) -> Overview {
        let lanes = (1..).zip(self.stretches);
        let lanes = lanes.map(|(server, stretches)| Lane {
            server,
            name: story::server(server),
            stretches: stretches.into(),
        });
        let lanes: Vec<Lane> = lanes.collect();
        Overview {
            thin_lanes: thinned(lanes.clone(), &[], end_us).into(),
            lanes,
            marks: self.marks,
            notes: self.notes,
        }
    }
}

impl NoteKind {
    pub(super) fn text(self, server: u64, history: &History, names: &[Rc<str>]) -> Text {
        // Texts that the command line shares take the server's name, because it has no locale to look up a number.
        let name = &names[server as usize - 1];
        match self {
            NoteKind::Elected(Some(term)) => words::elected(name, term),
            NoteKind::Elected(None) => words::leads(server),
            NoteKind::BecameCandidate(term) => words::became_candidate(server, term),
            NoteKind::BeganPreVote => words::began_pre_vote(server),
            NoteKind::SteppedDown => words::stepped_down(server),
            NoteKind::GaveUp => words::gave_up(server),
            NoteKind::Started => words::started(server),
            NoteKind::Restarted(Some(term)) => words::restarted_in(name, term),
            NoteKind::Restarted(None) => words::restarted(name),
            NoteKind::Stopped => words::stopped(server),
            NoteKind::Committed(index) => words::committed_up_to(server, index),
            NoteKind::Removed(first, last) => describe::removed(name, first, last),
            NoteKind::Snapshot(index) => words::took_snapshot(server, index),
            NoteKind::Members(members) => {
                let voters = &history.members()[members as usize].voters;
                let voters: Vec<&str> = voters.iter().map(|id| &*names[usize::from(id.0)]).collect();
                words::switched_members(server, &voters.join(", "))
            }
            NoteKind::Noted(note) => {
                let note = history.note(note);
                words::noted(server, &describe::short(note.strip_prefix(TEST_FAILED).unwrap_or(note)))
            }
        }
    }

    pub(super) fn kind(self) -> StoryKind {
        match self {
            NoteKind::Elected(_) => StoryKind::Elected,
            NoteKind::BecameCandidate(_) => StoryKind::StartedElection,
            NoteKind::GaveUp => StoryKind::LostElection,
            NoteKind::Stopped => StoryKind::Crashed,
            NoteKind::Started | NoteKind::Restarted(_) => StoryKind::Restarted,
            NoteKind::Committed(_) => StoryKind::Committed,
            NoteKind::SteppedDown | NoteKind::Removed(..) => StoryKind::Notable,
            _ => StoryKind::Other,
        }
    }
}
