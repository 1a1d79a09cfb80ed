//! The log table: a row for each server, a column for each index, and the state machine at the end.
//!
//! This module renders the panel and the header, and [`row`] renders each server's log. Logs can have any length, so
//! only the [`Columns`] in and near the visible area are rendered, with a spacer on each side for the rest.
//! [`log_scroll`] tracks which columns those are. The row headings and the state machines stay in place while the
//! entries scroll between them, and [`fit`] makes sure that only whole columns are in sight.

mod check_result;
mod columns;
pub(crate) mod few_entries;
mod fit;
pub(crate) mod focus;
mod label;
pub(crate) mod log_scroll;
mod pointers;
mod row;
mod state;
pub(crate) mod table_key;
pub(crate) mod widths;

use std::rc::Rc;

use playground_session::model::table::{Omissions, StepBack, TableStyle, committed_columns};
use playground_session::model::{Highlight, Layer, Layers, LogRow, Selection, ServerView, Target};
use playground_text::{controls, logs};
use yew::prelude::*;

use crate::logs::columns::Columns;
use crate::logs::focus::index_of;
use crate::logs::log_scroll::scroll_to_end;
use crate::logs::widths::Widths;
use crate::ui::{Intent, Ui, dom};

/// The selector for the table's scroll container.
pub(crate) const SCROLLER: &str = ".logs .scroller";

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) logs: Rc<[LogRow]>,
    /// The servers, in the same order as `logs`.
    pub(crate) servers: Rc<[ServerView]>,
    pub(crate) layers: Layers,
    /// What the author has chosen to hide, such as rows or pointers.
    pub(crate) omissions: Omissions,
    pub(crate) style: TableStyle,
    /// The servers to mark as cut off.
    pub(crate) cut_off: Vec<u64>,
    /// Where the leader has moved a follower's nextIndex back after a rejection.
    pub(crate) steps_back: Vec<StepBack>,
    pub(crate) selection: Selection,
    /// The server that shortcuts apply to.
    pub(crate) marked: Option<u64>,
    /// The index under the pointer or the focus.
    pub(crate) pointed: Option<u64>,
    /// The servers and entries that the author or a caption highlights.
    pub(crate) highlight: Highlight,
    /// Whether a no-op shows only its term, unless it is highlighted or pointed at.
    pub(crate) has_quiet_no_ops: bool,
    pub(crate) columns: Columns,
    pub(crate) widths: Rc<Widths>,
    /// Whether the table is scrolled to its last column. If not, it shows a button that scrolls there.
    pub(crate) at_end: bool,
    /// Whether an entry shows only its term, as in the paper's figures, so that whole logs can be compared.
    pub(crate) is_terms_only: bool,
    /// Whether the headings and the state machines are as narrow as possible.
    pub(crate) is_narrow: bool,
    /// Whether the table gives the results of comparisons, because it is the main picture.
    pub(crate) shows_comparisons: bool,
    /// Whether a click on a server crashes or restarts it, rather than opening its details.
    pub(crate) crashes_servers: bool,
    pub(crate) ui: Ui,
}

/// The panel with the table, which scrolls inside the panel.
pub(crate) fn view(props: &Props) -> Html {
    let Props { logs, servers, ui, .. } = props;
    let (indexes, hidden_columns): (Vec<u64>, Vec<u64>) =
        (props.columns.from..=props.columns.to).partition(|&index| !props.omissions.hides_column(logs, index));
    let labels = Rc::new(props.widths.labels(logs, &indexes));
    let rows = logs
        .iter()
        .zip(servers.iter())
        .filter(|(log, _)| !props.omissions.hides_row(log.server))
        .map(|(log, server)| row::part(props, log, server, &hidden_columns, &labels).keyed(log.server));
    let class = classes!(
        "scroller",
        props.is_terms_only.then_some("terms-only"),
        props.is_narrow.then_some("narrow"),
        props.widths.has_long_writes.then_some("long-writes"),
        has_name_past_end(props).then_some("name-past-end"),
        (!props.at_end).then_some("scrolled-back"),
        (props.style != TableStyle::Pointers).then_some("large-cells"),
        (props.style == TableStyle::CommitSpan).then_some("with-span")
    );
    html! {
        <section class="logs">
            if !props.at_end {
                <button class="to-the-end" onclick={Callback::from(|click| on_go_to_end(&click))}>
                    { logs::to_the_end().text(ui.locale) }
                    <span aria-hidden="true">{ " ⇥" }</span>
                </button>
            }
            <div
                {class}
                data-label-ems={props.widths.label_ems.to_string()}
                tabindex="0"
                role="group"
                aria-label={controls::logs().text(ui.locale)}
                onscroll={ui.on(|_: Event| Intent::LogsScrolled)}
                onpointerover={ui.on(|event: PointerEvent| Intent::PointAtLogIndex(index_under(&event)))}
                onpointerleave={ui.on(|_: PointerEvent| Intent::PointAtLogIndex(None))}
                onfocusin={ui.on(|event: FocusEvent| Intent::LogsFocused(index_under(&event)))}
                onfocusout={ui.on(|_: FocusEvent| Intent::PointAtLogIndex(None))}
            >
                <table>
                    <thead>{ header(props, &indexes) }</thead>
                    <tbody>{ for rows }</tbody>
                    if props.style == TableStyle::CommitSpan {
                        { pointers::commit_span(committed_columns(logs, &indexes), ui.locale) }
                    }
                </table>
            </div>
        </section>
    }
}

/// Whether a pointer's name needs room after the last column. The room decides which columns are in sight, so this must
/// not depend on them.
fn has_name_past_end(props: &Props) -> bool {
    /// The narrowest columns are less than half as wide as a name.
    const COLUMNS_PER_NAME: u64 = 3;
    let rows = props.logs.iter().zip(props.servers.iter());
    rows.filter(|(log, _)| !props.omissions.hides_row(log.server))
        .flat_map(|(log, server)| row::all_pointers(log, server, props))
        .any(|pointer| !pointer.has_name_on_left() && pointer.index + COLUMNS_PER_NAME > props.widths.extent.last)
}

fn header(props: &Props, indexes: &[u64]) -> Html {
    let Props {
        columns, widths, ui, ..
    } = props;
    let term_legend = if props.is_terms_only {
        logs::numbers_are_terms()
    } else {
        controls::term_key()
    };
    let state_heading = if props.is_narrow {
        logs::state_in_short()
    } else {
        logs::state()
    };
    let heading = |&index: &u64| {
        let is_highlighted = props.highlight.has(Target::Index(index));
        let class = classes!("index", is_highlighted.then_some("spot-column"));
        html! {
            <th key={columns.keys.key(index)} {class} scope="col" data-column={index.to_string()}>
                if widths.has_long_writes { { strut(widths.share(index)) } }
                { index }
            </th>
        }
    };
    html! {
        <tr>
            <th class="corner">
                if widths.has_long_writes { { strut(1.0) } }
                <span>{ logs::index_axis().text(ui.locale) }</span>
                if props.layers.has(Layer::Key) || !props.is_terms_only {
                    <small aria-hidden="true">{ term_legend.text(ui.locale) }</small>
                }
            </th>
            <td class="left-out">{ strut(widths.offset(columns.from)) }</td>
            <>{ for indexes.iter().map(heading) }</>
            <td class="left-out">{ strut(widths.sum(columns.to + 1..widths.extent.last + 1)) }</td>
            <td class="filler"></td>
            <th class="state" scope="col">{ state_heading.text(ui.locale) }</th>
        </tr>
    }
}

/// Makes its cell as wide as this many full columns.
fn strut(columns: f64) -> Html {
    html! { <svg class="strut" width={format!("{columns:.4}em")} height="1" aria-hidden="true" /> }
}

/// The index under the pointer or the focus.
fn index_under(event: &Event) -> Option<u64> {
    dom::target(event).as_ref().and_then(index_of)
}

/// Scrolls to the end. `LogScroll` then moves the focus off the button.
fn on_go_to_end(click: &MouseEvent) {
    let panel = dom::closest(click, ".logs");
    if let Some(Ok(Some(scroller))) = panel.map(|panel| panel.query_selector(".scroller")) {
        scroll_to_end(&scroller);
    }
}
