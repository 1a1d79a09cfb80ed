//! Draws a still picture of a scene, or of the rules, with the page's shapes and colours in both themes.

use std::fmt::Write;

use playground_text::{Lang, controls, ring as words};
use raft_playground::layout::{Point, RING_HEIGHT, RING_WIDTH, Ring, client_center, polygon, timer_left};
use raft_playground::model::figure::FIGURE;
use raft_playground::model::{LogRow, NO_OP_LABEL, Role, Scene, ServerView, VoteState};
use raft_playground::palette::{Theme, custom_properties, term_class, term_rules};
use raft_playground::view::Layers;

/// The ring has a margin at the top, which is cut off.
const TOP: f64 = 4.0;
const ROW: f64 = 32.0;
const COLUMN: f64 = 116.0;
const NAMES: f64 = 60.0;

const STYLE: &str = "text{font:20px system-ui,sans-serif;text-anchor:middle;fill:var(--ink)}\
    .line{text-anchor:start}.head{font-weight:700}.number{font-size:26px;font-weight:700}.small{font-size:16px;fill:var(--muted)}\
    line{stroke:var(--wire)}line.cut{stroke:var(--bad);stroke-dasharray:3 7;stroke-width:2}\
    .shape{fill:var(--term-fill);stroke:var(--term-line);stroke-width:2}\
    .open{fill:var(--stage);stroke-dasharray:5 4}.down{opacity:.55}\
    .mark{fill:var(--stage);stroke:var(--ink);stroke-width:1.5}.dot{fill:var(--ink)}\
    .cross{stroke:var(--bad);stroke-width:3.4}.timer{fill:none;stroke:var(--muted);stroke-width:4}";

pub(crate) fn draw(scene: &Scene, now_us: u64, layers: Layers, has_logs: bool, lang: Lang) -> String {
    let ring = Ring::new(scene.servers.len());
    let rows = if has_logs { scene.logs.len() + 1 } else { 0 };
    let mut svg = begin(RING_WIDTH, RING_HEIGHT - TOP + ROW * rows as f64);
    for link in scene.links.iter().filter(|_| layers.has(Layers::LINKS)) {
        let (a, b) = (ring.center(link.a), ring.center(link.b));
        let class = if link.is_cut() { "cut" } else { "" };
        let ends = format!("x1='{:.0}' y1='{:.0}' x2='{:.0}' y2='{:.0}'", a.x, a.y, b.x, b.y);
        let _ = write!(svg, "<line class='{class}' {ends}/>");
    }
    for server in scene.servers.iter() {
        svg += &draw_server(server, &ring, now_us, layers, lang);
    }
    for client in scene.clients.iter().filter(|_| layers.has(Layers::CLIENTS)) {
        let Point { x, y } = client_center(client.id);
        let _ = write!(
            svg,
            "<g transform='translate({x:.0} {y:.0})'><rect class='mark' x='-19' y='-14' width='38' height='28' rx='7'/>\
             <text y='7'>C{}</text></g>",
            client.id
        );
    }
    if has_logs {
        svg += &draw_logs(scene, layers, lang);
    }
    svg + "</svg>\n"
}

/// The rules for servers, in two columns.
pub(crate) fn draw_rules(lang: Lang) -> String {
    const WIDTH: f64 = 540.0;
    let (mut lines, mut bottom) = (String::new(), 0.0_f64);
    for (groups, left) in [(&FIGURE[..4], 24.0), (&FIGURE[4..], WIDTH + 12.0)] {
        let mut y = TOP;
        for (heading, clauses) in groups {
            y += ROW + 12.0;
            let _ = write!(
                lines,
                "<text class='line head' x='{left}' y='{y}'>{}</text>",
                heading().text(lang)
            );
            for clause in *clauses {
                y += ROW;
                let [text, section] = [clause.text(), clause.section()].map(|words| words.text(lang));
                let _ = write!(
                    lines,
                    "<text class='line' x='{left}' y='{y}'>{text} <tspan class='small'>{section}</tspan></text>"
                );
            }
        }
        bottom = bottom.max(y);
    }
    begin(2.0 * WIDTH, bottom + 12.0) + &lines + "</svg>\n"
}

fn begin(width: f64, height: f64) -> String {
    let [light, dark] = [Theme::Light, Theme::Dark].map(custom_properties);
    format!(
        "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 {TOP} {width} {height}' width='{width}' height='{height}'>\
         <style>svg{{{light}}}@media(prefers-color-scheme:dark){{svg{{{dark}}}}}{}{STYLE}</style>\
         <rect y='{TOP}' width='100%' height='100%' rx='12' fill='var(--stage)'/>",
        term_rules()
    )
}

fn draw_server(server: &ServerView, ring: &Ring, now_us: u64, layers: Layers, lang: Lang) -> String {
    let (Point { x, y }, radius) = (ring.center(server.id), ring.radius);
    let inside = match &server.value {
        Some(value) => value.to_string(),
        None if layers.has(Layers::TERMS) => server.term.to_string(),
        None => String::new(),
    };
    let number = format!("<text class='number' y='9'>{inside}</text>");
    let shape = match server.role {
        Role::Follower => format!("<circle class='shape' r='{}'/>{number}", radius - 3.0),
        Role::PreCandidate | Role::Candidate => {
            format!("<polygon class='shape' points='{}'/>{number}", polygon(4, radius + 4.0))
        }
        Role::Leader => format!("<polygon class='shape' points='{}'/>{number}", polygon(6, radius + 4.0)),
        Role::Crashed => format!(
            "<circle class='shape open' r='{}'/><path class='cross' d='M-12-12L12 12M12-12L-12 12'/>",
            radius - 3.0
        ),
    };
    let timer = server.timer;
    let arc = timer.map_or_else(String::new, |timer| {
        let left = (timer_left(&timer, now_us) * 100.0).round();
        let radius = radius + if server.role == Role::Follower { 5.0 } else { 11.0 };
        format!("<circle class='timer' r='{radius}' pathLength='100' stroke-dasharray='{left} 100' transform='rotate(-90)'/>")
    });
    let votes = server
        .votes
        .iter()
        .filter(|vote| vote.state == VoteState::Granted)
        .count() as u64;
    let detail = (!server.votes.is_empty()).then(|| words::votes(votes, server.majority).text(lang));
    let detail = detail.or_else(|| Some(words::voted_for(server.follower_vote()?).text(lang)));
    let title = layers.shows_title(server.role).then(|| server.role.word().text(lang));
    let (detail, title) = (detail.unwrap_or_default(), title.unwrap_or_default());
    let below = if ring.label_above(server.id) {
        -radius - 38.0
    } else {
        radius + 30.0
    };
    format!(
        "<g class='{}' transform='translate({x:.0} {y:.0})'>{shape}{arc}<text y='{below}'>S{} {title}</text>\
         <text class='small' y='{}'>{detail}</text></g>",
        term_class(layers.color_term(server)),
        server.id,
        below + 21.0
    )
}

/// An entry that is not committed is dashed, and its term is shown in small type beside it.
fn draw_logs(scene: &Scene, layers: Layers, lang: Lang) -> String {
    let mut svg = String::new();
    let left = |index: u64| NAMES + COLUMN * (index - 1) as f64;
    for index in 1..=scene.logs.iter().map(LogRow::last_index).max().unwrap_or_default() {
        let (x, y) = (left(index) + COLUMN / 2.0, RING_HEIGHT + 10.0);
        let _ = write!(svg, "<text class='small' x='{x}' y='{y}'>{index}</text>");
    }
    for (position, row) in scene.logs.iter().enumerate() {
        let (class, top) = (
            if row.crashed { "down" } else { "" },
            RING_HEIGHT + 18.0 + ROW * position as f64,
        );
        let _ = write!(
            svg,
            "<g class='{class}' transform='translate(0 {top})'><text x='34' y='20'>S{}</text>",
            row.server
        );
        for (entry, index) in row.entries.iter().zip(row.first_index..) {
            let label = match &*entry.label {
                NO_OP_LABEL => controls::no_op().text(lang),
                label if label.contains('{') => "{…}".to_owned(),
                label => label.to_owned(),
            };
            let _ = write!(
                svg,
                "<g class='{}' transform='translate({})'><rect class='shape {}' width='{}' height='27' rx='5'/>\
                 <text x='42' y='20'>{label}</text><text class='small' x='96' y='19'>T{}</text></g>",
                term_class(entry.term),
                left(index),
                if entry.committed || !layers.has(Layers::COMMITS) {
                    ""
                } else {
                    "open"
                },
                COLUMN - 5.0,
                entry.term
            );
        }
        if let Some(progress) = row.lag().filter(|_| layers.has(Layers::PROGRESS)) {
            let (matched, next) = (left(progress.match_index + 1), left(progress.next_index) + COLUMN / 2.0);
            let _ = write!(
                svg,
                "<circle class='dot' cx='{matched}' cy='27' r='5'/><path class='mark' d='M{next} 21l7 12h-14z'/>"
            );
        }
        svg += "</g>";
    }
    svg
}
