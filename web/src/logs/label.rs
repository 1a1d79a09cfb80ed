//! The entries' labels, such as `x=1`, fitted to a full column. A column is narrower only if they fit it too.

use playground_session::layout;
use playground_session::model::label::{Conditional, Labels, is_cut};
use playground_session::model::{LogEntry, NO_OP_LABEL};
use playground_text::{Locale, Text, controls, picture};
use yew::prelude::*;

/// The room for a label in the narrowest column, in em.
pub(super) const EMS_MIN: f64 = 3.0;
/// The width of an entry's second line, which is smaller and not bold, relative to the same text in the first.
const SMALL_SHARE: f64 = 0.85;

/// The width of a table's labels, and the writes that have to be told apart in it.
#[derive(PartialEq)]
pub(super) struct ColumnLabels {
    ems: f64,
    has_long_writes: bool,
    writes: Labels,
}

impl ColumnLabels {
    /// Labels for columns with room for `ems`, which tell these `writes` apart.
    pub(super) fn new(ems: f64, has_long_writes: bool, writes: Labels) -> ColumnLabels {
        ColumnLabels {
            ems,
            has_long_writes,
            writes,
        }
    }

    /// An entry's label. A no-op's dash would look like a minus sign before the term.
    pub(super) fn view(&self, entry: &LogEntry, locale: Locale) -> Html {
        let text = entry.text(locale);
        if entry.change.is_some() {
            return html! { <b class={(layout::ems(&text) > EMS_MIN).then_some("long")}>{ &*text }</b> };
        }
        if &*text == NO_OP_LABEL {
            return html! { <b class="no-op">{ controls::no_op().text(locale) }</b> };
        }
        let has_failed = entry.conditional == Some(Conditional::Failed);
        html! { <b class={has_failed.then_some("failed")}>{ self.writes.fit(&text, |text| self.fits(text)) }</b> }
    }

    /// Both lines of a write whose key has to go below its value.
    pub(super) fn two_line_view(&self, entry: &LogEntry, locale: Locale) -> Option<Html> {
        let [value, key] = self.two_lines(entry, locale)?;
        Some(html! { <><b>{ value }</b><small>{ key }</small></> })
    }

    /// The room in em that shows as much of an entry as a full column does.
    pub(super) fn ems_needed(&self, entry: &LogEntry, locale: Locale) -> f64 {
        let [first, second] = self.two_lines(entry, locale).unwrap_or_else(|| {
            let remark = remark(entry).map(|remark| remark.text(locale));
            [entry.text(locale).to_string(), remark.unwrap_or_default()]
        });
        // In a lecture, a retry has both lines side by side.
        if is_cut(&first) || is_cut(&second) || entry.is_copy {
            return self.ems;
        }
        let needed = layout::ems(&first).max(layout::ems(&second) * SMALL_SHARE);
        needed.min(self.ems)
    }

    fn two_lines(&self, entry: &LogEntry, locale: Locale) -> Option<[String; 2]> {
        if !self.has_long_writes || entry.change.is_some() || remark(entry).is_some() {
            return None;
        }
        let term = (entry.term > 0).then(|| picture::term_in_short(entry.term).text(locale));
        let fits = |text: &str| self.fits(text);
        let small_fits = |text: &str| layout::ems(text) * SMALL_SHARE <= self.ems;
        self.writes
            .fit_in_two_lines(&entry.label, term.as_deref(), fits, small_fits)
    }

    fn fits(&self, text: &str) -> bool {
        layout::ems(text) <= self.ems
    }
}

/// What an entry says in place of its term.
pub(super) fn remark(entry: &LogEntry) -> Option<Text> {
    if entry.is_copy {
        return Some(picture::retried());
    }
    entry.conditional.map(Conditional::text)
}
