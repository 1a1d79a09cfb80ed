//! When a guarantee is violated, time stops and the details show what led to the violation.
//!
//! Raft never violates its guarantees (or *properties*), so the tests switch off some of its rules, or replay the
//! included scenarios that do.

use playground_session::model::network::Preset;
use playground_session::model::rules::rule_name;
use playground_session::model::{Role, Scene, Selection, ViolationView};
use playground_session::session::{Action, Command, Session};
use playground_text::{Lang, events, story};
use raft_core::{NodeId, Rule};
use raft_scenario::included::Included;
use raft_sim::{Fact, Property};

use super::{SECOND_US, cause_chain, english, select_event};
use crate::controls::Controls;

fn violations(scene: &Scene) -> impl Iterator<Item = &ViolationView> {
    scene
        .properties
        .iter()
        .filter_map(|property| property.violation.as_ref())
}

/// Every server grants every vote, and all campaign at once, so a term can have two leaders.
fn session_with_unsafe_elections(seed: u64) -> Session {
    let mut session = Session::new(seed);
    for rule in [Rule::OneVotePerTerm, Rule::RandomizedTimeouts] {
        session.issue(Command::SetRule { rule, on: false });
    }
    session
}

fn session_at_end_of(included: &Included) -> Session {
    let play = included.scenario().play();
    let code = raft_sim::Code::new(play.recording.clone(), play.end, play.trace_hash).encode();
    let (session, _) = Session::with_code(&code).unwrap();
    session
}

#[test]
fn violation_causes_include_the_disabled_rule() {
    for (seed, servers) in [(7, 5), (7, 4), (8, 4)] {
        let mut session = Session::new(seed);
        session.update(Action::SetServers { servers });
        session.update(Action::SetWritesPerSecond { writes: 5 });
        session.seek_to_us(SECOND_US / 2);

        // The majority rule is switched several times and ends up off. The lease margin is only off for a while.
        for on in [false, true, false] {
            let rule = Rule::Majority;
            session.issue(Command::SetRule { rule, on });
        }
        session.issue(Command::SetRule {
            rule: Rule::LeaseMargin,
            on: false,
        });
        session.update(Action::SwitchAllRulesOn);
        session.issue(Command::SetRule {
            rule: Rule::Majority,
            on: false,
        });
        session.update(Action::Partition(Preset::Halves));

        let violation = step_to_violation(&mut session);
        let lines = cause_chain(&select_event(&mut session, violation));
        let majority = rule_name(Rule::Majority);
        let rule_lines: Vec<&String> = lines.iter().filter(|line| line.contains("rule")).collect();

        // Each of the two rules is listed once. The lease margin counts too, because its effects may matter now.
        assert_eq!(rule_lines.len(), 2, "seed {seed}: {lines:?}");
        assert_eq!(
            *rule_lines[0],
            english(&events::by_hand(story::rule_off(majority.clone()))),
            "seed {seed}: {lines:?}"
        );
        assert_commits_claim_only_real_majorities(&session.scene());
    }
}

/// Steps until a guarantee is violated, and returns that event.
fn step_to_violation(session: &mut Session) -> u64 {
    loop {
        session.update(Action::StepForward);
        let scene = session.scene();
        if let Some(violation) = violations(&scene).next() {
            return violation.event;
        }
        assert!(
            session.now_us() < 5 * SECOND_US,
            "seed {}: no violation",
            session.seed()
        );
    }
}

/// Checks the "N of M voters" in every reason for a commit, unless the reason admits that there is no majority.
fn assert_commits_claim_only_real_majorities(scene: &Scene) {
    let reasons = scene
        .story
        .iter()
        .filter_map(|line| Some(line.why.as_ref()?.text(Lang::En)));
    for why in reasons.filter(|why| why.contains(" is stored on ") && !why.contains("no majority")) {
        let words: Vec<&str> = why.split(' ').collect();
        let phrase = words
            .windows(4)
            .find(|words| words[1] == "of" && words[3].starts_with("voters"))
            .unwrap();
        let copies: u64 = phrase[0].parse().unwrap();
        let voters: u64 = phrase[2].parse().unwrap();
        assert!(2 * copies > voters, "{why}");
    }
}

/// Plays 40 frames at high speed with unsafe elections. Returns the session if a guarantee has been violated.
fn play_to_violation(seed: u64) -> Option<Session> {
    const FRAME_US: u64 = 16_667;
    let mut session = session_with_unsafe_elections(seed);
    session.update(Action::SetSlowdown { milli: 100 });
    session.update(Action::Play);
    for _ in 0..40 {
        session.tick(FRAME_US);
    }
    let is_violated = violations(&session.scene()).next().is_some();
    is_violated.then_some(session)
}

#[test]
fn time_stops_where_a_property_is_violated() {
    let mut session = (0..50)
        .find_map(play_to_violation)
        .expect("none of the fifty seeds elects two leaders in one term");
    let scene = session.scene();
    let violation = violations(&scene).next().unwrap();
    assert!(!session.is_playing(), "seed {}", session.seed());
    assert_eq!(violation.at_us, session.now_us(), "paused at the violation");

    // The list of guarantees opens. It names the rule that is off and leads to the causes.
    assert_eq!(scene.selection, Selection::Guarantees);
    assert!(violation.without.contains(&Rule::OneVotePerTerm));
    assert!(select_event(&mut session, violation.event).causes.len() > 1);

    // The ring flags a leader, and still shows two leaders with the same term.
    let leaders: Vec<_> = scene
        .servers
        .iter()
        .filter(|server| server.role == Role::Leader)
        .collect();
    assert!(leaders.iter().any(|leader| leader.violates_property));
    let terms: Vec<u64> = leaders.iter().map(|leader| leader.term).collect();
    let is_shared = |term: &u64| terms.iter().filter(|other| *other == term).count() > 1;
    assert!(terms.iter().any(is_shared), "the ring shows both leaders: {terms:?}");
}

/// Time also stops at a violation when the user steps from event to event, or through the stages of a write.
#[test]
fn every_way_forward_stops_where_a_property_is_violated() {
    for action in [Action::StepForward, Action::NextStage] {
        let mut seeds_with_violation = 0;
        for seed in 0..50 {
            let mut session = session_with_unsafe_elections(seed);
            // `NextStage` needs a write. One that is still looking for a leader always has a next stage.
            session.update(Action::WriteNext);

            repeat_until_violation(&mut session, &action);
            if has_violation(&session) {
                let scene = session.scene();
                assert_eq!(scene.selection, Selection::Guarantees, "seed {seed}");
                let violation = violations(&scene).next();
                assert_eq!(violation.unwrap().at_us, session.now_us(), "at the violation");
                seeds_with_violation += 1;
            }
        }
        assert!(seeds_with_violation > 0, "{action:?}");
    }
}

/// Repeats the action until there is a violation, two seconds have passed, or it makes no more progress.
fn repeat_until_violation(session: &mut Session, action: &Action) {
    while !has_violation(session) && session.now_us() < 2 * SECOND_US {
        let steps_before = session.world().steps();
        session.update(action.clone());
        if session.world().steps() == steps_before {
            break;
        }
    }
}

fn has_violation(session: &Session) -> bool {
    let properties = session.world().properties();
    properties.is_some_and(|properties| properties.violations().next().is_some())
}

#[test]
fn a_stale_read_shows_both_answers_and_the_server() {
    let included = raft_scenario::included::named("confirm-leadership-for-reads").unwrap();
    let mut session = session_at_end_of(included);
    let scene = session.scene();
    let violation = violations(&scene).next().unwrap();
    let facts = violation.facts.sentence(Lang::En);
    assert_eq!(
        facts,
        "The reply to client 3’s request 1 contradicts the earlier reply to client 2’s request 1."
    );
    let answers: Vec<String> = violation.answers.iter().map(|line| line.what.text(Lang::En)).collect();
    assert_eq!(
        answers,
        [
            "Client 2 received S2’s reply: x=2 is written",
            "Client 3 received S1’s reply: x = 1"
        ]
    );
    let accused: Vec<u64> = scene
        .servers
        .iter()
        .filter(|server| server.violates_property)
        .map(|server| server.id)
        .collect();
    assert_eq!(accused, [1]);
}

/// A violation's `answers` are the replies to clients that contradict each other. They must still be there when a new
/// selection causes the scene to be rebuilt.
#[test]
fn violation_answers_survive_redraws() {
    let mut with_answers = 0;
    for included in raft_scenario::included::all() {
        let mut session = session_at_end_of(included);
        let answers = |session: &mut Session| -> Vec<Vec<_>> {
            let scene = session.scene();
            violations(&scene).map(|violation| violation.answers.to_vec()).collect()
        };
        let first = answers(&mut session);
        session.update(Action::Select(Selection::Server(1)));
        assert_eq!(answers(&mut session), first, "{}", included.name);
        with_answers += first.iter().filter(|answers| !answers.is_empty()).count();
    }
    assert!(with_answers > 3, "{with_answers}");
}

#[test]
fn a_lost_write_is_blamed_on_the_later_leader_even_if_that_was_elected_first() {
    let script = "title: t
leader: S1
without: majority
then: partition S1, S2, S3 | S4, S5; time out S4
when S4 applied 2: write x=1 to S1
when violated durability";
    let play = raft_scenario::Scenario::parse(script).unwrap().play();
    let mut violations = play.world.properties().unwrap().violations();
    let lost = violations.find(|violation| violation.property == Property::Durability);
    assert!(matches!(lost.unwrap().facts[1], Fact::Lacks { server: NodeId(4), .. }));
}
