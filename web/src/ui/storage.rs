//! What the browser stores for the page. It may refuse, and then the methods return `None`.

use web_sys::{Storage, Window};

/// One item of a storage.
#[derive(Clone, Copy)]
pub(crate) struct Stored {
    storage: fn(&Window) -> Result<Option<Storage>, wasm_bindgen::JsValue>,
    key: &'static str,
}

impl Stored {
    /// All tabs share it, and it outlasts them.
    pub(crate) const fn in_browser(key: &'static str) -> Stored {
        let storage = Window::local_storage;
        Stored { storage, key }
    }

    pub(crate) const fn in_tab(key: &'static str) -> Stored {
        let storage = Window::session_storage;
        Stored { storage, key }
    }

    pub(crate) fn read(self) -> Option<String> {
        self.open()?.get_item(self.key).ok()?
    }

    pub(crate) fn write(self, text: &str) -> Option<()> {
        self.open()?.set_item(self.key, text).ok()
    }

    pub(crate) fn remove(self) {
        let _ = self.open().map(|storage| storage.remove_item(self.key));
    }

    fn open(self) -> Option<Storage> {
        (self.storage)(&web_sys::window()?).ok()?
    }
}
