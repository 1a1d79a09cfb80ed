//! Words what a script's failed condition looked at. Its events are described as everywhere else on the page.

use playground_text::{Text, evidence as words, situations};
use raft_core::{NodeId, Reason};
use raft_scenario::{CountedEvents, Evidence, Sample, WaitingClient};
use raft_sim::{Event, EventId, EventKind};

use crate::explain::decision::Decision;
use crate::explain::event::generic_text;

/// A line can join any number of conditions about events. Only the first few are shown.
const COUNTS_MAX: usize = 4;

/// One sentence for each thing that the condition looked at.
pub fn describe_evidence(evidence: &Evidence) -> Vec<Text> {
    let mut sentences = Vec::new();
    if !evidence.asked.is_empty() {
        sentences.push(words::asked(names(&evidence.asked)));
    }
    sentences.extend(evidence.roles.iter().map(|(role, servers)| match servers.as_deref() {
        None => words::role_at_the_time(role),
        Some([]) => words::role_is_vacant(role),
        Some(servers) => words::role_means(role, names(servers)),
    }));
    let counted = evidence.events.iter().filter_map(|CountedEvents { total, first, .. }| {
        let events = list(first, evidence.opening_end)?;
        Some(if *total == first.len() as u64 {
            words::counted_all(*total, events)
        } else {
            words::counted_first(*total, events)
        })
    });
    sentences.extend(counted.take(COUNTS_MAX));
    if !evidence.events.is_empty() && evidence.events.iter().all(|events| events.total == 0) {
        sentences.push(words::counted_none());
        sentences.extend(list(&evidence.events[0].others, evidence.opening_end).map(words::not_counted));
    }
    sentences.extend(
        evidence
            .denials
            .iter()
            .filter_map(|denial| describe_denial(&denial.event)),
    );
    if evidence.has_exempt_reads {
        sentences.push(words::local_reads_are_exempt("a client was told a stale value"));
    }
    sentences.extend(evidence.waiting.iter().map(describe_wait));
    if let Some(leader) = evidence.waiting.iter().find_map(|client| client.leader) {
        sentences.push(words::name_the_leader(&format!("to S{leader}")));
    }
    sentences
}

fn names<'a>(servers: impl IntoIterator<Item = &'a NodeId>) -> Vec<Text> {
    servers.into_iter().map(|id| situations::server(id.0)).collect()
}

fn list(samples: &[Sample], opening_end: Option<EventId>) -> Option<Text> {
    let describe = |Sample { event, message_kind }: &Sample| {
        let what = match message_kind {
            Some(kind) => words::of_kind(generic_text(event), kind),
            // "Would vote" is easily taken for a prediction.
            None if matches!(event.kind, EventKind::Because(Reason::PreVoteGranted { .. })) => {
                words::in_pre_vote(generic_text(event))
            }
            None => generic_text(event),
        };
        let text = words::event_at(what, event.at.0);
        if opening_end.is_some_and(|last| event.id <= last) {
            words::during_opening(text, "leader:")
        } else {
            text
        }
    };
    samples.iter().map(describe).reduce(situations::semicolon)
}

fn describe_denial(event: &Event) -> Option<Text> {
    let EventKind::Because(reason) = &event.kind else {
        return None;
    };
    let Decision { what, why, .. } = Decision::of(event.server?, reason);
    Some(words::with_reason(words::event_at(what, event.at.0), why?))
}

fn describe_wait(client: &WaitingClient) -> Text {
    if client.is_server_down {
        words::waits_for_crashed(client.id.0, client.asked.0)
    } else {
        words::waits_for(client.id.0, client.asked.0)
    }
}
