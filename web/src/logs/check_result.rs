//! The result of a comparison, in a log table that is the main picture. It lies in the receiver's row, beside the
//! compared cell.

use playground_session::model::{Comparison, Verdict};
use playground_text::Locale;
use web_sys::Element;
use yew::prelude::*;

use crate::ui::dom;

/// The space beside the compared cell, which clears its highlight.
const GAP_PX: f64 = 5.0;

/// The result is part of the row's heading, which is always rendered. [`place`] moves it to its cell.
pub(super) fn view(comparison: &Comparison, locale: Locale) -> Html {
    let (class, sign) = match comparison.verdict {
        Verdict::Passes => ("passes", "✓ "),
        Verdict::Fails => ("fails", "✕ "),
        Verdict::IsIgnored => ("ignored", ""),
    };
    let [theirs, mine] = comparison.sides().map(|side| side.value[0].text(locale));
    html! {
        <span class={classes!("check-result", class)} data-slot={comparison.slot().map(|slot| slot.to_string())}>
            // Compared entries are highlighted in their cells instead.
            if comparison.slot().is_none() {
                <span class="in-full">{ format!("{theirs} {} {mine}", comparison.sign()) }</span>
            }
            <b class="in-full">{ sign }{ comparison.result_alone().text(locale) }</b>
            <b class="in-short">{ sign }{ comparison.outcome().text(locale) }</b>
        </span>
    }
}

/// Gives the result the longest wording that has room beside its cell, and moves it there.
pub(super) fn place(scroller: &Element) -> Option<()> {
    let result = dom::find(scroller, ".check-result")?;
    let heading = result.parent_element()?;
    let row = heading.parent_element()?;

    // Distances are measured from the heading's right edge.
    let scale = dom::scale(scroller);
    let origin = dom::bounds(&heading).right();
    let px = |x: f64| (x - origin) / scale;
    let end = px(dom::bounds(scroller).left()) + f64::from(scroller.client_width()) - GAP_PX;
    let slot = result.get_attribute("data-slot");
    let cell = slot.and_then(|slot| dom::find(&row, &format!("[data-index='{slot}']")));
    let (before, after) = cell.as_ref().map(dom::bounds).map_or((0.0, 0.0), |cell| {
        (px(cell.left()) - GAP_PX, (px(cell.right()) + GAP_PX).max(0.0))
    });
    // The entries after the cell are the ones at stake, so the result rather covers earlier ones.
    let next = cell.and_then(|cell| cell.next_element_sibling());
    let has_later_entries = next.is_some_and(|next| dom::find(&next, ".entry").is_some());

    let columns = dom::find_all(scroller, "th.index")
        .into_iter()
        .map(|column| dom::bounds(&column));
    let edges: Vec<f64> = columns
        .flat_map(|column| [px(column.left()), px(column.right())])
        .collect();
    let mut place = 0.0..0.0;
    for wording in ["in-full", "in-short"] {
        result.set_attribute("data-wording", wording).ok()?;
        dom::set_css_number(&result, "--width-pixels", 0.0);
        // It covers whole columns, so that no sliver of an entry is left beside it.
        let own_px = dom::bounds(&result).width() / scale;
        let (start, stop) = (before - own_px, after + own_px);
        let on_left = edges.iter().copied().rfind(|&edge| edge <= start).unwrap_or(start)..before;
        let on_right = after..edges.iter().copied().find(|&edge| edge >= stop).unwrap_or(stop);
        let overhang = (on_right.end - end).max(0.0);
        place = on_right.start - overhang..on_right.end - overhang;

        let places = if has_later_entries {
            [on_left, on_right]
        } else {
            [on_right, on_left]
        };
        if let Some(fitting) = places.into_iter().find(|place| place.start >= 0.0 && place.end <= end) {
            place = fitting;
            break;
        }
    }
    dom::set_css_number(&result, "--width-pixels", place.end - place.start);
    dom::set_css_number(&result, "--left-pixels", place.start);
    Some(())
}
