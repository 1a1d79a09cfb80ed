//! A server's roles and the transitions between them (figure 4 of the paper), with the last one highlighted.
//!
//! Each role is a box, called a *stage*. The stages form one row, in the order in which a server passes through them on
//! its way to leadership. Straight arrows lead to the next stage, arrows below the row lead back to the first, and
//! loops above the row stand for a new election. Every position follows from a stage's index.

use playground_session::model::details::{RoleDiagram, RoleState};
use playground_session::session::Action;
use playground_text::{Locale, Text, controls, ring, server};
use yew::prelude::*;

use crate::ui::Ui;

// All lengths are in SVG user units.

/// The distance between the centres of two stages.
const STAGE_SPACING: usize = 124;
const HALF_WIDTH: usize = 50;
/// The length of the arrow that leads to the first stage.
const ENTRY_ARROW_LENGTH: usize = 22;
/// The vertical centre of all stages.
const CENTER_Y: usize = 42;
const HALF_HEIGHT: usize = 16;
const TOP: usize = CENTER_Y - HALF_HEIGHT;
const BOTTOM: usize = CENTER_Y + HALF_HEIGHT;
const MARGIN: usize = 4;
/// An arrow's line ends this far before the tip of its head.
const HEAD_GAP: usize = 6;

// Arrowheads, as SVG paths that start at the tip. Each is 8 long and 8 wide.
const HEAD_RIGHT: &str = "l-8 -4v8z";
const HEAD_UP: &str = "l-4 8h8z";
const HEAD_DOWN: &str = "l-4 -8h8z";

/// The diagram, with a sentence about the last transition.
pub(crate) fn view(diagram: &RoleDiagram, ui: &Ui) -> Html {
    let label = server::role_diagram(diagram.now.map_or_else(ring::not_running, role_name));
    html! {
        <div class="role-diagram">
            { drawing(diagram, Some(label), ui.locale) }
            { last_transition(diagram, ui) }
        </div>
    }
}

/// The paper's three roles, with nothing highlighted. Screen readers skip it, because it illustrates an answer that
/// says the same in words.
pub(crate) fn overview(locale: Locale) -> Html {
    let diagram = RoleDiagram {
        stages: vec![RoleState::Follower, RoleState::Candidate, RoleState::Leader],
        now: None,
        last: None,
        membership: None,
    };
    html! { <span class="role-diagram overview" aria-hidden="true">{ drawing(&diagram, None, locale) }</span> }
}

fn drawing(diagram: &RoleDiagram, label: Option<Text>, locale: Locale) -> Html {
    let RoleDiagram {
        stages,
        now: current,
        last,
        ..
    } = diagram;
    let taken = last.as_ref().map(|last| (last.from, last.to));
    let arrows = arrows(diagram).into_iter().map(|Arrow { from, to, line, head }| {
        let is_taken = taken == Some((from.map(|from| stages[from]), Some(stages[to])));
        let class = classes!("way", is_taken.then_some("lit"));
        html! { <g {class}><path d={line} /><path class="head" d={head} /></g> }
    });
    let boxes = stages
        .iter()
        .enumerate()
        .map(|(index, &stage)| stage_box(index, stage, *current == Some(stage), locale));

    let width = center_x(stages.len() - 1) + HALF_WIDTH + MARGIN;
    let height = return_y(stages.len() - 1) + MARGIN / 2;
    html! {
        <svg viewBox={format!("0 0 {width} {height}")} role="img" aria-label={label.map(|label| label.text(locale))}>
            { for arrows }
            { for boxes }
        </svg>
    }
}

fn center_x(index: usize) -> usize {
    MARGIN + ENTRY_ARROW_LENGTH + index * STAGE_SPACING + HALF_WIDTH
}

/// Where the arrow from a stage back to the first one runs. Each passes below those of the earlier stages.
fn return_y(index: usize) -> usize {
    const CLEARANCE: usize = 12;
    const SPACING: usize = 16;
    BOTTOM + CLEARANCE + SPACING * index
}

fn stage_box(index: usize, stage: RoleState, is_current: bool, locale: Locale) -> Html {
    let x = center_x(index);
    html! {
        <g class={classes!("stage-box", role_class(stage), is_current.then_some("now"))}>
            <rect
                x={(x - HALF_WIDTH).to_string()}
                y={TOP.to_string()}
                rx="9"
                width={(2 * HALF_WIDTH).to_string()}
                height={(2 * HALF_HEIGHT).to_string()}
            />
            <text x={x.to_string()} y={CENTER_Y.to_string()}>{ role_name(stage).text(locale) }</text>
        </g>
    }
}

/// All arrows, from back to front.
fn arrows(RoleDiagram { stages, last, .. }: &RoleDiagram) -> Vec<Arrow> {
    let mut arrows = vec![Arrow::forward(0)];
    arrows.extend((1..stages.len()).map(Arrow::back));

    // After a leadership transfer, a server skips the stages in between. Only then is there an arrow for that.
    let index_of = |wanted: Option<RoleState>| stages.iter().position(|&stage| Some(stage) == wanted);
    if let Some(last) = last
        && let (Some(from), Some(to)) = (index_of(last.from), index_of(last.to))
        && to > from + 1
    {
        arrows.push(Arrow::skipping(from, to));
    }

    for (index, stage) in stages.iter().enumerate() {
        if matches!(stage, RoleState::PreCandidate | RoleState::Candidate) {
            arrows.push(Arrow::new_election(index));
        }
    }
    arrows.extend((1..stages.len()).map(Arrow::forward));
    arrows
}

/// A transition between the stages at two indexes, with its SVG paths.
struct Arrow {
    /// `None` for a server that starts.
    from: Option<usize>,
    to: usize,
    line: String,
    head: String,
}

impl Arrow {
    /// From the previous stage, or from the left edge.
    fn forward(to: usize) -> Arrow {
        let from = to.checked_sub(1);
        let start = from.map_or(MARGIN, |from| center_x(from) + HALF_WIDTH);
        let end = center_x(to) - HALF_WIDTH;
        Arrow {
            from,
            to,
            line: format!("M{start} {CENTER_Y}H{}", end - HEAD_GAP),
            head: format!("M{end} {CENTER_Y}{HEAD_RIGHT}"),
        }
    }

    /// Below the stages, back to the first one.
    fn back(from: usize) -> Arrow {
        const RADIUS: usize = 8;
        // The heads are side by side, starting left of the first stage's center.
        const HEADS_OFFSET: usize = 22;
        const HEADS_SPACING: usize = 14;
        let start = center_x(from);
        let end = center_x(0) - HEADS_OFFSET + HEADS_SPACING * from;
        let y = return_y(from);
        let down = format!("M{start} {BOTTOM}V{}Q{start} {y} {} {y}", y - RADIUS, start - RADIUS);
        let up = format!("Q{end} {y} {end} {}V{}", y - RADIUS, BOTTOM + HEAD_GAP);
        Arrow {
            from: Some(from),
            to: 0,
            line: format!("{down}H{}{up}", end + RADIUS),
            head: format!("M{end} {BOTTOM}{HEAD_UP}"),
        }
    }

    /// Above the stages in between.
    fn skipping(from: usize, to: usize) -> Arrow {
        const RADIUS: usize = 12;
        const PEAK_Y: usize = 6;
        let start = center_x(from) + HALF_WIDTH / 2;
        let end = center_x(to) - HALF_WIDTH / 2;
        let up = format!("M{start} {TOP}Q{start} {PEAK_Y} {} {PEAK_Y}", start + RADIUS);
        let down = format!("Q{end} {PEAK_Y} {end} {}", TOP - HEAD_GAP);
        Arrow {
            from: Some(from),
            to,
            line: format!("{up}H{}{down}", end - RADIUS),
            head: format!("M{end} {TOP}{HEAD_DOWN}"),
        }
    }

    /// A loop above a stage.
    fn new_election(index: usize) -> Arrow {
        const RADIUS: usize = 12;
        let start = center_x(index) - RADIUS;
        let end = center_x(index) + RADIUS;
        let line = format!(
            "M{start} {TOP}C{start} {MARGIN} {end} {MARGIN} {end} {}",
            TOP - HEAD_GAP
        );
        Arrow {
            from: Some(index),
            to: index,
            line,
            head: format!("M{end} {TOP}{HEAD_DOWN}"),
        }
    }
}

/// Says when and why the role last changed. A click on the time seeks to that event.
fn last_transition(diagram: &RoleDiagram, ui: &Ui) -> Html {
    let Some(last) = &diagram.last else {
        let why = diagram.membership.clone().unwrap_or_else(server::no_change);
        return html! { <p>{ why.text(ui.locale) }</p> };
    };
    let event = last.event;
    let on_click = ui.click(Action::GoToEvent { event });
    html! {
        <p>
            <button class="when" onclick={on_click}>{ controls::seconds(last.at_us).text(ui.locale) }</button>
            { " " }{ last.why.text(ui.locale) }
            if let Some(section) = &last.section {
                <span class="section">{ " " }{ section.name().text(ui.locale) }</span>
            }
        </p>
    }
}

fn role_name(stage: RoleState) -> Text {
    match stage {
        RoleState::Waiting => server::random_wait(),
        RoleState::Follower => ring::follower(),
        RoleState::PreCandidate => ring::pre_candidate(),
        RoleState::Candidate => ring::candidate(),
        RoleState::Leader => ring::leader(),
    }
}

fn role_class(stage: RoleState) -> &'static str {
    match stage {
        RoleState::Follower | RoleState::Waiting => "follower",
        RoleState::PreCandidate => "pre-candidate",
        RoleState::Candidate => "candidate",
        RoleState::Leader => "leader",
    }
}
