//! The header: name, examples, sharing, cluster, rules, lecture mode, language, theme and help.

use playground_text::{Text, cluster, controls, examples, rules, share as words};
use raft_playground::layout::{regular_polygon, tenths};
use yew::prelude::*;

use crate::menus::controls::{Control, HELP, LANGUAGE, LECTURE, THEME};
use crate::ui::{Intent, Part, Ui, popover};

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) ui: Ui,
    /// The warning that rules are switched off.
    pub(crate) warning: Option<Text>,
    /// Whether the dark theme is shown now.
    pub(crate) dark: bool,
    /// Whether the title is the page's main heading.
    pub(crate) full_page: bool,
    /// The whole lesson menu, then the contents of the examples, share, settings and rules menus.
    pub(crate) menus: [Part; 5],
}

pub(crate) fn view(props: &Props) -> Html {
    let (ui, is_dark) = (&props.ui, props.dark);
    let name = controls::title().text(ui.lang);
    let theme = if is_dark {
        controls::light_theme()
    } else {
        controls::dark_theme()
    };
    let [lesson, examples, share, settings, rules] = props.menus.each_ref().map(Part::html);
    let warning = &props.warning;
    let rules_class = warning.as_ref().map(|_| "not-raft");
    let rules_name = rules::rules().text(ui.lang);
    let warning = warning.as_ref().map(|warning| warning.text(ui.lang));
    let rules_name = html! { <>{ rules_name }if let Some(warning) = &warning { <span class="unseen">{ ": " }{ warning }</span> }</> };
    let icon = |control: &Control, class: &'static str, text: Text, content: Html| {
        let text = text.text(ui.lang);
        html! {
            <button class={classes!("icon", class)} aria-label={text.clone()} title={text} aria-keyshortcuts={control.shortcut()}
                onclick={control.on_click(ui)}>
                { content }
            </button>
        }
    };
    html! {
        <header>
            { logo() }
            if props.full_page { <h1>{ name }</h1> } else { <p class="title">{ name }</p> }
            // Before the menus, so that its appearance doesn't shift them.
            <span class="warning" aria-hidden="true">{ warning }</span>
            { lesson }
            <span class="to-examples" onclick={ui.click(Intent::LoadExamples)}>
                { popover::view("examples", examples::examples().text(ui.lang), None, None, examples) }
            </span>
            { popover::view("share", words::share().text(ui.lang), None, None, share) }
            { popover::view("settings", cluster::settings().text(ui.lang), Some(cluster::settings_hint().text(ui.lang)), None, settings) }
            { popover::with_class("rules", rules_class, rules_name, Some(rules::hint().text(ui.lang)), None, rules) }
            // Lecture mode is for projectors, so phones do not show it.
            { icon(&LECTURE, "lecture-button", controls::lecture(), picture(html! { <path class="rays" d="M2 6V2.5H5.5M10.5 2.5H14V6M14 10V13.5H10.5M5.5 13.5H2V10" /> })) }
            <button class="plain" lang={ui.lang.other().tag()} title={controls::switch_language().text(ui.lang)} aria-keyshortcuts={LANGUAGE.shortcut()}
                onclick={LANGUAGE.on_click(ui)}>
                { controls::other_language().text(ui.lang) }
            </button>
            { icon(&THEME, "theme", theme, picture(if is_dark { sun() } else { moon() })) }
            { icon(&HELP, "", controls::help(), html! { "?" }) }
        </header>
    }
}

fn picture(content: Html) -> Html {
    html! { <svg viewBox="0 0 16 16" aria-hidden="true">{ content }</svg> }
}

fn sun() -> Html {
    html! {
        <>
            <circle cx="8" cy="8" r="3.2" />
            <path class="rays" d="M8 1V3M8 13V15M1 8H3M13 8H15M3.05 3.05L4.5 4.5M11.5 11.5L12.95 12.95M3.05 12.95L4.5 11.5M11.5 4.5L12.95 3.05" />
        </>
    }
}

fn moon() -> Html {
    html! { <path d="M9.5 1.8A6.4 6.4 0 1 0 14.2 9.6A5.2 5.2 0 0 1 9.5 1.8Z" /> }
}

/// Five servers, one of which leads.
fn logo() -> Html {
    let points = regular_polygon(5, 9.0);
    html! {
        <svg class="logo" viewBox="-12 -12 24 24" aria-hidden="true">
            { for points.iter().enumerate().map(|(server, point)| {
                let [cx, cy] = [point.x, point.y].map(|it| tenths(it).to_string());
                html! { <circle class={if server == 0 { "leader" } else { "" }} {cx} {cy} r="2.9" /> }
            }) }
        </svg>
    }
}
