//! The entries' labels, such as `x=1`, and the column width that they need. All columns are equally wide.

use std::rc::Rc;

use playground_session::layout;
use playground_session::model::{LogEntry, LogRow, NO_OP_LABEL};
use playground_text::{Locale, controls};
use yew::prelude::*;

/// The label widths that `logs.css` has rules for, in em, narrowest first.
const LABEL_EMS: [f64; 5] = [3.0, 5.0, 7.0, 10.0, 14.0];
/// Only this many labels at the end of each log count toward the column width.
const LABELS_MEASURED: usize = 100;

/// The narrowest of [`LABEL_EMS`] that fits the latest labels.
pub(super) fn column_ems(logs: &[LogRow], locale: Locale) -> f64 {
    let entries = logs.iter().flat_map(|row| row.entries.latest(LABELS_MEASURED));
    let ems = entries
        .map(|entry| layout::ems(&label_text(&entry, locale)))
        .fold(0.0, f64::max);
    let [narrower @ .., widest] = LABEL_EMS;
    narrower.into_iter().find(|&room| ems <= room).unwrap_or(widest)
}

/// An entry's label. A no-op's dash would look like a minus sign before the term.
pub(super) fn view(entry: &LogEntry, locale: Locale) -> Html {
    match &*label_text(entry, locale) {
        NO_OP_LABEL => html! { <b class="no-op">{ controls::no_op().text(locale) }</b> },
        label => html! { <b class={(layout::ems(label) > LABEL_EMS[0]).then_some("long")}>{ label }</b> },
    }
}

fn label_text(entry: &LogEntry, locale: Locale) -> Rc<str> {
    match entry.change {
        Some(change) => change.text().text(locale).into(),
        None => Rc::clone(&entry.label),
    }
}
