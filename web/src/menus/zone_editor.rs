//! Text fields that edit the zones: one for the layout, and one for the round-trip time between each pair of zones.
//! The layout "2+2+1" means three zones, with two, two and one servers.
//!
//! Both the settings menu and the failure table show these fields.
//!
//! A valid edit goes to the session, which has the new zones rendered. Invalid text never reaches the session, so the
//! change handler reports it directly in the DOM. It writes the error into the editor's alert and removes the field's
//! `data-accepted` attribute, which the style sheets test.

use playground_session::model::zones::ZoneEdit;
use playground_session::session::{Action, Zones};
use playground_text::{Locale, zones as words};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::ui::{Part, Ui, dom};

pub(crate) fn view(zones: &Zones, ui: &Ui) -> Html {
    let hint = words::layout_hint().text(ui.locale);
    let round_trips = words::round_trips().text(ui.locale);
    let round_trip_fields = zones
        .pairs()
        .enumerate()
        .map(|(pair, (one, other))| round_trip_field(zones, pair, one, other, ui));
    html! {
        <div class="zone-editor">
            <label class="layout">
                <span>{ words::layout().text(ui.locale) }</span>
                { field_part(FieldKind::Layout, zones.layout(), ui) }
            </label>
            <small>{ hint }</small>
            if zones.list.len() > 1 {
                <div role="group" aria-label={round_trips.clone()}>
                    <span aria-hidden="true">{ round_trips }</span>
                    <div>{ for round_trip_fields }</div>
                </div>
            }
            // `show_error` writes here. When the zones change, so does the key, which clears the error.
            <>{ for [html! { <p key={zones.to_string()} role="alert" /> }] }</>
        </div>
    }
}

/// The labeled field for the round trip between zones `one` and `other`. `pair` is their index in [`Zones::pairs`].
fn round_trip_field(zones: &Zones, pair: usize, one: usize, other: usize, ui: &Ui) -> Html {
    let names = [&*zones.list[one].name, &*zones.list[other].name].join(" – ");
    let value = Zones::write_round_trip(zones.round_trips_us[pair]);
    let kind = FieldKind::RoundTrip { pair };
    // Unlike the index `pair`, this key stays the same when a zone is added.
    let pair_key = one * Zones::ZONES_MAX + other;
    html! { <label key={pair_key}>{ names }{ field_part(kind, value, ui) }</label> }
}

#[derive(Clone, Copy, PartialEq)]
enum FieldKind {
    Layout,
    RoundTrip { pair: usize },
}

#[derive(PartialEq)]
struct FieldProps {
    kind: FieldKind,
    value: String,
    ui: Ui,
}

/// Wraps a field in a [`Part`], so that it is rendered only when its own properties change. Rendering resets a field's
/// text, and the slow render after one edit must not erase what the user is already typing into the next field.
fn field_part(kind: FieldKind, value: String, ui: &Ui) -> Html {
    let ui = ui.clone();
    Part::new(field, FieldProps { kind, value, ui }).html()
}

fn field(FieldProps { kind, value, ui }: &FieldProps) -> Html {
    let kind = *kind;
    let is_layout = kind == FieldKind::Layout;
    let locale = ui.locale;
    let on_change = ui.on_some(move |event: Event| handle_change(&event, kind, locale).map(Action::EditZones));
    html! {
        <input
            value={value.clone()}
            data-accepted={value.clone()}
            inputmode={(!is_layout).then_some("decimal")}
            placeholder={is_layout.then_some("2+2+1")}
            spellcheck="false"
            autocapitalize="off"
            onchange={on_change}
        />
    }
}

/// Parses a changed field and shows the user whether its text was accepted. Returns the edit if it was.
fn handle_change(event: &Event, kind: FieldKind, locale: Locale) -> Option<ZoneEdit> {
    let input = dom::target_as::<HtmlInputElement>(event)?;
    let edit = match kind {
        FieldKind::Layout => ZoneEdit::read(None, &input.value()),
        FieldKind::RoundTrip { pair } => ZoneEdit::read(Some(pair), &input.value()),
    };
    let _ = input.toggle_attribute_with_force("data-accepted", edit.is_ok());

    match edit {
        Ok(edit) => {
            strip_round_trips(&input, &edit);
            show_error(event, None)?;
            Some(edit)
        }
        Err(error) => {
            // The text stays in the field, so that the user can correct it.
            show_error(event, Some(error.text(locale).as_str()))?;
            None
        }
    }
}

/// Removes the round trips that the user has typed into the layout's field, after an `@`. They appear in their own
/// fields instead. If they stayed in the layout, they would overwrite later edits to those fields.
fn strip_round_trips(input: &HtmlInputElement, edit: &ZoneEdit) {
    if let ZoneEdit::Zones(zones) = edit {
        input.set_value(&zones.layout());
    }
}

/// Sets or clears the alert of the editor in which the event occurred. Returns `None` if there is no such editor.
fn show_error(event: &Event, error: Option<&str>) -> Option<()> {
    let editor = dom::closest(event, ".zone-editor")?;
    dom::find(&editor, "[role=alert]")?.set_text_content(error);
    Some(())
}
