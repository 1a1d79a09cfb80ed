//! A comparison in the log table: which entries it is about, and its result if the table is the main picture.

use playground_session::model::{Comparison, ServerView, Verdict};
use playground_text::Locale;
use yew::prelude::*;

/// The index of the entry that a server compares, or that its own request names.
pub(super) fn compared_index(servers: &[ServerView], server: &ServerView) -> Option<u64> {
    if let Some(own) = server.comparison {
        return own.slot();
    }
    let mut comparisons = servers.iter().filter_map(|other| other.comparison);
    let named = comparisons
        .find(|comparison| comparison.sender == server.id)?
        .carried()?;
    Some(named.index.0)
}

pub(super) fn view(comparison: &Comparison, locale: Locale) -> Html {
    let [formula, _short] = comparison.formula();
    let sign = match comparison.verdict {
        Verdict::Passes => "✓",
        Verdict::Fails => "✕",
        Verdict::IsIgnored => "·",
    };
    html! {
        <span class={classes!("check-result", (comparison.verdict == Verdict::Passes).then_some("passes"))}>
            <b>{ formula.text(locale) }</b>
            { format!(" {sign} {}", comparison.conclusion().text(locale)) }
        </span>
    }
}
