//! How the picture shows partitions, and a cluster or a leader without a majority.
//!
//! `after_start(script, ms)` elects S2, commits x=3, plays the script and pauses at `ms`. The script `REPAIR` then
//! partitions S2 into a minority at 300 ms, writes z=9 to it, has S4 start an election, and heals at 500 ms.

use playground_session::layout::Barriers;
use playground_session::model::Layers;
use playground_session::picture::{Clock, Glyph, Mark};
use playground_session::session::{Action, Session};
use playground_session::view::library;
use playground_text::Lang;

use super::{REPAIR, START, after_start, assert_says, picture, step_until, texts, texts_with};
use crate::picture::{draw, session_at, still, words};

/// Whether the title row of the leader's card has a tally, which is drawn as one dot ("pip") per voter.
fn leader_shows_tally(session: &mut Session) -> bool {
    let scene = Layers::DEFAULT.ring_of(&session.scene());
    let picture = picture(session);
    let leader = scene.servers.iter().find(|server| Some(server.id) == scene.leader);
    let title_row = picture.ring.seat(leader.unwrap().id).card.unwrap().title;
    let marks = picture.marks(&scene, Clock::at(session.now_us()));
    marks.iter().any(|mark| match mark {
        Mark::Stamp {
            glyph: Glyph::Pip { .. },
            at,
            ..
        } => title_row.distance(*at) == 0.0,
        _ => false,
    })
}

fn mentions_majority(session: &mut Session) -> bool {
    texts(session).iter().any(|text| text.contains("majority"))
}

#[test]
fn a_write_gets_a_tally_but_a_no_op_does_not() {
    for ms in 10..100 {
        let texts = texts_with(&mut after_start("", ms), "-key");
        assert!(!texts.iter().any(|text| text.contains("cop")), "{ms} ms: {texts:?}");
    }
    assert!(!leader_shows_tally(&mut after_start("", 99)));
    assert!(leader_shows_tally(&mut after_start("", 200)));
}

/// While a caption asks whether there is a majority, the picture must not give the answer away. At the next stop, it
/// shows the answer.
#[test]
fn a_question_about_a_majority_gets_no_verdict_before_its_answer() {
    for id in ["four-servers", "replace-a-dead-member", "three-groups-of-three"] {
        let example = library(Lang::En).find(id).unwrap();
        let question = example.stops.iter().position(|stop| stop.is_question).unwrap();
        let mut session = Session::new(0);
        session.update(Action::OpenExample { example, stop: 0 });
        for (stop, is_answered) in [(question, false), (question + 1, true)] {
            session.update(Action::GoToStop(stop));
            assert_eq!(leader_shows_tally(&mut session), is_answered, "{id}");
            assert_eq!(mentions_majority(&mut session), is_answered, "{id}");
        }
    }
}

#[test]
fn a_cluster_without_a_majority_says_so() {
    let warning = "3 available, needs 4";
    let scenario = format!("servers: 6\n{START}at 300 ms: crash S4, S5, S6\nat 400 ms: restart S4");
    assert_says(
        &mut session_at(&scenario, 310),
        &["No majority", warning, "committed", "no majority can reply"],
    );

    // The warning disappears once S4 has restarted.
    assert!(!mentions_majority(&mut session_at(&scenario, 410)));

    // It is also shown if no server is running at all.
    let all_down = "0 available, needs 3";
    assert_says(
        &mut after_start("at 300 ms: crash S1, S2, S3, S4, S5", 310),
        &[all_down],
    );
}

#[test]
fn removed_servers_and_learners_make_no_majority() {
    // S1, S3 and S5 end up running, but of those only S5 is still a voter.
    let removed = "at 210 ms: crash S1, S3
at 220 ms: remove S1
at 400 ms: remove S3
at 600 ms: crash S2, S4
at 610 ms: restart S1, S3";
    assert_says(
        &mut after_start(removed, 620),
        &["No majority: 1 of 3 voters available, 2 needed"],
    );

    // The three voters can each reach the learner, but not one another.
    let cuts = ["S1 <-> S2", "S1 <-> S3", "S2 <-> S3"].map(|link| format!("at 400 ms: cut {link}\n"));
    let mut star = session_at(
        &format!("servers: 3\n{START}at 210 ms: add learner S4\n{}", cuts.concat()),
        410,
    );
    assert_says(&mut star, &["No majority: 1 of 3 voters available, 2 needed"]);
}

#[test]
fn a_stranded_leader_says_so_and_loses_its_entry() {
    let mut session = after_start(REPAIR, 450);
    assert_says(&mut session, &["partition", "z=9 is stuck: no majority"]);
    // The other side has a majority, so there is no cluster-wide warning.
    assert!(!texts(&mut session).iter().any(|text| text.starts_with("No majority")));
    step_until(&mut session, "z=9 overwritten");
}

#[test]
fn a_write_that_was_retried_elsewhere_is_no_longer_called_stuck() {
    // Keep the partition long enough for the client to retry with the new leader.
    let mut session = after_start(&REPAIR.replace("500 ms: heal", "9 s: heal"), 3_000);
    assert_says(&mut session, &["z=9 committed: 3 copies", "no majority can reply"]);
}

/// A partition is drawn with walls if each group's servers are neighbors in the ring. Otherwise each cut link is
/// marked.
#[test]
fn only_adjacent_groups_get_a_wall() {
    let walls_and_cut_marks = |fault: &str| {
        let mut session = after_start(&format!("at 300 ms: {fault}"), 301);
        let barriers = Barriers::new(&picture(&mut session).ring, &session.scene().links);
        (barriers.walls.len(), barriers.on_links.len())
    };
    assert_eq!(walls_and_cut_marks("partition S1, S2 | S3, S4, S5"), (1, 0));
    assert_eq!(walls_and_cut_marks("partition S1, S5 | S2 | S3, S4"), (3, 0));
    assert_eq!(walls_and_cut_marks("partition S1, S3 | S2, S4, S5"), (0, 6));
    assert_eq!(walls_and_cut_marks("cut S1 -> S3"), (0, 1));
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
