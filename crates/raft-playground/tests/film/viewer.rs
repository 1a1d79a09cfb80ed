//! Watches a player at 60 frames a second, and times what its scenes show. It knows nothing of the director.

use std::collections::{BTreeMap, HashSet};

use playground_text::Lang;
use raft_playground::model::{Actor, MessageKind, Scene};
use raft_playground::session::Player;
use raft_playground::view::{DrawReason, DrawScheduler};

const FRAME_US: u64 = 16_667;
const FRAME_SECONDS: f64 = FRAME_US as f64 / 1e6;

/// All times are seconds on screen.
#[derive(Debug, Default)]
pub(super) struct Viewing {
    pub(super) seconds: f64,
    /// Each message with news whose whole flight was seen, in the order of arrival.
    pub(super) flights: Vec<(MessageKind, f64)>,
    /// The kinds of the messages that were already under way.
    pub(super) begun: Vec<MessageKind>,
    /// The longest time without such a message or a new line in the story.
    pub(super) longest_wait: f64,
    pub(super) subtitles: Vec<(String, f64)>,
    /// The greatest ratio between the speeds of two frames in a row.
    pub(super) jerk: f64,
}

/// Watches until playback pauses, `is_over` or a minute has passed.
pub(super) fn watch(player: &mut dyn Player, mut is_over: impl FnMut(&Scene, f64) -> bool) -> Viewing {
    let mut viewing = Viewing::default();
    let mut scheduler = DrawScheduler::default();
    let mut scene = player.scene();
    viewing.begun.extend(scene.in_flight().map(|message| message.kind));
    let mut in_flight = BTreeMap::new();
    let mut contents = HashSet::new();
    let mut wait = 0.0;
    let mut last_stride_us = None;

    while scene.playing && !is_over(&scene, viewing.seconds) && viewing.seconds < 60.0 {
        let [before_us, _] = player.time_us();
        let last_line = scene.story.first().map(|line| line.event);
        let down_before = scene.situation.down.clone();
        player.tick(FRAME_US);
        scene = scheduler.next_scene(DrawReason::Playing, &scene, &player.scene_while_playing());
        viewing.seconds += FRAME_SECONDS;
        let [now_us, _] = player.time_us();

        let is_down = |to: Actor| to.server().is_some_and(|to| scene.situation.down.contains(&to));
        for message in scene
            .in_flight()
            .filter(|message| !message.is_routine() && !message.lost)
        {
            // A message that says the same as an earlier one is a retry.
            let content = format!("{:?}", (message.ends(), message.kind, message.term, &message.cargo));
            if contents.insert(content) && message.sent_us >= before_us && !is_down(message.ends().1) {
                in_flight.insert(message.id, (message.clone(), viewing.seconds));
            }
        }
        for (_, (message, since)) in in_flight.extract_if(.., |_, (message, _)| message.arrives_us <= now_us) {
            viewing.flights.push((message.kind, viewing.seconds - since));
        }

        // Even a heartbeat is something to watch if it takes half a second.
        let is_slow = now_us - before_us < 400;
        let is_waiting = in_flight.is_empty()
            && !(is_slow && scene.in_flight().next().is_some())
            && scene.story.first().map(|line| line.event) == last_line;
        wait = if is_waiting { wait + FRAME_SECONDS } else { 0.0 };
        viewing.longest_wait = viewing.longest_wait.max(wait);

        if let Some(text) = scene.subtitle.as_ref().map(|text| text.text(Lang::En)) {
            match viewing.subtitles.last_mut() {
                Some((last, seconds)) if *last == text => *seconds += FRAME_SECONDS,
                _ => viewing.subtitles.push((text, FRAME_SECONDS)),
            }
        }

        // Strides of a few microseconds are rounded too coarsely to compare.
        let stride_us = (now_us - before_us).max(10) as f64;
        // Playback may stand still on a crash or a restart.
        if scene.situation.down != down_before || now_us == before_us {
            last_stride_us = None;
        } else if let Some(last_us) = last_stride_us.replace(stride_us)
            && scene.playing
        {
            viewing.jerk = viewing.jerk.max(stride_us / last_us).max(last_us / stride_us);
        }
    }
    viewing
}
