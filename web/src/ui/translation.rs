//! Tells `element/host/translation.js` when Yew is about to change the document, so that the script can first repair
//! what the browser's translator has done to Yew's nodes.

use std::cell::OnceCell;

use js_sys::Function;
use wasm_bindgen::JsValue;

thread_local! {
    static HOOK: OnceCell<Function> = const { OnceCell::new() };
}

pub(crate) fn set_hook(before_render: Function) {
    let _ = HOOK.with(|hook| hook.set(before_render));
}

/// Both the root component and [`Part`](crate::ui::Part) call this, because Yew can yield between a parent's render and
/// its children's.
pub(crate) fn before_render() {
    HOOK.with(|hook| hook.get().map(|hook| hook.call0(&JsValue::NULL)));
}
