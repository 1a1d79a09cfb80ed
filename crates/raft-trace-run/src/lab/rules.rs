//! Finds the code behind a broken guarantee or a mistake in the trace, by looking up its event in the journal.

use std::cmp::Ordering;

use command_text::lab_code as texts;
use command_text::language::shown;
use playground_text::trace as words;
use raft_core::Rule;
use raft_trace_check::internal::{Reach, has_led, indexes};
use raft_trace_check::{
    Cause, Change, Fact, Flight, Guarantee, History, Log, MessageKind, Mistake, Role, ServerId, Step, Violation,
    describe, diagnose,
};
use raft_trace_report::{cause_text, names};

use super::explanation::{Explanation, Focus, Place};
use super::journal::{Field, Write};
use super::lost_state;
use super::protocol::LabRun;
use crate::judge::timed;

/// The maximum number of steps shown before a violation.
const STEPS_MAX: usize = 5;

#[derive(Clone, Copy)]
pub(super) struct Inquiry<'a> {
    pub(super) run: &'a LabRun,
    pub(super) history: &'a History,
}

impl<'a> Inquiry<'a> {
    /// Explains a violation that the course's tests can see, or that is shown as a warning.
    pub(super) fn violation(self, violation: &Violation, all: &[Violation]) -> Explanation {
        let names = names(self.history);
        let sentence = |step: &Step| {
            (
                self.at_us(step.event),
                shown(&describe::sentence(self.history, &names, step)),
            )
        };
        let facts: Vec<_> = violation.contradiction.iter().map(sentence).collect();
        // A violation about votes is explained on its own, even if it follows from an earlier one.
        let follows_from = violation.follows_from.filter(|_| violation.guarantee.is_about_logs());
        let cause = self.cause(
            &Violation {
                follows_from,
                ..violation.clone()
            },
            all,
            &facts,
        );
        let (guarantee, headline) = (
            shown(&describe::guarantee(violation.guarantee)[0]),
            shown(&describe::headline(&names, violation)),
        );
        Explanation {
            headline: command_text::report::broken(&guarantee, &headline),
            facts: timed(&facts),
            ..cause
        }
    }

    /// Builds the hints for a violation, leaving out the `shown_steps`.
    pub(super) fn cause(self, violation: &Violation, all: &[Violation], shown_steps: &[(u64, String)]) -> Explanation {
        // A harmless second vote would be taken for the cause of whatever follows.
        let is_related =
            |it: &&Violation| it.guarantee != Guarantee::OneVotePerTerm || !violation.guarantee.is_about_logs();
        let related: Vec<Violation> = all.iter().filter(is_related).cloned().collect();
        let first = related.iter().find(|it| Some(it.guarantee) == violation.follows_from);
        let first = first.unwrap_or(violation);
        let diagnosis = diagnose(self.history, &names(self.history), violation, &related);
        let mut steps: Vec<_> = diagnosis
            .steps
            .iter()
            .map(|(event, what)| (self.at_us(*event), shown(what)))
            .collect();
        steps.retain(|step| !shown_steps.contains(step));
        let mut found = match &diagnosis.mistake {
            Some(mistake) => self.locate(mistake),
            None => self.infer(first, &diagnosis.causes),
        };
        let until = diagnosis.mistake.as_ref().map_or(first.event, |it| it.event);
        if let Some(usurped) = self.request_of_non_leader(first, until) {
            found = usurped;
        } else if found.causes.is_empty() {
            found.causes = diagnosis.causes.iter().map(cause_text).collect();
        }
        let lead_up = timed(&steps[steps.len().saturating_sub(STEPS_MAX)..]);
        if !lead_up.is_empty() {
            found.evidence = texts::lead_up().to_owned() + &lead_up + &found.evidence;
        }
        found
    }

    /// Explains a mistake that is not tied to a violation.
    pub(super) fn mistake(self, mistake: &Mistake) -> Explanation {
        Explanation {
            headline: shown(&mistake.what),
            evidence: timed(&[(self.at_us(mistake.event), shown(&mistake.what))]),
            ..self.locate(mistake)
        }
    }

    fn locate(self, mistake: &Mistake) -> Explanation {
        let (event, cause) = (mistake.event, &mistake.causes[0]);
        let causes: Vec<String> = mistake.causes.iter().map(cause_text).collect();
        let is = |text| cause.text == text;
        let received = Place::of_received(self.history, event);
        let places = match &mistake.reach {
            Reach::SecondVote(_) => vec![self.change(event, Field::Vote), received],
            Reach::Leadership(_) if is(words::blame_wrong_last_term()) => vec![self.sent(event)],
            Reach::Refusals | Reach::Leadership(_) => vec![self.change(event, Field::Term), received],
            _ if is(words::blame_commit_on_start()) => vec![lost_state::restoring(self.run, self.server(event))],
            Reach::Entries(reached) if self.has(event, |it| matches!(it, Change::Commit(_))) && self.leads(event) => {
                return self.early_commit(event, *reached.end(), causes);
            }
            _ if self.has(event, |it| matches!(it, Change::Sent(_))) => {
                vec![self.sent(event), self.last_request(event)]
            }
            Reach::Entries(_) => vec![self.log_change(event), self.last_request(event)],
        };
        Explanation {
            places,
            ..Explanation::default()
        }
        .with_causes(&causes, true)
    }

    /// The trace leaves several causes open for a commit without a majority. The time at which matchIndex was set
    /// decides between them.
    fn early_commit(self, event: u32, index: u64, mut causes: Vec<String>) -> Explanation {
        let counted = self.false_match(event, index);
        let elected = self
            .run
            .journal
            .last(self.server(event), self.at_us(event), Field::Role);
        let not_reset = shown(&words::blame_match_not_reset());
        match counted
            .zip(elected)
            .map(|(counted, elected)| counted.us.cmp(&elected.us))
        {
            Some(Ordering::Less) => causes = vec![not_reset.clone()],
            Some(Ordering::Equal) => causes = vec![shown(&words::blame_match_too_high())],
            Some(Ordering::Greater) => causes.retain(|cause| *cause != not_reset),
            None => (),
        }
        let first = match causes == [not_reset] {
            true => self.elected(event),
            false => Place::default(),
        };
        let (committed, received) = (
            self.change(event, Field::Commit),
            Place::of_received(self.history, event),
        );
        let places = vec![first, self.assignment(event, counted), committed, received];
        Explanation {
            places,
            ..Explanation::default()
        }
        .with_causes(&causes, true)
    }

    /// Explains a violation whose trace shows no mistake, using its rule to find the step at fault. The result has
    /// causes only if the journal reveals more than the trace.
    fn infer(self, violation: &Violation, causes: &[Cause]) -> Explanation {
        let steps = violation.steps();
        let last = |is_wanted: &dyn Fn(&Step) -> bool| steps.iter().rfind(|step| is_wanted(step));
        let is_vote = |step: &Step| matches!(step.fact, Fact::Voted { .. });
        let is_commit = |step: &Step| matches!(step.fact, Fact::Committed { .. });
        let second_vote = last(&is_vote);
        let first_vote = steps
            .iter()
            .find(|it| is_vote(it) && Some(it.server) == second_vote.map(|it| it.server));
        let culprit = match (violation.rule, first_vote, second_vote) {
            (Some(Rule::OneVotePerTerm | Rule::RecordOwnVote), Some(first), Some(second)) if first != second => {
                return lost_state::second_vote(self.run, self.history, first, second);
            }
            (Some(rule @ Rule::PersistVote), Some(first), _) => {
                let mut found =
                    lost_state::after_restart(self.run, first.server.0.into(), self.at_us(first.event), rule);
                found.places.push(lost_state::vote_place(self.history, first));
                return found;
            }
            (Some(rule @ (Rule::PersistVote | Rule::PersistBeforeAcknowledge)), ..) => {
                let restart = last(&|it| matches!(it.fact, Fact::Restarted { .. } | Fact::Removed { .. }));
                let explain = |it: &Step| {
                    lost_state::after_restart(
                        self.run,
                        it.server.0.into(),
                        self.at_us(it.event).saturating_sub(1),
                        rule,
                    )
                };
                return restart.map(explain).unwrap_or_default();
            }
            (Some(Rule::CommitOwnTermOnly), ..) => steps.iter().find(|it| is_commit(it)),
            (Some(Rule::BoundCommitByMatch), ..) => last(&|it| is_commit(it) && !self.leads(it.event)),
            _ => violation.led_to.last().or(violation.contradiction.last()),
        };
        if let Some(found) = culprit.and_then(|step| self.term_without_campaign(step.event)) {
            return found;
        }
        if matches!(violation.rule, Some(Rule::LogUpToDate | Rule::CompareTermFirst))
            && let Some(found) = culprit.and_then(|vote| self.overstated_snapshot(vote))
        {
            return found;
        }
        if violation.rule == Some(Rule::BoundCommitByMatch)
            && self.run.is_tinykv
            && let Some(found) = culprit.and_then(|commit| self.misled_by_match(commit))
        {
            return found;
        }
        let found = Explanation {
            places: culprit.map(|step| self.step(step)).unwrap_or_default(),
            ..Explanation::default()
        };
        match (violation.rule, causes) {
            (Some(Rule::BoundCommitByMatch), [cause]) if self.run.is_tinykv => {
                found.with_causes(&[cause_text(cause), texts::heartbeat_commit().to_owned()], false)
            }
            _ => found,
        }
    }

    fn step(self, step: &Step) -> Vec<Place> {
        let (event, received) = (step.event, Place::of_received(self.history, step.event));
        let is_election = self.has(event, |it| *it == Change::Role(Role::Leader));
        match step.fact {
            Fact::Voted { .. } => vec![lost_state::vote_place(self.history, step), received],
            Fact::Counted { .. } if !is_election => vec![self.change(event, Field::Commit), received],
            Fact::Elected { .. } | Fact::Lacks { .. } | Fact::Counted { .. } => {
                vec![
                    self.elected(event).with_focus(Focus::Election),
                    self.last_campaign(event),
                    received,
                ]
            }
            Fact::Committed { .. } | Fact::CommitFell { .. } => vec![self.change(event, Field::Commit), received],
            Fact::TermFell { .. } => vec![self.change(event, Field::Term), received],
            Fact::Has { .. } | Fact::Removed { .. } => vec![self.log_change(event), self.last_request(event)],
            Fact::AcknowledgedWithout { .. } => vec![self.sent(event), self.last_request(event)],
            Fact::Restarted { .. } => vec![lost_state::restoring(self.run, step.server.0.into())],
        }
    }

    /// Detects a follower that committed too much because the leader's Match for it was too high.
    fn misled_by_match(self, commit: &Step) -> Option<Explanation> {
        let Fact::Committed { index, .. } = commit.fact else {
            return None;
        };
        let mut messages = self.history.messages().iter();
        let sent = messages.find(|it| it.arrived && it.ended == commit.event)?.sent?;
        let is_about_follower = |it: &&Write| self.run.journal.is_about(it, commit.server.0.into());
        let mut writes = self.run.journal.before(self.server(sent), self.at_us(sent));
        let matched = writes.find(|it| it.kind == Field::Match && is_about_follower(it));
        let matched = matched.filter(|it| u64::try_from(it.new).is_ok_and(|new| new >= index))?;
        let found = Explanation {
            places: [vec![self.assignment(sent, Some(matched))], self.step(commit)].concat(),
            ..Explanation::default()
        };
        Some(found.with_causes(&[shown(&words::blame_match_too_high())], false))
    }

    /// Detects a candidate that became the leader and moved to a new term in the same step.
    fn term_without_campaign(self, event: u32) -> Option<Explanation> {
        let is_elected = self.has(event, |it| *it == Change::Role(Role::Leader));
        let has_new_term = self.has(event, |it| matches!(it, Change::Term(_)));
        let was_candidate = self.history.state(event as usize).server(self.id(event)).role == Role::Candidate;
        let found = Explanation {
            places: vec![self.change(event, Field::Term), self.last_campaign(event)],
            ..Explanation::default()
        };
        (is_elected && has_new_term && was_candidate).then(|| found.with_causes(&[texts::wins_another_term()], true))
    }

    /// Detects a vote that was right for its request, because the candidate overstated the term of its snapshot.
    fn overstated_snapshot(self, vote: &Step) -> Option<Explanation> {
        let (history, Fact::Voted { term, candidate }) = (self.history, vote.fact) else {
            return None;
        };
        let request = history.messages().iter().find(|Flight { message, .. }| {
            (message.kind, message.from, message.term) == (MessageKind::RequestVote, Some(candidate), Some(term))
        })?;
        let (sent, index, claimed) = (request.sent?, request.message.index?, request.message.index_term?);
        let (asking, voting) = (history.state(sent as usize), history.state(vote.event as usize));
        let (theirs, own) = (&asking.server(candidate).log, &voting.server(vote.server).log);
        let own_term = history.entry(own.get(own.last_index())?).term?;
        let ends_with_snapshot = index > 0 && [theirs.base(), theirs.last_index()] == [index; 2];
        if !ends_with_snapshot || (claimed, index) < (own_term, own.last_index()) {
            return None;
        }
        // The candidate may have restarted since it stored the snapshot.
        let (server, at_us, who) = (self.server(sent), self.at_us(sent), self.name(sent));
        let is_trim = |it: &&Write| it.server == server && it.us <= at_us && it.kind == Field::Log && !it.at.is_empty();
        let stored = self.run.journal.all().iter().rfind(is_trim);
        let found = Explanation {
            evidence: timed(&[(at_us, texts::overstates_snapshot(&who, index, claimed))]),
            places: vec![
                Place::of_write(texts::stored_snapshot(&who), stored),
                Place::of_message(history, request),
            ],
            ..Explanation::default()
        };
        let misreported = shown(&words::blame_wrong_last_term());
        Some(found.with_causes(&[texts::wrong_snapshot_term(), &misreported], false))
    }

    /// Detects a request that changed the violation's entries although its sender never led the request's term.
    fn request_of_non_leader(self, violation: &Violation, until: u32) -> Option<Explanation> {
        let (history, indexes) = (self.history, indexes(violation)?);
        let steps = violation.steps();
        let is_culprit = |flight: &&Flight| {
            let removes = |change: &Change| match *change {
                Change::Log(slot) => history
                    .log_change(slot)
                    .0
                    .removes_from
                    .is_some_and(|it| it <= *indexes.end()),
                _ => false,
            };
            let (message, is_early) = (&flight.message, flight.arrived && flight.ended <= until);
            is_early
                && message.kind == MessageKind::AppendEntries
                && (self.has(flight.ended, removes) || steps.iter().any(|step| step.event == flight.ended))
                && message
                    .from
                    .zip(message.term)
                    .is_some_and(|(from, term)| !has_led(history, from, term))
        };
        let flight = history.messages().iter().find(is_culprit)?;
        let (sender, term) = (history.name(flight.message.from?), flight.message.term?);
        let what = texts::sent_without_winning(sender, term);
        let found = Explanation {
            evidence: timed(&[(self.at_us(flight.sent?), what)]),
            places: vec![Place::of_message(history, flight)],
            ..Explanation::default()
        };
        Some(found.with_causes(&[texts::not_the_leader()], true))
    }

    /// The last change to a field on the event's server, up to that event.
    fn change(self, event: u32, kind: Field) -> Place {
        self.assignment(
            event,
            self.run.journal.last(self.server(event), self.at_us(event), kind),
        )
    }

    fn elected(self, event: u32) -> Place {
        let write = self
            .run
            .journal
            .last(self.server(event), self.at_us(event), Field::Role);
        Place::of_write(texts::became_leader(self.name(event)), write)
    }

    fn assignment(self, event: u32, write: Option<&Write>) -> Place {
        let place = |it: &Write| {
            let what = texts::set(self.name(event), &it.field, it.new);
            Place::new(what, &it.at)
        };
        write.map(place).unwrap_or_default()
    }

    /// If a follower truncates its log and appends to it in one step, this points to the truncation.
    fn log_change(self, event: u32) -> Place {
        let mut writes = self
            .run
            .journal
            .before(self.server(event), self.at_us(event))
            .filter(|it| it.kind == Field::Log);
        let (last, server) = (writes.clone().next(), self.name(event));
        match writes.find(|it| it.removes_entries() && Some(it.us) == last.map(|last| last.us)) {
            cut @ Some(_) => Place::of_write(texts::removed_entries(&server), cut),
            None => Place::of_write(texts::appended_entries(&server), last),
        }
    }

    /// The write that makes a leader believe that a follower has an entry which it lacks.
    fn false_match(self, event: u32, index: u64) -> Option<&'a Write> {
        let (state, journal) = (self.history.state(event as usize + 1), &self.run.journal);
        let entry = state.server(self.id(event)).log.get(index)?;
        let lacks = |log: &Log| index > log.base() && log.get(index).is_none_or(|it| !self.history.are_same(it, entry));
        let mut followers = (0..state.servers().len()).filter(|&server| lacks(&state.servers()[server].log));
        followers.find_map(|follower| {
            let mut writes = journal.before(self.server(event), self.at_us(event));
            let current = writes.find(|it| it.kind == Field::Match && journal.is_about(it, follower));
            current.filter(|it| u64::try_from(it.new).is_ok_and(|new| new >= index))
        })
    }

    fn sent(self, event: u32) -> Place {
        self.message(|it| it.sent == Some(event))
    }

    /// The last request that the server received. A delayed handler can act several events after its request arrived.
    fn last_request(self, event: u32) -> Place {
        let is_request = |it: &&Flight| {
            let replicates = matches!(
                it.message.kind,
                MessageKind::AppendEntries | MessageKind::InstallSnapshot
            );
            replicates && it.arrived && it.ended <= event && it.message.to == Some(self.id(event))
        };
        let request = self
            .history
            .messages()
            .iter()
            .filter(is_request)
            .max_by_key(|it| it.ended);
        request
            .map(|it| Place::of_message(self.history, it))
            .unwrap_or_default()
    }

    fn last_campaign(self, event: u32) -> Place {
        let id = Some(self.id(event));
        self.message(|it| {
            it.sent <= Some(event) && (it.message.kind, it.message.from) == (MessageKind::RequestVote, id)
        })
    }

    fn message(self, fits: impl Fn(&Flight) -> bool) -> Place {
        let flight = self.history.messages().iter().rfind(|it| fits(it));
        flight.map(|it| Place::of_message(self.history, it)).unwrap_or_default()
    }

    fn has(self, event: u32, is_wanted: impl Fn(&Change) -> bool) -> bool {
        self.history.changes(event as usize).iter().any(is_wanted)
    }

    fn leads(self, event: u32) -> bool {
        self.history.state(event as usize + 1).server(self.id(event)).role == Role::Leader
    }

    fn at_us(self, event: u32) -> u64 {
        self.history.events()[event as usize].at_us
    }

    fn id(self, event: u32) -> ServerId {
        self.history.events()[event as usize].server
    }

    fn server(self, event: u32) -> usize {
        self.id(event).0.into()
    }

    fn name(self, event: u32) -> String {
        self.history.name(self.id(event)).to_owned()
    }
}
