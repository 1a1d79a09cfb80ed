//! The space-time diagram: the picture, its controls, and the same events as a list.

use std::rc::Rc;

use playground_text::{Locale, Text, controls, ring, time};
use raft_playground::layout::is_dense;
use raft_playground::model::diagram::{Arrow, Diagram, Fate, Point, PointKind, VisibleStretch};
use raft_playground::model::{MessageKind, Role, Selection};
use raft_playground::palette::term_class;
use raft_playground::session::Action;
use web_sys::Element;
use yew::prelude::*;

use crate::ring::server::role_class;
use crate::time::lanes::percent;
use crate::ui::{Part, Ui, dom};

const ROW_HEIGHT_PX: u64 = 22;
/// The row height when there are too many rows to fit otherwise.
const DENSE_ROW_HEIGHT_PX: u64 = 16;
/// A click selects an arrow within this distance: half a fingertip.
const REACH_PX: f64 = 12.0;
/// The wheel zooms by one step per this many pixels.
const ZOOM_STEP_PX: f64 = 60.0;
/// A press becomes a drag after this distance.
const DRAG_DISTANCE_MIN_PX: i32 = 5;

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) diagram: Rc<Diagram>,
    pub(crate) selection: Selection,
    pub(crate) ui: Ui,
}

/// The panel above the lanes. The painter moves the cursor, and uncovers the servers' lines as time passes.
pub(crate) fn view(props: &Props) -> Html {
    let Props { diagram, selection, ui } = props;
    let locale = ui.locale;
    let selected = match selection {
        Selection::Event(event) => Some(*event),
        _ => None,
    };
    let (from_us, window_us) = (diagram.from_us, diagram.window_us());
    let button = |action: Action, words: Text, sign: &'static str, enabled: bool| {
        let on_click = ui.click(action);
        let name = words.text(locale);
        html! {
            <button class="icon" title={name.clone()} aria-label={name} disabled={!enabled} onclick={on_click}>{ sign }</button>
        }
    };
    let earlier = Action::MoveDiagram(Some(from_us.saturating_sub(window_us / 2)));
    let later = Action::MoveDiagram(Some(from_us + window_us / 2));
    let row = row_height(diagram);
    let height = row * diagram.rows.len() as u64;
    let any_lit = diagram.arrows.iter().any(|arrow| arrow.is_highlighted)
        || diagram.points.iter().any(|point| point.is_highlighted);
    let items = diagram.items(locale);
    let chosen = items
        .iter()
        .find(|(event, _)| Some(*event) == selected)
        .map(|(_, text)| text.clone());
    html! {
        <section class="diagram" role="group" aria-label={controls::space_time().text(locale)}>
            <div class="ways">
                { button(earlier.clone(), time::earlier(), "‹", from_us > 0) }
                { button(later.clone(), time::later_button(), "›", true) }
                { button(Action::ZoomDiagram { closer: false, about_us: None }, time::zoom_out(), "−", diagram.zooms[1]) }
                { button(Action::ZoomDiagram { closer: true, about_us: None }, time::zoom_in(), "+", diagram.zooms[0]) }
                <span>{ if window_us < 1_000_000 { time::window_ms(window_us / 1_000) } else { time::window_s(window_us / 1_000_000) }.text(locale) }</span>
                <button class="follow" title={time::follow_cursor().text(locale)} aria-label={time::follow_cursor().text(locale)} disabled={diagram.follows} onclick={ui.click(Action::MoveDiagram(None))}>{ time::follow_cursor().text(locale) }</button>
                <span class="chosen" aria-live="polite">{ chosen }</span>
            </div>
            <div class="field">
                <div class={classes!("lane-names", (row < ROW_HEIGHT_PX).then_some("many"))} aria-hidden="true">
                    { for diagram.rows.iter().map(|row| html! { <span key={row.server}>{ row.name.text(locale) }</span> }) }
                </div>
                <div class="scroller" tabindex="0" role="group" aria-label={time::diagram_hint().text(locale)}
                    title={time::diagram_hint().text(locale)} onkeydown={keys(ui, selected, earlier, later)}>
                    <svg class={classes!("space-time", any_lit.then_some("has-lit"))} height={height.to_string()} aria-hidden="true"
                        onclick={on_picture_click(ui, diagram)} onwheel={ui.on_some(move |event| wheel(&event, from_us, window_us))} onpointerdown={Callback::from(|event| press(&event))} onpointerup={Callback::from(|event| release(&event))}
                        onpointermove={ui.on_some(move |event| drag(&event, window_us))} data-from={from_us.to_string()}>
                        { for (0..).zip(diagram.rows.iter()).map(|(index, line)| html! {
                            <g key={line.server} transform={to_row(index, row)}>
                                { axis() }
                                { for line.stretches.iter().map(|piece| stretch(piece, diagram)) }
                            </g>
                        }) }
                        <svg class="ahead" overflow="visible">
                            <rect width="100%" height={height.to_string()} />
                            { for (0..diagram.rows.len() as u64).map(|index| html! { <g transform={to_row(index, row)}>{ axis() }</g> }) }
                        </svg>
                        <>{ for diagram.arrows.iter().filter_map(|arrow| self::arrow(arrow, diagram, selected, locale)) }</>
                        <>{ for diagram.points.iter().map(|point| self::point(point, diagram, selected, locale)) }</>
                        <svg class="moment" overflow="visible"><line y2={height.to_string()} /></svg>
                    </svg>
                </div>
            </div>
            <div class="ticks" aria-hidden="true">
                <span>{ controls::seconds(diagram.from_us).text(locale) }</span>
                if diagram.hidden > 0 { <span>{ time::hidden(diagram.hidden).text(locale) }</span> }
                <span>{ controls::seconds(diagram.to_us).text(locale) }</span>
            </div>
            { Part::new(legend, locale).html() }
            <details ontoggle={Callback::from(|event| scroll_to_opened(&event))}>
                <summary>{ time::list(items.len() as u64).text(locale) }</summary>
                <ol role="list" onclick={on_event_click(ui)}>
                    { for items.into_iter().map(|(event, text)| html! {
                        <li key={event}><button data-event={event.to_string()}
                            aria-current={(Some(event) == selected).then_some("true")}>{ text }</button></li>
                    }) }
                    // The list omits the same events as the picture.
                    if diagram.hidden > 0 { <li class="hint">{ time::hidden(diagram.hidden).text(locale) }</li> }
                </ol>
            </details>
        </section>
    }
}

/// Scrolls to the list below the picture when the user opens it.
fn scroll_to_opened(toggled: &Event) {
    let opened = dom::target(toggled).filter(|opened| opened.has_attribute("open"));
    if let Some(opened) = opened
        && let Ok(Some(panel)) = opened.closest(".diagram")
    {
        let below = opened.get_bounding_client_rect().top() - panel.get_bounding_client_rect().top();
        dom::scroll_down(&panel, below);
    }
}

/// The arrow keys select an event, Enter goes to it, plus and minus zoom, and the page keys move the window.
fn keys(ui: &Ui, selected: Option<u64>, earlier: Action, later: Action) -> Callback<KeyboardEvent> {
    ui.on_some(move |event: KeyboardEvent| {
        if dom::has_modifier(&event) {
            return None;
        }
        let action = match event.key().as_str() {
            "ArrowRight" => Action::SelectNextEvent { forward: true },
            "ArrowLeft" => Action::SelectNextEvent { forward: false },
            "Enter" => Action::GoToEvent { event: selected? },
            "+" | "=" => zoom(true, None),
            "-" => zoom(false, None),
            "PageDown" => earlier.clone(),
            "PageUp" => later.clone(),
            _ => return None,
        };
        dom::consume(&event);
        Some(action)
    })
}

fn zoom(closer: bool, about_us: Option<u64>) -> Action {
    Action::ZoomDiagram { closer, about_us }
}

/// With Ctrl the wheel zooms about the pointer; browsers report a pinch on a touchpad as the same event. Horizontal
/// scrolling moves the window, vertical scrolling the page.
fn wheel(event: &WheelEvent, from_us: u64, window_us: u64) -> Option<Action> {
    let picture = picture(event)?;
    let area = picture.get_bounding_client_rect();
    let us_in = |pixels: f64| pixels / area.width().max(1.0) * window_us as f64;
    if event.ctrl_key() {
        event.prevent_default();
        // A touchpad sends many small steps, a wheel a few large ones.
        let before = picture
            .get_attribute("data-turned")
            .map(|turned| js_sys::parse_float(&turned));
        let turned = before.unwrap_or(0.0) + event.delta_y();
        let zooms = turned.abs() >= ZOOM_STEP_PX;
        let _ = picture.set_attribute("data-turned", &if zooms { 0.0 } else { turned }.to_string());
        let about_us = from_us + us_in(f64::from(event.client_x()) - area.left()).max(0.0) as u64;
        return zooms.then(|| zoom(turned < 0.0, Some(about_us)));
    }
    if event.delta_x().abs() <= event.delta_y().abs() {
        return None;
    }
    event.prevent_default();
    let from_us = (from_us as f64 + us_in(event.delta_x())).max(0.0) as u64;
    Some(Action::MoveDiagram(Some(from_us)))
}

/// Seeks to the event that was clicked in the picture: a symbol, or the nearest arrow. Ignores the click that ends a
/// drag.
fn on_picture_click(ui: &Ui, diagram: &Rc<Diagram>) -> Callback<MouseEvent> {
    let (ui, on_symbol, diagram) = (ui.clone(), on_event_click(ui), Rc::clone(diagram));
    Callback::from(move |click: MouseEvent| {
        if picture(&click).is_some_and(|picture| picture.has_attribute("data-dragged")) {
            return;
        }
        let target = dom::target(&click);
        let is_symbol = |target: &Element| dom::is_inside(target, ".point");
        if target.as_ref().is_none_or(is_symbol) {
            return on_symbol.emit(click);
        }
        let Some(picture) = picture(&click) else { return };
        let (area, scale) = (picture.get_bounding_client_rect(), dom::scale(&picture));
        let (x, y) = dom::client_position(&click);
        let point = ((x - area.left()) / scale, (y - area.top()) / scale);
        if let Some(event) = diagram.arrow_near(point, area.width() / scale, row_height(&diagram) as f64, REACH_PX) {
            go_to(event, &ui);
        }
    })
}

/// Seeks to the clicked event and selects it.
fn on_event_click(ui: &Ui) -> Callback<MouseEvent> {
    let ui = ui.clone();
    Callback::from(move |click: MouseEvent| {
        let item = dom::closest(&click, "[data-event]");
        let number = item.and_then(|item| item.get_attribute("data-event")?.parse().ok());
        if let Some(event) = number {
            go_to(event, &ui);
        }
    })
}

fn go_to(event: u64, ui: &Ui) {
    ui.send(Action::GoToEvent { event });
    ui.send(Action::Select(Selection::Event(event)));
}

fn picture(event: &Event) -> Option<Element> {
    dom::closest(event, ".space-time")
}

/// Stores where the pointer was pressed, in case the press becomes a drag.
fn press(event: &PointerEvent) {
    if let Some(picture) = picture(event).filter(|_| event.button() == 0) {
        let from = picture.get_attribute("data-from").unwrap_or_default();
        let _ = picture.set_attribute("data-press", &format!("{} {from}", event.client_x()));
        let _ = picture.remove_attribute("data-dragged");
    }
}

fn release(event: &PointerEvent) {
    if let Some(picture) = picture(event) {
        let _ = picture.remove_attribute("data-press");
    }
}

/// Pans the time window as the pointer is dragged.
fn drag(event: &PointerEvent, window_us: u64) -> Option<Action> {
    let picture = picture(event).filter(|_| event.buttons() & 1 == 1)?;
    let pressed = picture.get_attribute("data-press")?;
    let (x, from_us) = pressed.split_once(' ')?;
    let moved = event.client_x() - x.parse::<i32>().ok()?;
    if !picture.has_pointer_capture(event.pointer_id()) {
        if moved.abs() < DRAG_DISTANCE_MIN_PX {
            return None;
        }
        picture.set_pointer_capture(event.pointer_id()).ok()?;
        let _ = picture.set_attribute("data-dragged", "");
    }
    let width = picture.get_bounding_client_rect().width().max(1.0);
    let by_us = f64::from(moved) / width * window_us as f64;
    let from_us = from_us.parse::<u64>().ok()?.saturating_add_signed(-by_us as i64);
    Some(Action::MoveDiagram(Some(from_us)))
}

fn row_height(diagram: &Diagram) -> u64 {
    if is_dense(diagram.rows.len()) {
        DENSE_ROW_HEIGHT_PX
    } else {
        ROW_HEIGHT_PX
    }
}

/// The transform that moves an element to the middle of a row.
fn to_row(index: u64, row: u64) -> String {
    format!("translate(0 {})", row * index + row / 2)
}

fn axis() -> Html {
    html! { <line class="axis" x2="100%" /> }
}

fn stretch(piece: &VisibleStretch, diagram: &Diagram) -> Html {
    let height = if piece.role == Role::Leader { 6 } else { 3 };
    let class = classes!("stretch", role_class(piece.role), term_class(piece.term));
    html! {
        <rect {class} x={x_of(piece.from_us, diagram)} width={percent(piece.until_us - piece.from_us, diagram.window_us())}
            y={format!("-{}", height / 2)} height={height.to_string()} />
    }
}

/// The horizontal position of a time in the window. Times before the window get negative positions.
fn x_of(us: u64, diagram: &Diagram) -> String {
    if us < diagram.from_us {
        format!("-{}", percent(diagram.from_us - us, diagram.window_us()))
    } else {
        percent(us - diagram.from_us, diagram.window_us())
    }
}

/// The vertical position of a server's line; `None` for the cluster as a whole.
fn y_of(server: u64, diagram: &Diagram) -> Option<u64> {
    let index = diagram.rows.iter().position(|row| row.server == server)?;
    let row = row_height(diagram);
    Some(row * index as u64 + row / 2)
}

fn arrow(arrow: &Arrow, diagram: &Diagram, selected: Option<u64>, locale: Locale) -> Option<Html> {
    let (y1, to) = (y_of(arrow.from, diagram)?, y_of(arrow.to, diagram)?);
    // The arrow of a lost message ends halfway.
    let y2 = if arrow.fate == Fate::Lost { (y1 + to) / 2 } else { to };
    let (x1, x2) = (x_of(arrow.sent_us, diagram), x_of(arrow.end_us, diagram));
    let kind = match arrow.kind {
        MessageKind::VoteRequest
        | MessageKind::VoteGranted
        | MessageKind::VoteDenied
        | MessageKind::PreVoteRequest
        | MessageKind::PreVoteGranted
        | MessageKind::PreVoteDenied => "election",
        MessageKind::Heartbeat => "heartbeat",
        MessageKind::Accepted
        | MessageKind::Rejected
        | MessageKind::SnapshotReceived
        | MessageKind::Answer
        | MessageKind::RequestRejected => "answer",
        MessageKind::Entries(_) | MessageKind::Snapshot | MessageKind::TimeoutNow | MessageKind::Request => "order",
    };
    let class = classes!(
        "arrow",
        kind,
        arrow.is_highlighted.then_some("lit"),
        (Some(arrow.event) == selected).then_some("selected"),
    );
    let (y1, y2) = (y1.to_string(), y2.to_string());
    Some(html! {
        <g key={arrow.event} {class} data-event={arrow.event.to_string()}>
            <title>{ arrow.text().text(locale) }</title>
            <line x1={x1.clone()} y1={y1.clone()} x2={x2.clone()} y2={y2.clone()} />
            <line class="hit" {x1} {y1} x2={x2.clone()} y2={y2.clone()} />
            <svg x={x2} y={y2} overflow="visible">{ head(arrow.kind, arrow.fate, arrow.from < arrow.to) }</svg>
        </g>
    })
}

fn legend(&locale: &Locale) -> Html {
    let arrows = [
        (MessageKind::Entries(1), Fate::Arrived, time::legend_entries()),
        (MessageKind::Accepted, Fate::Arrived, ring::legend_accepted()),
        (MessageKind::Rejected, Fate::Arrived, ring::legend_rejected()),
        (MessageKind::VoteGranted, Fate::Arrived, time::legend_vote()),
        (MessageKind::VoteDenied, Fate::Arrived, ring::legend_vote_denied()),
        (MessageKind::Entries(1), Fate::Lost, time::legend_lost()),
    ];
    let points = [
        (PointKind::BecameCandidate, time::legend_candidate()),
        (PointKind::Elected, time::legend_elected()),
        (PointKind::Committed, time::legend_commits()),
        (PointKind::Crashed, time::legend_crashes()),
        (PointKind::Started, time::legend_starts()),
        (PointKind::Requested, time::legend_request()),
        (PointKind::Answered, time::legend_answer()),
        (PointKind::Violated, time::legend_violated()),
    ];
    // Client symbols are drawn above the server's line, so the legend moves them down.
    let lower = |kind| matches!(kind, PointKind::Requested | PointKind::Answered).then_some("translate(0 10)");
    let point = |kind| html! { <g class="point" transform={lower(kind)}>{ symbol(kind) }</g> };
    let arrow = |kind, fate| html! { <g class="arrow order">{ head(kind, fate, true) }</g> };
    let points = points.map(|(kind, words)| (point(kind), words));
    let arrows = arrows.map(|(kind, fate, words)| (arrow(kind, fate), words));
    html! {
        <>
            <button class="ask" popovertarget="diagram-signs">{ controls::signs().text(locale) }</button>
            <div class="popover" id="diagram-signs" popover="auto">
                <ul class="legend symbols">
                    { for arrows.into_iter().chain(points).map(|(picture, words)| html! {
                        <li><svg viewBox="-12 -12 24 24" aria-hidden="true">{ picture }</svg>{ words.text(locale) }</li>
                    }) }
                </ul>
            </div>
        </>
    }
}

/// An arrowhead: a triangle for a leader's requests, a square for votes and a circle for other replies. It is hollow if
/// the reply is negative.
fn head(kind: MessageKind, fate: Fate, down: bool) -> Html {
    if matches!(fate, Fate::Lost | Fate::Undeliverable) {
        return html! { <path class="no" d="M-4 -4L4 4M4 -4L-4 4" /> };
    }
    match kind {
        MessageKind::VoteRequest
        | MessageKind::VoteGranted
        | MessageKind::PreVoteRequest
        | MessageKind::PreVoteGranted => {
            html! { <rect x="-3.5" y="-3.5" width="7" height="7" /> }
        }
        MessageKind::VoteDenied | MessageKind::PreVoteDenied => {
            html! { <rect class="hollow" x="-3.5" y="-3.5" width="7" height="7" /> }
        }
        MessageKind::Accepted | MessageKind::SnapshotReceived => html! { <circle r="3" /> },
        MessageKind::Rejected => html! { <circle class="hollow" r="3.5" /> },
        _ if down => html! { <path d="M-4 -7H4L0 1Z" /> },
        _ => html! { <path d="M-4 7H4L0 -1Z" /> },
    }
}

fn point(point: &Point, diagram: &Diagram, selected: Option<u64>, locale: Locale) -> Html {
    // A cluster-wide event crosses all lines.
    let middle = row_height(diagram) * diagram.rows.len() as u64 / 2;
    let line = y_of(point.server, diagram);
    let is_of_all = line.is_none();
    let y = line.unwrap_or(middle);
    let class = classes!(
        "point",
        point.is_highlighted.then_some("lit"),
        (Some(point.event) == selected).then_some("selected"),
    );
    html! {
        <svg key={point.event} {class} x={x_of(point.at_us, diagram)} y={y.to_string()} overflow="visible"
            data-event={point.event.to_string()}>
            <title>{ point.text().text(locale) }</title>
            <circle class="hit" r="12" />
            if is_of_all { <path class="of-all" d={format!("M0 -{middle}V{middle}")} /> }
            { symbol(point.kind) }
        </svg>
    }
}

fn symbol(kind: PointKind) -> Html {
    match kind {
        PointKind::BecameCandidate => html! { <path class="sign" d="M0 -6L6 0L0 6L-6 0Z" /> },
        PointKind::Elected => html! { <polygon class="sign full" points="0,-7 6,-3.5 6,3.5 0,7 -6,3.5 -6,-3.5" /> },
        PointKind::Crashed => html! { <path class="no" d="M-5 -5L5 5M5 -5L-5 5" /> },
        PointKind::Started => html! { <circle class="sign" r="5" /> },
        PointKind::Committed => html! { <path class="yes" d="M-5 0.4L-1.6 4L5 -4" /> },
        PointKind::Requested => html! { <path class="sign full" d="M-4.5 -14H4.5L0 -6Z" /> },
        PointKind::Answered => html! { <path class="sign" d="M-4.5 -7H4.5L0 -15Z" /> },
        PointKind::Violated => html! { <path class="violated" d="M0 -9L9 0L0 9L-9 0Z" /> },
    }
}
