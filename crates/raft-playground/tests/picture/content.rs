//! What a still says.

use std::collections::BTreeSet;

use playground_text::Lang;
use raft_playground::layout::{Barriers, Rect};
use raft_playground::model::{EffectKind, Highlight, MessageKind};
use raft_playground::picture::svg::Colors;
use raft_playground::picture::{Arrangement, Clock, Glyph, Mark, Picture, Still};
use raft_playground::session::{Action, Session, read_options};
use raft_playground::view::{Layers, library};

use super::{draw, session_at, still, words};

/// S2 leads term 1, and x=3 is committed everywhere by 200 ms.
const START: &str = "at 0 ms: time out S2\nat 100 ms: write x=3 by c1 to S2\n";
const REPAIR: &str = "at 300 ms: partition S1, S2 | S3, S4, S5
at 310 ms: write z=9 by c1 to S2
at 330 ms: time out S4
at 500 ms: heal";

fn after_start(rest: &str, ms: u64) -> Session {
    session_at(&format!("{START}{rest}"), ms)
}

fn picture(session: &mut Session) -> Picture {
    Picture::new(&session.scene(), Still::SIZE, Layers::DEFAULT, Lang::En)
}

fn texts_with(session: &mut Session, layers: &str) -> Vec<String> {
    let layers = Layers::parse(layers).unwrap();
    let svg = draw(
        session,
        &Still {
            layers,
            ..still(Still::SIZE, Lang::En)
        },
    );
    words(&svg).into_iter().map(|word| word.text).collect()
}

fn texts(session: &mut Session) -> Vec<String> {
    texts_with(session, "")
}

#[track_caller]
fn assert_says(session: &mut Session, wanted: &[&str]) {
    let texts = texts(session);
    for text in wanted {
        assert!(texts.iter().any(|shown| shown == text), "no “{text}” in {texts:?}");
    }
}

/// Steps forward until the picture has a text.
#[track_caller]
fn step_until(session: &mut Session, wanted: &str) {
    for _ in 0..400 {
        if texts(session).iter().any(|text| text == wanted) {
            return;
        }
        session.update(Action::StepForward);
    }
    panic!("the picture never says “{wanted}”");
}

#[test]
fn a_write_can_be_followed_from_the_client_and_back() {
    let mut session = after_start("at 320 ms: write z=9 by c1 to S2", 321);
    assert_says(
        &mut session,
        &["write z=9", "C1 awaits z=9", "leader", "term 1", "x=3 is committed"],
    );
    for text in [
        "saving z=9 to disk",
        "z=9: knows of 1 copy, needs 3",
        "has z=9",
        "z=9: knows of 2 copies, needs 3",
        "z=9 is committed",
        "z=9 written",
    ] {
        step_until(&mut session, text);
    }
}

#[test]
fn a_heartbeats_reply_never_looks_like_the_acknowledgment_of_a_write() {
    for sent_ms in (280..355).step_by(5) {
        let (worded, plain) = acknowledgments_of_a_write(sent_ms);
        assert!(worded == 4 && plain >= 12, "{worded} and {plain} at {sent_ms} ms");
    }
}

/// Counts the replies that have words, and those that are only hearts.
fn acknowledgments_of_a_write(sent_ms: u64) -> (usize, usize) {
    let script = format!("latency: 10 ms\n{START}at {sent_ms} ms: write z=9 by c1 to S2");
    let mut session = session_at(&script, 200);
    let picture = picture(&mut session);
    let (mut worded, mut plain) = (BTreeSet::new(), BTreeSet::new());
    for us in (200_000..500_000).step_by(2_000) {
        session.update(Action::SeekTo { us });
        let scene = session.ring_scene();
        for message in scene
            .messages
            .iter()
            .filter(|message| message.kind == MessageKind::Accepted)
        {
            match picture.flight(&scene, message).glyph {
                Glyph::Icon { .. } => plain.insert(message.id),
                _ => worded.insert(message.id),
            };
        }
    }
    assert!(worded.is_disjoint(&plain), "a reply changed its form");
    (worded.len(), plain.len())
}

#[test]
fn a_newcomer_has_its_seat_from_the_start_and_its_entries_say_what_they_do() {
    let script = format!("servers: 3\n{START}at 300 ms: add learner S4\nat 600 ms: add S4");
    let [mut before, mut learning, mut voting] = [200, 500, 800].map(|ms| session_at(&script, ms));
    assert_says(&mut before, &["S4", "not added yet", "3 voters · a majority is 2"]);
    assert_says(
        &mut learning,
        &["add", "learner", "does not vote", "3 voters · a majority is 2"],
    );
    assert_says(&mut voting, &["promote", "4 voters · a majority is 3"]);
    assert_eq!(picture(&mut before).ring.seats, picture(&mut voting).ring.seats);
}

#[test]
fn members_that_never_change_are_stated_only_on_request() {
    let (mut session, line) = (after_start("", 200), "5 voters · a majority is 3".to_owned());
    assert!(!texts(&mut session).contains(&line));
    assert!(texts_with(&mut session, "members").contains(&line));
}

#[test]
fn a_client_keeps_its_last_write_while_it_waits() {
    let mut session = after_start("at 320 ms: write z=9 by c1 to S3", 321);
    assert_says(&mut session, &["C1 awaits z=9", "x=3 written"]);
    for text in ["refused a request", "z=9 written"] {
        step_until(&mut session, text);
    }
}

#[test]
fn a_client_shows_a_refusal_until_it_resends() {
    let mut session = session_at("at 0 ms: write z=9 by c1 to S3", 1);
    for text in ["refused by S3", "waiting for z=9"] {
        step_until(&mut session, text);
    }
}

#[test]
fn the_key_lists_only_the_marks_at_a_stop() {
    let example = library(Lang::En).find("split-vote").unwrap();
    let (stops, mut session) = (example.stops.len(), Session::new(0));
    session.update(Action::OpenExample { example, stop: 0 });
    let key_at = |stop| {
        session.update(Action::GoToStop(stop));
        let footer = picture(&mut session).ring.footer.unwrap();
        let words = words(&draw(&mut session, &still(Still::SIZE, Lang::En))).into_iter();
        words
            .filter(|word| footer.overlaps(word.bounds))
            .map(|word| word.text)
            .collect()
    };
    let keys: Vec<BTreeSet<String>> = (0..stops).map(key_at).collect();
    assert!(
        keys[1].contains("slow link") && !keys[1].contains("vote request"),
        "{keys:?}"
    );
    assert!(
        keys[0].contains("vote request") && !keys[0].contains("lost message"),
        "{keys:?}"
    );
}

#[test]
fn trays_are_numbered_when_an_index_is_highlighted() {
    let mut session = after_start("", 300);
    let numbers = ["S1", "S1 index 2"].map(|targets| {
        let still = Still {
            highlight: Highlight::parse(targets).unwrap(),
            ..still(Still::SIZE, Lang::En)
        };
        words(&draw(&mut session, &still))
            .iter()
            .filter(|word| word.text == "2")
            .count()
    });
    assert_eq!(numbers, [0, 5]);
}

#[test]
fn a_table_that_is_too_long_shows_its_highlight_instead_of_its_end() {
    let mut session = session_at(&format!("servers: 3\nlog of S1: {}", "1 ".repeat(30)), 1);
    let shown = ["", "index 5"].map(|targets| {
        let still = Still {
            highlight: Highlight::parse(targets).unwrap(),
            arrangement: Arrangement::LogsOnly,
            ..still(Still::SIZE, Lang::En)
        };
        let words = words(&draw(&mut session, &still));
        ["5", "30"].map(|index| words.iter().any(|word| word.text == index))
    });
    assert_eq!(shown, [[false, true], [true, false]]);
}

#[test]
fn an_index_has_the_same_column_in_every_log() {
    let mut session = after_start("at 210 ms: crash S3\nat 220 ms: write name=Ada by c1 to S2", 400);
    let (ring, words) = (
        picture(&mut session).ring,
        words(&draw(&mut session, &still(Still::SIZE, Lang::En))),
    );
    let column = |log: Rect| {
        let word = words
            .iter()
            .find(|word| word.text == "x=3" && log.overlaps(word.bounds));
        (word.unwrap().bounds.left - log.left).round()
    };
    let columns: Vec<f64> = ring.seats.iter().map(|seat| column(seat.card.unwrap().log)).collect();
    assert_eq!(columns, [columns[0]; 5]);
}

#[test]
fn an_election_shows_its_requests_votes_and_tally() {
    let mut session = after_start("at 300 ms: crash S2\nat 340 ms: time out S4", 347);
    assert_says(
        &mut session,
        &["crashed", "candidate", "timed out · 1 vote, needs 3", "vote?"],
    );
    for text in [
        "follower · voted for S4",
        "vote",
        "2 votes, needs 3",
        "won with 3 votes",
    ] {
        step_until(&mut session, text);
    }
}

#[test]
fn a_winner_keeps_its_votes_until_the_voters_change() {
    let layers = "roles votes";
    let mut session = after_start("at 300 ms: remove S5", 200);
    assert!(texts_with(&mut session, layers).contains(&"won with 5 votes".to_owned()));
    session.update(Action::SeekTo { us: 400_000 });
    let texts = texts_with(&mut session, layers);
    assert!(!texts.iter().any(|text| text.contains("won with")), "{texts:?}");
    let votes = texts.iter().filter(|text| text.contains("voted for S2"));
    assert_eq!(votes.count(), 3, "a removed server's vote no longer matters");
}

#[test]
fn a_question_about_a_majority_gets_no_verdict_before_its_answer() {
    for id in ["four-servers", "replace-a-dead-member", "three-groups-of-three"] {
        let example = library(Lang::En).find(id).unwrap();
        let question = example.stops.iter().position(|stop| stop.is_question).unwrap();
        let mut session = Session::new(0);
        session.update(Action::OpenExample { example, stop: 0 });
        let verdicts = [question, question + 1].map(|stop| {
            session.update(Action::GoToStop(stop));
            let scene = Layers::DEFAULT.ring_of(&session.scene());
            let marks = picture(&mut session).marks(&scene, Clock::at(session.now_us()));
            let leader = scene.servers.iter().find(|server| Some(server.id) == scene.leader);
            let title = picture(&mut session).ring.seat(leader.unwrap().id).card.unwrap().title;
            let has_tally = marks.iter().any(
                |mark| matches!(mark, Mark::Stamp { glyph: Glyph::Pip { .. }, at, .. } if title.distance(*at) == 0.0),
            );
            (
                has_tally,
                texts(&mut session).iter().any(|text| text.contains("majority")),
            )
        });
        assert_eq!(verdicts, [(false, false), (true, true)], "{id}");
    }
}

#[test]
fn a_committed_entry_that_is_not_on_disk_looks_committed_without_the_details() {
    let mut session = after_start("at 200 ms: stall the disk of S2\nat 210 ms: write z=9 by c1 to S2", 400);
    let mut solid_entries = |layers| {
        let layers = Layers::parse(layers).unwrap();
        let still = Still {
            layers,
            ..still(Still::SIZE, Lang::En)
        };
        draw(&mut session, &still)
            .to_string()
            .matches("Z\" fill=\"#1f6fb0\"")
            .count()
    };
    assert_eq!(
        [solid_entries("logs commits"), solid_entries("logs commits details")],
        [15, 14]
    );
}

#[test]
fn joint_consensus_has_two_tallies() {
    let mut session = session_at(&format!("servers: 3\n{START}at 300 ms: replace S3 by S4"), 306);
    assert_says(
        &mut session,
        &[
            "1 old, needs 2 · 1 new, needs 2",
            "for S2: needs 2 of 3 old voters and 2 of 3 new voters",
        ],
    );
    step_until(&mut session, "old+new is committed");
    let tally = &session.scene().activity.commits[0].tally;
    assert!(tally.groups.len() == 2 && tally.is_met(), "{tally:?}");
}

#[test]
fn a_log_that_is_far_behind_says_how_far() {
    let writes = (0..1_000).map(|nth| format!("at {} ms: write x={nth} by c1 to S2\n", 300 + 55 * nth));
    let mut session = after_start(&format!("at 250 ms: crash S3\n{}", writes.collect::<String>()), 59_000);
    assert_says(&mut session, &["← has 2 entries, 1000 behind", "x=999"]);
}

#[test]
fn a_cluster_without_a_majority_says_so() {
    let warning = "3 connected, needs 4";
    let scenario = format!("servers: 6\n{START}at 300 ms: crash S4, S5, S6\nat 400 ms: restart S4");
    assert_says(
        &mut session_at(&scenario, 310),
        &["No majority", warning, "committed", "no majority can reply"],
    );
    assert!(
        !texts(&mut session_at(&scenario, 410))
            .iter()
            .any(|text| text.contains("majority"))
    );
    let all_down = "0 connected, needs 3";
    assert_says(
        &mut after_start("at 300 ms: crash S1, S2, S3, S4, S5", 310),
        &[all_down],
    );
}

#[test]
fn removed_servers_and_learners_make_no_majority() {
    let removed = "at 210 ms: crash S1, S3
at 220 ms: remove S1
at 400 ms: remove S3
at 600 ms: crash S2, S4
at 610 ms: restart S1, S3";
    assert_says(
        &mut after_start(removed, 620),
        &["No majority: 1 of 3 voters connected, 2 needed"],
    );
    let cuts = ["S1 <-> S2", "S1 <-> S3", "S2 <-> S3"].map(|link| format!("at 400 ms: cut {link}\n"));
    let mut star = session_at(
        &format!("servers: 3\n{START}at 210 ms: add learner S4\n{}", cuts.concat()),
        410,
    );
    assert_says(&mut star, &["No majority: 1 of 3 voters connected, 2 needed"]);
}

#[test]
fn a_stranded_leader_says_so_and_loses_its_entry() {
    let mut session = after_start(REPAIR, 450);
    assert_says(&mut session, &["partition", "z=9 is stuck: no majority"]);
    assert!(!texts(&mut session).iter().any(|text| text.starts_with("No majority")));
    step_until(&mut session, "z=9 overwritten");
}

#[test]
fn a_write_that_was_retried_elsewhere_is_no_longer_called_stuck() {
    let mut session = after_start(&REPAIR.replace("500 ms: heal", "9 s: heal"), 3_000);
    assert_says(&mut session, &["z=9 is committed", "no majority can reply"]);
}

#[test]
fn a_crashed_server_shows_that_it_was_removed() {
    let mut session = after_start("at 300 ms: crash S5\nat 310 ms: remove S5", 500);
    assert_says(&mut session, &["crashed", "not a member"]);
}

#[test]
fn only_adjacent_groups_get_a_wall() {
    let count = |fault: &str| {
        let mut session = after_start(&format!("at 300 ms: {fault}"), 301);
        let barriers = Barriers::new(&picture(&mut session).ring, &session.scene().links);
        (barriers.walls.len(), barriers.on_links.len())
    };
    assert_eq!(count("partition S1, S2 | S3, S4, S5"), (1, 0));
    assert_eq!(count("partition S1, S5 | S2 | S3, S4"), (3, 0));
    assert_eq!(count("partition S1, S3 | S2, S4, S5"), (0, 6));
    assert_eq!(count("cut S1 -> S3"), (0, 1));
}

#[test]
fn a_moment_looks_the_same_however_it_was_reached() {
    let (mut forward, mut rewound) = (after_start(REPAIR, 0), after_start(REPAIR, 0));
    let mut effects = 0;
    for us in (0..700_000).step_by(9_000) {
        rewound.update(Action::SeekTo { us: 5_000_000 });
        rewound.scene();
        let [one, other] = [&mut forward, &mut rewound].map(|session| {
            session.update(Action::SeekTo { us });
            draw(session, &still(Still::SIZE, Lang::En))
        });
        assert!(one == other, "at {us} µs");
        effects += forward.scene().activity.effects_at(us).count();
    }
    assert!(effects > 10, "{effects}");
}

#[test]
fn effects_stand_still_under_reduced_motion() {
    let mut session = after_start(REPAIR, 450);
    step_until(&mut session, "z=9 overwritten");
    let start_us = session.now_us();
    let (scene, picture) = (session.scene(), picture(&mut session));
    let without_messages = Layers::parse("logs effects").unwrap().ring_of(&scene);
    let marks = |age_us, is_calm| {
        picture.marks(
            &without_messages,
            Clock {
                is_calm,
                ..Clock::at(start_us + age_us)
            },
        )
    };
    assert_ne!(marks(40_000, false), marks(55_000, false));
    assert_eq!(marks(40_000, true), marks(55_000, true));
    assert_ne!(marks(40_000, true), marks(70_000, true), "the effect ends");
}

#[test]
fn a_stream_of_commits_has_no_effects() {
    let (config, _) = read_options([("writes-per-second", "100")]);
    let mut session = Session::with_config(config, 7);
    let mut with_effect = 0;
    for us in (2_000_000..3_000_000).step_by(10_000) {
        session.update(Action::SeekTo { us });
        let scene = session.scene();
        with_effect += scene
            .activity
            .effects_at(us)
            .filter(|(effect, _)| matches!(effect.kind, EffectKind::Committed { .. }))
            .count();
    }
    assert!(session.scene().activity.last_index() > 100);
    assert!(with_effect <= 5, "{with_effect} of 100 frames");
}

#[test]
fn countdowns_and_past_votes_appear_only_on_request() {
    let mut session = after_start("at 210 ms: add learner S6", 400);
    let count = |texts: Vec<String>, part: &str| texts.iter().filter(|text| text.contains(part)).count();
    assert_eq!(
        count(texts(&mut session), " ms") + count(texts(&mut session), "voted for"),
        0
    );
    assert_eq!(count(texts_with(&mut session, "all"), "voted for"), 4);
    assert_eq!(count(texts_with(&mut session, "all"), " ms"), 5);
    // The learner has none.
    assert_eq!(count(texts_with(&mut session, "countdowns"), "timeout in"), 4);
}

#[test]
fn an_explicit_list_of_layers_gets_no_new_marks() {
    let mut session = after_start("", 200);
    let mut texts = texts_with(&mut session, "roles terms commits");
    texts.sort();
    texts.dedup();
    assert_eq!(texts, ["S1", "S2", "S3", "S4", "S5", "follower", "leader", "term 1"]);
    assert_eq!(texts_with(&mut session, "none"), ["S1", "S2", "S3", "S4", "S5"]);
}

#[test]
fn without_the_commits_layer_no_entry_looks_committed() {
    let mut session = after_start("", 200);
    let mut solid_entries = |layers| {
        let layers = Layers::parse(layers).unwrap();
        let svg = draw(
            &mut session,
            &Still {
                layers,
                ..still(Still::SIZE, Lang::En)
            },
        );
        svg.to_string().matches("Z\" fill=\"#1f6fb0\"").count()
    };
    assert_eq!([solid_entries("logs commits"), solid_entries("logs")], [10, 0]);
}

#[test]
fn a_value_stays_text() {
    let mut session = after_start("", 200);
    let write = Action::Write {
        key: "<b>".into(),
        value: "&\u{1}".into(),
    };
    session.update(write);
    let svg = draw(&mut session, &still(Still::SIZE, Lang::En)).to_string();
    assert!(svg.contains("&lt;b&gt;=&amp;\u{fffd}") && !svg.contains("<b>"), "{svg}");
}

#[test]
fn each_highlighted_thing_gets_a_ground_in_the_ring_and_in_the_table() {
    let mut session = after_start("", 300);
    let mut grounds = |targets: &str, arrangement| {
        let still = Still {
            highlight: Highlight::parse(targets).unwrap(),
            arrangement,
            colors: Colors::Variable,
            ..still(Still::SIZE, Lang::En)
        };
        draw(&mut session, &still).to_string().matches("var(--spot)").count()
    };
    for (targets, in_ring, in_table) in [
        ("", 0, 0),
        ("S2", 1, 1),
        ("index 2", 5, 1),
        ("S1 index 1, S4 index 2", 2, 2),
        ("S1 index 1, S1 index 2", 1, 2),
        ("S9, index 99, S9 index 1", 0, 0),
    ] {
        let found = [Arrangement::RingOnly, Arrangement::LogsOnly].map(|arrangement| grounds(targets, arrangement));
        assert_eq!(found, [in_ring, in_table], "{targets}");
    }
}

#[test]
fn a_wall_is_named_even_if_cards_are_at_both_of_its_ends() {
    let example = library(Lang::En).find("divergence-and-repair").unwrap();
    let mut session = Session::new(0);
    session.update(Action::OpenExample { example, stop: 0 });
    session.update(Action::GoToStop(0));
    let words = words(&draw(&mut session, &still((838.0, 453.0), Lang::En)));
    assert!(words.iter().any(|word| word.text == "partition"), "{words:?}");
}
