//! Answers what the script of the element asks in the language of scenarios.

use playground_text::{Text, problems};

use super::App;

impl App {
    /// Carries out an instruction (`do`), makes time stop for a goal (`until`) or no longer (`forget`), or evaluates a
    /// condition (`holds`).
    pub(crate) fn answer(&self, kind: &str, text: &str) -> Result<bool, Text> {
        let (lang, mut session) = (self.ui.lang, self.session.borrow_mut());
        match kind {
            _ if self.trace.borrow().is_some() => Err(problems::not_in_a_trace(text)),
            "do" => session.perform(text, lang).map(|()| true),
            "until" => session.stop_when(text, lang).map(|()| true),
            "forget" => {
                session.forget_stop();
                Ok(true)
            }
            _ => session.holds(text, lang),
        }
    }
}
