//! Handles the user's intents.
//!
//! Components never change the app's state themselves; they send an [`Intent`]. An intent that wraps an [`Action`] goes
//! to the session or the open trace, through [`App::on_action`]. The others mostly change the view state or ask the
//! *script*, the custom element's JavaScript, for something, such as copying a link.

use std::rc::Rc;

use playground_session::session::Action;
use playground_text::problems;
use yew::prelude::*;

use super::drawing::Pace;
use super::element_script::{ElementScript, PageLanguage};
use super::examples::{self, Position};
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
    /// affects the scene has to fetch the new scene itself, with `refresh`.
    pub(super) fn on_intent(&mut self, ctx: &Context<App>, intent: Intent) -> bool {
        let script = &ctx.props().script;
        match intent {
            // A seek from a link or a script does not go far beyond the end, and what follows it relies on its result.
            Intent::Act(action @ Action::SeekTo { .. }) => return self.on_action(ctx, &action),
            Intent::Act(action) => return self.prepare_and_act(ctx, action),
            Intent::SeekInSlices(us) => return self.prepare_and_act(ctx, Action::SeekTo { us }),
            Intent::NewCluster => {
                self.on_action(ctx, &Action::Reset { seed: random_seed() });
            }
            Intent::ToggleLanguage => {
                self.appearance.next_lang = Some(LanguageRequest {
                    lang: self.ui.locale.lang.other(),
                    is_users_choice: true,
                });
                self.change_language(ctx);
            }
            Intent::ToggleTheme => self.toggle_theme(script),
            Intent::Help => {
                if let Some(root) = self.root.element() {
                    help::open(&root);
                }
            }
            Intent::OpenPopover(id) => {
                let is_first_time = self.panels.opened_menus.insert(id);
                self.prepare_search();
                return is_first_time;
            }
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
            Intent::Share(kind) => self.share(ctx, kind, self.keeps_solution(kind)),
            Intent::SaveTrace => self.save_trace(ctx),
            Intent::HandIn => {
                let keeps_solution = false;
                self.share(ctx, "link", keeps_solution);
            }
            Intent::ToggleSharedSolution => self.panels.toggle_shared_solution(&self.drawing.scene),
            // A trace cannot be partitioned.
            Intent::Draw(_) if self.drawing.scene.trace.is_some() => return false,
            // The user is drawing a partition line across the ring.
            Intent::Draw(gesture) => {
                let before = self.partitioning;
                if let Some(action) = self.partitioning.update(gesture, &self.drawing.picture.ring) {
                    self.ui.send(action);
                }
                return before != self.partitioning;
            }
            Intent::ShowCountdowns(is_on) => {
                self.appearance.has_countdowns = Some(is_on);
                self.refresh(ctx, Pace::Whole);
            }
            Intent::ChoosePicture(picture) => {
                self.appearance.chosen_picture = Some(picture);
                self.refresh(ctx, Pace::Whole);
            }
            Intent::StartOver => script.notify("start-over", &()),
            Intent::ToggleLineDrawing => self.partitioning.is_drawing_mode = !self.partitioning.is_drawing_mode,
            // Moves the server to the partition's other side. `side` has one bit for each server.
            Intent::ChooseSide(server) => self.partitioning.side ^= 1 << server,
            Intent::LogsFocused(index) => {
                self.panels.pointed_index = index;
                self.panels.log_scroll.note_focus_moved();
            }
            Intent::LogsScrolled => {
                let root = self.root.element();
                return root.is_some_and(|root| self.panels.log_scroll.measure(&root, self.drawing.is_rendering()));
            }
            Intent::StoryScrolled(list) => {
                return set_if_changed(&mut self.panels.story_viewport, story::Viewport::of(&list));
            }
            Intent::PointAtLogIndex(pointed) => return set_if_changed(&mut self.panels.pointed_index, pointed),
            Intent::PointAtClause(clause) => self.panels.pointed_clause = clause,
            Intent::LoadExamples => self.update_examples(ctx, examples::Msg::Load),
            Intent::Search(query) => self.panels.query = query,
            Intent::OpenExample(id, stop_number) => {
                self.update_examples(
                    ctx,
                    examples::Msg::Open(id.to_owned(), Position::at_stop_number(stop_number)),
                );
            }
            Intent::OpenAnswer(id, question) => {
                let position = Position::at_stop_number(1).answering(Some(question));
                self.update_examples(ctx, examples::Msg::Open(id.to_string(), position));
            }
            Intent::OpenClass => {
                self.session.get_mut().update(Action::Pause);
                script.notify("class", &());
                self.refresh(ctx, Pace::Whole);
            }
            Intent::EditExample => {
                let is_example = true;
                self.ask_for_editor(ctx, is_example);
            }
            Intent::EditCluster => {
                let session = self.session.get_mut();
                // After a move in a puzzle (`proof` encodes the moves), edit the user's history instead of the puzzle.
                let is_example = session.shows_example() && session.proof().is_none();
                self.ask_for_editor(ctx, is_example);
            }
            Intent::NewFigure => script.notify("new-figure", &()),
            Intent::EraseProgress => Solved::erase(),
            Intent::RestoreProgress => Solved::restore(),
            Intent::Cancel if self.job.progress().is_some() => self.cancel_job(script),
            Intent::Cancel => {
                self.errands.shown().inspect(|job| job.cancel());
                // A seek stops where it has got to.
                self.refresh(ctx, Pace::Whole);
            }
            Intent::CloseTrace => self.close_trace(ctx),
        }
        true
    }

    fn toggle_theme(&mut self, script: &ElementScript) {
        self.appearance.theme = if self.appearance.is_dark() {
            Theme::Light
        } else {
            Theme::Dark
        };
        script.report_setting("theme", self.appearance.theme.name());
    }

    fn toggle_lecture(&mut self, ctx: &Context<App>) {
        self.appearance.is_lecture = !self.appearance.is_lecture;
        if let Some(root) = self.root.element() {
            frame::set_full_screen(&root, self.appearance.is_lecture);
        }
        // The layout changes even if the playground was already full screen.
        ctx.link().send_message(Msg::Resized);
    }

    /// Rebuilds the legend from the symbols in the current scene and the latest messages.
    fn fill_legend(&mut self) {
        self.panels.legend_signs = Rc::default();
        let latest = match self.drawing.scene.trace {
            Some(_) => Vec::new(),
            None => self.session.get_mut().latest_messages(),
        };
        legend::add(&mut self.panels.legend_signs, &self.drawing.scene, &latest);
    }

    /// Whether the links that the command `kind` makes have a custom puzzle's solution.
    fn keeps_solution(&self, kind: &str) -> bool {
        let is_ticked = self.panels.includes_solution(&self.drawing.scene);
        match kind {
            // A file keeps everything.
            "save" => true,
            // The reader goes on in another tab, and can still watch the solution there unless the link has moves.
            "full" => is_ticked.is_some(),
            _ => is_ticked == Some(true),
        }
    }

    /// Asks the script to run the command `kind` of `share.js`, such as "link" or "svg". Each command takes one string,
    /// whose meaning depends on the command.
    fn share(&mut self, ctx: &Context<App>, kind: &str, keeps_solution: bool) {
        let content = match kind {
            "clip" | "strip" | "element" => {
                // These open a dialog. Pause for it, and tell the script whether playback was running.
                let state = if self.drawing.scene.playing { "playing" } else { "" };
                self.act(Action::Pause);
                self.refresh(ctx, Pace::Whole);
                state.to_owned()
            }
            // The query string for a link to the failure table.
            "table" => self.session.get_mut().table_query().unwrap_or_default(),
            // The open example: only its ID for homework, and otherwise its address.
            _ => {
                self.panels.share_status = ShareStatus::Nothing;
                match &self.drawing.scene.example {
                    Some(open) if kind == "homework" => open.example.id.to_string(),
                    _ => self.example_address(),
                }
            }
        };
        ctx.props().script.notify("share", &(kind, content, keeps_solution));
    }

    /// Returns from a trace to the simulated cluster.
    fn close_trace(&mut self, ctx: &Context<App>) {
        self.trace.take();
        self.panels.tab = Tab::Story;
        ctx.props().script.report_setting("trace", "");
        self.refresh(ctx, Pace::Whole);
    }

    /// Cancels the slow operation in progress, such as opening an example or a link.
    fn cancel_job(&self, script: &ElementScript) {
        self.is_visit_cancelled.set(self.loading_visit.is_some());
        self.job.cancel();
        // Point the address back at what is open, and stop scripts from waiting for `ready`.
        script.report_setting("example", &self.address.example);
        script.report_setting("state", "");
        script.report_error(&problems::cancelled().text(self.ui.locale));
    }

    /// Switches to the requested language. If its texts are missing, requests them and keeps the current language until
    /// they arrive.
    pub(super) fn change_language(&mut self, ctx: &Context<App>) {
        let Some(LanguageRequest { lang, is_users_choice }) = self.appearance.next_lang else {
            return;
        };
        let script = &ctx.props().script;
        if !playground_text::is_installed(lang) {
            script.ask_for_texts(lang);
            return;
        }

        self.appearance.next_lang = None;
        self.ui.locale.lang = lang;
        self.postpone_render(ctx);
        // The last announcement for screen readers is in the old language.
        self.announcer.text = AttrValue::default();
        script.notify("lang", &PageLanguage::of(lang));
        // Each language has its own file of examples.
        if self.drawing.scene.example.is_some() {
            ctx.link().send_message(Msg::Examples(examples::Msg::Load));
        }
        if is_users_choice {
            script.report_setting("lang", lang.tag());
        }
    }
}

/// Stores a value. Returns whether it differs from the old one.
fn set_if_changed<T: Copy + PartialEq>(field: &mut T, value: T) -> bool {
    std::mem::replace(field, value) != value
}
