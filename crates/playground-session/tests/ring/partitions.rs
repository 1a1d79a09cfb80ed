//! The user partitions the network by choosing a preset or by drawing a line through the ring.

use playground_session::layout::Point;
use playground_session::model::network::{Preset, partition_of_sides};
use playground_session::model::{Layers, LinkView, Scene};
use playground_session::picture::{Picture, Still};
use playground_session::session::{Action, Session};
use playground_text::Lang;
use raft_core::NodeId;
use raft_sim::{Command, Config};

use super::{leader_of, session_with_leader};
use crate::controls::Controls;

/// The connectivity matrix, with a row for each sender and a column for each receiver: `1` if messages get through,
/// `.` if the link is cut, and `-` for the server itself.
fn reach(session: &mut Session) -> Vec<String> {
    let scene = session.scene();
    let ids = || scene.servers.iter().map(|server| server.id);
    ids()
        .map(|from| ids().map(|to| reach_symbol(&scene, from, to)).collect())
        .collect()
}

fn reach_symbol(scene: &Scene, from: u64, to: u64) -> char {
    if from == to {
        return '-';
    }
    let is_cut = scene.links.iter().any(|link| {
        let ends = (link.a, link.b);
        (ends == (from, to) && link.cut_a_to_b) || (ends == (to, from) && link.cut_b_to_a)
    });
    if is_cut { '.' } else { '1' }
}

#[test]
fn presets_do_what_they_say() {
    let check = |preset: Preset, expected: [&str; 5]| {
        let mut session = session_with_leader();
        assert_eq!(leader_of(&mut session), 2);

        // A preset replaces earlier cuts.
        session.update(Action::ToggleLink { a: 3, b: 4 });
        session.update(Action::Partition(preset));
        assert_eq!(reach(&mut session), expected, "{preset:?}");

        session.issue(Command::HealAll);
        assert!(!session.scene().links.iter().any(LinkView::is_cut));
    };
    check(Preset::LeaderAlone, ["-.111", ".-...", "1.-11", "1.1-1", "1.11-"]);
    check(Preset::LeaderInMinority, ["-..11", ".-1..", ".1-..", "1..-1", "1..1-"]);
    check(Preset::Halves, ["-11..", "1-1..", "11-..", "...-1", "...1-"]);
    check(Preset::ThreeGroups, ["-1...", "1-...", "..-1.", "..1-.", "....-"]);
    check(Preset::Bridge, ["-..11", ".-11.", ".1-1.", "111-1", "1..1-"]);
    check(Preset::EachAlone, ["-....", ".-...", "..-..", "...-.", "....-"]);
    check(Preset::LeaderDeaf, ["-.111", "1-111", "1.-11", "1.1-1", "1.11-"]);
}

#[test]
fn presets_are_offered_where_there_are_enough_servers_for_them() {
    for servers in 1..=Config::SERVERS_MAX {
        for leader in (1..=servers).map(Some).chain([None]) {
            let plans: Vec<_> = Preset::ALL
                .iter()
                .filter_map(|preset| preset.plan(servers, leader))
                .collect();
            assert_eq!(plans.is_empty(), servers == 1, "{servers}");
            for plan in plans {
                let all = (1..=servers).all(|id| plan.groups.text(Lang::En).contains(&format!("S{id}")));
                assert!(all && !plan.commands.is_empty(), "{plan:?}");
            }
        }
    }
}

#[test]
fn nine_servers_in_three_groups_have_no_majority() {
    let plan = Preset::ThreeGroups.plan(9, Some(1)).expect("nine are enough");
    assert_eq!(plan.groups.text(Lang::En), "S1 S2 S3 | S4 S5 S6 | S7 S8 S9");
}

#[test]
fn a_line_partitions_the_ring() {
    let ring = Picture::new(&Session::new(1).scene(), Still::SIZE, Layers::DEFAULT, Lang::En).ring;
    let left = Point { x: 0.0, y: 330.0 };
    let right = Point { x: 540.0, y: 330.0 };
    let groups = |ids: [&[u64]; 2]| {
        let groups = ids.map(|ids| ids.iter().copied().map(NodeId).collect());
        Some(Command::Partition { groups: groups.into() })
    };
    let expected = groups([&[1, 2, 5], &[3, 4]]);
    assert_eq!(partition_of_sides(&ring.sides(left, right)), expected);
    assert_eq!(
        partition_of_sides(&ring.sides(right, left)),
        expected,
        "in whichever direction it is drawn"
    );
    let above = |point: Point| Point { y: 10.0, ..point };
    assert_eq!(
        partition_of_sides(&ring.sides(above(left), above(right))),
        None,
        "all are on one side"
    );
}

#[test]
fn a_line_keeps_cuts_but_a_preset_does_not() {
    let mut session = session_with_leader();
    session.update(Action::ToggleLink { a: 1, b: 2 });

    // A line is given as the side on which each of S1 to S5 lies.
    let around_s3_s4 = [true, true, false, false, true];
    let around_s4 = [false, false, false, true, false];

    // This takes three commands: the partition, and one for each direction of the earlier cut between S1 and S2.
    assert_eq!(draw_line(&mut session, around_s3_s4), 3);
    let first = [(1, 2), (1, 3), (1, 4), (2, 3), (2, 4), (3, 5), (4, 5)];
    assert_eq!(cuts(&session), both_directions(&first));
    assert_eq!(draw_line(&mut session, around_s3_s4), 0, "these links are already cut");
    assert_eq!(draw_line(&mut session, [true; 5]), 0, "all are on one side");
    draw_line(&mut session, around_s4);
    assert_eq!(
        cuts(&session),
        both_directions(&[&first[..], &[(3, 4)]].concat()),
        "the cuts of both lines add up"
    );

    // On an intact network, each line is a single partition command.
    session.issue(Command::HealAll);
    assert_eq!(draw_line(&mut session, around_s3_s4), 1);
    assert_eq!(draw_line(&mut session, around_s4), 1);

    // A one-way cut stays one-way.
    session.issue(Command::HealAll);
    let (from, to) = (NodeId(4), NodeId(3));
    session.issue(Command::Cut { from, to });
    assert_eq!(draw_line(&mut session, around_s3_s4), 2);
    let network = session.world().network();
    assert!(network.is_cut(from, to) && !network.is_cut(to, from));

    // A preset replaces all earlier cuts: only the four links to the leader remain cut.
    session.update(Action::Partition(Preset::EachAlone));
    session.update(Action::Partition(Preset::LeaderDeaf));
    assert_eq!(cuts(&session).len(), 4);
}

/// Draws a line, and returns how many commands that records.
fn draw_line(session: &mut Session, sides: [bool; 5]) -> usize {
    let before = session.timeline().recording().commands.len();
    session.update(Action::PartitionAlongLine { sides: sides.into() });
    session.timeline().recording().commands.len() - before
}

/// The sender and receiver of each cut link.
fn cuts(session: &Session) -> Vec<(u64, u64)> {
    let links = session.world().network().cuts();
    links.map(|(from, to)| (from.0, to.0)).collect()
}

fn both_directions(links: &[(u64, u64)]) -> Vec<(u64, u64)> {
    let mut directed: Vec<_> = links.iter().flat_map(|&(a, b)| [(a, b), (b, a)]).collect();
    directed.sort_unstable();
    directed
}
