//! The tab bar of the *guide*, the panel of explanations beside or below the ring of servers. The bar ends with the
//! *verdict*, a line that says whether Raft's guarantees hold.
//!
//! There is rarely room for every tab, so [`offered_tabs`] chooses them by the layout and by what is open. They
//! never depend on the selected tab or on what happens in the cluster, so that the bar holds still.

use std::rc::Rc;

use playground_session::layout::Frame;
use playground_session::model::sequence_options::PictureKind;
use playground_session::model::{Property, Selection};
use playground_session::session::Action;
use playground_text::{Text, controls, examples, properties as words, rules, sequence};
use yew::prelude::*;

use super::picture_switch;
use crate::ui::{Intent, Part, Tab, Ui, dom};

#[derive(PartialEq)]
pub(crate) struct Props {
    /// The selected tab.
    pub(crate) tab: Tab,
    /// What the page's layout has room for.
    pub(crate) frame: Frame,
    /// The first steps appear on the full page, not in an embed.
    pub(crate) has_first_steps: bool,
    /// The tab label for the open example or trace, if any.
    pub(crate) example: Option<Text>,
    /// False for a trace, which does not run our implementation.
    pub(crate) has_rules: bool,
    /// Whether the editor is open and has no column of its own.
    pub(crate) has_script: bool,
    /// Whether the editor is open, in a tab or in its own column.
    pub(crate) is_editing: bool,
    /// The component that renders [`verdict`].
    pub(crate) verdict: Part,
    /// The picture on screen, if the reader can choose another.
    pub(crate) picture: Option<PictureKind>,
    /// Whether the control for that is in this bar.
    pub(crate) has_picture_switch: bool,
    pub(crate) ui: Ui,
}

pub(crate) fn view(props: &Props) -> Html {
    let ui = &props.ui;
    // A menu can open the rules where they have no tab. The keyboard must still reach the bar.
    let tab_stop = if is_offered(props.tab, props) {
        props.tab
    } else {
        Tab::Story
    };
    let button = |(tab, name): (Tab, Text)| {
        let is_chosen = tab == props.tab;
        html! {
            <button
                key={tab as u8}
                role="tab"
                aria-selected={is_chosen.to_string()}
                tabindex={if tab == tab_stop { "0" } else { "-1" }}
                data-name={name.text(ui.locale)}
                onclick={ui.click(Intent::Tab(tab))}
            >
                { name.text(ui.locale) }
            </button>
        }
    };
    html! {
        <div class="tabs">
            { props.picture.filter(|_| props.has_picture_switch).map(|picture| picture_switch::view(picture, ui)) }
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

/// The tabs to show and their labels, from left to right.
fn offered_tabs(props: &Props) -> impl Iterator<Item = (Tab, Text)> {
    let tabs = [
        (Tab::Script, examples::script()),
        (Tab::Start, controls::first_steps()),
        (Tab::Example, props.example.clone().unwrap_or_else(controls::guide)),
        (Tab::Story, controls::what_happened()),
        (Tab::Logs, controls::logs()),
        (Tab::Sequence, sequence::tab()),
        (Tab::Rules, rules::rules()),
    ];
    tabs.into_iter().filter(move |(tab, _)| is_offered(*tab, props))
}

fn is_offered(tab: Tab, props: &Props) -> bool {
    match tab {
        Tab::Script => props.has_script,
        Tab::Start => props.has_first_steps && props.example.is_none(),
        Tab::Example => props.example.is_some(),
        Tab::Story => true,
        Tab::Logs | Tab::Sequence if props.picture.is_some() => false,
        Tab::Logs => !props.frame.fits_logs,
        Tab::Sequence => true,
        // A phone has no room for this tab, whichever way it is held.
        Tab::Rules => props.has_rules && props.frame.fits_two_pictures() && !props.is_editing,
    }
}

/// A one-line verdict on the guarantees, which opens the full list when clicked.
pub(crate) fn verdict((properties, ui): &(Rc<[Property]>, Ui)) -> Html {
    if properties.is_empty() {
        return Html::default();
    }
    let violated = properties.iter().find(|property| property.violation.is_some());
    let (sign, message) = match violated {
        None => ("✓ ", words::all_hold(properties.len() as u64)),
        Some(property) => ("✗ ", property.verdict()),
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
            { sign }<span class="in-full">{ label }</span>
            if violated.is_some() { <span class="in-short">{ words::violated().text(ui.locale) }</span> }
        </button>
    }
}

/// The arrow keys move between tabs.
fn on_key(event: &KeyboardEvent) {
    if dom::has_modifier(event) || dom::is_in_clicked_figure(event) {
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
