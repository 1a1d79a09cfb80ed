//! The log table of an image: its terms, pointers, values and omissions.
//!
//! The table has a row for each server and a column for each log index. A pointer is a label below a row's cells, such
//! as "nextIndex".

use std::ops::Range;

use super::*;

/// In pixels, from the top of a server's name to the bottom of its pointers.
const ROW_HEIGHT: f64 = 34.0;
/// How many pixels a pointer's label can be from the center of its column.
const POINTER_GAP: Range<f64> = 0.0..12.0;

/// Three logs from the paper's figure 7. S2 agrees with S1 up to index 4, and S3 up to index 3.
const GIVEN_LOGS: &str = "servers: 3
log of S1: 1 1 1 4 4 5 5 6 6 6
log of S2: 1 1 1 4
log of S3: 1 1 1 2 2 2 3 3 3 3 3
term of S1, S2, S3: 6
at 0 ms: time out S1
";

/// Every log ends up with a no-op at index 1 and x=1 at index 2.
const ONE_WRITE: &str = "servers: 3
at 0 ms: time out S1
when S1 has all matched: write x=1 by c1
when everybody has x=1: say: Done.";

/// The table's words at the script's last caption.
fn table(script: &str) -> Result<Vec<Word>, String> {
    let run = ScenarioRun::new(&format!("version: 2\ntitle: Test\nlayers: -timers\n{script}"));
    let played = run
        .and_then(|run| run.finish(Lang::En))
        .map_err(|why| why.text(Lang::En))?;
    let last = played.example.stops.len() - 1;

    let mut session = Session::new(0);
    session.update(Action::OpenExample {
        example: Rc::new(played.example),
        stop: 0,
    });
    session.update(Action::GoToStop(last));
    let still = Still {
        arrangement: Arrangement::LogsOnly,
        layers: Layers::parse("-timers").unwrap(),
        ..still((670.0, 300.0), Lang::En)
    };
    Ok(words(&draw(&mut session, &still)))
}

/// The words in a server's row, including the pointers below its cells.
fn row<'a>(table: &'a [Word], server: &str) -> Vec<&'a Word> {
    let name = table.iter().find(|word| word.text == server).expect("a row").bounds;
    let is_inside = |word: &&Word| (name.top..name.top + ROW_HEIGHT).contains(&word.bounds.center().y);
    table.iter().filter(is_inside).collect()
}

/// The bounds of a pointer's label, such as "nextIndex", in a server's row.
fn pointer(table: &[Word], server: &str, label: &str) -> Rect {
    let row = row(table, server);
    row.iter().find(|word| word.text == label).expect(label).bounds
}

/// The horizontal center of an index's column.
fn column(table: &[Word], index: &str) -> f64 {
    center_x(table, index).expect("an index")
}

/// The horizontal center of the first word with this text.
fn center_x(table: &[Word], text: &str) -> Option<f64> {
    let word = table.iter().find(|word| word.text == text)?;
    Some(word.bounds.center().x)
}

fn contains_word(table: &[Word], text: &str) -> bool {
    table.iter().any(|word| word.text == text)
}

fn text(row: &[&Word]) -> String {
    row.iter().map(|word| &*word.text).collect::<Vec<_>>().join(" ")
}

#[test]
fn a_column_is_only_as_wide_as_its_long_writes_need() {
    let centers = |first: &str, second: &str| {
        let script = format!(
            "servers: 3\nleader: S1\nat 0 ms: write {first}\n+100 ms: write {second}\n+100 ms: write {second}0\n\
             +200 ms: say: Done."
        );
        let table = table(&script).unwrap();
        ["1", "2", "3", "4"].map(|index| column(&table, index))
    };
    let [no_op, short, long, longer] = centers("epoch=7", "offset=104857600");
    assert!(short - no_op < long - short && long - short < longer - long);

    let [first, second, third, fourth] = centers("x=1", "x=20");
    assert!((second - first - (fourth - third)).abs() < 0.5);
}

#[test]
fn next_index_steps_back_in_its_own_row_even_past_the_end_of_a_log() {
    // The new leader had ten entries, so nextIndex starts at 11.
    let elected = table(&format!("{GIVEN_LOGS}when S1 leads: say: Elected.")).unwrap();
    assert_eq!(text(&row(&elected, "S2")), "S2 follower 1 1 1 4 nextIndex");
    let distance = pointer(&elected, "S2", "nextIndex").left - column(&elected, "11");
    assert!(POINTER_GAP.contains(&distance));

    // After a rejection, the pointer is just past the last entry that agrees with the leader's log.
    let step = "when S1 got rejection from S2 and S1 got rejection from S3: say: Refused.";
    let refused = table(&format!("{GIVEN_LOGS}{step}")).unwrap();
    for (server, index) in [("S2", "5"), ("S3", "4")] {
        let distance = column(&refused, index) - pointer(&refused, server, "nextIndex").right();
        assert!(POINTER_GAP.contains(&distance), "{server}: {distance}");
    }
}

#[test]
fn the_caption_after_a_repair_shows_how_far_next_index_went_back() {
    let repaired = format!("{GIVEN_LOGS}when S1 has all matched: say: Repaired.");
    let words = table(&repaired).unwrap();
    for (server, index) in [("S2", "5"), ("S3", "4")] {
        let distance = column(&words, index) - pointer(&words, server, "lowest nextIndex").right();
        assert!(POINTER_GAP.contains(&distance), "{server}: {distance}");
    }
    let later = table(&format!("{repaired}\n+100 ms: say: Later.")).unwrap();
    assert!(later.iter().all(|word| !word.text.contains("nextIndex")), "{later:?}");
}

#[test]
fn a_log_that_ends_just_before_the_first_column_does_not_look_empty() {
    for count in 1..12 {
        let writes = "+100 ms: write mode=green by c1 to S1\n".repeat(count);
        let script = format!("servers: 3\nleader: S1\nat 0 ms: crash S3\n{writes}+100 ms: say: Behind.");
        let shown = text(&row(&table(&script).unwrap(), "S3"));
        assert!(shown.contains("no-op") || shown.contains("behind"), "{count}: {shown}");
    }
}

#[test]
fn a_follower_that_only_lags_is_not_marked() {
    let script =
        "servers: 3\nat 0 ms: time out S1\nwhen S1 has all matched: write x=1 by c1\nwhen S1 has x=1: say: Committed.";
    let table = table(script).unwrap();
    assert!(text(&row(&table, "S1")).ends_with("commitIndex x=1"), "{table:?}");
    assert!(text(&row(&table, "S2")).ends_with("empty"), "{table:?}");
}

#[test]
fn an_author_leaves_out_rows_and_no_ops() {
    let words = table(&format!("hide: S3, no-ops\n{ONE_WRITE}")).unwrap();
    for shown in ["S2", "2"] {
        assert!(contains_word(&words, shown), "{words:?}");
    }
    for hidden in ["S3", "no-op", "1"] {
        assert!(!contains_word(&words, hidden), "{words:?}");
    }
}

#[test]
fn a_no_op_is_hidden_even_if_its_column_stays() {
    // S1's no-op is at index 11, where S3 has another entry.
    let words = table(&format!("hide: no-ops\n{GIVEN_LOGS}when S1 leads: say: Elected.")).unwrap();
    assert_eq!(text(&row(&words, "S1")), "S1 leader 1 1 1 4 4 5 5 6 6 6");
}

#[test]
fn an_author_hides_a_pointer() {
    let words = table(&format!("hide: nextIndex\n{GIVEN_LOGS}when S1 leads: say: Elected.")).unwrap();
    assert_eq!(text(&row(&words, "S2")), "S2 follower 1 1 1 4");
}

#[test]
fn a_nonexistent_server_cannot_be_hidden() {
    let why = table(&format!("hide: S4\n{ONE_WRITE}")).unwrap_err();
    assert!(why.contains("“S4” cannot be hidden") && why.contains("line 4"), "{why}");
}

#[test]
fn without_the_followers_pointers_one_line_spans_the_committed_entries() {
    let script = "servers: 3\nhide: nextIndex, matchIndex\nlog of S1, S2, S3: 1:a=1 1:b=2\nleader: S1\n\
        when S1 has committed 3: isolate S1; write c=3 by c1 to S1\nwhen S1 logged c=3: say: Stuck.";
    let words = table(script).unwrap();

    // Entry 2 is in the middle of the three committed entries.
    let offset = center_x(&words, "committed entries").unwrap() - center_x(&words, "b=2").unwrap();
    assert!(offset.abs() < 1.0, "{words:?}");
    assert!(contains_word(&words, "c=3"), "{words:?}");
    assert!(!contains_word(&words, "commitIndex"), "{words:?}");
}

#[test]
fn a_snapshot_shows_its_own_index_term_and_values() {
    let steps = "then: take a snapshot on S2; write x=2 by c1\nwhen everybody has x=2: say: Overwritten.";
    let header = "compaction keeps: 0 entries\nmanual snapshot reserve: none";
    let table = table(&format!("{header}\n{ONE_WRITE}\n{steps}")).unwrap();
    let texts = table.iter().map(|word| &*word.text);
    let in_box: Vec<_> = texts.skip_while(|&text| text != "snapshot").take(4).collect();
    assert_eq!(in_box, ["snapshot", "1–2", "term 1", "x=1"]);
}
