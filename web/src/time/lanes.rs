//! The time slider, with a lane for each server.
//!
//! Time runs from zero at the left to `span_us` at the right. Horizontal positions are percentages, so resizing needs
//! no render. A lane consists of *stretches*, during which its server keeps one role and term. *Marks* are single
//! events, such as an election or a crash. Rows count from 0 and servers from 1.
//!
//! The layers are, from back to front: the stretches, a cover over the time that has not been simulated, the marks and
//! the cursor. Nothing rendered here depends on the current time. The painter moves the cover and the cursor, and
//! writes the slider's `aria-valuenow`, from which the keyboard listener reads the time. (The *painter* is the
//! code that updates the DOM directly in each animation frame, without a Yew render.)

use std::rc::Rc;

use playground_session::layout::{is_dense, tenths};
use playground_session::model::{Lane, Mark, MarkKind, Role, Stretch};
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

/// The stretches, and the dashed pattern that fills those of a crashed server.
fn stretches_layer(stretches: &Part, height: u64) -> Html {
    html! {
        <svg class="past" height={height.to_string()} aria-hidden="true">
            <defs>
                <pattern id="down" width="7" height="16" patternUnits="userSpaceOnUse">
                    <path class="down" d="M0.5 6.5H4.5M0.5 9.5H4.5" />
                </pattern>
            </defs>
            { stretches.html() }
        </svg>
    }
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
    let bars = lane.stretches.iter().enumerate().map(|(index, &stretch)| {
        let until_us = lane.stretches.get(index + 1).map_or(*span_us, |next| next.from_us);
        stretch_bar(stretch, until_us, *row, *span_us)
    });
    html! {
        <g>
            { empty_lane(*row) }
            { for bars }
        </g>
    }
}

/// A lane in which nothing has happened.
fn empty_lane(row: u64) -> Html {
    let y = LANE_HEIGHT_PX * row + (LANE_HEIGHT_PX - EMPTY_LANE_HEIGHT_PX) / 2;
    html! { <rect class="lane" y={y.to_string()} height={EMPTY_LANE_HEIGHT_PX.to_string()} width="100%" /> }
}

/// A period that a server spends in one role and term.
fn stretch_bar(Stretch { from_us, role, term }: Stretch, until_us: u64, row: u64, span_us: u64) -> Html {
    // Roles differ in height as well as in color.
    let height = match role {
        Role::Leader => 11,
        Role::PreCandidate | Role::Candidate => 8,
        Role::Follower => 5,
        Role::Crashed => LANE_HEIGHT_PX,
    };
    let middle = (LANE_HEIGHT_PX * row + LANE_HEIGHT_PX / 2) as f64;
    let y = tenths(middle - height as f64 / 2.0).to_string();
    let height = height.to_string();
    let width = percent(until_us.saturating_sub(from_us), span_us);
    let class = classes!("stretch", role_class(role), term_class(term));
    html! { <rect {class} x={percent(from_us, span_us)} {y} {height} {width} rx="1" /> }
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
    let groups = props.marks.chunks(MARKS_PER_GROUP).map(|marks| MarksProps {
        marks: marks.into(),
        names: names.clone(),
        span_us: props.span_us,
        height: LANE_HEIGHT_PX * names.len() as u64,
        locale: props.ui.locale,
    });
    (0..)
        .zip(groups)
        .map(|(key, marks)| Part::new(mark_group, marks).keyed(key))
        .collect()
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
