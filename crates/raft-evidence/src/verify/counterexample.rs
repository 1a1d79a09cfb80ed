//! Describes the model checker's path to a violation, with the same sentences as the playground's page.
//!
//! A log is printed as the terms of its entries, such as `[1 1 2]`.

use playground_text::{Lang, events};
use raft_core::{Effect, Entry, Index, Log};
use raft_playground::view::report::{self, Decision};
use stateright::Path;

use super::model::{ClusterModel, Transition};
use super::state::ClusterState;

/// Describes each step, and the violation at the end.
pub(super) fn describe(cluster: &ClusterModel, property: &str, path: Path<ClusterState, Transition>) -> Vec<String> {
    let steps = path.into_vec();
    let mut lines: Vec<String> = steps
        .iter()
        .filter_map(|(state, action)| action.map(|action| describe_step(cluster, state, action)))
        .collect();
    if let Some((end, _)) = steps.last() {
        lines.push(format!("{property} is violated: {}", describe_violation(property, end)));
    }
    lines
}

/// What happens to a server, and below it each of its decisions.
fn describe_step(cluster: &ClusterModel, state: &ClusterState, action: Transition) -> String {
    let mut lines = vec![describe_event(cluster, state, action)];

    // Run the action again to collect its effects, and the switched-off rules that influenced them.
    let mut effects = Vec::new();
    let mut missing = Vec::new();
    cluster.apply_action(state, action, Some(&mut missing), &mut |node, effect| {
        effects.push((node.clone(), effect.clone()));
    });
    for (node, effect) in effects {
        let rule = missing.iter().find_map(|missing| missing.of(&effect));
        match effect {
            Effect::Because(reason) => lines.push(Decision::by(&node, &reason).without(rule).to_string()),
            _ => lines.extend(rule.map(|rule| report::rule_is_off(rule).text(Lang::En))),
        }
    }
    lines.join("\n          ")
}

fn describe_event(cluster: &ClusterModel, state: &ClusterState, action: Transition) -> String {
    match action {
        Transition::Timer(id) => events::timer_ran_out(id.0).text(Lang::En),
        Transition::Arrival(envelope) => report::message(&cluster.messages.message(envelope)),
        Transition::Durable(id) => report::durable(id, &state.server(id).writes[0])
            .unwrap_or_else(|| events::write_durable(id.0, 1).text(Lang::En)),
        Transition::Crash { server, written } => {
            let lost = state.server(server).writes.len() - written;
            format!("S{server} crashed and restarted; pending writes: {written} saved, {lost} lost")
        }
        Transition::Compact(id) => format!("The host of S{id} took a snapshot"),
        Transition::Request(id) => {
            let request = &cluster.bound.requests[usize::from(state.used.requests)];
            format!("S{id} received a request for {request}")
        }
    }
}

fn format_terms<'a>(entries: impl IntoIterator<Item = &'a Entry<u64>>) -> String {
    let terms: Vec<String> = entries.into_iter().map(|entry| entry.term.to_string()).collect();
    if terms.is_empty() {
        "no entries".to_owned()
    } else {
        format!("[{}]", terms.join(" "))
    }
}

fn format_log(log: &Log<u64>) -> String {
    let entries = format_terms(log.iter_from(Index(1)).map(|(_, entry)| entry));
    match log.base().index {
        Index(0) => entries,
        index => format!("after {index} {entries}"),
    }
}

/// Describes the violation in a state.
fn describe_violation(property: &str, end: &ClusterState) -> String {
    let logs = format_list(&end.servers, |server| {
        format!("S{} {}", server.node.id(), format_log(server.node.log()))
    });
    let leaders = format_list(&end.history.leaders, |(term, id)| format!("S{id} in term {term}"));
    let committed = format_list(&end.history.committed, |known| {
        format!("{} in term {}", known.entry.term, known.in_term)
    });
    let members = format_list(&end.servers, |server| {
        let id = server.node.id();
        let snapshot = server.node.snapshot();
        format!("S{id} {} up to {}", snapshot.configuration, snapshot.last.index)
    });

    match property {
        "Election Safety" => format!("leaders were {leaders}"),
        "Members match the log" => format!("snapshots name {members}"),
        "Log Matching" => format!("logs are {logs}"),
        _ => format!("leaders were {leaders}; committed entries are from terms {committed}; logs are {logs}"),
    }
}

fn format_list<T>(items: &[T], describe: impl Fn(&T) -> String) -> String {
    items.iter().map(describe).collect::<Vec<_>>().join(", ")
}
