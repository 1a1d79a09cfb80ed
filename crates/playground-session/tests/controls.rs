//! Shorthands for the actions that most tests of a session use.

use playground_session::session::{Action, Command, Session};

pub(crate) trait Controls {
    /// Moves the cursor to a time, counted from the cluster's start.
    fn seek_to_us(&mut self, us: u64);

    /// Moves the cursor forward by a span of cluster time.
    fn advance_us(&mut self, us: u64);

    /// Gives the cluster a command at the cursor, as the user would.
    fn issue(&mut self, command: Command);
}

impl Controls for Session {
    fn seek_to_us(&mut self, us: u64) {
        self.update(Action::SeekTo { us });
    }

    fn advance_us(&mut self, us: u64) {
        self.seek_to_us(self.now_us() + us);
    }

    fn issue(&mut self, command: Command) {
        self.update(Action::Do(command));
    }
}
