//! The ring, in three layers from bottom to top: the servers and their links, the canvas with everything that moves,
//! and the labels. When something changes in one layer, the browser does not repaint the others.
//!
//! `playground_session::picture` decides how everything looks. These modules add the interaction.

pub(crate) mod canvas_renderer;
mod canvas_style;
pub(crate) mod clients;
pub(crate) mod invitation;
pub(crate) mod legend;
pub(crate) mod links;
pub(crate) mod message_drag;
pub(crate) mod partition_line;
pub(crate) mod pointer;
pub(crate) mod ring_canvas;
pub(crate) mod server;
pub(crate) mod shapes;
mod sprites;
mod style_observer;

use std::rc::Rc;

use playground_session::layout::{Point, Rect, Ring};
use playground_session::model::zones::{ZoneFault, ZoneView};
use playground_session::model::{Highlight, Layer, LinkView, Selection, ServerView};
use playground_session::picture::Picture;
use playground_session::session::Action;
use web_sys::Element;
use yew::prelude::*;

use crate::ui::dom;
use crate::ui::{Intent, Part, PartitionGesture, Ui};

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) picture: Picture,
    pub(crate) servers: Rc<[ServerView]>,
    pub(crate) links: Rc<[LinkView]>,
    pub(crate) zones: Rc<[ZoneView]>,
    /// The servers and entries that the author or a caption highlights.
    pub(crate) pointed: Highlight,
    pub(crate) selection: Selection,
    /// The server that shortcuts apply to.
    pub(crate) marked: Option<u64>,
    /// In a figure, a click on a log is more often a slip than a wish for the server's details.
    pub(crate) is_figure: bool,
    pub(crate) is_puzzle: bool,
    pub(crate) ui: Ui,
}

/// The servers and their links.
pub(crate) fn view(props: &Props) -> Html {
    let Props {
        picture, servers, ui, ..
    } = props;
    let selected_link = match props.selection {
        Selection::Link(a, b) => Some((a, b)),
        _ => None,
    };
    let links_props = links::Props {
        picture: picture.clone(),
        links: if picture.layers.has(Layer::Links) {
            props.links.clone()
        } else {
            Rc::default()
        },
        selected: selected_link,
        is_puzzle: props.is_puzzle,
        ui: ui.clone(),
    };
    // The Tab key reaches one server: the marked one, or else S1.
    let tab_stop = props.marked.unwrap_or(1);
    let server_props = |server: &ServerView| server::Props {
        picture: picture.clone(),
        server: server.clone(),
        selected: props.marked == Some(server.id),
        tab_stop: server.id == tab_stop,
        selects_by_log: !props.is_figure,
        ui: ui.clone(),
    };

    // Dragging across the ring draws a partition line.
    let on_gesture = |gesture_of: fn(&PointerEvent, &Ring) -> Option<PartitionGesture>| {
        let ring = Rc::clone(&picture.ring);
        ui.on_some(move |event| gesture_of(&event, &ring).map(Intent::Draw))
    };
    let bands = picture.bands(&props.zones, servers);
    html! {
        <svg
            class="ring"
            viewBox={shapes::view_box(picture.ring.frame)}
            role="group"
            aria-label={picture.summary(servers).text(ui.locale)}
            onpointerdown={on_gesture(partition_line::on_pointer_down)}
            onpointermove={on_gesture(partition_line::on_pointer_move)}
            onpointerup={on_gesture(|_, _| Some(PartitionGesture::End))}
            onpointercancel={on_gesture(|_, _| Some(PartitionGesture::Cancel))}
        >
            { shapes::group("zone-bands", &bands) }
            { shapes::group("highlights", &picture.highlights(&props.pointed)) }
            { shapes::group("empty-seats", &picture.empty_seats()) }
            { Part::new(links::view, links_props).html() }
            { for servers.iter().map(|server| Part::new(server::view, server_props(server)).keyed(server.id)) }
        </svg>
    }
}

#[derive(PartialEq)]
pub(crate) struct UpperLayers {
    pub(crate) picture: Picture,
    pub(crate) servers: Rc<[ServerView]>,
    pub(crate) zones: Rc<[ZoneView]>,
    pub(crate) ui: Ui,
}

/// The canvas (see [`crate::ring::ring_canvas`]), and the labels above it.
pub(crate) fn upper_layers(props: &UpperLayers) -> Html {
    let UpperLayers {
        picture,
        servers,
        zones,
        ui,
    } = props;
    // Clicking a zone's name crashes or restarts the zone, as with a server. Keyboard users have the buttons below the
    // ring.
    let zone_name = |(zone, view): (usize, &ZoneView)| {
        let on_click = ui.click(Action::ToggleZone {
            zone,
            fault: ZoneFault::Down,
        });
        html! { <g onclick={on_click}>{ shapes::group("zone-name", &picture.zone_name(zone, view)) }</g> }
    };
    let labels = |server: &ServerView| {
        let props = (picture.clone(), server.clone(), ui.clone());
        Part::new(server::labels, props).keyed(server.id)
    };
    html! {
        <>
            <div class="motion" aria-hidden="true" />
            <svg class="words" viewBox={shapes::view_box(picture.ring.frame)} aria-hidden="true">
                <>{ for servers.iter().map(labels) }</>
                { for zones.iter().enumerate().map(zone_name) }
            </svg>
        </>
    }
}

/// An element's bounding box, in window coordinates.
fn area_of(element: &Element) -> Rect {
    let area = dom::bounds(element);
    Rect::new(area.left(), area.top(), area.width(), area.height())
}

/// Converts a position in the window to the ring's units. `layer` is any element that covers the picture.
fn point_in(ring: &Ring, layer: &Element, (x, y): (f64, f64)) -> Point {
    ring.point_in(area_of(layer), Point::new(x, y))
}
