//! The article layout, for an embed that needs a panel beside its picture: for a task, a trace, the rules or the
//! events. That panel is called the guide. Simpler embeds use the layout in `figure.rs`.

use playground_session::model::PartSet;
use yew::prelude::*;

use super::{Page, invitation, parts};
use crate::guide::figure_row::{self, Controls};
use crate::ui::{Part, Tab};

/// The parts that are shown. The captions of an example or a trace take the place of the headline, and need the guide.
pub(super) fn shown_parts(page: &Page) -> PartSet {
    let show = page.appearance.show;
    let has_captions = page.scene.example.is_some() || page.scene.trace.is_some();
    if has_captions && show != PartSet::ALL && show.has(PartSet::HEADLINE) {
        let without_headline = show.0 & !PartSet::HEADLINE.0;
        PartSet(without_headline | PartSet::GUIDE.0)
    } else {
        show
    }
}

/// The CSS classes that arrange the parts.
pub(crate) fn classes(show: PartSet) -> Classes {
    classes!(
        "article",
        "with-panel",
        show.has(PartSet::RING).then_some("has-ring"),
        show.has(PartSet::GUIDE).then_some("has-guide"),
        show.has(PartSet::TIME).then_some("has-time")
    )
}

pub(crate) fn view(page: &Page) -> Html {
    let scene = page.scene;
    let show = shown_parts(page);
    let has_controls = show.has(PartSet::CONTROLS);
    let tab = if scene.example.is_some() || scene.trace.is_some() {
        Tab::Example
    } else {
        Tab::Story
    };
    html! {
        <>
            if show.has(PartSet::RING) { { page.stage(invitation_row(page).unwrap_or_default().html()) } }
            if show.has(PartSet::SEQUENCE) { { parts::sequence(page).html() } }
            // Readers who can switch a rule off must see what breaks.
            if show.has(PartSet::GUARANTEES) || show.has(PartSet::RULES) {
                <div class="tabs">{ parts::guide::verdict(page).html() }</div>
            }
            if show.has(PartSet::GUIDE) { { page.guide(tab).html() } }
            if show.has(PartSet::HEADLINE) { { parts::headline(page).html() } }
            if show.has(PartSet::RULES) { { page.guide(Tab::Rules).html() } }
            { page.actions(has_controls && !page.appearance.is_readonly).html() }
            if show.has(PartSet::LOGS) { { parts::logs(page).html() } }
            { page.open_panels() }
            if has_controls || show.has(PartSet::TIME) { { page.transport().html() } }
        </>
    }
}

/// Says that servers can be clicked, unless the panel has a task or captions of its own.
fn invitation_row(page: &Page) -> Option<Part> {
    let Page { scene, appearance, .. } = page;
    let has_captions = scene.example.as_ref().is_some_and(|open| open.example.has_captions());
    if has_captions || scene.trace.is_some() || appearance.is_readonly {
        return None;
    }
    let props = figure_row::Props {
        rules_off: page.scene.cluster.off.clone(),
        violated: None,
        title: None,
        prompt: invitation::prompt(page),
        controls: Controls::None,
        lines: None,
        can_start_over: page.has_acted,
        return_number: None,
        menu: None,
        needs_heal: page.needs_heal_button(),
        ui: page.ui.clone(),
    };
    Some(Part::new(figure_row::view, props))
}
