//! How the logs are laid out and highlighted, both in the table and in each server's tray: the entries drawn beside it.
//!
//! `after_start(script, ms)` elects S2, commits x=3, plays the script and pauses at `ms`.

use playground_text::Lang;
use raft_playground::layout::Rect;
use raft_playground::model::Highlight;
use raft_playground::picture::svg::Colors;
use raft_playground::picture::{Arrangement, Still};

use super::{after_start, assert_says, picture};
use crate::picture::{draw, session_at, still, words};

#[test]
fn trays_are_numbered_when_an_index_is_highlighted() {
    let mut session = after_start("", 300);
    let [without_index, with_index] = ["S1", "S1 index 2"].map(|targets| {
        let still = Still {
            highlight: Highlight::parse(targets).unwrap(),
            ..still(Still::SIZE, Lang::En)
        };
        words(&draw(&mut session, &still))
            .iter()
            .filter(|word| word.text == "2")
            .count()
    });
    assert_eq!(without_index, 0);
    assert_eq!(with_index, 5, "each of the five trays shows the index");
}

#[test]
fn a_table_that_is_too_long_shows_its_highlight_instead_of_its_end() {
    let mut session = session_at(&format!("servers: 3\nlog of S1: {}", "1 ".repeat(30)), 1);
    let [plain, highlighted] = ["", "index 5"].map(|targets| {
        let still = Still {
            highlight: Highlight::parse(targets).unwrap(),
            arrangement: Arrangement::LogsOnly,
            ..still(Still::SIZE, Lang::En)
        };
        let words = words(&draw(&mut session, &still));
        ["5", "30"].map(|index| words.iter().any(|word| word.text == index))
    });
    assert_eq!(plain, [false, true], "index 30 is shown, but not index 5");
    assert_eq!(highlighted, [true, false], "index 5 is shown, but not index 30");
}

#[test]
fn an_index_has_the_same_column_in_every_log() {
    let mut session = after_start("at 210 ms: crash S3\nat 220 ms: write name=Ada by c1 to S2", 400);
    let ring = picture(&mut session).ring;
    let words = words(&draw(&mut session, &still(Still::SIZE, Lang::En)));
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
            highlight: Highlight::parse(targets).unwrap(),
            arrangement,
            colors: Colors::Variable,
            ..still(Still::SIZE, Lang::En)
        };
        draw(&mut session, &still).to_string().matches("var(--spot)").count()
    };
    for (targets, in_ring, in_table) in [
        ("", 0, 0),
        ("S2", 1, 1),
        ("index 2", 5, 1),
        ("S1 index 1, S4 index 2", 2, 2),
        ("S1 index 1, S1 index 2", 1, 2),
        ("S9, index 99, S9 index 1", 0, 0),
    ] {
        let found =
            [Arrangement::RingOnly, Arrangement::LogsOnly].map(|arrangement| count_backgrounds(targets, arrangement));
        assert_eq!(found, [in_ring, in_table], "{targets}");
    }
}
