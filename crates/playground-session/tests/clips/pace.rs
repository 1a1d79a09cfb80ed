//! How long a clip's reel stays on each frame and caption.
//!
//! `session_after` performs actions at the given milliseconds, in a cluster that S1 leads.

use playground_session::clip::{Clip, Look, Reel};
use playground_session::session::Action;
use playground_text::Lang;

use super::{default_film, frames, session_after, with_example};
use crate::at_once::AtOnce;
use crate::controls::Controls;

#[test]
fn elections_that_nobody_can_win_still_make_a_short_clip() {
    let mut session = session_after([1, 2, 3].map(|server| (800, Action::Crash { server })));
    let mut clip = Clip::of_session(&mut session, Lang::En);
    let reel = default_film(&mut clip);

    // The clip shows a failed election and that more follow, rather than ending at the crashes.
    let lines: Vec<String> = captions(&mut clip, &reel).into_iter().map(|(line, _)| line).collect();
    for words in ["term 2", "cannot reach a majority"] {
        assert!(lines.iter().any(|line| line.contains(words)), "{lines:?}");
    }
    assert!(reel.delays_ms().sum::<u64>() <= 30_000);

    session.seek_to_us(*clip.default_range().end());
    assert_eq!(session.timeline().world().leader(), None);
}

#[test]
fn a_clip_shows_the_comparison_that_answers_its_question() {
    let mut clip = Clip::of_session(&mut with_example("compare-term-first", Lang::En), Lang::En);
    let reel = default_film(&mut clip);
    assert!(
        frames(&mut clip, &reel)
            .iter()
            .any(|frame| frame.contains("votes anyway"))
    );
}

#[test]
fn waiting_is_shortened_and_the_loop_rests_at_its_end() {
    let mut clip = Clip::of_session(&mut session_after([(3_000, Action::Pause)]), Lang::En);
    let reel = clip.reel_at_once(&(1_000_000..=3_000_000), &Look::default());
    let delays: Vec<u64> = reel.expect("a reel").delays_ms().collect();
    assert!(
        delays.len() < 80,
        "two seconds of heartbeats take {} frames",
        delays.len()
    );
    assert!(delays.last().is_some_and(|&ms| ms >= 2_500));
}

#[test]
#[ignore = "slow"]
fn a_clip_that_keeps_moving_can_still_be_posted() {
    let faults = (1..=14).map(|nth| match nth % 2 {
        1 => (
            400 * nth,
            Action::Crash {
                server: 1 + nth / 2 % 5,
            },
        ),
        _ => (
            400 * nth,
            Action::Restart {
                server: 1 + (nth - 1) / 2 % 5,
            },
        ),
    });
    let mut clip = Clip::of_session(&mut session_after(faults), Lang::En);
    let look = Look {
        has_captions: false,
        ..Look::default()
    };
    let reels = (1..=28).filter_map(|nth| clip.reel_at_once(&(0..=200_000 * nth), &look).ok());
    let clips: Vec<Vec<u64>> = reels.map(|reel| reel.delays_ms().collect()).collect();
    for (ms, frames_max) in [(0..=30_000, 300), (30_001..=50_000, 500)] {
        let of_length = || clips.iter().filter(|delays| ms.contains(&delays.iter().sum::<u64>()));
        assert!(of_length().all(|delays| delays.len() <= frames_max));
        assert!(
            of_length().any(|delays| !delays.contains(&50)),
            "no clip needed a lower frame rate"
        );
    }
}

/// Each caption of a clip, with how long it stays. A caption is known by its first line.
fn captions(clip: &mut Clip, reel: &Reel) -> Vec<(String, u64)> {
    // A frame is an SVG image, in which the caption's text follows the last group.
    let first_line = |frame: &str| {
        let (_, caption) = frame.rsplit_once("</g>").expect("a picture");
        let (line, _) = caption.split_once("</text>").expect("a caption");
        line.rsplit('>').next().unwrap_or_default().to_owned()
    };
    let mut captions: Vec<(String, u64)> = Vec::new();
    for (frame, ms) in frames(clip, reel).iter().zip(reel.delays_ms()) {
        match (captions.last_mut(), first_line(frame)) {
            (Some((shown, total_ms)), line) if *shown == line => *total_ms += ms,
            (_, line) => captions.push((line, ms)),
        }
    }
    captions
}

#[test]
fn a_caption_stays_long_enough_to_be_read() {
    let mut session = with_example("split-vote", Lang::En);
    let example = session.scene().example.clone().expect("an open example").example;
    let mut clip = Clip::of_session(&mut session, Lang::En);
    let reel = default_film(&mut clip);
    let captions = captions(&mut clip, &reel);
    for stop in &example.stops {
        let shown = captions.iter().find(|(line, _)| stop.text.starts_with(line));
        let (_, ms) = shown.expect("every stop's caption is shown");
        let words_per_minute = stop.text.split(' ').count() as u64 * 60_000 / ms;
        assert!(words_per_minute <= 250, "{}", stop.text);
    }
}

#[test]
fn an_examples_caption_is_replaced_at_the_next_event() {
    let mut clip = Clip::of_session(&mut with_example("split-vote", Lang::En), Lang::En);
    let reel = default_film(&mut clip);
    let lines: Vec<String> = captions(&mut clip, &reel).into_iter().map(|(line, _)| line).collect();
    assert!(
        lines[0].starts_with("S5 crashes"),
        "the author's first line opens the clip: {lines:?}"
    );
    let split_vote = lines
        .iter()
        .position(|line| line.starts_with("The vote is split"))
        .expect("a stop");
    assert!(lines[split_vote + 1].starts_with("Nobody wins term 1"), "{lines:?}");
}
