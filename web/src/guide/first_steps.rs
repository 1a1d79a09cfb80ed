//! The first steps for new visitors: what Raft is for, what the cluster is doing, and an invitation to crash the
//! leader. Once the visitor has done something, the invitation gives way to one instruction at a time, whose button
//! carries it out. What follows is told line by line, up to a conclusion. A summary and three ways on come last.
//!
//! The log table, not the sequence diagram, fills the panel under Start here. It changes only when a log does, while a
//! diagram scrolls with every message.

use playground_session::model::exercise::Hint;
use playground_session::model::first_steps::{Awaited, INSTRUCTIONS, Instruction, Prompt, Told};
use playground_session::model::{Layers, Lines, Scene};
use playground_session::session::Action;
use playground_session::view::{Headline, headline, narration};
use playground_text::{Text, examples, first_steps as words, rules, story};
use yew::prelude::*;

use crate::menus::help;
use crate::ui::{Ui, dom, popover};

#[derive(PartialEq)]
pub(crate) struct Props {
    /// What the cluster is doing at the moment, or free play's line once the visitor has acted.
    headline: Headline,
    told: Option<Told>,
    lines: Option<Lines>,
    prompt: Prompt,
    leader: Option<u64>,
    is_playing: bool,
    ui: Ui,
}

impl Props {
    pub(crate) fn new(scene: &Scene, ui: Ui) -> Props {
        Props {
            headline: match scene.first_steps {
                Prompt::Invitation => headline(scene, Layers::DEFAULT),
                _ => narration(scene, Layers::DEFAULT),
            },
            told: scene.told.clone(),
            lines: scene.told.as_ref().and(scene.lines.clone()),
            prompt: scene.first_steps.clone(),
            leader: scene.leader,
            is_playing: scene.playing,
            ui,
        }
    }

    fn conclusion(&self) -> Option<&Text> {
        self.told.as_ref()?.conclusion.as_ref()
    }

    fn is_film_under_way(&self) -> bool {
        self.told.is_some() && self.conclusion().is_none()
    }
}

pub(crate) fn view(props: &Props) -> Html {
    let ui = &props.ui;
    let invitation = |text: Text| html! { <p class="invitation">{ text.text(ui.locale) }</p> };
    let next = match &props.prompt {
        _ if props.is_film_under_way() => hurry_button(props).view(ui),
        Prompt::Invitation => invitation(first_invitation(props)),
        Prompt::Rewound => invitation(props.leader.map_or_else(words::try_something_else, words::try_crashing)),
        Prompt::Instruction { number, instruction } => instruction_button(Some(*number), instruction, props).view(ui),
        Prompt::Suspended => Button::plain(words::resume(), Action::ResumeFirstSteps).view(ui),
        Prompt::Stuck(repair) => instruction_button(None, repair, props).view(ui),
        Prompt::Finished { can_rewind, .. } => ways_on(*can_rewind, ui),
    };
    let is_over = !props.is_film_under_way() && matches!(props.prompt, Prompt::Finished { .. });
    let has_summary = is_over && matches!(props.prompt, Prompt::Finished { sums_up: true, .. });
    html! {
        <section
            class={classes!("first-steps", has_summary.then_some("summed-up"))}
            role="tabpanel"
            aria-label={playground_text::controls::first_steps().text(ui.locale)}
        >
            { if has_summary { summary(props) } else { now(props) } }
            { next }
            if !is_over && props.prompt != Prompt::Suspended {
                <p class="to-tutorial">{ words::new_to_raft().text(ui.locale) }{ help::tutorial_link(ui.locale) }</p>
            }
        </section>
    }
}

/// A step's lines so far and its conclusion, or else the headline.
fn now(props: &Props) -> Html {
    let locale = props.ui.locale;
    let lines = props.lines.as_ref();
    let line = lines.and_then(|lines| lines.texts.get(lines.current?));
    let Headline { main, detail } = &props.headline;
    let (main, detail) = match &props.told {
        Some(told) => {
            let main = told.conclusion.is_none().then(|| line.unwrap_or(main));
            (main, told.note.clone())
        }
        None => (Some(main), detail.clone()),
    };
    let conclusion = props.conclusion().map(|conclusion| conclusion.text(locale));
    let earlier = lines.map_or(&[][..], Lines::earlier);
    texts(
        earlier,
        main,
        conclusion.map(Html::from).unwrap_or_default(),
        detail,
        &props.ui,
    )
}

/// The last conclusion, followed by what the whole lesson has shown.
fn summary(props: &Props) -> Html {
    let sentences = [
        words::summary_of_election(),
        words::summary_of_commit(),
        words::summary_of_partition(),
    ];
    let sentences = sentences.map(|sentence| html! { <span>{ sentence.text(props.ui.locale) }{ " " }</span> });
    let earlier = props.conclusion().cloned();
    texts(earlier.as_slice(), None, Html::from_iter(sentences), None, &props.ui)
}

/// Raft's purpose or the `earlier` lines, and the bold text below. Screen readers announce only the `outcome`.
fn texts(earlier: &[Text], main: Option<&Text>, outcome: Html, detail: Option<Text>, ui: &Ui) -> Html {
    let locale = ui.locale;
    html! {
        <>
            <div class="earlier">
                <h2>{ words::purpose().text(locale) }</h2>
                { for earlier.iter().map(|line| html! { <p>{ line.text(locale) }</p> }) }
            </div>
            <p class="now">
                <b>
                    { main.map(|main| main.text(locale)) }
                    <span aria-live="polite">{ outcome }</span>
                </b>
                <span>{ detail.map(|detail| detail.text(locale)) }</span>
            </p>
        </>
    }
}

fn first_invitation(props: &Props) -> Text {
    match props.leader {
        Some(leader) if dom::matches_media("(pointer: coarse)") => words::invitation_to_tap(leader),
        Some(leader) => words::invitation(leader),
        None if props.is_playing => words::invitation_without_leader(),
        None => words::invitation_while_paused(),
    }
}

/// The leader that an invitation points at, once there is nothing else to watch.
pub(crate) fn invited_leader(scene: &Scene) -> Option<u64> {
    let is_invited = match scene.first_steps {
        // Index 1 is the first leader's no-op, so this waits until every server has committed an entry after it.
        Prompt::Invitation => scene.logs.iter().all(|log| log.commit_index > 1),
        Prompt::Rewound => true,
        _ => false,
    };
    if is_invited { scene.leader } else { None }
}

/// The first way takes the place of the instructions' button, and so keeps the focus.
fn ways_on(can_rewind: bool, ui: &Ui) -> Html {
    let locale = ui.locale;
    html! {
        <div class="instruction ways-on">
            <button
                class="primary"
                popovertarget="rules"
                onkeydown={|event: KeyboardEvent| popover::on_opener_key(&event)}
            >
                { rules::break_a_rule().text(locale) }
            </button>
            if can_rewind {
                <button onclick={ui.click(Action::RewindFirstSteps)}>{ words::rewind().text(locale) }</button>
            }
            <a class="to-tutorial" href={words::tutorial_address().text(locale)}>{ words::tutorial().text(locale) }</a>
        </div>
    }
}

/// The button for what the reader should do next. It keeps its place, and the focus, while there is only something to
/// watch or to wait for.
struct Button {
    label: Text,
    /// `None` if there is only something to wait for.
    action: Option<Action>,
    is_primary: bool,
    number: Option<u64>,
}

impl Button {
    fn plain(label: Text, action: Action) -> Button {
        Button {
            label,
            action: Some(action),
            is_primary: false,
            number: None,
        }
    }

    fn view(self, ui: &Ui) -> Html {
        let counter = |number| examples::step_in_short(number, INSTRUCTIONS).text(ui.locale);
        html! {
            <div class="instruction">
                <button
                    class={self.is_primary.then_some("primary")}
                    aria-disabled={self.action.is_none().then_some("true")}
                    onclick={self.action.map(|action| ui.click(action))}
                >
                    { self.label.text(ui.locale) }
                </button>
                <small>{ self.number.map(counter) }</small>
            </div>
        }
    }
}

fn hurry_button(props: &Props) -> Button {
    let is_steppable = props.lines.as_ref().is_some_and(|lines| lines.are_steppable);
    let action = if is_steppable {
        Action::NextLine
    } else {
        Action::SkipToStop
    };
    Button::plain(examples::next(), action)
}

fn instruction_button(number: Option<u64>, instruction: &Instruction, props: &Props) -> Button {
    let is_wait = props.is_playing && matches!(instruction, Instruction::Wait(_) | Instruction::Retry(_));
    Button {
        label: label(instruction, props.is_playing),
        action: (!is_wait).then_some(Action::TakeFirstStep),
        is_primary: true,
        number,
    }
}

fn label(instruction: &Instruction, is_playing: bool) -> Text {
    match instruction {
        &Instruction::CrashLeader(leader) => words::crash_leader(leader),
        Instruction::Write => words::write(),
        Instruction::CutOff { down, .. } if down.is_empty() => words::cut_off_leader(),
        Instruction::CutOff { down, .. } => {
            words::restart_and_cut_off(down.iter().copied().map(story::server).collect())
        }
        &Instruction::WriteToBoth([new, old]) => words::write_to_both(new, old),
        &Instruction::WriteTo(other) => words::write_to(other),
        Instruction::Heal => words::heal(),
        Instruction::Retry(write) => words::retry(write),
        &Instruction::Restart(server) => words::restart(server),
        Instruction::StartOver => words::too_few_servers(),
        Instruction::Wait(awaited) => match (awaited, is_playing) {
            (Awaited::Leader, true) => words::await_leader(),
            (Awaited::Leader, false) => words::play_for_leader(),
            (Awaited::SecondLeader, true) => words::await_second_leader(),
            (Awaited::SecondLeader, false) => words::play_for_second_leader(),
            (Awaited::Writes, true) => words::await_writes(),
            (Awaited::Writes, false) => words::play_for_writes(),
            (Awaited::Repair, true) => words::await_repair(),
            (Awaited::Repair, false) => words::play_for_repair(),
        },
    }
}

/// The action that the first steps suggest next.
pub(crate) fn hint(scene: &Scene) -> Option<Hint> {
    if scene.told.as_ref().is_some_and(|told| told.conclusion.is_none()) {
        return None;
    }
    let newest_leader = scene.leaders.first().copied();
    match &scene.first_steps {
        // A new visitor has to start playback, or no leader is ever elected.
        Prompt::Invitation if newest_leader.is_none() && !scene.playing => Some(Hint::Play),
        Prompt::Instruction { instruction, .. } | Prompt::Stuck(instruction) => instruction.hint(newest_leader),
        _ => None,
    }
}
