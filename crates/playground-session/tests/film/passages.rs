//! Which lines a passage has, and where it begins.

use std::rc::Rc;

use playground_session::model::{Cargo, MarkKind, Role, Scene, Target};
use playground_session::session::{Action, Session, Wait};
use playground_session::view::library;
use playground_text::Lang;

use super::viewer::{Viewing, watch};
use super::{at_stop, quiet_cluster, unnarrated_at_stop, watch_after};
use crate::authoring::played;

/// The way to a script's first caption. S1 leads three servers.
pub(super) fn watch_script(script: &str) -> Viewing {
    let script = format!("title: Test\nversion: 2\nservers: 3\nlatency: 10 ms\nleader: S1\n{script}");
    let example = Rc::new(played(&script).example);
    watch_after(&mut Session::new(1), Action::OpenExample { example, stop: 0 })
}

#[test]
fn actions_at_one_instant_are_shown_in_turn_and_like_ones_together() {
    let viewing = watch_after(
        &mut unnarrated_at_stop("persist-before-acknowledge", 0),
        Action::NextStop,
    );
    assert_eq!(
        viewing.texts()[..3],
        ["S1 and S2 crash.", "S2 restarts without x=1.", "S3 is reconnected."]
    );
    let down = |line: usize| viewing.lines[line].scenes.last().unwrap().situation.down.clone();
    assert_eq!(down(0), [1, 2]);
    assert_eq!(down(1), [1]);
}

#[test]
fn a_step_without_any_time_in_it_is_still_played() {
    let mut session = unnarrated_at_stop("refused-change", 0);
    let from_us = session.now_us();
    let viewing = watch_after(&mut session, Action::NextStop);
    assert_eq!(viewing.texts(), ["S2 refuses to remove S4: it is not the leader."]);
    assert_eq!(session.now_us(), from_us);
}

#[test]
fn a_goal_of_the_embedding_page_is_reached_through_its_instructions() {
    let mut session = quiet_cluster(1);
    let leader = session.scene().leader.unwrap();
    for instruction in [format!("crash S{leader}"), format!("restart S{leader}")] {
        session.perform(&*instruction).unwrap();
    }
    let commands = session.recorded().0.commands;
    session.stop_when("somebody leads").unwrap();
    let viewing = watch(&mut session, |_, _| false);

    assert_eq!(
        viewing.texts()[0],
        format!("S{leader} crashes and restarts right away.")
    );
    assert_eq!(session.take_wait(), Some(Wait::Reached));
    assert_eq!(session.recorded().0.commands, commands);
    let crashes = session
        .notices()
        .into_iter()
        .filter(|notice| notice.kind == MarkKind::Crashed);
    assert_eq!(crashes.count(), 1);
}

#[test]
fn commands_that_the_page_has_seen_are_not_shown_again() {
    let mut session = quiet_cluster(1);
    session.perform("crash the leader").unwrap();
    session.notices();
    session.stop_when("somebody leads").unwrap();
    assert_eq!(session.scene().situation.down.len(), 1);
}

#[test]
fn an_authors_lines_replace_the_generated_ones() {
    let viewing = watch_script(
        "at 10 ms: crash S1\n  narrate: Down goes S1.\n\
         when S2 or S3 leads\n  narrate: Another server takes over.\n  say: Done.",
    );
    assert_eq!(viewing.texts(), ["Down goes S1.", "Another server takes over."]);

    // Each line is up before its event, and points at whom it names or else at whoever acts.
    let ends =
        |line: usize| [viewing.lines[line].scenes.first(), viewing.lines[line].scenes.last()].map(Option::unwrap);
    assert_eq!(
        ends(0).map(|scene| scene.servers[0].role),
        [Role::Leader, Role::Crashed]
    );
    assert_eq!(ends(0)[0].pointed_at(), [Target::Server(1)]);
    let [before, after] = ends(1);
    assert_eq!(before.leader, None);
    assert_eq!(after.pointed_at(), [Target::Server(after.leader.unwrap())]);
}

#[test]
fn a_line_can_come_before_or_after_its_instruction() {
    for block in [
        "crash S2\n  narrate: One.\n  crash S3\n  narrate: Two.",
        "narrate: One.\n  crash S2\n  narrate: Two.\n  crash S3",
    ] {
        let viewing = watch_script(&format!("at 10 ms:\n  {block}\n+1 ms: say: Done."));
        assert_eq!(viewing.texts(), ["One.", "Two."]);
        let down_at_start = |line: usize| viewing.lines[line].scenes[0].situation.down.clone();
        assert_eq!([down_at_start(0), down_at_start(1)], [vec![], vec![2]], "{block}");
    }
}

#[test]
fn a_line_below_a_when_is_about_the_awaited_event() {
    let viewing = watch_script(
        "at 10 ms: drop every entries from S1 to S3\n  write x=1\n\
         when S1 logged x=1\n  narrate: S1 appends x=1.\n  crash S2\n+1 ms: say: Done.",
    );
    let shown = viewing.lines[0].scenes.iter().filter(|scene| scene.focus().is_some());
    let scenes: Vec<_> = shown.collect();
    assert!(scenes[0].logs[0].last_index() < scenes[scenes.len() - 1].logs[0].last_index());
    assert!(scenes.iter().all(|scene| scene.situation.down.is_empty()));
}

#[test]
fn a_line_below_a_when_can_announce_an_instruction() {
    for lines in [
        "narrate: Answered.\n  narrate: Down it goes.",
        "narrate: Now the leader crashes.",
    ] {
        let viewing = watch_script(&format!(
            "at 10 ms: write x=1 by c1 to S1\nwhen c1 was told x=1\n  {lines}\n  crash S1\n+1 ms: say: Done."
        ));
        let mut scenes = viewing.lines.last().unwrap().scenes.iter();
        assert!(
            scenes.any(|scene| scene.focus().is_some() && scene.situation.down == [1]),
            "{lines}"
        );
    }
}

#[test]
fn the_way_of_a_write_to_the_leader_has_no_gap() {
    let viewing = watch_script("at 0 ms: crash S3\n+20 ms: write x=1 by c1 to S3\nwhen c1 was told x=1: say: Done.");
    let texts = viewing.texts();
    assert!(texts.iter().any(|text| text.contains("tries S1")), "{texts:?}");
}

#[test]
fn an_election_that_only_sets_the_stage_is_skipped() {
    let opened = |id: &str| {
        let mut session = Session::new(1);
        let example = library(Lang::En).find(id).unwrap();
        session.update(Action::OpenExample { example, stop: 0 });
        session.scene()
    };
    let partition = opened("partition");
    assert_eq!(partition.leader, Some(1));
    assert!(partition.links.iter().all(|link| !link.is_cut()));
    assert_eq!(opened("split-vote").leader, None);
    assert_eq!(opened("roles").leader, None);
}

#[test]
fn the_counter_names_the_step_that_is_playing() {
    let mut session = at_stop("partition", 1);
    let number = |session: &mut Session| session.scene().example.as_ref().unwrap().shown_number();
    assert_eq!(number(&mut session), 2);
    session.update(Action::NextStop);
    assert_eq!(number(&mut session), 3);
    watch(&mut session, |_, seconds| seconds > 3.0);
    session.update(Action::Pause);
    assert_eq!(number(&mut session), 3);
    watch_after(&mut session, Action::Play);
    assert_eq!(number(&mut session), 3);
}

#[test]
fn an_action_during_the_last_line_does_not_run_past_the_stop() {
    let mut session = at_stop("way-of-a-request", 2);
    let stop = session.scene().example.as_ref().unwrap().example.stops[3].moment();
    session.update(Action::NextStop);
    while session.timeline().moment() < stop {
        session.tick(10_000);
    }
    assert!(session.is_playing());
    watch_after(&mut session, Action::Faster);
    assert_eq!(session.timeline().moment(), stop);
}

#[test]
fn refusals_carry_their_reasons_and_other_traffic_recedes() {
    let viewing = watch_after(&mut at_stop("entry-on-some-is-lost", 0), Action::NextStop);
    let line = viewing
        .lines
        .iter()
        .find(|line| line.english().contains("refuses"))
        .unwrap();
    let scene: &Scene = line.scenes.last().unwrap();
    let (shown, receded): (Vec<_>, Vec<_>) = scene
        .in_flight()
        .partition(|message| scene.focus().unwrap().includes(message));
    let is_refusal = |cargo: &Cargo| matches!(cargo, Cargo::Refusal(reason) if reason.text(Lang::En) == "log behind");
    assert!(
        matches!(shown[..], [message] if is_refusal(&message.cargo)),
        "{shown:?}"
    );
    assert!(!receded.is_empty());
}

#[test]
fn a_line_about_everybody_covers_every_copy() {
    let viewing = watch_script(
        "at 0 ms: delay every entries from S1 to S3 by 15 ms\n  write x=1 by c1 to S1\n  narrate: A write.\n\
         when everybody logged x=1\n  narrate: Every log gets it.\n  say: Done.",
    );
    let first = &viewing.lines[1].scenes[0];
    assert_eq!([first.logs[1].last_index(), first.logs[2].last_index()], [1, 1]);
    assert!(
        [2, 3]
            .iter()
            .all(|&id| first.focus().unwrap().targets.has(Target::Server(id)))
    );
}

#[test]
fn a_line_stays_with_the_instruction_above_it_whatever_it_says() {
    let viewing =
        watch_script("at 10 ms: crash S2\n  narrate: S2 crashes, and S3 is next.\n  crash S3\n+1 ms: say: Done.");
    let told = viewing.lines[0].scenes.iter().rfind(|scene| scene.focus().is_some());
    assert_eq!(told.unwrap().situation.down, [2]);
}

#[test]
fn the_first_write_is_told_with_its_replication_and_a_later_one_in_one_line() {
    let viewing = watch_script(
        "at 0 ms: write x=1 by c1 to S1\nwhen c1 was told x=1: write x=2 by c1 to S1\nwhen c1 was told x=2: say: Done.",
    );
    let texts = viewing.texts();
    let about = |write: &str| {
        texts
            .iter()
            .filter(|text| text.contains(write))
            .cloned()
            .collect::<Vec<_>>()
    };
    assert!(
        about("x=1").iter().any(|text| text.contains("to its followers")),
        "{texts:?}"
    );
    assert_eq!(about("x=2"), ["C1 writes x=2, which S1 commits and confirms."]);
}

#[test]
fn overlapping_and_redirected_writes_keep_their_commits() {
    let texts = watch_script(
        "at 10 ms: write x=1 to S1\nat 200 ms: write y=2 by c2 to S1\nat 205 ms: write z=2 by c3 to S1\n\
         at 400 ms: write w=1 by c4 to S2\nat 600 ms: say: Done.",
    )
    .texts();
    for write in ["y=2", "z=2", "w=1"] {
        assert!(
            texts
                .iter()
                .any(|text| text.contains(write) && text.contains("commits")),
            "{texts:?}"
        );
    }
}

#[test]
fn an_overwrite_gets_a_line_however_much_else_happens() {
    let texts = watch_script(&format!(
        "at 0 ms: isolate S1\n  write x=1 to S1\nwhen S2 or S3 leads: heal\nwhen S1 removed 1 entry\n{}  say: Done.",
        "+5 ms: crash S1\n+5 ms: restart S1\n".repeat(7)
    ))
    .texts();
    assert!(
        texts
            .iter()
            .any(|text| text.contains("deletes x=1") || text.contains("replaces x=1")),
        "{texts:?}"
    );
}

#[test]
fn a_written_line_is_on_time_after_any_wait() {
    for ms in [50, 300, 2_000, 10_000] {
        let viewing = watch_script(&format!(
            "at {ms} ms: crash S2\n  narrate: S2 crashes.\n+{ms} ms: crash S3\n  narrate: S3 follows.\n  say: Done."
        ));
        for line in &viewing.lines {
            let (_, cursor) = line.first_second.unwrap();
            assert!(cursor >= line.span.end, "{ms} ms: {line:?}");
        }
    }
}

#[test]
fn the_first_example_shows_no_rejection() {
    let mut session = at_stop("one-log", 0);
    let layers = session.scene().presentation().layers.unwrap();
    let viewing = watch_after(&mut session, Action::NextStop);
    let scenes = || viewing.lines.iter().flat_map(|line| &line.scenes);
    let has_rejection = |scene: &Scene| scene.messages.iter().any(|message| message.kind.is_refusal());
    // A heartbeat overtakes x=1 on its way to one follower.
    assert!(scenes().any(|scene| has_rejection(scene)));
    assert!(!scenes().any(|scene| has_rejection(&layers.ring_of(scene))));
}
