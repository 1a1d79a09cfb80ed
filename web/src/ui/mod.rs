//! What all parts of the page are made with. Nothing here knows a particular part.

pub(crate) mod dom;
mod intent;
pub(crate) mod lesson_intent;
pub(crate) mod limited;
pub(crate) mod long_press;
pub(crate) mod numbers;
mod part;
pub(crate) mod popover;
pub(crate) mod recycled_keys;
pub(crate) mod solved;
pub(crate) mod storage;

use playground_text::Lang;
use yew::{Callback, MouseEvent};

pub(crate) use intent::{Draw, Intent, Tab};
pub(crate) use part::Part;

/// What a part is given besides its data: the language, and the way to tell what the user asks for.
#[derive(Clone, PartialEq)]
pub(crate) struct Ui {
    pub(crate) lang: Lang,
    on_intent: Callback<Intent>,
}

impl Ui {
    pub(crate) fn new(lang: Lang, on_intent: Callback<Intent>) -> Ui {
        Ui { lang, on_intent }
    }

    pub(crate) fn send(&self, intent: impl Into<Intent>) {
        self.on_intent.emit(intent.into());
    }

    /// A listener that sends the same at each click.
    pub(crate) fn click(&self, intent: impl Into<Intent>) -> Callback<MouseEvent> {
        let intent = intent.into();
        self.on(move |_| intent.clone())
    }

    /// A listener that sends what an event asks for.
    pub(crate) fn on<E, I: Into<Intent>>(&self, asked: impl Fn(E) -> I + 'static) -> Callback<E> {
        self.on_some(move |event| Some(asked(event)))
    }

    /// The same for events that may ask for nothing.
    pub(crate) fn on_some<E, I: Into<Intent>>(&self, asked: impl Fn(E) -> Option<I> + 'static) -> Callback<E> {
        let ui = self.clone();
        Callback::from(move |event| asked(event).into_iter().for_each(|intent| ui.send(intent)))
    }
}
