//! The Raft tab: the options of the running cluster, and the timeout and snapshots of a new one.

use playground_session::model::cluster::{ELECTION_TIMEOUTS_MS, SNAPSHOTS, Switch};
use playground_session::session::Action;
use playground_text::{Text, cluster as words, zones};
use yew::prelude::*;

use super::{Props, choice};
use crate::menus::switch::SwitchButton;
use crate::ui::Ui;
use crate::ui::limited::limited;

pub(super) fn view(props: &Props) -> Html {
    let Props { cluster, ui, .. } = props;
    let options = cluster.switches.iter().map(|(option, is_on, refusal)| match option {
        Switch::TwoStage => election_style(*is_on, refusal.as_ref(), ui),
        _ => switch(*option, *is_on, refusal.as_ref(), ui),
    });
    let risks = Switch::ALL.into_iter().filter_map(Switch::without);
    let timeout_ms = cluster.election_timeout_us / 1_000;
    let timeout = |ms| choice::number(ms, timeout_ms, Action::SetElectionTimeout { ms }, ui);
    let snapshot = |entries: u64| {
        let label = match entries {
            0 => words::never().text(ui.locale),
            _ => entries.to_string(),
        };
        let action = Action::SetSnapshotEvery { entries };
        choice::button(label, entries == cluster.snapshot_every, action, ui)
    };
    let controls = html! {
        <>
            { for options }
            <details>
                <summary>{ words::why_options().text(ui.locale) }</summary>
                { for risks.map(|risk| html! { <p class="hint">{ risk.text(ui.locale) }</p> }) }
            </details>
            <hr />
            <h2>{ words::starts_new_cluster().text(ui.locale) }</h2>
            { choice::row(&zones::election_timeout(), ELECTION_TIMEOUTS_MS.map(timeout), ui) }
            { choice::row(&words::snapshot_every(), SNAPSHOTS.map(snapshot), ui) }
        </>
    };
    limited(props.why_no_switches(), ui.locale, controls)
}

fn switch(option: Switch, is_on: bool, refusal: Option<&Text>, ui: &Ui) -> Html {
    let switch = SwitchButton {
        name: option.name().text(ui.locale),
        description: option.description().text(ui.locale),
        is_on,
        refusal: refusal.map(|why| why.text(ui.locale)),
    };
    switch.view(ui.click(Action::ToggleSwitch(option)))
}

/// One button for each election style. `refusal` says why the cluster cannot change to the other style.
fn election_style(is_two_stage: bool, refusal: Option<&Text>, ui: &Ui) -> Html {
    let standard = words::standard_election_does();
    let two_stage = Switch::TwoStage.description();
    let button = |name: Text, description: &Text, is_chosen: bool| {
        let refusal = if is_chosen { None } else { refusal };
        let can_choose = !is_chosen && refusal.is_none();
        html! {
            <button
                aria-pressed={is_chosen.to_string()}
                aria-disabled={refusal.is_some().then_some("true")}
                title={refusal.unwrap_or(description).text(ui.locale)}
                onclick={can_choose.then(|| ui.click(Action::ToggleSwitch(Switch::TwoStage)))}
            >
                { name.text(ui.locale) }
            </button>
        }
    };
    let buttons = [
        button(words::standard_election(), &standard, !is_two_stage),
        button(Switch::TwoStage.name(), &two_stage, is_two_stage),
    ];
    // The full refusal has several lines, and would move the PreVote switch away from under the pointer.
    let note = match refusal {
        Some(_) => words::needs_pre_vote_off(),
        None if is_two_stage => two_stage,
        None => standard,
    };
    html! {
        <>
            { choice::row(&words::election(), buttons, ui) }
            <p class="hint">{ note.text(ui.locale) }</p>
        </>
    }
}
