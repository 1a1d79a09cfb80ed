//! Compares how a history ends with and without a rule: the guarantees, the answers to clients, and each server whose
//! role or writes differ.
//!
//! The result is a table with a column for each history. The first row is always about the guarantees; the other rows
//! appear only where the histories differ.

use std::rc::Rc;

use playground_model::{AnswerView, label, property};
use playground_text::{Lang, Text, examples as words, properties, situations, story};
use raft_core::session::{ClientId, Serial};
use raft_core::{Index, NodeId, Payload};
use raft_sim::kv::Answer;
use raft_sim::linearizability::Linearizability;
use raft_sim::{
    Event, EventId, EventKind, Instant, Moment, Operation, Property, PropertyKind, Recording, Server, ServerStatus,
    ServerSummary, Timeline, World,
};

use crate::branches::condition;

/// How the same script ends with the rule off and with the rule on.
pub(super) struct Endings {
    pub(super) off: HistoryEnd,
    pub(super) on: HistoryEnd,
}

pub(super) struct Outcomes {
    /// The table. Each row has a name, the text with the rule off and the text with the rule on.
    pub(super) cells: Vec<[Rc<str>; 3]>,
    /// The clients that received different answers.
    pub(super) clients: Vec<u64>,
}

struct ComparedRow {
    name: Rc<str>,
    /// The text with the rule off.
    off: Rc<str>,
    /// The text with the rule on.
    on: Rc<str>,
}

pub(super) fn outcomes(ends: &Endings, lang: Lang) -> Outcomes {
    let mut rows = vec![ComparedRow {
        name: words::guarantees().text(lang).into(),
        off: verdict(ends.off.world()).text(lang).into(),
        on: verdict(ends.on.world()).text(lang).into(),
    }];

    let clients = clients_with_different_answers(ends, lang);
    for &client in &clients {
        rows.push(ComparedRow {
            name: words::told(client.0).text(lang).into(),
            off: ends.off.answers(client, lang).into(),
            on: ends.on.answers(client, lang).into(),
        });
    }

    // Try ever finer details, and stop as soon as the table shows some difference besides the guarantees.
    for detail in [Detail::Writes, Detail::Log, Detail::CommitIndex] {
        let servers = ends.off.world().servers().iter().map(Server::id);
        rows.extend(servers.filter_map(|id| server_row(ends, id, detail, lang)));
        let shows_difference = rows.len() > 1;
        if shows_difference {
            break;
        }
    }

    Outcomes {
        cells: merge(rows).into_iter().map(|row| [row.name, row.off, row.on]).collect(),
        clients: clients.iter().map(|client| client.0).collect(),
    }
}

fn clients_with_different_answers(ends: &Endings, lang: Lang) -> Vec<ClientId> {
    let calls = ends.off.calls.iter().chain(&ends.on.calls);
    let mut clients: Vec<ClientId> = calls.map(|call| call.client).collect();
    clients.sort_unstable();
    clients.dedup();
    clients.retain(|&client| ends.off.answers(client, lang) != ends.on.answers(client, lang));
    clients
}

/// Merges the rows of servers that end in the same state.
fn merge(rows: Vec<ComparedRow>) -> Vec<ComparedRow> {
    let mut merged: Vec<ComparedRow> = Vec::new();
    for row in rows {
        match merged
            .iter_mut()
            .find(|other| other.off == row.off && other.on == row.on)
        {
            Some(same) => same.name = format!("{}, {}", same.name, row.name).into(),
            None => merged.push(row),
        }
    }
    merged
}

/// The final state of a history.
pub(super) struct HistoryEnd {
    timeline: Timeline,
    calls: Vec<ComparedCall>,
}

struct ComparedCall {
    client: ClientId,
    serial: Serial,
    operation: Operation,
    answer: Option<Answer>,
    /// Whether the answer violates linearizability.
    is_wrong: bool,
}

impl HistoryEnd {
    /// Replays a recording up to `at`, and collects the clients' requests and answers on the way.
    pub(super) fn of(recording: &Recording, at: Instant) -> HistoryEnd {
        let mut end = HistoryEnd {
            timeline: Timeline::replay(recording.clone()),
            calls: Vec::new(),
        };
        let mut checker = Linearizability::default();
        let mut seen = EventId(0);
        while end.timeline.next_step_at().is_some_and(|next| next <= at) {
            end.timeline.step_forward();
            let events = end.timeline.events();
            let new = events.partition_point(|event| event.id <= seen);
            seen = events.last().map_or(seen, |event| event.id);
            for event in &events[new..] {
                record_call(&mut end.calls, &mut checker, event);
            }
        }
        end.timeline.advance_to(at);
        end
    }

    pub(super) fn moment(&self) -> Moment {
        self.timeline.moment()
    }

    fn world(&self) -> &World {
        self.timeline.world()
    }

    /// Every answer that a client received, one per line.
    fn answers(&self, client: ClientId, lang: Lang) -> String {
        let calls = self.calls.iter().filter(|call| call.client == client);
        let answers: Vec<String> = calls.map(|call| self.answer(call).text(lang)).collect();
        answers.join("\n")
    }

    fn answer(&self, call: &ComparedCall) -> Text {
        let Some(answer) = &call.answer else {
            return words::no_answer_yet(&label::operation(&call.operation));
        };
        let text = AnswerView::of(&call.operation, answer).text();
        if call.is_wrong {
            words::told_wrongly(text)
        } else if matches!(answer, Answer::Written) && self.has_lost(call) {
            words::told_but_lost(text)
        } else {
            text
        }
    }

    /// Whether the leader is missing an acknowledged write.
    fn has_lost(&self, call: &ComparedCall) -> bool {
        let Some(leader) = self.world().leader().and_then(|leader| self.world().server(leader)) else {
            return false;
        };
        let is_in_log = leader.log().iter_from(Index(1)).any(|(_, entry)| match &entry.payload {
            Payload::Command(write) => write.client == call.client && write.serial == call.serial,
            _ => false,
        });
        if is_in_log {
            return false;
        }

        // The entry may have been compacted. In that case, the client's session shows that it was applied.
        let mut sessions = leader.state().into_iter().flat_map(|state| state.sessions().iter());
        !sessions.any(|(client, serial, _)| client == call.client && serial >= call.serial)
    }
}

/// Adds a client's request to `calls`, or fills in its answer. The checker must see the events in order.
fn record_call(calls: &mut Vec<ComparedCall>, checker: &mut Linearizability, event: &Event) {
    match &event.kind {
        EventKind::Called {
            client,
            serial,
            operation,
        } => {
            checker.called(*client, *serial, operation);
            calls.push(ComparedCall {
                client: *client,
                serial: *serial,
                operation: operation.clone(),
                answer: None,
                is_wrong: false,
            });
        }
        EventKind::Returned {
            client, serial, answer, ..
        } => {
            let call = calls
                .iter_mut()
                .rfind(|call| (call.client, call.serial) == (*client, *serial));
            if let Some(call) = call {
                call.is_wrong = checker.returned(*client, *serial, answer).is_err();
                call.answer = Some(answer.clone());
            }
        }
        _ => {}
    }
}

/// How many guarantees hold, or which ones do not.
fn verdict(world: &World) -> Text {
    let guarantees = Property::ALL.iter().copied();
    let guarantees: Vec<Property> = guarantees
        .filter(|property| property.kind() != PropertyKind::Sometimes)
        .collect();
    let is_violated = |property: &Property| world.properties().is_some_and(|all| all.violation(*property).is_some());
    let violated = guarantees.iter().copied().filter(is_violated);
    let (liveness, safety): (Vec<_>, Vec<_>) = violated.partition(|&violated| property::stall(violated).is_some());
    let names: Vec<Text> = safety.into_iter().map(property::name).collect();
    let safety_verdict = (!names.is_empty()).then(|| words::violated(names));
    let stalls = liveness.into_iter().filter_map(property::stall);
    let verdict = safety_verdict.into_iter().chain(stalls).reduce(situations::semicolon);
    verdict.unwrap_or_else(|| properties::all_hold(guarantees.len() as u64))
}

/// What to compare besides the roles.
#[derive(Clone, Copy)]
enum Detail {
    /// The log without the no-op entries that begin each term.
    Writes,
    Log,
    CommitIndex,
}

/// The row for a server whose final state differs, with texts such as `leader, term 2: x=1`.
fn server_row(ends: &Endings, id: NodeId, detail: Detail, lang: Lang) -> Option<ComparedRow> {
    let off = ends.off.world().server(id)?;
    let on = ends.on.world().server(id)?;
    let detail_off = detail.of(off, lang);
    let detail_on = detail.of(on, lang);
    let details_differ = detail_off != detail_on;
    if !details_differ && has_same_role(off, on) {
        return None;
    }

    Some(ComparedRow {
        name: story::server(id.0).text(lang).into(),
        off: server_cell(off, details_differ.then_some(&*detail_off), lang),
        on: server_cell(on, details_differ.then_some(&*detail_on), lang),
    })
}

/// Terms are compared only for leaders, because the other servers' terms follow from the leader's.
fn has_same_role(off: &Server, on: &Server) -> bool {
    let off = ServerSummary::of(off);
    let on = ServerSummary::of(on);
    off.condition == on.condition && (off.condition != ServerStatus::Leader || off.term == on.term)
}

fn server_cell(server: &Server, detail: Option<&str>, lang: Lang) -> Rc<str> {
    let summary = ServerSummary::of(server);
    let mut state = words::in_term(condition(summary.condition), summary.term.0);
    if let Some(detail) = detail {
        state = words::with_detail(state, detail);
    }
    state.text(lang).into()
}

impl Detail {
    fn of(self, server: &Server, lang: Lang) -> String {
        match self {
            Detail::Writes => {
                let writes = log_of(server, |payload| !matches!(payload, Payload::NoOp));
                if writes.is_empty() {
                    words::no_writes().text(lang)
                } else {
                    writes
                }
            }
            Detail::Log => log_of(server, |_| true),
            Detail::CommitIndex => words::committed_up_to(ServerSummary::of(server).commit_index.0).text(lang),
        }
    }
}

fn log_of(server: &Server, is_included: impl Fn(&Payload<raft_sim::kv::Command>) -> bool) -> String {
    let entries = server
        .log()
        .iter_from(Index(1))
        .filter(|(_, entry)| is_included(&entry.payload));
    let labels: Vec<Rc<str>> = entries.map(|(_, entry)| label::entry(entry)).collect();
    labels.join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::library;

    #[test]
    #[ignore = "slow"]
    fn each_rule_example_has_a_concrete_outcome() {
        let library = library(Lang::En);
        let examples = library.chapters.iter().flat_map(|chapter| &chapter.examples);
        let rules: Vec<_> = examples.filter(|example| example.with_rule.is_some()).collect();
        assert!(rules.len() >= 32);
        for example in rules {
            assert!(example.outcomes.len() > 1, "{}: {:?}", example.id, example.outcomes);
        }

        // Row 0 is about the guarantees, so row 1 is the first concrete difference.
        let rows = |id: &str| library.find(id).unwrap().outcomes.clone();
        let check = |id: &str, row: [&str; 3]| assert_eq!(rows(id)[1], row.map(Rc::from), "{id}");
        check("commit-own-term-only", ["C2 was told", "x = 1", "x does not exist"]);
        check(
            "log-up-to-date",
            [
                "C1 was told",
                "x=1 is written, but the write was lost",
                "x=1 is written",
            ],
        );
        check(
            "deduplicate-retries",
            [
                "C2 was told",
                "x = 1\nx = 2\nx = 1, which is wrong",
                "x = 1\nx = 2\nx = 2",
            ],
        );
    }
}
