//! Setting up zones, failing them and keeping them across a reload.
//!
//! A layout such as `2+2+1@2,30,80` gives the voters in each zone, and then the round trip between each pair of zones
//! in milliseconds. `L` marks learners.

use playground_session::model::zones::{ZoneEdit, ZoneFault};
use playground_session::model::{Action, Selection};
use playground_session::session::{Session, Zones, read_options};
use playground_session::view::{library, script_of};
use playground_text::Lang;
use raft_scenario::Scenario;

use super::session_with_zones;
use crate::controls::Controls;

#[test]
fn one_action_fails_a_zone_and_another_brings_it_back() {
    let mut session = session_with_zones("2+1+1+1");
    // Returns the zones' states, the number of cut links and the undo button's label.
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

    // `states` has a character for each zone: `x` if it is down, `|` if it is cut off, and `.` otherwise.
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
    let mut session = session_with_zones("New York:2+上海:1/1L@2.5");
    session.update(Action::SetElectionTimeout { ms: 500 });
    let options = session.options();
    let (config, problems) = read_options(options.iter().map(|(name, value)| (*name, &**value)));
    assert_eq!(&config, session.world().config());
    assert!(problems.is_empty(), "{problems:?}");

    session.seek_to_us(2_000_000);
    session.update(Action::ToggleZone {
        zone: 1,
        fault: ZoneFault::CutOff,
    });
    let (recording, moment) = session.recorded();
    let script = script_of(&recording, moment, "t");
    let mut scenario = Scenario::parse(&script).expect(&script);

    // The retention only affects manual snapshots. This script takes none, so it does not state the retention.
    scenario.config.manual_retention = recording.config.manual_retention;
    assert_eq!(scenario.play().recording, recording);
}

#[test]
fn a_number_of_servers_replaces_the_zones_and_an_example_does_not() {
    let mut session = session_with_zones("1+1+1");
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
    // `pair` selects the pair of zones whose round trip is edited. With `None`, the text is a new layout.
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
fn a_cluster_that_no_address_expresses_has_no_query() {
    let scenario = Scenario::parse("title: t\nzones: 3 + 2\nelection timeout: 200 to 250 ms\nthen").unwrap();
    assert_eq!(Session::with_config(scenario.config, 1).table_query(), None);
}

#[test]
fn of_two_zones_that_were_cut_off_only_one_comes_back() {
    for (first, second) in [(0, 1), (0, 2), (1, 0), (1, 2), (2, 0), (2, 1)] {
        let mut session = session_with_zones("2+2+1");
        for zone in [first, second, first] {
            let fault = ZoneFault::CutOff;
            session.update(Action::ToggleZone { zone, fault });
        }
        let cut_off: Vec<bool> = session.scene().zones.iter().map(|zone| zone.is_cut_off).collect();
        assert_eq!(cut_off, [0, 1, 2].map(|zone| zone == second));
    }
}
