//! Catches Ctrl-C and requests to terminate, so that `run` can end its servers and report before it exits.

use std::ffi::c_int;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::{io, process};

use signal_hook::consts::TERM_SIGNALS;
use signal_hook::{flag, low_level};

#[derive(Default)]
pub(super) struct Signals {
    has_arrived: Arc<AtomicBool>,
    /// The number of the signal that arrived last.
    number: Arc<AtomicUsize>,
}

impl Signals {
    pub(super) fn catch() -> io::Result<Signals> {
        let signals = Signals::default();
        for signal in TERM_SIGNALS.iter().copied().chain(hangup()) {
            // Handlers run in this order, so the number is stored by the time the flag is set.
            flag::register_usize(signal, Arc::clone(&signals.number), signal as usize)?;
            flag::register(signal, signals.flag())?;
        }
        Ok(signals)
    }

    /// A flag that is set when a signal arrives.
    pub(super) fn flag(&self) -> Arc<AtomicBool> {
        Arc::clone(&self.has_arrived)
    }

    pub(super) fn has_arrived(&self) -> bool {
        self.has_arrived.load(Ordering::SeqCst)
    }

    /// Re-raises the signal to end the process. An ordinary exit code would not stop a shell's loop.
    pub(super) fn exit(&self) -> ! {
        let signal = self.number.load(Ordering::SeqCst) as c_int;
        let _ = low_level::emulate_default_handler(signal);
        // If the process is still alive, use the exit code by which shells report a signal.
        process::exit(128 + signal)
    }
}

/// The signal for a closed terminal. Catching it without a terminal would defeat `nohup`.
#[cfg(unix)]
fn hangup() -> Option<c_int> {
    use std::io::IsTerminal as _;
    (io::stdout().is_terminal() || io::stderr().is_terminal()).then_some(signal_hook::consts::SIGHUP)
}

#[cfg(not(unix))]
fn hangup() -> Option<c_int> {
    None
}
