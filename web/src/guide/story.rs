//! The list of what happened, latest first. A click on a time goes to that moment.

use std::rc::Rc;

use playground_text::{Lang, controls};
use raft_playground::model::{Selection, Story, Who};
use raft_playground::session::Action;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::ui::recycled_keys::RecycledKeys;
use crate::ui::{Intent, Part, Ui, dom};

/// The minimum height of a line, in pixels.
const LINE_MIN: i32 = 37;
/// The assumed height of a line that is not drawn, in pixels.
const LINE_USUAL: usize = 72;

/// How much of the list is rendered: the lines that fit, and all of them once the user scrolls or focuses the list, so that
/// the focus is not lost and the End key works.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Window {
    fit: usize,
    whole: bool,
}

impl Default for Window {
    /// Before anything has been measured.
    fn default() -> Window {
        Window { fit: 12, whole: false }
    }
}

impl Window {
    /// What is seen in the place of the story.
    pub(crate) fn of(scroller: &Element) -> Window {
        Window {
            fit: usize::try_from(scroller.client_height() / LINE_MIN + 3).unwrap_or(0),
            whole: scroller.scroll_top() > 0 || scroller.matches(":focus-within").unwrap_or(false),
        }
    }

    /// How many of the lines are drawn, the latest of them.
    pub(crate) fn lines(self, told: usize) -> usize {
        if self.whole { told } else { told.min(self.fit) }
    }
}

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) story: Rc<[Story]>,
    /// How many older lines are no longer in the list.
    pub(crate) before: u64,
    /// How many lines are rendered, from the latest on.
    pub(crate) lines: usize,
    /// Whether the cluster stands at its start.
    pub(crate) is_new: bool,
    /// Which element shows which line.
    pub(crate) shown: RecycledKeys,
    pub(crate) ui: Ui,
}

fn nothing(lang: Lang) -> Html {
    html! { <li class="nothing">{ controls::nothing_happened().text(lang) }</li> }
}

/// The list under “What happened”.
pub(crate) fn view(props: &Props) -> Html {
    let Props {
        story,
        before,
        lines,
        shown,
        ui,
        ..
    } = props;
    let left_out = story.len() - lines;
    let on_seen = ui.on_some(|event: Event| dom::closest(&event, ".scroller").map(Intent::StoryScrolled));
    let on_focus = on_seen.reform(|event: FocusEvent| event.into());
    // The latest comes first.
    let end = *before + story.len() as u64;
    let (places, last) = ((*before..end).rev(), end.saturating_sub(1));
    // Several servers do the same for the same reason, one after the other: it is said once, at the latest of them.
    let repeats = |line: usize| line > 0 && story[line].why.is_some() && story[line].why == story[line - 1].why;
    html! {
        <section class="story" role="tabpanel" aria-label={controls::what_happened().text(ui.lang)}>
            <ol class="scroller" tabindex="0" role="list" aria-label={controls::what_happened().text(ui.lang)} onscroll={on_seen}
                onfocusin={on_focus.clone()} onfocusout={on_focus} onkeydown={|event: KeyboardEvent| on_key(&event)}>
                // A list of its own, so that its lines are known by their keys.
                <>{ for story.iter().enumerate().zip(places).take(*lines).map(|((line, item), place)| Part::new(self::item, ItemProps {
                    item: item.clone(),
                    says_why: !repeats(line),
                    is_stop: place == last,
                    ui: ui.clone(),
                }).keyed(shown.key(place))) }</>
                if story.is_empty() && props.is_new { { nothing(ui.lang) } }
                if left_out > 0 {
                    <li class="left-out" aria-hidden="true"><svg width="1" height={(left_out * LINE_USUAL).to_string()} /></li>
                }
            </ol>
        </section>
    }
}

#[derive(PartialEq)]
pub(crate) struct ItemProps {
    pub(crate) item: Story,
    /// Whether the reason stands below it.
    pub(crate) says_why: bool,
    /// Whether Tab stops there; arrows lead to the other lines.
    pub(crate) is_stop: bool,
    pub(crate) ui: Ui,
}

/// The parts of a line: the button with its time, its text, and the button “why?”.
fn parts(props: &ItemProps) -> (Html, String, Html) {
    let ItemProps { item, is_stop, ui, .. } = props;
    let tabindex = if *is_stop { "0" } else { "-1" };
    let event = item.event;
    let on_click = ui.click(Action::GoToEvent { event });
    let on_ask = ui.click(Action::Select(Selection::Event(event)));
    let (when, what) = (controls::clock(item.at_us).text(ui.lang), item.what.text(ui.lang));
    let ask = controls::why().text(ui.lang);
    (
        html! { <button class="when" {tabindex} aria-label={format!("{when} {what}")} onclick={on_click}>{ &when }</button> },
        what.clone(),
        // Arrows lead there.
        html! { <button class="ask" tabindex="-1" aria-label={format!("{ask} {what}")} onclick={on_ask}>{ ask }</button> },
    )
}

/// One sentence of it.
pub(crate) fn item(props: &ItemProps) -> Html {
    let ItemProps { item, ui, .. } = props;
    let (when, what, ask) = parts(props);
    // A sentence begins with the server or the client that it is about: that stands out.
    let [name, rest] = match item.who {
        Who::Cluster => [String::new(), what],
        Who::Server(_) | Who::Client(_) => item.what.name_and_rest(ui.lang),
    };
    html! {
        <li>
            { when }
            <div>
                <p><b>{ name }</b>{ rest }{ ask }</p>
                if props.says_why && (item.why.is_some() || item.section.is_some()) {
                    <p class="why">
                        { item.why.as_ref().map(|why| why.sentence(ui.lang)) }
                        if let Some(section) = item.section { <span class="section">{ "\u{a0}" }{ section.name().text(ui.lang) }</span> }
                    </p>
                }
            </div>
        </li>
    }
}

/// Arrows go from line to line, and between the two buttons of a line.
fn on_key(event: &KeyboardEvent) {
    if dom::has_modifier(event) {
        return;
    }
    let step: fn(&Element) -> Option<Element> = match event.key().as_str() {
        "ArrowDown" => Element::next_element_sibling,
        "ArrowUp" => Element::previous_element_sibling,
        "ArrowRight" | "ArrowLeft" => |line| Some(line.clone()),
        _ => return,
    };
    let Some(button) = dom::target(event) else {
        return;
    };
    let is_when = button.matches(".when").unwrap_or(false);
    let wants_when = match event.key().as_str() {
        "ArrowRight" => false,
        "ArrowLeft" => true,
        _ => is_when,
    };
    let Some(line) = button.closest("li").ok().flatten().and_then(|line| step(&line)) else {
        return;
    };
    let of_line = line.query_selector(if wants_when { ".when" } else { ".ask" });
    if let Some(to) = of_line.ok().flatten().and_then(|to| to.dyn_into::<HtmlElement>().ok()) {
        let _ = to.focus();
        event.prevent_default();
        event.stop_propagation();
    }
}
