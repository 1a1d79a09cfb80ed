//! Which stretch of the history a clip covers. Ranges are in microseconds.
//!
//! `session_after` performs actions at the given milliseconds, in a cluster that S1 leads.

use playground_session::clip::{Clip, Look, SECONDS_MAX, STILLS_MAX};
use playground_session::lesson::LinkTarget;
use playground_session::session::{Action, Session};
use playground_text::Lang;
use raft_core::Rule;
use raft_sim::Command;

use super::{default_film, frames, session_after, with_example, write};
use crate::at_once::AtOnce;
use crate::authoring::played;
use crate::trace::{open, trace_of};

#[test]
fn the_default_is_the_last_action_and_its_consequences_even_if_they_are_still_to_come() {
    let mut session = session_after([(500, write("x", "1")), (800, Action::Crash { server: 1 })]);
    let before = session.scene();
    let mut clip = Clip::of_session(&mut session, Lang::En);
    let range = clip.default_range();
    assert_eq!(*range.start(), 800_000);
    let description = clip.description(&range);
    assert!(
        description.contains("S1 crashed") && description.contains("term 2") && !description.contains("x=1"),
        "{description}"
    );
    let reel = default_film(&mut clip);
    assert!(frames(&mut clip, &reel).len() > 20);
    assert!(session.scene() == before, "making a clip leaves the cluster alone");
}

#[test]
fn a_scenario_with_one_caption_or_none_plays_from_where_its_story_starts() {
    for caption in ["", "\n    say: Elected."] {
        let script = format!("title: Mine\nat 50 ms: time out S2\nwhen S2 leads{caption}\n+50 ms: write x=7");
        let mut session = Session::new(1);
        session.update(Action::OpenExample {
            example: played(&script).example.into(),
            stop: 1,
        });
        let mut clip = Clip::of_session(&mut session, Lang::En);
        let range = clip.default_range();
        // Without the caption, the election only sets the stage.
        let first_command = usize::from(caption.is_empty());
        assert_eq!(
            *range.start(),
            session.timeline().recording().commands[first_command].0.at.0
        );
        let description = clip.description(&range);
        assert!(
            description.contains("x=7") && !description.contains("expected"),
            "{description}"
        );
        assert_eq!(description.contains("Elected."), !caption.is_empty(), "{description}");
    }
}

#[test]
fn automatic_writes_do_not_bury_the_readers_write() {
    let workload = Action::SetWritesPerSecond { writes: 50 };
    let mut clip = Clip::of_session(&mut session_after([(0, workload), (900, write("mine", "1"))]), Lang::En);
    let steps = clip.description(&clip.default_range());
    assert_eq!(
        steps.matches("mine=1").count(),
        2,
        "the request and its answer: {steps}"
    );
    assert!(!steps.contains("appended"), "{steps}");
}

#[test]
fn the_default_skips_an_action_without_any_effect() {
    let switch = Action::Do(Command::SetRule {
        rule: Rule::OneVotePerTerm,
        on: false,
    });
    let mut clip = Clip::of_session(&mut session_after([(500, write("x", "1")), (900, switch)]), Lang::En);
    assert!(clip.description(&clip.default_range()).contains("x=1"));
}

#[test]
fn the_tours_clip_ends_before_its_next_task() {
    let mut session = with_example("tour", Lang::En);
    let example = session.scene().example.clone().expect("the tour").example;
    session.update(Action::OpenExample { example, stop: 3 });
    let mut clip = Clip::of_session(&mut session, Lang::En);
    let description = clip.description(&clip.default_range());
    assert!(
        description.contains("committed") && !description.contains("crashed"),
        "{description}"
    );
}

#[test]
fn a_long_description_keeps_its_ending() {
    let mut session = with_example("commit-own-term-only", Lang::En);
    let example = session.scene().example.clone().expect("it is open").example;
    let mut clip = Clip::of_session(&mut session, Lang::En);
    assert!(
        clip.description(&clip.default_range())
            .ends_with(&*example.stops[3].text)
    );
}

#[test]
fn an_omitted_bound_adapts_to_the_given_one() {
    let clip = Clip::of_session(
        &mut session_after([(500, write("x", "1")), (3_000, Action::Pause)]),
        Lang::En,
    );
    assert_eq!(clip.range(None, Some(400_000)), 0..=400_000);
    assert_eq!(clip.range(Some(2_000_000), None), 2_000_000..=3_000_000);
}

#[test]
fn a_range_that_is_too_long_is_refused_with_the_limit() {
    let mut session = session_after((1..=80).map(|nth| (400 + nth * 100, write("x", &nth.to_string()))));
    let mut clip = Clip::of_session(&mut session, Lang::En);
    let range = 0..=8_500_000;
    let strip_error = clip.strip_at_once(&range, &Look::default()).expect_err("a refusal");
    assert!(clip.reel_at_once(&(0..=u64::MAX), &Look::default()).is_err());

    let captions = "+10 ms: say: Each of these captions takes a few seconds to read.\n".repeat(60);
    let example = played(&format!("title: Long\n{captions}")).example.into();
    session.update(Action::OpenExample { example, stop: 0 });
    let reel = Clip::of_session(&mut session, Lang::En).reel_at_once(&(0..=600_000), &Look::default());
    let film_error = reel.err().expect("a refusal");
    for lang in [Lang::En, Lang::Zh] {
        assert!(film_error.text(lang).contains(&SECONDS_MAX.to_string()));
        assert!(strip_error.text(lang).contains(&STILLS_MAX.to_string()));
    }
}

#[test]
fn the_link_opens_the_start_of_the_clip() {
    let mut clip = Clip::of_session(&mut with_example("split-vote", Lang::En), Lang::En);
    let link = clip.link(&clip.default_range()).expect("a link");
    assert_eq!(link.to_string(), "example=split-vote&step=1");

    // A clip that starts at the second caption links to that caption.
    let choices = clip.choices();
    let &(second_us, _) = choices
        .iter()
        .find(|(_, text)| text.starts_with("The vote is split"))
        .expect("a stop");
    let link = clip.link(&(second_us..=second_us)).expect("a link");
    assert_eq!(link.to_string(), "example=split-vote&step=2");

    // Outside an example, the link carries the recording.
    let mut clip = Clip::of_session(&mut session_after([(800, Action::Crash { server: 1 })]), Lang::En);
    assert!(matches!(
        clip.link(&clip.default_range()),
        Some(LinkTarget::Recording(_))
    ));
}

#[test]
fn a_trace_shows_what_led_to_its_violation() {
    let viewer = open(&trace_of("persist-vote")).expect("a trace");
    let mut clip = Clip::of_trace(&viewer, Lang::En);
    let description = clip.description(&clip.default_range());
    assert!(
        description.contains("S3 restarted") && description.ends_with("S3 voted twice in term 1."),
        "{description}"
    );
    let reel = default_film(&mut clip);
    assert!(frames(&mut clip, &reel).len() > 20);
}
