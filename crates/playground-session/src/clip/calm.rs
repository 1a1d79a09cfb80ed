//! Leaves the cluster's routine out of a figure's still. Heartbeats and timers make sense in motion, but in a still
//! they only distract from what the caption is about.

use playground_model::{Layer, Layers, MessageView, Scene};

/// The layers for a still of a scene. An author who has chosen among the kinds of messages gets exactly that choice.
pub(super) fn calm_layers(mut layers: Layers, scene: &Scene) -> Layers {
    if layers.has_chosen_messages() {
        return layers;
    }

    // Without a leader, the timers decide what happens next.
    if scene.leader.is_some() && !layers.has(Layer::Countdowns) {
        layers = layers.without("timers").unwrap_or(layers);
    }
    // A caption decides for itself which messages stay.
    if scene.caption_at_rest().is_some() {
        return layers;
    }
    let has_requests = layers.has(Layer::Requests) && !scene.requests.is_empty();
    if has_requests || !scene.messages.iter().all(MessageView::is_routine) {
        layers.without("heartbeats").unwrap_or(layers)
    } else {
        layers.without_messages()
    }
}
