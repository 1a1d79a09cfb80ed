//! How a scenario sets up its cluster: `leader:`, manual timeouts, the zones of servers that are added later
//! (*newcomers*), and notes on servers that do not exist yet (*empty seats*).

use raft_core::{Random, Rule};
use raft_scenario::{Defeat, FailureKind, Play, Scenario, script_of};
use raft_sim::{Code, NodeId, Timeline};

fn parse_script(script: &str) -> Scenario {
    Scenario::parse(&format!("version: 2\ntitle: t\n{script}")).unwrap_or_else(|error| panic!("{script}\n{error}"))
}

fn failures(script: &str) -> Vec<FailureKind> {
    parse_script(script)
        .play()
        .failures
        .into_iter()
        .map(|failure| failure.kind)
        .collect()
}

/// Plays a script that must pass. Its link and its rewritten script must give the same history.
fn play_and_round_trip(script: &str) -> Play {
    let play = parse_script(script).play();
    assert_eq!(play.failures, [], "{script}");
    let code = Code::new(play.recording.clone(), play.end, play.trace_hash).encode();
    let mut timeline = Timeline::replay(Code::decode(&code).unwrap().recording);
    timeline.seek(play.end);
    assert_eq!(timeline.world().trace_hash(), play.trace_hash, "{script}");
    let text = script_of(&play.recording, play.end, "t");
    let again = Scenario::parse(&text).expect(&text).play();
    assert_eq!(again.failures, [], "{text}");
    assert_eq!(again.trace_hash, play.trace_hash, "{text}");
    play
}

#[test]
fn the_given_leader_is_really_elected() {
    for setting in [
        "servers: 2",
        "servers: 9",
        "election: two-stage",
        "options: pre-vote, check-quorum",
        "options: check-quorum\nlease drift: 5%",
        "zones: 2 + 1/1L + 1 @ 100",
        "loss: 30%",
        "disk: 50 ms",
        "workload: 3 clients every 5 ms",
        "without: no-op-per-term",
        "election timeout of S3: 80 ms\nlatency: 60 ms",
        "timeouts: manual\npatience: 1 ms",
        "timeouts: manual\noptions: check-quorum\nlease drift: 5%",
        "timeouts: manual\nlatency: 400 ms",
        "term of S1, S3, S4: 5",
        "timeouts: manual\nterm of S1, S3, S4: 5",
        "timeouts: manual\noptions: pre-vote\nterm of S1, S3, S4: 5",
    ] {
        for seed in 1..=5 {
            play_and_round_trip(&format!(
                "{setting}\n\
                 seed: {seed}\n\
                 leader: S2\n\
                 at 0 ms: expect S2 leads and S2 was elected\n\
                 +1 s"
            ));
        }
    }
}

/// A header takes one choice from each row. S2 can win with any of them.
#[rustfmt::skip]
const HEADER_CHOICES: &[&[&str]] = &[
    &["servers: 3", "servers: 4", "servers: 5"],
    &["", "timeouts: manual", "timeouts: manual", "timeouts of S2: manual"],
    &[
        "", "options: pre-vote", "options: check-quorum", "election: two-stage", "options of S2: pre-vote",
        "options: check-quorum\nlease drift: 5%", "options: pre-vote, check-quorum\nlease drift: 5%",
    ],
    &["", "", "election timeout: 1 to 2 s", "election timeout: 20 to 30 s"],
    &["", "latency: 1 to 30 ms", "latency S2 <-> S3: 40 ms", "disk: 20 ms", "duplication: 20%"],
    &["", "log of S1, S2, S3: 1", "log of S2: 1 1\nlog of S1, S3: 1"],
    &["", "term of S1: 2", "term of S1: 3\nvote of S1: S1", "term of S1: 9"],
    &["", "term of S2: 2"],
    &["", "term of S3: 3\nvote of S3: S3", "term of S3: 6"],
];

#[test]
#[ignore = "slow"]
fn the_given_leader_wins_and_stays_with_random_headers() {
    for seed in 0..400 {
        let mut random = Random::new(seed);
        let choose = |row: &&[&'static str]| row[random.between(0, row.len() as u64 - 1) as usize];
        let header: Vec<&str> = HEADER_CHOICES.iter().map(choose).collect();
        play_and_round_trip(&format!(
            "{}\nseed: {seed}\nleader: S2\nat 0 ms: expect S2 leads\nat 1 s: expect S2 leads and everybody follows S2",
            header.join("\n")
        ));
    }
}

#[test]
fn a_higher_term_that_never_reaches_the_leader_does_not_delay_the_story() {
    let play = play_and_round_trip("term of S3: 7\nloss S3 -> S1: 100%\nleader: S1\nthen: expect S1 leads term 1");
    assert!(play.end.at.0 < 50_000, "{:?}", play.end);
}

#[test]
fn a_leader_that_cannot_win_gets_the_real_reason() {
    for (header, why) in [
        ("zones: 2/1L", Defeat::NotAVoter),
        ("log of S1, S2, S4: 1\ntimeouts: manual", Defeat::LogBehind),
        ("without: equal-logs-may-win", Defeat::RuleOff(Rule::EqualLogsMayWin)),
        ("loss: 100%", Defeat::Unreachable),
        ("latency: 400 ms", Defeat::NoVotesInTime),
        (
            "latency: 400 ms\noptions: check-quorum\ntimeouts: manual",
            Defeat::SteppedDown,
        ),
    ] {
        let failures = failures(&format!("{header}\nleader: S3"));
        assert_eq!(failures, [FailureKind::NotElected(NodeId(3), why)], "{header}");
    }
}

#[test]
fn times_count_from_the_election() {
    let given = play_and_round_trip("leader: S1\nat 30 ms: add learner S6");
    let scripted = play_and_round_trip("at 0 ms: time out S1\nwhen S1 has all matched\n+30 ms: add learner S6");
    assert_eq!(given.recording, scripted.recording);
}

#[test]
fn given_logs_are_not_repaired_before_the_story() {
    let logs = "servers: 3\nlog of S1, S2: 1 1\nlog of S3: 1";
    play_and_round_trip(&format!("{logs}\nleader: S1\nthen: expect S1 leads and S3 has log 1"));
    assert_eq!(
        failures(&format!("{logs}\nleader: S3")),
        [FailureKind::NotElected(NodeId(3), Defeat::LogBehind)]
    );
}

#[test]
fn manual_timeouts_wait_for_the_script() {
    for setting in [
        "options: none",
        "options: pre-vote, check-quorum",
        "election: two-stage",
    ] {
        let start = format!(
            "{setting}\n\
             leader: S1\n\
             timeouts: manual\n\
             then: crash S1\n\
             +20 s: expect nobody is past term 1"
        );
        play_and_round_trip(&format!("{start}; time out S4\nwhen S4 leads term 2 within 250 ms"));
        play_and_round_trip(&format!("{start}; set timeouts: automatic\nwhen somebody leads"));
        let mut world = play_and_round_trip(&start).world;
        world.advance_to(world.now().after_us(3_000_000), &mut ());
        assert!(
            world.leader().is_some(),
            "the cluster is an ordinary one after the script"
        );
    }
}

#[test]
fn a_candidate_with_manual_timeouts_does_not_campaign_again() {
    play_and_round_trip(
        "timeouts: manual\n\
         then: isolate S1; time out S1\n\
         +2 s: expect S1 is a candidate in term 1",
    );
}

#[test]
fn the_only_server_with_automatic_timeouts_wins() {
    play_and_round_trip("timeouts of S1, S2, S3, S5: manual\nwhen S4 leads term 1");
}

/// S1 and S2 are in the north, and S3 is in the south. A round trip between the zones takes 40 ms.
const TWO_ZONES: &str = "zones: north: 2 + south: 1 @ 40\nleader: S1";

#[test]
fn a_newcomer_joins_its_zone() {
    for addition in [
        "then: add learner S4 in zone south",
        "zone of S4: south\nthen: replace S2 by S4",
    ] {
        let world = play_and_round_trip(&format!(
            "{TWO_ZONES}\n\
             {addition}\n\
             +300 ms: crash zone south; expect S3, S4 are down"
        ))
        .world;
        let latency_us = |to| world.network().link(NodeId(4), NodeId(to)).latency_us_max;
        assert_eq!(latency_us(1), 20_000, "half of the round trip between the zones");
        assert_eq!(latency_us(3), 250, "within the zone");
    }
}

#[test]
fn each_newcomer_without_a_zone_gets_a_warning() {
    // An explicit "none" counts as naming a zone.
    for (script, warnings) in [
        ("zone of S4: none\nthen: add voter S4", 0),
        ("then: add voter S4 in zone south", 0),
        ("then: add voter S4; crash zone south", 1),
        ("then: replace members by S1, S4, S5", 2),
    ] {
        assert_eq!(
            play_and_round_trip(&format!("{TWO_ZONES}\n{script}")).warnings.len(),
            warnings,
            "{script}"
        );
    }
}

#[test]
fn an_existing_server_cannot_change_zones() {
    let moved = Scenario::parse(&format!("title: t\n{TWO_ZONES}\nthen: add voter S3 in zone north"));
    assert!(moved.unwrap_err().to_string().contains("cannot move"));
}

#[test]
fn an_empty_seat_can_have_a_note() {
    let script = "servers: 2\nleader: S1\nthen: say: Look.\n  note on S3: on order";
    // The note is valid if S3 has a name or is added later, and fails otherwise.
    for seated in [
        format!("names: a, b, c\n{script}"),
        format!("{script}\nthen: add voter S3"),
    ] {
        let note_owner = play_and_round_trip(&seated).stops[0].notes[0].0;
        assert_eq!(note_owner, NodeId(3));
    }
    assert_eq!(failures(script), [FailureKind::NoServer(NodeId(3))]);
}

#[test]
fn the_given_leader_must_exist() {
    let error = Scenario::parse("title: t\nleader: S4\nservers: 3").unwrap_err();
    assert!(error.to_string().contains("there is no S4"), "{error}");
}
