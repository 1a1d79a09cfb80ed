//! Controls: actions with a key and usually a button. Each is declared once, with its keys, help text, effect and
//! button.
//!
//! To add one, declare it here and list it in [`ALL`]. If it has a [`Button`], it also appears in the row below the
//! ring, and needs a [`RowButton`], by which puzzles forbid it. Its texts are in the `playground-text` crate.

use std::rc::Rc;

use playground_session::layout;
use playground_session::model::practice::{Practice, RowButton};
use playground_session::model::{LinkView, Role, Scene, Selection};
use playground_session::session::{Action, Command, NodeId};
use playground_text::{Text, cluster, controls, help};
use yew::prelude::*;

use crate::ui::lesson_intent::LessonIntent;
use crate::ui::{Intent, Ui};

/// A longer key is shortened on a button.
pub(super) const KEY_EMS_MAX: f64 = 4.0;

/// The state that the buttons below the ring depend on.
#[derive(Clone, PartialEq)]
pub(crate) struct RowState {
    /// The key and the value that the Write button sends.
    pub(crate) next_write: (Rc<str>, Rc<str>),
    /// The key that the Read button asks for.
    pub(crate) next_read: Rc<str>,
    /// The leaders, newest first. During a partition, each side can have one.
    pub(crate) leaders: Rc<[u64]>,
    pub(crate) servers: u64,
    /// Each server's ID and role.
    pub(crate) roles: Rc<[(u64, Role)]>,
    /// Whether any link is cut.
    pub(crate) is_cut: bool,
    /// What [`Action::Undo`] would undo.
    pub(crate) undo: Option<Text>,
    pub(crate) redo: Option<Text>,
    /// The state of the open puzzle or exercise, including the buttons that it forbids.
    pub(crate) practice: Option<Rc<Practice>>,
    /// Whether the user is about to draw a partition line.
    pub(crate) draws_line: bool,
    pub(crate) shows_countdowns: bool,
    pub(crate) ui: Ui,
}

/// A button below the ring. Buttons appear in the order of [`ALL`].
#[derive(Clone, Copy)]
pub(crate) struct Button {
    pub(crate) kind: RowButton,
    pub(crate) class: &'static str,
    pub(crate) name: fn(&RowState) -> Text,
    pub(crate) hint: fn(&RowState) -> Text,
    pub(crate) is_disabled: fn(&RowState) -> bool,
}

/// One thing that the user can do. The keyboard handler, the help dialog and the buttons all read this declaration.
#[derive(Clone, Copy)]
pub(crate) struct Control {
    /// `KeyboardEvent.key` values in lower case.
    pub(crate) keys: &'static [&'static str],
    /// Whether holding the key repeats the action.
    pub(crate) repeats: bool,
    /// The description in the help dialog.
    pub(crate) about: fn() -> Text,
    pub(crate) effect: Effect,
    pub(crate) button: Option<Button>,
}

/// What a control does. `app/keyboard.rs` carries it out for a key, and [`Control::on_click`] for a button.
#[derive(Clone, Copy)]
pub(crate) enum Effect {
    /// Sends an action to the session.
    Act(fn() -> Action),
    /// Sends an action for the focused server, or else for the selected one.
    ActOnServer(fn(u64) -> Action),
    /// Sends an intent to the page.
    Send(fn() -> Intent),
    /// Opens the menu of the focused or selected server.
    OpenMenu,
    /// Opens the popover with this id.
    Open(&'static str),
    /// Closes the details, or cancels drawing a partition line.
    Close,
}

const fn control(keys: &'static [&'static str], about: fn() -> Text, effect: Effect) -> Control {
    Control {
        keys,
        repeats: false,
        about,
        effect,
        button: None,
    }
}

const fn with_button(control: Control, button: Button) -> Control {
    Control {
        button: Some(button),
        ..control
    }
}

const fn repeating(keys: &'static [&'static str], about: fn() -> Text, effect: Effect) -> Control {
    Control {
        repeats: true,
        ..control(keys, about, effect)
    }
}

pub(crate) const PLAY_OR_PAUSE: Control = control(&[" ", "k"], help::play_or_pause, Effect::Act(|| Action::TogglePlay));
pub(crate) const NEXT_EVENT: Control = repeating(&["."], help::next_event, Effect::Act(|| Action::StepForward));
pub(crate) const PREVIOUS_EVENT: Control = repeating(&[","], help::previous_event, Effect::Act(|| Action::StepBack));
const SLOWER: Control = repeating(&["["], help::slower, Effect::Act(|| Action::Slower));
const FASTER: Control = repeating(&["]"], help::faster, Effect::Act(|| Action::Faster));
pub(crate) const TOGGLE_SERVER: Control = control(
    &["x", "enter"],
    help::toggle_selected,
    Effect::ActOnServer(|server| Action::Toggle { server }),
);
const MENU: Control = control(&["m", "contextmenu"], help::menu_of_selected, Effect::OpenMenu);
const TIME_OUT: Control = control(
    &["t"],
    help::time_out_selected,
    Effect::ActOnServer(|server| {
        let server = NodeId(server);
        Action::Do(Command::TimeOut { server })
    }),
);
pub(crate) const WRITE: Control = with_button(
    control(&["w"], help::write, Effect::Act(|| Action::WriteNext)),
    Button {
        kind: RowButton::Write,
        class: "write",
        name: |state| controls::write(&state.next_write.0, &state.next_write.1),
        hint: |state| {
            state
                .leader()
                .map_or_else(controls::no_leader, controls::write_to_leader)
        },
        is_disabled: |_| false,
    },
);
pub(crate) const FOLLOW_WRITE: Control = control(
    &[],
    controls::follow_write_hint,
    Effect::Act(|| Action::Select(Selection::LatestWrite)),
);
pub(crate) const READ: Control = with_button(
    control(&["r"], help::read, Effect::Act(|| Action::ReadNext)),
    Button {
        kind: RowButton::Read,
        class: "read",
        name: RowState::read_name,
        hint: RowState::read_hint,
        is_disabled: |_| false,
    },
);
pub(crate) const NEXT_MESSAGE: Control = control(
    &["n"],
    help::next_message,
    Effect::Act(|| Action::NextMessage { back: false }),
);
const PREVIOUS_MESSAGE: Control = control(
    &["b"],
    help::previous_message,
    Effect::Act(|| Action::NextMessage { back: true }),
);
pub(crate) const PARTITION: Control = with_button(
    control(&["p"], help::partition, Effect::Open("partition")),
    Button {
        kind: RowButton::Partition,
        class: "",
        name: |_| cluster::partition(),
        hint: |_| cluster::partition_hint(),
        is_disabled: |_| false,
    },
);
pub(crate) const HEAL: Control = with_button(
    control(&["h"], help::heal, Effect::Act(|| Action::Do(Command::HealAll))),
    Button {
        kind: RowButton::Heal,
        class: "heal",
        name: |_| cluster::heal(),
        hint: |state| {
            if state.is_cut {
                cluster::heal_hint()
            } else {
                cluster::nothing_to_heal()
            }
        },
        is_disabled: |state| !state.is_cut,
    },
);
const CLOSE: Control = control(&["escape"], help::close, Effect::Close);
pub(crate) const UNDO: Control = control(&["ctrl+z"], help::undo, Effect::Act(|| Action::Undo));
pub(crate) const REDO: Control = control(&["ctrl+y", "ctrl+shift+z"], help::redo, Effect::Act(|| Action::Redo));
pub(crate) const LECTURE: Control = control(&["f"], help::lecture, Effect::Send(|| Intent::ToggleLecture));
/// The keys of a presenter's remote.
const REMOTE_FORWARD: Control = repeating(
    &["pagedown"],
    help::next_event_by_remote,
    Effect::Send(|| LessonIntent::Forward.into()),
);
const REMOTE_BACKWARD: Control = repeating(
    &["pageup"],
    help::previous_event_by_remote,
    Effect::Send(|| LessonIntent::Backward.into()),
);
pub(crate) const POINTER: Control = control(
    &["d"],
    help::pointer,
    Effect::Send(|| LessonIntent::TogglePointer.into()),
);
pub(crate) const LANGUAGE: Control = control(&["l"], help::language, Effect::Send(|| Intent::ToggleLanguage));
pub(crate) const THEME: Control = control(&[], controls::dark_theme, Effect::Send(|| Intent::ToggleTheme));
pub(crate) const HELP: Control = control(&["?"], help::this_help, Effect::Send(|| Intent::Help));

/// Every control with a key, in the order of the help dialog.
pub(crate) static ALL: &[Control] = &[
    PLAY_OR_PAUSE,
    NEXT_EVENT,
    PREVIOUS_EVENT,
    SLOWER,
    FASTER,
    TOGGLE_SERVER,
    MENU,
    TIME_OUT,
    WRITE,
    READ,
    NEXT_MESSAGE,
    PREVIOUS_MESSAGE,
    PARTITION,
    HEAL,
    UNDO,
    REDO,
    CLOSE,
    LECTURE,
    REMOTE_FORWARD,
    REMOTE_BACKWARD,
    POINTER,
    LANGUAGE,
    HELP,
];

impl RowState {
    pub(crate) fn of(scene: &Scene, draws_line: bool, shows_countdowns: bool, ui: &Ui) -> RowState {
        RowState {
            next_write: scene.next_write.clone(),
            next_read: scene.next_read.clone(),
            leaders: scene.leaders.clone(),
            servers: scene.servers.len() as u64,
            roles: scene.servers.iter().map(|server| (server.id, server.role)).collect(),
            is_cut: scene.links.iter().any(LinkView::is_cut),
            undo: scene.undo.clone(),
            redo: scene.redo.clone(),
            practice: scene.practice.clone(),
            draws_line,
            shows_countdowns,
            ui: ui.clone(),
        }
    }

    /// The reason why the open puzzle forbids a button, or `None` if the button is allowed.
    pub(crate) fn why_not(&self, button: RowButton) -> Option<&Text> {
        self.practice.as_ref()?.why_not_button(button)
    }

    pub(crate) fn read_name(&self) -> Text {
        controls::read(&layout::shortened(&self.next_read, KEY_EMS_MAX))
    }

    pub(crate) fn read_hint(&self) -> Text {
        self.leader()
            .map_or_else(controls::no_leader, controls::read_from_leader)
    }

    /// The newest leader.
    pub(crate) fn leader(&self) -> Option<u64> {
        self.leaders.first().copied()
    }
}

impl Control {
    /// The control bound to a `KeyboardEvent.key` value.
    pub(crate) fn of_key(key: &str) -> Option<&'static Control> {
        ALL.iter()
            .find(|control| control.keys.iter().any(|other| other.eq_ignore_ascii_case(key)))
    }

    /// An icon button. `picture` is a path in a 16×16 box.
    pub(crate) fn icon(&self, class: &'static str, name: String, picture: &'static str, ui: &Ui) -> Html {
        html! {
            <button class={classes!("icon", class)} aria-label={name.clone()} title={name} onclick={self.on_click(ui)}>
                <svg viewBox="0 0 16 16" aria-hidden="true"><path d={picture} /></svg>
            </button>
        }
    }

    /// The value of `aria-keyshortcuts`.
    pub(crate) fn shortcut(&self) -> Option<String> {
        self.keys.first().map(|key| key.to_ascii_uppercase())
    }

    /// The click listener, or `None` if the effect depends on the focus or opens a popover.
    pub(crate) fn on_click(&self, ui: &Ui) -> Option<Callback<MouseEvent>> {
        match self.effect {
            Effect::Act(action) => Some(ui.click(action())),
            Effect::Send(intent) => Some(ui.click(intent())),
            _ => None,
        }
    }
}
