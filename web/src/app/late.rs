//! What the first picture does not need. It is in other WebAssembly files, which the browser loads after that picture:
//! first the engine, which lets time run, and then views, what users and scripts can do, what is told of the history, and
//! links.
//!
//! Until the second one is loaded, actions wait. The page looks as if nothing had been opened, so the layout
//! shifts only once.

mod file;

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use gloo_timers::callback::Timeout;
use playground_text::{Text, problems};
use raft_playground::model::{MessageKind, Scene, Sign};
use raft_playground::session::{Action, Session};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Element, Node};
use yew::html::Scope;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::host::Host;
use super::job::Worker;
use super::phrases::Request;
use super::{App, Msg, examples, script, traces};
use crate::guide::trace;
use crate::page::Page;
use crate::page::late_parts::{self, Late};
use crate::page::painter::Painter;
use crate::ui::{Intent, Part, Ui};

#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) enum LoadState {
    #[default]
    NotLoaded,
    Failed,
    Loaded,
}

/// What the page calls in the second file.
#[derive(Clone, Copy)]
struct Second {
    /// Must be called first.
    install: fn(),
    part: fn(Late, &Page) -> Part,
    /// The code for what a session shows.
    code: fn(&Session) -> String,
    snapshot: fn(&App) -> JsValue,
    still_motion: fn(&Painter) -> Option<Element>,
    examples: fn(&mut App, &Context<App>, examples::Msg),
    report: fn(&mut App, &Context<App>, &Scene) -> bool,
    arrange: fn(&mut App, &Element, Moment) -> bool,
    open: fn(&mut Session, &str, Option<Worker>) -> Opened,
    add_signs: fn(&mut Rc<[Sign]>, &Scene, &[MessageKind]) -> bool,
    latest_messages: fn(&Session) -> Vec<MessageKind>,
    lacks_referee: fn(&Action) -> bool,
    proof: fn(&Session) -> Option<String>,
    ask: fn(Scope<App>, Request),
    options: fn(&Session) -> Vec<(&'static str, String)>,
    keep_options: fn(&mut App, &Host),
}

/// When the panels keep their focus and their scroll positions.
#[derive(Clone, Copy)]
pub(super) enum Moment<'a> {
    BeforeRender,
    Rendered,
    /// The log table shows this scene, and has been laid out.
    LogsRendered(&'a Scene),
    LogsScrolled,
}

/// What has come of a code.
pub(crate) struct Opened {
    /// Otherwise nothing has changed.
    pub(crate) is_valid: bool,
    /// Whether this is exactly what was shown where the code was made.
    pub(crate) is_exact: bool,
    pub(crate) problem: Option<Text>,
}

/// Renders what belongs to a trace. This function is in a file of its own.
type TraceView = fn(&trace::Props) -> Html;

/// The element that the user pressed before the file was loaded, and what to do once it is.
type PendingAction = (Element, Box<dyn FnOnce()>);

thread_local! {
    static STATE: Cell<LoadState> = const { Cell::new(LoadState::NotLoaded) };
    static SECOND: Cell<Option<Second>> = const { Cell::new(None) };
    static TRACE_VIEW: Cell<Option<TraceView>> = const { Cell::new(None) };
    static IS_LOADING: Cell<bool> = const { Cell::new(false) };
    /// Loads the texts that go with the file.
    static TEXTS: RefCell<Option<js_sys::Function>> = const { RefCell::new(None) };
    /// Called with whether the file is loaded, as soon as that is known.
    static WAITING: RefCell<Vec<js_sys::Function>> = const { RefCell::new(Vec::new()) };
    /// Only the last one: a user who presses again because nothing has happened expects one result.
    static PENDING: RefCell<Option<PendingAction>> = const { RefCell::new(None) };
    /// The callbacks of all playgrounds on the page, called when the state changes.
    static PLAYGROUNDS: RefCell<Vec<Weak<Callback<()>>>> = const { RefCell::new(Vec::new()) };
}

pub(crate) fn state() -> LoadState {
    STATE.get()
}

pub(crate) fn is_loaded() -> bool {
    state() == LoadState::Loaded
}

/// What makes the parts of the page that are in the second file.
pub(super) fn parts() -> fn(Late, &Page) -> Part {
    SECOND.get().map_or(late_parts::placeholder, |second| second.part)
}

/// The code for what a session shows. `None` until the file is loaded.
pub(crate) fn code(session: &Session) -> Option<String> {
    Some((SECOND.get()?.code)(session))
}

/// What is shown, as a plain object. `None` until the file is loaded.
pub(crate) fn snapshot(app: &App) -> Option<JsValue> {
    Some((SECOND.get()?.snapshot)(app))
}

/// What moves in the ring, as shapes of SVG.
pub(crate) fn still_motion(app: &App) -> Option<Element> {
    (SECOND.get()?.still_motion)(&app.drawing.painter)
}

/// What handles the messages about examples.
pub(super) fn examples() -> Option<fn(&mut App, &Context<App>, examples::Msg)> {
    Some(SECOND.get()?.examples)
}

/// Tells the page and screen readers what has changed since a scene. Returns whether the components have to render.
pub(super) fn report(app: &mut App, ctx: &Context<App>, before: &Scene) -> bool {
    SECOND.get().is_some_and(|second| (second.report)(app, ctx, before))
}

/// Keeps the focus and the scroll positions of the panels. Returns whether the components have to render.
pub(super) fn arrange(app: &mut App, moment: Moment) -> bool {
    let loaded = SECOND.get().zip(app.root.element());
    loaded.is_some_and(|(second, root)| (second.arrange)(app, &root, moment))
}

/// Shows what a code describes.
pub(super) fn open(session: &mut Session, code: &str, worker: Option<Worker>) -> Opened {
    let not_loaded = || Opened {
        is_valid: false,
        is_exact: false,
        problem: Some(problems::part_not_loaded()),
    };
    SECOND
        .get()
        .map_or_else(not_loaded, |second| (second.open)(session, code, worker))
}

/// Adds the signs on the screen to those that the legend names, and returns whether there are new ones. The others stay
/// where they are.
pub(crate) fn add_signs(named: &mut Rc<[Sign]>, scene: &Scene, latest: &[MessageKind]) -> bool {
    SECOND
        .get()
        .is_some_and(|second| (second.add_signs)(named, scene, latest))
}

/// The kinds of the latest messages, also of those that have arrived.
pub(crate) fn latest_messages(session: &Session) -> Vec<MessageKind> {
    SECOND
        .get()
        .map_or_else(Vec::new, |second| (second.latest_messages)(session))
}

/// Whether an action has to wait for the code that judges goals, see [`script::Task::Open`].
pub(super) fn lacks_referee(action: &Action) -> bool {
    SECOND.get().is_some_and(|second| (second.lacks_referee)(action))
}

/// The code of the user's attempt at the open puzzle.
pub(super) fn proof(session: &Session) -> Option<String> {
    (SECOND.get()?.proof)(session)
}

/// The options of the cluster, as in an address. None until the file is loaded.
pub(super) fn options(session: &Session) -> Vec<(&'static str, String)> {
    SECOND.get().map_or_else(Vec::new, |second| (second.options)(session))
}

/// Keeps them in the address. Until the file is loaded, actions wait and change none.
pub(super) fn keep_options(app: &mut App, host: &Host) {
    if let Some(second) = SECOND.get() {
        (second.keep_options)(app, host);
    }
}

/// Calls a playground when the state changes, for as long as the playground keeps this callback.
pub(crate) fn subscribe(playground: &Rc<Callback<()>>) {
    PLAYGROUNDS.with_borrow_mut(|all| {
        all.retain(|one| one.strong_count() > 0);
        all.push(Rc::downgrade(playground));
    });
}

/// Loads the code that lets time run, for a cluster that plays at once. If that fails, [`load`] tries again.
pub(crate) fn load_engine() {
    spawn_local(async {
        engine().await;
    });
}

/// Returns whether time can run.
async fn engine() -> bool {
    let install = file::engine().await;
    install.is_ok_and(|install| {
        install();
        true
    })
}

/// Loads the file, unless it is loaded or loading. After a failure, another call tries again.
pub(crate) fn load() {
    if is_loaded() || IS_LOADING.replace(true) {
        return;
    }
    let texts = TEXTS.with_borrow(|load| load.as_ref()?.call0(&JsValue::NULL).ok());
    spawn_local(async {
        // On a slow connection, time runs before the rest has come.
        let second = if engine().await {
            file::second().await.ok()
        } else {
            None
        };
        let second = if is_kept(texts).await { second } else { None };
        if let Some(second) = second {
            (second.install)();
        }
        IS_LOADING.set(false);
        SECOND.set(second);
        STATE.set(if second.is_some() {
            LoadState::Loaded
        } else {
            LoadState::Failed
        });
        let playgrounds: Vec<_> = PLAYGROUNDS.with_borrow(|all| all.iter().filter_map(Weak::upgrade).collect());
        playgrounds.iter().for_each(|playground| playground.emit(()));
        for then in WAITING.take() {
            let _ = then.call1(&JsValue::NULL, &second.is_some().into());
        }
    });
}

/// Sets the function that loads the texts, and gives a promise.
pub(crate) fn on_load(load_texts: js_sys::Function) {
    TEXTS.set(Some(load_texts));
}

/// Whether a promise has been kept.
async fn is_kept(promise: Option<JsValue>) -> bool {
    match promise.and_then(|promise| promise.dyn_into::<js_sys::Promise>().ok()) {
        Some(promise) => JsFuture::from(promise).await.is_ok(),
        None => false,
    }
}

/// Loads the file, and then calls a function with whether it is there.
pub(crate) fn load_then(then: js_sys::Function) {
    if is_loaded() {
        let _ = then.call1(&JsValue::NULL, &true.into());
    } else {
        WAITING.with_borrow_mut(|waiting| waiting.push(then));
        load();
    }
}

/// Plays a script, after loading the code for that.
pub(super) fn play(task: script::Task, worker: Worker) {
    spawn_local(async move {
        match file::scripts().await {
            Ok((run, _)) => run(task, worker),
            Err(_) => worker.finish(Msg::Failed(problems::part_not_loaded())),
        }
    });
}

/// Answers a request in the language of scenarios.
pub(crate) fn ask(app: Scope<App>, request: Request) {
    if let Some(second) = SECOND.get() {
        (second.ask)(app, request);
    }
}

fn load_and_answer(app: Scope<App>, request: Request) {
    spawn_local(async move {
        match file::scripts().await {
            Ok((_, answer)) => answer(&app, &request),
            Err(_) => {
                request.settle("reject", &"A part of the playground could not be loaded.".into());
                app.send_message(Msg::Failed(problems::part_not_loaded()));
            }
        }
    });
}

/// Does something with a trace, after loading the code for that.
pub(super) fn run(task: traces::Task, link: &Scope<App>) {
    let link = link.clone();
    spawn_local(async move {
        match file::traces().await {
            Ok((run, view)) => {
                TRACE_VIEW.set(Some(view));
                run(task);
            }
            Err(_) => link.send_message(Msg::Failed(problems::part_not_loaded())),
        }
    });
}

pub(crate) fn trace_view(part: &trace::Props) -> Html {
    TRACE_VIEW.get().map_or_else(Html::default, |view| view(part))
}

/// Runs an action that needs one of these parts: now, or once they are rendered. `opener` is the element that the user
/// pressed.
pub(crate) fn when_loaded(opener: &Element, action: impl FnOnce() + 'static) {
    if is_loaded() {
        return action();
    }
    PENDING.set(Some((opener.clone(), Box::new(action))));
    load();
}

/// Whether an action in this playground waits for the file.
pub(crate) fn is_pending_in(playground: &Element) -> bool {
    PENDING.with_borrow(|pending| {
        pending
            .as_ref()
            .is_some_and(|(opener, _)| playground.contains(Some::<&Node>(opener)))
    })
}

/// Runs the pending action. Called after each render, because the action may need the elements of a part.
pub(crate) fn run_pending() {
    if is_loaded()
        && let Some((_, action)) = PENDING.take()
    {
        // Not during the render: the component could not handle messages.
        Timeout::new(0, action).forget();
    }
}

/// The error message when the file, or that of the examples, could not be loaded, with a button that tries again.
pub(crate) fn load_error(ui: &Ui, lacks_examples: bool) -> Html {
    let try_again = ui.on_some(move |_: MouseEvent| {
        load();
        lacks_examples.then_some(Intent::LoadExamples)
    });
    html! {
        <div class="problem" role="alert">
            <p>{ problems::part_not_loaded().text(ui.lang) }</p>
            <button onclick={try_again}>{ problems::try_again().text(ui.lang) }</button>
        </div>
    }
}
