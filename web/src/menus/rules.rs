//! The contents of the header's rules menu, which has a switch for each rule of Raft that can be turned off. The open
//! puzzle can forbid the switches; see [`limited`].

use playground_session::model::cluster::ClusterSettings;
use playground_session::model::rules::{RULES, rule_texts};
use playground_session::session::{Action, Command, Rule};
use playground_text::{clauses, examples as example_words, rules};
use yew::prelude::*;

use crate::menus::settings_panel::Props;
use crate::menus::switch::SwitchButton;
use crate::ui::limited::limited;
use crate::ui::{Intent, Tab, Ui};

/// The rules menu: a button that opens the figure of the rules, then the switches, grouped by topic.
pub(crate) fn view(props: &Props) -> Html {
    let Props { cluster, ui, .. } = props;
    let all_on = ui.click(Action::SwitchAllRulesOn);
    let switches = html! {
        <div class="rules">
            <div class="head">
                <p>{ rules::intro().text(ui.locale) }</p>
                <button class="all-on" aria-disabled={cluster.off.is_empty().then_some("true")} onclick={all_on}>
                    { rules::all_on().text(ui.locale) }
                </button>
            </div>
            { for RULES.iter().map(|&(heading, group)| html! {
                <div role="group" aria-label={heading().text(ui.locale)}>
                    <h2>{ heading().text(ui.locale) }</h2>
                    { for group.iter().map(|&rule| rule_row(rule, cluster, ui)) }
                </div>
            }) }
        </div>
    };

    let why_not = props
        .practice
        .as_ref()
        .and_then(|practice| practice.no_switches.as_ref());
    html! {
        <>
            <button
                class="to-figure"
                popovertarget="rules"
                popovertargetaction="hide"
                onclick={ui.click(Intent::Tab(Tab::Rules))}
            >
                { clauses::open().text(ui.locale) }
            </button>
            { limited(why_not, ui.locale, switches) }
        </>
    }
}

/// A rule's switch, and a button that opens the example of what breaks without the rule.
fn rule_row(rule: Rule, cluster: &ClusterSettings, ui: &Ui) -> Html {
    let is_on = !cluster.off.contains(&rule);
    let [name, risk] = rule_texts(rule).map(|text| text.text(ui.locale));
    let toggle = ui.click(Action::Do(Command::SetRule { rule, on: !is_on }));
    let stop_number = 1;
    let open_example = ui.click(Intent::OpenExample(rule.id(), stop_number));
    let switch = SwitchButton {
        name,
        description: risk,
        is_on,
        refusal: None,
    };
    html! {
        <>
            { switch.view(toggle) }
            <button class="what-breaks" popovertarget="rules" popovertargetaction="hide" onclick={open_example}>
                { example_words::what_breaks().text(ui.locale) }
            </button>
        </>
    }
}
