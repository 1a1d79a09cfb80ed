//! A trace's summary below the ring, and the panel with the guarantees that it violates.
//!
//! A trace is an event log written by any Raft implementation. It can hold several runs, of which one is shown.

use playground_session::model::trace::{OpenTrace, TraceCause, TraceHandle, TraceViolation};
use playground_session::session::Action;
use playground_text::{controls, trace as words};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::ui::{Intent, Ui, dom};

/// The trace's name and size, and the controls that open another run or file.
pub(crate) fn summary((trace, ui): &(TraceHandle, Ui)) -> Html {
    let Some(trace) = trace.open() else {
        return Html::default();
    };
    let locale = ui.locale;
    html! {
        <div class="actions about-trace">
            <p><b title={trace.name.to_string()}>{ &*trace.name }</b><span>{ trace.summary.text(locale) }</span></p>
            if trace.runs.len() > 1 {
                { run_selector(trace, ui) }
            }
            <div class="rest">
                <button onclick={ui.click(Intent::Share("open"))}>{ words::open_another().text(locale) }</button>
                { ui.icon_button(&words::close(), "icon", "✕", Intent::CloseTrace) }
            </div>
        </div>
    }
}

/// A drop-down list of the trace's runs. A cross marks those that violate a guarantee.
fn run_selector(trace: &OpenTrace, ui: &Ui) -> Html {
    let locale = ui.locale;
    let on_run = ui.on(|event: Event| {
        let chosen = dom::target_as::<HtmlSelectElement>(&event);
        // The index is -1 if nothing is selected.
        Action::OpenRun(chosen.map_or(0, |chosen| chosen.selected_index().max(0) as usize))
    });
    html! {
        <select aria-label={words::run().text(locale)} onchange={on_run}>
            { for trace.runs.iter().enumerate().map(|(index, (name, is_broken))| html! {
                <option selected={index == trace.run}>
                    { if *is_broken { "✗ " } else { "" } }
                    { name.text(locale) }
                </option>
            }) }
        </select>
    }
}

/// The first violated guarantee and its causes, followed by the other violations.
pub(crate) fn violations((trace, ui): &(TraceHandle, Ui)) -> Html {
    let Some(trace) = trace.open() else {
        return Html::default();
    };
    let locale = ui.locale;
    html! {
        <section class="broken" role="tabpanel" aria-label={words::guarantees().text(locale)}>
            if let Some((first, others)) = trace.broken.split_first() {
                { explanation(first, ui) }
                { other_violations(others, Relation::Consequence, ui) }
                { other_violations(others, Relation::Unrelated, ui) }
            } else {
                <h2>{ trace.all_hold.text(locale) }</h2>
                <p>{ trace.checked.text(locale) }</p>
            }
            // Caveats: what the trace leaves open, why a new run was assumed, and which lines could not be read.
            { for trace.doubts.iter().map(|doubt| html! { <p class="hint">{ doubt.text(locale) }</p> }) }
            if let Some(guessed) = &trace.guessed {
                <p class="hint">{ guessed.text(locale) }</p>
            }
            if let Some(not_read) = &trace.not_read {
                <details class="skipped">
                    <summary>{ not_read.text(locale) }</summary>
                    <ul role="list">
                        { for trace.skipped.iter().map(|skipped| html! { <li>{ skipped.text(locale) }</li> }) }
                    </ul>
                </details>
            }
        </section>
    }
}

/// How a later violation relates to the first one.
#[derive(Clone, Copy)]
enum Relation {
    /// The mistake behind the first violation explains this one too.
    Consequence,
    Unrelated,
}

/// Lists the violations with this relation to the first one, each collapsed to its headline.
fn other_violations(others: &[TraceViolation], relation: Relation, ui: &Ui) -> Html {
    let (heading, is_consequence) = match relation {
        Relation::Consequence => (words::consequences(), true),
        Relation::Unrelated => (words::also_broken(), false),
    };
    let others: Vec<&TraceViolation> = others
        .iter()
        .filter(|violation| violation.is_consequence == is_consequence)
        .collect();
    html! {
        if !others.is_empty() {
            <h3>{ heading.text(ui.locale) }</h3>
            { for others.iter().map(|other| html! {
                <details><summary>{ other.headline.text(ui.locale) }</summary>{ explanation(other, ui) }</details>
            }) }
        }
    }
}

/// What was violated, the events that led to it, and the mistake that usually causes it.
fn explanation(violation: &TraceViolation, ui: &Ui) -> Html {
    let locale = ui.locale;
    html! {
        <>
            <h2>{ violation.headline.text(locale) }</h2>
            <p><b>{ violation.name.text(locale) }</b>{ " " }{ violation.meaning.text(locale) }</p>
            if !violation.steps.is_empty() {
                <h3>{ words::what_led_to_it().text(locale) }</h3>
                <ol role="list">{ for violation.steps.iter().map(|step| cause_item(step, ui)) }</ol>
            }
            if let Some(usual_cause) = &violation.usually {
                <p class="look">
                    { usual_cause.text(locale) }
                    if let Some((rule, example)) = &violation.rule {
                        <br />{ words::see_rule().text(locale) }
                        // Opens in a new tab, so that the trace stays open.
                        <a href={format!("./#example={example}")} target="_blank">{ rule.text(locale) }</a>
                    }
                </p>
            }
        </>
    }
}

/// A button that seeks to one of the causes.
fn cause_item(step: &TraceCause, ui: &Ui) -> Html {
    let locale = ui.locale;
    let event = step.event;
    let [name, rest] = step.what.name_and_rest(locale);
    html! {
        <li>
            <button onclick={ui.click(Action::GoToEvent { event })}>
                <span class="when">{ controls::clock(step.at_us).text(locale) }</span>
                <span><b>{ name }</b>{ rest }</span>
                <small>{ step.line.text(locale) }</small>
            </button>
        </li>
    }
}
