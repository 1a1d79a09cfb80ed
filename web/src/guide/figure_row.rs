//! The one row below an embed: its main buttons, play or pause, and a menu. Words fill the rest: a notice, the title of
//! the figure's image, and a [`Prompt`].
//!
//! `page/figure.rs` chooses the prompt and the [`Controls`].
//!
//! A host page can hide the prompt and its buttons with `::part(invitation)`, and size the row with `::part(controls)`.

use std::rc::Rc;

use playground_session::model::example::OpenExample;
use playground_session::model::rules::rule_texts;
use playground_session::model::{Lines, Scene, Selection};
use playground_session::session::{Action, Rule};
use playground_text::{Text, cluster, controls, examples as words, properties, rules};
use yew::prelude::*;

use super::example::{self, icon_button};
use super::line_bar;
use crate::menus::controls::HEAL;
use crate::ui::prose::prose;
use crate::ui::{Intent, Part, Ui};

// SVG paths in a 16×16 box.
const PLAY_ICON: &str = "M5 3.5V12.5L12.5 8Z";
const PAUSE_ICON: &str = "M5.5 3.5V12.5M10.5 3.5V12.5";

#[derive(PartialEq)]
pub(crate) struct Props {
    /// The example's title. The style sheet shows it if the figure has replaced an image, which has it too.
    pub(crate) title: Option<Rc<str>>,
    pub(crate) prompt: Prompt,
    pub(crate) rules_off: Vec<Rule>,
    /// Says which guarantee is violated, unless the figure has another way to its details.
    pub(crate) violated: Option<Text>,
    pub(crate) controls: Controls,
    /// The lines through which the controls step.
    pub(crate) lines: Option<Lines>,
    /// Whether the row needs a button for that, because it has no menu.
    pub(crate) can_start_over: bool,
    /// The number of the step in which the reader has left the example.
    pub(crate) return_number: Option<usize>,
    /// Whether links are cut, and no other button heals them.
    pub(crate) needs_heal: bool,
    pub(crate) menu: Option<Part>,
    pub(crate) ui: Ui,
}

#[derive(PartialEq)]
pub(crate) enum Prompt {
    Nothing,
    /// Invites the reader to click a server to crash it.
    Crash,
    /// Says how to restart the server that the reader has crashed.
    Restart(u64),
    /// Invites the reader to crash a server, or to restart a crashed one.
    CrashOrRestart,
    /// What came of the reader's action, in a figure that has no caption to say so.
    News {
        text: Text,
        is_past: bool,
    },
}

impl Prompt {
    pub(crate) fn invitation(scene: &Scene) -> Prompt {
        if scene.situation.down.is_empty() {
            Prompt::Crash
        } else {
            Prompt::CrashOrRestart
        }
    }

    /// An invitation is rendered for both mouse and touch, and the style sheet shows one of the two.
    pub(super) fn view(&self, ui: &Ui) -> Html {
        let [click, tap] = match *self {
            Prompt::Nothing => return Html::default(),
            Prompt::News { ref text, is_past } => {
                let class = classes!("news", is_past.then_some("past-line"));
                return html! { <span {class}>{ text.text(ui.locale) }</span> };
            }
            Prompt::Crash => [words::click_to_crash(), words::tap_to_crash()],
            Prompt::Restart(server) => [
                words::click_server_to_restart(server),
                words::tap_server_to_restart(server),
            ],
            Prompt::CrashOrRestart => [words::click_to_crash_or_restart(), words::tap_to_crash_or_restart()],
        };
        html! {
            <>
                <span class="by-mouse">{ click.text(ui.locale) }</span>
                <span class="by-finger">{ tap.text(ui.locale) }</span>
            </>
        }
    }
}

#[derive(PartialEq)]
pub(crate) enum Controls {
    None,
    /// Back and Next, for stepping through an example.
    Stops {
        open: OpenExample,
        /// The index of the choice that the reader picked for the previous step's question.
        guess: Option<usize>,
        playing: bool,
    },
    /// Back and Next, on the way to a goal of the embedding page.
    Goal {
        playing: bool,
    },
    /// The buttons that act on a free-running cluster.
    Cluster {
        actions: Part,
        playing: bool,
    },
}

pub(crate) fn view(props: &Props) -> Html {
    let ui = &props.ui;
    let has_controls = props.controls != Controls::None;
    let verdict = match &props.controls {
        Controls::Stops { open, guess, .. } => example::verdict(open, *guess, ui.locale),
        _ => None,
    };
    // The verdict on a guess needs the notice's room.
    let notice = violation_button(props).or_else(|| rules_off(&props.rules_off, ui).filter(|_| verdict.is_none()));
    let prompt = match verdict {
        Some(verdict) => html! { <div role="status">{ verdict }</div> },
        None => props.prompt.view(ui),
    };
    // Without controls, hiding the invitation must hide the whole row.
    let (class, part) = if has_controls {
        ("figure-row with-menu", "controls")
    } else {
        ("figure-row", "invitation")
    };
    html! {
        <div {class} {part}>
            <div class="lead">
                if let Some(title) = &props.title { <p class="title">{ prose(title, ui.locale) }</p> }
                { notice }
                <div class="prompt" part="invitation">{ prompt }</div>
            </div>
            <div class="buttons">
                { main_buttons(props) }
                if props.needs_heal {
                    <button part="invitation" onclick={HEAL.on_click(ui)}>{ cluster::heal().text(ui.locale) }</button>
                }
                if props.can_start_over {
                    <button part="invitation" onclick={ui.click(Intent::StartOver)}>
                        { words::start_over().text(ui.locale) }
                    </button>
                }
                if let Some(number) = props.return_number {
                    <button part="invitation" onclick={ui.click(Action::ReturnToExample)}>
                        { words::back_to_step(number as u64).text(ui.locale) }
                    </button>
                }
            </div>
            if let Some(menu) = &props.menu {
                <div class="tools">{ play_or_pause(&props.controls, ui) }{ menu.html() }</div>
            }
            { line_bar::indicator(props.lines.as_ref()) }
        </div>
    }
}

/// Opens the panel of guarantees, which a figure shows only on request. It goes on saying that rules are off, so that
/// nobody blames Raft.
fn violation_button(props: &Props) -> Option<Html> {
    let ui = &props.ui;
    let title = props.violated.as_ref()?.text(ui.locale);
    let label = match props.rules_off.len() {
        0 => properties::violated(),
        off => rules::off_in_short(off as u64),
    };
    let onclick = ui.click(Action::Select(Selection::Guarantees));
    Some(html! {
        <button class="violation" {title} {onclick}>
            <span class="rules-off">{ "✗ " }{ label.text(ui.locale) }</span>
        </button>
    })
}

/// Says that the cluster is not running Raft, and which rules it lacks.
pub(super) fn rules_off(off: &[Rule], ui: &Ui) -> Option<Html> {
    if off.is_empty() {
        return None;
    }
    let statement = |&rule: &Rule| {
        let [statement, _consequence] = rule_texts(rule);
        statement.text(ui.locale)
    };
    let statements: Vec<String> = off.iter().map(statement).collect();
    let label = rules::off_in_short(off.len() as u64).text(ui.locale);
    Some(html! { <span class="rules-off" title={statements.join("\n")}>{ label }</span> })
}

/// After an example's last step, Play hands the cluster to the reader.
fn play_or_pause(controls: &Controls, ui: &Ui) -> Html {
    match controls {
        Controls::None => Html::default(),
        Controls::Stops {
            open, playing: false, ..
        } if open.is_at_stop && !open.is_running && open.reached == open.stop_count() => {
            play_button(false, Action::LeaveExample, ui)
        }
        Controls::Stops { playing, .. } | Controls::Goal { playing } | Controls::Cluster { playing, .. } => {
            play_button(*playing, Action::TogglePlay, ui)
        }
    }
}

pub(super) fn play_button(is_playing: bool, action: Action, ui: &Ui) -> Html {
    let (name, icon) = if is_playing {
        (controls::pause(), PAUSE_ICON)
    } else {
        (controls::play(), PLAY_ICON)
    };
    icon_button("icon plain", &name, icon, Some(ui.click(action)), ui)
}

fn main_buttons(props: &Props) -> Html {
    let Props { controls, ui, .. } = props;
    let lines = props.lines.as_ref();
    match controls {
        Controls::None => Html::default(),
        Controls::Stops { open, .. } => stop_buttons(open, lines, ui),
        Controls::Goal { .. } => {
            let has_next = lines.is_some_and(|lines| lines.current.is_some());
            let next = next_button(&words::next(), has_next.then_some(Action::NextLine), ui);
            html! { <>{ example::back_button(None, lines, ui) }{ next }</> }
        }
        Controls::Cluster { actions, .. } => actions.html(),
    }
}

/// Back, the step counter and Next. A single step needs none of them.
fn stop_buttons(open: &OpenExample, lines: Option<&Lines>, ui: &Ui) -> Html {
    let would_skip = example::would_skip(open, lines);
    let has_next = would_skip || open.reached < open.stop_count();
    // Only the way to a goal of the embedding page has lines to step through.
    let has_back = open.stop_count() > 1 || lines.is_some_and(|lines| lines.are_steppable);
    let (forward, action) = if would_skip {
        (words::skip(), Action::SkipToStop)
    } else {
        (words::next(), Action::NextLine)
    };
    html! {
        <>
            if has_back { { example::back_button(Some(open), lines, ui) } }
            if open.stop_count() > 1 {
                <span>
                    { words::step_in_short(open.shown_number() as u64, open.stop_count() as u64).text(ui.locale) }
                </span>
            }
            if has_back || has_next { { next_button(&forward, has_next.then_some(action), ui) } }
        </>
    }
}

fn next_button(label: &Text, action: Option<Action>, ui: &Ui) -> Html {
    let onclick = action.map(|action| ui.click(action));
    html! {
        <button class="primary" aria-disabled={onclick.is_none().then_some("true")} {onclick}>
            { label.text(ui.locale) }
        </button>
    }
}
