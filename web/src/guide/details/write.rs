//! The stages of a write, from the request to the answer, each with a button that seeks to it.

use playground_session::model::Selection;
use playground_session::model::details::{WriteDetails, WriteOutcome, WriteStage};
use playground_session::session::Action;
use playground_text::{controls, situations, write};
use yew::prelude::*;

use super::Props;
use crate::logs::few_entries;
use crate::ui::Ui;

pub(super) fn view(details: &WriteDetails, props: &Props) -> Html {
    let locale = props.ui.locale;
    let title = html! {
        <>
            { write::heading().text(locale) }
            if let Some((label, client)) = &details.request {
                { " · " }
                <b>{ label.to_string() }</b>
                <span class="way-of">{ " " }{ write::from_client(*client).text(locale) }</span>
            }
        </>
    };
    let is_complete = details.stages.iter().all(|stage| stage.done.is_some());
    html! {
        <section class="panel details write-details" aria-label={write::heading().text(locale)}>
            // The buttons are in the heading, so that they stay under the pointer while the list of stages changes.
            { super::heading(props, title, buttons(details, &props.ui)) }
            // Above the stages, so that it stays visible while they scroll.
            <div class={classes!("fate", is_complete.then_some("at-end"))}>
                <p role="status">{ details.verdict().text(locale) }</p>
                if let Some(logs) = &props.logs {
                    { few_entries::view(logs, details.index.as_slice(), locale) }
                }
            </div>
            <ol role="list">
                { for details.stages.iter().zip(1..).map(|(stage, number)| stage_item(stage, number, props)) }
            </ol>
        </section>
    }
}

fn buttons(details: &WriteDetails, ui: &Ui) -> Html {
    html! {
        <>
            if details.outcome == WriteOutcome::NothingWritten {
                <button onclick={ui.click(Action::WriteAndFollow)}>
                    { write::write_and_follow().text(ui.locale) }
                </button>
            }
            if details.outcome == WriteOutcome::NotRecorded {
                <button onclick={ui.click(Action::Select(Selection::LatestWrite))}>
                    { write::follow_latest().text(ui.locale) }
                </button>
            }
            if details.can_progress {
                <button class="primary" onclick={ui.click(Action::NextStage)}>
                    { write::next_stage().text(ui.locale) }
                </button>
            }
        </>
    }
}

fn stage_item(stage: &WriteStage, number: u64, props: &Props) -> Html {
    let locale = props.ui.locale;
    let class = match stage {
        WriteStage { done: Some(_), .. } => "done",
        WriteStage { failed: true, .. } => "failed",
        WriteStage { is_next: true, .. } => "next-up",
        _ => "later",
    };
    let what = stage.what.text(locale);
    // A finished stage shows its notes, joined by semicolons.
    let notes = if stage.done.is_some() {
        stage.notes.iter().cloned().reduce(situations::semicolon)
    } else {
        None
    };
    html! {
        <li key={number} {class} aria-current={stage.is_next.then_some("step")}>
            <span class="number">{ number }</span>
            <div>
                <p>{ &what }</p>
                if let Some(notes) = notes {
                    <p class="note">{ notes.text(locale) }</p>
                }
            </div>
            if let Some((event, at_us)) = stage.done {
                <button
                    class="when"
                    aria-label={format!("{} {what}", controls::clock(at_us).text(locale))}
                    onclick={props.ui.click(Action::GoToEvent { event })}
                >
                    { controls::clock(at_us).text(locale) }
                </button>
            }
        </li>
    }
}
