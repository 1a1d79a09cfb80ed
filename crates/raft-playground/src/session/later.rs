//! Code that a session needs only once somebody does something, or wants to read what has happened.
//!
//! That is most of this crate. The page loads it right after the first picture, and then calls [`install`]. Until then
//! time runs, actions wait, and nothing is told. Native programs have it from the start.

use std::sync::OnceLock;

use playground_text::Text;
use raft_sim::{Moment, Timeline};

use super::{Action, Session};
use crate::explain::story::Narrator;
use crate::model::example::OpenExample;
use crate::model::first_steps::FirstStep;
use crate::view::on_demand;

/// The entry points of that code. Nothing else may call these functions, or the linker would put them into the first
/// file.
pub(super) struct Later {
    pub(super) update: fn(&mut Session, Action),
    pub(super) announcements: fn(&mut Session) -> Vec<Text>,
    pub(super) narrator: fn(&Timeline) -> Narrator,
    pub(super) tell: fn(&mut Narrator, &Timeline),
    pub(super) complete_story: fn(&mut Session),
    pub(super) undoable: fn(&Session) -> Option<Text>,
    pub(super) shown_example: fn(&Session) -> Option<OpenExample>,
    pub(super) arrive_at_stop: fn(&mut Session, Moment),
    pub(super) check_steps: fn(&mut Session),
    pub(super) first_steps: fn(&mut Session) -> [FirstStep; 4],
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
        shown_example: Session::shown_example,
        arrive_at_stop: Session::arrive_at_stop,
        check_steps: Session::check_steps,
        first_steps: Session::show_first_steps,
        next_cluster: |session| Timeline::new(session.config(), session.seed()),
    });
}

pub(super) fn installed() -> Option<&'static Later> {
    #[cfg(not(target_family = "wasm"))]
    install();
    INSTALLED.get()
}
