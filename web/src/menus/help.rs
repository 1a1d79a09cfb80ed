//! The help dialog: what to try first, what the pointer does, and the keyboard shortcuts.

use std::rc::Rc;

use playground_session::session::Action;
use playground_text::{Locale, Text, controls, first_steps, help};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlDialogElement};
use yew::prelude::*;

use crate::menus::controls::{ALL, Control, Effect};
use crate::ui::dom;

/// A function, because a `Text` cannot be built in a constant.
type MakeText = fn() -> Text;

/// Pointer gestures and their effects.
const GESTURES: [(MakeText, MakeText); 9] = [
    (help::click_server, help::crash_or_restart),
    (help::click_name, help::open_server),
    (help::hold_server, help::open_menu),
    (help::click_message, help::open_message),
    (help::drag_message, help::delay_message),
    (help::click_link, help::cut_or_heal_link),
    (help::hold_link, help::open_link),
    (help::draw_line, help::split),
    (help::click_entry, help::open_entry),
];

/// Keys that move the focus. They are not in [`ALL`], because they have no control.
const FOCUS_KEYS: [(&str, MakeText); 2] = [("1 – 9", help::select_server), ("← → ↑ ↓", help::next_server)];

pub(crate) fn open(root: &Element) {
    if let Some(dialog) = dom::find(root, ".help").and_then(|dialog| dialog.dyn_into::<HtmlDialogElement>().ok()) {
        let _ = dialog.show_modal();
        // Screen readers should start at the title, not at the close button. `autofocus` would also work, but browsers
        // warn about it in a frame.
        if let Ok(Some(title)) = dialog.query_selector("h2") {
            dom::focus(&title);
        }
    }
}

pub(crate) fn dialog((locale, version): &(Locale, Rc<str>)) -> Html {
    let locale = *locale;
    let key_row = |label: String, effect: Text, class: Option<&'static str>| {
        html! {
            <div {class}><dt><kbd translate="no">{ label }</kbd></dt><dd>{ effect.text(locale) }</dd></div>
        }
    };
    let control_row = |control: &Control| {
        let class = needs_cluster(control).then_some("needs-cluster");
        key_row(key_labels(control, locale), (control.about)(), class)
    };
    html! {
        <dialog class="help" aria-label={controls::help().text(locale)}>
            // Submitting a form with this method closes the dialog.
            <form method="dialog">
                <h2 tabindex="-1">{ controls::title().text(locale) }</h2>
                <button>{ controls::close().text(locale) }</button>
            </form>
            <p>{ help::intro().text(locale) }{ " " }{ tutorial_link(locale) }</p>
            <h3>{ help::by_hand().text(locale) }</h3>
            <dl class="by-hand">
                { for GESTURES.into_iter().map(|(gesture, effect)| html! {
                    <div><dt>{ gesture().text(locale) }</dt><dd>{ effect().text(locale) }</dd></div>
                }) }
            </dl>
            <h3>{ help::keys().text(locale) }</h3>
            <dl>
                { for ALL.iter().map(control_row) }
                { for FOCUS_KEYS.into_iter().map(|(label, effect)| key_row(label.to_owned(), effect(), None)) }
            </dl>
            <small>{ help::version(version).text(locale) }</small>
        </dialog>
    }
}

/// A link to the tutorial, which is published beside the page.
pub(crate) fn tutorial_link(locale: Locale) -> Html {
    html! {
        <a class="to-tutorial" href={first_steps::tutorial_address().text(locale)}>
            { first_steps::read_the_tutorial().text(locale) }
        </a>
    }
}

/// Whether a control needs a simulated cluster, and is therefore unavailable while a trace is open.
fn needs_cluster(control: &Control) -> bool {
    match control.effect {
        Effect::Act(action) => action().changes_cluster() || matches!(action(), Action::NextMessage { .. }),
        Effect::ActOnServer(_) | Effect::OpenMenu | Effect::Open(_) => true,
        Effect::Send(_) | Effect::Close => false,
    }
}

/// A control's keys, as they are labelled on a keyboard.
fn key_labels(control: &Control, locale: Locale) -> String {
    let keys = control.keys.iter().filter(|&&key| key != "contextmenu");
    let labels = keys.map(|&key| match key {
        " " => help::space().text(locale),
        "enter" => "Enter".into(),
        "escape" => "Esc".into(),
        "ctrl+z" => ["Ctrl+Z", "⌘Z"].join(locale.lang.comma()),
        "ctrl+shift+z" => "⇧⌘Z".into(),
        "ctrl+y" => "Ctrl+Y".into(),
        "pagedown" => "Page ↓".into(),
        "pageup" => "Page ↑".into(),
        key => key.to_ascii_uppercase(),
    });
    labels.collect::<Vec<_>>().join(locale.lang.comma())
}
