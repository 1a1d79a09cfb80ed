//! The `cluster` and `disk` commands, with which a script sets up its servers.

use std::sync::Arc;

use raft_core::{Configuration, ElectionStyle, NodeId, Rule, Settings, Snapshot, Term};

use super::cluster::{Cluster, Result};
use super::command::Command;
use super::parse::{parse_entries, parse_members, parse_position};

/// Builds the cluster that a `cluster` command describes.
pub(super) fn new_cluster(command: &Command) -> Result<Cluster> {
    let Command::Cluster {
        size,
        election,
        batch_bytes,
        in_flight,
        announce_commit,
        members,
        pre_vote,
        check_quorum,
        two_stage,
        lease,
        uncommitted_bytes,
        keeps,
        chunk_bytes,
        without,
        rounds,
    } = command
    else {
        unreachable!("not a `cluster` command");
    };

    let (min_ms, max_ms) = match election {
        Some(range) => range.split_once('-').ok_or("write a range as 150-300")?,
        None => ("150", "150"),
    };
    let default = Settings::default();
    let mut rules = default.rules;
    if let Some(id) = without {
        rules = rules.without(Rule::from_id(id).ok_or("the rule does not exist")?);
    }
    let settings = Settings {
        election_timeout_us_min: min_ms.parse::<u64>()? * 1_000,
        election_timeout_us_max: max_ms.parse::<u64>()? * 1_000,
        batch_bytes_max: batch_bytes.unwrap_or(default.batch_bytes_max),
        in_flight_max: in_flight.unwrap_or(default.in_flight_max),
        announce_commit: *announce_commit,
        election_style: if *two_stage {
            ElectionStyle::TWO_STAGE
        } else {
            ElectionStyle::Standard
        },
        pre_vote: *pre_vote,
        check_quorum: *check_quorum,
        lease_drift_ppm_max: *lease,
        uncommitted_bytes_max: uncommitted_bytes.unwrap_or(default.uncommitted_bytes_max),
        compaction_keeps: keeps.unwrap_or(default.compaction_keeps),
        snapshot_chunk_bytes: chunk_bytes.unwrap_or(default.snapshot_chunk_bytes),
        rules,
        ..default
    };
    settings.check()?;

    let configuration = match members {
        Some(members) => parse_members(members)?,
        None => Configuration::new((1..=*size).map(NodeId)),
    };
    if configuration.members().count() as u64 != *size {
        return Err("the number of members differs from the number of servers".into());
    }
    Ok(Cluster::new(&configuration, settings, *rounds))
}

/// Gives a server the snapshot, term, vote and log that a `disk` command describes.
pub(super) fn load_disk(cluster: &mut Cluster, command: &Command) -> Result<()> {
    let Command::Disk {
        server,
        term,
        vote,
        log,
        snapshot,
        members,
        data,
    } = command
    else {
        unreachable!("not a `disk` command");
    };

    let entries = parse_entries(log)?;
    let last = snapshot.as_deref().map(parse_position).transpose()?;
    let members = members.as_deref().map(parse_members).transpose()?;
    cluster.use_disk(NodeId(*server), |disk| {
        if let Some(last) = last {
            disk.log.reset(last);
            disk.snapshot = Arc::new(Snapshot {
                last,
                configuration: members.unwrap_or(disk.snapshot.configuration.clone()),
                data: data.clone().into_bytes(),
            });
        }
        disk.hard_state.current_term = Term(*term);
        disk.hard_state.voted_for = vote.map(NodeId);
        for entry in entries {
            disk.log.append(entry);
        }
    })
}
