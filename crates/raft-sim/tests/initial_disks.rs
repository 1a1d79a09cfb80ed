//! Clusters that start from given logs, terms and votes.
//!
//! Each server's disk is written as a string. `"1 1 2 @3 >5"` is a log with entries from terms 1, 1 and 2, on a server
//! that is in term 3 and has voted for S5. Without `@`, the server is in its last entry's term.

mod random;

use raft_core::{Position, ReadMode, Rule};
use raft_sim::history::{CallHistory, HistoryVerdict};
use raft_sim::{
    ClientId, Command, Config, ConfigError, Index, InitialDisk, Instant, NodeId, Property, Server, Term, World, kv,
};

const SECOND: u64 = 1_000_000;

fn parse_disk(server: u64, text: &str) -> InitialDisk {
    let mut disk = InitialDisk::new(NodeId(server), Vec::new());
    for word in text.split_whitespace() {
        let number = word.trim_start_matches(['@', '>']).parse().expect("a number");
        match &word[..1] {
            "@" => disk.term = Term(number),
            ">" => disk.vote = Some(NodeId(number)),
            // Append an entry. Rebuilding the disk also moves the server to that entry's term.
            _ => disk = InitialDisk::new(disk.server, [disk.log, vec![Term(number)]].concat()),
        }
    }
    disk
}

/// A cluster with one server for each disk, starting with S1.
fn cluster(disks: &[&str]) -> Config {
    Config {
        servers: disks.len() as u64,
        initial_disks: (1..)
            .zip(disks)
            .map(|(server, text)| parse_disk(server, text))
            .collect(),
        ..Config::default()
    }
}

/// The logs in the Raft paper's figure 6, with the leader's first.
const FIGURE_6: [&str; 5] = [
    "1 1 1 2 3 3 3 3",
    "1 1 1 2 3",
    "1 1 1 2 3 3 3 3",
    "1 1",
    "1 1 1 2 3 3 3",
];

/// The logs in the paper's figure 7: the future leader's, then those of followers (a) to (f).
///
/// The paper gives no current terms. Four servers must have reached term 7 to elect (d); (c) cannot have voted for it.
const FIGURE_7: [&str; 7] = [
    "1 1 1 4 4 5 5 6 6 6 @7",
    "1 1 1 4 4 5 5 6 6 @7",
    "1 1 1 4 @7",
    "1 1 1 4 4 5 5 6 6 6 6",
    "1 1 1 4 4 5 5 6 6 6 7 7",
    "1 1 1 4 4 4 4",
    "1 1 1 2 2 2 3 3 3 3 3",
];

/// The stages (a) to (e) of the Raft paper's figure 8.
const FIGURE_8: [[&str; 5]; 5] = [
    ["1 2", "1 2", "1 @2", "1", "1"],
    ["1 2", "1 2", "1 @3 >5", "1 @3 >5", "1 3 >5"],
    ["1 2 4", "1 2 @4", "1 2 @4", "1 @3", "1 3"],
    ["1 3 @5", "1 3 @5", "1 3 @5", "1 3 @5", "1 3 @5"],
    ["1 2 4", "1 2 4", "1 2 4", "1 @3", "1 3"],
];

fn terms(server: &Server) -> Vec<Term> {
    let entries = server.log().iter_from(Index(1));
    entries.map(|(_, entry)| entry.term).collect()
}

fn violated(world: &World) -> Vec<Property> {
    let violations = world.properties().unwrap().violations();
    violations.map(|violation| violation.property).collect()
}

/// Lets one server time out at once, and runs until its election is decided.
fn campaign(config: Config, server: u64) -> World {
    let mut world = World::new(config, 1);
    world.command(&Command::TimeOut { server: NodeId(server) }, &mut ());
    world.advance_to(Instant(100_000), &mut ());
    world
}

#[test]
fn the_figures_are_accepted_with_their_committed_entries() {
    // Counts the entries in S1's log that are committed from the start.
    let committed = |disks: &[&str]| {
        let config = cluster(disks);
        assert_eq!(config.check(), Ok(()), "{disks:?}");
        let entries = (1..).map(Index).zip(&config.initial_disks[0].log);
        entries
            .filter(|&(index, &term)| config.is_committed_at_start(Position { term, index }))
            .count()
    };
    assert_eq!(committed(&FIGURE_6), 7);
    assert_eq!(committed(&FIGURE_7), 9);
    assert_eq!(FIGURE_8.map(|disks| committed(&disks)), [1, 1, 1, 2, 3]);
}

/// Asserts that the configuration is refused with `message`, and that `server` is blamed.
#[track_caller]
fn assert_refused(config: &Config, server: u64, message: &str) {
    let Err(ConfigError::InitialDisk(error)) = config.check() else {
        panic!("not refused");
    };
    assert_eq!(error.to_string(), message);
    assert_eq!(error.server.0, server, "{message}");
}

#[test]
fn each_disk_needs_a_server_of_its_own() {
    let mut config = cluster(&["1", "1"]);
    config.initial_disks[1].server = NodeId(3);
    assert_refused(&config, 3, "there is no S3: the last server is S2");
    config.initial_disks[1].server = NodeId(1);
    assert_refused(&config, 1, "S1 has more than one initial disk");
}

#[test]
fn a_disk_that_is_invalid_by_itself_is_refused() {
    let long = "1 ".repeat(33);
    assert_refused(&cluster(&[&long]), 1, "S1's log has 33 entries, but the limit is 32");
    assert_refused(
        &cluster(&["0 1"]),
        1,
        "S1's entry 1 is from term 0, but terms start at 1",
    );
    assert_refused(
        &cluster(&["1 3 2"]),
        1,
        "S1's entry 3 is from term 2 and follows an entry from term 3, but terms in a log never decrease",
    );
    assert_refused(
        &cluster(&["1 3 @2"]),
        1,
        "S1 is in term 2, so it cannot have entry 2 from term 3",
    );
    assert_refused(&cluster(&["100"]), 1, "S1 is in term 100, but the limit is 99");
    assert_refused(
        &cluster(&["1 >2"]),
        1,
        "S1 cannot have voted for S2: the last server is S1",
    );
    assert_refused(
        &cluster(&[">1"]),
        1,
        "S1 cannot have voted in term 0, which has no election",
    );
}

#[test]
fn contradictory_logs_are_refused() {
    assert_refused(
        &cluster(&["1 1 3", "1 2 3"]),
        2,
        "S2 and S1 both have entry 3 from term 3, so their logs must be identical up to that entry (Log Matching)",
    );
    assert_refused(
        &cluster(&["1 2 2", "1 1 2"]),
        2,
        "S2 and S1 both have entry 3 from term 2, so their logs must be identical up to that entry (Log Matching)",
    );
    assert_refused(
        &cluster(&["1 2", "1 1 2"]),
        2,
        "term 2 starts at index 3 on S2 and at index 2 on S1, but a term has only one leader",
    );
}

#[test]
fn entries_from_an_impossible_election_are_refused() {
    assert_refused(
        &cluster(&["1", "1 2", "1"]),
        2,
        "S2 has an entry from term 2, so at least 2 servers must be in that term or a later one to have elected \
             its leader, not just 1",
    );
    assert_refused(
        &cluster(&["1 1 @2", "1 1 @2", "1 2"]),
        3,
        "S3 has an entry from term 2, but that term's leader could not have won a majority: it lacked entry 2 \
             from term 1, so S1 would have refused to vote for it",
    );
    assert_refused(
        &cluster(&["1 >1", "1 >2", "1 >3"]),
        2,
        "S2 voted for S2 in term 1, which leaves too few votes for any server that could have created that \
             term's entries",
    );
}

/// Term 2's leader was elected with the log `1`, so S1 or S2 voted for it before getting the log `1 1`. Only a leader
/// of term 3 can have sent that second entry afterward.
#[test]
fn a_voter_can_get_a_better_log_only_from_a_later_leader() {
    let is_accepted = |disks: &[&str]| cluster(disks).check().is_ok();
    assert!(is_accepted(&["1 1 3", "1 1 @3", "1 2"]));
    assert!(is_accepted(&["1 1 @3", "1 1 @3", "1 2"]), "a leader without entries");
    assert!(!is_accepted(&["1 1 @3", "1 1 @2", "1 2"]), "term 3 had no leader");
    assert!(
        !is_accepted(&["1 1 @3", "1 1 @3", "1 2 3"]),
        "its leader lacked entry 2"
    );
}

/// The votes make S2 the leader of term 2. S1's log shows that this leader had entry 1, so S2's log cannot be empty.
#[test]
fn only_a_server_with_the_right_log_can_have_led() {
    assert_eq!(cluster(&["1 2 >2", "1 @2 >2", "1"]).check(), Ok(()));
    assert!(cluster(&["1 2 >2", "@2 >2", "1"]).check().is_err());
}

#[test]
fn implied_votes_prevent_a_second_leader_of_a_term() {
    // S1 has an entry from term 2, so S2 must have voted for S1 in that term and cannot vote for S3.
    let world = campaign(cluster(&["1 2", "1 @2", "1"]), 3);
    assert_eq!(world.voted_for(NodeId(2)), Some(NodeId(1)));
    assert_eq!(world.leader(), None);

    let world = campaign(cluster(&["1", "1 @2", "1"]), 3);
    assert_eq!(world.leader(), Some(NodeId(3)), "term 2 has had no leader");
}

#[test]
fn the_leader_of_figure_7_repairs_all_logs() {
    let config = cluster(&FIGURE_7);
    let start = World::new(config.clone(), 1);
    for (server, disk) in start.servers().iter().zip(&config.initial_disks) {
        assert_eq!(terms(server), disk.log);
        assert_eq!(server.node().unwrap().current_term(), disk.term);
    }

    let mut world = campaign(config, 1);
    world.advance_to(Instant(SECOND), &mut ());
    for server in world.servers() {
        assert_eq!(terms(server), [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8].map(Term));
        // An initial entry writes 100 * term + index to x, y and z in turn. These are entries 10, 8 and 9.
        let values: Vec<&str> = server.state().unwrap().iter().map(|(_, value)| &**value).collect();
        assert_eq!(values, ["610", "608", "609"]);
    }
    assert_eq!(violated(&world), []);
}

/// Entry 2 is committed on S1 and S2. S3 lacks it, and so can win only if voters don't compare logs.
#[test]
fn a_leader_without_an_initially_committed_entry_is_a_violation() {
    let mut config = cluster(&["1 1", "1 1", "1"]);
    assert_eq!(campaign(config.clone(), 3).leader(), None);

    config.raft.rules = config.raft.rules.without(Rule::LogUpToDate);
    assert_eq!(violated(&campaign(config, 3)), [Property::LeaderCompleteness]);
}

#[test]
fn a_read_can_return_an_initial_value() {
    let config = cluster(&FIGURE_7);
    let mut history = CallHistory::new(&config);
    let mut world = campaign(config, 1);
    world.command(&Command::read(ClientId(1), "x", ReadMode::ReadIndex), &mut history);
    world.advance_to(Instant(SECOND), &mut history);

    // Entry 10 from term 6 is the last one that writes x.
    let answer = &history.calls()[0].returned.as_ref().unwrap().answer;
    assert_eq!(*answer, kv::Answer::Value(Some("610".into())));
    assert_eq!(history.check(), HistoryVerdict::Linearizable);
    assert_eq!(violated(&world), []);
}

#[test]
fn an_erased_disk_is_empty() {
    let mut world = World::new(cluster(&FIGURE_6), 1);
    let server = NodeId(1);
    world.command(&Command::EraseDisk { server }, &mut ());
    world.command(&Command::Restart { server }, &mut ());
    let node = world.server(server).unwrap().node().unwrap();
    assert_eq!(node.current_term(), Term(0));
    assert_eq!(node.log().last_index(), Index(0));
}

#[test]
fn the_hash_covers_logs_and_votes() {
    let hash = |disks: &[&str]| World::new(cluster(disks), 1).trace_hash();
    assert_ne!(hash(&["1 @2"]), hash(&["1 1 @2"]));
    assert_ne!(hash(&["1 @2"]), hash(&["1 @2 >1"]));
}
