//! The menu in an embed's row: the other views, and whatever a reader seldom needs.

use playground_session::model::Lines;
use playground_session::model::example::OpenExample;
use playground_session::model::sequence_options::PictureKind;
use playground_session::session::Action;
use playground_text::{Text, controls, examples as words};
use yew::prelude::*;

use super::{example, picture_switch};
use crate::menus::actions::close_menu;
use crate::ui::{Intent, Ui, popover};

const ID: &str = "figure-menu";

#[derive(PartialEq)]
pub(crate) struct Props {
    /// The picture on screen, if the reader can choose another.
    pub(crate) picture: Option<PictureKind>,
    /// The example through whose captions the figure steps.
    pub(crate) stops: Option<OpenExample>,
    pub(crate) lines: Option<Lines>,
    pub(crate) has_ring: bool,
    pub(crate) is_readonly: bool,
    pub(crate) ui: Ui,
}

pub(crate) fn view(props: &Props) -> Html {
    let Props { stops, ui, .. } = props;
    let followed = stops.as_ref().filter(|open| !open.has_left);
    let skip_or_replay = followed.and_then(|open| example::skip_or_replay(open, props.lines.as_ref()));
    let (start_over, start_over_part) = match stops {
        Some(_) => (Intent::Act(Action::GoToStop(0)), None),
        None => (Intent::StartOver, Some("invitation")),
    };
    let open_legend = ui.on(|event: MouseEvent| {
        close_menu(&event);
        Intent::OpenLegend
    });
    let items = html! {
        <>
            if let Some(shown) = props.picture { { views(shown, ui) } }
            <ul>
                if let Some((name, _, action)) = skip_or_replay { <li>{ item(&name, action.into(), None, ui) }</li> }
                if stops.is_some() || !props.is_readonly {
                    <li part={start_over_part}>{ item(&words::start_over(), start_over, None, ui) }</li>
                }
                if props.has_ring {
                    <li>
                        <button popovertarget="signs" onclick={open_legend}>
                            { controls::signs().text(ui.locale) }
                        </button>
                    </li>
                }
                <li class="full">{ item(&controls::open_in_full(), Intent::Share("full"), None, ui) }</li>
            </ul>
        </>
    };
    let name = controls::more().text(ui.locale);
    let label = html! { <span class="unseen">{ name.clone() }</span> };
    popover::with_class(ID, Some("icon plain"), label, Some(name), None, items)
}

fn views(shown: PictureKind, ui: &Ui) -> Html {
    let view = |(picture, name, _): (PictureKind, Text, _)| {
        html! { <li>{ item(&name, Intent::ChoosePicture(picture), Some(picture == shown), ui) }</li> }
    };
    html! { <ul aria-label={controls::picture().text(ui.locale)}>{ for picture_switch::pictures().map(view) }</ul> }
}

/// A button that also closes the menu.
fn item(name: &Text, intent: Intent, is_pressed: Option<bool>, ui: &Ui) -> Html {
    html! {
        <button
            popovertarget={ID}
            popovertargetaction="hide"
            aria-pressed={is_pressed.map(|is_pressed| is_pressed.to_string())}
            onclick={ui.click(intent)}
        >
            { name.text(ui.locale) }
        </button>
    }
}
