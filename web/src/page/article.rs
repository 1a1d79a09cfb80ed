//! The compact layout for an embed, with only the parts that its author has chosen.

use yew::prelude::*;

use super::options::PartSet;
use super::{Page, parts};
use crate::ui::Tab;

/// The CSS classes that arrange the parts.
pub(crate) fn classes(show: PartSet) -> Classes {
    classes!(
        "article",
        show.has(PartSet::RING).then_some("has-ring"),
        show.has(PartSet::GUIDE).then_some("has-guide"),
        show.has(PartSet::TIME).then_some("has-time")
    )
}

pub(crate) fn view(page: &Page) -> Html {
    let (scene, show) = (page.scene, page.appearance.show);
    let has_controls = show.has(PartSet::CONTROLS);
    let tab = if scene.example.is_some() || scene.trace.is_some() {
        Tab::Example
    } else {
        Tab::Story
    };
    html! {
        <>
            if show.has(PartSet::RING) { { page.stage(Html::default()) } }
            // Readers who can switch a rule off must see what breaks.
            if show.has(PartSet::GUARANTEES) || show.has(PartSet::RULES) {
                <div class="tabs">{ parts::verdict(page).html() }</div>
            }
            if show.has(PartSet::GUIDE) { { page.guide(tab).html() } }
            if show.has(PartSet::RULES) { { page.guide(Tab::Rules).html() } }
            { page.actions(has_controls && !page.appearance.is_readonly).html() }
            if show.has(PartSet::LOGS) { { parts::logs(page).html() } }
            { page.open_panels(tab) }
            if has_controls || show.has(PartSet::TIME) { { page.transport().html() } }
        </>
    }
}
