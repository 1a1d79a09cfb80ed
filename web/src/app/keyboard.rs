//! Handles keys: first those with a meaning for the focused element, then the shortcuts of the controls.
//!
//! [`on_key`] works in three steps. It finds the key's [`Recipient`], looks up the [`KeyCommand`] for the key and the
//! [`Focus`], and runs the command. A key without a command is left to the browser and the host page.
//!
//! An embedded playground is a *guest* in its host page, and leaves some keys to it. In a slide deck, for example, Page
//! Down steps through a figure and then goes to the next slide. After a click, a figure keeps only a presenter's two
//! keys, Escape, undo and redo. Any other key goes to the host page, and takes the focus with it.

use playground_session::model::{Scene, Selection, TimePanel};
use playground_session::session::Action;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::html::Scope;
use yew::prelude::*;

use crate::app::key_commands::{Focus, KeyCommand, command_for, focus_of, key_of, server_of};
use crate::app::{App, queue};
use crate::guide::panel_focus;
use crate::logs;
use crate::menus::controls::{Control, Effect, REDO, UNDO};
use crate::menus::menu;
use crate::ring::links;
use crate::ui::{Intent, dom, popover};

/// The elements inside which no key is a shortcut.
const TAKES_ALL_KEYS: &str =
    "dialog, input[type=search], textarea, .editor, .request-form, :is(.hand-in, .zone-editor) input";

/// Who handles a key.
enum Recipient {
    /// A text field or a dialog, in which no key is a shortcut.
    Field,
    /// The browser, which pages through a list or moves a slider.
    ListOrSlider,
    Shortcuts(Focus),
}

/// Handles a key, and stops the event if the key has a meaning, so that the surrounding page does not handle it too.
/// `by_tab` is whether the element was focused with Tab; if so, Space presses it instead of playing or pausing.
pub(crate) fn on_key(event: &KeyboardEvent, by_tab: bool, scope: &Scope<App>) {
    let Some(target) = dom::target(event) else {
        return;
    };
    let key = key_of(event);
    if dom::is_in_clicked_figure(event) && !is_kept_after_click(&event.key(), key.as_deref(), &target, scope) {
        // Slide tools ignore their keys while a button has the focus, and the next slide must get the next key.
        return dom::blur(&target);
    }
    let Some(key) = key else { return };
    // On an embed's tab stop, Enter only moves the focus inside; see `tab-stop.js`.
    if key == "Enter" && target.has_attribute("data-enter") {
        return dom::consume(event);
    }

    let focus = match recipient(&key, event, &target) {
        Recipient::Field => return,
        Recipient::ListOrSlider => return event.stop_propagation(),
        Recipient::Shortcuts(focus) => focus,
    };
    let Some(command) = command_for(&key, focus, by_tab) else {
        return;
    };
    // With nothing to close, Escape belongs to the browser or the host page.
    let closes = matches!(command, KeyCommand::Control(control) if matches!(control.effect, Effect::Close));
    if closes && !has_use_for_escape(&target, scope) {
        return;
    }

    // A guest takes a remote's key only while it has a use for it, or a presenter could not get to the next slide.
    if is_page_key(&key) && is_guest(&target) {
        if let Some(action) = paging_action(&key, scope) {
            dom::consume(event);
            queue::send(scope, Intent::Act(action));
        }
        return;
    }

    dom::consume(event);
    if event.repeat() && !command.repeats() {
        return;
    }
    run_command(command, &target, scope);
}

fn recipient(key: &str, event: &KeyboardEvent, target: &Element) -> Recipient {
    // A presenter's remote has only these keys, so in a lecture they must work wherever the focus is.
    if is_page_key(key) && dom::is_inside(target, ".lecture:not(:has(> dialog[open]))") {
        return Recipient::Shortcuts(Focus::Playground);
    }
    if dom::is_inside(target, TAKES_ALL_KEYS) {
        return Recipient::Field;
    }
    if dom::is_in_clicked_figure(event) && !is_on_slider_or_menu(target) {
        return Recipient::Shortcuts(Focus::Playground);
    }

    match focus_of(target) {
        Focus::Slider if is_page_key(key) => {
            // In a guest, a list that has no more to scroll must not stop a presenter.
            let is_scrolled_out = dom::closest(event, ".scroller").is_some_and(|list| is_at_end(&list, key));
            if is_guest(target) && is_scrolled_out {
                Recipient::Shortcuts(Focus::Playground)
            } else {
                Recipient::ListOrSlider
            }
        }
        focus => Recipient::Shortcuts(focus),
    }
}

fn is_page_key(key: &str) -> bool {
    matches!(key, "PageUp" | "PageDown")
}

fn is_guest(target: &Element) -> bool {
    dom::is_inside(target, ".playground.guest")
}

/// Whether a figure that has been clicked keeps a key. `shortcut` is the key as [`key_of`] spells it.
fn is_kept_after_click(key: &str, shortcut: Option<&str>, target: &Element, scope: &Scope<App>) -> bool {
    let has_use = match shortcut {
        Some(key @ ("PageUp" | "PageDown")) => paging_action(key, scope).is_some(),
        Some("Escape") => has_use_for_escape(target, scope),
        Some(shortcut) => UNDO.keys.contains(&shortcut) || REDO.keys.contains(&shortcut),
        None => false,
    };
    let is_tab_or_modifier = matches!(key, "Tab" | "Shift" | "Control" | "Alt" | "AltGraph" | "Meta");
    let is_in_control = dom::is_inside(target, TAKES_ALL_KEYS) || is_on_slider_or_menu(target);
    has_use || is_tab_or_modifier || is_in_control
}

fn is_on_slider_or_menu(target: &Element) -> bool {
    dom::is_inside(target, "input, select, [role=slider]") || has_open_popover(target)
}

/// What Page Up or Page Down does in a guest, if there is a line or a step to go to. It never opens another example.
fn paging_action(key: &str, scope: &Scope<App>) -> Option<Action> {
    let app = scope.get_component().filter(|app| app.scene().trace.is_none())?;
    let session = app.session.borrow();
    if key == "PageUp" {
        session.can_read_back().then_some(Action::Backward)
    } else {
        session.can_read_on().then_some(Action::Forward)
    }
}

fn has_use_for_escape(target: &Element, scope: &Scope<App>) -> bool {
    is_drawing_line(scope) || has_details_to_close(target, scope) || escape_ends_lecture(target, scope)
}

/// Whether Page Up or Page Down has no more to scroll.
fn is_at_end(list: &Element, key: &str) -> bool {
    if key == "PageUp" {
        list.scroll_top() <= 0
    } else {
        // These sizes are rounded.
        list.scroll_top() + list.client_height() + 1 >= list.scroll_height()
    }
}

fn run_command(command: KeyCommand, target: &Element, scope: &Scope<App>) {
    match command {
        KeyCommand::Press(action) => queue::send(scope, Intent::Act(action)),
        KeyCommand::FocusServer(server) => focus_server(target, |_, _| server),
        KeyCommand::FocusNextServer(step) => focus_server(target, |current, servers| {
            // IDs start at 1. Adding `servers` keeps a step back from the first server from going below zero.
            (current + servers - 1).wrapping_add_signed(step) % servers + 1
        }),
        KeyCommand::FocusNextLink(step) => links::focus_next(target, step),
        KeyCommand::FocusNextEntry { columns, rows } => logs::focus::focus_next(target, columns, rows),
        KeyCommand::Control(control) => run_control(control, target, scope),
    }
}

fn run_control(control: &Control, target: &Element, scope: &Scope<App>) {
    let server = || target_server(target, scope);
    let intent = match control.effect {
        Effect::Act(action) => Some(Intent::Act(action())),
        Effect::ActOnServer(action) => server().map(|server| Intent::Act(action(server))),
        Effect::Send(intent) => Some(intent()),
        Effect::OpenMenu => server()
            .and_then(|server| dom::find_near(target, &format!("[data-server='{server}']")))
            .map(|shape| Intent::OpenMenu(shape, None)),
        Effect::Open(id) => return popover::open(target, id),
        Effect::Close if is_drawing_line(scope) => Some(Intent::ToggleLineDrawing),
        // In full screen, the browser handles Escape itself.
        Effect::Close if escape_ends_lecture(target, scope) => Some(Intent::ToggleLecture),
        Effect::Close => scope
            .get_component()
            .map(|app| Intent::Act(closing_action(app.scene()))),
    };
    if let Some(intent) = intent {
        queue::send(scope, intent);
    }
}

/// Escape closes the list of branches, or else returns to the previous selection, or else clears the selection.
fn closing_action(scene: &Scene) -> Action {
    if scene.branch_list.is_some() {
        Action::TogglePanel(TimePanel::Branches)
    } else if scene.can_go_back {
        Action::Back
    } else {
        Action::Select(Selection::Nothing)
    }
}

/// Whether the user is in the mode for drawing a partition line across the ring.
fn is_drawing_line(scope: &Scope<App>) -> bool {
    scope
        .get_component()
        .is_some_and(|app| app.partitioning.is_drawing_mode)
}

/// Whether lecture mode is on and nothing is open that Escape would close.
fn escape_ends_lecture(target: &Element, scope: &Scope<App>) -> bool {
    scope.get_component().is_some_and(|app| app.appearance.is_lecture)
        && !has_open_popover(target)
        && !has_details_to_close(target, scope)
}

fn has_open_popover(target: &Element) -> bool {
    dom::find_near(target, ":popover-open").is_some()
}

/// Whether Escape should close the details. If a popover is open too, the browser closes the popover first.
fn has_details_to_close(target: &Element, scope: &Scope<App>) -> bool {
    let app = scope.get_component();
    app.is_some_and(|app| panel_focus::has_panel(app.scene())) && !has_open_popover(target)
}

/// The server that a shortcut applies to: the focused one, or else the selected one, or else the leader.
fn target_server(target: &Element, scope: &Scope<App>) -> Option<u64> {
    server_of(target).or_else(|| {
        let app = scope.get_component()?;
        app.scene().marked.or_else(|| app.scene().leaders.first().copied())
    })
}

/// Moves the focus to a server, which selects it. `choose` returns that server's ID, given the focused server's ID
/// (1 if none is focused) and the number of servers.
fn focus_server(target: &Element, choose: impl FnOnce(u64, u64) -> u64) {
    let Ok(Some(root)) = target.closest(".playground") else {
        return;
    };
    let Ok(servers) = root.query_selector_all("[data-server]") else {
        return;
    };
    let current = server_of(target).unwrap_or(1);
    let chosen = choose(current, u64::from(servers.length()).max(1));
    let found = u32::try_from(chosen - 1).ok().and_then(|index| servers.item(index));
    if let Some(server) = found {
        // An SVG element is not an `HtmlElement`, but has the same focus methods.
        menu::select(server.unchecked_ref());
    }
}
