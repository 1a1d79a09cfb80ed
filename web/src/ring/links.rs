//! The links of the ring. Each is a button that cuts or heals the link; the secondary button or a long press only
//! selects it. A cut link is dotted, with a cross where messages are lost.
//!
//! Links cross each other, and their wide hit areas overlap. A click therefore applies to the nearest link, not to the
//! topmost element.

use std::rc::Rc;

use playground_text::{Lang, cluster};
use raft_playground::collect::Collect;
use raft_playground::layout::{Point, RING_HEIGHT, RING_WIDTH, Ring, point_in_ring, tenths};
use raft_playground::model::{LinkView, Selection};
use raft_playground::session::Action;
use web_sys::Element;
use yew::prelude::*;

use crate::ui::{Ui, dom};

/// How far from a link's line a pointer event on it can be, in pixels: just over half the hit area's width.
const REACH_PX: f64 = 14.0;

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) links: Rc<[LinkView]>,
    pub(crate) servers: usize,
    /// The ends of the selected link, if one is.
    pub(crate) selected: Option<(u64, u64)>,
    pub(crate) ui: Ui,
}

/// All links. One of them is a tab stop; the arrow keys reach the others.
pub(crate) fn view(props: &Props) -> Html {
    let ring = Ring::new(props.servers);
    let tab_stop = props.selected.unwrap_or((1, 2));
    html! {
        <g class="links" role="group" aria-label={cluster::links().text(props.ui.lang)} onpointermove={highlight_nearest(props.servers)}>
            { for props.links.iter().map(|link| {
                let ends = (link.a, link.b);
                self::link(link, &ring, props.selected == Some(ends), tab_stop == ends, props)
            }) }
            // Above all lines.
            <g class="crosses">{ for props.links.iter().map(|link| crosses(link, &ring)) }</g>
        </g>
    }
}

/// The ends of the link nearest to the pointer. `hit` are the ends of the link whose element received the event.
fn nearest(event: &MouseEvent, hit: (u64, u64), servers: usize) -> (u64, u64) {
    let picture = dom::closest(event, ".ring");
    let Some(area) = picture.map(|picture| picture.get_bounding_client_rect()) else {
        return hit;
    };
    let x = f64::from(event.client_x()) - area.left();
    let y = f64::from(event.client_y()) - area.top();
    let point = point_in_ring(x, y, area.width(), area.height());
    let scale = (area.width() / RING_WIDTH).min(area.height() / RING_HEIGHT).max(0.1);
    let ring = Ring::new(servers);
    // A key press causes a click without a meaningful position.
    if ring.distance_to_link(hit.0, hit.1, point) * scale > REACH_PX {
        return hit;
    }
    ring.link_at(point).unwrap_or(hit)
}

/// Marks the nearest link, so that the style sheet can highlight it.
fn highlight_nearest(servers: usize) -> Callback<PointerEvent> {
    Callback::from(move |event: PointerEvent| {
        let Some(link) = dom::closest(&event, "[data-link]") else {
            return;
        };
        let (Some(hit), Some(group)) = (ends(&link), link.parent_element()) else {
            return;
        };
        let (a, b) = nearest(&event, hit, servers);
        let pointed = dom::find(&group, &format!("[data-link='{a} {b}']"));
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

/// The crosses of a link, where messages are lost.
fn crosses(link: &LinkView, ring: &Ring) -> Html {
    let LinkView { a, b, .. } = *link;
    let [middle, at_b, at_a] = ring.crosses(a, b);
    match (link.cut_a_to_b, link.cut_b_to_a) {
        (false, false) => Html::default(),
        (true, true) => cross(ring.cross(a, b)),
        (true, false) => one_way(middle, at_b, ring.heading(a, b)),
        (false, true) => one_way(middle, at_a, ring.heading(b, a)),
    }
}

fn link(link: &LinkView, ring: &Ring, selected: bool, tab_stop: bool, props: &Props) -> Html {
    let ui = &props.ui;
    let LinkView { a, b, .. } = *link;
    let (from, to) = ring.link(a, b);
    let line = |class: &'static str| {
        let [x1, y1, x2, y2] = [from.x, from.y, to.x, to.y].map(|at| tenths(at).to_string());
        html! { <line {class} {x1} {y1} {x2} {y2} /> }
    };
    let servers = props.servers;
    let nearest = move |event: &MouseEvent| nearest(event, (a, b), servers);
    let on_click = ui.on(move |event: MouseEvent| {
        let (a, b) = nearest(&event);
        Action::ToggleLink { a, b }
    });
    let on_menu = ui.on(move |event: MouseEvent| {
        event.prevent_default();
        let (a, b) = nearest(&event);
        Action::Select(Selection::Link(a, b))
    });
    let class = classes!(
        "link",
        (link.cut_a_to_b && link.cut_b_to_a).then_some("cut"),
        link.has_own_settings.then_some("set-alone"),
        selected.then_some("selected")
    );
    let hint = if link.is_cut() {
        cluster::click_to_heal()
    } else {
        cluster::click_to_cut()
    }
    .text(ui.lang);
    let (Point { x, y }, lower_em) = ring.hint(a, b);
    let (x, y) = (tenths(x).to_string(), tenths(y).to_string());
    html! {
        <g {class} key={format!("{a} {b}")} role="button" aria-keyshortcuts="M" tabindex={if tab_stop { "0" } else { "-1" }}
            data-link={format!("{a} {b}")} aria-label={name(link, ui.lang)} onclick={on_click} oncontextmenu={on_menu}>
            { line("link-hit") }
            { line("link-line") }
            <text class="link-hint" x={x.clone()} {y} dy={format!("{}em", tenths(lower_em))}>
                { hint }
                if link.has_own_settings { <tspan {x} dy="2.1em">{ cluster::link_set_alone().text(ui.lang) }</tspan> }
            </text>
        </g>
    }
}

fn cross(Point { x, y }: Point) -> Html {
    let transform = format!("translate({} {})", tenths(x), tenths(y));
    html! {
        <g {transform}><g class="glyph">
            <circle class="cross-ground" r="9" />
            <path class="cut-cross" d="M-4.5 -4.5L4.5 4.5M4.5 -4.5L-4.5 4.5" />
        </g></g>
    }
}

/// A link that is cut in one direction: an arrow from the middle ends at the cross.
fn one_way(middle: Point, end: Point, heading: f64) -> Html {
    let line = format!(
        "M{} {}L{} {}",
        tenths(middle.x),
        tenths(middle.y),
        tenths(end.x),
        tenths(end.y)
    );
    let transform = format!(
        "translate({} {}) rotate({})",
        tenths(middle.x),
        tenths(middle.y),
        tenths(heading)
    );
    html! {
        <>
            <path class="cut-way" d={line} />
            <path class="cut-arrow" {transform} d="M-14 -6L-2 0L-14 6Z" />
            { cross(end) }
        </>
    }
}

/// A link and its state, for screen readers.
fn name(link: &LinkView, lang: Lang) -> String {
    let LinkView { a, b, .. } = *link;
    let state = match (link.cut_a_to_b, link.cut_b_to_a) {
        (false, false) => cluster::link_works(),
        (true, true) => cluster::link_cut(),
        (true, false) => cluster::link_cut_one_way(a, b),
        (false, true) => cluster::link_cut_one_way(b, a),
    };
    let own = link.has_own_settings.then(cluster::link_set_alone);
    let facts = [cluster::link(a, b), state].into_iter().chain(own);
    facts.map(|words| words.text(lang)).collect_vec().join(lang.comma())
}

/// The ends of the link that this element shows, if it shows one.
pub(crate) fn ends(element: &Element) -> Option<(u64, u64)> {
    let ends = element.get_attribute("data-link")?;
    let (a, b) = ends.split_once(' ')?;
    Some((a.parse().ok()?, b.parse().ok()?))
}

/// Moves the focus by this many links, which selects the link there.
pub(crate) fn focus_next(target: &Element, step: i64) {
    let links = target
        .parent_element()
        .and_then(|group| group.query_selector_all("[data-link]").ok());
    let Some(links) = links else { return };
    let count = links.length();
    let here = (0..count).find(|&index| links.item(index).as_ref() == Some(target.as_ref()));
    let next = here.map(|here| (i64::from(here) + step).rem_euclid(i64::from(count)));
    let next = next.and_then(|next| links.item(u32::try_from(next).ok()?));
    if let Some(next) = next {
        dom::focus(&next);
    }
}
