//! The first steps for new visitors: what Raft is for, what the cluster is doing, and an invitation to crash the
//! leader. Once the visitor has done something, the invitation gives way to four things to try, one at a time. A
//! step counts however it was done, and clicking a step performs it. The tour and the puzzles follow.

use playground_text::{Text, examples, first_steps as words, practice};
use raft_playground::model::example::{NEXT_PUZZLE, TOUR};
use raft_playground::model::exercise::Hint;
use raft_playground::model::first_steps::{FirstStep, Intervention, Stage};
use raft_playground::model::{Layers, Scene};
use raft_playground::session::Action;
use raft_playground::view::{Headline, headline};
use yew::prelude::*;

use crate::menus::controls::{PARTITION, TOGGLE_SERVER, WRITE};
use crate::menus::{help, main_menu};
use crate::ui::{Intent, Ui};

#[derive(PartialEq)]
pub(crate) struct Props {
    /// What the cluster is doing at the moment.
    headline: Headline,
    is_any_server_down: bool,
    /// For each step that the user has started: what to do next.
    instructions: [Option<Text>; STEPS],
    done: [bool; STEPS],
    /// Shown instead of the steps, until the user has done something.
    invitation: Option<Text>,
    /// Whether the crash key would crash the leader.
    shortcut_targets_leader: bool,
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

impl Props {
    pub(crate) fn new(scene: &Scene, tour_step: usize, ui: Ui) -> Props {
        Props {
            headline: headline(scene, Layers::DEFAULT),
            instructions: scene.first_steps.map(next_instruction),
            is_any_server_down: !scene.situation.down.is_empty(),
            done: scene.first_steps.map(|step| step.is_done),
            invitation: is_inviting(scene).then(|| invitation(scene)),
            // Shortcuts act on the marked server, if there is one. The first of the leaders has the highest term.
            shortcut_targets_leader: scene.marked.is_none_or(|marked| scene.leaders.first() == Some(&marked)),
            tour_step,
            ui,
        }
    }
}

pub(crate) fn view(props: &Props) -> Html {
    let ui = &props.ui;
    let Headline { main, detail } = &props.headline;
    let detail = if detail.is_none() && props.done == [true; STEPS] {
        Some(words::all_done())
    } else {
        detail.clone()
    };
    let tour_step = props.tour_step;
    let tour = main_menu::tour_name(tour_step);
    html! {
        <section
            class="first-steps"
            role="tabpanel"
            aria-label={playground_text::controls::first_steps().text(ui.locale)}
        >
            <h2>{ words::purpose().text(ui.locale) }</h2>
            <p class="now">
                <b>{ main.text(ui.locale) }</b>
                <span>{ detail.map(|detail| detail.text(ui.locale)) }</span>
            </p>
            if let Some(invitation) = &props.invitation {
                <p class="invitation">{ invitation.text(ui.locale) }</p>
            } else if let Some(index) = current_step(props) {
                { step_button(props, index) }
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

/// Whether to show the invitation, which lasts until the user acts on this cluster.
fn is_inviting(scene: &Scene) -> bool {
    // An action can be undone, and an action in the past also starts another branch of the history.
    let has_acted = scene.undo.is_some() || scene.branches > 0;
    !has_acted && scene.first_steps.iter().all(|step| !step.is_done)
}

fn invitation(scene: &Scene) -> Text {
    match scene.leader {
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
    let in_progress = ORDER.into_iter().find(|&index| props.instructions[index].is_some());
    in_progress.or_else(|| ORDER.into_iter().find(|&index| !props.done[index]))
}

/// A step's button. Its label is the next instruction while the step is in progress, and otherwise the step's name.
fn step_button(props: &Props, index: usize) -> Html {
    let locale = props.ui.locale;
    let others_done = (0..STEPS).filter(|&other| other != index && props.done[other]).count();
    let (label, shortcut) = match &props.instructions[index] {
        Some(instruction) => (instruction.clone(), None),
        None => name_and_shortcut(props, index),
    };
    html! {
        <button class="instruction" onclick={props.ui.click(Action::TakeFirstStep(index))}>
            <small>{ examples::step_in_short(others_done as u64 + 1, STEPS as u64).text(locale) }</small>
            <span>{ label.text(locale) }</span>
            <small>{ shortcut }</small>
        </button>
    }
}

/// A step's name, and how to perform the step without its button. A key is named only if it would have the same effect.
fn name_and_shortcut(props: &Props, index: usize) -> (Text, Option<String>) {
    match index {
        WRITE_STEP => (words::write(), WRITE.shortcut()),
        CRASH_STEP if props.shortcut_targets_leader => (words::crash_leader(), TOGGLE_SERVER.shortcut()),
        CRASH_STEP => (words::crash_leader(), None),
        PARTITION_STEP if props.is_any_server_down && !props.done[index] => (words::restart_and_cut_off(), None),
        PARTITION_STEP => (words::cut_off_leader(), PARTITION.shortcut()),
        // Only `REWIND_STEP` is left.
        _ => (words::go_back(), Some(words::go_back_where().text(props.ui.locale))),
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
    let newest_leader = scene.leaders.first().copied();
    // A new visitor has to start playback, or no leader is ever elected.
    if newest_leader.is_none() && !scene.playing && scene.first_steps.iter().all(|step| !step.is_done) {
        return Some(Hint::Play);
    }
    scene.first_steps.iter().find_map(|step| step.hint(newest_leader))
}
