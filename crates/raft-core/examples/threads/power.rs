//! The simulated power supply of one computer.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// Only the disk checks the power, because everything else that a server has is lost with its thread.
#[derive(Clone, Default)]
pub(crate) struct Power {
    is_cut: Arc<AtomicBool>,
}

impl Power {
    pub(crate) fn cut(&self) {
        self.is_cut.store(true, Ordering::Relaxed);
    }

    pub(crate) fn is_cut(&self) -> bool {
        self.is_cut.load(Ordering::Relaxed)
    }
}
