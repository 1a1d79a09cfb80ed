//! The guide to an example: each stop's caption, what to look at, and the navigation buttons.
//!
//! `open.reached` counts the stops reached so far, so the current stop's index is `reached - 1`, and the previous one's
//! is `reached - 2`. While playback is on its way to the next stop, the example `is_running`. Once the reader takes
//! over the cluster, `has_left` is set, and the guide offers a way back instead of a caption.
//!
//! There are two kinds of questions. A stop can quiz the reader, with or without choices to guess from. The example's
//! own `questions` are like a FAQ: the search finds them, and each comes with its answer. If one of them led the reader
//! here, `open.answer` is its index, and it appears above the caption. Above a quiz, its answer is folded.
//!
//! From top to bottom, the panel has a progress bar, the scrolling text and the buttons.

mod conclusions;
mod navigation;

use std::rc::Rc;

use playground_session::model::Lines;
use playground_session::model::example::{ExampleKind, OpenExample, Stop};
use playground_session::model::exercise::ExerciseInput;
use playground_session::model::library::Library;
use playground_session::session::Action;
use playground_text::{Locale, Text, examples as words, practice, story};
use yew::prelude::*;

pub(crate) use self::conclusions::view as conclusions;
pub(crate) use self::navigation::back_and_next;
use super::subtitle::Line;
use super::{goals, prediction};
use crate::ui::prose::prose;
use crate::ui::{Intent, Ui, role_diagram};

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) open: OpenExample,
    pub(crate) lines: Option<Lines>,
    /// The progress toward each of the caption's goals, in percent.
    pub(crate) percents: Vec<u8>,
    /// The user's guess at the last question.
    pub(crate) guess: Option<usize>,
    /// All examples, if they are loaded.
    pub(crate) library: Option<Rc<Library>>,
    /// Whether a lesson continues after this example.
    pub(crate) lesson_has_next: bool,
    /// What is happening, while no caption applies.
    pub(crate) subtitle: Option<Line>,
    pub(crate) can_edit: bool,
    /// In an article, nothing closes the example or leads on to another one.
    pub(crate) is_in_article: bool,
    pub(crate) ui: Ui,
}

pub(crate) fn view(props: &Props) -> Html {
    let Props { open, ui, .. } = props;
    let example = &open.example;
    // `example.css` styles the panel by these classes.
    let class = classes!(
        "example",
        open.has_left.then_some("left"),
        open.is_tour().then_some("tour")
    );
    let has_text = open.stop().is_some() || open.answer.is_some();
    let text_class = classes!("said", has_text.then_some("told"),);
    html! {
        <section {class} role="tabpanel" aria-label={words::example().text(ui.locale)}>
            { progress_bar(props) }
            <div class={text_class}>
                <h2>
                    { prose(&example.title, ui.locale) }
                    if open.kind == ExampleKind::Puzzle {
                        <small>{ " · " }{ practice::a_solution().text(ui.locale) }</small>
                    }
                </h2>
                if open.has_left {
                    <p class="think">{ words::has_left().text(ui.locale) }</p>
                } else {
                    { searched_answer(open, ui.locale) }
                    { transcript(props) }
                    <div aria-live="polite">if props.subtitle.is_none() { { caption(props) } }</div>
                    { conclusions(props) }
                }
                if open.has_left && let Some(subtitle) = &props.subtitle {
                    { subtitle.view(Some("subtitle")) }
                }
            </div>
            { navigation::view(props) }
        </section>
    }
}

/// The example's title, step and close button, above a figure.
pub(crate) fn title_row(Props { open, ui, .. }: &Props) -> Html {
    let step = words::step_in_short(open.shown_number() as u64, open.stop_count() as u64);
    html! {
        <div class="title-row">
            <h2>{ prose(&open.example.title, ui.locale) }</h2>
            if open.stop_count() > 1 { <span>{ step.text(ui.locale) }</span> }
            { ui.icon_button(&words::close(), "icon", "✕", Action::CloseExample.into()) }
        </div>
    }
}

/// The step's lines so far. They are listed latest first, so that the style sheet can drop the oldest.
fn transcript(
    Props {
        lines, subtitle, ui, ..
    }: &Props,
) -> Html {
    let lines = lines.as_ref().filter(|lines| lines.were_shown);
    let are_steppable = lines.is_some_and(|lines| lines.are_steppable);
    let earlier = lines
        .map_or(&[][..], Lines::earlier)
        .iter()
        .map(|line| line.text(ui.locale))
        .enumerate();
    // At a constant speed, the subtitle can be an earlier line.
    let earlier =
        earlier.filter(|(_, text)| are_steppable || subtitle.as_ref().is_none_or(|shown| shown.text != *text));
    let paragraph = |(index, text): (usize, String)| {
        let class = classes!("earlier", are_steppable.then_some("leads-back"));
        html! { <p {class} onclick={are_steppable.then(|| ui.click(Action::GoToLine(index)))}>{ text }</p> }
    };
    html! {
        <div class="lines">
            { subtitle.as_ref().map(|subtitle| subtitle.view(Some("subtitle"))) }
            <>{ for earlier.rev().map(paragraph) }</>
        </div>
    }
}

/// A button for each step, followed by the buttons that leave the example.
fn progress_bar(props: &Props) -> Html {
    let Props { open, ui, .. } = props;
    let stop_button = |index: usize| {
        let name = words::step_of(index as u64 + 1, open.stop_count() as u64).text(ui.locale);
        let class = (index < open.reached).then_some("reached");
        html! { <button {class} title={name.clone()} aria-label={name} onclick={ui.click(Action::GoToStop(index))} /> }
    };
    html! {
        <div class="progress">
            { for (0..open.stop_count()).map(stop_button) }
            if open.kind == ExampleKind::Puzzle {
                { button(Some("plain"), &practice::solve_yourself(), Action::GoToStop(0), ui) }
            } else if !open.is_tour() && !open.has_left {
                { button(Some("plain"), &words::try_yourself(), Action::LeaveExample, ui) }
            }
            if props.can_edit {
                { button(Some("plain edit"), &words::edit(), Intent::EditExample, ui) }
            }
            if !props.is_in_article {
                { ui.icon_button(&words::close(), "icon close", "✕", Action::CloseExample.into()) }
            }
        </div>
    }
}

pub(super) fn button(class: Option<&'static str>, label: &Text, intent: impl Into<Intent>, ui: &Ui) -> Html {
    html! { <button {class} onclick={ui.click(intent)}>{ label.text(ui.locale) }</button> }
}

/// Goes back by a line, or else to the previous caption.
pub(super) fn back_button(open: Option<&OpenExample>, lines: Option<&Lines>, ui: &Ui) -> Html {
    let can_go_back = lines.is_some_and(Lines::can_go_back) || open.is_some_and(|open| open.previous_number() > 0);
    let back = can_go_back.then(|| ui.click(Action::PreviousLine));
    html! {
        <button aria-disabled={back.is_none().then_some("true")} onclick={back}>
            { words::back().text(ui.locale) }
        </button>
    }
}

/// Whether the forward button would skip the rest of the step, because it cannot move by a line.
pub(super) fn would_skip(open: &OpenExample, lines: Option<&Lines>) -> bool {
    open.is_running && !lines.is_some_and(|lines| lines.are_steppable)
}

/// Skips the rest of the step, or replays the step once it is over. Returns the action's name, its icon and the action.
pub(super) fn skip_or_replay(open: &OpenExample, lines: Option<&Lines>) -> Option<(Text, &'static str, Action)> {
    const SKIP_ICON: &str = "M3.5 3.5V12.5L10 8ZM12.5 3.5V12.5";
    const REPLAY_ICON: &str = "M3 6.2A5.3 5.3 0 1 1 3.2 10.3M2.5 2.5V6.5H6.5";
    if lines.is_some_and(|lines| lines.are_steppable && lines.current.is_some()) {
        Some((words::skip_step(), SKIP_ICON, Action::SkipToStop))
    } else if open.can_replay() {
        Some((words::replay_step(), REPLAY_ICON, Action::ReplayToStop))
    } else {
        None
    }
}

pub(super) fn skip_or_replay_button(open: &OpenExample, lines: Option<&Lines>, ui: &Ui) -> Option<Html> {
    let (name, icon, action) = skip_or_replay(open, lines)?;
    Some(icon_button("icon plain", &name, icon, Some(ui.click(action)), ui))
}

/// `path` is an SVG path in a 16×16 box.
pub(super) fn icon_button(
    class: &'static str,
    name: &Text,
    path: &'static str,
    on_click: Option<Callback<MouseEvent>>,
    ui: &Ui,
) -> Html {
    let name = name.text(ui.locale);
    html! {
        <button {class} title={name.clone()} aria-label={name} onclick={on_click}>
            <svg viewBox="0 0 16 16" aria-hidden="true"><path class="rays" d={path} /></svg>
        </button>
    }
}

/// The stop's caption.
fn caption(props: &Props) -> Html {
    let Props { open, ui, .. } = props;
    let Some(stop) = open.stop() else {
        return opening_question(open, ui.locale);
    };

    // In a tour, the caption's targets only hold in the example's own history.
    let look_at = describe_targets(stop).filter(|_| open.is_at_stop || !open.is_tour());
    let asks_without_choices = stop.is_question && stop.choices().is_none();

    html! {
        <>
            { verdict(open, props.guess, ui.locale) }
            { for stop.text.lines().map(|line| html! {
                <p class={stop.is_question.then_some("question")}>{ prose(line, ui.locale) }</p>
            }) }
            if let Some((choices, _)) = stop.choices() {
                { prediction::choices(choices, None, ExerciseInput::Choose, ui) }
            }
            { goals::list(stop.goals(), &props.percents, ui.locale) }
            if let Some(look_at) = look_at {
                <p class="unseen">{ look_at.text(ui.locale) }</p>
            }
            if asks_without_choices {
                <p class="think">{ words::think_first().text(ui.locale) }</p>
            }
        </>
    }
}

/// Before the first stop, the example's first question stands in for the caption, unless a question is shown already.
fn opening_question(open: &OpenExample, locale: Locale) -> Html {
    match open.example.questions.first() {
        Some((question, _)) if open.answer.is_none() => html! {
            <p class="question">{ prose(question, locale) }</p>
        },
        _ => Html::default(),
    }
}

/// The question that led the reader here from the search, with its answer.
pub(super) fn searched_answer(open: &OpenExample, locale: Locale) -> Option<Html> {
    let index = open.answer?;
    let (question, answer) = open.example.questions.get(index)?;
    let diagram = open.example.answers_with_role_diagram(index);
    let diagram = diagram.then(|| role_diagram::overview(locale));
    if !open.is_answer_folded() {
        return Some(html! {
            <p class="answer"><b>{ prose(question, locale) }</b>{ " " }{ prose(answer, locale) }{ diagram }</p>
        });
    }
    // The key keeps an answer that the reader has unfolded from unfolding the next one.
    Some(html! {
        <div class="answer" key={format!("{} {index}", open.example.id)}>
            <details>
                <summary>{ prose(question, locale) }</summary>
                <p>{ prose(answer, locale) }</p>
            </details>
            { diagram }
        </div>
    })
}

/// Says whether the user's prediction for this stop was right.
pub(crate) fn verdict(open: &OpenExample, guess: Option<usize>, locale: Locale) -> Option<Html> {
    if open.is_running {
        return None;
    }
    // The question was asked at the previous stop.
    let previous_stop = open.example.stops.get(open.reached.checked_sub(2)?)?;
    let (choices, right) = previous_stop.choices()?;
    Some(prediction::verdict(choices, guess?, right, locale))
}

/// The picture's highlights in words, for screen readers: "Look at S1, S3 and entry 3 in the logs."
fn describe_targets(stop: &Stop) -> Option<Text> {
    let servers = stop.servers.iter().map(|&server| story::server(server));
    let clients = stop.clients.iter().map(|&client| words::client(client));
    let entries = match stop.entries[..] {
        [] => None,
        [index] => Some(words::entry(index)),
        _ => Some(words::entries(stop.entries.iter().copied().map(words::index).collect())),
    };
    let targets: Vec<Text> = servers.chain(clients).chain(entries).collect();
    (!targets.is_empty()).then(|| words::look_at(targets))
}
