//! The code that shares a moment of a history, and the messages about codes that cannot be opened.

use playground_text::{Text, problems};
use playground_view::explain::link::why_undecodable;
use raft_sim::{Code, CodeError, Timeline};

pub(crate) fn code_of(timeline: &Timeline) -> String {
    Code::new(
        timeline.recording().clone(),
        timeline.moment(),
        timeline.world().trace_hash(),
    )
    .encode()
}

/// Explains to the user why a link cannot be opened.
pub fn link_problem(error: &CodeError) -> Text {
    problems::bad_link(why_undecodable(error))
}

#[cfg(test)]
mod tests {
    use playground_text::Lang;
    use raft_sim::{CodeProblem, CodeSection};

    use super::*;

    #[test]
    fn link_errors_are_explained_in_plain_language() {
        let check = |error: CodeError, en: &str, zh: &str| {
            assert_eq!(link_problem(&error).text(Lang::En), en);
            assert_eq!(link_problem(&error).text(Lang::Zh), zh);
        };
        check(
            CodeError::Torn,
            "This link cannot be opened: it appears to be truncated.",
            "这个链接打不开：似乎没有复制完整。",
        );
        check(
            CodeError::NotALetter { nth: 17, found: '?' },
            "This link cannot be opened: character 17 is “?”; only letters, digits, “-” and “_” are allowed there.",
            "这个链接打不开：第 17 个字符是“?”，那里只能有字母、数字、“-”和“_”。",
        );
        check(
            CodeError::Wrong {
                place: CodeSection::Command { nth: 12 },
                problem: CodeProblem::NumberTooLarge,
            },
            "This link cannot be opened: a number is too large in command 12.",
            "这个链接打不开：第 12 条命令中有一个数太大。",
        );
    }
}
