//! A playground's outermost element and its listeners.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use playground_text::controls;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::focus_origin::FocusOrigin;
use crate::page::Page;
use crate::ring::message_drag::MessageDrag;
use crate::ui::long_press::LongPress;
use crate::ui::{Intent, dom};

pub(super) struct Root {
    node: NodeRef,
    /// Tracks whether the focus last moved by Tab.
    origin: Rc<FocusOrigin>,
    long_press: Rc<LongPress>,
    /// Whether the user has clicked or typed since the script last opened an example.
    pub(super) is_led_by_user: Rc<Cell<bool>>,
    pub(super) message_drag: MessageDrag,
    /// The [`Page::body_key`] of the last render.
    body_key: RefCell<String>,
}

impl Root {
    pub(super) fn new(message_drag: MessageDrag) -> Root {
        Root {
            node: NodeRef::default(),
            origin: Rc::default(),
            long_press: Rc::default(),
            is_led_by_user: Rc::default(),
            message_drag,
            body_key: RefCell::default(),
        }
    }

    /// `None` before the first render.
    pub(super) fn element(&self) -> Option<Element> {
        self.node.cast()
    }

    /// Hides the body if this render replaces it. Otherwise, removing the focused element would make Chromium lay out
    /// the old body with the root's new classes.
    fn hide_outdated_body(&self, page: &Page) {
        let old_key = self.body_key.replace(page.body_key());
        if old_key != *self.body_key.borrow()
            && let Some(body) = self.element().and_then(|root| dom::find(&root, ":scope > .body"))
        {
            let _ = body
                .unchecked_into::<HtmlElement>()
                .style()
                .set_property("display", "none");
        }
    }

    /// Wraps `content` in the root element. `on_key` gets each key press, and
    /// whether the focused element was reached with Tab.
    pub(super) fn view(&self, page: &Page, content: Html, on_key: impl Fn(&KeyboardEvent, bool) + 'static) -> Html {
        self.hide_outdated_body(page);
        let Root { origin, long_press, .. } = self;
        let locale = page.ui.locale;
        let is_embedded = !page.appearance.is_full_page;
        let is_led_by_user = Rc::clone(&self.is_led_by_user);
        let on_key_down = listener(origin, move |origin, event| {
            is_led_by_user.set(true);
            let by_tab = origin.by_tab();
            origin.on_key(event);
            on_key(event, by_tab);
        });
        let is_led_by_user = Rc::clone(&self.is_led_by_user);
        let on_click = page.ui.on_some(move |event: MouseEvent| {
            is_led_by_user.set(true);
            let button = dom::closest(&event, "[popovertarget]")?;
            button.get_attribute("popovertarget").map(Intent::OpenPopover)
        });

        // An embedded playground is a single tab stop; see `tab-stop.js`.
        let tabindex = if is_embedded { "0" } else { "-1" };
        let label = is_embedded.then(|| controls::title().text(locale));
        let enter = is_embedded.then(|| controls::enter().text(locale));
        html! {
            <div
                class={page.classes()}
                ref={&self.node}
                lang={locale.lang.tag()}
                data-theme={page.appearance.theme.name()}
                {tabindex}
                role={is_embedded.then_some("group")}
                aria-label={label}
                aria-description={enter.clone()}
                data-enter={enter}
                onkeydown={on_key_down}
                onclick={on_click}
                onmousedown={listener(origin, |origin, _| origin.on_press())}
                onfocusin={listener(origin, FocusOrigin::on_focus)}
                onpointerdown={listener(long_press, LongPress::begin)}
                onpointermove={listener(long_press, LongPress::cancel_if_moved)}
                onpointercancel={listener(long_press, |press, _| press.cancel())}
                ontouchend={listener(long_press, LongPress::end)}
            >
                { content }
            </div>
        }
    }
}

/// An event callback that passes shared `state` to its handler.
fn listener<S: 'static, E>(state: &Rc<S>, handle: impl Fn(&S, &E) + 'static) -> Callback<E> {
    let state = Rc::clone(state);
    Callback::from(move |event| handle(&state, &event))
}
