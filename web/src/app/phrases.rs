//! Handles the script's requests in the scenario language.

use playground_text::{Text, problems};

use super::App;

impl App {
    /// Runs an instruction (`do`), sets or clears a goal that pauses time (`until`, `forget`), or evaluates a condition
    /// (`holds`).
    pub(crate) fn answer(&self, kind: &str, text: &str) -> Result<bool, Text> {
        let mut session = self.session.borrow_mut();
        match kind {
            _ if self.trace.borrow().is_some() => Err(problems::not_in_a_trace(text)),
            "do" => session.perform(text).map(|()| true),
            "until" => session.stop_when(text).map(|()| true),
            "forget" => {
                session.forget_stop();
                Ok(true)
            }
            _ => session.holds(text),
        }
    }
}
