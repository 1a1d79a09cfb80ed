//! Tests what the editor makes of a scenario's script.
//!
//! `played` simulates a script, and `open` shows the result in a session. The result links each line to the moment at
//! which it ran. It also has the stops, and *remarks*, the editor's diagnostics.

use playground_session::model::zones::ZoneFault;
use playground_session::model::{Layers, Role};
use playground_session::picture::{Picture, Shape};
use playground_session::session::Action;
use playground_session::view::ScenarioRun;
use playground_text::Lang;

use super::{next_in_line, open, played};

const EXAMPLE: &str = "title: t
servers: 3
at 100 ms: time out S1
when S1 has all matched:
    say: Elected.
    # The crash.
+10 ms: crash S1
when S2 or S3 leads:
    say: Replaced.
";

#[test]
fn a_line_leads_to_its_moment_and_back() {
    let played = played(EXAMPLE);
    let mut session = open(&played);

    // Each case has the line that is clicked, the line that is then marked, S1's role and the captions reached.
    for (line, marked, role, captions) in [
        // An instruction leads to the moment at which it ran.
        (7, 7, Role::Crashed, 1),
        // A comment counts as the instruction above it.
        (6, 5, Role::Leader, 1),
        // The last caption.
        (9, 9, Role::Crashed, 2),
        // The header leads to the first caption.
        (1, 5, Role::Leader, 1),
        // An instruction before any caption.
        (3, 3, Role::Follower, 0),
    ] {
        session.update(played.lines.action_for(line));
        let scene = session.scene();
        assert_eq!(played.lines.line_at(session.timeline()), Some(marked), "line {line}");
        assert_eq!(scene.servers[0].role, role, "line {line}");
        assert_eq!(scene.example.as_ref().unwrap().reached, captions, "line {line}");

        session.update(Action::Crash { server: 2 });
        assert_eq!(
            played.lines.line_at(session.timeline()),
            None,
            "the user has left the script"
        );
    }
}

#[test]
fn a_syntax_error_is_reported_in_the_readers_language() {
    let mistake = ScenarioRun::of_draft(&EXAMPLE.replace("crash S1", "crsh S1"), Lang::Zh)
        .err()
        .unwrap();
    assert_eq!((mistake.line, mistake.column), (7, 9));
    // The message suggests the right keyword, without the English wording around it.
    assert!(
        mistake.message.contains("“crash”") && !mistake.message.contains("expected"),
        "{mistake:?}"
    );
}

#[test]
fn a_failed_expectation_is_reported_in_the_readers_language() {
    // “不成立” means “does not hold”.
    let failing = format!("{EXAMPLE}    expect S1 leads");
    let remarks = ScenarioRun::of_draft(&failing, Lang::Zh)
        .unwrap()
        .finish(Lang::Zh)
        .ok()
        .unwrap()
        .remarks;
    assert!(
        matches!(&*remarks, [only] if only.line == 10 && only.message.contains("不成立")),
        "{remarks:?}"
    );
}

#[test]
fn the_head_of_a_puzzle_opens_an_attempt_and_its_last_line_the_solution() {
    let played = played(next_in_line());
    let mut session = open(&played);
    for (line, is_attempt) in [(next_in_line().lines().count(), false), (1, true)] {
        session.update(played.lines.action_for(line));
        assert_eq!(session.scene().example.as_ref().unwrap().is_attempt(), is_attempt);
    }
}

#[test]
fn given_logs_open_without_any_step() {
    let played = played("title: t\nservers: 3\nlog of S1: 1 1 2\nlog of S2: 1 1");
    assert_eq!(played.example.stops.len(), 1);
    assert!(played.failure.is_none());
}

#[test]
fn a_caption_reports_a_condition_that_was_never_met() {
    // S1 wins the first election, so line 4 waits in vain. The rest of the script still runs.
    let played = played(&EXAMPLE.replace("S1 has all matched", "S2 leads"));
    let captions: Vec<_> = played.example.stops.into_iter().map(|stop| stop.text).collect();
    assert!(
        captions[0].starts_with("What line 4 waits for did not happen"),
        "{captions:?}"
    );
    assert_eq!(&*captions[1], "Replaced.");
}

#[test]
fn only_the_author_is_told_the_terms_inferred_from_given_logs() {
    // A log is given as the terms of its entries.
    // The leader of term 5 needed a second vote, so S1 must start in a later term than its log shows.
    let played = played("title: t\nservers: 3\nlog of S1: 3\nlog of S2: 3 3 4\nlog of S3: 3 3 5\n+1 s");
    let note = played.note_in(Lang::En).unwrap();
    assert!(note.contains("S1 in term 5, S2 in term 4"), "{note}");
    let stops = &played.example.stops;
    assert_eq!(Vec::from_iter(stops.iter().map(|stop| stop.us)), [0, 1_000_000]);
    assert!(stops.iter().all(|stop| !stop.text.contains("term")), "{stops:?}");
}

#[test]
fn a_figure_begins_after_the_election_of_its_given_leader() {
    let played = played("title: t\nleader: S2\nat 0 ms: say: Look.");
    assert_eq!(open(&played).scene().servers[1].role, Role::Leader);
    assert_eq!(played.example.sequence.from_us, played.example.stops[0].us);
}

/// An empty seat is the place in the picture for a server that has not joined, such as `c` here.
#[test]
fn a_note_is_drawn_on_an_empty_seat() {
    let played = played("title: t\nservers: 2\nnames: a, b, c\nthen: say: Look.\n  note on c: on order");
    let picture = Picture::new(&open(&played).scene(), (800.0, 600.0), Layers::DEFAULT, Lang::En);
    let is_note = |shape: &Shape| matches!(shape, Shape::Label(label) if &*label.text == "on order");
    assert!(picture.empty_seats().iter().any(is_note));
}

/// A newcomer is a server that was added to the running cluster.
#[test]
fn a_newcomer_goes_down_with_its_zone() {
    let played = played("title: t\nzones: 1 + 2\nleader: S2\nthen: add voter S4 in zone A\n+1 s: say: Look.");
    let mut session = open(&played);
    session.update(Action::GoToStop(0));
    session.update(Action::ToggleZone {
        zone: 0,
        fault: ZoneFault::Down,
    });
    let scene = session.scene();
    assert_eq!(scene.zones[0].newcomers, [4]);
    assert_eq!(scene.servers[3].role, Role::Crashed);
}
