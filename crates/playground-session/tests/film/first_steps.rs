//! "Start here", as its reader sees it.

use playground_session::model::cluster::Switch;
use playground_session::model::first_steps::{INSTRUCTIONS, Instruction, Prompt};
use playground_session::model::network::{Dial, Preset};
use playground_session::model::{Scene, Selection};
use playground_session::session::{Action, Change, Command, NodeId, Player, Rule, Session};
use playground_text::{Lang, first_steps as words};
use raft_core::{Index, Payload};

use super::lines::is_on_time;
use super::viewer::watch;
use super::{faults, watch_after};
use crate::controls::Controls;

/// The instruction's button.
const BUTTON: Action = Action::TakeFirstStep;
const SUMMARY: Prompt = Prompt::Finished {
    sums_up: true,
    can_rewind: true,
};

/// The first visit, in which the reader waits this long after the opening.
fn visit(wait_ms: u64) -> Session {
    let mut session = Session::opening_result();
    session.show_first_steps(true);
    session.advance_us(wait_ms * 1_000);
    session
}

#[track_caller]
fn conclusion(session: &mut Session) -> String {
    assert!(!session.is_playing());
    let told = session.scene().told.clone().expect("an episode");
    told.conclusion.expect("the episode's end").text(Lang::En)
}

#[track_caller]
fn counter(session: &mut Session) -> u64 {
    match session.scene().first_steps {
        Prompt::Instruction { number, .. } => number,
        ref other => panic!("{other:?}"),
    }
}

/// Follows this many instructions to their conclusions.
fn follow(session: &mut Session, count: u64) {
    for _ in 0..count {
        watch_after(session, BUTTON);
    }
}

/// Acts, plays as the page then does, and checks the lines and the conclusion.
#[track_caller]
fn check(session: &mut Session, action: Action, expected: &str) {
    session.update(action);
    let viewing = watch_after(session, Action::Play);
    let conclusion = conclusion(session);
    println!("{:#?}\n{:.1} s > {conclusion}", viewing.lines, viewing.seconds);
    assert!(conclusion.contains(expected), "{conclusion}");
    assert!((1..=8).contains(&viewing.lines.len()), "{:?}", viewing.lines);
    assert_eq!(faults(&viewing), [""; 0]);
    for line in &viewing.lines {
        assert!(is_on_time(line, session.timeline()), "{line:?}");
    }
    assert_eq!(session.take_wait(), None);
}

#[test]
#[ignore = "slow"]
fn each_button_leads_to_its_conclusion_whenever_the_reader_begins() {
    for wait_ms in (0..3_000).step_by(37) {
        let session = &mut visit(wait_ms);
        check(session, BUTTON, "survived S1’s crash");
        check(session, BUTTON, "y=2 is committed even with S1 down");
        check(session, BUTTON, "two leaders");
        check(session, BUTTON, "committed z=3, but x=4 is stuck");
        check(session, BUTTON, "x=4 was overwritten, and the committed z=3 survived");
        assert_eq!(session.holds("nobody logged x=4 and everybody logged z=3"), Ok(true));
        assert_eq!(counter(session), 6);
        check(session, BUTTON, "its client retried");
        assert_eq!(session.holds("the leader has x=4"), Ok(true));
        assert_eq!(session.scene().first_steps, SUMMARY);
    }
}

#[test]
fn only_a_rewind_that_can_leave_a_branch_promises_one() {
    for (back_us, has_branch) in [(20_000, false), (500_000, true)] {
        let session = &mut visit(0);
        follow(session, INSTRUCTIONS);
        let end_us = session.end_us() + 1_000_000;
        for action in [
            Action::Pause,
            Action::SeekTo { us: end_us },
            Action::SeekTo { us: end_us - back_us },
        ] {
            session.update(action);
        }
        assert_eq!(session.scene().first_steps == Prompt::Rewound, has_branch);
        session.update(Action::Crash { server: 1 });
        assert_eq!(session.scene().branches > 0, has_branch);
    }
}

#[test]
fn after_the_summary_a_change_to_the_past_has_another_outcome() {
    let session = &mut visit(0);
    follow(session, INSTRUCTIONS);
    assert_eq!(session.scene().first_steps, SUMMARY);
    session.update(Action::RewindFirstSteps);
    assert_eq!(session.scene().first_steps, Prompt::Rewound);
    assert!(conclusion(session).contains("gone back in time"));
    assert_eq!(session.holds("two servers lead"), Ok(true));

    let server = session.scene().leader.unwrap();
    check(session, Action::Crash { server }, "No side has a majority");
    assert_eq!(session.scene().told.as_ref().unwrap().note, Some(words::branched(2, 1)));
    assert_eq!(session.scene().first_steps, Prompt::Stuck(Instruction::Heal));

    session.update(BUTTON);
    watch(session, |scene, _| scene.situation.sound_leader().is_some());
    assert_eq!(session.holds("the leader logged z=3"), Ok(true));
    assert_eq!(
        session.scene().first_steps,
        Prompt::Finished {
            sums_up: false,
            can_rewind: true
        }
    );
}

#[test]
#[ignore = "slow"]
fn any_first_action_after_the_rewind_has_a_conclusion() {
    let toggles = (1..=5).map(|server| Action::Toggle { server });
    let writes = (1..=5).map(|server| Action::WriteNextTo { server });
    let others = [
        Action::Do(Command::HealAll),
        Action::ToggleLink { a: 1, b: 2 },
        Action::ToggleLink { a: 1, b: 3 },
        Action::ToggleLink { a: 3, b: 4 },
        Action::Do(Command::TimeOut { server: NodeId(2) }),
        Action::Partition(Preset::EachAlone),
        Action::ReadNext,
    ];
    for action in toggles.chain(writes).chain(others) {
        let session = &mut visit(0);
        follow(session, INSTRUCTIONS);
        session.update(Action::RewindFirstSteps);
        session.update(action.clone());
        let viewing = watch_after(session, Action::Play);
        println!("{action:?} {:.1} s {:#?}", viewing.seconds, viewing.texts());
        println!("> {}", conclusion(session));
        let scene = session.scene();
        let is_stuck = matches!(scene.first_steps, Prompt::Stuck(_));
        assert_eq!(is_stuck, scene.situation.shortage.is_some(), "{action:?}");
    }
}

#[test]
#[ignore = "slow"]
fn the_openings_write_ends_within_the_first_instruction() {
    let first_clicks = [
        Action::Toggle { server: 1 },
        Action::Partition(Preset::LeaderInMinority),
    ];
    for (first_click, wait_ms) in first_clicks
        .iter()
        .flat_map(|click| (0..170).step_by(9).map(move |ms| (click, ms)))
    {
        let session = &mut Session::opening();
        session.show_first_steps(true);
        let (written, _) = session.timeline().recording().commands[0];
        session.update(Action::SeekTo {
            us: written.at.0 + 1 + wait_ms * 1_000,
        });
        session.update(first_click.clone());
        let first = watch_after(session, Action::Play);
        println!("{wait_ms} ms: {:#?} > {}", first.texts(), conclusion(session));
        assert_eq!(session.timeline().recording().commands.len(), 2);
        assert_eq!(session.holds("c1 was told x=1"), Ok(true));
        let scene = session.scene();
        let note = scene.told.as_ref().unwrap().note.as_ref().unwrap();
        let has_two_copies = session.world().running_nodes().any(|node| {
            let entries = node.log().iter_from(Index(1));
            let copies = entries.filter(|(_, entry)| matches!(entry.payload, Payload::Command(_)));
            copies.count() > 1
        });
        assert_eq!(note.name() == "applied_once", has_two_copies, "{wait_ms} ms");

        for number in 2..=INSTRUCTIONS {
            assert_eq!(counter(session), number);
            let mut texts = watch_after(session, BUTTON).texts();
            texts.push(conclusion(session));
            // A partition can leave a copy in the minority's logs, which only the heal removes.
            if matches!(first_click, Action::Partition(_)) {
                texts.retain(|text| !text.contains("deletes") && !text.contains("replaces"));
            }
            assert!(!texts.concat().contains("x=1"), "{wait_ms} ms: {texts:#?}");
        }
        assert_eq!(session.scene().first_steps, SUMMARY);
    }
}

#[test]
fn only_the_first_election_introduces_the_term_and_the_no_op() {
    let session = &mut visit(0);
    let note = |scene: &Scene| scene.told.as_ref().unwrap().note.clone();
    session.update(BUTTON);
    assert_eq!(note(&session.scene()), None);
    let viewing = watch_after(session, Action::Play);
    let mut scenes = viewing.lines.iter().flat_map(|line| &line.scenes);
    assert!(scenes.any(|scene| scene.told.is_some() && note(scene) == Some(words::term())));

    let scene = session.scene();
    assert_eq!(note(&scene), Some(words::no_op()));
    let leaders_tail = &scene.activity.tails[scene.leader.unwrap() as usize - 1];
    assert!(leaders_tail.entries.last().unwrap().is_no_op());
    follow(session, 2);
    assert_eq!(note(&session.scene()), None);
}

#[test]
fn the_lesson_lets_go_of_an_experiment_and_is_taken_up_where_it_was_left() {
    let rule = Rule::from_id("majority").unwrap();
    let remove = Command::ChangeMembers {
        change: Change::Remove(NodeId(2)),
    };
    for experiment in [
        Action::ToggleRandomFaults,
        Action::Do(remove),
        Action::Do(Command::SetRule { rule, on: false }),
        Action::SetServers { servers: 3 },
        Action::SetWritesPerSecond { writes: 10 },
        Action::ToggleSwitch(Switch::PreVote),
        Action::SetDial {
            dial: Dial::Loss,
            on: None,
            stop: 3,
        },
    ] {
        for is_reloaded in [false, true] {
            let session = &mut visit(0);
            follow(session, 2);
            let place = |session: &mut Session| (session.code(), counter(session), conclusion(session));
            let left = place(session);

            session.update(experiment.clone());
            for action in [
                Action::WriteNext,
                Action::Toggle { server: 3 },
                Action::Reset { seed: 4 },
            ] {
                session.update(action);
                session.update(Action::Play);
                watch(session, |_, seconds| seconds > 0.5);
                let scene = session.scene();
                assert_eq!((&scene.first_steps, &scene.told), (&Prompt::Suspended, &None));
            }
            if is_reloaded {
                reload(session);
            }
            session.update(Action::ResumeFirstSteps);
            assert_eq!(place(session), left, "{experiment:?}");
            assert_eq!(session.scene().random_faults, None);
            check(session, BUTTON, "two leaders");
        }
    }
}

#[test]
fn the_counter_goes_back_with_undo_and_rewinding() {
    let session = &mut visit(0);
    follow(session, 1);
    let us = session.now_us();
    follow(session, 3);
    session.update(Action::Undo);
    assert_eq!(counter(session), 4);
    check(session, BUTTON, "is stuck");

    let end_us = session.now_us();
    session.update(Action::SeekTo { us });
    assert_eq!(counter(session), 2);
    session.update(Action::SeekTo { us: end_us });
    assert_eq!(counter(session), 5);
}

#[test]
fn returning_to_a_branch_brings_its_progress_back() {
    let session = &mut visit(0);
    let us = session.now_us();
    follow(session, 3);
    session.update(Action::SeekTo { us: us - 1_000 });
    session.update(Action::Toggle { server: 3 });
    assert_eq!(counter(session), 1);
    session.update(Action::CycleBranches);
    assert_eq!(counter(session), 4);
}

#[test]
fn undoing_an_experiment_takes_the_lesson_up_again() {
    for experiment in [Action::SetServers { servers: 3 }, Action::ToggleSwitch(Switch::PreVote)] {
        let session = &mut visit(0);
        follow(session, 2);
        session.update(experiment);
        assert_eq!(session.scene().first_steps, Prompt::Suspended);
        session.update(Action::Undo);
        assert_eq!(counter(session), 3);
    }
}

#[test]
fn a_network_that_was_healed_link_by_link_can_be_rewound() {
    let session = &mut visit(0);
    follow(session, 4);
    let cuts = session.world().network().cuts();
    let heals = cuts.map(|(from, to)| Command::Heal { from, to }).collect();
    check(session, Action::DoAll(heals), "was overwritten");
    follow(session, 1);
    assert_eq!(session.scene().first_steps, SUMMARY);
    let before = session.timeline().moment();
    session.update(Action::RewindFirstSteps);
    assert!(session.timeline().moment() < before);
    assert_eq!(session.holds("two servers lead"), Ok(true));
}

#[test]
fn an_early_heal_repeats_the_partition_without_counting_back() {
    let session = &mut visit(0);
    follow(session, 3);
    check(session, Action::Do(Command::HealAll), "stepped down");
    let Prompt::Instruction { number, instruction } = session.scene().first_steps.clone() else {
        panic!("the lesson is over");
    };
    assert!(number == 4 && matches!(instruction, Instruction::CutOff { .. }));
    follow(session, 4);
    assert_eq!(session.scene().first_steps, SUMMARY);
}

#[test]
fn the_ring_leads_to_the_same_conclusions() {
    let session = &mut visit(0);
    check(session, Action::WriteNext, "y=2 is committed, because");
    check(session, Action::Partition(Preset::LeaderInMinority), "two leaders");
    check(session, Action::WriteNextTo { server: 1 }, "with 2 of 5 servers");
    check(session, Action::WriteNext, "z=3 is stuck at S1");
    check(session, Action::Do(Command::HealAll), "z=3 was overwritten");

    // Again, while looking at another tab.
    session.update(Action::Undo);
    session.update(Action::Do(Command::HealAll));
    session.show_first_steps(false);
    watch_after(session, Action::Play);
    session.show_first_steps(true);
    assert!(conclusion(session).contains("z=3 was overwritten"));
}

/// Acts, and watches for a time in which no episode may be told.
#[track_caller]
fn play_freely(session: &mut Session, action: Action, seconds: f64) -> Vec<String> {
    session.update(action);
    session.update(Action::Play);
    let viewing = watch(session, |scene, watched| scene.told.is_some() || watched > seconds);
    assert!(session.is_playing() && session.scene().told.is_none());
    viewing.texts()
}

#[test]
fn a_click_that_was_not_asked_for_ends_the_episode_and_keeps_the_progress() {
    let session = &mut visit(0);
    session.update(BUTTON);
    watch(session, |_, seconds| seconds > 3.0);
    let texts = play_freely(session, Action::Toggle { server: 4 }, 15.0);
    assert_eq!(texts[0], "S4 crashes.");
    assert!(
        texts.iter().any(|text| text.contains("becomes the leader")),
        "{texts:?}"
    );
    assert_eq!((counter(session), session.scene().branches), (2, 0));
    check(session, BUTTON, "y=2 is committed even with S1 and S4 down");
}

#[test]
fn after_a_repetition_no_episode_begins_until_the_cluster_has_settled() {
    let session = &mut visit(0);
    session.update(Action::WriteNext);
    assert!(session.scene().told.is_some());
    play_freely(session, Action::WriteNext, 0.1);
    play_freely(session, Action::WriteNext, 0.1);
    play_freely(session, Action::Toggle { server: 1 }, 30.0);
    check(session, Action::Partition(Preset::LeaderAlone), "two leaders");
}

#[test]
fn each_leader_of_a_partition_is_asked_for_one_write() {
    let session = &mut visit(0);
    follow(session, 3);
    let [new, old] = session.scene().leaders[..] else {
        panic!("two leaders")
    };
    session.update(Action::WriteNextTo { server: old });
    session.update(Action::Play);
    watch(session, |_, seconds| seconds > 1.0);
    check(
        session,
        Action::WriteNextTo { server: new },
        "Only a majority can commit",
    );

    session.update(Action::Undo);
    play_freely(session, Action::WriteNextTo { server: old }, 1.0);
}

#[test]
fn an_instruction_can_be_carried_out_in_several_quick_clicks() {
    let session = &mut visit(0);
    follow(session, 2);
    let leader = session.scene().leader.unwrap();
    play_freely(session, Action::Toggle { server: 1 }, 0.5);
    play_freely(session, Action::ToggleLink { a: leader, b: 1 }, 0.5);
    check(session, Action::Isolate { server: leader }, "two leaders");
}

#[test]
fn hurrying_never_goes_back_in_time() {
    let session = &mut visit(0);
    for _ in 1..INSTRUCTIONS {
        session.update(BUTTON);
        for _ in 0..session.scene().lines.as_ref().unwrap().texts.len() {
            session.update(Action::NextLine);
            assert_eq!(session.timeline().moment(), session.timeline().end());
        }
    }
    assert!(conclusion(session).contains("x=4 was overwritten"));
}

#[test]
fn a_step_is_told_only_once_and_only_under_its_tab() {
    let mut repeated = visit(0);
    check(&mut repeated, Action::WriteNext, "committed");
    let mut elsewhere = visit(0);
    elsewhere.show_first_steps(false);
    for mut session in [repeated, elsewhere] {
        session.update(Action::WriteNext);
        assert_eq!(session.scene().told, None);
        watch_after(&mut session, Action::Play);
        assert!(session.is_playing());
    }
}

#[test]
fn a_command_of_the_embedding_page_is_not_told() {
    let mut session = visit(0);
    session.perform("crash the leader").unwrap();
    watch_after(&mut session, Action::Play);
    assert!(session.is_playing());
}

#[test]
fn a_constant_speed_ends_on_the_conclusion_too() {
    let session = &mut visit(0);
    session.update(Action::SetSlowdown { milli: 100 });
    watch_after(session, BUTTON);
    assert!(conclusion(session).contains("survived"));
}

#[test]
fn a_violation_pauses_an_experiment() {
    let session = &mut visit(0);
    let rule = Rule::from_id("one-vote-per-term").unwrap();
    session.update(Action::Do(Command::SetRule { rule, on: false }));
    session.perform("latency 10 ms").unwrap();
    session.update(Action::Toggle { server: 1 });
    let time_out = |id| Command::TimeOut { server: NodeId(id) };
    session.update(Action::DoAll([2, 3].map(time_out).into()));
    watch_after(session, Action::Play);
    assert!(!session.is_playing());
    assert_eq!(session.scene().selection, Selection::Guarantees);
}

#[test]
fn reading_a_line_again_does_not_change_the_past() {
    for lines_back in 1..=6 {
        let session = &mut visit(0);
        check(session, BUTTON, "survived");
        (0..lines_back).for_each(|_| session.update(Action::Backward));
        check(session, Action::WriteNext, "y=2 is committed");
        assert_eq!(counter(session), 3);
        assert_eq!(session.scene().branches, 0);
    }
}

#[test]
fn page_up_stays_in_the_present_where_lines_cannot_be_stepped() {
    let mut calm = visit(0);
    calm.set_reduced_motion(true);
    let mut constant = visit(0);
    constant.update(Action::SetSlowdown { milli: 10_000 });
    for mut session in [calm, constant] {
        watch_after(&mut session, BUTTON);
        session.update(Action::Backward);
        session.update(Action::WriteNext);
        assert_eq!(session.scene().branches, 0);
    }
}

#[test]
fn a_click_while_reading_a_line_again_ends_the_episode() {
    let session = &mut visit(0);
    check(session, Action::WriteNext, "y=2 is committed, because");
    session.update(Action::Backward);
    play_freely(session, Action::Toggle { server: 3 }, 3.0);
    assert_eq!(counter(session), 2);
}

/// Reloads as the page does, and checks that the guide shows the same.
#[track_caller]
fn reload(session: &mut Session) {
    let shown = |session: &mut Session| {
        let scene = session.scene();
        let lines = scene.lines.as_ref().map(|lines| (lines.texts.clone(), lines.current));
        (scene.told.clone(), scene.first_steps.clone(), lines, session.code())
    };
    let before = shown(session);
    let (mut reloaded, _) = Session::with_code(&session.code()).unwrap();
    reloaded.show_first_steps(true);
    reloaded.restore_instruction(&session.save_instruction(), [false; 4]);
    assert_eq!(shown(&mut reloaded), before);
    *session = reloaded;
}

#[test]
#[ignore = "slow"]
fn a_reload_keeps_the_line_the_conclusion_and_the_instruction() {
    for wait_ms in (0..900).step_by(113) {
        let session = &mut visit(wait_ms);
        for _ in 0..INSTRUCTIONS {
            session.update(BUTTON);
            watch(session, |_, seconds| seconds > wait_ms as f64 / 400.0);
            reload(session);
            watch_after(session, Action::Resume);
            reload(session);
            session.update(Action::Backward);
            reload(session);
            watch_after(session, Action::Play);
        }
        assert!(conclusion(session).contains("its client retried"));
        session.update(Action::RewindFirstSteps);
        reload(session);
        let server = session.scene().leader.unwrap();
        check(session, Action::Crash { server }, "No side has a majority");
    }
}

#[test]
fn a_reload_under_another_tab_keeps_the_pause_before_the_retry() {
    let session = &mut visit(0);
    follow(session, 4);
    session.update(BUTTON);
    session.show_first_steps(false);

    let (mut reloaded, _) = Session::with_code(&session.code()).unwrap();
    reloaded.restore_instruction(&session.save_instruction(), [false; 4]);
    watch_after(&mut reloaded, Action::Play);
    reloaded.show_first_steps(true);
    assert!(conclusion(&mut reloaded).contains("was overwritten"));
}

/// Those releases kept four flags, and began the text with the term of the crashed leader and a deferred step.
#[test]
fn progress_from_earlier_releases_still_opens() {
    let reopen = |session: &Session, flags, text: &str| {
        let (mut reopened, _) = Session::with_code(&session.code()).unwrap();
        reopened.show_first_steps(true);
        reopened.restore_instruction(text, flags);
        reopened
    };
    for (done, flags) in [
        (1, [false, true, false, false]),
        (2, [true, true, false, false]),
        (3, [true, true, false, false]),
        (4, [true, true, true, false]),
        (5, [true, true, true, false]),
    ] {
        let session = &mut visit(0);
        follow(session, done);
        let saved = session.save_instruction();
        let rest = saved.splitn(3, ' ').last().unwrap();
        // The oldest releases saved no text.
        for text in [format!("1 - {rest}"), String::new()] {
            let reopened = &mut reopen(session, flags, &text);
            assert_eq!(counter(reopened), done + 1, "{text}");
            if !text.is_empty() {
                assert_eq!(conclusion(reopened), conclusion(session));
                follow(reopened, INSTRUCTIONS - done);
                assert_eq!(reopened.scene().first_steps, SUMMARY);
            }
        }
    }
    let finished = &mut reopen(&visit(0), [true; 4], "");
    assert!(matches!(
        finished.scene().first_steps,
        Prompt::Finished { sums_up: true, .. }
    ));
}

#[test]
fn a_missing_or_damaged_instruction_is_ignored() {
    for text in [
        "",
        "x",
        "- - 1",
        "- - 0 0 9 9 1 1 - commit",
        "- - 0 0 0 0 0 0 - dance",
        "tasks 9,x,,,,,,99 0 0",
        "left",
    ] {
        let mut session = visit(0);
        session.restore_instruction(text, [false; 4]);
        assert_eq!(session.scene().told, None, "{text}");
    }
}
