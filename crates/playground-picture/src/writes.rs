//! Decides how much room the ring gives to the label of a write. [`Labels`] then decides what to write there.
//!
//! Writes such as `x=1` are *short*, and always whole. Once a picture has a longer one, it saves room for the values:
//! no-ops become narrow, and a key that all writes share is named once, in the footer.

use playground_model::label::{self, Labels};
use playground_model::{EntryView, LogTail, Scene};
use playground_text::picture as words;

use super::columns::{DOTS_WIDTH, GAP};
use super::entry::{PADDING, chip_size_min};
use super::footer::key_area;
use super::glyph::Glyph;
use super::{Picture, key_font};
use crate::layout::{Detail, Font};
use crate::palette::INK;

/// The width of a short label, in multiples of the font size. That is six digits.
const SHORT_EMS_MAX: f64 = 3.4;
/// The room for a label on a message or in a note, unless its value alone needs more.
const NAME_WIDTH: f64 = 84.0;
/// The sentence that names a shared key takes at most this share of the footer.
const SHARED_KEY_SHARE_MAX: f64 = 0.7;

/// How the writes in the trays are labeled.
#[derive(Clone, Debug, Default)]
pub(super) struct TrayLabels {
    pub(super) labels: Labels,
    pub(super) are_long: bool,
    /// The width of a write's column that leaves room for the write before it.
    paired_width: f64,
}

impl Picture {
    pub(super) fn tray_labels(&self, scene: &Scene) -> TrayLabels {
        if scene.write_labels().all(is_short) {
            return TrayLabels {
                paired_width: self.lone_width(),
                ..TrayLabels::default()
            };
        }
        let mut labels: Labels = scene.write_labels().map(Into::into).collect();
        let mut widths: Vec<f64> = labels.iter().map(|label| self.entry_width(label)).collect();
        widths.sort_by(|one, other| other.total_cmp(one));
        let paired_width = |between: f64| {
            let room = self.pair_room() - between;
            (room - widths.get(1).unwrap_or(&0.0)).max(room / 2.0).floor()
        };

        let (no_op_width, _) = chip_size_min(self.ring.detail, 1);
        let has_footer = self.ring.detail > Detail::Mini && key_area(&self.ring).height > 0.0;
        // The decision holds for the whole story, so it allows for an election between two writes.
        if has_footer && self.ring.spec.has_logs && widths[0] > paired_width(no_op_width + GAP) {
            labels.name_shared_key();
        }
        let is_interrupted = !scene.hides_no_ops() && scene.activity.tails.iter().any(has_no_op_after_write);
        TrayLabels {
            labels,
            are_long: true,
            paired_width: paired_width(if is_interrupted { no_op_width + GAP } else { 0.0 }),
        }
    }

    /// The widest that a write's column can be. Two writes share a tray if that keeps their values whole, except in
    /// a narrow picture, where one whole write says more than two whose keys are cut.
    pub(super) fn write_width_max(&self, entry: &EntryView, style: &TrayLabels) -> f64 {
        let value_width = self.value_width(entry);
        let prefers_pairs = self.ring.spec.is_wide() || style.labels.named_key().is_some();
        if prefers_pairs && self.fits_in_pair(entry) {
            style.paired_width.max(value_width).min(self.lone_width())
        } else if self.ring.spec.is_wide() && value_width > self.lone_width() && style.labels.iter().nth(1).is_some() {
            // The value is cut anyway, so it leaves room for the one before it.
            style.paired_width.min(self.pair_room() / 2.0).floor()
        } else {
            self.lone_width()
        }
    }

    /// Whether a write's whole value leaves half of a tray to another write.
    pub(super) fn fits_in_pair(&self, entry: &EntryView) -> bool {
        self.value_width(entry) <= self.pair_room() / 2.0
    }

    /// The other writes that a label has to be told from, unless it fits whole and needs no comparison.
    pub(super) fn labels_unless(&self, scene: &Scene, fits_whole: bool) -> Labels {
        if fits_whole {
            Labels::default()
        } else {
            self.tray_labels(scene).labels
        }
    }

    /// The label of a write, or the key of a read, for use on a message or in a note.
    pub(super) fn write_name(&self, scene: &Scene, label: &str) -> String {
        let font = self.ring.metrics().note;
        let fits = |room: f64| move |text: &str| font.width(text) <= room;
        let labels = self.labels_unless(scene, fits(NAME_WIDTH)(label));
        labels
            .fit_with_whole_value(label, fits(NAME_WIDTH))
            .unwrap_or_else(|| labels.fit(label, fits(self.ring.card_width)))
    }

    /// The value of a long write alone, if that tells it from the other writes.
    pub(super) fn shortest_write_name(&self, scene: &Scene, label: &str) -> Option<String> {
        if is_short(label) {
            return None;
        }
        let value = label::value(label);
        self.tray_labels(scene)
            .labels
            .fit_with_whole_value(label, |text| text == value)
    }

    /// The footer's sentence that names the key of all writes, if the labels leave it out.
    pub(super) fn shared_key_glyph(&self, style: &TrayLabels) -> Option<Glyph> {
        let font = key_font(&self.ring);
        let sentence = |key: &str| self.localize(&words::each_write_sets(key));
        let room = SHARED_KEY_SHARE_MAX * key_area(&self.ring).width;
        let key = Labels::default().fit(style.labels.named_key()?, |key| font.width(&sentence(key)) <= room);
        Some(Glyph::plain_text(sentence(&key), font, INK))
    }

    /// The least width of a chip with a write's whole value, and with the remark on its condition.
    pub(super) fn value_width(&self, entry: &EntryView) -> f64 {
        let remark = entry.conditional.map(|conditional| self.localize(&conditional.text()));
        let remark_width = self.ring.metrics().note.width(&remark.unwrap_or_default()).ceil() + 1.0;
        self.entry_width(label::value(&entry.label)).max(remark_width + PADDING)
    }

    fn entry_width(&self, text: &str) -> f64 {
        (self.ring.metrics().entry.width(text) + PADDING).ceil()
    }

    /// The room for a column that is alone in its tray, with dots on both sides.
    fn lone_width(&self) -> f64 {
        (self.tray_room() - 2.0 * DOTS_WIDTH).floor()
    }

    /// The room for the last two columns together.
    fn pair_room(&self) -> f64 {
        self.tray_room() - DOTS_WIDTH - GAP
    }
}

pub(super) fn is_short(label: &str) -> bool {
    Font::bold(1.0).width(label) <= SHORT_EMS_MAX
}

fn has_no_op_after_write(tail: &LogTail) -> bool {
    let mut from_first_write = tail.entries.iter().skip_while(|entry| !entry.is_write());
    from_first_write.any(EntryView::is_no_op)
}
