//! Stepping through a lesson with the two keys of a presenter's remote.
//!
//! A lesson is a list of moments. `at_stop(id, n)` is a moment at an example's nth caption, and `recording(server)` is
//! one from a cluster in which that server has crashed. `Class` stands in for the page. Its `screen` returns the
//! current moment's index and what is shown, and `press_until_end` collects the screens while a key still has an
//! effect.
//!
//! An *experiment* is a change that the class makes to the cluster, which takes it out of the lesson.

use super::*;

/// In a lesson made from a built-in course, the keys show every caption exactly once, in order.
#[test]
fn remote_visits_every_caption_both_ways() {
    let library = LIBRARY.with(Rc::clone);
    let course = library.courses().next().unwrap();
    let course_lesson = Lesson::of_course(course);
    assert_eq!(course_lesson.name(Some(&library), Lang::En), *course.title);
    let targets: Vec<LinkTarget> = course_lesson
        .moments
        .iter()
        .map(|moment| moment.target.clone())
        .collect();
    let mut class = Class::new(&targets);

    // Each example is one moment, which includes the example's variant with the rule on.
    let mut captions = Vec::new();
    for (nth, example) in course.examples.iter().enumerate() {
        for part in [Some(example), example.with_rule.as_ref()].into_iter().flatten() {
            captions.extend((1..=part.stops.len()).map(|caption| at_moment(nth, at_stop(&part.id, caption))));
        }
    }
    assert_eq!(class.press_until_end(Key::Forward), captions);
    assert!(class.progress().is_over());
    captions.reverse();
    assert_eq!(class.press_until_end(Key::Back), captions);
}

#[test]
fn remote_goes_back_through_every_caption_of_the_teachers_own_example() {
    let steps = ["1 s", "2 s", "3 s", "4 s"].map(|time| format!("at {time}:\n  say: It is {time}.\n"));
    let id = example_name(&format!("title: Mine\n{}", steps.concat()));
    let mut class = Class::new(&[at_stop(&id, 1), at_stop(&id, 3), at_stop("partition", 4)]);
    let mut shown = class.press_until_end(Key::Forward);
    assert_eq!(shown[3], at_moment(1, at_stop(&id, 4)));
    shown.reverse();
    assert_eq!(class.press_until_end(Key::Back), shown);
}

#[test]
fn remote_goes_back_to_a_moments_time_if_no_caption_follows_it() {
    let id = example_name("title: Mine\nat 1 s:\n  say: Watch.\n").into();
    let (stop_number, us) = (1, Some(1_500_000));
    let first = LinkTarget::Example { id, stop_number, us };
    let mut progress = LessonProgress::new(lesson(&[first.clone(), at_stop("roles", 1)])).unwrap();
    progress.go_to(1);
    let remote = Remote {
        session: &Session::new(1),
        open: None,
        library: None,
        has_audience: true,
    };
    assert_eq!(remote.backward(Some(&mut progress)), Some(Navigation::Open(first)));
}

#[test]
fn a_moment_ends_with_its_example_or_at_the_next_moment() {
    let example = example_with_rule_off();
    let last_caption = example.stops.len();
    let targets = [
        recording(1),
        at_stop("partition", 1),
        at_stop("partition", 3),
        at_stop("partition", 3),
        at_stop(&example.id, last_caption),
        recording(2),
    ];
    let mut class = Class::new(&targets);
    let mut shown = class.press_until_end(Key::Forward);

    // The press that starts a recording repeats the screen, because no time passes in this test.
    shown.dedup();
    let moment_indexes: Vec<usize> = shown.iter().filter_map(|screen| screen.moment).collect();
    // Moment 1 covers two captions. Moment 2 covers one, because moment 3 begins at the same caption.
    assert_eq!(moment_indexes[..5], [0, 1, 1, 2, 3]);

    // Each moment begins at its own target.
    for (nth, target) in targets.iter().enumerate() {
        let first_screen = shown.iter().find(|screen| screen.moment == Some(nth)).unwrap();
        assert_eq!(first_screen.target, *target);
    }
    // Moment 4 begins at an example's last caption and continues into the variant with the rule on.
    assert!(shown.contains(&at_moment(4, at_stop(&example.id_with_rule(), 1))));
    // All moments are marked as finished.
    assert_eq!(class.progress().ticked(), [true; 6]);

    // The back key shows the same screens in reverse.
    assert!(class.press_until_end(Key::Back).iter().rev().eq(&shown));
}

/// To answer a student's question, the teacher experiments or opens another example, and then resumes the lesson.
#[test]
fn one_key_leads_back_from_a_question() {
    let mut class = Class::new(&[at_stop("partition", 2), recording(1), recording(2)]);

    // After an experiment, either key returns to the lesson, in an example (0) as well as in a recording (1).
    for nth in [0, 1] {
        let target = class.progress.as_mut().unwrap().go_to(nth);
        class.navigate(target.map(Navigation::Open));
        for key in [Key::Forward, Key::Back] {
            let before = class.screen();
            for action in [Action::StepBack, Action::Toggle { server: 3 }, Action::Play] {
                class.act(action);
            }
            class.session.tick(LONG_FRAME_US);
            assert!(class.progress().has_left());
            class.press(key);
            assert_eq!(class.screen(), before);
            assert!(!class.progress().has_left());
        }
    }

    // If a key is pressed by accident, undo brings the experiment back.
    class.act(Action::Toggle { server: 4 });
    let experiment = class.session.code();
    class.press(Key::Forward);
    class.act(Action::Undo);
    assert_eq!(class.session.code(), experiment);

    // Another example is shown to its end first.
    let example = class.library.find("split-vote").unwrap();
    let stops = example.stops.len();
    class.act(Action::OpenExample { example, stop: 0 });
    let shown = class.press_until_end(Key::Forward);
    assert_eq!(shown[stops - 1], at_moment(1, at_stop("split-vote", stops)));
    // Each recording appears twice: once when it opens, and once when it starts to play.
    assert_eq!(
        shown[stops..],
        [
            at_moment(1, recording(1)),
            at_moment(1, recording(1)),
            at_moment(2, recording(2)),
            at_moment(2, recording(2))
        ]
    );
}

#[test]
fn the_remote_plays_a_moment_of_the_teachers_own_cluster() {
    let mut class = Class::new(&[recording(1), recording(2)]);

    // Once the first moment is playing, the back key rewinds it and the forward key goes on to the second.
    for (key, expected) in [
        (Key::Back, at_moment(0, recording(1))),
        (Key::Forward, at_moment(1, recording(2))),
    ] {
        let before_us = class.session.now_us();
        assert!(!class.session.is_playing());

        class.press(Key::Forward);
        class.session.tick(LONG_FRAME_US);
        assert!(class.session.now_us() > before_us);
        assert_eq!(class.progress().nth(), 0);

        class.press(key);
        assert_eq!(class.screen(), expected);
    }
}

/// Neither key gets stuck at a moment that waits for the user or cannot be opened.
#[test]
fn remote_passes_tours_puzzles_and_missing_examples() {
    let puzzle = LinkTarget::Puzzle {
        id: "a-tie".into(),
        proof: None,
    };
    let mut class = Class::new(&[at_stop("tour", 1), puzzle, at_stop("no-such-example", 1), recording(1)]);
    for key in [Key::Forward, Key::Back] {
        let moment_indexes: BTreeSet<_> = class
            .press_until_end(key)
            .into_iter()
            .filter_map(|screen| screen.moment)
            .collect();
        assert_eq!(moment_indexes, BTreeSet::from([0, 1, 2, 3]));
    }
}

#[test]
fn remote_without_a_lesson_goes_through_examples() {
    let example = example_with_rule_off();
    let mut class = Class::new(&[]);
    class.has_audience = false;
    class.navigate(Some(Navigation::Open(at_stop(&example.id, example.stops.len()))));

    // From the last caption, the forward key goes through the variant with the rule on and into the next example.
    let mut shown = vec![class.screen()];
    for _ in 0..=example.with_rule.as_ref().unwrap().stops.len() {
        class.press(Key::Forward);
        shown.push(class.screen());
    }
    assert_eq!(shown[1].target, at_stop(&example.id_with_rule(), 1));
    assert_eq!(
        shown.pop().unwrap().target,
        at_stop(&class.library.after(&example.id).unwrap().id, 1)
    );

    // The back key retraces those screens.
    for before in shown.into_iter().rev() {
        class.press(Key::Back);
        assert_eq!(class.screen(), before);
    }

    // Without an audience, the key neither ends the reader's experiment nor reveals a solution.
    class.act(Action::Toggle { server: 1 });
    class.press(Key::Forward);
    assert!(class.open_example().unwrap().has_left);

    class.navigate(Some(Navigation::Open(at_stop("a-tie", 1))));
    class.press(Key::Forward);
    assert!(class.open_example().unwrap().is_attempt());
}

#[test]
fn a_reload_keeps_the_lesson_the_experiment_and_the_way_back() {
    let mut class = Class::new(&[recording(1), at_stop("partition", 2)]);
    // Play the recording, open the example at caption 2, and go on to caption 3. Then experiment.
    for _ in 0..3 {
        class.press(Key::Forward);
    }
    class.act(Action::Toggle { server: 3 });

    // Save the visit and read it back.
    let scene = class.session.scene();
    let visit = Visit {
        progress: class.progress.clone(),
        is_lecture: true,
        first_steps: [false, true, true, false],
        ..Visit::of(&class.session, &scene)
    };
    let restored = Visit::read(&visit.write()).unwrap();
    assert_eq!(restored, visit);

    // A new page restores the experiment, and the forward key returns to the lesson.
    let mut reloaded = Class::new(&[]);
    reloaded.navigate(restored.target.map(Navigation::Open));
    reloaded.session.leave_example_for(&restored.experiment.unwrap());
    reloaded.progress = restored.progress;
    assert_eq!(reloaded.session.code(), class.session.code());
    assert!(reloaded.open_example().unwrap().has_left);
    reloaded.press(Key::Forward);
    assert_eq!(reloaded.screen(), at_moment(1, at_stop("partition", 3)));
    assert_eq!(reloaded.progress.unwrap().ticked(), [true, false]);
}

#[test]
fn a_visit_saved_by_another_version_is_ignored() {
    assert_eq!(Visit::read("visit 2\t\n"), None);
}
