//! The text below a figure: the open example's current caption, or else a headline about the cluster's state.
//!
//! All captions are rendered on top of each other, so that the box is as tall as the longest one at every step. The
//! style sheet normally shows only the current caption.

use raft_playground::model::example::{OpenExample, Stop};
use raft_playground::model::exercise::ExerciseInput;
use yew::prelude::*;

use super::prediction;
use super::subtitle::Line;
use crate::ui::prose::prose;
use crate::ui::{Part, Ui};

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) open: Option<OpenExample>,
    /// Whether a sequence diagram refers to the captions by number.
    pub(crate) is_numbered: bool,
    pub(crate) headline: Part,
    /// What is happening on the way to the next caption.
    pub(crate) subtitle: Option<Line>,
    pub(crate) ui: Ui,
}

pub(crate) fn view(props: &Props) -> Html {
    let Props { open, ui, .. } = props;
    let captions = open
        .as_ref()
        .map(|open| render_captions(open, props))
        .unwrap_or_default();

    // The example that the cluster follows. If there is none, the headline takes the caption's place: either there are
    // no captions, or the reader has changed the cluster.
    let followed = open.as_ref().filter(|open| !open.has_left && !captions.is_empty());
    let headline = if followed.is_none() {
        props.headline.html()
    } else {
        // An empty `Part` rather than empty HTML, because Yew needs a component to stay here (see `Part`).
        Part::default().html()
    };

    // The current caption belongs to the last stop reached. Before the first stop, the example's title is shown.
    let current_index = followed.and_then(|open| open.reached.checked_sub(1));
    let current = followed.map(|open| match current_index {
        Some(index) => captions[index].clone(),
        None => html! { <p>{ prose(&open.example.title, ui.locale) }</p> },
    });

    let is_numbered = props.is_numbered && captions.len() > 1;
    let (earlier, later) = match current_index {
        Some(index) => (&captions[..index], &captions[index + 1..]),
        None => (&[][..], &captions[..]),
    };

    let subtitle = followed.and(props.subtitle.clone());
    let current_class = classes!(
        "now",
        subtitle.is_some().then_some("past"),
        current_index.is_none().then_some("before")
    );
    html! {
        <div class={classes!("caption", is_numbered.then_some("numbered"))}>
            { for earlier.iter().map(|caption| html! { <div class="other told">{ caption.clone() }</div> }) }
            <div class={current_class} aria-live="polite">{ current }</div>
            <div class="subtitle">{ subtitle.unwrap_or_default().view(None) }</div>
            { headline }
            // The other captions are invisible, and make the height the same at every step.
            { for later.iter().map(|caption| html! { <div class="other">{ caption.clone() }</div> }) }
        </div>
    }
}

/// Renders the caption of each [`Stop`]. An example without captions shows its description instead, at a stop that
/// only marks its end. The result is empty if it has neither.
fn render_captions(open: &OpenExample, Props { ui, .. }: &Props) -> Vec<Html> {
    let example = &open.example;
    if !example.has_captions() && example.text.is_empty() {
        return Vec::new();
    }

    let caption = |stop: &Stop| {
        let text = if stop.is_end { &example.text } else { &stop.text };
        html! {
            <>
                { for text.lines().map(|line| html! { <p>{ prose(line, ui.locale) }</p> }) }
                if let Some((choices, _)) = stop.choices() {
                    { prediction::choices(choices, None, ExerciseInput::Choose, ui) }
                }
            </>
        }
    };
    example.stops.iter().map(caption).collect()
}
