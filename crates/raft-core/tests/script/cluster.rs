//! The cluster of a script: its servers, and a network that delivers messages only when the script says so.
//!
//! Clocks and disks do not move by themselves either. Everything that happens adds a line to the *transcript*, which is
//! the output that the script expects. `S(id)` prints a server's name, such as `S1`.
//!
//! A disk write stays *pending* until the script makes it durable, and the server holds back the messages that depend
//! on it. The `show` methods append to the transcript, and `words` formats the values in it.

use std::collections::BTreeMap;
use std::fmt::Display;

use raft_core::{Configuration, Effect, Input, Instant, Message, NodeId, Position, Role, Settings, Stable};

use super::kinds::{reason_kind, refusal_kind};
use super::words::{self, S};
use crate::limit::Limit;
use crate::server::{Persisted, Server};

/// The error of a command that cannot be carried out.
pub(crate) type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

#[derive(Default)]
pub(crate) struct Cluster {
    settings: Settings,
    /// Whether the transcript shows the rounds of messages.
    shows_rounds: bool,
    servers: BTreeMap<NodeId, Server>,
    /// Messages in flight, in the order in which they were sent.
    network: Vec<Message<String>>,
    /// The transcript since the last call of [`Cluster::take_transcript`].
    transcript: String,
    /// The kind of each `Reason` and `Refusal` in the transcript, as named by the module `kinds`.
    kinds: Vec<&'static str>,
}

/// Selects some of the messages in flight.
#[derive(Default)]
pub(crate) struct MessageSelector {
    pub(crate) from: Option<NodeId>,
    pub(crate) to: Option<NodeId>,
    /// The n-th of the messages that match, from 1; all of them if `None`.
    pub(crate) only: Option<usize>,
}

impl MessageSelector {
    /// Whether the message has the selected sender and receiver. `None` matches any server.
    fn matches_ends(&self, message: &Message<String>) -> bool {
        self.from.is_none_or(|from| from == message.from) && self.to.is_none_or(|to| to == message.to)
    }
}

impl Cluster {
    /// A cluster of these members, each with an empty disk.
    pub(crate) fn new(configuration: &Configuration, settings: Settings, shows_rounds: bool) -> Cluster {
        let server = |id| Server::new(id, settings.clone(), configuration.clone());
        Cluster {
            servers: configuration.members().map(|id| (id, server(id))).collect(),
            settings,
            shows_rounds,
            ..Cluster::default()
        }
    }

    /// Starts another server, with an empty disk and no configuration, so that a script can add it to the cluster.
    pub(crate) fn join(&mut self, id: NodeId) -> Result<()> {
        if self.servers.get(&id).is_some_and(|server| server.node().is_some()) {
            return Err("the server is running".into());
        }
        let server = Server::new(id, self.settings.clone(), Configuration::default());
        self.servers.insert(id, server);
        self.show_status(id)
    }

    /// Takes the transcript so far, and the kinds of the reasons in it.
    pub(crate) fn take_transcript(&mut self) -> (String, Vec<&'static str>) {
        (std::mem::take(&mut self.transcript), std::mem::take(&mut self.kinds))
    }

    /// Restarts a server that has done nothing yet, with a changed disk.
    pub(crate) fn use_disk(&mut self, id: NodeId, change: impl FnOnce(&mut Stable<String>)) -> Result<()> {
        // A server has done nothing yet if it equals one that has just started from the same disk.
        let mut disk = self.server(id)?.disk().clone();
        let untouched = Server::with_disk(id, self.settings.clone(), disk.clone());
        if self.server(id)? != &untouched {
            return Err(format!("{} has already run", S(id)).into());
        }

        change(&mut disk);
        if disk.hard_state.current_term < disk.log.last_position().term {
            return Err("the log has an entry of a later term than the current one".into());
        }
        self.servers
            .insert(id, Server::with_disk(id, self.settings.clone(), disk));
        Ok(())
    }

    /// Moves a server's clock to the deadline of its election timer.
    pub(crate) fn election_timeout(&mut self, id: NodeId) -> Result<()> {
        let deadline = match self.role(id)? {
            Role::Follower(follower) => {
                follower
                    .election_timer
                    .ok_or("the server has not been called yet")?
                    .deadline
            }
            Role::PreCandidate(candidate) => candidate.election_timer.deadline,
            Role::Candidate(candidate) => candidate.election_timer.deadline,
            Role::Leader(_) => return Err("a leader has no election timer".into()),
        };
        self.tick_at(id, deadline)
    }

    /// Moves a server's clock to its next heartbeat, or to the time when it repeats its vote requests.
    pub(crate) fn retry_timeout(&mut self, id: NodeId) -> Result<()> {
        let deadline = match self.role(id)? {
            Role::Follower(_) => return Err("a follower has no retry timer".into()),
            Role::PreCandidate(candidate) => candidate.retry_timer.deadline,
            Role::Candidate(candidate) => candidate.retry_timer.deadline,
            Role::Leader(leader) => leader.heartbeat_timer.deadline,
        };
        self.tick_at(id, deadline)
    }

    /// Advances a server's clock.
    pub(crate) fn wait(&mut self, id: NodeId, ms: u64) -> Result<()> {
        let now = self.server(id)?.now().after_us(ms * 1_000);
        let before = self.transcript.len();
        self.tick_at(id, now)?;
        if self.transcript.len() == before {
            self.show(format_args!("{} has nothing to do", S(id)));
        }
        Ok(())
    }

    /// Makes the oldest pending writes durable; all of them if `writes` is `None`.
    pub(crate) fn persist(&mut self, id: NodeId, writes: Option<usize>) -> Result<()> {
        let pending = self.server(id)?.writes();
        let writes = writes.unwrap_or(pending);
        if writes == 0 || writes > pending {
            return Err(format!("{} has {pending} pending writes", S(id)).into());
        }
        self.showing_role_change(id, |cluster| {
            let persisted = cluster.server_mut(id)?.persist(writes);
            let Persisted { seq, released, effects } = persisted.expect("the server has pending writes");
            cluster.show(format_args!("write #{seq} of {} is durable", S(id)));
            for message in released {
                cluster.send(message);
            }
            cluster.carry_out(id, effects);
            Ok(())
        })
    }

    /// Delivers messages, in the order in which they were sent.
    pub(crate) fn deliver(&mut self, selector: &MessageSelector) -> Result<()> {
        for message in self.remove_selected(selector)? {
            self.arrive(message)?;
        }
        Ok(())
    }

    pub(crate) fn lose(&mut self, selector: &MessageSelector) -> Result<()> {
        for message in self.remove_selected(selector)? {
            self.show(format_args!("lost: {}", self.message_text(&message)));
        }
        Ok(())
    }

    /// Duplicates messages. The copies arrive after all others.
    pub(crate) fn duplicate(&mut self, selector: &MessageSelector) -> Result<()> {
        // Select by removing, then put the originals back.
        let before = self.network.clone();
        let picked = self.remove_selected(selector)?;
        self.network = before;
        for message in picked {
            self.show(format_args!("duplicated: {}", self.message_text(&message)));
            self.network.push(message);
        }
        Ok(())
    }

    /// Delivers a message to a server, whatever its sender and receiver are.
    pub(crate) fn arrive_at(&mut self, id: NodeId, message: Message<String>) -> Result<()> {
        let content = self.message_text(&message);
        if self.server(id)?.node().is_none() {
            self.show(format_args!("lost, {} is down: {content}", S(id)));
            return Ok(());
        }
        self.show(format_args!("arrives: {content}"));
        self.step(id, Input::Message(message))
    }

    fn arrive(&mut self, message: Message<String>) -> Result<()> {
        self.arrive_at(message.to, message)
    }

    /// Crashes a server. The oldest `written` of its pending writes have reached the disk.
    pub(crate) fn crash(&mut self, id: NodeId, written: usize) -> Result<()> {
        let server = self.server_mut(id)?;
        let lost = server
            .writes()
            .checked_sub(written)
            .ok_or("the server has fewer pending writes")?;
        server.crash(written);

        let lost = match lost {
            0 => "no write".into(),
            1 => "1 write".into(),
            _ => format!("{lost} writes"),
        };
        self.show(format_args!("{} crashes and loses {lost}", S(id)));
        Ok(())
    }

    pub(crate) fn restart(&mut self, id: NodeId) -> Result<()> {
        let server = self.server_mut(id)?;
        if server.node().is_some() {
            return Err("the server is running".into());
        }
        server.start();
        self.show_status(id)
    }

    /// Makes writes of these servers durable and delivers messages between them, until there are none.
    pub(crate) fn stabilize(&mut self, ids: &[NodeId]) -> Result<()> {
        let mut limit = Limit::default();
        loop {
            // Panics if the cluster never settles.
            limit.count();
            let mut is_stable = true;
            for &id in ids {
                if self.server(id)?.writes() > 0 {
                    self.persist(id, None)?;
                    is_stable = false;
                }
            }
            let is_inside = |message: &mut Message<String>| ids.contains(&message.from) && ids.contains(&message.to);
            for message in self.network.extract_if(.., is_inside).collect::<Vec<_>>() {
                self.arrive(message)?;
                is_stable = false;
            }
            if is_stable {
                return Ok(());
            }
        }
    }

    pub(crate) fn ids(&self) -> Vec<NodeId> {
        self.servers.keys().copied().collect()
    }

    /// Shows the role of a server, its state and its disk.
    pub(crate) fn show_status(&mut self, id: NodeId) -> Result<()> {
        let server = self.server(id)?;
        let status = match server.node() {
            Some(node) => self.running_status(id, node),
            None => crashed_status(id, server.disk()),
        };
        self.show(status);
        Ok(())
    }

    /// A line with the node's state. The members follow unless they are simply all servers as voters, and a leader adds
    /// each server's replication progress.
    fn running_status(&self, id: NodeId, node: &raft_core::Node<String>) -> String {
        let mut lines = vec![format!(
            "{} is {} in term {}, {}; {}log {}; durable {}, committed {}",
            S(id),
            words::role(node.role()),
            node.current_term(),
            words::vote(node.voted_for()),
            words::snapshot(node.snapshot()).map_or(String::new(), |snapshot| snapshot + "; "),
            words::log(node.log()),
            node.durable_index(),
            node.commit_index()
        )];
        let all_as_voters = Configuration::new(self.servers.keys().copied());
        if *node.configuration() != all_as_voters {
            lines.push(format!("  members {}", words::members(node.configuration())));
        }
        if let Role::Leader(leader) = node.role() {
            let progress = leader.progress.iter();
            lines.extend(progress.map(|(id, progress)| format!("  {}", words::progress(id, progress))));
        }
        lines.join("\n")
    }

    pub(crate) fn show_network(&mut self) {
        for message in self.network.clone() {
            self.show(format_args!("in flight: {}", self.message_text(&message)));
        }
    }

    fn tick_at(&mut self, id: NodeId, now: Instant) -> Result<()> {
        self.showing_role_change(id, |cluster| {
            let effects = cluster.server_mut(id)?.tick_at(now);
            cluster.carry_out(id, effects);
            Ok(())
        })
    }

    /// Passes an input to a server. Fails if the server is down.
    pub(crate) fn step(&mut self, id: NodeId, input: Input<String>) -> Result<()> {
        self.showing_role_change(id, |cluster| {
            let effects = cluster.server_mut(id)?.step(input);
            cluster.carry_out(id, effects);
            Ok(())
        })
    }

    /// Runs `act`, and then adds a line to the transcript if the server's role has changed. Fails without running
    /// `act` if the server is down.
    fn showing_role_change(&mut self, id: NodeId, act: impl FnOnce(&mut Cluster) -> Result<()>) -> Result<()> {
        let before = words::role(self.role(id)?);
        act(self)?;
        let after = words::role(self.role(id)?);
        if before != after {
            self.show(format_args!("{} is now {after}", S(id)));
        }
        Ok(())
    }

    /// Shows the effects of one call, and sends the messages that need not wait.
    fn carry_out(&mut self, id: NodeId, effects: Vec<Effect<String>>) {
        for effect in effects {
            match effect {
                Effect::Persist { seq, write } => self.show(words::write(id, seq, &write)),
                Effect::Send { message, after } => {
                    if self.servers[&id].is_durable(after) {
                        self.send(message);
                    } else {
                        let message = self.message_text(&message);
                        self.show(format_args!("held until #{after} is durable: {message}"));
                    }
                }
                Effect::Apply { index, entry } => self.show(words::apply(id, index, &entry)),
                Effect::Proposed { index, term } => {
                    let position = words::position(Position { term, index });
                    self.show(format_args!("{} accepts the proposal as {position}", S(id)));
                }
                Effect::Refused { why } => {
                    self.kinds.push(refusal_kind(&why));
                    self.show(format_args!("{} refuses: {}", S(id), why));
                }
                Effect::Restore { snapshot } => {
                    let snapshot = words::snapshot(&snapshot).ok_or("a snapshot of nothing").unwrap();
                    self.show(format_args!("{} restores its state machine: {snapshot}", S(id)));
                }
                Effect::ReadReady { id: read, index } => {
                    self.show(format_args!(
                        "{} answers read {read} with the state after entry {index}",
                        S(id)
                    ));
                }
                Effect::ReadRefused { id: read, why } => {
                    self.kinds.push(refusal_kind(&why));
                    self.show(format_args!("{} refuses read {read}: {}", S(id), why));
                }
                Effect::Because(reason) => {
                    self.kinds.push(reason_kind(&reason));
                    let switched_off_rule = self.servers[&id].missing_rules.of(&effect);
                    self.show(words::decision(id, &reason, switched_off_rule));
                }
            }
        }
    }

    fn message_text(&self, message: &Message<String>) -> String {
        words::message(message, self.shows_rounds)
    }

    fn send(&mut self, message: Message<String>) {
        self.show(self.message_text(&message));
        self.network.push(message);
    }

    /// Removes the selected messages from the network.
    fn remove_selected(&mut self, selector: &MessageSelector) -> Result<Vec<Message<String>>> {
        let mut matches_so_far = 0;
        let picked = self.network.extract_if(.., |message| {
            if !selector.matches_ends(message) {
                return false;
            }
            matches_so_far += 1;
            selector.only.is_none_or(|only| only == matches_so_far)
        });
        let picked: Vec<Message<String>> = picked.collect();
        if picked.is_empty() {
            return Err("no message in flight matches".into());
        }
        Ok(picked)
    }

    fn server(&self, id: NodeId) -> Result<&Server> {
        Ok(self.servers.get(&id).ok_or("the server does not exist")?)
    }

    fn server_mut(&mut self, id: NodeId) -> Result<&mut Server> {
        Ok(self.servers.get_mut(&id).ok_or("the server does not exist")?)
    }

    fn role(&self, id: NodeId) -> Result<&Role> {
        let node = self.server(id)?.node();
        Ok(node.ok_or_else(|| format!("{} is down", S(id)))?.role())
    }

    fn show(&mut self, line: impl Display) {
        self.transcript += &format!("{line}\n");
    }
}

fn crashed_status(id: NodeId, disk: &Stable<String>) -> String {
    format!(
        "{} is down; on its disk: term {}, {}; {}log {}",
        S(id),
        disk.hard_state.current_term,
        words::vote(disk.hard_state.voted_for),
        words::snapshot(&disk.snapshot).map_or(String::new(), |snapshot| snapshot + "; "),
        words::log(&disk.log)
    )
}
