//! The time slider, with a lane for each server.
//!
//! Time runs from zero at the left to `span_us` at the right. Horizontal positions are percentages, so resizing needs
//! no render. A lane consists of *stretches*, during which its server keeps one role and term. *Marks* are single
//! events, such as an election or a crash. Rows count from 0 and servers from 1.
//!
//! A long history has thousands of stretches and marks. Each element slows down every change of style on the page, so
//! stretches that look alike share a path, and so do marks that are too many to tell apart.
//!
//! The layers are, from back to front: the stretches, a cover over the time that has not been simulated, the marks and
//! the cursor. Nothing rendered here depends on the current time. The painter moves the cover and the cursor, and
//! writes the slider's `aria-valuenow`, from which the keyboard listener reads the time. (The *painter* is the
//! code that updates the DOM directly in each animation frame, without a Yew render.)
//!
//! The cover shrinks to reveal a lane, because a growing lane would repaint all its marks.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::ops::Range;
use std::rc::Rc;

use playground_session::layout::{is_dense, tenths};
use playground_session::model::{Lane, Mark, MarkKind, Role};
use playground_session::palette::term_class;
use playground_text::{Locale, Text, controls, events, story, time};
use yew::prelude::*;

use crate::ring::server::role_class;
use crate::time::slider::{percent, seek_by_key, seek_to_pointer};
use crate::ui::{Part, Ui};

const LANE_HEIGHT_PX: u64 = 16;
const EMPTY_LANE_HEIGHT_PX: u64 = 4;
const COMMIT_HALF_HEIGHT_PX: f64 = 5.5;
/// There can be hundreds of marks. They are rendered in groups, so that only the last group changes.
const MARKS_PER_GROUP: usize = 32;
/// With more elections, crashes and restarts than this, their symbols would cover each other.
const SYMBOLS_MAX: usize = 150;
/// A path cannot have percentages as coordinates, so it is drawn this wide and then stretched to the slider's width.
const PATH_WIDTH: u64 = 10_000;
/// How many marks with the same time can have distinct Yew keys.
const KEYS_PER_US: u64 = 64;

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) lanes: Rc<[Lane]>,
    pub(crate) marks: Rc<[Mark]>,
    pub(crate) span_us: u64,
    pub(crate) ui: Ui,
}

/// The results of [`stretches`] and [`marks`]. They rarely change, so each is a [`Part`]: a component that only
/// renders again when its properties change.
#[derive(PartialEq)]
pub(crate) struct History {
    pub(crate) stretches: Part,
    pub(crate) marks: Part,
}

/// The lanes, which together are the time slider. The last stretch of each lane extends to the right end; the painter
/// uncovers it as time passes and moves the cursor. The cover and the cursor are HTML elements, because browsers move
/// those without repainting.
pub(crate) fn view(props: &Props, history: &History) -> Html {
    let Props { lanes, ui, .. } = props;
    let span_us = props.span_us;
    let seek_to_pointer = seek_to_pointer(lanes, &props.marks, span_us, ui);
    let on_key = seek_by_key(span_us, ui);
    let height = LANE_HEIGHT_PX * lanes.len() as u64;
    html! {
        <div class={classes!("timeline", is_dense(lanes.len()).then_some("dense"))}>
            <div class="lane-names" aria-hidden="true">
                { for lanes.iter().map(|lane| html! { <span key={lane.server}>{ lane.name.text(ui.locale) }</span> }) }
            </div>
            <div
                class="lanes"
                role="slider"
                tabindex="0"
                aria-label={controls::time_slider().text(ui.locale)}
                aria-valuemin="0"
                aria-valuemax={(span_us / 1_000).to_string()}
                onpointerdown={seek_to_pointer.clone()}
                onpointermove={seek_to_pointer.clone()}
                onpointerup={seek_to_pointer}
                onkeydown={on_key}
            >
                { stretches_layer(&history.stretches, height) }
                { cover_layer(lanes.len() as u64, height) }
                { marks_layer(&history.marks) }
                <div class="layer" aria-hidden="true"><div class="cursor" /></div>
            </div>
        </div>
    }
}

fn stretches_layer(stretches: &Part, height: u64) -> Html {
    html! {
        <svg class="past" height={height.to_string()} aria-hidden="true">{ stretched(stretches.html(), height) }</svg>
    }
}

/// Fits paths that are [`PATH_WIDTH`] wide to the slider.
fn stretched(paths: Html, height: u64) -> Html {
    let view_box = format!("0 0 {PATH_WIDTH} {height}");
    html! {
        <svg viewBox={view_box} height={height.to_string()} preserveAspectRatio="none" overflow="visible">
            { paths }
        </svg>
    }
}

fn path_x(us: u64, span_us: u64) -> u64 {
    us * PATH_WIDTH / span_us.max(1)
}

/// Empty lanes, which cover the time that has not been simulated yet.
fn cover_layer(lane_count: u64, height: u64) -> Html {
    html! {
        <div class="layer" aria-hidden="true">
            <div class="to-come">
                <svg height={height.to_string()}>{ for (0..lane_count).map(empty_lane) }</svg>
            </div>
        </div>
    }
}

/// The marks, and a line with a label (`.pointed`) that `slider.rs` moves to the time under the pointer.
fn marks_layer(marks: &Part) -> Html {
    html! {
        <svg class="now" aria-hidden="true">
            <g class="marks">{ marks.html() }</g>
            <svg class="pointed" overflow="visible">
                <line y1="0" y2="100%" />
                <text y="16"></text>
            </svg>
        </svg>
    }
}

/// Draws the history in all lanes.
pub(crate) fn stretches(props: &Props) -> Html {
    let part = |(row, lane): (u64, &Lane)| {
        let lane_props = LaneProps {
            lane: lane.clone(),
            row,
            span_us: props.span_us,
        };
        Part::new(lane_view, lane_props).keyed(lane.server)
    };
    (0..).zip(props.lanes.iter()).map(part).collect()
}

#[derive(PartialEq)]
struct LaneProps {
    lane: Lane,
    row: u64,
    span_us: u64,
}

/// The stretches of a lane. The last one extends to the right end.
fn lane_view(LaneProps { lane, row, span_us }: &LaneProps) -> Html {
    let mut paths: BTreeMap<_, String> = BTreeMap::new();
    for (index, stretch) in lane.stretches.iter().enumerate() {
        let until_us = lane.stretches.get(index + 1).map_or(*span_us, |next| next.from_us);
        let [left, right] = [stretch.from_us, until_us].map(|us| path_x(us, *span_us));
        let classes = (role_class(stretch.role), term_class(stretch.term));
        add_bar(paths.entry(classes).or_default(), stretch.role, left..right, *row);
    }
    html! {
        <g>
            { empty_lane(*row) }
            { for paths.into_iter().map(|((role, term), d)| html! {
                <path class={classes!("stretch", role, term)} {d} />
            }) }
        </g>
    }
}

/// A lane in which nothing has happened.
fn empty_lane(row: u64) -> Html {
    let y = LANE_HEIGHT_PX * row + (LANE_HEIGHT_PX - EMPTY_LANE_HEIGHT_PX) / 2;
    html! { <rect class="lane" y={y.to_string()} height={EMPTY_LANE_HEIGHT_PX.to_string()} width="100%" /> }
}

/// Adds a stretch to a path. Roles differ in height as well as in color. A server that is down gets dashed lines.
fn add_bar(path: &mut String, role: Role, Range { start, end }: Range<u64>, row: u64) {
    let middle = LANE_HEIGHT_PX * row + LANE_HEIGHT_PX / 2;
    let height: u32 = match role {
        Role::Leader => 11,
        Role::PreCandidate | Role::Candidate => 8,
        Role::Follower => 5,
        Role::Crashed | Role::Stopped => {
            let _ = write!(path, "M{start} {middle}m0 -1.5H{end}M{start} {middle}m0 1.5H{end}");
            return;
        }
    };
    let top = tenths(middle as f64 - f64::from(height) / 2.0);
    let _ = write!(path, "M{start} {top}H{end}v{height}H{start}Z");
}

#[derive(PartialEq)]
struct MarksProps {
    marks: Rc<[Mark]>,
    names: Rc<[Text]>,
    span_us: u64,
    height: u64,
    locale: Locale,
}

pub(crate) fn marks(props: &Props) -> Html {
    let names: Rc<[Text]> = props.lanes.iter().map(|lane| lane.name.clone()).collect();
    let height = LANE_HEIGHT_PX * names.len() as u64;
    let is_routine = |mark: &&Mark| matches!(mark.kind, MarkKind::Elected | MarkKind::Crashed | MarkKind::Restarted);
    let is_crowded = props.marks.iter().filter(is_routine).count() > SYMBOLS_MAX;
    let symbols = props.marks.iter().filter(|mark| !is_crowded || !is_routine(mark));
    let symbols: Vec<Mark> = symbols.copied().collect();

    let groups = symbols.chunks(MARKS_PER_GROUP).map(|marks| MarksProps {
        marks: marks.into(),
        names: names.clone(),
        span_us: props.span_us,
        height,
        locale: props.ui.locale,
    });
    let groups = (0..).zip(groups);
    let groups: Html = groups
        .map(|(key, marks)| Part::new(mark_group, marks).keyed(key))
        .collect();
    html! {
        <>
            if is_crowded { { stretched(ticks(props), height) } }
            { groups }
        </>
    }
}

/// Draws elections and crashes as short lines. A restart shows as the end of its server's dashes.
fn ticks(props: &Props) -> Html {
    let path_of = |kind: MarkKind| {
        let mut path = String::new();
        for mark in props.marks.iter().filter(|mark| mark.kind == kind) {
            let x = path_x(mark.at_us, props.span_us);
            let _ = write!(path, "M{x} {}m0 -2v-12", LANE_HEIGHT_PX * mark.server);
        }
        path
    };
    html! {
        <>
            <path class="elections" d={path_of(MarkKind::Elected)} />
            <path class="crashes" d={path_of(MarkKind::Crashed)} />
        </>
    }
}

fn mark_group(props: &MarksProps) -> Html {
    html! { <>{ for assign_keys(&props.marks).map(|(key, mark)| mark_symbol(mark, key, props)) }</> }
}

/// Gives each mark a key, so that it keeps its element when others are added.
fn assign_keys(marks: &[Mark]) -> impl Iterator<Item = (u64, &Mark)> {
    let mut previous_us = 0;
    let mut nth = 0;
    marks.iter().map(move |mark| {
        // Several marks can have the same time.
        nth = if previous_us == mark.at_us { nth + 1 } else { 0 };
        previous_us = mark.at_us;
        (mark.at_us * KEYS_PER_US + nth, mark)
    })
}

fn mark_symbol(mark: &Mark, key: u64, props: &MarksProps) -> Html {
    let MarksProps { names, height, .. } = props;
    let span_us = props.span_us;
    let locale = props.locale;
    let Mark { at_us, server, kind } = *mark;
    // A cluster-wide mark has server 0 and crosses all lanes. Any other mark is centered in its server's lane.
    let is_cluster_wide = server == 0;
    let y = if is_cluster_wide {
        0
    } else {
        LANE_HEIGHT_PX * server - LANE_HEIGHT_PX / 2
    };
    let x = percent(at_us, span_us);
    let title = mark_tooltip(*mark, names).text(locale);

    // A hexagon, a cross, a dot or a diamond, drawn around the origin. A nested `svg` moves it into place, because
    // a path cannot have percentages as coordinates.
    let picture = match kind {
        MarkKind::Committed => return commit_line(key, x, y, title),
        MarkKind::Elected => {
            html! { <polygon class="elected" points="0,-5 4.4,-2.5 4.4,2.5 0,5 -4.4,2.5 -4.4,-2.5" /> }
        }
        MarkKind::Crashed => html! { <path class="no" d="M-3 -3L3 3M3 -3L-3 3" /> },
        MarkKind::Restarted => html! { <circle class="restarted" r="3" /> },
        MarkKind::Violated => html! { <path class="violated" d="M0 -7L7 0L0 7L-7 0Z" /> },
    };
    html! {
        <svg {key} {x} y={y.to_string()} overflow="visible">
            <title>{ title }</title>
            if is_cluster_wide {
                <path class="of-all" d={format!("M0 0V{height}")} />
            }
            { picture }
        </svg>
    }
}

/// A commit's mark: a short vertical line around `y`. There can be hundreds, so it has no `svg` element of its own,
/// which would cost the browser time in every frame.
fn commit_line(key: u64, x: String, y: u64, title: String) -> Html {
    let y1 = tenths(y as f64 - COMMIT_HALF_HEIGHT_PX).to_string();
    let y2 = tenths(y as f64 + COMMIT_HALF_HEIGHT_PX).to_string();
    html! { <line {key} class="committed" x1={x.clone()} x2={x} {y1} {y2}><title>{ title }</title></line> }
}

fn mark_tooltip(Mark { at_us, server, kind }: Mark, names: &[Text]) -> Text {
    let what = match kind {
        MarkKind::Elected => time::legend_elected(),
        MarkKind::Crashed => time::legend_crashes(),
        MarkKind::Restarted => time::legend_starts(),
        MarkKind::Committed => time::legend_commits(),
        MarkKind::Violated => return time::mark(at_us, events::violated()),
    };
    let name = names.get(server.saturating_sub(1) as usize).cloned();
    time::mark_of_server(at_us, name.unwrap_or_else(|| story::server(server)), what)
}
