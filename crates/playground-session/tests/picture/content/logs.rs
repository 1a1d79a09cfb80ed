//! How the logs are laid out and highlighted, both in the table and in each server's tray: the entries drawn beside it.
//!
//! `after_start(script, ms)` elects S2, commits x=3, plays the script and pauses at `ms`. A [`Still`] holds the
//! options for drawing a picture, and `words` lists the texts in the result.

use playground_session::layout::Rect;
use playground_session::model::Highlight;
use playground_session::picture::svg::Colors;
use playground_session::picture::{Arrangement, Still};
use playground_session::session::Session;
use playground_text::{Lang, Names};

use super::{after_start, assert_says, picture};
use crate::picture::{draw, session_at, still, words};

/// The options for a picture that highlights these targets, such as `S1 index 2`.
fn highlighting(targets: &str) -> Still {
    Still {
        highlight: Highlight::parse(targets, Names::default()).unwrap(),
        ..still(Still::SIZE, Lang::En)
    }
}

/// How often exactly this text appears in the picture.
fn count_text(session: &mut Session, still: &Still, text: &str) -> usize {
    words(&draw(session, still))
        .iter()
        .filter(|word| word.text == text)
        .count()
}

#[test]
fn a_tray_says_that_it_is_a_log_while_it_has_room() {
    let still = still(Still::SIZE, Lang::En);
    assert_eq!(count_text(&mut after_start("", 90), &still, "log"), 5);

    let writes: Vec<String> = (1..=9)
        .map(|nth| format!("+50 ms: write y={nth} by c1 to S2"))
        .collect();
    assert_eq!(count_text(&mut after_start(&writes.join("\n"), 900), &still, "log"), 0);
}

#[test]
fn trays_are_numbered_when_an_index_is_highlighted() {
    let mut session = after_start("", 300);
    assert_eq!(count_text(&mut session, &highlighting("S1"), "2"), 0);
    // Each of the five trays shows the index.
    assert_eq!(count_text(&mut session, &highlighting("S1 index 2"), "2"), 5);
}

#[test]
fn a_table_that_is_too_long_shows_its_highlight_instead_of_its_end() {
    // S1 has 30 entries from term 1.
    let mut session = session_at(&format!("servers: 3\nlog of S1: {}", "1 ".repeat(30)), 1);
    let table = |targets: &str| Still {
        arrangement: Arrangement::LogsOnly,
        ..highlighting(targets)
    };

    let plain = table("");
    assert_eq!(count_text(&mut session, &plain, "5"), 0);
    assert!(count_text(&mut session, &plain, "30") > 0);

    let highlighted = table("index 5");
    assert!(count_text(&mut session, &highlighted, "5") > 0);
    assert_eq!(count_text(&mut session, &highlighted, "30"), 0);
}

#[test]
fn an_index_has_the_same_column_in_every_log() {
    // S3 misses the last write, so its log is shorter than the others.
    let mut session = after_start("at 210 ms: crash S3\nat 220 ms: write name=Ada by c1 to S2", 400);
    let ring = picture(&mut session).ring;
    let words = words(&draw(&mut session, &still(Still::SIZE, Lang::En)));

    // How far x=3 is from a tray's left edge.
    let column = |log: Rect| {
        let word = words
            .iter()
            .find(|word| word.text == "x=3" && log.overlaps(word.bounds));
        (word.unwrap().bounds.left - log.left).round()
    };
    let columns: Vec<f64> = ring.seats.iter().map(|seat| column(seat.card.unwrap().log)).collect();
    assert_eq!(columns, [columns[0]; 5]);
}

#[test]
fn a_log_that_is_far_behind_says_how_far() {
    let writes = (0..1_000).map(|nth| format!("at {} ms: write x={nth} by c1 to S2\n", 300 + 55 * nth));
    let mut session = after_start(&format!("at 250 ms: crash S3\n{}", writes.collect::<String>()), 59_000);
    assert_says(&mut session, &["← has 2 entries, 1000 behind", "x=999"]);
}

#[test]
fn each_highlighted_thing_gets_a_background_in_the_ring_and_in_the_table() {
    let mut session = after_start("", 300);
    let mut count_backgrounds = |targets: &str, arrangement| {
        let still = Still {
            arrangement,
            colors: Colors::Variable,
            ..highlighting(targets)
        };
        // With CSS variables for colors, a highlight's background can be found by its variable's name.
        draw(&mut session, &still).to_string().matches("var(--spot)").count()
    };
    for (targets, in_ring, in_table) in [
        ("", 0, 0),
        ("S2", 1, 1),
        // An index is in five trays, but is one column of the table.
        ("index 2", 5, 1),
        ("S1 index 1, S4 index 2", 2, 2),
        // Adjacent entries share a background in a tray.
        ("S1 index 1, S1 index 2", 1, 2),
        // None of these exist.
        ("S9, C2, index 99, S9 index 1", 0, 0),
    ] {
        assert_eq!(count_backgrounds(targets, Arrangement::RingOnly), in_ring, "{targets}");
        assert_eq!(count_backgrounds(targets, Arrangement::LogsOnly), in_table, "{targets}");
    }
}
