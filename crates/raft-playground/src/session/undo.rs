//! Undoing the user's changes to the cluster.
//!
//! Each change remembers the history before it. A change can be undone while it is part of the current history, so
//! switching branches needs no special handling.

use playground_text::{Text, story, undo as words};
use raft_core::NodeId;
use raft_sim::{Command, Links, Moment, Operation, Recording, Timeline};

use super::Session;
use super::announcements::LastAction;
use super::first_steps::FirstSteps;
use crate::model::{Selection, label};

/// How many changes can be undone.
const UNDO_ENTRIES_MAX: usize = 100;
/// How many former clusters are kept: each has its whole history in memory.
const CLUSTERS_MAX: usize = 10;

/// What the user did to the cluster, the latest last.
#[derive(Clone, Debug, Default)]
pub(super) struct UndoStack {
    all: Vec<UndoEntry>,
    /// Whether the next command belongs to the last change: one action can need several commands.
    continues: bool,
}

#[derive(Clone, Debug)]
enum UndoEntry {
    Commands {
        commands: Vec<Command>,
        /// The moment of the first command, and its position in the recording.
        first: (Moment, usize),
        /// The later commands that it replaced, if the cursor was in the past.
        replaced: Vec<(Moment, Command)>,
        /// The end of the history before the change.
        end: Moment,
        /// Where the cursor was.
        at: Moment,
    },
    /// A new cluster, which replaced this one.
    Cluster(Box<Timeline>, FirstSteps),
}

impl UndoEntry {
    fn is_part_of(&self, recording: &Recording) -> bool {
        match self {
            UndoEntry::Commands { commands, first, .. } => {
                let recorded = recording.commands.get(first.1);
                recorded.is_some_and(|(moment, command)| *moment == first.0 && *command == commands[0])
            }
            UndoEntry::Cluster(..) => true,
        }
    }

    fn name(&self) -> Text {
        match self {
            UndoEntry::Commands { commands, .. } => name(commands),
            UndoEntry::Cluster(..) => words::new_cluster(),
        }
    }
}

impl UndoStack {
    /// The next command begins a new change.
    pub(super) fn begin(&mut self) {
        self.continues = false;
    }

    /// The commands of the current action, if it has any.
    pub(super) fn just_recorded(&self) -> Option<&[Command]> {
        match self.all.last()? {
            UndoEntry::Commands { commands, .. } if self.continues => Some(commands),
            _ => None,
        }
    }

    /// Remembers a cluster that a new one replaces.
    pub(super) fn replace_cluster(&mut self, timeline: Timeline, first_steps: FirstSteps) {
        self.all.push(UndoEntry::Cluster(Box::new(timeline), first_steps));
        let is_cluster = |change: &UndoEntry| matches!(change, UndoEntry::Cluster(..));
        let mut clusters = (0..self.all.len()).rev().filter(|&index| is_cluster(&self.all[index]));
        if let Some(oldest) = clusters.nth(CLUSTERS_MAX) {
            self.all.drain(..=oldest);
        }
    }

    /// The index of the entry to undo.
    fn last(&self, recording: &Recording) -> Option<usize> {
        // What was done to an earlier cluster comes before that cluster in the list.
        self.all.iter().rposition(|change| change.is_part_of(recording))
    }
}

/// A cluster that is about to be replaced, with what was done to it.
#[derive(Debug)]
pub struct ReplacedCluster(Timeline, FirstSteps, UndoStack);

impl Session {
    /// Call this before opening a code, and [`Session::keep_for_undo`] afterwards.
    pub fn set_aside(&mut self) -> ReplacedCluster {
        ReplacedCluster(
            self.timeline.clone(),
            self.first_steps.clone(),
            std::mem::take(&mut self.undo_stack),
        )
    }

    /// Lets undo bring a cluster back, if anything has happened in it.
    pub fn keep_for_undo(&mut self, ReplacedCluster(timeline, first_steps, undo_stack): ReplacedCluster) {
        self.undo_stack = undo_stack;
        if timeline.end().step > 0 {
            self.undo_stack.replace_cluster(timeline, first_steps);
        }
        self.scene_cache.invalidate_all();
    }

    /// Records a command at the cursor so that it can be undone.
    pub(super) fn record_change(&mut self, command: Command) {
        let timeline = &mut self.timeline;
        if self.undo_stack.continues
            && let Some(UndoEntry::Commands { commands, .. }) = self.undo_stack.all.last_mut()
        {
            commands.push(command.clone());
            timeline.record(command);
            self.narration.last_action = Some(LastAction::Commands);
            return;
        }
        let (end, at) = (timeline.end(), timeline.moment());
        let recorded = &timeline.recording().commands;
        let index = recorded.partition_point(|(moment, _)| moment.step < at.step);
        let replaced = recorded[index..].to_vec();
        timeline.record(command.clone());
        self.undo_stack.all.push(UndoEntry::Commands {
            commands: vec![command],
            first: (timeline.recording().commands[index].0, index),
            replaced,
            end,
            at,
        });
        self.undo_stack.continues = true;
        self.narration.last_action = Some(LastAction::Command(timeline.world().steps()));
        if self.undo_stack.all.len() > UNDO_ENTRIES_MAX {
            self.undo_stack.all.remove(0);
        }
    }

    /// What [`Session::undo`] would revert.
    pub(super) fn last_change_name(&self) -> Option<Text> {
        let last = self.undo_stack.last(self.timeline.recording())?;
        Some(self.undo_stack.all[last].name())
    }

    /// Undoes the last change, and goes to where it was made. What followed from it is kept as a branch.
    pub(super) fn undo(&mut self) {
        let Some(last) = self.undo_stack.last(self.timeline.recording()) else {
            return;
        };
        self.narration.last_action = Some(LastAction::Undone(self.undo_stack.all[last].name()));
        match &self.undo_stack.all[last] {
            // It stays in the list: the user can return to its branch.
            UndoEntry::Commands {
                first: (_, index),
                replaced,
                end,
                at,
                ..
            } => {
                let (end, at) = (*end, *at);
                let mut before = self.timeline.recording().clone();
                before.commands.truncate(*index);
                before.commands.extend_from_slice(replaced);
                self.switch_history(|timeline| {
                    timeline.restore(before, end);
                    true
                });
                self.go_to(at);
                self.forget_future_events();
            }
            UndoEntry::Cluster(..) => {
                let cluster = self.undo_stack.all.drain(last..).next();
                if let Some(UndoEntry::Cluster(timeline, first_steps)) = cluster {
                    self.first_steps = first_steps;
                    // Otherwise closing the example would take back whatever the reader does here.
                    self.home.take_if(|home| home.is(&timeline));
                    self.return_to_cluster(*timeline);
                }
            }
        }
    }

    pub(super) fn return_to_cluster(&mut self, timeline: Timeline) {
        self.replace_timeline(timeline);
        self.select(Selection::Nothing);
        self.selected.server = self.selected.server.filter(|&server| self.exists(server));
        self.finish_jump();
    }
}

/// Names a user action after its commands.
fn name(commands: &[Command]) -> Text {
    let link = |command: &Command| match *command {
        Command::Cut { from, to } | Command::Heal { from, to } => Some((from.min(to), from.max(to))),
        _ => None,
    };
    let links: Option<Vec<(NodeId, NodeId)>> = commands.iter().map(link).collect();
    if let Some(links) = links {
        let (a, b) = links[0];
        let is_on_every_link = |server: &NodeId| links.iter().all(|&(a, b)| a == *server || b == *server);
        return match [a, b].into_iter().find(is_on_every_link) {
            _ if links.iter().all(|&link| link == (a, b)) => words::link(a.0, b.0),
            Some(server) => words::links_of(server.0),
            None if matches!(commands[0], Command::Heal { .. }) => words::heal(),
            None => words::partition(),
        };
    }
    let is_each = |test: fn(&Command) -> bool| commands.len() > 1 && commands.iter().all(test);
    let servers = || {
        commands
            .iter()
            .filter_map(Command::server)
            .map(|id| story::server(id.0))
            .collect()
    };
    match &commands[commands.len() - 1] {
        _ if is_each(|it| matches!(it, Command::Crash { .. })) => words::crash_all(servers()),
        _ if is_each(|it| matches!(it, Command::Restart { .. })) => words::restart_all(servers()),
        Command::Crash { server } | Command::CrashWhileWriting { server } => words::crash(server.0),
        Command::Restart { server } => words::restart(server.0),
        Command::Pause { server } => words::pause(server.0),
        Command::Resume { server } => words::resume(server.0),
        Command::TimeOut { server } => words::time_out(server.0),
        Command::SetDrift { server, .. } | Command::SetClock { server, .. } => words::clock(server.0),
        Command::SetDisk {
            server: Some(server), ..
        }
        | Command::StallDisk { server }
        | Command::UnstallDisk { server } => words::disk(server.0),
        Command::SetDisk { server: None, .. } => words::disks(),
        Command::TakeSnapshot { server } => words::snapshot(server.0),
        Command::Cut { .. } | Command::Heal { .. } | Command::Partition { .. } => words::partition(),
        Command::HealAll => words::heal(),
        Command::SetLatency { on, .. }
        | Command::SetLoss { on, .. }
        | Command::SetDuplication { on, .. }
        | Command::SetReordering { on, .. } => match *on {
            Links::All => words::network(),
            Links::One { from, to } => words::link(from.0.min(to.0), from.0.max(to.0)),
        },
        Command::Drop { .. } => words::lost_message(),
        Command::Delay { .. } => words::delayed_message(),
        Command::Duplicate { .. } => words::duplicated_message(),
        Command::Ask { operation, .. } => match operation {
            Operation::Write(write) => words::write(&label::write(write)),
            Operation::Read { key, .. } => words::read(key),
        },
        Command::ChangeMembers { .. } | Command::ChangeMembersAt { .. } => words::members(),
        Command::TransferLeadership { to } | Command::TransferLeadershipAt { to, .. } => words::transfer(to.0),
        Command::SetRule { .. } => words::rule(),
        Command::SetSettings(_) | Command::SetServerSettings { .. } => words::option(),
        fault => fault
            .server()
            .map_or_else(words::network, |server| words::fault(server.0)),
    }
}

#[cfg(test)]
mod tests {
    use playground_text::Lang;

    use super::*;
    use crate::model::cluster::Switch;
    use crate::model::network::{Dial, Preset};
    use crate::session::Action;

    fn with_leader() -> Session {
        let mut session = Session::new(7);
        session.update(Action::SeekTo { us: 1_000_000 });
        session
    }

    fn name(session: &mut Session, lang: Lang) -> String {
        let undo = session.scene().undo.clone();
        undo.map(|undo| undo.text(lang)).unwrap_or_default()
    }

    fn after(session: &mut Session, us: u64) {
        let us = session.now_us() + us;
        session.update(Action::SeekTo { us });
    }

    #[test]
    fn undo_reverts_one_change_at_a_time() {
        let mut session = with_leader();
        let (start, story) = (session.code(), session.scene().story.clone());
        assert_eq!(name(&mut session, Lang::En), "");
        session.update(Action::Crash { server: 3 });
        after(&mut session, 500_000);
        let crashed = session.code();
        session.update(Action::Partition(Preset::Bridge));
        session.update(Action::Select(Selection::Server(2)));
        after(&mut session, 500_000);
        assert_eq!(name(&mut session, Lang::En), "split the network");
        session.update(Action::Undo);
        assert_eq!(session.code(), crashed);
        assert_eq!(session.scene().selection, Selection::Server(2));
        assert_eq!(name(&mut session, Lang::En), "crash S3");
        assert_eq!(name(&mut session, Lang::Zh), "S3 宕机");
        session.update(Action::Undo);
        assert_eq!((session.code(), &session.scene().story), (start, &story));
        assert_eq!(name(&mut session, Lang::En), "");
        session.update(Action::Undo);
        // Everything that was undone is one branch, and can be undone there again.
        assert_eq!(session.scene().branches, 1);
        session.update(Action::SwitchBranch(0));
        assert!(session.timeline().recording().commands.len() > 2);
        assert_eq!(name(&mut session, Lang::En), "split the network");
        session.update(Action::Undo);
        assert_eq!(session.code(), crashed);
    }

    #[test]
    fn undo_in_the_past_brings_the_old_future_back() {
        let mut session = with_leader();
        session.update(Action::WriteNext);
        after(&mut session, 1_000_000);
        let (end, hash) = (session.end_us(), session.trace_hash());
        session.update(Action::SeekTo { us: 500_000 });
        session.update(Action::Isolate { server: 1 });
        after(&mut session, 1_000_000);
        assert_eq!(name(&mut session, Lang::En), "change S1’s links");
        session.update(Action::Undo);
        assert_eq!((session.now_us(), session.end_us()), (500_000, end));
        session.update(Action::SeekTo { us: end });
        assert_eq!(session.trace_hash(), hash);
        assert_eq!(name(&mut session, Lang::En), "write x=1");
    }

    #[test]
    fn undo_brings_the_old_cluster_back() {
        let mut session = with_leader();
        session.update(Action::Crash { server: 3 });
        after(&mut session, 1_000_000);
        let before = session.code();
        session.update(Action::SetServers { servers: 3 });
        session.update(Action::Reset { seed: 99 });
        session.update(Action::WriteNext);
        for undone in ["write x=1", "new cluster", "new cluster"] {
            assert_eq!(name(&mut session, Lang::En), undone);
            session.update(Action::Undo);
        }
        assert_eq!(session.code(), before);
        assert_eq!(session.scene().servers.len(), 5);
        assert!(!session.scene().story.is_empty());
        assert_eq!(name(&mut session, Lang::En), "crash S3");
    }

    #[test]
    fn undo_names_each_change() {
        let mut session = with_leader();
        let on = Some((1, 2));
        for (action, en) in [
            (Action::ToggleLink { a: 2, b: 1 }, "change the link between S1 and S2"),
            (Action::SwitchAllRulesOn, "change the link between S1 and S2"),
            (Action::ToggleSwitch(Switch::CheckQuorum), "change an option"),
            (
                Action::SetDial {
                    dial: Dial::Loss,
                    on,
                    stop: 3,
                },
                "change the link between S1 and S2",
            ),
            (Action::ReadNext, "read x"),
            (Action::Do(Command::HealAll), "heal the network"),
            (Action::SetDisk { server: 2, disk: None }, "change S2’s disk"),
        ] {
            session.update(action);
            assert_eq!(name(&mut session, Lang::En), en);
        }
    }
}
