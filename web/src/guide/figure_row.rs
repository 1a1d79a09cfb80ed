//! The one row below a figure: an invitation to click, and either the example's steps or the cluster's controls.
//!
//! `page/figure.rs` chooses the row's [`Prompt`], on the left, and its [`Controls`], on the right.
//!
//! A host page can hide the prompt and its buttons with `::part(invitation)`, and size the row with `::part(controls)`.

use playground_session::model::example::OpenExample;
use playground_session::model::rules::rule_texts;
use playground_session::model::sequence_options::PictureKind;
use playground_session::model::{Lines, Scene, Selection};
use playground_session::session::{Action, Rule};
use playground_text::{Text, cluster, controls, examples as words, properties, rules};
use yew::prelude::*;

use super::example::{self, icon_button};
use super::{line_bar, picture_switch};
use crate::menus::controls::{HEAL, PLAY_OR_PAUSE};
use crate::ui::{Intent, Part, Tab, Ui};

// SVG paths in a 16×16 box.
const PLAY_ICON: &str = "M5 3.5V12.5L12.5 8Z";
const PAUSE_ICON: &str = "M5.5 3.5V12.5M10.5 3.5V12.5";
const CONTROLS_ICON: &str = "M2 4H14M2 8H14M2 12H14M5 2.5V5.5M11 6.5V9.5M7 10.5V13.5";
const FULL_PAGE_ICON: &str = "M9.5 2.5H13.5V6.5M13 3L8 8M12 10V13.5H2.5V4H6";

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) prompt: Prompt,
    pub(crate) rules_off: Vec<Rule>,
    /// Says which guarantee is violated, unless the figure has another way to its details.
    pub(crate) violated: Option<Text>,
    pub(crate) controls: Controls,
    /// The lines through which the controls step.
    pub(crate) lines: Option<Lines>,
    pub(crate) can_start_over: bool,
    /// The number of the step in which the reader has left the example.
    pub(crate) return_number: Option<usize>,
    /// Whether links are cut, and no other button heals them.
    pub(crate) needs_heal: bool,
    /// The picture on screen, if the reader can choose another.
    pub(crate) picture: Option<PictureKind>,
    /// If the figure is the page itself: its Back and Next, which lead on to other examples.
    pub(crate) page_buttons: Option<Part>,
    pub(crate) ui: Ui,
}

#[derive(PartialEq)]
pub(crate) enum Prompt {
    Nothing,
    /// Invites the reader to click a server to crash it.
    Crash,
    /// Also says that a click restarts a crashed server.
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
    /// Play or Pause, Back and Next, on the way to a goal of the embedding page.
    Goal {
        playing: bool,
    },
    /// The buttons that act on a free-running cluster, followed by Play or Pause.
    Cluster {
        actions: Part,
        playing: bool,
    },
}

pub(crate) fn view(props: &Props) -> Html {
    let ui = &props.ui;
    let has_controls = props.controls != Controls::None;
    // Without controls, hiding the invitation must hide the whole row.
    html! {
        <div class="figure-row" part={if has_controls { "controls" } else { "invitation" }}>
            <div class="lead">
                { props.picture.map(|picture| picture_switch::view(picture, ui)) }
                { violation_button(props).or_else(|| rules_off(props)) }
                <div class="prompt" part="invitation">{ prompt(props) }</div>
                if props.needs_heal {
                    <button class="lone-heal" part="invitation" onclick={HEAL.on_click(ui)}>
                        { cluster::heal().text(ui.locale) }
                    </button>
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
                { film_buttons(props) }
                if props.page_buttons.is_some() {
                    { all_controls_button(ui) }
                } else if has_controls {
                    { full_page_button(ui) }
                }
            </div>
            { buttons(props) }
            { line_bar::view(props.lines.as_ref(), ui) }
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
    Some(html! { <button class="rules-off" {title} {onclick}>{ "✗ " }{ label.text(ui.locale) }</button> })
}

/// Says that the cluster is not running Raft, and which rules it lacks. The verdict on a guess needs the room.
fn rules_off(
    Props {
        rules_off,
        controls,
        ui,
        ..
    }: &Props,
) -> Option<Html> {
    let has_verdict =
        matches!(controls, Controls::Stops { open, guess, .. } if example::verdict(open, *guess, ui.locale).is_some());
    if rules_off.is_empty() || has_verdict {
        return None;
    }
    let statement = |&rule: &Rule| {
        let [statement, _consequence] = rule_texts(rule);
        statement.text(ui.locale)
    };
    let statements: Vec<String> = rules_off.iter().map(statement).collect();
    let label = rules::off_in_short(rules_off.len() as u64).text(ui.locale);
    Some(html! { <span class="rules-off" title={statements.join("\n")}>{ label }</span> })
}

/// Any tab but the example's brings back the whole layout.
fn all_controls_button(ui: &Ui) -> Html {
    let on_click = Some(ui.click(Intent::Tab(Tab::Story)));
    icon_button("icon plain", &controls::all_controls(), CONTROLS_ICON, on_click, ui)
}

fn full_page_button(ui: &Ui) -> Html {
    let on_click = Some(ui.click(Intent::Share("full")));
    icon_button(
        "icon plain full",
        &controls::open_in_full(),
        FULL_PAGE_ICON,
        on_click,
        ui,
    )
}

fn play_button(is_playing: bool, ui: &Ui) -> Html {
    let (class, name, icon) = if is_playing {
        ("icon plain pause", controls::pause(), PAUSE_ICON)
    } else {
        ("icon plain", controls::play(), PLAY_ICON)
    };
    icon_button(class, &name, icon, PLAY_OR_PAUSE.on_click(ui), ui)
}

/// The buttons that skip, replay, play and pause an example's step.
fn film_buttons(
    Props {
        controls, lines, ui, ..
    }: &Props,
) -> Option<Html> {
    let Controls::Stops { open, playing, .. } = controls else {
        return None;
    };
    let lines = lines.as_ref();
    // At a caption, Next plays the film too, unless the film waits for its reader.
    let waits = lines.is_some_and(|lines| lines.wait_for_reader) && open.reached < open.stop_count();
    Some(html! {
        <>
            { example::skip_or_replay_button(open, lines, ui) }
            if *playing || open.is_running || !open.is_at_stop || waits { { play_button(*playing, ui) } }
        </>
    })
}

/// The verdict on the reader's guess, or else the prompt. An invitation is rendered for both mouse and touch, and the
/// style sheet shows one of the two.
fn prompt(props: &Props) -> Html {
    let Props {
        prompt, controls, ui, ..
    } = props;
    if let Controls::Stops { open, guess, .. } = controls
        && let Some(verdict) = example::verdict(open, *guess, ui.locale)
    {
        return html! { <div role="status">{ verdict }</div> };
    }
    let [click, tap] = match prompt {
        Prompt::Nothing => return Html::default(),
        Prompt::News { text, is_past } => {
            let class = classes!("news", is_past.then_some("past-line"));
            return html! { <span {class}>{ text.text(ui.locale) }</span> };
        }
        Prompt::Crash => [words::click_to_crash(), words::tap_to_crash()],
        Prompt::CrashOrRestart => [words::click_to_restart(), words::tap_to_restart()],
    };
    html! {
        <>
            <span class="by-mouse">{ click.text(ui.locale) }</span>
            <span class="by-finger">{ tap.text(ui.locale) }</span>
        </>
    }
}

fn buttons(props: &Props) -> Html {
    let Props { controls, ui, .. } = props;
    let lines = props.lines.as_ref();
    if let Some(buttons) = &props.page_buttons {
        return html! { <div class="buttons">{ buttons.html() }</div> };
    }
    match controls {
        Controls::None => Html::default(),
        Controls::Stops { open, .. } => stop_buttons(open, lines, ui),
        Controls::Goal { playing } => {
            let next = lines
                .and_then(|lines| lines.current)
                .map(|_| ui.click(Action::NextLine));
            html! {
                <div class="buttons">
                    { play_button(*playing, ui) }
                    { example::back_button(None, lines, ui) }
                    <button class="primary" aria-disabled={next.is_none().then_some("true")} onclick={next}>
                        { words::next().text(ui.locale) }
                    </button>
                </div>
            }
        }
        Controls::Cluster { actions, playing } => {
            let name = if *playing { controls::pause() } else { controls::play() };
            html! {
                <div class="buttons">
                    { actions.html() }
                    <button class="primary" aria-keyshortcuts="Space" onclick={PLAY_OR_PAUSE.on_click(ui)}>
                        { name.text(ui.locale) }
                    </button>
                </div>
            }
        }
    }
}

/// Back, the step counter and the forward button. At the last step, that button starts again, or lets the cluster run
/// if there is only one step.
fn stop_buttons(open: &OpenExample, lines: Option<&Lines>, ui: &Ui) -> Html {
    let (forward, action) = if example::would_skip(open, lines) {
        (words::skip(), Action::NextLine)
    } else if open.reached < open.stop_count() {
        (words::next(), Action::NextLine)
    } else if open.stop_count() == 1 {
        (controls::play(), Action::LeaveExample)
    } else {
        (words::start_over(), Action::GoToStop(0))
    };

    html! {
        <div class="buttons">
            if open.stop_count() > 1 || lines.is_some_and(|lines| lines.are_steppable && !lines.texts.is_empty()) {
                { example::back_button(Some(open), lines, ui) }
            }
            if open.stop_count() > 1 {
                <span>
                    { words::step_in_short(open.shown_number() as u64, open.stop_count() as u64).text(ui.locale) }
                </span>
            }
            <button class="primary" onclick={ui.click(action)}>{ forward.text(ui.locale) }</button>
        </div>
    }
}
