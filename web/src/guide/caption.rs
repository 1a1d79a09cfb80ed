//! The text below a figure: the open example's current caption, or else a headline about the cluster's state.
//!
//! All captions are rendered on top of each other, so that the box is as tall as the longest one at every step. The
//! style sheet normally shows only the current caption.

use raft_playground::model::example::{OpenExample, Stop};
use raft_playground::model::exercise::ExerciseInput;
use yew::prelude::*;

use super::prediction;
use crate::ui::prose::prose;
use crate::ui::{Part, Ui};

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) open: Option<OpenExample>,
    /// The reader's guess at the last question.
    pub(crate) guess: Option<usize>,
    /// Whether a sequence diagram refers to the captions by number.
    pub(crate) is_numbered: bool,
    pub(crate) headline: Part,
    pub(crate) ui: Ui,
}

pub(crate) fn view(props: &Props) -> Html {
    let Props { open, ui, .. } = props;
    let captions = open
        .as_ref()
        .map(|open| render_captions(open, props))
        .unwrap_or_default();
    // `None` if there are no captions, or the reader has taken over the cluster.
    let followed = open.as_ref().filter(|open| !open.has_left && !captions.is_empty());
    // Before the first caption is reached, the example's title takes its place.
    let current_index = followed.and_then(|open| open.reached.checked_sub(1));
    let is_past = followed.is_some_and(|open| open.is_running);
    let current = followed.map(|open| match current_index {
        Some(nth) => captions[nth].clone(),
        None => html! { <p>{ prose(&open.example.title, ui.locale) }</p> },
    });

    let is_numbered = props.is_numbered && captions.len() > 1;
    let (earlier, later) = match current_index {
        Some(nth) => (&captions[..nth], &captions[nth + 1..]),
        None => (&[][..], &captions[..]),
    };

    let current_class = classes!(
        "now",
        is_past.then_some("past"),
        current_index.is_none().then_some("before")
    );
    html! {
        <div class={classes!("caption", is_numbered.then_some("numbered"))}>
            { for earlier.iter().map(|caption| html! { <div class="other told">{ caption.clone() }</div> }) }
            <div class={current_class} aria-live="polite">{ current }</div>
            { if followed.is_none() { props.headline.html() } else { Part::default().html() } }
            // The other captions are invisible, and make the height the same at every step.
            { for later.iter().map(|caption| html! { <div class="other">{ caption.clone() }</div> }) }
        </div>
    }
}

/// Renders the caption of each [`Stop`], a moment at which the example pauses. A scenario without captions shows its
/// description instead, and the result is empty if it has neither.
fn render_captions(open: &OpenExample, Props { guess, ui, .. }: &Props) -> Vec<Html> {
    let example = &open.example;
    if !example.has_captions() && example.text.is_empty() {
        return Vec::new();
    }
    let pending_guess = if open.is_running { *guess } else { None };
    let caption = |stop: &Stop| {
        let text = if stop.is_end { &example.text } else { &stop.text };
        html! {
            <>
                { for text.lines().map(|line| html! { <p>{ prose(line, ui.locale) }</p> }) }
                if let Some((choices, _)) = stop.choices() {
                    { prediction::choices(choices, pending_guess, ExerciseInput::Choose, ui) }
                }
            </>
        }
    };
    example.stops.iter().map(caption).collect()
}
