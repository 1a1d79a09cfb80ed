//! Ends a search early by making every call to a server fail.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use raft_trace_text::servers as texts;

use crate::server::{Answer, Failure, Input, Server};

/// A flag that another thread or a signal handler sets.
#[derive(Clone, Default)]
pub(super) struct Interrupt(Arc<AtomicBool>);

struct GuardedServer {
    server: Box<dyn Server>,
    interrupt: Interrupt,
}

impl Interrupt {
    pub(super) fn new(flag: Arc<AtomicBool>) -> Interrupt {
        Interrupt(flag)
    }

    pub(super) fn is_set(&self) -> bool {
        self.0.load(Ordering::SeqCst)
    }

    /// Wraps a server so that it becomes unusable once the flag is set.
    pub(super) fn guard(&self, server: Box<dyn Server>) -> Box<dyn Server> {
        let interrupt = self.clone();
        Box::new(GuardedServer { server, interrupt })
    }

    fn check(&self) -> Result<(), Failure> {
        if self.is_set() {
            Err(Failure::Unusable(texts::interrupted().to_owned()))
        } else {
            Ok(())
        }
    }
}

impl Server for GuardedServer {
    fn call(&mut self, now_us: u64, input: &Input) -> Result<Answer, Failure> {
        self.interrupt.check()?;
        let answer = self.server.call(now_us, input);
        // A program that was killed because of the interrupt must not be blamed for stopping.
        self.interrupt.check()?;
        answer
    }
}
