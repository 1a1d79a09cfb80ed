//! The log table: a row for each server, a column for each index, and the state machine at the end.

pub(crate) mod few_entries;
pub(crate) mod log_scroll;
pub(crate) mod table_key;

use std::rc::Rc;

use playground_text::{Locale, Text, controls, logs, ring};
use raft_playground::layout;
use raft_playground::model::{Highlight, LogEntry, LogRow, NO_OP_LABEL, Role, Selection, ServerView, Target, prose};
use raft_playground::palette::term_class;
use raft_playground::session::Action;
use raft_playground::view::Layers;
use web_sys::Element;
use yew::prelude::*;

use crate::logs::log_scroll::{Columns, go_to_end, index_of};
use crate::ring::server::role_class;
use crate::ui::{Intent, Part, Ui, dom};

/// The longest label, in bytes, that fits in a normal column beside a one-digit term.
const LABEL_LEN_MAX: usize = 4;
/// The longest label that fits on two lines of a wide column.
const WIDE_LABEL_LEN_MAX: usize = 19;
/// Wider labels, in em, get two lines.
const LABEL_EMS_MAX: f64 = 4.0;
/// A figure's columns fit their labels on one line. These are the widths that `figure.css` has, in em.
const FIGURE_LABEL_EMS: [f64; 5] = [3.0, 5.0, 7.0, 10.0, 14.0];
/// Only this many labels at the end of each log count toward the column width.
const LABELS_MEASURED: usize = 100;
/// At most this many key-value pairs of a state machine are shown, and one on a phone, where the logs need the space.
const PAIRS_MAX: usize = 4;
const PAIRS_MAX_PHONE: usize = 1;
/// The maximum total width of the pairs, in em.
const PAIRS_EMS_MAX: f64 = 13.0;
/// The gap after a pair, and the width of the count of omitted pairs.
const GAP_EMS: f64 = 0.8;
const MORE_EMS: f64 = 2.0;

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) logs: Rc<[LogRow]>,
    pub(crate) servers: Rc<[ServerView]>,
    pub(crate) layers: Layers,
    pub(crate) selection: Selection,
    /// The server that shortcuts apply to.
    pub(crate) marked: Option<u64>,
    /// The index under the pointer or the focus.
    pub(crate) pointed: Option<u64>,
    /// The servers and entries that the author or a caption highlights.
    pub(crate) highlight: Highlight,
    pub(crate) columns: Columns,
    pub(crate) at_end: bool,
    /// Whether an entry shows only its term, as in the paper's figures, so that whole logs can be compared.
    pub(crate) is_terms_only: bool,
    pub(crate) ui: Ui,
}

/// The panel with the table, which scrolls inside the panel.
pub(crate) fn view(props: &Props) -> Html {
    let Props { logs, servers, ui, .. } = props;
    let (selected, selected_index) = match props.selection {
        Selection::Entry { server, index, .. } => (Some(server), Some(index)),
        _ => (props.marked, None),
    };
    let columns = props.columns;
    let entries = logs.iter().flat_map(|row| row.entries.latest(LABELS_MEASURED));
    let (longest, ems) = entries.fold((0, 0.0_f64), |(longest, ems), entry| {
        let label = label_text(&entry, ui.locale);
        let len = label.len() + entry.term.checked_ilog10().unwrap_or(0) as usize;
        (longest.max(len), ems.max(layout::ems(&label)))
    });
    let [narrower @ .., widest] = FIGURE_LABEL_EMS;
    let label_ems = narrower.into_iter().find(|&room| ems <= room).unwrap_or(widest);
    let width = match longest {
        _ if props.is_terms_only => Some("terms-only"),
        ..=LABEL_LEN_MAX => None,
        len if len <= WIDE_LABEL_LEN_MAX => Some("wide"),
        _ => Some("widest"),
    };
    html! {
        <section class="logs">
            if !props.at_end {
                <button class="to-the-end" onclick={Callback::from(|click| on_go_to_end(&click))}>{ logs::to_the_end().text(ui.locale) }<span aria-hidden="true">{ " ⇥" }</span></button>
            }
            <div class={classes!("scroller", width)} data-label-ems={label_ems.to_string()} tabindex="0" role="group"
                aria-label={controls::logs().text(ui.locale)} onscroll={ui.on(|_: Event| Intent::LogsScrolled)}
                onpointerover={ui.on(|event: PointerEvent| Intent::PointAtLogIndex(index_under(&event)))}
                onpointerleave={ui.on(|_: PointerEvent| Intent::PointAtLogIndex(None))}
                onfocusin={ui.on(|event: FocusEvent| Intent::LogsFocused(index_under(&event)))}
                onfocusout={ui.on(|_: FocusEvent| Intent::PointAtLogIndex(None))}>
                <table>
                    <thead>
                        <tr>
                            <th class="corner"><span>{ controls::logs().text(ui.locale) }</span><small aria-hidden="true">{ controls::term_key().text(ui.locale) }</small></th>
                            { left_out(columns.before) }
                            <>{ for (columns.from..=columns.to).map(|index| html! { <th key={columns.keys.key(index)} class={classes!("index", props.highlight.has(Target::Index(index)).then_some("spot-column"))} scope="col" data-column={index.to_string()}>{ index }</th> }) }</>
                            { left_out(columns.after) }
                            <td class="filler"></td>
                            <th class="state" scope="col">{ logs::state().text(ui.locale) }</th>
                        </tr>
                    </thead>
                    <tbody>
                        { for logs.iter().zip(servers.iter()).map(|(row, server)| Part::new(self::row, RowProps {
                            row: row.clone(),
                            role: server.role,
                            name: server.name.clone(),
                            title: props.layers.shows_title(server.role).then(|| server.title()),
                            note: server.note.as_ref().map(|note| prose::plain(note, ui.locale.names)),
                            term: server.term,
                            // A row only needs `ends_before`. Zeroing `visible_from` saves re-renders.
                            columns: Columns { visible_from: 0, ..columns },
                            ends_before: columns.ends_before(row),
                            selected: selected == Some(row.server),
                            selected_index: selected_index.filter(|_| selected == Some(row.server)),
                            lit: props.pointed.or(selected_index),
                            highlight: props.highlight.clone(),
                            ui: ui.clone(),
                        }).keyed(row.server)) }
                    </tbody>
                </table>
            </div>
        </section>
    }
}

/// A spacer for the columns that are not rendered. One `em` is the width of a column.
fn left_out(columns: u64) -> Html {
    html! { <td class="left-out"><svg width={format!("{columns}em")} height="1" aria-hidden="true" /></td> }
}

/// The index under the pointer or the focus.
fn index_under(event: &Event) -> Option<u64> {
    dom::target(event).as_ref().and_then(index_of)
}

/// Moves the focus by this many columns and rows, skipping rows that have no entry there.
pub(crate) fn focus_next(target: &Element, columns: i64, rows: i64) {
    let (Some(index), Ok(Some(mut row))) = (index_of(target), target.closest("tr")) else {
        return;
    };
    let selector = format!("[data-index='{}'] .entry", index.wrapping_add_signed(columns));
    loop {
        let next = match rows {
            0 => Some(row.clone()),
            1.. => row.next_element_sibling(),
            _ => row.previous_element_sibling(),
        };
        let Some(next) = next else { return };
        row = next;
        if let Ok(Some(entry)) = row.query_selector(&selector) {
            // For horizontal moves, `LogScroll` scrolls once the table is rendered.
            return match rows {
                0 => dom::focus_without_scrolling(&entry),
                _ => dom::focus(&entry),
            };
        }
        if rows == 0 {
            return;
        }
    }
}

/// Scrolls to the end. `LogScroll` then moves the focus off the button.
fn on_go_to_end(click: &MouseEvent) {
    let panel = dom::closest(click, ".logs");
    if let Some(Ok(Some(scroller))) = panel.map(|panel| panel.query_selector(".scroller")) {
        go_to_end(&scroller);
    }
}

#[derive(PartialEq)]
pub(crate) struct RowProps {
    row: LogRow,
    role: Role,
    name: Text,
    title: Option<Text>,
    note: Option<String>,
    term: u64,
    columns: Columns,
    /// The log's last index, if it has scrolled out of sight.
    ends_before: Option<u64>,
    selected: bool,
    /// The index whose entry is selected in this row.
    selected_index: Option<u64>,
    /// The hovered or focused index, which is highlighted in every row.
    lit: Option<u64>,
    highlight: Highlight,
    ui: Ui,
}

pub(crate) fn row(props: &RowProps) -> Html {
    let RowProps { row, columns, ui, .. } = props;
    let server = row.server;
    let on_select = ui.click(Action::Select(Selection::Server(server)));
    let class = classes!(role_class(props.role), props.selected.then_some("selected"));
    let facts = logs::log_facts(row.last_index(), row.commit_index);
    let name = props.name.text(ui.locale);
    let title = props
        .title
        .as_ref()
        .map(|title| title.text(ui.locale))
        .unwrap_or_default();
    let mut label = facts.text(ui.locale);
    if let Some(progress) = progress(row) {
        label = format!("{label}. {}", progress.text(ui.locale));
    }
    let heading = match &props.note {
        Some(note) => format!("{name} {title} {note}"),
        None => format!("{name} {title}"),
    };
    html! {
        <tr {class}>
            <th class={classes!("who", term_class(props.term))} scope="row" aria-label={heading} aria-description={label} onclick={on_select.clone()}>
                <span class={classes!("name", props.highlight.has(Target::Server(server)).then_some("spot"))}>{ name }</span>
                <span class="role">{ title }</span>
                if let Some(note) = &props.note { <span class="remark">{ note }</span> }
                // Otherwise the row would look empty.
                if let Some(last) = props.ends_before {
                    <span class="ends">{ "← " }{ logs::ends_at(last).text(ui.locale) }</span>
                }
            </th>
            <td class="left-out"></td>
            { snapshot(props) }
            // The cells get their own fragment, because Yew ignores a list's keys if any element lacks one. With keys,
            // the cells keep their elements when columns are added or removed.
            <>{ for (columns.from.max(row.first_index)..=columns.to).map(|index| cell(props, index)) }</>
            <td class="left-out"></td>
            <td class="filler"></td>
            // A click opens the server's details, which show the whole state machine.
            <td class="state" onclick={on_select}>{ state(row, ui.locale) }</td>
        </tr>
    }
}

/// What the leader knows about this server's log.
fn progress(row: &LogRow) -> Option<Text> {
    row.progress.map(|progress| match progress.match_index {
        0 => logs::progress_without_match(row.server, progress.next_index),
        match_index => logs::progress(row.server, match_index, progress.next_index),
    })
}

/// The cell for one index, with its entry and marks.
fn cell(props: &RowProps, index: u64) -> Html {
    let (row, locale) = (&props.row, props.ui.locale);
    let offset = index.checked_sub(row.first_index);
    let entry = offset.and_then(|offset| row.entries.get(usize::try_from(offset).ok()?));
    let marks = marks(row, index, locale);
    let class = classes!(
        "entry-cell",
        (props.lit == Some(index)).then_some("lit"),
        highlight_class(&props.highlight, row.server, index),
        is_in_snapshot(row, index).then_some("in-snapshot"),
        marks.as_ref().map(|_| "marked")
    );
    html! {
        <td key={props.columns.keys.key(index)} {class} data-index={index.to_string()}>
            if let Some(entry) = entry { { entry_button(&entry, index, props) } }
            { marks }
        </td>
    }
}

/// A highlighted column has one outline, and a single entry has its own.
fn highlight_class(highlight: &Highlight, server: u64, index: u64) -> Option<&'static str> {
    let is_single = highlight.has(Target::Entry { server, index });
    let in_column = highlight.has(Target::Index(index)).then_some("spot-column");
    is_single.then_some("spot").or(in_column)
}

/// One block for all compacted entries, as wide as their rendered columns.
fn snapshot(props: &RowProps) -> Html {
    let (row, Columns { from, to, .. }, locale) = (&props.row, props.columns, props.ui.locale);
    let last = row.first_index - 1;
    let (Some(term), true) = (row.snapshot_term, from <= last) else {
        return Html::default();
    };
    let rendered_to = to.min(last);
    let title = logs::snapshot_of(last, term).text(locale);
    html! {
        <td key={0} class="entry-cell compacted marked" colspan={(rendered_to + 1 - from).to_string()}>
            <span class={classes!("entry", "snapshot", "committed", term_class(term))} role="img" aria-label={title.clone()} {title}>
                <b>{ "1–" }{ last }</b>
                <small>{ logs::snapshot().text(locale) }</small>
            </span>
            if rendered_to == last { { marks(row, last, locale) } }
        </td>
    }
}

/// The marks at an index: lastApplied, matchIndex and nextIndex.
fn marks(row: &LogRow, index: u64, locale: Locale) -> Option<Html> {
    // Progress is only marked if the follower lags behind the leader.
    let progress = row.lag();
    let applied = index == row.commit_index && index <= row.last_index() && !row.crashed;
    // The dot sits on the right border of the last matching entry, or before the first entry if none matches.
    let matches = progress.is_some_and(|progress| progress.match_index == index);
    let matches_none = progress.is_some_and(|progress| progress.match_index == 0) && index == 1;
    let next = progress.is_some_and(|progress| progress.next_index == index);
    if !(applied || matches || matches_none || next) {
        return None;
    }
    // Screen readers get the same text from the row's heading.
    let title = || self::progress(row).map(|progress| progress.text(locale));
    Some(html! {
        <>
            if applied { <span class="applied-bar" title={ring::legend_applied().text(locale)}></span> }
            if matches || matches_none {
                <svg class={classes!("match", matches_none.then_some("none"))} viewBox="0 0 10 10" aria-hidden="true">
                    <title>{ title() }</title>
                    <circle class="match-dot" cx="5" cy="5" r="4.2" />
                </svg>
            }
            if next {
                <svg class="next" viewBox="0 0 12 10" aria-hidden="true">
                    <title>{ title() }</title>
                    <path class="next-mark" d="M6 1L10.8 9H1.2Z" />
                </svg>
            }
        </>
    })
}

/// Whether the snapshot includes an entry that is still in the log.
fn is_in_snapshot(row: &LogRow, index: u64) -> bool {
    (row.first_index..=row.snapshot_index).contains(&index)
}

fn entry_button(entry: &LogEntry, index: u64, props: &RowProps) -> Html {
    let (row, locale) = (&props.row, props.ui.locale);
    let (server, crashed) = (row.server, row.crashed);
    let term = entry.term;
    let differs = row.differs(index);
    let class = classes!(
        "entry",
        term_class(term),
        if entry.committed { "committed" } else { "uncommitted" },
        (!entry.durable).then_some("not-durable"),
        entry.is_copy.then_some("copy"),
        differs.then_some("differs"),
        (props.selected_index == Some(index)).then_some("asked")
    );
    // One tab stop per log: the selected entry, or else the last one. The arrow keys reach the others.
    let is_tab_stop = index == props.selected_index.unwrap_or_else(|| row.last_index());
    let on_click = props.ui.click(Action::Select(Selection::Entry { server, index, term }));
    let state = match entry.committed {
        _ if crashed => logs::kept_on_disk(),
        true => logs::committed(),
        false => logs::uncommitted(),
    };
    let state = if entry.durable { state } else { logs::not_durable(state) };
    let mut title = logs::entry_facts(index, row.entries.name(index), term, state).text(locale);
    if differs {
        title = title + " " + &logs::differs().text(locale);
    }
    if is_in_snapshot(row, index) {
        title = title + " " + &logs::in_snapshot_too().text(locale);
    }
    html! {
        <button {class} tabindex={if is_tab_stop { "0" } else { "-1" }} aria-label={title.clone()} {title} onclick={on_click}>
            { label(entry, locale) }
            if term > 0 { <small class="of-term">{ term }</small> }
        </button>
    }
}

/// An entry's label. A no-op's dash would look like a minus sign before the term.
fn label(entry: &LogEntry, locale: Locale) -> Html {
    match &*label_text(entry, locale) {
        NO_OP_LABEL => html! { <b class="no-op">{ controls::no_op().text(locale) }</b> },
        label if layout::ems(label) <= LABEL_EMS_MAX => html! { <b>{ label }</b> },
        label => {
            html! { <b class="long">{ for label.split_inclusive(['→', '+', '=']).map(|piece| html! { <>{ piece }<wbr /></> }) }</b> }
        }
    }
}

fn label_text(entry: &LogEntry, locale: Locale) -> Rc<str> {
    match entry.change {
        Some(change) => change.text().text(locale).into(),
        None => Rc::clone(&entry.label),
    }
}

fn state(row: &LogRow, locale: Locale) -> Html {
    if row.crashed {
        let after_restart = match row.snapshot_index {
            0 => logs::rebuilt_from_log(),
            last => logs::rebuilt_from_snapshot(last),
        };
        return html! { <span class="empty" title={after_restart.text(locale)}>{ logs::state_down().text(locale) }</span> };
    }
    if row.state.is_empty() {
        return html! { <span class="empty">{ logs::state_empty().text(locale) }</span> };
    }
    let pair_text = |(key, value): &(Rc<str>, Rc<str>)| format!("{key} {value}");
    let fits = |&shown: &usize| fit(&row.state, shown);
    let shown = (1..=PAIRS_MAX).rev().find(fits);
    let is_long = shown.is_none();
    let shown = shown.unwrap_or(1);
    // The count is rendered twice, once for phones and once for wider screens. The style sheet picks one.
    let more = |class: &'static str, shown: usize| {
        let more = row.state.get(shown..).filter(|more| !more.is_empty())?;
        let title = more.iter().map(pair_text).collect::<Vec<_>>().join(", ");
        let class = classes!("more", class);
        Some(html! { <span {class} role="img" {title}>{ format!("+{}", more.len()) }</span> })
    };
    html! {
        <div class={classes!("pairs", is_long.then_some("long"))}>
            { for row.state.iter().take(shown).map(|pair| self::pair(row, pair, pair_text(pair), locale)) }
            { more("than-few", PAIRS_MAX_PHONE) }
            { more("than-many", shown) }
        </div>
    }
}

/// Whether the first `shown` pairs fit into their column.
fn fit(pairs: &[(Rc<str>, Rc<str>)], shown: usize) -> bool {
    let ems = |(key, value): &(Rc<str>, Rc<str>)| layout::ems(key) + layout::ems(" ") + layout::ems(value) + GAP_EMS;
    let more = if shown < pairs.len() { MORE_EMS } else { 0.0 };
    pairs.iter().take(shown).map(ems).sum::<f64>() + more <= PAIRS_EMS_MAX
}

/// A key and its value, highlighted if the leader's value is different.
fn pair(row: &LogRow, (key, value): &(Rc<str>, Rc<str>), text: String, locale: Locale) -> Html {
    let is_different = row.differing_keys.contains(key);
    let differs = is_different.then(|| logs::value_differs().text(locale));
    let title = match &differs {
        Some(differs) => format!("{text}: {differs}"),
        None => text,
    };
    html! {
        <span class={classes!("pair", differs.is_some().then_some("differs"))} {title}>
            <b>{ &**key }</b>{ " " }<span class="value">{ &**value }</span>
            if let Some(differs) = differs { <span class="unseen">{ " (" }{ differs }{ ")" }</span> }
        </span>
    }
}
