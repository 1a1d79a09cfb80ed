//! Text fields that edit the zones: one for the layout, and one for the round-trip time between each pair of zones.
//! The layout "2+2+1" means three zones, with two, two and one servers.
//!
//! Both the settings menu and the failure table show these fields.

use playground_text::{Locale, zones as words};
use raft_playground::model::zones::ZoneEdit;
use raft_playground::session::{Action, Zones};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::ui::{Part, Ui, dom};

pub(crate) fn view(zones: &Zones, ui: &Ui) -> Html {
    let round_trip = |(pair, (one, other)): (usize, (usize, usize))| {
        let names = [&*zones.list[one].name, &*zones.list[other].name].join(" – ");
        let value = Zones::write_round_trip(zones.round_trips_us[pair]);
        // Unlike the index `pair`, this key stays the same when a zone is added.
        let pair_key = one * Zones::ZONES_MAX + other;
        html! { <label key={pair_key}>{ names }{ field_part(Some(pair), value, ui) }</label> }
    };
    let hint = words::layout_hint().text(ui.locale);
    let round_trips = words::round_trips().text(ui.locale);
    html! {
        <div class="zone-editor">
            <label class="layout">
                <span>{ words::layout().text(ui.locale) }</span>
                { field_part(None, zones.layout(), ui) }
            </label>
            <small>{ hint }</small>
            if zones.list.len() > 1 {
                <div role="group" aria-label={round_trips.clone()}>
                    <span aria-hidden="true">{ round_trips }</span>
                    <>{ for zones.pairs().enumerate().map(round_trip) }</>
                </div>
            }
            // `validate_field` writes its error here. When the zones change, so does the key, which clears the error.
            <>{ for [html! { <p key={zones.to_string()} role="alert" /> }] }</>
        </div>
    }
}

#[derive(PartialEq)]
struct FieldProps {
    /// The index of the pair of zones whose round trip the field holds. `None` for the layout's field.
    pair: Option<usize>,
    value: String,
    ui: Ui,
}

/// Each field is a separate part because rendering resets its text: the slow render after one field changes must not
/// erase what the user is already typing into the next.
fn field_part(pair: Option<usize>, value: String, ui: &Ui) -> Html {
    let ui = ui.clone();
    Part::new(field, FieldProps { pair, value, ui }).html()
}

fn field(FieldProps { pair, value, ui }: &FieldProps) -> Html {
    let pair = *pair;
    let locale = ui.locale;
    let on_change = ui.on_some(move |event: Event| validate_field(&event, pair, locale).map(Action::EditZones));
    html! {
        <input
            value={value.clone()}
            data-accepted={value.clone()}
            inputmode={pair.map(|_| "decimal")}
            placeholder={pair.is_none().then_some("2+2+1")}
            spellcheck="false"
            autocapitalize="off"
            onchange={on_change}
        />
    }
}

/// Reads a changed field, and returns its edit if it is valid. Invalid input stays in the field, with an explanation.
/// The field then lacks `data-accepted` until the next value is rendered or typed.
fn validate_field(event: &Event, pair: Option<usize>, locale: Locale) -> Option<ZoneEdit> {
    let input = dom::target_as::<HtmlInputElement>(event)?;
    let edit = ZoneEdit::read(pair, &input.value());
    let problem = edit.as_ref().err().map(|problem| problem.text(locale));
    let _ = input.toggle_attribute_with_force("data-accepted", problem.is_none());

    // Round trips typed into the layout move to their own fields. If they stayed here, they would overwrite later
    // edits to those fields.
    if let Ok(ZoneEdit::Zones(zones)) = &edit {
        input.set_value(&zones.layout());
    }

    let editor = dom::closest(event, ".zone-editor")?;
    let alert = dom::find(&editor, "[role=alert]")?;
    alert.set_text_content(problem.as_deref());
    edit.ok()
}
