//! The list of events, latest first. Clicking a timestamp seeks to that moment.
//!
//! During playback, new lines keep arriving at the top. To keep that cheap, each line is a keyed [`Part`], and only the
//! lines in the [`Viewport`] are rendered. A spacer stands in for the others, so that the list can still be scrolled.

use std::rc::Rc;

use playground_session::model::zones::Quorum;
use playground_session::model::{Actor, Selection, Story};
use playground_session::session::Action;
use playground_text::{Locale, controls};
use web_sys::Element;
use yew::prelude::*;

use crate::ui::recycled_keys::RecycledKeys;
use crate::ui::{Intent, Part, Ui, dom};

const LINE_HEIGHT_PX_MIN: i32 = 37;
/// Rendered beyond those that fit, so that the list has no gap when scrolling begins.
const SPARE_LINES: i32 = 3;
/// The height assumed for lines that are not rendered.
const LINE_HEIGHT_PX_TYPICAL: usize = 72;

/// How much of the list is rendered. At first, only the lines that fit are. Once the user scrolls or focuses the list,
/// all lines are rendered, so that the focus is not lost and the End key works.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Viewport {
    fitting_lines: usize,
    shows_all: bool,
}

impl Default for Viewport {
    /// The viewport to assume until the list has been measured.
    fn default() -> Viewport {
        Viewport {
            fitting_lines: 12,
            shows_all: false,
        }
    }
}

impl Viewport {
    pub(crate) fn of(scroller: &Element) -> Viewport {
        Viewport {
            fitting_lines: usize::try_from(scroller.client_height() / LINE_HEIGHT_PX_MIN + SPARE_LINES).unwrap_or(0),
            shows_all: scroller.scroll_top() > 0 || scroller.matches(":focus-within").unwrap_or(false),
        }
    }

    /// How many of the latest lines to render.
    pub(crate) fn lines_to_render(self, total: usize) -> usize {
        if self.shows_all {
            total
        } else {
            total.min(self.fitting_lines)
        }
    }
}

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) story: Rc<[Story]>,
    pub(crate) quorum: Option<Quorum>,
    /// The number of older lines that have been dropped from the list.
    pub(crate) dropped_lines: u64,
    /// How many of the latest lines are rendered.
    pub(crate) lines: usize,
    /// True until the cluster has started.
    pub(crate) is_new: bool,
    /// Maps lines to reusable elements.
    pub(crate) keys: RecycledKeys,
    pub(crate) ui: Ui,
}

pub(crate) fn view(props: &Props) -> Html {
    let Props { story, lines, ui, .. } = props;
    let unrendered_lines = story.len() - lines;
    let on_viewport_change = ui.on_some(|event: Event| dom::closest(&event, ".scroller").map(Intent::StoryScrolled));
    let on_focus = on_viewport_change.reform(|event: FocusEvent| event.into());
    html! {
        <section class="story" role="tabpanel" aria-label={controls::what_happened().text(ui.locale)}>
            if let Some(quorum) = props.quorum {
                { quorum_banner(quorum, ui.locale) }
            }
            <ol
                class="scroller"
                tabindex="0"
                role="list"
                aria-label={controls::what_happened().text(ui.locale)}
                onscroll={on_viewport_change}
                onfocusin={on_focus.clone()}
                onfocusout={on_focus}
                onkeydown={|event: KeyboardEvent| on_key(&event)}
            >
                // A separate list, so that Yew matches its lines by key.
                <>{ for (0..*lines).map(|index| line(index, props)) }</>
                if story.is_empty() && props.is_new {
                    <li class="nothing">{ controls::nothing_happened().text(ui.locale) }</li>
                }
                if unrendered_lines > 0 {
                    <li class="left-out" aria-hidden="true">
                        <svg width="1" height={(unrendered_lines * LINE_HEIGHT_PX_TYPICAL).to_string()} />
                    </li>
                }
            </ol>
        </section>
    }
}

/// The line at an index of the list. Its key counts from the start of the history, so new lines don't change it.
fn line(index: usize, props: &Props) -> Html {
    let story = &props.story;
    // When consecutive lines share a reason, only the latest shows it.
    let repeats_reason = index > 0 && story[index].why.is_some() && story[index].why == story[index - 1].why;
    let item_props = ItemProps {
        item: story[index].clone(),
        shows_reason: !repeats_reason,
        is_tab_stop: index == 0,
        ui: props.ui.clone(),
    };
    let number = props.dropped_lines + (story.len() - 1 - index) as u64;
    Part::new(item, item_props).keyed(props.keys.key(number))
}

/// Says whether the cluster has a majority. Without one, the events are all retries, which don't say why it is stuck.
fn quorum_banner(quorum: Quorum, locale: Locale) -> Html {
    let [verdict, detail] = quorum.summary().map(|text| text.text(locale));
    html! { <p class={classes!("quorum", (!quorum.is_met()).then_some("lost"))}><b>{ verdict }</b>{ detail }</p> }
}

#[derive(PartialEq)]
pub(crate) struct ItemProps {
    pub(crate) item: Story,
    pub(crate) shows_reason: bool,
    /// Only one line is a tab stop; the arrow keys reach the others.
    pub(crate) is_tab_stop: bool,
    pub(crate) ui: Ui,
}

fn item(props: &ItemProps) -> Html {
    let ItemProps {
        item, is_tab_stop, ui, ..
    } = props;
    let tabindex = if *is_tab_stop { "0" } else { "-1" };
    let event = item.event;
    let on_click = ui.click(Action::GoToEvent { event });
    let on_ask = ui.click(Action::Select(Selection::Event(event)));
    let when = controls::clock(item.at_us).text(ui.locale);
    let what = item.what.text(ui.locale);
    let ask = controls::why().text(ui.locale);
    let when_label = format!("{when} {what}");
    let ask_label = format!("{ask} {what}");
    // A sentence begins with the server or client it is about, which is set in bold.
    let [name, rest] = match item.who {
        Actor::Operator | Actor::Cluster => [String::new(), what],
        Actor::Server(_) | Actor::Client(_) => item.what.name_and_rest(ui.locale),
    };
    html! {
        <li>
            <button class="when" {tabindex} aria-label={when_label} onclick={on_click}>{ when }</button>
            <div>
                <p>
                    <b>{ name }</b>
                    { rest }
                    <button class="ask" tabindex="-1" aria-label={ask_label} onclick={on_ask}>{ ask }</button>
                </p>
                if props.shows_reason && (item.why.is_some() || item.section.is_some()) {
                    <p class="why">
                        { item.why.as_ref().map(|why| why.sentence(ui.locale)) }
                        if let Some(section) = item.section {
                            <span class="section">{ "\u{a0}" }{ section.name().text(ui.locale) }</span>
                        }
                    </p>
                }
            </div>
        </li>
    }
}

/// The arrow keys move between lines, and between a line's two buttons.
fn on_key(event: &KeyboardEvent) {
    if dom::has_modifier(event) || dom::is_in_clicked_figure(event) {
        return;
    }
    if let Some(focused) = dom::target(event)
        && let Some(button) = button_for_key(&focused, &event.key())
    {
        dom::focus(&button);
        dom::consume(event);
    }
}

/// The button that a key leads to. Each line has a timestamp on the left and a "Why?" button on the right.
fn button_for_key(focused: &Element, key: &str) -> Option<Element> {
    const TIMESTAMP: &str = ".when";
    const WHY: &str = ".ask";
    let line = focused.closest("li").ok()??;
    let is_on_timestamp = focused.matches(TIMESTAMP).unwrap_or(false);
    let same_column = if is_on_timestamp { TIMESTAMP } else { WHY };
    match key {
        "ArrowDown" => dom::find(&line.next_element_sibling()?, same_column),
        "ArrowUp" => dom::find(&line.previous_element_sibling()?, same_column),
        "ArrowLeft" => dom::find(&line, TIMESTAMP),
        "ArrowRight" => dom::find(&line, WHY),
        _ => None,
    }
}
