//! The lines for a client's request, from the first attempt to the answer.
//!
//! A line is written here as "what happened / why". `client_lines_after` runs a command and collects the lines about
//! client 1 for the given number of milliseconds.

use super::*;

#[test]
fn a_redirected_write_is_narrated_until_it_is_answered() {
    let mut test = StoryTest::new();
    let leader = test.leader().0;
    let follower = test.follower();
    let follower_id = follower.0;
    let lines = test.client_lines_after(Command::put(OWN_CLIENT, "x", "1").to(follower), 150);
    assert_eq!(
        lines,
        [
            format!(
                "Client 1 asked S{follower_id} to write x=1 / A server that is not the leader rejects the request \
                 and names the leader if it knows of one."
            ),
            format!("S{follower_id} rejected the write x=1 / It is not the leader; as far as it knows, S{leader} is."),
            format!("Client 1 sent its request to S{leader} instead / S{follower_id} named S{leader} as the leader."),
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
    let lines = test.client_lines_after(Command::put(OWN_CLIENT, "x", "1").to(follower), 700);
    let down = follower.0;
    let leader_id = leader.0;
    assert_eq!(
        lines[1],
        format!(
            "Client 1 sent S{down} a request, but the request was lost / S{down} is down, so the client will retry."
        )
    );
    assert!(lines[2].starts_with("Client 1 resent its request to S"), "{lines:?}");
    assert_eq!(
        lines.last().unwrap(),
        &format!("Client 1 received S{leader_id}’s reply: x=1 is written")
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

    // A queued request is answered in its turn. This one fails, because x is 1 rather than 7.
    let compare_and_set = Command::Ask {
        client: OWN_CLIENT,
        to: None,
        operation: Operation::Write(kv::Write::CompareAndSet {
            key: "x".into(),
            expected: Some("7".into()),
            value: "8".into(),
        }),
    };
    let lines = test.client_lines_after(compare_and_set, 1_000);
    let last = lines.last().unwrap();
    assert!(last.starts_with("Client 1 received S"), "{last}");
    assert!(last.ends_with("’s reply: x=7→8 is not written"), "{last}");
}

#[test]
fn a_read_explains_why_it_was_safe_to_answer() {
    let mut test = StoryTest::new();
    let leader = test.leader().0;
    test.client_lines_after(Command::put(OWN_CLIENT, "x", "1").to(NodeId(leader)), 500);
    let lines = test.client_lines_after(Command::read(OWN_CLIENT, "x", ReadMode::ReadIndex), 200);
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
    test.client_lines_after(Command::put(OWN_CLIENT, "x", "1").to(leader), 100);
    let lines = test.client_lines_after(local_read("x").to(follower), 100);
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

    // The default cluster has no workload to stop.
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

    // While all is well, every line is about a server.
    test.advance_ms(1_000);
    assert!(test.narrator.lines.iter().all(|line| line.story.who.server().is_some()));

    // The leader's crash makes a client retry, which gets a line.
    let leader = test.leader();
    let lines = test.client_lines_after(Command::Crash { server: leader }, 1_000);
    assert!(
        lines.iter().any(|line| line.starts_with("Client 1 resent its request")),
        "{lines:?}"
    );
}
