//! Writes with real data: their values are read whole, and no two of them look the same.

mod stories;

use playground_session::clip::{Clip, Look};
use playground_session::layout::{Font, Rect};
use playground_session::model::label::Labels;
use playground_session::model::{AnswerView, Cargo, EntryView, Layers, LogEntry, Scene};
use playground_session::picture::poster::RingHeights;
use playground_session::picture::{Arrangement, Clock, Glyph, Mark, Picture, Still};
use playground_session::session::{Action, Session};
use playground_text::{Lang, picture as texts};
use raft_core::Random;

use super::figures::{example, session_at_stop};
use super::layout::{LAPTOP, collisions, stamped_texts};
use super::{draw, still, words};

/// The ring's width in a 680-pixel column, and in a page with margins on a 390-pixel phone.
const ARTICLE_WIDTH: f64 = 670.0;
const PHONE_WIDTH: f64 = 348.0;

fn is_within_digits(value: &str, digits: usize) -> bool {
    let font = Font::bold(12.0);
    font.width(value) <= font.width(&"0".repeat(digits))
}

fn value_of(label: &str) -> &str {
    label.split_once('=').map_or(label, |(_, value)| value)
}

/// Whether a text has this value, and not merely as a part of another.
fn has_value(text: &str, value: &str) -> bool {
    text.split([' ', '\u{a0}', '=', '→']).any(|word| word == value)
}

/// The lines of each entry in a server's tray, from left to right.
fn tray(picture: &Picture, marks: &[Mark], server: u64) -> Vec<Vec<String>> {
    let area = picture.ring.seat(server).card.unwrap().log;
    let is_in_tray = |mark: &&Mark| match mark {
        Mark::Stamp {
            glyph: Glyph::Entry(_),
            at,
            message: None,
            ..
        } => area.distance(*at) == 0.0,
        _ => false,
    };
    let lines = |mark: &Mark| {
        stamped_texts(std::slice::from_ref(mark))
            .into_iter()
            .map(|word| word.text)
            .collect()
    };
    marks.iter().filter(is_in_tray).map(lines).collect()
}

fn texts_in(marks: &[Mark], area: Rect) -> Vec<String> {
    let words = stamped_texts(marks).into_iter();
    let inside = words.filter(|word| word.message.is_none() && area.distance(word.bounds.center()) == 0.0);
    inside.map(|word| word.text).collect()
}

fn layers_of(scene: &Scene) -> Layers {
    scene.presentation().layers.unwrap_or(Layers::DEFAULT)
}

/// What is wrong with the logs and the clients of one picture.
fn problems_in_ring(session: &mut Session, size: (f64, f64), lang: Lang) -> Vec<String> {
    let layers = layers_of(&session.scene());
    let scene = layers.ring_of(&session.scene());
    let picture = Picture::new(&scene, size, layers, lang);
    let marks = picture.marks(&scene, Clock::at(session.now_us()));
    let mut problems = collisions(&draw(
        session,
        &Still {
            layers,
            ..still(size, lang)
        },
    ));

    // With short data, the subject keeps its column, even at the cost of a shorter log's last entry.
    let has_subject = scene.cast().is_some_and(|cast| cast.subject.is_some());
    let is_subject_first = has_subject && scene.write_labels().all(|label| is_within_digits(label, 6));
    let mut latest_looks: Vec<(&str, Vec<String>)> = Vec::new();
    for (server, tail) in (1..).zip(&scene.activity.tails) {
        let mut chips = tray(&picture, &marks, server);
        chips.retain(|lines| lines.len() > 1 || lines.iter().any(|line| !line.starts_with('T')));
        let writes: Vec<&EntryView> = tail.entries.iter().rev().filter(|entry| entry.is_write()).collect();
        let values: Vec<&str> = writes.iter().map(|entry| value_of(&entry.label)).collect();
        let are_two_due = size.0 >= ARTICLE_WIDTH && values.iter().take(2).all(|value| is_within_digits(value, 7));
        let is_exempt = is_subject_first && tail.last_index < scene.activity.last_index();
        for value in values
            .iter()
            .take(if are_two_due { 2 } else { 1 })
            .filter(|_| !is_exempt)
        {
            if is_within_digits(value, 10) && !chips.iter().any(|lines| has_value(&lines[0], value)) {
                problems.push(format!("S{server} does not show {value}: {chips:?}"));
            }
        }
        if (1..chips.len()).any(|nth| chips[..nth].contains(&chips[nth])) {
            problems.push(format!("two of S{server}'s entries look the same: {chips:?}"));
        }
        latest_looks.extend(writes.first().map(|entry| &*entry.label).zip(chips.pop()));
    }
    for (label, look) in &latest_looks {
        if latest_looks.iter().any(|(other, same)| other != label && same == look) {
            problems.push(format!("{label} looks like another server's write: {look:?}"));
        }
    }

    for client in &scene.activity.clients {
        let card = texts_in(&marks, picture.ring.client(client.id).unwrap()).join(" ");
        let says_waiting = ["wait", "等待", "refused", "拒绝"]
            .iter()
            .any(|word| card.contains(word));
        if client.call.is_some() && !says_waiting {
            problems.push(format!("C{} is waiting, but says “{card}”", client.id));
        }
        let (Some(AnswerView::Written(write)), None) = (&client.answer, &client.call) else {
            continue;
        };
        let outcome = texts::written("").text(lang);
        let value = value_of(write);
        if !card.contains(outcome.trim()) || (is_within_digits(value, 10) && !has_value(&card, value)) {
            problems.push(format!("C{} says “{card}” about {write}", client.id));
        }
    }
    let details = format!("{:?} with cards of {:.0}", picture.ring.detail, picture.ring.card_width);
    problems
        .iter()
        .map(|problem| format!("{problem} at {size:?}, {details}"))
        .collect()
}

/// The messages that carry a write, but not its whole value.
fn problems_in_flight(session: &mut Session, size: (f64, f64)) -> Vec<String> {
    let layers = layers_of(&session.scene());
    let scene = layers.ring_of(&session.scene());
    let picture = Picture::new(&scene, size, layers, Lang::En);
    let mut problems = Vec::new();
    for message in scene.in_flight() {
        let label = match &message.cargo {
            Cargo::Write(label, _) => label,
            Cargo::Entry(_, entry) if entry.is_write() => &entry.label,
            _ => continue,
        };
        let glyph = picture.flight(&scene, message).glyph;
        let stamp = Mark::Stamp {
            glyph,
            at: picture.ring.hub(),
            opacity: 1.0,
            message: None,
        };
        let shown = stamped_texts(&[stamp]);
        let value = value_of(label);
        if is_within_digits(value, 10) && !shown.iter().any(|word| has_value(&word.text, value)) {
            problems.push(format!("a message with {label} says {shown:?} at {size:?}"));
        }
    }
    problems
}

fn problems_in_table(session: &mut Session, width: f64) -> Vec<String> {
    let table = Still {
        arrangement: Arrangement::LogsOnly,
        ..still((width, 300.0), Lang::En)
    };
    let shown = words(&draw(session, &table));
    let scene = session.scene();
    let longest = scene.logs.iter().max_by_key(|log| log.last_index()).unwrap();
    let latest = longest.entries.last().and_then(LogEntry::write_label);
    let is_missing =
        |value: &&str| is_within_digits(value, 10) && !shown.iter().any(|word| has_value(&word.text, value));
    let missing = latest.as_deref().map(value_of).filter(is_missing);
    Vec::from_iter(missing.map(|value| format!("a table of {width} pixels does not show {value}")))
}

fn check_stories(seeds: std::ops::Range<u64>) {
    let mut failures = Vec::new();
    for seed in seeds {
        let mut random = Random::new(seed);
        let writes = stories::writes(&mut random);
        let script = stories::script(&mut random, &writes);
        let story = example(&script).unwrap_or_else(|why| panic!("{why}\n{script}"));
        let stops = story.stops.len();
        let ring = RingHeights::of(story.cast.servers);
        let sizes = [
            LAPTOP,
            (ARTICLE_WIDTH, ring.wide),
            (ARTICLE_WIDTH, ring.wide_min),
            (PHONE_WIDTH, ring.narrow),
            (PHONE_WIDTH + 32.0, ring.narrow_min),
        ];
        let lang = if seed % 3 == 0 { Lang::Zh } else { Lang::En };

        let mut session = session_at_stop(story, 0);
        let mut problems = Vec::new();
        for stop in 0..stops {
            session.update(Action::GoToStop(stop));
            for size in sizes {
                problems.extend(problems_in_ring(&mut session, size, lang));
            }
            for width in [ARTICLE_WIDTH, PHONE_WIDTH] {
                problems.extend(problems_in_table(&mut session, width));
            }
        }
        // The last write is on its way to the leader, and then to the followers.
        let end_us = session.now_us();
        for before_us in [50_000, 35_000] {
            session.update(Action::SeekTo { us: end_us - before_us });
            problems.extend(sizes.iter().flat_map(|&size| problems_in_flight(&mut session, size)));
        }
        failures.extend(problems.first().map(|first| format!("seed {seed}: {first}")));
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn values_are_whole_in_a_few_stories() {
    check_stories(0..4);
}

#[test]
#[ignore = "slow"]
fn values_are_whole_in_many_stories() {
    check_stories(4..150);
}

#[test]
fn two_writes_never_get_the_same_label_in_any_widths() {
    let font = Font::bold(12.0);
    for seed in 0..300 {
        let writes: Vec<String> = stories::writes(&mut Random::new(seed))
            .into_iter()
            .map(stories::Write::label)
            .collect();
        let mut labels: Labels = writes.iter().map(|write| write.as_str().into()).collect();
        if seed % 2 == 0 {
            labels.name_shared_key();
        }
        let mut seen: Vec<(String, &String)> = Vec::new();
        for write in &writes {
            for width in (32..160).step_by(9).map(f64::from) {
                let text = labels.fit(write, |text| font.width(text) <= width);
                assert!(font.width(&text) <= width, "{text} in {width}");
                assert!(
                    seen.iter().all(|(other, of)| *other != text || *of == write),
                    "{text} for two of {writes:?}"
                );
                seen.push((text, write));
            }
        }
    }
}

/// The entries in S2's tray, and all texts, at a script's last caption in an article.
fn last_picture(script: &str) -> (Vec<Vec<String>>, Vec<String>) {
    let story = example(&format!("version: 2\ntitle: Data\nservers: 3\nleader: S1\n{script}")).unwrap();
    let last = story.stops.len() - 1;
    let mut session = session_at_stop(story, last);
    session.update(Action::GoToStop(last));
    let layers = layers_of(&session.scene());
    let scene = layers.ring_of(&session.scene());
    let picture = Picture::new(&scene, (ARTICLE_WIDTH, RingHeights::of(3).wide), layers, Lang::En);
    let marks = picture.marks(&scene, Clock::at(session.now_us()));
    let texts = stamped_texts(&marks).into_iter().map(|word| word.text);
    (tray(&picture, &marks, 2), texts.collect())
}

#[test]
fn a_shared_key_is_named_once() {
    let (entries, texts) =
        last_picture("at 0 ms: write inventory=120\n+100 ms: write inventory=119\n+200 ms: say: Two writes.");
    assert_eq!(entries, [vec!["T1"], vec!["120", "T1"], vec!["119", "T1"]]);
    assert!(texts.contains(&"Each write sets inventory".to_owned()), "{texts:?}");
}

#[test]
fn a_conditional_write_says_whether_it_had_an_effect() {
    let race = "at 0 ms: write owner=blue if no owner by c1 to S1\n+10 ms: write owner=green if no owner by c2 to S1";
    let (entries, _) = last_picture(&format!("{race}\nwhen S2 has entry 3: say: Both are logged."));
    assert_eq!(
        entries[entries.len() - 2..],
        [["blue", "if unset"], ["green", "if unset"]]
    );

    // The outcome is known even after every state machine has been lost.
    let (entries, texts) = last_picture(&format!("{race}\n+200 ms: crash everybody; say: One has won."));
    assert_eq!(
        entries[entries.len() - 2..],
        [["blue", "if unset"], ["green", "no effect"]]
    );
    assert!(texts.contains(&"green not written".to_owned()), "{texts:?}");
}

#[test]
fn long_writes_that_differ_only_in_the_middle_have_different_names_in_sentences() {
    let padding = "a".repeat(60);
    let script = format!(
        "version: 2\ntitle: Tokens\nservers: 3\nleader: S1\n\
         at 0 ms: write token={padding}1{padding}\n+100 ms: write token={padding}2{padding}\n+100 ms: say: Done."
    );
    let mut session = session_at_stop(example(&script).unwrap(), 0);
    session.update(Action::GoToStop(0));
    let log = &session.scene().logs[0].entries;
    assert_ne!(log.name(2).unwrap(), log.name(3).unwrap());
}

#[test]
fn a_sequence_diagram_has_the_values_of_long_writes() {
    let key = "/registry/leases/kube-system/kube-controller-manager";
    let script = format!(
        "version: 2\ntitle: Leases\nservers: 3\nleader: S1\nshow: sequence\n\
         at 0 ms: write {key}=control-plane-1\n+100 ms: write {key}=control-plane-2\n+100 ms: say: Done."
    );
    let mut session = session_at_stop(example(&script).unwrap(), 0);
    let image = Clip::of_session(&mut session, Lang::En).sequence(None, &Look::default());
    let text: String = words(&image)
        .into_iter()
        .map(|word| word.text.replace(' ', ""))
        .collect();
    for value in ["control-plane-1", "control-plane-2"] {
        assert!(text.contains(&format!("write{key}={value}")), "{text}");
        assert!(text.contains(&format!("{value}written")), "{text}");
    }
}
