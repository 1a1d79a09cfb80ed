//! Tells the user why a shared link cannot be opened.

use playground_text::{Text, problems};
use raft_sim::{Code, CodeError, CodeProblem, CodeSection};

pub fn why_undecodable(error: &CodeError) -> Text {
    match *error {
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
        } => problems::link_wrong(describe_section(section), describe_problem(problem)),
    }
}

fn describe_section(section: CodeSection) -> Text {
    match section {
        CodeSection::Head => problems::in_head(),
        CodeSection::Config => problems::in_config(),
        CodeSection::Commands => problems::in_commands(),
        CodeSection::Command { nth } => problems::in_command(nth),
        CodeSection::Moment => problems::in_moment(),
        CodeSection::End => problems::at_end(),
    }
}

fn describe_problem(problem: CodeProblem) -> Text {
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
