//! The first steps, for new visitors: one sentence, and four things to try. Each says what comes next in it, and is
//! ticked off once it has been done, by whichever way; a click on it does it. The tour and the puzzles come after them.

use std::rc::Rc;

use playground_text::{Text, examples as example_words, first_steps as words, practice};
use raft_playground::model::Scene;
use raft_playground::model::example::{NEXT_PUZZLE, TOUR};
use raft_playground::model::first_steps::{Change, FirstStep, Stage};
use raft_playground::model::practice::Hint;
use raft_playground::session::{Action, TOUR_STEPS};
use yew::prelude::*;

use super::goals;
use crate::menus::controls::{PARTITION, TOGGLE_SERVER, WRITE};
use crate::ui::{Intent, Ui};

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) steps: [FirstStep; 4],
    /// The leaders, the newest first.
    pub(crate) leaders: Rc<[u64]>,
    pub(crate) playing: bool,
    /// Whether the key for a crash would crash the leader.
    pub(crate) is_leader_marked: bool,
    /// Whether an audience watches: then time is out of sight.
    pub(crate) is_lecture: bool,
    /// Whether the logs are in sight, and not in a tab of their own.
    pub(crate) has_logs: bool,
    pub(crate) ui: Ui,
    /// The step of the tour at which the user left it.
    pub(crate) tour_step: usize,
}

/// The panel.
pub(crate) fn view(props: &Props) -> Html {
    let ui = &props.ui;
    let (heading, next, more) = what_is_on(props);
    let tour_step = props.tour_step;
    let tour = match tour_step {
        2..=TOUR_STEPS => example_words::go_on_with_tour(tour_step as u64),
        _ => example_words::take_the_tour(),
    };
    // The last step is done with the lanes of time.
    let shown = if props.is_lecture { 3 } else { 4 };
    html! {
        <section class="first-steps" role="tabpanel" aria-label={playground_text::controls::first_steps().text(ui.lang)}>
            // On a phone the paragraph has no room, but one line of it has.
            <h2>{ heading.text(ui.lang) }if next.1 { <small>{ next.0.text(ui.lang) }</small> }</h2>
            <p>
                { next.0.text(ui.lang) }
                if let Some(more) = more { { more.text(ui.lang) } }
                if props.leaders.is_empty() && !props.playing { { words::press_play().text(ui.lang) } }
            </p>
            <ol role="list">
                { for (0..shown).map(|place| step(props, place)) }
            </ol>
            <div class="then">
                { practice::then().text(ui.lang) }
                <button class="tour" onclick={ui.click(Intent::OpenExample(TOUR, tour_step))}>{ tour.text(ui.lang) }</button>
                <button onclick={ui.click(Intent::OpenExample(NEXT_PUZZLE, 1))}>{ practice::solve_a_puzzle().text(ui.lang) }</button>
            </div>
            if props.steps.iter().all(|step| step.is_done) { <p>{ words::all_done().text(ui.lang) }</p> }
        </section>
    }
}

/// What the servers are doing: a heading, what follows it and whether that is short, and more.
fn what_is_on(props: &Props) -> (Text, (Text, bool), Option<Text>) {
    let (heading, next) = match (props.steps[2].stage, &*props.leaders) {
        (Stage::NoMajority(Change::Heal), _) => (words::heading_no_side(), words::heal_to_go_on()),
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
        (Stage::Begin, &[new, old, ..]) => {
            return (words::heading_healed(new, old), (words::intro_healed(old), false), None);
        }
        (_, &[new, old, ..]) => return (words::heading_split(new, old), (words::intro_split(old), false), None),
        (_, &[leader]) => {
            return (
                words::heading_led(leader),
                (words::about_terms(), true),
                Some(words::now_disturb()),
            );
        }
        (_, []) => return (words::heading(), (words::intro(), false), None),
    };
    (heading, (next, true), None)
}

/// A step: what comes next in it, or what it has shown. A click does it.
fn step(props: &Props, place: usize) -> Html {
    let (lang, is_done) = (props.ui.lang, props.steps[place].is_done);
    let (what, how) = words_of(props, place);
    html! {
        <li>
            <button class={is_done.then_some("done")} onclick={props.ui.click(Action::TakeFirstStep(place))}>
                { goals::tick(is_done, lang) }
                <span>{ what.text(lang) }</span>
                if let Some(how) = how.filter(|_| place != 1 || props.is_leader_marked) { <small>{ how }</small> }
            </button>
        </li>
    }
}

/// What a step says, and beside it how else it can be done.
fn words_of(props: &Props, place: usize) -> (Text, Option<String>) {
    let FirstStep { is_done, stage } = props.steps[place];
    let (what, how, shown) = match place {
        0 if props.has_logs => (words::write(), WRITE.shortcut(), words::written()),
        0 => (words::write(), WRITE.shortcut(), words::written_in_tab()),
        1 => (words::crash_leader(), TOGGLE_SERVER.shortcut(), words::crashed()),
        2 => (words::cut_off_leader(), PARTITION.shortcut(), words::split()),
        _ => (
            words::go_back(),
            Some(words::go_back_where().text(props.ui.lang)),
            words::went_back(),
        ),
    };
    let next = match stage {
        Stage::Heal => words::heal(),
        _ if is_done => shown,
        Stage::Begin | Stage::Overwritten(_) | Stage::WrittenAgain(_) | Stage::NoMajority(_) => {
            return (what, how);
        }
        Stage::AwaitLeader => words::await_leader(),
        Stage::AwaitElection(crashed) => words::await_election(crashed),
        Stage::AwaitSecondLeader(cut) => words::await_second_leader(cut.leader),
        Stage::WriteToBoth([new, old]) => words::write_to_both(new, old),
        Stage::WriteTo(other) => words::write_to(other),
        Stage::AwaitCommit => words::await_commit(),
        Stage::ChangePast(Change::Crash(server)) => words::crash_in_past(server),
        Stage::ChangePast(Change::Heal) => words::heal_in_past(),
        Stage::ChangePast(Change::Restart) => words::restart_in_past(),
    };
    (next, None)
}

/// What the steps ask for next.
pub(crate) fn hint(scene: &Scene) -> Option<Hint> {
    let newest = scene.leaders.first().copied();
    if newest.is_none() && !scene.playing && scene.first_steps.iter().all(|step| !step.is_done) {
        return Some(Hint::Play);
    }
    scene.first_steps.iter().find_map(|step| step.hint(newest))
}
