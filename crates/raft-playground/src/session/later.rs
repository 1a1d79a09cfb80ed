//! Code that a session needs only once somebody does something, or wants to read what has happened.
//!
//! That is most of this crate. The page loads it right after the first picture, and then calls [`install`]. Until then
//! time runs, actions wait, and nothing is told. Native programs have it from the start.

use std::sync::OnceLock;

use playground_text::Text;
use raft_sim::Timeline;

use super::{Action, Session};
use crate::explain::story::Narrator;
use crate::view::{View, on_demand};

/// The entry points of that code. Nothing else may call these functions, or the linker would put them into the first
/// file.
pub(super) struct Later {
    pub(super) update: fn(&mut Session, Action),
    pub(super) announcements: fn(&mut Session) -> Vec<Text>,
    pub(super) narrator: fn(&Timeline) -> Narrator,
    pub(super) tell: fn(&mut Narrator, &Timeline),
    pub(super) complete_story: fn(&mut Session),
    pub(super) undoable: fn(&Session) -> Option<Text>,
    pub(super) add_guidance: fn(&mut Session, &mut View),
    pub(super) slowdown_of_run: fn(&Session) -> Option<u64>,
    pub(super) stop_before: fn(&mut Session, u64) -> bool,
    pub(super) check_steps: fn(&mut Session),
    pub(super) next_cluster: fn(&Session) -> Timeline,
}

static INSTALLED: OnceLock<Later> = OnceLock::new();

/// Enables all of this, and what is shown on demand. An existing session does what it was asked to, and shows all of it,
/// after [`Session::refresh`].
pub fn install() {
    on_demand::install();
    INSTALLED.get_or_init(|| Later {
        update: Session::carry_out,
        announcements: Session::take_announcements,
        narrator: Narrator::new,
        tell: Narrator::update,
        complete_story: Session::tell_until_now,
        undoable: Session::last_change_name,
        add_guidance: |session, view| {
            view.first_steps = session.show_first_steps();
            view.example = session.shown_example();
            view.practice = session.shown_practice();
        },
        slowdown_of_run: |session| session.slowdown_of_run().or(session.slowdown_of_prediction()),
        stop_before: Session::stop_before,
        check_steps: Session::check_steps,
        next_cluster: |session| Timeline::new(session.config(), session.seed()),
    });
}

pub(super) fn installed() -> Option<&'static Later> {
    #[cfg(not(target_family = "wasm"))]
    install();
    INSTALLED.get()
}
