//! Builds the panels' properties from the scene and the page's state. The lesson's panel sits above the guide (the
//! tabs beside the ring), and the other panels cover the guide.
//!
//! Each function pairs a view with the data that it shows, as a [`Part`]. `None` means that the part is hidden.

use playground_session::model::details::Details;
use playground_session::model::{PartSet, Selection};

use super::Page;
use crate::guide::panel_focus::has_details;
use crate::guide::{details, failures, guarantees, lesson, prediction, progress};
use crate::time::branches;
use crate::ui::Part;

pub(crate) fn lesson(page: &Page) -> Option<Part> {
    let props = lesson::Props {
        progress: page.panels.current_lesson()?.clone(),
        hand_in: page.panels.hand_in(page.scene).unwrap_or_default(),
        library: page.library.cloned(),
        ui: page.ui.clone(),
    };
    Some(Part::new(lesson::view, props))
}

pub(crate) fn details(page: &Page) -> Part {
    let is_write = matches!(page.scene.details.as_deref(), Some(Details::Write(_)));
    // In a short window, the details cover the logs.
    let covers_logs = page.appearance.show == PartSet::ALL && !page.appearance.frame.has_logs;
    let hides_logs = !page.shows_logs() || covers_logs;
    let props = details::Props {
        details: page.scene.details.clone(),
        logs: (is_write && hides_logs).then(|| page.scene.logs.clone()),
        can_go_back: page.scene.can_go_back,
        practice: page.scene.practice.clone(),
        ui: page.ui.clone(),
    };
    Part::new(details::view, props)
}

pub(crate) fn guarantees(page: &Page) -> Option<Part> {
    if page.scene.selection != Selection::Guarantees {
        return None;
    }
    let props = guarantees::Props {
        properties: page.scene.properties.clone(),
        seen: page.scene.seen.clone(),
        seed: page.seed,
        can_go_back: page.scene.can_go_back,
        ui: page.ui.clone(),
    };
    Some(Part::new(guarantees::view, props))
}

pub(crate) fn failures(page: &Page) -> Option<Part> {
    let details = page.scene.details.clone()?;
    if !matches!(*details, Details::Failures(_)) {
        return None;
    }
    let props = failures::Props {
        details,
        is_readonly: page.appearance.is_readonly,
        share_status: page.panels.share_status.clone(),
        ui: page.ui.clone(),
    };
    Some(Part::new(failures::view, props))
}

pub(crate) fn branches(page: &Page) -> Option<Part> {
    let branches = page.scene.branch_list.clone()?;
    Some(Part::new(branches::view, (branches, page.ui.clone())))
}

pub(crate) fn prediction(page: &Page) -> Option<Part> {
    if has_details(page.scene) {
        return None;
    }
    let prediction = page.scene.prediction()?;
    Some(Part::new(prediction::view, (prediction.clone(), page.ui.clone())))
}

pub(crate) fn progress(page: &Page) -> Option<Part> {
    Some(Part::new(progress::view, (page.progress.clone()?, page.ui.clone())))
}
