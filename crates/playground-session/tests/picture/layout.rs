//! No text is covered or leaves the frame, and messages keep to their links.
//!
//! Sizes are (width, height) in pixels.
//!
//! A *stamp* is a mark that draws a glyph, such as a message or an icon. A *still* describes an SVG image of one
//! moment.

use playground_session::layout::{Detail, Point, Ring, RingSpec, SERVERS_MAX};
use playground_session::model::{Actor, Layers, Scene};
use playground_session::picture::svg::Element;
use playground_session::picture::{Arrangement, Clock, Glyph, Mark, Picture, Shape, Still};
use playground_session::session::{Action, Session};
use playground_session::view::library;
use playground_text::Lang;

use super::{Word, draw, frame, session_at, still, words};
use crate::controls::Controls;

/// A projector, two laptops, the default embed, an example in an article, and three phones.
const SIZES: [(f64, f64); 8] = [
    (950.0, 860.0),
    TALL_LAPTOP,
    LAPTOP,
    EMBED,
    ARTICLE,
    (382.0, 371.0),
    PHONE,
    (312.0, 260.0),
];
/// The ring's area in a 1366x650 window, in a 680-pixel column and in a 390x664 window.
pub(super) const LAPTOP: (f64, f64) = (838.0, 453.0);
pub(super) const ARTICLE: (f64, f64) = (670.0, 344.0);
pub(super) const PHONE: (f64, f64) = (382.0, 316.0);

const TALL_LAPTOP: (f64, f64) = (632.0, 580.0);
const EMBED: (f64, f64) = (710.0, 478.0);

fn spec((width, height): (f64, f64), servers: usize) -> RingSpec {
    RingSpec {
        width,
        height,
        servers,
        has_logs: true,
        has_footer: true,
        clients: 1,
        ..RingSpec::default()
    }
}

/// Describes each label that leaves the frame or overlaps another label.
pub(super) fn collisions(svg: &Element) -> Vec<String> {
    let labels: Vec<Word> = words(svg);
    let mut found = Vec::new();
    for (nth, label) in labels.iter().enumerate() {
        if frame(svg).overhang(label.bounds) > 0.0 {
            found.push(format!("“{}” leaves the frame", label.text));
        }
        let covered = labels[..nth].iter().filter(|other| other.bounds.overlaps(label.bounds));
        found.extend(covered.map(|other| format!("“{}” overlaps “{}”", label.text, other.text)));
    }
    found
}

/// Runs `check` at every stop (caption) of every example and puzzle, and fails with all the problems that it returns.
pub(super) fn at_every_stop(lang: Lang, mut check: impl FnMut(&mut Session) -> Vec<String>) {
    let mut stops = 0;
    let mut problems = Vec::new();
    for chapter in library(lang).chapters.iter().filter(|chapter| !chapter.is_course) {
        for example in &chapter.examples {
            let mut session = Session::new(1);
            session.update(Action::OpenExample {
                example: example.clone(),
                stop: 0,
            });
            for stop in 0..example.stops.len() {
                session.update(Action::GoToStop(stop));
                let found = check(&mut session).into_iter();
                problems.extend(found.map(|what| format!("{}&step={}: {what}", example.id, stop + 1)));
                stops += 1;
            }
        }
    }
    // Guard against passing because hardly anything was checked.
    assert!(stops > 200, "{stops}");
    assert!(
        problems.is_empty(),
        "{} in {stops} stops:\n{}",
        problems.len(),
        problems.join("\n")
    );
}

/// Checks for colliding labels at all `SIZES`, and in two arrangements of a saved image with all layers on.
fn assert_labels_are_clear(lang: Lang) {
    at_every_stop(lang, |session| {
        let plain = SIZES.map(|size| still(size, lang));
        let saved = [Arrangement::LogsBelow, Arrangement::Slide].map(|arrangement| Still {
            arrangement,
            layers: Layers::ALL,
            ..still(Still::SIZE, lang)
        });
        let mut problems = Vec::new();
        for still in plain.into_iter().chain(saved) {
            for collision in collisions(&draw(session, &still)) {
                problems.push(format!("{collision} at {:?}, {:?}", still.size, still.arrangement));
            }
        }
        problems
    });
}

#[test]
#[ignore = "slow"]
fn english_labels_are_clear_at_every_stop() {
    assert_labels_are_clear(Lang::En);
}

#[test]
#[ignore = "slow"]
fn chinese_labels_are_clear_at_every_stop() {
    assert_labels_are_clear(Lang::Zh);
}

/// As in the replay of the experiment on downtime, no message reaches one of the servers.
#[test]
fn the_label_of_a_one_way_cut_is_not_on_another_cut_link() {
    let mut labels = 0;
    for deaf in 1..=5 {
        let others: Vec<u64> = (1..=5).filter(|&server| server != deaf).collect();
        let cuts = others.iter().map(|from| format!("at 1 ms: cut S{from} -> S{deaf}"));
        let mut session = session_at(&cuts.collect::<Vec<_>>().join("\n"), 2);
        for (size, lang) in SIZES.into_iter().flat_map(|size| [(size, Lang::En), (size, Lang::Zh)]) {
            let words = words(&draw(&mut session, &still(size, lang)));
            let Some(label) = words.iter().find(|word| word.text.contains('→')) else {
                continue;
            };
            labels += 1;
            let center = |server: u64| {
                let name = words.iter().find(|word| word.text == format!("S{server}"));
                name.unwrap().bounds.center()
            };
            for &from in others
                .iter()
                .filter(|from| !label.text.starts_with(&format!("S{from}")))
            {
                // A server's name is above its center, so allow for half a line.
                let core = label.bounds.grown(-5.0);
                assert!(
                    !core.is_crossed_by(center(from), center(deaf)),
                    "{} at {size:?}",
                    label.text
                );
            }
        }
    }
    assert!(labels >= 50, "most pictures have room for a label: {labels}");
}

/// Every text in the picture, with the message that it belongs to.
pub(crate) fn texts(picture: &Picture, scene: &Scene, marks: &[Mark]) -> Vec<Word> {
    let mut words = labels_in(picture.barriers(&scene.links), Point::ORIGIN, None);
    words.extend(labels_in(picture.empty_seats(), Point::ORIGIN, None));
    words.extend(stamped_texts(marks));
    for server in scene.servers.iter() {
        let center = picture.ring.center(server.id);
        words.extend(labels_in(picture.server_face(server), center, None));
        words.extend(labels_in(picture.title(server), Point::ORIGIN, None));
    }
    words
}

/// The texts on the canvas.
pub(crate) fn stamped_texts(marks: &[Mark]) -> Vec<Word> {
    let mut words = Vec::new();
    for mark in marks {
        if let Mark::Stamp { glyph, at, message, .. } = mark {
            words.extend(labels_in(glyph.shapes(), *at, *message));
        }
    }
    words
}

/// The labels among shapes that are drawn relative to `origin`, and that belong to `message` if one is given.
fn labels_in(shapes: impl IntoIterator<Item = Shape>, origin: Point, message: Option<u64>) -> Vec<Word> {
    /// Bounds shrink by this much, so that merely touching a label does not count as covering it.
    const TOLERANCE: f64 = 0.5;
    let mut words = Vec::new();
    for shape in shapes {
        if let Shape::Label(label) = shape {
            words.push(Word {
                bounds: label.bounds().moved(origin).grown(-TOLERANCE),
                text: label.text,
                message,
            });
        }
    }
    words
}

/// The texts that a message, an arrowhead or the mark of a lost message covers.
fn covered_texts(picture: &Picture, scene: &Scene, now_us: u64) -> Vec<String> {
    let marks = picture.marks(scene, Clock::at(now_us));
    let covered = texts(picture, scene, &marks)
        .into_iter()
        .filter(|word| marks.iter().any(|mark| covers(mark, word)));
    covered
        .map(|word| format!("“{}” is covered at a width of {}", word.text, picture.ring.spec.width))
        .collect()
}

/// Whether a mark hides a text. A message does not hide its own label, and lines hide nothing.
fn covers(mark: &Mark, word: &Word) -> bool {
    match mark {
        Mark::Stamp { glyph, at, message, .. } => {
            let is_other_message = message.is_some() && *message != word.message;
            (is_other_message || matches!(glyph, Glyph::Icon { .. })) && glyph.bounds(*at).overlaps(word.bounds)
        }
        Mark::Triangle { corners, .. } => corners.iter().any(|&corner| word.bounds.distance(corner) == 0.0),
        Mark::Arc { .. } | Mark::Curve { .. } => false,
    }
}

#[test]
#[ignore = "slow"]
fn no_message_or_effect_covers_text_at_any_stop() {
    for lang in [Lang::En, Lang::Zh] {
        at_every_stop(lang, |session| {
            let mut covered = Vec::new();
            // Check the layers that the example asks for, if any, and the default ones.
            let own_layers = session.scene().presentation().layers;
            for layers in own_layers.into_iter().chain([Layers::DEFAULT]) {
                let scene = layers.ring_of(&session.scene());
                for size in [LAPTOP, ARTICLE, PHONE] {
                    let picture = Picture::new(&scene, size, layers, lang);
                    covered.extend(covered_texts(&picture, &scene, session.now_us()));
                }
            }
            covered
        });
    }
}

#[test]
#[ignore = "slow"]
fn no_arrow_strikes_through_a_label_at_any_stop() {
    for lang in [Lang::En, Lang::Zh] {
        at_every_stop(lang, |session| {
            let layers = session.scene().presentation().layers.unwrap_or(Layers::DEFAULT);
            let scene = layers.ring_of(&session.scene());
            let pictures = [LAPTOP, ARTICLE, PHONE, Still::SIZE].map(|size| Picture::new(&scene, size, layers, lang));
            pictures
                .iter()
                .flat_map(|picture| struck_texts(picture, &scene, session.now_us()))
                .collect()
        });
    }
}

/// The texts that a message's trail passes through. The messages themselves are opaque, and cover the trails.
fn struck_texts(picture: &Picture, scene: &Scene, now_us: u64) -> Vec<String> {
    let marks = picture.marks(scene, Clock::at(now_us));
    let is_struck = |word: &Word| {
        let strikes = |mark: &Mark| match mark {
            Mark::Curve { curve, .. } => (0..=100).any(|t| word.bounds.distance(curve.at(f64::from(t) / 100.0)) == 0.0),
            _ => false,
        };
        word.message.is_none() && marks.iter().any(strikes)
    };
    let struck = texts(picture, scene, &marks).into_iter().filter(is_struck);
    struck
        .map(|word| format!("“{}” is struck at a width of {}", word.text, picture.ring.spec.width))
        .collect()
}

#[test]
#[ignore = "slow"]
fn no_text_is_covered_wherever_an_election_or_a_write_is_paused() {
    for leader in 1..=5 {
        let mut script = format!("at 0 ms: time out S{leader}\n");
        for (value, at_ms) in [110, 180, 250].into_iter().enumerate() {
            script += &format!("at {at_ms} ms: write x={value} by c1 to S{leader}\n");
        }
        let mut session = session_at(&script, 0);
        for size in [LAPTOP, ARTICLE, PHONE] {
            let picture = Picture::new(&session.scene(), size, Layers::DEFAULT, Lang::En);
            for us in (0..320_000).step_by(700) {
                session.seek_to_us(us);
                let scene = session.ring_scene();
                let covered = covered_texts(&picture, &scene, us);
                assert!(covered.is_empty(), "S{leader} at {us} µs: {covered:?}");

                // Keeping clear of the texts must not change how a paused message looks.
                for flight in picture.flights(&scene, Clock::at(us)) {
                    let while_playing = picture.flight(&scene, flight.message).glyph;
                    assert_eq!(flight.glyph, while_playing, "S{leader} at {us} µs and {size:?}");
                }
            }
        }
    }
}

#[test]
fn a_message_follows_its_link_and_passes_oncoming_traffic() {
    for size in [LAPTOP, ARTICLE, PHONE] {
        for servers in 2..=9 {
            let ring = Ring::new(spec(size, servers));
            for b in 1..=servers as u64 {
                for a in 1..b {
                    assert_messages_pass(&ring, a, b);
                }
            }
        }
    }
}

/// Halfway along a link, two opposing messages keep to the right, do not touch, and stay close to the link.
fn assert_messages_pass(ring: &Ring, a: u64, b: u64) {
    const MESSAGE_SIZE: f64 = 16.0;
    let midpoint = |from, to| {
        let size = (MESSAGE_SIZE, MESSAGE_SIZE);
        let route = ring.route(Actor::Server(from), Actor::Server(to), size, &[], || None);
        route.curve.at(0.5)
    };
    let there = midpoint(a, b);
    let back = midpoint(b, a);

    let right = ring.center(a).direction(ring.center(b)).right();
    assert!((there - back).dot(right) >= MESSAGE_SIZE);
    assert!(ring.distance_to_link(a, b, there) < MESSAGE_SIZE + 1.0);
    assert!(ring.distance_to_link(a, b, back) < MESSAGE_SIZE + 1.0);
}

#[test]
#[ignore = "slow"]
fn every_example_with_up_to_five_servers_shows_its_values_and_answers() {
    at_every_stop(Lang::En, |session| {
        let scene = session.scene();
        let mut problems = Vec::new();
        for size in [LAPTOP, ARTICLE, PHONE] {
            let ring = Picture::new(&scene, size, Layers::DEFAULT, Lang::En).ring;
            if !shows_values_and_answers(&ring, &scene) && ring.seats.len() <= 5 {
                let clients = scene.clients.len();
                problems.push(format!("{:?} with {clients} clients at {size:?}", ring.detail));
            }
        }
        problems
    });
}

fn shows_values_and_answers(ring: &Ring, scene: &Scene) -> bool {
    // A client has room for its answer if it gets its full height.
    let (_, full_height) = ring.metrics().client;
    let has_room = |id| ring.client(id).is_some_and(|place| place.height == full_height);
    let mut own_clients = scene.clients.iter().filter(|client| client.is_own);
    ring.detail > Detail::Mini && own_clients.all(|client| has_room(client.id))
}

#[test]
#[ignore = "slow"]
fn no_text_is_cut_off_in_an_article_or_on_a_phone() {
    for lang in [Lang::En, Lang::Zh] {
        at_every_stop(lang, |session| {
            let layers = session.scene().presentation().layers.unwrap_or(Layers::DEFAULT);
            let stills = [ARTICLE, PHONE].map(|size| Still {
                layers,
                ..still(size, lang)
            });
            let texts = stills.iter().flat_map(|still| words(&draw(session, still)));
            texts.map(|word| word.text).filter(|text| text.ends_with('…')).collect()
        });
    }
}

#[test]
#[ignore = "slow"]
fn every_server_has_a_log_and_the_first_client_has_a_place() {
    for width in (280..1_400).step_by(73) {
        for height in (200..1_000).step_by(67) {
            for servers in 1..=SERVERS_MAX {
                let ring = Ring::new(spec((f64::from(width), f64::from(height)), servers));
                let has_logs = ring
                    .seats
                    .iter()
                    .all(|seat| seat.card.is_some_and(|card| card.log.height > 0.0));
                assert!(
                    has_logs && ring.client(1).is_some(),
                    "{servers} servers at {width}x{height}"
                );
            }
        }
    }
}

#[test]
fn five_servers_show_their_values_on_a_phone_and_all_details_in_an_embed() {
    let scene = Session::new(1).scene();
    let detail = |size| Picture::new(&scene, size, Layers::DEFAULT, Lang::En).ring.detail;
    assert_eq!([LAPTOP, TALL_LAPTOP, EMBED].map(detail), [Detail::Full; 3]);
    assert_eq!([PHONE, (352.0, 316.0)].map(detail), [Detail::Small; 2]);
}

#[test]
fn a_large_trace_or_a_tiny_area_still_has_a_seat_for_everyone() {
    for (size, servers) in [
        (TALL_LAPTOP, 12),
        ((352.0, 300.0), 200),
        ((1.0, 1.0), 5),
        ((0.0, 900.0), 9),
    ] {
        let ring = Ring::new(spec(size, servers));
        assert_eq!(ring.seats.len(), servers);
        assert!(ring.seats.iter().all(|seat| seat.center.length().is_finite()));
    }
}

#[test]
fn entries_keep_their_text_on_a_phone_in_landscape() {
    let mut session = session_at("at 0 ms: time out S1\nat 100 ms: write x=1", 1_000);
    for size in [(414.0, 245.0), (367.0, 197.0)] {
        let words = words(&draw(&mut session, &still(size, Lang::En)));
        assert_eq!(words.iter().filter(|word| word.text == "x=1").count(), 5, "{size:?}");
    }
}
