//! The simulator writes each included scenario as a trace. Read back, it shows the same cluster at every moment, and
//! the same violations.

use std::collections::BTreeMap;

use raft_core::Log;
use raft_scenario::included;
use raft_scenario::{Play, Scenario};
use raft_sim::kv;
use raft_trace::{Guarantee, History, Reader, Role, ServerId, State, Violation, Vote};

/// A server of the simulation, as far as a trace shows it.
struct ExpectedServer {
    role: Role,
    term: Option<u64>,
    vote: Vote,
    commit: Option<u64>,
    log: Log<kv::Command>,
}

/// The simulated cluster after the trace's first `lines` lines.
struct Checkpoint {
    lines: usize,
    servers: Vec<ExpectedServer>,
}

fn expected_server(server: &raft_sim::Server) -> ExpectedServer {
    let log = server.log().clone();
    let Some(node) = server.node() else {
        return ExpectedServer {
            role: Role::Down,
            term: None,
            vote: Vote::Unknown,
            commit: None,
            log,
        };
    };

    let role = match node.role() {
        raft_core::Role::Follower(_) => Role::Follower,
        raft_core::Role::PreCandidate(_) => Role::PreCandidate,
        raft_core::Role::Candidate(_) => Role::Candidate,
        raft_core::Role::Leader(_) => Role::Leader,
    };
    let vote = match node.voted_for() {
        // The simulator counts servers from 1, and a history counts them from 0.
        Some(id) => Vote::For(ServerId(id.0 as u16 - 1)),
        None => Vote::None,
    };
    ExpectedServer {
        role,
        term: Some(node.current_term().0),
        vote,
        commit: Some(node.commit_index().0),
        log,
    }
}

/// Returns the trace, and a checkpoint for each step that has added lines to it.
fn write(play: &Play) -> (String, Vec<Checkpoint>) {
    let mut text = String::new();
    let mut checkpoints = Vec::new();
    let mut lines = 0;
    play.recording.write_trace(play.end, |world, new| {
        if !new.is_empty() {
            text += new;
            lines += new.lines().count();
            checkpoints.push(Checkpoint {
                lines,
                servers: world.servers().iter().map(expected_server).collect(),
            });
        }
    });
    (text, checkpoints)
}

fn read(text: &str) -> History {
    let mut reader = Reader::default();
    reader.push(text.as_bytes());
    let trace = reader.finish();
    assert_eq!(trace.skipped, []);
    let [run] = <[_; 1]>::try_from(trace.runs).expect("one run");
    run.history
}

fn compare(history: &History, state: &State, servers: &[ExpectedServer]) -> Result<(), String> {
    for (slot, simulated) in servers.iter().enumerate() {
        let name = format!("S{}", slot + 1);
        let id = history.servers().iter().position(|server| *server == name);
        let server = state.server(ServerId(id.ok_or("a server is missing")? as u16));

        let expected = (simulated.role, simulated.term, simulated.vote, simulated.commit);
        let found = (server.role, server.term, server.vote, server.commit);
        // A server that is down has no term and no commit index, only what is on its disk.
        let are_both_down = server.role == Role::Down && simulated.role == Role::Down;
        if found != expected && !are_both_down {
            return Err(format!("{name}: {found:?} instead of {expected:?}"));
        }

        let entries = simulated.log.iter_from(simulated.log.first_index());
        let expected: Vec<_> = entries.map(|(index, entry)| (index.0, Some(entry.term.0))).collect();
        let entries = server.log.iter_from(server.snapshot + 1);
        let found: Vec<_> = entries.map(|(index, id)| (index, history.entry(id).term)).collect();
        if expected != found || server.snapshot != simulated.log.base().index.0 {
            return Err(format!(
                "{name}: log {found:?} after {} instead of {expected:?}",
                server.snapshot
            ));
        }
    }
    Ok(())
}

/// The guarantees that the simulation checks too, each with the time of its first violation.
fn violated_in_trace(history: &History, violations: &[Violation]) -> BTreeMap<&'static str, u64> {
    // The shared guarantees come first in the enum.
    let shared = violations
        .iter()
        .filter(|violation| violation.guarantee <= Guarantee::StateMachineSafety);
    let at = |violation: &Violation| history.events()[violation.event as usize].at_us;
    shared
        .map(|violation| (violation.guarantee.id(), at(violation)))
        .collect()
}

fn violated_in_simulation(play: &Play) -> BTreeMap<&'static str, u64> {
    let ids: Vec<&str> = Guarantee::ALL.iter().map(|guarantee| guarantee.id()).collect();
    let properties = play.world.properties().expect("the properties are checked");
    let found = properties
        .violations()
        .filter(|violation| ids.contains(&violation.property.id()));
    found
        .map(|violation| (violation.property.id(), violation.at.0))
        .collect()
}

/// Returns the differences between a scenario's simulation and its trace.
fn check(name: &str, scenario: &Scenario) -> Vec<String> {
    let play = scenario.play();
    let (text, checkpoints) = write(&play);
    let history = read(&text);
    let mut problems = Vec::new();

    let mut state = history.state(0);
    for Checkpoint { lines, servers } in checkpoints {
        while state.position() < lines {
            state.advance(&history);
        }
        if let Err(problem) = compare(&history, &state, &servers) {
            problems.push(format!("{name}, line {lines}: {problem}"));
            break;
        }
    }

    let found = raft_trace::check(&history);
    let in_trace = violated_in_trace(&history, &found);
    let in_simulation = violated_in_simulation(&play);
    if in_trace != in_simulation {
        problems.push(format!("{name}: {in_trace:?} instead of {in_simulation:?}"));
    }

    let is_correct_run = play.world.rules().are_all_on() && in_simulation.is_empty();
    if is_correct_run && !found.is_empty() {
        problems.push(format!("{name}: {found:?}, although all rules are on"));
    }
    if is_correct_run {
        problems.extend(raft_trace::first_mistake(&history, &[]).map(|mistake| format!("{name}: {mistake:?}")));
    }
    problems
}

#[test]
fn scenarios_round_trip() {
    let mut problems = Vec::new();
    for included in included::all() {
        let scenario = Scenario::parse(included.source).expect("an included scenario");
        problems.extend(check(included.name, &scenario));
        problems.extend(check(included.name, &scenario.with_all_rules()));
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn a_saved_trace_says_which_links_are_cut() {
    let script = "title: t\nservers: 3\nat 1 ms: cut S1 -> S2, S3\n\
                  at 2 ms: crash S1\nat 3 ms: restart S1\nat 4 ms: heal everything";
    let (text, _) = write(&Scenario::parse(script).unwrap().play());
    let cuts: Vec<&str> = text.lines().filter(|line| line.contains(r#""cut""#)).collect();
    let expected = [
        r#"{"t":0.001,"server":"S1","cut":["S2"]}"#,
        r#"{"t":0.001,"server":"S1","cut":["S2","S3"]}"#,
        r#"{"t":0.004,"server":"S1","cut":[]}"#,
    ];
    assert_eq!(cuts, expected);
}
