//! The methods with which the element's script opens a recording, an example, a lesson or a file.
//!
//! Most methods only start the work, and the app notifies the script of the outcome.

use wasm_bindgen::prelude::*;

use super::Playground;
use super::target::Target;
use crate::app::{App, AttributeChange, Msg, examples, queue};
use crate::ui::lesson_intent::LessonIntent;

#[wasm_bindgen]
impl Playground {
    /// Opens a code. Returns whether the result exactly matches the playground that produced the code.
    ///
    /// # Errors
    /// Fails if the code is invalid, leaving the playground unchanged.
    #[wasm_bindgen(js_name = setState)]
    pub fn open(&self, code: &str) -> Result<bool, JsError> {
        let (may_take_time, is_scripted) = (false, true);
        self.try_open_code(code, may_take_time, is_scripted)
    }

    /// Opens a code, and returns whether it is valid. If `may_take_time` is set, a long history is replayed as a job.
    /// `is_scripted` says whether the code is the author's, and not that of a reader's link.
    #[wasm_bindgen(js_name = openCode)]
    pub fn open_code(&self, code: &str, may_take_time: bool, is_scripted: bool) -> bool {
        self.try_open_code(code, may_take_time, is_scripted).is_ok()
    }

    /// Opens a code and shows any problem with it.
    fn try_open_code(&self, code: &str, may_take_time: bool, is_scripted: bool) -> Result<bool, JsError> {
        let scope = if may_take_time { self.app.get() } else { None };
        let open = |app: &App| app.acting(is_scripted, || app.open(code, scope.as_ref()));
        let Some(opened) = self.with_app(open) else {
            return Ok(false);
        };
        let error = opened.problem.as_ref().map(|problem| self.localize(problem));
        let change = match opened.problem {
            Some(problem) => AttributeChange::Problem(problem),
            None => AttributeChange::Applied,
        };
        self.send(Msg::AttributeChanged(change));
        if !opened.is_valid {
            return Err(JsError::new(&error.unwrap_or_default()));
        }
        Ok(opened.is_exact)
    }

    /// Opens a built-in example.
    #[wasm_bindgen(js_name = openExample)]
    pub fn open_example(&self, target: &Target) {
        self.send(Msg::Examples(examples::Msg::Open(target.id(), target.position())));
    }

    /// Opens an example or a scenario at once, if it has been loaded before. Returns whether it has.
    #[wasm_bindgen(js_name = reopenExample)]
    pub fn reopen_example(&self, target: &Target) -> bool {
        self.reopen(|app| app.reopen_example(&target.id(), target.position()))
    }

    /// Returns the open trace to where it was opened. Returns whether there is one.
    #[wasm_bindgen(js_name = reopenTrace)]
    pub fn reopen_trace(&self) -> bool {
        self.reopen(App::rewind_trace)
    }

    fn reopen(&self, reopen: impl FnOnce(&App) -> bool) -> bool {
        let has_reopened = self.with_app(reopen) == Some(true);
        if has_reopened {
            self.send(Msg::Reopened);
        }
        has_reopened
    }

    /// Whether a long recording or other content is still being opened.
    #[wasm_bindgen(js_name = isLoading)]
    pub fn is_loading(&self) -> bool {
        self.with_app(App::is_loading) == Some(true)
    }

    /// Whether a trace is shown instead of a cluster.
    #[wasm_bindgen(js_name = hasTrace)]
    pub fn has_trace(&self) -> bool {
        self.with_app(App::has_trace) == Some(true)
    }

    /// Plays a scenario and opens it as an example. A missing `text` means that the link is damaged.
    #[wasm_bindgen(js_name = playScenario)]
    pub fn play_scenario(&self, text: Option<String>, target: &Target) {
        let scenario = text.map(|text| examples::UserScenario {
            text: text.into(),
            id: target.id().into(),
        });
        self.send(Msg::Examples(examples::Msg::Play(scenario, target.position())));
    }

    /// Opens the lesson in a link, if it has one. The script opens the link's moment itself.
    #[wasm_bindgen(js_name = openLesson)]
    pub fn open_lesson(&self, link: &str) {
        self.send(Msg::User(LessonIntent::LinkOpened(link.into()).into()));
    }

    /// Detects the type of a file from `files.js`, and calls the file's method for that type.
    #[wasm_bindgen(js_name = openFile)]
    pub fn open_file(&self, file: JsValue) {
        self.send(Msg::OpenFile(file));
    }

    /// Reads and shows a trace from a `TraceSource` created by `traces.js`.
    #[wasm_bindgen(js_name = readTrace)]
    pub fn read_trace(&self, source: JsValue) {
        self.send(Msg::ReadTrace(source));
    }

    /// Gives up the example, trace or recording that is still loading.
    #[wasm_bindgen(js_name = cancelLoading)]
    pub fn cancel_loading(&self) {
        self.with_app(App::cancel_loading_for_script);
    }

    /// Shows why the script could not load the requested file.
    #[wasm_bindgen(js_name = notOpened)]
    pub fn not_opened(&self, why: &str) {
        // `why` is already worded. `trace::name` only wraps it in a `Text`.
        self.send(Msg::Failed(playground_text::trace::name(why)));
    }

    // Visits: what the page shows, as text for a reload or the browser's history.

    /// Serializes what the page shows, for an entry in the browser's history.
    pub fn visit(&self) -> String {
        queue::run_now();
        self.with_app(App::visit).unwrap_or_default()
    }

    /// Like `visit`, but with all of the reader's clusters and branches.
    #[wasm_bindgen(js_name = wholeVisit)]
    pub fn whole_visit(&self) -> String {
        queue::run_now();
        self.with_app(App::whole_visit).unwrap_or_default()
    }

    /// Serializes the open puzzle or homework, if there is one, for `restoreVisit`.
    pub fn work(&self) -> Option<String> {
        queue::run_now();
        self.with_app(App::work)?
    }

    /// Restores a state that `visit` returned earlier.
    #[wasm_bindgen(js_name = returnTo)]
    pub fn return_to(&self, visit: &str) {
        self.with_app(App::note_user_input);
        self.send(Msg::User(LessonIntent::Returned(visit.into()).into()));
    }

    /// Stores what the page shows, for a reload. Returns whether the storage has taken all of it.
    #[wasm_bindgen(js_name = storeVisit)]
    pub fn store_visit(&self) -> bool {
        queue::run_now();
        self.with_app(App::store_visit) != Some(false)
    }

    /// Restores what the page showed before it was loaded again: this visit, or else the one that `storeVisit` stored.
    #[wasm_bindgen(js_name = restoreVisit)]
    pub fn restore_visit(&self, visit: Option<String>) {
        self.send(Msg::User(LessonIntent::PageReloaded(visit.map(Into::into)).into()));
        // The script's next call must act on what is restored. Only a long history is replayed later, as a job.
        queue::run_now();
    }
}
