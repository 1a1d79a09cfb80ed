//! Free play names what a visitor has caused. Each case is also held against the oracle.

use playground_session::session::{Action, Session};
use playground_text::Lang;

use super::audience::Audience;
use super::jury::Jury;

/// A visitor's instructions, each with the time for which they then watch, and the lines that must appear.
type Case = (&'static [(&'static str, u64)], &'static [&'static str]);

const CASES: &[Case] = &[
    (
        &[("write y=2 by c1 to S1", 400), ("write z=3 by c1 to S1", 400)],
        &["C1 is still waiting for a reply, so its request z=3 is queued."],
    ),
    (
        &[("crash S1", 0), ("time out S2, S3, S4, S5", 3_000)],
        &["S2, S3, S4 and S5 split the vote, so none of them has a majority."],
    ),
    (
        &[
            ("latency 10 ms", 8_000),
            ("switch off randomized-timeouts", 8_000),
            ("crash S1", 20_000),
        ],
        &[
            "split the vote",
            "Elections keep failing: S2, S3, S4 and S5 time out after the same fixed wait.",
        ],
    ),
    (
        &[
            ("crash S1", 0),
            ("time out S2, S3, S4, S5", 3_000),
            ("time out S2, S3, S4, S5", 3_000),
            ("time out S2, S3, S4, S5", 3_000),
        ],
        &["Elections keep failing, and now S2, S3, S4 and S5 try in term 4."],
    ),
    (
        &[("isolate S3", 30_000)],
        &["S3 cannot reach a majority, so its elections keep failing."],
    ),
    (
        &[
            ("crash S1", 12_000),
            ("crash the leader", 20_000),
            ("write y=2 to the leader", 8_000),
            ("restart S1", 8_000),
        ],
        &["S1 restarts.", "S1 catches up on"],
    ),
    (
        &[
            ("crash S3", 3_000),
            ("write y=2 to the leader", 8_000),
            ("snapshot S1", 4_000),
            ("restart S3", 8_000),
        ],
        &[
            "S1 takes a snapshot, but keeps recent entries for servers that fall behind.",
            "S3 catches up without a snapshot, because S1 has kept the entries.",
        ],
    ),
    (
        &[
            ("stall the disk of S2", 3_000),
            ("time out S2", 600),
            ("crash S2", 3_000),
            ("restart S2", 1_000),
        ],
        &["S2 restarts without its unsaved vote."],
    ),
];

/// Plays each case after the opening, in which S1 leads.
pub(super) fn play(jury: &mut Jury) {
    for (steps, expected) in CASES {
        let mut audience = Audience::new(format!("{steps:?}"), Session::opening_result(), jury);
        for &(instruction, ms) in *steps {
            audience.session.perform(instruction).unwrap();
            if ms > 0 {
                audience.act(Action::Play);
                audience.watch(ms);
            }
        }
        let lines: Vec<String> = audience.lines.iter().map(|(line, _)| line.text(Lang::En)).collect();
        for expected in *expected {
            assert!(
                lines.iter().any(|line| line.contains(expected)),
                "{expected}: {lines:#?}"
            );
        }
    }
}

#[test]
fn free_play_names_what_a_visitor_has_caused() {
    let mut jury = Jury::default();
    play(&mut jury);
    assert_eq!(jury.failures(), [""; 0]);
}

#[test]
fn a_server_is_seen_to_catch_up_whenever_it_returns() {
    for ms in (0..2_000).step_by(100) {
        let mut jury = Jury::default();
        let mut audience = Audience::new(format!("{ms} ms"), Session::opening_result(), &mut jury);
        for ms in [12_000 + ms, 8_000] {
            audience.act(Action::Toggle { server: 1 });
            audience.act(Action::Play);
            audience.watch(ms);
        }
        let lines: Vec<_> = audience.lines.iter().map(|(line, _)| line).collect();
        assert!(
            lines.iter().any(|line| line.name() == "catches_up"),
            "{ms} ms: {lines:#?}"
        );
    }
}
