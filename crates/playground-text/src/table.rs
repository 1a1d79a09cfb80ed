//! The templates of each language: built in, or loaded by the page.
//!
//! A text's number is its position among all declared templates, and each language has a table in that order. Native
//! programs build a table on first use. The page has no templates compiled in: it loads what [`table`] wrote when the
//! site was built, and passes that to [`install`].

use std::sync::OnceLock;

use crate::Lang;
#[cfg(not(target_family = "wasm"))]
use crate::template::{Template, numbered};

/// For each language, the templates by number.
static TABLES: [OnceLock<Vec<Box<str>>>; Lang::ALL.len()] = [const { OnceLock::new() }; _];

/// Installs the table of a language, as created by [`table`]. Later tables for the same language are ignored.
pub fn install(lang: Lang, table: &str) {
    TABLES[lang.index()].get_or_init(|| table.lines().map(Into::into).collect());
}

/// Whether the texts of a language are available.
pub fn is_installed(lang: Lang) -> bool {
    cfg!(not(target_family = "wasm")) || TABLES[lang.index()].get().is_some()
}

/// `None` until the page has loaded the language.
pub(crate) fn template(lang: Lang, number: u16) -> Option<&'static str> {
    #[cfg(not(target_family = "wasm"))]
    TABLES[lang.index()].get_or_init(|| all(lang).map(|(.., text)| text.into()).collect());
    Some(TABLES[lang.index()].get()?.get(usize::from(number))?)
}

/// The topics that JavaScript shows. A script imports each as `texts:TOPIC`, which bundles it in all languages.
#[cfg(not(target_family = "wasm"))]
pub const SCRIPT_TOPICS: &[&str] = &[
    "editor",
    "cheat_sheet",
    "class",
    "clip",
    "loading",
    "render",
    "experiments",
    "downtime",
    "throughput",
];

/// The table that the page loads for a language: one template per line, in the order of their numbers. The lines of
/// [`SCRIPT_TOPICS`] are empty.
#[cfg(not(target_family = "wasm"))]
pub fn table(lang: Lang) -> String {
    let mut table = String::new();
    for (topic, _, text) in all(lang) {
        if !SCRIPT_TOPICS.contains(&topic) {
            table += &text;
        }
        table.push('\n');
    }
    table
}

/// A language's templates in numerical order, each with its topic and name.
///
/// # Panics
///
/// If the file of an added language has a mistake.
#[cfg(not(target_family = "wasm"))]
pub fn all(lang: Lang) -> impl Iterator<Item = (&'static str, &'static str, String)> {
    let [mut translation, _] = lang.translations();
    let mut all = Vec::new();
    for (topic, template @ Template { name, args, texts }) in templates() {
        let [english, chinese] = *texts;
        let text = match translation.template(topic, template) {
            // The button names the next language in the cycle. After English, that is always Chinese.
            _ if LANGUAGE_BUTTON.contains(name) && lang != Lang::En => match lang.other() {
                Lang::En => chinese,
                next => next.about().name,
            },
            Some(text) => text,
            None if lang == Lang::Zh => chinese,
            None => english,
        };
        all.push((topic, *name, numbered(text, args)));
    }

    // Only the build script needs these keys. Looking them up marks them as used.
    let _ = ["language.name", "language.comma", "language.and"].map(|name| translation.get(name));
    translation.assert_all_used();
    all.into_iter()
}

#[cfg(not(target_family = "wasm"))]
const LANGUAGE_BUTTON: [&str; 2] = ["other_language", "switch_language"];

/// The lines that are missing from a language's `texts.txt`, in English.
#[cfg(not(target_family = "wasm"))]
pub fn missing(lang: Lang) -> impl Iterator<Item = String> {
    let [mut translation, _] = lang.translations();
    templates().filter_map(move |(topic, Template { name, texts, .. })| {
        let key = format!("{topic}.{name}");
        (translation.get(&key).is_none() && !LANGUAGE_BUTTON.contains(name))
            .then(|| format!("{key} = \"{}\"", texts[0]))
    })
}

#[cfg(not(target_family = "wasm"))]
fn templates() -> impl Iterator<Item = (&'static str, &'static Template)> {
    let topics = crate::TEMPLATES.iter();
    topics.flat_map(|(topic, templates)| templates.iter().map(|template| (*topic, template)))
}

/// The topic and the template of the text with this number.
#[cfg(not(target_family = "wasm"))]
pub(crate) fn declaration(number: u16) -> (&'static str, &'static Template) {
    static DECLARATIONS: OnceLock<Vec<(&str, &Template)>> = OnceLock::new();
    DECLARATIONS.get_or_init(|| templates().collect())[usize::from(number)]
}

/// The topic and the name of each text, by number.
#[cfg(not(target_family = "wasm"))]
pub fn names() -> impl Iterator<Item = (&'static str, &'static str)> {
    templates().map(|(topic, template)| (topic, template.name))
}
