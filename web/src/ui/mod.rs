//! Building blocks shared by all parts of the page. Nothing here depends on a particular part.

pub(crate) mod dom;
mod intent;
pub(crate) mod lesson_intent;
pub(crate) mod limited;
pub(crate) mod long_press;
mod part;
pub(crate) mod popover;
pub(crate) mod prose;
pub(crate) mod recycled_keys;
pub(crate) mod role_diagram;
pub(crate) mod solved;
pub(crate) mod storage;
pub(crate) mod translation;
mod zoom;

use playground_text::{Locale, Text};
use yew::{Callback, Html, MouseEvent, html};

pub(crate) use intent::{Intent, PartitionGesture, Tab};
pub(crate) use part::Part;

/// The context that every part gets: the language, the servers' names and the callback for intents.
#[derive(Clone, PartialEq)]
pub(crate) struct Ui {
    pub(crate) locale: Locale,
    on_intent: Callback<Intent>,
}

impl Ui {
    pub(crate) fn new(locale: Locale, on_intent: Callback<Intent>) -> Ui {
        Ui { locale, on_intent }
    }

    pub(crate) fn send(&self, intent: impl Into<Intent>) {
        self.on_intent.emit(intent.into());
    }

    /// A listener that sends `intent` on every click.
    pub(crate) fn click(&self, intent: impl Into<Intent>) -> Callback<MouseEvent> {
        let intent = intent.into();
        self.on(move |_| intent.clone())
    }

    /// A button that shows one character, with `name` as its tooltip and accessible name.
    pub(crate) fn icon_button(&self, name: &Text, class: &'static str, sign: &'static str, intent: Intent) -> Html {
        let name = name.text(self.locale);
        html! { <button {class} aria-label={name.clone()} title={name} onclick={self.click(intent)}>{ sign }</button> }
    }

    /// A listener that maps each event to an intent.
    pub(crate) fn on<E, I: Into<Intent>>(&self, to_intent: impl Fn(E) -> I + 'static) -> Callback<E> {
        self.on_some(move |event| Some(to_intent(event)))
    }

    /// Like [`Ui::on`], for events that may produce no intent.
    pub(crate) fn on_some<E, I: Into<Intent>>(&self, to_intent: impl Fn(E) -> Option<I> + 'static) -> Callback<E> {
        let ui = self.clone();
        Callback::from(move |event| {
            if let Some(intent) = to_intent(event) {
                ui.send(intent);
            }
        })
    }
}
