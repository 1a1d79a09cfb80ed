//! The *figure* layout, which a playground embedded in an article usually has: a picture at full width, its caption,
//! and one row of controls.
//!
//! The element's `show` attribute chooses the picture: the ring of servers, the log table, the sequence diagram, or
//! several of them. The reader or a caption can replace them with another picture, which gets the same room.
//!
//! A figure *has stops* if it shows an example's captions. Its controls are then Back and Next. If the reader changes
//! the cluster, they have *left* the example, and get the cluster's controls instead.
//!
//! On a phone, the page shows an example in this layout, with a title and its own row, which leads on to other
//! examples.
//!
//! A [`Part`] is a view function together with its properties. The default one renders nothing.

use playground_session::model::property::Property;
use playground_session::model::sequence_options::PictureKind;
use playground_session::model::{Layer, PartSet};
use playground_session::picture::sequence::is_numbered_live;
use playground_session::view::narration;
use yew::prelude::*;

use super::{Page, invitation, parts};
use crate::guide::figure_row::{self, Controls, Prompt};
use crate::guide::{caption, example, figure_menu, page_row};
use crate::logs::table_key;
use crate::ui::Part;

/// The parts of the figure. The page's own figure has those of a plain embed.
fn shown_parts(page: &Page) -> PartSet {
    if page.is_phone_figure() {
        PartSet::ARTICLE
    } else {
        page.appearance.show
    }
}

/// The CSS classes that tell the style sheets which parts the figure has.
pub(super) fn classes(page: &Page) -> Classes {
    let show = shown_parts(page);
    classes!(
        "article",
        "as-figure",
        page.is_phone_figure().then_some("as-page"),
        show.has(PartSet::RING).then_some("has-ring"),
        show.has(PartSet::LOGS).then_some("has-logs"),
        show.has(PartSet::SEQUENCE).then_some("has-sequence"),
        page.appearance.replacement.map(|_| "replaced"),
        show.has(PartSet::TIME).then_some("has-time"),
        show.has(PartSet::CONTROLS).then_some("has-controls"),
        page.has_stops().then_some("has-steps"),
        has_table_key(page).then_some("has-table-key"),
    )
}

/// Renders the figure's parts from top to bottom.
pub(super) fn view(page: &Page) -> Html {
    let show = shown_parts(page);
    let has_timeline =
        show.has(PartSet::TIME) || (show.has(PartSet::CONTROLS) && page.appearance.layers.has(Layer::FigureTimeline));
    let replacement = page.appearance.replacement;
    let pictures = page.appearance.pictures();
    let part_if = |is_shown: bool, part: fn(&Page) -> Part| if is_shown { part(page) } else { Part::default() };
    html! {
        <>
            { example_part(page, example::title_row).unwrap_or_default().html() }
            // The stage is the ring. It gets no row of actions, because those are in the control row.
            if pictures.has(PartSet::RING) { { page.stage(Html::default()) } }
            if replacement == Some(PictureKind::Logs) {
                <div class="table-instead">
                    { parts::logs(page).html() }
                    if page.appearance.layers.has(Layer::Key) { { table_key(page).html() } }
                </div>
            }
            { part_if(replacement.is_none() && show.has(PartSet::LOGS), parts::logs).html() }
            { part_if(replacement.is_none() && has_table_key(page), table_key).html() }
            { part_if(pictures.has(PartSet::SEQUENCE), parts::sequence).html() }
            if show.has(PartSet::GUARANTEES) { <div class="tabs">{ parts::guide::verdict(page).html() }</div> }
            if show.has_captions() { { caption(page).html() } }
            { control_row(page).unwrap_or_default().html() }
            { page.open_panels() }
            { if has_timeline { page.transport().html() } else { Part::default().html() } }
        </>
    }
}

/// A part of the page's guide to an example, which an embedded figure does without.
fn example_part(page: &Page, view: fn(&example::Props) -> Html) -> Option<Part> {
    if !page.is_phone_figure() {
        return None;
    }
    let open = page.scene.example.clone()?;
    Some(Part::new(view, parts::guide::example_props(page, open)))
}

/// Whether the log table gets a key that explains its marks.
fn has_table_key(page: &Page) -> bool {
    let show = shown_parts(page);
    show.has(PartSet::LOGS) && !show.has(PartSet::RING) && page.appearance.layers.has(Layer::Key)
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
        is_numbered: page.appearance.show.has(PartSet::SEQUENCE) && is_numbered_live(page.appearance.layers),
        headline: parts::headline(page),
        subtitle: parts::subtitle(page),
        extras: example_part(page, example::conclusions).map(|conclusions| caption::Extras {
            guess: guess(page),
            conclusions,
        }),
        ui: page.ui.clone(),
    };
    Part::new(caption::view, props)
}

/// The row below the figure, unless it would be empty.
fn control_row(page: &Page) -> Option<Part> {
    if page.is_phone_figure() {
        return page_row(page);
    }
    let open = page.scene.example.as_ref();
    let controls = controls(page);
    let has_controls = controls != Controls::None;
    let prompt = prompt(page);
    let rules_off = page.scene.cluster.off.clone();
    let violated = match controls {
        // The example's captions explain its violation.
        Controls::Stops { .. } => None,
        _ if page.appearance.show.has(PartSet::GUARANTEES) => None,
        _ => page
            .scene
            .properties
            .iter()
            .find(|property| property.violation.is_some()),
    };
    if prompt == Prompt::Nothing && !has_controls && rules_off.is_empty() && violated.is_none() {
        return None;
    }

    // While the reader follows an example, its captions say what happens to the network.
    let needs_heal = page.needs_heal_button() && !matches!(controls, Controls::Stops { .. });
    let lines = match controls {
        Controls::Stops { .. } | Controls::Goal { .. } => page.scene.lines.clone(),
        Controls::None | Controls::Cluster { .. } => None,
    };
    let menu = figure_menu::Props {
        picture: page.switchable_picture(),
        stops: open.filter(|_| page.has_stops()).cloned(),
        lines: lines.clone(),
        has_ring: page.appearance.pictures().has(PartSet::RING),
        is_readonly: page.appearance.is_readonly,
        ui: page.ui.clone(),
    };
    let props = figure_row::Props {
        title: open.map(|open| open.example.title.clone()),
        prompt,
        rules_off,
        violated: violated.map(Property::verdict),
        lines,
        controls,
        can_start_over: page.has_acted && !has_controls,
        return_number: open.filter(|_| has_left_stops(page)).map(|open| open.return_number),
        needs_heal,
        menu: has_controls.then(|| Part::new(figure_menu::view, menu)),
        ui: page.ui.clone(),
    };
    Some(Part::new(figure_row::view, props))
}

/// The row below the page's own figure.
fn page_row(page: &Page) -> Option<Part> {
    let props = page_row::Props {
        open: page.scene.example.clone()?,
        lines: page.scene.lines.clone(),
        playing: page.scene.playing,
        picture: page.switchable_picture()?,
        rules_off: page.scene.cluster.off.clone(),
        prompt: prompt(page),
        buttons: example_part(page, example::back_and_next)?,
        ui: page.ui.clone(),
    };
    Some(Part::new(page_row::view, props))
}

/// Back and Next while the reader follows an example. Otherwise the cluster's controls, if the author has asked for
/// them or the reader has left the example.
fn controls(page: &Page) -> Controls {
    let Page { scene, appearance, .. } = page;
    let shows_controls = appearance.show.has(PartSet::CONTROLS);
    match &scene.example {
        Some(open) if page.has_stops() && !open.has_left => Controls::Stops {
            open: open.clone(),
            guess: guess(page),
            playing: scene.playing,
        },
        _ if shows_controls && steps_to_goal(page) => Controls::Goal { playing: scene.playing },
        _ if shows_controls || has_left_stops(page) => Controls::Cluster {
            actions: page.actions(shows_controls && !appearance.is_readonly),
            playing: scene.playing,
        },
        _ => Controls::None,
    }
}

/// Whether the row steps through the lines of an `--until`. Once its goal is reached, any actions get their room back.
fn steps_to_goal(Page { scene, appearance, .. }: &Page) -> bool {
    let has_actions = appearance.layers.has(Layer::Actions) && !appearance.is_readonly;
    let lines = scene
        .lines
        .as_ref()
        .filter(|lines| lines.lead_to_goal && lines.are_steppable);
    lines.is_some_and(|lines| lines.current.is_some() || !has_actions)
}

fn has_left_stops(page: &Page) -> bool {
    page.has_stops() && page.scene.example.as_ref().is_some_and(|open| open.has_left)
}

/// The text in the control row. It invites the reader to click a server, if that is possible and no label does. In a
/// figure without captions, a one-line summary of the cluster (the headline) takes its place once the reader has acted.
fn prompt(page: &Page) -> Prompt {
    let Page { scene, appearance, .. } = page;
    let show = appearance.show;
    let has_servers = show.has(PartSet::RING) || show.has(PartSet::SEQUENCE) || show.has(PartSet::LOGS);
    if appearance.is_readonly || !has_servers {
        return Prompt::Nothing;
    }
    let invitation = invitation::prompt(page);
    let awaits_first_crash =
        matches!(invitation, Prompt::Crash | Prompt::CrashOrRestart) && show.has(PartSet::CONTROLS);
    if page.has_acted && !show.has_captions() && !awaits_first_crash {
        Prompt::News {
            text: narration(scene, appearance.layers).main,
            is_past: scene.has_past_subtitle(),
        }
    } else {
        invitation
    }
}
