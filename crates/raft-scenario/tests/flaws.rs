//! A line that has not run, or a claim that has passed by accident, fails for the author. Readers get a warning.

use playground_text::Lang;
use raft_scenario::{Attempts, Audience, Scenario, included};

/// The line on which `play` puts the script's own lines.
const LINE: usize = 6;

/// Plays lines that follow a caption, in a script that passes for its readers.
fn play(lines: &str) -> Attempts {
    let text = format!("version: 2\nzones: 2 + 1\nleader: S1\ntitle: t\nthen: say: Look\n{lines}");
    let mut attempts = Attempts::new(Scenario::parse(&text).unwrap_or_else(|error| panic!("{lines}: {error}")));
    assert_eq!(attempts.play().failures, [], "{lines}");
    assert_eq!(attempts.flaws(Audience::Reader), [], "{lines}");
    attempts
}

fn note(attempts: &Attempts, audience: Audience) -> String {
    attempts
        .note(audience)
        .map(|note| note.text(Lang::En))
        .unwrap_or_default()
}

/// Expects one flaw, in the last of these lines.
fn assert_flaw(lines: &str, advice: &str) {
    let attempts = play(lines);
    let [flaw] = &attempts.flaws(Audience::Author)[..] else {
        panic!("{lines}: {:?}", attempts.flaws(Audience::Author));
    };
    assert_eq!(flaw.line, LINE + lines.lines().count() - 1, "{lines}");
    assert!(flaw.message.text(Lang::En).contains(advice), "{lines}: {flaw:?}");
    assert!(!note(&attempts, Audience::Author).contains(advice), "{lines}");
    assert_eq!(note(&attempts, Audience::Reader).matches(advice).count(), 1, "{lines}");
}

fn assert_no_flaw(lines: &str) {
    assert_eq!(play(lines).flaws(Audience::Author), [], "{lines}");
}

#[test]
fn a_line_that_does_not_run_as_it_reads_is_a_flaw() {
    for (flawed, advice, clear) in [
        (
            "then: say: a\n  note on S1: a; heal",
            "shown as text",
            "then: say: a\n  note on S1: a; heal.",
        ),
        (
            "then\n  say: a\n    crash the leader",
            "shown as text",
            "then\n  say: a\n  crash the leader",
        ),
        (
            "then\n  say: a\n    expect S2 hath x=9",
            "shown as text",
            "then\n  say: a\n    expect a new leader.",
        ),
        (
            "then\n  say: a\n    assert S2 hath x=9",
            "shown as text",
            "then\n  say: a\n    check S1 for a higher term",
        ),
        (
            "then: say: a; expect S2 hath x=9",
            "shown as text",
            "then: say: a; expect no surprises",
        ),
        ("then: drop every vote to S9", "no S9", "then: drop every vote to S3"),
        (
            "then: write x=1; drop requests",
            "in flight",
            "then: write x=1; drop the request",
        ),
        (
            "then: write x=1 to the leaders",
            "only one",
            "then: write x=1 to the leader",
        ),
        (
            "then: crash S3\n  narrate: S3 crashes.",
            "never shown",
            "then: crash S3\n  narrate: S3 crashes.\n  say: a",
        ),
    ] {
        assert_flaw(flawed, advice);
        assert_no_flaw(clear);
    }
}

#[test]
fn a_claim_that_checks_nothing_is_a_flaw() {
    assert_flaw("then: expect S9 never crashed", "no S9");
    assert_flaw("then: expect S1 can reach S9", "no S9");
    assert_flaw("then: expect S9 does not lead", "no S9");
    assert_flaw("then: expect nobody voted for S9", "no S9");
    assert_flaw("then: write x=1; expect c2 was never told x=1", "c2 never sends");
    assert_flaw("when S2 never restarted within 2 s", "+2 s: expect");
    assert_no_flaw("then: expect S9 is no member and no client waits");
    assert_no_flaw("then: crash S2; expect the leader is not down");
    assert_flaw("when S1 can reach S9", "no S9");
    assert_flaw("then: say: a\n  goal: S1 has no quorum", "not a key");
    assert_no_flaw("then: expect S4 never crashed; add voter S4");
    for condition in [
        "nothing violated",
        "held log-matching",
        "S2 was never elected",
        "S1 crashed at most once",
    ] {
        assert_flaw(
            &format!("then: expect {condition} within 2 s"),
            &format!("+2 s: expect {condition}"),
        );
    }
}

#[test]
fn an_ambiguous_claim_is_a_flaw_only_if_its_other_reading_is_false() {
    const TWO_ONCE: &str = "then: crash S2; crash S3";
    const ONE_TWICE: &str = "then: reboot S2; crash S2";
    const THRICE: &str = "then: reboot S2; crash S2; crash S3";
    for (claim, advice, if_false, if_true) in [
        ("then: expect somebody crashed twice", "adds up", TWO_ONCE, ONE_TWICE),
        ("then: expect a follower crashed twice", "adds up", TWO_ONCE, ONE_TWICE),
        ("when somebody crashed twice", "adds up", TWO_ONCE, THRICE),
        (
            "then: expect S2 leads or somebody crashed at least twice",
            "adds up",
            TWO_ONCE,
            THRICE,
        ),
        (
            "then: expect nobody crashed exactly twice",
            "adds up",
            THRICE,
            "then: crash S2",
        ),
        (
            "then: expect every follower is up",
            "no role",
            "then: crash S2",
            "then: pause S2",
        ),
        (
            "then: expect a follower is not down",
            "no role",
            "then: crash S2",
            "then: pause S2",
        ),
        (
            "then: expect not S1 cannot reach every follower",
            "no follower",
            "then: cut S1 -> S2",
            "then",
        ),
    ] {
        assert_flaw(&format!("{if_false}\n{claim}"), advice);

        let attempts = play(&format!("{if_true}\n{claim}"));
        assert_eq!(attempts.flaws(Audience::Author), [], "{claim}");
        assert!(note(&attempts, Audience::Author).contains(advice), "{claim}");
    }
}

#[test]
fn an_earlier_warning_in_its_line_hides_no_flaw() {
    assert_flaw(
        "then: expect every follower is up; expect nothing violated within 1 s",
        "+1 s",
    );
}

#[test]
fn a_server_without_a_zone_is_only_a_warning() {
    let attempts = play("then: add voter S4");
    assert_eq!(attempts.flaws(Audience::Author), []);
    assert!(note(&attempts, Audience::Author).contains("in no zone"));
    assert_eq!(note(&play("then: add voter S4 in zone A"), Audience::Author), "");
}

#[test]
fn built_in_scenarios_have_no_flaws() {
    for included in included::all() {
        let mut attempts = Attempts::new(Scenario::parse(included.source).unwrap());
        attempts.play();
        assert_eq!(attempts.flaws(Audience::Author), [], "{}", included.name);
    }
}
