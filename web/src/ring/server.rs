//! One server of the ring: its shape, its votes, its badges, and the text beside it.

use playground_text::{Lang, Text, ring as words, story as names};
use raft_playground::collect::Collect;
use raft_playground::layout::{NameAnchor, Point, Ring, SERVERS_MAX, ems, polygon, shortened, tenths};
use raft_playground::model::{DiskState, Membership, Role, Selection, ServerView, TimerKind, VoteState};
use raft_playground::palette::term_class;
use raft_playground::session::Action;
use raft_playground::view::Layers;
use yew::prelude::*;

use crate::ring::glyph;
use crate::ui::{Intent, Ui, dom};

/// The font size of a value inside a server, relative to the radius. A value that is wider than `VALUE_EMS` gets smaller
/// letters; beyond `VALUE_EMS_MAX` it loses its key and is truncated.
const VALUE_SIZE: f64 = 0.58;
const VALUE_EMS: f64 = 2.9;
const VALUE_EMS_MAX: f64 = 4.2;

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) server: ServerView,
    /// How many servers the ring has.
    pub(crate) servers: usize,
    pub(crate) layers: Layers,
    pub(crate) selected: bool,
    /// Whether this server is the tab stop of the ring. The arrow keys reach the others.
    pub(crate) tab_stop: bool,
    pub(crate) ui: Ui,
}

/// A server without its labels. Its shape is a button that crashes or restarts it.
pub(crate) fn view(props: &Props) -> Html {
    let (Props { server, ui, .. }, layers) = (props, props.layers);
    let ring = Ring::new(props.servers);
    let Point { x, y } = ring.center(server.id);
    let id = server.id;
    let on_focus = ui.on(move |_: FocusEvent| Action::Mark { server: id });
    // A click marks the server without focusing it, so that Space still toggles playback.
    let on_press = ui.on(move |event: MouseEvent| {
        event.prevent_default();
        if dom::closest(&event, ".shape:focus").is_none() {
            dom::closest(&event, ".stage").inspect(dom::focus_without_scrolling);
        }
        Action::Mark { server: id }
    });
    let on_menu = ui.on_some(|event: MouseEvent| {
        event.prevent_default();
        // If a key opens the menu, the event has no position.
        let at = Some((f64::from(event.client_x()), f64::from(event.client_y()))).filter(|at| *at != (0.0, 0.0));
        Some(Intent::OpenMenu(dom::closest(&event, "[data-server]")?, at))
    });
    let class = classes!(
        "server",
        role_class(server.role),
        term_class(layers.color_term(server)),
        server.paused.then_some("paused"),
        server.is_isolated.then_some("cut-off"),
        match server.membership {
            Membership::Voter => None,
            Membership::Learner => Some("learner"),
            Membership::NotAMember | Membership::Unknown => Some("outside"),
        },
        server.violates_property.then_some("accused"),
        props.selected.then_some("selected")
    );
    html! {
        <g {class} transform={format!("translate({} {})", tenths(x), tenths(y))}>
            <g class="shape" role="button" tabindex={if props.tab_stop { "0" } else { "-1" }} data-server={server.id.to_string()}
                aria-label={name(server, layers, ui.lang)} aria-describedby={shows_countdown(server).then(|| countdown_id(id))}
                onclick={ui.click(Action::Toggle { server: id })} onfocus={on_focus}
                onmousedown={on_press} oncontextmenu={on_menu}>
                <circle class="halo" r={tenths(ring.radius + 12.0).to_string()} />
                if server.is_isolated {
                    <circle class="moat" r={tenths(ring.radius + 12.0).to_string()} />
                }
                { timer_track(server, &ring) }
                { shape(server.role, ring.radius) }
                { inside(server, &ring, layers, ui.lang) }
                <title>{ tooltip(server, layers, ui.lang) }</title>
            </g>
            { votes(server, &ring, ui) }
            { badges(server, &ring, ui.lang) }
        </g>
    }
}

/// A server's labels, drawn above the messages. Clicking them selects the server.
pub(crate) fn words(&(ref server, servers, layers, ref ui): &(ServerView, usize, Layers, Ui)) -> Html {
    let ring = Ring::new(servers);
    let Point { x, y } = ring.center(server.id);
    let id = server.id;
    let on_click = ui.click(Action::Select(Selection::Server(id)));
    let class = classes!(role_class(server.role), term_class(layers.color_term(server)));
    html! {
        <g {class} transform={format!("translate({} {})", tenths(x), tenths(y))} onclick={on_click}>
            if servers > SERVERS_MAX {
                { name_beside(server, &ring, ui.lang) }
            } else {
                { label(server, &ring, layers, ui.lang) }
            }
            if shows_countdown(server) {
                // The painter fills in the text.
                <text class="line remaining" id={countdown_id(id)} x={tenths(ring.label_aside(id)).to_string()} y={label_y(id, &ring)} dy={line_dy(id, &ring)} />
            }
        </g>
    }
}

/// Whether the line below a server is the countdown of its timer.
pub(crate) fn shows_countdown(server: &ServerView) -> bool {
    server.timer.is_some() && server.conditions().is_empty() && matches!(server.role, Role::Follower | Role::Leader)
}

/// Screen readers read the countdown as the description of its server.
fn countdown_id(server: u64) -> String {
    format!("countdown-{server}")
}

pub(crate) fn role_class(role: Role) -> &'static str {
    match role {
        Role::Follower => "follower",
        Role::PreCandidate => "pre-candidate",
        Role::Candidate => "candidate",
        Role::Leader => "leader",
        Role::Crashed => "crashed",
    }
}

/// The outline of a server, which shows its role.
pub(crate) fn shape(role: Role, radius: f64) -> Html {
    match role {
        Role::Follower => html! { <circle class="outline" r={tenths(radius - 3.0).to_string()} /> },
        Role::PreCandidate | Role::Candidate => {
            // Small enough that its lower corner does not touch the text below, which is higher in Chinese.
            let half = radius * 0.78;
            let (from, side) = (tenths(-half).to_string(), tenths(2.0 * half).to_string());
            html! {
                <rect class="outline" transform="rotate(45)" x={from.clone()} y={from} width={side.clone()} height={side}
                    rx={tenths(radius * 0.13).to_string()} />
            }
        }
        Role::Leader => html! {
            <>
                <polygon class="rim" points={polygon(6, radius + 5.0)} />
                <polygon class="outline" points={polygon(6, radius - 1.0)} />
            </>
        },
        Role::Crashed => {
            let arm = tenths(radius * 0.34);
            html! {
                <>
                    <circle class="outline" r={tenths(radius - 3.0).to_string()} />
                    <path class="cross" d={format!("M-{arm} -{arm}L{arm} {arm}M{arm} -{arm}L-{arm} {arm}")} />
                </>
            }
        }
    }
}

/// The distance from a server's centre to its timer.
pub(crate) fn timer_radius(server: &ServerView, ring: &Ring) -> f64 {
    ring.radius + if server.role == Role::Follower { 2.0 } else { 10.0 }
}

/// The circle along which the timer of a server runs. The timer itself is on the canvas above the ring.
fn timer_track(server: &ServerView, ring: &Ring) -> Html {
    let Some(timer) = &server.timer else {
        return Html::default();
    };
    html! {
        <>
            if timer.kind == TimerKind::ElectionDelay {
                // In this stage of a two-stage election, the heartbeat timeout has expired: it stays visible as a full
                // circle.
                <circle class="timer-out" r={tenths(ring.radius + 7.0).to_string()} />
            }
            <circle class="timer-track" r={tenths(timer_radius(server, ring)).to_string()} />
        </>
    }
}

/// The text inside a server: its term or its value, and the candidate that it voted for.
fn inside(server: &ServerView, ring: &Ring, layers: Layers, lang: Lang) -> Html {
    // A trace may not report the server's term.
    if server.role == Role::Crashed || server.term == 0 && server.status.is_some() {
        return Html::default();
    }
    let shows_term = layers.has(Layers::TERMS) && !layers.has(Layers::VALUES);
    // A candidate's votes leave no room for a value.
    let value = server.value.as_ref().filter(|_| server.votes.is_empty());
    let voted_for = server.follower_vote();
    let half_width = 6.0 + 6.5 * server.term.to_string().len() as f64;
    let above = voted_for.is_some().then_some("above");
    let mut vote = voted_for.map_or_else(String::new, |candidate| words::voted_for(candidate).text(lang));
    if server.vote_is_volatile {
        vote = vote + " · " + &words::vote_not_on_disk().text(lang);
    }
    html! {
        <>
            if server.term_is_volatile && shows_term {
                <g class={classes!("volatile-term", above)}>
                    <title>{ words::term_not_on_disk().text(lang) }</title>
                    { volatile(-half_width, half_width, 11.0) }
                </g>
            }
            if let Some(value) = value {
                { self::value(value, ring, above) }
            } else if shows_term {
                <text class={classes!("term", above)}>{ server.term }</text>
            }
            if let Some(candidate) = voted_for {
                <g class="given" transform={format!("translate(0 {})", tenths(ring.radius * 0.5))}>
                    <title>{ vote }</title>
                    if server.vote_is_volatile {
                        { volatile(-19.0, 22.0, 8.5) }
                    }
                    <path class="yes" d="M-15 -1L-12 2L-7 -4" />
                    <text x="-4" y="0.35em">{ names::server(candidate).text(lang) }</text>
                </g>
            }
        </>
    }
}

fn value(pair: &str, ring: &Ring, class: Option<&'static str>) -> Html {
    let without_key = pair.split_once('=').filter(|_| ems(pair) > VALUE_EMS_MAX);
    let text = shortened(without_key.map_or(pair, |(_, value)| value), VALUE_EMS_MAX);
    let size = ring.radius * VALUE_SIZE * (VALUE_EMS / ems(&text)).min(1.0);
    html! { <text class={classes!("value", class)} font-size={tenths(size).to_string()}>{ text.into_owned() }</text> }
}

/// The frame around a value that is not on disk, so that a crash would lose it. It is dotted like an entry that is not
/// durable.
pub(crate) fn volatile(left: f64, right: f64, half_height: f64) -> Html {
    let (x, y) = (tenths(left).to_string(), tenths(-half_height).to_string());
    let (width, height) = (tenths(right - left).to_string(), tenths(2.0 * half_height).to_string());
    html! { <rect class="volatile" {x} {y} {width} {height} rx="4" /> }
}

/// The votes of a candidate around its term, each in the direction of its voter. A click explains the vote.
fn votes(server: &ServerView, ring: &Ring, ui: &Ui) -> Html {
    let candidate = server.id;
    let votes = server.votes.iter().map(|mark| {
        let Point { x, y } = ring.vote_mark(mark.from);
        let voter = mark.from;
        let on_click = ui.click(Action::SelectVote { candidate, voter });
        html! {
            <g key={voter} class="vote-mark" transform={format!("translate({} {})", tenths(x), tenths(y))} onclick={on_click}>
                <title>{ mark.words().text(ui.lang) }</title>
                <circle class="hit" r="8" />
                { glyph::vote(mark.state) }
            </g>
        }
    });
    html! { <>{ for votes }</> }
}

// The paths of the badges.
pub(crate) const PAUSED: &str = "M-2.5 -4V4M2.5 -4V4";
pub(crate) const TRANSFERRING: &str = "M-5 0H4M1 -3.5L4.5 0L1 3.5";
pub(crate) const DISK: &str = "M-5 -3.5C-5 -6 5 -6 5 -3.5V3.5C5 6 -5 6 -5 3.5ZM-5 -3.5C-5 -1 5 -1 5 -3.5";
pub(crate) const DISK_STALLED: &str = "M-5 -3.5C-5 -6 5 -6 5 -3.5V3.5C5 6 -5 6 -5 3.5ZM-3 3L3 -2";

pub(crate) fn stroke(d: &'static str) -> Html {
    html! { <path {d} /> }
}

/// The badge of a clock that runs fast or slow.
pub(crate) fn clock(fast: bool) -> Html {
    let hands = if fast { "M0 -5.5V0L4.5 -2" } else { "M0 -5.5V0L-4.5 2" };
    html! { <><circle class="face" r="6" />{ stroke(hands) }</> }
}

/// The badges at the edge: paused or transferring leadership, a clock that drifts, and a slow or stalled disk.
fn badges(server: &ServerView, ring: &Ring, lang: Lang) -> Html {
    if server.role == Role::Crashed {
        return Html::default();
    }
    let badge = |at: (f64, f64), class: &'static str, text: Text, picture: Html| {
        let Point { x, y } = at_edge(at, ring);
        html! {
            <g class={classes!("badge", class)} transform={format!("translate({} {})", tenths(x), tenths(y))}>
                <title>{ text.text(lang) }</title>
                <g class="glyph"><circle r="9" />{ picture }</g>
            </g>
        }
    };
    html! {
        <>
            if server.paused {
                { badge((0.78, -0.78), "strong", words::paused(), stroke(PAUSED)) }
            } else if let Some(to) = server.transferring_to {
                { badge((0.78, -0.78), "strong", words::transferring_to(to), stroke(TRANSFERRING)) }
            }
            if let Some(text) = server.clock() {
                { badge((-0.78, -0.78), "clock-badge", text, clock(server.drift_ppm > 0)) }
            }
            if let Some((class, text, picture)) = disk(server) {
                { badge(DISK_BADGE, class, text, stroke(picture)) }
            }
        </>
    }
}

/// The position of the disk's badge, to the right and down, relative to the edge of the server.
const DISK_BADGE: (f64, f64) = (0.78, 0.62);

/// Converts a position relative to the edge of a server into one relative to its centre.
fn at_edge((right, down): (f64, f64), ring: &Ring) -> Point {
    let at = |side: f64| side * (ring.radius + 4.0);
    Point {
        x: at(right),
        y: at(down),
    }
}

/// Whether the disk badge of a server is visible only while it writes. That of a slow disk is always visible.
pub(crate) fn shows_disk_writes(server: &ServerView) -> bool {
    server.role != Role::Crashed && server.disk == DiskState::Normal
}

/// Where the ring shows that a server writes to its disk.
pub(crate) fn disk_badge(server: u64, ring: &Ring) -> Point {
    let (center, disk) = (ring.center(server), at_edge(DISK_BADGE, ring));
    Point {
        x: center.x + disk.x,
        y: center.y + disk.y,
    }
}

/// The class, text and path of the badge, if the disk is slow or stalled.
fn disk(server: &ServerView) -> Option<(&'static str, Text, &'static str)> {
    match server.disk {
        DiskState::Normal => None,
        DiskState::Slow => Some(("slow-disk", words::disk_slow(), DISK)),
        DiskState::Stalled => Some(("stalled-disk", words::disk_stalled(), DISK_STALLED)),
    }
}

/// A large cluster only has room for each server's name.
fn name_beside(server: &ServerView, ring: &Ring, lang: Lang) -> Html {
    let Some(NameAnchor { at, side }) = ring.name_anchor(server.id) else {
        return Html::default();
    };
    let side = match side {
        0 => None,
        1.. => Some("right"),
        _ => Some("left"),
    };
    html! {
        <text class={classes!("label", side)} x={tenths(at.x).to_string()} y={tenths(at.y).to_string()} dy="0.35em">
            <tspan class="name">{ server.name.text(lang) }</tspan>
        </text>
    }
}

fn label(server: &ServerView, ring: &Ring, layers: Layers, lang: Lang) -> Html {
    let role = layers.shows_title(server.role).then(|| server.title().text(lang));
    let (above, dense) = (ring.label_above(server.id), ring.is_dense());
    let line = match (server.role, server.log_after_crash) {
        _ if let Some(status) = &server.status => status.text(lang),
        (Role::Crashed, Some(log)) if log.had == 0 => words::empty_log().text(lang),
        (Role::Crashed, Some(log)) if dense => words::kept_in_short(log.kept, log.had).text(lang),
        (Role::Crashed, Some(log)) => words::kept(log.kept, log.had).text(lang),
        (Role::PreCandidate | Role::Candidate, _) if !server.paused && layers.has(Layers::VOTES) => {
            tally(server, dense).text(lang)
        }
        _ => server
            .conditions()
            .first()
            .map_or_else(String::new, |text| text.text(lang)),
    };
    // If there is enough space, a second condition.
    let conditions = server.conditions();
    let second = conditions
        .get(1)
        .filter(|_| !line.is_empty() && server.votes.is_empty() && !dense);
    let second = second.map_or_else(String::new, |text| " · ".to_owned() + &text.text(lang));
    let aside = tenths(ring.label_aside(server.id)).to_string();
    let first_dy = match (above, dense) {
        (false, _) => "1em",
        (true, false) => "-1.25em",
        (true, true) => "-2.4em",
    };
    // Without a second line, a name above its server moves down to it.
    let has_line = !line.is_empty() || layers.has(Layers::COUNTDOWNS) || layers.has(Layers::VOTES);
    let first_dy = if above && !dense && !has_line {
        "-0.25em"
    } else {
        first_dy
    };
    let (role_x, role_dx, role_dy) = if dense {
        (Some(aside.clone()), None, Some("1.15em"))
    } else {
        (None, Some("0.3em"), None)
    };
    html! {
        <text class={classes!("label", above.then_some("above"))} y={label_y(server.id, ring)}>
            <tspan class="name" x={aside.clone()} dy={first_dy}>{ server.name.text(lang) }</tspan>
            <tspan class="role" x={role_x} dx={role_dx} dy={role_dy}>{ role }</tspan>
            <tspan class="line" x={aside} dy="1.4em">{ line }</tspan>
            <tspan class="line second">{ second }</tspan>
        </text>
    }
}

/// The distance of the countdown from [`label_y`].
fn line_dy(server: u64, ring: &Ring) -> &'static str {
    match (ring.label_above(server), ring.is_dense()) {
        (true, _) => "-0.1em",
        (false, false) => "2.6em",
        (false, true) => "3.9em",
    }
}

/// Where the text beside a server begins, relative to its centre.
fn label_y(server: u64, ring: &Ring) -> String {
    let y = if ring.label_above(server) {
        -ring.radius - 17.0
    } else {
        ring.radius + 12.0
    };
    tenths(y).to_string()
}

/// How many votes a candidate has. Its own vote counts once it is on disk, and the candidate waits for that first.
fn tally(server: &ServerView, in_short: bool) -> Text {
    let mut votes = server.votes.iter();
    if votes.any(|mark| mark.from == server.id && mark.state == VoteState::Pending) {
        return if in_short {
            words::writing()
        } else {
            words::writing_own_vote()
        };
    }
    let granted = server.votes.iter().filter(|mark| mark.state == VoteState::Granted);
    let (granted, needed) = (granted.count() as u64, server.majority);
    if in_short {
        words::votes_in_short(granted, needed)
    } else {
        words::votes(granted, needed)
    }
}

/// Explains the server's shape, and what a click does.
fn tooltip(server: &ServerView, layers: Layers, lang: Lang) -> String {
    match server.role {
        // A server in a trace cannot be crashed or restarted.
        _ if server.status.is_some() => return name(server, layers, lang),
        Role::Crashed => words::crashed_shape(server.id),
        _ if layers != Layers::DEFAULT => words::plain_shape(server.id),
        role => words::shape(server.id, role.word(), server.term),
    }
    .text(lang)
}

/// Everything that the layers show of a server, for screen readers.
fn name(server: &ServerView, layers: Layers, lang: Lang) -> String {
    let is_candidate = matches!(server.role, Role::PreCandidate | Role::Candidate);
    let voted_for = server.follower_vote();
    let log = || words::log_facts(server.log_len, server.commit_index);
    let facts = [server.name.clone()]
        .into_iter()
        .chain(layers.shows_title(server.role).then(|| server.role.word()))
        .chain(server.value.as_deref().map(playground_text::trace::name))
        .chain(layers.has(Layers::TERMS).then(|| words::term(server.term)))
        .chain(layers.has(Layers::COMMITS).then(log))
        .chain((is_candidate && layers.has(Layers::VOTES)).then(|| tally(server, false)))
        .chain(server.membership_title())
        .chain(server.conditions())
        .chain(voted_for.map(words::voted_for))
        .chain(server.term_is_volatile.then(words::term_not_on_disk))
        // For a candidate, the tally says this already.
        .chain((server.vote_is_volatile && voted_for.is_some()).then(words::vote_not_on_disk));
    facts.map(|fact| fact.text(lang)).collect_vec().join(lang.comma())
}
