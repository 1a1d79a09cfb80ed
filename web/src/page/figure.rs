//! The usual layout of an embed: the picture at full width, its caption, and one row of controls.
//!
//! The picture is the ring, the log table, the sequence diagram or several of them, as `show` says. In a figure with a
//! sequence diagram, a caption can put the ring or the table in the diagram's place (`stop_picture`). A figure *has
//! steps* if it shows an example's captions. Its row then has Back and Next, until the reader *leaves* the example by
//! taking over the cluster.

use raft_playground::model::example::{ExampleKind, OpenExample};
use raft_playground::model::sequence_options::StopPicture;
use raft_playground::model::{Layers, PartSet};
use raft_playground::picture::sequence::is_numbered_live;
use raft_playground::view::headline;
use yew::prelude::*;

use super::{Page, parts};
use crate::guide::caption;
use crate::guide::figure_row::{self, Controls, Prompt};
use crate::logs::table_key;
use crate::ui::Part;

/// Whether this layout is enough for the embed. Tasks, lessons, traces, the rules and the list of events all need a
/// panel beside the ring, which only the article layout has.
pub(super) fn is_sufficient_for(page: &Page) -> bool {
    let show = page.appearance.show;
    let needs_panel = match &page.scene.example {
        Some(open) => open.kind != ExampleKind::Plain,
        None => show.has(PartSet::GUIDE) || page.scene.trace.is_some(),
    };
    !needs_panel && !show.has(PartSet::RULES) && page.panels.current_lesson().is_none()
}

pub(super) fn classes(page: &Page) -> Classes {
    let show = page.appearance.show;
    classes!(
        "article",
        "as-figure",
        show.has(PartSet::RING).then_some("has-ring"),
        show.has(PartSet::LOGS).then_some("has-logs"),
        show.has(PartSet::SEQUENCE).then_some("has-sequence"),
        (page.appearance.stop_picture != StopPicture::Sequence).then_some("replaces-sequence"),
        show.has(PartSet::TIME).then_some("has-time"),
        show.has(PartSet::CONTROLS).then_some("has-controls"),
        has_steps(page).then_some("has-steps"),
        has_table_key(page).then_some("has-table-key"),
    )
}

pub(super) fn view(page: &Page) -> Html {
    let show = page.appearance.show;
    let has_timeline =
        show.has(PartSet::TIME) || show.has(PartSet::CONTROLS) && page.appearance.layers.has(Layers::FIGURE_TIMELINE);
    let picture = page.appearance.stop_picture;
    html! {
        <>
            if show.has(PartSet::RING) || picture == StopPicture::Ring { { page.stage(Html::default()) } }
            if picture == StopPicture::Logs && !show.has(PartSet::LOGS) {
                <div class="table-instead">
                    { parts::logs(page).html() }
                    if page.appearance.layers.has(Layers::KEY) { { table_key(page).html() } }
                </div>
            }
            if show.has(PartSet::LOGS) { { parts::logs(page).html() } }
            if has_table_key(page) { { table_key(page).html() } }
            if show.has(PartSet::SEQUENCE) { { parts::sequence(page).html() } }
            if show.has(PartSet::GUARANTEES) { <div class="tabs">{ parts::guide::verdict(page).html() }</div> }
            if show.has_captions() { { caption(page).html() } }
            { row(page).unwrap_or_default().html() }
            { page.open_panels() }
            { if has_timeline { page.transport().html() } else { Part::default().html() } }
        </>
    }
}

/// The caption and its buttons, for the whole page's sequence diagram while it follows an example.
pub(super) fn steps(page: &Page) -> Html {
    let is_followed = page.scene.example.as_ref().is_some_and(OpenExample::is_followed);
    html! {
        if is_followed && has_steps(page) {
            { caption(page).html() }
            { row(page).unwrap_or_default().html() }
        }
    }
}

pub(super) fn has_steps(page: &Page) -> bool {
    let open = page.scene.example.as_ref();
    page.appearance.show.has_captions() && open.is_some_and(|open| open.example.has_captions())
}

/// Whether the log table gets a key that explains its marks.
fn has_table_key(page: &Page) -> bool {
    let show = page.appearance.show;
    show.has(PartSet::LOGS) && !show.has(PartSet::RING) && page.appearance.layers.has(Layers::KEY)
}

fn table_key(page: &Page) -> Part {
    let omissions = page.appearance.omissions;
    let shown = page.scene.logs.iter().filter(|row| !omissions.hides_row(row.server));
    let props = (shown.cloned().collect(), page.table_layers(), page.ui.locale);
    Part::new(table_key::view, props)
}

/// The index of the reader's choice for the question that the current caption answers.
fn guess(page: &Page) -> Option<usize> {
    page.scene.practice.as_ref()?.guess
}

fn caption(page: &Page) -> Part {
    let props = caption::Props {
        open: page.scene.example.clone(),
        guess: guess(page),
        is_numbered: page.scene.sequence.is_some() && is_numbered_live(page.appearance.layers),
        headline: parts::headline(page),
        ui: page.ui.clone(),
    };
    Part::new(caption::view, props)
}

/// The row below the figure, unless it would be empty.
fn row(page: &Page) -> Option<Part> {
    let Page { scene, appearance, .. } = page;
    let show = appearance.show;
    let has_left = has_steps(page) && scene.example.as_ref().is_some_and(|open| open.has_left);
    let controls = match &scene.example {
        Some(open) if has_steps(page) && !has_left => Controls::Steps {
            open: open.clone(),
            guess: guess(page),
            playing: scene.playing,
        },
        _ if show.has(PartSet::CONTROLS) || has_left => Controls::Cluster {
            actions: page.actions(show.has(PartSet::CONTROLS) && !appearance.is_readonly),
            playing: scene.playing,
        },
        _ => Controls::None,
    };

    let prompt = prompt(page);
    if prompt == Prompt::Nothing && controls == Controls::None {
        return None;
    }

    // An example's steps need the room, and its captions say what happens to the network.
    let needs_heal = page.needs_heal_button() && !matches!(controls, Controls::Steps { .. });
    let props = figure_row::Props {
        prompt,
        controls,
        can_start_over: if has_steps(page) { has_left } else { page.has_acted },
        needs_heal,
        ui: page.ui.clone(),
    };
    Some(Part::new(figure_row::view, props))
}

/// Invites the reader to click a server, if that is possible. In a figure without captions, the headline replaces the
/// invitation once the reader has acted.
fn prompt(page: &Page) -> Prompt {
    let Page { scene, appearance, .. } = page;
    let show = appearance.show;
    let has_servers =
        show.has(PartSet::RING) || show.has(PartSet::SEQUENCE) && page.appearance.stop_picture != StopPicture::Logs;
    if appearance.is_readonly || !has_servers {
        Prompt::Nothing
    } else if page.has_acted && !show.has_captions() {
        Prompt::News(headline(scene, appearance.layers).main)
    } else {
        Prompt::invitation(scene)
    }
}
