//! The text below a figure: the open example's current caption, or else a headline about the cluster's state.
//!
//! All captions are rendered on top of each other, so that the box is as tall as the longest one at every step. The
//! style sheet normally shows only the current caption.

use playground_session::model::example::{OpenExample, Stop};
use playground_session::model::exercise::ExerciseInput;
use playground_text::practice;
use yew::prelude::*;

use super::subtitle::Line;
use super::{example, prediction};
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
    pub(crate) extras: Option<Extras>,
    pub(crate) ui: Ui,
}

/// What the page adds to its own figure's captions.
#[derive(PartialEq)]
pub(crate) struct Extras {
    /// The index of the choice that the reader picked for the previous step's question.
    pub(crate) guess: Option<usize>,
    pub(crate) conclusions: Part,
}

pub(crate) fn view(props: &Props) -> Html {
    let Props { open, ui, .. } = props;
    let captions = open
        .as_ref()
        .map(|open| render_captions(open, props))
        .unwrap_or_default();

    // The example that the cluster follows. If there is none, the headline takes the caption's place.
    let followed = open.as_ref().filter(|open| !open.has_left);
    let headline = if followed.is_none() {
        props.headline.html()
    } else {
        // An empty `Part` rather than empty HTML, because Yew needs a component to stay here (see `Part`).
        Part::default().html()
    };

    // The current caption belongs to the last stop reached. Before the first stop, the example's title is shown.
    let current_index = followed.and_then(|open| open.reached.checked_sub(1));
    let current = followed.map(|open| match current_index {
        Some(index) => html! { <>{ verdict(open, props) }{ captions[index].clone() }</> },
        None => html! { <p>{ prose(&open.example.title, ui.locale) }</p> },
    });

    let is_numbered = props.is_numbered && captions.len() > 1;
    let (earlier, later) = match current_index {
        Some(index) => (&captions[..index], &captions[index + 1..]),
        None => (&[][..], &captions[..]),
    };
    let page_extras = followed.zip(props.extras.as_ref());

    let subtitle = followed.and(props.subtitle.clone());
    let current_class = classes!(
        "now",
        subtitle.is_some().then_some("past"),
        current_index.is_none().then_some("before")
    );
    html! {
        <div class={classes!("caption", is_numbered.then_some("numbered"))}>
            { page_extras.and_then(|(open, _)| example::searched_answer(open, ui.locale)) }
            { for earlier.iter().map(|caption| html! { <div class="other told">{ caption.clone() }</div> }) }
            <div class={current_class}>
                <div aria-live="polite">{ current }</div>
                if let Some((_, extras)) = page_extras { <div class="after">{ extras.conclusions.html() }</div> }
            </div>
            <div class="subtitle">{ subtitle.unwrap_or_default().view(None) }</div>
            { headline }
            // The other captions are invisible, and make the height the same at every step.
            { for later.iter().map(|caption| html! { <div class="other">{ caption.clone() }</div> }) }
            { page_extras.map(|(open, _)| room_for_extras(open, &captions, ui)) }
        </div>
    }
}

/// On the page, says above the caption whether the reader's guess was right.
fn verdict(open: &OpenExample, props: &Props) -> Option<Html> {
    example::verdict(open, props.extras.as_ref()?.guess, props.ui.locale)
}

/// An invisible copy of each caption, with room for the longest verdict above it and the conclusions below the last.
fn room_for_extras(open: &OpenExample, captions: &[Html], ui: &Ui) -> Html {
    let longest_verdict = |question: &Stop| {
        let (choices, right) = question.choices()?;
        let wrong = choices.iter().filter(|choice| **choice != choices[right]);
        let verdict = practice::wrong(wrong.max_by_key(|choice| choice.len())?, &choices[right]);
        Some(html! { <b>{ prose(&verdict.text(ui.locale), ui.locale) }</b> })
    };
    let copy = |(index, caption): (usize, &Html)| {
        let class = classes!("other", (index + 1 == captions.len()).then_some("last"));
        let verdict = open.example.stops[..index].last().and_then(longest_verdict);
        html! { <div {class}>{ verdict }{ caption.clone() }</div> }
    };
    captions.iter().enumerate().map(copy).collect()
}

/// Renders the caption of each [`Stop`]. An example without captions shows its description instead, at a stop that
/// only marks its end.
fn render_captions(open: &OpenExample, Props { ui, .. }: &Props) -> Vec<Html> {
    let example = &open.example;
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
