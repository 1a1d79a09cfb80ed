//! A puzzle in progress: its task, goals, moves and hint, and the explanation once it is solved. The model solution is
//! shown like any other example.
//!
//! A puzzle's first stop states the task, and the last explains the solution. Going to stop 0 starts again, and going
//! to the next stop shows the model solution.
//!
//! The session judges the user's [`Attempt`]; this module only shows the result. An attempt is open, solved or void,
//! which means that it does not count. An attempt that came from a link gets different feedback, because it may be
//! someone else's.

use std::cmp::Ordering;
use std::rc::Rc;

use playground_session::lesson::HandIn;
use playground_session::model::example::{Example, OpenExample, Stop};
use playground_session::model::exercise::{ExerciseInput, Hint, Puzzle};
use playground_session::model::library::Library;
use playground_session::model::practice::{Attempt, AttemptResult};
use playground_session::session::Action;
use playground_text::{Locale, Text, examples, practice as words, situations};
use yew::prelude::*;

use super::example::button;
use super::{goals, hand_in};
use crate::menus::share::{self, ShareStatus};
use crate::ui::lesson_intent::LessonIntent;
use crate::ui::prose::prose;
use crate::ui::solved::Solved;
use crate::ui::{Intent, Ui};

const RESTART: LessonIntent = LessonIntent::RestartPuzzle;
/// The class of an emphasized button.
const PRIMARY: Option<&str> = Some("primary");

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) open: OpenExample,
    pub(crate) attempt: Attempt,
    /// The progress toward each goal, in percent.
    pub(crate) percents: Vec<u8>,
    /// The latest important event, which tells the user what happened instead of the goal.
    pub(crate) latest: Option<Text>,
    pub(crate) library: Option<Rc<Library>>,
    pub(crate) solved: Solved,
    pub(crate) can_undo: bool,
    pub(crate) can_edit: bool,
    pub(crate) hand_in: Option<HandIn>,
    /// Whether a teacher may collect the solution, so that its link needs a name.
    pub(crate) is_collected: bool,
    pub(crate) share_status: ShareStatus,
    pub(crate) ui: Ui,
}

pub(crate) fn view(props: &Props) -> Html {
    let Props { open, attempt, ui, .. } = props;
    let example = &open.example;
    let locale = ui.locale;
    let (Some(puzzle), [task, .., explanation]) = (example.puzzle(), &*example.stops) else {
        return Html::default();
    };
    let is_solved = matches!(attempt.outcome, AttemptResult::Solved { .. });
    let class = classes!("example", "puzzle", is_solved.then_some("solved"));
    let can_hand_in = is_solved || !puzzle.has_solution;
    let submission = props
        .hand_in
        .as_ref()
        .filter(|submission| can_hand_in || !submission.is_empty());

    html! {
        <section {class} role="tabpanel" aria-label={words::puzzle().text(locale)}>
            { top_bar(props, puzzle) }
            <div class="said told" tabindex="0" role="group" aria-label={example.title.to_string()}>
                <h2>{ prose(&example.title, ui.locale) }</h2>
                if !is_solved {
                    <p>{ prose(&task.text, ui.locale) }</p>
                }
                { result_or_hint(props, puzzle, explanation) }
                { goals::list(task.goals(), &props.percents, locale) }
                if !is_solved {
                    <p class="may">{ allowed_moves(&attempt.allowed, locale) }</p>
                }
                if let Some(submission) = submission {
                    { hand_in::summary(submission, ui) }
                }
            </div>
            // Outside the scrolling area, so that it is always visible.
            <div class="news" role="status">{ feedback(props) }</div>
            <div class="ways">{ for buttons(props, puzzle) }</div>
        </section>
    }
}

/// The puzzle's number, the count of moves, and the buttons that edit and close the puzzle.
fn top_bar(props: &Props, puzzle: &Puzzle) -> Html {
    let Props { attempt, ui, .. } = props;
    let locale = ui.locale;
    html! {
        <div class="progress">
            <span class="number">{ numbered_name(props).text(locale) }</span>
            if let AttemptResult::Open { moves } = attempt.outcome {
                <span class="moves">{ moves_so_far(moves, puzzle).text(locale) }</span>
            }
            if props.can_edit {
                <button class="plain edit" onclick={ui.click(Intent::EditExample)}>
                    { examples::edit().text(locale) }
                </button>
            }
            { ui.icon_button(&words::close(), "icon close", "✕", Action::CloseExample.into()) }
        </div>
    }
}

/// The score and the explanation once the puzzle is solved. Until then, the hint, if the user has asked for it.
fn result_or_hint(props: &Props, puzzle: &Puzzle, explanation: &Stop) -> Html {
    let Props { attempt, ui, .. } = props;
    let locale = ui.locale;
    let checked = if props.open.example.is_custom() {
        words::own_link_checked()
    } else {
        words::link_checked()
    };
    html! {
        <div class="latest" aria-live="polite">
            if let AttemptResult::Solved { moves } = attempt.outcome {
                <p class="result">
                    <b><span aria-hidden="true">{ "✓ " }</span>{ words::solved_in(moves).text(locale) }</b>
                    { " " }
                    <span>{ puzzle.moves.map(|fewest| compare_with_best(moves, fewest).text(locale)) }</span>
                </p>
                <p>{ prose(&explanation.text, ui.locale) }</p>
                if attempt.is_from_link {
                    <p class="may">{ checked.text(locale) }</p>
                }
            } else if attempt.shows_hint && !puzzle.hint.is_empty() {
                <p class="look">{ prose(&puzzle.hint, ui.locale) }</p>
            }
        </div>
    }
}

/// The sentence that lists the allowed moves. A move can itself contain commas and "or", so the moves are joined here
/// and passed to the template as a single item.
fn allowed_moves(moves: &[Text], locale: Locale) -> String {
    // In Chinese, "、" separates the items of a list, so a list of such lists needs semicolons.
    let has_inner_list = moves.iter().any(|allowed| allowed.text(locale).contains('、'));
    let join = if has_inner_list {
        situations::semicolon
    } else {
        words::next_move
    };
    words::you_may(Vec::from_iter(moves.iter().cloned().reduce(join))).text(locale)
}

/// "Puzzle 3 of 16", or just "Puzzle" for a user's own.
fn numbered_name(props: &Props) -> Text {
    let all = || props.library.iter().flat_map(|library| library.puzzles());
    match all().position(|puzzle| puzzle.id == props.open.example.id) {
        Some(index) => words::puzzle_of(index as u64 + 1, all().count() as u64),
        None => words::puzzle(),
    }
}

fn moves_so_far(moves: u64, puzzle: &Puzzle) -> Text {
    match puzzle.moves {
        Some(fewest) => words::moves(moves, fewest),
        None => words::moves_so_far(moves),
    }
}

fn compare_with_best(moves: u64, fewest: u64) -> Text {
    match moves.cmp(&fewest) {
        Ordering::Less => words::shorter_than_known(fewest),
        Ordering::Equal => words::fewest_known(),
        Ordering::Greater => words::can_be_shorter(fewest),
    }
}

/// Feedback on the reader's last action.
fn feedback(props: &Props) -> Html {
    let Props { open, attempt, ui, .. } = props;
    let refusal = |text: Text| html! { <p class="refusal">{ text.text(ui.locale) }</p> };
    let task = |text: Text| html! { <p class="task">{ text.text(ui.locale) }</p> };
    if let Some(why) = &attempt.refusal {
        return refusal(why.clone());
    }
    match &attempt.outcome {
        AttemptResult::Void(why) if attempt.is_from_link => refusal(words::link_does_not_count(why.clone())),
        AttemptResult::Void(why) => refusal(words::does_not_count(why.clone())),
        AttemptResult::Solved { .. } if props.share_status != ShareStatus::Nothing => {
            share::status_message(&props.share_status, ui)
        }
        AttemptResult::Solved { .. } if props.library.is_some() && are_all_solved(props) => task(words::all_solved()),
        AttemptResult::Solved { .. } => Html::default(),
        AttemptResult::Open { .. } if attempt.is_from_link => refusal(words::link_unsolved()),
        AttemptResult::Open { .. } => match (open.hint, props.latest.clone()) {
            (Some(Hint::DeadEnd), _) => refusal(words::dead_end()),
            (Some(Hint::TryMore), Some(latest)) => task(words::next_move_after(latest)),
            (Some(Hint::TryMore), None) => task(examples::to_try_more()),
            (Some(Hint::Play), _) => task(examples::to_play()),
            _ => Html::default(),
        },
    }
}

fn are_all_solved(props: &Props) -> bool {
    let mut puzzles = props.library.iter().flat_map(|library| library.puzzles());
    puzzles.all(|puzzle| props.solved.moves(&puzzle.id).is_some())
}

/// The buttons for the attempt's current state.
///
/// The first button keeps its element, and therefore the focus, when "Hint" is replaced by the solution button.
fn buttons(props: &Props, puzzle: &Puzzle) -> Vec<Html> {
    let Props { attempt, ui, .. } = props;
    match attempt.outcome {
        AttemptResult::Solved { .. } if attempt.is_from_link => {
            vec![button(PRIMARY, &words::solve_yourself(), RESTART, ui)]
        }
        AttemptResult::Solved { .. } => buttons_when_solved(props),
        AttemptResult::Void(_) => vec![button(PRIMARY, &words::start_again(), RESTART, ui)],
        AttemptResult::Open { .. } => buttons_while_open(props, puzzle),
    }
}

fn buttons_when_solved(props: &Props) -> Vec<Html> {
    let ui = &props.ui;
    let mut buttons = Vec::new();
    if let Some(example) = next_puzzle(props) {
        let open_next = Action::OpenExample { example, stop: 0 };
        buttons.push(button(Some("primary next"), &words::next_puzzle(), open_next, ui));
    }
    buttons.push(if props.is_collected {
        hand_in::opening_button(None, &words::copy_solution(), ui)
    } else {
        button(None, &words::copy_solution(), Intent::HandIn, ui)
    });
    buttons.push(button(None, &words::start_again(), RESTART, ui));
    buttons
}

/// A button that helps, if the puzzle has a hint or a solution, and one for another try.
fn buttons_while_open(props: &Props, puzzle: &Puzzle) -> Vec<Html> {
    let ui = &props.ui;
    let mut buttons = Vec::new();
    if !puzzle.hint.is_empty() && !props.attempt.shows_hint {
        buttons.push(button(None, &words::hint(), Action::Reply(ExerciseInput::ShowHint), ui));
    } else if puzzle.has_solution {
        buttons.push(button(None, &words::show_solution(), Action::NextStop, ui));
    }

    // Moves that came with a link, or from before a reload, cannot be undone.
    if props.open.hint == Some(Hint::DeadEnd) && props.can_undo {
        buttons.push(button(PRIMARY, &words::undo_move(), Action::Undo, ui));
    } else {
        buttons.push(button(None, &words::start_again(), RESTART, ui));
    }
    buttons
}

/// The next unsolved built-in puzzle. If all the others are solved, simply the next puzzle.
fn next_puzzle(props: &Props) -> Option<Rc<Example>> {
    let all: Vec<&Rc<Example>> = props.library.as_ref()?.puzzles().collect();
    let index = all.iter().position(|puzzle| puzzle.id == props.open.example.id)?;
    let earlier = &all[..index];
    let later = &all[index + 1..];
    for &puzzle in later.iter().chain(earlier) {
        if props.solved.moves(&puzzle.id).is_none() {
            return Some(Rc::clone(puzzle));
        }
    }
    later.first().copied().cloned()
}
