//! The lines about requests and answers.

use playground_session::model::{AnswerView, label};
use raft_core::{ReadMode, Reason, Refusal};
use raft_sim::{Command, EventKind, Operation, Packet, Property, RetryReason, kv};

use super::{Claim, Oracle, Table, thing};

pub(super) const CHECKS: Table = &[
    ("writes", |oracle, fact| {
        matches!(named_request(oracle, fact), Some(Operation::Write(_)))
    }),
    ("gives_up", |oracle, fact| {
        let client = fact.named_client("who");
        let outcome = oracle.before.operation(client).map(AnswerView::of_abandoned);
        oracle.command() == Some(&Command::GiveUp { client })
            && outcome.is_some_and(|outcome| outcome.text() == *fact.text("things"))
    }),
    ("reads", |oracle, fact| {
        matches!(named_request(oracle, fact), Some(Operation::Read { .. }))
    }),
    ("reads_locally", |oracle, fact| {
        matches!(
            named_request(oracle, fact),
            Some(Operation::Read {
                mode: ReadMode::Local,
                ..
            })
        )
    }),
    ("confirms_writes", |oracle, fact| match answer(oracle, fact) {
        Some(AnswerView::Written(write)) => *label::brief(&write) == thing(fact) && !oracle.now.is_down(fact.who()),
        _ => false,
    }),
    // `facts` has made other clauses of the earlier stages.
    ("replicates_and_confirms", |oracle, fact| {
        let reply = oracle.received_reply().filter(|reply| reply.from == fact.who());
        let operation = reply
            .filter(|reply| reply.result.is_ok())
            .and_then(|reply| oracle.before.operation(reply.client));
        operation.is_some_and(|write| *label::brief(&label::operation(write)) == thing(fact))
    }),
    ("condition_failed", |oracle, fact| match answer(oracle, fact) {
        Some(AnswerView::NotWritten(write)) => *label::brief(&write) == thing(fact),
        _ => false,
    }),
    ("answers", |oracle, fact| {
        answers(oracle, fact) && !oracle.now.is_down(fact.who())
    }),
    ("answers_late", |oracle, fact| {
        answers(oracle, fact) && oracle.now.is_down(fact.who())
    }),
    ("answers_stale", |oracle, fact| {
        let mut events = oracle.step.iter();
        answers(oracle, fact) && events.any(|event| matches!(event.kind, EventKind::Returned { stale: true, .. }))
    }),
    ("answers_wrongly", |oracle, fact| {
        answers(oracle, fact)
            && oracle
                .violations()
                .any(|property| property == Property::Linearizability)
    }),
    ("redirects", |oracle, fact| {
        let leader = Some(fact.leader());
        reply(oracle, fact) == Some(&Err(RetryReason::Refused(Refusal::NotLeader { leader })))
            && !oracle.now.leads(fact.who())
    }),
    ("turns_away", |oracle, fact| {
        reply(oracle, fact).is_some_and(Result::is_err)
    }),
    ("refuses_during_transfer", |oracle, fact| {
        matches!(
            reply(oracle, fact),
            Some(Err(RetryReason::Refused(Refusal::Transferring { .. })))
        )
    }),
    ("retries", |oracle, fact| {
        let attempt = oracle.attempt(fact.named_client("who"));
        request(oracle, fact).is_some() && attempt.is_some_and(|attempt| attempt.refusal.is_none())
    }),
    ("checks_leadership", |oracle, fact| {
        oracle.now.leads(fact.who())
            && oracle.decides(fact.who(), |reason| matches!(reason, Reason::ReadIndexStarted { .. }))
    }),
    ("holds_read", |oracle, fact| {
        let arrives = oracle.has_event(fact.who(), |kind| matches!(kind, EventKind::RequestDelivered { .. }));
        arrives && oracle.now.awaits_first_commit(fact.who()) && !serves_read(oracle, fact)
    }),
    ("uses_lease", uses_lease),
];

/// What the client `who` sends to `whom` in this step.
fn request<'a>(oracle: &'a Oracle, fact: &Claim) -> Option<&'a Operation> {
    let flights = oracle.now.world.in_flight();
    let mut new = flights.filter(|flight| flight.id.0 > oracle.before.world.messages());
    new.find_map(|flight| match &flight.packet {
        Packet::Request(request) if request.client == fact.named_client("who") && request.to == fact.whom() => {
            Some(&request.operation)
        }
        _ => None,
    })
}

fn named_request<'a>(oracle: &'a Oracle, fact: &Claim) -> Option<&'a Operation> {
    request(oracle, fact).filter(|operation| *label::brief(&label::operation(operation)) == thing(fact))
}

/// What the client `whom` gets from `who` in this step.
fn reply<'a>(oracle: &'a Oracle, fact: &Claim) -> Option<&'a Result<kv::Answer, RetryReason>> {
    let reply = oracle.received_reply()?;
    (reply.from == fact.who() && reply.client == fact.named_client("whom")).then_some(&reply.result)
}

fn answer(oracle: &Oracle, fact: &Claim) -> Option<AnswerView> {
    let operation = oracle.before.operation(fact.named_client("whom"))?;
    Some(AnswerView::of(operation, reply(oracle, fact)?.as_ref().ok()?))
}

fn answers(oracle: &Oracle, fact: &Claim) -> bool {
    answer(oracle, fact).is_some_and(|answer| answer.text() == *fact.text("things"))
}

pub(super) fn serves_read(oracle: &Oracle, fact: &Claim) -> bool {
    oracle.has_event(fact.who(), |kind| {
        matches!(
            kind,
            EventKind::Answered {
                result: Ok(kv::Answer::Value(_)),
                ..
            }
        )
    })
}

pub(super) fn uses_lease(oracle: &Oracle, fact: &Claim) -> bool {
    serves_read(oracle, fact) && oracle.decides(fact.who(), |reason| matches!(reason, Reason::LeaseHolds { .. }))
}
