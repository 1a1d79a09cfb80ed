//! The page as a whole: its parts and their properties. `frame.css` lays them out.
//!
//! The app builds a [`Page`] for each render. The page keeps no state: it borrows the scene and the view [`state`], and
//! arranges the [`parts`] in one of three layouts. The *whole* layout, for `PartSet::ALL`, has the header, the ring,
//! the guide's tabs and the timeline. An embed that needs no panel beside its picture is a [`figure`]. Any other embed
//! is an [`article`]. On a phone, the page is a figure too while the reader follows an example.
//! [`Page::layout`] chooses.
//!
//! A hidden part is usually rendered as `Part::default()` instead of being left out; [`Part`] explains why.
//!
//! The *stage* holds the ring of servers and the buttons below it. The *guide* is the panel with tabs. The *transport*
//! holds the playback controls and the timeline, which has one *lane* per server. A *trace* is a run of another Raft
//! implementation, shown in place of the simulated cluster.

mod article;
pub(crate) mod classroom;
mod figure;
pub(crate) mod frame;
mod invitation;
pub(crate) mod moving_element;
pub(crate) mod options;
pub(crate) mod painter;
pub(crate) mod panels;
mod parts;
mod root_classes;
mod scrubbed_animation;
pub(crate) mod state;

use std::rc::Rc;

use playground_session::model::example::{ExampleKind, OpenExample};
use playground_session::model::library::Library;
use playground_session::model::sequence_options::PictureKind;
use playground_session::model::{Layer, Layers, LinkView, PartSet, Scene, ServerView, Target};
use playground_session::picture::Picture;
use playground_session::session::{SPEED_STEPS, TRACE_SPEED_STEPS};
use playground_text::{Text, cluster, controls, examples as words, practice, trace as trace_words};
use yew::prelude::*;

use crate::guide::{first_steps, picture_switch, tabs, trace};
use crate::menus::controls::RowState;
use crate::menus::{actions, header};
use crate::page::panels::Panels;
use crate::page::state::{Appearance, needs_ring_and_logs};
use crate::ring;
use crate::ring::invitation::Invitation;
use crate::ring::partition_line::Partitioning;
use crate::time::{lanes, transport};
use crate::ui::{Part, Tab, Ui};

#[derive(Clone, Copy, Debug, PartialEq)]
enum Layout {
    Whole,
    Figure,
    Article,
}

/// The layout and the pictures in it. A render that changes the composition is slow.
#[derive(PartialEq)]
pub(crate) struct Composition {
    body_key: String,
    main_picture: PictureKind,
    has_example: bool,
    shows_logs: bool,
    shows_sequence: bool,
}

/// Everything that one render shows.
pub(crate) struct Page<'a> {
    pub(crate) ui: &'a Ui,
    pub(crate) scene: &'a Scene,
    /// The scene's servers, without their moving parts.
    pub(crate) servers: &'a Rc<[ServerView]>,
    pub(crate) picture: &'a Picture,
    pub(crate) now_us: u64,
    pub(crate) seed: u64,
    /// Whether the first visit opened paused, and the reader has not done anything yet.
    pub(crate) awaits_play: bool,
    /// Whether the reader has changed the cluster.
    pub(crate) has_acted: bool,
    /// What an embed invites the reader to do, if its layout has nothing else for them yet.
    pub(crate) invitation: Invitation,
    pub(crate) appearance: Appearance,
    pub(crate) panels: &'a Panels,
    pub(crate) partitioning: Partitioning,
    /// The examples, once they are loaded.
    pub(crate) library: Option<&'a Rc<Library>>,
    pub(crate) has_library_failed: bool,
    /// The running job's progress.
    pub(crate) progress: Option<Text>,
    pub(crate) version: &'a Rc<str>,
}

impl Page<'_> {
    fn layout(&self) -> Layout {
        if self.is_phone_figure() {
            Layout::Figure
        } else if self.appearance.show == PartSet::ALL {
            Layout::Whole
        } else if self.fits_figure() {
            Layout::Figure
        } else {
            Layout::Article
        }
    }

    /// Whether the page shows an example as a figure. Acting on the cluster or opening another tab brings back the
    /// whole layout.
    fn is_phone_figure(&self) -> bool {
        let is_followed = |open: &OpenExample| open.is_followed() && open.example.has_captions();
        self.appearance.frame.is_phone
            && self.appearance.show == PartSet::ALL
            && self.switchable_picture().is_some()
            && self.scene.example.as_ref().is_some_and(is_followed)
            && self.tab() == Tab::Example
            && !self.is_editing()
    }

    fn tab(&self) -> Tab {
        self.appearance.shown_tab(self.panels, self.scene)
    }

    fn has_logs_below(&self) -> bool {
        self.appearance.has_logs_below(self.tab(), self.scene)
    }

    /// Whether the table below the guide has so many rows that they leave no room for pointers.
    fn has_squeezed_logs(&self) -> bool {
        self.has_logs_below() && !self.appearance.frame.fits_full_rows
    }

    /// The picture on screen, if the reader can choose another.
    fn switchable_picture(&self) -> Option<PictureKind> {
        self.appearance
            .offers_pictures(self.scene)
            .then(|| self.appearance.main_picture())
    }

    fn shows_logs(&self) -> bool {
        self.appearance.shows_logs(self.tab(), self.scene)
    }

    fn table_layers(&self) -> Layers {
        if self.appearance.is_full_page && self.tab() == Tab::Start {
            return self.appearance.layers.for_newcomers().with(Layer::Values);
        }
        let layers = self.appearance.layers;
        // Pointers that move would compete with an example's lines. An example about them asks for the table.
        let is_followed = self.scene.example.as_ref().is_some_and(OpenExample::is_followed);
        let would_compete = is_followed
            && self.has_logs_below()
            && self.switchable_picture().is_some()
            && !needs_ring_and_logs(self.scene);
        if would_compete {
            layers.for_newcomers()
        } else if self.has_squeezed_logs() {
            layers.for_newcomers().with(Layer::Values)
        } else {
            layers
        }
    }

    fn fits_figure(&self) -> bool {
        self.appearance.fits_figure(self.panels, self.scene)
    }

    /// Whether the log table has no ring beside it.
    fn is_lone_table(&self) -> bool {
        self.appearance.replacement == Some(PictureKind::Logs)
            || (!self.appearance.show.has(PartSet::RING) && self.fits_figure())
    }

    fn is_captioned_figure(&self) -> bool {
        self.layout() == Layout::Figure && self.has_stops()
    }

    fn has_stops(&self) -> bool {
        let open = self.scene.example.as_ref();
        self.appearance.show.has_captions() && open.is_some_and(|open| open.example.has_captions())
    }

    fn is_editing(&self) -> bool {
        self.panels.is_editing && self.appearance.can_edit()
    }

    /// The key forces a new body when the parts or the layout change: Yew 0.23 panics if some children are added and
    /// others removed at once.
    pub(crate) fn body_key(&self) -> String {
        format!("{}{:?}", article::shown_parts(self).0, self.layout())
    }

    pub(crate) fn composition(&self) -> Composition {
        Composition {
            body_key: self.body_key(),
            main_picture: self.appearance.main_picture(),
            has_example: self.scene.example.is_some(),
            shows_logs: self.shows_logs() || self.tab() == Tab::Logs,
            shows_sequence: self.appearance.shows_sequence(self.tab()),
        }
    }

    /// The playground's content. `notes` appear below the header.
    pub(crate) fn view(&self, notes: Html) -> Html {
        let show = self.appearance.show;
        let is_full_page = self.appearance.is_full_page;
        let layout = self.layout();
        let key = self.body_key();
        let role = if is_full_page { "main" } else { "group" };
        let label = controls::title().text(self.ui.locale);
        let body = match layout {
            Layout::Whole => self.whole_layout(),
            Layout::Figure => figure::view(self),
            Layout::Article => article::view(self),
        };
        html! {
            <>
                if show == PartSet::ALL { { self.header().html() } }
                { notes }
                <div {key} class="body" {role} aria-label={label}>{ body }</div>
                { parts::menus::server(self).html() }
                <div class="popover" id="signs" popover="auto">{ parts::legend(self).html() }</div>
                { parts::menus::help(self).html() }
                { parts::menus::hand_in_form(self).unwrap_or_default().html() }
                // `web/teaching/class.js` fills this in.
                <dialog class="class" />
                // `web/clips/clip.js` fills this in.
                <dialog class="clip" />
            </>
        }
    }

    fn header(&self) -> Part {
        let props = header::Props {
            warning: self.scene.cluster.warning(),
            is_paced: self.scene.is_paced,
            dark: self.appearance.is_dark(),
            full_page: self.appearance.is_full_page,
            menus: header::Menus {
                lesson: parts::menus::lesson(self),
                examples: self.lazy_menu("examples", parts::menus::examples),
                share: self.lazy_menu("share", parts::menus::share),
                settings: self.lazy_menu("settings", parts::menus::settings),
                rules: self.lazy_menu("rules", parts::menus::rules),
            },
            ui: self.ui.clone(),
        };
        Part::new(header::view, props)
    }

    /// A menu's content, which stays empty until the user first opens it.
    fn lazy_menu(&self, id: &str, content: fn(&Page) -> Part) -> Part {
        if self.panels.opened_menus.contains(id) {
            content(self)
        } else {
            Part::default()
        }
    }

    /// The body of the whole layout: everything below the header.
    fn whole_layout(&self) -> Html {
        let tab = self.tab();
        let tabs = self.tab_bar_props(tab);
        let logs = (self.has_logs_below() || tab == Tab::Logs).then(|| parts::logs(self));
        let has_buttons = true;
        html! {
            <>
                { self.stage(self.actions(has_buttons).html()) }
                { Part::new(tabs::view, tabs).html() }
                { self.guide(tab).html() }
                if tab == Tab::Sequence {
                    <div class="sequence-tab">{ parts::sequence(self).html() }</div>
                }
                { logs.unwrap_or_default().html() }
                // `web/teaching/editor.js` fills this in.
                <section class="editor" />
                { self.open_panels() }
                { self.transport().html() }
            </>
        }
    }

    fn tab_bar_props(&self, tab: Tab) -> tabs::Props {
        let scene = self.scene;
        let frame = self.appearance.frame;
        tabs::Props {
            tab,
            frame,
            has_first_steps: self.appearance.is_full_page,
            example: self.example_tab_label(),
            picture: self.switchable_picture(),
            has_picture_switch: !self.has_wide_stage(),
            has_rules: scene.trace.is_none(),
            has_script: self.is_editing() && !frame.has_editor_column,
            is_editing: self.is_editing(),
            verdict: parts::guide::verdict(self),
            ui: self.ui.clone(),
        }
    }

    /// The label of `Tab::Example`, which shows a trace's guarantees, a puzzle or an example. `None` if none is open.
    fn example_tab_label(&self) -> Option<Text> {
        if self.scene.trace.is_some() {
            return Some(trace_words::guarantees());
        }
        match self.scene.example.as_ref()?.kind {
            ExampleKind::Puzzle => Some(practice::puzzle()),
            ExampleKind::Plain | ExampleKind::Tour => Some(words::example()),
        }
    }

    /// The ring, with the row of actions below it. On the whole page, an example's other pictures go here too.
    fn stage(&self, actions: Html) -> Html {
        let is_whole = self.appearance.show == PartSet::ALL;
        let picture = if is_whole {
            self.appearance.main_picture()
        } else {
            PictureKind::Ring
        };
        let has_logs = is_whole && self.appearance.has_logs_on_stage(self.scene);
        let other = match picture {
            PictureKind::Sequence => parts::sequence(self),
            _ if has_logs => parts::logs(self),
            _ => Part::default(),
        };
        let class = classes!(
            "stage",
            (has_logs && picture == PictureKind::Ring).then_some("with-table")
        );
        html! {
            <section {class} tabindex="-1" role="group" aria-label={controls::cluster().text(self.ui.locale)}>
                if picture == PictureKind::Ring { { self.ring() } }
                { other.html() }
                { parts::menus::conditions(self).html() }
                { parts::menus::rule_off(self).unwrap_or_default().html() }
                { parts::zone_bar(self).unwrap_or_default().html() }
                { actions }
            </section>
        }
    }

    fn ring(&self) -> Html {
        let Page { scene, ui, servers, .. } = *self;
        let class = classes!("picture", self.partitioning.is_drawing_mode.then_some("draws"));
        let ring = self.ring_props();
        let upper_layers = ring::UpperLayers {
            picture: self.picture.clone(),
            servers: servers.clone(),
            zones: scene.zones.clone(),
            ui: ui.clone(),
        };

        html! {
            <div {class}>
                { Part::new(ring::view, ring).html() }
                { invitation::label(self).unwrap_or_default().html() }
                { parts::partition_line(self).html() }
                { Part::new(ring::upper_layers, upper_layers).html() }
                { parts::clients(self).unwrap_or_default().html() }
                if self.partitioning.is_drawing_mode {
                    <p class="draw-hint" role="status">{ cluster::draw_line_now().text(ui.locale) }</p>
                }
            </div>
        }
    }

    fn ring_props(&self) -> ring::Props {
        let Page { scene, ui, servers, .. } = *self;
        // The first steps point at the leader when they invite the reader to click it.
        let invited = match self.panels.tab {
            Tab::Start => first_steps::invited_leader(scene),
            _ => None,
        };
        let highlight = self.picture.pointed_at(scene);
        let open = scene.example.as_ref();
        ring::Props {
            picture: self.picture.clone(),
            pointed: highlight.targets().chain(invited.map(Target::Server)).collect(),
            servers: servers.clone(),
            links: scene.links.clone(),
            zones: scene.zones.clone(),
            selection: scene.selection,
            marked: scene.marked,
            is_figure: self.layout() == Layout::Figure && !self.is_phone_figure(),
            is_puzzle: open.is_some_and(|open| open.kind == ExampleKind::Puzzle),
            ui: ui.clone(),
        }
    }

    /// The row below the ring. A trace always has one, for choosing a run. Otherwise the row holds the cluster's
    /// buttons, if the layout wants them (`has_buttons`) and their layer is on.
    fn actions(&self, has_buttons: bool) -> Part {
        match &self.scene.trace {
            Some(open) => Part::new(trace::summary, (open.clone(), self.ui.clone())),
            None if has_buttons && self.appearance.layers.has(Layer::Actions) => {
                let props = actions::Props {
                    state: self.row_state(),
                    presets: self.lazy_menu("partition", parts::menus::presets),
                    more: self.lazy_menu("more", parts::menus::more_actions),
                    picture_switch: self.picture_switch_below_picture().unwrap_or_default(),
                };
                Part::new(actions::view, props)
            }
            None => Part::default(),
        }
    }

    /// Whether the row below the picture has room for the choice of picture. Otherwise the tabs have it.
    fn has_wide_stage(&self) -> bool {
        /// The row's width with two leaders, when it has the most buttons.
        const WIDTH_MIN_PX: f64 = 505.0;
        self.layout() == Layout::Whole && self.appearance.has_actions() && self.appearance.stage_width >= WIDTH_MIN_PX
    }

    fn picture_switch_below_picture(&self) -> Option<Part> {
        let picture = self.switchable_picture().filter(|_| self.has_wide_stage())?;
        let view = |(picture, ui): &(PictureKind, Ui)| picture_switch::view(*picture, ui);
        Some(Part::new(view, (picture, self.ui.clone())))
    }

    /// Whether an embed has cut links, but not the row of actions with its Heal button.
    fn needs_heal_button(&self) -> bool {
        let is_cut = self.scene.links.iter().any(LinkView::is_cut);
        is_cut && !self.appearance.is_readonly && !self.appearance.has_actions()
    }

    fn row_state(&self) -> RowState {
        let shows_countdowns = self.appearance.layers.has(Layer::Countdowns);
        RowState::of(self.scene, self.partitioning.is_drawing_mode, shows_countdowns, self.ui)
    }

    /// The content of a guide tab. It is empty for the logs, the diagram and the editor, which `whole_layout` renders.
    fn guide(&self, tab: Tab) -> Part {
        match tab {
            Tab::Start => parts::guide::first_steps(self),
            Tab::Story => parts::guide::story(self),
            Tab::Example if let Some(open) = &self.scene.trace => {
                Part::new(trace::violations, (open.clone(), self.ui.clone()))
            }
            Tab::Example => parts::guide::example_or_puzzle(self).unwrap_or_default(),
            Tab::Rules => parts::guide::clauses(self).unwrap_or_default(),
            Tab::Logs | Tab::Sequence | Tab::Script => Part::default(),
        }
    }

    /// The open panels: a lesson, which sits above the guide, and overlays such as the details and the branches.
    fn open_panels(&self) -> Html {
        let panels = [
            parts::panels::lesson(self),
            Some(parts::panels::details(self)),
            parts::panels::guarantees(self),
            parts::panels::failures(self),
            parts::panels::branches(self),
            parts::panels::prediction(self),
            parts::panels::progress(self),
            parts::pointer(self),
        ];
        html! { <>{ for panels.map(|panel| panel.unwrap_or_default().html()) }</> }
    }

    fn transport(&self) -> Part {
        let scene = self.scene;
        let props = transport::Props {
            playing: scene.playing,
            slowdown_milli: scene.slowdown_milli,
            is_paced: scene.is_paced,
            speed_steps: match scene.trace {
                Some(_) => TRACE_SPEED_STEPS,
                None => SPEED_STEPS,
            },
            lanes: self.lanes(),
            history: lanes::History {
                stretches: parts::past_lanes(self),
                marks: parts::marks(self),
            },
            future_us: scene.future_us,
            branches: scene.branches,
            shows_branches: scene.branch_list.is_some(),
            is_in_article: self.appearance.show != PartSet::ALL,
            ui: self.ui.clone(),
        };
        Part::new(transport::view, props)
    }

    fn lanes(&self) -> lanes::Props {
        lanes::Props {
            lanes: self.scene.lanes.clone(),
            marks: self.scene.marks.clone(),
            span_us: self.scene.span_us,
            ui: self.ui.clone(),
        }
    }
}
