//! The languages of the page: English, Chinese, and one for each folder in `languages/`.

use crate::Translation;

/// A language's tag, name and punctuation.
pub(crate) struct LangInfo {
    tag: &'static str,
    /// The language's own name for itself.
    #[allow(dead_code, reason = "the page finds it among its texts")]
    pub(crate) name: &'static str,
    comma: &'static str,
    /// The separator between the items of a list, and before the last one.
    pub(crate) list: [&'static str; 2],
}

/// English and Chinese come before the added languages.
const BUILT_IN: usize = 2;

// The build script generates `ADDED`, `FILES` and `COMMAND_FILES`, with one element for each folder in `languages/`.
include!(concat!(env!("OUT_DIR"), "/added.rs"));

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Lang {
    #[default]
    En,
    /// Simplified Chinese.
    Zh,
    /// A language from `languages/`. Missing texts fall back to English.
    Added(u8),
}

impl Lang {
    pub const ALL: [Lang; BUILT_IN + ADDED.len()] = {
        let mut all = [Lang::En; BUILT_IN + ADDED.len()];
        all[1] = Lang::Zh;
        let mut index = BUILT_IN;
        while index < all.len() {
            all[index] = Lang::Added((index - BUILT_IN) as u8);
            index += 1;
        }
        all
    };

    /// The language that a tag such as `zh-CN` or `en_GB` names (RFC 5646), if the page has it.
    ///
    /// Traditional Chinese is not among them: readers who prefer it usually list a second language, which is used
    /// instead.
    pub fn from_tag(tag: &str) -> Option<Lang> {
        let tag = tag.trim().to_ascii_lowercase();
        // Backwards, so that `pt-BR` is tried before `pt`.
        let mut added = Lang::ALL[BUILT_IN..].iter().rev();
        if let Some(lang) = added.find(|lang| lang.is_prefix_of(&tag)) {
            return Some(*lang);
        }

        let mut parts = tag.split(['-', '_']);
        let language = parts.next()?;
        let is_traditional = parts
            .next()
            .is_some_and(|part| matches!(part, "hant" | "tw" | "hk" | "mo"));
        match language {
            "en" => Some(Lang::En),
            "zh" if !is_traditional => Some(Lang::Zh),
            _ => None,
        }
    }

    /// Whether `tag` begins with all parts of this language's tag, as `pt-BR` begins with `pt`.
    fn is_prefix_of(self, tag: &str) -> bool {
        let mut parts = tag.split(['-', '_']);
        let mut own_parts = self.tag().split('-');
        own_parts.all(|own| parts.next().is_some_and(|part| own.eq_ignore_ascii_case(part)))
    }

    /// The index in [`Lang::ALL`].
    pub fn index(self) -> usize {
        match self {
            Lang::En => 0,
            Lang::Zh => 1,
            Lang::Added(index) => BUILT_IN + usize::from(index),
        }
    }

    pub(crate) fn about(self) -> &'static LangInfo {
        match self {
            Lang::En => &LangInfo {
                tag: "en",
                name: "English",
                comma: ", ",
                list: [", ", " and "],
            },
            Lang::Zh => &LangInfo {
                tag: "zh-CN",
                name: "中文",
                comma: "，",
                list: ["、", "和"],
            },
            Lang::Added(index) => &ADDED[usize::from(index)],
        }
    }

    /// The tag for HTML's `lang` attribute.
    pub fn tag(self) -> &'static str {
        self.about().tag
    }

    /// The tag in file names, as in `texts.zh.txt`.
    pub fn file_tag(self) -> &'static str {
        if self == Lang::Zh { "zh" } else { self.tag() }
    }

    /// The separator between facts on one line.
    pub fn comma(self) -> &'static str {
        self.about().comma
    }

    /// The language that the button switches to.
    pub fn other(self) -> Lang {
        Lang::ALL[(self.index() + 1) % Lang::ALL.len()]
    }

    /// The language's `texts.txt` and `examples.txt`; empty for English and Chinese.
    ///
    /// # Panics
    ///
    /// If either file has an invalid line.
    #[cfg(not(target_family = "wasm"))]
    pub fn translations(self) -> [Translation<'static>; 2] {
        let Lang::Added(index) = self else {
            return Default::default();
        };
        let [texts, examples] = FILES[usize::from(index)];
        [("texts", texts), ("examples", examples)].map(|(name, text)| {
            Translation::parse(format!("{}/{name}.txt", self.tag()), text).unwrap_or_else(|error| panic!("{error}"))
        })
    }

    /// The language's `command.txt`; empty for English and Chinese.
    ///
    /// # Panics
    ///
    /// If the file has an invalid line.
    pub fn command_translation(self) -> Translation<'static> {
        let Lang::Added(index) = self else {
            return Translation::default();
        };
        let file = format!("{}/command.txt", self.tag());
        Translation::parse(file, COMMAND_FILES[usize::from(index)]).unwrap_or_else(|error| panic!("{error}"))
    }
}

#[cfg(test)]
mod tests {
    use super::Lang;

    #[test]
    fn tags_name_languages() {
        for (tag, lang) in [
            ("en", Some(Lang::En)),
            ("en_GB", Some(Lang::En)),
            ("zh-CN", Some(Lang::Zh)),
            (" ZH ", Some(Lang::Zh)),
            ("zh-Hans-TW", Some(Lang::Zh)),
            ("zh-TW", None),
            ("zh-Hant", None),
            ("xx", None),
            ("", None),
        ] {
            assert_eq!(Lang::from_tag(tag), lang, "{tag}");
        }
    }
}
