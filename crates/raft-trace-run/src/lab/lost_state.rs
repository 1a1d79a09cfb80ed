//! Explains how a server has lost its vote or its entries. A trace shows only that they are gone; the journal shows why.

use command_text::lab_code as texts;
use playground_text::trace as words;
use raft_core::Rule;
use raft_trace_check::{Cause, Fact, Flight, History, MessageKind, Step};
use raft_trace_report::cause_text;

use super::explanation::{Explanation, Place};
use super::journal::{Field, Write};
use super::protocol::LabRun;
use crate::judge::timed;
use crate::server::name;

/// Explains why a server voted twice in one term without restarting in between.
pub(super) fn second_vote(run: &LabRun, history: &History, first: &Step, second: &Step) -> Explanation {
    let (Fact::Voted { term, candidate }, Fact::Voted { candidate: other, .. }) = (first.fact, second.fact) else {
        return Explanation::default();
    };
    let (server, voter) = (usize::from(first.server.0), history.name(first.server));
    let [first_us, second_us] = [first, second].map(|step| history.events()[step.event as usize].at_us);
    let [candidate, other] = [candidate, other].map(|id| run.journal.id(id.0.into()));
    let explain = |places: Vec<Place>, cause: String| {
        Explanation {
            places,
            ..Explanation::default()
        }
        .with_causes(&[cause], true)
    };
    let [granted, granted_again] = [first, second].map(|step| vote_place(history, step));
    let reached = history.state(second.event as usize + 1).server(second.server).term;
    if let Some(reached) = reached.filter(|&reached| reached > term) {
        return Explanation {
            evidence: timed(&[(second_us, texts::reply_has_old_term(voter, reached, term))]),
            ..explain(vec![granted_again], texts::replies_with_old_term().to_owned())
        };
    }
    let is_fall = |it: &&Write| it.kind == Field::Term && it.new < it.old && it.us >= first_us;
    if let Some(fall) = run.journal.before(server, second_us).find(is_fall) {
        let fell = Place::new(texts::set(voter, &fall.field, fall.new), &fall.at);
        return explain(vec![fell, granted_again], texts::lowers_term().to_owned());
    }
    let Some(recorded) = run.journal.last(server, first_us, Field::Vote) else {
        return Explanation {
            places: vec![granted_again],
            ..Explanation::default()
        };
    };
    // The vote is cleared when a term begins, so only the writes since the first vote matter.
    let new_term = run.journal.last(server, first_us, Field::Term);
    let term_us = new_term.map_or(0, |it| it.us);
    let is_record =
        |it: &Write| (term_us..=first_us).contains(&it.us) && it.new == candidate || std::ptr::eq(it, recorded);
    let votes = run.journal.life(server, first_us).into_iter();
    let votes = votes.filter(|it| it.kind == Field::Vote && it.us <= second_us);
    let mut votes = votes.skip_while(|it| !is_record(it));
    let is_recorded = votes.next().is_some_and(|it| it.new == candidate);
    match votes.next() {
        _ if !is_recorded && candidate == run.journal.id(server) => {
            // A candidate's vote belongs where it raises its term, which can be far from its requests.
            let raised = new_term.map(|it| Place::new(texts::set(voter, &it.field, it.new), &it.at));
            let places = vec![raised.unwrap_or_default(), granted];
            explain(places, cause_text(&Cause::of(Rule::RecordOwnVote)))
        }
        _ if !is_recorded => explain(vec![granted], texts::not_recorded().to_owned()),
        Some(write) if write.new != other || write.us < second_us => {
            let what = texts::set(voter, &write.field, write.new);
            let cause = match write.new < run.journal.id(0) {
                true => cause_text(&Cause::new(words::blame_cleared_vote())),
                false => texts::overwritten().to_owned(),
            };
            explain(vec![Place::new(what, &write.at), granted_again], cause)
        }
        _ => explain(vec![granted_again], cause_text(&Cause::of(Rule::OneVotePerTerm))),
    }
}

/// The reply that has granted a vote, or the request with which a candidate has voted for itself.
pub(super) fn vote_place(history: &History, vote: &Step) -> Place {
    let Fact::Voted { term, candidate } = vote.fact else {
        return Place::default();
    };
    let is_vote = |flight: &&Flight| {
        let message = &flight.message;
        let is_grant =
            (message.kind, message.accepts, message.to) == (MessageKind::RequestVoteReply, Some(true), Some(candidate));
        let is_own = message.kind == MessageKind::RequestVote && candidate == vote.server;
        (message.from, message.term) == (Some(vote.server), Some(term)) && (is_grant || is_own)
    };
    let flight = history.messages().iter().find(is_vote);
    flight.map(|it| Place::of_message(history, it)).unwrap_or_default()
}

/// Explains state that a server had at `at_us` but lost in its next crash. `rule` is the rule that requires saving it.
pub(super) fn after_restart(run: &LabRun, server: usize, at_us: u64, rule: Rule) -> Explanation {
    let (life, who) = (run.journal.life(server, at_us), name(server));
    let is_lost = |write: &&Write| match rule {
        Rule::PersistVote => matches!(write.kind, Field::Vote | Field::Term),
        _ => write.kind == Field::Log,
    };
    let last_save = life.iter().rposition(|it| it.kind == Field::Saves);
    let unsaved = life[last_save.map_or(0, |slot| slot + 1)..].iter().copied();
    let mut unsaved = unsaved.filter(|it| !it.at.is_empty() && it.us <= at_us).filter(is_lost);
    // If both the term and the vote are lost, the vote does the harm.
    let unsaved = unsaved
        .clone()
        .rfind(|it| it.kind == Field::Vote && it.new >= 0)
        .or_else(|| unsaved.next_back());
    let changed = |write: Option<&Write>| {
        let field = write.map_or("", |it| &it.field);
        Place::of_write(texts::changed(&who, field), write)
    };
    if let (Some(_), Some(write)) = (last_save, unsaved) {
        return Explanation {
            evidence: texts::did_not_save(&who),
            places: vec![changed(Some(write))],
            ..Explanation::default()
        }
        .with_causes(&[cause_text(&Cause::of(rule))], true);
    }
    let change = run
        .journal
        .before(server, at_us)
        .find(|it| !it.at.is_empty() && is_lost(it));
    let saved = Place::of_write(texts::last_saved(&who), last_save.map(|slot| life[slot]));
    // The journal begins only once the server has started, so it cannot show what overwrites the restored state.
    let started = Place::new(texts::started(&who), &run.sources.function(&["Make", "NewRawNode"]));
    let explanation = Explanation {
        places: vec![restoring(run, server), changed(change), saved, started],
        ..Explanation::default()
    };
    match change {
        _ if run.is_tinykv => explanation.with_causes(&[texts::not_in_ready()], false),
        Some(_) if last_save.is_some() => explanation.with_causes(&[texts::not_restored()], true),
        _ => explanation.with_causes(&[cause_text(&Cause::of(rule))], false),
    }
}

/// The function in which a server restores its state. Its name comes from the course's skeleton.
pub(super) fn restoring(run: &LabRun, server: usize) -> Place {
    let server = name(server);
    Place::new(
        texts::restored(&server),
        &run.sources.function(&["readPersist", "Make", "newRaft"]),
    )
}
