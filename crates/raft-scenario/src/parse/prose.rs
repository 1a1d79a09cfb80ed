//! Joins the lines of a free-form text, such as a caption, and detects script lines that ended up in it by mistake.
//!
//! A text can contain any words, so a wrongly indented "crash S1" would silently become part of a caption. Such lines
//! are therefore also parsed as actions. Depending on its [`ActionLikeness`] and on how the text before it ends, a line
//! is rejected, accepted as a [flaw](crate::warning), or accepted as prose:
//!
//! ```text
//! say: Now try to
//!     crash S1        <- prose, because it completes the sentence
//! say: S1 leads.
//!     crash S1        <- rejected
//! ```
//!
//! A `Line` is a cursor. Trial parses run on a `quiet_copy`, which neither moves the original cursor nor adds to the
//! editor's completions.

use playground_text::mistakes;

use super::action::parse_action;
use crate::caption::{Annotation, CaptionLine};
use crate::error::{ParseError, ParseErrorKind};
use crate::head::{Continuation, Head};
use crate::line::Line;
use crate::setting::Setting;
use crate::spelling::is_cjk;
use crate::{Instruction, ScriptAction, When};

const SENTENCE_ENDS: [char; 6] = ['.', '?', '!', '。', '？', '！'];

/// How clearly some words are an action rather than prose, from least to most clearly.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ActionLikeness {
    /// An action that released versions took for prose, like "c1 gives up" or "write price=9.99". It is never rejected.
    FormerProse,
    /// "crash the leader" or "look at S1", which can also be the end of a sentence.
    Instruction,
    /// "crash S1", which is only prose if the words before it lead up to it.
    NamesServer,
    /// An expectation, a note or a translation.
    Unmistakable,
}

impl ActionLikeness {
    /// Classifies the rest of a line by trying to parse it. Returns `None` if it can only be prose.
    pub(super) fn of(line: Line<'_>) -> Option<ActionLikeness> {
        // A sentence can wrap before these words, as in "the followers say: no".
        let is_common_word = line.quiet_copy().accept_any(&["say", "ask", "goal", "choice"]);
        // Also recognize the caption lines that only a sequence diagram allows.
        let is_sequence = true;
        let caption_line = line.quiet_copy().optional(|line| CaptionLine::parse(line, is_sequence));
        match caption_line.flatten() {
            // "look at S1." parses as a highlight, but its period marks it as a sentence.
            Some(CaptionLine::Annotation(Annotation::Highlights(_))) => {
                (!line.rest_as_written().ends_with(SENTENCE_ENDS)).then_some(ActionLikeness::Instruction)
            }
            Some(_) if is_common_word => Some(ActionLikeness::Instruction),
            Some(_) => Some(ActionLikeness::Unmistakable),
            None => ActionLikeness::of_action(line),
        }
    }

    /// Returns `None` unless the line is a whole instruction or expectation, perhaps with more after a semicolon.
    fn of_action(line: Line<'_>) -> Option<ActionLikeness> {
        let mut ahead = line.quiet_copy();
        ahead.has_read_signs = false;
        let kind = match ahead.optional(parse_action)? {
            _ if ahead.has_read_signs => ActionLikeness::FormerProse,
            ScriptAction::Do(Instruction::GiveUp(_)) => ActionLikeness::FormerProse,
            ScriptAction::Do(_) if names_server(line, ahead) => ActionLikeness::NamesServer,
            ScriptAction::Do(_) => ActionLikeness::Instruction,
            _ => ActionLikeness::Unmistakable,
        };
        let has_more_actions = ahead.accept_sign(";") && !line.rest_as_written().ends_with(SENTENCE_ENDS);
        (has_more_actions || ahead.is_at_end()).then_some(kind)
    }

    /// Whether a line of this likeness must be an action, given the `text` that it would continue.
    fn cannot_continue(self, text: &str) -> bool {
        match self {
            ActionLikeness::FormerProse => false,
            ActionLikeness::Instruction => text.ends_with(SENTENCE_ENDS),
            ActionLikeness::NamesServer => !ends_mid_sentence(text),
            ActionLikeness::Unmistakable => true,
        }
    }
}

/// Whether the instruction between two cursors names a server after its first word.
fn names_server(start: Line<'_>, end: Line<'_>) -> bool {
    let mut line = start.quiet_copy();
    while line.token().is_some() && line.column() < end.column() {
        if line.is_at_server() {
            return true;
        }
    }
    false
}

/// Whether a text breaks off in the middle of a sentence, as "Now try to" does.
fn ends_mid_sentence(text: &str) -> bool {
    const WORDS: &[&str] = &[
        "to", "and", "or", "then", "now", "we", "you", "can", "will", "must", "not", "let's",
    ];
    let last = text.rsplit(' ').next().unwrap_or_default();
    last.ends_with([',', '，']) || WORDS.iter().any(|word| last.eq_ignore_ascii_case(word))
}

/// Refuses a line that would continue a text although it is an action. If it could be either, it is a flaw.
///
/// `is_clearly_indented` says whether the line is indented more than the text no matter how wide a tab is.
pub(super) fn check_continuation(text: &str, line: Line<'_>, is_clearly_indented: bool) -> Result<(), ParseError> {
    let may_be_action = match ActionLikeness::of(line) {
        Some(kind) if kind.cannot_continue(text) => return Err(swallowed_action_error(line)),
        Some(_) => true,
        // The line does not parse, but it could still be an action with a typo.
        None => {
            line.peek().eq_ignore_ascii_case("expect")
                || begins_like_expectation(line)
                || (!is_clearly_indented && begins_like_action(line))
        }
    };
    let words = line.rest_as_written();
    if may_be_action && !ends_mid_sentence(text) && !words.ends_with(SENTENCE_ENDS) {
        line.report_flaw(mistakes::indented_as_text(words));
    }
    Ok(())
}

/// Whether the line begins like "expect S1". "check" and "verify" do so in prose as well.
fn begins_like_expectation(line: Line<'_>) -> bool {
    let mut rest = line.quiet_copy();
    rest.accept_any(&["expect", "assert"]) && rest.is_at_server()
}

/// Whether the parser understands the first word, or the second word is a server, as in "crsh S1".
fn begins_like_action(line: Line<'_>) -> bool {
    let mut rest = line.quiet_copy();
    rest.token();
    let error = parse_action(&mut line.quiet_copy()).err();
    let knows_first_word = error.is_none_or(|error| error.column > line.column());
    knows_first_word || rest.is_at_server()
}

/// Refuses a text that has an action after a semicolon, as in "say: S1 leads; crash S1". An action that is less clear
/// than `error_threshold` is a flaw.
pub(super) fn check_no_action(mut text: Line<'_>, error_threshold: ActionLikeness) -> Result<(), ParseError> {
    /// Each semicolon starts a new parse of the rest of the line, which would take quadratic time without a limit.
    const SEMICOLONS_MAX: usize = 10;
    for _ in 0..SEMICOLONS_MAX {
        if !text.skip_past_semicolon() {
            break;
        }
        match ActionLikeness::of(text) {
            Some(kind) if kind >= error_threshold => return Err(swallowed_action_error(text)),
            Some(_) => report_action(text),
            None if begins_like_expectation(text) => report_action(text),
            None => {}
        }
    }
    Ok(())
}

fn report_action(action: Line<'_>) {
    let words = action.rest_as_written();
    if !words.ends_with(SENTENCE_ENDS) {
        action.report_flaw(mistakes::action_as_text(words));
    }
}

fn swallowed_action_error(action: Line<'_>) -> ParseError {
    action.error(ParseErrorKind::Invalid(mistakes::swallowed_action(
        action.rest_as_written(),
    )))
}

/// Whether an indented line is a complete header line or block, so that it cannot be meant to continue a header's text.
pub(super) fn is_certainly_script(line: Line<'_>) -> bool {
    let is_setting = is_whole_setting(line);
    let is_title = begins_title(line);
    let is_header = is_single_line_header(line);
    let block_body = after_block_trigger(line);
    is_setting || is_title || is_header || block_body.is_some_and(is_empty_or_action)
}

/// Whether the line is a setting like "servers: 3", with nothing after it.
fn is_whole_setting(line: Line<'_>) -> bool {
    let mut ahead = line.quiet_copy();
    matches!(Setting::parse(&mut ahead), Ok(Some(_))) && ahead.is_at_end()
}

fn begins_title(line: Line<'_>) -> bool {
    let mut ahead = line.quiet_copy();
    ahead.accept_any(&["title", "标题"]) && ahead.accept_sign(":")
}

/// Whether the line is a header line that cannot be continued, like "leader: S1", and contains no end of a sentence.
fn is_single_line_header(line: Line<'_>) -> bool {
    let continuation = line
        .quiet_copy()
        .optional(|line| Head::default().parse(line, Continuation::Nothing));
    matches!(continuation, Some(Continuation::Nothing)) && !line.rest_as_written().contains(SENTENCE_ENDS)
}

/// If the line begins like a block, as in "at 5 ms:", returns a cursor after the colon.
fn after_block_trigger(line: Line<'_>) -> Option<Line<'_>> {
    let mut ahead = line.quiet_copy();
    let has_trigger = matches!(When::parse(&mut ahead), Ok(Some(_))) && ahead.accept_sign(":");
    (has_trigger && !ahead.has_read_signs).then_some(ahead)
}

fn is_empty_or_action(rest: Line<'_>) -> bool {
    match ActionLikeness::of(rest) {
        Some(kind) => kind > ActionLikeness::FormerProse,
        None => rest.is_at_end() || parse_action(&mut rest.quiet_copy()).is_ok(),
    }
}

/// Appends a continuation line to a text.
pub(super) fn continue_text(text: &mut String, more: &str) {
    if needs_space_between(text, more) {
        text.push(' ');
    }
    text.push_str(more);
}

/// Words need a space between them; Chinese characters and punctuation do not.
fn needs_space_between(text: &str, more: &str) -> bool {
    let is_chinese_punctuation = |char: char| "，。；：？！、（）“”".contains(char);
    match (text.chars().last(), more.chars().next()) {
        (Some('\n') | None, _) => false,
        (Some(_), None) => true,
        (Some(last), Some(first)) => {
            let is_chinese =
                is_chinese_punctuation(last) || is_chinese_punctuation(first) || (is_cjk(last) && is_cjk(first));
            !is_chinese
        }
    }
}
