//! Plays a session, and hands each line that appears to the jury.

use std::ops::Range;
use std::rc::Rc;

use playground_session::model::example::Example;
use playground_session::model::{Layer, Layers};
use playground_session::session::{Action, Player, Session};
use playground_text::{Lang, Text};
use raft_sim::{Moment, Recording};

use super::jury::Jury;
use super::omissions;
use crate::authoring::played;
use crate::claims::oracle::Oracle;

/// No line is on screen for less.
const FRAME_MS: u64 = 200;

pub(super) struct Audience<'a> {
    pub(super) session: Session,
    /// Each line so far, with the moments that it tells of.
    pub(super) lines: Vec<(Text, Range<Moment>)>,
    /// Names the run in a failure.
    title: String,
    jury: &'a mut Jury,
    oracle: Oracle,
    /// What the oracle has been replaying.
    recording: Recording,
}

impl Audience<'_> {
    pub(super) fn new(title: String, session: Session, jury: &mut Jury) -> Audience<'_> {
        let recording = session.timeline().recording().clone();
        Audience {
            session,
            lines: Vec::new(),
            title,
            jury,
            oracle: Oracle::new(&recording),
            recording,
        }
    }

    pub(super) fn act(&mut self, action: Action) {
        self.session.update(action);
        self.read_subtitle();
    }

    /// Watches for a real time, or until playback pauses.
    pub(super) fn watch(&mut self, mut ms: u64) {
        while ms > 0 && self.session.is_playing() {
            self.session.tick(ms.min(FRAME_MS) * 1_000);
            self.read_subtitle();
            ms = ms.saturating_sub(FRAME_MS);
        }
    }

    pub(super) fn read_script(&mut self, script: &str) {
        self.read_example(&Rc::new(played(script).example));
    }

    pub(super) fn read_example(&mut self, example: &Rc<Example>) {
        let stop_count = example.stops.len();
        let layers = example.presentation.layers.unwrap_or(Layers::DEFAULT);
        self.session.watch(layers, Lang::En.into());
        self.act(Action::OpenExample {
            example: Rc::clone(example),
            stop: 0,
        });
        for _ in 0..stop_count {
            self.watch(600_000);
            self.act(Action::NextStop);
        }

        // In a puzzle or a tour, the reader acts. Without some layers, an outcome cannot be seen.
        if !example.has_goals() && layers.has(Layer::Requests) {
            let timeline = self.session.timeline();
            let is_own = |client| timeline.is_own(client);
            for (what, step) in omissions::find(example, timeline.recording(), &self.lines, is_own) {
                let place = format!("{}, at step {step}", self.title);
                self.jury.add_fault(format!("no line tells of {what}"), place);
            }
        }
    }

    /// A conclusion is about the cluster at the cursor, or else about the cursor, of which the oracle knows nothing.
    pub(super) fn read_conclusion(&mut self) {
        let scene = self.session.scene();
        let Some(conclusion) = scene.told.as_ref().and_then(|told| told.conclusion.as_ref()) else {
            return;
        };
        if conclusion.name() == "gone_back" {
            return;
        }
        let now = self.session.timeline().moment();
        let step = now.step - 1;
        self.judge(conclusion, &(Moment { step, ..now }..now));
    }

    fn read_subtitle(&mut self) {
        let Some(subtitle) = self.session.ring_scene().subtitle.clone() else {
            return;
        };
        let line = (subtitle.text, subtitle.span);
        if self.lines.last() != Some(&line) {
            self.judge(&line.0, &line.1);
            self.lines.push(line);
        }
    }

    /// A line appears before its events, so it is held against what happens unless the reader steps in.
    pub(super) fn judge(&mut self, line: &Text, span: &Range<Moment>) {
        self.seek(span.start.step);
        self.jury
            .judge(line, span, &mut self.oracle, &self.recording, &self.title);
    }

    /// The oracle can only move forward, so it starts over if it is too far ahead or in another history.
    fn seek(&mut self, step: u64) {
        let current = self.session.timeline().recording();
        let replayed = self.oracle.now.world.steps();
        let past = |recording: &Recording| {
            let mut past = recording.clone();
            past.commands.retain(|(moment, _)| moment.step < replayed);
            past
        };
        if replayed > step || past(current) != past(&self.recording) {
            self.oracle = Oracle::new(current);
        }
        self.recording.clone_from(current);
        while self.oracle.now.world.steps() < step {
            self.oracle.advance(current);
        }
    }
}
