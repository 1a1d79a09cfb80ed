//! The rows below the page's own figure, in which a phone shows an example. They share the style of an embed's row.

use playground_session::model::Lines;
use playground_session::model::example::OpenExample;
use playground_session::model::sequence_options::PictureKind;
use playground_session::session::{Action, Rule};
use playground_text::controls;
use yew::prelude::*;

use super::example::{icon_button, skip_or_replay_button};
use super::figure_row::{Prompt, play_button, rules_off};
use super::{line_bar, picture_switch};
use crate::ui::{Intent, Part, Tab, Ui};

/// An SVG path in a 16×16 box.
const CONTROLS_ICON: &str = "M2 4H14M2 8H14M2 12H14M5 2.5V5.5M11 6.5V9.5M7 10.5V13.5";

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) open: OpenExample,
    pub(crate) lines: Option<Lines>,
    pub(crate) playing: bool,
    pub(crate) picture: PictureKind,
    pub(crate) rules_off: Vec<Rule>,
    pub(crate) prompt: Prompt,
    /// Back and Next, which lead on to other examples.
    pub(crate) buttons: Part,
    pub(crate) ui: Ui,
}

pub(crate) fn view(props: &Props) -> Html {
    let Props { open, playing, ui, .. } = props;
    let lines = props.lines.as_ref();
    // At a caption, Next plays the film too, unless the film waits for its reader.
    let waits = lines.is_some_and(|lines| lines.wait_for_reader) && open.reached < open.stop_count();
    // Any tab but the example's brings back the whole layout.
    let show_all_controls = Some(ui.click(Intent::Tab(Tab::Story)));
    html! {
        <div class="figure-row" part="controls">
            <div class="lead">
                { picture_switch::view(props.picture, ui) }
                { rules_off(&props.rules_off, ui) }
                <div class="prompt" part="invitation">{ props.prompt.view(ui) }</div>
                { skip_or_replay_button(open, lines, ui) }
                if *playing || open.is_running || !open.is_at_stop || waits {
                    { play_button(*playing, Action::TogglePlay, ui) }
                }
                { icon_button("icon plain", &controls::all_controls(), CONTROLS_ICON, show_all_controls, ui) }
            </div>
            <div class="buttons">{ props.buttons.html() }</div>
            { line_bar::view(lines, ui) }
        </div>
    }
}
