//! Predictions: the choices below a question, what is said of the guess, and the panel for a question about the running
//! cluster.

use playground_text::{Lang, controls, practice as words};
use raft_playground::model::practice::{Prediction, Reply};
use raft_playground::session::Action;
use yew::prelude::*;

use crate::ui::Ui;

/// A button for each choice. After a guess they stay in their places until the answer is there.
pub(crate) fn choices(all: &[impl AsRef<str>], guess: Option<usize>, reply: fn(usize) -> Reply, ui: &Ui) -> Html {
    html! {
        <div class="choices" role="group" aria-label={words::your_guess().text(ui.lang)}>
            { for all.iter().enumerate().map(|(place, choice)| html! {
                <button aria-pressed={guess.map(|guess| (guess == place).to_string())} onclick={ui.click(Action::Reply(reply(place)))}>
                    { choice.as_ref().to_owned() }
                </button>
            }) }
        </div>
    }
}

/// Whether the guess was right.
pub(crate) fn verdict(all: &[impl AsRef<str>], guess: usize, right: usize, lang: Lang) -> Html {
    let (class, sign, words) = match guess == right {
        true => ("guess right", "✓ ", words::right(all[guess].as_ref())),
        false => ("guess", "✗ ", words::wrong(all[guess].as_ref(), all[right].as_ref())),
    };
    html! { <p {class}><span aria-hidden="true">{ sign }</span>{ words.text(lang) }</p> }
}

/// The panel. It lies over the guide.
pub(crate) fn view((prediction, ui): &(Prediction, Ui)) -> Html {
    let all: Vec<String> = prediction.choices.iter().map(|choice| choice.text(ui.lang)).collect();
    let (question, close) = (prediction.question.text(ui.lang), controls::close().text(ui.lang));
    html! {
        <section class="panel prediction" aria-label={question.clone()}>
            <div class="heading">
                <h2>{ words::what_next().text(ui.lang) }</h2>
                <button class="plain" onclick={ui.click(Action::Reply(Reply::ToggleQuestions))}>{ words::stop_asking().text(ui.lang) }</button>
                <button class="icon plain close" aria-label={close.clone()} title={close} onclick={ui.click(Action::Reply(Reply::Dismiss))}>{ "×" }</button>
            </div>
            <p class="question">{ question }</p>
            <div aria-live="polite">
                if let Some((right, why)) = &prediction.answer {
                    if let Some(guess) = prediction.guess { { verdict(&all, guess, *right, ui.lang) } }
                    <p>{ why.text(ui.lang) }</p>
                }
            </div>
            if prediction.answer.is_some() {
                <button class="primary" onclick={ui.click(Action::Play)}>{ words::go_on().text(ui.lang) }</button>
            } else {
                { choices(&all, prediction.guess, Reply::Predict, ui) }
            }
        </section>
    }
}
