//! The "Lesson" menu: the user's own list of moments, and the other lessons available to teach.
//!
//! The menu keeps no state: every keystroke in a field is sent as an [`Edit`], and the edited lesson comes back in
//! [`Props`]. Moments are identified by their index, `nth`. Their rows have no Yew keys, so a row stays in place when
//! its moment moves, and `focus_in_row` has to move the focus to the moment's new row.

use std::rc::Rc;

use playground_session::lesson::{Edit, Lesson, LessonProgress, Moment, NOTE_MAX, TITLE_MAX};
use playground_session::model::library::Library;
use playground_text::{Text, lesson as words, practice};
use yew::prelude::*;

use crate::menus::controls::POINTER;
use crate::menus::share::{self, ShareStatus};
use crate::menus::solution_box;
use crate::ui::lesson_intent::{LessonIntent, LessonSource};
use crate::ui::{Intent, Ui, dom, popover};

#[derive(PartialEq)]
pub(crate) struct Props {
    /// The user's own lesson. `None` in an embed, which stores nothing.
    pub(crate) own_lesson: Option<Rc<Lesson>>,
    /// The most recently taught lesson, and how far it got.
    pub(crate) last_taught: Option<LessonProgress>,
    pub(crate) can_undo: bool,
    /// Whether the box for custom puzzles' solutions is ticked.
    pub(crate) includes_solutions: bool,
    pub(crate) problem: Option<Text>,
    pub(crate) share_status: ShareStatus,
    pub(crate) library: Option<Rc<Library>>,
    pub(crate) is_pointing: bool,
    pub(crate) ui: Ui,
}

/// The menu's button in the header, and the pointer button for lecture mode.
pub(crate) fn view(props: &Props) -> Html {
    let ui = &props.ui;
    let on_open = ui.on_some(|event: MouseEvent| dom::closest(&event, ".opens").map(|_| LessonIntent::OpenMenu));
    let menu_button = |own_lesson: &Lesson| {
        let class = (!own_lesson.moments.is_empty()).then_some("in-use");
        let label = html! { words::lesson().text(ui.locale) };
        let hint = words::about().text(ui.locale);
        popover::with_class("lesson", class, label, Some(hint), None, menu(props, own_lesson))
    };
    html! {
        <span class="to-lesson" onclick={on_open}>
            <button
                class="to-pointer"
                aria-pressed={props.is_pointing.to_string()}
                aria-keyshortcuts={POINTER.shortcut()}
                title={(POINTER.about)().text(ui.locale)}
                onclick={POINTER.on_click(ui)}
            >
                { words::pointer().text(ui.locale) }
            </button>
            if let Some(own_lesson) = &props.own_lesson {
                { menu_button(own_lesson) }
            }
        </span>
    }
}

fn menu(props: &Props, own_lesson: &Lesson) -> Html {
    let ui = &props.ui;
    let moments = &own_lesson.moments;
    let is_empty = moments.is_empty();
    let name = words::name().text(ui.locale);
    html! {
        <div class="lesson-menu">
            <div class="top">
                <button class="primary" onclick={ui.on(|event: MouseEvent| add_moment(&event))}>
                    { words::keep().text(ui.locale) }
                </button>
                <input
                    hidden={is_empty}
                    placeholder={name.clone()}
                    aria-label={name}
                    maxlength={TITLE_MAX.to_string()}
                    value={own_lesson.title.to_string()}
                    oninput={on_input(ui, Edit::Name)}
                    onkeydown={stop_shortcuts}
                />
            </div>
            <p class="hint" hidden={!is_empty}>
                <b>{ words::about().whole_sentence(ui.locale) }</b>
                { " " }
                { words::how_to().text(ui.locale) }
            </p>
            <ol class="scroller">
                { for moments.iter().enumerate().map(|(nth, moment)| moment_row(props, nth, moment, moments.len())) }
            </ol>
            <div class="ways" hidden={is_empty}>
                { tool_button(ui, &words::hold(), LessonIntent::Teach(LessonSource::Mine).into()) }
                { button(ui, None, &words::copy_link(), LessonIntent::CopyLink) }
                { button(ui, None, &words::save(), LessonIntent::Save) }
                { button(ui, Some("plain"), &words::clear(), LessonIntent::Edit(Edit::Clear)) }
            </div>
            { solutions(props, own_lesson) }
            <p class="hint" hidden={is_empty}>{ words::keep_a_file().text(ui.locale) }</p>
            <div class="shared lesson-status" role="status">{ status_line(props) }</div>
            { other_lessons(props) }
            <div class="ways">
                { tool_button(ui, &words::write_own(), Intent::EditCluster) }
                { tool_button(ui, &practice::class(), Intent::OpenClass) }
            </div>
        </div>
    }
}

/// The box for custom puzzles' solutions if the lesson has any, and a note on what its link and file give away.
fn solutions(props: &Props, own_lesson: &Lesson) -> Html {
    let ui = &props.ui;
    let has_box = own_lesson.has_scripted_solution();
    let note = if (has_box && props.includes_solutions) || own_lesson.shows_solution(props.library.as_deref()) {
        Some(words::has_solution())
    } else {
        has_box.then(words::leaves_out_solution)
    };
    html! {
        <>
            if has_box {
                { solution_box::view(props.includes_solutions, LessonIntent::ToggleSolutions.into(), ui) }
            }
            if let Some(note) = note {
                <p class="hint">{ note.text(ui.locale) }</p>
            }
        </>
    }
}

fn moment_row(props: &Props, nth: usize, moment: &Moment, count: usize) -> Html {
    let ui = &props.ui;
    let number = nth as u64 + 1;
    let move_up = nth.checked_sub(1).map(|to| Edit::Swap(nth, to));
    let move_down = (nth + 1 < count).then_some(Edit::Swap(nth, nth + 1));
    html! {
        <li aria-label={words::moment(number).text(ui.locale)}>
            <b aria-hidden="true">{ number.to_string() }</b>
            <input
                placeholder={moment.default_title(nth, props.library.as_deref(), ui.locale.lang)}
                aria-label={words::title_of(number).text(ui.locale)}
                maxlength={TITLE_MAX.to_string()}
                value={moment.title.to_string()}
                onkeydown={stop_shortcuts}
                oninput={on_input(ui, move |title| Edit::Title(nth, title))}
            />
            <textarea
                rows="2"
                placeholder={words::note_hint().text(ui.locale)}
                aria-label={words::note_of(number).text(ui.locale)}
                maxlength={NOTE_MAX.to_string()}
                value={moment.note.to_string()}
                onkeydown={stop_shortcuts}
                oninput={on_input(ui, move |note| Edit::Note(nth, note))}
            />
            <div class="ways">
                { button(ui, Some("plain"), &words::show(), LessonIntent::ShowMoment(nth)) }
                { button(ui, Some("plain"), &words::homework_link(), LessonIntent::CopyHomework(nth)) }
                { edit_button(ui, "↑", &words::earlier(), move_up) }
                { edit_button(ui, "↓", &words::later(), move_down) }
                { edit_button(ui, "✕", &words::remove(), Some(Edit::Remove(nth))) }
            </div>
        </li>
    }
}

/// An icon button that moves or removes a moment. It is disabled if there is no `edit`.
fn edit_button(ui: &Ui, sign: &'static str, name: &Text, edit: Option<Edit>) -> Html {
    let name = name.text(ui.locale);
    let is_disabled = edit.is_none();
    let on_click = ui.on_some(move |event: MouseEvent| {
        if let Some(Edit::Swap(_, to)) = edit {
            focus_in_row(&event, to, &format!("[data-sign='{sign}']"));
        }
        edit.clone().map(LessonIntent::Edit)
    });
    html! {
        <button
            class="icon"
            data-sign={sign}
            title={name.clone()}
            aria-label={name}
            aria-disabled={is_disabled.then_some("true")}
            onclick={on_click}
        >
            { sign }
        </button>
    }
}

/// The outcome of sharing, or else a problem, or else an offer to undo a removal.
fn status_line(props: &Props) -> Html {
    let ui = &props.ui;
    if props.share_status != ShareStatus::Nothing {
        return share::status_message_or_save(&props.share_status, LessonIntent::Save.into(), ui);
    }
    match &props.problem {
        Some(problem) => html! { <p class="bad">{ problem.text(ui.locale) }</p> },
        None if props.can_undo => html! {
            <>{ words::removed().text(ui.locale) }{ button(ui, Some("plain"), &words::undo(), LessonIntent::Undo) }</>
        },
        None => Html::default(),
    }
}

/// The built-in lessons and the most recently taught one.
fn other_lessons(props: &Props) -> Html {
    let ui = &props.ui;
    let library = props.library.as_deref();
    let row = |name: String, about: Text, source: LessonSource| {
        html! {
            <li>
                <button
                    popovertarget="lesson"
                    popovertargetaction="hide"
                    onclick={ui.click(LessonIntent::Teach(source))}
                >
                    <span>{ name }</span><small>{ about.text(ui.locale) }</small>
                </button>
                { button(ui, Some("plain"), &words::add_to_mine(), LessonIntent::AddToMine(source)) }
            </li>
        }
    };
    let last = props.last_taught.as_ref().map(|progress| {
        let about = words::go_on_at(progress.nth() as u64 + 1, progress.lesson().moments.len() as u64);
        row(
            progress.lesson().name(library, ui.locale.lang),
            about,
            LessonSource::Last,
        )
    });
    let courses = library.into_iter().flat_map(Library::courses);
    let built_in = courses.enumerate().map(|(nth, course)| {
        let about = words::moments(course.examples.len() as u64);
        row(course.title.to_string(), about, LessonSource::Course(nth))
    });
    html! { <><h2>{ words::others().text(ui.locale) }</h2><ul>{ for built_in.chain(last) }</ul></> }
}

fn button(ui: &Ui, class: Option<&'static str>, name: &Text, intent: LessonIntent) -> Html {
    html! { <button {class} onclick={ui.click(intent)}>{ name.text(ui.locale) }</button> }
}

/// A button that closes the menu and opens another of the teacher's tools.
fn tool_button(ui: &Ui, name: &Text, intent: Intent) -> Html {
    html! {
        <button popovertarget="lesson" popovertargetaction="hide" onclick={ui.click(intent)}>
            { name.text(ui.locale) }
        </button>
    }
}

fn on_input(ui: &Ui, edit: impl Fn(Rc<str>) -> Edit + 'static) -> Callback<InputEvent> {
    ui.on_some(move |event: InputEvent| Some(LessonIntent::Edit(edit(dom::typed_text(&event)?.into()))))
}

/// Keeps typed keys from triggering shortcuts.
#[allow(clippy::needless_pass_by_value, reason = "a listener owns its event")]
fn stop_shortcuts(event: KeyboardEvent) {
    event.stop_propagation();
}

/// Returns the intent that appends a moment, and focuses the new moment's title so that it can be typed right away.
fn add_moment(event: &MouseEvent) -> LessonIntent {
    let rows = dom::closest(event, ".lesson-menu").and_then(|menu| menu.query_selector_all("ol > li").ok());
    let new_row = rows.map_or(0, |rows| rows.length() as usize);
    focus_in_row(event, new_row, "input");
    LessonIntent::AddMoment
}

/// Focuses the element that matches `selector` in row `nth`, once the edited list has been rendered.
fn focus_in_row(event: &MouseEvent, nth: usize, selector: &str) {
    let menu = dom::closest(event, ".lesson-menu");
    let selector = format!("ol > li:nth-child({}) {selector}", nth + 1);
    let focus = move || {
        if let Some(found) = menu.and_then(|menu| menu.query_selector(&selector).ok()?) {
            dom::focus(&found);
        }
    };
    gloo_timers::callback::Timeout::new(0, focus).forget();
}
