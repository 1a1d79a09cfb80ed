//! Announcements for screen readers, and for the page around an embedded playground.

use playground_text::Text;

use super::Session;
use crate::model::{Actor, MarkKind, Story, StoryKind};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice {
    /// Cluster time.
    pub at_us: u64,
    pub who: Actor,
    /// As on the time slider.
    pub kind: MarkKind,
    pub text: Text,
}

impl Session {
    /// What has happened since the last call, oldest first. Events that the cursor jumped over are not included.
    pub fn notices(&mut self) -> Vec<Notice> {
        if self.narration.is_outdated {
            return Vec::new();
        }
        let lines = self.unannounced_lines().iter();
        let notices: Vec<_> = lines.filter_map(|line| notice(&line.story)).collect();
        self.narration.last_announced = self.world().events();
        notices
    }
}

fn notice(story: &Story) -> Option<Notice> {
    let kind = match story.kind {
        StoryKind::Elected => MarkKind::Elected,
        StoryKind::Crashed => MarkKind::Crashed,
        StoryKind::Restarted => MarkKind::Restarted,
        StoryKind::Committed => MarkKind::Committed,
        StoryKind::Violated => MarkKind::Violated,
        _ => return None,
    };
    Some(Notice {
        at_us: story.at_us,
        who: story.who,
        kind,
        text: story.what.clone(),
    })
}
