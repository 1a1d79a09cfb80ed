//! Announces what is done and what happens to screen readers through a live region, at most once a second.

use gloo_timers::callback::Timeout;
use playground_text::{Lang, Text};
use yew::{AttrValue, Callback};

const PAUSE_MS: u32 = 1_000;
/// The most sentences in one announcement.
const AT_ONCE_MAX: usize = 3;
/// The most sentences that wait for the next one.
const WAITING_MAX: usize = 6;

/// Queues sentences until the next announcement.
pub(crate) struct Announcer {
    /// What the live region has.
    pub(super) text: AttrValue,
    waiting: Vec<String>,
    /// Runs after each announcement; the next one has to wait until it ends.
    pause: Option<Timeout>,
    on_pause_over: Callback<()>,
}

impl Announcer {
    /// `on_pause_over` has to cause a call of [`Announcer::resume`].
    pub(crate) fn new(on_pause_over: Callback<()>) -> Announcer {
        Announcer {
            text: AttrValue::default(),
            waiting: Vec::new(),
            pause: None,
            on_pause_over,
        }
    }

    /// Queues sentences, each once. Returns whether there is a new text.
    pub(crate) fn say(&mut self, texts: &[Text], lang: Lang) -> bool {
        for sentence in texts.iter().map(|text| text.whole_sentence(lang)) {
            if !self.waiting.contains(&sentence) {
                self.waiting.push(sentence);
            }
        }
        self.pause.is_none() && self.next()
    }

    /// Ends the pause. Returns whether there is a new text.
    pub(crate) fn resume(&mut self) -> bool {
        self.pause = None;
        self.next()
    }

    fn next(&mut self) -> bool {
        if self.waiting.is_empty() {
            return false;
        }
        // At a high speed, more happens in a second than anybody can listen to: then the oldest sentences are dropped.
        let too_many = self.waiting.len().saturating_sub(WAITING_MAX);
        self.waiting.drain(..too_many);
        let at_once = self.waiting.len().min(AT_ONCE_MAX);
        let text = self.waiting.drain(..at_once).collect::<Vec<_>>().join(" ");
        // A region that does not change is not read again.
        self.text = if self.text == text { text + "\u{a0}" } else { text }.into();
        let on_pause_over = self.on_pause_over.clone();
        self.pause = Some(Timeout::new(PAUSE_MS, move || on_pause_over.emit(())));
        true
    }
}
