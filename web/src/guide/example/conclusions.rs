//! What follows an example's last caption: the outcomes with and without a rule, the answers to the example's
//! questions, and the summary of a course.

use std::rc::Rc;

use playground_session::model::example::Example;
use playground_session::session::Action;
use playground_text::{Locale, Text, examples as words};
use yew::prelude::*;

use super::Props;
use crate::ui::prose::prose;
use crate::ui::role_diagram;

/// Empty until the last caption is shown. The answers open one at a time.
pub(crate) fn view(props: &Props) -> Html {
    let Props { open, ui, .. } = props;
    if props.subtitle.is_some() || open.reached < open.example.stops.len() {
        return Html::default();
    }
    let questions = open.example.questions.iter().enumerate();
    let others = questions.filter(|(index, _)| open.answer != Some(*index));
    html! {
        <div class="conclusions">
            { outcomes_table(&open.example, ui.locale) }
            if !props.is_in_article {
                { for others.map(|(index, (question, answer))| html! {
                    <details class="answer" name="answer">
                        <summary>{ prose(question, ui.locale) }</summary>
                        <p>{ prose(answer, ui.locale) }</p>
                        if open.example.answers_with_role_diagram(index) { { role_diagram::overview(ui.locale) } }
                    </details>
                }) }
                { course_summary(props) }
            }
        </div>
    }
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
