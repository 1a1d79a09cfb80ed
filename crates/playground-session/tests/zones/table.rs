//! The failure table has a row for each outage, which says whether writes still succeed and how long they take.
//!
//! A layout such as `2+2+1@2,30,80` gives the voters in each zone, and then the round trip between each pair of zones
//! in milliseconds. `L` marks learners. Row 0 is the healthy cluster, and a row's `write_us` has one write time for
//! each zone that the leader could be in.

use playground_session::model::zones::{Outage, Writes, ZoneFault};
use playground_session::model::{Action, Selection};
use playground_session::session::{Change, Command, DiskConfig, NodeId, Session, Zones, read_options};
use playground_text::Lang;

use super::{failure_table, session_with_zones};
use crate::controls::Controls;

/// Every way to divide this many voters among non-empty zones. For 3: 1+1+1, 1+2, 2+1 and 3.
fn layouts(voters: u64) -> Vec<Vec<u64>> {
    if voters == 0 {
        return vec![Vec::new()];
    }
    let mut all = Vec::new();
    for first in 1..=voters {
        for rest in layouts(voters - first) {
            all.push([vec![first], rest].concat());
        }
    }
    all
}

/// A reference model that knows nothing of the simulator: it counts the voters that are up and can reach each other.
/// `voters` has the number of voters in each zone.
fn expected_writes(voters: &[u64], outage: Option<Outage>) -> Writes {
    let total: u64 = voters.iter().sum();
    // The voters outside the failed zone.
    let mut outside = total;
    let mut cut_off_zone = None;
    let mut crashed = 0;
    match outage {
        None => {}
        Some(Outage::Servers(count)) => crashed = count,
        Some(Outage::Zone { zone, fault, server }) => {
            outside -= voters[zone];
            cut_off_zone = (fault == ZoneFault::CutOff).then_some(zone);
            crashed = u64::from(server.is_some());
        }
    }

    let inside = cut_off_zone.map_or(0, |zone| voters[zone]);
    let largest_group = inside.max(outside).saturating_sub(crashed);
    if 2 * largest_group <= total {
        return Writes::No;
    }
    match cut_off_zone {
        Some(zone) if inside > outside => Writes::OnlyIn(zone),
        // With two zones, the majority is in the other one.
        Some(zone) if voters.len() == 2 => Writes::OnlyIn(1 - zone),
        _ => Writes::Yes,
    }
}

/// Layouts of 2 to 9 voters in several zones, and a few with learners or unusual round trips.
fn layouts_to_check() -> Vec<String> {
    let mut texts = Vec::new();
    for voters in 2..=9 {
        for layout in layouts(voters) {
            // The order of the zones only affects the servers' names, so large clusters are tried in one order.
            let is_redundant = voters > 5 && !layout.is_sorted();
            if (2..=Zones::ZONES_MAX).contains(&layout.len()) && !is_redundant {
                let sizes: Vec<String> = layout.iter().map(u64::to_string).collect();
                texts.push(sizes.join("+"));
            }
        }
    }
    texts.extend(["3+2L", "1L+1", "2/1L+1/2L", "1+1+1+2L@0", "2+2+1@2,15,15"].map(str::to_owned));
    texts
}

#[test]
#[ignore = "slow"]
fn the_verdicts_agree_with_quorum_arithmetic() {
    let mut rows = 0;
    for text in layouts_to_check() {
        let table = failure_table(&mut session_with_zones(&text));
        let zones = &table.config.zones;
        let voters: Vec<u64> = zones.list.iter().map(|zone| zone.voters).collect();
        let total: u64 = voters.iter().sum();

        // There is a row for no outage and one for a single crash. Each zone is down or cut off, with or without a
        // further crash.
        assert_eq!(table.rows.len(), 2 + 4 * voters.len(), "{text}");
        assert_eq!(table.short_timeout, None, "{text}");

        for row in &table.rows {
            let expected = expected_writes(&voters, row.outage);
            assert_eq!(row.writes, expected, "{text}: {row:?}");

            let can_write = expected != Writes::No;
            let has_majority = 2 * row.voters > total;
            let has_write_time = row.write_us.iter().any(Option::is_some);
            assert_eq!(has_majority, can_write, "{text}: {row:?}");
            assert_eq!(has_write_time, can_write, "{text}: {row:?}");
            rows += 1;
        }
    }
    assert!(rows > 1_000, "{rows}");
}

#[test]
fn one_site_survives_the_loss_of_a_minority() {
    for (servers, spare) in [(1, 0), (2, 0), (3, 1), (4, 1), (5, 2), (9, 4)] {
        let mut session = session_with_zones(&servers.to_string());
        let table = failure_table(&mut session);

        // There is a row for each number of crashed servers. Writes succeed while at most `spare` are down.
        let found: Vec<_> = table.rows.iter().map(|row| (row.voters, row.writes)).collect();
        let working = (0..=spare).map(|down| (servers - down, Writes::Yes));
        let stopped = (spare + 1..=servers).map(|down| (servers - down, Writes::No));
        assert_eq!(found, working.chain(stopped).collect::<Vec<_>>());

        let [_, voters_needed] = table.summary();
        assert!(voters_needed.text(Lang::En).contains(&format!("so {spare} can fail")));
        assert!(!session.scene().zones[0].is_cut_off);
    }
}

#[test]
fn an_even_number_of_voters_gets_a_note() {
    let note = failure_table(&mut session_with_zones("4")).notes()[0].text(Lang::En);
    assert!(
        note.starts_with("A cluster of 4 voters is no safer than one of 3"),
        "{note}"
    );
}

#[test]
fn a_write_takes_the_round_trip_to_the_nearest_majority_and_a_disk_write() {
    let mut session = session_with_zones("2+2+1@2,30,80");
    session.update(Action::SetElectionTimeout { ms: 1_000 });
    let table = failure_table(&mut session);

    // The expected round trip in milliseconds, with the leader in zone A, B and C.
    let healthy = [Some(2), Some(2), Some(30)];
    let without_a = [None, Some(80), Some(80)];
    let without_b = [Some(30), None, Some(30)];
    for (row, round_trips_ms) in [
        (0, healthy),
        // The leader's nearest voter is down.
        (1, [Some(2), Some(2), Some(80)]),
        (2, without_a),
        // Zone A is down, and so is one more server.
        (3, [None; 3]),
        // Zone A is cut off.
        (4, without_a),
        (6, without_b),
    ] {
        for (us, ms) in table.rows[row].write_us.iter().zip(round_trips_ms) {
            assert_eq!(us.is_some(), ms.is_some(), "row {row}");
            if let Some((us, ms)) = us.zip(ms) {
                // What remains after the round trip is one disk write, which takes 2 to 4 ms by default.
                let disk_us = us - 1_000 * ms;
                assert!((2_000..=4_000).contains(&disk_us), "row {row}: {us}");
            }
        }
    }
}

#[test]
fn the_summary_names_the_zone_that_must_not_fail() {
    for (zones, verdict) in [
        ("east:3+west:2", "Losing zone east stops the cluster."),
        ("2+2+1L", "Losing any one of the zones A and B stops the cluster."),
        ("2+2", "Losing any one zone stops the cluster."),
        ("2+2+1", "The cluster survives the loss of any one zone."),
    ] {
        assert_eq!(
            failure_table(&mut session_with_zones(zones)).summary()[0].text(Lang::En),
            verdict
        );
    }
}

#[test]
fn a_short_timeout_is_reported_and_its_remedy_works() {
    let mut session = session_with_zones("1+1+1@1000");
    let before = failure_table(&mut session);
    assert_eq!(before.rows[0].writes, Writes::NoStableLeader);
    assert!(before.summary()[0].text(Lang::En).contains("do not always succeed"));

    // Apply the timeout that the warning suggests. The table stays open, and the warning goes away.
    let ms = before.short_timeout.expect("a warning").better_us / 1_000;
    session.update(Action::SetElectionTimeout { ms });
    assert_eq!(session.scene().selection, Selection::Failures);
    let after = failure_table(&mut session);
    assert_eq!(after.short_timeout, None);
    assert_eq!(after.rows[1].writes, Writes::Yes);
    // A write takes the round trip of 1,000 ms, plus less than 10 ms.
    assert_eq!(after.rows[0].write_us[0].map(|us| us / 10_000), Some(100));
}

#[test]
fn a_distant_learner_causes_no_timeout_warning() {
    assert_eq!(failure_table(&mut session_with_zones("3+1L@1000")).short_timeout, None);
}

#[test]
fn a_row_that_can_write_has_times_even_if_the_timeout_is_too_short() {
    // Either the round trip or the disk takes 200 ms, which is longer than the shortest election timeout.
    for options in [
        [("zones", "1+1+1@200"), ("disk-write", "4")],
        [("zones", "1+1+1"), ("disk-write", "200")],
    ] {
        let (config, _) = read_options(options);
        let table = failure_table(&mut Session::with_config(config, 1));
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
    let mut session = session_with_zones("2+2+1");
    let before = failure_table(&mut session);
    session.seek_to_us(2_000_000);

    // One server's slow disk changes neither the table nor the link to it.
    let disk = Some(DiskConfig {
        write_us_min: 50_000,
        write_us_max: 50_000,
    });
    session.update(Action::SetDisk { server: 5, disk });
    assert_eq!(failure_table(&mut session), before);
    assert_eq!(session.table_query().as_deref(), Some("zones=2+2+1"));

    // After a membership change, the table notes that it no longer describes the running cluster.
    let change = Change::Remove(NodeId(5));
    session.issue(Command::ChangeMembers { change });
    assert!(failure_table(&mut session).has_other_members);
}
