//! Tests which events get a line, and what the line says.

use playground_text::Lang;
use raft_core::aliases::{ReadIndexStarted, SnapshotChunkReceived, TimeoutNowSent};
use raft_core::{Index, Position, ReadId, ReadMode, Round, Term};
use raft_sim::{Command, Config, DiskConfig, EventId, Links, Packet, Timeline, kv};

use super::*;

const OTHER: NodeId = NodeId(2);
const INDEX: Index = Index(19);
const READ: ReadId = ReadId(7);

/// The line about the last of these events, which all happen on the first server of a new cluster in one step.
fn story_line(kinds: &[EventKind]) -> Option<Story> {
    let timeline = Timeline::new(Config::default(), 1);
    let events = (1..).zip(kinds).map(|(id, kind)| Event {
        id: EventId(id),
        at: Instant(3_000),
        step: 1,
        cause: None,
        reason: None,
        missing_rule: None,
        server: Some(NodeId(1)),
        kind: kind.clone(),
    });
    let step: Vec<Event> = events.collect();
    let step = StepContext {
        timeline: &timeline,
        events: &step,
        before: &Narrator::new(&timeline).before,
    };
    step.story(step.events.last()?)
}

#[track_caller]
fn check(reason: Reason, en: &str) {
    check_all(&[EventKind::Because(reason)], en);
}

/// `en` is the expected text, reason and section, or empty if the event gets no line.
#[track_caller]
fn check_all(kinds: &[EventKind], en: &str) {
    let text = |story: Story| {
        // The page styles the actor's name separately, so the line has to start with it.
        if let Some(name) = story.who.name() {
            for lang in Lang::ALL {
                let [start, rest] = story.what.name_and_rest(lang);
                assert_eq!(start, name.text(lang), "{start}{rest}");
                assert!(rest.starts_with(' '), "{start}{rest}");
            }
        }
        let section = story.section.map(crate::model::Section::name);
        let parts = [Some(story.what), story.why, section].into_iter().flatten();
        let parts: Vec<String> = parts.map(|part| part.text(Lang::En)).collect();
        parts.join(" / ")
    };
    assert_eq!(story_line(kinds).map(text).unwrap_or_default(), en);
}

#[test]
fn a_transfer_is_in_the_story() {
    check(
        Reason::TransferBegan { to: OTHER },
        "S1 started transferring leadership to S2 / First, S2 receives any entries it is missing. Meanwhile, the \
         leader rejects writes. / dissertation §3.10",
    );
    check(
        TimeoutNowSent { to: OTHER },
        "S1 told S2 to start an election now / S2 has the whole log, so it can win an election right away. / \
         dissertation §3.10",
    );
    check(
        Reason::TransferAbandoned { to: OTHER },
        "S1 aborted the leadership transfer to S2 / S2 did not take over within an election timeout, so the current \
         leader stays in charge. / dissertation §3.10",
    );
    let from = OTHER;
    let term = Term(4);
    check(
        TimeoutNowReceived { from, term },
        "S1 became a candidate in term 4 and voted for itself / S2 is transferring leadership to it, so it does not \
         have to wait for a timeout. / dissertation §3.10",
    );
}

#[test]
fn membership_changes_are_in_the_story() {
    let in_force = |joint| Reason::ConfigurationInForce {
        index: INDEX,
        voters: 4,
        learners: 0,
        joint,
    };
    check(
        in_force(false),
        "S1 switched to a configuration of 4 voters / A server uses the latest configuration in its log (here, as of \
         entry 19), whether or not it is committed. / §6",
    );
    check(
        in_force(true),
        "S1 entered joint consensus, moving to 4 voters / While the joint configuration in entry 19 is in force, \
         every decision needs a majority of the old voters and a majority of the new ones. / §6",
    );
    let cut_off = Reason::EntriesAccepted {
        from: OTHER,
        matched: Index(21),
        appended: 1,
        truncated: 1,
    };
    check_all(
        &[EventKind::Because(cut_off), EventKind::Because(in_force(false))],
        "S1 switched to a configuration of 4 voters / The entry that changed the configuration was deleted, so the \
         previous configuration applies again. / §6",
    );
    check(
        Reason::Removed {
            index: INDEX,
            term: Term(3),
        },
        "S1 stepped down as leader / The configuration in entry 19 is committed, and this server is not a \
         voter in it. / §6",
    );
}

#[test]
fn snapshots_are_in_the_story_but_not_their_pieces() {
    let last = Position {
        term: Term(3),
        index: INDEX,
    };
    check(
        Reason::SnapshotNeeded { to: OTHER, last },
        "S1 started sending S2 its snapshot up to entry 19 / The entries that S2 is missing have been compacted into \
         the leader’s snapshot. / §7",
    );
    check(
        SnapshotChunkReceived {
            from: OTHER,
            bytes: 100,
            done: false,
        },
        "",
    );
    check(
        Reason::SnapshotInstalled { last, kept: 2 },
        "S1 installed a snapshot up to entry 19 / The snapshot replaces its state and its log up to that point; the 2 \
         entries after the snapshot match and are kept. / §7",
    );
    check(
        Reason::Compacted {
            last,
            first_index: Index(4),
        },
        "S1 took a snapshot up to entry 19 / The snapshot holds the state these entries produced, so the log can \
         start at entry 4. / §7",
    );
    check(
        Reason::Compacted {
            last,
            first_index: Index(1),
        },
        "S1 took a snapshot up to entry 19 / The snapshot holds the state these entries produced. The entries stay in \
         the log in case another server needs them. / §7",
    );
}

#[test]
fn reads_that_have_to_wait_are_in_the_story() {
    let round = Round(4);
    check(
        Reason::ReadWaitsForCommit { id: READ },
        "S1 queued a read / It has not committed an entry from its own term yet, so it does not know which entries \
         are committed. / §8",
    );
    check(
        ReadIndexStarted { id: READ, round },
        "S1 began to confirm its leadership before answering a read / The others may have elected a new \
         leader without its knowledge, so it first checks that it is still the leader. / §8",
    );
}

/// A cluster of three servers, with its story.
struct StoryTest {
    timeline: Timeline,
    narrator: Narrator,
}

impl StoryTest {
    /// Runs the cluster for one second, so that it has a leader.
    fn new() -> StoryTest {
        let config = Config {
            servers: 3,
            ..Config::default()
        };
        let mut timeline = Timeline::new(config, 1);
        timeline.advance_to(Instant(1_000_000));
        StoryTest {
            narrator: Narrator::new(&timeline),
            timeline,
        }
    }

    fn leader(&self) -> NodeId {
        self.timeline.world().leader().expect("a leader within a second")
    }

    fn follower(&self) -> NodeId {
        NodeId(self.leader().0 % 3 + 1)
    }

    fn advance_ms(&mut self, ms: u64) {
        let until = self.timeline.world().now().after_us(ms * 1_000);
        while self.timeline.next_step_at().is_some_and(|next| next <= until) {
            self.timeline.step_forward();
            self.narrator.update(&self.timeline);
        }
        self.timeline.advance_to(until);
    }

    /// Runs a command and returns the lines that it immediately adds.
    fn run(&mut self, command: Command) -> Vec<String> {
        let before = self.narrator.lines.len();
        self.timeline.record(command);
        self.narrator.update(&self.timeline);
        self.lines_from(before)
    }

    /// Runs a command and returns the lines about clients from the next `ms` milliseconds.
    fn clients_after(&mut self, command: Command, ms: u64) -> Vec<String> {
        let before = self.narrator.lines.len();
        self.run(command);
        self.advance_ms(ms);
        let mut lines = self.lines_from(before);
        lines.retain(|line| line.to_lowercase().contains("client 1") || line.contains("rejected the write"));
        lines
    }

    fn lines_from(&self, line: usize) -> Vec<String> {
        let words = |line: &StoryLine| {
            let why = line
                .story
                .why
                .as_ref()
                .map(|why| " / ".to_owned() + &why.text(Lang::En));
            line.story.what.text(Lang::En) + &why.unwrap_or_default()
        };
        self.narrator.lines[line..].iter().map(words).collect()
    }
}

const OWN_CLIENT: ClientId = ClientId(1);

fn local_read(key: &str) -> Command {
    Command::read(OWN_CLIENT, key, ReadMode::Local)
}

#[test]
fn a_redirected_write_is_narrated_until_it_is_answered() {
    let mut test = StoryTest::new();
    let leader = test.leader().0;
    let follower = test.follower();
    let follower_says = follower.0;
    let lines = test.clients_after(Command::put(OWN_CLIENT, "x", "1").to(follower), 150);
    assert_eq!(
        lines,
        [
            format!(
                "Client 1 asked S{follower_says} to write x=1 / A server that is not the leader rejects the request \
                 and names the leader if it knows of one."
            ),
            format!(
                "S{follower_says} rejected the write x=1 / It is not the leader; as far as it knows, S{leader} is."
            ),
            format!("Client 1 sent its request to S{leader} instead / S{follower_says} named S{leader} as the leader."),
            format!(
                "S{leader} answered client 1: x=1 is written / The entry is committed, and the leader has \
                 applied it to its state machine."
            ),
            format!("Client 1 received S{leader}’s reply: x=1 is written"),
        ]
    );
}

#[test]
fn a_client_retries_a_lost_request_on_another_server() {
    let mut test = StoryTest::new();
    let leader = test.leader();
    let follower = test.follower();
    test.run(Command::Crash { server: follower });
    let lines = test.clients_after(Command::put(OWN_CLIENT, "x", "1").to(follower), 700);
    let down = follower.0;
    let leads = leader.0;
    assert_eq!(
        lines[1],
        format!(
            "Client 1 sent S{down} a request, but the request was lost / S{down} is down, so the client will retry."
        )
    );
    assert!(lines[2].starts_with("Client 1 resent its request to S"), "{lines:?}");
    assert_eq!(
        lines.last().unwrap(),
        &format!("Client 1 received S{leads}’s reply: x=1 is written")
    );
}

#[test]
fn a_client_asks_for_one_thing_at_a_time() {
    let mut test = StoryTest::new();
    test.run(Command::put(OWN_CLIENT, "x", "1"));
    assert_eq!(
        test.run(Command::put(OWN_CLIENT, "y", "2")),
        [
            "Client 1 queued the write y=2 / A client makes one request at a time, and this client is still waiting \
             for a reply."
        ]
    );
    let compare_and_set = Command::Ask {
        client: OWN_CLIENT,
        to: None,
        operation: Operation::Write(kv::Write::CompareAndSet {
            key: "x".into(),
            expected: Some("7".into()),
            value: "8".into(),
        }),
    };
    let lines = test.clients_after(compare_and_set, 1_000);
    let last = lines.last().unwrap();
    assert!(
        last.starts_with("Client 1 received S") && last.ends_with("’s reply: x=7→8 is not written"),
        "{last}"
    );
}

#[test]
fn a_read_explains_why_it_was_safe_to_answer() {
    let mut test = StoryTest::new();
    let leader = test.leader().0;
    test.clients_after(Command::put(OWN_CLIENT, "x", "1").to(NodeId(leader)), 500);
    let lines = test.clients_after(Command::read(OWN_CLIENT, "x", ReadMode::ReadIndex), 200);
    assert_eq!(
        lines,
        [
            format!(
                "Client 1 asked S{leader} to read x / The leader replies once it is sure that it is still the leader."
            ),
            format!(
                "S{leader} answered client 1: x = 1 / After the request arrived, a majority confirmed that it is \
                 still the leader."
            ),
            format!("Client 1 received S{leader}’s reply: x = 1"),
        ]
    );
}

#[test]
fn an_answer_that_is_out_of_date_is_marked() {
    let mut test = StoryTest::new();
    let leader = test.leader();
    let follower = test.follower();
    test.run(Command::Cut {
        from: leader,
        to: follower,
    });
    test.clients_after(Command::put(OWN_CLIENT, "x", "1").to(leader), 100);
    let lines = test.clients_after(local_read("x").to(follower), 100);
    let follower = follower.0;
    assert_eq!(
        lines,
        [
            format!(
                "Client 1 asked S{follower} to read x / Any server can answer a local read, but the value may \
                 be outdated."
            ),
            format!(
                "S{follower} answered client 1: x does not exist / It answered from its own state without \
                 asking the others, so the value may be outdated."
            ),
            format!(
                "Client 1 read an outdated value: x does not exist / When the client asked, S{follower} had not yet \
                 applied entries that other servers had already applied."
            ),
        ]
    );
}

#[test]
fn stopping_the_workload_gets_a_line_if_there_is_one() {
    let config = Config {
        workload: Some(raft_sim::Workload::puts(100_000)),
        ..Config::default()
    };
    let timeline = Timeline::new(config, 1);
    let mut test = StoryTest {
        narrator: Narrator::new(&timeline),
        timeline,
    };
    assert_eq!(test.run(Command::StopWorkload), ["Automatic requests were stopped"]);
    assert_eq!(StoryTest::new().run(Command::StopWorkload), [""; 0]);
}

#[test]
fn workload_gets_lines_only_for_failures() {
    let config = Config {
        workload: Some(raft_sim::Workload::puts(100_000)),
        ..Config::default()
    };
    let mut timeline = Timeline::new(config, 1);
    timeline.advance_to(Instant(2_000_000));
    let mut test = StoryTest {
        narrator: Narrator::new(&timeline),
        timeline,
    };
    test.advance_ms(1_000);
    assert!(test.narrator.lines.iter().all(|line| line.story.who.server().is_some()));
    let leader = test.leader();
    let lines = test.clients_after(Command::Crash { server: leader }, 1_000);
    assert!(
        lines.iter().any(|line| line.starts_with("Client 1 resent its request")),
        "{lines:?}"
    );
}

#[test]
fn server_commands_get_lines() {
    let mut test = StoryTest::new();
    let server = test.follower();
    let id = server.0;
    let disk = DiskConfig {
        write_us_min: 1_500,
        write_us_max: 20_000,
    };
    let expected: [(Command, &str); 16] = [
        (
            Command::Pause { server },
            "was paused / It is frozen but has not crashed: incoming messages queue up, and its clock keeps running.",
        ),
        (
            Command::Resume { server },
            "resumed / It now handles any messages that arrived in the meantime; its timers may have expired.",
        ),
        (
            Command::SetDrift { server, ppm: -500_000 },
            "now has a clock that runs 50% slow / No two clocks run at the same speed, and each server’s timers \
             follow its own clock.",
        ),
        (Command::SetDrift { server, ppm: 0 }, "has an accurate clock again"),
        (Command::SetDrift { server, ppm: 0 }, ""),
        (
            Command::SetDisk {
                server: Some(server),
                disk: disk.clone(),
            },
            "now takes 1.5 to 20 ms per disk write",
        ),
        (
            Command::StallDisk { server },
            "can no longer write to its disk / Only what is on disk counts, so its votes and acknowledgments have to \
             wait.",
        ),
        (Command::UnstallDisk { server }, "can write to its disk again"),
        (Command::UnstallDisk { server }, ""),
        (
            Command::TimeOut { server },
            "was forced to time out / Its clock was set forward to the moment its timer expires.",
        ),
        (
            Command::SetClock { server, by_us: 20_000 },
            "had its clock set forward by 20 ms / Timers that would have expired in the skipped time expire now.",
        ),
        (
            Command::SetClock { server, by_us: -1_500 },
            "had its clock set back by 1.5 ms / Its timers expire late, and so does its lease. Lease reads are safe \
             only if clocks are never set back.",
        ),
        (Command::FailWrite { server }, "will fail its next disk write"),
        (Command::Pause { server: NodeId(9) }, ""),
        (
            Command::SetDrift {
                server: NodeId(9),
                ppm: 1,
            },
            "",
        ),
        (Command::StallDisk { server: NodeId(9) }, ""),
    ];
    for (command, line) in expected {
        let line = (!line.is_empty()).then(|| format!("S{id} {line}"));
        assert_eq!(test.run(command.clone()), Vec::from_iter(line), "{command:?}");
    }
    assert_eq!(
        test.run(Command::SetDisk { server: None, disk }),
        ["All disks take 1.5 to 20 ms per write"]
    );
}

#[test]
fn a_failed_write_and_the_crash_after_it_are_in_the_story() {
    let mut test = StoryTest::new();
    let server = test.follower();
    test.run(Command::FailWrite { server });
    let before = test.narrator.lines.len();
    test.run(Command::put(OWN_CLIENT, "x", "1"));
    test.advance_ms(100);
    let lines = test.lines_from(before);
    let failed = format!(
        "S{server} could not write to its disk / After a failed write, the contents of the disk are unknown, so the \
         server has to stop."
    );
    let index = lines.iter().position(|line| *line == failed).expect("a story line");
    assert!(
        lines[index + 1].starts_with(&format!("S{server} crashed / ")),
        "{lines:?}"
    );
    let server = test.leader();
    let lines = test.run(Command::CrashWhileWriting { server });
    assert!(
        lines[0].starts_with(&format!("S{server} crashed in the middle of a disk write / ")),
        "{lines:?}"
    );
}

#[test]
fn a_refused_request_is_in_the_story() {
    let mut test = StoryTest::new();
    let leader = test.leader();
    let server = test.follower();
    let named = format!("It is not the leader; as far as it knows, S{leader} is.");
    let replace = Configuration::new([NodeId(1), NodeId(2)]).with_learners([NodeId(3)]);
    for (change, request) in [
        (raft_core::Change::Remove(NodeId(3)), "remove S3"),
        (raft_core::Change::AddVoter(NodeId(4)), "add S4 as a voter"),
        (raft_core::Change::AddLearner(NodeId(4)), "add S4 as a learner"),
        (
            raft_core::Change::Replace(replace),
            "replace the members with {1,2}+{3}",
        ),
    ] {
        assert_eq!(
            test.run(Command::ChangeMembersAt { server, change }),
            [format!("S{server} refused to {request} / {named}")]
        );
    }
    assert_eq!(
        test.run(Command::TransferLeadershipAt { server, to: server }),
        [format!(
            "S{server} refused to transfer leadership to S{server} / {named}"
        )]
    );
}

#[test]
fn network_commands_get_lines() {
    let mut test = StoryTest::new();
    let (from, to) = (NodeId(1), NodeId(2));
    let one = Links::One { from, to };
    let groups = vec![vec![NodeId(1)], vec![NodeId(2), NodeId(3)]];
    for (command, line) in [
        (
            Command::SetLatency {
                on: Links::All,
                us_min: 1_000,
                us_max: 2_000,
            },
            "All links: messages take 1 to 2 ms",
        ),
        (
            Command::SetLoss { on: one, ppm: 100_000 },
            "S1 to S2: 10% of messages are lost",
        ),
        (
            Command::SetDuplication { on: one, ppm: 5_000 },
            "S1 to S2: 0.5% of messages arrive twice",
        ),
        (
            Command::SetReordering { on: one, ppm: 0 },
            "S1 to S2: 0% of messages are delayed and arrive out of order",
        ),
        (
            Command::Cut { from, to },
            "S1 can no longer reach S2 / The link was cut in this direction; messages in flight are lost.",
        ),
        (Command::Heal { from, to }, "S1 can reach S2 again"),
        (
            Command::Partition { groups },
            "The network was partitioned: S1 | S2 S3 / Only servers in the same group can reach each other; messages \
             in flight between groups are lost.",
        ),
        (Command::HealAll, "All links were healed"),
    ] {
        assert_eq!(test.run(command.clone())[0], line, "{command:?}");
    }
}

#[test]
fn message_commands_get_lines() {
    let mut test = StoryTest::new();
    let leader = test.leader();
    test.run(Command::put(OWN_CLIENT, "x", "1").to(leader));
    let request = |test: &StoryTest| {
        test.timeline
            .world()
            .in_flight()
            .find(|flight| matches!(flight.packet, Packet::Request(_)))
            .unwrap()
            .id
    };
    let message = request(&test);
    let leader = leader.0;
    assert_eq!(
        test.run(Command::Delay { message, by_us: 5_000 }),
        [format!(
            "Client 1 to S{leader}: a message was delayed by 5 ms / Networks delay messages. This can slow Raft down \
             but never makes it unsafe."
        )]
    );
    assert_eq!(
        test.run(Command::Duplicate { message }),
        [format!(
            "Client 1 to S{leader}: a message was duplicated / Networks duplicate messages. In Raft, the second copy \
             does no harm."
        )]
    );
    assert_eq!(
        test.run(Command::Drop { message }),
        [format!(
            "Client 1 to S{leader}: a message was dropped / Networks lose messages, so the client will retry."
        )]
    );
}

#[test]
fn rules_settings_and_members_are_in_the_story() {
    let mut test = StoryTest::new();
    let set = |on| Command::SetRule {
        rule: raft_core::Rule::LogUpToDate,
        on,
    };
    assert_eq!(
        test.run(set(false)),
        [
            "A rule was switched off: A server votes only for a candidate whose log is at least as up-to-date \
             as its own. / This bug is deliberate: see which of Raft’s guarantees it breaks."
        ]
    );
    assert_eq!(
        test.run(set(true)),
        [
            "A rule was switched back on: A server votes only for a candidate whose log is at least as \
             up-to-date as its own."
        ]
    );
    let with_pre_vote = |pre_vote| {
        let settings = raft_core::Settings {
            pre_vote,
            ..raft_core::Settings::default()
        };
        Command::SetSettings(settings.into())
    };
    assert_eq!(
        test.run(with_pre_vote(true)),
        ["All servers: “PreVote” was switched on"]
    );
    assert_eq!(
        test.run(with_pre_vote(false)),
        ["All servers: “PreVote” was switched off"]
    );
    let settings = Command::SetSettings(raft_core::Settings::default().into());
    assert_eq!(test.run(settings), ["All servers were given new settings"]);
    let change = raft_core::Change::AddVoter(NodeId(4));
    let lines = test.run(Command::ChangeMembers { change });
    assert_eq!(
        lines[0],
        "S4 started for the first time / Its disk is empty, so it waits for a leader to send it the log."
    );
    let server = test.leader();
    test.run(Command::Crash { server });
    assert_eq!(
        test.run(Command::TransferLeadership { to: NodeId(2) }),
        ["Request failed: there is no leader"]
    );
}

#[test]
fn last_heartbeats_explain_who_times_out_first() {
    let mut timeline = Timeline::new(Config::default(), 1);
    timeline.advance_to(Instant(1_000_000));
    while !timeline
        .events()
        .last()
        .is_some_and(|event| timeline.reason(event.id) == Some(Reason::HeartbeatDue))
    {
        assert!(timeline.moment().at < Instant(2_000_000), "no heartbeat is due");
        timeline.step_forward();
    }
    let server = timeline.world().leader().unwrap();
    timeline.record(Command::Crash { server });
    let mut narrator = Narrator::new(&timeline);
    while narrator.lines.len() < 5 {
        assert!(timeline.moment().at < Instant(3_000_000), "too few story lines");
        timeline.step_forward();
        narrator.update(&timeline);
    }
    let deadline_us = |line: &&StoryLine| {
        let what = line.story.what.text(Lang::En);
        let (_, ms) = what.split_once("reset its election timer to ").expect(&what);
        line.story.at_us + 1_000 * ms.trim_end_matches(" ms").parse::<u64>().unwrap()
    };
    let first = narrator.lines[..4].iter().min_by_key(deadline_us).unwrap();
    let election = &narrator.lines[4];
    assert!(starts_election(&election.event));
    assert_eq!(election.story.who, first.story.who);
    assert!(election.story.at_us - deadline_us(&first) < 1_000);
}
