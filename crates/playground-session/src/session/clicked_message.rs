//! The comparison that the selected message is heading for. It is found by playing a copy up to the arrival.

use playground_model::{Comparison, Phase, Selection};
use playground_view::decisions::{Arrival, Decision};
use raft_core::{NodeId, Position, Term};
use raft_sim::{InFlight, Timeline};

use super::Session;
use crate::director::scout::{GLANCE_US, STEPS_MAX};

/// The compared entries stay in view for this much cluster time after the arrival, while the reply is on its way.
const RESULT_US: u64 = GLANCE_US;

#[derive(Debug)]
pub(super) struct ClickedMessage {
    id: u64,
    /// `None` if nothing is compared, as with a reply or a lost message.
    outcome: Option<Outcome>,
}

#[derive(Debug)]
struct Outcome {
    arrival: Arrival,
    decision: Decision,
    /// The receiver's term, vote and last entry just after the decision. The result is outdated once they change.
    receiver: Option<ReceiverState>,
}

type ReceiverState = (Term, Option<NodeId>, Position);

impl Session {
    pub(super) fn follow_clicked_message(&mut self) {
        let Selection::Message(id) = self.bench.selected.current() else {
            self.place.clicked_message = None;
            return;
        };
        let timeline = self.bench.timeline();
        let is_known = self.place.clicked_message.as_ref().is_some_and(|known| known.id == id);
        if !is_known {
            self.place.clicked_message = packet(timeline, id).map(|_| ClickedMessage {
                id,
                outcome: outcome(timeline, id),
            });
        }
    }
}

impl ClickedMessage {
    /// The result is shown ahead of the arrival, unless the receiver is still going to change.
    pub(super) fn comparison(&self, timeline: &Timeline) -> Option<(Comparison, Phase)> {
        let Outcome {
            arrival,
            decision,
            receiver,
        } = self.outcome.as_ref()?;
        let now = timeline.moment();
        let is_recent = now >= decision.moment && now.at.since_us(decision.moment.at) < RESULT_US;
        let phase = match packet(timeline, self.id) {
            Some(packet) if Arrival::of(timeline.world(), packet).as_ref() == Some(arrival) => Phase::Previewed,
            None if is_recent && receiver_state(timeline, decision) == *receiver => Phase::Decided,
            _ => return None,
        };
        Some((decision.comparison, phase))
    }
}

fn packet(timeline: &Timeline, id: u64) -> Option<&InFlight> {
    timeline.world().in_flight().find(|packet| packet.id.0 == id)
}

fn outcome(timeline: &Timeline, id: u64) -> Option<Outcome> {
    let mut copy = timeline.fork();
    for _ in 0..STEPS_MAX {
        let arrival = Arrival::of(copy.world(), packet(&copy, id)?);
        copy.step_forward();
        if let Some(arrival) = arrival
            && let Some(decision) = arrival.decision(&copy)
        {
            let receiver = receiver_state(&copy, &decision);
            return Some(Outcome {
                arrival,
                decision,
                receiver,
            });
        }
    }
    None
}

fn receiver_state(timeline: &Timeline, decision: &Decision) -> Option<ReceiverState> {
    let node = timeline.world().node_of(NodeId(decision.comparison.receiver))?;
    Some((node.current_term(), node.voted_for(), node.log().last_position()))
}
