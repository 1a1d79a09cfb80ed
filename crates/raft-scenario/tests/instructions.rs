//! What instructions do to the cluster, and how one fails if it cannot be carried out.

use playground_text::Lang;
use raft_core::{NodeId, SettingsError};
use raft_scenario::{FailureKind, Scenario};

use crate::support::{HEAD, parse_error, replay_problems};

#[test]
fn duplicates_are_not_duplicated() {
    let rest = "servers: 3\n\
         at 0 ms: duplicate every message\n\
         when the leader leads\n\
         +100 ms: expect everybody has 1 entry";
    let play = Scenario::parse(&format!("{HEAD}{rest}")).unwrap().play();
    assert_eq!(play.failures, []);
    assert_eq!(replay_problems(&play), [""; 0]);
}

/// The failures of a script in a cluster of three, and the number of its commands.
fn failures_and_command_count(script: &str) -> (Vec<FailureKind>, usize) {
    let scenario = Scenario::parse(&format!("{HEAD}servers: 3\n{script}")).unwrap();
    let play = scenario.play();
    let kinds = play.failures.into_iter().map(|failure| failure.kind);
    (kinds.collect(), play.recording.commands.len())
}

/// An instruction without any effect is a failure.
#[test]
fn instructions_for_missing_servers_fail() {
    let no_server = |id| FailureKind::NoServer(NodeId(id));
    for (instruction, kind) in [
        ("crash S7", no_server(7)),
        ("crash S1, S7", no_server(7)),
        ("restart S4", no_server(4)),
        ("cut S1 -> S1", FailureKind::NoMatch),
        ("partition the leader | the rest", FailureKind::NoMatch),
        ("the disk of S7 takes 2 ms", no_server(7)),
        ("the clock of S7 runs 5 % fast", no_server(7)),
        ("transfer leadership to S7", no_server(7)),
        ("remove S1 at S7", no_server(7)),
        ("transfer leadership to the leader", FailureKind::NoMatch),
        ("write x=1 by c1 to S7", no_server(7)),
        ("read x by c1 to S7", no_server(7)),
        ("remove S7", no_server(7)),
    ] {
        let (failures, command_count) = failures_and_command_count(&format!("at 10 ms: {instruction}"));
        assert_eq!(failures, [kind], "{instruction}");
        assert_eq!(command_count, 0, "{instruction}");
    }
}

#[test]
fn a_server_does_not_exist_before_it_is_added() {
    // Only the timeout is recorded, because S4 has not been added.
    let (failures, command_count) = failures_and_command_count("at 0 ms: time out S1\nwhen S1 leads: crash S4");
    assert_eq!(failures, [FailureKind::NoServer(NodeId(4))]);
    assert_eq!(command_count, 1);
}

#[test]
fn a_server_exists_once_it_is_added() {
    let (failures, command_count) = failures_and_command_count(
        "at 0 ms: time out S1\n\
         when S1 has all matched: add voter S4\n\
         then: crash S4",
    );
    assert_eq!(failures, []);
    assert_eq!(command_count, 3);
}

#[test]
fn unknown_server_lists_the_existing_ones() {
    let text = format!("{HEAD}servers: 3\noptions of S9: pre-vote\nat 0 ms: crash S1");
    let failure = Scenario::parse(&text).unwrap().play().failures.remove(0);
    assert_eq!(
        failure.to_string(),
        "line 6, at 0 ms: there is no S9: options of S9: pre-vote".to_string()
    );
    assert_eq!(
        failure.situation.text(Lang::En),
        "the servers are S1, S2, S3".to_string()
    );
}

#[test]
fn invalid_settings_are_not_applied() {
    let too_slow = FailureKind::Settings(SettingsError::HeartbeatTooSlow);
    assert_eq!(
        failures_and_command_count("at 10 ms: set heartbeat: 10 s"),
        (vec![too_slow], 0)
    );
    let text = format!("{HEAD}at 10 ms: set heartbeat: 10 s");
    assert_eq!(
        Scenario::parse(&text).unwrap().play().failures[0].to_string(),
        "line 5, at 10 ms: this cannot be set because the heartbeat interval must be less than the minimum election \
         timeout: set heartbeat: 10 s"
    );
}

#[test]
fn each_change_of_settings_is_checked_on_its_own() {
    let too_slow = FailureKind::Settings(SettingsError::HeartbeatTooSlow);
    // The election timeout must be raised before the heartbeat interval.
    let heartbeat_first = "set heartbeat: 10 s\n    set election timeout: 20 to 30 s";
    assert_eq!(
        failures_and_command_count(&format!("at 10 ms:\n    {heartbeat_first}")),
        (vec![too_slow], 1)
    );
    let timeout_first = "set election timeout: 20 to 30 s\n    set heartbeat: 10 s";
    assert_eq!(
        failures_and_command_count(&format!("at 10 ms:\n    {timeout_first}")),
        (vec![], 2)
    );
}

#[test]
fn redundant_crashes_and_restarts_are_harmless() {
    let script = "at 0 ms: restart S1; resume S1; crash S2\n\
        +1 ms: crash S2\n\
        expect S1 is up and S2 is down";
    let (failures, command_count) = failures_and_command_count(script);
    assert_eq!(failures, []);
    assert_eq!(command_count, 4);
}

#[derive(Clone, Copy, Debug, PartialEq)]
struct ServerSettings {
    pre_vote: bool,
    heartbeat_ms: u64,
}

const DEFAULT: ServerSettings = ServerSettings {
    pre_vote: false,
    heartbeat_ms: 75,
};
const PRE_VOTE: ServerSettings = ServerSettings {
    pre_vote: true,
    ..DEFAULT
};

/// Plays a script that must pass, and returns the settings of S1, S2 and S3.
fn settings_after(script: &str) -> Vec<ServerSettings> {
    let text = format!("{HEAD}servers: 3\n{script}");
    let play = Scenario::parse(&text).expect(&text).play();
    assert_eq!(play.failures, [], "{script}");
    assert_eq!(replay_problems(&play), [""; 0], "{script}");

    let mut all = Vec::new();
    for server in play.world.servers() {
        let settings = server.node().unwrap().settings();
        all.push(ServerSettings {
            pre_vote: settings.pre_vote,
            heartbeat_ms: settings.heartbeat_interval_us / 1_000,
        });
    }
    all
}

/// For example, a cluster that enables an option one server at a time, or that has one slow server.
#[test]
fn servers_can_differ_in_their_settings() {
    let script = "options of S2: pre-vote\n\
        heartbeat of S1 and S2: 50 ms\n\
        at 0 ms: expect nobody leads";
    let fast = ServerSettings {
        heartbeat_ms: 50,
        ..DEFAULT
    };
    let fast_pre_vote = ServerSettings { pre_vote: true, ..fast };
    assert_eq!(settings_after(script), [fast, fast_pre_vote, DEFAULT]);
}

#[test]
fn a_server_keeps_its_settings_until_all_get_new_ones() {
    let script = "options of S2: pre-vote\n\
        at 0 ms: crash S2; switch off majority\n\
        +1 ms: restart S2";
    assert_eq!(settings_after(script), [DEFAULT, PRE_VOTE, DEFAULT]);

    let set_one = format!("{script}\n+1 ms: set options of S3: pre-vote");
    assert_eq!(settings_after(&set_one), [DEFAULT, PRE_VOTE, PRE_VOTE]);

    let set_all = format!("{script}\n+1 ms: set heartbeat: 60 ms");
    let replaced = ServerSettings {
        heartbeat_ms: 60,
        ..DEFAULT
    };
    assert_eq!(settings_after(&set_all), [replaced; 3]);
}

#[test]
fn rules_cannot_differ_between_servers() {
    assert_eq!(
        parse_error("without of S2: majority"),
        "line 5, column 1: this setting applies to all servers; write it without \"of\""
    );
}
