//! The line that says what is happening during playback. It stays until it can have been read, and then gives way to
//! the newest important event. The story is in the past tense, so a line that comes a little late is still true.

use playground_model::{Story, StoryKind};
use playground_text::{Text, headline};

/// The shortest time for which a line is shown, in microseconds of real time.
pub(super) const READING_US: u64 = 1_100_000;
/// After this long, a line is no longer news.
const STALE_US: u64 = 3_000_000;

#[derive(Clone, Debug, Default)]
pub(crate) struct Subtitle {
    text: Option<Text>,
    /// The last event before playback began, and the last one that has been told.
    pub(crate) since_event: u64,
    last_event: u64,
    /// When that event happened.
    last_at_us: Option<u64>,
    shown_us: u64,
}

impl Subtitle {
    /// An empty line that waits for the events after `last_event`.
    pub(crate) fn after(last_event: u64) -> Subtitle {
        Subtitle {
            since_event: last_event,
            last_event,
            ..Subtitle::default()
        }
    }

    pub(crate) fn text(&self) -> Option<&Text> {
        self.text.as_ref()
    }

    pub(crate) fn is_stale(&self) -> bool {
        self.shown_us >= STALE_US
    }

    pub(crate) fn show(&mut self, text: Text) {
        self.text = Some(text);
        self.shown_us = 0;
    }

    /// Lets real time pass. `lines` is the story, newest first.
    pub(crate) fn follow<'a>(
        &mut self,
        elapsed_us: u64,
        lines: impl Iterator<Item = &'a Story>,
        is_worth_telling: impl Fn(&Story) -> bool,
    ) {
        self.shown_us += elapsed_us;
        if self.text.is_some() && self.shown_us < READING_US {
            return;
        }
        let unseen = lines.take_while(|line| line.event > self.last_event);
        let may_replace = |line: &Story| line.kind.is_news() || self.text.is_none() || self.shown_us >= 2 * READING_US;
        let candidates: Vec<&Story> = unseen
            .filter(|line| may_replace(line) && is_worth_telling(line))
            .collect();
        let weight = |line: &Story| (rank(line.kind), line.at_us);
        // Of several events at one instant, tell the first, which caused the others, and then the last.
        let first = candidates.iter().max_by_key(|line| weight(line));
        let line = match first {
            Some(first) if Some(first.at_us) == self.last_at_us => {
                candidates.iter().find(|line| weight(line) == weight(first))
            }
            _ => first,
        };
        if let Some(line) = line {
            self.last_event = line.event;
            self.last_at_us = Some(line.at_us);
            self.show(headline::news(line.what.clone()));
        }
    }
}

/// Of the events that have happened while a line was being read, the highest rank is told first.
fn rank(kind: StoryKind) -> u8 {
    match kind {
        StoryKind::Violated | StoryKind::Elected | StoryKind::Crashed => 2,
        _ => u8::from(kind.is_news()),
    }
}
