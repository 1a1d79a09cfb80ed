//! The transport panel: play and pause, single steps, the clock, the speed and the timeline.
//!
//! The clock is rendered empty. The painter writes the time into it, so that playback needs no renders here.

use playground_session::model::TimePanel;
use playground_session::session::{
    Action, PACED_MILLI, pace_texts, slowdown_milli, speed_in_short, speed_step, speed_text,
};
use playground_text::controls as words;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::menus::controls::{NEXT_EVENT, PLAY_OR_PAUSE, PREVIOUS_EVENT};
use crate::time::lanes;
use crate::ui::{Intent, Ui, dom};

const PLAY_ICON: &str = "M2 0.5L11.5 6L2 11.5Z";
const PAUSE_ICON: &str = "M1.5 0.5H4.5V11.5H1.5ZM7.5 0.5H10.5V11.5H7.5Z";
const PREVIOUS_ICON: &str = "M12.5 2.5V13.5L5.5 8ZM3 2.5H4.8V13.5H3Z";
const NEXT_ICON: &str = "M3.5 2.5V13.5L10.5 8ZM11.2 2.5H13V13.5H11.2Z";

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) playing: bool,
    /// Real time divided by simulated time, in thousandths.
    pub(crate) slowdown_milli: u64,
    /// Whether playback slows down automatically.
    pub(crate) is_paced: bool,
    /// The speed slider's maximum at a constant speed.
    pub(crate) speed_steps: u64,
    pub(crate) lanes: lanes::Props,
    /// The end of the history, if an earlier time is shown.
    pub(crate) future_us: Option<u64>,
    /// The number of other branches.
    pub(crate) branches: u64,
    /// Whether the list of branches is open.
    pub(crate) shows_branches: bool,
    pub(crate) ui: Ui,
    /// Whether the playground is embedded. If so, a button that opens the full page replaces the other controls.
    pub(crate) is_in_article: bool,
    /// The parts of the lanes that rarely change: the finished stretches, and the marks for events.
    pub(crate) history: lanes::History,
}

pub(crate) fn view(props: &Props) -> Html {
    let Props { playing, ui, .. } = props;
    let (name, icon) = if *playing {
        (words::pause(), PAUSE_ICON)
    } else {
        (words::play(), PLAY_ICON)
    };
    let label = name.text(ui.locale);

    html! {
        <section class="transport" role="group" aria-label={words::timeline().text(ui.locale)}>
            <div class="controls">
                <button
                    class="primary play"
                    aria-label={label.clone()}
                    aria-keyshortcuts="Space"
                    onclick={PLAY_OR_PAUSE.on_click(ui)}
                >
                    <svg viewBox="0 0 12 12" aria-hidden="true"><path d={icon} /></svg>{ label }
                </button>
                <span class="watch"><span class="clock" translate="no"></span></span>
                { PREVIOUS_EVENT.icon("step back", words::previous_event().text(ui.locale), PREVIOUS_ICON, ui) }
                { NEXT_EVENT.icon("step", words::next_event().text(ui.locale), NEXT_ICON, ui) }
                if props.is_in_article {
                    <button class="plain full" onclick={ui.click(Intent::Share("full"))}>
                        { words::open_in_full().text(ui.locale) }
                    </button>
                } else {
                    { speed_slider(props) }
                    { history_buttons(props) }
                }
            </div>
            { lanes::view(&props.lanes, &props.history) }
        </section>
    }
}

/// The buttons that return to the present and open the list of branches. Each appears only when it is of use.
fn history_buttons(props: &Props) -> Html {
    let ui = &props.ui;
    html! {
        <div class="time-panels">
            if let Some(us) = props.future_us {
                <button class="to-present" onclick={ui.click(Action::SeekTo { us })}>
                    <svg viewBox="0 0 12 12" aria-hidden="true"><path d="M1 1L5.5 6L1 11ZM6 1L10.5 6L6 11Z" /></svg>
                    { words::back_to_present().text(ui.locale) }
                </button>
            }
            if props.branches > 0 || props.shows_branches {
                // A phone shows only the icon and the count.
                <button
                    class="opens-branches"
                    data-count={(props.branches + 1).to_string()}
                    aria-expanded={props.shows_branches.to_string()}
                    onclick={ui.click(Action::TogglePanel(TimePanel::Branches))}
                >
                    <svg viewBox="0 0 12 12" aria-hidden="true">
                        <path d="M0 6H4C7 6 6 2 11 2M4 6C7 6 6 10 11 10" />
                    </svg>
                    { words::branches(props.branches + 1).text(ui.locale) }
                </button>
            }
        </div>
    }
}

/// A logarithmic slider, faster to the right, and the speed in words.
fn speed_slider(props: &Props) -> Html {
    let is_paced = props.is_paced;
    let on_input = props.ui.on_some(move |event: InputEvent| {
        let slider = dom::target_as::<HtmlInputElement>(&event)?;
        let milli = slowdown_milli(slider.value().parse().ok()?);
        Some(Action::set_speed(milli, is_paced))
    });

    let milli = props.slowdown_milli;
    let [min, max] = if is_paced {
        [*PACED_MILLI.end(), *PACED_MILLI.start()].map(speed_step)
    } else {
        [0, props.speed_steps]
    };
    let locale = props.ui.locale;
    let [speed, in_short] = if props.is_paced {
        pace_texts(milli)
    } else {
        [speed_text(milli), speed_in_short(milli)]
    };
    let label = words::speed().text(locale);
    let speed = speed.text(locale);
    html! {
        <label class="speed">
            <span>{ words::slower_end().text(locale) }</span>
            <input
                type="range"
                min={min.to_string()}
                max={max.to_string()}
                value={speed_step(milli).to_string()}
                oninput={on_input}
                aria-label={label}
                aria-valuetext={speed.clone()}
            />
            <span>{ words::faster_end().text(locale) }</span>
            // Hidden from screen readers, because the slider already announces it.
            <output aria-hidden="true" data-short={in_short.text(locale)}>{ speed }</output>
        </label>
    }
}
