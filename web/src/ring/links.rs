//! The ring's links. Each is a button that cuts or heals the link; a right click or a long press only selects it. A
//! *barrier* is the mark across a cut link, and a *wall* is one barrier across a whole partition. A click on a wall
//! heals the network.
//!
//! Links cross each other, and their wide hit areas overlap. A click therefore applies to the nearest link, not to the
//! topmost element.
//!
//! A link is identified by its *ends*, the IDs of its two servers. Its element carries them in `data-link`, where the
//! pointer and key listeners read them. Hovering sets `data-pointed` directly in the DOM, without a render.

use std::rc::Rc;

use playground_session::layout::{Point, Ring, tenths};
use playground_session::model::{LinkView, Selection};
use playground_session::picture::{BarrierTarget, Picture};
use playground_session::session::{Action, Command};
use playground_text::{Locale, cluster};
use web_sys::Element;
use yew::prelude::*;

use crate::ring::{area_of, point_in, shapes};
use crate::ui::{Ui, dom};

/// The IDs of a link's two servers.
type Ends = (u64, u64);

/// How far from a link's line a pointer event on it can be, in pixels: just over half the hit area's width.
const REACH_PX: f64 = 14.0;
/// How far a link's hint is from its middle, in ring units. A hint is wider than it is high.
const HINT_OFFSET_X: f64 = 56.0;
const HINT_OFFSET_Y: f64 = 24.0;
/// The tab stop while no link is selected.
const FIRST_LINK: Ends = (1, 2);

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) links: Rc<[LinkView]>,
    pub(crate) picture: Picture,
    /// The ends of the selected link, if any.
    pub(crate) selected: Option<Ends>,
    /// In a puzzle, each move changes a single link, so clicks pass through barriers to the link below.
    pub(crate) is_puzzle: bool,
    pub(crate) ui: Ui,
}

/// All links. One of them is a tab stop; the arrow keys reach the others.
pub(crate) fn view(props: &Props) -> Html {
    let tab_stop = props.selected.unwrap_or(FIRST_LINK);
    let barriers = props
        .picture
        .barrier_targets(if props.is_puzzle { &[] } else { &props.links });
    html! {
        <g
            class="links"
            role="group"
            aria-label={cluster::links().text(props.ui.locale)}
            // A new barrier can appear under a pointer that has not moved.
            onpointerover={highlight_nearest(Rc::clone(&props.picture.ring))}
            onpointermove={highlight_nearest(Rc::clone(&props.picture.ring))}
        >
            { for props.links.iter().map(|link| {
                let ends = (link.a, link.b);
                link_button(link, props.selected == Some(ends), tab_stop == ends, props)
            }) }
            // Barriers are drawn above all the lines.
            { shapes::group("barriers", &props.picture.barriers(&props.links)) }
            <g aria-hidden="true">
                { for barriers.into_iter().map(|target| barrier_target(target, props)) }
            </g>
        </g>
    }
}

/// A barrier's click target, which heals its link, or the whole network if the barrier is a wall. The keyboard needs no
/// such target, because it reaches every link and the Heal button.
fn barrier_target(BarrierTarget { path, middle, link }: BarrierTarget, props: &Props) -> Html {
    let ui = &props.ui;
    let heal = link.map_or(Action::Do(Command::HealAll), |(a, b)| Action::ToggleLink { a, b });
    let on_menu = link.map(|(a, b)| {
        ui.on(move |event: MouseEvent| {
            event.prevent_default();
            Action::Select(Selection::Link(a, b))
        })
    });
    let cut_link = props.links.iter().find(|view| link == Some((view.a, view.b)));
    let (x, y) = (tenths(middle.x).to_string(), tenths(middle.y).to_string());
    html! {
        <g class="barrier" onclick={ui.click(heal)} oncontextmenu={on_menu}>
            <path class="link-hit" d={path} />
            if let Some(link) = cut_link {
                { click_hint(link, props) }
            } else {
                <text class="link-hint" {x} {y} dy="-1.2em">{ cluster::click_to_heal().text(ui.locale) }</text>
            }
        </g>
    }
}

/// The ends of the link nearest to the pointer. `hit` holds the ends of the link whose element received the event.
fn nearest_link(event: &MouseEvent, hit: Ends, ring: &Ring) -> Ends {
    let Some(layer) = dom::closest(event, ".ring") else {
        return hit;
    };
    let point = point_in(ring, &layer, dom::client_position(event));
    let scale = ring.scale_in(area_of(&layer));
    // A key press causes a click without a meaningful position.
    if ring.distance_to_link(hit.0, hit.1, point) * scale > REACH_PX {
        return hit;
    }
    ring.link_at(point).unwrap_or(hit)
}

/// Marks the nearest link, so that the style sheet can highlight it.
fn highlight_nearest(ring: Rc<Ring>) -> Callback<PointerEvent> {
    Callback::from(move |event: PointerEvent| {
        let Some(group) = dom::closest(&event, ".links") else {
            return;
        };
        // No link is hit if the pointer is on a barrier.
        let hit = dom::closest(&event, "[data-link]").and_then(|link| ends(&link));
        let nearest = hit.map(|hit| nearest_link(&event, hit, &ring));
        let pointed = nearest.and_then(|(a, b)| dom::find(&group, &format!("[data-link='{a} {b}']")));
        let before = dom::find(&group, "[data-pointed]");
        if before != pointed {
            if let Some(before) = before {
                let _ = before.remove_attribute("data-pointed");
            }
            if let Some(pointed) = pointed {
                let _ = pointed.set_attribute("data-pointed", "");
            }
        }
    })
}

fn link_button(link: &LinkView, selected: bool, tab_stop: bool, props: &Props) -> Html {
    let ui = &props.ui;
    let LinkView { a, b, .. } = *link;
    let [from, to] = props.picture.ring.link(a, b);
    let [x1, y1, x2, y2] = [from.x, from.y, to.x, to.y].map(|at| tenths(at).to_string());

    let on_nearest = |action: fn(u64, u64) -> Action| {
        let ring = Rc::clone(&props.picture.ring);
        ui.on(move |event: MouseEvent| {
            // The secondary button would open the browser's menu.
            event.prevent_default();
            let (a, b) = nearest_link(&event, (a, b), &ring);
            action(a, b)
        })
    };
    let on_click = on_nearest(|a, b| Action::ToggleLink { a, b });
    let on_menu = on_nearest(|a, b| Action::Select(Selection::Link(a, b)));

    let class = classes!(
        "link",
        (link.cut_a_to_b && link.cut_b_to_a).then_some("cut"),
        link.has_own_settings.then_some("set-alone"),
        selected.then_some("selected")
    );

    html! {
        <g
            {class}
            key={format!("{a} {b}")}
            role="button"
            aria-keyshortcuts="M"
            tabindex={if tab_stop { "0" } else { "-1" }}
            data-link={format!("{a} {b}")}
            aria-label={accessible_name(link, ui.locale)}
            onclick={on_click}
            oncontextmenu={on_menu}
        >
            <line class="link-hit" {x1} {y1} {x2} {y2} />
            { shapes::group("link-line", [&props.picture.link(link)]) }
            { click_hint(link, props) }
        </g>
    }
}

/// The text beside a link's middle that says what a click does.
fn click_hint(link: &LinkView, props: &Props) -> Html {
    let ui = &props.ui;
    let hint = if link.is_cut() {
        cluster::click_to_heal()
    } else {
        cluster::click_to_cut()
    }
    .text(ui.locale);
    let [from, to] = props.picture.ring.link(link.a, link.b);
    let middle = from.toward(to, 0.5);
    // A cut link's hint leaves room for the barrier and its label.
    let distance = if link.is_cut() { 2.0 } else { 1.0 };
    // Use the link's inner side, because the cards are on its outer side.
    let inward = middle.direction(props.picture.ring.hub()) * distance;
    let at = middle + Point::new(HINT_OFFSET_X * inward.x, HINT_OFFSET_Y * inward.y);
    let (x, y) = (tenths(at.x).to_string(), tenths(at.y).to_string());
    html! {
        <text class="link-hint" x={x.clone()} {y} dy="0.35em">
            { hint }
            if link.has_own_settings {
                <tspan {x} dy="1.3em">{ cluster::link_set_alone().text(ui.locale) }</tspan>
            }
        </text>
    }
}

/// A link and its state, for screen readers.
fn accessible_name(link: &LinkView, locale: Locale) -> String {
    let LinkView { a, b, .. } = *link;
    let state = match (link.cut_a_to_b, link.cut_b_to_a) {
        (false, false) => cluster::link_works(),
        (true, true) => cluster::link_cut(),
        (true, false) => cluster::link_cut_one_way(a, b),
        (false, true) => cluster::link_cut_one_way(b, a),
    };
    let own = link.has_own_settings.then(cluster::link_set_alone);
    let facts = [cluster::link(a, b), state].into_iter().chain(own);
    facts
        .map(|words| words.text(locale))
        .collect::<Vec<_>>()
        .join(locale.lang.comma())
}

/// The ends of the link that this element shows, if it shows one.
pub(crate) fn ends(element: &Element) -> Option<Ends> {
    let ends = element.get_attribute("data-link")?;
    let (a, b) = ends.split_once(' ')?;
    Some((a.parse().ok()?, b.parse().ok()?))
}

/// Moves the focus by this many links, which also selects the newly focused link.
pub(crate) fn focus_next(target: &Element, step: i64) {
    let links = target
        .parent_element()
        .and_then(|group| group.query_selector_all("[data-link]").ok());
    let Some(links) = links else { return };
    let count = links.length();
    let Some(current) = (0..count).find(|&index| links.item(index).as_ref() == Some(target.as_ref())) else {
        return;
    };
    let wrapped = (i64::from(current) + step).rem_euclid(i64::from(count));
    if let Ok(index) = u32::try_from(wrapped)
        && let Some(next) = links.item(index)
    {
        dom::focus(&next);
    }
}
