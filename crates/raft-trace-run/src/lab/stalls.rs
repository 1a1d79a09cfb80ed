//! Explains a solution's cluster that does not recover, although nothing is deadlocked.

use command_text::stalls as texts;
use raft_trace_check::internal::{Reach, indexes};
use raft_trace_check::{Flight, Guarantee, History, MessageKind, Role, Violation};

use super::deadlock::idle_place;
use super::explanation::{Explanation, Focus, Place};
use super::journal::{Field, Write};
use super::protocol::LabRun;
use super::rules::Inquiry;
use super::source::Frame;
use crate::blame::Stall;
use crate::judge::timed;
use crate::recovery::Stuck;
use crate::server::name;
use crate::stall::Evidence;

/// The hints for a cluster that is `stuck`, or else floods the network.
pub(super) fn explain(inquiry: Inquiry<'_>, stall: &Stall, stuck: Option<&Stuck>) -> Explanation {
    let history = inquiry.history;
    let found = match (&stall.mistake, &stall.evidence, stuck) {
        (Some(mistake), ..) => Some(inquiry.mistake(mistake)),
        (_, _, Some(stuck)) if let Some(found) = unapplied(inquiry, stuck) => return found,
        (_, Some(evidence), _) => Some(from_evidence(inquiry, evidence, stall)),
        (_, _, Some(stuck)) if stall.exchange.is_none() => silence(inquiry, stuck),
        _ => None,
    };
    let Some(exchange) = &stall.exchange else {
        return found.unwrap_or_default();
    };
    let mut messages: Vec<Flight> = [Some(exchange.request), exchange.reply].into_iter().flatten().collect();
    if stall
        .evidence
        .as_ref()
        .map_or(exchange.is_refused(), Evidence::blames_receiver)
    {
        messages.reverse();
    }
    let repeated = Explanation {
        facts: exchange.describe(history),
        places: messages.iter().map(|it| Place::of_message(history, it)).collect(),
        ..Explanation::default()
    };
    repeated.because_of(found.unwrap_or_default())
}

/// The hints for a follower that cannot catch up because it has committed an entry that the leader lacks. It is right
/// to keep that entry, so the bug is whatever let the two logs diverge.
pub(super) fn after_lost_commit(inquiry: Inquiry<'_>, stall: &Stall, violations: &[Violation]) -> Option<Explanation> {
    let (event, last) = kept_entries(inquiry.history, stall)?;
    let is_cause = |it: &&Violation| {
        matches!(
            it.guarantee,
            Guarantee::LeaderCompleteness | Guarantee::StateMachineSafety
        ) && (it.event as usize) < event
            && indexes(it).is_some_and(|it| *it.start() <= last)
    };
    let lost = violations.iter().find(is_cause)?;
    let exchange = stall.exchange.as_ref().map(|it| it.describe(inquiry.history));
    Some(Explanation {
        facts: exchange.unwrap_or_default(),
        ..inquiry.cause(lost, violations, &[])
    })
}

/// If a follower is suspected of keeping wrong entries: the suspicious event, and the last such entry that it had committed.
fn kept_entries(history: &History, stall: &Stall) -> Option<(usize, u64)> {
    let commit_at = |event: usize| history.state(event).server(history.events()[event].server).commit;
    if let Some(mistake) = &stall.mistake {
        let (event, Reach::Entries(reached)) = (mistake.event as usize, &mistake.reach) else {
            return None;
        };
        return Some((event, commit_at(event)?.min(*reached.end())));
    }
    let event = stall
        .evidence
        .as_ref()
        .filter(|it| it.is_false_acknowledgement())?
        .event;
    let reply = history.messages().iter().find(|it| it.sent == Some(event as u32))?;
    // Acknowledging an entry beyond the commit index is a bug of its own.
    let acknowledged = reply.message.index.filter(|&index| Some(index) <= commit_at(event))?;
    Some((event, acknowledged))
}

/// The hints for a server that never stops sending, when no exchange repeats.
pub(super) fn flood(history: &History, server: usize, cause: Option<&'static str>) -> Explanation {
    let is_request =
        |it: &&Flight| it.message.from.is_some_and(|id| usize::from(id.0) == server) && it.message.accepts.is_none();
    let last = history.messages().iter().rfind(is_request);
    let found = Explanation {
        places: Vec::from_iter(last.map(|it| Place::of_message(history, it))),
        ..Explanation::default()
    };
    found.with_causes(cause.as_slice(), true)
}

fn from_evidence(inquiry: Inquiry<'_>, evidence: &Evidence, stall: &Stall) -> Explanation {
    let (history, journal) = (inquiry.history, &inquiry.run.journal);
    let happened = history.events()[evidence.event];
    let (server, id) = (usize::from(happened.server.0), Some(happened.server));
    let end_us = history.events().last().map_or(0, |it| it.at_us);
    let own = || journal.before(server, end_us).filter(|_| !evidence.blames_receiver());
    let elected_us = journal.last(server, end_us, Field::Role).map_or(0, |it| it.us);
    let refused = stall
        .exchange
        .as_ref()
        .filter(|it| it.is_refused())
        .map(|it| it.request.message);
    let about_follower = |kind| {
        let follower = refused?.to?.0.into();
        own().find(|it| it.kind == kind && journal.is_about(it, follower))
    };
    let (mut causes, matched) = (evidence.causes.clone(), about_follower(Field::Match));
    let previous = refused.and_then(|it| i64::try_from(it.index?).ok());
    let is_too_high = matched.zip(previous).map(|(matched, previous)| matched.new >= previous);
    let culprit = match is_too_high.filter(|_| causes.contains(&texts::match_too_high())) {
        Some(true) => {
            causes = vec![texts::match_too_high()];
            matched
        }
        _ if evidence.is_about_committing() => own().find(|it| it.kind == Field::Commit && it.us > elected_us),
        known => {
            if known.is_some() {
                causes = vec![texts::next_not_lowered()];
            }
            about_follower(Field::Next).filter(|it| it.us > elected_us && causes.contains(&texts::next_not_lowered()))
        }
    };
    let mut places = Vec::from_iter(culprit.map(|it| {
        let what = texts::last_set(name(server), &it.field, it.new);
        Place::new(what, &it.at)
    }));
    if evidence.is_about_installing() {
        places.extend(installation(inquiry, server, evidence.event));
    }
    if evidence.is_lockstep() {
        places.extend(last_campaign(inquiry.run).map(campaign_place));
        causes.push(texts::campaign_keeps_timer());
    }
    if stall.exchange.is_none() || evidence.is_about_heartbeats() {
        let is_related = |it: &&Flight| match evidence.blames_receiver() {
            true if evidence.is_about_heartbeats() => {
                (it.message.kind, it.message.from) == (MessageKind::AppendEntriesReply, id)
            }
            false if evidence.is_about_heartbeats() => it.message.kind == MessageKind::AppendEntries,
            true => it.message.from == id && it.message.accepts.is_some(),
            false => matches!(it.message.kind, MessageKind::AppendEntries | MessageKind::RequestVote),
        };
        let mut earlier = history
            .messages()
            .iter()
            .filter(|it| it.sent <= Some(evidence.event as u32));
        places.extend(earlier.rfind(is_related).map(|it| Place::of_message(history, it)));
    }
    if evidence.is_about_heartbeats() && evidence.blames_receiver() {
        let is_own_vote = |it: &&Write| it.kind == Field::Vote && it.new == journal.id(server);
        let campaign = journal.before(server, happened.at_us).find(is_own_vote);
        places.extend(campaign.map(campaign_place));
    }
    let remark = if evidence.is_lockstep() {
        command_text::lab_verdict::simultaneous_start()
    } else {
        ""
    };
    Explanation {
        evidence: timed(&[(happened.at_us, evidence.what.clone())]) + remark,
        places,
        ..Explanation::default()
    }
    .with_causes(&causes, true)
}

/// Where a follower has last changed its log for a snapshot, and where it has sent the acknowledgement in `event`.
fn installation(inquiry: Inquiry<'_>, server: usize, event: usize) -> Vec<Place> {
    let Inquiry { run, history } = inquiry;
    let is_installing = |it: &&Write| {
        let is_handler = |frame: &Frame| frame.function.to_lowercase().contains("installsnap");
        it.kind == Field::Log && run.sources.frames(&it.at).iter().any(is_handler)
    };
    let write = run
        .journal
        .before(server, history.events()[event].at_us)
        .find(is_installing);
    let is_reply = |it: &&Flight| (it.sent, it.message.kind) == (Some(event as u32), MessageKind::InstallSnapshotReply);
    let reply = history.messages().iter().find(is_reply);
    let mut places = vec![Place::of_write(texts::installed_snapshot(name(server)), write)];
    places.extend(reply.map(|it| Place::of_message(history, it)));
    places
}

/// Detects a lagging server that has committed the leader's whole log but has not applied it.
fn unapplied(inquiry: Inquiry<'_>, stuck: &Stuck) -> Option<Explanation> {
    let Inquiry { run, history } = inquiry;
    let (server, end) = (stuck.lagging?, history.state(history.events().len()));
    let leader = end.servers().iter().find(|it| it.role == Role::Leader)?;
    // The newest writes may still be on their way.
    end.servers()
        .get(server)?
        .commit
        .filter(|&commit| commit + 2 >= leader.log.last_index())?;
    let end_us = history.events().last()?.at_us;
    let applied = run.journal.last(server, end_us, Field::Applied)?;
    let committed = run.journal.last(server, end_us, Field::Commit)?;
    if applied.new + 2 >= committed.new {
        return None;
    }
    let who = name(server);
    let mut found = Explanation {
        evidence: texts::applied_stays(&who, committed.new, &applied.field, applied.new),
        places: vec![
            idle_place(&run.summary.idle, server, &applied.at, &run.sources),
            Place::new(texts::last_changed(&who, &applied.field), &applied.at),
            Place::new(texts::last_changed(&who, &committed.field), &committed.at),
        ],
        ..Explanation::default()
    };
    if run.is_tinykv {
        return Some(found.with_causes(&[texts::not_handed_out()], true));
    }
    // If nothing has ever been applied, the journal has no stack of the applier, so look for it in the source.
    if applied.at.is_empty() {
        let (applier, make) = (run.sources.setting("CommandValid"), run.sources.function(&["Make"]));
        let places = [
            idle_place(&run.summary.idle, server, &applier, &run.sources),
            Place::new(texts::builds_apply_message().to_owned(), &applier),
            Place::new(texts::starts_goroutines().to_owned(), &make),
        ];
        found.places.splice(..0, places);
    }
    Some(found.with_causes(&[texts::not_applied()], true))
}

/// Detects a cluster that has no leader and has been silent for a long time.
fn silence(inquiry: Inquiry<'_>, stuck: &Stuck) -> Option<Explanation> {
    let Inquiry { run, history } = inquiry;
    let last_us = history.events()[history.messages().last()?.sent? as usize].at_us;
    let what = texts::last_message().to_owned();
    let campaign = last_campaign(run);
    let waiting = campaign.map(|it| idle_place(&run.summary.idle, it.server, &it.at, &run.sources));
    let request = history
        .messages()
        .iter()
        .rfind(|it| it.message.kind == MessageKind::RequestVote);
    let places = [
        waiting,
        campaign.map(campaign_place),
        request.map(|it| Place::of_message(history, it)),
    ];
    let found = Explanation {
        evidence: timed(&[(last_us, what)]),
        places: places.into_iter().flatten().collect(),
        ..Explanation::default()
    };
    (!stuck.has_leader && last_us < stuck.at_us / 2).then(|| found.with_causes(&[texts::no_new_election()], true))
}

/// The last time that a server has voted for itself.
fn last_campaign(run: &LabRun) -> Option<&Write> {
    let is_own_vote = |it: &&Write| it.kind == Field::Vote && !it.is_first && it.new == run.journal.id(it.server);
    run.journal.all().iter().rfind(is_own_vote)
}

fn campaign_place(vote: &Write) -> Place {
    let what = texts::decided_to_campaign(name(vote.server));
    Place::new(what, &vote.at).with_focus(Focus::Timer)
}
