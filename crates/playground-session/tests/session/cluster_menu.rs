//! The Cluster menu's membership changes, and the notice about a degraded network or degraded disks.

use playground_session::model::cluster::MemberChanges;
use playground_session::model::network::Dial;
use playground_session::model::zones::ZoneEdit;
use playground_session::session::{Action, Session};
use playground_text::{Text, cluster, server};

use super::SECOND_US;

fn set(session: &mut Session, dial: Dial, on: Option<(u64, u64)>, value: u64) {
    let stop = dial.stop(value);
    session.update(Action::SetDial { dial, on, stop });
}

fn problems(session: &mut Session) -> Vec<Text> {
    session.scene().cluster.degradation.problems.clone()
}

fn restore(session: &mut Session) {
    let repairs = session.scene().cluster.degradation.repairs.clone();
    session.update(Action::DoAll(repairs));
    assert_eq!(problems(session), []);
    assert!(session.scene().links.iter().all(|link| !link.has_own_settings));
}

fn changes_at(session: &mut Session, seconds: u64) -> MemberChanges {
    let us = seconds * SECOND_US;
    session.update(Action::SeekTo { us });
    session.scene().cluster.member_changes.clone().unwrap()
}

#[test]
fn one_undoable_change_restores_the_network_and_disks() {
    let mut session = Session::new(7);
    set(&mut session, Dial::Loss, None, 200_000);
    set(&mut session, Dial::Disk, None, 50_000);
    // A new cluster inherits both, and they are still worse than normal.
    session.update(Action::Reset { seed: 8 });
    set(&mut session, Dial::LatencyMax, Some((1, 2)), 100_000);
    session.update(Action::SetDisk { server: 3, disk: None });
    let expected = [
        cluster::has_loss(200_000),
        cluster::on_link(cluster::has_latency(100_000), 1, 2),
        cluster::slow_disks(5),
        cluster::stalled_disk(3),
    ];
    assert_eq!(problems(&mut session), expected);

    restore(&mut session);
    session.update(Action::Undo);
    assert_eq!(problems(&mut session), expected);
}

#[test]
fn the_latencies_of_zones_are_normal() {
    let mut session = Session::new(7);
    set(&mut session, Dial::LatencyMax, None, 100_000);
    session.update(Action::EditZones(ZoneEdit::read(None, "3+2").unwrap()));
    session.update(Action::EditZones(ZoneEdit::read(Some(0), "80").unwrap()));
    assert_eq!(problems(&mut session), []);

    set(&mut session, Dial::LatencyMax, Some((1, 4)), 100_000);
    set(&mut session, Dial::Duplication, Some((1, 2)), 100_000);
    assert_eq!(problems(&mut session), [cluster::degraded_links(2)]);
    restore(&mut session);
}

#[test]
fn a_full_ring_takes_a_removed_server_back() {
    let mut session = Session::new(7);
    assert_eq!(changes_at(&mut session, 0).add.why_not, Some(server::no_leader()));
    session.update(Action::SetServers { servers: 9 });
    let full = changes_at(&mut session, 2);
    assert_eq!(full.add.why_not, Some(server::cluster_is_full()));

    session.update(full.remove[3].1.action.clone());
    assert_eq!(
        changes_at(&mut session, 2).add.why_not,
        Some(server::change_in_progress())
    );
    let smaller = changes_at(&mut session, 4);
    assert_eq!(smaller.remove[3].1.why_not, Some(server::not_a_member()));
    session.update(smaller.add.action);
    assert_eq!(changes_at(&mut session, 6), full);
}
