//! Local and session storage. The methods return `None` if the browser refuses access.

use web_sys::{Storage, Window};

#[derive(Clone, Copy)]
pub(crate) struct StorageItem {
    storage: fn(&Window) -> Result<Option<Storage>, wasm_bindgen::JsValue>,
    key: &'static str,
}

impl StorageItem {
    /// Shared by all tabs, and kept after they close.
    pub(crate) const fn local(key: &'static str) -> StorageItem {
        let storage = Window::local_storage;
        StorageItem { storage, key }
    }

    pub(crate) const fn session(key: &'static str) -> StorageItem {
        let storage = Window::session_storage;
        StorageItem { storage, key }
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
