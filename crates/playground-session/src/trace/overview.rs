//! Summarizes a whole run of a trace, for the time slider and for the *story* (the page's list of what happened).
//!
//! The overview has three parts:
//!
//! - A *lane* for each server: its row in the slider, divided into *stretches* with the same role and term.
//! - A *note* for each line of the story, such as "S2 was elected".
//! - A *mark* on a lane for each election, crash, restart and commit, as far as there is room.
//!
//! The builder plays the run once. Some notes come from the changes that an event lists, and the others from comparing
//! the event's server before and after the event.

use std::collections::HashMap;
use std::rc::Rc;

use playground_model::{Lane, Mark, MarkKind, StoryKind, Stretch};
use playground_text::{Text, story, trace as words};
use playground_view::lanes::thinned;
use raft_trace_check::internal::{NO_HINTS, TEST_FAILED};
use raft_trace_check::{Change, Event, History, Role as TracedRole, ServerId, State, describe};

use super::shown_role;

/// A lane can show at most this many distinguishable marks of one kind.
const MARKS_MAX: u64 = 150;

/// Builds an [`Overview`] incrementally.
pub(super) struct OverviewBuilder {
    state: State,
    /// For each server, whether it has had an event. This tells a restart from the first start.
    has_run: Vec<bool>,
    /// Each server's lane so far.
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
    /// The server became the leader, of this term if the trace reports it.
    Elected(Option<u64>),
    /// The server became a candidate in this term.
    BecameCandidate(u64),
    BeganPreVote,
    /// A leader became a follower.
    SteppedDown,
    /// A candidate became a follower.
    GaveUp,
    Started,
    /// The server started again, in this term if the trace reports it.
    Restarted(Option<u64>),
    Stopped,
    /// A leader committed entries up to this index.
    Committed(u64),
    /// The first and last index of the entries that were removed from the log.
    Removed(u64, u64),
    /// The server has a new snapshot up to this index.
    Snapshot(u64),
    /// The new members, as an index into the history's list.
    Members(u32),
    /// A remark that the traced program wrote, by its index in the history.
    Noted(u32),
}

/// The parts of a server's state that are compared before and after an event.
#[derive(Clone, Copy)]
struct ServerSummary {
    role: TracedRole,
    term: Option<u64>,
    /// 0 if the trace does not report it.
    commit_index: u64,
    last_index: u64,
}

/// What one event did to its server.
struct Transition {
    before: ServerSummary,
    after: ServerSummary,
    /// Whether the server had no earlier event.
    is_first_event: bool,
    /// Whether the event starts or restarts the server.
    is_start: bool,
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

    /// Plays the next event and adds it to the overview. Returns false if there is no event left.
    fn process_event(&mut self, history: &History) -> bool {
        let event = self.state.position();
        let Some(&Event { at_us, server: id, .. }) = history.events().get(event) else {
            return false;
        };
        let server_index = usize::from(id.0);
        let changes = history.changes(event);

        let before = self.server_summary(id);
        self.state.advance(history);
        let after = self.server_summary(id);
        let transition = Transition {
            before,
            after,
            is_first_event: !self.has_run[server_index],
            is_start: changes.contains(&Change::Started),
        };
        self.has_run[server_index] = true;

        if transition.has_new_role_or_term() || transition.is_start || transition.is_first_event {
            let stretch = Stretch {
                from_us: at_us,
                role: shown_role(after.role),
                term: after.term.unwrap_or(0),
            };
            self.begin_stretch(server_index, stretch);
        }

        let mut notes = Vec::new();
        for change in changes {
            notes.extend(transition.change_note(change, history));
        }
        notes.extend(transition.role_note());
        notes.extend(transition.commit_note());
        for what in notes {
            self.add_mark(at_us, server_index as u64 + 1, what);
            let event = event as u32;
            self.notes.push(Note { event, what });
        }
        true
    }

    fn server_summary(&self, id: ServerId) -> ServerSummary {
        let server = self.state.server(id);
        ServerSummary {
            role: server.role,
            term: server.term,
            commit_index: server.commit.unwrap_or(0),
            last_index: server.log.last_index(),
        }
    }

    /// Adds a stretch to a lane, unless it would look the same as the last one.
    fn begin_stretch(&mut self, server_index: usize, stretch: Stretch) {
        let lane = &mut self.stretches[server_index];
        let is_same = |last: &Stretch| (last.role, last.term) == (stretch.role, stretch.term);
        if !lane.last().is_some_and(is_same) {
            lane.push(stretch);
        }
    }

    /// Adds a note's mark, if it has one and the mark would not touch the lane's previous mark of the same kind.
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

impl Transition {
    fn has_new_role_or_term(&self) -> bool {
        self.before.role != self.after.role || self.before.term != self.after.term
    }

    /// The note for one of the changes that the event lists.
    fn change_note(&self, change: &Change, history: &History) -> Option<NoteKind> {
        match *change {
            Change::Started if self.is_first_event => Some(NoteKind::Started),
            Change::Started => Some(NoteKind::Restarted(self.after.term)),
            Change::Log(slot) => {
                let (log_change, _new_entries) = history.log_change(slot);
                Some(NoteKind::Removed(log_change.removes_from?, self.before.last_index))
            }
            Change::Snapshot(index) => Some(NoteKind::Snapshot(index)),
            Change::Members(members) => Some(NoteKind::Members(members)),
            // `NO_HINTS` is an instruction to the viewer, not something that happened.
            Change::Noted(note) if history.note(note) != NO_HINTS => Some(NoteKind::Noted(note)),
            _ => None,
        }
    }

    fn role_note(&self) -> Option<NoteKind> {
        let old_role = self.before.role;
        let ServerSummary { role, term, .. } = self.after;
        match role {
            TracedRole::Leader if self.has_new_role_or_term() => Some(NoteKind::Elected(term)),
            TracedRole::Candidate if self.has_new_role_or_term() => term.map(NoteKind::BecameCandidate),
            TracedRole::PreCandidate if old_role != role => Some(NoteKind::BeganPreVote),
            TracedRole::Down if old_role != role => Some(NoteKind::Stopped),
            // Restarting as a follower is neither stepping down nor giving up.
            TracedRole::Follower if self.is_start => None,
            TracedRole::Follower if old_role == TracedRole::Leader => Some(NoteKind::SteppedDown),
            TracedRole::Follower if old_role == TracedRole::Candidate => Some(NoteKind::GaveUp),
            _ => None,
        }
    }

    /// Only a leader's commits get a note. The followers merely learn of them.
    fn commit_note(&self) -> Option<NoteKind> {
        let index = self.after.commit_index;
        let has_committed = self.after.role == TracedRole::Leader && index > self.before.commit_index;
        has_committed.then_some(NoteKind::Committed(index))
    }
}

impl NoteKind {
    /// The line in the story. `server` counts from 1, and `names` has every server's name.
    pub(super) fn text(self, server: u64, history: &History, names: &[Rc<str>]) -> Text {
        // Most texts take the server's number, which the page's locale turns into a name. The texts that the
        // command-line tool also prints take the name itself.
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
