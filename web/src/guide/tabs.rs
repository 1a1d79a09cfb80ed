//! The tabs of the guide, and the line that says whether Raft's guarantees hold.

use std::rc::Rc;

use playground_text::{Text, controls, examples, properties as words, rules, sequence};
use raft_playground::layout::Frame;
use raft_playground::model::{Property, Selection};
use raft_playground::session::Action;
use yew::prelude::*;

use crate::ui::{Intent, Part, Tab, Ui, dom};

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) tab: Tab,
    pub(crate) frame: Frame,
    /// The first steps appear on the full page, not in an embed.
    pub(crate) has_first_steps: bool,
    /// The tab label for the open example or trace, if any.
    pub(crate) example: Option<Text>,
    /// False for a trace, which does not run our implementation.
    pub(crate) has_rules: bool,
    /// Whether the editor is open and has no column of its own.
    pub(crate) has_script: bool,
    pub(crate) is_editing: bool,
    pub(crate) has_violation: bool,
    pub(crate) verdict: Part,
    pub(crate) ui: Ui,
}

pub(crate) fn view(props: &Props) -> Html {
    let ui = &props.ui;
    let button = |(tab, name): (Tab, Text)| {
        let is_chosen = tab == props.tab;
        html! {
            <button
                key={tab as u8}
                role="tab"
                aria-selected={is_chosen.to_string()}
                tabindex={if is_chosen { "0" } else { "-1" }}
                data-name={name.text(ui.locale)}
                onclick={ui.click(Intent::Tab(tab))}
            >
                { name.text(ui.locale) }
            </button>
        }
    };
    html! {
        <div class={classes!("tabs", (props.tab == Tab::Start).then_some("at-start"))}>
            <div
                role="tablist"
                aria-label={controls::guide().text(ui.locale)}
                onkeydown={|event: KeyboardEvent| on_key(&event)}
            >
                { for offered_tabs(props).map(button) }
            </div>
            { props.verdict.html() }
        </div>
    }
}

fn offered_tabs(props: &Props) -> impl Iterator<Item = (Tab, Text)> {
    let frame = &props.frame;
    // If space is short, the name of a violated guarantee takes priority, and the rules open only from a menu.
    let has_room = !frame.is_cramped() && !props.is_editing && (frame.has_logs || !props.has_violation);
    // The first screen has as few controls as possible.
    let offers_rules = props.tab == Tab::Rules || (has_room && props.tab != Tab::Start);
    let offers_sequence = match props.tab {
        Tab::Start => frame.fits_logs,
        Tab::Rules => frame.is_wide,
        _ => true,
    };
    let has_example = props.example.is_some();
    let example = props.example.clone().unwrap_or_else(controls::guide);
    let has_start = props.has_first_steps && !has_example;

    let tabs = [
        (Tab::Script, examples::script(), props.has_script),
        (Tab::Start, controls::first_steps(), has_start),
        (Tab::Example, example, has_example),
        (Tab::Story, controls::what_happened(), true),
        (Tab::Logs, controls::logs(), !frame.fits_logs),
        (Tab::Sequence, sequence::tab(), offers_sequence),
        (Tab::Rules, rules::rules(), props.has_rules && offers_rules),
    ];
    tabs.into_iter()
        .filter_map(|(tab, name, is_offered)| is_offered.then_some((tab, name)))
}

/// A one-line verdict on the guarantees, which opens the full list when clicked.
pub(crate) fn verdict((properties, ui): &(Rc<[Property]>, Ui)) -> Html {
    if properties.is_empty() {
        return Html::default();
    }
    let violated = properties.iter().find(|property| property.violation.is_some());
    let (sign, message) = match violated {
        None => ("✓ ", words::all_hold(properties.len() as u64)),
        Some(property) => ("✗ ", words::is_violated(property.name.clone())),
    };
    let label = message.text(ui.locale);
    let on_click = ui.click(Action::Select(Selection::Guarantees));
    html! {
        <button
            class={classes!("verdict", violated.map(|_| "violated"))}
            title={label.clone()}
            aria-label={label.clone()}
            onclick={on_click}
        >
            { sign }<span>{ label }</span>
        </button>
    }
}

/// The arrow keys move between tabs.
fn on_key(event: &KeyboardEvent) {
    if dom::has_modifier(event) {
        return;
    }
    let Some(list) = dom::closest(event, "[role=tablist]") else {
        return;
    };
    let has_moved = crate::ui::popover::move_focus(&list, &event.key());
    if has_moved {
        dom::consume(event);
    }
}
