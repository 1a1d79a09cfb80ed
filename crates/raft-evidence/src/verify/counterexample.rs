//! Describes the model checker's path to a violation, with the same sentences as the playground's page.
//!
//! A log is printed as the terms of its entries, such as `[1 1 2]`.

use playground_text::{Lang, events};
use playground_view::report::{self, Decision};
use raft_core::{Effect, Entry, Index, Log};
use stateright::Path;

use super::model::{ClusterModel, Transition};
use super::state::ClusterState;

/// Starts a further line of a step, indented past the step number that the caller prints.
const CONTINUATION: &str = "\n          ";

/// Describes each step, and the violation at the end.
pub(super) fn describe(cluster: &ClusterModel, property: &str, path: Path<ClusterState, Transition>) -> Vec<String> {
    // Each state comes with the action taken from it. The last state, which violates the property, has none.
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

/// Describes what happens to a server and, on further lines, what the server decides.
fn describe_step(cluster: &ClusterModel, state: &ClusterState, action: Transition) -> String {
    let mut lines = vec![describe_event(cluster, state, action)];
    lines.extend(describe_decisions(cluster, state, action));
    lines.join(CONTINUATION)
}

/// Describes the server's decisions. If one of Raft's rules is switched off and has made a difference, names that rule.
fn describe_decisions(cluster: &ClusterModel, state: &ClusterState, action: Transition) -> Vec<String> {
    // The path holds only states, so run the action again to collect its effects and the rules that were missing.
    let mut effects = Vec::new();
    let mut missing_rules = Vec::new();
    cluster.apply_action(state, action, Some(&mut missing_rules), &mut |node, effect| {
        effects.push((node.clone(), effect.clone()));
    });

    let mut lines = Vec::new();
    for (node, effect) in effects {
        let missing_rule = missing_rules.iter().find_map(|rules| rules.of(&effect));
        // `Because` carries the node's reason for a decision. Other effects are of interest only for a missing rule.
        if let Effect::Because(reason) = effect {
            lines.push(Decision::by(&node, &reason).without(missing_rule).to_string());
        } else if let Some(rule) = missing_rule {
            lines.push(report::rule_is_off(rule).text(Lang::En));
        }
    }
    lines
}

fn describe_event(cluster: &ClusterModel, state: &ClusterState, action: Transition) -> String {
    match action {
        Transition::Timer(id) => events::timer_ran_out(id.0).text(Lang::En),
        Transition::Arrival(envelope) => report::message(&cluster.messages.message(envelope)),
        Transition::Durable(id) => {
            let oldest_write = &state.server(id).writes[0];
            // A write that only deletes entries has no sentence of its own, so it is called "disk write 1".
            report::durable(id, oldest_write).unwrap_or_else(|| events::write_durable(id.0, 1).text(Lang::En))
        }
        Transition::Crash { server, written } => {
            let lost = state.server(server).writes.len() - written;
            format!("S{server} crashed and restarted; pending writes: {written} saved, {lost} lost")
        }
        Transition::Compact(id) => format!("The host of S{id} took a snapshot"),
        Transition::Request(id) => {
            // Requests are made in a fixed order, so the number made so far is the index of this one.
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

/// Formats a log as `[1 1 2]`, or as `after 2 [2]` once its first two entries have been compacted.
fn format_log(log: &Log<u64>) -> String {
    let entries = format_terms(log.iter_from(Index(1)).map(|(_, entry)| entry));
    match log.base().index {
        Index(0) => entries,
        index => format!("after {index} {entries}"),
    }
}

/// Quotes the parts of the final state that show why the property with this name is violated.
fn describe_violation(property: &str, end: &ClusterState) -> String {
    let logs = format_list(&end.servers, |server| {
        format!("S{} {}", server.node.id(), format_log(server.node.log()))
    });
    let leaders = format_list(&end.history.leaders, |(term, id)| format!("S{id} in term {term}"));
    // "2 in term 4" is an entry that was created in term 2 and committed in term 4.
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
