//! The header: the playground's name and its menus. Menus that a newcomer doesn't need open from the main menu, and get
//! their own buttons only while they are in use.
//!
//! Each menu is a button and a [`popover`] with an ID. The header renders the buttons whether or not they are needed,
//! and the style sheets hide some of them, depending on the width and the mode. The main menu opens a hidden button's
//! popover by its ID. Except for the main menu, the contents arrive as [`Part`]s, which re-render only when their own
//! properties change.

use playground_session::layout::{regular_polygon, tenths};
use playground_text::{Text, cluster, controls, examples, rules, share as words};
use yew::prelude::*;

use crate::menus::controls::{LANGUAGE, LECTURE};
use crate::menus::main_menu;
use crate::ui::{Intent, Part, Ui, popover};

/// None of the header's menus has a key of its own.
const NO_SHORTCUT: Option<String> = None;

const LOGO_SERVERS: usize = 5;
/// The radius of the circle that the servers are on, in the logo's 24×24 box.
const LOGO_RADIUS: f64 = 9.0;
/// The four corners of a screen, in a 16×16 box.
const LECTURE_ICON: &str = "M2 6V2.5H5.5M10.5 2.5H14V6M14 10V13.5H10.5M5.5 13.5H2V10";

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) ui: Ui,
    /// The warning that rules are switched off.
    pub(crate) warning: Option<Text>,
    /// Whether the dark theme is shown now.
    pub(crate) dark: bool,
    pub(crate) is_paced: bool,
    /// Whether the title is the page's main heading.
    pub(crate) full_page: bool,
    pub(crate) menus: Menus,
}

/// The contents of the menus.
#[derive(PartialEq)]
pub(crate) struct Menus {
    /// Unlike the others, this part includes its button.
    pub(crate) lesson: Part,
    pub(crate) examples: Part,
    pub(crate) share: Part,
    pub(crate) settings: Part,
    pub(crate) rules: Part,
}

pub(crate) fn view(props: &Props) -> Html {
    let ui = &props.ui;
    let name = controls::title().text(ui.locale);
    let menus = &props.menus;

    let warning = props.warning.as_ref().map(|warning| warning.text(ui.locale));
    let rules_menu = rules_menu(warning.as_deref(), menus.rules.html(), ui);
    let settings_hint = cluster::settings_hint().text(ui.locale);
    let main_menu = main_menu::view(props.dark, props.full_page, props.is_paced, ui);
    html! {
        <header>
            { logo() }
            if props.full_page {
                <h1>{ name }</h1>
            } else {
                <p class="title">{ name }</p>
            }
            // The warning comes before the menus, so that they don't shift when it appears.
            <span class="warning" aria-hidden="true">{ warning }</span>
            { menus.lesson.html() }
            { rules_menu }
            <span class="to-examples" onclick={ui.click(Intent::LoadExamples)}>
                { menu("examples", examples::examples().text(ui.locale), menus.examples.html()) }
            </span>
            { menu("share", words::share().text(ui.locale), menus.share.html()) }
            { menu_with_hint("settings", cluster::settings().text(ui.locale), settings_hint, menus.settings.html()) }
            { leave_lecture_button(ui) }
            { language_button(ui) }
            { menu("main-menu", controls::menu().text(ui.locale), main_menu) }
        </header>
    }
}

/// A menu whose button has no tooltip.
fn menu(id: &'static str, label: String, content: Html) -> Html {
    popover::view(id, label, None, NO_SHORTCUT, content)
}

fn menu_with_hint(id: &'static str, label: String, hint: String, content: Html) -> Html {
    popover::view(id, label, Some(hint), NO_SHORTCUT, content)
}

/// While rules are off, this menu's button is marked, and its label includes the warning for screen readers.
fn rules_menu(warning: Option<&str>, content: Html, ui: &Ui) -> Html {
    let class = warning.is_some().then_some("not-raft");
    let label = html! {
        <>
            { rules::break_a_rule().text(ui.locale) }
            if let Some(warning) = warning {
                <span class="unseen">{ ": " }{ warning }</span>
            }
        </>
    };
    let hint = rules::hint().text(ui.locale);
    popover::with_class("rules", class, label, Some(hint), NO_SHORTCUT, content)
}

/// `header.css` shows this button only in lecture mode.
fn leave_lecture_button(ui: &Ui) -> Html {
    let label = controls::lecture().text(ui.locale);
    html! {
        <button
            class="icon lecture-button"
            aria-label={label.clone()}
            title={label}
            aria-keyshortcuts={LECTURE.shortcut()}
            onclick={LECTURE.on_click(ui)}
        >
            <svg viewBox="0 0 16 16" aria-hidden="true">
                <path class="rays" d={LECTURE_ICON} />
            </svg>
        </button>
    }
}

/// Switches to the other language, and is labeled in that language.
fn language_button(ui: &Ui) -> Html {
    html! {
        <button
            class="plain"
            lang={ui.locale.lang.other().tag()}
            title={controls::switch_language().text(ui.locale)}
            aria-keyshortcuts={LANGUAGE.shortcut()}
            onclick={LANGUAGE.on_click(ui)}
        >
            { controls::other_language().text(ui.locale) }
        </button>
    }
}

/// The logo shows five servers. The first is the leader.
fn logo() -> Html {
    let points = regular_polygon(LOGO_SERVERS, LOGO_RADIUS);
    html! {
        <svg class="logo" viewBox="-12 -12 24 24" aria-hidden="true">
            { for points.iter().enumerate().map(|(server, point)| {
                let [cx, cy] = [point.x, point.y].map(|length| tenths(length).to_string());
                html! { <circle class={if server == 0 { "leader" } else { "" }} {cx} {cy} r="2.9" /> }
            }) }
        </svg>
    }
}
