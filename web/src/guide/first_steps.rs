//! The first steps for new visitors: what Raft is for, what the cluster is doing, and an invitation to crash the leader.
//! Once the visitor has done something, the invitation becomes a list of four things to try. Each step is ticked off
//! however it was done, and clicking a step performs it. The tour and the puzzles follow.

use playground_text::{Text, first_steps as words, practice};
use raft_playground::model::Scene;
use raft_playground::model::example::{NEXT_PUZZLE, TOUR};
use raft_playground::model::first_steps::{FirstStep, Intervention, Stage};
use raft_playground::model::practice::Hint;
use raft_playground::session::Action;
use raft_playground::view::situation;
use yew::prelude::*;

use super::goals;
use crate::menus::controls::{PARTITION, TOGGLE_SERVER, WRITE};
use crate::menus::{help, main_menu};
use crate::ui::{Intent, Ui};

#[derive(PartialEq)]
pub(crate) struct Props {
    heading: Heading,
    /// For each step that the user has started: what to do next, or what the step has demonstrated.
    progress: [Option<Text>; 4],
    done: [bool; 4],
    /// Shown instead of the steps, until the user has done something.
    invitation: Option<Text>,
    /// Whether the crash key would crash the leader.
    is_leader_marked: bool,
    /// The step at which the user left the tour.
    tour_step: usize,
    ui: Ui,
}

/// A sentence about what the servers are doing and, if something is broken, a second one about the consequences.
type Heading = (Text, Option<Text>);

/// The display order of the steps. The invitation refers to the first one.
const ORDER: [usize; 4] = [1, 0, 2, 3];

impl Props {
    pub(crate) fn new(scene: &Scene, tour_step: usize, ui: Ui) -> Props {
        let shown = [words::written(), words::crashed(), words::split(), words::went_back()];
        Props {
            heading: heading(scene),
            progress: std::array::from_fn(|index| progress(index, scene.first_steps[index], shown[index].clone())),
            done: scene.first_steps.map(|step| step.is_done),
            invitation: is_inviting(scene).then(|| invitation(scene)),
            is_leader_marked: scene.marked.is_none_or(|marked| scene.leaders.first() == Some(&marked)),
            tour_step,
            ui,
        }
    }
}

pub(crate) fn view(props: &Props) -> Html {
    let ui = &props.ui;
    let (heading, next) = &props.heading;
    let next = if props.done == [true; 4] {
        Some(words::all_done())
    } else {
        next.clone()
    };
    let tour_step = props.tour_step;
    let tour = main_menu::tour_name(tour_step);
    html! {
        <section class="first-steps" role="tabpanel" aria-label={playground_text::controls::first_steps().text(ui.lang)}>
            <h2>{ words::purpose().text(ui.lang) }</h2>
            <p class="now"><b>{ heading.text(ui.lang) }</b><span>{ next.map(|next| next.text(ui.lang)) }</span></p>
            if let Some(invitation) = &props.invitation {
                <p class="invitation">{ invitation.text(ui.lang) }</p>
            } else {
                <ol role="list">{ for ORDER.map(|index| step(props, index)) }</ol>
                <div class="then">
                    { practice::then().text(ui.lang) }
                    <button class="tour" onclick={ui.click(Intent::OpenExample(TOUR, tour_step))}>{ tour.text(ui.lang) }</button>
                    <button onclick={ui.click(Intent::OpenExample(NEXT_PUZZLE, 1))}>{ practice::solve_a_puzzle().text(ui.lang) }</button>
                </div>
            }
            <p class="to-tutorial">{ words::new_to_raft().text(ui.lang) }{ help::tutorial_link(ui.lang) }</p>
        </section>
    }
}

/// Whether to show the invitation, which lasts until the user acts on this cluster.
fn is_inviting(scene: &Scene) -> bool {
    scene.undo.is_none() && scene.branches == 0 && scene.first_steps.iter().all(|step| !step.is_done)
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
    let is_settled = scene.logs.iter().all(|log| log.commit_index > 1);
    scene.leader.filter(|_| is_settled && is_inviting(scene))
}

fn step(props: &Props, index: usize) -> Html {
    let (lang, is_done) = (props.ui.lang, props.done[index]);
    // `how` names another way to perform the step.
    let (what, how) = match (&props.progress[index], index) {
        (Some(progress), _) => (progress.clone(), None),
        (None, 0) => (words::write(), WRITE.shortcut()),
        (None, 1) => (
            words::crash_leader(),
            TOGGLE_SERVER.shortcut().filter(|_| props.is_leader_marked),
        ),
        (None, 2) => (words::cut_off_leader(), PARTITION.shortcut()),
        (None, _) => (words::go_back(), Some(words::go_back_where().text(lang))),
    };
    html! {
        <li>
            <button class={is_done.then_some("done")} onclick={props.ui.click(Action::TakeFirstStep(index))}>
                { goals::tick(is_done, lang) }
                <span>{ what.text(lang) }</span>
                if let Some(how) = how { <small>{ how }</small> }
            </button>
        </li>
    }
}

fn heading(scene: &Scene) -> Heading {
    let is_violated = scene.properties.iter().any(|property| property.violation.is_some());
    let (heading, next) = match (scene.first_steps[2].stage, &*scene.leaders) {
        _ if is_violated => (words::heading_violated(), words::see_violation()),
        (Stage::NoMajority(Intervention::Heal), _) => (words::heading_no_side(), words::heal_to_go_on()),
        (Stage::NoMajority(_), _) => (words::heading_too_few(), words::restart_to_go_on()),
        (Stage::AwaitSecondLeader(cut), _) => {
            let next = if cut.has_restarted {
                words::has_restarted()
            } else {
                words::no_majority()
            };
            (words::heading_cut_off(cut.leader, cut.servers, cut.all), next)
        }
        (Stage::Overwritten(old), &[new]) => (words::heading_overwritten(new, old), words::will_ask_again()),
        (Stage::WrittenAgain(old), &[new]) => (words::heading_overwritten(new, old), words::has_asked_again()),
        (Stage::Begin, &[new, old, ..]) => (words::heading_healed(new, old), words::intro_healed(old)),
        (_, &[new, old, ..]) => (words::heading_split(new, old), words::intro_split(old)),
        _ => return (situation(scene), None),
    };
    (heading, Some(next))
}

/// The next instruction for a step in progress, or `shown` once the step is done.
fn progress(index: usize, FirstStep { is_done, stage }: FirstStep, shown: Text) -> Option<Text> {
    Some(match stage {
        Stage::Heal => words::heal(),
        _ if is_done => shown,
        Stage::Begin | Stage::Overwritten(_) | Stage::WrittenAgain(_) | Stage::NoMajority(_) => {
            return None;
        }
        Stage::AwaitLeader => words::await_leader(),
        Stage::AwaitElection(crashed) => words::await_election(crashed),
        Stage::AwaitSecondLeader(cut) => words::await_second_leader(cut.leader),
        Stage::WriteToBoth([new, old]) => words::write_to_both(new, old),
        Stage::WriteTo(other) => words::write_to(other),
        Stage::AwaitCommit if index == 0 => words::await_write(),
        Stage::AwaitCommit => words::await_commit(),
        Stage::ChangePast(Intervention::Crash(server)) => words::crash_in_past(server),
        Stage::ChangePast(Intervention::Heal) => words::heal_in_past(),
        Stage::ChangePast(Intervention::Restart) => words::restart_in_past(),
    })
}

/// The action that the first steps suggest next.
pub(crate) fn hint(scene: &Scene) -> Option<Hint> {
    let newest = scene.leaders.first().copied();
    if newest.is_none() && !scene.playing && scene.first_steps.iter().all(|step| !step.is_done) {
        return Some(Hint::Play);
    }
    scene.first_steps.iter().find_map(|step| step.hint(newest))
}
