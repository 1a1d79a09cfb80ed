//! Spreads drawing over several frames during playback or while the user drags the timeline: the parts beside the ring
//! take turns, so that no frame has to draw them all.
//!
//! The page redraws only the parts of a scene that have changed. The scheduler therefore holds a part back by handing
//! the page a mixed scene: the `latest` one, with that part copied from the scene that was last `drawn`.
//!
//! For example, suppose that only the ring, the log table and the story have changed. At a constant speed, they take
//! turns like this, while the messages move in every frame. (At the usual pace, the log table is drawn with the ring.)
//!
//! | frame | newly drawn | still as last drawn |
//! | --- | --- | --- |
//! | 1 | the ring | the log table and the story |
//! | 2 | the log table | the story |
//! | 3 | the story | nothing |

use std::rc::Rc;

use playground_model::Scene;

/// Why there is a new scene to draw.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DrawReason {
    /// Playback has advanced. A frame draws the ring, the messages and at most one other part.
    Playing,
    /// While the user drags the timeline, only the ring and the messages are updated.
    Seeking,
    /// Afterward, each frame draws the changed part that has waited longest.
    CatchingUp,
}

/// The parts beside the ring. Each takes about the same time to draw.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ScenePart {
    Logs,
    /// The lanes and the panels above them.
    Time,
    Story,
    /// Everything else, which is small or rarely changes.
    Rest,
}

impl ScenePart {
    const ALL: [ScenePart; 4] = [ScenePart::Logs, ScenePart::Time, ScenePart::Story, ScenePart::Rest];
}

/// Decides which part is drawn next.
#[derive(Clone, Copy, Debug, Default)]
pub struct DrawScheduler {
    /// An index into [`ScenePart::ALL`].
    next: usize,
    /// Whether the last frame drew only the ring.
    was_ring_only: bool,
}

impl DrawScheduler {
    /// The scene to draw in the next frame. Returns `latest` itself when all parts are up to date.
    pub fn next_scene(&mut self, reason: DrawReason, drawn: &Rc<Scene>, latest: &Rc<Scene>) -> Rc<Scene> {
        match reason {
            DrawReason::Playing => self.next_while_playing(drawn, latest),
            DrawReason::Seeking => update_ring_only(drawn, latest),
            DrawReason::CatchingUp => self.next_part(drawn, latest),
        }
    }

    fn next_while_playing(&mut self, drawn: &Rc<Scene>, latest: &Rc<Scene>) -> Rc<Scene> {
        // When time stops, everything is drawn at once.
        if !latest.playing || Rc::ptr_eq(drawn, latest) {
            return latest.clone();
        }
        let is_ring_changed = !with_latest_ring(latest, drawn).differs_in_motion_only(drawn);
        // A changed ring gets a frame to itself, but never two in a row, or the other parts would starve.
        self.was_ring_only = !self.was_ring_only && is_ring_changed;
        if self.was_ring_only {
            update_ring_only(drawn, latest)
        } else {
            self.next_part(drawn, latest)
        }
    }

    /// Updates the ring and the next outdated part, in round-robin order.
    fn next_part(&mut self, drawn: &Rc<Scene>, latest: &Rc<Scene>) -> Rc<Scene> {
        let Some(ring) = partial_scene(drawn, latest) else {
            return latest.clone();
        };
        let is_outdated = |&index: &usize| with_part(&ring, latest, ScenePart::ALL[index]) != ring;
        let indexes = (0..ScenePart::ALL.len()).map(|index| (self.next + index) % ScenePart::ALL.len());
        let outdated: Vec<usize> = indexes.filter(is_outdated).collect();
        // Updating the only outdated part brings the whole scene up to date.
        if outdated.len() <= 1 {
            return latest.clone();
        }

        let first = outdated[0];
        self.next = (first + 1) % ScenePart::ALL.len();
        Rc::new(with_part(&ring, latest, ScenePart::ALL[first]))
    }
}

fn update_ring_only(drawn: &Rc<Scene>, latest: &Rc<Scene>) -> Rc<Scene> {
    match partial_scene(drawn, latest) {
        Some(ring) if ring != **latest => Rc::new(ring),
        _ => latest.clone(),
    }
}

/// The latest ring, with all other parts as they were last drawn. Returns `None` if nothing is outdated, or if the
/// selection has changed and everything must be drawn at once.
fn partial_scene(drawn: &Rc<Scene>, latest: &Rc<Scene>) -> Option<Scene> {
    let can_hold_back = !Rc::ptr_eq(drawn, latest) && latest.selection == drawn.selection;
    can_hold_back.then(|| with_latest_ring(latest, drawn))
}

/// The latest ring and messages, with all other parts as they were last drawn.
fn with_latest_ring(latest: &Scene, drawn: &Scene) -> Scene {
    let parts = ScenePart::ALL
        .into_iter()
        .filter(|&part| part != ScenePart::Logs || !latest.has_live_logs());
    parts.fold(latest.clone(), |scene, part| with_part(&scene, drawn, part))
}

/// A copy of `scene` with one part taken from `other`.
fn with_part(scene: &Scene, other: &Scene, part: ScenePart) -> Scene {
    let scene = scene.clone();
    let other = other.clone();
    match part {
        ScenePart::Logs => Scene {
            logs: other.logs,
            ..scene
        },
        ScenePart::Time => Scene {
            lanes: other.lanes,
            marks: other.marks,
            span_us: other.span_us,
            future_us: other.future_us,
            branches: other.branches,
            branch_list: other.branch_list,
            sequence: other.sequence,
            ..scene
        },
        ScenePart::Story => Scene {
            story: other.story,
            story_before: other.story_before,
            ..scene
        },
        ScenePart::Rest => Scene {
            settings: other.settings,
            cluster: other.cluster,
            clients: other.clients,
            properties: other.properties,
            seen: other.seen,
            example: other.example,
            practice: other.practice,
            next_write: other.next_write,
            next_read: other.next_read,
            details: other.details,
            ..scene
        },
    }
}
