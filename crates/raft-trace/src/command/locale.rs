//! Chooses the language of the output, from `--lang` or else from the user's locale.

use std::env;
use std::ffi::OsString;

use playground_text::Lang;
use raft_trace_text::language;

/// The values of `--lang`.
pub(super) fn tags() -> [&'static str; Lang::ALL.len()] {
    Lang::ALL.map(Lang::file_tag)
}

/// Chooses the language and removes a valid `--lang` from the arguments. Help and errors need it before the other flags
/// are parsed.
pub(super) fn take_language(words: &mut Vec<OsString>) {
    let own = words.iter().position(|word| word == "--").unwrap_or(words.len());
    let found = (0..own).find_map(|at| {
        let (tag, len) = match words[at].to_str()?.strip_prefix("--lang")? {
            "" => (words.get(at + 1)?.to_str()?, 2),
            rest => (rest.strip_prefix('=')?, 1),
        };
        Some((tags().into_iter().find(|known| *known == tag)?, at..at + len))
    });
    choose(found.as_ref().map(|(tag, _)| *tag));
    if let Some((_, range)) = found {
        words.drain(range);
    }
}

pub(super) fn choose(tag: Option<&str>) {
    // On Windows and macOS, `sys_locale` ignores these variables.
    let variables = ["LC_ALL", "LC_MESSAGES", "LANG"].into_iter();
    let variable = variables
        .filter_map(|name| env::var(name).ok())
        .find(|value| !value.is_empty());
    let locale = tag.map(str::to_owned).or(variable).or_else(sys_locale::get_locale);
    // As in `zh_CN.UTF-8`.
    let lang = locale.and_then(|locale| Lang::from_tag(locale.split(['.', '@']).next()?));
    language::set(lang.unwrap_or_default());
}
