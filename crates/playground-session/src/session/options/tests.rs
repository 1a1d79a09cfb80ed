//! Tests of writing a cluster's options and reading them back. Options are the name-value pairs in the page's URL, and
//! an empty value means the default. Two sessions with the same `code` have the same configuration and history.

use playground_text::Lang;
use raft_sim::Command;

use super::*;
use crate::session::{Action, Session};

/// Reads the options of a session again, as a reload of the page does.
fn reloaded(session: &Session) -> Session {
    let options = session.options();
    assert_eq!(options.iter().map(|(name, _)| *name).collect::<Vec<_>>(), OPTIONS);
    let (config, problems) = read_options(options.iter().map(|(name, value)| (*name, &**value)));
    assert_eq!(problems, []);
    Session::with_config(config, session.seed())
}

fn option(session: &Session, name: &str) -> String {
    let (_, value) = session.options().into_iter().find(|(known, _)| *known == name).unwrap();
    value
}

/// The changes accumulate in one session, so that each kind of option is also tested together with the earlier ones.
#[test]
fn options_survive_a_reload() {
    let mut session = Session::new(7);
    assert!(session.options().iter().all(|(_, value)| value.is_empty()));
    assert_eq!(reloaded(&session).code(), session.code());

    check_size_and_workload(&mut session);
    for rule in [Rule::Majority, Rule::OneVotePerTerm] {
        session.update(Action::Do(Command::SetRule { rule, on: false }));
    }
    check_dials(&mut session);
    check_switches(&mut session);

    // The rules are still off after all those resets.
    assert_eq!(option(&session, RULES_OFF), "one-vote-per-term,majority");
}

/// Changes the number of servers, the snapshot interval and the write rate. A reload must give the same cluster.
fn check_size_and_workload(session: &mut Session) {
    session.update(Action::SetServers { servers: 7 });
    session.update(Action::SetSnapshotEvery { entries: 10 });
    for writes in [1, 5, 50, 100] {
        session.update(Action::SetWritesPerSecond { writes });
        assert_eq!(option(session, WRITES), writes.to_string());
        assert_eq!(reloaded(session).code(), session.code());
    }
}

/// Moves each dial (a slider for the network or the disks) to two of its notches, called stops. The values must survive
/// both a reload and a reset.
fn check_dials(session: &mut Session) {
    for dial in Dial::ALL {
        for stop in [2, 7] {
            session.update(Action::SetDial { dial, on: None, stop });
            assert_eq!(reloaded(session).options(), session.options(), "{dial:?}");
        }
        let options = session.options();
        session.update(Action::Reset { seed: 2 });
        assert_eq!(session.options(), options, "{dial:?}");
    }

    // The options hold the dials' values, in milliseconds or percent, rather than the numbers of their stops.
    assert_eq!(
        Dial::ALL.map(|dial| option(session, dial_name(dial))),
        ["2", "20", "40", "40", "40", "20"]
    );
}

/// Toggles each switch, such as PreVote. Its setting must survive both a reload and a reset.
fn check_switches(session: &mut Session) {
    for switch in Switch::ALL {
        session.update(Action::ToggleSwitch(switch));
        let options = reloaded(session).options();
        assert_eq!(options, session.options());
        session.update(Action::Reset { seed: 3 });
        assert_eq!(session.options(), options);
    }
}

#[test]
fn options_that_cannot_be_read_are_explained() {
    for (name, value, en, zh) in [
        (
            "pre-vote",
            "yes",
            "“yes” is not a valid setting for PreVote: use on or off.",
            "“yes”不是 PreVote 的有效设置：应为 on 或 off。",
        ),
        (
            "rules-off",
            "majority,quorum",
            "There is no rule named “quorum”: use names such as one-vote-per-term, separated by commas.",
            "没有“quorum”这条规则：应为 one-vote-per-term 这样的名称，用逗号隔开。",
        ),
        (
            "loss",
            "110",
            "“110” is not a valid percentage for “Packet loss”: use a number up to 100.",
            "“110”不是“丢包率”的有效比例：应为 0 到 100 之间的百分数。",
        ),
        (
            "disk-write",
            "1e3",
            "“1e3” is not a valid value for “Disk write”: use a number of milliseconds up to 1000.",
            "“1e3”不是“写盘耗时”的有效值：应为不超过 1000 的毫秒数。",
        ),
        (
            "snapshot-every",
            "+5",
            "“+5” is not a valid number of entries between snapshots: use a whole number from 0 to 1000000.",
            "“+5”不是有效的快照间隔：应为 0 到 1000000 之间的整数。",
        ),
    ] {
        let (config, problems) = read_options([(name, value)]);
        assert_eq!(config, Config::default());
        let said = |lang| problems.iter().map(|problem| problem.text(lang)).collect::<String>();
        assert_eq!([said(Lang::En), said(Lang::Zh)], [en, zh]);
    }
}

#[test]
fn incompatible_options_reset_only_the_raft_settings() {
    // PreVote cannot be combined with two-stage elections.
    let (config, problems) = read_options([("nodes", "3"), ("two-stage", "on"), ("pre-vote", "on")]);
    assert_eq!(config.servers, 3);
    assert_eq!(config.raft, Config::default().raft);
    assert_eq!(problems.len(), 1);
}
