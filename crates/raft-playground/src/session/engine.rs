//! The code that lets time run: the servers and the world around them.
//!
//! A cluster that stands still needs none of it. The page loads it when time is to run, and then calls [`install`].
//! Until then a playing session waits. Native programs have it from the start.

use std::sync::OnceLock;

use super::Session;
use crate::view;

/// Nothing else may call this function, or the linker would put it into the first file.
type Run = fn(&mut Session, u64);

static INSTALLED: OnceLock<Run> = OnceLock::new();

/// Lets time run in all sessions that play.
pub fn install() {
    view::install_draw_scheduler();
    INSTALLED.get_or_init(|| Session::run);
}

impl Session {
    /// Advances a playing session by `elapsed_us` of real time, the time since the last frame.
    ///
    /// The result depends only on the total time, not on the number of frames.
    pub fn tick(&mut self, elapsed_us: u64) {
        #[cfg(not(target_family = "wasm"))]
        install();
        if let Some(run) = INSTALLED.get().filter(|_| self.playback.is_playing()) {
            run(self, elapsed_us);
        }
    }
}
