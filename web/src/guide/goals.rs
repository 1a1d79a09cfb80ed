//! Renders an exercise's checklist of goals, and turns its [`Hint`] (what the user should do next) into
//! highlighted buttons. The first steps, tours and puzzles use these parts.

use std::rc::Rc;

use playground_session::model::exercise::Hint;
use playground_text::{Locale, first_steps, practice};
use web_sys::Element;
use yew::prelude::*;

use crate::ui::dom;
use crate::ui::prose::prose;

/// The circle before a goal, with a check mark once the goal is met.
pub(crate) fn tick(is_met: bool, locale: Locale) -> Html {
    let name = if is_met {
        first_steps::done()
    } else {
        first_steps::to_do()
    };
    html! {
        <svg class="tick" viewBox="0 0 18 18" role="img" aria-label={name.text(locale)}>
            <circle cx="9" cy="9" r="8" />
            if is_met {
                <path d="M5.5 9.2L8 11.7L12.7 6.5" />
            }
        </svg>
    }
}

/// The checklist. `percents` has the progress toward each goal, from 0 to 100. If it is empty, nothing is rendered.
pub(crate) fn list(goals: &[Rc<str>], percents: &[u8], locale: Locale) -> Html {
    html! {
        if !percents.is_empty() {
            <ul class="goals" role="list" aria-label={practice::goals().text(locale)}>
                { for goals.iter().zip(percents).map(|(text, &percent)| list_item(text, percent, locale)) }
            </ul>
        }
    }
}

fn list_item(text: &str, percent: u8, locale: Locale) -> Html {
    let is_met = percent == 100;
    let is_partly_met = (1..100).contains(&percent);
    html! {
        <li class={is_met.then_some("met")}>
            { tick(is_met, locale) }<span>{ prose(text, locale) }</span>
            if is_partly_met {
                <small>{ practice::percent(percent.into()).text(locale) }</small>
            }
        </li>
    }
}

/// Scrolls a puzzle's panel to its first unmet goal. Once all are met, scrolls to the top, where the result is.
pub(crate) fn scroll_to_open_goal(root: &Element) {
    // `.said` is the part of the panel that holds the text and scrolls.
    let Some(panel) = dom::find(root, ".puzzle .said") else {
        return;
    };
    let Some(goal) = dom::find(&panel, ".goals li:not(.met)") else {
        panel.set_scroll_top(0);
        return;
    };
    let overflow_px = dom::bounds(&goal).bottom() - dom::bounds(&panel).bottom();
    dom::scroll_down(&panel, overflow_px.max(0.0).ceil());
}

/// The playground's CSS classes that highlight the buttons a hint asks for, or `None` if it highlights none.
pub(crate) fn hint_classes(hint: Hint) -> Option<&'static str> {
    match hint {
        Hint::Play => Some("to-play"),
        Hint::Write => Some("to-write"),
        Hint::WriteToOldLeader => Some("to-write-to-old-leader"),
        Hint::WriteToBoth => Some("to-write to-write-to-old-leader"),
        Hint::Heal => Some("to-heal"),
        Hint::TryMore | Hint::DeadEnd => None,
    }
}
