//! The link between two servers: which directions are cut, and its network settings.

use playground_text::{cluster, details as words};
use raft_playground::model::details::LinkDetails;
use raft_playground::session::{Action, Command, NodeId};
use yew::prelude::*;

use super::Props;
use crate::menus::network_sliders;
use crate::ui::limited::limited;

pub(super) fn view(details: &LinkDetails, props: &Props) -> Html {
    let ui = &props.ui;
    let link = details.link;
    let direction = |from: u64, to: u64, is_cut: bool| {
        let (command, label, name) = {
            let (from, to) = (NodeId(from), NodeId(to));
            match is_cut {
                true => (
                    Command::Heal { from, to },
                    words::heal(),
                    words::heal_direction(from.0, to.0),
                ),
                false => (
                    Command::Cut { from, to },
                    words::cut(),
                    words::cut_direction(from.0, to.0),
                ),
            }
        };
        let on_click = ui.click(Action::Do(command.clone()));
        let why_not = props.why_not(command).map(|why| why.text(ui.locale));
        let state = if is_cut {
            cluster::link_cut()
        } else {
            cluster::link_works()
        };
        html! {
            <li>
                <b>{ words::direction(from, to).text(ui.locale) }</b>
                <span class={if is_cut { "is-cut" } else { "" }}>{ state.text(ui.locale) }</span>
                <button aria-label={name.text(ui.locale)} aria-disabled={why_not.is_some().then_some("true")} title={why_not} onclick={on_click}>{ label.text(ui.locale) }</button>
            </li>
        }
    };
    let no_dials = props.practice.as_ref().and_then(|practice| practice.no_dials.as_ref());
    let title = cluster::link(link.a, link.b).text(ui.locale);
    html! {
        <section class="panel details link-details" aria-label={title.clone()}>
            { super::heading(props, html! { title }, Html::default()) }
            <ul class="ways">
                { direction(link.a, link.b, link.cut_a_to_b) }
                { direction(link.b, link.a, link.cut_b_to_a) }
            </ul>
            <h3>{ words::both_directions().text(ui.locale) }</h3>
            { limited(no_dials, ui.locale, network_sliders::view(details.settings.iter(), Some((link.a, link.b)), ui)) }
        </section>
    }
}
