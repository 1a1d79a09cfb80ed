//! The buttons that crash or cut off a whole zone, and the one that opens the failure table.
//!
//! A zone is a group of servers that are close together. The failure table lists outages, such as the loss of one
//! zone, and can play each of them as an example.

use std::rc::Rc;

use playground_session::model::Selection;
use playground_session::model::zones::{ZoneFault, ZoneView};
use playground_session::session::Action;
use playground_text::{Text, zones as words};
use yew::prelude::*;

use crate::ui::Ui;

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) zones: Rc<[ZoneView]>,
    /// A read-only playground gets only the failure table's button.
    pub(crate) is_readonly: bool,
    /// While one of the table's outages is playing, that button returns to the original cluster.
    pub(crate) is_outage: bool,
    pub(crate) ui: Ui,
}

pub(crate) fn view(props: &Props) -> Html {
    let Props {
        zones,
        is_readonly,
        is_outage,
        ui,
    } = props;
    let group = |(zone, view): (usize, &ZoneView)| {
        let button = |fault, is_on: bool, name: Text, hint: Text| {
            let title = if is_on { words::undo_hint(hint) } else { hint };
            let on_click = ui.click(Action::ToggleZone { zone, fault });
            html! {
                <button aria-pressed={is_on.to_string()} title={title.text(ui.locale)} onclick={on_click}>
                    { name.text(ui.locale) }
                </button>
            }
        };
        html! {
            <div role="group" aria-label={words::zone(&view.name).text(ui.locale)}>
                <b aria-hidden="true">{ view.name.to_string() }</b>
                { button(ZoneFault::Down, view.is_down, words::crash(), words::crash_hint(&view.name)) }
                if zones.len() > 1 {
                    { button(ZoneFault::CutOff, view.is_cut_off, words::cut_off(), words::cut_off_hint(&view.name)) }
                }
            </div>
        }
    };
    let (name, action) = if *is_outage {
        (words::back_to_table(), Action::CloseExample)
    } else {
        (words::table(), Action::Select(Selection::Failures))
    };
    html! {
        <div class="zone-bar">
            if !is_readonly {
                { for zones.iter().enumerate().map(group) }
            }
            <button onclick={ui.click(action)}>{ name.text(ui.locale) }</button>
        </div>
    }
}
