//! The link between two servers: which directions are cut, and its network settings.

use playground_session::model::details::LinkDetails;
use playground_session::session::{Action, Command, NodeId};
use playground_text::{cluster, details as words};
use yew::prelude::*;

use super::Props;
use crate::menus::network_sliders;
use crate::ui::limited::limited;

pub(super) fn view(details: &LinkDetails, props: &Props) -> Html {
    let ui = &props.ui;
    let link = details.link;
    let sliders = network_sliders::view(details.settings.iter(), Some((link.a, link.b)), ui);
    // A puzzle can lock the sliders. `limited` then disables them and gives this reason.
    let why_locked = props.practice.as_ref().and_then(|practice| practice.no_dials.as_ref());
    let title = cluster::link(link.a, link.b).text(ui.locale);
    html! {
        <section class="panel details link-details" aria-label={title.clone()}>
            { super::heading(props, html! { title }, Html::default()) }
            <ul class="ways">
                { direction(NodeId(link.a), NodeId(link.b), link.cut_a_to_b, props) }
                { direction(NodeId(link.b), NodeId(link.a), link.cut_b_to_a, props) }
            </ul>
            <h3>{ words::both_directions().text(ui.locale) }</h3>
            { limited(why_locked, ui.locale, sliders) }
        </section>
    }
}

/// One direction of the link, with the button that cuts or heals it.
fn direction(from: NodeId, to: NodeId, is_cut: bool, props: &Props) -> Html {
    let ui = &props.ui;
    let (state, label, accessible_label) = if is_cut {
        (cluster::link_cut(), words::heal(), words::heal_direction(from.0, to.0))
    } else {
        (cluster::link_works(), words::cut(), words::cut_direction(from.0, to.0))
    };
    let command = if is_cut {
        Command::Heal { from, to }
    } else {
        Command::Cut { from, to }
    };
    let on_click = ui.click(Action::Do(command.clone()));
    let why_not = props.why_not(command).map(|why| why.text(ui.locale));
    html! {
        <li>
            <b>{ words::direction(from.0, to.0).text(ui.locale) }</b>
            <span class={if is_cut { "is-cut" } else { "" }}>{ state.text(ui.locale) }</span>
            <button
                aria-label={accessible_label.text(ui.locale)}
                aria-disabled={why_not.is_some().then_some("true")}
                title={why_not}
                onclick={on_click}
            >
                { label.text(ui.locale) }
            </button>
        </li>
    }
}
