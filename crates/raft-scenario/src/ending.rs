//! Ends faults that have a duration, like `pause S1 for 200 ms`.

use raft_core::Instant;
use raft_sim::{Command, World};

/// The commands that will end faults, each with its time, in the order in which they were scheduled.
#[derive(Clone, Debug, Default)]
pub(crate) struct Endings {
    scheduled: Vec<Ending>,
}

#[derive(Clone, Debug)]
struct Ending {
    at: Instant,
    command: Command,
}

impl Endings {
    /// Updates the schedule for a command that the script is about to issue. `lasts_us` is the duration of its fault,
    /// if it has one.
    ///
    /// If durations overlap, the fault lasts until the last one ends. If the script also causes the fault without a
    /// duration, it never ends by itself.
    pub(crate) fn update(&mut self, command: &Command, lasts_us: Option<u64>, world: &World) {
        self.scheduled.retain(|ending| !supersedes(command, &ending.command));
        let Some((undo, is_in_effect)) = ending_of(command, world) else {
            return;
        };

        let position = self.scheduled.iter().position(|ending| ending.command == undo);
        let previous_end = position.map(|position| self.scheduled.remove(position).at);
        // A fault that is in effect with no scheduled end was caused without a duration.
        let is_permanent = is_in_effect && previous_end.is_none();
        if let Some(us) = lasts_us
            && !is_permanent
        {
            let own_end = world.now().after_us(us);
            let at = previous_end.map_or(own_end, |end| end.max(own_end));
            self.scheduled.push(Ending { at, command: undo });
        }
    }

    pub(crate) fn next_at(&self) -> Option<Instant> {
        self.scheduled.iter().map(|ending| ending.at).min()
    }

    /// Removes the next command that is due.
    pub(crate) fn pop_due(&mut self, now: Instant) -> Option<Command> {
        let position = self.scheduled.iter().position(|ending| ending.at <= now)?;
        Some(self.scheduled.remove(position).command)
    }
}

/// Whether `command` makes a scheduled command obsolete. For example, a manual restart replaces the scheduled restart,
/// and a new partition, which resets all links, cancels every scheduled heal.
fn supersedes(command: &Command, scheduled: &Command) -> bool {
    let resets_links = matches!(command, Command::Partition { .. } | Command::HealAll);
    let heals_links = matches!(scheduled, Command::Heal { .. } | Command::HealAll);
    command == scheduled || (resets_links && heals_links)
}

/// The command that ends a fault, and whether the fault is already in effect.
fn ending_of(fault: &Command, world: &World) -> Option<(Command, bool)> {
    Some(match *fault {
        Command::Crash { server } | Command::CrashWhileWriting { server } => {
            (Command::Restart { server }, world.node_of(server).is_none())
        }
        Command::Pause { server } => (Command::Resume { server }, world.is_paused(server)),
        Command::StallDisk { server } => (
            Command::UnstallDisk { server },
            world.server(server)?.disk().is_stalled(),
        ),
        Command::Cut { from, to } => (Command::Heal { from, to }, world.network().is_cut(from, to)),
        Command::Partition { .. } => (Command::HealAll, false),
        _ => return None,
    })
}
