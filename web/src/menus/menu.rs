//! A server's context menu. It opens with a right click, a long press, a key or the button in the server's details.
//!
//! The menu appears next to the pointer or the element that opened it, and its items apply to the marked server.
//!
//! The menu is in the document, hidden, whenever a server is marked. Only the DOM knows whether it is open: [`open`]
//! shows it and notes the opener in its `data-from` attribute, which [`close`] reads to return the focus.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use playground_session::model::menu::{MenuItem, MenuRow, ServerMenu};
use playground_session::model::{Action, Selection};
use playground_text::{practice, server, story};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, Node};
use yew::prelude::*;

use crate::ui::{Ui, dom, popover};

/// The menu's minimum distance from the edges of the window, in pixels.
const MARGIN: f64 = 8.0;

/// The marked server's menu, if a server is marked.
pub(crate) fn view((menu, ui): &(Option<Rc<ServerMenu>>, Ui)) -> Html {
    let Some(ServerMenu { server: id, rows }) = menu.as_deref() else {
        return Html::default();
    };
    let details = MenuItem::new(server::show_details(), Action::Select(Selection::Server(*id)));
    html! {
        <div
            class="popover menu"
            popover="manual"
            role="menu"
            tabindex="-1"
            aria-label={server::actions_for(*id).text(ui.locale)}
            onkeydown={|event: KeyboardEvent| on_key(&event)}
            onfocusout={|event: FocusEvent| on_focus_out(&event)}
            oncontextmenu={|event: MouseEvent| event.prevent_default()}
        >
            <div class="row whose" role="none">
                <b aria-hidden="true">{ story::server(*id).text(ui.locale) }</b>
                { item(&details, ui) }
            </div>
            if rows.is_empty() {
                <button class="nothing" role="menuitem" tabindex="-1" aria-disabled="true">
                    { practice::nothing_allowed(*id).text(ui.locale) }
                </button>
            }
            { for rows.iter().map(|row| self::row(row, ui)) }
        </div>
    }
}

fn row(row: &MenuRow, ui: &Ui) -> Html {
    // Touch screens have no tooltips, so the row also spells out why its items are disabled.
    let reasons = row.items.iter().filter_map(|item| item.why_not.as_ref());
    let notes = reasons.map(|reason| html! { <small>{ reason.text(ui.locale) }</small> });
    let items = row.items.iter().map(|item| self::item(item, ui)).chain(notes);
    let class = classes!("row", row.begins_group.then_some("begins"));
    match &row.name {
        None => html! { <div {class} role="none">{ for items }</div> },
        Some(name) => {
            let name = name.text(ui.locale);
            html! {
                <div {class} role="group" aria-label={name.clone()}>
                    <span aria-hidden="true">{ name }</span>
                    { for items }
                </div>
            }
        }
    }
}

fn item(item: &MenuItem, ui: &Ui) -> Html {
    let locale = ui.locale;
    let action = item.action.clone();
    let ui = ui.clone();
    let why_not = item.why_not.as_ref();
    let is_disabled = why_not.is_some();
    let on_click = move |event: MouseEvent| {
        if is_disabled {
            return;
        }
        ui.send(action.clone());
        let Some(menu) = menu_of(&event) else { return };
        close(&menu);
        // After a mouse click, take the focus off the server, just as a click on the server itself does.
        // `detail` counts clicks, and is 0 if a key pressed the button.
        let is_mouse_click = event.detail() > 0;
        if is_mouse_click && dom::find_near(&menu, ".shape:focus").is_some() {
            dom::find_near(&menu, ".stage").inspect(dom::focus_without_scrolling);
        }
    };
    let hint = why_not.or(item.hint.as_ref()).map(|words| words.text(locale));
    html! {
        <button
            role={if item.chosen.is_some() { "menuitemradio" } else { "menuitem" }}
            tabindex="-1"
            aria-checked={item.chosen.map(|chosen| chosen.to_string())}
            aria-disabled={is_disabled.then_some("true")}
            title={hint}
            onclick={on_click}
        >
            { item.name.text(locale) }
        </button>
    }
}

/// Focuses a server's shape, which selects the server. The shape is blurred first, because it may already have the
/// focus while something else is selected.
pub(crate) fn select(shape: &HtmlElement) {
    let _ = shape.blur();
    let _ = shape.focus();
}

/// Opens a server's menu at a window position, or else next to `opener`, which is the server's shape or a button. The
/// opener gets the focus back when the menu closes.
pub(crate) fn open(opener: &Element, at: Option<(f64, f64)>) {
    let Some(root) = opener.closest(".playground").ok().flatten() else {
        return;
    };
    // `None` if the opener is a button. `data-from` is then empty.
    let server = opener.get_attribute("data-server");
    let bounds = dom::bounds(opener);
    let (x, y) = at.unwrap_or((
        bounds.left() + bounds.width() / 2.0,
        bounds.top() + bounds.height() / 2.0,
    ));
    if server.is_some() {
        select(opener.unchecked_ref());
    }
    // Runs after the menu has been rendered.
    let show = move || {
        let found = dom::find(&root, ".menu");
        let Some(menu) = found.and_then(|menu| menu.dyn_into::<HtmlElement>().ok()) else {
            return;
        };
        let _ = menu.set_attribute("data-from", server.as_deref().unwrap_or_default());
        let _ = menu.show_popover();
        move_to(&menu, x, y);
        popover::move_focus(&menu, "Home");
    };
    Timeout::new(0, show).forget();
}

/// Positions the menu so that all of it is visible. It may overflow the playground, which can be smaller than the menu.
fn move_to(menu: &HtmlElement, x: f64, y: f64) {
    let Some(window) = web_sys::window() else { return };
    // If the window's size is unknown, treat it as unlimited.
    let size = |size: Result<wasm_bindgen::JsValue, _>| size.ok().and_then(|size| size.as_f64()).unwrap_or(f64::MAX);
    let (width, height) = (size(window.inner_width()), size(window.inner_height()));
    let menu_rect = dom::bounds(menu);
    // Not `clamp`, because the bounds cross if the menu does not fit.
    let keep_in_window = |at: f64, length: f64, room: f64| at.min(room - MARGIN - length).max(MARGIN);
    let left = keep_in_window(x, menu_rect.width(), width);
    let top = keep_in_window(y, menu_rect.height(), height);

    // CSS zoom scales the position too. The host page's transforms don't, because a popover is in the top layer.
    let zoom = dom::scale(menu);
    let style = menu.style();
    let _ = style.set_property("left", &format!("{}px", left / zoom));
    let _ = style.set_property("top", &format!("{}px", top / zoom));
}

fn menu_of(event: &Event) -> Option<HtmlElement> {
    dom::closest(event, ".menu")?.dyn_into().ok()
}

/// Closes the menu and returns the focus to its opener.
fn close(menu: &HtmlElement) {
    let opener = match menu.get_attribute("data-from").filter(|server| !server.is_empty()) {
        Some(server) => format!("[data-server='{server}']"),
        None => ".opens-menu".to_owned(),
    };
    let _ = menu.hide_popover();
    if let Some(opener) = dom::find_near(menu, &opener) {
        dom::focus(&opener);
    }
}

/// While the menu has the focus, it handles all keys.
fn on_key(event: &KeyboardEvent) {
    event.stop_propagation();
    let Some(menu) = menu_of(event) else { return };
    match event.key().as_str() {
        "Escape" | "Tab" => close(&menu),
        key => {
            let has_moved_focus = popover::move_focus(&menu, key);
            if !has_moved_focus {
                return;
            }
        }
    }
    event.prevent_default();
}

/// The menu closes when it loses the focus.
fn on_focus_out(event: &FocusEvent) {
    let Some(menu) = menu_of(event) else { return };
    let to = event.related_target().and_then(|to| to.dyn_into::<Node>().ok());
    if !menu.contains(to.as_ref()) || to.is_none() {
        let _ = menu.hide_popover();
    }
}
