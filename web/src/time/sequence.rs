//! Puts the sequence diagram into the document. `playground_session::picture::sequence` decides how it looks.
//!
//! The diagram is two SVG elements: the *heads*, which name the lifelines, and the rows below them. The drawing arrives
//! as a list of [`Part`]s (not the page's `ui::Part`). A part with a text becomes a row that can be focused; the other
//! parts are decoration. Only one row is a tab stop, the selected or else the last one, and the arrow keys reach the
//! rest.
//!
//! The diagram is not drawn until its area has been measured, or the first opening would draw it twice. A figure keeps
//! its tallest step's height, so that Next stays under the pointer.

use std::rc::Rc;

use playground_session::layout::{Rect, tenths};
use playground_session::model::example::Example;
use playground_session::model::sequence::Sequence;
use playground_session::model::sequence_options::StopLook;
use playground_session::model::{Layers, Selection};
use playground_session::picture::sequence::{HEADS_HEIGHT, Head, Part, Subject, Target, draw, is_numbered_live};
use playground_session::session::Action;
use playground_text::sequence as words;
use wasm_bindgen::JsCast;
use yew::prelude::*;

use crate::ring::shapes;
use crate::ui::{Ui, dom};

const HEAD_CORNER_RADIUS: f64 = 14.0;
const ROW_CORNER_RADIUS: f64 = 5.0;

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) sequence: Option<Rc<Sequence>>,
    /// The open example, and how many of its captions have been reached.
    pub(crate) example: Option<(Rc<Example>, usize)>,
    /// The current caption's own layers and lifelines.
    pub(crate) look: Option<StopLook>,
    /// How many lifelines to reserve for clients.
    pub(crate) clients_min: u64,
    pub(crate) layers: Layers,
    /// `None` until the section has been measured.
    pub(crate) size: Option<(f64, f64)>,
    /// The servers that are down. `None` if the reader cannot crash any.
    pub(crate) down: Option<Vec<u64>>,
    /// Whether a click on a row opens its details and shows it in the ring. Otherwise, as in an embedded figure,
    /// a click on a message only shows or hides that message's fields.
    pub(crate) has_details: bool,
    pub(crate) ui: Ui,
}

/// The scrolling section is rendered even without a diagram, because its measured size is needed to lay one out.
pub(crate) fn view(props: &Props) -> Html {
    html! {
        <section class="sequence" aria-label={words::name().text(props.ui.locale)}>
            if let Some((sequence, size)) = props.sequence.as_ref().zip(props.size) {
                { content(sequence, size, props) }
            }
        </section>
    }
}

fn content(sequence: &Sequence, (width, height): (f64, f64), props: &Props) -> Html {
    let subject = Subject {
        sequence,
        example: props.example.as_ref().map(|(example, _)| &**example),
        reached: props.example.as_ref().map_or(0, |(_, reached)| *reached),
        look: props.look.as_ref(),
        clients_min: props.clients_min,
        is_numbered: is_numbered_live(props.layers),
        layers: props.layers,
        locale: props.ui.locale,
    };
    let drawing = draw(&subject, width, height);

    let decorations = drawing
        .parts
        .iter()
        .filter(|part| part.text.is_empty())
        .flat_map(|part| &part.shapes);
    html! {
        <div onkeydown={|event: KeyboardEvent| on_key(&event)}>
            <svg class="heads" width={svg_length(drawing.width)} height={svg_length(HEADS_HEIGHT)}>
                { for drawing.heads.iter().map(|head| self::head(head, props)) }
            </svg>
            <svg
                class="rows"
                width={svg_length(drawing.width)}
                height={svg_length(drawing.height)}
                role="group"
                aria-label={words::keys().text(props.ui.locale)}
            >
                <g aria-hidden="true">{ shapes::group("lifelines", drawing.behind.iter().chain(decorations)) }</g>
                { rows(&drawing.parts, sequence.selected, props) }
                <g aria-hidden="true">{ shapes::group("numbers", &drawing.numbers) }</g>
            </svg>
        </div>
    }
}

/// A group with a row for each part that has a text.
fn rows(parts: &[Part], selected_event: Option<u64>, props: &Props) -> Html {
    let is_selected = |part: &Part| match part.target {
        Some(Target::Message(event) | Target::Event(event)) => selected_event == Some(event),
        _ => false,
    };
    let row_parts = || parts.iter().filter(|part| !part.text.is_empty());
    let last_row = row_parts().count().saturating_sub(1);
    let tab_stop = row_parts().position(is_selected).unwrap_or(last_row);
    let items = row_parts()
        .enumerate()
        .map(|(nth, part)| row(nth, part, nth == tab_stop, is_selected(part), props));
    shapes::container("drawn", items.collect())
}

/// A lifeline's head. If the reader can crash servers, a server's head is a button that crashes or restarts it.
fn head(head: &Head, Props { down, ui, .. }: &Props) -> Html {
    let drawn = shapes::group("drawn", &head.shapes);
    let Some((server, down)) = head.actor.server().zip(down.as_ref()) else {
        return html! { <g role="img" aria-label={head.name.clone()}>{ drawn }</g> };
    };
    let is_down = down.contains(&server);
    let name = if is_down {
        words::restart(&head.name)
    } else {
        words::crash(&head.name)
    }
    .text(ui.locale);
    html! {
        <g
            class={classes!("head", is_down.then_some("down"))}
            role="button"
            tabindex="0"
            aria-label={name}
            data-lifeline={server.to_string()}
            onclick={ui.click(Action::Toggle { server })}
        >
            { drawn }
            { outline(head.area, HEAD_CORNER_RADIUS) }
        </g>
    }
}

fn row(nth: usize, part: &Part, is_tab_stop: bool, is_selected: bool, props: &Props) -> Html {
    // Such a row stands for earlier events that the diagram leaves out.
    let is_earlier = matches!(part.target, Some(Target::Earlier(_)));
    let class = classes!(
        "row",
        is_selected.then_some("selected"),
        is_earlier.then_some("earlier")
    );
    let on_click = on_row_click(part, is_selected, props);
    // A key based on the row's moment keeps its element, and so the focus, while rows above it come and go.
    let key = match part.points.first() {
        Some((_, at)) => format!("{} {}", at.step, at.nth),
        None => format!("row {nth}"),
    };
    html! {
        <g
            {key}
            {class}
            role={if on_click.is_some() { "button" } else { "img" }}
            tabindex={if is_tab_stop { "0" } else { "-1" }}
            aria-label={part.text.clone()}
            onclick={on_click}
        >
            { shapes::elements(&part.shapes) }
            { outline(part.area, ROW_CORNER_RADIUS) }
            { for part.branches.iter().map(|&(area, event)| receiver_hit_area(area, event)) }
        </g>
    }
}

/// A row's click listener, or `None` if a click does nothing.
fn on_row_click(part: &Part, is_selected: bool, props: &Props) -> Option<Callback<MouseEvent>> {
    let has_details = props.has_details;
    let action = match part.target? {
        Target::Message(_) if is_selected && !has_details => Action::Select(Selection::Nothing),
        Target::Message(event) => Action::SelectArrow { event, has_details },
        Target::Event(event) if has_details => Action::Select(Selection::Event(event)),
        Target::Event(_) => return None,
        Target::Earlier(event) => Action::GoToEvent { event },
    };
    // A broadcast is one row with several messages. A click near a receiver selects that receiver's message.
    Some(props.ui.on(move |click: MouseEvent| match clicked_message(&click) {
        Some(event) if has_details => Action::SelectArrow { event, has_details },
        _ => action.clone(),
    }))
}

/// If a click is near one receiver of a broadcast, returns the event that sent the message to that receiver.
fn clicked_message(click: &MouseEvent) -> Option<u64> {
    dom::closest(click, "[data-sent]")?
        .get_attribute("data-sent")?
        .parse()
        .ok()
}

/// The clickable area near one receiver of a broadcast. [`clicked_message`] reads the sending `event` back from it.
fn receiver_hit_area(area: Rect, event: u64) -> Html {
    let [x, y, width, height] = [area.left, area.top, area.width, area.height].map(svg_length);
    html! { <rect data-sent={event.to_string()} {x} {y} {width} {height} /> }
}

/// The rectangle that receives pointer events and shows the focus ring.
fn outline(area: Rect, rounding: f64) -> Html {
    let [x, y, width, height, rx] = [area.left, area.top, area.width, area.height, rounding].map(svg_length);
    html! { <rect class="outline" {x} {y} {width} {height} {rx} /> }
}

/// Formats a length for an SVG attribute, rounded to a tenth of a pixel.
fn svg_length(length: f64) -> String {
    tenths(length).to_string()
}

/// The arrow keys, Home and End move among the rows or the heads. Enter and Space click, because SVG has no real
/// buttons.
fn on_key(event: &KeyboardEvent) {
    if dom::has_modifier(event) || dom::is_in_clicked_figure(event) {
        return;
    }
    let Some(target) = dom::closest(event, ".row, .head") else {
        return;
    };
    let parent = target.parent_element();
    let next = match event.key().as_str() {
        "ArrowDown" | "ArrowRight" => target.next_element_sibling(),
        "ArrowUp" | "ArrowLeft" => target.previous_element_sibling(),
        "Home" => parent.and_then(|parent| parent.first_element_child()),
        "End" => parent.and_then(|parent| parent.last_element_child()),
        "Enter" | " " => {
            dispatch_click(&target);
            None
        }
        _ => return,
    };
    dom::consume(event);
    if let Some(next) = next {
        dom::focus(&next);
    }
}

fn dispatch_click(target: &web_sys::Element) {
    let init = web_sys::MouseEventInit::new();
    init.set_bubbles(true);
    if let Ok(click) = MouseEvent::new_with_mouse_event_init_dict("click", &init) {
        let _ = target.dispatch_event(click.unchecked_ref());
    }
}
