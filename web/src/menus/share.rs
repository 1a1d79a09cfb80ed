//! The "Share" menu, grouped by destination: a link, the user's own page, an article or slides.
//!
//! Each item names a command, such as "link" or "svg". `share.js` runs the commands, because they need the clipboard
//! and files.

use std::rc::Rc;

use playground_session::model::Scene;
use playground_session::model::practice::{Attempt, AttemptResult};
use playground_text::{Text, lesson, share as words};
use yew::prelude::*;

use super::solution_box;
use crate::ui::{Intent, Ui};

/// Some mail and chat programs cut longer links.
const LINK_LEN_MAX: usize = 2_000;

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) share_status: ShareStatus,
    /// In read-only mode, no file may replace the cluster.
    pub(crate) is_readonly: bool,
    pub(crate) can_edit: bool,
    /// Whether the open puzzle comes with a solution or a hint.
    pub(crate) has_secrets: bool,
    /// Whether links to this moment contain a puzzle's solution: in its script, or as the reader's moves.
    pub(crate) link_has_solution: bool,
    /// Unlike a link, a file always has the whole script.
    pub(crate) file_has_solution: bool,
    /// Whether the box for the author's solution is ticked. `None` if there is no [`optional_solution`].
    pub(crate) includes_solution: Option<bool>,
    pub(crate) ui: Ui,
}

/// The outcome of the last share action.
#[derive(Clone, Default, PartialEq)]
pub(crate) enum ShareStatus {
    #[default]
    Nothing,
    Copied {
        length: usize,
    },
    /// The browser refused to copy this text. An empty text means that the open trace is too long for a link.
    NotCopied(Rc<str>),
}

/// The ID of the open puzzle, if it is a custom one whose solution the sender may put into a link. A link to an attempt
/// never has that solution.
pub(crate) fn optional_solution(scene: &Scene) -> Option<&Rc<str>> {
    let open = scene.example.as_ref()?;
    let has_solution = open.example.is_custom() && open.example.puzzle()?.has_solution;
    let attempt = scene.practice.as_ref().and_then(|practice| practice.attempt.as_ref());
    let has_moves = |attempt: &Attempt| attempt.is_from_link || attempt.outcome != AttemptResult::Open { moves: 0 };
    (has_solution && !open.has_left && !attempt.is_some_and(has_moves)).then_some(&open.example.id)
}

pub(crate) fn menu(props: &Props) -> Html {
    let ui = &props.ui;
    let item = |command: &'static str, name: Text, hint: Text| {
        html! {
            <li>
                <button onclick={ui.click(Intent::Share(command))}>
                    { name.text(ui.locale) }<small>{ hint.text(ui.locale) }</small>
                </button>
            </li>
        }
    };
    let hint_or_warning = |hint: Text| {
        if props.link_has_solution {
            words::link_has_solution()
        } else {
            hint
        }
    };
    let small_button = |intent: Intent, name: Text, hint: Text| {
        html! { <button title={hint.text(ui.locale)} onclick={ui.click(intent)}>{ name.text(ui.locale) }</button> }
    };
    let closing_button = |intent: Intent, name: Text, hint: Text| {
        html! {
            <button
                popovertarget="share"
                popovertargetaction="hide"
                title={hint.text(ui.locale)}
                onclick={ui.click(intent)}
            >
                { name.text(ui.locale) }
            </button>
        }
    };
    let link_hint = match props.includes_solution {
        Some(false) => words::link_without_solution(),
        _ => hint_or_warning(words::link_hint()),
    };
    let save = if props.file_has_solution {
        words::save_with_solution()
    } else {
        words::save()
    };

    html! {
        <>
            <h2>{ words::to_link().text(ui.locale) }</h2>
            <ul class="for-cluster">
                { item("link", words::link(), link_hint) }
                if let Some(is_ticked) = props.includes_solution {
                    <li>{ solution_box::view(is_ticked, Intent::ToggleSharedSolution, ui) }</li>
                }
                if props.has_secrets {
                    { item("homework", lesson::homework_link(), words::homework_hint()) }
                }
            </ul>
            <ul class="for-trace">{ item("link", words::trace_link(), words::trace_link_hint()) }</ul>
            <h2 class="for-your-page for-cluster">{ words::for_your_page().text(ui.locale) }</h2>
            <ul class="for-your-page for-cluster">
                { item("element", words::element(), hint_or_warning(words::element_hint())) }
                { item("frame", words::frame(), hint_or_warning(words::frame_hint())) }
            </ul>
            <h2>{ words::for_an_article().text(ui.locale) }</h2>
            <ul>{ item("clip", words::clip(), hint_or_warning(words::clip_hint())) }</ul>
            <h2>{ words::for_slides().text(ui.locale) }</h2>
            <ul>{ item("strip", words::strip(), hint_or_warning(words::strip_hint())) }</ul>
            <div class="in-a-row">
                { words::this_moment().text(ui.locale) }
                { small_button(Intent::Share("svg"), words::svg(), words::svg_hint()) }
                { small_button(Intent::Share("png"), words::png(), words::png_hint()) }
            </div>
            <div class="in-a-row files for-cluster">
                { small_button(Intent::Share("save"), save, words::save_hint()) }
                { closing_button(Intent::SaveTrace, words::trace(), words::trace_hint()) }
                if !props.is_readonly {
                    { small_button(Intent::Share("open"), words::open(), words::open_hint()) }
                }
                if props.can_edit {
                    { closing_button(Intent::EditCluster, words::edit(), words::edit_hint()) }
                }
            </div>
            <div class="shared" role="status">{ status_message(&props.share_status, ui) }</div>
        </>
    }
}

/// The outcome of the last share action.
pub(crate) fn status_message(share_status: &ShareStatus, ui: &Ui) -> Html {
    status_message_or_save(share_status, Intent::Share("save"), ui)
}

/// Like [`status_message`], with the intent that saves a file if the link is too long.
pub(crate) fn status_message_or_save(share_status: &ShareStatus, save: Intent, ui: &Ui) -> Html {
    match share_status {
        ShareStatus::Nothing => Html::default(),
        ShareStatus::Copied { length } if *length > LINK_LEN_MAX => html! {
            <>
                <p>{ words::copied_long(*length as u64).text(ui.locale) }</p>
                <button onclick={ui.click(save)}>{ words::save().text(ui.locale) }</button>
            </>
        },
        ShareStatus::Copied { .. } => html! { words::copied().text(ui.locale) },
        ShareStatus::NotCopied(text) if text.is_empty() => html! { words::needs_file().text(ui.locale) },
        ShareStatus::NotCopied(text) => html! {
            <>
                { words::cannot_copy().text(ui.locale) }
                <textarea readonly={true} value={text.to_string()} aria-label={words::link().text(ui.locale)} />
            </>
        },
    }
}
