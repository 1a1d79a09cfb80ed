//! One server's row in the log table.
//!
//! From left to right, a row has a heading, one block for the compacted entries, a cell for each rendered index, and
//! the state machine. A *pointer* is a named triangle below a cell, such as the leader's nextIndex for this server.
//!
//! Each row is a [`Part`], so it is rendered again only when its own [`RowProps`] change.
//!
//! Three kinds of emphasis have their own CSS classes: `asked` for the entry that the user has selected, `lit` for the
//! column that the user points at, and `spot` or `spot-column` for what an author highlights.

use std::rc::Rc;

use playground_session::model::table::{Omissions, Pointer, TableStyle};
use playground_session::model::{
    Comparison, Highlight, Layer, LogEntry, LogRow, NO_OP_LABEL, Role, Selection, ServerView, Target, prose,
};
use playground_session::palette::term_class;
use playground_session::session::Action;
use playground_text::{Text, logs, sequence};
use yew::prelude::*;

use super::columns::Columns;
use super::label::{ColumnLabels, remark};
use super::{Props, check_result, pointers, state};
use crate::ring::server::role_class;
use crate::ui::{Part, Ui};

#[derive(PartialEq)]
struct RowProps {
    row: LogRow,
    labels: Rc<ColumnLabels>,
    pointers: Vec<Pointer>,
    snapshot_facts: Vec<Text>,
    /// What the example's author leaves out, such as no-ops.
    omissions: Omissions,
    /// The indexes whose whole column is omitted.
    hidden_columns: Vec<u64>,
    /// Whether an entry that is not on disk yet looks different.
    shows_disks: bool,
    has_quiet_no_ops: bool,
    is_terms_only: bool,
    is_narrow: bool,
    crashes_server: bool,
    role: Role,
    name: Text,
    /// The server's role in words, unless it is hidden.
    title: Option<Text>,
    note: Option<String>,
    /// What the server is seen comparing, if the table shows that.
    comparison: Option<Comparison>,
    /// Whether the note is the table's own, and says that the server is cut off.
    is_cut_off: bool,
    term: u64,
    /// The range of indexes that is rendered.
    columns: Columns,
    /// The log's last index, if it has scrolled out of sight.
    ends_before: Option<u64>,
    is_selected: bool,
    /// The index whose entry is selected in this row.
    selected_index: Option<u64>,
    /// The hovered or focused index, which is highlighted in every row.
    pointed_index: Option<u64>,
    highlight: Highlight,
    ui: Ui,
}

/// Builds a server's row from the whole table's `props`.
pub(super) fn part(
    props: &Props,
    row: &LogRow,
    server: &ServerView,
    hidden_columns: &[u64],
    labels: &Rc<ColumnLabels>,
) -> Part {
    let (selected_server, selected_index) = match props.selection {
        Selection::Entry { server, index, .. } => (Some(server), Some(index)),
        // `marked` is the server that keyboard shortcuts act on.
        _ => (props.marked, None),
    };
    let is_selected = selected_server == Some(row.server);
    let is_cut_off = server.note.is_none() && props.cut_off.contains(&row.server);
    let row_props = RowProps {
        row: row.clone(),
        labels: Rc::clone(labels),
        snapshot_facts: row.snapshot_facts(props.layers),
        pointers: pointers_in_view(row, server, props),
        omissions: props.omissions,
        hidden_columns: hidden_columns.to_vec(),
        shows_disks: props.layers.has(Layer::Details),
        has_quiet_no_ops: props.has_quiet_no_ops,
        is_terms_only: props.is_terms_only,
        is_narrow: props.is_narrow,
        crashes_server: props.crashes_servers,
        role: server.role,
        name: server.name.clone(),
        title: props.layers.shows_title(server.role).then(|| server.title()),
        note: server
            .note
            .as_ref()
            .map(|note| prose::plain(note, props.ui.locale.names))
            .or_else(|| is_cut_off.then(|| logs::cut_off().text(props.ui.locale))),
        comparison: server.comparison.filter(|_| props.shows_comparisons),
        is_cut_off,
        term: server.term,
        // `visible_from` changes as the table scrolls, but `view` never reads it. A constant keeps the props equal, so
        // that the row is not rendered again.
        columns: Columns {
            visible_from: 0,
            ..props.columns
        },
        ends_before: props.columns.ends_before(row),
        is_selected,
        selected_index: if is_selected { selected_index } else { None },
        pointed_index: props.pointed.or(selected_index),
        highlight: props.highlight.clone(),
        ui: props.ui.clone(),
    };
    Part::new(view, row_props)
}

pub(super) fn all_pointers(row: &LogRow, server: &ServerView, props: &Props) -> Vec<Pointer> {
    if props.style != TableStyle::Pointers {
        return Vec::new();
    }
    let is_leader = server.role == Role::Leader;
    row.pointers(is_leader, &props.steps_back, props.layers, props.omissions)
}

/// The row's pointers, except those that have scrolled away: their names would appear below the row's heading.
fn pointers_in_view(row: &LogRow, server: &ServerView, props: &Props) -> Vec<Pointer> {
    let mut pointers = all_pointers(row, server, props);
    // A pointer that has moved back leaves a trail, whose right end is at `from`.
    pointers.retain(|pointer| pointer.from.unwrap_or(pointer.index) >= props.columns.visible_from);
    pointers
}

fn view(props: &RowProps) -> Html {
    let RowProps { row, columns, ui, .. } = props;
    let server = row.server;
    let on_select = ui.click(Action::Select(Selection::Server(server)));
    let class = classes!(role_class(props.role), props.is_selected.then_some("selected"));

    let cells = (columns.from.max(row.first_index)..=columns.to)
        .filter(|index| !props.hidden_columns.contains(index))
        .map(|index| cell(props, index));
    html! {
        <tr {class}>
            { heading(props, on_select.clone()) }
            // The two `left-out` cells are spacers for the unrendered columns on each side.
            <td class="left-out"></td>
            { snapshot_cell(props) }
            // The cells get their own fragment, because Yew ignores a list's keys if any element lacks one. With keys,
            // the cells keep their elements when columns are added or removed.
            <>{ for cells }</>
            <td class="left-out"></td>
            <td class="filler"></td>
            // A click opens the server's details, which show the whole state machine.
            <td class="state" onclick={on_select}>{ state::view(row, props.is_narrow, ui.locale) }</td>
        </tr>
    }
}

/// The server's name, role and note. Screen readers also get a summary of the log.
fn heading(props: &RowProps, on_select: Callback<MouseEvent>) -> Html {
    let RowProps { row, ui, .. } = props;
    let facts = logs::log_facts(row.last_index(), row.commit_index);
    let name = props.name.text(ui.locale);
    let title = props
        .title
        .as_ref()
        .map(|title| title.text(ui.locale))
        .unwrap_or_default();
    let mut description = facts.text(ui.locale);
    if let Some(progress) = describe_progress(row) {
        description = format!("{description}. {}", progress.text(ui.locale));
    }
    let accessible_name = match &props.note {
        Some(note) => format!("{name} {title} {note}"),
        None => format!("{name} {title}"),
    };
    let name_class = classes!(
        "name",
        props.highlight.has(Target::Server(row.server)).then_some("spot")
    );

    let server = row.server;
    let on_click = if props.crashes_server {
        ui.click(Action::Toggle { server })
    } else {
        on_select
    };
    let toggle = if row.crashed {
        sequence::restart(&name)
    } else {
        sequence::crash(&name)
    };

    html! {
        <th
            class={classes!("who", term_class(props.term))}
            scope="row"
            aria-label={accessible_name}
            aria-description={description}
            onclick={on_click}
        >
            if props.crashes_server {
                <button class={name_class} aria-label={toggle.text(ui.locale)}>{ name }</button>
            } else {
                <span class={name_class}>{ name }</span>
            }
            <span class="role">{ title }</span>
            if let Some(note) = &props.note {
                <span class={classes!("remark", props.is_cut_off.then_some("cut-off"))}>{ note }</span>
            }
            { for props.comparison.iter().map(|shown| check_result::view(shown, ui.locale)) }
            // A log that has scrolled out of sight would look empty, so say where it ends.
            if let Some(last) = props.ends_before {
                <span class="ends">{ "← " }{ logs::ends_at(last).text(ui.locale) }</span>
            }
        </th>
    }
}

/// What the leader knows about this server's log.
fn describe_progress(row: &LogRow) -> Option<Text> {
    row.progress.map(|progress| match progress.match_index {
        0 => logs::progress_without_match(row.server, progress.next_index),
        match_index => logs::progress(row.server, match_index, progress.next_index),
    })
}

/// The cell for one index, with its entry and pointers.
fn cell(props: &RowProps, index: u64) -> Html {
    let row = &props.row;
    let entry = if props.omissions.hides_entry(row, index) {
        None
    } else {
        row.entry(index)
    };
    let pointer_marks = pointers::view(&props.pointers, index, props.ui.locale);
    let class = classes!(
        "entry-cell",
        (props.pointed_index == Some(index)).then_some("lit"),
        highlight_class(props, index),
        is_in_snapshot(row, index).then_some("in-snapshot"),
        pointer_marks.is_some().then_some("marked")
    );
    html! {
        <td key={props.columns.keys.key(index)} {class} data-index={index.to_string()}>
            if let Some(entry) = entry { { entry_view(&entry, index, props) } }
            { pointer_marks }
        </td>
    }
}

/// A highlighted column has one outline, and a single entry has its own.
fn highlight_class(props: &RowProps, index: u64) -> Option<&'static str> {
    let (highlight, server) = (&props.highlight, props.row.server);
    if highlight.has(Target::Entry { server, index }) {
        return Some("spot");
    }
    highlight.has(Target::Index(index)).then_some("spot-column")
}

/// One block for all compacted entries, as wide as their rendered columns.
fn snapshot_cell(props: &RowProps) -> Html {
    let row = &props.row;
    let locale = props.ui.locale;
    let Columns { from, to, .. } = props.columns;
    let last_compacted = row.first_index - 1;
    // None of the compacted entries has a rendered column.
    if last_compacted < from.max(1) {
        return Html::default();
    }

    let rendered_to = to.min(last_compacted);
    let (last_index, term) = row.snapshot_end();
    let title = logs::snapshot_of(last_index, term).text(locale);
    let class = classes!("entry", "snapshot", "committed", term_class(term));
    html! {
        <td key={0} class="entry-cell compacted marked" colspan={(rendered_to + 1 - from).to_string()}>
            <span {class} role="img" aria-label={title.clone()} {title}>
                <span>
                    <small>{ logs::snapshot().text(locale) }</small>
                    { for props.snapshot_facts.iter().map(|fact| html! { <span>{ fact.text(locale) }</span> }) }
                </span>
            </span>
            // Of the pointers into the block, only those at its last index are drawn.
            if rendered_to == last_compacted { { pointers::view(&props.pointers, last_compacted, locale) } }
        </td>
    }
}

/// Whether the snapshot includes an entry that is still in the log.
fn is_in_snapshot(row: &LogRow, index: u64) -> bool {
    (row.first_index..=row.snapshot_index).contains(&index)
}

/// An entry's button. Its name is the content and term that it shows, and its tooltip is its description.
fn entry_view(entry: &LogEntry, index: u64, props: &RowProps) -> Html {
    let row = &props.row;
    let locale = props.ui.locale;
    let server = row.server;
    let term = entry.term;
    let differs = row.differs(index);
    let class = classes!(
        "entry",
        term_class(term),
        if entry.committed { "committed" } else { "uncommitted" },
        (!entry.durable && props.shows_disks).then_some("not-durable"),
        entry.is_copy.then_some("copy"),
        differs.then_some("differs"),
        (props.selected_index == Some(index)).then_some("asked")
    );
    // One tab stop per log: the selected entry, or else the last one. The arrow keys reach the others.
    let is_tab_stop = index == props.selected_index.unwrap_or_else(|| row.last_index());
    let on_click = props.ui.click(Action::Select(Selection::Entry { server, index, term }));

    let is_asked_for = props.pointed_index == Some(index) || props.highlight.covers(server, index);
    let is_quiet = props.has_quiet_no_ops && &*entry.label == NO_OP_LABEL && !is_asked_for;
    let title = entry_tooltip(entry, index, differs, props);
    let tabindex = if is_tab_stop { "0" } else { "-1" };
    let content = props.labels.two_line_view(entry, locale).unwrap_or_else(|| {
        html! {
            <>
                if !is_quiet { { props.labels.view(entry, locale) } }
                if let Some(remark) = remark(entry).filter(|_| !props.is_terms_only) {
                    <small>{ remark.text(locale) }</small>
                } else if term > 0 {
                    <small class="of-term">{ term }</small>
                }
            </>
        }
    });
    html! { <button {class} {tabindex} {title} onclick={on_click}>{ content }</button> }
}

/// Says in words what the entry's style shows, including whether it `differs` from the leader's entry at this index.
fn entry_tooltip(entry: &LogEntry, index: u64, differs: bool, props: &RowProps) -> String {
    let row = &props.row;
    let locale = props.ui.locale;
    let state = if row.crashed {
        logs::kept_on_disk()
    } else if entry.committed {
        logs::committed()
    } else {
        logs::uncommitted()
    };
    let state = if entry.durable { state } else { logs::not_durable(state) };

    let mut title = logs::entry_facts(index, row.entries.name(index), entry.term, state).text(locale);
    if differs {
        title = title + " " + &logs::differs().text(locale);
    }
    if is_in_snapshot(row, index) {
        title = title + " " + &logs::in_snapshot_too().text(locale);
    }
    title
}
