//! Texts do not pile up while they move.

use std::rc::Rc;

use playground_session::model::example::Example;
use playground_session::model::{Layers, Scene};
use playground_session::picture::{Clock, Mark, Picture};
use playground_session::session::{Action, Player, Session};
use playground_text::Lang;

use super::examples;
use super::passages::watch_script;
use crate::picture::layout::stamped_texts;

/// The ring's area in a 680-pixel column, on a laptop and on a phone.
const SIZES: [(f64, f64); 3] = [(670.0, 344.0), (838.0, 453.0), (382.0, 316.0)];
const FRAME_US: u64 = 200_000;
/// The aim is 3%.
const PERCENT_MAX: f64 = 4.0;
/// Fainter marks have receded, and their texts do not count.
const OPACITY_MIN: f64 = 0.6;
/// Texts that overlap by less still read well.
const OVERLAP_MAX: f64 = 3.0;

/// The first two texts on the canvas that lie on each other.
fn pile(picture: &Picture, scene: &Scene, now_us: u64) -> Option<String> {
    let mut marks = picture.marks(scene, Clock::at(now_us));
    marks.retain(|mark| matches!(mark, Mark::Stamp { opacity, .. } if *opacity >= OPACITY_MIN));
    let words = stamped_texts(&marks);
    words.iter().enumerate().find_map(|(nth, word)| {
        let other = words[..nth]
            .iter()
            .find(|other| other.bounds.overlap(word.bounds) > OVERLAP_MAX)?;
        Some(format!("“{}” on “{}”", word.text, other.text))
    })
}

/// For each frame of an example's films, its first pile.
fn frames(example: &Rc<Example>, size: (f64, f64), lang: Lang) -> Vec<Option<String>> {
    let layers = example.presentation.layers.unwrap_or(Layers::DEFAULT);
    let mut session = Session::new(1);
    session.watch(layers, lang.into());
    session.update(Action::OpenExample {
        example: Rc::clone(example),
        stop: 0,
    });
    let mut picture = Picture::new(&layers.ring_of(&session.scene()), size, layers, lang);
    let mut frames = Vec::new();
    for _ in &example.stops {
        while session.is_playing() {
            let scene = layers.ring_of(&session.scene_while_playing());
            picture = picture.updated(&scene, size, layers, lang);
            frames.push(pile(&picture, &scene, session.now_us()));
            session.tick(FRAME_US);
        }
        session.update(Action::NextStop);
    }
    frames
}

#[test]
#[ignore = "slow"]
fn few_moving_frames_of_any_example_have_a_pile() {
    let mut problems = Vec::new();
    for (lang, size) in [
        (Lang::En, SIZES[0]),
        (Lang::En, SIZES[1]),
        (Lang::En, SIZES[2]),
        (Lang::Zh, SIZES[0]),
    ] {
        for example in examples(lang).filter(|example| !example.has_goals()) {
            let frames = frames(&example, size, lang);
            let piles: Vec<&String> = frames.iter().flatten().collect();
            let percent = 100.0 * piles.len() as f64 / frames.len() as f64;
            if percent > PERCENT_MAX {
                problems.push(format!(
                    "{} {lang:?} at {}: {percent:.1}%, such as {:?}",
                    example.id,
                    size.0,
                    &piles[..piles.len().min(6)]
                ));
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn messages_that_travel_together_are_counted_until_playback_pauses() {
    let viewing = watch_script(
        "at 0 ms: write x=1 by c1 to S1; write y=2 by c2 to S1; write z=3 by c3 to S1\n\
         when S1 logged z=3\n  narrate: S1 sends three entries.\n+9 ms: say: Done.",
    );
    let mut scenes = viewing.lines[0].scenes.iter();
    let playing = scenes
        .rfind(|scene| scene.playing && scene.messages.len() >= 6)
        .unwrap();
    let now_us = playing.messages.last().unwrap().sent_us + 5_000;
    let paused = Scene {
        playing: false,
        ..(**playing).clone()
    };
    let picture = Picture::new(playing, SIZES[1], Layers::DEFAULT, Lang::En);
    let counts = |scene| {
        let words = stamped_texts(&picture.marks(scene, Clock::at(now_us)));
        let counts = words.iter().filter(|word| word.text == "+2").count();
        (
            counts,
            words
                .iter()
                .filter(|word| word.message.is_some() && word.text.contains('='))
                .count(),
        )
    };
    assert_eq!([counts(playing), counts(&paused)], [(2, 2), (0, 6)]);
}
