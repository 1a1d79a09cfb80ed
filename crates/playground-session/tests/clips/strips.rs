//! What a strip shows.

use playground_session::clip::{Clip, Look};
use playground_session::picture::Arrangement;
use playground_session::view::library;
use playground_text::{Lang, Text, problems};

use super::{default_film, frames, session_after, with_example, write};
use crate::at_once::{AtOnce, finish};

#[test]
#[ignore = "slow"]
fn every_example_fits_in_a_clip_and_in_a_strip() {
    for lang in [Lang::En, Lang::Zh] {
        let library = library(lang);
        let examples = library.chapters.iter().flat_map(|chapter| &chapter.examples);
        for example in examples.filter(|example| !example.has_goals()) {
            let mut clip = Clip::of_session(&mut with_example(&example.id, lang), lang);
            let range = clip.default_range();
            assert_eq!(
                Some(*range.end()),
                example.stops.last().map(|stop| stop.us),
                "{}",
                example.id
            );
            assert!(clip.strip_at_once(&range, &Look::default()).is_ok(), "{}", example.id);
        }
    }
}

#[test]
fn a_strip_of_the_logs_alone_has_no_ring() {
    let mut clip = Clip::of_session(&mut with_example("commit-own-term-only", Lang::En), Lang::En);
    let mut strip = |arrangement| {
        let look = Look {
            arrangement,
            has_captions: false,
            ..Look::default()
        };
        clip.strip_at_once(&clip.default_range(), &look)
            .expect("a strip")
            .to_string()
    };
    let ring = strip(Arrangement::RingOnly);
    let logs = strip(Arrangement::LogsOnly);
    assert!(logs.len() < ring.len());
    assert!(logs.contains(">S5</text>"));
    assert_eq!(logs.matches(">committed</text>").count(), 1, "one key for all stills");
}

/// If a caption begins with a label such as “(d)”, the label moves out of the caption and numbers the still.
#[test]
fn a_strip_uses_the_labels_of_its_captions() {
    for lang in [Lang::En, Lang::Zh] {
        let mut clip = Clip::of_session(&mut with_example("commit-own-term-only", lang), lang);
        let strip = clip.strip_at_once(&clip.default_range(), &Look::default());
        let strip = strip.expect("a strip").to_string();
        let (_, drawing) = strip.split_once("</title>").expect("a title");
        assert!(drawing.contains(">d</text>") && !drawing.contains("(d)") && !drawing.contains("（d）"));
    }
}

#[test]
fn what_a_user_has_typed_stays_text() {
    let mut clip = Clip::of_session(&mut session_after([(500, write("x", "<b>&"))]), Lang::En);
    let reel = default_film(&mut clip);
    let strip = clip.strip_at_once(&clip.default_range(), &Look::default());
    let pictures = frames(&mut clip, &reel).concat() + &strip.expect("a strip").to_string();
    assert!(pictures.contains("&lt;b&gt;&amp;"));
    assert!(!pictures.contains("<b>"));
}

#[test]
fn a_checkpoint_cancels_a_strip_or_a_reel_part_way() {
    let mut clip = Clip::of_session(&mut with_example("commit-own-term-only", Lang::En), Lang::En);
    let range = clip.default_range();
    let until_second_picture = async |progress: Text| !progress.text(Lang::En).contains(" 2 of ");
    let strip = finish(clip.strip(&range, &Look::default(), until_second_picture));
    assert_eq!(strip.err(), Some(problems::cancelled()));
    let reel = finish(clip.reel(&range, &Look::default(), until_second_picture));
    assert_eq!(reel.err(), Some(problems::cancelled()));
}
