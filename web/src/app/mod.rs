//! The root component, which owns the session and the life cycle. User input arrives as messages and becomes actions,
//! frames advance time, and [`Page`] renders each new scene.
//!
//! Yew drives [`App`] in a cycle. `update` handles one [`Msg`], usually fetches the new scene (see [`drawing`]) and
//! returns whether a render is needed. If so, `view` builds the page. `rendered` then does whatever needs the finished
//! document: painting, scrolling, moving the focus and notifying the script.
//!
//! *The script* is the custom element's JavaScript, which the app notifies through [`ElementScript`]. The script's
//! calls must take effect at once, so it also uses the app between messages, through a shared reference. That is why
//! the session and some other fields are in cells.
//!
//! The scene comes from the *player*: the open trace if there is one, or else the session. Many of the submodules add
//! the methods for one topic to `App`.

mod actions;
mod address;
mod alerts;
mod announcer;
mod attributes;
mod classroom;
mod clauses;
mod drawing;
pub(crate) mod editor;
pub(crate) mod element_script;
pub(crate) mod errands;
pub(crate) mod examples;
mod files;
mod focus_origin;
mod frames;
mod intents;
mod job;
mod key_commands;
mod keyboard;
mod library;
pub(crate) mod links;
mod messages;
pub(crate) mod mount_point;
mod phrases;
mod practice;
mod preparing;
pub(crate) mod queue;
mod reader;
mod reporting;
mod root;
mod scenarios;
mod signature;
pub(crate) mod slices;
pub(crate) mod snapshot;
mod startup;
pub(crate) mod still;
mod traces;
mod viewport_observer;
mod visits;

use std::cell::{Cell, RefCell, RefMut};
use std::rc::Rc;

use playground_session::layout::Frame;
use playground_session::model::Scene;
use playground_session::session::{Action, Player, Session};
use playground_text::{Locale, Names};
use web_sys::Element;
use yew::html::Scope;
use yew::prelude::*;

use crate::app::address::Address;
use crate::app::alerts::Alerts;
use crate::app::announcer::Announcer;
use crate::app::drawing::Drawing;
use crate::app::element_script::{ElementScript, PageLanguage};
use crate::app::errands::Errands;
use crate::app::examples::{Examples, Loading};
use crate::app::job::Job;
use crate::app::reader::Reader;
use crate::app::root::Root;
use crate::app::startup::Startup;
use crate::app::viewport_observer::{ViewportChange, ViewportObserver};
use crate::page::moving_element::PaintTime;
use crate::page::options::Options;
use crate::page::panels::Panels;
use crate::page::state::Appearance;
use crate::page::{Page, frame};
use crate::ring::canvas_renderer::CanvasRenderer;
use crate::ring::invitation::Invitation;
use crate::ring::message_drag::MessageDrag;
use crate::ring::partition_line::Partitioning;
use crate::ui::{Ui, translation};

pub(crate) use attributes::AttributeChange;
pub(crate) use messages::Msg;

#[derive(Properties, Clone)]
pub(crate) struct AppProps {
    pub(crate) options: Options,
    /// The width and height of the mount point.
    pub(crate) size: (f64, f64),
    pub(crate) script: ElementScript,
    pub(crate) renderer: CanvasRenderer,
    pub(crate) handle: mount_point::PlaygroundHandle,
}

/// The properties never change during a playground's lifetime.
impl PartialEq for AppProps {
    fn eq(&self, other: &AppProps) -> bool {
        self.handle == other.handle
    }
}

pub(crate) struct App {
    // What is open, or is being opened.
    /// The only owner of the cluster. The script also borrows it between messages.
    session: RefCell<Session>,
    /// An open trace is shown instead of the session.
    trace: RefCell<Option<Box<dyn Player>>>,
    /// Whether the page opened paused on the first steps and has not played yet. If so, the first write or crash starts
    /// playback.
    awaits_play: bool,
    /// Whether this cluster is a plain embed's opening. A script that seeks expects no write that it has not made.
    plays_opening: Cell<bool>,
    /// Whether the user has changed or paused this cluster.
    reader: Cell<Reader>,
    examples: Examples,
    /// Long work that opens something, such as replaying a link or reading a trace.
    job: Job,
    errands: Errands,
    editor: editor::Editor,
    alerts: Alerts,
    due_notices: DueNotices,
    /// The saved state that the page is restoring after Back or a reload, while its content is still loading.
    loading_visit: Option<Rc<str>>,
    /// Whether the user has canceled that loading. The visit stays saved until they move on, so that it is not lost.
    is_visit_cancelled: Cell<bool>,

    // How the page presents it.
    ui: Ui,
    /// The `names` attribute. The script sets it between messages, so that its next call can use the names.
    pub(crate) names: Cell<Names>,
    appearance: Appearance,
    panels: Panels,
    /// The invitation on screen.
    invitation: Invitation,
    /// The partition that the user is drawing or picking.
    partitioning: Partitioning,

    // The connections to the browser.
    drawing: Drawing,
    root: Root,
    viewport: ViewportObserver,
    announcer: Announcer,
    /// What the page's URL currently says.
    address: Address,
}

/// The notices that the script gets once the next render is in the document.
#[derive(Default)]
struct DueNotices {
    /// An example has opened since the last render.
    example_opened: Cell<bool>,
    /// The script has asked to be told about the next render.
    rendered: bool,
}

impl Component for App {
    type Message = Msg;
    type Properties = AppProps;

    fn create(ctx: &Context<App>) -> App {
        let AppProps { options, size, .. } = ctx.props();
        let link = ctx.link();
        ctx.props().handle.mark_running(link);
        let reduced_motion = reader::prefers_reduced_motion();
        let Startup {
            mut session,
            job,
            problems,
            awaits_play,
        } = Startup::run(ctx, reduced_motion);

        let scene = session.scene();
        let mut appearance = Appearance::new(options, Frame::of(size.0, size.1, scene.servers.len()));
        appearance.derive_for_scene(&scene);
        let locale = Locale {
            lang: options.lang,
            names: options.presentation.names,
        };

        // The painter draws on the canvas and `MessageDrag` hit-tests it, so they share it.
        let drawing = Drawing::new(ctx, scene, session.now_us(), &appearance, locale, reduced_motion);
        let canvas = drawing.painter.canvas();

        let app = link.clone();
        let ui = Ui::new(locale, Callback::from(move |intent| queue::send(&app, intent)));
        App {
            address: Address::new(&session, options),
            session: RefCell::new(session),
            trace: RefCell::default(),
            awaits_play,
            plays_opening: Cell::new(options.plays_opening),
            reader: Cell::default(),
            examples: Examples::default(),
            job,
            errands: Errands::default(),
            editor: editor::Editor::default(),
            alerts: Alerts::new(problems),
            due_notices: DueNotices::default(),
            loading_visit: None,
            is_visit_cancelled: Cell::new(false),
            names: Cell::new(options.presentation.names),
            appearance,
            panels: Panels::new(options),
            invitation: Invitation::Nothing,
            partitioning: Partitioning::default(),
            drawing,
            root: Root::new(MessageDrag::new(canvas, ui.clone())),
            viewport: ViewportObserver::new(&link.callback(|change: ViewportChange| Msg::from(change))),
            announcer: Announcer::new(link.callback(|()| Msg::AnnouncerReady)),
            ui,
        }
    }

    fn update(&mut self, ctx: &Context<App>, msg: Msg) -> bool {
        let may_postpone = matches!(msg, Msg::User(_) | Msg::Prepared(_)) && self.may_postpone_render();
        let old_composition = may_postpone.then(|| self.page(ctx).composition());
        let needs_render = self.handle_message(ctx, msg);
        if old_composition.is_some_and(|old| old != self.page(ctx).composition()) {
            self.drawing.postpone(ctx);
        }
        if !self.is_loading() && !self.is_visit_cancelled.get() {
            self.loading_visit = None;
        }
        if needs_render {
            self.drawing.begin_render();
            self.before_render();
        }
        if self.drawing.postponement.is_some() {
            // The browser's history has its new entry already.
            self.sync_example_to_address(&ctx.props().script);
            return false;
        }
        needs_render
    }

    fn view(&self, ctx: &Context<App>) -> Html {
        translation::before_render();
        let page = self.page(ctx);
        let content = html! {
            <>
                { page.view(self.view_alerts()) }
                <div class="unseen" role="status">{ &self.announcer.text }</div>
            </>
        };
        let link = ctx.link().clone();
        let on_key = move |event: &KeyboardEvent, by_tab| keyboard::on_key(event, by_tab, &link);
        self.root.view(&page, content, on_key)
    }

    fn rendered(&mut self, ctx: &Context<App>, first: bool) {
        let Some(root) = self.root.element() else { return };
        frame::copy_layout(&root);
        self.end_render(ctx, &root);
        // Notify only after the render, because an element that is waiting for an example becomes visible when
        // notified.
        self.sync_example_to_address(&ctx.props().script);
        // The user's changes to the example may still be replaying.
        if !self.is_loading() && self.due_notices.example_opened.take() {
            ctx.props().script.notify("opened", &"example");
        }

        self.mark_played_line(&ctx.props().script);
        self.panels.scroll_to_new_content(&root, &self.drawing.scene);
        if let Some((width, _)) = self.appearance.sequence_size {
            self.panels
                .sequence_scroll
                .after_render(&root, &self.drawing.scene, width);
        } else if self.drawing.scene.sequence.is_some() {
            // The diagram is waiting for its size. The resize observer would report it only after an empty frame.
            queue::send(ctx.link(), Msg::Resized);
        }
        self.panels.focus.after_render(&root, &self.drawing.scene);

        if first {
            self.after_first_render(ctx, &root);
        }

        if std::mem::take(&mut self.due_notices.rendered) {
            ctx.props().script.notify("rendered", &());
        }
        self.viewport.observe_parts(&root);
    }

    fn destroy(&mut self, ctx: &Context<App>) {
        ctx.props().handle.mark_stopped();
        self.viewport.stop();
    }
}

impl App {
    fn page<'a>(&'a self, ctx: &'a Context<App>) -> Page<'a> {
        let lang = self.ui.locale.lang;
        let now_us = self.now().us;
        Page {
            ui: &self.ui,
            scene: &self.drawing.scene,
            servers: &self.drawing.servers,
            picture: &self.drawing.picture,
            now_us,
            seed: self.session.borrow().seed(),
            awaits_play: self.awaits_play,
            has_acted: self.reader.get().has_acted,
            invitation: self.invitation,
            appearance: self.appearance,
            panels: &self.panels,
            partitioning: self.partitioning,
            library: self.examples.library(lang),
            has_library_failed: self.examples.state == Loading::Failed,
            progress: self.job.progress().or_else(|| self.errands.shown()?.progress()),
            version: &ctx.props().options.version,
        }
    }

    /// Measures the playground, starts the listeners that need its element and tells the script that it is shown.
    fn after_first_render(&mut self, ctx: &Context<App>, root: &Element) {
        frame::measure(root, &self.drawing.scene, self.appearance.is_lecture);
        ctx.link().send_message(Msg::Resized);
        self.root.message_drag.start(root);
        self.viewport.start(root);
        ctx.props()
            .script
            .notify("shown", &PageLanguage::of(self.ui.locale.lang));
        if !self.alerts.problems.is_empty() {
            // Report the invalid attributes. The content still opens, with their default values.
            ctx.props()
                .script
                .notify("ignored", &self.join_problems(&self.alerts.problems));
        }
    }

    /// The open trace, or else the session.
    fn player(&self) -> RefMut<'_, dyn Player> {
        if let Ok(trace) = RefMut::filter_map(self.trace.borrow_mut(), Option::as_deref_mut) {
            return trace;
        }
        RefMut::map(self.session.borrow_mut(), |session| session as &mut dyn Player)
    }

    pub(crate) fn has_trace(&self) -> bool {
        self.trace.borrow().is_some()
    }

    pub(crate) fn scene(&self) -> &Scene {
        &self.drawing.scene
    }

    /// Applies an action. The script calls this between messages.
    pub(crate) fn act(&self, action: Action) {
        if action.moves_time() || action.changes_cluster() {
            self.errands.preparation.cancel();
        }
        if action.replaces_cluster() {
            self.reset_playback();
        }
        self.player().update(action);
    }

    /// Does something that is not the reader's work; see [`Session::set_scripted`].
    pub(crate) fn as_script<T>(&self, act: impl FnOnce() -> T) -> T {
        self.acting(true, act)
    }

    pub(crate) fn acting<T>(&self, is_scripted: bool, act: impl FnOnce() -> T) -> T {
        self.session.borrow_mut().set_scripted(is_scripted);
        let result = act();
        self.session.borrow_mut().set_scripted(false);
        result
    }

    pub(crate) fn claim_changes(&self) {
        self.session.borrow_mut().claim_changes();
    }

    pub(crate) fn act_for_script(&self, action: Action) {
        let changes_cluster = action.changes_cluster();
        if matches!(action, Action::SeekTo { .. }) {
            self.prepare_to_seek();
        }
        self.as_script(|| self.act(action));
        if changes_cluster {
            self.session.borrow_mut().forget_episode();
            self.note_crash();
        }
    }

    /// Gives a new cluster the opening, or only its result if the reader prefers reduced motion. Returns whether
    /// the cluster has one.
    pub(crate) fn start_opening(&self) -> bool {
        let mut session = self.session.borrow_mut();
        session.start_opening();
        self.plays_opening.set(session.is_opening_under_way());
        if reader::prefers_reduced_motion() {
            session.finish_opening();
        }
        self.plays_opening.get()
    }

    /// Returns the open trace to where it was opened. Returns whether there is one.
    pub(crate) fn rewind_trace(&self) -> bool {
        let mut trace = self.trace.borrow_mut();
        trace.iter_mut().for_each(|trace| trace.rewind_trace());
        trace.is_some()
    }

    /// Must be called before the script seeks.
    fn prepare_to_seek(&self) {
        if self.plays_opening.get() {
            self.session.borrow_mut().cancel_opening_write();
        }
    }

    /// Whether requested content is still being loaded or replayed.
    pub(crate) fn is_loading(&self) -> bool {
        self.job.is_running() || self.examples.has_pending()
    }

    /// Cancels what is loading because the user has chosen something else, and tells the script to stop waiting for it.
    fn abandon_opening(&self, script: &ElementScript) {
        if self.is_loading() {
            script.notify("abandoned", &());
        }
        self.cancel_loading();
    }

    /// Gives up whatever is still loading, so that the latest request wins instead of the slowest.
    pub(crate) fn cancel_loading(&self) {
        self.job.cancel();
        self.is_visit_cancelled.set(false);
        self.errands.script.cancel();
        self.examples.cancel_pending();
    }

    /// Like [`App::cancel_loading`], for a script that has stopped waiting. A late notice would end its next wait.
    pub(crate) fn cancel_loading_for_script(&self) {
        self.cancel_loading();
        self.due_notices.example_opened.set(false);
    }

    /// Prepares for a different history: closes the trace, and forgets what the reader did and how far time had run.
    fn reset_playback(&self) {
        self.trace.take();
        self.plays_opening.take();
        self.reader.take();
        self.drawing.ran_to_us.take();
    }

    /// Opens the history that a code describes. If `scope` is given, a long history is replayed as a job.
    pub(crate) fn open(&self, code: &str, scope: Option<&Scope<App>>) -> links::OpenedLink {
        self.cancel_loading();
        self.address.is_overridden.set(true);
        let runner = scope.map(|scope| self.job.begin(scope));
        let opened = links::open(&mut self.session.borrow_mut(), code, runner);
        if opened.is_valid {
            self.reset_playback();
        }
        opened
    }

    /// Lets the script read what is shown, or will be in the next frame.
    pub(crate) fn read<T>(&self, read: impl FnOnce(&Session, &Scene, Locale) -> T) -> T {
        let scene = self.player().scene();
        read(&self.session.borrow(), &scene, self.locale_for(&scene))
    }

    /// The code that [`App::open`] takes. Unlike [`App::read`], this builds no scene.
    pub(crate) fn code(&self) -> String {
        self.session.borrow().code()
    }

    fn locale_for(&self, scene: &Scene) -> Locale {
        scene.locale(Locale {
            names: self.names.get(),
            ..self.ui.locale
        })
    }

    pub(crate) fn now(&self) -> PaintTime {
        let [us, end_us] = self.player().time_us();
        PaintTime { us, end_us }
    }
}
