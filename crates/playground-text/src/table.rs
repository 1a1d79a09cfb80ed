//! The templates of each language: built in, or loaded by the page.

use std::sync::OnceLock;

use crate::template::{Template, numbered};
use crate::{Lang, Topic, trace};

type Tables = [OnceLock<Vec<Box<str>>>; Lang::ALL.len()];

/// For each language, the templates by number. Only an added language has those of the last topic here.
static TABLES: Tables = [const { OnceLock::new() }; _];

/// The same, but those that the first picture does not need are empty.
static FIRST: Tables = [const { OnceLock::new() }; _];

/// The topics of the first picture, some only up to a text, and single texts of others.
#[cfg(not(target_family = "wasm"))]
const FIRST_TOPICS: [(&str, Option<&str>); 6] = [
    ("controls", None),
    ("first_steps", Some("heading_cut_off")),
    ("ring", None),
    ("cluster", None),
    ("share", Some("link")),
    ("problems", Some("bad_at")),
];
#[cfg(not(target_family = "wasm"))]
const FIRST_TEXTS: [(&str, &str); 8] = [
    ("examples", "examples"),
    ("examples", "take_the_tour"),
    ("examples", "go_on_with_tour"),
    ("practice", "then"),
    ("practice", "solve_a_puzzle"),
    ("practice", "puzzle"),
    ("rules", "rules"),
    ("story", "server"),
];

/// For each language, the templates of the last topic.
static TRACE: Tables = [const { OnceLock::new() }; _];

/// Installs the table of a language, as created by [`table`]. Later tables for the same language are ignored.
pub fn install(lang: Lang, table: &str) {
    TABLES[lang.index()].get_or_init(|| table.lines().map(Into::into).collect());
}

/// Installs the table of the first picture, as created by [`first_table`]. It counts until the whole one is there.
pub fn install_first(lang: Lang, table: &str) {
    FIRST[lang.index()].get_or_init(|| table.lines().map(Into::into).collect());
}

/// Installs the texts about traces, in English and Chinese.
pub fn install_trace() {
    for lang in [Lang::En, Lang::Zh] {
        TRACE[lang.index()].get_or_init(|| in_language(trace::TEMPLATES, lang).map(Into::into).collect());
    }
}

/// Whether the texts of a language are available.
#[must_use]
pub fn is_installed(lang: Lang) -> bool {
    cfg!(not(target_family = "wasm")) || TABLES[lang.index()].get().is_some()
}

pub(crate) fn with_template(lang: Lang, number: u16, then: impl FnOnce(&str)) {
    #[cfg(not(target_family = "wasm"))]
    install_built_in(lang);
    let (tables, place) = match number.checked_sub(Topic::trace.start()) {
        Some(place) if !matches!(lang, Lang::Added(_)) => (&TRACE, place),
        _ => (&TABLES, number),
    };
    let table = tables[lang.index()].get().or(FIRST[lang.index()].get());
    if let Some(template) = table.and_then(|table| table.get(usize::from(place))) {
        then(template);
    }
}

#[cfg(not(target_family = "wasm"))]
fn install_built_in(lang: Lang) {
    if TABLES[lang.index()].get().is_none() {
        // First, because another thread may see the table that is installed last.
        install_trace();
        install(lang, &table(lang));
    }
}

/// The table that the page loads for a language: one template per line, in the order of their numbers.
#[cfg(not(target_family = "wasm"))]
#[must_use]
pub fn table(lang: Lang) -> String {
    lines(lang, |_, _| true)
}

/// The table for the first picture: all other lines are empty.
#[cfg(not(target_family = "wasm"))]
#[must_use]
pub fn first_table(lang: Lang) -> String {
    lines(lang, |topic, name| {
        let is_before = |end| {
            names()
                .take_while(|text| *text != (topic, end))
                .any(|text| text == (topic, name))
        };
        let is_in_topic = |&(first, end): &(&str, Option<&'static str>)| first == topic && end.is_none_or(is_before);
        FIRST_TOPICS.iter().any(is_in_topic) || FIRST_TEXTS.contains(&(topic, name))
    })
}

#[cfg(not(target_family = "wasm"))]
fn lines(lang: Lang, is_wanted: impl Fn(&str, &str) -> bool) -> String {
    let texts = all(lang).filter(|(topic, ..)| *topic != "trace" || matches!(lang, Lang::Added(_)));
    let texts = texts.map(|(topic, name, text)| if is_wanted(topic, name) { text } else { String::new() });
    texts.collect::<Vec<String>>().join("\n")
}

fn in_language(templates: &'static [Template], lang: Lang) -> impl Iterator<Item = String> {
    templates
        .iter()
        .map(move |template| numbered(template.texts[lang.index()], template.args))
}

/// All templates of a language with the topic and the name of each, by number.
///
/// # Panics
///
/// If the file of an added language has a mistake.
#[cfg(not(target_family = "wasm"))]
pub fn all(lang: Lang) -> impl Iterator<Item = (&'static str, &'static str, String)> {
    let [mut translation, _] = lang.translations();
    let mut all = Vec::new();
    for (topic, Template { name, args, texts }) in templates() {
        let key = format!("{topic}.{name}");
        let text = match translation.get(&key) {
            // The button names the next language. After English that is always Chinese.
            _ if LANGUAGE_BUTTON.contains(name) && lang != Lang::En => match lang.other() {
                Lang::En => texts[1],
                next => next.about().name,
            },
            Some(text) => {
                crate::template::check_text(&[&translation.place(&key), "", "", ""], text, args);
                text
            }
            None => texts[usize::from(lang == Lang::Zh)],
        };
        all.push((topic, *name, numbered(text, args)));
    }
    // The build script reads these.
    let _ = ["language.name", "language.comma", "language.and"].map(|name| translation.get(name));
    translation.assert_all_used();
    all.into_iter()
}

#[cfg(not(target_family = "wasm"))]
const LANGUAGE_BUTTON: [&str; 2] = ["other_language", "switch_language"];

/// The lines that the `texts.txt` of a language lacks, in English.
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

/// The topic and the name of each text, by number.
#[cfg(not(target_family = "wasm"))]
pub fn names() -> impl Iterator<Item = (&'static str, &'static str)> {
    templates().map(|(topic, template)| (topic, template.name))
}
