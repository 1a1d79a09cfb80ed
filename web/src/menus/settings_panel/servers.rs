//! The Servers tab: membership changes, and the size, zones and workload of a new cluster.

use playground_session::layout::SERVERS_MAX;
use playground_session::model::Selection;
use playground_session::model::cluster::{ClusterSettings, MemberChanges, WRITES};
use playground_session::model::menu::MenuItem;
use playground_session::model::zones::{LAYOUTS, ZoneEdit};
use playground_session::session::Action;
use playground_text::{Text, cluster as words, server, story, zones};
use yew::prelude::*;

use super::{Props, choice};
use crate::menus::zone_editor;
use crate::ui::Ui;
use crate::ui::limited::limited;

/// The zone layout of a cluster without zones.
const NO_ZONES: &str = "";

pub(super) fn view(props: &Props) -> Html {
    let Props { cluster, ui, .. } = props;
    html! {
        <>
            <div>{ cluster.member_changes.as_ref().map(|changes| membership(changes, props)) }</div>
            <hr />
            { limited(props.why_no_switches(), ui.locale, new_cluster(cluster, ui)) }
        </>
    }
}

fn membership(changes: &MemberChanges, props: &Props) -> Html {
    let ui = &props.ui;
    let why_not = |item: &MenuItem| {
        let forbidden = props
            .practice
            .as_ref()
            .and_then(|practice| practice.why_not(&item.action));
        forbidden.or(item.why_not.as_ref()).cloned()
    };
    let button = |label: Text, name: Option<Text>, item: &MenuItem| {
        let refusal = why_not(item).map(|why| why.text(ui.locale));
        html! {
            <button
                aria-label={name.map(|name| name.text(ui.locale))}
                aria-disabled={refusal.is_some().then_some("true")}
                title={refusal.clone()}
                onclick={refusal.is_none().then(|| ui.click(item.action.clone()))}
            >
                { label.text(ui.locale) }
            </button>
        }
    };
    let remove = |(id, item): &(u64, MenuItem)| button(story::server(*id), Some(words::remove_server(*id)), item);
    let why_not_remove = |(id, item): &(u64, MenuItem)| {
        let why = why_not(item).filter(|why| *why != server::not_a_member())?;
        Some(words::cannot_remove(*id, why))
    };
    // Touch screens have no tooltips, so the first reason is also spelled out.
    let reason = why_not(&changes.add).or_else(|| changes.remove.iter().find_map(why_not_remove));
    html! {
        <>
            <div class="choice add-server">
                { button(server::add_none(), None, &changes.add) }
                <small>{ reason.map(|why| why.text(ui.locale)) }</small>
            </div>
            { choice::row(&words::remove(), changes.remove.iter().map(remove), ui) }
        </>
    }
}

fn new_cluster(cluster: &ClusterSettings, ui: &Ui) -> Html {
    let members = cluster
        .member_changes
        .as_ref()
        .map_or(cluster.servers, |changes| changes.members);
    let size = |servers| choice::number(servers, members, Action::SetServers { servers }, ui);
    let rate = |writes| {
        choice::number(
            writes,
            cluster.writes_per_second,
            Action::SetWritesPerSecond { writes },
            ui,
        )
    };
    let current_layout = cluster.zones.layout();
    let layouts = std::iter::once(NO_ZONES).chain(LAYOUTS).filter_map(|layout| {
        let label = match layout {
            NO_ZONES => zones::none().text(ui.locale),
            _ => layout.to_owned(),
        };
        let action = Action::EditZones(ZoneEdit::read(None, layout).ok()?);
        Some(choice::button(label, layout == current_layout, action, ui))
    });
    let open_table = on_open_failure_table(cluster, ui);
    html! {
        <>
            <h2>{ words::starts_new_cluster().text(ui.locale) }</h2>
            { choice::row(&words::servers(), (1..=SERVERS_MAX as u64).map(size), ui) }
            { choice::row(&words::writes_per_second(), WRITES.map(rate), ui) }
            { choice::row(&zones::zones(), layouts, ui) }
            { zone_editor::view(&cluster.zones, ui) }
            <button class="plain" popovertarget="settings" popovertargetaction="hide" onclick={open_table}>
                { zones::question().text(ui.locale) }{ " →" }
            </button>
        </>
    }
}

/// The click listener that opens the failure table.
fn on_open_failure_table(cluster: &ClusterSettings, ui: &Ui) -> Callback<MouseEvent> {
    // The table needs zones, so a cluster without zones is placed in a single one.
    let one_zone = if cluster.zones.is_empty() {
        ZoneEdit::read(None, &cluster.servers.to_string()).ok()
    } else {
        None
    };
    let sender = ui.clone();
    ui.on(move |_: MouseEvent| {
        if let Some(edit) = one_zone.clone() {
            sender.send(Action::EditZones(edit));
        }
        Action::Select(Selection::Failures)
    })
}
