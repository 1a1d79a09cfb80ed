//! A server's state machine, shown as key-value pairs at the end of its row in the log table.

use playground_session::layout;
use playground_session::model::LogRow;
use playground_session::model::label::Labels;
use playground_text::{Locale, logs};
use yew::prelude::*;

/// At most this many key-value pairs of a state machine are shown, and one in a narrow table.
const PAIRS_MAX: usize = 4;
const PAIRS_MAX_NARROW: usize = 1;
/// The maximum total width of the pairs, in em.
const PAIRS_EMS_MAX: f64 = 14.5;
/// The width of one pair in a narrow table, which is enough for ten digits.
const NARROW_PAIR_EMS_MAX: f64 = 7.0;
/// The gap after each pair.
const GAP_EMS: f64 = 0.8;
/// The width of a count such as "+3".
const OMITTED_COUNT_EMS: f64 = 2.0;

/// A key and its value, as text.
struct Pair {
    text: String,
    /// Whether the leader has another value for this key.
    differs: bool,
}

/// As many pairs as fit, followed by a count of the others.
pub(super) fn view(row: &LogRow, is_narrow: bool, locale: Locale) -> Html {
    if row.crashed {
        // A crash loses the state machine. The tooltip says how it will be rebuilt; index 0 means no snapshot.
        let after_restart = match row.snapshot_index {
            0 => logs::rebuilt_from_log(),
            last => logs::rebuilt_from_snapshot(last),
        };
        let title = after_restart.text(locale);
        return html! { <span class="empty" {title}>{ logs::state_down().text(locale) }</span> };
    }

    let pairs: Vec<Pair> = row
        .values()
        .map(|value| Pair {
            text: value.text.text(locale),
            differs: value.differs,
        })
        .collect();
    if pairs.is_empty() {
        return html! { <span class="empty">{ logs::state_empty().text(locale) }</span> };
    }

    let fitting_count = (1..=PAIRS_MAX).rev().find(|&count| fits_column(&pairs, count));
    let shown = fitting_count.unwrap_or(1);
    let ems_max = if is_narrow {
        NARROW_PAIR_EMS_MAX
    } else {
        PAIRS_EMS_MAX - GAP_EMS - OMITTED_COUNT_EMS
    };
    let labels: Labels = pairs.iter().take(shown).map(|pair| pair.text.as_str().into()).collect();
    let fitted = |pair: &Pair| labels.fit(&pair.text, |text| layout::ems(text) <= ems_max);
    html! {
        <div class="pairs">
            { for pairs.iter().take(shown).map(|pair| pair_view(pair, fitted(pair), locale)) }
            // The count is rendered for both a narrow and a wide table. The style sheet picks one.
            { omitted_count(&pairs, PAIRS_MAX_NARROW, "than-few") }
            { omitted_count(&pairs, shown, "than-many") }
        </div>
    }
}

/// A count such as "+3" for the pairs after the first `shown`, which its tooltip lists.
fn omitted_count(pairs: &[Pair], shown: usize, class: &'static str) -> Option<Html> {
    if pairs.len() <= shown {
        return None;
    }
    let omitted = &pairs[shown..];
    let title = omitted.iter().map(|pair| &*pair.text).collect::<Vec<_>>().join(", ");
    let any_differs = omitted.iter().any(|pair| pair.differs);
    let class = classes!("more", class, any_differs.then_some("differs"));
    Some(html! { <span {class} role="img" {title}>{ format!("+{}", omitted.len()) }</span> })
}

/// Whether the first `shown` pairs fit into their column.
fn fits_column(pairs: &[Pair], shown: usize) -> bool {
    let count_ems = if shown < pairs.len() { OMITTED_COUNT_EMS } else { 0.0 };
    let widths = pairs.iter().take(shown).map(|pair| layout::ems(&pair.text) + GAP_EMS);
    widths.sum::<f64>() + count_ems <= PAIRS_EMS_MAX
}

fn pair_view(Pair { text, differs }: &Pair, fitted: String, locale: Locale) -> Html {
    let remark = differs.then(|| logs::value_differs().text(locale));
    let title = match &remark {
        Some(remark) => format!("{text}: {remark}"),
        None => text.clone(),
    };
    html! {
        <span class={classes!("pair", differs.then_some("differs"))} {title}>
            { fitted }
            if let Some(remark) = remark { <span class="unseen">{ " (" }{ remark }{ ")" }</span> }
        </span>
    }
}
