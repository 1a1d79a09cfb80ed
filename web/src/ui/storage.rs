//! What the browser stores for the page. It may refuse, and then the methods return `None`.

use js_sys::{Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};

/// One item of a storage.
#[derive(Clone, Copy)]
pub(crate) struct Stored {
    storage: &'static str,
    key: &'static str,
}

impl Stored {
    /// All tabs share it, and it outlasts them.
    pub(crate) const fn in_browser(key: &'static str) -> Stored {
        let storage = "localStorage";
        Stored { storage, key }
    }

    pub(crate) const fn in_tab(key: &'static str) -> Stored {
        let storage = "sessionStorage";
        Stored { storage, key }
    }

    pub(crate) fn read(self) -> Option<String> {
        self.call("getItem", "")?.as_string()
    }

    pub(crate) fn write(self, text: &str) -> Option<()> {
        self.call("setItem", text).map(drop)
    }

    pub(crate) fn remove(self) {
        self.call("removeItem", "");
    }

    /// The bindings of `web-sys` would make the first download larger.
    fn call(self, method: &str, value: &str) -> Option<JsValue> {
        let storage = Reflect::get(&web_sys::window()?.into(), &self.storage.into()).ok()?;
        let method: Function = Reflect::get(&storage, &method.into()).ok()?.unchecked_into();
        method.call2(&storage, &self.key.into(), &value.into()).ok()
    }
}
