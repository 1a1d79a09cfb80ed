//! The header's Cluster menu, with one tab each for the servers, the network and disks, and Raft's options.
//!
//! The menu remembers only its tab. Each control shows a value from [`Props`] and sends an action; the new value
//! arrives with the next scene. A control can be disabled in two ways, and both show the reason: the open puzzle can
//! forbid a whole section (see [`limited`]), or [`ClusterSettings`] can hold a refusal for a single control.

mod choice;
mod raft;
mod servers;

use std::rc::Rc;

use playground_session::model::cluster::ClusterSettings;
use playground_session::model::network::{Dial, Setting};
use playground_session::model::practice::Practice;
use playground_session::session::Action;
use playground_text::{Text, cluster as words};
use yew::prelude::*;

use crate::menus::network_sliders;
use crate::menus::switch::SwitchButton;
use crate::ui::limited::limited;
use crate::ui::{Ui, dom, popover, translation};

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) cluster: Rc<ClusterSettings>,
    /// The settings shared by all links and disks.
    pub(crate) settings: Rc<[Setting]>,
    /// Says which sections the open puzzle forbids.
    pub(crate) practice: Option<Rc<Practice>>,
    pub(crate) has_random_faults: bool,
    /// Whether a puzzle or a tour is open.
    pub(crate) has_task: bool,
    pub(crate) ui: Ui,
}

impl Props {
    fn why_no_switches(&self) -> Option<&Text> {
        self.practice.as_ref()?.no_switches.as_ref()
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Tab {
    Servers,
    Network,
    Raft,
}

impl Tab {
    const ALL: [Tab; 3] = [Tab::Servers, Tab::Network, Tab::Raft];

    fn name(self) -> Text {
        match self {
            Tab::Servers => words::servers_tab(),
            Tab::Network => words::network_tab(),
            Tab::Raft => words::raft_tab(),
        }
    }
}

pub(crate) fn settings(props: &Props) -> Html {
    html! { <Settings ..props.clone() /> }
}

#[component]
fn Settings(props: &Props) -> Html {
    translation::before_render();
    let chosen = use_state_eq(|| Tab::Servers);
    let locale = props.ui.locale;
    let button = |tab: Tab| {
        let is_chosen = tab == *chosen;
        let setter = chosen.setter();
        html! {
            <button
                role="tab"
                aria-selected={is_chosen.to_string()}
                tabindex={if is_chosen { "0" } else { "-1" }}
                data-name={tab.name().text(locale)}
                onclick={move |_| setter.set(tab)}
            >
                { tab.name().text(locale) }
            </button>
        }
    };
    let content = match *chosen {
        Tab::Servers => servers::view(props),
        Tab::Network => network(props),
        Tab::Raft => raft::view(props),
    };
    let onkeydown = |event: KeyboardEvent| on_tab_key(&event);
    html! {
        <div class="settings">
            <div role="tablist" aria-label={words::settings().text(locale)} {onkeydown}>
                { for Tab::ALL.map(button) }
            </div>
            <div key={*chosen as u8} role="tabpanel" aria-label={chosen.name().text(locale)}>{ content }</div>
        </div>
    }
}

/// Left and Right stay among the tabs. The popover handles the other keys.
fn on_tab_key(event: &KeyboardEvent) {
    if matches!(event.key().as_str(), "ArrowLeft" | "ArrowRight")
        && !dom::has_modifier(event)
        && let Some(list) = dom::closest(event, "[role=tablist]")
    {
        popover::move_focus(&list, &event.key());
        dom::consume(event);
    }
}

fn network(props: &Props) -> Html {
    let ui = &props.ui;
    let has_zones = !props.cluster.zones.is_empty();
    let is_offered = |setting: &&Setting| !has_zones || !matches!(setting.dial, Dial::LatencyMin | Dial::LatencyMax);
    let sliders = network_sliders::view(props.settings.iter().filter(is_offered), None, ui);
    let why_no_dials = props.practice.as_ref().and_then(|practice| practice.no_dials.as_ref());
    let random_faults = SwitchButton {
        name: words::random_faults().text(ui.locale),
        description: words::random_faults_do().text(ui.locale),
        is_on: props.has_random_faults,
        refusal: props.has_task.then(|| words::no_random_faults().text(ui.locale)),
    };
    html! {
        <>
            <div>{ limited(why_no_dials, ui.locale, sliders) }</div>
            if has_zones {
                <p class="hint">{ words::latency_in_zones().text(ui.locale) }</p>
            }
            <hr />
            { random_faults.view(ui.click(Action::ToggleRandomFaults)) }
        </>
    }
}
