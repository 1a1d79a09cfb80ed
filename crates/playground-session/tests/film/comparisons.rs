//! A film shows what a server compares, with the numbers of the run.

use std::rc::Rc;

use playground_session::layout::Rect;
use playground_session::model::{
    Check, Comparison, Layers, MessageKind, MessageView, Phase, Scene, Selection, Share, Verdict,
};
use playground_session::picture::{Clock, Glyph, Mark, Picture, Shape};
use playground_session::session::{Action, Player, Session};
use playground_text::Lang;
use raft_core::{Body, NodeId};
use raft_sim::{Packet, World};

use super::passages::watch_script;
use super::viewer::{Viewing, watch};
use super::{at_stop, examples, library, unnarrated, unnarrated_at_stop, watch_after};
use crate::authoring::played;
use crate::controls::Controls;

/// S3 misses x=1, and then asks S2 for its vote.
const LAGGING_CANDIDATE: &str = "at 0 ms: isolate S3\n  write x=1 by c1 to S1\n\
    when c1 was told x=1: crash S1\n  rejoin S3\n  time out S3\nwhen S2 denied S3\n";

/// Each comparison in words, with the line under which it is made.
fn comparisons(viewing: &Viewing) -> Vec<(String, String)> {
    let mut found = Vec::new();
    for line in &viewing.lines {
        let shown = line.scenes.iter().flat_map(|scene| scene.staging.shown_comparisons());
        for (comparison, _) in shown.filter(|(_, phase)| matches!(phase, Phase::Held(_))) {
            let told = (line.english(), in_words(&comparison));
            if !found.contains(&told) {
                found.push(told);
            }
        }
    }
    found
}

fn results(viewing: &Viewing) -> Vec<String> {
    comparisons(viewing).into_iter().map(|(_, result)| result).collect()
}

fn in_words(comparison: &Comparison) -> String {
    let [formula, _] = comparison.formula();
    let [formula, conclusion] = [formula, comparison.conclusion()].map(|text| text.text(Lang::En));
    format!("S{}: {formula}, {conclusion}", comparison.receiver)
}

#[test]
fn a_request_is_carried_then_held_and_only_then_answered() {
    let viewing = watch_script(&format!(
        "{LAGGING_CANDIDATE}  narrate: S2 refuses.\n+20 ms: say: Done."
    ));
    assert_eq!(results(&viewing), ["S2: 1 < 2 entries, shorter"]);

    let mut stages = Vec::new();
    for scene in viewing.lines.iter().flat_map(|line| &line.scenes) {
        let has = |kind| {
            scene
                .messages
                .iter()
                .any(|message| message.kind == kind && (message.from == 2 || message.to == 2))
        };
        let phase = scene
            .staging
            .comparisons
            .first()
            .map(|(_, phase)| std::mem::discriminant(phase));
        stages.extend(phase.map(|phase| (phase, has(MessageKind::VoteRequest), has(MessageKind::VoteDenied))));
    }
    stages.retain(|&(_, has_request, has_reply)| has_request || has_reply);
    stages.dedup();
    let [carried, held, decided] = [Phase::Carried, Phase::Held(Share::WHOLE), Phase::Decided(Share::WHOLE)]
        .map(|phase| std::mem::discriminant(&phase));
    assert_eq!(
        stages,
        [(carried, true, false), (held, true, false), (decided, false, true)]
    );
}

#[test]
fn written_and_generated_lines_show_the_same_check() {
    for mut session in [at_stop("log-up-to-date", 0), unnarrated_at_stop("log-up-to-date", 0)] {
        assert_eq!(
            results(&watch_after(&mut session, Action::NextStop)),
            ["S2: 1 < 2 entries, ignored"]
        );
    }
}

#[test]
fn a_repair_and_a_missing_rule_are_seen() {
    let repair = results(&watch_after(&mut at_stop("commit-own-term-only", 2), Action::NextStop));
    for expected in [
        "S3: term 2 > term 1, newer",
        "S2: term 2 ≠ term 1, no match",
        "S2: term 1 = term 1, match",
    ] {
        assert!(repair.iter().any(|result| result == expected), "{repair:?}");
    }
    let unchecked = results(&watch_after(&mut at_stop("check-previous-entry", 0), Action::NextStop));
    assert_eq!(unchecked.last().unwrap(), "S1: term 2 ≠ term 1, ignored");
}

#[test]
fn of_several_rejections_a_line_shows_the_one_on_the_entry_that_it_names() {
    let open = Action::OpenExample {
        example: library(Lang::En).find("hint-is-not-match").unwrap(),
        stop: 0,
    };
    let (line, result) = comparisons(&watch_after(&mut Session::new(1), open)).pop().unwrap();
    assert!(line.contains("entry 3"), "{line}");
    assert_eq!(result, "S1: term 3 ≠ term 1, no match");
}

#[test]
fn routine_traffic_carries_nothing() {
    let viewing = watch_script(
        "at 0 ms: write x=1 by c1 to S1\nwhen everybody has x=1\n\
         narrate: S1, S2 and S3 store it.\n  crash S1\n  time out S2\n\
         when S2 leads\n  narrate: S3 votes for S2.\n+50 ms: say: Done.",
    );
    let mut scenes = viewing.lines.iter().flat_map(|line| &line.scenes);
    assert!(scenes.all(|scene| scene.staging.comparisons.is_empty()));
}

#[test]
fn a_comparison_does_not_answer_a_question_or_outlive_its_layers() {
    let asking = watch_script(&format!("{LAGGING_CANDIDATE}  narrate: S2 refuses.\n+20 ms: ask: Why?"));
    assert_eq!(results(&asking), [""; 0]);

    let script = format!("title: Test\nversion: 2\nservers: 3\nleader: S1\n{LAGGING_CANDIDATE}+20 ms: say: Done.");
    let example = Rc::new(played(&script).example);
    for (layers, count) in [("", 1), ("-logs", 0), ("-terms", 0), ("-elections", 0)] {
        let mut session = Session::new(1);
        session.watch(Layers::parse(layers).unwrap(), Lang::En.into());
        let open = Action::OpenExample {
            example: Rc::clone(&example),
            stop: 0,
        };
        assert_eq!(results(&watch_after(&mut session, open)).len(), count, "{layers}");
    }
}

#[test]
fn free_play_compares_only_the_clicked_message() {
    let mut session = at_stop("log-up-to-date", 0);
    session.update(Action::Toggle { server: 1 });
    session.update(Action::Pause);
    assert_eq!(session.scene().staging.comparisons, []);

    let is_request = |message: &&_| {
        matches!(
            message,
            MessageView {
                to: 2,
                kind: MessageKind::VoteRequest,
                ..
            }
        )
    };
    let request = session.scene().messages.iter().rfind(is_request).unwrap().clone();
    session.update(Action::Select(Selection::Message(request.id)));
    let (comparison, phase) = session.scene().staging.comparison_at(2).unwrap();
    assert_eq!((comparison.message, phase), (request.id, Phase::Previewed));

    session.seek_to_us(request.arrives_us + 1_000);
    assert_eq!(
        session.scene().staging.comparisons,
        [(comparison, Phase::Decided(Share::WHOLE))]
    );
    session.update(Action::Select(Selection::Nothing));
    assert_eq!(session.scene().staging.comparisons, []);
}

#[test]
#[ignore = "slow"]
fn every_comparison_is_true_and_clear_of_other_text() {
    let mut count = 0;
    let mut problems = Vec::new();
    for lang in [Lang::En, Lang::Zh] {
        for example in examples(lang).flat_map(|example| [Rc::clone(&example), unnarrated(example)]) {
            let layers = example.presentation.layers.unwrap_or(Layers::DEFAULT);
            let mut session = Session::new(1);
            session.watch(layers, lang.into());
            session.update(Action::OpenExample {
                example: Rc::clone(&example),
                stop: 0,
            });
            let mut seen = Vec::new();
            for _ in &example.stops {
                let find_new = |scene: &Scene, seen: &[(u64, Phase)]| {
                    let is_settled = |phase| [Phase::Held(Share::WHOLE), Phase::Decided(Share::WHOLE)].contains(&phase);
                    let mut shown = scene.staging.shown_comparisons();
                    shown.find(|&(comparison, phase)| is_settled(phase) && !seen.contains(&(comparison.message, phase)))
                };
                while session.is_playing() {
                    watch(&mut session, |scene, _| find_new(scene, &seen).is_some());
                    let scene = session.scene();
                    let Some((comparison, phase)) = find_new(&scene, &seen) else {
                        continue;
                    };
                    seen.push((comparison.message, phase));
                    if matches!(phase, Phase::Held(_)) {
                        assert!(is_true(&comparison, session.world()), "{}: {comparison:?}", example.id);
                        count += 1;
                    }
                    let found = collisions(&layers.ring_of(&scene), layers, lang, session.now_us());
                    problems.extend(found.iter().map(|what| format!("{} {lang:?}: {what}", example.id)));
                }
                session.update(Action::NextStop);
            }
        }
    }
    assert!(count > 100, "{count}");
    assert!(problems.is_empty(), "{problems:#?}");
}

/// Holds a comparison against the world in which its message is about to arrive.
fn is_true(comparison: &Comparison, world: &World) -> bool {
    let packet = world.in_flight().find(|packet| packet.id.0 == comparison.message);
    let Some(Packet::Raft(message)) = packet.map(|packet| &packet.packet) else {
        return false;
    };
    let node = world.node_of(NodeId(comparison.receiver)).unwrap();
    let passes = comparison.verdict == Verdict::Passes;
    match (comparison.check, &message.body) {
        (
            Check::LastTerms { theirs, mine } | Check::Lengths { theirs, mine },
            Body::RequestVote { last, .. } | Body::RequestPreVote { last, .. },
        ) => (theirs, mine) == (*last, node.log().last_position()) && (!passes || theirs >= mine),
        (Check::PreviousEntry { theirs, mine }, Body::AppendEntries(request)) => {
            let own = node.log().term_at(theirs.index).map(|term| term.0);
            theirs == request.previous && mine == own && passes == (own == Some(theirs.term.0))
        }
        (Check::Vote { given_to, term }, Body::RequestVote { .. }) => {
            node.voted_for() == Some(NodeId(given_to)) && term == message.term.0 && !passes
        }
        (Check::Terms { theirs, mine }, _) => {
            (theirs, mine) == (message.term.0, node.current_term().0) && theirs < mine
        }
        _ => false,
    }
}

/// The texts outside of messages that overlap or leave the frame, on a laptop, in an article and on a phone.
fn collisions(scene: &Scene, layers: Layers, lang: Lang, now_us: u64) -> Vec<String> {
    let mut found = Vec::new();
    for size in [(838.0, 453.0), (670.0, 344.0), (382.0, 316.0)] {
        let picture = Picture::new(scene, size, layers, lang);
        let titles = scene.servers.iter().flat_map(|server| picture.title(server));
        let mut labels = Vec::new();
        for shape in titles {
            if let Shape::Label(label) = shape {
                labels.push((label.bounds(), label.text));
            }
        }
        for mark in picture.marks(scene, Clock::at(now_us)) {
            if let Mark::Stamp {
                glyph: Glyph::Text { text, font, .. },
                at,
                message: None,
                ..
            } = mark
            {
                labels.push((Rect::around(at, font.width(&text), font.size()), text));
            }
        }
        for (nth, (bounds, text)) in labels.iter().enumerate() {
            let overlaps = labels[..nth].iter().any(|(other, _)| other.overlap(*bounds) > 1.0);
            if overlaps || picture.ring.frame.overhang(*bounds) > 0.0 {
                found.push(format!("“{text}” at a width of {}", size.0));
            }
        }
    }
    found
}
