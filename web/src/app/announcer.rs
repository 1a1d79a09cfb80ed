//! Announces actions and events to screen readers through a live region, at most once a second.

use gloo_timers::callback::Timeout;
use playground_text::{Locale, Text};
use yew::{AttrValue, Callback};

const PAUSE_MS: u32 = 1_000;
const SENTENCES_PER_ANNOUNCEMENT_MAX: usize = 3;
const QUEUED_SENTENCES_MAX: usize = 6;

/// Queues sentences until the next announcement.
pub(crate) struct Announcer {
    /// The content of the live region.
    pub(super) text: AttrValue,
    queue: Vec<String>,
    /// The pause after each announcement. The next announcement waits until it ends.
    pause: Option<Timeout>,
    on_pause_over: Callback<()>,
}

impl Announcer {
    /// `on_pause_over` must lead to a call to [`Announcer::resume`].
    pub(crate) fn new(on_pause_over: Callback<()>) -> Announcer {
        Announcer {
            text: AttrValue::default(),
            queue: Vec::new(),
            pause: None,
            on_pause_over,
        }
    }

    /// Queues sentences without duplicates. Returns whether the text has changed.
    pub(crate) fn say(&mut self, texts: &[Text], locale: Locale) -> bool {
        for sentence in texts.iter().map(|text| text.whole_sentence(locale)) {
            if !self.queue.contains(&sentence) {
                self.queue.push(sentence);
            }
        }
        if self.pause.is_some() {
            return false;
        }
        self.announce_queued()
    }

    /// Ends the pause. Returns whether there is a new text.
    pub(crate) fn resume(&mut self) -> bool {
        self.pause = None;
        self.announce_queued()
    }

    /// Moves the next few sentences into the live region and starts a pause. Returns `false` if none are queued.
    fn announce_queued(&mut self) -> bool {
        if self.queue.is_empty() {
            return false;
        }
        // At high speed, more happens in a second than anyone can listen to, so the oldest sentences are dropped.
        let too_many = self.queue.len().saturating_sub(QUEUED_SENTENCES_MAX);
        self.queue.drain(..too_many);
        let at_once = self.queue.len().min(SENTENCES_PER_ANNOUNCEMENT_MAX);
        let text = self.queue.drain(..at_once).collect::<Vec<_>>().join(" ");
        // Screen readers do not reread an unchanged region, so a repeated text gets an extra space.
        self.text = if self.text == text { text + "\u{a0}" } else { text }.into();
        let on_pause_over = self.on_pause_over.clone();
        self.pause = Some(Timeout::new(PAUSE_MS, move || on_pause_over.emit(())));
        true
    }
}
