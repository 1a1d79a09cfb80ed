//! Templates: texts with the names of their arguments in braces.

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
        check_text(&[&self.location(&key), "", "", ""], text, template.args);
        Some(text)
    }
}

/// Fails at compile time unless the templates of a topic use each of their arguments, and no others.
pub const fn check(topic: &str, templates: &[Template]) {
    let mut index = 0;
    while index < templates.len() {
        let Template { name, args, texts } = &templates[index];
        check_text(&["the English text ", topic, "::", name], texts[0], args);
        check_text(&["the Chinese text ", topic, "::", name], texts[1], args);
        index += 1;
    }
}

/// Error messages begin with `which`, the name of the text.
const fn check_text(which: &[&str; 4], template: &str, args: &[&str]) {
    let text = template.as_bytes();
    if text.is_empty() {
        fail(which, " is empty");
    }
    let mut named = [false; 16];
    let mut at = 0;
    while at < text.len() {
        if text[at] == b'}' {
            fail(which, " closes a brace that it has not opened");
        }
        if text[at] == b'{' {
            let from = at + 1;
            while at < text.len() && !matches!(text[at], b'}' | b':' | b'|') {
                at += 1;
            }
            let index = arg_index(text, from, at, args);
            if index == args.len() {
                fail(which, " names an argument that does not exist");
            }
            named[index] = true;
            while at < text.len() && text[at] != b'}' {
                at += 1;
            }
            if at == text.len() {
                fail(which, " does not close a brace");
            }
        }
        at += 1;
    }
    let mut index = 0;
    while index < args.len() {
        if !named[index] {
            fail(which, " leaves out an argument");
        }
        index += 1;
    }
}

/// Joins the message by hand, because a panic at compile time formats only a single string.
const fn fail(which: &[&str; 4], problem: &str) -> ! {
    let pieces = [which[0], which[1], which[2], which[3], problem];
    let mut message = [0; 200];
    let (mut end, mut piece) = (0, 0);
    while piece < pieces.len() {
        let text = pieces[piece].as_bytes();
        let mut at = 0;
        while at < text.len() && end < message.len() {
            message[end] = text[at];
            (at, end) = (at + 1, end + 1);
        }
        piece += 1;
    }
    match str::from_utf8(message.split_at(end).0) {
        Ok(message) => panic!("{}", message),
        Err(_) => panic!("a text is wrong"),
    }
}

/// The index of the argument that is named in `text[from..to]`; `args.len()` if there is none.
const fn arg_index(text: &[u8], from: usize, to: usize, args: &[&str]) -> usize {
    let mut index = 0;
    while index < args.len() {
        let name = args[index].as_bytes();
        let mut same = 0;
        while same < name.len() && from + same < to && name[same] == text[from + same] {
            same += 1;
        }
        if same == name.len() && from + same == to {
            return index;
        }
        index += 1;
    }
    index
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
    while let Some((before, (placeholder, after))) = rest
        .split_once('{')
        .and_then(|(before, after)| Some((before, after.split_once('}')?)))
    {
        append(before, lang, out);
        rest = after;
        let (digits, form) = placeholder.split_at(placeholder.find([':', '|']).unwrap_or(placeholder.len()));
        if let Some(arg) = digits.parse().ok().and_then(|index: usize| args.get(index)) {
            write(arg, form, locale, out);
        }
    }
    append(rest, lang, out);
}

/// Inserts a space between Chinese and Latin letters or digits. The template cannot contain the space, because it
/// depends on the argument: `追加 x=3`, but `追加空条目`.
fn append(text: &str, lang: Lang, out: &mut String) {
    let is_latin = |letter: char| letter.is_ascii_alphanumeric();
    let is_chinese = |letter: char| ('\u{4e00}'..='\u{9fff}').contains(&letter);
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
        Arg::Number(number) => append(&formatted(*number, form), lang, out),
        Arg::Word(word) => append(word, lang, out),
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

fn formatted(number: u64, form: &str) -> String {
    let short = |milli: u64| {
        let text = fixed(milli);
        text.trim_end_matches('0').trim_end_matches('.').to_owned()
    };
    match form {
        ":s" => fixed(number / 1_000),
        ":ms" | ":n" => short(number),
        ":%" => short(number / 10),
        _ => match form.strip_prefix('|').and_then(|words| words.split_once('|')) {
            Some((one, _)) if number == 1 => one.to_owned(),
            Some((_, many)) => many.to_owned(),
            None => number.to_string(),
        },
    }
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
    fn arguments_fill_their_placeholders() {
        let template = numbered("{b} before {a}, {a|one|many}", &["a", "b"]);
        assert_eq!(template, "{1} before {0}, {0|one|many}");
        assert_eq!(filled(&template, &[2.into(), "x".into()]), "x before 2, many");
    }
}
