//! Handles the user's intents.
//!
//! Parts never change the app's state themselves; they send an [`Intent`]. An intent that wraps an [`Action`] goes to
//! the session or the open trace, through [`App::on_action`]. The others mostly change the view state or ask the
//! element's script for something, such as copying a link.

use std::rc::Rc;

use playground_text::problems;
use raft_playground::model::Selection;
use raft_playground::session::Action;
use raft_playground::trace;
use yew::prelude::*;

use super::drawing::Pace;
use super::examples::{self, Position};
use super::host::{ElementScript, PageLanguage};
use super::{App, Msg};
use crate::guide::story;
use crate::menus::share::ShareStatus;
use crate::menus::{help, menu};
use crate::page::frame;
use crate::page::options::{Theme, random_seed};
use crate::page::state::LanguageRequest;
use crate::ring::legend;
use crate::ui::solved::Solved;
use crate::ui::{Intent, Tab};

impl App {
    /// Handles one intent. Returns whether a render is needed, which it is unless an arm returns early. An arm that
    /// affects the scene has to fetch the new scene itself.
    pub(super) fn on_intent(&mut self, ctx: &Context<App>, intent: Intent) -> bool {
        let host = &ctx.props().host;
        match intent {
            Intent::Act(action) => return self.on_action(ctx, action),
            Intent::NewCluster => {
                self.problems = Rc::new([]);
                self.on_action(ctx, Action::Reset { seed: random_seed() });
            }
            Intent::ToggleLanguage => {
                self.appearance.next_lang = Some(LanguageRequest {
                    lang: self.ui.locale.lang.other(),
                    is_users_choice: true,
                });
                self.change_language(ctx);
            }
            Intent::ToggleTheme => self.toggle_theme(host),
            Intent::Help => {
                if let Some(root) = self.root.element() {
                    help::open(&root);
                }
            }
            Intent::OpenPopover => return !std::mem::replace(&mut self.panels.has_menus, true),
            Intent::OpenMenu(shape, at) => menu::open(&shape, at),
            Intent::ToggleLecture => self.toggle_lecture(ctx),
            Intent::Classroom(intent) => {
                self.on_lesson_intent(ctx, intent);
                self.refresh(ctx, Pace::Whole);
            }
            Intent::Tab(tab) => {
                self.panels.tab = tab;
                self.refresh(ctx, Pace::Whole);
            }
            Intent::OpenLegend => self.fill_legend(),
            Intent::Share(kind) => self.share(ctx, kind),
            // A trace cannot be partitioned.
            Intent::Draw(_) if self.drawing.scene.trace.is_some() => return false,
            Intent::Draw(draw) => {
                let before = self.partitioning;
                if let Some(action) = self.partitioning.update(draw, &self.drawing.picture.ring) {
                    self.ui.send(action);
                }
                return before != self.partitioning;
            }
            Intent::ShowCountdowns(is_on) => {
                self.appearance.has_countdowns = Some(is_on);
                self.refresh(ctx, Pace::Whole);
            }
            Intent::StartOver => host.notify("start-over", &()),
            Intent::DrawLine => self.partitioning.is_drawing_mode ^= true,
            // `side` has one bit for each server.
            Intent::ChooseSide(server) => self.partitioning.side ^= 1 << server,
            Intent::LogsFocused(index) => {
                self.panels.pointed = index;
                self.panels.log_scroll.focus_moved();
            }
            Intent::LogsScrolled => {
                let root = self.root.element();
                return root.is_some_and(|root| self.panels.log_scroll.measure(&root, self.drawing.is_rendering()));
            }
            Intent::StoryScrolled(list) => {
                let seen = story::Viewport::of(&list);
                return std::mem::replace(&mut self.panels.lines, seen) != seen;
            }
            Intent::PointAtLogIndex(pointed) => return std::mem::replace(&mut self.panels.pointed, pointed) != pointed,
            Intent::PointAtClause(clause) => self.panels.clause = clause,
            Intent::LoadExamples => self.update_examples(ctx, examples::Msg::Load),
            Intent::Search(query) => self.panels.query = query,
            Intent::OpenExample(id, step) => {
                self.update_examples(ctx, examples::Msg::Open(id.to_owned(), Position::at_step(step)));
            }
            Intent::OpenAnswer(id, question) => {
                let position = Position::at_step(1).answering(Some(question));
                self.update_examples(ctx, examples::Msg::Open(id.to_string(), position));
            }
            Intent::OpenClass => {
                self.session.get_mut().update(Action::Pause);
                host.notify("class", &());
                self.refresh(ctx, Pace::Whole);
            }
            Intent::EditExample => self.ask_for_editor(host, true),
            Intent::EditCluster => {
                let session = self.session.get_mut();
                let is_example = session.shows_example() && session.proof().is_none();
                self.ask_for_editor(host, is_example);
            }
            Intent::ForgetSolved => Solved::forget(),
            Intent::Cancel => self.cancel_job(host),
            Intent::CloseTrace => {
                self.trace.take();
                self.panels.tab = Tab::Story;
                host.setting_changed("trace", "");
                self.refresh(ctx, Pace::Whole);
            }
        }
        true
    }

    /// Applies an action, and updates playback, the selected tab and the address to match. Returns whether a render is
    /// needed.
    fn on_action(&mut self, ctx: &Context<App>, action: Action) -> bool {
        let host = &ctx.props().host;
        let changes_cluster = action.changes_cluster();
        if self.appearance.is_readonly && changes_cluster {
            return false;
        }

        // The "Copied" message refers to the previous state.
        self.panels.share_status = ShareStatus::Nothing;
        let pace = match action {
            Action::SeekTo { .. } => Pace::Seeking,
            _ => Pace::Whole,
        };
        let tab = self.tab_after(&action);

        self.prepare_to_leave(host, &action);

        // Applying the action consumes it, so classify it first.
        let can_start_playback = matches!(action, Action::WriteNext | Action::ReadNext | Action::Toggle { .. });
        let closes_outage = matches!(action, Action::CloseExample) && self.drawing.scene.example.is_none();
        let leaves_address = changes_cluster || closes_outage || matches!(action, Action::OpenOutage(_));
        // A click on a server focuses it first.
        let only_selects = matches!(action, Action::Mark { .. } | Action::Select(_));
        let resumes_playback = self.note_action(&action);

        self.act(action);
        if resumes_playback || self.awaits_play && can_start_playback {
            self.session.get_mut().update(Action::Play);
        }
        self.awaits_play &= only_selects;

        if let Some(tab) = tab {
            self.panels.tab = tab;
        }
        self.sync_options_to_address(host, leaves_address);
        self.show(ctx, pace)
    }

    /// If an action leaves what is on screen, remembers the way back and gives up what is still loading. This must run
    /// before the action is applied.
    fn prepare_to_leave(&mut self, host: &ElementScript, action: &Action) {
        // An example or an outage sets the reader's own cluster aside, together with its tab.
        let sets_cluster_aside = matches!(action, Action::OpenExample { .. } | Action::OpenOutage(_));
        if sets_cluster_aside && !self.drawing.scene.is_away && self.panels.tab != Tab::Example {
            self.panels.home_tab = self.panels.tab;
        }
        // The editor reopens its draft after every change, which must not add to the browser's history.
        if sets_cluster_aside && !self.panels.is_editing
            || matches!(action, Action::CloseExample | Action::Reset { .. })
        {
            self.announce_leaving(host);
        }
        if action.replaces_cluster() {
            self.abandon_opening(host);
        }
        // The reader has settled for the cluster that stands in for an example that failed to load.
        if action.changes_cluster() && self.examples.has_failed_to_open() {
            self.restoring = None;
        }
    }

    /// The tab that shows an action's result, if the action calls for one.
    fn tab_after(&self, action: &Action) -> Option<Tab> {
        let scene = &self.drawing.scene;
        match action {
            Action::OpenExample { .. } => Some(Tab::Example),
            Action::CloseExample if scene.is_away => Some(self.panels.home_tab),
            Action::CloseExample | Action::OpenOutage(_) => Some(Tab::Story),
            // For a trace, the example tab explains which guarantees are violated.
            Action::Select(Selection::Guarantees) if scene.trace.is_some() => Some(Tab::Example),
            _ => None,
        }
    }

    fn toggle_theme(&mut self, host: &ElementScript) {
        self.appearance.theme = if self.appearance.is_dark() {
            Theme::Light
        } else {
            Theme::Dark
        };
        host.setting_changed("theme", self.appearance.theme.name());
    }

    fn toggle_lecture(&mut self, ctx: &Context<App>) {
        self.appearance.is_lecture = !self.appearance.is_lecture;
        if let Some(root) = self.root.element() {
            frame::set_full_screen(&root, self.appearance.is_lecture);
        }
        // The layout changes even if the playground was already full screen.
        ctx.link().send_message(Msg::Resized);
    }

    fn fill_legend(&mut self) {
        self.panels.signs = Rc::default();
        let latest = match self.drawing.scene.trace {
            Some(_) => Vec::new(),
            None => self.session.get_mut().latest_messages(),
        };
        legend::add(&mut self.panels.signs, &self.drawing.scene, &latest);
    }

    /// Tells the element's script to share something of this kind, and gives it what it needs for that.
    fn share(&mut self, ctx: &Context<App>, kind: &str) {
        let content = match kind {
            "trace" => {
                let (recording, until) = self.session.get_mut().recorded();
                trace::write(&recording, until)
            }
            "clip" | "strip" | "element" => {
                let state = if self.drawing.scene.playing { "playing" } else { "" };
                self.act(Action::Pause);
                self.refresh(ctx, Pace::Whole);
                state.to_owned()
            }
            "table" => self.session.get_mut().table_query().unwrap_or_default(),
            _ => {
                self.panels.share_status = ShareStatus::Nothing;
                match &self.drawing.scene.example {
                    Some(open) if kind == "homework" => open.example.id.to_string(),
                    _ => self.example_address(),
                }
            }
        };
        ctx.props().host.notify("share", &[kind, &content]);
    }

    fn cancel_job(&self, host: &ElementScript) {
        self.job.cancel();
        // Point the address back at what is open, and stop scripts from waiting for `ready`.
        host.setting_changed("example", &self.address.example);
        host.setting_changed("state", "");
        host.error(&problems::cancelled().text(self.ui.locale));
    }

    /// Switches to the requested language. If its texts are missing, requests them and keeps the current language until
    /// they arrive.
    pub(super) fn change_language(&mut self, ctx: &Context<App>) {
        let Some(LanguageRequest { lang, is_users_choice }) = self.appearance.next_lang else {
            return;
        };
        let host = &ctx.props().host;
        if !playground_text::is_installed(lang) {
            host.ask_for_texts(lang);
            return;
        }
        self.appearance.next_lang = None;
        self.ui.locale.lang = lang;
        self.announcer.text = AttrValue::default();
        host.notify("lang", &PageLanguage::of(lang));
        if self.drawing.scene.example.is_some() {
            ctx.link().send_message(Msg::Examples(examples::Msg::Load));
        }
        if is_users_choice {
            host.setting_changed("lang", lang.tag());
        }
    }
}
