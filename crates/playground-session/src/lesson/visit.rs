//! What the page is showing, saved across reloads and in the browser's history.
//!
//! Such a saved state is a [`Visit`]. It has the content, in the form that a link would have, plus what a link leaves
//! out: the playback speed, the display modes, the user's progress in a lesson, and their other branches and clusters.
//!
//! A visit is stored as one record: a list of text fields that are identified by their position. `write` and `read`
//! must therefore list the fields and the flags in the same order, and new ones go at the end.

use std::array;
use std::rc::Rc;

use playground_model::{Scene, Selection};

use super::{HandIn, LessonProgress, LinkTarget, records};
use crate::session::{SavedClusters, SavedHome, Session};

/// The first field, which names the format's version. A visit saved in another version is ignored. That is acceptable
/// because a visit only lasts as long as its tab.
const FORMAT_VERSION: &str = "visit 1";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Visit {
    /// The recording, example or puzzle to reopen. `None` if an imported trace is shown, which is not saved.
    pub target: Option<LinkTarget>,
    /// The encoded history, if `target` is a step of an example and the user has played on or changed the cluster from
    /// there. It is restored with [`Session::leave_example_for`].
    pub experiment: Option<Rc<str>>,
    pub is_playing: bool,
    /// Real time per cluster time, in thousandths.
    pub slowdown_milli: u64,
    /// The progress in the first steps, as earlier releases stored it.
    pub first_steps: [bool; 4],
    /// How far the first steps have got; see [`Session::save_instruction`].
    pub instruction: String,
    /// Whether the first steps are shown.
    pub shows_first_steps: bool,
    /// Whether the page is in lecture mode.
    pub is_lecture: bool,
    /// Whether the lecturer's pointer is switched on.
    pub is_pointing: bool,
    /// Whether the puzzle moves in `target` are the user's own rather than from a link.
    pub is_own_attempt: bool,
    /// Whether the user is asked to predict what the cluster will do.
    pub asks_questions: bool,
    /// Whether the director sets the speed.
    pub is_paced: bool,
    /// Whether the failure table, which lists the effects of outages, is open.
    pub shows_failures: bool,
    /// The user's own cluster, to which closing the example or outage returns.
    pub home: Option<SavedHome>,
    /// The lesson that is being taught, and how far it has got.
    pub progress: Option<LessonProgress>,
    /// The name, the ID and the answer that a student has typed for a puzzle or homework.
    pub hand_in: HandIn,
    /// All of the user's clusters, with their branches. The entries of the browser's history do without them.
    pub clusters: Option<SavedClusters>,
}

impl Visit {
    /// Captures what a session is showing. The page fills in the rest.
    pub fn of(session: &Session, scene: &Scene) -> Visit {
        let (target, experiment) = target_and_experiment(session, scene);
        let practice = scene.practice.as_deref();
        let attempt = practice.and_then(|practice| practice.attempt.as_ref());
        Visit {
            target,
            experiment,
            is_own_attempt: attempt.is_some_and(|attempt| !attempt.is_from_link)
                && session.is_in_examples_cluster()
                && session.has_own_moves(),
            asks_questions: practice.is_some_and(|practice| practice.asks_questions),
            is_paced: scene.is_paced,
            shows_failures: scene.selection == Selection::Failures,
            home: session.saved_home(),
            is_playing: session.is_playing(),
            slowdown_milli: scene.slowdown_milli,
            instruction: session.save_instruction(),
            ..Visit::default()
        }
    }

    /// Serializes the visit. An absent value becomes an empty field.
    pub fn write(&self) -> String {
        let mut text = String::new();
        let home = self.home.clone().unwrap_or_default();
        let fields: [&str; 7] = [
            FORMAT_VERSION,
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
                home.shows_failures,
            ]),
            &self.progress.as_ref().map(LessonProgress::write).unwrap_or_default(),
        ];
        let [task, name, answer, id] = self.hand_in.fields();
        let clusters = self
            .clusters
            .as_ref()
            .and_then(|clusters| serde_json::to_string(clusters).ok());
        let newer_fields: [&str; 8] = [
            task,
            name,
            answer,
            &home.code,
            &self.instruction,
            &home.first_steps,
            id,
            &clusters.unwrap_or_default(),
        ];
        records::write(&mut text, &[&fields[..], &newer_fields[..]].concat());
        text
    }

    /// Hands the serialized visit to `store`, with fewer clusters and branches each time that it refuses. Returns
    /// whether it has taken the whole visit.
    pub fn store(mut self, mut store: impl FnMut(&str) -> bool) -> bool {
        // Each attempt drops twice as much as the one before, so that there are only a few.
        for count in std::iter::successors(Some(1_usize), |count| count.checked_mul(2)) {
            if store(&self.write()) {
                return count == 1;
            }
            let Some(clusters) = &mut self.clusters else { break };
            if (0..count).take_while(|_| clusters.drop_furthest()).count() == 0 {
                self.clusters = None;
            }
        }
        false
    }

    /// Parses the output of [`Visit::write`]. Returns `None` if the text is malformed or in another format version.
    pub fn read(text: &str) -> Option<Visit> {
        let record = records::read(text)
            .next()
            .filter(|record| record[0] == FORMAT_VERSION)?;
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

        // Earlier releases did not store these, so a missing field is empty and a missing flag is false.
        let [task, name, answer, home, instruction, home_first_steps, id, clusters] =
            array::from_fn(|nth| newer_fields.get(nth).map_or("", String::as_str));
        let [is_paced, shows_failures, home_shows_failures] = array::from_fn(|nth| newer_flags.get(nth) == Some(&true));

        Some(Visit {
            target: LinkTarget::read(target),
            experiment: (!experiment.is_empty()).then(|| experiment.as_str().into()),
            is_playing,
            slowdown_milli: slowdown.parse().ok()?,
            first_steps: *records::read_flags(first_steps).first_chunk()?,
            instruction: instruction.to_owned(),
            shows_first_steps,
            is_lecture,
            is_pointing,
            is_own_attempt,
            asks_questions,
            is_paced,
            shows_failures,
            home: (!home.is_empty()).then(|| SavedHome {
                code: home.to_owned(),
                shows_failures: home_shows_failures,
                first_steps: home_first_steps.to_owned(),
            }),
            progress: LessonProgress::read(progress),
            hand_in: HandIn::of([task, name, answer, id]),
            clusters: serde_json::from_str(clusters).ok(),
        })
    }
}

/// Returns the values of [`Visit::target`] and [`Visit::experiment`].
fn target_and_experiment(session: &Session, scene: &Scene) -> (Option<LinkTarget>, Option<Rc<str>>) {
    if scene.trace.is_some() {
        return (None, None);
    }
    // Only an example with an ID can be reopened.
    let open = scene.example.as_ref().filter(|open| !open.example.id.is_empty());
    match open {
        Some(open) if !open.is_attempt() => {
            // `reached` counts the captions shown so far. The time before the first one belongs to step 1.
            let target = LinkTarget::at_stop(&open.example.id, open.reached.max(1));
            let has_branches = !session.timeline().branches().is_empty();
            let has_moved_on = has_branches || !(open.is_at_stop || open.is_running && scene.playing);
            (Some(target), has_moved_on.then(|| session.code().into()))
        }
        // The link to a plain cluster or to an attempt at a puzzle already contains the history.
        _ => (Some(LinkTarget::of(session, open)), None),
    }
}
