//! The API that the custom element's script calls.
//!
//! The script first installs the texts of the element's language. It then creates a [`Playground`] and calls
//! [`Playground::start`]. The playground reports back through the `notify` function that `start` receives.
//!
//! A method reaches the [`App`] in one of three ways. `with_app` borrows the app and runs at once, so it can return a
//! result. `send` leaves a message for Yew to deliver. `act` does both: it changes the cluster at once and then asks
//! for a render. While no playground is running, there is no app to borrow, and most queries return an empty value.

mod attributes;
mod clip;
mod commands;
mod figure;
mod opening;
mod target;
mod teaching;
mod watcher;

use std::cell::Cell;

use playground_session::model::library::Library;
use playground_session::session::Action;
use playground_text::{Lang, Text, problems};
use wasm_bindgen::prelude::*;
use web_sys::Element;
use yew::{AppHandle, Renderer};

use crate::app::element_script::ElementScript;
use crate::app::mount_point::{self, MountPoint};
use crate::app::snapshot::{snapshot, summary};
use crate::app::still::Purpose;
use crate::app::{App, AppProps, AttributeChange, Msg, examples, queue};
use crate::menus::share::ShareStatus;
use crate::page::options::Attributes;
use crate::ring::shapes::node_of;
use crate::ui::{dom, translation};

pub use figure::{Figure, script_with_heading, script_without_idle_lines};
pub use teaching::{Grader, completions, without_scripted_solutions, without_solution};

/// Listed in the error message for an invalid command.
const SAMPLE_COMMANDS: &str = "--play --seek=520ms --crash=2 --crash-leader --partition=1,2/3,4,5 --heal --write=x=1";

thread_local! {
    /// Called at the first panic.
    static ON_PANIC: Cell<Option<js_sys::Function>> = const { Cell::new(None) };
}

/// The language of an element with these attributes. Its texts have to be installed before the element is created.
#[wasm_bindgen(js_name = languageOf)]
pub fn language_of(attributes: &JsValue) -> String {
    Attributes(attributes).language().file_tag().to_owned()
}

/// Installs the texts of a language, which the script loads from a separate file.
#[wasm_bindgen(js_name = installTexts)]
pub fn install_texts(tag: &str, table: &str) {
    if let Some(lang) = Lang::from_tag(tag) {
        playground_text::install(lang, table);
    }
}

/// The texts of the panel shown after a panic. The script must fetch them in advance, while the program still runs.
#[wasm_bindgen(js_name = stoppedWords)]
pub fn stopped_words(tag: &str) -> Vec<String> {
    let lang = Lang::from_tag(tag).unwrap_or_default();
    [
        problems::stopped(),
        problems::stopped_help(),
        problems::reload(),
        problems::start_fresh(),
        problems::report_link(),
    ]
    .map(|text| text.text(lang))
    .into()
}

/// Sets the function that receives a panic's message. All playgrounds on the page share the program, so a panic stops
/// them all.
#[wasm_bindgen(js_name = onPanic)]
pub fn on_panic(stopped: js_sys::Function) {
    ON_PANIC.set(Some(stopped));
    yew::set_custom_panic_hook(Box::new(|panic| {
        if let Some(stopped) = ON_PANIC.take() {
            let _ = stopped.call1(&JsValue::NULL, &panic.to_string().into());
        }
    }));
}

/// The position of the program's stack. A trap abandons its frames, so afterward this differs from its usual value.
#[wasm_bindgen(js_name = stackPosition)]
pub fn stack_position() -> usize {
    let local = 0_u8;
    std::ptr::from_ref(std::hint::black_box(&local)).addr()
}

/// Sets the function that is called before each component renders.
#[wasm_bindgen(js_name = onRender)]
pub fn on_render(before: js_sys::Function) {
    translation::set_hook(before);
}

/// A mount point in the page, which runs one playground at a time.
#[wasm_bindgen]
pub struct Playground {
    root: Element,
    mount_point: AppHandle<MountPoint>,
    /// The running app, if any. Each start gets a new handle.
    app: mount_point::PlaygroundHandle,
    /// Counts the starts, so that the mount point can tell a new playground from the previous one.
    generation: u64,
}

#[wasm_bindgen]
impl Playground {
    // The life cycle.

    /// Creates an empty mount point.
    #[wasm_bindgen(constructor)]
    pub fn new(root: Element) -> Playground {
        Playground {
            mount_point: Renderer::<MountPoint>::with_root(root.clone()).render(),
            root,
            app: mount_point::PlaygroundHandle::default(),
            generation: 0,
        }
    }

    /// Starts a playground. `attributes` holds the element's attributes as strings, and `notify` is called with each
    /// event's name and payload.
    pub fn start(&mut self, attributes: &JsValue, renderer: JsValue, notify: js_sys::Function) {
        self.app = mount_point::PlaygroundHandle::default();
        self.generation += 1;
        let settings = AppProps {
            options: Attributes(attributes).parse(),
            size: dom::layout_size(&self.root),
            script: ElementScript(notify),
            renderer: renderer.unchecked_into(),
            handle: self.app.clone(),
        };
        self.mount_point.update(mount_point::Props {
            settings: Some(settings),
            generation: self.generation,
        });
        queue::run_soon();
    }

    /// Stops the playground and frees everything except the mount point.
    pub fn stop(&mut self) {
        self.mount_point.update(mount_point::Props {
            settings: None,
            generation: self.generation,
        });
    }

    /// Sets whether the element is in the document. A detached playground does not run.
    pub fn connected(&self, connected: bool) {
        self.send(Msg::Connected(connected));
    }

    /// Offers to reload the page, because another build has been published.
    pub fn outdated(&self) {
        self.send(Msg::Outdated);
    }

    // Reading the current moment.

    /// The current state as a plain object.
    pub fn snapshot(&self) -> JsValue {
        self.with_app(snapshot).unwrap_or(JsValue::NULL)
    }

    /// Like [`Playground::snapshot`], but with empty logs.
    pub fn summary(&self) -> JsValue {
        self.with_app(summary).unwrap_or(JsValue::NULL)
    }

    /// Counts the script's changes to the cluster as the reader's work.
    #[wasm_bindgen(js_name = claimChanges)]
    pub fn claim_changes(&self) {
        self.with_app(App::claim_changes);
    }

    /// Encodes the current state. A playground that opens the code shows exactly the same moment.
    #[wasm_bindgen(js_name = getState)]
    pub fn state(&self) -> Option<String> {
        self.with_app(App::code)
    }

    /// The current moment as the text of an SVG file.
    pub fn svg(&self, is_slide: bool) -> String {
        // A script can change an attribute and draw in one task.
        queue::run_now();
        let purpose = if is_slide { Purpose::Slide } else { Purpose::Script };
        self.with_app(|app| app.draw_still(purpose).to_string())
            .unwrap_or_default()
    }

    /// The current moment as an SVG element for printing.
    pub fn sheet(&self) -> Option<Element> {
        // A script can change an attribute and print in one task.
        queue::run_now();
        node_of(&self.with_app(|app| app.draw_still(Purpose::Print))?)
    }

    // Answers and errors from the script.

    /// Answers a request for the texts of a language: the script has installed them, or could not load them.
    #[wasm_bindgen(js_name = textsArrived)]
    pub fn texts_arrived(&self, arrived: bool) {
        self.send(Msg::TextsArrived(arrived));
    }

    /// Answers a request for a language's examples. `file` is undefined if they could not be loaded.
    #[wasm_bindgen(js_name = examplesArrived)]
    pub fn examples_arrived(&self, tag: &str, file: Option<Vec<u8>>) {
        if let Some(lang) = Lang::from_tag(tag) {
            let library = file.and_then(|file| Library::from_bytes(&file));
            self.send(Msg::Examples(examples::Msg::Arrived(lang, library)));
        }
    }

    /// Reports the outcome of a `share` notice: the copied length, or the text that could not be copied.
    pub fn shared(&self, not_copied: Option<String>, length: usize) {
        let shared = match not_copied {
            Some(text) => ShareStatus::NotCopied(text.into()),
            None => ShareStatus::Copied { length },
        };
        self.send(Msg::Shared(shared));
    }

    /// Shows an error from the script. An empty `kind` clears it.
    pub fn report(&self, kind: &str, detail: &str) {
        self.send(Msg::AttributeChanged(match kind {
            "command" => AttributeChange::Problem(problems::bad_command(detail, SAMPLE_COMMANDS)),
            "rule" => AttributeChange::Problem(problems::bad_rule(detail)),
            "server" => AttributeChange::Problem(problems::bad_server(detail, &self.server_list())),
            "step" => AttributeChange::Problem(problems::no_steps(detail)),
            "no-leader" => AttributeChange::Problem(problems::no_leader()),
            "not-loaded" => AttributeChange::Problem(problems::tool_not_loaded()),
            "not-stored" => AttributeChange::Problem(problems::work_not_stored()),
            "png" => AttributeChange::Problem(problems::no_png(detail)),
            _ => AttributeChange::Applied,
        }));
    }

    // Rendering.

    /// Asks for a `rendered` notice once the effects of all earlier calls are in the document.
    #[wasm_bindgen(js_name = confirmRender)]
    pub fn confirm_render(&self) {
        self.send(Msg::ConfirmRender);
    }

    /// Hands drawing of the ring's moving parts to a worker; see `canvas-worker.js`.
    #[wasm_bindgen(js_name = renderInWorker)]
    pub fn render_in_worker(&self, worker: JsValue) {
        self.send(Msg::RenderInWorker(worker.unchecked_into()));
    }

    /// Keeps the ring sharp after the host page's scale or the screen's resolution has changed.
    pub fn rescale(&self) {
        self.send(Msg::Rescaled);
    }

    /// Redraws the ring after the color behind it has changed.
    pub fn recolor(&self) {
        self.send(Msg::Recolored);
    }

    // Reaching the app.

    /// Returns `None` if no playground is running.
    fn with_app<T>(&self, read: impl FnOnce(&App) -> T) -> Option<T> {
        let app = self.app.get()?;
        let app = app.get_component()?;
        Some(read(&app))
    }

    fn send(&self, msg: Msg) {
        self.app.send(msg);
    }

    /// Applies an action immediately, so that a snapshot taken next includes it; the page is rendered later.
    fn act(&self, action: Action) {
        let is_seek = matches!(action, Action::SeekTo { .. });
        self.with_app(|app| app.act_for_script(action));
        self.send(if is_seek { Msg::TimeMoved } else { Msg::Refresh });
    }

    /// The names of the cluster's servers, separated by commas.
    fn server_list(&self) -> String {
        let list = |app: &App| {
            app.read(|_, scene, locale| {
                let names: Vec<_> = scene.servers.iter().map(|server| server.name.text(locale)).collect();
                names.join(", ")
            })
        };
        self.with_app(list).unwrap_or_default()
    }

    fn localize(&self, text: &Text) -> String {
        self.with_app(|app| app.read(|_, _, locale| text.text(locale)))
            .unwrap_or_default()
    }
}
