//! What the page is showing, saved across reloads and in the browser's history.
//!
//! A visit is stored as one record: a list of text fields that are identified by their position. `write` and `read`
//! must therefore list the fields and the flags in the same order, and new ones go at the end.

use std::array;
use std::rc::Rc;

use super::{HandIn, LessonProgress, LinkTarget, records};
use crate::model::{Scene, Selection};
use crate::session::Session;

/// The first field, which names the format's version. A visit saved in another version is ignored. That is acceptable
/// because a visit only lasts as long as its tab.
const HEAD: &str = "visit 1";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Visit {
    /// What to open; `None` for a trace.
    pub target: Option<LinkTarget>,
    /// The encoded history, if the cluster has moved on from `target`'s caption. See [`Session::leave_example_for`].
    pub experiment: Option<Rc<str>>,
    pub is_playing: bool,
    /// Real time per cluster time, in thousandths.
    pub slowdown_milli: u64,
    /// Which of the four tasks suggested to a new user are done.
    pub first_steps: [bool; 4],
    pub shows_first_steps: bool,
    pub is_lecture: bool,
    pub is_pointing: bool,
    /// Whether the puzzle moves in `target` are the reader's own rather than from a link.
    pub is_own_attempt: bool,
    pub asks_questions: bool,
    pub is_paced: bool,
    pub shows_failures: bool,
    /// The reader's own cluster, if it is set aside: its encoded history, and whether it showed the failure table. See
    /// [`Session::home_code`].
    pub home: Option<(String, bool)>,
    pub progress: Option<LessonProgress>,
    pub hand_in: HandIn,
}

impl Visit {
    /// Captures what a session is showing. The page fills in the rest.
    pub fn of(session: &Session, scene: &Scene) -> Visit {
        let open = scene.example.as_ref().filter(|open| !open.example.id.is_empty());
        let (target, experiment) = match open {
            _ if scene.trace.is_some() => (None, None),
            Some(open) if !open.is_attempt() => (
                Some(LinkTarget::step(&open.example.id, open.reached.max(1))),
                (!open.is_at_stop && !open.is_running).then(|| session.code().into()),
            ),
            _ => (Some(LinkTarget::of(session, open)), None),
        };
        let practice = scene.practice.as_deref();
        let attempt = practice.and_then(|practice| practice.attempt.as_ref());
        Visit {
            target,
            experiment,
            is_own_attempt: attempt.is_some_and(|attempt| !attempt.is_from_link) && session.proof().is_some(),
            asks_questions: practice.is_some_and(|practice| practice.asks_questions),
            is_paced: scene.is_paced,
            shows_failures: scene.selection == Selection::Failures,
            home: session.home_code(),
            is_playing: session.is_playing(),
            slowdown_milli: session.chosen_slowdown_milli(),
            first_steps: session.first_steps_done(),
            ..Visit::default()
        }
    }

    pub fn write(&self) -> String {
        let mut text = String::new();
        let (home, home_shows_failures) = self.home.clone().unwrap_or_default();
        let fields: [&str; 7] = [
            HEAD,
            &self.target.as_ref().map(LinkTarget::to_string).unwrap_or_default(),
            self.experiment.as_deref().unwrap_or_default(),
            &self.slowdown_milli.to_string(),
            &records::write_flags(&self.first_steps),
            &records::write_flags(&[
                self.is_playing,
                self.shows_first_steps,
                self.is_lecture,
                self.is_pointing,
                self.is_own_attempt,
                self.asks_questions,
                self.is_paced,
                self.shows_failures,
                home_shows_failures,
            ]),
            &self.progress.as_ref().map(LessonProgress::write).unwrap_or_default(),
        ];
        records::write(&mut text, &[&fields[..], &self.hand_in.fields(), &[&home]].concat());
        text
    }

    pub fn read(text: &str) -> Option<Visit> {
        let record = records::read(text).next().filter(|record| record[0] == HEAD)?;
        let (fields, newer_fields) = record.split_first_chunk()?;
        let [_, target, experiment, slowdown, first_steps, flags, progress] = fields;
        let flags = records::read_flags(flags);
        let (flags, newer_flags) = flags.split_first_chunk()?;
        let [
            is_playing,
            shows_first_steps,
            is_lecture,
            is_pointing,
            is_own_attempt,
            asks_questions,
        ] = *flags;

        // Earlier releases did not store these.
        let [task, name, answer, home] = array::from_fn(|nth| newer_fields.get(nth).map_or("", String::as_str));
        let [is_paced, shows_failures, home_shows_failures] = array::from_fn(|nth| newer_flags.get(nth) == Some(&true));

        Some(Visit {
            target: LinkTarget::read(target),
            experiment: (!experiment.is_empty()).then(|| experiment.as_str().into()),
            is_playing,
            slowdown_milli: slowdown.parse().ok()?,
            first_steps: *records::read_flags(first_steps).first_chunk()?,
            shows_first_steps,
            is_lecture,
            is_pointing,
            is_own_attempt,
            asks_questions,
            is_paced,
            shows_failures,
            home: (!home.is_empty()).then(|| (home.to_owned(), home_shows_failures)),
            progress: LessonProgress::read(progress),
            hand_in: HandIn::of([task, name, answer]),
        })
    }
}
