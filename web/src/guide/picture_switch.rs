//! The control with which the reader switches between the ring, the logs and the sequence diagram.

use playground_session::model::sequence_options::PictureKind;
use playground_text::{Text, controls, sequence};
use yew::prelude::*;

use crate::ui::{Intent, Ui};

// SVG paths in a 16×16 box.
const RING_ICON: &str =
    "M8 1.5a2 2 0 1 0 .01 0M3 10a2 2 0 1 0 .01 0M13 10a2 2 0 1 0 .01 0M7 5.5L4 10M9 5.5L12 10M5 12H11";
const LOGS_ICON: &str = "M1.5 3H14.5V13H1.5ZM1.5 8H14.5M6 3V13M10 3V13";
const SEQUENCE_ICON: &str = "M2 2V14M14 2V14M2 5H11L9 3M14 11H5L7 13";

/// Each picture, with its name and its icon.
pub(super) fn pictures() -> [(PictureKind, Text, &'static str); 3] {
    [
        (PictureKind::Ring, controls::ring(), RING_ICON),
        (PictureKind::Logs, controls::logs(), LOGS_ICON),
        (PictureKind::Sequence, sequence::tab(), SEQUENCE_ICON),
    ]
}

pub(crate) fn view(shown: PictureKind, ui: &Ui) -> Html {
    let button = |(picture, name, icon): (PictureKind, Text, &'static str)| {
        let name = name.text(ui.locale);
        html! {
            <button
                title={name.clone()}
                aria-label={name.clone()}
                aria-pressed={(picture == shown).to_string()}
                onclick={ui.click(Intent::ChoosePicture(picture))}
            >
                <svg viewBox="0 0 16 16" aria-hidden="true"><path class="rays" d={icon} /></svg>
                <span>{ name }</span>
            </button>
        }
    };
    html! {
        <span class="picture-switch" role="group" aria-label={controls::picture().text(ui.locale)}>
            { for pictures().map(button) }
        </span>
    }
}
