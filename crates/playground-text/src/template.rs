//! Templates: texts with the names of their arguments in braces.
//!
//! A placeholder is a name with an optional form, as in `{key}`, `{us:ms}` or `{count|entry|entries}`; the crate's
//! documentation lists the forms. A template goes through three stages: [`check()`] verifies its placeholders,
//! [`numbered`] replaces their names with indexes, and [`fill`] replaces the placeholders with the arguments.

mod check;

pub use check::check;
use check::check_text;

use crate::{Arg, Lang, Locale, Translation};

/// A text as its file declares it.
pub struct Template {
    pub name: &'static str,
    pub args: &'static [&'static str],
    /// English and Chinese.
    pub texts: [&'static str; 2],
}

impl<'a> Translation<'a> {
    /// An added language's template for a text, if it has one.
    ///
    /// # Panics
    ///
    /// If that template names an unknown argument or leaves one out.
    pub fn template(&mut self, topic: &str, template: &Template) -> Option<&'a str> {
        let key = format!("{topic}.{}", template.name);
        let text = self.get(&key)?;
        check_text(&[&self.location(&key)], text, template.args);
        Some(text)
    }
}

/// Replaces the arguments' names with their indexes, as in `{0}`.
pub fn numbered(template: &str, args: &[&str]) -> String {
    let mut text = String::new();
    let mut rest = template;
    while let Some((before, after)) = rest.split_once('{') {
        let end = after.find(['}', ':', '|']).unwrap_or(after.len());
        let index = args.iter().position(|arg| *arg == &after[..end]);
        text = text + before + "{" + &index.unwrap_or_default().to_string();
        rest = &after[end..];
    }
    text + rest
}

/// Formats a template with its arguments.
pub fn fill(template: &str, args: &[Arg], locale: Locale, out: &mut String) {
    let lang = locale.lang;
    let mut rest = template;
    while let Some((before, after_brace)) = rest.split_once('{')
        && let Some((placeholder, after)) = after_brace.split_once('}')
    {
        append_literal(before, lang, out);
        rest = after;
        let (digits, form) = placeholder.split_at(placeholder.find([':', '|']).unwrap_or(placeholder.len()));
        if let Some(arg) = digits.parse().ok().and_then(|index: usize| args.get(index)) {
            write(arg, form, locale, out);
        }
    }
    append_literal(rest, lang, out);
}

fn is_chinese(letter: char) -> bool {
    ('\u{4e00}'..='\u{9fff}').contains(&letter)
}

/// A Chinese template has spaces around an argument that is usually Latin, such as a server's name. They go if the
/// argument is Chinese too. This drops the space after an argument, and [`append`] the one before it.
fn append_literal(text: &str, lang: Lang, out: &mut String) {
    match text.strip_prefix(' ') {
        Some(rest) if lang == Lang::Zh && out.ends_with(is_chinese) && rest.starts_with(is_chinese) => {
            out.push_str(rest);
        }
        _ => append(text, lang, out),
    }
}

/// Inserts a space between Chinese and Latin letters or digits. The template cannot contain the space, because it
/// depends on the argument: `追加 x=3`, but `追加空条目`.
fn append(text: &str, lang: Lang, out: &mut String) {
    let is_latin = |letter: char| letter.is_ascii_alphanumeric();
    let ends_with_space = out.strip_suffix(' ').is_some_and(|rest| rest.ends_with(is_chinese));
    if lang == Lang::Zh && ends_with_space && text.starts_with(is_chinese) {
        out.pop();
    }
    if lang == Lang::Zh
        && let (Some(before), Some(after)) = (out.chars().next_back(), text.chars().next())
        && (is_chinese(before) && is_latin(after) || is_latin(before) && is_chinese(after))
    {
        out.push(' ');
    }
    out.push_str(text);
}

fn write(arg: &Arg, form: &str, locale: Locale, out: &mut String) {
    let lang = locale.lang;
    match arg {
        Arg::Number(server) if form == ":name" => append(&locale.names.of(*server), lang, out),
        Arg::Number(client) if let Some(unnamed) = form.strip_prefix(":or ") => match locale.names.of_client(*client) {
            Some(name) => append(name, lang, out),
            None => append(&unnamed.replace('#', &client.to_string()), lang, out),
        },
        Arg::Number(number) => append(&formatted(*number, form), lang, out),
        Arg::Word(word) => {
            append(word, lang, out);
            if form == ":data" && lang == Lang::Zh && word.ends_with(is_chinese) {
                out.push('\u{a0}');
            }
        }
        Arg::Text(text) => text.write(locale, out),
        Arg::List(texts) if form.starts_with('|') => append(&formatted(texts.len() as u64, form), lang, out),
        Arg::List(texts) => {
            let [comma, and] = lang.about().list;
            for (index, text) in texts.iter().enumerate() {
                if index > 0 {
                    append(if index + 1 == texts.len() { and } else { comma }, lang, out);
                }
                text.write(locale, out);
            }
        }
    }
}

/// Formats a number in a placeholder's form. Times are in microseconds, and shares are in millionths.
fn formatted(number: u64, form: &str) -> String {
    match form {
        ":s" => fixed(number / 1_000),
        ":ms" | ":n" => trimmed(number),
        // Ten millionths are a thousandth of a percent.
        ":%" => trimmed(number / 10),
        _ => match form.strip_prefix('|').and_then(|words| words.split_once('|')) {
            Some((one, _)) if number == 1 => one.to_owned(),
            Some((_, many)) => many.to_owned(),
            None => number.to_string(),
        },
    }
}

/// Formats thousandths without trailing zeros.
fn trimmed(milli: u64) -> String {
    fixed(milli).trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Formats thousandths with three decimal places.
fn fixed(milli: u64) -> String {
    format!("{}.{:03}", milli / 1_000, milli % 1_000)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check_one(en: &'static str, zh: &'static str) {
        let template = Template {
            name: "elected",
            args: &["server"],
            texts: [en, zh],
        };
        check("story", &[template]);
    }

    #[test]
    fn a_template_that_uses_every_argument_is_accepted() {
        check_one("{server} leads", "{server} 当选");
    }

    #[test]
    #[should_panic(expected = "the Chinese text story::elected leaves out an argument")]
    fn template_errors_name_the_language() {
        check_one("{server} leads", "当选");
    }

    #[test]
    #[should_panic(expected = "the English text story::elected names an argument that does not exist")]
    fn an_unknown_argument_is_an_error() {
        check_one("{sever} leads", "{server} 当选");
    }

    fn filled(template: &str, args: &[Arg]) -> String {
        let mut text = String::new();
        fill(template, args, Lang::En.into(), &mut text);
        text
    }

    #[test]
    fn numbers_follow_the_format_specifier() {
        for (form, number, expected) in [
            ("", 1_500, "1500"),
            (":s", 3_412_900, "3.412"),
            (":s", 0, "0.000"),
            (":ms", 2_500, "2.5"),
            (":ms", 20_000, "20"),
            (":%", 5_000, "0.5"),
            (":%", 1_000_000, "100"),
            (":n", 100, "0.1"),
            ("|entry|entries", 1, "entry"),
            ("|entry|entries", 0, "entries"),
            ("||s", 1, ""),
        ] {
            assert_eq!(filled(&format!("{{0{form}}}"), &[number.into()]), expected, "{form}");
        }
    }

    #[test]
    fn chinese_puts_spaces_around_latin_letters_and_numbers() {
        for (arg, expected) in [
            ("x=3", "追加 x=3 后"),
            ("空条目", "追加空条目后"),
            ("{1–3}", "追加{1–3}后"),
        ] {
            let mut text = String::new();
            fill("追加{0}后", &[arg.into()], Lang::Zh.into(), &mut text);
            assert_eq!(text, expected);
        }
    }

    #[test]
    fn chinese_has_no_space_between_chinese_words() {
        for (arg, expected) in [("S3", "已有 S3 重启"), ("节点 三", "已有节点 三重启")] {
            let mut text = String::new();
            fill("已有 {0} 重启", &[arg.into()], Lang::Zh.into(), &mut text);
            assert_eq!(text, expected);
        }
    }

    #[test]
    fn arguments_fill_their_placeholders() {
        let template = numbered("{b} before {a}, {a|one|many}", &["a", "b"]);
        assert_eq!(template, "{1} before {0}, {0|one|many}");
        assert_eq!(filled(&template, &[2.into(), "x".into()]), "x before 2, many");
    }
}
