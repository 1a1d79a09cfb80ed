//! The key below the ring is one row, and explains the unlabeled marks of the current step.

use std::rc::Rc;

use playground_session::layout::Point;
use playground_session::model::{Layers, Role};
use playground_session::palette::{TERMS, term_color};
use playground_session::picture::{Clock, Glyph, Mark, Picture, Shape};
use playground_session::session::{Action, Session};
use playground_session::view::library;
use playground_text::{Lang, picture as words};

use super::figures::example;
use super::layout::{ARTICLE, PHONE, at_every_stop};

/// A write in each of two terms, with an election and a partition between them.
const TWO_TERMS: &str = "version: 2
title: Two terms
leader: S1
at 0 ms: write x=1 by c1 to S1
when everybody has x=1
    say: One.
+10 ms: partition S1, S2 | S3, S4, S5
    write x=2 by c1 to S1
    time out S3
when S3 leads: write y=3 by c2 to S3
when S3 has y=3
    say: Two.
";

fn at_step(stop: usize) -> Session {
    let mut session = Session::new(1);
    let example = Rc::new(example(TWO_TERMS).unwrap());
    session.update(Action::OpenExample { example, stop });
    session.update(Action::GoToStop(stop));
    session
}

fn picture(session: &mut Session, size: (f64, f64), lang: Lang) -> Picture {
    Picture::new(&Layers::DEFAULT.ring_of(&session.scene()), size, Layers::DEFAULT, lang)
}

/// The key's samples and words, each with its center.
fn stamps(picture: &Picture) -> impl Iterator<Item = (&Glyph, Point)> {
    picture.key_marks().iter().filter_map(|mark| match mark {
        Mark::Stamp { glyph, at, .. } => Some((glyph, *at)),
        _ => None,
    })
}

fn meanings(picture: &Picture) -> Vec<String> {
    let meaning = |(glyph, _): (&Glyph, Point)| match glyph {
        Glyph::Text { text, .. } => Some(text.clone()),
        _ => None,
    };
    stamps(picture).filter_map(meaning).collect()
}

fn explains_dots(picture: &Picture, lang: Lang) -> bool {
    let wordings = [words::key_copy(), words::key_vote_or_copy()].map(|text| text.text(lang));
    meanings(picture).iter().any(|meaning| wordings.contains(meaning))
}

fn is_one_row(picture: &Picture) -> bool {
    let boxes: Vec<_> = stamps(picture).map(|(glyph, at)| glyph.bounds(at)).collect();
    let is_level = |y: f64| (y - boxes[0].center().y).abs() < 0.1;
    boxes
        .iter()
        .all(|&bounds| is_level(bounds.center().y) && picture.ring.frame.overhang(bounds) <= 0.0)
}

#[test]
fn a_crowded_key_is_one_row_that_explains_the_entries_and_the_dots() {
    for lang in [Lang::En, Lang::Zh] {
        for size in [ARTICLE, PHONE] {
            let picture = picture(&mut at_step(1), size, lang);
            let meanings = meanings(&picture);
            assert!(is_one_row(&picture), "{meanings:?}");
            assert_eq!(
                meanings[..2],
                [words::key_committed(), words::key_uncommitted()].map(|text| text.text(lang))
            );
            assert!(explains_dots(&picture, lang), "{meanings:?}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn at_every_caption_the_key_is_one_row_and_explains_a_count_of_copies() {
    for lang in [Lang::En, Lang::Zh] {
        at_every_stop(lang, |session| {
            let scene = Layers::DEFAULT.ring_of(&session.scene());
            let clock = Clock::at(session.now_us());
            let mut problems = Vec::new();
            for size in [ARTICLE, PHONE] {
                let picture = picture(session, size, lang);
                let counts_write = scene.activity.copies.iter().any(|copies| {
                    let leader = &scene.servers[copies.leader as usize - 1];
                    leader.role == Role::Leader
                        && copies.entry.as_ref().is_some_and(|entry| !entry.is_no_op())
                        && !copies.tally.groups.is_empty()
                        && !picture.tally_wordings(&scene, leader, clock).is_empty()
                });
                let has_key = picture.key_height_px().is_some();
                if !is_one_row(&picture) || (counts_write && has_key && !explains_dots(&picture, lang)) {
                    problems.push(format!("{:?} at {size:?}", meanings(&picture)));
                }
            }
            problems
        });
    }
}

#[test]
fn the_samples_have_a_terms_color_only_if_all_entries_have_it() {
    let colors_of_terms = |stop| {
        let picture = picture(&mut at_step(stop), ARTICLE, Lang::En);
        let samples = stamps(&picture).flat_map(|(glyph, _)| glyph.shapes());
        let fills = samples.filter_map(|shape| match shape {
            Shape::Path { fill, .. } => fill,
            Shape::Label(_) => None,
        });
        let mut lines: Vec<_> = fills
            .filter(|fill| TERMS.iter().any(|term| term.line == *fill))
            .collect();
        lines.dedup();
        lines
    };
    assert_eq!(colors_of_terms(0), [term_color(1).line]);
    assert_eq!(colors_of_terms(1), []);
}

#[test]
fn the_key_leaves_out_the_messages_that_have_words() {
    let meanings = meanings(&picture(&mut at_step(1), ARTICLE, Lang::En));
    for labeled in [words::key_vote_request(), words::vote(), words::key_stored()] {
        assert!(!meanings.contains(&labeled.text(Lang::En)), "{meanings:?}");
    }
}

#[test]
fn the_key_lists_the_marks_of_the_current_step_and_changes_only_with_it() {
    let mut session = Session::new(1);
    let example = library(Lang::En).find("partition").unwrap();
    session.update(Action::OpenExample { example, stop: 0 });
    let mut has_votes = Vec::new();
    for _ in 0..4 {
        let mut keys = Vec::new();
        loop {
            let picture = Picture::new(&session.scene(), (382.0, 316.0), Layers::DEFAULT, Lang::En);
            keys.push(meanings(&picture));
            if !session.is_playing() {
                break;
            }
            session.tick(250_000);
        }
        keys.dedup();
        assert_eq!(keys.len(), 1, "{keys:#?}");
        has_votes.push(keys[0].iter().any(|meaning| meaning.starts_with("vote")));
        session.update(Action::NextStop);
    }
    assert_eq!(has_votes, [false, true, false, false]);
}
