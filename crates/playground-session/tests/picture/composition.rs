//! Where a figure seats its clients, and how a clip is framed.

use playground_session::clip::{Clip, Look};
use playground_session::picture::Picture;

use super::figures::{example, session_at_stop};
use super::*;
use crate::at_once::AtOnce;

const README_CLIPS: [(&str, Lang); 2] = [
    (include_str!("../../../../docs/clip.raft"), Lang::En),
    (include_str!("../../../../docs/clip.zh.raft"), Lang::Zh),
];

/// Each frame of a script's clip, with its delay.
fn film(script: &str, lang: Lang) -> Vec<(Element, u64)> {
    let mut clip = Clip::of_story(&mut session_at_stop(example(script).unwrap(), 0), lang);
    let reel = clip.reel_at_once(&clip.default_range(), &Look::default()).unwrap();
    (0..)
        .map_while(|nth| clip.frame(&reel, nth))
        .zip(reel.delays_ms())
        .collect()
}

#[test]
fn each_client_sits_on_its_servers_side_of_the_wall() {
    let script = "version: 2\ntitle: Two leaders\nservers: 3\nleader: S1
at 0 ms: write x=1 by c2 to S1
when everybody has x=1: partition S1 | S2, S3; time out S2
when S2 leads: write x=2 by c2 to S2; read x by c1 to S1
+5 ms: say: Each client asks another leader.";
    let scene = session_at_stop(example(script).unwrap(), 0).scene();
    for size in [(838.0, 453.0), (670.0, 344.0), (620.0, 460.0), (382.0, 316.0)] {
        let ring = Picture::new(&scene, size, Layers::DEFAULT, Lang::En).ring;
        for id in [1, 2] {
            let distance = |server| ring.client(id).unwrap().center().distance(ring.center(server));
            assert!(
                (1..=3).all(|other| distance(id) <= distance(other)),
                "C{id} at {size:?}"
            );
        }
    }
}

#[test]
fn a_client_stays_on_its_side_of_the_wall_on_a_phone() {
    let script = "version: 2\ntitle: Two sides\nleader: S1
at 0 ms: partition S1, S2 | S3, S4, S5; write x=1 by c1 to S1; time out S4
when S4 leads: write x=2 by c2 to S4
when c2 was told x=2: say: Only the majority commits.";
    let scene = session_at_stop(example(script).unwrap(), 0).scene();
    for size in [(300.0, 352.0), (300.0, 416.0), (316.0, 448.0), (364.0, 416.0)] {
        let ring = Picture::new(&scene, size, Layers::DEFAULT, Lang::En).ring;
        for (id, side) in [(1, 1..=2), (2, 3..=5)] {
            let distance = |server: &u64| ring.client(id).unwrap().center().distance(ring.center(*server));
            let nearest = (1..=5).min_by(|one, other| distance(one).total_cmp(&distance(other)));
            assert!(side.contains(&nearest.unwrap()), "C{id} at {size:?}");
        }
    }
}

#[test]
fn clients_can_have_any_numbers_and_words_add_none() {
    let script = "version: 2\ntitle: Gaps\nleader: S1
at 0 ms: write x=1 by c2; write y=1 by c5
    narrate: C3 does nothing.
+60 ms: say: Done.";
    let frames = film(script, Lang::En);
    let shows = |text: &str| {
        frames
            .iter()
            .any(|(frame, _)| words(frame).iter().any(|word| word.text.ends_with(text)))
    };
    assert_eq!(["client C2", "client C5", "C3"].map(shows), [true, true, false]);
}

#[test]
fn the_readmes_clips_are_short_and_wide_and_move_at_once() {
    for (script, lang) in README_CLIPS {
        let frames = film(script, lang);
        let (first, held_ms) = &frames[0];
        assert!(*held_ms < 1_000);
        assert!(frame(first).width > 1.2 * frame(first).height);
        assert!((13_000..17_000).contains(&frames.iter().map(|(_, ms)| ms).sum::<u64>()));
    }
}

#[test]
fn a_clips_only_entry_stays_beside_its_server() {
    let (script, lang) = README_CLIPS[0];
    let frames = film(script, lang);
    let words = words(&frames[frames.len() - 1].0);
    let places = |text: String| {
        words
            .iter()
            .filter(move |word| word.text == text)
            .map(|word| word.bounds.center())
    };
    for name in (1..=5).flat_map(|server| places(format!("S{server}"))) {
        assert!(
            places("x=1".to_owned()).any(|entry| entry.distance(name) < 100.0),
            "{name:?}"
        );
    }
}

#[test]
fn a_clips_words_stay_away_from_its_edges() {
    for (script, lang) in README_CLIPS {
        for (svg, _) in film(script, lang) {
            let inner = frame(&svg).grown(-10.0);
            let is_above_caption = |word: &Word| word.bounds.top < inner.bottom() - 30.0;
            for Word { text, bounds, .. } in words(&svg).into_iter().filter(is_above_caption) {
                let is_inside = bounds.top >= inner.top && bounds.left >= inner.left && bounds.right() <= inner.right();
                assert!(is_inside, "{text} at {bounds:?}");
            }
        }
    }
}

#[test]
fn a_lone_index_appears_only_if_the_words_name_it() {
    for (caption, count) in [
        ("Everybody has it.", 0),
        ("Entry 3 is next.", 0),
        ("Everybody has entry 2.", 5),
    ] {
        let script =
            format!("title: One\nleader: S1\nhide: no-ops\nat 0 ms: write x=1\nwhen everybody has x=1: say: {caption}");
        let mut session = session_at_stop(example(&script).unwrap(), 0);
        session.update(Action::GoToStop(0));
        let svg = draw(&mut session, &still(Still::SIZE, Lang::En));
        assert_eq!(words(&svg).iter().filter(|word| word.text == "2").count(), count);
    }
}
