//! Builds each part's properties from the scene and the page's state. `None` means that the part is hidden.
//!
//! A [`Part`] is a view function together with its properties. These functions run whenever the page renders a layout
//! that includes their part, but the view runs only if the properties differ from last time. Each function therefore
//! passes on only what its part shows, mostly by cloning an `Rc`. The callers decide where the parts go.

pub(super) mod guide;
pub(super) mod menus;
pub(super) mod panels;

use std::rc::Rc;

use playground_session::model::example::{ExampleKind, OpenExample};
use playground_session::model::table::{PointerKind, TableStyle};
use playground_session::model::{Layer, Layers, LogRow, PartSet};
use playground_session::view::{self};

use super::Page;
use crate::guide::headline;
use crate::guide::subtitle::Line;
use crate::logs;
use crate::menus::zone_bar;
use crate::ring::{clients, legend, partition_line, pointer};
use crate::time::{lanes, sequence};
use crate::ui::{Part, Tab};

// In and around the ring.

pub(super) fn clients(page: &Page) -> Option<Part> {
    if !page.appearance.layers.has(Layer::Clients) {
        return None;
    }
    let props = clients::Props {
        ring: Rc::clone(&page.picture.ring),
        clients: page.scene.clients.clone(),
        selection: page.scene.selection,
        ui: page.ui.clone(),
    };
    Some(Part::new(clients::view, props))
}

pub(super) fn partition_line(page: &Page) -> Part {
    let props = partition_line::Props {
        ring: Rc::clone(&page.picture.ring),
        line: page.partitioning.line,
        locale: page.ui.locale,
    };
    Part::new(partition_line::view, props)
}

pub(super) fn pointer(page: &Page) -> Option<Part> {
    let is_pointing = page.panels.classroom.as_ref()?.is_pointing;
    is_pointing.then(|| Part::new(pointer::view, ()))
}

pub(super) fn legend(page: &Page) -> Part {
    let props = legend::Props {
        signs: page.panels.legend_signs.clone(),
        playing: page.scene.playing,
        locale: page.ui.locale,
    };
    Part::new(legend::view, props)
}

pub(super) fn zone_bar(page: &Page) -> Option<Part> {
    if !page.appearance.has_actions() || page.scene.zones.is_empty() {
        return None;
    }
    let props = zone_bar::Props {
        zones: page.scene.zones.clone(),
        is_readonly: page.appearance.is_readonly,
        is_outage: page.scene.is_away && page.scene.example.is_none(),
        ui: page.ui.clone(),
    };
    Some(Part::new(zone_bar::view, props))
}

pub(super) fn headline(page: &Page) -> Part {
    let text = view::narration(page.scene, page.appearance.layers);
    Part::new(headline::view, (text, page.scene.has_past_subtitle(), page.ui.locale))
}

/// The line that takes a caption's place while an example plays. It is empty until something happens.
pub(super) fn subtitle(page: &Page) -> Option<Line> {
    let line = || Line::of(page.scene, page.ui.locale).unwrap_or_default();
    page.scene.is_between_captions().then(line)
}

// The log table.

pub(super) fn logs(page: &Page) -> Part {
    let layers = page.table_layers();
    let layout = logs::widths::Layout {
        has_spare_column: needs_spare_column(page, layers),
        is_narrow: is_table_narrow(page),
        is_terms_only: page.scene.cluster.shows_only_terms,
        omissions: page.appearance.omissions,
        locale: page.ui.locale,
    };
    let (columns, widths) = page.panels.log_scroll.columns(&page.scene.logs, layout);
    // Beside the table, the ring is too small for words on its entries.
    let is_main_picture =
        !page.appearance.pictures().has(PartSet::RING) || page.appearance.has_logs_on_stage(page.scene);
    let props = logs::Props {
        has_quiet_no_ops: layers.has(Layer::QuietNoOps) && !page.picture.names_no_ops(page.scene),
        logs: page.scene.logs.clone(),
        servers: page.servers.clone(),
        layers,
        omissions: page.appearance.omissions,
        style: table_style(page),
        cut_off: if page.is_lone_table() {
            page.scene.cut_off_servers(layers)
        } else {
            Vec::new()
        },
        steps_back: page.scene.steps_back().to_vec(),
        selection: page.scene.selection,
        marked: page.scene.marked,
        pointed: page.panels.pointed_index,
        highlight: page.picture.pointed_at(page.scene),
        columns,
        widths,
        at_end: page.panels.log_scroll.is_at_end(),
        crashes_servers: page.is_lone_table() && !page.appearance.is_readonly && page.scene.trace.is_none(),
        shows_comparisons: is_main_picture,
        is_narrow: layout.is_narrow,
        is_terms_only: layout.is_terms_only,
        ui: page.ui.clone(),
    };
    Part::new(logs::view, props)
}

/// Whether the log table has an empty column after the last entry, for nextIndex to point at.
///
/// The column is normally reserved whenever nextIndex is shown. Tight layouts add it only while nextIndex points
/// there: a figure with captions, which must match its image, and an example's logs, which must all be in view.
/// So few long writes fit that the column is never worth one of them.
fn needs_spare_column(page: &Page, layers: Layers) -> bool {
    let rows = || page.scene.logs.iter();
    let last_index = rows().map(LogRow::last_index).max().unwrap_or(0);
    let points_past_end = rows()
        .filter_map(LogRow::lag)
        .any(|lag| lag.first_next_index.unwrap_or(lag.next_index) > last_index);
    let is_tight = page.is_captioned_figure()
        || page.appearance.has_logs_on_stage(page.scene)
        || page.scene.cluster.shows_only_terms;
    let has_next_index = layers.has(Layer::Progress) && !page.appearance.omissions.hides_pointer(PointerKind::Next);
    has_next_index && (points_past_end || !is_tight) && !logs::widths::has_long_writes(&page.scene.logs)
}

/// Whether the table's headings and state machines give way to the entries: on a phone, and beside the ring if the
/// table is in a tab or the window is small.
fn is_table_narrow(page: &Page) -> bool {
    /// In a small window, the table is as wide as the stage.
    const WIDTH_MIN_PX: f64 = 500.0;
    let frame = page.appearance.frame;
    let has_two_columns = page.appearance.show == PartSet::ALL && frame.is_wide;
    let is_small = page.appearance.stage_width < WIDTH_MIN_PX || !frame.fits_two_pictures();
    frame.is_phone || (has_two_columns && (page.tab() == Tab::Logs || is_small))
}

/// The log table's style: `Pointers`, unless a figure shows the table without the ring.
fn table_style(page: &Page) -> TableStyle {
    if !page.is_lone_table() {
        return TableStyle::Pointers;
    }
    TableStyle::of_lone_table(page.table_layers(), page.appearance.omissions, page.scene.logs.len())
}

// The timeline and the sequence diagram.

pub(super) fn past_lanes(page: &Page) -> Part {
    Part::new(lanes::stretches, page.lanes())
}

pub(super) fn marks(page: &Page) -> Part {
    Part::new(lanes::marks, page.lanes())
}

pub(super) fn sequence(page: &Page) -> Part {
    let Page { scene, appearance, .. } = page;
    let open = scene.example.as_ref();
    let can_act = !appearance.is_readonly && scene.trace.is_none();
    let props = sequence::Props {
        sequence: scene.sequence.clone(),
        example: open.map(|open| (open.example.clone(), numbered_captions(open))),
        look: appearance.stop_look(scene).cloned(),
        // Without an example, one lifeline is reserved for the client that sends the reader's requests.
        clients_min: open.map_or(u64::from(can_act), |open| open.example.cast.clients as u64),
        layers: appearance.layers,
        size: appearance.sequence_size,
        down: can_act.then(|| scene.situation.down.clone()),
        has_details: appearance.show == PartSet::ALL,
        ui: page.ui.clone(),
    };
    Part::new(sequence::view, props)
}

/// How many captions the sequence diagram can number. The tour's and a puzzle's texts are in another tab, so their
/// numbers would refer to nothing.
fn numbered_captions(open: &OpenExample) -> usize {
    if open.kind == ExampleKind::Plain {
        open.reached
    } else {
        0
    }
}
