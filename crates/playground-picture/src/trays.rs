//! Decides which part of its log each tray shows.
//!
//! All trays share their [`Columns`], unless that would leave out what one of them has to show. A tray begins with a
//! compared entry for as long as the comparison is shown. Long writes leave room for few columns, so a tray can also
//! end with its own latest writes.

use std::borrow::Cow;

use playground_model::{LogTail, Scene, TAIL_ENTRIES};

use super::Picture;
use super::cards::clamp_to_row;
use super::columns::Columns;
use super::table::entry_view;
use crate::layout::Rect;

pub(super) struct Tray<'a> {
    pub(super) server: u64,
    pub(super) area: Rect,
    pub(super) columns: Cow<'a, Columns>,
    pub(super) tail: Cow<'a, LogTail>,
    /// The index of the entry that the server compares, or that its own request names.
    pub(super) compared: Option<u64>,
    /// Whether the log reaches the columns, or its missing entry is the point. Otherwise, words say where it ends.
    pub(super) has_slots: bool,
}

impl Tray<'_> {
    pub(super) fn slot(&self, index: u64) -> Option<Rect> {
        self.columns.slot(self.area, index)
    }
}

impl Picture {
    /// The area of a server's tray, if the ring shows logs.
    pub(super) fn tray(&self, server: u64) -> Option<Rect> {
        let seat = self.ring.seat(server);
        let row = seat.card.map(|card| card.log).filter(|log| log.height > 0.0)?;
        let Some(width) = self.tray_width.filter(|&width| width < row.width) else {
            return Some(row);
        };
        let left = clamp_to_row(row, seat.center.x, width) - width / 2.0;
        Some(Rect { left, width, ..row })
    }

    pub(super) fn trays<'a>(&self, scene: &'a Scene, columns: &'a Columns) -> Vec<Tray<'a>> {
        let points_at_index = self.pointed_at(scene).first_index().is_some();
        let tray = |(server, tail): (u64, &'a LogTail)| {
            let comparison = scene.staging.comparison.map(|(comparison, _)| comparison);
            let compared = comparison.and_then(|comparison| comparison.index_in(server));
            let mut tray = Tray {
                server,
                area: self.tray(server)?,
                columns: Cow::Borrowed(columns),
                tail: Cow::Borrowed(tail),
                compared,
                has_slots: columns.shows(tail) || compared.is_some(),
            };
            if let Some(index) = compared
                && tray.slot(index).is_none()
            {
                let tail = tail_from(scene, server, index)?;
                tray.columns = Cow::Owned(self.columns_from(index, &tail, columns, tray.area));
                tray.tail = Cow::Owned(tail);
            } else if compared.is_none() && !points_at_index {
                let due = self.due_writes(scene, tail, columns);
                let shown = |columns: &Columns| {
                    let has_slot = |&&index: &&u64| columns.slot(tray.area, index).is_some();
                    due.iter().take_while(has_slot).count()
                };
                if shown(columns) < due.len() {
                    let own = self.columns_of_writes(scene, tail, &due, columns);
                    if shown(&own) > shown(columns) {
                        tray.columns = Cow::Owned(own);
                        tray.has_slots = true;
                    }
                }
            }
            Some(tray)
        };
        (1..).zip(&scene.activity.tails).filter_map(tray).collect()
    }
}

/// The entries of a server's log from an index on, as many as a tail holds.
fn tail_from(scene: &Scene, server: u64, index: u64) -> Option<LogTail> {
    let row = scene.logs.iter().find(|row| row.server == server)?;
    let last = row.last_index().min(index + TAIL_ENTRIES - 1);
    let entry = |index| {
        let mut entry = entry_view(row, index)?;
        if scene.cluster.shows_only_terms {
            entry.label = "".into();
        }
        Some(entry)
    };
    Some(LogTail::new(row.first_index - 1, last, last, entry))
}
