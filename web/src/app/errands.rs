//! *Errands* are the jobs that work on the history on screen, whereas the app's own job opens another history. Starting
//! or canceling an errand leaves whatever is being opened alone.

use js_sys::Array;
use playground_session::session::{Action, Instant, Moment, Recording, Session, TraceWriter};
use playground_session::view::ScriptWriter;
use playground_text::{Text, controls, examples};
use web_sys::Blob;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::drawing::Pace;
use super::job::{Job, JobRunner};
use super::{App, Msg};

/// A trace is handed to the browser in parts of this size, so that the program never holds more of it.
const TRACE_PART_BYTES: usize = 1 << 20;
/// An action that needs no more pieces than this takes effect during the click, on any machine.
const PIECES_AT_ONCE: usize = 8;

#[derive(Default)]
pub(super) struct Errands {
    /// Simulates what an action needs. Moving time or changing the history cancels it.
    pub(super) preparation: Job,
    /// While an undo or a redo is being prepared, the further ones that the user has asked for.
    later_undos: Option<Vec<Action>>,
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
    /// Applies an action, after any long simulation that it needs. Returns whether a render is needed.
    pub(super) fn prepare_and_act(&mut self, ctx: &Context<App>, action: Action) -> bool {
        let is_undo = matches!(action, Action::Undo | Action::Redo);
        if is_undo
            && self.errands.preparation.is_running()
            && let Some(later) = &mut self.errands.later_undos
        {
            later.push(action);
            return false;
        }

        let is_ignored = self.trace.borrow().is_some() || (self.appearance.is_readonly && action.changes_cluster());
        let session = self.session.get_mut();
        if is_ignored || is_quick(|| session.prepare(&action)) {
            return self.on_action(ctx, action);
        }

        // Random faults would change the history that the action is meant for.
        session.update(Action::Pause);
        let history = session.history();
        let scope = ctx.link().clone();
        let mut runner = self.errands.preparation.begin(&scope);
        self.errands.later_undos = is_undo.then(Vec::new);
        spawn_local(async move {
            // Returns `None` if another history is on screen by now.
            let next_piece = || {
                let app = scope.get_component()?;
                let mut session = app.session.borrow_mut();
                let is_same = session.history() == history && app.trace.borrow().is_none();
                is_same.then(|| session.prepare(&action))
            };
            let is_ready = loop {
                match next_piece() {
                    Some(Some(progress)) => {
                        if !runner.checkpoint(|| progress).await {
                            return;
                        }
                    }
                    last => break last.is_some(),
                }
            };
            runner.finish(Msg::Prepared(is_ready.then_some(action)));
        });
        self.refresh(ctx, Pace::Whole);
        true
    }

    pub(super) fn on_prepared(&mut self, ctx: &Context<App>, action: Action) {
        let later_undos = self.errands.later_undos.take();
        self.on_action(ctx, action);
        for action in later_undos.into_iter().flatten() {
            self.prepare_and_act(ctx, action);
        }
    }

    /// Calls `prepare` until it is done. If that takes long, it goes on as the app's job, which then sends `retry`.
    /// Returns whether it is done already.
    pub(super) fn prepare_to_open(
        &mut self,
        ctx: &Context<App>,
        prepare: impl Fn(&mut Session) -> Option<Text> + 'static,
        retry: Msg,
    ) -> bool {
        if is_quick(|| prepare(self.session.get_mut())) {
            return true;
        }
        self.abandon_opening(&ctx.props().script);
        self.errands.preparation.cancel();
        let scope = ctx.link().clone();
        let mut runner = self.job.begin(&scope);
        spawn_local(async move {
            let next_piece = || prepare(&mut scope.get_component()?.session.borrow_mut());
            while let Some(progress) = next_piece() {
                if !runner.checkpoint(|| progress).await {
                    return;
                }
            }
            runner.finish(retry);
        });
        false
    }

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

/// Prepares a few pieces, and returns whether they were all.
fn is_quick(mut next_piece: impl FnMut() -> Option<Text>) -> bool {
    (0..PIECES_AT_ONCE).any(|_| next_piece().is_none())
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
