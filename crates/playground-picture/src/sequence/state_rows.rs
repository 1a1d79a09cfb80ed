//! Chooses and words the rows of a sequence diagram's table of states. `states.rs` draws them.
//!
//! The table has a cell below each server's lifeline. Its first row has the roles. Depending on the layers, further
//! rows have the votes, the timers, the voters, the log (one row per index), the state machine, and *tallies*, which
//! show whose votes or copies count toward a majority.
//!
//! Most texts come in several *wordings*, from long to short, so that the table can use one that fits. `trace::name`
//! wraps a string that needs no translation.

use playground_model::label::Conditional;
use playground_model::sequence::{Item, Standing};
use playground_model::states::{Count, ServerState, States};
use playground_model::{
    Actor, EntryState, EntryView, Layer, Layers, LogTail, NO_OP_LABEL, TallyGroup, VoteMark, VoteState,
};
use playground_text::{Text, logs, picture, sequence as words, story, trace};

use super::Subject;

/// A table shows at most this many indexes, from the end of the logs.
const INDEXES_MAX: u64 = 6;

/// If there are more tallies of one kind than this, none of them is shown.
const TALLIES_MAX: usize = 2;

#[derive(PartialEq)]
pub(super) struct StateRow {
    /// A sentence above the cells.
    pub(super) title: Option<Text>,
    /// From the longest wording to the shortest. The row of the roles needs none.
    pub(super) headings: Vec<Text>,
    pub(super) cells: Vec<(Actor, Cell)>,
}

#[derive(PartialEq)]
pub(super) struct Cell {
    /// From the longest wording to the shortest. For a plain cell, these are its lines instead.
    pub(super) wordings: Vec<Text>,
    pub(super) kind: CellKind,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum CellKind {
    Plain,
    Role(Standing),
    Entry {
        term: u64,
        state: EntryState,
    },
    Snapshot,
    /// A voter in a tally, and whether its vote or its copy of the entry has been counted.
    Voter(bool),
}

impl Cell {
    fn plain(text: Text) -> Cell {
        Cell {
            wordings: vec![text],
            kind: CellKind::Plain,
        }
    }

    fn nothing() -> Cell {
        Cell::plain(trace::name("–"))
    }
}

/// The roles, and then whatever the layers ask for.
pub(super) fn state_rows(subject: &Subject, states: &States, lifelines: &[Actor]) -> Vec<StateRow> {
    let layers = subject.layers;
    let all = (1..).map(Actor::Server).zip(&states.servers);
    let servers: Vec<(Actor, &ServerState)> = all.filter(|(actor, _)| lifelines.contains(actor)).collect();
    let has_any = |test: fn(&ServerState) -> bool| servers.iter().any(|(_, state)| test(state));

    let mut roles = server_row(&servers, Vec::new(), |state| role_cell(state, layers));
    roles.cells.extend(waiting_client_cells(states, lifelines));
    let mut rows = vec![roles];

    if layers.has(Layer::PastVotes) && has_any(|state| state.standing.term > 0) {
        rows.push(server_row(&servers, Vec::new(), vote_cell));
    }
    if has_any(|state| state.lease_us.is_some()) {
        let headings = vec![words::lease()];
        rows.push(server_row(&servers, headings, |state| time_left_cell(state.lease_us)));
    }
    if layers.has(Layer::Countdowns) {
        let headings = vec![picture::election_timer(), picture::key_timer()];
        rows.push(server_row(&servers, headings, |state| time_left_cell(state.timer_us)));
    }
    if layers.has(Layer::Members) {
        rows.push(server_row(&servers, vec![words::voters()], voters_cell));
    }
    if layers.has(Layer::Logs) {
        add_log_rows(subject, &servers, &mut rows);
    }
    // Empty state machines alone are not worth a second row.
    let has_more_than_roles = rows.len() > 1;
    if layers.has(Layer::Values) && (has_more_than_roles || has_any(|state| !state.values.is_empty())) {
        rows.push(server_row(&servers, vec![logs::state(), words::values()], values_cell));
    }

    // A tally of copies is about an entry, and a tally of votes is not.
    if layers.has(Layer::Copies) {
        let copies = states.counts.iter().filter(|count| count.entry.is_some());
        add_tally_rows(copies, lifelines, &mut rows);
    }
    if layers.has(Layer::PastVotes) {
        let votes = states.counts.iter().filter(|count| count.entry.is_none());
        add_tally_rows(votes, lifelines, &mut rows);
    }
    rows
}

/// A row with one cell for each server.
fn server_row(servers: &[(Actor, &ServerState)], headings: Vec<Text>, cell: impl Fn(&ServerState) -> Cell) -> StateRow {
    StateRow {
        title: None,
        headings,
        cells: servers.iter().map(|&(actor, state)| (actor, cell(state))).collect(),
    }
}

fn waiting_client_cells(states: &States, lifelines: &[Actor]) -> Vec<(Actor, Cell)> {
    let clients = states.waiting_clients.iter().copied().map(Actor::Client);
    clients
        .filter(|client| lifelines.contains(client))
        .map(|client| (client, Cell::plain(words::no_answer_yet())))
        .collect()
}

/// Adds a row for each log index that is shown. If all logs are still empty after term 0, one row says so instead.
fn add_log_rows(subject: &Subject, servers: &[(Actor, &ServerState)], rows: &mut Vec<StateRow>) {
    let logs: Vec<&LogTail> = servers.iter().map(|(_, state)| &state.log).collect();
    let is_past_term_zero = servers.iter().any(|(_, state)| state.standing.term > 0);
    if is_past_term_zero && logs.iter().all(|log| log.last_index == 0) {
        rows.push(server_row(servers, Vec::new(), |_| Cell::plain(words::empty_log())));
    }

    let first = first_index(subject);
    for index in shown_indexes(&logs, subject.omissions().no_ops) {
        if index >= first {
            let headings = vec![words::entry(index), trace::name(&index.to_string())];
            rows.push(server_row(servers, headings, |state| log_cell(state, index, subject)));
        }
    }
}

/// Adds one row for each tally, or two in joint consensus. If there are too many tallies, adds none.
fn add_tally_rows<'a>(counts: impl Iterator<Item = &'a Count>, lifelines: &[Actor], rows: &mut Vec<StateRow>) {
    let counts: Vec<&Count> = counts
        .filter(|count| lifelines.contains(&Actor::Server(count.server)))
        .collect();
    if counts.len() > TALLIES_MAX {
        return;
    }
    for count in counts {
        let names = match count.tally.groups.len() {
            1 => vec![words::voters()],
            _ => vec![words::old_voters(), words::new_voters()],
        };
        for (group, name) in count.tally.groups.iter().zip(names) {
            rows.push(tally_row(count, group, name, lifelines));
        }
    }
}

fn tally_row(count: &Count, group: &TallyGroup, group_name: Text, lifelines: &[Actor]) -> StateRow {
    let share = words::share_of(group.count(), group.marks.len() as u64, group_name, group.needed);
    let title = match &count.entry {
        Some(entry) => words::copies_known(count.server, entry.clone(), share),
        None => words::votes_counted(count.server, share),
    };
    // A voter without a lifeline has no tick, so the title names it.
    let is_counted_unseen =
        |mark: &&VoteMark| mark.state == VoteState::Granted && !lifelines.contains(&Actor::Server(mark.from));
    let unseen: Vec<Text> = group
        .marks
        .iter()
        .filter(is_counted_unseen)
        .map(|mark| story::server(mark.from))
        .collect();
    let title = if unseen.is_empty() {
        title
    } else {
        words::including(title, unseen)
    };
    let cells = group
        .marks
        .iter()
        .map(|mark| (Actor::Server(mark.from), tally_cell(mark)));
    StateRow {
        title: Some(title),
        headings: Vec::new(),
        cells: cells.filter(|(actor, _)| lifelines.contains(actor)).collect(),
    }
}

fn tally_cell(mark: &VoteMark) -> Cell {
    let is_counted = mark.state == VoteState::Granted;
    let text = if is_counted {
        words::counted()
    } else {
        words::not_counted()
    };
    Cell {
        wordings: vec![text],
        kind: CellKind::Voter(is_counted),
    }
}

fn time_left_cell(us: Option<u64>) -> Cell {
    us.map_or_else(Cell::nothing, |us| Cell::plain(words::time_left(us / 1_000)))
}

fn role_cell(state: &ServerState, layers: Layers) -> Cell {
    let term = state.standing.term;
    let terms = if term > 0 && layers.has(Layer::Terms) {
        vec![words::term(term), picture::term_in_short(term)]
    } else {
        Vec::new()
    };
    Cell {
        wordings: with_terms(state.title.clone(), terms),
        kind: CellKind::Role(state.standing),
    }
}

/// A name with each wording of its term, and then by itself.
fn with_terms(name: Text, terms: Vec<Text>) -> Vec<Text> {
    let mut wordings: Vec<Text> = terms
        .into_iter()
        .map(|term| words::with_comma(name.clone(), term))
        .collect();
    wordings.push(name);
    wordings
}

fn vote_cell(state: &ServerState) -> Cell {
    Cell::plain(state.voted_for.map_or_else(words::no_vote_recorded, words::voted_for))
}

/// The voters according to the server's own log. In joint consensus, the old and the new voters each get a line.
fn voters_cell(state: &ServerState) -> Cell {
    let list = |group: &Vec<u64>| group.iter().copied().map(story::server).reduce(words::with_name);
    let groups: Vec<Text> = state.voters.iter().filter_map(list).collect();
    match &groups[..] {
        [only] => Cell::plain(only.clone()),
        [old, new] => Cell {
            wordings: vec![words::old_group(old.clone()), words::new_group(new.clone())],
            kind: CellKind::Plain,
        },
        _ => Cell::nothing(),
    }
}

fn values_cell(state: &ServerState) -> Cell {
    if state.standing.role.is_down() {
        Cell::nothing()
    } else if state.values.is_empty() {
        Cell::plain(logs::state_empty())
    } else {
        Cell::plain(trace::name(&state.values.join(", ")))
    }
}

/// The first log index to show: the lowest that the current or next caption points at, or else 1.
fn first_index(subject: &Subject) -> u64 {
    let mut stops = subject.example.iter().flat_map(|example| &example.stops);
    let next = stops.find(|stop| stop.step >= subject.sequence.step);
    next.and_then(|stop| stop.entries.iter().copied().min()).unwrap_or(1)
}

/// The indexes that can have a row: those of the last [`INDEXES_MAX`] at which every log's content is known.
fn shown_indexes(logs: &[&LogTail], hides_no_ops: bool) -> Vec<u64> {
    let last = logs.iter().map(|log| log.last_index).max().unwrap_or(0);
    let first = last.saturating_sub(INDEXES_MAX) + 1;

    let mut indexes = Vec::new();
    for index in first..=last {
        if !logs.iter().all(|log| is_known_at(log, index)) {
            continue;
        }
        // Only a no-op at index 1 can be hidden, because a later one may have replaced a write.
        let mut entries = logs.iter().filter_map(|log| log.get(index));
        let is_hidden = index == 1 && hides_no_ops && entries.all(|entry| &*entry.label == NO_OP_LABEL);
        if !is_hidden {
            indexes.push(index);
        }
    }
    indexes
}

/// Whether a log's tail tells what is at an index: a snapshot, nothing, or an entry. All tails cover only the last
/// indexes of the cluster's longest log. If that server has no lifeline, the table can ask for earlier indexes.
fn is_known_at(log: &LogTail, index: u64) -> bool {
    index <= log.compacted_index || log.last_index < index || log.get(index).is_some()
}

fn log_cell(server: &ServerState, index: u64, subject: &Subject) -> Cell {
    let layers = subject.layers;
    let log = &server.log;
    match log.get(index) {
        Some(entry) => Cell {
            wordings: entry_wordings(entry, server.retries.contains(&index), layers),
            kind: CellKind::Entry {
                term: entry.term,
                state: entry_state(entry, server.committed.contains(&index), subject),
            },
        },
        None if index <= log.compacted_index => Cell {
            wordings: vec![words::in_snapshot(), logs::snapshot()],
            kind: CellKind::Snapshot,
        },
        None => Cell::nothing(),
    }
}

/// How to draw an entry, which normally reflects what its own server knows. To understand a violation, the reader must
/// see what was really committed. So a diagram with a violation shows `is_committed` wherever the state leaves it open:
/// for `Unknown` entries, and for those `Kept` on a crashed server's disk.
fn entry_state(entry: &EntryView, is_committed: bool, subject: &Subject) -> EntryState {
    let usual = if subject.layers.has(Layer::Commits) {
        subject.layers.shown_state(entry.state)
    } else {
        EntryState::Unknown
    };
    let has_violation = || subject.sequence.items.iter().any(Item::is_violation);
    match usual {
        EntryState::Unknown | EntryState::Kept if is_committed && has_violation() => EntryState::Committed,
        _ => usual,
    }
}

/// Names an entry by its membership change or its command. An entry with neither is named by its term alone.
fn entry_wordings(entry: &EntryView, is_retry: bool, layers: Layers) -> Vec<Text> {
    let terms = vec![words::term(entry.term), picture::term_in_short(entry.term)];
    let name = match (entry.change, &*entry.label) {
        (Some(change), _) => change.text(),
        (None, "") => return terms,
        (None, NO_OP_LABEL) => words::no_op(),
        (None, label) if is_retry => words::retried(label),
        (None, label) => Conditional::added_to(entry.conditional, trace::name(label)),
    };
    with_terms(name, if layers.has(Layer::Terms) { terms } else { Vec::new() })
}
