//! Holds the marks that judge against the oracle: the red corner of an entry that is in the wrong, the red of deleted
//! entries, and the green of a victory, a commit and a write.

use std::rc::Rc;

use playground_session::model::{AnswerView, Effect, EffectKind, Flaw, Scene};
use playground_session::session::{Action, Session};
use raft_core::{Index, NodeId, Position, Reason, Rule};
use raft_scenario::included;
use raft_sim::EventKind;

use super::oracle::Oracle;
use super::{lines, seeds};
use crate::authoring::played;

/// The scene must show the oracle's last step.
pub(super) fn check(scene: &Scene, oracle: &Oracle) -> Result<(), String> {
    check_corners(scene, oracle)?;
    check_deletions(scene, oracle)?;
    check_successes(scene, oracle)?;
    check_answers(scene, oracle)
}

/// An entry has a corner if the newest leader has another one there. No committed entry has one in a sound cluster.
fn check_corners(scene: &Scene, oracle: &Oracle) -> Result<(), String> {
    let cluster = &oracle.now;
    let leader = cluster.leader();
    let is_newest = !cluster.any(|id| cluster.last_position(id).term > cluster.term(leader));
    for (row, tail) in scene.logs.iter().zip(&scene.activity.tails) {
        let log = cluster.log(NodeId(row.server)).expect("a row has a server");
        for (index, entry) in log.iter_from(log.first_index()) {
            let leaders_entry = cluster.log(leader).and_then(|log| log.get(index));
            let is_wrong = is_newest && leaders_entry.is_some_and(|other| other != entry);
            let mut corners = tail
                .get(index.0)
                .map(|shown| shown.differs)
                .into_iter()
                .chain([row.differs(index.0)]);
            let position = Position {
                index,
                term: entry.term,
            };
            let accuses_committed = is_wrong && cluster.world.is_sound() && cluster.is_entry_committed(position);
            if accuses_committed || corners.any(|has_corner| has_corner != is_wrong) {
                return Err(format!("the corner of S{}’s entry {index} is false", row.server));
            }
        }
    }
    Ok(())
}

/// The effects that the last step has begun on a server.
fn new_effects<'a>(scene: &'a Scene, oracle: &Oracle, server: NodeId) -> impl Iterator<Item = &'a Effect> + use<'a> {
    let now_us = oracle.step.first().map(|event| event.at.0);
    let effects = scene.activity.effects.iter();
    effects.filter(move |effect| effect.server == server.0 && Some(effect.at_us) == now_us)
}

/// A server shows as deleted exactly the entries that it has lost to a message.
fn check_deletions(scene: &Scene, oracle: &Oracle) -> Result<(), String> {
    let Some(message) = oracle.received().filter(|_| oracle.now.world.is_sound()) else {
        return Ok(());
    };
    let lost = oracle.discarded_entries(message.to);
    let shown = new_effects(scene, oracle, message.to).filter_map(|effect| match effect.kind {
        EffectKind::Overwritten { first, count, .. } => Some((Index(first), count as usize)),
        _ => None,
    });
    let shown = shown.last();
    // Another message can have arrived at the same instant, so an effect that is no news in this step is not judged.
    let is_news = oracle.before.log(message.to) != oracle.now.log(message.to);
    if is_news && shown != lost.first().map(|first| (first.index, lost.len())) {
        return Err(format!("{} has lost {lost:?}, but shows {shown:?}", message.to));
    }
    Ok(())
}

/// A victory or a commit is green only if Raft with all its rules would allow it.
fn check_successes(scene: &Scene, oracle: &Oracle) -> Result<(), String> {
    for event in &oracle.step {
        let (Some(server), EventKind::Because(reason)) = (event.server, &event.kind) else {
            continue;
        };
        let (kind, is_allowed) = match *reason {
            Reason::Elected { term, .. } => {
                let has_voted = |voter| oracle.has_voted(voter, server, term);
                (EffectKind::Elected, oracle.before.is_majority(server, has_voted))
            }
            Reason::MajorityMatched { index, .. } if oracle.now.leads(server) => {
                let term = oracle.now.term(server);
                let has_copy =
                    |id| oracle.now.has_entry(id, Position { index, term }) || oracle.now.has_compacted(id, index);
                let has_majority =
                    oracle.now.is_majority(server, has_copy) || oracle.before.is_majority(server, has_copy);
                (EffectKind::Committed { index: index.0 }, has_majority)
            }
            _ => continue,
        };
        let is_green = new_effects(scene, oracle, server).any(|effect| effect.kind == kind && !effect.breaks_rule);
        if is_green && !is_allowed {
            return Err(format!("{kind:?} on {server} is green"));
        }
    }
    Ok(())
}

/// An answer is red only if it is stale or violates a guarantee, and a write is green only if it is committed.
fn check_answers(scene: &Scene, oracle: &Oracle) -> Result<(), String> {
    for event in &oracle.step {
        let EventKind::Returned { client, stale, .. } = event.kind else {
            continue;
        };
        let Some(shown) = scene.activity.clients.iter().find(|shown| shown.id == client.0) else {
            continue;
        };
        let is_true = match (shown.flaw, &shown.answer) {
            (Some(Flaw::Stale), _) => stale,
            (Some(_), _) => !oracle.now.world.is_sound(),
            (None, Some(AnswerView::Written(_))) => {
                oracle.has_committed_write_of(client) || !oracle.now.world.is_sound()
            }
            (None, _) => !stale,
        };
        if !is_true {
            return Err(format!("the color of C{}’s answer is false", client.0));
        }
    }
    Ok(())
}

/// Checks every step of a script.
fn check_script(script: &str) -> Result<(), String> {
    let example = Rc::new(played(script).example);
    let stop = example.stops.len() - 1;
    let mut session = Session::new(1);
    session.update(Action::OpenExample { example, stop });
    session.update(Action::GoToStop(stop));
    let recording = session.timeline().recording().clone();
    let steps = session.world().steps();
    let mut oracle = Oracle::new(&recording);
    session.update(Action::SeekTo { us: 0 });
    while session.world().steps() < steps {
        session.update(Action::StepForward);
        while oracle.now.world.steps() < session.world().steps() {
            oracle.advance(&recording);
        }
        check(&session.scene(), &oracle).map_err(|fault| format!("{fault} at step {}", session.world().steps()))?;
    }
    Ok(())
}

#[test]
fn an_outdated_leader_accuses_nobody() {
    let script = "version: 2\ntitle: t\nleader: S1\ntimeouts: manual\n\
        at 0 ms: isolate S1; write x=1 to S1; time out S2\nwhen S2 has committed 2: crash S2\n+20 ms: say: Done.";
    assert_eq!(check_script(script), Ok(()));
}

#[test]
fn a_victory_is_not_green_if_an_earlier_vote_was_from_another_term() {
    let script = "version: 2\ntitle: t\ntimeouts: manual\nlatency: 10 ms\nwithout: match-vote-term\n\
        at 0 ms: partition S1, S3 | S2 | S4, S5; delay the next vote from S3 by 40 ms; time out S1\n\
        +30 ms: drop every RequestVote from S1 to S3; heal S1 <-> S2; latency S1 <-> S2 30 ms; time out S1\n\
        when S1 leads: say: Done.";
    assert_eq!(check_script(script), Ok(()));
}

#[test]
#[ignore = "slow"]
fn every_mark_is_true_at_every_step() {
    let rules = included::all().filter(|example| Rule::from_id(example.name).is_some());
    let examples = rules.map(|example| (example.name.to_owned(), example.source.to_owned()));
    let random = seeds().map(|seed| (format!("script {seed}"), lines::scripts::random(seed)));
    let fault = |(title, script): (String, String)| Some(format!("{title}: {}", check_script(&script).err()?));
    let faults: Vec<String> = examples.chain(random).filter_map(fault).collect();
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
