//! What the picture says about a write and its client.
//!
//! `after_start(script, ms)` elects S2, commits x=3, plays the script and pauses at `ms`.

use std::collections::BTreeSet;

use playground_session::model::MessageKind;
use playground_session::picture::{Glyph, Still};
use playground_session::session::Action;
use playground_text::Lang;

use super::{START, after_start, assert_says, picture, step_until};
use crate::controls::Controls;
use crate::picture::{draw, session_at, still, words};

#[test]
fn a_write_can_be_followed_from_the_client_and_back() {
    let mut session = after_start("at 320 ms: write z=9 by c1 to S2", 321);
    assert_says(
        &mut session,
        &[
            "write z=9",
            "C1 awaits z=9",
            "leader",
            "term 1",
            "x=3 committed: 5 copies",
        ],
    );

    for text in [
        "z=9 not yet on disk",
        "z=9: knows of 1 copy, needs 3",
        "has z=9",
        "z=9: knows of 2 copies, needs 3",
        "z=9 committed: 3 copies",
        "z=9 written",
    ] {
        step_until(&mut session, text);
    }
}

#[test]
#[ignore = "slow"]
fn a_heartbeats_reply_never_looks_like_the_acknowledgment_of_a_write() {
    for sent_ms in (280..355).step_by(5) {
        let (labeled, plain) = acknowledgments_of_a_write(sent_ms);
        // Each of the four followers acknowledges the write once, and answers at least three heartbeats.
        assert!(labeled == 4 && plain >= 12, "{labeled} and {plain} at {sent_ms} ms");
    }
}

/// Counts the followers' replies around a write sent at `sent_ms`: those with a label, and those drawn as a plain
/// heart.
fn acknowledgments_of_a_write(sent_ms: u64) -> (usize, usize) {
    let script = format!("latency: 10 ms\n{START}at {sent_ms} ms: write z=9 by c1 to S2");
    let mut session = session_at(&script, 200);
    let picture = picture(&mut session);
    let mut labeled = BTreeSet::new();
    let mut plain = BTreeSet::new();
    for us in (200_000..500_000).step_by(2_000) {
        session.seek_to_us(us);
        let scene = session.ring_scene();
        for message in scene
            .messages
            .iter()
            .filter(|message| message.kind == MessageKind::Accepted)
        {
            match picture.flight(&scene, message).glyph {
                Glyph::Icon { .. } => plain.insert(message.id),
                _ => labeled.insert(message.id),
            };
        }
    }
    assert!(labeled.is_disjoint(&plain), "a reply changed its form");
    (labeled.len(), plain.len())
}

#[test]
fn a_client_keeps_its_last_write_while_it_waits() {
    let mut session = after_start("at 320 ms: write z=9 by c1 to S3", 321);
    assert_says(&mut session, &["C1 awaits z=9", "x=3 written"]);

    for text in ["ask S2", "z=9 written"] {
        step_until(&mut session, text);
    }
}

#[test]
fn a_client_shows_a_refusal_until_it_resends() {
    let mut session = session_at("at 0 ms: write z=9 by c1 to S3", 1);
    for text in ["refused by S3", "waiting for z=9"] {
        step_until(&mut session, text);
    }
}

#[test]
fn a_value_stays_text() {
    let mut session = after_start("", 200);
    let write = Action::Write {
        key: "<b>".into(),
        value: "&\u{1}".into(),
    };
    session.update(write);
    let svg = draw(&mut session, &still(Still::SIZE, Lang::En)).to_string();
    assert!(svg.contains("&lt;b&gt;=&amp;\u{fffd}") && !svg.contains("<b>"), "{svg}");
}

#[test]
fn a_stale_answer_says_so_however_long_it_is() {
    for value in ["blue", "a_value_that_no_box_could_hold"] {
        let script = format!(
            "at 200 ms: write color={value} by c1 to S2
at 300 ms: partition S1 | S2, S3, S4, S5; write color=red by c1 to S2
at 400 ms: read color locally by c1 to S1"
        );
        let session = &mut after_start(&script, 440);
        for size in [(382.0, 316.0), (838.0, 453.0)] {
            let svg = draw(session, &still(size, Lang::En));
            assert!(words(&svg).iter().any(|word| word.text.contains("stale")), "{size:?}");
        }
    }
}
