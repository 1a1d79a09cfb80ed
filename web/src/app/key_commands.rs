//! Decides what a key means, given the element that has the focus. `keyboard.rs` runs the resulting command.

use playground_session::layout::SERVERS_MAX;
use playground_session::model::Selection;
use playground_session::session::Action;
use web_sys::Element;
use yew::prelude::*;

use crate::menus::controls::Control;
use crate::ring::links;
use crate::ui::dom;

/// The kind of element that has the focus.
#[derive(Clone, Copy)]
pub(super) enum Focus {
    Server(u64),
    /// A link between two servers in the ring.
    Link(u64, u64),
    /// A log entry's button in the log table.
    Entry,
    /// A button, a hyperlink or a checkbox, which handles Enter and Space itself.
    Button,
    /// A slider or a scrollable list, which handles the arrow keys itself, but not Space.
    Slider,
    /// Anything else in the playground.
    Playground,
}

pub(super) enum KeyCommand {
    /// Crashes or restarts the focused server, or cuts, heals or selects the focused link.
    Press(Action),
    FocusServer(u64),
    /// Moves the focus around the ring by this many servers.
    FocusNextServer(i64),
    /// Moves the focus by this many links.
    FocusNextLink(i64),
    /// Moves the focus by this many columns and rows.
    FocusNextEntry {
        columns: i64,
        rows: i64,
    },
    /// Runs the control that has this key as its shortcut.
    Control(&'static Control),
}

/// What a key does, or `None` if it is left to the browser. The focused element's own keys come first, then the global
/// ones. `by_tab` is whether the element was focused with Tab, in which case Space presses it.
pub(super) fn command_for(key: &str, focus: Focus, by_tab: bool) -> Option<KeyCommand> {
    let is_space_press = key == " " && by_tab;
    let is_press = matches!(key, "Enter" | "x" | "X") || is_space_press;
    let step = match key {
        "ArrowRight" | "ArrowDown" => 1,
        "ArrowLeft" | "ArrowUp" => -1,
        _ => 0,
    };
    let is_arrow = step != 0;

    match focus {
        // Space presses a server however it was focused.
        Focus::Server(server) if is_press || key == " " => Some(KeyCommand::Press(Action::Toggle { server })),
        Focus::Server(_) if is_arrow => Some(KeyCommand::FocusNextServer(step)),
        Focus::Link(a, b) if is_press => Some(KeyCommand::Press(Action::ToggleLink { a, b })),
        Focus::Link(a, b) if matches!(key, "m" | "M" | "ContextMenu") => {
            Some(KeyCommand::Press(Action::Select(Selection::Link(a, b))))
        }
        Focus::Link(..) if is_arrow => Some(KeyCommand::FocusNextLink(step)),
        Focus::Entry if matches!(key, "ArrowLeft" | "ArrowRight") => {
            Some(KeyCommand::FocusNextEntry { columns: step, rows: 0 })
        }
        Focus::Entry if is_arrow => Some(KeyCommand::FocusNextEntry { columns: 0, rows: step }),
        // Let the browser turn the key press into a click.
        Focus::Button | Focus::Entry if is_space_press => None,
        Focus::Button | Focus::Entry | Focus::Slider if key == "Enter" => None,
        _ => global_command(key),
    }
}

/// What a key does wherever the focus is: a shortcut runs its control, and a digit focuses the server with that number.
fn global_command(key: &str) -> Option<KeyCommand> {
    if let Some(control) = Control::of_key(key) {
        return Some(KeyCommand::Control(control));
    }
    let server = key.parse().ok()?;
    (1..=SERVERS_MAX as u64)
        .contains(&server)
        .then_some(KeyCommand::FocusServer(server))
}

/// The event's key as `controls.rs` spells it, or `None` if the playground should ignore the key.
pub(super) fn key_of(event: &KeyboardEvent) -> Option<String> {
    let key = latin_letter(event).unwrap_or_else(|| event.key());
    let ctrl = event.ctrl_key();
    let alt = event.alt_key();
    let meta = event.meta_key();
    if event.is_composing() {
        return None;
    }

    // Cmd works in place of Ctrl, except that Cmd+Y opens the browser's history.
    let shortcut = match (&*key, event.shift_key()) {
        ("z" | "Z", false) if ctrl || meta => Some("ctrl+z"),
        ("z" | "Z", true) if ctrl || meta => Some("ctrl+shift+z"),
        ("y" | "Y", false) if ctrl => Some("ctrl+y"),
        _ => None,
    };
    if let Some(shortcut) = shortcut
        && !alt
    {
        return Some(shortcut.to_owned());
    }

    // Other keys with a modifier belong to the browser. Brackets are an exception, because some keyboard layouts need
    // Option or AltGr (reported as Ctrl+Alt) to type them.
    let is_typed_bracket = matches!(&*key, "[" | "]") && alt && !meta;
    let has_modifier = ctrl || alt || meta;
    (is_typed_bracket || !has_modifier).then_some(key)
}

/// On a layout for another alphabet, such as Russian, a letter's key stands for the Latin letter printed beside it.
fn latin_letter(event: &KeyboardEvent) -> Option<String> {
    let typed: char = event.key().parse().ok()?;
    let letter = event.code().strip_prefix("Key")?.to_owned();
    match (typed.is_ascii(), event.shift_key()) {
        (true, _) => None,
        (false, true) => Some(letter),
        (false, false) => Some(letter.to_lowercase()),
    }
}

impl KeyCommand {
    /// Whether the effect repeats while the key is held.
    pub(super) fn repeats(&self) -> bool {
        match self {
            KeyCommand::Press(_) | KeyCommand::FocusServer(_) => false,
            KeyCommand::FocusNextServer(_) | KeyCommand::FocusNextLink(_) | KeyCommand::FocusNextEntry { .. } => true,
            KeyCommand::Control(control) => control.repeats,
        }
    }
}

pub(super) fn server_of(element: &Element) -> Option<u64> {
    element.get_attribute("data-server")?.parse().ok()
}

pub(super) fn focus_of(target: &Element) -> Focus {
    if let Some(server) = server_of(target) {
        return Focus::Server(server);
    }
    if let Some((a, b)) = links::ends(target) {
        return Focus::Link(a, b);
    }
    let inside = |selector| dom::is_inside(target, selector);
    if inside(".entry") {
        Focus::Entry
    } else if inside("button, a, summary, [type=checkbox]") {
        Focus::Button
    } else if inside("input, [role=slider], .scroller") {
        Focus::Slider
    } else {
        Focus::Playground
    }
}
