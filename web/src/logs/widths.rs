//! The widths of the log table's columns.
//!
//! The widest labels decide the *full* width, `--column` in `logs.css`. With short writes, every column has it. With
//! long ones, each of the latest columns has only the *share* of it that its entries need. Lengths along the table are
//! counted in full columns, so they are also known for the columns that are not rendered.

use std::ops::Range;

use playground_session::layout;
use playground_session::model::label::{self, Labels};
use playground_session::model::table::{Omissions, write_labels};
use playground_session::model::{LogEntry, LogRow, TAIL_ENTRIES};
use playground_session::picture::SHORT_WRITE_EMS_MAX;
use playground_text::Locale;

use super::columns::Extent;
use super::label::{ColumnLabels, EMS_MIN};

/// The label widths that `logs.css` has rules for, in em, narrowest first.
const LABEL_EMS: [f64; 6] = [EMS_MIN, 5.0, 7.0, 8.0, 10.0, 14.0];
/// The width for long writes, whose keys go on a second line if necessary. That is enough for ten digits in a narrow
/// table. A wider table also makes room for somewhat longer values.
const NARROW_EMS: f64 = 7.0;
const USUAL_EMS: f64 = 8.0;
const LONG_VALUE_EMS: f64 = 10.0;
/// The most that any layout adds to a label's width, for a cell's padding and a term beside the label.
const PADDING_EMS: f64 = 2.0;
/// Only this many labels at the end of each log count toward the widths.
const LABELS_MEASURED: usize = 100;
/// Older columns return to the full width this many at a time, because each change moves the scroll offset.
const FORGOTTEN_AT_ONCE: u64 = 50;

/// What the widths depend on, besides the logs.
#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) struct Layout {
    /// Whether there is an empty column for the longest log's next entry.
    pub(crate) has_spare_column: bool,
    pub(crate) is_narrow: bool,
    pub(crate) is_terms_only: bool,
    pub(crate) omissions: Omissions,
    pub(crate) locale: Locale,
}

#[derive(Default, PartialEq)]
pub(crate) struct Widths {
    pub(super) extent: Extent,
    /// The room for a label in a full column. One of [`LABEL_EMS`].
    pub(super) label_ems: f64,
    /// If so, the style sheets can no longer narrow the columns.
    pub(super) has_long_writes: bool,
    /// Whether some write is wider than a full column.
    cuts_writes: bool,
    /// The shares of the last columns.
    shares: Vec<f64>,
}

impl Widths {
    pub(super) fn new(logs: &[LogRow], layout: Layout) -> Widths {
        let Layout { locale, .. } = layout;
        let (mut all_ems, mut write_ems, mut value_ems) = (0.0_f64, 0.0_f64, 0.0_f64);
        for entry in logs.iter().flat_map(|row| row.entries.latest(LABELS_MEASURED)) {
            all_ems = all_ems.max(layout::ems(&entry.text(locale)));
            if let Some(conditional) = entry.conditional {
                write_ems = write_ems.max(layout::ems(&conditional.text().text(locale)).min(SHORT_WRITE_EMS_MAX));
            }
            if let Some(write) = entry.write_label() {
                write_ems = write_ems.max(layout::ems(&write));
                value_ems = value_ems.max(layout::ems(label::value(&write)));
            }
        }
        let has_long_writes = write_ems > SHORT_WRITE_EMS_MAX && !layout.is_terms_only;
        let needed = if !has_long_writes {
            all_ems.max(write_ems)
        } else if layout.is_narrow {
            write_ems.min(NARROW_EMS)
        } else if value_ems > USUAL_EMS {
            LONG_VALUE_EMS
        } else {
            write_ems.min(USUAL_EMS)
        };
        let [narrower @ .., widest] = LABEL_EMS;
        let label_ems = narrower.into_iter().find(|&room| needed <= room).unwrap_or(widest);

        let extent = Extent::of(logs, layout.has_spare_column);
        let oldest = extent.last.saturating_sub(LABELS_MEASURED as u64) / FORGOTTEN_AT_ONCE * FORGOTTEN_AT_ONCE;
        let measured = (oldest.max(extent.first)..=extent.last).filter(|_| has_long_writes);
        Widths {
            extent,
            label_ems,
            has_long_writes,
            cuts_writes: write_ems > label_ems,
            shares: measured
                .map(|index| share_needed(logs, index, label_ems, layout))
                .collect(),
        }
    }

    /// The labels for the rendered `indexes`.
    pub(super) fn labels(&self, logs: &[LogRow], indexes: &[u64]) -> ColumnLabels {
        // While every label is whole, a new write leaves the other rows' properties as they are.
        let writes = if self.cuts_writes {
            write_labels(logs, indexes)
        } else {
            Labels::default()
        };
        ColumnLabels::new(self.label_ems, self.has_long_writes, writes)
    }

    pub(super) fn share(&self, index: u64) -> f64 {
        let nth = index.checked_sub(self.first_measured());
        nth.and_then(|nth| self.shares.get(nth as usize))
            .copied()
            .unwrap_or(1.0)
    }

    /// The least share that a column in sight can have.
    pub(super) fn share_min(&self) -> f64 {
        let shown = self.shares.iter().copied().filter(|&share| share > 0.0);
        shown.fold(1.0, f64::min)
    }

    /// The width of these columns together.
    pub(super) fn sum(&self, Range { start, end }: Range<u64>) -> f64 {
        let measured = self.first_measured().min(end).max(start);
        (measured - start) as f64 + (measured..end).map(|index| self.share(index)).sum::<f64>()
    }

    /// How many of these columns fit into `room`, and their width together. The first counts even if it is too wide.
    pub(super) fn fitting(&self, indexes: impl Iterator<Item = u64>, room: f64) -> (u64, f64) {
        let (mut count, mut used) = (0, 0.0);
        for share in indexes.map(|index| self.share(index)) {
            if used + share > room && used > 0.0 {
                break;
            }
            count += 1;
            used += share;
        }
        (count, used)
    }

    /// The column that begins nearest to an offset from the first column.
    pub(super) fn index_near(&self, offset: f64) -> u64 {
        let mut index = (self.extent.first + offset as u64).min(self.first_measured());
        let mut left = (index - self.extent.first) as f64;
        while left + self.share(index) / 2.0 < offset {
            left += self.share(index);
            index += 1;
        }
        index
    }

    /// Where a column begins.
    pub(super) fn offset(&self, index: u64) -> f64 {
        self.sum(self.extent.first..index)
    }

    fn first_measured(&self) -> u64 {
        self.extent.last + 1 - self.shares.len() as u64
    }
}

/// Whether the latest writes are so long that the table has room for only a few columns.
pub(crate) fn has_long_writes(logs: &[LogRow]) -> bool {
    let latest = logs.iter().flat_map(|row| row.entries.latest(TAIL_ENTRIES as usize));
    latest
        .filter_map(LogEntry::write_label)
        .any(|write| layout::ems(&write) > SHORT_WRITE_EMS_MAX)
}

/// The share that the widest of the servers' entries at an index needs.
fn share_needed(logs: &[LogRow], index: u64, label_ems: f64, Layout { omissions, locale, .. }: Layout) -> f64 {
    if omissions.hides_column(logs, index) {
        return 0.0;
    }
    // A snapshot's block has words too.
    if logs.iter().any(|row| row.first_index == index + 1) {
        return 1.0;
    }
    let has_long_writes = true;
    let labels = ColumnLabels::new(label_ems, has_long_writes, Labels::default());
    let mut entries: Vec<LogEntry> = logs.iter().filter_map(|row| row.entry(index)).collect();
    entries.dedup();
    let needed = entries.iter().map(|entry| labels.ems_needed(entry, locale));
    let needed = needed.fold(EMS_MIN, f64::max);
    (needed.ceil() + PADDING_EMS) / (label_ems + PADDING_EMS)
}
