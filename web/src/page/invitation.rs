//! Decides where an embed invites the reader to click a server: in a label at that server, or else in the row below.

use playground_session::model::PartSet;
use playground_session::picture::Clock;

use super::{Layout, Page};
use crate::guide::figure_row::Prompt;
use crate::ring::invitation::{self, Invitation};
use crate::ui::Part;

/// The label in the ring.
pub(super) fn label(page: &Page) -> Option<Part> {
    Some(Part::new(invitation::view, label_props(page)?))
}

/// The invitation in the row. Without controls, the row has little else to show, and always has the invitation.
pub(super) fn prompt(page: &Page) -> Prompt {
    if !has_controls(page) {
        return Prompt::invitation(page.scene);
    }
    match due(page) {
        _ if label_props(page).is_some() => Prompt::Nothing,
        Invitation::Crash => Prompt::invitation(page.scene),
        Invitation::Restart(server) => Prompt::Restart(server),
        Invitation::Nothing => Prompt::Nothing,
    }
}

fn label_props(page: &Page) -> Option<invitation::Props> {
    let has_ring = page.appearance.pictures().has(PartSet::RING);
    if !has_ring || !has_controls(page) || page.partitioning.is_drawing_mode {
        return None;
    }
    invitation::Props::new(due(page), page.scene, page.picture, Clock::at(page.now_us), page.ui)
}

/// Whether this is an embed with buttons of its own.
fn has_controls(page: &Page) -> bool {
    let show = page.appearance.show;
    show != PartSet::ALL && (show.has(PartSet::CONTROLS) || page.has_stops())
}

/// The invitation, unless the reader cannot act, has a task, or has steps left to read.
fn due(page: &Page) -> Invitation {
    let Page { scene, appearance, .. } = page;
    let is_led = match &scene.example {
        Some(open) if open.example.has_captions() && page.layout() == Layout::Article => true,
        Some(open) if page.has_stops() && !open.has_left => open.is_running || open.reached < open.stop_count(),
        _ => scene
            .lines
            .as_ref()
            .is_some_and(|lines| lines.lead_to_goal && lines.current.is_some()),
    };
    if is_led || appearance.is_readonly || scene.trace.is_some() {
        Invitation::Nothing
    } else {
        page.invitation
    }
}
