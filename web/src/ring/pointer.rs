//! A presentation pointer: a large dot that follows the mouse or a finger. It covers the ring and the guide and absorbs
//! every press, so that no server is crashed or link cut by accident.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::ui::dom;

pub(crate) fn view((): &()) -> Html {
    let follow = Callback::from(|event: PointerEvent| follow(&event));
    html! {
        <div
            class="pointer"
            onpointerover={follow.clone()}
            onpointermove={follow.clone()}
            onpointerdown={follow}
            oncontextmenu={|event: MouseEvent| event.prevent_default()}
        >
            <i />
        </div>
    }
}

/// Positions the dot in percent, which lecture mode's zoom does not affect.
fn follow(event: &PointerEvent) {
    let Some(layer) = dom::target(event) else { return };
    let area = dom::bounds(&layer);
    let x = (f64::from(event.client_x()) - area.left()) / area.width().max(1.0);
    let y = (f64::from(event.client_y()) - area.top()) / area.height().max(1.0);
    let style = layer.unchecked_into::<HtmlElement>().style();
    for (name, share) in [("--x", x), ("--y", y)] {
        let _ = style.set_property(name, &format!("{:.2}", share.clamp(0.0, 1.0) * 100.0));
    }
}
