//! The panel that lists Raft's guarantees and whether they hold, what has occurred in this history, and the seed that
//! reproduces the cluster.

use std::rc::Rc;

use playground_session::model::rules::rule_texts;
use playground_session::model::{Property, SometimesProperty, ViolationView};
use playground_session::session::Action;
use playground_text::{controls, properties as words};
use yew::prelude::*;

use crate::guide::details::{event_item, link_button, panel_heading, why_button};
use crate::ui::Ui;

const TICK_ICON: &str = "M-5 0.5L-1.6 3.8L5 -3.8";
const CROSS_ICON: &str = "M-4.5 -4.5L4.5 4.5M4.5 -4.5L-4.5 4.5";

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) properties: Rc<[Property]>,
    pub(crate) seen: Rc<[SometimesProperty]>,
    pub(crate) seed: u64,
    pub(crate) can_go_back: bool,
    pub(crate) ui: Ui,
}

pub(crate) fn view(props: &Props) -> Html {
    let locale = props.ui.locale;
    let title = controls::guarantees().text(locale);
    let violated = props.properties.iter().filter(|property| property.violation.is_some());
    let held = props.properties.iter().filter(|property| property.violation.is_none());
    html! {
        <section class="panel guarantees" aria-label={title.clone()}>
            { panel_heading(props.can_go_back, html! { title }, Html::default(), &props.ui) }
            <ul role="list">{ for violated.chain(held).map(|property| guarantee_item(property, props)) }</ul>
            <details>
                <summary>{ words::seen_here().text(locale) }</summary>
                <ul role="list">{ for props.seen.iter().map(|seen| situation_item(seen, props)) }</ul>
            </details>
            <p class="seed">{ controls::seed(props.seed).text(locale) }</p>
        </section>
    }
}

fn guarantee_item(property: &Property, props: &Props) -> Html {
    let locale = props.ui.locale;
    let meaning = property.meaning.text(locale);
    let name = property.name.text(locale);
    match &property.violation {
        None => html! {
            <li>
                <svg viewBox="-8 -8 16 16" role="img" aria-label={words::holds().text(locale)}>
                    <path class="yes" d={TICK_ICON} />
                </svg>
                <span>{ name }<small>{ meaning }</small></span>
            </li>
        },
        Some(violation) => html! {
            <li class="violated">
                <svg viewBox="-8 -8 16 16" aria-hidden="true">
                    <path class="no" d={CROSS_ICON} />
                </svg>
                <div>
                    <b>{ name }</b><small>{ meaning }</small>
                    <p>{ words::violated_at(violation.at_us).text(locale) }</p>
                    <p>{ violation.facts.sentence(locale) }</p>
                    if !violation.answers.is_empty() {
                        <ol class="answers">
                            { for violation.answers.iter().map(|line| event_item(line, &props.ui)) }
                        </ol>
                    }
                    { violation_causes(violation, props) }
                </div>
            </li>
        },
    }
}

/// The disabled rules that may have caused the violation, with buttons that seek to the violation and explain it.
fn violation_causes(violation: &ViolationView, props: &Props) -> Html {
    let locale = props.ui.locale;
    let event = violation.event;
    html! {
        <>
            if violation.without.is_empty() {
                <p>{ words::all_rules_on().text(locale) }</p>
            } else {
                <p>{ words::rules_off().text(locale) }</p>
                <ul class="without">
                    { for violation.without.iter().map(|&rule| {
                        let [name, _risk] = rule_texts(rule);
                        html! { <li>{ name.text(locale) }</li> }
                    }) }
                </ul>
            }
            <p class="ways">
                { link_button(&words::go_to_event(), Action::GoToEvent { event }, &props.ui) }
                { why_button(event, &props.ui) }
            </p>
        </>
    }
}

/// A situation that can occur in a history. Once it has, its name is a button that seeks to it.
fn situation_item(seen: &SometimesProperty, props: &Props) -> Html {
    let locale = props.ui.locale;
    let name = seen.name.text(locale);
    let meaning = seen.meaning.text(locale);
    match seen.event {
        Some(event) => {
            html! {
                <li title={meaning}>
                    <svg viewBox="-8 -8 16 16" role="img" aria-label={words::seen().text(locale)}>
                        <path class="yes" d={TICK_ICON} />
                    </svg>
                    <button class="ask" onclick={props.ui.click(Action::GoToEvent { event })}>{ name }</button>
                </li>
            }
        }
        None => html! {
            <li class="unseen-yet" title={meaning}>
                <svg viewBox="-8 -8 16 16" role="img" aria-label={words::not_seen().text(locale)}><circle r="2" /></svg>
                { name }
            </li>
        },
    }
}
