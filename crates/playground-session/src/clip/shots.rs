//! Finds the moments of a clip (an exported animation or series of stills) that get a caption. There are two sources:
//!
//! - *Stops* are chosen in advance: an example's captions, or the events that led to a violation in a trace.
//! - *Lines* come from the *story*, which describes each event in a sentence, such as "S2 crashed".
//!
//! Both become a [`Shot`], which is a caption and the moment to draw with it.
//! Each stop is one shot, while lines that are close in time share a shot.
//!
//! The story can only be read from a scene, which lists its latest lines, newest first. Looking for shots therefore
//! moves the clip's player, and leaves it wherever the search ends.

use playground_model::example::Stop;
use playground_model::prose::{self, Span};
use playground_model::trace::TraceViolation;
use playground_model::{Layers, Scene, Story, StoryKind};
use playground_picture::{Picture, Still};
use playground_text::{Locale, Names, share as words};

use super::{Clip, Range};
use crate::session::Position;

/// Lines this close together share a caption, which holds at most `LINES_MAX` of them.
const SAME_MOMENT_US: u64 = 500;
const LINES_MAX: usize = 3;
/// A line's picture is taken this long after its event, when the messages have left and the effect is visible.
const POSE_US: u64 = 5_000;
/// A scene holds only the story's latest lines. At most this many scenes are read to find earlier ones.
const SCENES_MAX: usize = 60;
/// How far the search for later shots looks ahead at first.
const FIRST_CHUNK_US: u64 = 100_000;

#[derive(Clone, Debug)]
pub(super) struct Shot {
    /// The time of the stop, or of the first line.
    pub(super) at_us: u64,
    /// The moment to draw with the caption. For lines, it is up to `POSE_US` after the last one.
    pub(super) pose: Position,
    pub(super) caption: Vec<Span>,
    /// The index of the example's stop, which has the highlights and the notes.
    pub(super) example_stop: Option<usize>,
    /// Whether the shot is a stop. A stop's caption is only true at its moment, whereas a line is in the past tense
    /// and stays true.
    pub(super) is_stop: bool,
    /// Whether the shot is about a crash or a new leader.
    is_turning_point: bool,
}

impl Shot {
    pub(super) fn of_stop(nth: usize, stop: &Stop, names: Names) -> Shot {
        Shot {
            at_us: stop.us,
            pose: Position {
                us: stop.us,
                step: Some(stop.step),
            },
            caption: prose::spans(&stop.text, names),
            example_stop: Some(nth),
            is_stop: true,
            is_turning_point: false,
        }
    }

    /// A moment for a clip to start from, without a caption.
    pub(super) fn blank(at_us: u64, pose: Position) -> Shot {
        Shot {
            pose,
            ..Shot::of_text(at_us, String::new())
        }
    }

    pub(super) fn text(&self) -> String {
        self.caption.iter().map(|span| &*span.text).collect()
    }

    /// The events that led to a violation in a trace. The last caption also names the violation.
    pub(super) fn of_violation(violation: &TraceViolation, locale: Locale) -> Vec<Shot> {
        let mut shots = Vec::new();
        for causes in violation.steps.chunk_by(|one, next| one.at_us == next.at_us) {
            let text = join_clauses(causes.iter().map(|cause| cause.what.text(locale)), locale);
            shots.push(Shot {
                is_stop: true,
                ..Shot::of_text(causes[0].at_us, text)
            });
        }
        if let Some(last) = shots.last_mut() {
            let text = join_sentences([last.text(), violation.headline.text(locale)], locale);
            last.caption = vec![Span::words(text)];
        }
        shots
    }

    fn of_text(at_us: u64, text: String) -> Shot {
        Shot {
            at_us,
            pose: Position::at(at_us),
            caption: vec![Span::words(text)],
            example_stop: None,
            is_stop: false,
            is_turning_point: false,
        }
    }
}

impl Clip {
    /// The stops in a range and the lines between them, in order.
    pub(super) fn collect_shots(&mut self, range: &Range) -> Vec<Shot> {
        let stops_in_range = self.stops.iter().filter(|stop| range.contains(&stop.at_us));
        let stops: Vec<Shot> = stops_in_range.cloned().collect();
        let lines = self.read_important_lines(range, usize::MAX);

        let mut shots = Vec::new();
        let mut remaining_lines = &lines[..];
        for stop in stops {
            let (before, after) = self.split_lines_at(remaining_lines, &stop);
            shots.extend(self.shots_of_lines(before, stop.at_us));
            // If the range ends at a stop, no line may replace that stop's caption.
            remaining_lines = if stop.at_us == *range.end() { &[] } else { after };
            shots.push(stop);
        }
        shots.extend(self.shots_of_lines(remaining_lines, u64::MAX));
        shots
    }

    /// Returns the lines before a stop and the lines after it. Leaves out those within `SAME_MOMENT_US` before the
    /// stop, because the stop's own caption covers them.
    fn split_lines_at<'a>(&mut self, lines: &'a [Story], stop: &Shot) -> (&'a [Story], &'a [Story]) {
        // Split by event rather than by time, because lines on both sides of a stop can share its time.
        let newest_event = self.scene_at(stop.pose).story.first().map_or(0, |line| line.event);
        let (before, after) = lines.split_at(lines.partition_point(|line| line.event <= newest_event));
        let first_covered = before.partition_point(|line| line.at_us + SAME_MOMENT_US < stop.at_us);
        (&before[..first_covered], after)
    }

    /// The shots for which an animation holds still: the stops, after an opening shot unless one begins the range.
    pub(super) fn held_shots(&mut self, range: &Range, layers: Layers) -> Vec<Shot> {
        let stops = self.stops.iter().filter(|stop| range.contains(&stop.at_us));
        let mut shots: Vec<Shot> = stops.cloned().collect();
        if shots.first().is_none_or(|first| first.at_us > *range.start()) {
            shots.insert(0, self.opening_shot(range, layers));
        }
        shots
    }

    /// The shots of the lines in a range. On the way to a stop, only a few are kept.
    pub(super) fn main_lines(&mut self, range: &Range, ends_at_stop: bool) -> Vec<Shot> {
        let mut shots = self.collect_shots(range);
        shots.retain(|shot| !shot.is_stop);
        if ends_at_stop {
            keep_main_lines(&shots).into_iter().cloned().collect()
        } else {
            shots
        }
    }

    /// The shots that summarize a range: its stops and its last shot, or all of its shots if there are too few stops.
    pub(super) fn main_shots(&mut self, range: &Range) -> Vec<Shot> {
        let mut shots = self.collect_shots(range);
        if has_several_stops(&shots) {
            let last = shots.pop();
            shots.retain(|shot| shot.is_stop);
            shots.extend(last);
        }
        shots
    }

    /// An opening shot that shows the cluster just before a range, captioned with the example's title or else a
    /// summary.
    pub(super) fn opening_shot(&mut self, range: &Range, layers: Layers) -> Shot {
        let us = range.start().saturating_sub(1);
        let text = self.title().unwrap_or_else(|| {
            let scene = self.scene_at(Position::at(us));
            let picture = Picture::new(&scene, Still::SIZE, layers, self.locale);
            picture.summary(&scene.servers).text(self.locale)
        });
        let shot = Shot::of_text(us, text);
        // An example can begin between two steps that have the same time.
        match self.example.as_ref().map(|example| example.start()) {
            Some(start) if start.at.0 == *range.start() => Shot {
                pose: start.into(),
                ..shot
            },
            _ => shot,
        }
    }

    /// The times of the last `count` lines up to a time.
    pub(super) fn times_before(&mut self, us: u64, count: usize) -> Vec<u64> {
        let mut times: Vec<u64> = self
            .read_important_lines(&(0..=us), count)
            .iter()
            .map(|line| line.at_us)
            .collect();
        times.dedup();
        times.split_off(times.len().saturating_sub(count))
    }

    /// The times of the first `count` shots after a time, as far as the history or its stops go.
    pub(super) fn times_after(&mut self, us: u64, count: usize) -> Vec<u64> {
        let [_, history_end_us] = self.player.time_us();
        let end_us = history_end_us.max(self.stops.last().map_or(0, |stop| stop.at_us));
        let mut times = Vec::new();
        let mut from = us + 1;
        let mut length = FIRST_CHUNK_US;
        // The story can only be read backward, so look ahead in chunks of increasing length.
        while times.len() < count && from <= end_us {
            let to = (from + length).min(end_us);
            times.extend(self.collect_shots(&(from..=to)).iter().map(|shot| shot.at_us));
            from = to + 1;
            length *= 2;
        }
        times.truncate(count);
        times
    }

    /// One shot for each group of lines. `next_us` is the time of the shot after them, or `u64::MAX` if there is none.
    fn shots_of_lines(&self, lines: &[Story], next_us: u64) -> Vec<Shot> {
        let groups: Vec<&[Story]> = lines
            .chunk_by(|one, next| next.at_us - one.at_us <= SAME_MOMENT_US)
            .collect();
        let mut shots = Vec::new();
        for (nth, group) in groups.iter().enumerate() {
            let following_us = groups.get(nth + 1).map_or(next_us, |next| next[0].at_us);
            shots.push(self.shot_of_group(group, following_us));
        }
        shots
    }

    /// The shot for a nonempty group of lines. Its picture is taken at most halfway to the next shot, at `next_us`.
    fn shot_of_group(&self, group: &[Story], next_us: u64) -> Shot {
        let last_us = group[group.len() - 1].at_us;
        let room_us = (next_us - last_us) / 2;

        // If there are too many lines, drop the merely `Notable` ones (such as one for each cut link) in favor of
        // those about roles and commits.
        let mut mentioned: Vec<&Story> = group.iter().collect();
        if mentioned.len() > LINES_MAX && mentioned.iter().any(|line| line.kind != StoryKind::Notable) {
            mentioned.retain(|line| line.kind != StoryKind::Notable);
        }
        let texts = mentioned.iter().take(LINES_MAX).map(|line| line.what.text(self.locale));
        Shot {
            is_turning_point: mentioned
                .iter()
                .any(|line| matches!(line.kind, StoryKind::Crashed | StoryKind::Elected)),
            pose: Position::at(last_us + POSE_US.min(room_us)),
            ..Shot::of_text(group[0].at_us, join_clauses(texts, self.locale))
        }
    }

    /// The important lines in a range, oldest first. Stops reading backward once it has found `count` of them.
    ///
    /// Pages backward through the story: reads the scene at the range's end, then the scene at the time of that
    /// scene's oldest line, and so on.
    fn read_important_lines(&mut self, range: &Range, count: usize) -> Vec<Story> {
        let mut lines: Vec<Story> = Vec::new();
        let mut us = *range.end();
        for _ in 0..SCENES_MAX {
            let scene = self.scene_at(Position::at(us));
            // Successive scenes can overlap, so take only the lines that are older than those collected so far.
            let oldest_event = lines.last().map_or(u64::MAX, |oldest| oldest.event);
            let unread = scene.story.iter().filter(|line| line.event < oldest_event);
            let wanted = unread.filter(|line| range.contains(&line.at_us) && deserves_caption(line, &scene));
            lines.extend(wanted.cloned());

            let Some(oldest) = scene.story.last() else { break };
            let covers_range = oldest.at_us < *range.start() || us == 0;
            let is_start_of_story = scene.story_before == 0 && scene.story.len() == 1;
            if covers_range || is_start_of_story || lines.len() >= count {
                break;
            }
            // Other lines may have the same time as the oldest one, so read that time again unless doing so makes no
            // progress.
            us = oldest.at_us.min(us - 1);
        }
        lines.reverse();
        lines
    }
}

fn has_several_stops(shots: &[Shot]) -> bool {
    shots.iter().filter(|shot| shot.is_stop).count() > 1
}

fn deserves_caption(line: &Story, scene: &Scene) -> bool {
    // The automatic clients' writes would drown out everything else. Only the reader's clients have lines of their own.
    let is_workload =
        scene.cluster.writes_per_second > 0 && matches!(line.kind, StoryKind::Appended | StoryKind::Committed);
    line.kind.is_important() && !is_workload
}

/// Shortens the lines between two stops. Keeps the first line, which replaces the earlier stop's caption, the last
/// line, which leads to the next stop, and the first few crashes and elections.
fn keep_main_lines(lines: &[Shot]) -> Vec<&Shot> {
    const TURNING_POINTS_MAX: usize = 2;
    let [first, inner @ .., last] = lines else {
        return lines.iter().collect();
    };
    let turning_points = inner
        .iter()
        .filter(|line| line.is_turning_point)
        .take(TURNING_POINTS_MAX);
    [first].into_iter().chain(turning_points).chain([last]).collect()
}

/// Joins clauses about the same moment into one caption.
fn join_clauses(clauses: impl Iterator<Item = String>, locale: Locale) -> String {
    let caption = clauses.reduce(|one, next| words::and_then(&one, &next).text(locale));
    caption.unwrap_or_default()
}

/// Joins captions into running text, adding a period to each one that lacks it.
pub(super) fn join_sentences(captions: impl IntoIterator<Item = String>, locale: Locale) -> String {
    let finished = |caption: String| {
        if caption.ends_with(['.', '?', '!', '。', '？', '！', '”', '"']) {
            caption
        } else {
            words::sentence(&caption).text(locale)
        }
    };
    let sentences = captions.into_iter().map(finished);
    let text = sentences.reduce(|one, next| words::next_sentence(&one, &next).text(locale));
    text.unwrap_or_default()
}
