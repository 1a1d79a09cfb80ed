//! Tests the outages of the failure table, which has a row for each way in which zones or servers can fail. Opening a
//! row plays that outage, called the row's *run*. The page then shows how many voters are connected (`quorum`).
//!
//! A layout such as `2+2+1@2,30,80` gives the voters in each zone, and then the round trip between each pair of zones
//! in milliseconds. `L` marks learners.
//!
//! `OpenOutage(None)` opens the row in which nothing fails.

use playground_session::model::Action;
use playground_session::model::zones::{Outage, Writes, ZoneFault};
use playground_session::session::{Change, Command, NodeId, Replay, Session, read_options};
use playground_session::view::library;
use playground_text::Lang;

use super::{failure_table, session_with_zones};
use crate::controls::Controls;

#[test]
fn removing_a_dead_member_without_a_majority_is_reported_as_stuck() {
    for (crashed, is_stuck) in [(vec![5], false), (vec![3, 4, 5], true)] {
        let mut session = session_with_zones("5");
        session.update(Action::OpenOutage(None));
        for server in crashed {
            session.update(Action::Crash { server });
        }
        let change = Change::Remove(NodeId(5));
        session.issue(Command::ChangeMembers { change });
        session.advance_us(50_000);

        // The story is the page's list of events.
        let story: Vec<String> = session
            .scene()
            .story
            .iter()
            .map(|line| line.what.text(Lang::En))
            .collect();
        let says = |words| story.iter().any(|line| line.contains(words));
        assert_eq!(says("is stuck for now"), is_stuck, "{story:?}");
        assert_eq!(says("switched to a configuration"), !is_stuck, "{story:?}");
    }
}

#[test]
fn each_row_opens_a_run_with_its_outcome_that_can_be_shared_and_undone() {
    for zones in ["3", "3+2", "2+2+1/1L@2,15,15"] {
        let mut session = session_with_zones(zones);
        let before = session.code();
        for row in failure_table(&mut session).rows {
            session.update(Action::OpenOutage(row.outage));
            let scene = session.scene();

            // The run matches its row: the client is left waiting exactly if writes fail, and the zone has the fault.
            let is_client_waiting = scene.clients[0].call.is_some();
            assert_eq!(is_client_waiting, row.writes == Writes::No, "{row:?}");
            if let Some(Outage::Zone { zone, fault, .. }) = row.outage {
                let zone = &scene.zones[zone];
                match fault {
                    ZoneFault::Down => assert!(zone.is_down),
                    ZoneFault::CutOff => assert!(zone.is_cut_off),
                }
            }

            // The code that a shared link carries reproduces the run.
            let (mut opened, replay) = Session::with_code(&session.code()).unwrap();
            assert_eq!(replay, Replay::Exact);
            assert_eq!(opened.scene().zones, scene.zones);

            session.update(Action::Undo);
            assert_eq!(session.code(), before);
        }
    }
}

#[test]
fn an_example_is_still_open_after_a_run_is_undone() {
    let mut session = Session::new(1);
    let example = library(Lang::En).find("two-data-centers").unwrap();
    session.update(Action::OpenExample { example, stop: 1 });
    session.update(Action::OpenOutage(None));
    assert!(!session.shows_example());

    session.update(Action::Undo);
    assert!(session.shows_example());
}

#[test]
fn the_run_of_a_row_counts_the_same_voters_as_the_row() {
    for text in ["4", "3+2", "2+2", "2+2+1", "3+3L"] {
        let mut session = session_with_zones(text);
        for row in failure_table(&mut session).rows {
            session.update(Action::OpenOutage(row.outage));
            let quorum = session.scene().situation.quorum.expect(text);
            assert_eq!(quorum.connected, row.voters, "{text}: {row:?}");
            assert_eq!(quorum.is_met(), row.writes != Writes::No, "{text}: {row:?}");
        }
    }
}

#[test]
fn a_healthy_cluster_without_zones_has_no_count_of_voters() {
    assert_eq!(Session::new(7).scene().situation.quorum, None);
}

#[test]
fn the_count_of_voters_warns_if_votes_arrive_after_the_timeout() {
    let is_timeout_short = |layout| {
        session_with_zones(layout)
            .scene()
            .situation
            .quorum
            .unwrap()
            .is_timeout_short
    };
    assert!(is_timeout_short("1+1+1@400"));
    assert!(!is_timeout_short("1+1+1@30"));
    // Only learners are far away, and they do not vote.
    assert!(!is_timeout_short("3+2L@400"));
}

#[test]
fn the_count_of_voters_names_a_stranded_leader_and_is_omitted_if_it_would_mislead() {
    // A leader is stranded if it is cut off from the majority.
    let mut session = session_with_zones("2+2+1");
    let outage = Outage::Zone {
        zone: 0,
        fault: ZoneFault::CutOff,
        server: None,
    };
    session.update(Action::OpenOutage(Some(outage)));
    assert_eq!(session.scene().situation.quorum.unwrap().stranded_leader, Some(1));

    // A count of voters cannot express a one-way cut or a stalled disk, so no count is shown.
    let (from, to) = (NodeId(2), NodeId(1));
    for fault in [Command::Cut { from, to }, Command::StallDisk { server: to }] {
        session.update(Action::OpenOutage(None));
        assert_eq!(session.scene().situation.quorum.unwrap().stranded_leader, None);

        session.issue(fault);
        assert_eq!(session.scene().situation.quorum, None);
    }
}

#[test]
fn each_voter_is_alone_if_every_message_is_lost() {
    let (config, _) = read_options([("zones", "2+2"), ("loss", "100")]);
    let scene = Session::with_config(config, 1).scene();
    assert_eq!(scene.situation.quorum.unwrap().connected, 1);
}
