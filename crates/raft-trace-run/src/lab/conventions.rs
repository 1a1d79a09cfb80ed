//! Describes how a solution breaks a convention of its course's libraries, as opposed to a rule of Raft.

use command_text::harm as texts;

/// Returns `None` for a harm of another kind. The texts come from `lab/mit/rpc.go` and `lab/tinykv/members.go`.
pub(super) fn headline(kind: &str, server: &str, text: &str) -> Option<String> {
    let words: Vec<&str> = text.split('|').collect();
    Some(match (kind, &words[..]) {
        ("service", [called, expected]) => texts::wrong_service(server, called, expected),
        ("arguments", [method, passed, taken]) => texts::wrong_arguments(server, passed, method, taken),
        ("members", _) => texts::on_server(server, texts::ignores_conf_state()),
        _ => return None,
    })
}

/// The warning and its position, which can be empty. Returns `None` for a warning of another kind.
pub(super) fn warning<'a>(kind: &str, text: &'a str) -> Option<(String, &'a str)> {
    let (subject, line) = text.split_once(' ').unwrap_or((text, ""));
    let headline = match kind {
        "reused" => texts::reused_variable(subject),
        "repeat" => texts::applied_twice(subject),
        "members" => return Some((texts::ignores_conf_state().to_owned(), text)),
        _ => return None,
    };
    Some((headline, line))
}
