//! Notifications from the WebAssembly program to *the script*, which is the custom element's JavaScript. `Notice` in
//! `web.d.ts` lists them.

use playground_session::model::MarkKind;
use playground_session::session::Notice;
use playground_session::view::SceneChange;
use playground_text::{Lang, Locale, controls};
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::JsValue;

/// The element script's callback, which takes an event name and its detail.
#[derive(Clone, PartialEq)]
pub(crate) struct ElementScript(pub(crate) js_sys::Function);

impl ElementScript {
    /// Reports a setting that the user has changed, as an attribute's name and value.
    pub(crate) fn report_setting(&self, name: &str, value: &str) {
        self.notify("chosen", &[name, value]);
    }

    /// Asks the script for the texts of a language. It answers with `textsArrived`.
    pub(crate) fn ask_for_texts(&self, lang: Lang) {
        self.notify("texts", &lang.file_tag());
    }

    /// Asks the script for the examples in a language. It answers with `examplesArrived`.
    pub(crate) fn ask_for_examples(&self, lang: Lang) {
        self.notify("examples", &lang.file_tag());
    }

    pub(super) fn report_error(&self, message: &str) {
        self.notify("error", &message);
    }

    /// Asks the script to dispatch an event.
    pub(crate) fn notify(&self, event: &str, detail: &impl Serialize) {
        self.notify_with(event, &to_js(detail));
    }

    pub(super) fn notify_with(&self, event: &str, detail: &JsValue) {
        let _ = self.0.call2(&JsValue::NULL, &event.into(), detail);
    }
}

/// Serializes maps as objects, not as `Map`s.
pub(crate) fn to_js(value: &impl Serialize) -> JsValue {
    // All of our types can be serialized.
    value.serialize(&Serializer::json_compatible()).unwrap_or(JsValue::NULL)
}

/// The payload of the `change` event, which reports what has happened in the cluster.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ChangeEvent {
    kind: &'static str,
    /// `None` if the change concerns the whole cluster.
    server: Option<u64>,
    at_us: u64,
    text: String,
}

impl ChangeEvent {
    pub(crate) fn of(notice: &Notice, locale: Locale) -> ChangeEvent {
        let kind = match notice.kind {
            MarkKind::Elected => "elected",
            MarkKind::Crashed => "crashed",
            MarkKind::Restarted => "restarted",
            MarkKind::Committed => "committed",
            MarkKind::Violated => "violated",
        };
        ChangeEvent {
            kind,
            server: notice.who.server(),
            at_us: notice.at_us,
            text: notice.text.text(locale),
        }
    }

    /// The event for a change that was found by comparing two scenes.
    pub(crate) fn between_scenes(change: &SceneChange, at_us: u64, locale: Locale) -> ChangeEvent {
        ChangeEvent {
            kind: change.kind,
            server: change.server,
            at_us,
            text: change.text.text(locale),
        }
    }
}

/// The payload of the `shown` and `lang` notices.
#[derive(Serialize)]
pub(super) struct PageLanguage {
    lang: &'static str,
    /// The page's title, translated.
    title: String,
}

impl PageLanguage {
    pub(super) fn of(lang: Lang) -> PageLanguage {
        let title = controls::title().text(lang);
        PageLanguage {
            lang: lang.tag(),
            title,
        }
    }
}
