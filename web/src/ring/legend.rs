//! The legend, which lists the signs (the picture's symbols) that have appeared on screen since it was opened.

use std::rc::Rc;

use playground_session::layout::tenths;
use playground_session::model::{MessageKind, Scene, Sign};
use playground_session::picture::{Sample, sample};
use playground_text::Locale;
use yew::prelude::*;

use crate::ring::shapes;

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) signs: Rc<[Sign]>,
    /// More signs may be added during playback.
    pub(crate) playing: bool,
    pub(crate) locale: Locale,
}

pub(crate) fn view(props: &Props) -> Html {
    html! {
        <ul class={classes!("legend", props.playing.then_some("grows"))} role="list">
            { for props.signs.iter().map(|&sign| html! {
                <li>{ picture(sign, props.locale) }{ sign.text().text(props.locale) }</li>
            }) }
        </ul>
    }
}

/// Adds the signs that are on screen and the signs for the `latest` messages. Returns whether any are new.
pub(crate) fn add(listed: &mut Rc<[Sign]>, scene: &Scene, latest: &[MessageKind]) -> bool {
    let mut new = scene.signs(latest);
    new.retain(|sign| !listed.contains(sign));
    if new.is_empty() {
        return false;
    }
    *listed = listed.iter().copied().chain(new.iter().copied()).collect();
    true
}

/// The sign as it looks in the ring or in the logs.
pub(crate) fn picture(sign: Sign, locale: Locale) -> Html {
    let Sample { shapes, bounds } = sample(sign, locale.lang);
    let [width, height] = [bounds.width, bounds.height].map(|length| tenths(length).to_string());
    html! {
        <svg class="legend sample" viewBox={shapes::view_box(bounds)} {width} {height} aria-hidden="true">
            { shapes::group("", &shapes) }
        </svg>
    }
}
