//! The main menu: ways to learn, the other menus, the page's appearance, and last the tools for teachers.

use playground_session::model::example::NEXT_PUZZLE;
use playground_session::session::Action;
use playground_text::{Text, clauses, cluster, controls, lesson, practice, rules, share};
use yew::prelude::*;

use crate::menus::actions::close_menu;
use crate::menus::controls::{Control, HELP, LANGUAGE, LECTURE, THEME};
use crate::menus::help;
use crate::ui::lesson_intent::LessonIntent;
use crate::ui::{Intent, Tab, Ui};

// The classes with which `header.css` decides whether an item is shown.
const EVERYWHERE: &str = "";
const NARROW_ONLY: &str = "narrow";
const FOR_PROJECTORS: &str = "for-projectors";

pub(super) fn view(is_dark: bool, is_full_page: bool, is_paced: bool, ui: &Ui) -> Html {
    let locale = ui.locale;
    let theme = if is_dark {
        controls::light_theme()
    } else {
        controls::dark_theme()
    };
    let speed = if is_paced {
        controls::use_constant_speed()
    } else {
        controls::use_automatic_speed()
    };
    let open_puzzle = ui.click(Intent::OpenExample(NEXT_PUZZLE, 1));
    html! {
        <>
            <ul>
                <li>{ help::tutorial_link(locale) }</li>
                { item(EVERYWHERE, &practice::solve_a_puzzle(), None, Some(open_puzzle), ui) }
                if is_full_page {
                    { item(EVERYWHERE, &share::draw_figure(), None, Some(ui.click(Intent::NewFigure)), ui) }
                }
            </ul>
            <ul>
                // Unless the header is narrow, it has its own buttons for these two menus and the language.
                { submenu_item("share", NARROW_ONLY, &share::share(), None, ui) }
                { submenu_item("settings", NARROW_ONLY, &cluster::settings(), None, ui) }
                { submenu_item("rules", EVERYWHERE, &rules::break_a_rule(), None, ui) }
                { item(NARROW_ONLY, &clauses::open(), None, Some(ui.click(Intent::Tab(Tab::Rules))), ui) }
                { control_item(NARROW_ONLY, &controls::other_language(), &LANGUAGE, ui) }
                { control_item(EVERYWHERE, &theme, &THEME, ui) }
                { item(EVERYWHERE, &speed, None, Some(ui.click(Action::ToggleConstantSpeed)), ui) }
                { control_item(EVERYWHERE, &controls::help(), &HELP, ui) }
            </ul>
            <h2>{ lesson::for_teachers().text(locale) }</h2>
            <ul>
                if is_full_page {
                    { submenu_item("lesson", EVERYWHERE, &lesson::lesson(), Some(LessonIntent::OpenMenu.into()), ui) }
                }
                { control_item(FOR_PROJECTORS, &controls::lecture(), &LECTURE, ui) }
            </ul>
        </>
    }
}

fn control_item(class: &'static str, name: &Text, control: &Control, ui: &Ui) -> Html {
    item(class, name, control.shortcut(), control.on_click(ui), ui)
}

fn item(
    class: &'static str,
    name: &Text,
    shortcut: Option<String>,
    on_click: Option<Callback<MouseEvent>>,
    ui: &Ui,
) -> Html {
    // The menu closes first, so that a dialog returns the focus to the menu's button.
    let on_click = move |event: MouseEvent| {
        close_menu(&event);
        if let Some(on_click) = &on_click {
            on_click.emit(event);
        }
    };
    html! {
        <li {class}>
            <button aria-keyshortcuts={shortcut.clone()} onclick={on_click}>
                { name.text(ui.locale) }<small aria-hidden="true">{ shortcut }</small>
            </button>
        </li>
    }
}

/// An item that replaces this menu with the popover `id`.
fn submenu_item(id: &'static str, class: &'static str, name: &Text, intent: Option<Intent>, ui: &Ui) -> Html {
    let on_click = ui.on_some(move |event: MouseEvent| {
        close_menu(&event);
        intent.clone()
    });
    html! { <li {class}><button popovertarget={id} onclick={on_click}>{ name.text(ui.locale) }</button></li> }
}
