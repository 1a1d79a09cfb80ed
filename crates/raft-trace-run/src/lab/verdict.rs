//! Decides whether a run of a solution fails. A broken rule that does no harm is only a warning.

use command_text::lab_verdict as texts;
use raft_trace_check::describe::plain;
use raft_trace_check::internal::{self, Reach, Scope, indexes};
use raft_trace_check::{
    Change, Fact, Flight, Guarantee, History, MessageKind, Mistake, Role, ServerId, Violation, check,
};
use raft_trace_report::{cause_text, names};

use super::explanation::{Explanation, Place};
use super::harm::{self, Harm};
use super::protocol::{LabRun, Note};
use super::rules::Inquiry;
use super::{conventions, deadlock, deliveries, stalls};
use crate::blame::Stall;
use crate::judge::{Finding, Judged, Judgement, Warning, read, stuck_headline};
use crate::server::Error;
use crate::world::{Halt, PlayedRun};

pub(crate) fn judge(played: &PlayedRun, run: &LabRun) -> Result<Judged, Error> {
    let trace = read(&played.trace);
    let empty = History::default();
    let history = trace.runs.first().map_or(&empty, |run| &run.history);
    let (inquiry, violations) = (Inquiry { run, history }, check(history));
    let judgement = |finding, kind: &str, noted_at, found: Explanation| Judgement {
        finding,
        kind: kind.to_owned(),
        at_us: played.end_us,
        text: found.text(run),
        asides: asides(inquiry, &found),
        noted_at,
    };
    let failure = match (
        violations.iter().find(|it| is_harmful(it, history)),
        &played.halt,
        &run.harm,
    ) {
        (_, Some(Halt::Unusable(error)), _) => return Err(error.clone()),
        (_, _, Some(harm)) if harm.is_ours() => return Err(harm.as_error()),
        (Some(violation), _, _) => Some(Judgement {
            at_us: history.events()[violation.event as usize].at_us,
            ..judgement(
                Finding::Broken(violation.guarantee),
                "",
                Some(history.events()[violation.event as usize].server.0.into()),
                inquiry.violation(violation, &violations),
            )
        }),
        (_, _, Some(harm)) => {
            let found = explain_harm(inquiry, harm, &violations, played.end_us);
            Some(judgement(Finding::Stopped, &harm.kind, Some(harm.server), found))
        }
        (_, Some(Halt::Stopped(server, text)), _) => Some(judgement(
            Finding::Stopped,
            "",
            Some(*server),
            beneath(text, Explanation::default()),
        )),
        // Calls fail sooner here than in the course, which can multiply the retries of a solution that passes there.
        (_, Some(Halt::Flood(..)), _) if played.end_us <= played.healed_us => None,
        (_, Some(Halt::Flood(server, text, cause)), _) => {
            let stall = Stall::of_flood(played, history);
            let found = match (cause, &stall.exchange) {
                (None, Some(_)) => stalls::explain(inquiry, &stall, None),
                _ => stalls::flood(history, *server, *cause),
            };
            Some(judgement(Finding::Flood, "", Some(*server), beneath(text, found)))
        }
        (_, Some(Halt::Stuck(stuck)), _) => Some(match deadlock::explain(&run.summary.waits, &run.sources) {
            Some((server, found)) => judgement(Finding::NoProgress, "deadlock", Some(server), found),
            None => {
                let stall = Stall::of(played, history, stuck);
                let found = stalls::after_lost_commit(inquiry, &stall, &violations)
                    .unwrap_or_else(|| stalls::explain(inquiry, &stall, Some(stuck)));
                judgement(stuck.finding(), "", Some(0), beneath(&stuck_headline(stuck), found))
            }
        }),
        (_, Some(Halt::Harm) | None, _) => None,
    };
    Ok(Judged {
        failure,
        warnings: warnings(inquiry, played, &violations),
    })
}

/// Explains a harm, using only the mistakes that affect the entries involved.
fn explain_harm(inquiry: Inquiry<'_>, harm: &Harm, violations: &[Violation], at_us: u64) -> Explanation {
    let Inquiry { run, history } = inquiry;
    let arrival_us = |flight: &Flight| history.events()[flight.ended as usize].at_us;
    let is_snapshot = |flight: &Flight| flight.message.kind == MessageKind::InstallSnapshot;
    // Adds the sender of the last such message that the server has received.
    let with_message = |mut found: Explanation, is_involved: &dyn Fn(&Flight) -> bool| {
        let to = Some(ServerId(harm.server as u16));
        let received = history
            .messages()
            .iter()
            .filter(|it| it.arrived && it.message.to == to && is_involved(it));
        found.places.extend(
            received
                .max_by_key(|it| it.ended)
                .map(|it| Place::of_message(history, it)),
        );
        found
    };
    match harm.kind.as_str() {
        "gap" | "repeat" if harm.involves_snapshot() => with_message(deliveries::disorder(harm, run), &is_snapshot),
        "gap" | "repeat" => deliveries::disorder(harm, run),
        "snapshot" => with_message(deliveries::damaged_snapshot(harm, run), &is_snapshot),
        "disagreement" => {
            let (found, index) = (
                deliveries::disagreement(harm, run),
                u64::try_from(harm.this.index).unwrap_or(0),
            );
            let is_cause =
                |it: &&Violation| it.guarantee.is_about_logs() && indexes(it).is_some_and(|it| *it.start() <= index);
            let reaches = |it: &Mistake| matches!(&it.reach, Reach::Entries(reached) if reached.contains(&index));
            let earlier = violations
                .iter()
                .find(is_cause)
                .map(|it| inquiry.cause(it, violations, &[]));
            let earlier = earlier.or_else(|| Some(inquiry.mistake(&find_mistake(history, &reaches)?)));
            match earlier {
                Some(earlier) => Explanation {
                    places: Vec::new(),
                    ..found
                }
                .because_of(earlier),
                None => found,
            }
        }
        _ => {
            let found = with_message(harm::stop(harm, run, at_us), &|it| arrival_us(it) == at_us);
            match cut_below_commit(inquiry, harm, at_us) {
                Some(mistake) => found.because_of(inquiry.mistake(&mistake)),
                None => found,
            }
        }
    }
}

/// Finds the mistake by which a server removed a committed entry that it then fails to read.
fn cut_below_commit(inquiry: Inquiry<'_>, harm: &Harm, at_us: u64) -> Option<Mistake> {
    let Inquiry { run, history } = inquiry;
    let (end, id) = (history.state(history.events().len()), ServerId(harm.server as u16));
    let server = end.servers().get(harm.server)?;
    let missing = server.log.last_index() + 1;
    if server.commit? < missing || !harm.fails_to_read_committed(run, at_us) {
        return None;
    }
    find_mistake(history, &|it| {
        history.events()[it.event as usize].server == id
            && matches!(&it.reach, Reach::Entries(reached) if reached.contains(&missing))
    })
}

/// Lists the other mistakes in a failing run, as newline-terminated lines.
fn asides(inquiry: Inquiry<'_>, found: &Explanation) -> String {
    let Inquiry { run, history } = inquiry;
    if run.withholds_hints {
        return String::new();
    }
    let is_another = |it: &Mistake| it.causes.iter().all(|cause| !found.causes.contains(&cause_text(cause)));
    let mistake = find_mistake(history, &is_another).map(|it| {
        let found = inquiry.mistake(&it);
        match &found.causes[..] {
            [cause] => Explanation {
                headline: cause.clone(),
                ..found
            },
            _ => found,
        }
    });
    let others = mistake
        .into_iter()
        .chain(run.summary.warnings.iter().map(|note| explain_note(note, run)));
    let line = |it: Explanation| texts::also_found(it.summary(run));
    let remark = if run.summary.is_guess_wrong {
        texts::guess_was_wrong()
    } else {
        ""
    };
    others.map(line).collect::<String>() + remark
}

fn find_mistake(history: &History, is_wanted: &dyn Fn(&Mistake) -> bool) -> Option<Mistake> {
    internal::find_mistake(history, &names(history), u32::MAX, Scope::Everything, is_wanted)
}

fn warnings(inquiry: Inquiry<'_>, played: &PlayedRun, violations: &[Violation]) -> Vec<Warning> {
    let Inquiry { run, history } = inquiry;
    let warning = |kind: &str, found: Explanation| Warning {
        kind: kind.to_owned(),
        summary: found.summary(run),
        text: found.text(run),
    };
    // applyCh has shown that the state machines agree, whatever the guessed logs suggest.
    let is_shown = |it: &&Violation| it.follows_from.is_none() && it.guarantee != Guarantee::StateMachineSafety;
    let broken = violations.iter().filter(is_shown).map(|it| {
        let found = inquiry.violation(it, violations);
        let headline = match it.guarantee {
            Guarantee::OneVotePerTerm | Guarantee::TermsNeverFall => withdrawn_vote(history, it),
            _ if run.is_tinykv => None,
            _ => Some(texts::if_guessed_right(&found.headline)),
        };
        let headline = headline.unwrap_or_else(|| found.headline.clone());
        warning(it.guarantee.id(), Explanation { headline, ..found })
    });
    let noted = run
        .summary
        .warnings
        .iter()
        .map(|note| warning(&note.kind, explain_note(note, run)));
    let mut warnings: Vec<Warning> = broken.chain(noted).collect();
    if let Some(Halt::Flood(server, text, cause)) = &played.halt {
        warnings.push(warning("flood", beneath(text, stalls::flood(history, *server, *cause))));
    }
    warnings
}

/// Puts a headline and facts above an explanation.
fn beneath(text: &str, found: Explanation) -> Explanation {
    let mut lines = text.lines();
    Explanation {
        headline: lines.next().unwrap_or_default().to_owned(),
        facts: lines.flat_map(|line| [line, "\n"]).collect::<String>() + &found.facts,
        ..found
    }
}

/// Whether the violation is two leaders in a term, or two votes that can both count. Neither depends on a guessed
/// field. A second vote is harmless if the voter has only given up its own candidacy, or if it goes to a server that
/// has already won.
fn is_harmful(violation: &Violation, history: &History) -> bool {
    match (violation.guarantee, &violation.contradiction[..]) {
        (Guarantee::ElectionSafety, _) => true,
        (Guarantee::OneVotePerTerm, [first, second]) => {
            let (Fact::Voted { term, candidate: one }, Fact::Voted { candidate: other, .. }) =
                (first.fact, second.fact)
            else {
                return false;
            };
            let has_won = |id: ServerId| {
                (0..second.event as usize).any(|event| {
                    let is_elected = history.events()[event].server == id
                        && history.changes(event).contains(&Change::Role(Role::Leader));
                    is_elected && history.state(event + 1).server(id).term == Some(term)
                })
            };
            (one != first.server || has_won(one)) && other != first.server && !has_won(other)
        }
        _ => false,
    }
}

fn withdrawn_vote(history: &History, violation: &Violation) -> Option<String> {
    let [first, second] = violation.contradiction[..] else {
        return None;
    };
    let (Fact::Voted { term, candidate: own }, Fact::Voted { candidate, .. }) = (first.fact, second.fact) else {
        return None;
    };
    let (server, candidate) = (history.name(first.server), history.name(candidate));
    (own == first.server).then(|| texts::withdrawn_vote(server, term, candidate))
}

fn explain_note(note: &Note, run: &LabRun) -> Explanation {
    let text = plain(&note.text);
    if let Some((headline, position)) = conventions::warning(&note.kind, &text) {
        let stack = Vec::from_iter((!position.is_empty()).then(|| position.to_owned()));
        return Explanation {
            headline,
            places: vec![Place::new(texts::that_happened().to_owned(), &stack)],
            ..Explanation::default()
        };
    }
    match text.split_once(' ') {
        Some((promised, actual)) if note.kind == "promise" => Explanation {
            headline: texts::broken_promise(promised, actual),
            places: vec![Place::new(
                texts::start_is().to_owned(),
                &run.sources.function(&["Start"]),
            )],
            ..Explanation::default()
        },
        _ => Explanation {
            headline: texts::lowercase_field(&text),
            places: vec![Place::new(texts::declared().to_owned(), &run.sources.field(&note.text))],
            ..Explanation::default()
        },
    }
}
