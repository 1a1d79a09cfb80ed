//! The outermost element of a playground, and what listens there.

use std::rc::Rc;

use playground_text::controls;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::html::Scope;
use yew::prelude::*;

use super::keyboard::{FocusOrigin, on_key};
use super::{App, Msg, late};
use crate::page::Page;
use crate::ring::message_drag::MessageDrag;
use crate::ui::dom;
use crate::ui::long_press::LongPress;

pub(super) struct Root {
    node: NodeRef,
    origin: Rc<FocusOrigin>,
    long_press: Rc<LongPress>,
    pub(super) message_drag: MessageDrag,
    /// Only kept: the list of all playgrounds holds it weakly.
    _on_late: Rc<Callback<()>>,
}

impl Root {
    pub(super) fn new(link: &Scope<App>, message_drag: MessageDrag) -> Root {
        let on_late = Rc::new(link.callback(|()| Msg::Late));
        late::subscribe(&on_late);
        Root {
            node: NodeRef::default(),
            origin: Rc::default(),
            long_press: Rc::default(),
            message_drag,
            _on_late: on_late,
        }
    }

    /// `None` before the first render.
    pub(super) fn element(&self) -> Option<Element> {
        self.node.cast()
    }

    /// `waits` is whether the user waits for the second file.
    pub(super) fn view(&self, page: &Page, waits: bool, content: Html, link: &Scope<App>) -> Html {
        let Root { origin, long_press, .. } = self;
        let (lang, is_embedded, link) = (page.ui.lang, !page.appearance.is_full_page, link.clone());
        let on_key = listener(origin, move |origin, event| {
            let by_tab = origin.by_tab();
            origin.on_key(event);
            on_key(event, by_tab, &link);
        });
        // An embedded one is a single stop for Tab, see `surroundings.js`.
        let enter = is_embedded.then(|| controls::enter().text(lang));
        html! {
            <div class={classes!(page.classes(), waits.then_some("waits"))} ref={&self.node} lang={lang.tag()}
                data-theme={page.appearance.theme.name()} tabindex={if is_embedded { "0" } else { "-1" }}
                role={is_embedded.then_some("group")} aria-label={is_embedded.then(|| controls::title().text(lang))}
                aria-description={enter.clone()} data-enter={enter} data-no-op={controls::no_op().text(lang)}
                onkeydown={on_key} onclick={|event: MouseEvent| defer_click(&event)}
                onmousedown={listener(origin, |origin, _| origin.on_press())} onfocusin={listener(origin, FocusOrigin::on_focus)}
                onpointerdown={listener(long_press, LongPress::begin)} onpointermove={listener(long_press, LongPress::moved)}
                onpointercancel={listener(long_press, |press, _| press.cancel())} ontouchend={listener(long_press, LongPress::end)}>
                { content }
            </div>
        }
    }
}

fn listener<S: 'static, E>(state: &Rc<S>, handle: impl Fn(&S, &E) + 'static) -> Callback<E> {
    let state = Rc::clone(state);
    Callback::from(move |event| handle(&state, &event))
}

/// Defers a click that opens a popover until its content is loaded, see [`late`].
fn defer_click(event: &MouseEvent) {
    let opens = dom::closest(event, "[popovertarget]");
    if let Some(button) = opens.filter(|_| !late::is_loaded()) {
        event.prevent_default();
        late::when_loaded(&button.clone(), move || button.unchecked_into::<HtmlElement>().click());
    }
}
