//! The buttons below an example's caption.
//!
//! Some examples come in pairs: one switches a rule of Raft off to show what breaks, and its `with_rule` variant has
//! the rule on. A *course* is a built-in lesson.

use std::rc::Rc;

use playground_session::model::example::Example;
use playground_session::session::Action;
use playground_text::{Text, examples as words, lesson};
use yew::prelude::*;

use super::{Props, back_button, button, skip_or_replay_button, would_skip};
use crate::guide::line_bar;
use crate::ui::lesson_intent::LessonIntent;

/// The forward and back buttons. At the last stop, the way forward leads to the lesson's next moment or another
/// example.
pub(super) fn view(props: &Props) -> Html {
    let Props { open, ui, .. } = props;
    let reached = open.reached;
    let lines = props.lines.as_ref();
    let stops = open.example.stops.len();
    // The reader has taken over the cluster, so only offer the way back.
    if open.has_left {
        return html! {
            <div class="ways">
                { button(Some("primary"), &words::back_to_example(), Action::ReturnToExample, ui) }
            </div>
        };
    }

    html! {
        <div class="ways">
            { back_button(Some(open), lines, ui) }
            { forward_buttons(props) }
            { skip_or_replay_button(open, lines, ui) }
            { without_rule_button(props) }
            // The counter is hidden at the end to make room for the next example's name.
            if reached < stops {
                <span>{ words::step_of(open.shown_number() as u64, open.stop_count() as u64).text(ui.locale) }</span>
            }
            { line_bar::view(lines, ui) }
        </div>
    }
}

/// The same buttons for the row below a figure, which has its own replay button.
pub(crate) fn back_and_next(props: &Props) -> Html {
    let Props { open, ui, .. } = props;
    html! {
        <>
            { back_button(Some(open), props.lines.as_ref(), ui) }
            if open.reached == open.stop_count() {
                { without_rule_button(props) }
            }
            { forward_buttons(props) }
        </>
    }
}

fn forward_buttons(props: &Props) -> Html {
    let Props { open, ui, .. } = props;
    // Even in a lesson, an example that breaks a rule first leads to its variant with the rule on.
    let continues_lesson = props.lesson_has_next && open.example.with_rule.is_none();
    html! {
        if open.reached < open.example.stops.len() {
            { next_stop_button(props) }
        } else if continues_lesson {
            { button(Some("primary"), &lesson::next_moment(), LessonIntent::Forward, ui) }
        } else if let Some((label, example)) = suggested_next(props) {
            { button(Some("primary"), &label, open_example(example), ui) }
        }
    }
}

fn next_stop_button(props: &Props) -> Html {
    let Props { open, ui, .. } = props;
    let label = if would_skip(open, props.lines.as_ref()) {
        words::skip()
    } else if open.is_tour() {
        words::show_me()
    } else if open.is_at_stop && !open.is_running && open.stop().is_some_and(|stop| stop.is_question) {
        words::show_answer()
    } else {
        words::next()
    };
    // In a tour, the reader advances by acting, so the button is not emphasized.
    let class = (!open.is_tour()).then_some("primary");
    button(class, &label, Action::NextLine, ui)
}

fn open_example(example: Rc<Example>) -> Action {
    Action::OpenExample { example, stop: 0 }
}

/// The example to suggest next, with its button's label.
fn suggested_next(props: &Props) -> Option<(Text, Rc<Example>)> {
    let example = &props.open.example;
    if let Some(variant) = &example.with_rule {
        return Some((words::same_with_rule(), variant.clone()));
    }

    // An example that is embedded in an article does not lead on to other topics.
    let library = match &props.library {
        Some(library) if !props.is_in_article => library,
        _ => return None,
    };

    if library.course_that_ends_with(&example.id).is_some() {
        return Some((words::what_breaks_next(), library.first_with_rule()?));
    }

    let next = library.after(&example.id)?;
    Some((words::next_example(&next.title), next))
}

/// Opens the variant of this example with its rule switched off.
fn without_rule_button(props: &Props) -> Option<Html> {
    let variant = props.library.as_ref()?.without_rule(&props.open.example)?;
    Some(button(
        None,
        &words::same_without_rule(),
        open_example(variant),
        &props.ui,
    ))
}
