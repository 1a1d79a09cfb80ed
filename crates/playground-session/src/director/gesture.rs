//! A *gesture* draws a cause that takes no time in the cluster, and would otherwise never be seen.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use playground_model::{Actor, Layer, Layers, MessageView, Role, Share, Staging};
use playground_picture::layout::share;
use playground_text::Text;
use playground_view::explain::happening::{Happening, What};
use playground_view::{message_view, role};
use raft_sim::{Command, Event, EventKind, MessageId, Moment, Timeline};

/// A message that has waited for a paused server sets out again from this share of its route.
const WAITING_SHARE: f64 = 0.25;

#[derive(Clone, Debug)]
pub struct Gesture {
    /// The moment just after the step that it shows.
    pub(super) moment: Moment,
    pub(super) kind: GestureKind,
}

#[derive(Clone, Debug)]
pub(super) enum GestureKind {
    /// The timer runs down before a forced timeout.
    Timeout { server: u64 },
    /// A message that has waited for a paused server arrives, some steps after that server has `resumed`.
    Arrival { message: MessageView, resumed: Moment },
    /// A dropped message flies on, to where the network would have lost it.
    Loss { message: MessageView },
    /// An operator's request comes to a server.
    Request { text: Text, server: u64, is_refused: bool },
}

impl Gesture {
    pub(super) fn is_visible(&self, layers: Layers) -> bool {
        layers.has(match &self.kind {
            GestureKind::Timeout { .. } => Layer::Timers,
            GestureKind::Request { .. } => Layer::Requests,
            GestureKind::Arrival { message, .. } | GestureKind::Loss { message } => message.kind.layer(),
        })
    }

    pub(super) fn precedes_step(&self) -> bool {
        !matches!(self.kind, GestureKind::Loss { .. })
    }

    /// Draws the gesture at a real time. It moves `during` a stretch of real time.
    pub(super) fn stage(&self, real_us: u64, during: &Range<u64>, staging: &mut Staging) {
        let progress = share(real_us, during.start, during.end);
        let (message, start) = match &self.kind {
            GestureKind::Timeout { server } => return staging.timers.push((*server, Share::new(1.0 - progress))),
            GestureKind::Request { text, server, .. } => {
                staging.request = Some((text.clone(), *server, Share::new(progress)));
                return;
            }
            GestureKind::Arrival { message, .. } => (message, WAITING_SHARE),
            GestureKind::Loss { message } => (message, share(self.moment.at.0, message.sent_us, message.ends_us())),
        };
        staging
            .messages
            .push((message.clone(), Share::new(start + (1.0 - start) * progress)));
    }
}

/// Watches a history step by step. It keeps messages in advance, because the world forgets each as it ends.
pub(super) struct GestureFinder {
    pub(super) gestures: Vec<Gesture>,
    /// The messages that the recording drops.
    doomed: BTreeSet<MessageId>,
    /// The gesture for each message that will get one.
    pending: BTreeMap<MessageId, GestureKind>,
}

impl GestureFinder {
    pub(super) fn new(timeline: &Timeline) -> GestureFinder {
        let doomed = timeline
            .recording()
            .commands
            .iter()
            .filter_map(|(_, command)| match command {
                Command::Drop { message } => Some(*message),
                _ => None,
            });
        let mut finder = GestureFinder {
            gestures: Vec::new(),
            doomed: doomed.collect(),
            pending: BTreeMap::new(),
        };
        finder.keep_messages(timeline);
        finder
    }

    /// Adds the step that has just been taken, which has these events.
    pub(super) fn add_step(&mut self, timeline: &Timeline, events: &[Event], happening: Option<&Happening>) {
        let moment = timeline.moment();
        if let Some(Happening {
            what: what @ (What::IsAsked(text) | What::Refuses(text, _)),
            who,
            ..
        }) = happening
            && let [Actor::Server(server)] = who[..]
        {
            let kind = GestureKind::Request {
                text: text.clone(),
                server,
                is_refused: matches!(what, What::Refuses(..)),
            };
            self.gestures.push(Gesture { moment, kind });
        }
        let kind = events.first().and_then(|event| match event.kind {
            EventKind::Commanded(Command::TimeOut { server }) => {
                let has_election_timer = !matches!(
                    role(timeline.world().server(server)?),
                    Role::Leader | Role::Crashed | Role::Stopped
                );
                has_election_timer.then_some(GestureKind::Timeout { server: server.0 })
            }
            EventKind::Commanded(Command::Drop { message })
            | EventKind::Delivered { message, .. }
            | EventKind::RequestDelivered { message, .. } => self.pending.remove(&message),
            _ => None,
        });
        let has_flown_far = matches!(&kind, Some(GestureKind::Loss { message }) if message.ends_us() <= moment.at.0);
        if !has_flown_far {
            self.gestures.extend(kind.map(|kind| Gesture { moment, kind }));
        }
        self.keep_messages(timeline);
    }

    fn keep_messages(&mut self, timeline: &Timeline) {
        for packet in timeline.world().in_flight() {
            let view = || message_view(timeline, packet);
            if self.doomed.remove(&packet.id) {
                let message = MessageView { lost: true, ..view() };
                self.pending.insert(packet.id, GestureKind::Loss { message });
            } else if packet.arrives_at < timeline.world().now() {
                self.pending.entry(packet.id).or_insert_with(|| GestureKind::Arrival {
                    message: view(),
                    resumed: timeline.moment(),
                });
            }
        }
    }
}
