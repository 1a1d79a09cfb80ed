//! The form in which a student hands in a solution or homework: with a name, and perhaps an ID and a written answer.

use std::rc::Rc;

use playground_session::lesson::{HandIn, NOTE_MAX, TITLE_MAX};
use playground_text::{Text, lesson as words};
use yew::prelude::*;

use crate::menus::share::{self, ShareStatus};
use crate::ui::lesson_intent::LessonIntent;
use crate::ui::{Intent, Ui, dom};

/// What the student has written, and the button that opens the form.
pub(crate) fn summary(hand_in: &HandIn, ui: &Ui) -> Html {
    let label = if hand_in.is_empty() {
        words::sign()
    } else {
        words::change_hand_in()
    };
    let student = format!("{} {}", hand_in.name, hand_in.id);
    let student = student.trim();
    let separator = if student.is_empty() || hand_in.answer.is_empty() {
        " "
    } else {
        " · "
    };
    html! {
        <p class="hand-in">
            if !hand_in.is_empty() {
                <b>{ student }</b>
                { separator }
                <span>{ hand_in.answer.to_string() }</span>
            }
            { opening_button(Some("ask"), &label, ui) }
        </p>
    }
}

/// A button that opens the form.
pub(super) fn opening_button(class: Option<&'static str>, label: &Text, ui: &Ui) -> Html {
    html! {
        <button {class} popovertarget="hand-in" popovertargetaction="show" onclick={ui.click(LessonIntent::OpenHandIn)}>
            { label.text(ui.locale) }
        </button>
    }
}

/// The popover in which the student types or confirms a name, and then copies the link to hand in.
pub(crate) fn form((hand_in, share_status, ui): &(HandIn, ShareStatus, Ui)) -> Html {
    let on_input = |edit: fn(Rc<str>) -> LessonIntent| {
        ui.on_some(move |event: InputEvent| Some(edit(dom::typed_text(&event)?.into())))
    };
    let lacks_name = hand_in.name.trim().is_empty();
    let hint = if lacks_name {
        words::needs_name()
    } else {
        words::check_name()
    };
    html! {
        <div
            class="popover hand-in"
            id="hand-in"
            popover="auto"
            role="group"
            aria-label={words::sign().text(ui.locale)}
        >
            <button
                class="icon"
                popovertarget="hand-in"
                popovertargetaction="hide"
                aria-label={words::close_hand_in().text(ui.locale)}
            >
                { "✕" }
            </button>
            <label>
                { words::your_name().text(ui.locale) }
                <input
                    autofocus={true}
                    required={true}
                    autocomplete="name"
                    maxlength={TITLE_MAX.to_string()}
                    value={hand_in.name.to_string()}
                    oninput={on_input(LessonIntent::EditName)}
                />
            </label>
            <label>
                { words::your_id().text(ui.locale) }
                <input
                    autocomplete="off"
                    maxlength={TITLE_MAX.to_string()}
                    value={hand_in.id.to_string()}
                    oninput={on_input(LessonIntent::EditId)}
                />
            </label>
            <label>
                { words::your_answer().text(ui.locale) }
                <textarea
                    rows="2"
                    maxlength={NOTE_MAX.to_string()}
                    value={hand_in.answer.to_string()}
                    oninput={on_input(LessonIntent::EditAnswer)}
                />
            </label>
            <p>{ hint.text(ui.locale) }</p>
            <button class="primary" disabled={lacks_name} onclick={ui.click(Intent::HandIn)}>
                { words::confirm_hand_in().text(ui.locale) }
            </button>
            <div class="shared" role="status">{ share::status_message(share_status, ui) }</div>
        </div>
    }
}
