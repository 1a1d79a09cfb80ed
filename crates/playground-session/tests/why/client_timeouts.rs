//! When a client times out, the causes name the one fault that kept it from getting an answer.
//!
//! `cause_chain` lists an event and then its causes, latest first. A line that ends in "· manual" is something that the
//! user did.

use playground_session::model::network::Preset;
use playground_session::session::{Action, Command, Links, Session};
use raft_core::{NodeId, Rule};
use raft_sim::{ClientId, Event, EventKind, InFlight, Packet};

use super::{SECOND_US, cause_chain, lose_messages_on, select_event, session_with_leader};
use crate::controls::Controls;
use crate::limit::Limit;

/// With seed 7, S2 wins the first election.
const LEADER: u64 = 2;
const REQUEST_LINE: &str = "Client 1 asked S2 to write x=1 · manual";
const ALL_LOST: &str = "All links: 100% of messages are lost";
const LEADER_IN_MINORITY: &str = "The network was partitioned: S2 S3 | S1 S4 S5";

/// What the user does around a write to the leader, so that the client times out.
///
/// The request is sent one second into the run, and the client waits for 500 ms. A fault 5 ms after the request is
/// early enough to prevent the answer, while one after 490 ms comes just before the timeout.
#[derive(Default)]
struct Faults {
    before_request: Vec<Action>,
    drops_request: bool,
    after_5_ms: Vec<Action>,
    after_490_ms: Vec<Action>,
}

impl Faults {
    fn before_request(actions: impl Into<Vec<Action>>) -> Faults {
        Faults {
            before_request: actions.into(),
            ..Faults::default()
        }
    }

    fn after_5_ms(mut self, action: Action) -> Faults {
        self.after_5_ms.push(action);
        self
    }

    fn after_490_ms(mut self, action: Action) -> Faults {
        self.after_490_ms.push(action);
        self
    }

    /// Checks that the only manual causes of the timeout are the request and this fault.
    #[track_caller]
    fn assert_blames(self, fault: &str) {
        let mut session = self.play();
        let timeout = step_to_client_timeout(&mut session);

        let lines = cause_chain(&select_event(&mut session, timeout));
        let manual = lines.iter().filter(|line| line.ends_with("manual"));
        let blamed: Vec<&str> = manual
            .map(String::as_str)
            .filter(|line| *line != REQUEST_LINE)
            .collect();
        assert_eq!(blamed, [format!("{fault} · manual")], "{lines:?}");
        assert!(lines.iter().any(|line| line == REQUEST_LINE), "{lines:?}");

        // A later command does not change the explanation. Switching a rule off serves as an example.
        let rule = Rule::Majority;
        session.issue(Command::SetRule { rule, on: false });
        session.advance_us(50_000);
        assert_eq!(cause_chain(&select_event(&mut session, timeout)), lines);
    }

    /// Sends the write and injects the faults. Returns the session just before the timeout.
    fn play(self) -> Session {
        let mut session = session_with_leader(7);
        assert_eq!(session.scene().leader, Some(LEADER));

        for action in self.before_request {
            session.update(action);
        }

        session.issue(write_to_leader());
        if self.drops_request {
            let message = request_in_flight(&session);
            session.issue(Command::Drop { message });
        }

        for (ms, actions) in [(5, self.after_5_ms), (490, self.after_490_ms)] {
            session.seek_to_us(SECOND_US + ms * 1_000);
            for action in actions {
                session.update(action);
            }
        }
        session
    }
}

fn write_to_leader() -> Command {
    Command::put(ClientId(1), "x", "1").to(NodeId(LEADER))
}

fn request_in_flight(session: &Session) -> raft_sim::MessageId {
    let is_request = |flight: &&InFlight| matches!(flight.packet, Packet::Request(_));
    session.world().in_flight().find(is_request).unwrap().id
}

/// The id of the earliest remembered event in which a client timed out.
fn client_timeout(session: &Session) -> Option<u64> {
    let is_timeout = |event: &&Event| matches!(event.kind, EventKind::ClientTimedOut { .. });
    Some(session.timeline().events().iter().find(is_timeout)?.id.0)
}

#[track_caller]
fn step_to_client_timeout(session: &mut Session) -> u64 {
    loop {
        session.update(Action::StepForward);
        if let Some(event) = client_timeout(session) {
            return event;
        }
        assert!(session.now_us() < 5 * SECOND_US, "no retry");
    }
}

fn crash(server: u64) -> Action {
    Action::Crash { server }
}

fn isolate(server: u64) -> Action {
    Action::Isolate { server }
}

fn cut(from: u64, to: u64) -> Action {
    Action::Do(Command::Cut {
        from: NodeId(from),
        to: NodeId(to),
    })
}

fn partition(one: &[u64], other: &[u64]) -> Action {
    let groups = [one, other].map(|ids| ids.iter().copied().map(NodeId).collect());
    Action::Do(Command::Partition { groups: groups.into() })
}

#[test]
fn a_stopped_leader_is_blamed() {
    let pause = Action::Do(Command::Pause { server: NodeId(LEADER) });
    let resume = Action::Do(Command::Resume { server: NodeId(LEADER) });
    Faults::before_request([pause.clone()]).assert_blames("S2 was paused");
    Faults::default()
        .after_5_ms(pause)
        .after_490_ms(resume)
        .assert_blames("S2 was paused");

    Faults::default().after_5_ms(crash(LEADER)).assert_blames("S2 crashed");
    Faults::before_request([crash(LEADER)])
        .after_5_ms(Action::Restart { server: LEADER })
        .assert_blames("S2 crashed");
}

#[test]
fn the_fault_that_costs_the_majority_is_blamed() {
    // Isolating S2 cuts its links in order. The third one, to S4, costs it the majority.
    Faults::before_request([isolate(LEADER)]).assert_blames("S2 can no longer reach S4");
    Faults::before_request([3, 4, 5].map(crash)).assert_blames("S5 crashed");
    Faults::before_request([Action::Partition(Preset::LeaderInMinority)]).assert_blames(LEADER_IN_MINORITY);
    Faults::before_request([partition(&[1, 2, 3], &[4, 5])])
        .after_5_ms(crash(1))
        .after_490_ms(Action::Do(Command::HealAll))
        .assert_blames("S1 crashed");

    let stalls = [3, 4, 5].map(|id| Action::Do(Command::StallDisk { server: NodeId(id) }));
    Faults::before_request(stalls).assert_blames("S5 can no longer write to its disk");
}

#[test]
fn a_lossy_or_slow_network_is_blamed() {
    Faults::before_request([Action::Do(lose_all_messages())]).assert_blames(ALL_LOST);

    let lose_replies = [1, 3, 4].map(|from| Action::Do(lose_messages_on(NodeId(from), NodeId(LEADER))));
    Faults::before_request(lose_replies).assert_blames("S4 to S2: 100% of messages are lost");

    let slow_down = Action::Do(Command::SetLatency {
        on: Links::All,
        us_min: 2_000_000,
        us_max: 2_000_000,
    });
    Faults::before_request([slow_down]).assert_blames("All links: messages take 2000 ms");
}

#[test]
fn only_a_delay_that_the_majority_needs_is_blamed() {
    let slow_disk = |id| {
        let disk = raft_sim::DiskConfig {
            write_us_min: 900_000,
            write_us_max: 900_000,
        };
        Action::Do(Command::SetDisk {
            server: Some(NodeId(id)),
            disk,
        })
    };
    // Only the replies are late, so S1 has no reason to start an election.
    let slow_link = Action::Do(Command::SetLatency {
        on: Links::One {
            from: NodeId(1),
            to: NodeId(LEADER),
        },
        us_min: 600_000,
        us_max: 600_000,
    });
    Faults::before_request([crash(4), crash(5), slow_link, slow_disk(5)])
        .assert_blames("S1 to S2: messages take 600 ms");
}

#[test]
fn a_dropped_request_is_blamed() {
    let faults = Faults {
        drops_request: true,
        ..Faults::default()
    };
    faults.assert_blames("Client 1 to S2: a message was dropped");
}

/// Each case has two faults. The one that first made an answer impossible is blamed.
#[test]
fn an_additional_fault_is_not_blamed() {
    Faults::before_request([isolate(LEADER)])
        .after_490_ms(crash(4))
        .assert_blames("S2 can no longer reach S4");
    Faults::before_request([3, 4, 5].map(crash))
        .after_5_ms(crash(1))
        .assert_blames("S5 crashed");
    Faults::before_request([3, 4, 5].map(crash))
        .after_5_ms(Action::Partition(Preset::LeaderInMinority))
        .assert_blames("S5 crashed");
    Faults::before_request([1, 3, 4].map(|from| cut(from, LEADER)))
        .after_490_ms(crash(4))
        .assert_blames("S4 can no longer reach S2");
    // One cut link leaves the leader its majority, so here the second fault is the decisive one.
    Faults::before_request([cut(LEADER, 3)])
        .after_5_ms(Action::Do(lose_all_messages()))
        .assert_blames(ALL_LOST);
    Faults::default()
        .after_5_ms(Action::Do(lose_all_messages()))
        .after_490_ms(isolate(LEADER))
        .assert_blames(ALL_LOST);
}

#[test]
fn a_fault_that_is_over_is_not_blamed() {
    // A new partition replaces the earlier cuts.
    for earlier in [partition(&[1, 2, 3], &[4, 5]), cut(LEADER, 3)] {
        Faults::before_request([earlier])
            .after_5_ms(partition(&[2, 3], &[1, 4, 5]))
            .assert_blames(LEADER_IN_MINORITY);
    }

    // The leader was isolated, but has been reconnected.
    let lose_all = Action::Do(lose_all_messages());
    Faults::before_request([isolate(LEADER), Action::Do(Command::HealAll), lose_all.clone()]).assert_blames(ALL_LOST);

    // A majority of the disks stalled, but they have recovered.
    let mut actions = Vec::new();
    for server in [3, 4, 5].map(NodeId) {
        actions.push(Action::Do(Command::StallDisk { server }));
        actions.push(Action::Do(Command::UnstallDisk { server }));
    }
    actions.push(lose_all);
    Faults::before_request(actions).assert_blames(ALL_LOST);
}

#[test]
fn a_lost_answer_explains_the_timeout() {
    let mut session = session_with_leader(7);
    session.issue(write_to_leader());
    let mut limit = Limit::default();
    let answer = loop {
        limit.count();
        session.update(Action::StepForward);
        let is_reply = |flight: &&InFlight| matches!(flight.packet, Packet::Reply(_));
        if let Some(answer) = session.world().in_flight().find(is_reply) {
            break answer.id;
        }
    };
    // The leader has already answered, so its crash must not be blamed.
    session.issue(Command::Drop { message: answer });
    session.update(Action::Crash { server: LEADER });
    session.seek_to_us(2 * SECOND_US);

    let lines = explain_timeout(&mut session);
    assert_eq!(
        lines[1..],
        [
            "S2 to Client 1: a message was dropped · manual",
            "Client 1 asked S2 to write x=1 · manual"
        ]
    );
}

/// Sends a write to the leader, delays the request, and runs for a second.
fn session_with_delayed_request(by_us: u64) -> Session {
    let mut session = session_with_leader(7);
    session.issue(write_to_leader());
    let message = request_in_flight(&session);
    session.issue(Command::Delay { message, by_us });
    session.seek_to_us(2 * SECOND_US);
    session
}

#[test]
fn a_long_delay_explains_the_timeout() {
    let mut session = session_with_delayed_request(600_000);

    let lines = explain_timeout(&mut session);
    assert!(mentions(&lines, "delayed by 600 ms"), "{lines:?}");
    assert!(!mentions(&lines, "150 ms"), "{lines:?}");
}

#[test]
fn the_delay_of_an_earlier_request_is_not_blamed() {
    // The short delay causes no timeout. A second request times out for another reason.
    let mut session = session_with_delayed_request(150_000);
    session.issue(lose_all_messages());
    session.issue(write_to_leader());
    session.seek_to_us(3 * SECOND_US);

    let lines = explain_timeout(&mut session);
    assert!(!mentions(&lines, "delayed by 600 ms"), "{lines:?}");
    assert!(!mentions(&lines, "150 ms"), "{lines:?}");
}

/// The first client timeout, followed by its causes.
fn explain_timeout(session: &mut Session) -> Vec<String> {
    let timeout = client_timeout(session).unwrap();
    cause_chain(&select_event(session, timeout))
}

fn mentions(lines: &[String], text: &str) -> bool {
    lines.iter().any(|line| line.contains(text))
}

/// From here on, every message is lost.
fn lose_all_messages() -> Command {
    Command::SetLoss {
        on: Links::All,
        ppm: 1_000_000,
    }
}
