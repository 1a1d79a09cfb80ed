//! The cluster's options, and the rules of Raft that can be switched off.

use playground_session::model::cluster::Switch;
use playground_session::model::rules::{RULES, rule_texts};
use playground_session::session::{Action, Command, Rule, Session};
use playground_text::{Lang, Text, cluster, rules};

use super::session_and_leader;
use crate::controls::Controls;

#[derive(Debug, PartialEq)]
enum SwitchState {
    On,
    Off,
    /// The switch cannot be toggled, for this reason.
    LockedOn(Text),
    LockedOff(Text),
}

fn state_of(session: &mut Session, switch: Switch) -> SwitchState {
    let switches = session.scene().cluster.switches.clone();
    let (_, is_on, refusal) = switches.into_iter().find(|(other, ..)| *other == switch).unwrap();
    match (is_on, refusal) {
        (true, None) => SwitchState::On,
        (false, None) => SwitchState::Off,
        (true, Some(why)) => SwitchState::LockedOn(why),
        (false, Some(why)) => SwitchState::LockedOff(why),
    }
}

/// A cluster with a leader, in which the user has clicked these switches in order.
fn session_after_toggling(switches: &[Switch]) -> Session {
    let (mut session, _) = session_and_leader();
    for &switch in switches {
        session.update(Action::ToggleSwitch(switch));
    }
    session
}

#[test]
fn lease_reads_are_refused_without_check_quorum() {
    let (mut session, _) = session_and_leader();
    let why = cluster::lease_without_check_quorum();
    assert_eq!(state_of(&mut session, Switch::LeaseReads), SwitchState::LockedOff(why));

    session.update(Action::ToggleSwitch(Switch::LeaseReads));
    assert!(session.timeline().recording().commands.is_empty());
}

#[test]
fn lease_reads_keep_check_quorum_on() {
    let mut session = session_after_toggling(&[Switch::CheckQuorum, Switch::LeaseReads]);
    let why = cluster::lease_without_check_quorum();
    assert_eq!(state_of(&mut session, Switch::LeaseReads), SwitchState::On);
    assert_eq!(state_of(&mut session, Switch::CheckQuorum), SwitchState::LockedOn(why));
}

#[test]
fn pre_vote_rules_out_two_stage_elections() {
    let mut session = session_after_toggling(&[Switch::CheckQuorum, Switch::LeaseReads, Switch::PreVote]);
    let why = cluster::pre_vote_in_two_stages();
    assert_eq!(state_of(&mut session, Switch::TwoStage), SwitchState::LockedOff(why));
}

#[test]
fn a_new_cluster_keeps_the_options() {
    let mut session = session_after_toggling(&[Switch::CheckQuorum, Switch::LeaseReads, Switch::PreVote]);
    session.update(Action::SetServers { servers: 3 });
    assert_eq!(state_of(&mut session, Switch::PreVote), SwitchState::On);
}

#[test]
fn the_snapshot_interval_can_be_set() {
    let (mut session, _) = session_and_leader();
    session.update(Action::SetSnapshotEvery { entries: 5 });
    assert_eq!(session.scene().cluster.snapshot_every, 5);
}

#[test]
fn every_rule_has_one_heading() {
    // `RULES` pairs each heading with the rules that the page lists under it.
    let mut rules: Vec<Rule> = RULES.iter().flat_map(|(_, rules)| rules.iter().copied()).collect();
    rules.sort_unstable_by_key(|&rule| rule as u64);
    assert_eq!(rules, Rule::ALL);
}

#[test]
fn every_rule_says_what_happens_without_it() {
    const FULL_STOPS: [char; 2] = ['.', '。'];
    for &rule in Rule::ALL {
        for (lang, opening) in [(Lang::En, "Without it, "), (Lang::Zh, "关闭后，")] {
            let [statement, consequence] = rule_texts(rule).map(|text| text.text(lang));
            assert_ne!(statement, consequence);
            assert!(statement.ends_with(FULL_STOPS), "{statement}");
            assert!(consequence.starts_with(opening), "{consequence}");
            assert!(consequence.ends_with(FULL_STOPS), "{consequence}");
        }
    }
}

#[test]
fn every_rule_can_be_switched_off_and_back_on() {
    let (mut session, _) = session_and_leader();
    assert_eq!(session.scene().cluster.warning(), None);

    for &rule in Rule::ALL {
        session.issue(Command::SetRule { rule, on: false });
    }
    assert_eq!(session.scene().cluster.off, Rule::ALL);
    assert_eq!(session.scene().cluster.warning(), Some(rules::not_raft(32)));

    session.update(Action::SwitchAllRulesOn);
    assert!(session.scene().cluster.off.is_empty());
    assert_eq!(session.scene().cluster.warning(), None);
}
