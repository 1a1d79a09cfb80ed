//! A puzzle in progress: its task, goals, moves and hint, and the explanation once it is solved. The model solution is
//! shown like any other example.

use std::cmp::Ordering;
use std::rc::Rc;

use playground_text::{Locale, Text, examples, practice as words, situations};
use raft_playground::lesson::HandIn;
use raft_playground::model::example::{Example, OpenExample};
use raft_playground::model::exercise::{ExerciseInput, Hint, Puzzle};
use raft_playground::model::library::Library;
use raft_playground::model::practice::{Attempt, AttemptResult};
use raft_playground::session::Action;
use yew::prelude::*;

use super::{goals, hand_in};
use crate::menus::share::{self, ShareStatus};
use crate::ui::prose::prose;
use crate::ui::solved::Solved;
use crate::ui::{Intent, Ui};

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
    pub(crate) share_status: ShareStatus,
    pub(crate) ui: Ui,
}

pub(crate) fn view(props: &Props) -> Html {
    let Props { open, attempt, ui, .. } = props;
    let (example, locale) = (&open.example, ui.locale);
    let (Some(puzzle), [task, .., end]) = (example.puzzle(), &*example.stops) else {
        return Html::default();
    };
    let is_solved = matches!(attempt.outcome, AttemptResult::Solved { .. });
    let checked = match example.is_custom() {
        true => words::own_link_checked(),
        false => words::link_checked(),
    };
    html! {
        <section class={classes!("example", "puzzle", is_solved.then_some("solved"))} role="tabpanel" aria-label={words::puzzle().text(locale)}>
            <div class="progress">
                <span class="number">{ number(props).text(locale) }</span>
                if let AttemptResult::Open { moves } = attempt.outcome { <span class="moves">{ moves_so_far(moves, puzzle).text(locale) }</span> }
                if props.can_edit { <button class="plain edit" onclick={ui.click(Intent::EditExample)}>{ examples::edit().text(locale) }</button> }
                { ui.icon_button(&words::close(), "icon close", "✕", Action::CloseExample.into()) }
            </div>
            <div class="said told" tabindex="0" role="group" aria-label={example.title.to_string()}>
                <h2>{ prose(&example.title, ui.locale) }</h2>
                if !is_solved { <p>{ prose(&task.text, ui.locale) }</p> }
                <div class="latest" aria-live="polite">
                    if let AttemptResult::Solved { moves } = attempt.outcome {
                        <p class="result">
                            <b><span aria-hidden="true">{ "✓ " }</span>{ words::solved_in(moves).text(locale) }</b>
                            { " " }<span>{ puzzle.moves.map(|fewest| compare_with_best(moves, fewest).text(locale)) }</span>
                        </p>
                        <p>{ prose(&end.text, ui.locale) }</p>
                        if attempt.is_from_link { <p class="may">{ checked.text(locale) }</p> }
                    } else if attempt.shows_hint && !puzzle.hint.is_empty() {
                        <p class="look">{ prose(&puzzle.hint, ui.locale) }</p>
                    }
                </div>
                { goals::list(task.goals(), &props.percents, locale) }
                if !is_solved { <p class="may">{ allowed_moves(&attempt.allowed, locale) }</p> }
                if let Some(work) = props.hand_in.as_ref().filter(|work| is_solved || !work.is_empty() || !puzzle.has_solution) { { hand_in::summary(work, ui) } }
            </div>
            // Outside the scrolling area, so that it is always visible.
            <div class="news" role="status">{ feedback(props) }</div>
            <div class="ways">{ for buttons(props, puzzle) }</div>
        </section>
    }
}

/// Moves can contain commas and "or", so they are joined here and passed on as a single item.
fn allowed_moves(moves: &[Text], locale: Locale) -> String {
    let has_inner_list = moves.iter().any(|allowed| allowed.text(locale).contains('、'));
    let join = if has_inner_list {
        situations::semicolon
    } else {
        words::next_move
    };
    words::you_may(Vec::from_iter(moves.iter().cloned().reduce(join))).text(locale)
}

/// "Puzzle 3 of 16", or just "Puzzle" for a user's own.
fn number(props: &Props) -> Text {
    let all = || props.library.iter().flat_map(|library| library.puzzles());
    let index = all().position(|puzzle| puzzle.id == props.open.example.id);
    index.map_or_else(words::puzzle, |index| {
        words::puzzle_of(index as u64 + 1, all().count() as u64)
    })
}

fn moves_so_far(moves: u64, puzzle: &Puzzle) -> Text {
    let fewest = puzzle.moves;
    fewest.map_or_else(|| words::moves_so_far(moves), |fewest| words::moves(moves, fewest))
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
    let (class, feedback) = match (&attempt.refusal, &attempt.outcome) {
        (Some(why), _) => ("refusal", Some(why.clone())),
        (_, AttemptResult::Void(why)) if attempt.is_from_link => {
            ("refusal", Some(words::link_does_not_count(why.clone())))
        }
        (_, AttemptResult::Void(why)) => ("refusal", Some(words::does_not_count(why.clone()))),
        (_, AttemptResult::Solved { .. }) if props.share_status != ShareStatus::Nothing => {
            return share::result(&props.share_status, ui);
        }
        (_, AttemptResult::Solved { .. }) => (
            "task",
            (props.library.is_some() && is_complete(props)).then(words::all_solved),
        ),
        _ if attempt.is_from_link => ("refusal", Some(words::link_unsolved())),
        _ if open.hint == Some(Hint::DeadEnd) => (
            "refusal",
            Some(props.latest.clone().map_or_else(words::dead_end, words::dead_end_after)),
        ),
        _ if open.hint == Some(Hint::TryMore) => (
            "task",
            Some(
                props
                    .latest
                    .clone()
                    .map_or_else(examples::to_try_more, words::next_move_after),
            ),
        ),
        _ => ("task", open.hint.map(goals::instruction)),
    };
    html! { if let Some(feedback) = feedback { <p {class}>{ feedback.text(ui.locale) }</p> } }
}

fn is_complete(props: &Props) -> bool {
    let mut all = props.library.iter().flat_map(|library| library.puzzles());
    all.all(|puzzle| props.solved.moves(&puzzle.id).is_some())
}

/// The first button keeps its element, and therefore the focus, when "Hint" is replaced by the solution button.
fn buttons(props: &Props, puzzle: &Puzzle) -> Vec<Html> {
    let Props { attempt, ui, .. } = props;
    let button = |class: Option<&'static str>, name: Text, intent: Intent| {
        html! { <button {class} onclick={ui.click(intent)}>{ name.text(ui.locale) }</button> }
    };
    let again = |class, name| button(class, name, Action::GoToStop(0).into());
    match attempt.outcome {
        AttemptResult::Solved { .. } if attempt.is_from_link => vec![again(Some("primary"), words::solve_yourself())],
        AttemptResult::Solved { .. } => {
            let open = |example| Action::OpenExample { example, stop: 0 }.into();
            let next = next(props).map(|next| button(Some("primary next"), words::next_puzzle(), open(next)));
            let copy = button(None, words::copy_solution(), Intent::Share("link"));
            next.into_iter()
                .chain([copy, again(None, words::start_again())])
                .collect()
        }
        AttemptResult::Void(_) => vec![again(Some("primary"), words::start_again())],
        AttemptResult::Open { .. } => {
            let solution = || button(None, words::show_solution(), Action::NextStop.into());
            let help = match !puzzle.hint.is_empty() && !attempt.shows_hint {
                true => Some(button(
                    None,
                    words::hint(),
                    Action::Reply(ExerciseInput::ShowHint).into(),
                )),
                false => puzzle.has_solution.then(solution),
            };
            // Moves that came with a link, or from before a reload, cannot be undone.
            let offers_undo = props.open.hint == Some(Hint::DeadEnd) && props.can_undo;
            let retry = match offers_undo {
                true => button(Some("primary"), words::undo_move(), Action::Undo.into()),
                false => again(None, words::start_again()),
            };
            help.into_iter().chain([retry]).collect()
        }
    }
}

/// The next unsolved built-in puzzle. If all the others are solved, simply the next puzzle.
fn next(props: &Props) -> Option<Rc<Example>> {
    let all: Vec<&Rc<Example>> = props.library.as_ref()?.puzzles().collect();
    let index = all.iter().position(|puzzle| puzzle.id == props.open.example.id)?;
    let (before, after) = (&all[..index], &all[index + 1..]);
    let is_unsolved = |puzzle: &&&Rc<Example>| props.solved.moves(&puzzle.id).is_none();
    let unsolved = after.iter().chain(before).find(is_unsolved);
    unsolved.or(after.first()).map(|&puzzle| puzzle.clone())
}
