//! The contents of the header's settings menu.
//!
//! The settings menu has three sections: choices that start a new cluster, options that change the running cluster, and
//! sliders for its links and disks.
//!
//! The controls keep no state. Each shows a value from [`Props`] and sends an action; the new value arrives with the
//! next scene. A control can be disabled in two ways, and both show the reason: the open puzzle can forbid a whole
//! section (see [`limited`]), or [`ClusterSettings`] can hold a refusal for a single option.

use std::rc::Rc;

use playground_text::{Locale, Text, cluster as words, zones};
use raft_playground::layout::SERVERS_MAX;
use raft_playground::model::Selection;
use raft_playground::model::cluster::{ClusterSettings, ELECTION_TIMEOUTS_MS, SNAPSHOTS, Switch, WRITES};
use raft_playground::model::network::{Dial, Setting};
use raft_playground::model::practice::Practice;
use raft_playground::model::zones::{LAYOUTS, ZoneEdit};
use raft_playground::session::Action;
use yew::prelude::*;

use crate::menus::switch::SwitchButton;
use crate::menus::{network_sliders, zone_editor};
use crate::ui::Ui;
use crate::ui::limited::limited;

/// The zone layout of a cluster without zones.
const NO_ZONES: &str = "";

#[derive(Clone, PartialEq)]
pub(crate) struct Props {
    pub(crate) cluster: Rc<ClusterSettings>,
    /// The settings shared by all links and disks.
    pub(crate) settings: Rc<[Setting]>,
    /// Says which sections the open puzzle forbids.
    pub(crate) practice: Option<Rc<Practice>>,
    pub(crate) ui: Ui,
}

/// The settings for the whole cluster, its links and its disks.
pub(crate) fn settings(props: &Props) -> Html {
    let Props { cluster, ui, .. } = props;
    let locale = ui.locale;
    let options = cluster_options(cluster, ui);

    // With zones, the round-trip times between zones replace the latency sliders.
    let is_offered =
        |setting: &Setting| cluster.zones.is_empty() || !matches!(setting.dial, Dial::LatencyMin | Dial::LatencyMax);
    let dials: Vec<_> = props.settings.iter().copied().filter(is_offered).collect();

    let practice = props.practice.as_deref();
    let why_no_switches = practice.and_then(|practice| practice.no_switches.as_ref());
    let why_no_dials = practice.and_then(|practice| practice.no_dials.as_ref());
    html! {
        <div class="settings">
            { limited(why_no_switches, locale, options) }
            { limited(why_no_dials, locale, network_sliders::all(&dials, ui)) }
        </div>
    }
}

/// The choices that start a new cluster, followed by the options of the running one.
fn cluster_options(cluster: &ClusterSettings, ui: &Ui) -> Html {
    let locale = ui.locale;
    let server_counts: Vec<u64> = (1..=SERVERS_MAX as u64).collect();
    let servers = NumberChoice {
        name: words::servers(),
        values: &server_counts,
        current: cluster.servers,
        zero_label: None,
        has_long_labels: false,
        action: |servers| Action::SetServers { servers },
    };
    let election_timeout = NumberChoice {
        name: zones::election_timeout(),
        values: &ELECTION_TIMEOUTS_MS,
        current: cluster.election_timeout_us / 1_000,
        zero_label: None,
        has_long_labels: true,
        action: |ms| Action::SetElectionTimeout { ms },
    };
    let writes = NumberChoice {
        name: words::writes_per_second(),
        values: &WRITES,
        current: cluster.writes_per_second,
        zero_label: None,
        has_long_labels: false,
        action: |writes| Action::SetWritesPerSecond { writes },
    };
    let snapshots = NumberChoice {
        name: words::snapshot_every(),
        values: &SNAPSHOTS,
        current: cluster.snapshot_every,
        zero_label: Some(words::never()),
        has_long_labels: false,
        action: |entries| Action::SetSnapshotEvery { entries },
    };

    html! {
        <>
            <h2>{ words::starts_new_cluster().text(locale) }</h2>
            { servers.view(ui) }
            { zone_choices(cluster, ui) }
            { election_timeout.view(ui) }
            { writes.view(ui) }
            { snapshots.view(ui) }
            <h2>{ words::changes_running_cluster().text(locale) }</h2>
            { for cluster.switches.iter().map(|(option, is_on, refusal)| {
                option_control(*option, *is_on, refusal.as_ref(), ui)
            }) }
        </>
    }
}

/// A setting with one button for each of its values.
struct NumberChoice<'a> {
    name: Text,
    values: &'a [u64],
    current: u64,
    /// Shown instead of "0".
    zero_label: Option<Text>,
    has_long_labels: bool,
    /// Builds the action that chooses a value.
    action: fn(u64) -> Action,
}

impl NumberChoice<'_> {
    fn view(&self, ui: &Ui) -> Html {
        let button = |&value: &u64| {
            let label = match &self.zero_label {
                Some(label) if value == 0 => label.text(ui.locale),
                _ => value.to_string(),
            };
            let on_click = ui.click((self.action)(value));
            html! { <button aria-pressed={(value == self.current).to_string()} onclick={on_click}>{ label }</button> }
        };
        let name = self.name.text(ui.locale);
        let class = classes!("choice", self.has_long_labels.then_some("long"));
        html! {
            <div {class} role="group" aria-label={name.clone()}>
                <span aria-hidden="true">{ name }</span>
                { for self.values.iter().map(button) }
            </div>
        }
    }
}

/// An option of the running cluster. The election style has two buttons instead of a switch.
fn option_control(option: Switch, is_on: bool, refusal: Option<&Text>, ui: &Ui) -> Html {
    let locale = ui.locale;
    let toggle = ui.click(Action::ToggleSwitch(option));
    if option == Switch::TwoStage {
        let standard = ElectionButton {
            name: words::option(words::standard_election(), words::standard_election_does()),
            is_chosen: !is_on,
            refusal: None,
        };
        let two_stage = ElectionButton {
            name: option.about(),
            is_chosen: is_on,
            refusal,
        };
        return html! {
            <div class="styles" role="group" aria-label={words::election().text(locale)}>
                { standard.view(toggle.clone(), locale) }
                { two_stage.view(toggle, locale) }
            </div>
        };
    }

    let switch = SwitchButton {
        risk: option.without().map(|risk| risk.text(locale)),
        refusal: refusal.map(|why| why.text(locale)),
        name: option.about().text(locale),
        is_on,
    };
    switch.view(toggle)
}

/// The preset zone layouts, the fields for a custom layout, and the button that opens the failure table.
fn zone_choices(cluster: &ClusterSettings, ui: &Ui) -> Html {
    let name = zones::zones().text(ui.locale);
    let current = cluster.zones.layout();
    let button = |layout: &'static str| {
        let label = if layout == NO_ZONES {
            zones::none().text(ui.locale)
        } else {
            layout.to_owned()
        };
        let on_click = ZoneEdit::read(None, layout)
            .ok()
            .map(|edit| ui.click(Action::EditZones(edit)));
        html! { <button aria-pressed={(layout == current).to_string()} onclick={on_click}>{ label }</button> }
    };

    let open_table = on_open_failure_table(cluster, ui);
    html! {
        <>
            <div class="choice long" role="group" aria-label={name.clone()}>
                <span aria-hidden="true">{ name }</span>
                { for std::iter::once(NO_ZONES).chain(LAYOUTS).map(button) }
            </div>
            { zone_editor::view(&cluster.zones, ui) }
            <button class="plain" popovertarget="settings" popovertargetaction="hide" onclick={open_table}>
                { zones::question().text(ui.locale) }{ " →" }
            </button>
        </>
    }
}

/// The click listener that opens the failure table.
fn on_open_failure_table(cluster: &ClusterSettings, ui: &Ui) -> Callback<MouseEvent> {
    // The table needs zones, so a cluster without zones is placed in a single one.
    let one_zone = if cluster.zones.is_empty() {
        ZoneEdit::read(None, &cluster.servers.to_string()).ok()
    } else {
        None
    };
    let sender = ui.clone();
    ui.on(move |_: MouseEvent| {
        if let Some(edit) = one_zone.clone() {
            sender.send(Action::EditZones(edit));
        }
        Action::Select(Selection::Failures)
    })
}

/// The button for one of the two election styles. Only the inactive one can be pressed.
struct ElectionButton<'a> {
    name: Text,
    is_chosen: bool,
    /// Why the cluster cannot change to this style. Ignored if the style is already chosen.
    refusal: Option<&'a Text>,
}

impl ElectionButton<'_> {
    fn view(self, on_click: Callback<MouseEvent>, locale: Locale) -> Html {
        let ElectionButton {
            name,
            is_chosen,
            refusal,
        } = self;
        let refusal = if is_chosen {
            None
        } else {
            refusal.map(|why| why.text(locale))
        };
        let is_disabled = refusal.is_some();
        let on_click = (!is_chosen && !is_disabled).then_some(on_click);
        html! {
            <button
                class="style"
                aria-pressed={is_chosen.to_string()}
                aria-disabled={is_disabled.then_some("true")}
                title={refusal.clone()}
                onclick={on_click}
            >
                <span>{ name.text(locale) }</span>
                if let Some(why) = refusal {
                    <small>{ why }</small>
                }
            </button>
        }
    }
}
