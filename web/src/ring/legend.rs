//! The legend of the symbols that have been on screen since it was opened.

use std::rc::Rc;

use playground_text::Lang;
use raft_playground::collect::Collect;
use raft_playground::model::{MessageKind, Role, Scene, Sign};
use yew::prelude::*;

use crate::ring::{glyph, server};

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) signs: Rc<[Sign]>,
    /// More symbols may be added during playback.
    pub(crate) playing: bool,
    pub(crate) lang: Lang,
}

pub(crate) fn view(props: &Props) -> Html {
    html! {
        <ul class={classes!("legend", props.playing.then_some("grows"))} role="list">
            { for props.signs.iter().map(|&sign| html! { <li>{ picture(sign) }{ sign.text().text(props.lang) }</li> }) }
        </ul>
    }
}

/// Adds the signs on the screen and those of the `latest` messages. Returns whether there are new ones.
pub(crate) fn add(listed: &mut Rc<[Sign]>, scene: &Scene, latest: &[MessageKind]) -> bool {
    let mut new = scene.signs(latest);
    new.retain(|sign| !listed.contains(sign));
    if !new.is_empty() {
        *listed = listed.iter().copied().chain(new.iter().copied()).collect_rc();
    }
    !new.is_empty()
}

/// The sign as it looks in the ring or in the logs.
fn picture(sign: Sign) -> Html {
    let small = |content: Html| html! { <svg viewBox="-12 -12 24 24" aria-hidden="true">{ content }</svg> };
    let badge = |content: Html| small(html! { <g class="badge"><g class="glyph"><circle r="9" />{ content }</g></g> });
    let outline = |role: Role, class: &'static str, around: Html| {
        html! {
            <svg viewBox="-48 -48 96 96" aria-hidden="true">
                <g class={classes!("server", server::role_class(role), class)}>{ around }{ server::shape(role, 38.0) }</g>
            </svg>
        }
    };
    let cell = |class: &'static str, mark: Html| {
        html! {
            <svg viewBox="0 0 20 20" aria-hidden="true">
                <rect class={classes!("legend-entry", class)} x="2.5" y="3.5" width="15" height="13" rx="2" />{ mark }
            </svg>
        }
    };
    let mark = |content: Html| html! { <svg viewBox="0 0 20 20" aria-hidden="true">{ content }</svg> };
    match sign {
        Sign::Role(role) => outline(role, "", Html::default()),
        Sign::Timer => small(html! {
            <g class="server">
                <circle class="timer-track" r="9" />
                <path class="timer-arc" d="M0 -9A9 9 0 1 1 -9 0" />
            </g>
        }),
        Sign::Term => small(html! { <text class="term">{ "2" }</text> }),
        Sign::VotedFor => small(html! {
            <><path class="yes" d="M-14 0L-11.5 3L-7 -4" /><text class="term vote-of" x="4">{ "S1" }</text></>
        }),
        Sign::Client => small(html! { <rect class="client-body" x="-11" y="-8" width="22" height="16" rx="5" /> }),
        Sign::LinkCut => small(html! {
            <><path class="cut-line" d="M-12 0H12" /><path class="cut-cross" d="M-4.5 -4.5L4.5 4.5M4.5 -4.5L-4.5 4.5" /></>
        }),
        Sign::LinkSetAlone => small(html! { <path class="set-alone-line" d="M-12 0H12" /> }),
        Sign::Message(kind) => small(glyph::message(kind)),
        Sign::Vote(state) => small(glyph::vote(state)),
        Sign::Paused => badge(server::stroke(server::PAUSED)),
        Sign::Transferring => badge(server::stroke(server::TRANSFERRING)),
        Sign::Accused => outline(Role::Follower, "accused", Html::default()),
        Sign::Writing => small(html! { <g class="badge"><g class="glyph">{ server::stroke(server::DISK) }</g></g> }),
        Sign::Isolated => outline(Role::Follower, "", html! { <circle class="moat" r="46" /> }),
        Sign::DiskSlow => badge(server::stroke(server::DISK)),
        Sign::DiskStalled => badge(server::stroke(server::DISK_STALLED)),
        Sign::Clock => badge(server::clock(true)),
        Sign::Learner => outline(Role::Follower, "learner", Html::default()),
        Sign::NotAMember => outline(Role::Follower, "outside", Html::default()),
        Sign::NotOnDisk => small(html! {
            <g class="server">{ server::volatile(-9.0, 9.0, 10.0) }<text class="term">{ "2" }</text></g>
        }),
        Sign::Committed => cell("committed", Html::default()),
        Sign::Uncommitted => cell("uncommitted", Html::default()),
        Sign::NotDurable => cell("not-durable", Html::default()),
        Sign::Applied => mark(html! { <rect class="applied-bar" x="8.5" y="2" width="3" height="16" rx="1" /> }),
        Sign::NoOp => cell("committed", Html::default()),
        Sign::MatchIndex => mark(html! { <circle class="match-dot" cx="10" cy="10" r="4.5" /> }),
        Sign::NextIndex => mark(html! { <path class="next-mark" d="M10 5L15.5 14.5H4.5Z" /> }),
        Sign::Differs => cell("committed", html! { <path class="differs-mark" d="M9 2.5H18.5V12Z" /> }),
        Sign::InSnapshot => cell(
            "committed",
            html! { <path class="in-snapshot-mark" d="M0 1.5H18.5V5" /> },
        ),
        Sign::Copy => cell(
            "committed",
            html! { <text class="copy-mark" x="10" y="14">{ "x" }</text> },
        ),
    }
}
