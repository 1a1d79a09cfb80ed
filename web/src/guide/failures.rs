//! The failure table: which outages of its zones the cluster survives, and how long its writes then take.
//!
//! A zone is a group of servers that are close together, such as a data center. Each row is one outage: how many voters
//! remain, whether writes succeed, and a write time for each zone. A click on a row shows the cluster in that outage.
//! The scene supplies the finished [`FailureTable`]; this module only lays it out.

use std::rc::Rc;

use playground_session::model::details::Details;
use playground_session::model::zones::{FailureRow, FailureTable, Outage, ShortTimeout, Writes, ZoneFault};
use playground_session::session::{Action, Zones};
use playground_text::{Text, zones as words};
use yew::prelude::*;

use crate::guide::details::panel_heading;
use crate::menus::share::{self, ShareStatus};
use crate::menus::zone_editor;
use crate::ui::{Intent, Ui};

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) details: Rc<Details>,
    pub(crate) is_readonly: bool,
    pub(crate) share_status: ShareStatus,
    pub(crate) ui: Ui,
}

/// The panel: a verdict, the editor for the zones, the table, and notes on how its figures were obtained.
pub(crate) fn view(props: &Props) -> Html {
    let Details::Failures(table) = &*props.details else {
        return Html::default();
    };
    let ui = &props.ui;
    let locale = props.ui.locale;
    let config = &table.config;
    let title = words::table().text(locale);
    let [verdict, quorum] = table.summary().map(|text| text.text(locale));
    let can_go_back = false;
    let copy_button = html! {
        <button class="ask" onclick={ui.click(Intent::Share("table"))}>{ words::copy_link().text(locale) }</button>
    };
    let methodology = words::method(
        config.disk.write_us_min,
        config.disk.write_us_max,
        Zones::INNER_ROUND_TRIP_US,
    );

    html! {
        <section class="panel failures" aria-label={title.clone()}>
            { panel_heading(can_go_back, html! { title }, copy_button, ui) }
            <div role="status">{ share::status_message(&props.share_status, ui) }</div>
            <p class="summary" aria-live="polite"><b>{ verdict }</b>{ quorum }</p>
            if table.has_other_members {
                <p class="caution">{ words::other_members().text(locale) }</p>
            }
            if props.is_readonly {
                <p>{ config.zones.to_string() }</p>
            } else {
                { zone_editor::view(&config.zones, ui) }
            }
            // Yew matches children by position. This `if` and the fragment of notes below each count as one child, even
            // when empty. If the number of children changed, Yew would replace the field that the user is editing.
            if let Some(short) = table.short_timeout {
                { timeout_warning(table, short, props) }
            }
            { outage_table(table, ui) }
            <p class="remark">{ words::no_prediction().text(locale) }</p>
            <>{ for table.notes().iter().map(|note| html! { <p class="remark">{ note.text(locale) }</p> }) }</>
            <p class="hint">{ methodology.text(locale) }</p>
        </section>
    }
}

fn outage_table(table: &FailureTable, ui: &Ui) -> Html {
    let config = &table.config;
    let locale = ui.locale;
    let headings = [words::failure(), words::voters(), words::writes()];
    let rows = table
        .rows
        .iter()
        .enumerate()
        .map(|(nth, failure)| outage_row(nth, failure, &config.zones, ui));
    html! {
        <table class={name_length_class(&config.zones)}>
            <thead>
                <tr>
                    { for headings.map(|heading| html! {
                        <th scope="col" rowspan="2">{ heading.text(locale) }</th>
                    }) }
                    <th colspan={config.zones.list.len().to_string()}>{ words::write_time().text(locale) }</th>
                </tr>
                <tr>
                    { for config.zones.list.iter().map(|zone| html! {
                        <th scope="col"><span>{ zone.name.to_string() }</span></th>
                    }) }
                </tr>
            </thead>
            <tbody>{ for rows }</tbody>
        </table>
    }
}

/// Whether the zones' names fit side by side above their columns: always, only in a wide window, or never.
fn name_length_class(zones: &Zones) -> &'static str {
    let total_characters: usize = zones.list.iter().map(|zone| zone.name.chars().count()).sum();
    match total_characters {
        0..=10 => "short-names",
        11..=24 => "medium-names",
        _ => "long-names",
    }
}

/// Warns that the election timeout is too short for the slowest disk write or round trip, and offers a better one.
fn timeout_warning(table: &FailureTable, ShortTimeout { slowest_us, better_us }: ShortTimeout, props: &Props) -> Html {
    let Props { ui, is_readonly, .. } = props;
    let on_click = ui.click(Action::SetElectionTimeout { ms: better_us / 1_000 });
    let is_disk = slowest_us == table.config.disk.write_us_max;
    let operation = if is_disk {
        words::disk_write()
    } else {
        words::round_trip()
    };
    html! {
        <p class="caution">
            { words::short_timeout(table.config.raft.election_timeout_us_min, operation, slowest_us).text(ui.locale) }
            if !is_readonly {
                <button class="ask" onclick={on_click}>{ words::use_timeout(better_us).text(ui.locale) }</button>
            }
        </p>
    }
}

/// One outage's row, all of which is clickable. The button inside is for keyboard users, and its click bubbles up.
/// Yew's `key` keeps a pressed row in place when zones are added or removed.
fn outage_row(nth: usize, row: &FailureRow, zones: &Zones, ui: &Ui) -> Html {
    let name = outage_name(row.outage, zones);
    // Some rows repeat the zone's outage from the row above, with one more server down.
    let extra_server = match row.outage {
        Some(Outage::Zone { server, .. }) => server,
        _ => None,
    };
    let row_class = extra_server.is_some().then_some("further");
    // Such a row leaves the repeated name to screen readers.
    let name_class = extra_server.is_some().then_some("unseen");

    let (writes_class, sign, writes) = match row.writes {
        Writes::Yes => ("can", "✓ ", words::yes()),
        Writes::OnlyIn(zone) => ("can", "✓ ", words::only_in(&zones.list[zone].name)),
        Writes::No => ("cannot", "✗ ", words::no()),
        Writes::NoStableLeader => ("cannot", "✗ ", words::no_stable_leader()),
    };
    let locale = ui.locale;
    html! {
        <tr key={nth} class={row_class} onclick={ui.click(Action::OpenOutage(row.outage))}>
            <th scope="row">
                <button class="ask">
                    <span class={name_class}>{ name.text(locale) }{ " " }</span>
                    { extra_server.map(|server| words::and_server(server).text(locale)) }
                </button>
            </th>
            <td>{ row.voters }</td>
            <td class={writes_class}><span aria-hidden="true">{ sign }</span>{ writes.text(locale) }</td>
            <>{ for row.write_us.iter().map(|&us| html! { <td>{ rounded_ms(us) }</td> }) }</>
        </tr>
    }
}

fn outage_name(outage: Option<Outage>, zones: &Zones) -> Text {
    match outage {
        None => words::no_failure(),
        Some(Outage::Servers(count)) => words::servers_down(count),
        Some(Outage::Zone { zone, fault, .. }) => match fault {
            ZoneFault::Down => words::is_down(&zones.list[zone].name),
            ZoneFault::CutOff => words::is_cut_off(&zones.list[zone].name),
        },
    }
}

/// A write time to the nearest millisecond, or a dash if a leader in that zone cannot commit.
fn rounded_ms(us: Option<u64>) -> String {
    match us {
        Some(us) => ((us + 500) / 1_000).to_string(),
        None => "–".to_owned(),
    }
}
