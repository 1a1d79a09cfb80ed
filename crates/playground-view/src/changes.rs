//! The changes between two scenes, for the page that embeds the element. That page can keep its text about the cluster
//! accurate only if it is notified of every change, whatever the cause.

use std::rc::Rc;

use playground_model::are_equal;
use playground_model::{LinkView, Role, Scene, ServerView};
use playground_text::{Text, changes as words, controls};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SceneChange {
    /// The kind of change, as reported by the `raft-change` event.
    pub kind: &'static str,
    /// `None` if the change affects the cluster as a whole.
    pub server: Option<u64>,
    pub text: Text,
}

impl SceneChange {
    /// The kind for any change that has no more specific one.
    pub const OTHER: &str = "changed";

    /// Playback has paused at the goal that the embedding page was waiting for.
    pub fn reached() -> SceneChange {
        SceneChange::of_cluster("reached", words::reached())
    }

    /// The embedding page's wait for its goal was interrupted.
    pub fn interrupted() -> SceneChange {
        SceneChange::of_cluster("interrupted", words::changed())
    }

    fn of_cluster(kind: &'static str, text: Text) -> SceneChange {
        SceneChange {
            kind,
            server: None,
            text,
        }
    }
}

/// Lists the changes between two scenes. `jumped_to_us` is the new time after a seek. Differences caused by a seek are
/// not events, so they are not listed.
pub fn changes(before: &Scene, after: &Scene, jumped_to_us: Option<u64>) -> Vec<SceneChange> {
    let mut changes = Vec::new();
    if let Some(us) = jumped_to_us {
        changes.push(SceneChange::of_cluster("moved", words::moved(controls::seconds(us))));
    } else {
        let servers = before.servers.iter().zip(after.servers.iter());
        changes.extend(servers.filter_map(|(before, after)| role_change(before, after)));
        if has_new_cut(&before.links, &after.links) {
            changes.push(SceneChange::of_cluster("partitioned", words::partitioned()));
        }
        // With the scenes swapped, a healed link looks like a new cut.
        if has_new_cut(&after.links, &before.links) {
            changes.push(SceneChange::of_cluster("healed", words::healed()));
        }
    }
    match (before.playing, after.playing) {
        (false, true) => changes.push(SceneChange::of_cluster("played", words::played())),
        (true, false) => changes.push(SceneChange::of_cluster("paused", words::paused())),
        _ => {}
    }
    if changes.is_empty() && reported_state_differs(before, after) {
        changes.push(SceneChange::of_cluster(SceneChange::OTHER, words::changed()));
    }
    changes
}

fn role_change(before: &ServerView, after: &ServerView) -> Option<SceneChange> {
    let (kind, text) = match (before.role, after.role) {
        (role, Role::Candidate) if role != Role::Candidate || before.term != after.term => {
            ("campaigned", words::campaigned(after.name.clone(), after.term))
        }
        (Role::Leader, Role::Follower) => ("stepped-down", words::stepped_down(after.name.clone())),
        _ => return None,
    };
    let server = Some(after.id);
    Some(SceneChange { kind, server, text })
}

fn has_new_cut(before: &[LinkView], after: &[LinkView]) -> bool {
    after.iter().filter(|link| link.is_cut()).any(|link| {
        let old = before.iter().find(|old| (old.a, old.b) == (link.a, link.b));
        old.is_none_or(|old| (link.cut_a_to_b && !old.cut_a_to_b) || (link.cut_b_to_a && !old.cut_b_to_a))
    })
}

/// Whether the scenes differ in anything that the element's JavaScript method `snapshot()` reports, other than the time
/// and the messages.
fn reported_state_differs(before: &Scene, after: &Scene) -> bool {
    let step = |scene: &Scene| {
        scene
            .example
            .as_ref()
            .map(|open| (Rc::clone(&open.example.id), open.reached))
    };
    let mut servers = before.servers.iter().zip(after.servers.iter());
    before.servers.len() != after.servers.len()
        || servers.any(|(before, after)| !before.differs_in_motion_only(after))
        || before.subtitle != after.subtitle
        || before.cluster.off != after.cluster.off
        || !are_equal(&before.logs, &after.logs)
        || !are_equal(&before.clients, &after.clients)
        || !are_equal(&before.properties, &after.properties)
        || !are_equal(&before.story, &after.story)
        || (before.marked, before.slowdown_milli, step(before)) != (after.marked, after.slowdown_milli, step(after))
}
