//! The guide to an example: each stop's caption, what to look at, and the navigation buttons.
//!
//! An example is a history with *stops*, at each of which a caption appears. `open.reached` counts the stops reached so
//! far, so the current stop's index is `reached - 1`, and the previous one's is `reached - 2`. While playback is on its
//! way to the next stop, the example `is_running`. Once the reader takes over the cluster, `has_left` is set, and the
//! guide offers a way back instead of a caption.
//!
//! There are two kinds of questions. A stop can quiz the reader, with or without choices to guess from. The example's
//! own `questions` are like a FAQ: the search finds them, and each comes with its answer. If one of them led the reader
//! here, `open.answer` is its index, and it appears above the caption.
//!
//! From top to bottom, the panel has a progress bar, the scrolling text, the current task if there is one, and the
//! buttons.

mod navigation;

use std::rc::Rc;

use playground_text::{Locale, Text, examples as words, practice, story};
use raft_playground::model::LogRow;
use raft_playground::model::example::{Example, ExampleKind, OpenExample, Stop};
use raft_playground::model::exercise::{ExerciseInput, Subject};
use raft_playground::model::library::Library;
use raft_playground::session::Action;
use yew::prelude::*;

use super::{goals, prediction};
use crate::logs::few_entries;
use crate::ui::prose::prose;
use crate::ui::{Intent, Ui};

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) open: OpenExample,
    /// The progress toward each of the tour's goals, in percent.
    pub(crate) percents: Vec<u8>,
    /// The user's guess at the last question.
    pub(crate) guess: Option<usize>,
    /// All examples, if they are loaded.
    pub(crate) library: Option<Rc<Library>>,
    /// The logs for an excerpt below the caption. `None` if the log table is visible, so that no excerpt is needed.
    pub(crate) logs: Option<Rc<[LogRow]>>,
    /// Whether a lesson continues after this example.
    pub(crate) lesson_has_next: bool,
    /// What is happening, while no caption applies.
    pub(crate) subtitle: Option<String>,
    /// What is happening while the tour's task is to watch.
    pub(crate) news: Option<Text>,
    pub(crate) can_edit: bool,
    /// In an article, nothing closes the example or leads on to another one.
    pub(crate) is_in_article: bool,
    pub(crate) ui: Ui,
}

pub(crate) fn view(props: &Props) -> Html {
    let Props { open, ui, .. } = props;
    let example = &open.example;
    let has_choices = example.stops.iter().any(|stop| stop.choices().is_some());
    // `example.css` styles the panel by these classes.
    let class = classes!(
        "example",
        open.has_left.then_some("left"),
        open.is_tour().then_some("tour"),
        has_choices.then_some("asks")
    );
    let has_text = open.stop().is_some() || open.answer.is_some();
    let text_class = classes!(
        "said",
        has_text.then_some("told"),
        shows_outcomes(open).then_some("compared")
    );
    let searched_question = open.answer.and_then(|index| example.questions.get(index));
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
                    if let Some(question) = searched_question {
                        { question_and_answer(question, ui.locale) }
                    }
                    <div aria-live="polite">if props.subtitle.is_none() { { caption(props) } }</div>
                }
                if let Some(subtitle) = &props.subtitle {
                    <p class="subtitle">{ subtitle.clone() }</p>
                }
            </div>
            // Outside the scrolling area, so that it is always visible.
            if let Some(news) = &props.news {
                <p class="task">{ news.text(ui.locale) }</p>
            } else if let Some(hint) = open.hint {
                <p class="task" aria-live="polite">{ goals::instruction(hint).text(ui.locale) }</p>
            }
            { navigation::view(props) }
        </section>
    }
}

/// A button for each step, followed by the buttons that leave the example.
fn progress_bar(props: &Props) -> Html {
    let Props { open, ui, .. } = props;
    let step = |index: usize| {
        let name = words::step_of(index as u64 + 1, open.steps() as u64).text(ui.locale);
        let class = (index < open.reached).then_some("reached");
        html! { <button {class} title={name.clone()} aria-label={name} onclick={ui.click(Action::GoToStop(index))} /> }
    };
    html! {
        <div class="progress">
            { for (0..open.steps()).map(step) }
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

pub(super) fn replay_button(open: &OpenExample, ui: &Ui) -> Html {
    let name = words::replay_step().text(ui.locale);
    html! {
        if open.can_replay() {
            <button class="icon plain" title={name.clone()} aria-label={name} onclick={ui.click(Action::ReplayStep)}>
                <svg viewBox="0 0 16 16" aria-hidden="true">
                    <path class="rays" d="M3 6.2A5.3 5.3 0 1 1 3.2 10.3M2.5 2.5V6.5H6.5" />
                </svg>
            </button>
        }
    }
}

/// Whether the table of outcomes is shown. An example about one of Raft's rules ends with this table, which compares
/// the same history with the rule off and on.
fn shows_outcomes(open: &OpenExample) -> bool {
    open.reached == open.example.stops.len() && !open.example.outcomes.is_empty()
}

/// The stop's caption. The last stop also answers the example's questions.
fn caption(props: &Props) -> Html {
    let Props { open, ui, logs, .. } = props;
    let is_last = open.reached == open.example.stops.len();
    let shows_outcomes = shows_outcomes(open);
    let Some(stop) = open.stop() else {
        return opening_question(open, ui.locale);
    };

    // What the caption points at. The table of outcomes includes the logs, so it replaces the entries.
    let entries: &[u64] = if shows_outcomes { &[] } else { &stop.entries };
    let is_log_table_visible = logs.is_none();
    let look_at = if open.is_tour() || shows_outcomes {
        None
    } else {
        describe_targets(stop, entries, is_log_table_visible)
    };
    let is_about_entries = open.is_tour() || !entries.is_empty();
    let excerpt_logs = if is_about_entries { logs.as_ref() } else { None };

    let asks_without_choices = stop.is_question && stop.choices().is_none();
    let questions = open.example.questions.iter().enumerate();
    let other_questions = questions.filter(|(index, _)| open.answer != Some(*index));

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
            if open.subject == Some(Subject::NoOp) {
                <p class="look">{ words::empty_entry().text(ui.locale) }</p>
            }
            if let Some(look_at) = look_at {
                <p class="look">{ look_at.text(ui.locale) }</p>
            }
            if let Some(logs) = excerpt_logs {
                { few_entries::view(logs, entries, ui.locale) }
            }
            if asks_without_choices {
                <p class="think">{ words::think_first().text(ui.locale) }</p>
            }
            if is_last {
                { outcomes_table(&open.example, ui.locale) }
            }
            if is_last && !props.is_in_article {
                { for other_questions.map(|(_, question)| question_and_answer(question, ui.locale)) }
                { course_summary(props) }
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

fn question_and_answer((question, answer): &(Rc<str>, Rc<str>), locale: Locale) -> Html {
    html! { <p class="answer"><b>{ prose(question, locale) }</b>{ " " }{ prose(answer, locale) }</p> }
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

/// After a course's last example: the questions it answered, each linking to its example.
fn course_summary(props: &Props) -> Option<Html> {
    let Props { open, ui, .. } = props;
    let course = props.library.as_ref()?.course_that_ends_with(&open.example.id)?;
    let item = |example: &Rc<Example>| {
        let (question, answer) = example.questions.first()?;
        Some(html! { <li>{ example_button(props, example, question.to_string()) }{ " " }{ answer.to_string() }</li> })
    };
    Some(html! {
        <section class="end">
            <h3>{ words::end_of_course(&course.title).text(ui.locale) }</h3>
            <ul>{ for course.examples.iter().filter_map(item) }</ul>
        </section>
    })
}

fn example_button(props: &Props, example: &Rc<Example>, name: String) -> Html {
    let on_click = props.ui.click(Action::OpenExample {
        example: example.clone(),
        stop: 0,
    });
    html! { <button onclick={on_click}>{ name }</button> }
}

/// The outcomes without and with the rule, side by side.
fn outcomes_table(example: &Example, locale: Locale) -> Html {
    let is_on = example.has_rule_on();
    if example.outcomes.is_empty() {
        return Html::default();
    }
    // The heading of the variant that is on screen is highlighted.
    let head = |is_shown: bool, name: Text| {
        html! {
            <th scope="col" class={is_shown.then_some("shown")}>{ name.text(locale) }</th>
        }
    };
    html! {
        <table class="outcomes">
            <thead><tr><td></td>{ head(!is_on, words::rule_off()) }{ head(is_on, words::rule_on()) }</tr></thead>
            <tbody>
                { for example.outcomes.iter().map(|[name, off, on]| html! {
                    <tr>
                        <th scope="row">{ prose(name, locale) }</th>
                        <td>{ prose(off, locale) }</td>
                        <td>{ prose(on, locale) }</td>
                    </tr>
                }) }
            </tbody>
        </table>
    }
}

/// "Look at S1, S3 and entries 3 and 4 in the logs." If the logs are hidden, the entries are shown below this text.
fn describe_targets(stop: &Stop, entries: &[u64], is_log_table_visible: bool) -> Option<Text> {
    let servers = stop.servers.iter().map(|&server| story::server(server));
    let clients = stop.clients.iter().map(|&client| words::client(client));
    let entries = name_entries(entries, is_log_table_visible);
    let targets: Vec<Text> = servers.chain(clients).chain(entries).collect();
    (!targets.is_empty()).then(|| words::look_at(targets))
}

fn name_entries(indexes: &[u64], is_log_table_visible: bool) -> Option<Text> {
    let list = || -> Vec<Text> { indexes.iter().map(|&index| words::index(index)).collect() };
    match *indexes {
        [] => None,
        [index] if is_log_table_visible => Some(words::entry(index)),
        [index] => Some(words::entry_below(index)),
        _ if is_log_table_visible => Some(words::entries(list())),
        _ => Some(words::entries_below(list())),
    }
}
