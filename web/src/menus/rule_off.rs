//! The stage's notice about a disabled rule: what it takes for that to do harm, and the example that plays such a case.

use playground_session::model::rules::harm_without;
use playground_session::session::Rule;
use playground_text::examples;
use yew::prelude::*;

use crate::ui::{Intent, Ui};

pub(crate) fn view((rule, ui): &(Rule, Ui)) -> Html {
    let stop_number = 1;
    html! {
        <p class="rule-off">
            <span role="status">{ harm_without(*rule).text(ui.locale) }</span>
            <button onclick={ui.click(Intent::OpenExample(rule.id(), stop_number))}>
                { examples::what_breaks().text(ui.locale) }
            </button>
        </p>
    }
}
