//! Owns all child processes, so that one thread can kill them while other threads are waiting for their answers.

use std::collections::BTreeMap;
use std::io;
use std::process::{self, ChildStderr, ChildStdin, ChildStdout, Command, ExitStatus, Stdio};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};

static RUNNING: Mutex<BTreeMap<u64, Running>> = Mutex::new(BTreeMap::new());
static NEXT_KEY: AtomicU64 = AtomicU64::new(0);
static USES_PROCESS_GROUPS: AtomicBool = AtomicBool::new(false);

/// A handle to a child process. Dropping it kills the process.
pub(super) struct Child {
    key: u64,
}

struct Running {
    process: process::Child,
    /// Whether the process has a process group of its own, so that its descendants can be killed with it.
    leads_group: bool,
}

pub(crate) fn use_process_groups() {
    USES_PROCESS_GROUPS.store(true, Ordering::Relaxed);
}

pub(crate) fn kill_all() {
    running().values_mut().for_each(Running::kill);
}

impl Child {
    pub(super) fn spawn(command: &mut Command) -> io::Result<(Child, (ChildStdin, ChildStdout, ChildStderr))> {
        let leads_group = USES_PROCESS_GROUPS.load(Ordering::Relaxed);
        if leads_group {
            group::create(command);
        }
        command
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped());
        let mut process = command.spawn()?;
        let pipes = (process.stdin.take(), process.stdout.take(), process.stderr.take());
        let (Some(stdin), Some(stdout), Some(stderr)) = pipes else {
            unreachable!("all three streams are piped");
        };
        let key = NEXT_KEY.fetch_add(1, Ordering::Relaxed);
        running().insert(key, Running { process, leads_group });
        Ok((Child { key }, (stdin, stdout, stderr)))
    }

    /// `None` while the process is running.
    pub(super) fn exit_status(&self) -> Option<ExitStatus> {
        running().get_mut(&self.key)?.process.try_wait().ok()?
    }
}

impl Drop for Child {
    fn drop(&mut self) {
        // A separate statement, so that the lock is released before the wait.
        let removed = running().remove(&self.key);
        if let Some(mut child) = removed {
            child.kill();
            let _ = child.process.wait();
        }
    }
}

impl Running {
    fn kill(&mut self) {
        if self.leads_group {
            group::kill(&self.process);
        }
        let _ = self.process.kill();
    }
}

fn running() -> MutexGuard<'static, BTreeMap<u64, Running>> {
    RUNNING.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(unix)]
mod group {
    use std::os::unix::process::CommandExt as _;
    use std::process::{Child, Command};

    use rustix::process::{Pid, Signal, kill_process_group};

    pub(super) fn create(command: &mut Command) {
        // 0 asks for a new group whose ID is the child's process ID.
        command.process_group(0);
    }

    pub(super) fn kill(leader: &Child) {
        let _ = kill_process_group(Pid::from_child(leader), Signal::KILL);
    }
}

/// Windows needs no groups for Ctrl-C, which it sends to every process of the console.
#[cfg(not(unix))]
mod group {
    use std::process::{Child, Command};

    pub(super) fn create(_: &mut Command) {}

    pub(super) fn kill(_: &Child) {}
}
