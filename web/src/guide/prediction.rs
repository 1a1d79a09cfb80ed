//! Predictions: a question's choices, the verdict on the guess, and the panel for questions about the running cluster.

use playground_session::model::exercise::ExerciseInput;
use playground_session::model::practice::Prediction;
use playground_session::model::prose::plain;
use playground_session::session::Action;
use playground_text::{Locale, controls, practice as words};
use yew::prelude::*;

use crate::ui::Ui;
use crate::ui::prose::prose;

/// A button for each choice. After a guess, the buttons remain until the answer is shown.
pub(crate) fn choices(
    options: &[impl AsRef<str>],
    guess: Option<usize>,
    reply: fn(usize) -> ExerciseInput,
    ui: &Ui,
) -> Html {
    html! {
        <div class="choices" role="group" aria-label={words::your_guess().text(ui.locale)}>
            { for options.iter().enumerate().map(|(index, choice)| html! {
                <button
                    aria-pressed={guess.map(|guess| (guess == index).to_string())}
                    onclick={ui.click(Action::Reply(reply(index)))}
                >
                    { prose(choice.as_ref(), ui.locale) }
                </button>
            }) }
        </div>
    }
}

/// Tells the user whether the guess was right. `guess` and `right` are indexes into `options`.
pub(crate) fn verdict(options: &[impl AsRef<str>], guess: usize, right: usize, locale: Locale) -> Html {
    let choice = |nth: usize| plain(options[nth].as_ref(), locale.names);
    let (class, sign, message) = if guess == right {
        ("guess right", "✓ ", words::right(&choice(guess)))
    } else {
        ("guess", "✗ ", words::wrong(&choice(guess), &choice(right)))
    };
    html! { <p {class}><span aria-hidden="true">{ sign }</span>{ message.text(locale) }</p> }
}

/// The panel that asks what the cluster will do next, and then explains the answer.
pub(crate) fn view((prediction, ui): &(Prediction, Ui)) -> Html {
    let options: Vec<String> = prediction.choices.iter().map(|choice| choice.text(ui.locale)).collect();
    let question = prediction.question.text(ui.locale);
    let dismiss = Action::Reply(ExerciseInput::Dismiss);
    html! {
        <section class="panel prediction" aria-label={question.clone()}>
            <div class="heading">
                <h2>{ words::what_next().text(ui.locale) }</h2>
                <button class="plain" onclick={ui.click(Action::Reply(ExerciseInput::ToggleQuestions))}>
                    { words::stop_asking().text(ui.locale) }
                </button>
                { ui.icon_button(&controls::close(), "icon plain close", "×", dismiss.into()) }
            </div>
            <p class="question">{ question }</p>
            <div aria-live="polite">
                if let Some((right, why)) = &prediction.answer {
                    if let Some(guess) = prediction.guess {
                        { verdict(&options, guess, *right, ui.locale) }
                    }
                    <p>{ why.text(ui.locale) }</p>
                }
            </div>
            if prediction.answer.is_some() {
                <button class="primary" onclick={ui.click(Action::Play)}>{ words::go_on().text(ui.locale) }</button>
            } else if !options.is_empty() {
                { choices(&options, prediction.guess, ExerciseInput::Predict, ui) }
            }
        </section>
    }
}
