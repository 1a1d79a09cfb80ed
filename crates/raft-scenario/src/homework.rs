//! Removes the solution from a puzzle's text: for a link, or together with all other help, for homework.

use playground_text::Names;

use crate::head::heading_names;
use crate::line::Line;
use crate::parse::{Parser, lines_with_endings, without_byte_order_mark};
use crate::setting::reserve_line;
use crate::{Block, Scenario, ScriptAction};

/// The headings that students may see. Any other heading is secret.
const PUBLIC_HEADINGS: &[&str] = &["title", "标题", "標題", "text", "description", "说明", "說明", "names"];
/// The help that the page offers while the puzzle is being solved, and afterwards.
const HELP_HEADINGS: &[&str] = &["hint", "提示", "learned", "收获", "收穫"];
/// The headings that say how to draw the cluster.
const LOOK_HEADINGS: &[&str] = &["show", "layers", "hide", "lifelines", "labels"];

/// The text of a puzzle without the blocks after its task, and without its hint, lesson, idea, questions, keywords and
/// comments. The result has the same start and goals, so it accepts the same solutions. `None` if the text is not a
/// valid puzzle.
pub fn without_solution(text: &str) -> Option<String> {
    let scenario = Scenario::parse_without_suggestions(text, Names::default()).ok()?;
    scenario.puzzle.as_ref()?;
    let public = cut(text, &scenario, Names::default(), PUBLIC_HEADINGS)?;
    if Scenario::parse_without_suggestions(&public, Names::default()).is_ok() {
        return Some(public);
    }
    // The remaining lines call a client by its label.
    cut(
        text,
        &scenario,
        Names::default(),
        &[PUBLIC_HEADINGS, &["labels"]].concat(),
    )
}

/// The text of a puzzle as someone who solves it on the page sees it. Unlike [`without_solution`], this keeps the hint,
/// the lesson and the look. `None` if the text has no solution.
///
/// If the puzzle has no names for its servers, it can use these `names`. A text that cannot be parsed, perhaps because
/// it needs other names, is only cut before its solution.
pub fn unsolved(text: &str, names: Names) -> Option<String> {
    let Ok(scenario) = Scenario::parse_without_suggestions(text, names) else {
        return before_solution(text).map(str::to_owned);
    };
    scenario.puzzle.as_ref()?.line?;
    let headings = [PUBLIC_HEADINGS, HELP_HEADINGS, LOOK_HEADINGS].concat();
    cut(text, &scenario, names, &headings)
}

/// The lines before `solution:`, if the text has such a line. The text need not be valid.
pub fn before_solution(text: &str) -> Option<&str> {
    let text = without_byte_order_mark(text);
    let parser = Parser::new(text);
    let mut len = 0;
    for (number, (written, ending)) in (1..).zip(lines_with_endings(text)) {
        if !parser.is_indented(written) && begins_with(parser.prepare_line(number, written).line(), "solution") {
            return Some(&text[..len]);
        }
        len += written.len() + ending.len();
    }
    None
}

/// The puzzle up to its task, with only these `headings`.
fn cut(text: &str, scenario: &Scenario, names: Names, headings: &[&str]) -> Option<String> {
    let mut public = public_lines(without_byte_order_mark(text), scenario, names, headings)?;

    // A script without a version is retried with each snapshot retention until its solution works. The result has no
    // solution to try, so it must state the retention in a `manual snapshot reserve:` line.
    let retention = scenario.play_as_written().recording.config.manual_retention;
    if retention != scenario.config.manual_retention {
        public = format!("{}\n{public}", reserve_line(retention));
    }
    Some(public)
}

/// Copies the lines that students may see. Each is parsed again, because only the parser knows where a comment begins.
fn public_lines(text: &str, scenario: &Scenario, names: Names, headings: &[&str]) -> Option<String> {
    // If nothing follows the task, the text is read to its end.
    let solution_line = line_after_task(scenario).unwrap_or(usize::MAX);
    let (_, task) = scenario.script.iter().flat_map(Block::captions).next()?;
    let has_choices = !task.choices.is_empty();

    let mut parser = Parser::with_names(text, names);
    let mut public = String::new();
    // A blank line is only kept if a line follows it.
    let mut pending_blank_line = "";
    let mut is_secret = false;
    for (number, (written, ending)) in (1..solution_line).zip(lines_with_endings(text)) {
        let source = parser.prepare_line(number, written);
        parser.parse_line(&source).ok()?;
        if written.trim().is_empty() {
            pending_blank_line = ending;
        }
        if source.line().is_at_end() {
            continue;
        }

        // An indented line is as secret as the heading above it.
        if !parser.is_indented(written) {
            is_secret = begins_secret(source.line(), headings);
        }
        // Choices need the caption that answers them, which belongs to the solution.
        let is_omitted = is_secret || (has_choices && begins_with(source.line(), "choice"));
        if !is_omitted {
            public.extend([
                std::mem::take(&mut pending_blank_line),
                source.without_comment(),
                ending,
            ]);
        }
    }
    Some(public)
}

/// The line of the first block or action after the task's caption. Moves there belong to the solution even if they come
/// before `solution:`.
fn line_after_task(scenario: &Scenario) -> Option<usize> {
    let mut is_past_task = false;
    for block in &scenario.script {
        if is_past_task {
            return Some(block.line);
        }
        for (line, _, action) in &block.actions {
            if is_past_task {
                return Some(*line);
            }
            is_past_task = matches!(action, ScriptAction::Say(_));
        }
    }
    None
}

fn begins_secret(line: Line<'_>, public_headings: &[&str]) -> bool {
    let mut secret = heading_names()
        .filter(|name| !public_headings.contains(name))
        .chain(["idea"]);
    secret.any(|name| begins_with(line, name))
}

fn begins_with(mut line: Line<'_>, heading: &'static str) -> bool {
    line.accept(heading) && line.accept_sign(":")
}
