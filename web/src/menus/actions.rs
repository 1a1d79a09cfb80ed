//! The row below the ring: what can be done to the cluster. Its buttons are declared in `controls.rs`.

use playground_text::{Text, cluster, controls as words, details, practice, share, story};
use raft_playground::model::network::Preset;
use raft_playground::model::practice::{Reply, RowButton};
use raft_playground::session::Action;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::menus::controls::{ALL, Button, Control, Does, FOLLOW_WRITE, NEXT_MESSAGE, Now, READ, UNDO};
use crate::ui::limited::limited;
use crate::ui::{Intent, Part, dom, popover};

/// The row, with what is in its two menus.
pub(crate) fn view((now, [presets, more]): &(Now, [Part; 2])) -> Html {
    let ui = &now.ui;
    let buttons = ALL
        .iter()
        .filter_map(|control| Some(button(control, control.button?, now, presets)));
    // A second leader is one that does not know yet that it has been replaced.
    let to_old_leader = now.leaders.get(1).map(|&server| {
        let on_click = ui.click(Action::WriteNextTo { server });
        let hint = words::write_to_old_leader(server).text(ui.lang);
        html! { <button class={classes!("to-old-leader", now.why_not(RowButton::Write).map(|_| "off"))} title={hint} onclick={on_click}>{ words::write_to(server).text(ui.lang) }</button> }
    });
    let undo_hint = now.undo.clone().map_or_else(words::nothing_to_undo, words::undo);
    html! {
        <div class={classes!("actions", now.is_cut.then_some("cut"))}>
            { for buttons }
            // Last, where it moves nothing.
            { to_old_leader }
            <div class="rest">
                { UNDO.icon(if now.undo.is_some() { "undo" } else { "undo off" }, undo_hint.text(ui.lang), "M6.2 3L2.8 6.4L6.2 9.8V7.4H10A2.6 2.6 0 0 1 10 12.6H6V14H10A4 4 0 0 0 10 6H6.2Z", ui) }
                { popover::view("more", words::more().text(ui.lang), None, None, more.html()) }
            </div>
        </div>
    }
}

fn button(control: &Control, button: Button, now: &Now, presets: &Part) -> Html {
    let why_not = now.why_not(button.kind);
    let hint = why_not.cloned().unwrap_or_else(|| (button.hint)(now));
    let [name, hint] = [(button.name)(now), hint].map(|words| words.text(now.ui.lang));
    // The only menu in the row.
    if let Does::Open(id) = control.does {
        return popover::with_class(
            id,
            why_not.map(|_| "off"),
            name.into(),
            Some(hint),
            control.shortcut(),
            presets.html(),
        );
    }
    html! {
        <button class={button.class} title={hint} aria-keyshortcuts={control.shortcut()}
            aria-disabled={(why_not.is_some() || (button.is_off)(now)).then_some("true")} onclick={control.on_click(&now.ui)}>
            { name }
        </button>
    }
}

/// What is needed less often.
pub(crate) fn more(now: &Now) -> Html {
    let ui = &now.ui;
    let item = |class: Option<&'static str>, name: Text, about: Text, on_click: Option<Callback<MouseEvent>>| {
        html! {
            <li {class}>
                <button popovertarget="more" popovertargetaction="hide" aria-disabled={on_click.is_none().then_some("true")} onclick={on_click}>
                    { name.text(ui.lang) }<small>{ about.text(ui.lang) }</small>
                </button>
            </li>
        }
    };
    let read_hint = now.leader().map_or_else(words::no_leader, words::read_from_leader);
    let read_hint = now.why_not(RowButton::Read).cloned().unwrap_or(read_hint);
    let ask = if now.practice.as_ref().is_some_and(|it| it.asks_questions) {
        practice::stop_asking()
    } else {
        practice::ask_me()
    };
    let on_signs = ui.on(|event: MouseEvent| {
        close_menu(&event);
        Intent::OpenLegend
    });
    html! {
        <ul>
            // Where the row has no room for it.
            { item(Some("to-read"), words::read(&now.next_read), read_hint, READ.on_click(ui).filter(|_| now.why_not(RowButton::Read).is_none())) }
            { item(None, words::follow_write(), words::follow_write_hint(), FOLLOW_WRITE.on_click(ui)) }
            { item(None, details::messages(), details::messages_hint(), NEXT_MESSAGE.on_click(ui)) }
            { item(None, ask, practice::ask_me_hint(), Some(ui.click(Action::Reply(Reply::ToggleQuestions)))) }
            { item(None, words::new_cluster(), words::new_cluster_hint(), Some(ui.click(Intent::NewCluster))) }
            <li><button popovertarget="signs" onclick={on_signs}>{ words::signs().text(ui.lang) }</button></li>
            // Where the header has no room for it.
            <li class="narrow"><button popovertarget="share" onclick={|event: MouseEvent| close_menu(&event)}>{ share::share().text(ui.lang) }</button></li>
        </ul>
    }
}

/// Closes the menu, so that what its item opens takes its place and does not lie over it.
pub(super) fn close_menu(event: &MouseEvent) {
    let menu = dom::closest(event, ".popover");
    if let Some(menu) = menu.and_then(|menu| menu.dyn_into::<HtmlElement>().ok()) {
        let _ = menu.hide_popover();
    }
}

/// Partitions by name, with who is on which side.
pub(crate) fn presets((now, side): &(Now, u64)) -> Html {
    let plans = Preset::ALL
        .into_iter()
        .filter_map(|preset| Some((preset, preset.plan(now.servers, now.leader())?)));
    let items = plans.map(|(preset, plan)| {
        let on_click = now.ui.click(Action::Partition(preset));
        html! {
            <li>
                <button popovertarget="partition" popovertargetaction="hide" onclick={on_click}>
                    { plan.name.text(now.ui.lang) }<small>{ plan.groups }</small>
                </button>
            </li>
        }
    });
    let all = html! {
        <ul>
            { for items }
            <li>
                <button popovertarget="partition" popovertargetaction="hide" aria-pressed={now.draws_line.to_string()} onclick={now.ui.click(Intent::DrawLine)}>
                    { cluster::draw_line().text(now.ui.lang) }<small>{ cluster::draw_line_where().text(now.ui.lang) }</small>
                </button>
            </li>
            <li>{ sides(now, *side) }</li>
        </ul>
    };
    limited(now.why_not(RowButton::Partition), now.ui.lang, all)
}

/// Any partition without drawing. `side` has a bit for each server that is chosen.
fn sides(now: &Now, side: u64) -> Html {
    let ui = &now.ui;
    let sides: Vec<bool> = (1..=now.servers).map(|server| side >> server & 1 == 1).collect();
    let splits = sides.contains(&true) && sides.contains(&false);
    let name = words::one_side().text(ui.lang);
    html! {
        <div class="sides" role="group" aria-label={name.clone()}>
            <small aria-hidden="true">{ name }</small>
            { for (1..).zip(&sides).map(|(server, is_chosen)| html! {
                <button aria-pressed={is_chosen.to_string()} onclick={ui.click(Intent::ChooseSide(server))}>{ story::server(server).text(ui.lang) }</button>
            }) }
            <button popovertarget={splits.then_some("partition")} popovertargetaction="hide" aria-disabled={(!splits).then_some("true")}
                onclick={splits.then(|| ui.click(Action::PartitionAlongLine { sides: sides.as_slice().into() }))}>{ words::split_off().text(ui.lang) }</button>
        </div>
    }
}
