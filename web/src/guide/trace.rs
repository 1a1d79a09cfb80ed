//! What is told of a trace below the ring, and the guarantee that it breaks. This code is loaded for the first trace.

use playground_text::{controls, trace as words};
use raft_playground::model::trace::{Broken, Cause, OpenTrace, TraceHandle};
use raft_playground::session::Action;
use wasm_bindgen::JsCast;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::ui::{Intent, Ui};

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) panel: Panel,
    pub(crate) ui: Ui,
}

#[derive(PartialEq)]
pub(crate) enum Panel {
    /// The row below the ring.
    About(TraceHandle),
    /// What is broken.
    Broken(TraceHandle),
}

pub(crate) fn view(props: &Props) -> Html {
    match &props.panel {
        Panel::About(trace) => trace.open().map_or_else(Html::default, |trace| about(trace, props)),
        Panel::Broken(trace) => trace.open().map_or_else(Html::default, |trace| panel(trace, props)),
    }
}

fn about(trace: &OpenTrace, props: &Props) -> Html {
    let lang = props.ui.lang;
    let close = words::close().text(lang);
    let on_run = props.ui.on(|event: Event| {
        let chosen = event
            .target()
            .and_then(|target| target.dyn_into::<HtmlSelectElement>().ok());
        Action::OpenRun(chosen.map_or(0, |chosen| chosen.selected_index().max(0) as usize))
    });
    html! {
        <div class="actions about-trace">
            <p><b title={trace.name.to_string()}>{ &*trace.name }</b><span>{ trace.summary.text(lang) }</span></p>
            if trace.runs.len() > 1 {
                <select aria-label={words::run().text(lang)} onchange={on_run}>
                    { for trace.runs.iter().enumerate().map(|(place, (name, is_broken))| html! {
                        <option selected={place == trace.run}>{ if *is_broken { "✗ " } else { "" } }{ name.text(lang) }</option>
                    }) }
                </select>
            }
            <div class="rest">
                <button onclick={props.ui.click(Intent::Share("open"))}>{ words::open_another().text(lang) }</button>
                <button class="icon" title={close.clone()} aria-label={close} onclick={props.ui.click(Intent::CloseTrace)}>{ "✕" }</button>
            </div>
        </div>
    }
}

/// The first broken guarantee with what led to it, then the others.
fn panel(trace: &OpenTrace, props: &Props) -> Html {
    let lang = props.ui.lang;
    html! {
        <section class="broken" role="tabpanel" aria-label={words::guarantees().text(lang)}>
            if let Some((first, others)) = trace.broken.split_first() {
                { broken(first, props) }
                { later(others, true, props) }
                { later(others, false, props) }
            } else {
                <h2>{ trace.all_hold.text(lang) }</h2>
                <p>{ trace.checked.text(lang) }</p>
            }
            { for trace.doubts.iter().map(|doubt| html! { <p class="hint">{ doubt.text(lang) }</p> }) }
            if let Some(guessed) = &trace.guessed { <p class="hint">{ guessed.text(lang) }</p> }
            if let Some(not_read) = &trace.not_read {
                <details class="skipped">
                    <summary>{ not_read.text(lang) }</summary>
                    <ul role="list">{ for trace.skipped.iter().map(|skipped| html! { <li>{ skipped.text(lang) }</li> }) }</ul>
                </details>
            }
        </section>
    }
}

/// The other broken guarantees that follow from the first one, or those that do not.
fn later(others: &[Broken], are_consequences: bool, props: &Props) -> Html {
    let others: Vec<&Broken> = others
        .iter()
        .filter(|it| it.is_consequence == are_consequences)
        .collect();
    let heading = if are_consequences {
        words::consequences()
    } else {
        words::also_broken()
    };
    html! {
        if !others.is_empty() {
            <h3>{ heading.text(props.ui.lang) }</h3>
            { for others.iter().map(|other| html! {
                <details><summary>{ other.headline.text(props.ui.lang) }</summary>{ broken(other, props) }</details>
            }) }
        }
    }
}

fn broken(broken: &Broken, props: &Props) -> Html {
    let lang = props.ui.lang;
    html! {
        <>
            <h2>{ broken.headline.text(lang) }</h2>
            <p><b>{ broken.name.text(lang) }</b>{ " " }{ broken.meaning.text(lang) }</p>
            <h3>{ words::what_led_to_it().text(lang) }</h3>
            <ol role="list">{ for broken.steps.iter().map(|step| self::step(step, props)) }</ol>
            if let Some(usually) = &broken.usually {
                <p class="look">
                    { usually.text(lang) }
                    if let Some((rule, example)) = &broken.rule {
                        <br />{ words::see_rule().text(lang) }
                        // In a tab of its own, so that the trace stays open.
                        <a href={["./#example=", example].concat()} target="_blank">{ rule.text(lang) }</a>
                    }
                </p>
            }
        </>
    }
}

/// A step: a button that goes to its moment.
fn step(step: &Cause, props: &Props) -> Html {
    let (lang, event) = (props.ui.lang, step.event);
    let [name, rest] = step.what.name_and_rest(lang);
    html! {
        <li>
            <button onclick={props.ui.click(Action::GoToEvent { event })}>
                <span class="when">{ controls::clock(step.at_us).text(lang) }</span>
                <span><b>{ name }</b>{ rest }</span>
                <small>{ step.line.text(lang) }</small>
            </button>
        </li>
    }
}
