//! One server in the ring, as a button with an accessible name.
//!
//! The [`Picture`] supplies the shapes; this module adds the listeners, the hit areas and the texts for screen readers.
//! A server is rendered in two layers, with the canvas of messages between them: [`view`] below and [`labels`] above.

use playground_session::layout::tenths;
use playground_session::model::{Layer, Layers, Membership, Role, Selection, ServerView, VoteState, prose};
use playground_session::picture::{Picture, svg};
use playground_session::session::Action;
use playground_text::{Locale, Text, picture, ring as words};
use yew::prelude::*;

use crate::ring::shapes;
use crate::ui::{Intent, Ui, dom};

/// How far the halo extends beyond a server's reach, in ring units.
const HALO_MARGIN: f64 = 1.0;
/// How far the hit area extends beyond a server's radius, in ring units.
const HIT_MARGIN: f64 = 5.0;

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) picture: Picture,
    pub(crate) server: ServerView,
    pub(crate) selected: bool,
    /// Whether this server is the ring's tab stop. The arrow keys reach the others.
    pub(crate) tab_stop: bool,
    /// Whether a click on its log selects it.
    pub(crate) selects_by_log: bool,
    pub(crate) ui: Ui,
}

/// A server without its labels. A click on its shape crashes or restarts it.
pub(crate) fn view(props: &Props) -> Html {
    let Props {
        picture, server, ui, ..
    } = props;
    let ring = &picture.ring;
    let layers = picture.layers;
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
    let on_menu = ui.on_some(|event: MouseEvent| menu_intent(&event));

    let class = server_classes(server, props.selected);
    // The canvas draws the tray, so only its hit area is here.
    let tray = ring.seat(id).card.map(|card| card.log).filter(|log| log.height > 0.0);
    let on_select = props
        .selects_by_log
        .then(|| ui.click(Action::Select(Selection::Server(id))));
    let tray_class = classes!("tray", props.selects_by_log.then_some("selects"));
    html! {
        <g {class}>
            <g
                class="shape"
                transform={svg::translate(ring.center(id))}
                role="button"
                tabindex={if props.tab_stop { "0" } else { "-1" }}
                data-server={id.to_string()}
                aria-label={accessible_name(server, layers, ui.locale)}
                aria-describedby={has_countdown(server).then(|| countdown_id(id))}
                onclick={ui.click(Action::Toggle { server: id })}
                onfocus={on_focus}
                onmousedown={on_press}
                oncontextmenu={on_menu}
            >
                <circle class="halo" r={tenths(ring.reach + HALO_MARGIN).to_string()} />
                <circle class="hit" r={tenths(ring.radius + HIT_MARGIN).to_string()} />
                { shapes::group("outline", &picture.server(server)) }
                <title>{ tooltip(server, layers, ui.locale) }</title>
            </g>
            <g class={tray_class} onclick={on_select}>{ tray.map(shapes::hit_area) }</g>
            { vote_hit_areas(picture, server, ui) }
        </g>
    }
}

/// Replaces the browser's context menu with the server's.
fn menu_intent(event: &MouseEvent) -> Option<Intent> {
    event.prevent_default();
    // If a key opens the menu, the event has no position.
    let position = dom::client_position(event);
    let at = (position != (0.0, 0.0)).then_some(position);
    Some(Intent::OpenMenu(dom::closest(event, "[data-server]")?, at))
}

fn server_classes(server: &ServerView, is_selected: bool) -> Classes {
    classes!(
        "server",
        role_class(server.role),
        server.paused.then_some("paused"),
        server.is_isolated.then_some("cut-off"),
        match server.membership {
            Membership::Voter => None,
            Membership::Learner => Some("learner"),
            Membership::NotAMember | Membership::Unknown => Some("outside"),
        },
        server.violates_property.then_some("accused"),
        is_selected.then_some("selected")
    )
}

/// A server's labels, drawn above the messages. Clicking its title selects it.
pub(crate) fn labels((picture, server, ui): &(Picture, ServerView, Ui)) -> Html {
    html! {
        <g>
            <g transform={svg::translate(picture.ring.center(server.id))}>
                { shapes::group("face", &picture.server_face(server)) }
            </g>
            <g onclick={ui.click(Action::Select(Selection::Server(server.id)))}>
                { shapes::group("label", &picture.title(server)) }
            </g>
            if has_countdown(server) {
                // The painter fills in the text.
                <desc class="remaining" id={countdown_id(server.id)} />
            }
        </g>
    }
}

/// Whether screen readers are told how much time is left on this server's timer.
pub(crate) fn has_countdown(server: &ServerView) -> bool {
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
        Role::Stopped => "stopped",
    }
}

/// A click on a vote in a candidate's tally explains that vote.
fn vote_hit_areas(picture: &Picture, server: &ServerView, ui: &Ui) -> Html {
    let candidate = server.id;
    let votes = picture.vote_places(server).into_iter().map(|(mark, place)| {
        let on_click = ui.click(Action::SelectVote {
            candidate,
            voter: mark.from,
        });
        html! {
            <g class="vote-mark" onclick={on_click}>
                <title>{ mark.words(server.role).text(ui.locale) }</title>
                { shapes::hit_area(place) }
            </g>
        }
    });
    html! { <>{ for votes }</> }
}

/// How many votes a candidate has. Its own vote counts once it is on disk, and the candidate waits for that first.
fn describe_tally(server: &ServerView) -> Text {
    let mut votes = server.votes.iter();
    if votes.any(|mark| mark.from == server.id && mark.state == VoteState::Pending) {
        return words::writing_own_vote();
    }
    let tally = server.vote_tally();
    match tally.as_ref().map(|tally| &tally.groups[..]) {
        // In joint consensus, the old and the new configuration each need a majority.
        Some([old, new]) => picture::joint_in_full(old.count(), old.needed, new.count(), new.needed),
        Some([group]) => words::votes(group.count(), group.needed),
        _ => server.title(),
    }
}

/// Explains the server's shape, and what a click does.
fn tooltip(server: &ServerView, layers: Layers, locale: Locale) -> String {
    // A server in a trace cannot be crashed or restarted.
    let is_in_trace = server.status.is_some();
    if is_in_trace {
        return accessible_name(server, layers, locale);
    }
    match server.role {
        Role::Crashed => words::crashed_shape(server.id),
        Role::Stopped => words::stopped_shape(server.id),
        _ if !layers.has(Layers::DEFAULT) => words::plain_shape(server.id),
        role => words::shape(server.id, role.word(), server.term),
    }
    .text(locale)
}

/// Describes everything that the visible layers show about a server, for screen readers.
fn accessible_name(server: &ServerView, layers: Layers, locale: Locale) -> String {
    let is_candidate = matches!(server.role, Role::PreCandidate | Role::Candidate);
    let mut facts = vec![server.name.clone()];
    if layers.shows_title(server.role) {
        facts.push(server.role.word());
    }
    if let Some(note) = &server.note {
        facts.push(playground_text::trace::name(&prose::plain(note, locale.names)));
    }
    facts.extend(server.value.as_deref().map(playground_text::trace::name));

    if layers.has(Layer::Terms) {
        facts.push(words::term(server.term));
    }
    if layers.has(Layer::Commits) {
        facts.push(words::log_facts(server.log_len, server.commit_index));
    }
    if is_candidate && layers.has(Layer::Votes) {
        facts.push(describe_tally(server));
    }

    let voted_for = server.follower_vote();
    facts.extend(server.log_after_crash.map(|log| words::kept(log.kept, log.had)));
    facts.extend(server.membership_title());
    facts.extend(server.conditions());
    facts.extend(voted_for.map(words::voted_for));
    if server.term_is_volatile {
        facts.push(words::term_not_on_disk());
    }
    // For a candidate, the tally says this already.
    if server.vote_is_volatile && voted_for.is_some() {
        facts.push(words::vote_not_on_disk());
    }

    let facts: Vec<_> = facts.iter().map(|fact| fact.text(locale)).collect();
    facts.join(locale.lang.comma())
}
