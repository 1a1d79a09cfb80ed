//! Watches a player at 60 frames a second, and times what its scenes show. It knows nothing of the director.

use std::collections::{BTreeMap, HashSet};
use std::ops::Range;
use std::rc::Rc;

use playground_session::model::{Actor, MessageKind, Scene};
use playground_session::session::{Moment, Player};
use playground_session::view::{DrawReason, DrawScheduler};
use playground_text::{Lang, Text};

const FRAME_US: u64 = 16_667;
const FRAME_SECONDS: f64 = FRAME_US as f64 / 1e6;
/// A message that moves this little in a frame moves by about a pixel.
const BRAKED_STRIDE_US: f64 = 130.0;

/// All times are seconds on screen.
#[derive(Debug, Default)]
pub(super) struct Viewing {
    pub(super) seconds: f64,
    /// How long the picture stood still, and how long it moved without a current line.
    pub(super) still_seconds: f64,
    pub(super) untold_seconds: f64,
    /// How long it stood still at the beginning.
    pub(super) frozen_seconds: f64,
    /// Each message with news whose whole flight was seen, in the order of arrival, and how long it moved.
    pub(super) flights: Vec<(MessageKind, f64)>,
    /// The kinds of the messages that were already under way.
    pub(super) begun: Vec<MessageKind>,
    /// The longest time without such a message or a new line in the story.
    pub(super) longest_wait: f64,
    pub(super) lines: Vec<Line>,
    /// The greatest ratio between the speeds of two frames in a row.
    pub(super) jerk: f64,
}

/// A subtitle, from when it appears until the next one.
pub(super) struct Line {
    pub(super) text: Text,
    pub(super) from_seconds: f64,
    /// How long it was on screen, and how much of that before it was marked as past.
    pub(super) seconds: f64,
    pub(super) current_seconds: f64,
    /// The scenes that were shown under it until then.
    pub(super) scenes: Vec<Rc<Scene>>,
    /// The moments that it tells of.
    pub(super) span: Range<Moment>,
    /// The cluster time at which it appeared.
    pub(super) from_us: u64,
    /// How many of the scenes were shown in its first second, and where the cursor was by then.
    pub(super) first_second: Option<(usize, Moment)>,
}

impl Line {
    pub(super) fn english(&self) -> String {
        self.text.text(Lang::En)
    }
}

impl std::fmt::Debug for Line {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(
            f,
            "{:4.1} s +{:.1} {:?}",
            self.from_seconds, self.current_seconds, self.text
        )
    }
}

impl Viewing {
    pub(super) fn texts(&self) -> Vec<String> {
        self.lines.iter().map(Line::english).collect()
    }

    fn read_subtitle(&mut self, scene: &Rc<Scene>, player: &dyn Player) {
        let Some(subtitle) = &scene.subtitle else { return };
        let [now_us, _] = player.time_us();
        // The same words can come again, after they have been marked as past.
        let is_same =
            |line: &Line| line.text == subtitle.text && (subtitle.is_past || line.current_seconds == line.seconds);
        if !self.lines.last().is_some_and(is_same) {
            self.lines.push(Line {
                text: subtitle.text.clone(),
                from_seconds: self.seconds,
                seconds: 0.0,
                current_seconds: 0.0,
                scenes: Vec::new(),
                span: subtitle.span.clone(),
                from_us: now_us,
                first_second: None,
            });
        }
        let line = self.lines.last_mut().expect("a line");
        line.seconds += FRAME_SECONDS;
        if !subtitle.is_past {
            line.current_seconds += FRAME_SECONDS;
            if !line.scenes.last().is_some_and(|last| Rc::ptr_eq(last, scene)) {
                line.scenes.push(Rc::clone(scene));
            }
        }
        if line.seconds >= 1.0 && line.first_second.is_none() {
            line.first_second = Some((line.scenes.len(), player.look_ahead(now_us).from));
        }
    }
}

/// Watches until playback pauses, `is_over` or a minute has passed.
pub(super) fn watch(player: &mut dyn Player, mut is_over: impl FnMut(&Scene, f64) -> bool) -> Viewing {
    let mut viewing = Viewing::default();
    let mut scheduler = DrawScheduler::default();
    let mut scene = player.scene();
    viewing.begun.extend(scene.in_flight().map(|message| message.kind));
    let opening = Rc::clone(&scene);
    let [start_us, _] = player.time_us();
    let mut is_frozen = true;
    let mut in_flight = BTreeMap::new();
    let mut contents = HashSet::new();
    let mut wait = 0.0;
    let mut moving_seconds = 0.0;
    let mut last_stride_us = None;

    while scene.playing && !is_over(&scene, viewing.seconds) && viewing.seconds < 60.0 {
        let [before_us, _] = player.time_us();
        let last_line = scene.story.first().map(|line| line.event);
        let last_staging = scene.staging.clone();
        player.tick(FRAME_US);
        scene = scheduler.next_scene(DrawReason::Playing, &scene, &player.scene_while_playing());
        viewing.seconds += FRAME_SECONDS;
        let [now_us, _] = player.time_us();
        if now_us > before_us {
            moving_seconds += FRAME_SECONDS;
        }
        let is_unchanged = now_us == start_us && scene.servers == opening.servers && scene.links == opening.links;
        is_frozen &= is_unchanged && !scene.staging.is_moving();
        if is_frozen {
            viewing.frozen_seconds = viewing.seconds;
        }
        if now_us == before_us && scene.staging == last_staging {
            viewing.still_seconds += FRAME_SECONDS;
        } else if scene.subtitle.as_ref().is_none_or(|subtitle| subtitle.is_past) {
            viewing.untold_seconds += FRAME_SECONDS;
        }

        let is_down = |to: Actor| to.server().is_some_and(|to| scene.situation.down.contains(&to));
        let is_retrying = |actor: Actor| {
            let client = scene
                .activity
                .clients
                .iter()
                .find(|client| actor == Actor::Client(client.id));
            client
                .and_then(|client| client.call.as_ref())
                .is_some_and(|call| call.tries > 1)
        };
        for message in scene
            .in_flight()
            .filter(|message| !message.is_routine() && !message.lost)
        {
            // A message that says the same as an earlier one is a retry.
            let content = format!("{:?}", (message.ends(), message.kind, message.term, &message.cargo));
            let is_news = contents.insert(content) && !is_retrying(message.ends().0) && !is_retrying(message.ends().1);
            if is_news && message.sent_us >= before_us && !is_down(message.ends().1) {
                in_flight.insert(message.id, (message.clone(), moving_seconds));
            }
        }
        for (_, (message, since)) in in_flight.extract_if(.., |_, (message, _)| message.arrives_us <= now_us) {
            viewing.flights.push((message.kind, moving_seconds - since));
        }

        // Even a heartbeat is something to watch if it takes half a second.
        let is_slow = now_us - before_us < 400;
        let is_waiting = in_flight.is_empty()
            && scene.focus().is_none()
            && !(is_slow && scene.in_flight().next().is_some())
            && scene.story.first().map(|line| line.event) == last_line;
        wait = if is_waiting { wait + FRAME_SECONDS } else { 0.0 };
        viewing.longest_wait = viewing.longest_wait.max(wait);

        viewing.read_subtitle(&scene, player);

        let stride_us = (now_us - before_us) as f64;
        // Playback may stand still for a line, which it brakes for.
        if stride_us < BRAKED_STRIDE_US {
            last_stride_us = None;
        } else if let Some(last_us) = last_stride_us.replace(stride_us)
            && scene.playing
        {
            viewing.jerk = viewing.jerk.max(stride_us / last_us).max(last_us / stride_us);
        }
    }
    viewing
}
