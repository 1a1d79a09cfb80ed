//! The cluster's options, and the rules of Raft that can be switched off.

use playground_text::{Lang, cluster, rules};
use raft_playground::model::cluster::Switch;
use raft_playground::model::rules::{RULES, rule_texts};
use raft_playground::session::{Action, Command, Rule, Session};

use super::session_and_leader;
use crate::controls::Controls;

#[test]
fn incompatible_options_are_refused_with_a_reason() {
    let (mut session, _) = session_and_leader();
    // Whether a switch is on, and the reason if it cannot be toggled.
    let state_of = |session: &mut Session, switch| {
        let cluster = session.scene().cluster.clone();
        cluster
            .switches
            .iter()
            .find(|(other, ..)| *other == switch)
            .map(|(_, on, why)| (*on, why.clone()))
            .unwrap()
    };

    // Lease reads need CheckQuorum, which in turn cannot be switched off while they are on.
    let refused = Some(cluster::lease_without_check_quorum());
    assert_eq!(state_of(&mut session, Switch::LeaseReads), (false, refused.clone()));

    session.update(Action::ToggleSwitch(Switch::LeaseReads));
    assert!(session.timeline().recording().commands.is_empty());

    session.update(Action::ToggleSwitch(Switch::CheckQuorum));
    session.update(Action::ToggleSwitch(Switch::LeaseReads));
    assert_eq!(state_of(&mut session, Switch::LeaseReads), (true, None));
    assert_eq!(state_of(&mut session, Switch::CheckQuorum), (true, refused));

    // PreVote rules out two-stage elections.
    session.update(Action::ToggleSwitch(Switch::PreVote));
    assert_eq!(
        state_of(&mut session, Switch::TwoStage),
        (false, Some(cluster::pre_vote_in_two_stages()))
    );

    session.update(Action::SetServers { servers: 3 });
    assert_eq!(
        state_of(&mut session, Switch::PreVote),
        (true, None),
        "a new cluster keeps the settings"
    );

    session.update(Action::SetSnapshotEvery { entries: 5 });
    assert_eq!(session.scene().cluster.snapshot_every, 5);
}

#[test]
fn every_rule_has_one_heading() {
    let mut rules: Vec<Rule> = RULES.iter().flat_map(|(_, rules)| rules.iter().copied()).collect();
    rules.sort_unstable_by_key(|&rule| rule as u64);
    assert_eq!(rules, Rule::ALL);
}

#[test]
fn every_rule_can_be_switched_off_and_back_on() {
    let (mut session, _) = session_and_leader();
    assert_eq!(session.scene().cluster.warning(), None);

    for &rule in Rule::ALL {
        session.issue(Command::SetRule { rule, on: false });
        for lang in [Lang::En, Lang::Zh] {
            let [says, without] = rule_texts(rule).map(|text| text.text(lang));
            assert!(says != without && says.ends_with(['.', '。']));
            assert!(
                without.starts_with(["Without it, ", "关闭后，"][lang.index()]) && without.ends_with(['.', '。']),
                "{without}"
            );
        }
    }
    assert_eq!(session.scene().cluster.off, Rule::ALL);
    assert_eq!(session.scene().cluster.warning(), Some(rules::not_raft(32)));

    session.update(Action::SwitchAllRulesOn);
    assert!(session.scene().cluster.off.is_empty());
    assert_eq!(session.scene().cluster.warning(), None);
}
