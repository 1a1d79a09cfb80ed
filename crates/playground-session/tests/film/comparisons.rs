//! A film shows what a server compares, with the numbers of the run.

use std::rc::Rc;

use playground_session::model::{
    Check, Comparison, Layer, Layers, MessageKind, MessageView, Phase, Scene, Selection, Share, Target, Verdict,
};
use playground_session::picture::{Clock, CloseUp, Picture};
use playground_session::session::{Action, Player, Session};
use playground_text::Lang;
use raft_core::{Body, NodeId, Term};
use raft_sim::{Packet, World};

use super::passages::watch_script;
use super::viewer::{Viewing, watch};
use super::{at_stop, examples, library, unnarrated, unnarrated_at_stop, watch_after};
use crate::authoring::played;
use crate::controls::Controls;
use crate::picture::layout::texts;

/// S3 misses x=1, and then asks S2 for its vote.
const LAGGING_CANDIDATE: &str = "at 0 ms: isolate S3\n  write x=1 by c1 to S1\n\
    when c1 was told x=1: crash S1\n  rejoin S3\n  time out S3\nwhen S2 denied S3\n";

/// Each comparison in words, with the line under which it is made.
fn comparisons(viewing: &Viewing) -> Vec<(String, String)> {
    let mut found = Vec::new();
    for line in &viewing.lines {
        let shown = line.scenes.iter().filter_map(|scene| scene.staging.comparison);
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
    let [theirs, mine] = comparison.sides().map(|side| side.value[0].text(Lang::En));
    let result = comparison.result().text(Lang::En);
    format!(
        "S{}: {theirs} {} {mine}, {result}",
        comparison.receiver,
        comparison.sign()
    )
}

#[test]
fn a_close_up_ends_before_its_reply_leaves() {
    let viewing = watch_script(&format!(
        "{LAGGING_CANDIDATE}  narrate: S2 refuses.\n+20 ms: say: Done."
    ));
    assert_eq!(results(&viewing), ["S2: 1 entry < 2 entries, shorter: no vote"]);

    let mut stages = Vec::new();
    for scene in viewing.lines.iter().flat_map(|line| &line.scenes) {
        let has_reply = scene
            .messages
            .iter()
            .any(|message| message.kind == MessageKind::VoteDenied);
        stages.push((scene.staging.close_up().is_some(), has_reply));
    }
    stages.dedup();
    assert_eq!(stages[..3], [(false, false), (true, false), (false, true)]);
}

#[test]
fn written_and_generated_lines_show_the_same_check() {
    for mut session in [at_stop("log-up-to-date", 0), unnarrated_at_stop("log-up-to-date", 0)] {
        assert_eq!(
            results(&watch_after(&mut session, Action::NextStop)),
            ["S2: 1 entry < 2 entries, shorter: votes anyway"]
        );
    }
}

#[test]
fn a_repair_and_a_missing_rule_are_seen() {
    let repair = results(&watch_after(&mut at_stop("commit-own-term-only", 2), Action::NextStop));
    for expected in [
        "S3: term 2 > term 1, newer: will vote",
        "S4: S5 ≠ S1, already voted: rejected",
        "S2: term 2 ≠ term 1, conflict: replaced",
    ] {
        assert!(repair.iter().any(|result| result == expected), "{repair:?}");
    }
    let unchecked = results(&watch_after(&mut at_stop("check-previous-entry", 0), Action::NextStop));
    assert_eq!(
        unchecked.last().unwrap(),
        "S1: term 2 ≠ term 1, no match: accepted anyway"
    );
    let stop = library(Lang::En).find("bound-commit-by-match").unwrap().stops.len() - 2;
    let too_far = results(&watch_after(
        &mut at_stop("bound-commit-by-match", stop),
        Action::NextStop,
    ));
    assert_eq!(
        too_far.last().unwrap(),
        "S3: up to 3 > up to 2, unchecked: commits anyway"
    );
}

#[test]
fn a_late_request_is_not_shown_as_its_senders_present_state() {
    let viewing = watch_script(
        "at 0 ms: delay the next entries from S1 to S2 by 200 ms\n  write x=1 by c1 to S1\n  time out S3\n\
         when S2 rejected the term of S1\n  narrate: S2 rejects the old request.\n+1 ms: say: Done.",
    );
    let mut scenes = viewing.lines.iter().flat_map(|line| &line.scenes);
    let (comparison, _) = scenes
        .rfind(|scene| scene.staging.close_up().is_some())
        .unwrap()
        .staging
        .close_up()
        .unwrap();
    let headings = comparison.sides().map(|side| side.heading[0].text(Lang::En));
    assert_eq!(headings, ["S1’s request", "S2’s term"]);
}

#[test]
fn a_deletion_is_preceded_by_its_conflict() {
    let repair = results(&watch_after(&mut at_stop("divergence-and-repair", 0), Action::NextStop));
    assert_eq!(repair, ["S1: term 2 ≠ term 1, conflict: replaced"]);
}

#[test]
fn of_several_rejections_a_line_shows_the_one_on_the_entry_that_it_names() {
    let open = Action::OpenExample {
        example: library(Lang::En).find("hint-is-not-match").unwrap(),
        stop: 0,
    };
    let (line, result) = comparisons(&watch_after(&mut Session::new(1), open)).pop().unwrap();
    assert!(line.contains("entry 3"), "{line}");
    assert_eq!(result, "S1: term 3 ≠ term 1, no match: rejected");
}

#[test]
fn a_rejection_is_shown_under_its_own_line_but_not_under_the_copy_that_follows() {
    let gap = "at 0 ms: crash S3; write x=1 by c1 to S1\n+50 ms: restart S3\n  narrate: S3 restarts.\n";
    let shown = |ending: &str| results(&watch_script(&format!("{gap}{ending}\n+1 ms: say: Done.")));
    assert_eq!(
        shown("when S3 rejected the entries of S1\n  narrate: S3 rejects S1."),
        ["S3: term 1 ≠ none, missing: rejected"]
    );
    assert_eq!(
        shown("when S3 logged x=1\n  narrate: S3 gets x=1 from S1."),
        ["S3: term 1 = term 1, match: accepted"]
    );
    assert_eq!(shown("+200 ms:\n  narrate: S3 gets x=1 from S1."), [""; 0]);
}

#[test]
fn the_lines_that_are_timed_to_a_decision_show_it() {
    for (id, stop, expected) in [
        ("figure-7", 0, "older: no vote"),
        ("pre-vote-off", 0, "already voted"),
        ("preferred-leader", 1, "already voted"),
        ("after-quorum-loss", 1, "shorter: no vote"),
        ("after-quorum-loss", 1, "longer: will vote"),
        ("partition", 1, "outdated: rejected"),
    ] {
        let shown = results(&watch_after(&mut at_stop(id, stop), Action::NextStop));
        assert!(shown.iter().any(|result| result.contains(expected)), "{id}: {shown:?}");
    }
}

#[test]
fn routine_traffic_is_not_compared() {
    let viewing = watch_script(
        "at 0 ms: write x=1 by c1 to S1\nwhen everybody has x=1\n\
         narrate: S1, S2 and S3 store it.\n  crash S1\n  time out S2\n\
         when S2 leads\n  narrate: S3 votes for S2.\n+50 ms: say: Done.",
    );
    let mut scenes = viewing.lines.iter().flat_map(|line| &line.scenes);
    assert!(scenes.all(|scene| scene.staging.comparison.is_none()));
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
    assert_eq!(session.scene().staging.comparison, None);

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
    let (comparison, phase) = session.scene().staging.comparison.unwrap();
    assert_eq!((comparison.message, phase), (request.id, Phase::Previewed));
    let scene = session.scene();
    assert_eq!(
        faults_of_close_up(&scene, Layers::DEFAULT, Lang::En, session.now_us()),
        [""; 0]
    );
    let highlights_voter = |layers| {
        let picture = Picture::new(&scene, (838.0, 453.0), layers, Lang::En);
        picture.pointed_at(&scene).has(Target::Server(2))
    };
    let without = Layers::DEFAULT.with(Layer::NoComparisons);
    assert_eq!([Layers::DEFAULT, without].map(highlights_voter), [true, false]);

    session.seek_to_us(request.arrives_us + 1_000);
    assert_eq!(session.scene().staging.comparison, Some((comparison, Phase::Decided)));
    session.update(Action::Select(Selection::Nothing));
    assert_eq!(session.scene().staging.comparison, None);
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
            for _ in &example.stops {
                while session.is_playing() {
                    watch(&mut session, |scene, _| is_whole(scene));
                    let scene = session.scene();
                    let Some((comparison, _)) = scene.staging.close_up() else {
                        continue;
                    };
                    assert!(is_true(&comparison, session.world()), "{}: {comparison:?}", example.id);
                    count += 1;
                    let found = faults_of_close_up(&layers.ring_of(&scene), layers, lang, session.now_us());
                    problems.extend(found.iter().map(|what| format!("{} {lang:?}: {what}", example.id)));

                    let seconds = watch(&mut session, |scene, _| !is_whole(scene)).seconds;
                    assert!(seconds >= 1.5, "{}: {comparison:?} stays {seconds} s", example.id);
                }
                session.update(Action::NextStop);
            }
        }
    }
    assert!(count > 100, "{count}");
    assert!(problems.is_empty(), "{problems:#?}");
}

fn is_whole(scene: &Scene) -> bool {
    matches!(scene.staging.comparison, Some((_, Phase::Held(Share::WHOLE))))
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
        (Check::Conflict { theirs, mine }, body) => {
            let is_sent = match body {
                Body::AppendEntries(request) => {
                    let nth = (theirs.index.0 - request.previous.index.0 - 1) as usize;
                    request.entries[nth].term == theirs.term
                }
                Body::InstallSnapshot(chunk) => chunk.last == theirs,
                _ => false,
            };
            let conflicts = comparison.verdict == Verdict::Fails;
            is_sent && node.log().term_at(theirs.index) == Some(Term(mine)) && conflicts == (theirs.term.0 != mine)
        }
        (Check::Commit { theirs, checked }, Body::AppendEntries(request)) => {
            let last = request.previous.index.0 + request.entries.len() as u64;
            (theirs, checked) == (request.commit.0, last) && theirs > checked && !passes
        }
        (Check::Vote { given_to }, Body::RequestVote { .. }) => {
            node.voted_for() == Some(NodeId(given_to)) && node.current_term() == message.term && !passes
        }
        (Check::Terms { theirs, mine }, _) => {
            (theirs, mine) == (message.term.0, node.current_term().0) && theirs < mine
        }
        _ => false,
    }
}

/// What is wrong with the close-up on a laptop, in an article and on a phone.
fn faults_of_close_up(scene: &Scene, layers: Layers, lang: Lang, now_us: u64) -> Vec<String> {
    let mut faults = Vec::new();
    for size in [(838.0, 453.0), (670.0, 344.0), (382.0, 316.0)] {
        let picture = Picture::new(scene, size, layers, lang);
        let ring = &picture.ring;
        let Some(CloseUp { area, .. }) = picture.close_up(scene, Clock::at(now_us)) else {
            faults.push(format!("no room at a width of {}", size.0));
            continue;
        };
        if ring.frame.overhang(area) > 0.0 || ring.seats.iter().any(|seat| area.distance(seat.center) < ring.reach) {
            faults.push(format!("it covers a server or the edge at a width of {}", size.0));
        }
        let words = texts(&picture, scene, &picture.marks(scene, Clock::at(now_us)));
        let outcome = scene.staging.comparison.unwrap().0.outcome().text(lang);
        let result = words
            .iter()
            .rfind(|word| word.text.ends_with(&outcome) && area.overhang(word.bounds) == 0.0);
        if result.is_none_or(|result| result.bounds.height + 1.0 < ring.metrics().name.size()) {
            faults.push(format!("the result is missing or small at a width of {}", size.0));
        }
        for (nth, word) in words.iter().enumerate().filter(|(_, word)| word.bounds.overlaps(area)) {
            let is_cut = area.overhang(word.bounds) > 0.0 || word.message.is_some();
            if is_cut || words[..nth].iter().any(|other| other.bounds.overlaps(word.bounds)) {
                faults.push(format!("“{}” is covered at a width of {}", word.text, size.0));
            }
        }
    }
    faults
}
