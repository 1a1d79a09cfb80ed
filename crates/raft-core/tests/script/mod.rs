//! Runs the scripts in `tests/transcripts`. `command` lists what a script can say, this file dispatches each command to
//! the `cluster`, and `words` formats what happens.
//!
//! The crate `goldenscript` reads a script: commands, a line `---`, and their output. A command in parentheses is
//! carried out without output.

mod cluster;
mod command;
mod forged;
mod kinds;
mod parse;
mod setup;
mod words;

use std::collections::BTreeSet;

use goldenscript::{Context, Runner};
use raft_core::{Change, Index, Input, Message, NodeId, ReadId, ReadMode, Term};

use cluster::{Cluster, MessageSelector, Result};
use command::Command;
pub(crate) use kinds::{REASONS, REFUSALS};
use parse::parse_members;
use setup::{load_disk, new_cluster};

/// Runs a script.
#[derive(Default)]
pub(crate) struct TranscriptRunner {
    cluster: Cluster,
    /// The kinds of reasons that the transcript shows.
    pub(crate) shown: BTreeSet<&'static str>,
}

impl Runner for TranscriptRunner {
    type Command = Command;

    fn run(&mut self, command: &Command, context: &Context) -> Result<String> {
        self.carry_out(command)?;
        let (transcript, kinds) = self.cluster.take_transcript();
        if !context.silent {
            self.shown.extend(kinds);
        }
        Ok(transcript)
    }
}

impl TranscriptRunner {
    fn carry_out(&mut self, command: &Command) -> Result<()> {
        let cluster = &mut self.cluster;
        match command {
            Command::Cluster { .. } => *cluster = new_cluster(command)?,
            Command::Disk { .. } => load_disk(cluster, command)?,
            Command::Timeout { server } => cluster.election_timeout(NodeId(*server))?,
            Command::Heartbeat { server } | Command::AskAgain { server } => cluster.retry_timeout(NodeId(*server))?,
            Command::Wait { server, ms } => cluster.wait(NodeId(*server), *ms)?,
            Command::Persist { server, writes } => cluster.persist(NodeId(*server), *writes)?,
            Command::Deliver { from, to, only } => cluster.deliver(&selector(*from, *to, *only))?,
            Command::Drop { from, to, only } => cluster.lose(&selector(*from, *to, *only))?,
            Command::Duplicate { from, to, only } => cluster.duplicate(&selector(*from, *to, *only))?,
            Command::Propose { server, assignments } => {
                for (key, value) in assignments {
                    cluster.step(NodeId(*server), Input::Propose(format!("{key}={value}")))?;
                }
            }
            Command::Join { server } => cluster.join(NodeId(*server))?,
            Command::Read { server, id, mode } => {
                let mode = match mode.as_str() {
                    "" => ReadMode::ReadIndex,
                    "lease" => ReadMode::Lease,
                    "local" => ReadMode::Local,
                    _ => return Err("the mode of a read is lease or local".into()),
                };
                cluster.step(NodeId(*server), Input::Read { id: ReadId(*id), mode })?;
            }
            Command::Add { server, member } => change(cluster, *server, Change::AddVoter(NodeId(*member)))?,
            Command::AddLearner { server, member } => change(cluster, *server, Change::AddLearner(NodeId(*member)))?,
            Command::Remove { server, member } => change(cluster, *server, Change::Remove(NodeId(*member)))?,
            Command::Replace { server, members } => change(cluster, *server, Change::Replace(parse_members(members)?))?,
            Command::Transfer { server, to } => {
                cluster.step(NodeId(*server), Input::TransferLeadership { to: NodeId(*to) })?;
            }
            Command::Compact { server, index, data } => {
                let index = Index(*index);
                let data = data.clone().into_bytes();
                cluster.step(NodeId(*server), Input::Compact { index, data })?;
            }
            Command::Crash { server, writes } => cluster.crash(NodeId(*server), *writes)?,
            Command::Restart { server } => cluster.restart(NodeId(*server))?,
            Command::Stabilize(servers) => cluster.stabilize(&selected_or_all(cluster, servers))?,
            Command::Status(servers) => {
                for id in selected_or_all(cluster, servers) {
                    cluster.show_status(id)?;
                }
            }
            Command::Network => cluster.show_network(),
            Command::Message { from, to, at, term, .. } => {
                let message = Message {
                    from: NodeId(*from),
                    to: NodeId(*to),
                    term: Term(*term),
                    body: forged::body(command)?,
                };
                cluster.arrive_at(NodeId(at.unwrap_or(*to)), message)?;
            }
        }
        Ok(())
    }
}

fn change(cluster: &mut Cluster, server: u64, change: Change) -> Result<()> {
    cluster.step(NodeId(server), Input::ChangeMembers(change))
}

fn selector(from: Option<u64>, to: Option<u64>, only: Option<usize>) -> MessageSelector {
    MessageSelector {
        from: from.map(NodeId),
        to: to.map(NodeId),
        only,
    }
}

fn selected_or_all(cluster: &Cluster, servers: &[u64]) -> Vec<NodeId> {
    if servers.is_empty() {
        cluster.ids()
    } else {
        servers.iter().copied().map(NodeId).collect()
    }
}
