//! The lines for commands that affect links and messages.
//!
//! A line is written here as "what happened / why". `run` returns the lines that a command adds at once.

use super::*;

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
