//! Zones in a session: their buttons, their address, and the failure table.

use playground_text::Lang;
use raft_playground::model::details::Details;
use raft_playground::model::zones::{FailureTable, Outage, Writes, ZoneEdit, ZoneFault};
use raft_playground::model::{Action, Selection};
use raft_playground::session::{Change, Command, DiskConfig, NodeId, Replay, Session, Zones, read_options};
use raft_playground::view::{library, script_of};
use raft_scenario::Scenario;

fn session(zones: &str) -> Session {
    let mut session = Session::new(7);
    session.update(Action::SetZones(zones.parse().expect(zones)));
    session
}

fn table(session: &mut Session) -> FailureTable {
    session.update(Action::Select(Selection::Failures));
    match session.scene().details.as_deref() {
        Some(Details::Failures(table)) => (**table).clone(),
        other => panic!("no table: {other:?}"),
    }
}

/// Every way to give zones these many voters in all, each at least one.
fn layouts(voters: u64) -> Vec<Vec<u64>> {
    let with_first = |first| {
        layouts(voters - first)
            .into_iter()
            .map(move |rest| [vec![first], rest].concat())
    };
    if voters == 0 {
        vec![Vec::new()]
    } else {
        (1..=voters).flat_map(with_first).collect()
    }
}

/// The arithmetic knows nothing of the simulator: it counts the voters that are up and together.
#[test]
fn the_verdicts_agree_with_quorum_arithmetic() {
    let sizes = (2..=9)
        .flat_map(layouts)
        .filter(|layout| (2..=Zones::ZONES_MAX).contains(&layout.len()));
    // The order of the zones only matters for the names of the servers, so large clusters are tried in one order.
    let sizes = sizes.filter(|layout| layout.iter().sum::<u64>() <= 5 || layout.is_sorted());
    let texts = sizes.map(|layout| layout.iter().map(u64::to_string).collect::<Vec<_>>().join("+"));
    let others = ["3+2L", "1L+1", "2/1L+1/2L", "1+1+1+2L@0", "2+2+1@2,15,15"].map(str::to_owned);
    let mut rows = 0;
    for text in texts.chain(others) {
        let table = table(&mut session(&text));
        let zones = &table.config.zones;
        let voters: Vec<u64> = zones.list.iter().map(|zone| zone.voters).collect();
        let all: u64 = voters.iter().sum();
        assert_eq!(
            (table.rows.len(), table.short_timeout),
            (2 + 4 * voters.len(), None),
            "{text}"
        );
        for row in &table.rows {
            let (zone, inside, is_running, one_more) = match row.outage {
                None => (0, 0, false, 0),
                Some(Outage::Servers(count)) => (0, 0, false, count),
                Some(Outage::Zone { zone, fault, server }) => {
                    (zone, voters[zone], fault == ZoneFault::CutOff, server.is_some().into())
                }
            };
            let (inside, outside) = (if is_running { inside } else { 0 }, all - inside);
            let expected = match inside.max(outside).saturating_sub(one_more) {
                left if 2 * left <= all => Writes::No,
                _ if inside > outside => Writes::OnlyIn(zone),
                _ if is_running && voters.len() == 2 => Writes::OnlyIn(1 - zone),
                _ => Writes::Yes,
            };
            assert_eq!(row.writes, expected, "{text}: {row:?}");
            assert_eq!(2 * row.voters > all, expected != Writes::No, "{text}: {row:?}");
            assert_eq!(
                row.write_us.iter().any(Option::is_some),
                expected != Writes::No,
                "{text}: {row:?}"
            );
            rows += 1;
        }
    }
    assert!(rows > 1_000, "{rows}");
}

#[test]
fn one_site_survives_the_loss_of_a_minority() {
    for (servers, spare) in [(1, 0), (2, 0), (3, 1), (4, 1), (5, 2), (9, 4)] {
        let mut session = session(&servers.to_string());
        let table = table(&mut session);
        let found: Vec<_> = table.rows.iter().map(|row| (row.voters, row.writes)).collect();
        let expected = (0..=servers).map(|down| (servers - down, if down <= spare { Writes::Yes } else { Writes::No }));
        assert_eq!(found, expected.collect::<Vec<_>>());
        assert!(
            table.summary()[1]
                .text(Lang::En)
                .contains(&format!("so {spare} can fail"))
        );
        assert!(!session.scene().zones[0].is_cut_off);
    }
    let note = table(&mut session("4")).notes()[0].text(Lang::En);
    assert!(
        note.starts_with("A cluster of 4 voters is no safer than one of 3"),
        "{note}"
    );
}

#[test]
fn removing_a_dead_member_without_a_majority_is_reported_as_stuck() {
    for (down, is_stuck) in [(1, false), (3, true)] {
        let mut session = session("5");
        session.update(Action::OpenOutage(None));
        (6 - down..=5).for_each(|server| session.update(Action::Crash { server }));
        let change = Change::Remove(NodeId(5));
        session.update(Action::Do(Command::ChangeMembers { change }));
        let us = session.now_us() + 50_000;
        session.update(Action::SeekTo { us });
        let story: Vec<String> = session
            .scene()
            .story
            .iter()
            .map(|line| line.what.text(Lang::En))
            .collect();
        let says = |words| story.iter().any(|line| line.contains(words));
        assert_eq!(
            (says("is stuck for now"), says("switched to a configuration")),
            (is_stuck, !is_stuck),
            "{story:?}"
        );
    }
}

#[test]
fn a_write_takes_the_round_trip_to_the_nearest_majority_and_a_disk_write() {
    let mut session = session("2+2+1@2,30,80");
    session.update(Action::SetElectionTimeout { ms: 1_000 });
    let table = table(&mut session);
    let healthy = [Some(2), Some(2), Some(30)];
    let without_a = [None, Some(80), Some(80)];
    let without_b = [Some(30), None, Some(30)];
    for (row, round_trips_ms) in [
        (0, healthy),
        // The leader's nearest voter is down.
        (1, [Some(2), Some(2), Some(80)]),
        (2, without_a),
        (3, [None; 3]),
        (4, without_a),
        (6, without_b),
    ] {
        for (us, ms) in table.rows[row].write_us.iter().zip(round_trips_ms) {
            assert_eq!(us.is_some(), ms.is_some(), "row {row}");
            let disk_us = us.zip(ms).map_or(3_000, |(us, ms)| us - 1_000 * ms);
            assert!((2_000..=4_000).contains(&disk_us), "row {row}: {us:?}");
        }
    }
}

#[test]
fn the_summary_names_the_zone_that_must_not_fail() {
    for (zones, verdict) in [
        ("east:3+west:2", "The cluster cannot survive the loss of east."),
        ("2+2", "Losing any one zone stops the cluster."),
        ("2+2+1", "The cluster survives the loss of any one zone."),
    ] {
        assert_eq!(table(&mut session(zones)).summary()[0].text(Lang::En), verdict);
    }
}

#[test]
fn a_short_timeout_is_reported_and_its_remedy_works() {
    let mut session = session("1+1+1@1000");
    let before = table(&mut session);
    assert_eq!(before.rows[0].writes, Writes::NoStableLeader);
    assert!(before.summary()[0].text(Lang::En).contains("do not always succeed"));
    let ms = before.short_timeout.expect("a warning").better_us / 1_000;
    session.update(Action::SetElectionTimeout { ms });
    assert_eq!(session.scene().selection, Selection::Failures);
    let after = table(&mut session);
    assert_eq!((after.short_timeout, after.rows[1].writes), (None, Writes::Yes));
    assert_eq!(after.rows[0].write_us[0].map(|us| us / 10_000), Some(100));
    assert_eq!(table(&mut self::session("3+1L@1000")).short_timeout, None);
}

#[test]
fn each_row_opens_a_run_with_its_outcome_that_can_be_shared_and_undone() {
    for zones in ["3", "3+2", "2+2+1/1L@2,15,15"] {
        let mut session = session(zones);
        let before = session.code();
        for row in table(&mut session).rows {
            session.update(Action::OpenOutage(row.outage));
            let scene = session.scene();
            assert_eq!(scene.clients[0].call.is_some(), row.writes == Writes::No, "{row:?}");
            if let Some(Outage::Zone { zone, fault, .. }) = row.outage {
                let zone = &scene.zones[zone];
                assert!(if fault == ZoneFault::Down {
                    zone.is_down
                } else {
                    zone.is_cut_off
                });
            }
            let (mut opened, replay) = Session::with_code(&session.code()).unwrap();
            assert_eq!(
                (replay, opened.scene().zones.clone()),
                (Replay::Exact, scene.zones.clone())
            );
            session.update(Action::Undo);
            assert_eq!(session.code(), before);
        }
    }
}

#[test]
fn one_action_fails_a_zone_and_another_brings_it_back() {
    let mut session = session("2+1+1+1");
    let mut toggle = |zone, fault| {
        session.update(Action::ToggleZone { zone, fault });
        let scene = session.scene();
        let states = scene.zones.iter().map(|zone| match (zone.is_down, zone.is_cut_off) {
            (true, _) => 'x',
            (_, true) => '|',
            _ => '.',
        });
        let cuts = scene.links.iter().filter(|link| link.is_cut()).count();
        (
            states.collect::<String>(),
            cuts,
            scene.undo.as_ref().unwrap().text(Lang::En),
        )
    };
    for (zone, fault, states, cuts, undo) in [
        (0, ZoneFault::Down, "x...", 0, "crash S1 and S2"),
        (0, ZoneFault::Down, "....", 0, "restart S1 and S2"),
        (0, ZoneFault::CutOff, "|...", 6, "split the network"),
        (1, ZoneFault::CutOff, "||..", 8, "split the network"),
        (0, ZoneFault::CutOff, ".|..", 4, "heal the network"),
        (1, ZoneFault::CutOff, "....", 0, "heal the network"),
    ] {
        assert_eq!(toggle(zone, fault), (states.to_owned(), cuts, undo.to_owned()));
    }
    assert!(session.scene().links.iter().all(|link| !link.has_own_settings));
}

#[test]
fn zones_survive_a_reload_and_a_script() {
    let mut session = session("New York:2+上海:1/1L@2.5");
    session.update(Action::SetElectionTimeout { ms: 500 });
    let options = session.options();
    let (config, problems) = read_options(options.iter().map(|(name, value)| (*name, &**value)));
    assert_eq!((&config, problems), (session.world().config(), Vec::new()));
    session.update(Action::SeekTo { us: 2_000_000 });
    session.update(Action::ToggleZone {
        zone: 1,
        fault: ZoneFault::CutOff,
    });
    let (recording, moment) = session.recorded();
    let script = script_of(&recording, moment, "t");
    let mut scenario = Scenario::parse(&script).expect(&script);
    // It only affects snapshots taken by hand, so a script without any does not mention it.
    scenario.config.manual_retention = recording.config.manual_retention;
    assert_eq!(scenario.play().recording, recording);
}

#[test]
fn a_number_of_servers_replaces_the_zones_and_an_example_does_not() {
    let mut session = session("1+1+1");
    let example = library(Lang::En).find("two-data-centers").unwrap();
    session.update(Action::OpenExample { example, stop: 0 });
    session.update(Action::CloseExample);
    session.update(Action::Reset { seed: 2 });
    assert_eq!(session.scene().cluster.zones.to_string(), "1+1+1");
    session.update(Action::Select(Selection::Failures));
    session.update(Action::SetServers { servers: 3 });
    assert!(session.scene().zones.is_empty());
    assert_eq!(session.scene().selection, Selection::Nothing);
}

#[test]
fn editing_keeps_the_round_trips_that_remain() {
    let zones: Zones = "2+2+1@2,30,80".parse().unwrap();
    let edited = |pair, text| match ZoneEdit::read(pair, text) {
        Ok(edit) => edit.applied_to(&zones).to_string(),
        Err(problem) => problem.text(Lang::En),
    };
    assert_eq!(edited(None, "3+2"), "3+2@2");
    assert_eq!(edited(None, "1+1+1+1"), "1+1+1+1@2,30,80,80,80,80");
    assert_eq!(edited(None, "1+1+1@5"), "1+1+1@5");
    assert_eq!(edited(Some(1), " 0.5 ms"), "2+2+1@2,0.5,80");
    assert!(edited(Some(1), "fast").starts_with("“fast” is not a valid round trip"));
    assert!(edited(None, "3+x").contains("zone 2 needs a size"));
}

#[test]
fn a_row_that_can_write_has_times_even_if_the_timeout_is_too_short() {
    for options in [
        [("zones", "1+1+1@200"), ("disk-write", "4")],
        [("zones", "1+1+1"), ("disk-write", "200")],
    ] {
        let table = table(&mut Session::with_config(read_options(options).0, 1));
        assert_eq!(table.short_timeout.map(|timeout| timeout.slowest_us), Some(200_000));
        assert_eq!(table.rows[0].writes, Writes::Yes);
        assert!(
            table.rows[0]
                .write_us
                .iter()
                .all(|us| us.is_some_and(|us| us > 100_000)),
            "{options:?}"
        );
    }
}

#[test]
fn the_table_ignores_faults_but_mentions_other_members() {
    let mut session = session("2+2+1");
    let before = table(&mut session);
    session.update(Action::SeekTo { us: 2_000_000 });
    let disk = Some(DiskConfig {
        write_us_min: 50_000,
        write_us_max: 50_000,
    });
    session.update(Action::SetDisk { server: 5, disk });
    assert_eq!(table(&mut session), before);
    assert_eq!(session.table_query().as_deref(), Some("zones=2+2+1"));
    let change = Change::Remove(NodeId(5));
    session.update(Action::Do(Command::ChangeMembers { change }));
    assert!(table(&mut session).has_other_members);
}

#[test]
fn a_cluster_that_no_address_expresses_has_no_query() {
    let scenario = Scenario::parse("title: t\nzones: 3 + 2\nelection timeout: 200 to 250 ms\nthen").unwrap();
    assert_eq!(Session::with_config(scenario.config, 1).table_query(), None);
}

#[test]
fn of_two_zones_that_were_cut_off_only_one_comes_back() {
    for (first, second) in [(0, 1), (0, 2), (1, 0), (1, 2), (2, 0), (2, 1)] {
        let mut session = session("2+2+1");
        for zone in [first, second, first] {
            let fault = ZoneFault::CutOff;
            session.update(Action::ToggleZone { zone, fault });
        }
        let cut_off: Vec<bool> = session.scene().zones.iter().map(|zone| zone.is_cut_off).collect();
        assert_eq!(cut_off, [0, 1, 2].map(|zone| zone == second));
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
        let mut session = session(text);
        for row in table(&mut session).rows {
            session.update(Action::OpenOutage(row.outage));
            let quorum = session.scene().situation.quorum.expect(text);
            assert_eq!(
                (quorum.connected, quorum.is_met()),
                (row.voters, row.writes != Writes::No),
                "{text}: {row:?}"
            );
        }
    }
    assert_eq!(Session::new(7).scene().situation.quorum, None);
}

#[test]
fn the_count_of_voters_warns_if_votes_arrive_after_the_timeout() {
    let is_short = |layout| session(layout).scene().situation.quorum.unwrap().is_timeout_short;
    assert!(is_short("1+1+1@400"));
    assert!(!is_short("1+1+1@30"));
    assert!(!is_short("3+2L@400"));
}

#[test]
fn the_count_of_voters_names_a_stranded_leader_and_never_hides_why_writes_are_stuck() {
    let mut session = session("2+2+1");
    let zone = 0;
    let fault = ZoneFault::CutOff;
    let server = None;
    session.update(Action::OpenOutage(Some(Outage::Zone { zone, fault, server })));
    assert_eq!(session.scene().situation.quorum.unwrap().stranded_leader, Some(1));

    let (from, to) = (NodeId(2), NodeId(1));
    for fault in [Command::Cut { from, to }, Command::StallDisk { server: to }] {
        session.update(Action::OpenOutage(None));
        assert_eq!(session.scene().situation.quorum.unwrap().stranded_leader, None);
        session.update(Action::Do(fault));
        assert_eq!(session.scene().situation.quorum, None);
    }

    let (config, _) = read_options([("zones", "2+2"), ("loss", "100")]);
    assert_eq!(
        Session::with_config(config, 1)
            .scene()
            .situation
            .quorum
            .unwrap()
            .connected,
        1
    );
}
