//! What a report says about one failure or mistake, and its layout. The cause comes last, below the code.

use command_text::lab_code as texts;
use raft_trace_check::{Change, Flight, History};
use raft_trace_report::conclusion;

use super::journal::Write;
use super::protocol::LabRun;
use super::source::{Frame, Sources, chain};

const SETTER_LINES_MAX: usize = 3;
const ACCESSOR_LINES_MAX: usize = 10;

#[derive(Default)]
pub(super) struct Explanation {
    pub(super) headline: String,
    /// What the course's tests could see, as newline-terminated lines. The fields below are hints.
    pub(super) facts: String,
    /// What led to the failure, as newline-terminated lines.
    pub(super) evidence: String,
    /// The first place with a known position is where the rule was broken. The report quotes its code.
    pub(super) places: Vec<Place>,
    pub(super) causes: Vec<String>,
    /// Whether the run shows the cause at work, and not only its effects.
    pub(super) is_certain: bool,
}

/// An action of the solution, such as sending a reply, and the code that performed it.
#[derive(Clone, Default)]
pub(super) struct Place {
    what: String,
    /// The call stack, innermost function first. Empty if the place is unknown.
    stack: Vec<String>,
    focus: Focus,
}

/// Which function on a stack has made the decision, as opposed to a helper that has carried it out.
#[derive(Clone, Copy, Default)]
pub(super) enum Focus {
    /// The innermost function that is more than a setter or a wrapper.
    #[default]
    Statement,
    /// The innermost function that is more than an accessor. Accessors check their arguments, so they are longer than
    /// setters.
    Panic,
    /// The innermost function that counts votes.
    Election,
    /// The outermost method that deals with time.
    Timer,
    /// The function at this position, which holds a lock. The innermost function, which waits, is quoted too.
    Locker(usize),
}

impl Focus {
    /// Returns the position of the function to focus on.
    pub(super) fn among(self, frames: &[Frame]) -> usize {
        let longer_than = |lines| frames.iter().position(|it| it.body_lines() > lines);
        let preferred = match self {
            Focus::Statement => None,
            Focus::Timer => frames.iter().rposition(|it| it.is_method() && it.mentions("time")),
            Focus::Locker(slot) => Some(slot),
            Focus::Panic => longer_than(ACCESSOR_LINES_MAX),
            Focus::Election => ["grant", "majority", "quorum", "/2", "/ 2"]
                .iter()
                .find_map(|word| frames.iter().position(|it| it.mentions(word))),
        };
        preferred.or_else(|| longer_than(SETTER_LINES_MAX)).unwrap_or(0)
    }
}

impl Explanation {
    pub(super) fn with_causes(self, causes: &[impl ToString], is_certain: bool) -> Explanation {
        Explanation {
            causes: causes.iter().map(ToString::to_string).collect(),
            is_certain,
            ..self
        }
    }

    /// Takes the hints from `earlier`, which explains what led to this failure.
    pub(super) fn because_of(self, earlier: Explanation) -> Explanation {
        Explanation {
            headline: self.headline,
            facts: self.facts,
            evidence: self.evidence + &earlier.evidence,
            places: [earlier.places, self.places].concat(),
            ..earlier
        }
    }

    pub(super) fn text(&self, run: &LabRun) -> String {
        let mut text = format!("{}\n{}", self.headline, self.facts);
        if !run.withholds_hints {
            text += &self.evidence;
            let mut places = self.known_places();
            let main = places.next();
            for place in places {
                text += &place.line(&run.sources);
            }
            text.extend(main.map(|place| place.line(&run.sources) + &place.quote(&run.sources)));
            text.extend(conclusion(&self.causes, self.is_certain));
        }
        text.trim_end().to_owned()
    }

    /// A one-line summary, for a mistake that is not the finding.
    pub(super) fn summary(&self, run: &LabRun) -> String {
        match self.known_places().next().filter(|_| !run.withholds_hints) {
            Some(place) => texts::summary(&self.headline, place.position(&run.sources)),
            None => self.headline.clone(),
        }
    }

    fn known_places(&self) -> impl Iterator<Item = &Place> {
        self.places.iter().filter(|place| !place.stack.is_empty())
    }
}

impl Place {
    pub(super) fn new(what: String, stack: &[String]) -> Place {
        Place {
            what,
            stack: stack.to_vec(),
            focus: Focus::Statement,
        }
    }

    pub(super) fn of_write(what: String, write: Option<&Write>) -> Place {
        Place::new(what, write.map_or(&[], |it| &it.at))
    }

    /// Where a request was sent, or a reply was decided.
    pub(super) fn of_message(history: &History, flight: &Flight) -> Place {
        let sender = flight.message.from.map_or("?", |id| history.name(id));
        let kind = format!("{:?}", flight.message.kind);
        let what = match (kind.strip_suffix("Reply"), flight.message.accepts) {
            (Some(kind), Some(true)) => texts::accepted(sender, kind),
            (Some(kind), Some(false)) => texts::refused(sender, kind),
            (Some(kind), None) => texts::answered(sender, kind),
            _ if kind == "Other" => texts::sent_message(sender),
            _ => texts::sent(sender, &kind),
        };
        let source = flight.sent.and_then(|event| history.source(event));
        Place {
            what,
            stack: source
                .into_iter()
                .flat_map(|it| it.split(" ← "))
                .map(str::to_owned)
                .collect(),
            focus: Focus::Statement,
        }
    }

    /// The source of the message that a server has received in this event.
    pub(super) fn of_received(history: &History, event: u32) -> Place {
        let received = history.changes(event as usize).iter().find_map(|change| match change {
            Change::Received(id) => Some(Place::of_message(history, &history.messages()[id.0 as usize])),
            _ => None,
        });
        received.unwrap_or_default()
    }

    pub(super) fn named(self, what: String) -> Place {
        Place { what, ..self }
    }

    pub(super) fn with_focus(self, focus: Focus) -> Place {
        Place { focus, ..self }
    }

    fn position(&self, sources: &Sources) -> String {
        let frames = sources.frames(&self.stack);
        frames
            .get(self.focus.among(&frames))
            .map(Frame::position)
            .unwrap_or_default()
    }

    fn line(&self, sources: &Sources) -> String {
        let frames = sources.frames(&self.stack);
        let positions = chain(&frames, self.focus.among(&frames));
        texts::place(&self.what, &positions)
    }

    /// Quotes the code, and names its function if that is not the innermost one.
    fn quote(&self, sources: &Sources) -> String {
        let frames = sources.frames(&self.stack);
        let named = |frame: &Frame| format!("    {}:\n{}", frame.position(), frame.quote());
        match (self.focus.among(&frames), &frames[..]) {
            (_, []) => String::new(),
            (0, [first, ..]) => first.quote(),
            (slot, [first, ..]) if matches!(self.focus, Focus::Locker(_)) => named(&frames[slot]) + &named(first),
            (slot, _) => named(&frames[slot]),
        }
    }
}
