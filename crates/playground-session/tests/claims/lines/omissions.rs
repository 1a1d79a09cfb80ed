//! Finds what the generated lines of a script have left out. The jury only sees the lines that there are.
//!
//! The outcomes are read from the simulator's events, and a line tells one if it is of the right kind and its span has
//! that step.

use std::collections::HashSet;
use std::ops::Range;

use playground_session::model::example::Example;
use playground_session::model::{AnswerView, label, prose};
use playground_text::{Lang, Text};
use raft_core::{NodeId, Reason, Refusal, Term};
use raft_sim::{ClientId, Command, Event, EventKind, Moment, Operation, Recording, RetryReason, Serial};

use crate::claims::claim::Claim;
use crate::claims::oracle::Oracle;

type Line = (Text, Range<Moment>);

const ANSWERS: &[&str] = &[
    "answers",
    "answers_late",
    "answers_stale",
    "answers_wrongly",
    "condition_failed",
    "confirms_writes",
    "writes_and_confirms",
    "replicates_and_confirms",
];
const CLIENT_REFUSALS: &[&str] = &["redirects", "turns_away", "refuses_during_transfer"];
const OPERATOR_REFUSALS: &[&str] = &["refuses", "refuses_because", "nobody_can"];
const TAKEOVERS: &[&str] = &["takes_over", "campaigns_on_stalled_disk", "campaigns_alone"];
const FAILURES: &[&str] = &[
    "keeps_failing",
    "keeps_failing_out_of_reach",
    "keeps_failing_in_step",
    "pre_votes_keep_failing",
];

/// What is missing from the `lines` of an example, each with its step. `is_own` excludes the workload's clients.
pub(super) fn find(
    example: &Example,
    recording: &Recording,
    lines: &[Line],
    is_own: impl Fn(ClientId) -> bool,
) -> Vec<(&'static str, u64)> {
    let mut missing = Vec::new();
    let mut oracle = Oracle::new(recording);
    let mut refused = HashSet::new();
    let mut from = example.start_step;
    for stop in &example.stops {
        // Each run of failures is told anew after a crash. The campaign that ends a run is no failure.
        let mut failures = Vec::new();
        let mut last_crash = from;
        while oracle.now.world.steps() < stop.step {
            oracle.advance(recording);
            let step = oracle.now.world.steps();
            // The line about such a step tells of the rule or the guarantee instead.
            let is_broken =
                |event: &Event| event.missing_rule.is_some() || matches!(event.kind, EventKind::Violated(_));
            for event in &oracle.step {
                let outcome = outcome(event, &oracle, &is_own, &mut refused);
                if step <= from || oracle.step.iter().any(is_broken) {
                    continue;
                }
                if let Some((name, kinds)) = outcome
                    && !is_told(kinds, step..step + 1, lines)
                {
                    missing.push((name, step));
                }
                if let Some(write) = confirmed_write(event, &oracle, &is_own)
                    && !names(&write, step, lines)
                {
                    missing.push(("a write that is confirmed", step));
                }
                if matches!(event.kind, EventKind::Crashed { .. }) && oracle.command().is_some() {
                    last_crash = step;
                }
                if let Some((server, term)) = campaign_after_failures(event, &oracle)
                    && !is_told(FAILURES, last_crash + 1..step + 1, lines)
                {
                    failures.push((server, term, step));
                }
                if is_write_or_election(event, &is_own) && is_told(&["time_passes"], step..step + 1, lines) {
                    missing.push(("a write or an election during a wait", step));
                }
            }
        }
        failures.retain(|&(server, term, _)| !oracle.has_won(server, term));
        missing.extend(failures.iter().map(|&(.., step)| ("elections that keep failing", step)));
        from = stop.step;
    }
    missing
}

/// The outcome that an event is, with the kinds of lines that tell it. Only a request's first refusal counts, and its
/// first during a transfer.
fn outcome(
    event: &Event,
    oracle: &Oracle,
    is_own: impl Fn(ClientId) -> bool,
    refused: &mut HashSet<(ClientId, Serial, bool)>,
) -> Option<(&'static str, &'static [&'static str])> {
    Some(match event.kind {
        EventKind::Returned { client, .. } if is_own(client) => ("an answer", ANSWERS),
        EventKind::TurnedAway {
            client,
            serial,
            from,
            why,
            ..
        } if is_own(client)
            && !oracle.now.is_down(from)
            && refused.insert((
                client,
                serial,
                matches!(why, RetryReason::Refused(Refusal::Transferring { .. })),
            )) =>
        {
            ("the refusal of a client", CLIENT_REFUSALS)
        }
        EventKind::Refused { .. }
            if oracle
                .command()
                .is_some_and(|command| !matches!(command, Command::Ask { .. })) =>
        {
            ("the refusal of an operator", OPERATOR_REFUSALS)
        }
        EventKind::Because(Reason::TransferAbandoned { .. }) => ("an abandoned transfer", &["abandons_transfer"]),
        EventKind::Because(Reason::TimeoutNowReceived { .. }) => ("a completed transfer", TAKEOVERS),
        _ => return None,
    })
}

fn confirmed_write(event: &Event, oracle: &Oracle, is_own: impl Fn(ClientId) -> bool) -> Option<String> {
    let EventKind::Returned { client, ref answer, .. } = event.kind else {
        return None;
    };
    match AnswerView::of(oracle.before.operation(client)?, answer) {
        AnswerView::Written(write) if is_own(client) => Some(label::brief(&write).to_string()),
        _ => None,
    }
}

/// Whether the line that spans a step names a write.
fn names(write: &str, step: u64, lines: &[Line]) -> bool {
    let mut spanning = lines
        .iter()
        .filter(|(_, span)| span.start.step < step && step <= span.end.step);
    spanning.any(|(line, _)| prose::names(&line.text(Lang::En), write))
}

/// The candidate that times out by itself after two terms without a winner, and its new term.
fn campaign_after_failures(event: &Event, oracle: &Oracle) -> Option<(NodeId, Term)> {
    let (EventKind::Because(Reason::ElectionTimedOut { term, .. }), Some(server)) = (&event.kind, event.server) else {
        return None;
    };
    let has_failed = |ago| {
        let term = Term(term.0.saturating_sub(ago));
        oracle.has_voted(server, server, term) && !oracle.now.any(|id| oracle.has_won(id, term))
    };
    let is_ordinary = oracle.before.is_candidate(server) && !oracle.before.is_stalled(server);
    (is_ordinary && !oracle.was_timer_forced(server) && has_failed(1) && has_failed(2)).then_some((server, *term))
}

fn is_write_or_election(event: &Event, is_own: impl Fn(ClientId) -> bool) -> bool {
    match event.kind {
        EventKind::Called {
            client,
            operation: Operation::Write(_),
            ..
        } => is_own(client),
        EventKind::Because(Reason::ElectionTimedOut { .. } | Reason::Elected { .. }) => true,
        _ => false,
    }
}

/// Whether a line of one of these kinds spans one of these steps.
fn is_told(kinds: &[&str], steps: Range<u64>, lines: &[Line]) -> bool {
    lines.iter().any(|(line, span)| {
        kinds.contains(&main_clause(line).name()) && span.start.step + 1 < steps.end && steps.start <= span.end.step
    })
}

fn main_clause(line: &Text) -> Text {
    let claim = Claim::of(line);
    if line.name().starts_with("and_") {
        main_clause(claim.text("line"))
    } else {
        line.clone()
    }
}

#[test]
fn an_instruction_is_one_line_however_many_servers_it_names() {
    for (instruction, expected) in [
        ("reboot S2", "S2 crashes and restarts right away."),
        (
            "reboot everybody",
            "S1 and 4 other servers crash and restart right away.",
        ),
        (
            "crash S1; reboot S2, S3",
            "S1 crashes. S2 and S3 crash and restart right away.",
        ),
        ("pause every follower", "S2, S3, S4 and S5 are paused."),
        ("erase the disk of S2, S3", "S2 and S3 lose everything on their disks."),
        ("isolate S2, S3", "The network splits: S1 S4 S5 | S2 | S3."),
        ("time out S2, S3", "S2 and S3 time out and ask for votes in term 2."),
        (
            "take a snapshot on everybody",
            "S1 and 4 other servers each take a snapshot.",
        ),
        (
            "latency S1 <-> S2 40 ms",
            "Messages from S1 to S2, and back, now take 40 ms.",
        ),
        (
            "latency S1, S2 -> S3, S4 40 ms",
            "Messages from S1 and S2 to S3 and S4 now take 40 ms.",
        ),
        (
            "latency S1, S2 <-> S2, S3 40 ms",
            "Messages on several links now take 40 ms.",
        ),
        (
            "loss S1 -> S2, S3 5 %",
            "On the way from S1 to S2 and S3, 5% of messages are lost.",
        ),
        (
            "loss S1 <-> S2, S3 5 %",
            "On the way from S1 to S2 and S3, and back, 5% of messages are lost.",
        ),
        (
            "loss S1, S2 <-> S2, S3 5 %",
            "On several links, 5% of messages are lost.",
        ),
        (
            "the clock of S2, S3 runs 50 % fast",
            "The clocks on S2 and S3 now run 50% fast.",
        ),
        (
            "the clock of S2, S3 runs 50 % slow",
            "The clocks on S2 and S3 now run 50% slow.",
        ),
        (
            "the disk of S2, S3 takes 30 ms",
            "S2 and S3 take 30 ms per disk write from now on.",
        ),
        (
            "fail the next write of S2, S3",
            "The next disk write on S2 and S3 will fail.",
        ),
    ] {
        // S1 is one commit ahead of its followers.
        let script =
            format!("at 0 ms: write x=1 to S1\nwhen x=1 is committed: say: Ready.\nthen: {instruction}\n+1 ms:");
        let mut jury = super::jury::Jury::default();
        let lines = super::cases::read(&script, &mut jury).lines;
        let ready = lines.iter().rposition(|(line, _)| line.name().contains("commits"));
        let told: Vec<String> = lines[ready.unwrap() + 1..]
            .iter()
            .map(|(line, _)| line.text(Lang::En))
            .collect();
        assert_eq!(told, [expected], "{instruction}");
        assert_eq!(jury.failures(), [""; 0]);
    }
}
