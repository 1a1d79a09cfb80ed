//! The templates of each language, including those from an added language's `command.txt`.

use std::sync::OnceLock;

use playground_text::template::{self, Template};
use playground_text::{Arg, Lang, Translation};

use crate::language;

/// For each language, the templates by number.
static TABLES: [OnceLock<Vec<String>>; Lang::ALL.len()] = [const { OnceLock::new() }; _];

pub(crate) fn template(number: u16) -> &'static str {
    let lang = language::current();
    &TABLES[lang.index()].get_or_init(|| table(lang, lang.command_translation()))[usize::from(number)]
}

pub(crate) fn format(number: u16, args: &[Arg]) -> String {
    let mut text = String::new();
    template::fill(template(number), args, language::current().into(), &mut text);
    text
}

fn table(lang: Lang, mut translation: Translation<'_>) -> Vec<String> {
    let mut table = Vec::new();
    for (topic, template) in templates() {
        let text = match translation.template(topic, template) {
            Some(text) => text.replace("\\n", "\n"),
            None => template.texts[usize::from(lang == Lang::Zh)].to_owned(),
        };
        table.push(template::numbered(&text, template.args));
    }
    translation.assert_all_used();
    table
}

/// # Panics
///
/// If an added language's `command.txt` has a mistake.
pub fn assert_translations_are_valid() {
    for lang in Lang::ALL {
        table(lang, lang.command_translation());
    }
}

/// The lines that are missing from a language's `command.txt`, in English.
pub fn missing(lang: Lang) -> impl Iterator<Item = String> {
    let mut translation = lang.command_translation();
    templates().filter_map(move |(topic, Template { name, texts, .. })| {
        let key = format!("{topic}.{name}");
        let is_missing = translation.get(&key).is_none();
        is_missing.then(|| format!("{key} = \"{}\"", texts[0].replace('\n', "\\n")))
    })
}

/// The topic and the name of each text, by number.
pub fn names() -> impl Iterator<Item = (&'static str, &'static str)> {
    templates().map(|(topic, template)| (topic, template.name))
}

fn templates() -> impl Iterator<Item = (&'static str, &'static Template)> {
    let topics = crate::TEMPLATES.iter();
    topics.flat_map(|(topic, templates)| templates.iter().map(|template| (*topic, template)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn translated(file: &str) -> Vec<String> {
        table(Lang::En, Translation::parse("de/command.txt".to_owned(), file).unwrap())
    }

    #[test]
    fn a_partial_translation_falls_back_to_english() {
        let table = translated(r#"report.trace_line = "Zeile\n{line} ""#);
        assert!(table.iter().any(|text| text == "Zeile\n{0} "));
        assert!(table.iter().any(|text| text == crate::report::nothing_checked()));
    }

    #[test]
    #[should_panic(expected = "de/command.txt:1: report.trace_line leaves out an argument")]
    fn a_translation_must_use_every_argument() {
        translated("report.trace_line = Zeile");
    }

    #[test]
    #[should_panic(expected = "de/command.txt:1: report.line is not the name of a text")]
    fn a_translation_must_name_a_text() {
        translated("report.line = Zeile");
    }

    #[test]
    fn the_missing_lines_are_a_valid_translation() {
        let file: Vec<String> = missing(Lang::En).collect();
        assert_eq!(translated(&file.join("\n")), translated(""));
    }
}
