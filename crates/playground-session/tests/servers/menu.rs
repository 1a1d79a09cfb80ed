//! A server's menu: what its items do, and why they are disabled. `choose` clicks an item, which must be enabled.

use playground_session::session::Session;
use playground_text::{Text, server as words};

use super::{choose, inspector_field, menu_item, open_menu, server_after, session_and_leader};
use crate::controls::Controls;

#[test]
fn every_enabled_menu_item_records_a_command() {
    let (mut session, _) = session_and_leader();
    for server in 1..=5 {
        for row in open_menu(&mut session, server) {
            for item in row.items.into_iter().filter(|item| item.why_not.is_none()) {
                let mut other = Session::new(1);
                other.open_code(&session.code()).unwrap();
                let before = other.timeline().recording().commands.len();
                assert!(item.action.changes_cluster(), "{item:?}");
                other.update(item.action.clone());
                assert!(other.timeline().recording().commands.len() > before, "{item:?}");
            }
        }
    }
}

#[test]
fn impossible_actions_give_a_reason() {
    let (mut session, leader) = session_and_leader();
    let follower = server_after(leader);
    let why = |session: &mut Session, server: u64, name: &Text| menu_item(session, server, name).why_not;
    assert_eq!(
        why(&mut session, leader, &words::transfer()),
        Some(words::leads_already())
    );
    assert_eq!(
        why(&mut session, follower, &words::read_lease()),
        Some(words::no_leases())
    );

    choose(&mut session, follower, &words::crash());
    assert_eq!(why(&mut session, follower, &words::pause()), Some(words::is_down()));
    assert_eq!(why(&mut session, follower, &words::time_out()), Some(words::is_down()));

    choose(&mut session, leader, &words::crash());
    assert_eq!(why(&mut session, follower, &words::remove()), Some(words::no_leader()));

    choose(&mut session, follower, &words::restart());
    assert_eq!(why(&mut session, follower, &words::pause()), None);
}

#[test]
fn a_server_is_isolated_and_comes_back() {
    let (mut session, leader) = session_and_leader();
    choose(&mut session, leader, &words::isolate());
    assert_eq!(
        session.world().network().cuts().count(),
        8,
        "four links, in both directions"
    );

    choose(&mut session, leader, &words::reconnect());
    assert_eq!(session.world().network().cuts().count(), 0);
}

#[test]
fn members_come_and_go() {
    let (mut session, leader) = session_and_leader();
    choose(&mut session, leader, &words::add(6));
    session.advance_us(500_000);
    assert_eq!(session.world().servers().len(), 6);
    assert_eq!(
        inspector_field(&mut session, leader, "voters").unwrap(),
        "S1, S2, S3, S4, S5 and S6"
    );

    choose(&mut session, 6, &words::make_learner());
    session.advance_us(500_000);
    assert_eq!(inspector_field(&mut session, leader, "learners").unwrap(), "S6");

    choose(&mut session, 6, &words::remove());
    session.advance_us(500_000);
    assert_eq!(
        menu_item(&mut session, 6, &words::remove()).why_not,
        Some(words::not_a_member())
    );
    assert_eq!(inspector_field(&mut session, leader, "learners").unwrap(), "none");
}

#[test]
fn clock_and_disk_menus_mark_exactly_one_choice() {
    let (mut session, leader) = session_and_leader();
    let slow = words::disk_slow(50);
    for name in [
        words::clock_slow(),
        words::clock_fast(),
        words::clock_accurate(),
        slow.clone(),
        words::disk_stalled(),
        slow,
    ] {
        choose(&mut session, leader, &name);
        let rows = open_menu(&mut session, leader);
        let row = rows
            .iter()
            .find(|row| row.items.iter().any(|item| item.name == name))
            .unwrap();
        let chosen: Vec<Text> = row
            .items
            .iter()
            .filter(|item| item.chosen == Some(true))
            .map(|item| item.name.clone())
            .collect();
        assert_eq!(chosen, [name]);
    }
    assert_eq!(
        inspector_field(&mut session, leader, "time per write").unwrap(),
        "50 ms"
    );

    choose(&mut session, leader, &words::disk_normal());
    assert_eq!(
        inspector_field(&mut session, leader, "time per write").unwrap(),
        "2–4 ms"
    );
}
