//! Goals with tick marks and the hint on what to do next, shared by the first steps, the tour and the puzzles.

use std::rc::Rc;

use playground_text::{Locale, Text, examples as words, first_steps, practice};
use raft_playground::model::exercise::Hint;
use web_sys::Element;
use yew::prelude::*;

use crate::ui::dom;
use crate::ui::prose::prose;

/// The circle before a goal.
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

/// A caption's goals, with the progress toward each.
pub(crate) fn list(goals: &[Rc<str>], percents: &[u8], locale: Locale) -> Html {
    let goal = |(text, &percent): (&Rc<str>, &u8)| {
        let is_met = percent == 100;
        html! {
            <li class={is_met.then_some("met")}>
                { tick(is_met, locale) }<span>{ prose(text, locale) }</span>
                if (1..100).contains(&percent) {
                    <small>{ practice::percent(percent.into()).text(locale) }</small>
                }
            </li>
        }
    };
    html! {
        if !percents.is_empty() {
            <ul class="goals" role="list" aria-label={practice::goals().text(locale)}>
                { for goals.iter().zip(percents).map(goal) }
            </ul>
        }
    }
}

/// Scrolls a puzzle's panel to its first unmet goal. Once all are met, scrolls to the top, where the result is.
pub(crate) fn scroll_to_open_goal(root: &Element) {
    let Some(panel) = dom::find(root, ".puzzle .said") else {
        return;
    };
    let Some(goal) = dom::find(&panel, ".goals li:not(.met)") else {
        return panel.set_scroll_top(0);
    };
    let below = goal.get_bounding_client_rect().bottom() - panel.get_bounding_client_rect().bottom();
    dom::scroll_down(&panel, below.max(0.0).ceil());
}

/// The playground's CSS classes that highlight the buttons a hint asks for.
pub(crate) fn hint_classes(hint: Hint) -> Option<&'static str> {
    Some(match hint {
        Hint::Play | Hint::PlayBeforeWriting => "to-play",
        Hint::Write => "to-write",
        Hint::WriteTo(_) => "to-write-to-old-leader",
        Hint::WriteToBoth => "to-write to-write-to-old-leader",
        Hint::CutLeaderOff => "to-partition",
        Hint::Heal => "to-heal",
        Hint::Watch | Hint::CrashLeader(_) | Hint::CrashAnother | Hint::Restart(_) => return None,
        Hint::TryMore | Hint::DeadEnd | Hint::Skipping => return None,
    })
}

pub(crate) fn instruction(hint: Hint) -> Text {
    match hint {
        Hint::Play => words::to_play(),
        Hint::PlayBeforeWriting => words::to_play_before_writing(),
        Hint::Watch => words::to_watch(),
        Hint::Write | Hint::WriteToBoth => words::to_write(),
        Hint::WriteTo(server) => words::to_write_to(server),
        Hint::CrashLeader(server) => words::to_crash_leader(server),
        Hint::CrashAnother => words::to_crash_another(),
        Hint::Restart(server) => words::to_restart(server),
        Hint::CutLeaderOff => words::to_cut_leader_off(),
        Hint::Heal => words::to_heal(),
        Hint::TryMore => words::to_try_more(),
        Hint::DeadEnd => practice::dead_end(),
        Hint::Skipping => practice::skipping(),
    }
}
