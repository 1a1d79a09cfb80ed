//! The first steps for new visitors: what Raft is for, what the cluster is doing, and an invitation to crash the
//! leader. Once the visitor has done something, the invitation gives way to four things to try, one at a time. A
//! step counts however it was done, and clicking a step performs it. What follows is told line by line, up to a
//! conclusion. The tour and the puzzles come last.

use playground_text::{Text, examples, first_steps as words, practice};
use raft_playground::model::example::{NEXT_PUZZLE, TOUR};
use raft_playground::model::exercise::Hint;
use raft_playground::model::first_steps::{FirstStep, Intervention, Stage, Told};
use raft_playground::model::situation::Shortage;
use raft_playground::model::{Layers, Lines, Scene};
use raft_playground::session::Action;
use raft_playground::view::{Headline, headline};
use yew::prelude::*;

use crate::menus::{help, main_menu};
use crate::ui::{Intent, Ui, dom};

#[derive(PartialEq)]
pub(crate) struct Props {
    /// What the cluster is doing at the moment.
    headline: Headline,
    told: Option<Told>,
    lines: Option<Lines>,
    is_any_server_down: bool,
    /// Whether the other servers are a majority without the leader.
    can_split: bool,
    /// A crashed server, if too few are running for a majority.
    needed_server: Option<u64>,
    steps: [FirstStep; STEPS],
    /// Shown instead of the steps, until the user has done something.
    invitation: Option<Text>,
    /// Where the tour's button resumes the tour. The tour numbers its own steps, unrelated to the four here.
    tour_step: usize,
    ui: Ui,
}

const STEPS: usize = 4;

/// The step at which a puzzle opens. A puzzle's steps count from 1.
const PUZZLE_START: usize = 1;

// The steps' indexes in `Scene::first_steps`.
const WRITE_STEP: usize = 0;
const CRASH_STEP: usize = 1;
const PARTITION_STEP: usize = 2;
const REWIND_STEP: usize = 3;
/// The order of the steps. The invitation refers to the first one.
const ORDER: [usize; STEPS] = [CRASH_STEP, WRITE_STEP, PARTITION_STEP, REWIND_STEP];
/// How many instructions each step has, by its index.
const INSTRUCTIONS: [u64; STEPS] = [1, 1, 4, 2];

impl Props {
    pub(crate) fn new(scene: &Scene, tour_step: usize, ui: Ui) -> Props {
        let are_too_few_running = matches!(
            scene.situation.shortage,
            Some(Shortage::AllDown | Shortage::TooFewRunning)
        );
        Props {
            headline: headline(scene, Layers::DEFAULT),
            told: scene.told.clone(),
            lines: scene.told.as_ref().and(scene.lines.clone()),
            needed_server: scene.situation.down.first().copied().filter(|_| are_too_few_running),
            is_any_server_down: !scene.situation.down.is_empty(),
            can_split: scene.servers.len() >= 3,
            steps: scene.first_steps,
            invitation: is_inviting(scene).then(|| invitation(scene)),
            tour_step,
            ui,
        }
    }
}

pub(crate) fn view(props: &Props) -> Html {
    let ui = &props.ui;
    let tour_step = props.tour_step;
    let tour = main_menu::tour_name(tour_step);
    html! {
        <section
            class="first-steps"
            role="tabpanel"
            aria-label={playground_text::controls::first_steps().text(ui.locale)}
        >
            { now(props) }
            if let Some(invitation) = &props.invitation {
                <p class="invitation">{ invitation.text(ui.locale) }</p>
            } else if let Some(instruction) = instruction(props) {
                { instruction.view(ui) }
            } else {
                <div class="then">
                    { practice::then().text(ui.locale) }
                    <button class="tour" onclick={ui.click(Intent::OpenExample(TOUR, tour_step))}>
                        { tour.text(ui.locale) }
                    </button>
                    <button onclick={ui.click(Intent::OpenExample(NEXT_PUZZLE, PUZZLE_START))}>
                        { practice::solve_a_puzzle().text(ui.locale) }
                    </button>
                </div>
            }
            <p class="to-tutorial">{ words::new_to_raft().text(ui.locale) }{ help::tutorial_link(ui.locale) }</p>
        </section>
    }
}

/// Raft's purpose, followed by a step's lines so far and its conclusion, or else by the headline.
fn now(props: &Props) -> Html {
    let locale = props.ui.locale;
    let lines = props.lines.as_ref();
    let line = lines.and_then(|lines| lines.texts.get(lines.current?));
    let Headline { main, detail } = &props.headline;
    let (main, conclusion, detail) = match &props.told {
        Some(Told::UnderWay) => (line.or(Some(main)), None, None),
        Some(Told::Over { conclusion, .. }) => (None, Some(conclusion), None),
        None => {
            let is_done = props.steps.iter().all(|step| step.is_done);
            (Some(main), None, detail.clone().or(is_done.then(words::all_done)))
        }
    };
    let earlier = lines.map_or(&[][..], Lines::earlier);
    html! {
        <>
            <div class="earlier">
                <h2>{ words::purpose().text(locale) }</h2>
                { for earlier.iter().map(|line| html! { <p>{ line.text(locale) }</p> }) }
            </div>
            <p class="now">
                <b>
                    { main.map(|main| main.text(locale)) }
                    <span aria-live="polite">{ conclusion.map(|conclusion| conclusion.text(locale)) }</span>
                </b>
                <span>{ detail.map(|detail| detail.text(locale)) }</span>
            </p>
        </>
    }
}

/// Whether to show the invitation, which lasts until the user acts on this cluster.
fn is_inviting(scene: &Scene) -> bool {
    // An action can be undone, and an action in the past also starts another branch of the history.
    let has_acted = scene.undo.is_some() || scene.branches > 0 || scene.told.is_some();
    !has_acted && scene.first_steps.iter().all(|step| !step.is_done)
}

fn invitation(scene: &Scene) -> Text {
    match scene.leader {
        Some(leader) if dom::matches_media("(pointer: coarse)") => words::invitation_to_tap(leader),
        Some(leader) => words::invitation(leader),
        None if scene.playing => words::invitation_without_leader(),
        None => words::invitation_while_paused(),
    }
}

/// The leader that the invitation points at, once there is nothing else to watch.
pub(crate) fn invited_leader(scene: &Scene) -> Option<u64> {
    // Index 1 is the first leader's no-op, so this waits until every server has committed an entry after it.
    let is_settled = scene.logs.iter().all(|log| log.commit_index > 1);
    if is_settled && is_inviting(scene) {
        scene.leader
    } else {
        None
    }
}

/// The step in progress, or else the first one that is not done. A finished step can still have an instruction, such
/// as to heal the network.
fn current_step(props: &Props) -> Option<usize> {
    let in_progress = [REWIND_STEP]
        .into_iter()
        .chain(ORDER)
        .find(|&index| next_instruction(props.steps[index]).is_some());
    in_progress.or_else(|| ORDER.into_iter().find(|&index| !props.steps[index].is_done))
}

/// The button for what the reader should do next. It keeps its place, and the focus, while there is only something to
/// watch or to wait for.
struct Instruction {
    label: Text,
    action: Action,
    is_wait: bool,
    /// `None` while the button only hurries a film along.
    number: Option<u64>,
}

impl Instruction {
    fn view(self, ui: &Ui) -> Html {
        let counter = |number| examples::step_in_short(number, INSTRUCTIONS.iter().sum()).text(ui.locale);
        let sender = ui.clone();
        let onclick = move |_| {
            sender.send(self.action.clone());
            // The last conclusion has paused playback, and the next instruction needs a leader.
            if self.action.replaces_cluster() {
                sender.send(Action::Play);
            }
        };
        html! {
            <div class="instruction">
                <button
                    class={self.number.map(|_| "primary")}
                    aria-disabled={self.is_wait.then_some("true")}
                    {onclick}
                >
                    { self.label.text(ui.locale) }
                </button>
                <small>{ self.number.map(counter) }</small>
            </div>
        }
    }
}

/// `None` when all steps are done.
fn instruction(props: &Props) -> Option<Instruction> {
    let is_steppable = props.lines.as_ref().is_some_and(|lines| lines.are_steppable);
    let (label, action, index) = match (&props.told, props.needed_server) {
        (Some(Told::UnderWay), _) if is_steppable => (examples::next(), Action::NextLine, None),
        (Some(Told::UnderWay), _) => (examples::next(), Action::SkipToStop, None),
        (Some(Told::Over { retry: Some(write), .. }), _) => (words::retry(write), Action::Play, Some(PARTITION_STEP)),
        (_, Some(server)) => (
            words::restart_one(),
            Action::Restart { server },
            Some(current_step(props)?),
        ),
        (_, None) if !props.can_split && current_step(props) == Some(PARTITION_STEP) => (
            words::too_few_servers(),
            Action::SetServers { servers: 5 },
            Some(PARTITION_STEP),
        ),
        (_, None) => {
            let index = current_step(props)?;
            let label = next_instruction(props.steps[index]).unwrap_or_else(|| name(props, index));
            (label, Action::TakeFirstStep(index), Some(index))
        }
    };
    let waits = [Stage::AwaitLeader, Stage::AwaitSecondLeader, Stage::AwaitCommit];
    Some(Instruction {
        is_wait: matches!(action, Action::TakeFirstStep(index) if waits.contains(&props.steps[index].stage)),
        number: index.map(|index| instruction_number(props, index)),
        label,
        action,
    })
}

/// Counts the instructions that the reader has been given. A wait belongs to the instruction before it.
fn instruction_number(props: &Props, index: usize) -> u64 {
    let others_done = (0..STEPS).filter(|&other| other != index && props.steps[other].is_done);
    let within_step = match props.steps[index].stage {
        Stage::WriteToBoth(_) | Stage::WriteTo(_) | Stage::AwaitCommit | Stage::ChangePast(_) => 2,
        Stage::Heal => 3,
        _ if matches!(props.told, Some(Told::Over { retry: Some(_), .. })) => 4,
        _ => 1,
    };
    others_done.map(|other| INSTRUCTIONS[other]).sum::<u64>() + within_step
}

/// The first instruction of a step.
fn name(props: &Props, index: usize) -> Text {
    match index {
        WRITE_STEP => words::write(),
        CRASH_STEP => words::crash_leader(),
        PARTITION_STEP if props.is_any_server_down && !props.steps[index].is_done => words::restart_and_cut_off(),
        PARTITION_STEP => words::cut_off_leader(),
        // Only `REWIND_STEP` is left.
        _ => words::go_back(),
    }
}

/// The next instruction for a step in progress. A step can take several actions, and its `stage` says which is due.
fn next_instruction(FirstStep { is_done, stage }: FirstStep) -> Option<Text> {
    // The network may still need healing after the step is done.
    if is_done && !matches!(stage, Stage::Heal) {
        return None;
    }
    Some(match stage {
        Stage::Begin | Stage::NoMajority(_) => return None,
        Stage::Heal => words::heal(),
        Stage::AwaitLeader => words::await_leader(),
        Stage::AwaitSecondLeader => words::await_second_leader(),
        Stage::WriteToBoth([new, old]) => words::write_to_both(new, old),
        Stage::WriteTo(other) => words::write_to(other),
        Stage::AwaitCommit => words::await_commit(),
        Stage::ChangePast(Intervention::Crash(server)) => words::crash_in_past(server),
        Stage::ChangePast(Intervention::Heal) => words::heal_in_past(),
        Stage::ChangePast(Intervention::Restart) => words::restart_in_past(),
    })
}

/// The action that the first steps suggest next.
pub(crate) fn hint(scene: &Scene) -> Option<Hint> {
    if scene.told == Some(Told::UnderWay) {
        return None;
    }
    let newest_leader = scene.leaders.first().copied();
    // A new visitor has to start playback, or no leader is ever elected.
    if newest_leader.is_none() && !scene.playing && scene.first_steps.iter().all(|step| !step.is_done) {
        return Some(Hint::Play);
    }
    scene.first_steps.iter().find_map(|step| step.hint(newest_leader))
}
