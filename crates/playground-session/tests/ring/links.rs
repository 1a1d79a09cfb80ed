//! Cutting and healing links, and turning their dials. A dial sets a value such as the latency, and has a fixed list of
//! positions, called stops.

use playground_session::model::details::Details;
use playground_session::model::network::Dial;
use playground_session::model::{DiskState, LinkView, Selection, Sign};
use playground_session::session::{Action, Session};
use playground_text::Lang;
use raft_core::NodeId;
use raft_sim::{Command, Config, Links};

use super::session_with_leader;
use crate::controls::Controls;

fn link(session: &mut Session, a: u64, b: u64) -> LinkView {
    let scene = session.scene();
    *scene
        .links
        .iter()
        .find(|link| (link.a, link.b) == (a, b))
        .expect("the link exists")
}

/// Turns a dial to the stop for `value`, on the link between two servers or, with `None`, on the whole cluster.
fn turn(session: &mut Session, dial: Dial, on: Option<(u64, u64)>, value: u64) {
    let stop = dial.stop(value);
    session.update(Action::SetDial { dial, on, stop });
}

#[test]
fn every_pair_of_servers_has_one_link() {
    for servers in 1..=Config::SERVERS_MAX {
        let mut session = Session::new(7);
        session.update(Action::SetServers { servers });
        let scene = session.scene();
        assert_eq!(scene.links.len() as u64, servers * (servers - 1) / 2);
        assert!(scene.links.iter().all(|link| link.a < link.b && !link.is_cut()));
    }
}

#[test]
fn a_link_is_cut_in_both_directions_and_healed_again() {
    let mut session = session_with_leader();
    session.update(Action::ToggleLink { a: 2, b: 5 });
    let cut = link(&mut session, 2, 5);
    assert!(cut.cut_a_to_b && cut.cut_b_to_a);
    assert!(session.world().network().is_cut(NodeId(2), NodeId(5)));

    session.update(Action::ToggleLink { a: 2, b: 5 });
    assert!(!link(&mut session, 2, 5).is_cut());

    // A click heals the link, whichever direction is cut.
    session.issue(Command::Cut {
        from: NodeId(5),
        to: NodeId(2),
    });
    let one_way = link(&mut session, 2, 5);
    assert!(!one_way.cut_a_to_b && one_way.cut_b_to_a);

    session.update(Action::ToggleLink { a: 2, b: 5 });
    assert!(!link(&mut session, 2, 5).is_cut());
}

#[test]
fn toggling_a_nonexistent_link_records_nothing() {
    let mut session = session_with_leader();
    let before = session.code();
    // The servers are S1 to S5, and none has a link to itself.
    for (a, b) in [(2, 2), (0, 1), (5, 6)] {
        session.update(Action::ToggleLink { a, b });
    }

    // Healing an intact network records nothing either.
    session.issue(Command::HealAll);
    assert_eq!(session.code(), before);
}

#[test]
fn dials_apply_to_one_link_or_to_all() {
    let mut session = session_with_leader();

    // A dial for one link changes both of its directions, and no other link.
    turn(&mut session, Dial::LatencyMin, Some((1, 2)), 50_000);
    let reverse = session.world().network().link(NodeId(2), NodeId(1)).clone();
    assert_eq!(reverse.latency_us_min, 50_000);
    assert_eq!(
        reverse.latency_us_max, 50_000,
        "the maximum latency follows the minimum"
    );
    assert!(link(&mut session, 1, 2).has_own_settings);
    assert!(session.scene().signs(&[]).contains(&Sign::LinkSetAlone));
    assert!(!link(&mut session, 1, 3).has_own_settings);

    // Without a link, a dial applies to the whole cluster.
    turn(&mut session, Dial::Loss, None, 200_000);
    turn(&mut session, Dial::Disk, None, 100_000);
    let network = session.world().network();
    assert_eq!(network.all().loss_ppm, 200_000);
    assert_eq!(network.link(NodeId(1), NodeId(2)).loss_ppm, 200_000);
    assert!(
        session
            .scene()
            .servers
            .iter()
            .all(|server| server.disk == DiskState::Slow)
    );

    // The cluster's dials show the new loss and disk time, but still the default latency of 10 to 15 ms.
    let shown: Vec<_> = session
        .scene()
        .settings
        .iter()
        .map(|setting| setting.dial.amount(setting.value).text(Lang::En))
        .collect();
    assert_eq!(shown, ["10 ms", "15 ms", "20%", "0%", "0%", "100 ms"]);
}

#[test]
fn dial_stops_round_trip() {
    for dial in Dial::LINK.into_iter().chain([Dial::Disk]) {
        for stop in 0..=dial.last_stop() {
            assert_eq!(dial.stop(dial.value(stop)), stop, "{dial:?}");
        }
        assert_eq!(dial.stop(u64::MAX), dial.last_stop());
    }
}

#[test]
fn a_selected_link_shows_its_settings() {
    // Change only the direction from S4 to S3.
    let mut session = session_with_leader();
    session.issue(Command::Cut {
        from: NodeId(4),
        to: NodeId(3),
    });
    let on = Links::One {
        from: NodeId(4),
        to: NodeId(3),
    };
    session.issue(Command::SetLoss { on, ppm: 500_000 });

    session.update(Action::Select(Selection::Link(3, 4)));
    let scene = session.scene();
    let Some(Details::Link(details)) = scene.details.as_deref() else {
        panic!("expected link details, got {:?}", scene.details);
    };
    assert!(!details.link.cut_a_to_b && details.link.cut_b_to_a && details.link.has_own_settings);
    let loss = details
        .settings
        .iter()
        .find(|setting| setting.dial == Dial::Loss)
        .expect("a loss dial");
    assert_eq!(loss.value, 0, "from S3 to S4");
    assert_eq!(loss.back, Some(500_000), "from S4 to S3");

    // A link is named with its lower server first, so the reverse selects nothing.
    session.update(Action::Select(Selection::Link(4, 3)));
    assert_eq!(session.scene().details, None);
}
