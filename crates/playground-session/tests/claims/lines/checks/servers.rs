//! The lines about what is done to servers and their settings.

use playground_session::model::cluster::Switch;
use playground_session::model::label;
use playground_session::model::rules::rule_name;
use playground_text::{Arg, beats, sequence, story};
use raft_core::{Change, HardState, Index, NodeId, Rule, Settings};
use raft_sim::{Command, EventKind};

use super::replication::names_entries;
use super::{Claim, Oracle, Table, is_time};

pub(super) const FAULTS: Table = &[
    ("crashes", |oracle, fact| {
        crashes(oracle, fact) && !is_planned(oracle, fact)
    }),
    ("stops", |oracle, fact| {
        crashes(oracle, fact) && is_planned(oracle, fact)
    }),
    ("crashes_while_writing", |oracle, fact| {
        crashes(oracle, fact) && oracle.before.disk(fact.who()).is_some_and(|disk| disk.pending() > 0)
    }),
    ("fails_to_write", |oracle, fact| {
        crashes(oracle, fact) && oracle.has_event(fact.who(), |kind| matches!(kind, EventKind::WriteFailed { .. }))
    }),
    ("loses_disk", |oracle, fact| {
        oracle.command() == Some(&Command::EraseDisk { server: fact.who() }) && is_empty(oracle, fact.who())
    }),
    ("restarts", restarts),
    ("restarts_empty", |oracle, fact| {
        restarts(oracle, fact) && is_empty(oracle, fact.who())
    }),
    ("restarts_without", |oracle, fact| {
        restarts(oracle, fact)
            && names_entries(
                fact,
                [
                    Some(oracle.crashes[&fact.who()].node.log()),
                    Some(oracle.now.committed()),
                ],
                |entry| {
                    entry.index <= oracle.crashes[&fact.who()].lost.last_in_memory
                        && !oracle.now.has_entry(fact.who(), entry)
                },
            )
    }),
    ("restarts_without_unsaved_vote", |oracle, fact| {
        restarts(oracle, fact) && oracle.crashes[&fact.who()].lost.vote.is_some()
    }),
    ("restarts_without_snapshot", |oracle, fact| {
        restarts(oracle, fact)
            && oracle.now.snapshot_index(fact.who()) < oracle.crashes[&fact.who()].node.snapshot().last.index
    }),
    ("clock_runs_fast", |oracle, fact| {
        drifts(oracle, fact, fact.number("ppm").cast_signed())
    }),
    ("clock_runs_slow", |oracle, fact| {
        drifts(oracle, fact, -fact.number("ppm").cast_signed())
    }),
    ("clock_is_right", |oracle, fact| drifts(oracle, fact, 0)),
    ("disk_takes", |oracle, fact| match oracle.command() {
        Some(Command::SetDisk { server, disk }) => {
            *server == Some(fact.who()) && is_time(fact.text("time"), disk.write_us_min, disk.write_us_max)
        }
        _ => false,
    }),
    ("will_fail_to_write", |oracle, fact| {
        oracle.command() == Some(&Command::FailWrite { server: fact.who() })
    }),
    ("restarts_in_older_term", |oracle, fact| {
        restarts(oracle, fact)
            && oracle.now.term(fact.who()) == fact.term("term")
            && fact.term("term") < oracle.crashes[&fact.who()].node.current_term()
    }),
    ("pauses", |oracle, fact| {
        oracle.begins(|cluster| cluster.world.is_paused(fact.who()))
    }),
    ("resumes", |oracle, fact| {
        oracle.before.world.is_paused(fact.who()) && oracle.now.is_running(fact.who())
    }),
    ("disk_stalls", |oracle, fact| {
        oracle.begins(|cluster| cluster.is_stalled(fact.who()))
    }),
    ("disk_resumes", |oracle, fact| {
        oracle.begins(|cluster| !cluster.is_stalled(fact.who()))
    }),
    ("clock_jumps_forward", |oracle, fact| clock_jumps(oracle, fact, 1)),
    ("clock_jumps_back", |oracle, fact| clock_jumps(oracle, fact, -1)),
];

pub(super) const ADMINISTRATION: Table = &[
    ("is_asked", |oracle, fact| {
        is_requested(oracle, fact) && asked_server(oracle) == Some(fact.who())
    }),
    ("refuses", refuses),
    ("refuses_because", refuses_because),
    ("nobody_can", |oracle, fact| {
        is_requested(oracle, fact) && !oracle.now.is_running(oracle.now.leader())
    }),
    ("options_on", |oracle, fact| switches_option(oracle, fact, true)),
    ("options_off", |oracle, fact| switches_option(oracle, fact, false)),
    ("rule_goes_on", |oracle, fact| switches_rule(oracle, fact, true)),
    ("rule_goes_off", |oracle, fact| switches_rule(oracle, fact, false)),
    ("settings_change", |oracle, _| {
        matches!(oracle.command(), Some(Command::SetSettings(_)))
    }),
    ("timeouts_are", |oracle, fact| {
        oracle.begins(|cluster| has_timeout(cluster.world.settings(), fact))
    }),
    ("gets_settings", |oracle, fact| {
        own_settings(oracle, fact.who()).is_some()
    }),
    ("timeout_is", |oracle, fact| {
        own_settings(oracle, fact.who()).is_some_and(|settings| has_timeout(settings, fact))
    }),
];

pub(super) const SETTINGS: Table = &[("news", sets)];

fn crashes(oracle: &Oracle, fact: &Claim) -> bool {
    oracle.begins(|cluster| cluster.is_down(fact.who()))
}

fn is_planned(oracle: &Oracle, fact: &Claim) -> bool {
    oracle.has_event(fact.who(), |kind| {
        matches!(kind, EventKind::Crashed { is_planned: true, .. })
    })
}

fn restarts(oracle: &Oracle, fact: &Claim) -> bool {
    oracle.crashes.contains_key(&fact.who()) && oracle.begins(|cluster| cluster.is_running(fact.who()))
}

fn is_empty(oracle: &Oracle, server: NodeId) -> bool {
    oracle.now.saved_state(server) == HardState::default() && oracle.now.last_position(server).index == Index(0)
}

fn clock_jumps(oracle: &Oracle, fact: &Claim, sign: i64) -> bool {
    let jump = Command::SetClock {
        server: fact.who(),
        by_us: sign * fact.number("us").cast_signed(),
    };
    oracle.command() == Some(&jump)
}

fn drifts(oracle: &Oracle, fact: &Claim, ppm: i64) -> bool {
    matches!(oracle.command(), Some(&Command::SetDrift { server, .. }) if server == fact.who())
        && oracle.now.world.drift_ppm(fact.who()) == ppm
}

fn is_requested(oracle: &Oracle, fact: &Claim) -> bool {
    let request = match oracle.command() {
        Some(
            Command::ChangeMembers {
                change: Change::Replace(members),
            }
            | Command::ChangeMembersAt {
                change: Change::Replace(members),
                ..
            },
        ) => Some(sequence::set_voters(
            members.voters().iter().map(|id| story::server(id.0)).collect(),
        )),
        Some(command @ (Command::ChangeMembers { change } | Command::ChangeMembersAt { change, .. })) => {
            // To promote or demote a server, it is enough that somebody counts it as a member.
            let members = asked_server(oracle).map(|server| oracle.before.members(server));
            match (change, members) {
                (Change::AddVoter(id), Some(members)) if members.learners().contains(id) => Some(story::promote(id.0)),
                (Change::AddLearner(id), Some(members)) if members.is_voter(*id) => Some(story::demote(id.0)),
                (Change::AddVoter(id), _) if *fact.text("request") == story::promote(id.0) => {
                    return oracle.before.any(|server| oracle.before.members(server).contains(*id));
                }
                (Change::AddLearner(id), _) if *fact.text("request") == story::demote(id.0) => {
                    return oracle.before.any(|server| oracle.before.members(server).contains(*id));
                }
                _ => label::request_to_leader(command),
            }
        }
        command => command.and_then(label::request_to_leader),
    };
    request.as_ref() == Some(fact.text("request"))
}

fn asked_server(oracle: &Oracle) -> Option<NodeId> {
    oracle.command()?.server().or(oracle.before.world.leader())
}

fn refuses(oracle: &Oracle, fact: &Claim) -> bool {
    is_requested(oracle, fact) && oracle.has_event(fact.who(), |kind| matches!(kind, EventKind::Refused { .. }))
}

fn refuses_because(oracle: &Oracle, fact: &Claim) -> bool {
    let (cluster, server) = (&oracle.now, fact.who());
    let mut uncommitted = cluster.commit_index(server).0 + 1..=cluster.last_position(server).index.0;
    let is_reason_true = match fact.text("reason").name() {
        "is_no_leader" => !cluster.leads(server),
        "change_is_pending" => {
            cluster.is_joint(server) || uncommitted.any(|index| cluster.is_member_change(server, Index(index)))
        }
        "first_commit_is_pending" => cluster.awaits_first_commit(server),
        "transfer_is_pending" => cluster.successor(server).is_some(),
        "is_no_other_voter" => match oracle.command() {
            Some(&(Command::TransferLeadership { to } | Command::TransferLeadershipAt { to, .. })) => {
                to == server || !cluster.members(server).is_voter(to)
            }
            _ => false,
        },
        _ => false,
    };
    refuses(oracle, fact) && is_reason_true
}

fn switches_option(oracle: &Oracle, fact: &Claim, on: bool) -> bool {
    Switch::ALL.into_iter().any(|switch| {
        switch.name() == *fact.text("things") && oracle.begins(|cluster| switch.is_on(cluster.world.settings()) == on)
    })
}

fn switches_rule(oracle: &Oracle, fact: &Claim, on: bool) -> bool {
    Rule::ALL.iter().any(|&rule| {
        beats::quoted(rule_name(rule)) == *fact.text("things")
            && oracle.command() == Some(&Command::SetRule { rule, on })
    })
}

fn own_settings(oracle: &Oracle, id: NodeId) -> Option<&Settings> {
    match oracle.command()? {
        Command::SetServerSettings { server, settings } if *server == id => Some(settings),
        _ => None,
    }
}

fn has_timeout(settings: &Settings, fact: &Claim) -> bool {
    is_time(
        fact.text("time"),
        settings.election_timeout_us_min,
        settings.election_timeout_us_max,
    )
}

/// The line quotes the story's words for a setting. Each number in them must be one of the command's.
fn sets(oracle: &Oracle, fact: &Claim) -> bool {
    let numbers = match oracle.command().cloned() {
        Some(Command::SetDisk { disk, .. }) => vec![disk.write_us_min, disk.write_us_max],
        Some(Command::SetLatency { us_min, us_max, .. }) => vec![us_min, us_max],
        Some(
            Command::SetLoss { ppm, .. } | Command::SetDuplication { ppm, .. } | Command::SetReordering { ppm, .. },
        ) => vec![ppm],
        _ => return false,
    };
    fact.args.iter().all(|(_, arg)| has_only(arg, &numbers))
}

fn has_only(arg: &Arg, numbers: &[u64]) -> bool {
    match arg {
        Arg::Number(number) => numbers.contains(number),
        Arg::Text(text) => text.args().iter().all(|(_, arg)| has_only(arg, numbers)),
        Arg::Word(_) | Arg::List(_) => false,
    }
}
