//! The contents of the Partition menu: preset partitions, drawing a line, and picking the servers of one side.

use playground_session::model::network::Preset;
use playground_session::model::practice::RowButton;
use playground_session::session::Action;
use playground_text::{cluster, controls as words, story};
use yew::prelude::*;

use crate::menus::controls::RowState;
use crate::ui::Intent;
use crate::ui::limited::limited;

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) state: RowState,
    /// The servers picked so far, with one bit per server ID.
    pub(crate) side: u64,
}

pub(crate) fn view(Props { state, side }: &Props) -> Html {
    let items = Preset::ALL.into_iter().filter_map(|preset| preset_item(preset, state));
    let list = html! {
        <ul>
            { for items }
            <li>
                <button
                    popovertarget="partition"
                    popovertargetaction="hide"
                    aria-pressed={state.draws_line.to_string()}
                    onclick={state.ui.click(Intent::ToggleLineDrawing)}
                >
                    { cluster::draw_line().text(state.ui.locale) }
                    <small>{ cluster::draw_line_where().text(state.ui.locale) }</small>
                </button>
            </li>
            <li>{ side_picker(state, *side) }</li>
        </ul>
    };
    limited(state.why_not(RowButton::Partition), state.ui.locale, list)
}

/// A preset with the servers on either side, or `None` if it does not apply to this cluster.
fn preset_item(preset: Preset, state: &RowState) -> Option<Html> {
    let plan = preset.plan(state.servers, state.leader())?;
    let on_click = state.ui.click(Action::Partition(preset));
    Some(html! {
        <li>
            <button popovertarget="partition" popovertargetaction="hide" onclick={on_click}>
                { plan.name.text(state.ui.locale) }<small>{ plan.groups.text(state.ui.locale) }</small>
            </button>
        </li>
    })
}

/// Lets the user pick a partition without drawing a line. `side` has one bit per chosen server.
fn side_picker(state: &RowState, side: u64) -> Html {
    let ui = &state.ui;
    // Bit n stands for server n, counted from 1. For example, 0b0110 picks S1 and S2.
    let sides: Vec<bool> = (1..=state.servers).map(|server| (side >> server) & 1 == 1).collect();
    let has_two_sides = sides.contains(&true) && sides.contains(&false);
    let name = words::one_side().text(ui.locale);
    html! {
        <div class="sides" role="group" aria-label={name.clone()}>
            <small aria-hidden="true">{ name }</small>
            { for (1..).zip(&sides).map(|(server, is_chosen)| html! {
                <button aria-pressed={is_chosen.to_string()} onclick={ui.click(Intent::ChooseSide(server))}>
                    { story::server(server).text(ui.locale) }
                </button>
            }) }
            <button
                popovertarget={has_two_sides.then_some("partition")}
                popovertargetaction="hide"
                aria-disabled={(!has_two_sides).then_some("true")}
                onclick={has_two_sides.then(|| {
                    ui.click(Action::PartitionAlongLine { sides: sides.as_slice().into() })
                })}
            >
                { words::split_off().text(ui.locale) }
            </button>
        </div>
    }
}
