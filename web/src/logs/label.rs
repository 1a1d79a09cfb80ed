//! The entries' labels, such as `x=1`, and the column width that they need. All columns are equally wide.

use std::rc::Rc;

use playground_session::layout;
use playground_session::model::label::{self, Conditional, Labels};
use playground_session::model::table::write_labels;
use playground_session::model::{LogEntry, LogRow, NO_OP_LABEL, TAIL_ENTRIES};
use playground_text::{Locale, controls, picture};
use yew::prelude::*;

/// The label widths that `logs.css` has rules for, in em, narrowest first.
const LABEL_EMS: [f64; 6] = [3.0, 5.0, 7.0, 8.0, 10.0, 14.0];
/// A write is *long* if it is wider than this. The style sheets can then no longer narrow its column.
const SHORT_EMS_MAX: f64 = 5.0;
/// The width for long writes, whose keys go on a second line if necessary. That is enough for ten digits in a narrow
/// table. A wider table also makes room for somewhat longer values.
const NARROW_EMS: f64 = 7.0;
const USUAL_EMS: f64 = 8.0;
const LONG_VALUE_EMS: f64 = 10.0;
/// The width of an entry's second line, which is smaller and not bold, relative to the same text in the first.
const SMALL_SHARE: f64 = 0.85;
/// Only this many labels at the end of each log count toward the column width.
const LABELS_MEASURED: usize = 100;

/// The width of a table's labels, and the writes that have to be told apart in it.
#[derive(PartialEq)]
pub(super) struct ColumnLabels {
    /// One of [`LABEL_EMS`].
    pub(super) ems: f64,
    pub(super) has_long_writes: bool,
    writes: Labels,
}

impl ColumnLabels {
    /// `indexes` are the rendered columns.
    pub(super) fn new(logs: &[LogRow], indexes: &[u64], is_narrow: bool, locale: Locale) -> ColumnLabels {
        let entries = || logs.iter().flat_map(|row| row.entries.latest(LABELS_MEASURED));
        let (mut all_ems, mut write_ems, mut value_ems) = (0.0_f64, 0.0_f64, 0.0_f64);
        for entry in entries() {
            all_ems = all_ems.max(layout::ems(&label_text(&entry, locale)));
            if let Some(conditional) = entry.conditional {
                write_ems = write_ems.max(layout::ems(&conditional.text().text(locale)).min(SHORT_EMS_MAX));
            }
            if let Some(write) = entry.write_label() {
                write_ems = write_ems.max(layout::ems(&write));
                value_ems = value_ems.max(layout::ems(label::value(&write)));
            }
        }
        let has_long_writes = write_ems > SHORT_EMS_MAX;
        let needed = if !has_long_writes {
            all_ems.max(write_ems)
        } else if is_narrow {
            write_ems.min(NARROW_EMS)
        } else if value_ems > USUAL_EMS {
            LONG_VALUE_EMS
        } else {
            write_ems.min(USUAL_EMS)
        };
        let [narrower @ .., widest] = LABEL_EMS;
        let ems = narrower.into_iter().find(|&room| needed <= room).unwrap_or(widest);
        ColumnLabels {
            ems,
            has_long_writes,
            // While every label is whole, a new write leaves the other rows' properties as they are.
            writes: if write_ems > ems {
                write_labels(logs, indexes)
            } else {
                Labels::default()
            },
        }
    }

    /// For a table whose cells grow with their labels.
    pub(super) fn of_width(logs: &[LogRow], indexes: &[u64], ems: f64) -> ColumnLabels {
        ColumnLabels {
            ems,
            has_long_writes: false,
            writes: write_labels(logs, indexes),
        }
    }

    /// An entry's label. A no-op's dash would look like a minus sign before the term.
    pub(super) fn view(&self, entry: &LogEntry, locale: Locale) -> Html {
        let text = label_text(entry, locale);
        if entry.change.is_some() {
            return html! { <b class={(layout::ems(&text) > LABEL_EMS[0]).then_some("long")}>{ &*text }</b> };
        }
        if &*text == NO_OP_LABEL {
            return html! { <b class="no-op">{ controls::no_op().text(locale) }</b> };
        }
        let has_failed = entry.conditional == Some(Conditional::Failed);
        html! { <b class={has_failed.then_some("failed")}>{ self.writes.fit(&text, |text| self.fits(text)) }</b> }
    }

    /// Both lines of a write whose key has to go below its value.
    pub(super) fn two_line_view(&self, entry: &LogEntry, locale: Locale) -> Option<Html> {
        if !self.has_long_writes || entry.change.is_some() || entry.is_copy || entry.conditional.is_some() {
            return None;
        }
        let term = (entry.term > 0).then(|| picture::term_in_short(entry.term).text(locale));
        let fits = |text: &str| self.fits(text);
        let small_fits = |text: &str| layout::ems(text) * SMALL_SHARE <= self.ems;
        let [value, key] = self
            .writes
            .fit_in_two_lines(&entry.label, term.as_deref(), fits, small_fits)?;
        Some(html! { <><b>{ value }</b><small>{ key }</small></> })
    }

    fn fits(&self, text: &str) -> bool {
        layout::ems(text) <= self.ems
    }
}

/// Whether the latest writes are so long that the table has room for only a few columns.
pub(crate) fn has_long_writes(logs: &[LogRow]) -> bool {
    let latest = logs.iter().flat_map(|row| row.entries.latest(TAIL_ENTRIES as usize));
    latest
        .filter_map(LogEntry::write_label)
        .any(|write| layout::ems(&write) > SHORT_EMS_MAX)
}

fn label_text(entry: &LogEntry, locale: Locale) -> Rc<str> {
    match entry.change {
        Some(change) => change.text().text(locale).into(),
        None => Rc::clone(&entry.label),
    }
}
