//! A pointer for a class: a large dot that follows the mouse or a finger. It lies over the ring and the guide and takes
//! every press, so that nothing crashes and no link is cut.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::ui::dom;
use crate::ui::numbers::digits;

pub(crate) fn view((): &()) -> Html {
    let follow = Callback::from(|event: PointerEvent| follow(&event));
    html! {
        <div class="pointer" onpointerover={follow.clone()} onpointermove={follow.clone()} onpointerdown={follow}
            oncontextmenu={|event: MouseEvent| event.prevent_default()}><i /></div>
    }
}

/// In percent, which lecture mode does not enlarge.
fn follow(event: &PointerEvent) {
    let Some(layer) = dom::target(event) else { return };
    let area = layer.get_bounding_client_rect();
    let x = (f64::from(event.client_x()) - area.left()) / area.width().max(1.0);
    let y = (f64::from(event.client_y()) - area.top()) / area.height().max(1.0);
    let style = layer.unchecked_into::<HtmlElement>().style();
    for (name, share) in [("--x", x), ("--y", y)] {
        let _ = style.set_property(name, &digits((share.clamp(0.0, 1.0) * 10_000.0).round() / 100.0));
    }
}
