//! Names the cause of a finding, from the trace and from what only a run reveals: saves, timers and replies.
//!
//! This is for a user's own server, whose code we cannot see. `explain_violation`, `explain_wrong_reply` and
//! `explain_stuck_cluster` each return the last lines of the report for one kind of finding. They claim only as much as
//! the run supports: a cause that the run shows, a likely cause, or else a checklist of common bugs.

mod stall_evidence;

use raft_core::Rule;
use raft_trace_check::internal::{self, Reach, Scope};
use raft_trace_check::{History, Mistake, Role, Violation};
use raft_trace_report::{cause_text, conclusion, names, step_line};
use raft_trace_text::causes as texts;
use raft_trace_text::language::shown as localize;

pub(crate) use self::stall_evidence::Stall;
use crate::clients::Contradiction;
use crate::finding::timed;
use crate::recovery::Stuck;
use crate::server::name;
use crate::world::PlayedRun;

/// Blames a lost vote or entry on a program that never saves anything. `None` leaves the explanation to the trace.
pub(crate) fn explain_violation(played: &PlayedRun, violation: &Violation) -> Option<String> {
    let has_lost_state = matches!(violation.rule, Some(Rule::PersistVote | Rule::PersistBeforeAcknowledge));
    (has_lost_state && never_saves(played)).then(|| texts::never_saves().to_owned())
}

/// Explains a reply that is not linearizable. A reply is immediate if the server gave it without asking any other.
pub(crate) fn explain_wrong_reply(played: &PlayedRun, history: &History, wrong: &Contradiction) -> String {
    // An immediate reply explains the failure: the server cannot have heard from a majority.
    if wrong.has_immediate_write {
        return format_proven_causes(&[texts::early_write()]);
    }
    if let Some(origin) = wrong.origin
        && origin.is_immediate
    {
        return match origin.role {
            Some(Role::Follower | Role::Candidate) => format_proven_causes(&[texts::follower_reads()]),
            Some(Role::Leader) => format_proven_causes(&[texts::unconfirmed_read()]),
            _ => format_likely_causes(&[texts::follower_reads(), texts::unconfirmed_read()]),
        };
    }

    // Otherwise, look for an earlier mistake in the trace that could have lost a write.
    let until = history.position_at(wrong.at_us) as u32;
    let can_lose_writes = |mistake: &Mistake| !matches!(mistake.reach, Reach::SecondVote(_));
    if let Some(mistake) = internal::find_mistake(history, &names(history), until, Scope::Logs, &can_lose_writes) {
        return describe_mistake(history, &mistake);
    }

    // The run does not show the cause.
    let mut causes = vec![
        texts::early_write(),
        texts::unconfirmed_read(),
        texts::wrong_request(),
        texts::wrong_apply(),
    ];
    if never_saves(played) {
        causes.push(texts::never_saves());
    }
    format_checklist(&causes)
}

/// Explains a cluster that has not recovered after the faults ended.
pub(crate) fn explain_stuck_cluster(played: &PlayedRun, history: &History, stuck: &Stuck) -> String {
    // A server that resets its election timer when it refuses a vote can keep the cluster from electing anyone.
    if let Some((at_us, server)) = played.habits.postponed
        && stuck.is_postponed
    {
        let what = texts::postponed_wake(name(server));
        return timed(&[(at_us, what)]) + &format_proven_causes(&[texts::postponed()]);
    }

    // Show the exchange (a request and its reply) that keeps repeating, if there is one, and then the cause.
    let stall = Stall::of(played, history, stuck);
    let exchange = stall
        .exchange
        .as_ref()
        .map(|exchange| exchange.describe(history, |_| None));
    let cause = describe_stall_cause(played, history, stuck, &stall);
    (exchange.unwrap_or_default() + &cause).trim_end().to_owned()
}

/// The best-supported cause of a stuck cluster. `stuck` is how the run ended, and `stall` is what its trace reveals.
fn describe_stall_cause(played: &PlayedRun, history: &History, stuck: &Stuck, stall: &Stall) -> String {
    if let Some(mistake) = &stall.mistake {
        return describe_mistake(history, mistake);
    }
    if let Some(evidence) = &stall.evidence {
        let causes: Vec<&str> = evidence.causes.iter().map(|cause| cause.text()).collect();
        return step_line(history, evidence.event, &evidence.what) + "\n" + &format_proven_causes(&causes);
    }
    if never_saves(played) {
        return format_likely_causes(&[texts::never_saves()]);
    }
    if stall.exchange.is_some() {
        // The repeating exchange says more than a general checklist would.
        return String::new();
    }
    stuck_checklist(stuck)
}

/// Lists common bugs for a stuck cluster in which no exchange repeats.
fn stuck_checklist(stuck: &Stuck) -> String {
    if !stuck.shows_roles {
        format_checklist(&[texts::ignores_requests(), texts::not_answered(), texts::no_leader()])
    } else if stuck.has_leader {
        format_checklist(&[texts::no_resend(), texts::commit_stuck(), texts::not_answered()])
    } else {
        format_checklist(&[
            texts::not_randomized(),
            texts::timer_not_reset(),
            texts::votes_missing(),
            texts::never_steps_down(),
        ])
    }
}

/// The report's line for the event in which a server made a mistake, followed by its causes.
fn describe_mistake(history: &History, mistake: &Mistake) -> String {
    let causes: Vec<String> = mistake.causes.iter().map(cause_text).collect();
    step_line(history, mistake.event as usize, &localize(&mistake.what)) + "\n" + &format_proven_causes(&causes)
}

/// Whether no server has saved anything, in a run where that matters because one has crashed.
fn never_saves(played: &PlayedRun) -> bool {
    played.counts.crashes > 0 && !played.habits.has_saved
}

/// Common bugs, for a failure whose cause the run does not show.
fn format_checklist(bugs: &[&str]) -> String {
    let heading = texts::checklist().to_owned();
    bugs.iter().fold(heading, |text, bug| format!("{text}\n    - {bug}"))
}

/// Concludes a report whose run shows the mistake itself.
pub(crate) fn format_proven_causes(causes: &[impl ToString]) -> String {
    list_causes(causes, true)
}

/// Concludes a report whose run only fits these causes.
fn format_likely_causes(causes: &[&str]) -> String {
    list_causes(causes, false)
}

fn list_causes(causes: &[impl ToString], shows_mistake: bool) -> String {
    let causes: Vec<String> = causes.iter().map(ToString::to_string).collect();
    conclusion(&causes, shows_mistake).unwrap_or_default()
}
