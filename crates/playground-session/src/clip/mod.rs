//! Clips and strips: a stretch of a history as a list of moments, each drawn by the SVG writer.
//!
//! A clip is an animation, and a strip is one image of numbered stills. A [`Clip`] draws both. For an animation, call
//! [`Clip::reel`] once to plan the frames, and then [`Clip::frame`] for each. A strip takes only [`Clip::strip`].
//!
//! A [`Clip`] has its own copy of the history, so the page can keep playing while it is drawn. `shots` finds the
//! moments that get a caption, and `reel` fills the time between them with the director's beats.
//! `defaults` chooses the range, `poster` draws a single shot, and `strip` draws several.
//!
//! Planning a reel and drawing a strip can take seconds on a slow phone, so both await a [`Checkpoint`] between pieces.
//!
//! The *reader* is the person who saves the clip.
//!
//! A clip is laid out once. The ring gets a margin, and the smallest of three heights at which it loses no detail. Its
//! trays are cut to the longest log in any frame, whereas a figure keeps its full trays because its reader can add
//! entries.

mod calm;
mod defaults;
mod poster;
mod reel;
mod sequence;
mod shots;
mod strip;

use std::ops::RangeInclusive;
use std::rc::Rc;

use playground_text::{Locale, Text, share as words};

pub use reel::{Reel, SECONDS_MAX};

use playground_model::example::{Example, OpenExample, Stop};
use playground_model::prose::{self, Span};
use playground_model::{Highlight, Layer, Layers, PartSet, Scene};
use playground_picture::palette::Theme;
use playground_picture::svg::{Colors, Element};
use playground_picture::{Arrangement, Caption, Still, sheet};

use crate::director::{Footage, scout};
use crate::lesson::LinkTarget;
use crate::session::{Player, Position, Session};
use defaults::Script;
use shots::{Shot, join_sentences};

/// A stretch of cluster time, in microseconds.
pub type Range = RangeInclusive<u64>;

/// The most stills in a strip.
pub const STILLS_MAX: usize = 24;
/// The number of shots before and after the default range that the reader can choose from.
const CHOICES: usize = 30;
/// How far a range can extend beyond the end of the history. A single seek cannot go any further.
const AHEAD_US_MAX: u64 = 60_000_000;

/// Gets the progress after each piece of long work. If it returns false, the work fails.
pub trait Checkpoint: AsyncFnMut(Text) -> bool {}

impl<F: AsyncFnMut(Text) -> bool> Checkpoint for F {}

/// The appearance of a clip or a strip.
#[derive(Clone, Debug)]
pub struct Look {
    /// The width in pixels, if it is not the default.
    pub width: Option<f64>,
    pub theme: Theme,
    pub has_captions: bool,
    pub arrangement: Arrangement,
    /// Whether a strip is a sequence diagram instead of stills. A clip cannot be one.
    pub is_sequence: bool,
    pub layers: Layers,
    pub highlight: Highlight,
}

/// A history to draw from. Most methods take `&mut self` because they move its cursor to read scenes.
pub struct Clip {
    player: Box<dyn Player>,
    example: Option<Rc<Example>>,
    /// The example's captions, or the events that led to a trace's violation.
    stops: Vec<Shot>,
    /// The range to draw unless the reader chooses another.
    default_range: Range,
    /// What was on screen, and at which time.
    shown_scene: Rc<Scene>,
    shown_us: u64,
    locale: Locale,
}

impl Clip {
    /// A clip of a session. By default, it shows the open example, or else the reader's last action and its
    /// consequences.
    pub fn of_session(session: &mut Session, locale: impl Into<Locale>) -> Clip {
        let mut clip = Clip::of_moment(session, locale);
        let (_, now) = session.recorded();
        let script = Script::of(session);
        let scene = session.scene();
        // `clip.example` is set only if the history on screen is the open example's own.
        let (Some(open), Some(_)) = (&scene.example, &clip.example) else {
            clip.default_range = clip.last_action_range(&script, now);
            return clip;
        };

        clip.default_range = if clip.stops.is_empty() {
            clip.script_range(&script)
        } else {
            clip.example_range(&script, open.reached)
        };
        // Leave out whatever happens before the example's start.
        if clip.default_range.contains(&open.example.start_us) {
            clip.default_range = open.example.start_us..=*clip.default_range.end();
        }
        clip
    }

    /// A clip of the whole open example. Unlike [`Clip::of_session`], it never chooses a part of a long example,
    /// so filming it can fail.
    pub fn of_story(session: &mut Session, locale: impl Into<Locale>) -> Clip {
        let mut clip = Clip::of_moment(session, locale);
        let script = Script::of(session);
        clip.default_range = clip.whole_range(&script);
        clip
    }

    /// A clip of the way to one stop of the open example, from the previous stop or else from the story's start. It has
    /// no other stop's caption.
    pub fn of_step(session: &mut Session, stop: usize, locale: impl Into<Locale>) -> Clip {
        let mut clip = Clip::of_story(session, locale);
        let Some(example) = clip.example.clone() else {
            return clip;
        };
        let Some([earlier @ .., goal]) = example.stops.get(..=stop) else {
            return clip;
        };
        let (start_us, end_us) = clip.default_range().into_inner();
        let from_us = earlier.last().map_or(start_us, |previous| previous.us);
        clip.default_range = from_us..=if goal.is_end { end_us } else { goal.us };

        clip.stops.retain(|shot| shot.example_stop == Some(stop));
        // A time alone would not say which of its events belong to the previous stop.
        let from = earlier.last().map_or(example.start(), Stop::moment);
        if from < goal.moment() {
            let pose = if from.at.0 == from_us {
                from.into()
            } else {
                Position::at(from_us - 1)
            };
            clip.stops.insert(0, Shot::blank(from_us, pose));
        }
        clip
    }

    /// A clip whose default range is only the moment on screen. It is enough for a poster or for a strip of captions,
    /// and saves the search for a range, which examines every event.
    pub fn of_moment(session: &mut Session, locale: impl Into<Locale>) -> Clip {
        let scene = session.scene();
        let locale = scene.locale(locale);
        // An example's captions do not describe another history, such as the reader's attempt at a puzzle.
        let open = scene
            .example
            .as_ref()
            .filter(|open| session.shows_example() && !open.is_attempt());
        let all_stops = open.iter().flat_map(|open| &open.example.stops).enumerate();
        let captioned = all_stops.filter(|(_, stop)| !stop.is_end && !stop.text.is_empty());
        Clip {
            player: session.copy(),
            example: open.map(|open| Rc::clone(&open.example)),
            stops: captioned
                .map(|(nth, stop)| Shot::of_stop(nth, stop, locale.names))
                .collect(),
            default_range: session.now_us()..=session.now_us(),
            shown_scene: Rc::clone(&scene),
            shown_us: session.now_us(),
            locale,
        }
    }

    /// A clip of a trace. By default, it shows what led to the violation at the cursor, or else the shots that led up
    /// to the cursor.
    pub fn of_trace(viewer: &dyn Player, locale: impl Into<Locale>) -> Clip {
        let [now_us, end_us] = viewer.time_us();
        let mut player = viewer.copy();
        let scene = player.scene();
        let locale = scene.locale(locale);

        // Find a violation that has one of its causes at the cursor. Its causes become the stops.
        let traces = scene.trace.iter().filter_map(|trace| trace.open());
        let mut violations = traces.flat_map(|trace| trace.broken.iter());
        let violation = violations.find(|violation| violation.steps.iter().any(|cause| cause.at_us == now_us));

        let mut clip = Clip {
            player,
            example: None,
            stops: violation
                .map(|violation| Shot::of_violation(violation, locale))
                .unwrap_or_default(),
            default_range: 0..=end_us,
            shown_scene: Rc::clone(&scene),
            shown_us: now_us,
            locale,
        };

        clip.default_range = clip
            .range_of_stops()
            .or_else(|| clip.range_around(now_us))
            .unwrap_or(0..=end_us);
        clip
    }

    /// A copy with a cursor of its own.
    #[must_use]
    pub fn copy(&self) -> Clip {
        Clip {
            player: self.player.copy(),
            example: self.example.clone(),
            stops: self.stops.clone(),
            default_range: self.default_range(),
            shown_scene: Rc::clone(&self.shown_scene),
            ..*self
        }
    }

    /// The range from the first stop to the last, unless it is a single moment or too long to play.
    fn range_of_stops(&mut self) -> Option<Range> {
        let range = self.stops.first()?.at_us..=self.stops.last()?.at_us;
        let is_playable = range.start() < range.end() && self.duration_ms(&range).is_some();
        is_playable.then_some(range)
    }

    pub fn default_range(&self) -> Range {
        self.default_range.clone()
    }

    /// The parts that the open example asks for, whatever the reader has chosen to look at.
    pub fn parts_of_example(&self) -> Option<PartSet> {
        self.shown_scene.presentation().show
    }

    /// The default range with one or both ends overridden. If the given end passes the other one, the other one moves
    /// out of the way.
    pub fn range(&self, from_us: Option<u64>, to_us: Option<u64>) -> Range {
        let (start, end) = self.default_range().into_inner();
        let [_, history_end_us] = self.player.time_us();
        match (from_us, to_us) {
            (None, Some(to)) if to <= start => 0..=to,
            (Some(from), None) if from >= end => from..=history_end_us.max(from),
            _ => from_us.unwrap_or(start)..=to_us.unwrap_or(end),
        }
    }

    /// The times at which a reader may want a clip to start or end, in order, each with its caption if it has one.
    pub fn choices(&mut self) -> Vec<(u64, String)> {
        let (from, to) = self.default_range().into_inner();
        let [_, end_us] = self.player.time_us();

        // Widen the default range by up to `CHOICES` shots in each direction.
        let before = self.times_before(from, CHOICES);
        let after = self.times_after(to, CHOICES);
        let widened = before.first().copied().unwrap_or(from)..=after.last().copied().unwrap_or(to);
        let shots = self.collect_shots(&widened);

        let mut choices: Vec<(u64, String)> = (self.stops.iter().chain(&shots))
            .map(|shot| (shot.at_us, shot.text()))
            .collect();
        choices.extend([from, to].map(|us| (us, String::new())));
        let reaches_end_of_history = after.len() < CHOICES;
        if reaches_end_of_history {
            choices.push((end_us, String::new()));
        }
        // The sort is stable, so a stop takes precedence over a story line, and a story line over a bare time.
        choices.sort_by_key(|&(us, _)| us);
        choices.dedup_by_key(|&mut (us, _)| us);
        choices
    }

    /// What there is to see in a range. Fails if it is empty, ends too far beyond the history or has too many events.
    fn survey(&mut self, range: &Range) -> Result<Footage, Text> {
        if range.is_empty() {
            return Err(words::ends_before_start());
        }
        let [_, end_us] = self.player.time_us();
        let latest_us = end_us + AHEAD_US_MAX;
        if *range.end() > latest_us {
            return Err(words::too_far(latest_us));
        }
        self.player
            .go_to_position(Position::at(range.start().saturating_sub(1)));
        let footage = self.player.look_ahead(*range.end());
        if footage.end_us < *range.end() {
            return Err(words::too_many_events(scout::STEPS_MAX));
        }
        Ok(footage)
    }

    /// Draws a frame. Drawing frames in order is fastest.
    pub fn frame(&mut self, reel: &Reel, nth: usize) -> Option<Element> {
        let frame = reel.frames.get(nth)?;
        let shot = &reel.shots[frame.shot];
        let (spans, is_past) = match &frame.subtitle {
            Some(subtitle) => (vec![Span::words(subtitle.text.text(self.locale))], subtitle.is_past),
            None => (shot.caption.clone(), shot.is_stop && !frame.is_shot),
        };
        let caption = Caption {
            spans: &spans,
            is_past,
            clock: &playground_text::controls::seconds(frame.position.us).text(self.locale),
        };

        // A stop's highlights and notes apply only to its own frame.
        let stop = if frame.is_shot { shot.example_stop } else { None };
        let mut scene = self.scene_at_stop(frame.position, stop);
        let edited = Rc::make_mut(&mut scene);
        // The motion after a stop can begin at the stop's very time.
        if let Some((open, stop)) = edited.example.as_mut().zip(shot.example_stop) {
            open.reached = open.reached.max(stop + 1);
        }
        // A paused picture moves its messages apart, which would make them jerk whenever a line is being read.
        edited.playing = !frame.is_shot;
        edited.subtitle.clone_from(&frame.subtitle);
        edited.staging.clone_from(&frame.staging);
        Some(sheet::frame(
            &reel.still,
            &scene,
            frame.position.us,
            reel.has_captions.then_some(&caption),
            reel.layout,
        ))
    }

    /// The example's title and the captions of a strip, for readers who cannot see the picture.
    pub fn description(&mut self, range: &Range) -> String {
        let shots = self.main_shots(range);
        self.describe(&shots)
    }

    fn describe(&self, shots: &[Shot]) -> String {
        let mut captions = vec![self.title().unwrap_or_else(|| words::a_cluster().text(self.locale))];
        captions.extend(shots.iter().take(STILLS_MAX).map(Shot::text));
        // The opening shot is captioned with the title.
        captions.dedup();
        join_sentences(captions, self.locale)
    }

    /// The target of a link to the start of a range. A link to a trace cannot specify a moment.
    pub fn link(&mut self, range: &Range) -> Option<LinkTarget> {
        let from = *range.start();
        // An example that has an ID can be linked to by that ID.
        if let Some(example) = self.example.as_ref().filter(|example| !example.id.is_empty()) {
            return Some(link_into_example(example, from));
        }
        // Otherwise the link carries the recording. It opens a microsecond early, so that the range's first event has
        // not happened yet.
        self.player.go_to_position(Position::at(from.saturating_sub(1)));
        self.player
            .recording_code()
            .map(|code| LinkTarget::Recording(code.into()))
    }

    fn title(&self) -> Option<String> {
        let title = self
            .example
            .as_ref()
            .map(|example| prose::plain(&example.title, self.locale.names));
        title.filter(|title| !title.is_empty())
    }

    fn scene_at(&mut self, position: Position) -> Rc<Scene> {
        self.scene_at_stop(position, None)
    }

    /// Like [`Clip::scene_at`], but faster, because only the ring is up to date.
    fn ring_at(&mut self, position: Position) -> Rc<Scene> {
        self.player.go_to_position(position);
        let scene = self.player.ring_scene();
        self.with_example(scene, None, position)
    }

    /// Moves the cursor to `position` and returns the scene with the example attached, opened at `stop`.
    fn scene_at_stop(&mut self, position: Position, stop: Option<usize>) -> Rc<Scene> {
        self.player.go_to_position(position);
        let scene = self.player.scene();
        self.with_example(scene, stop, position)
    }

    /// The copy of the history has no example, but the picture needs the example's seats, legend, highlights and notes.
    fn with_example(&self, mut scene: Rc<Scene>, stop: Option<usize>, position: Position) -> Rc<Scene> {
        if let Some(example) = &self.example {
            Rc::make_mut(&mut scene).example = Some(OpenExample::pictured(Rc::clone(example), stop, position.us));
        }
        scene
    }

    fn still_settings(&self, look: &Look) -> Still {
        Still {
            size: Still::SIZE,
            arrangement: look.arrangement,
            colors: Colors::Fixed(look.theme),
            layers: look.layers.with(Layer::FaintLinks),
            highlight: look.highlight.clone(),
            locale: self.locale,
            is_frame: false,
            clip_picture: None,
            live_layers: None,
        }
    }
}

/// A link that names the example's stop at or before `start_us`, counting from 1. For stops at 10 and 20 ms:
///
/// | start | link |
/// | --- | --- |
/// | 5 ms | stop 1 |
/// | 15 ms | stop 1, and the time |
/// | 20 ms | stop 2 |
fn link_into_example(example: &Example, start_us: u64) -> LinkTarget {
    let stops_before = example.stops.iter().take_while(|stop| stop.us < start_us).count();
    let is_at_stop = example.stops.get(stops_before).is_some_and(|stop| stop.us == start_us);
    let (stop_number, us) = if is_at_stop || stops_before == 0 {
        (stops_before + 1, None)
    } else {
        (stops_before, Some(start_us))
    };
    LinkTarget::Example {
        id: Rc::clone(&example.id),
        stop_number,
        us,
    }
}

impl Default for Look {
    fn default() -> Look {
        Look {
            width: None,
            theme: Theme::Light,
            has_captions: true,
            arrangement: Arrangement::RingOnly,
            is_sequence: false,
            layers: Layers::DEFAULT,
            highlight: Highlight::default(),
        }
    }
}
