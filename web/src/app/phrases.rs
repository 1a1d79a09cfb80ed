//! Handles the *phrases* that the element's JavaScript sends. A phrase is one instruction or condition in the scenario
//! language, such as `crash S1` or `S1 leads`.

use playground_session::session::{Action, Phrase};
use playground_text::{Text, problems};

use super::App;

impl App {
    /// Applies the phrase `text` according to `kind`:
    ///
    /// - `do` runs it as an instruction, and `do-and-play` also starts playback at once.
    /// - `until` makes playback pause once it holds, and `forget` cancels that.
    /// - `skip-to` jumps to the moment at which it holds.
    /// - `holds`, the default, returns whether it holds now. The other kinds return `true` if they succeed.
    pub(crate) fn answer(&self, kind: &str, text: &str) -> Result<bool, Text> {
        let names = self.read(|_, _, locale| locale.names);
        let phrase = Phrase { text, names };
        if kind == "skip-to" {
            self.prepare_to_seek();
        }
        let mut session = self.session.borrow_mut();
        // A trace of another program has no simulated cluster to act on.
        if self.trace.borrow().is_some() {
            return Err(problems::not_in_a_trace(text));
        }
        match kind {
            "do" | "do-and-play" => {
                session.perform(phrase)?;
                if kind == "do-and-play" {
                    session.update(Action::Resume);
                }
                drop(session);
                self.note_crash();
                Ok(true)
            }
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
