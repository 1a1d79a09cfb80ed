//! Tests of *zones*: groups of servers that are close together, as in one data center.
//!
//! `2+2+1@2,30,80` means three zones with 2, 2 and 1 voters. The round trips between the pairs of zones (1 and 2, 1 and
//! 3, 2 and 3) take 2, 30 and 80 ms. `east:2/1L` is a named zone with two voters and one learner.

use raft_sim::{Code, Command, Config, ConfigError, Instant, NodeId, Timeline, World, Zones, ZonesError};

fn config(zones: &str) -> Config {
    let mut config = Config::default();
    config.set_zones(zones.parse().expect(zones));
    config
}

#[test]
fn zones_are_read_as_people_write_them() {
    for (written, canonical) in [
        ("", ""),
        ("3", "3"),
        ("3+2", "3+2"),
        ("2-2-1", "2+2+1"),
        ("3 nodes + 2 nodes", "3+2"),
        ("3 voters + 1 learner", "3+1L"),
        ("2 / 2 / 1 @ ３０", "2+2+1@30"),
        ("dc1 3 + New York 2L", "dc1:3+New York:2L"),
        ("北京2 上海 2 广州1", "北京:2+上海:2+广州:1"),
        (" 3 2 ", "3+2"),
        ("2, 2, 1 @ 10 ms", "2+2+1"),
        ("1+1+1@30,30,30", "1+1+1@30"),
        ("2 + 2 + 1 @ 0.5ms, 30 ms, 1000", "2+2+1@0.5,30,1000"),
        ("New York: 3   us-west-2=2/1l", "New York:3+us-west-2:2/1L"),
        ("A:3 + DC 2: 2L", "3+DC 2:2L"),
        ("1:2+2:1", "1:2+2:1"),
        ("北京：２＋上海：2、西安：1＠2，30，30", "北京:2+上海:2+西安:1@2,30,30"),
    ] {
        let zones: Zones = written.parse().expect(written);
        assert_eq!(zones.to_string(), canonical);
        assert_eq!(canonical.parse(), Ok(zones));
    }
}

#[test]
fn errors_say_which_zone_is_wrong() {
    for (written, error) in [
        ("3@5", ZonesError::RoundTrips { pairs: 0 }),
        ("dc1 dc2", ZonesError::Size { nth: 1 }),
        ("dc 1 3", ZonesError::Size { nth: 1 }),
        ("@5", ZonesError::Count),
        ("1+1+1+1+1+1", ZonesError::Count),
        ("3+two", ZonesError::Size { nth: 2 }),
        ("2 + 2 + 1 witness", ZonesError::Witness),
        ("3+0", ZonesError::Size { nth: 2 }),
        ("east:", ZonesError::Size { nth: 1 }),
        ("east:1+East:2", ZonesError::Name { nth: 2 }),
        ("<b>:1+2", ZonesError::Name { nth: 1 }),
        ("1+:2", ZonesError::Name { nth: 2 }),
        ("5+5", ZonesError::Total),
        ("18446744073709551615/1L+1", ZonesError::Total),
        ("1L+2L", ZonesError::Total),
        ("1+1+1@1,2", ZonesError::RoundTrips { pairs: 3 }),
        ("1+1@1001", ZonesError::RoundTrips { pairs: 1 }),
        ("1+1@1 s", ZonesError::RoundTrips { pairs: 1 }),
        ("1+1@.", ZonesError::RoundTrips { pairs: 1 }),
        ("1+1@", ZonesError::RoundTrips { pairs: 1 }),
    ] {
        assert_eq!(written.parse::<Zones>(), Err(error), "{written}");
    }

    // The zones must add up to the number of servers.
    let mismatched = Config {
        servers: 4,
        ..config("3+2")
    };
    assert_eq!(mismatched.check(), Err(ConfigError::Zones(ZonesError::OtherServers)));
}

#[test]
fn a_message_takes_half_the_round_trip_of_its_zones() {
    let world = World::new(config("2+2+1@2,30,80"), 1);
    for (a, b, us) in [(1, 2, 250), (2, 3, 1_000), (1, 5, 15_000), (4, 5, 40_000)] {
        for (from, to) in [(a, b), (b, a)] {
            let link = world.network().link(NodeId(from), NodeId(to));
            assert_eq!((link.latency_us_min, link.latency_us_max), (us, us));
        }
    }
}

#[test]
fn learners_get_the_log_but_never_lead() {
    let mut world = World::new(config("1/1L+2L"), 1);
    world.command(&Command::EraseDisk { server: NodeId(3) }, &mut ());
    world.command(&Command::Restart { server: NodeId(3) }, &mut ());
    world.advance_to(Instant(1_000_000), &mut ());
    assert_eq!(world.leader(), Some(NodeId(1)));
    assert!(world.running_nodes().all(|node| node.commit_index().0 == 1));

    // S1 is the only voter, so no server can take over.
    world.command(&Command::Crash { server: NodeId(1) }, &mut ());
    world.advance_to(Instant(30_000_000), &mut ());
    assert_eq!(world.leader(), None);
    assert!(world.is_sound());
}

#[test]
fn zones_travel_in_codes() {
    let mut timeline = Timeline::new(config("北京:2+7:2/1L+x:1@2,30.5,80"), 3);
    timeline.record(Command::put(raft_sim::ClientId(1), "x", "8"));
    timeline.advance_to(Instant(2_000_000));
    let code = Code::new(
        timeline.recording().clone(),
        timeline.moment(),
        timeline.world().trace_hash(),
    );
    assert_eq!(Code::decode(&code.encode()), Ok(code));
}
