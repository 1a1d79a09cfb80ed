//! A header text whose translation may not have been read yet.

use crate::LocalizedText;

/// A text in the languages that have been read so far.
#[derive(Default)]
pub(super) struct PartialText {
    pub(super) en: Option<String>,
    pub(super) zh: Option<String>,
}

impl PartialText {
    /// A text in only one language is used for both. Returns `None` if both are missing or blank.
    pub(super) fn into_localized(self) -> Option<LocalizedText> {
        let filled = |text: Option<String>| text.map(|text| text.trim().to_string()).filter(|text| !text.is_empty());
        let en = filled(self.en);
        let zh = filled(self.zh);
        match (en, zh) {
            (Some(en), Some(zh)) => Some(LocalizedText { en, zh }),
            (Some(text), None) | (None, Some(text)) => Some(LocalizedText {
                en: text.clone(),
                zh: text,
            }),
            (None, None) => None,
        }
    }
}
