//! The line that says what is happening. It turns gray once the cluster has moved on.

use playground_session::model::Scene;
use playground_text::Locale;
use yew::prelude::*;

#[derive(Clone, Default, PartialEq)]
pub(crate) struct Line {
    pub(crate) text: String,
    pub(crate) is_past: bool,
}

impl Line {
    pub(crate) fn of(scene: &Scene, locale: Locale) -> Option<Line> {
        scene.subtitle.as_ref().map(|subtitle| Line {
            text: subtitle.text.text(locale),
            is_past: subtitle.is_past,
        })
    }

    pub(crate) fn view(&self, class: Option<&'static str>) -> Html {
        html! { <p class={classes!(class, self.is_past.then_some("past-line"))}>{ self.text.clone() }</p> }
    }
}
