//! The row of cluster actions below the ring. Its buttons are declared in `controls.rs`.
//!
//! The row has two menus, whose contents are separate parts: `partition_menu.rs`, and [`more_menu`] for the less
//! common actions. A button that the open puzzle forbids is marked as disabled, and its tooltip gives the reason.
//! The arrow attached to Write opens `request_form.rs`.

mod request_form;

use playground_session::model::exercise::ExerciseInput;
use playground_session::model::practice::RowButton;
use playground_session::session::Action;
use playground_text::{Text, controls as words, details, practice};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::menus::controls::{ALL, Button, Control, Effect, FOLLOW_WRITE, NEXT_MESSAGE, READ, REDO, RowState, UNDO};
use crate::ui::{Intent, Part, Ui, dom, popover};

const UNDO_ICON: &str = "M6.2 3L2.8 6.4L6.2 9.8V7.4H10A2.6 2.6 0 0 1 10 12.6H6V14H10A4 4 0 0 0 10 6H6.2Z";

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) state: RowState,
    /// The contents of the partition menu.
    pub(crate) presets: Part,
    /// The contents of the "More" menu.
    pub(crate) more: Part,
    /// The control that chooses another picture, if it belongs in this row.
    pub(crate) picture_switch: Part,
}

pub(crate) fn view(
    Props {
        state,
        presets,
        more,
        picture_switch,
    }: &Props,
) -> Html {
    let ui = &state.ui;
    // Controls without a button in this row are skipped.
    let buttons = ALL
        .iter()
        .filter_map(|control| Some(control_button(control, control.button?, state, presets)));
    // The leaders are listed newest first, so the second one has been replaced.
    let old_leader = state.leaders.get(1);
    let undo_hint = state.undo.clone().map_or_else(words::nothing_to_undo, words::undo);
    let undo_class = if state.undo.is_some() { "undo" } else { "undo off" };

    html! {
        <div class={classes!("actions", state.is_cut.then_some("cut"))}>
            { for buttons }
            // This button comes last, so that the others don't shift when it appears. An `if` counts as one child even
            // when empty, so Yew keeps the other buttons, and a click that has begun on one is not lost.
            if let Some(&server) = old_leader { { old_leader_button(server, state) } }
            <div class="rest">
                { picture_switch.html() }
                if is_quiz_on(state) {
                    <button
                        class="asking"
                        aria-pressed="true"
                        title={practice::stop_asking().text(ui.locale)}
                        onclick={ui.click(Action::Reply(ExerciseInput::ToggleQuestions))}
                    >
                        { practice::asking().text(ui.locale) }
                    </button>
                }
                { UNDO.icon(undo_class, undo_hint.text(ui.locale), UNDO_ICON, ui) }
                { popover::view("more", words::more().text(ui.locale), None, None, more.html()) }
            </div>
        </div>
    }
}

/// Sends a write to a second leader, which doesn't know yet that it has been replaced.
fn old_leader_button(server: u64, state: &RowState) -> Html {
    let ui = &state.ui;
    let on_click = ui.click(Action::WriteNextTo { server });
    let hint = words::write_to_old_leader(server).text(ui.locale);
    let class = classes!("to-old-leader", state.why_not(RowButton::Write).map(|_| "off"));
    html! { <button {class} title={hint} onclick={on_click}>{ words::write_to(server).text(ui.locale) }</button> }
}

/// Renders a control's button. If the open puzzle forbids it, the reason replaces the usual tooltip.
fn control_button(control: &Control, button: Button, state: &RowState, presets: &Part) -> Html {
    let refusal = state.why_not(button.kind);
    let hint = refusal.cloned().unwrap_or_else(|| (button.hint)(state));
    let name = (button.name)(state).text(state.ui.locale);
    let hint = hint.text(state.ui.locale);
    // Only the Partition button opens a menu, so the contents are always `presets`.
    if let Effect::Open(id) = control.effect {
        let class = refusal.map(|_| "off");
        return popover::with_class(id, class, name.into(), Some(hint), control.shortcut(), presets.html());
    }
    html! {
        <>
            <button
                class={button.class}
                title={hint}
                aria-keyshortcuts={control.shortcut()}
                aria-disabled={(refusal.is_some() || (button.is_disabled)(state)).then_some("true")}
                onclick={control.on_click(&state.ui)}
            >
                { name }
            </button>
            if matches!(button.kind, RowButton::Write) { { request_form::view(state) } }
        </>
    }
}

/// The menu of less common actions.
pub(crate) fn more_menu(state: &RowState) -> Html {
    let ui = &state.ui;
    let (read_hint, on_read) = match state.why_not(RowButton::Read) {
        Some(refusal) => (refusal.clone(), None),
        None => (state.read_hint(), READ.on_click(ui)),
    };
    let quiz_label = if is_quiz_on(state) {
        practice::stop_asking()
    } else {
        practice::ask_me()
    };
    let countdowns_label = if state.shows_countdowns {
        words::hide_countdowns()
    } else {
        words::show_countdowns()
    };
    let on_quiz = ui.click(Action::Reply(ExerciseInput::ToggleQuestions));
    let on_countdowns = ui.click(Intent::ShowCountdowns(!state.shows_countdowns));
    let on_new_cluster = ui.click(Intent::NewCluster);
    let on_legend = ui.on(|event: MouseEvent| {
        close_menu(&event);
        Intent::OpenLegend
    });

    html! {
        <ul>
            if let Some(change) = state.redo.clone() {
                { item(None, &words::redo(change), &words::redo_hint(), REDO.on_click(ui), ui) }
            }
            // The style sheets show this item only if they hide the row's Read button.
            { item(Some("to-read"), &state.read_name(), &read_hint, on_read, ui) }
            { item(None, &words::follow_write(), &words::follow_write_hint(), FOLLOW_WRITE.on_click(ui), ui) }
            { item(None, &details::messages(), &details::messages_hint(), NEXT_MESSAGE.on_click(ui), ui) }
            { item(None, &quiz_label, &practice::ask_me_hint(), Some(on_quiz), ui) }
            { item(None, &countdowns_label, &words::countdowns_hint(), Some(on_countdowns), ui) }
            { item(None, &words::new_cluster(), &words::new_cluster_hint(), Some(on_new_cluster), ui) }
            <li><button popovertarget="signs" onclick={on_legend}>{ words::signs().text(ui.locale) }</button></li>
        </ul>
    }
}

/// An item of the "More" menu, which closes the menu when clicked. Without `on_click`, it is marked as disabled.
fn item(
    class: Option<&'static str>,
    name: &Text,
    hint: &Text,
    on_click: Option<Callback<MouseEvent>>,
    ui: &Ui,
) -> Html {
    html! {
        <li {class}>
            <button
                popovertarget="more"
                popovertargetaction="hide"
                aria-disabled={on_click.is_none().then_some("true")}
                onclick={on_click}
            >
                { name.text(ui.locale) }<small>{ hint.text(ui.locale) }</small>
            </button>
        </li>
    }
}

/// Whether the user has asked the playground to quiz them.
fn is_quiz_on(state: &RowState) -> bool {
    state.practice.as_ref().is_some_and(|practice| practice.asks_questions)
}

/// Closes the menu that holds the clicked item. If the item opens a popover, that popover then replaces the menu
/// instead of covering it.
pub(crate) fn close_menu(event: &Event) {
    if let Some(menu) = dom::closest(event, ".popover") {
        let _ = menu.unchecked_into::<HtmlElement>().hide_popover();
    }
}
