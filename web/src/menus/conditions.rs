//! The stage's notices: that the network or the disks are worse than normal, and that random faults are on.

use playground_session::model::cluster::Degradation;
use playground_session::model::random_faults::FaultCounts;
use playground_session::session::Action;
use playground_text::{Text, cluster as words};
use yew::prelude::*;

use crate::ui::Ui;

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) degradation: Degradation,
    pub(crate) random_faults: Option<FaultCounts>,
    pub(crate) has_violation: bool,
    /// The notices take the place of the ring's key, if it has one, so that nothing has to move for them.
    pub(crate) key_height_px: Option<f64>,
    pub(crate) is_readonly: bool,
    pub(crate) ui: Ui,
}

pub(crate) fn view(props: &Props) -> Html {
    let Degradation { problems, repairs } = &props.degradation;
    let mut notices = Vec::new();
    if !problems.is_empty() {
        let restore = Action::DoAll(repairs.clone());
        notices.push(notice("degraded", problems, &words::restore(), restore, props));
    }
    if let Some(counts) = props.random_faults {
        let verdict = if props.has_violation {
            words::guarantee_violated()
        } else {
            words::guarantees_hold()
        };
        let facts = [words::fault_counts(counts.faults, counts.confirmed_writes), verdict];
        let stop = Action::ToggleRandomFaults;
        notices.push(notice(
            "random-faults",
            &facts,
            &words::stop_random_faults(),
            stop,
            props,
        ));
    }
    if notices.is_empty() {
        return Html::default();
    }
    let class = classes!(
        "conditions",
        props.key_height_px.is_some().then_some("over-key"),
        props.has_violation.then_some("with-violation")
    );
    html! {
        <div {class}>
            <div>
                // Sets the row's height without a `style` attribute.
                <svg width="0" height={props.key_height_px.unwrap_or(0.0).to_string()} aria-hidden="true" />
                <>{ for notices }</>
            </div>
        </div>
    }
}

/// A few facts, and the button that puts an end to them.
fn notice(class: &'static str, facts: &[Text], button_name: &Text, action: Action, props: &Props) -> Html {
    let facts: Vec<_> = facts.iter().map(|fact| fact.text(props.ui.locale)).collect();
    let text = facts.join(" · ");
    html! {
        <p key={class} {class}>
            <span title={text.clone()}>{ text }</span>
            if !props.is_readonly {
                { props.ui.icon_button(button_name, "icon", "✕", action.into()) }
            }
        </p>
    }
}
