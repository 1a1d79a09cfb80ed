//! Builder methods for a `Story`, which is one line in the page's list of events: who did what, and why.
//!
//! A typical line is `Story::new(event, who, what).because(why).see(Paper("5.2"))`.

use playground_text::{Text, reasons};
use raft_core::Rule;
use raft_sim::Event;

use crate::rule_off::why_without;
use crate::{Actor, Section, Story, StoryKind};

impl Story {
    pub fn new(event: &Event, who: Actor, what: Text) -> Story {
        Story {
            event: event.id.0,
            at_us: event.at.0,
            who,
            kind: StoryKind::Other,
            what,
            why: None,
            missing_rule: None,
            section: None,
        }
    }

    pub fn of_kind(self, kind: StoryKind) -> Story {
        Story { kind, ..self }
    }

    pub fn because(self, why: Text) -> Story {
        let why = Some(why);
        Story { why, ..self }
    }

    /// Adds a sentence to the reason.
    pub fn and(mut self, more: Text) -> Story {
        match self.why.take() {
            Some(why) => self.because(reasons::both(why, more)),
            None => self.because(more),
        }
    }

    /// Records that the event happened without `rule`, which the user has switched off, and says so in the reason.
    /// `None` changes nothing.
    pub fn without(mut self, rule: Option<Rule>) -> Story {
        if let Some(rule) = rule {
            self.why = Some(why_without(rule, self.why));
            self.missing_rule = Some(rule);
            // With a rule off, the event is no longer an expected consequence.
            if self.kind == StoryKind::Consequence {
                self.kind = StoryKind::Other;
            }
        }
        self
    }

    /// Sets the section for further reading.
    pub fn see(self, section: Section) -> Story {
        let section = Some(section);
        Story { section, ..self }
    }
}
