//! Names the cause of a finding, from the trace and from what only a run reveals: saves, timers and replies.
//!
//! This is for a user's own server, whose code we cannot see. `violation`, `wrong_reply` and `stuck` each return the
//! last lines of the report for one kind of finding. They claim only as much as the run supports: a cause that the run
//! shows, a likely cause, or else a checklist of common bugs.

use std::ops::RangeInclusive;

use command_text::causes as texts;
use command_text::language::shown;
use raft_core::Rule;
use raft_trace_check::internal::{self, Reach, Scope};
use raft_trace_check::{History, Mistake, Role, Server, ServerId, State, Violation};
use raft_trace_report::{cause_text, conclusion, names, step_line};

use crate::clients::Contradiction;
use crate::finding::timed;
use crate::recovery::Stuck;
use crate::script::NO_SERVERS;
use crate::server::name;
use crate::stall::{self, Evidence, Exchange, Suspect};
use crate::world::PlayedRun;

/// A program that never saves anything explains a lost vote or entry more simply than the trace can.
pub(crate) fn violation(played: &PlayedRun, violation: &Violation) -> Option<String> {
    let is_lost = matches!(violation.rule, Some(Rule::PersistVote | Rule::PersistBeforeAcknowledge));
    (is_lost && never_saves(played)).then(|| texts::never_saves().to_owned())
}

/// Explains a reply that is not linearizable. A reply is immediate if the server gave it without asking any other.
pub(crate) fn wrong_reply(played: &PlayedRun, history: &History, wrong: &Contradiction) -> String {
    if wrong.has_immediate_write {
        return shown_causes(&[texts::early_write()]);
    }
    if let Some(origin) = wrong.origin
        && origin.is_immediate
    {
        return match origin.role {
            Some(Role::Follower | Role::Candidate) => shown_causes(&[texts::follower_reads()]),
            Some(Role::Leader) => shown_causes(&[texts::unconfirmed_read()]),
            _ => likely_causes(&[texts::follower_reads(), texts::unconfirmed_read()]),
        };
    }

    let until = history.position_at(wrong.at_us) as u32;
    let can_lose_writes = |mistake: &Mistake| !matches!(mistake.reach, Reach::SecondVote(_));
    if let Some(mistake) = internal::find_mistake(history, &names(history), until, Scope::Logs, &can_lose_writes) {
        return describe_mistake(history, &mistake);
    }

    let mut causes = vec![
        texts::early_write(),
        texts::unconfirmed_read(),
        texts::wrong_request(),
        texts::wrong_apply(),
    ];
    if never_saves(played) {
        causes.push(texts::never_saves());
    }
    checklist(&causes)
}

/// Explains a cluster that has not recovered.
pub(crate) fn stuck(played: &PlayedRun, history: &History, stuck: &Stuck) -> String {
    if let Some((at_us, server)) = played.habits.postponed
        && stuck.is_postponed
    {
        let what = texts::postponed_wake(name(server));
        return timed(&[(at_us, what)]) + &shown_causes(&[texts::postponed()]);
    }

    let stall = Stall::of(played, history, stuck);
    let exchange = stall
        .exchange
        .as_ref()
        .map(|exchange| exchange.describe(history, |_| None));
    let cause = match (&stall.mistake, &stall.evidence) {
        (Some(mistake), _) => describe_mistake(history, mistake),
        (_, Some(evidence)) => {
            let causes: Vec<&str> = evidence.causes.iter().map(|cause| cause.text()).collect();
            step_line(history, evidence.event, &evidence.what) + "\n" + &shown_causes(&causes)
        }
        _ if never_saves(played) => likely_causes(&[texts::never_saves()]),
        _ if exchange.is_some() => String::new(),
        _ => stuck_checklist(stuck),
    };
    (exchange.unwrap_or_default() + &cause).trim_end().to_owned()
}

/// The evidence for why a cluster does not recover.
pub(crate) struct Stall {
    /// A mistake whose effect has lasted until the end.
    pub(crate) mistake: Option<Mistake>,
    /// A suspicious event that keeps repeating, and the bugs that fit it.
    pub(crate) evidence: Option<Evidence>,
    /// A request and its reply that keep repeating.
    pub(crate) exchange: Option<Exchange>,
}

impl Stall {
    pub(crate) fn of(played: &PlayedRun, history: &History, stuck: &Stuck) -> Stall {
        let healed_us = played.healed_us;
        let timeout_us = played.timeout_us;
        let lagging = stuck.lagging.map(|server| ServerId(server as u16));
        let exchange_with = |suspect| Exchange::find(history, healed_us, lagging.or(suspect), stuck.absent);

        let evidence = if stuck.has_leader {
            stall::without_progress(history, exchange_with(None).as_ref())
        } else {
            stall::stuck_candidate(history, healed_us).or_else(|| stall::lockstep(history, healed_us, timeout_us))
        };
        // The last check can happen to fall between two elections.
        let evidence = evidence.or_else(|| stall::without_leader(history, healed_us, timeout_us));

        let end = history.state(history.events().len());
        let is_cause = |mistake: &Mistake| has_lasted(history, &end, mistake, healed_us, stuck.has_leader);
        let suspect = evidence
            .as_ref()
            .map(|evidence| history.events()[evidence.event].server);
        Stall {
            mistake: internal::find_mistake(history, &names(history), u32::MAX, Scope::Everything, &is_cause),
            exchange: exchange_with(suspect),
            evidence,
        }
    }

    /// The evidence's event, if this is the only bug that fits.
    pub(crate) fn shows_only(&self, suspect: Suspect) -> Option<u32> {
        let evidence = self.evidence.as_ref().filter(|evidence| evidence.causes == [suspect])?;
        Some(evidence.event as u32)
    }

    /// Collects the evidence for a flood of messages.
    pub(crate) fn of_flood(played: &PlayedRun, history: &History) -> Stall {
        let exchange = Exchange::find(history, played.healed_us, None, NO_SERVERS);
        Stall {
            mistake: None,
            evidence: stall::without_progress(history, exchange.as_ref()),
            exchange,
        }
    }
}

/// Whether a mistake's effect can still keep the cluster from recovering.
fn has_lasted(history: &History, end: &State, mistake: &Mistake, healed_us: u64, has_leader: bool) -> bool {
    let happened = history.events()[mistake.event as usize];
    let server = end.server(happened.server);
    let is_recent = happened.at_us >= healed_us;
    match &mistake.reach {
        Reach::SecondVote(_) => false,
        Reach::Refusals => is_recent && !has_leader,
        Reach::Leadership(term) => server.term == Some(*term) || is_recent && !has_leader,
        Reach::Entries(reached) => has_leader && differs_from_leader(history, end, server, reached),
    }
}

/// Whether the server lacks one of the leader's entries at these indexes, and its snapshot does not cover it either.
fn differs_from_leader(history: &History, end: &State, server: &Server, indexes: &RangeInclusive<u64>) -> bool {
    let Some(leader) = end.servers().iter().find(|server| server.role == Role::Leader) else {
        return false;
    };
    leader
        .log
        .iter_from(*indexes.start())
        .filter(|(index, _)| indexes.contains(index) && *index > server.log.base())
        .any(|(index, entry)| server.log.get(index).is_none_or(|own| !history.are_same(own, entry)))
}

/// Lists common bugs for a stuck cluster in which no exchange repeats.
fn stuck_checklist(stuck: &Stuck) -> String {
    if !stuck.shows_roles {
        checklist(&[texts::ignores_requests(), texts::not_answered(), texts::no_leader()])
    } else if stuck.has_leader {
        checklist(&[texts::no_resend(), texts::commit_stuck(), texts::not_answered()])
    } else {
        checklist(&[
            texts::not_randomized(),
            texts::timer_not_reset(),
            texts::votes_missing(),
            texts::never_steps_down(),
        ])
    }
}

/// The line of a mistake, followed by its causes.
fn describe_mistake(history: &History, mistake: &Mistake) -> String {
    let causes: Vec<String> = mistake.causes.iter().map(cause_text).collect();
    step_line(history, mistake.event as usize, &shown(&mistake.what)) + "\n" + &shown_causes(&causes)
}

fn never_saves(played: &PlayedRun) -> bool {
    played.counts.crashes > 0 && !played.habits.has_saved
}

/// Common bugs, for a failure whose cause the run does not show.
fn checklist(bugs: &[&str]) -> String {
    let heading = texts::checklist().to_owned();
    bugs.iter().fold(heading, |text, bug| format!("{text}\n    - {bug}"))
}

/// Concludes a report whose run shows the mistake itself.
pub(crate) fn shown_causes(causes: &[impl ToString]) -> String {
    list_causes(causes, true)
}

/// Concludes a report whose run only fits these causes.
fn likely_causes(causes: &[&str]) -> String {
    list_causes(causes, false)
}

fn list_causes(causes: &[impl ToString], shows_mistake: bool) -> String {
    let causes: Vec<String> = causes.iter().map(ToString::to_string).collect();
    conclusion(&causes, shows_mistake).unwrap_or_default()
}
