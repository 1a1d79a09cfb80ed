//! The code that shares a moment of a history, and the messages about codes that cannot be opened.

use playground_text::{Text, problems};
use raft_sim::{Code, CodeError, CodeProblem, CodeSection, Timeline};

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
    problems::bad_link(match *error {
        CodeError::NoVersion => problems::link_without_version(),
        CodeError::UnknownVersion { version } => problems::link_of_other_version(version.into(), Code::VERSION.into()),
        CodeError::TooLong { bytes } => problems::link_too_long(bytes as u64, Code::LEN_MAX as u64),
        CodeError::NotALetter { nth, found } => {
            problems::link_bad_character(nth as u64, found.encode_utf8(&mut [0; 4]))
        }
        CodeError::Torn
        | CodeError::Wrong {
            problem: CodeProblem::EndsEarly,
            ..
        } => problems::link_cut_off(),
        CodeError::Damaged => problems::link_damaged(),
        CodeError::TooMuch => problems::link_unpacks_too_large(Code::BYTES_MAX as u64),
        CodeError::Wrong {
            place: section,
            problem,
        } => problems::link_wrong(section_in_link(section), wrong_in_link(problem)),
    })
}

fn section_in_link(section: CodeSection) -> Text {
    match section {
        CodeSection::Head => problems::in_head(),
        CodeSection::Config => problems::in_config(),
        CodeSection::Commands => problems::in_commands(),
        CodeSection::Command { nth } => problems::in_command(nth),
        CodeSection::Moment => problems::in_moment(),
        CodeSection::End => problems::at_end(),
    }
}

fn wrong_in_link(problem: CodeProblem) -> Text {
    match problem {
        CodeProblem::EndsEarly => problems::link_cut_off(),
        CodeProblem::GoesOn => problems::too_much(),
        CodeProblem::NumberTooLarge => problems::number_too_large(),
        CodeProblem::Unknown { tag, .. } => problems::number_unknown(tag),
        CodeProblem::TooMany { count, max } => problems::too_many(count, max),
        CodeProblem::NotUtf8 => problems::not_utf8(),
        CodeProblem::NumberAsText => problems::number_as_text(),
        CodeProblem::OutOfOrder => problems::out_of_order(),
        CodeProblem::Config(_) => problems::impossible_cluster(),
        CodeProblem::Settings(_) => problems::impossible_settings(),
    }
}

#[cfg(test)]
mod tests {
    use playground_text::Lang;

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
