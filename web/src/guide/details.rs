//! The details of the selection, shown over the guide. Each kind of selection has its own file.

mod client;
mod entry;
mod event;
mod link;
mod message;
mod server;
mod write;

use std::rc::Rc;

use playground_session::model::details::{Details, EventLine};
use playground_session::model::practice::Practice;
use playground_session::model::{LogRow, Selection};
use playground_session::session::{Action, Command};
use playground_text::{Text, controls};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::ui::{Ui, dom};

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) details: Option<Rc<Details>>,
    /// Shown in a write's details if the log table is hidden.
    pub(crate) logs: Option<Rc<[LogRow]>>,
    /// Whether there is an earlier selection to go back to.
    pub(crate) can_go_back: bool,
    pub(crate) practice: Option<Rc<Practice>>,
    pub(crate) ui: Ui,
}

impl Props {
    /// Why the open puzzle does not allow a command.
    fn why_not(&self, command: Command) -> Option<&Text> {
        self.practice.as_ref()?.why_not(&Action::Do(command))
    }
}

pub(crate) fn view(props: &Props) -> Html {
    match props.details.as_deref() {
        // The failure table is rendered as a separate part.
        None | Some(Details::Failures(_)) => Html::default(),
        Some(Details::Client(details)) => client::view(details, props),
        Some(Details::Entry(details)) => entry::view(details, props),
        Some(Details::Event(details)) => event::view(details, props),
        Some(Details::Link(details)) => link::view(details, props),
        Some(Details::Write(details)) => write::view(details, props),
        Some(Details::Message(details)) => message::view(details, props),
        Some(Details::Server(details)) => server::view(details, props),
    }
}

/// Scrolls a write's details so that its next stage is in view, or its last stage once all are done. The panel's
/// heading and the write's outcome (`.fate`) stick to the top, and the list of stages scrolls below them.
pub(crate) fn scroll_to_stage(root: &Element) {
    const ROOM_PX_MIN: f64 = 40.0;
    const MARGIN_PX: f64 = 8.0;
    let Some(panel) = dom::find(root, ".write-details") else {
        return;
    };
    let Some(stage) = dom::find(&panel, "[aria-current], li:last-child") else {
        return;
    };
    let bottom_of = |selector| dom::find(&panel, selector).map_or(0.0, |part| dom::bounds(&part).bottom());

    let has_next_stage = stage.get_attribute("aria-current").is_some();
    if !has_next_stage {
        // If space is tight, the write's outcome takes priority over its stages.
        panel.set_scroll_top(0);
        let room = dom::bounds(&panel).bottom() - bottom_of(".fate");
        if room < ROOM_PX_MIN * dom::scale(&panel) {
            return;
        }
    }

    let hidden_below = dom::bounds(&stage).bottom() - dom::bounds(&panel).bottom();
    // The sticky parts at the top would cover the stage.
    let top = f64::max(bottom_of(".heading"), bottom_of(".fate"));
    let hidden_above = top - dom::bounds(&stage).top();
    let distance = if hidden_below > 0.0 {
        round_to_stage(&panel, top, hidden_below + MARGIN_PX)
    } else {
        -f64::max(hidden_above, 0.0)
    };
    dom::scroll_down(&panel, distance);
}

/// Rounds the scroll distance up so that no stage is cut off at the top.
fn round_to_stage(panel: &Element, top: f64, distance: f64) -> f64 {
    const GAP_PX: f64 = 4.0;
    let Ok(stages) = panel.query_selector_all("li") else {
        return distance;
    };
    let stages = (0..stages.length()).filter_map(|index| stages.item(index)?.dyn_into::<Element>().ok());
    let mut offsets = stages.map(|stage| dom::bounds(&stage).top() - top - GAP_PX);
    offsets.find(|&offset| offset >= distance).unwrap_or(distance)
}

fn heading(props: &Props, title: Html, buttons: Html) -> Html {
    panel_heading(props.can_go_back, title, buttons, &props.ui)
}

/// The heading of a panel over the guide: back button, title, actions and close button.
pub(crate) fn panel_heading(can_go_back: bool, title: Html, buttons: Html, ui: &Ui) -> Html {
    html! {
        <div class="heading">
            if can_go_back {
                { ui.icon_button(&controls::back(), "icon plain back", "←", Action::Back.into()) }
            }
            <h2>{ title }</h2>
            { buttons }
            { ui.icon_button(&controls::close(), "icon plain close", "×", Action::Select(Selection::Nothing).into()) }
        </div>
    }
}

/// A button that looks like a link.
pub(crate) fn link_button(label: &Text, action: Action, ui: &Ui) -> Html {
    html! { <button class="ask" onclick={ui.click(action)}>{ label.text(ui.locale) }</button> }
}

/// The button that opens the causes of an event.
pub(crate) fn why_button(event: u64, ui: &Ui) -> Html {
    link_button(&controls::why(), Action::Select(Selection::Event(event)), ui)
}

/// An event, with a button that seeks to it.
pub(crate) fn event_item(line: &EventLine, ui: &Ui) -> Html {
    let event = line.event;
    let on_click = ui.click(Action::GoToEvent { event });
    let when = controls::clock(line.at_us).text(ui.locale);
    let what = line.what.text(ui.locale);
    html! {
        <li key={event}>
            <button class="when" aria-label={format!("{when} {what}")} onclick={on_click}>{ &when }</button>
            <p>{ what }</p>
        </li>
    }
}
