//! Handles the script's requests in the scenario language.

use playground_text::{Text, problems};
use raft_playground::session::Phrase;

use super::App;

impl App {
    /// Runs an instruction (`do`), sets or clears a goal that pauses time (`until`, `forget`), jumps to a goal
    /// (`skip-to`) or evaluates a condition (`holds`).
    pub(crate) fn answer(&self, kind: &str, text: &str) -> Result<bool, Text> {
        let names = self.read(|_, _, locale| locale.names);
        let phrase = Phrase { text, names };
        let mut session = self.session.borrow_mut();
        match kind {
            _ if self.trace.borrow().is_some() => Err(problems::not_in_a_trace(text)),
            "do" => session.perform(phrase).map(|()| true),
            "until" => session.stop_when(phrase).map(|()| true),
            "skip-to" => session.skip_to(phrase).map(|()| true),
            "forget" => {
                session.forget_stop();
                Ok(true)
            }
            _ => session.holds(phrase),
        }
    }
}
