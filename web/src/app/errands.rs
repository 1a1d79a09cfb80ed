//! *Errands* are the jobs that work on the history on screen, whereas the app's own job opens another history. Starting
//! or canceling an errand leaves whatever is being opened alone.

use js_sys::Array;
use playground_session::session::{Action, Instant, Moment, Recording, TraceWriter};
use playground_session::view::ScriptWriter;
use playground_text::{Text, controls, examples};
use web_sys::Blob;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::job::{Job, JobRunner};
use super::{App, Msg};

/// A trace is handed to the browser in parts of this size, so that the program never holds more of it.
const TRACE_PART_BYTES: usize = 1 << 20;

#[derive(Default)]
pub(super) struct Errands {
    /// Simulates what an action needs. Moving time or changing the history cancels it.
    pub(super) preparation: Job,
    /// While an undo or a redo is being prepared, the further ones that the user has asked for.
    pub(super) later_undos: Option<Vec<Action>>,
    /// This and the next work on a copy of the recording, so the user can go on in the meantime.
    pub(super) script: Job,
    trace_file: Job,
}

impl Errands {
    /// The errand whose progress is shown.
    pub(super) fn shown(&self) -> Option<&Job> {
        let jobs = [&self.preparation, &self.script, &self.trace_file];
        jobs.into_iter().find(|job| job.progress().is_some())
    }
}

impl App {
    pub(super) fn save_trace(&self, ctx: &Context<App>) {
        let (recording, end) = self.session.borrow().recorded();
        let runner = self.errands.trace_file.begin(ctx.link());
        spawn_local(write_trace(recording, end, runner));
    }

    /// Opens the editor on a script that reproduces the history up to the cursor.
    pub(super) fn edit_history(&self, ctx: &Context<App>) {
        let (recording, end) = self.session.borrow().recorded();
        let title = examples::my_scenario().text(self.ui.locale);
        let mut runner = self.errands.script.begin(ctx.link());
        spawn_local(async move {
            let checkpoint = async |progress| runner.checkpoint(|| progress).await;
            if let Some(script) = write_script(&recording, end, &title, checkpoint).await {
                runner.finish(Msg::ScriptWritten(script));
            }
        });
    }
}

async fn write_trace(recording: Recording, end: Moment, mut runner: JobRunner<Msg>) {
    let mut writer = TraceWriter::new(&recording, end);
    let parts = Array::new();
    let mut text = String::new();
    while let Some(lines) = writer.next_step() {
        text += &lines;
        if text.len() >= TRACE_PART_BYTES {
            parts.push(&blob_of(&Array::of1(&text.as_str().into())));
            text.clear();
        }
        let progress = || controls::writing_trace(seconds(writer.world().now()), seconds(end.at));
        if !runner.checkpoint(progress).await {
            return;
        }
    }
    parts.push(&text.into());
    runner.finish(Msg::TraceWritten(blob_of(&parts)));
}

/// Writes a script that reproduces a recording. Returns `None` as soon as `checkpoint` returns false.
pub(crate) async fn write_script(
    recording: &Recording,
    end: Moment,
    title: &str,
    mut checkpoint: impl AsyncFnMut(Text) -> bool,
) -> Option<String> {
    let mut writer = ScriptWriter::new(recording, end, title);
    while writer.advance() {
        if !checkpoint(controls::writing_script(seconds(writer.now()), seconds(end.at))).await {
            return None;
        }
    }
    Some(writer.finish())
}

fn blob_of(parts: &Array) -> Blob {
    Blob::new_with_str_sequence(parts).expect("the parts are strings and blobs")
}

fn seconds(at: Instant) -> u64 {
    at.0 / 1_000_000
}
