//! The messages that the app receives, and their dispatch.
//!
//! Messages come from the user, the frame loop, the browser's observers, a *job* (long work, such as replaying a link)
//! and *the script*, which is the custom element's JavaScript. The app reports back to the script through `script`.
//! *Problems* are the error messages that the page shows.
//!
//! After a seek, the ring is rendered first and the page's other *parts* catch up one by one; see `drawing.rs`.

use std::rc::Rc;

use playground_session::lesson::LinkTarget;
use playground_session::model::Scene;
use playground_session::session::{Action, Player, Session};
use playground_text::{Text, problems};
use wasm_bindgen::JsValue;
use web_sys::Blob;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::drawing::{Pace, Phase};
use super::element_script::ElementScript;
use super::viewport_observer::ViewportChange;
use super::{App, AttributeChange, editor, examples, files, frames, job, traces};
use crate::menus::share::ShareStatus;
use crate::page::classroom::Experiment;
use crate::page::frame;
use crate::ring::canvas_renderer::CanvasRenderer;
use crate::ui::{Intent, Tab};

pub(crate) enum Msg {
    Frame(frames::Elapsed),
    User(Intent),
    /// The script has changed the session, or the document was hidden or shown.
    Refresh,
    /// The script has started playback.
    Play,
    /// The script has moved the timeline.
    TimeMoved,
    /// After a seek, there is time to render the next part.
    CatchUp,
    /// The scene has been built, and its next part should be rendered.
    RenderNextPart,
    /// A postponed render is due.
    RenderDue,
    /// The script has changed an attribute.
    AttributeChanged(AttributeChange),
    /// Whether the requested language's texts have loaded.
    TextsArrived(bool),
    /// Whether the playground is in the viewport.
    OnScreen(bool),
    /// A web worker is ready to draw the ring's canvas.
    RenderInWorker(CanvasRenderer),
    /// Whether the element is in a document.
    Connected(bool),
    /// The live region is ready for the next announcement.
    AnnouncerReady,
    /// The playground or its ring has been resized.
    Resized,
    /// Another example is open, or other parts are shown.
    LookChanged,
    /// The host page's scale or the screen's resolution may have changed.
    Rescaled,
    /// The color behind the playground has changed.
    Recolored,
    /// The log table shows this scene, and the browser has laid it out while it was idle.
    LogsRendered(Rc<Scene>),
    Examples(examples::Msg),
    /// The script has started the example or the trace over.
    Reopened,
    /// The script wants to know when the effects of its earlier calls are in the document.
    ConfirmRender,
    Editor(editor::Msg),
    /// Detects the type of a file from `traces.js` and opens the file.
    OpenFile(JsValue),
    /// Reads a trace from a `TraceSource` created by `traces.js`.
    ReadTrace(JsValue),
    TraceOpened(Box<dyn Player>),
    /// A link's replayed history, and any problem with it.
    Replayed(Box<Session>, Option<Text>),
    Progress(job::Progress),
    /// The history that this action needs has been simulated. There is no action if that history has gone.
    Prepared(Option<Action>),
    /// The history that this moment of a lesson needs has been simulated.
    MomentPrepared(LinkTarget),
    ExperimentPrepared(Experiment),
    TraceWritten(Blob),
    /// A script for the editor.
    ScriptWritten(String),
    /// The job has failed, or a file could not be loaded.
    Failed(Text),
    Shared(ShareStatus),
    /// A file is missing because a newer build has been published.
    Outdated,
}

impl From<Intent> for Msg {
    fn from(intent: Intent) -> Msg {
        Msg::User(intent)
    }
}

impl From<job::Progress> for Msg {
    fn from(progress: job::Progress) -> Msg {
        Msg::Progress(progress)
    }
}

impl From<ViewportChange> for Msg {
    fn from(change: ViewportChange) -> Msg {
        match change {
            ViewportChange::OnScreen(is_on_screen) => Msg::OnScreen(is_on_screen),
            ViewportChange::Visibility => Msg::Refresh,
            ViewportChange::FrameSize => Msg::Resized,
            ViewportChange::LogsSize => Msg::User(Intent::LogsScrolled),
            ViewportChange::StorySize(list) => Msg::User(Intent::StoryScrolled(list)),
        }
    }
}

impl App {
    /// Handles one message. Returns whether a render is needed.
    pub(super) fn handle_message(&mut self, ctx: &Context<App>, msg: Msg) -> bool {
        let script = &ctx.props().script;
        match msg {
            // These messages decide for themselves whether a render is needed.
            Msg::User(intent) => return self.on_intent(ctx, intent),
            Msg::Frame(elapsed) => return self.on_frame(ctx, elapsed),
            Msg::Refresh => return self.refresh_and_paint(ctx, Pace::Whole),
            Msg::TimeMoved => return self.refresh_and_paint(ctx, Pace::Seeking),
            Msg::CatchUp => {
                self.catch_up(ctx);
                return false;
            }
            Msg::RenderNextPart => {
                // Another render may have started or finished since this message was sent.
                let is_still_behind = self.drawing.phase == Phase::Behind;
                return is_still_behind && self.refresh(ctx, Pace::CatchingUp);
            }
            Msg::LogsRendered(scene) => {
                self.after_logs_render(&scene);
                return false;
            }
            Msg::Play => {
                // Time normally stops off screen. The script's request overrides that until the playground is seen.
                self.viewport.is_asked_to_play = !self.viewport.is_on_screen;
                return self.refresh_and_paint(ctx, Pace::Whole);
            }
            Msg::AnnouncerReady => return self.announcer.resume(),
            Msg::Resized => {
                let Some(root) = self.root.element() else { return false };
                let old_width = self.appearance.sequence_width();
                let had_room_for_two = self.appearance.fits_two_pictures;
                let has_new_layout = self.appearance.measure(&root, &self.drawing.scene);
                if self.appearance.fits_two_pictures != had_room_for_two {
                    self.refresh(ctx, Pace::Whole);
                }
                // A narrower diagram wraps its labels, and so needs more height.
                if (self.appearance.sequence_width() - old_width).abs() >= 1.0 {
                    self.fit_sequence(&root);
                }
                return has_new_layout;
            }
            Msg::LookChanged => {
                if let Some(root) = self.root.element() {
                    self.fit_sequence(&root);
                    // The full page replaces no image.
                    if !self.appearance.is_full_page {
                        frame::set_caption_room(&root, &self.drawing.scene, self.ui.locale);
                    }
                }
                return false;
            }
            Msg::Rescaled => {
                self.drawing.painter.rescale();
                return false;
            }
            Msg::Recolored => {
                self.drawing.painter.recolor();
                return false;
            }
            Msg::OnScreen(is_on_screen) => {
                self.viewport.is_on_screen = is_on_screen;
                if is_on_screen {
                    // The override from `Msg::Play` ends here.
                    self.viewport.is_asked_to_play = false;
                }
                return self.refresh_and_paint(ctx, Pace::Whole);
            }
            Msg::Connected(is_connected) => {
                self.viewport.is_connected = is_connected;
                if is_connected && let Some(root) = self.root.element() {
                    self.viewport.start(&root);
                }
                return self.refresh_and_paint(ctx, Pace::Whole);
            }

            // The remaining messages change some state, and the whole scene is then fetched and rendered.
            Msg::RenderDue => self.drawing.postponement = None,
            Msg::RenderInWorker(worker) => self.drawing.painter.render_in_worker(worker),
            Msg::AttributeChanged(change) => self.on_attribute(ctx, change),
            Msg::TextsArrived(have_loaded) => self.on_texts_arrived(ctx, have_loaded),
            Msg::Reopened => self.panels.tab = Tab::Example,
            Msg::Examples(msg) => {
                if let examples::Msg::Open(..) | examples::Msg::Play(..) | examples::Msg::Resume(..) = msg {
                    self.root.is_led_by_user.set(false);
                }
                self.update_examples(ctx, msg);
            }
            Msg::Editor(msg) => self.update_editor(ctx, msg),
            Msg::OpenFile(file) => spawn_local(files::identify(file, self.job.begin(ctx.link()))),
            Msg::ReadTrace(source) => {
                self.cancel_loading();
                spawn_local(traces::read(source, self.job.begin(ctx.link())));
            }
            Msg::TraceOpened(player) => self.on_trace_opened(script, player),
            Msg::Progress(job::Progress { is_first }) => {
                if is_first && (self.job.is_running() || self.editor.is_playing_draft()) {
                    // Pause the cluster that the job's result will replace.
                    self.session.get_mut().update(Action::Pause);
                }
                script.notify("busy", &());
            }
            Msg::Prepared(action) => {
                if let Some(action) = action {
                    self.on_prepared(ctx, &action);
                }
            }
            Msg::MomentPrepared(target) => self.open_target(ctx, target),
            Msg::ExperimentPrepared(experiment) => {
                if let Some(action) = self.resume_experiment(ctx, &experiment) {
                    self.on_action(ctx, &action);
                }
            }
            Msg::TraceWritten(file) => script.notify_with("trace-file", &file),
            Msg::ScriptWritten(source) => script.notify("edit", &["", &source]),
            Msg::Replayed(session, problem) => {
                let is_scripted = session.is_scripted();
                self.acting(is_scripted, || self.session.borrow_mut().replace_with(*session));
                self.report_problems(ctx, problem.into_iter().collect());
                script.notify("opened", &"recording");
            }
            Msg::Failed(problem) => self.on_opening_failed(ctx, problem),
            Msg::Shared(status) => self.panels.share_status = status,
            Msg::ConfirmRender => self.due_notices.rendered = true,
            Msg::Outdated => self.alerts.is_outdated = true,
        }
        self.refresh(ctx, Pace::Whole);
        true
    }

    /// Switches to the requested language, or gives up the request if its texts could not be loaded.
    fn on_texts_arrived(&mut self, ctx: &Context<App>, have_loaded: bool) {
        if !have_loaded {
            self.appearance.next_lang = None;
            self.report_problems(ctx, Rc::new([problems::language_not_loaded()]));
            return;
        }
        // The error from an earlier attempt no longer applies.
        if *self.alerts.problems == [problems::language_not_loaded()] {
            self.alerts.clear_problems();
        }
        self.change_language(ctx);
    }

    /// Tells the script that nothing was opened, and shows the user why, along with any note about the file.
    fn on_opening_failed(&mut self, ctx: &Context<App>, problem: Text) {
        ctx.props().script.notify("unopened", &());
        let note = self.examples.file_note.take();
        self.alerts.opening_problems = [problem].into_iter().chain(note).collect();
        self.report_problems(ctx, Rc::clone(&self.alerts.opening_problems));
    }

    /// Shows a trace in place of the session, which is paused and kept.
    fn on_trace_opened(&mut self, script: &ElementScript, player: Box<dyn Player>) {
        self.trace.replace(Some(player));
        self.session.get_mut().interrupt_wait();
        self.session.get_mut().update(Action::Pause);
        self.alerts.clear_problems();
        self.panels.tab = Tab::Example;
        self.awaits_play = false;
        script.notify("opened", &"trace");
    }
}
