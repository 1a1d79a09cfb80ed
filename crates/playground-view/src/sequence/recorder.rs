//! Records the items of a sequence diagram, from a simulation or a trace, and notes which messages are news.
//!
//! For each event, the caller first calls [`Recorder::begin_event`] and then reports what the event did.
//! [`Recorder::sequence`] reads the items back as they were known at any step so far.
//!
//! A *step* of the simulation consists of one or more events. A [`Stamp`] says when something was recorded, and its
//! `nth` is a serial number. A server's *standing* is its role and term.
//!
//! Most messages are *routine*, and diagrams leave them out. A message between servers is routine if it:
//!
//! - is a heartbeat,
//! - repeats the previous message of its kind on its link, or
//! - offers an unreachable server entries that its sender has already sent to some server.
//!
//! A routine message can later turn out to *matter*, and is shown from that step on. This happens if it changes its
//! receiver, gets a new answer, is the first on its link to be lost or to get through again, or belongs to an exchange
//! that has a caption or a note.
//!
//! The recorder also notes which request each reply answers, from the simulator's causes. A trace has no causes, so
//! there a reply answers the last message that its sender received.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::mem::discriminant;

use playground_model::sequence::{
    Badge, Band, BandKind, Change, Content, Fate, Item, Message, Sequence, Stamp, Standing, Start,
};
use playground_model::{Actor, MessageKind, Role};
use playground_text::Text;

use super::folding::{can_be_folded, fold_elections};

/// In a trace, the messages of one broadcast, or a message and its effects, are logged up to this far apart.
const BROADCAST_US: u64 = 2_000;
/// A routine message may be dropped once this many items have followed it. Until then, its reply can make it matter.
const RECENT_ITEMS: usize = 200;
/// Pruning visits every item, so it runs only after this many new ones.
const ITEMS_BETWEEN_PRUNES: usize = 4 * RECENT_ITEMS;
/// The oldest items are forgotten beyond this number.
const KEPT_ITEMS_MAX: usize = 4_000;
/// The most items that are read for one diagram, including those that end up in a fold.
pub(super) const READ_ITEMS_MAX: usize = 1_500;

/// The most rounds of routine messages in a diagram: enough to count the heartbeats before each caption of an example.
const ROUNDS_MAX: usize = 1_000;

/// The ID for [`Recorder::hand_over`], which no message in the network has.
const HANDED_OVER_ID: u64 = u64::MAX;

/// A sender and a receiver.
type Link = (Actor, Actor);

/// Where a message is stored.
#[derive(Clone, Copy, Debug)]
struct MessageLocation {
    /// The key in [`Recorder::items`].
    item: u64,
    /// The message's position in that item, which holds several if it is a broadcast.
    index: usize,
}

#[derive(Debug, Default)]
pub struct Recorder {
    /// Each server's role and term before the oldest item that is kept. S1 comes first.
    initial_standings: Vec<Option<Standing>>,
    /// Each server's role and term after the newest item.
    standings: Vec<Option<Standing>>,
    /// The items in order, keyed by their [`Stamp::nth`].
    items: BTreeMap<u64, Item>,
    /// The step of the newest item that has been forgotten although it mattered.
    forgotten_step: Option<u64>,
    /// The number of items at which the old ones are next pruned.
    prune_at_len: usize,
    /// The current event, with the counters of the last stamp.
    now: Stamp,
    /// The stamp after each round of routine messages.
    rounds: Vec<Stamp>,
    /// The messages in flight, by ID.
    in_flight: HashMap<u64, MessageLocation>,
    links: HashMap<Link, LinkState>,
    /// The item that each sender's next message could join as part of a broadcast.
    open_broadcasts: HashMap<Actor, u64>,
    /// The last message that each receiver has got, and when.
    arrivals: HashMap<Actor, (Stamp, MessageLocation)>,
    /// The message whose arrival has caused each event.
    causes: HashMap<u64, MessageLocation>,
    /// The step and time of each of the author's captions and notes.
    pub(super) captioned_moments: Vec<(u64, u64)>,
    /// The serial numbers of the requests whose exchanges have a caption or a note. All replies to them are shown.
    captioned_requests: HashSet<u64>,
    /// Whether a message's effects can be logged in later steps than its arrival.
    is_trace: bool,
}

/// What has recently happened in one direction of a link.
#[derive(Debug, Default)]
struct LinkState {
    /// The latest message of each kind.
    latest_by_kind: Vec<Content>,
    /// Whether the last message to end its flight was lost.
    was_lost: bool,
}

impl LinkState {
    /// Replaces the latest message of this kind. All replies count as one kind, so that a changed answer always shows.
    fn remember(&mut self, content: &Content) {
        let is_same_kind = |earlier: &Content| {
            let are_both_replies = earlier.kind.is_reply() && content.kind.is_reply();
            are_both_replies || discriminant(&earlier.kind) == discriminant(&content.kind)
        };
        self.latest_by_kind.retain(|earlier| !is_same_kind(earlier));
        self.latest_by_kind.push(content.clone());
    }
}

impl Recorder {
    pub fn new(servers: Vec<Option<Standing>>) -> Recorder {
        Recorder {
            initial_standings: servers.clone(),
            standings: servers,
            ..Recorder::default()
        }
    }

    pub fn for_trace(servers: Vec<Option<Standing>>) -> Recorder {
        Recorder {
            is_trace: true,
            ..Recorder::new(servers)
        }
    }

    /// Everything until the next call happens in this event.
    pub fn begin_event(&mut self, step: u64, event: u64, us: u64) {
        if step != self.now.step {
            self.prune();
        }
        self.now = Stamp {
            step,
            event,
            us,
            ..self.now
        };
    }

    /// Names the event that has caused the current one, so that a reply can be traced to its request.
    pub(crate) fn caused_by(&mut self, event: u64) {
        if let Some(&arrival) = self.causes.get(&event) {
            self.causes.insert(self.now.event, arrival);
        }
    }

    /// Records that a message is sent. `id` identifies it in later calls, up to [`Recorder::end`].
    pub fn send(&mut self, id: u64, (from, to): Link, mut content: Content) {
        let is_routine = self.is_routine((from, to), &content);
        self.links.entry((from, to)).or_default().remember(&content);

        let request = if content.kind.is_reply() {
            self.answered_request((from, to))
        } else {
            None
        };
        if let Some(request) = request.and_then(|location| self.message_mut(location)) {
            // A reply that acknowledges up to a no-op also covers any other entries that its request carried.
            content.is_no_op &= request.content.is_no_op || request.content.kind == MessageKind::Heartbeat;
        }
        // A reply that is shown needs its request to be shown too.
        if !is_routine {
            self.show_from_now(request);
        }

        let sent = self.next_stamp();
        let message = Message {
            from,
            to,
            content,
            sent,
            end: None,
            is_delayed: false,
            is_duplicate: false,
            is_routine,
            request: request.and_then(|location| Some(self.message_mut(location)?.sent.nth)),
            matters_since: None,
        };
        let location = self.add_message(message);
        self.in_flight.insert(id, location);
        self.keep_if_captioned(location);
    }

    /// The request to which the current event replies. A trace records no causes, so its last arrival has to do.
    fn answered_request(&mut self, (from, to): Link) -> Option<MessageLocation> {
        let location = if self.is_trace {
            self.arrivals.get(&from)?.1
        } else {
            *self.causes.get(&self.now.event)?
        };
        let request = self.message_mut(location)?;
        (request.from == to && !request.content.kind.is_reply()).then_some(location)
    }

    fn is_routine(&self, (from, to): Link, content: &Content) -> bool {
        // Only a message between two servers can be routine.
        let Some(receiver) = from.server().and(to.server()) else {
            return false;
        };
        let link = self.links.get(&(from, to));
        let is_down = self.standing(receiver).is_some_and(|standing| standing.role.is_down());
        let is_unreachable = is_down || link.is_some_and(|link| link.was_lost);
        match content.kind {
            MessageKind::Heartbeat => true,
            MessageKind::Entries(_) if is_unreachable && content.last_index.is_some() => {
                self.has_sent_entries(from, content)
            }
            _ => link.is_some_and(|link| link.latest_by_kind.contains(content)),
        }
    }

    /// Whether the latest entries on any of the sender's links have the same term and last index as `content`.
    fn has_sent_entries(&self, sender: Actor, content: &Content) -> bool {
        self.links
            .iter()
            .filter(|((from, _), _)| *from == sender)
            .flat_map(|(_, link)| &link.latest_by_kind)
            .filter(|earlier| matches!(earlier.kind, MessageKind::Entries(_)))
            .any(|earlier| (earlier.term, earlier.last_index) == (content.term, content.last_index))
    }

    /// If a caption or a note is at this moment, shows this message's whole exchange: the request, the rest of its
    /// broadcast and all replies.
    fn keep_if_captioned(&mut self, location: MessageLocation) {
        let Some(message) = self.message_mut(location) else {
            return;
        };
        let request = message.request.unwrap_or(message.sent.nth);
        if self.captioned_moments.contains(&(self.now.step, self.now.us)) {
            let mut broadcasts = self.items.values().rev().map(Item::messages);
            let broadcast = broadcasts.find(|messages| messages.iter().any(|other| other.sent.nth == request));
            self.captioned_requests
                .extend(broadcast.into_iter().flatten().map(|other| other.sent.nth));
        }
        if !self.captioned_requests.contains(&request) {
            return;
        }
        for item in self.items.values_mut() {
            let Item::Sent(messages) = item else { continue };
            for message in messages {
                if self
                    .captioned_requests
                    .contains(&message.request.unwrap_or(message.sent.nth))
                {
                    message.matters_since.get_or_insert(self.now.step);
                }
            }
        }
    }

    /// A request that does not travel through the network arrives at once.
    pub(crate) fn hand_over(&mut self, link: Link, content: Content) {
        self.send(HANDED_OVER_ID, link, content);
        self.end(HANDED_OVER_ID, Fate::Arrived);
    }

    /// The network has copied a message.
    pub(crate) fn duplicate(&mut self, id: u64, original: u64) {
        let Some(original) = self.message_in_flight(original).cloned() else {
            return;
        };
        let copy = Message {
            sent: self.next_stamp(),
            is_duplicate: true,
            ..original
        };
        self.in_flight.insert(
            id,
            MessageLocation {
                item: copy.sent.nth,
                index: 0,
            },
        );
        self.open_broadcasts.remove(&copy.from);
        self.items.insert(copy.sent.nth, Item::Sent(vec![copy]));
    }

    /// Marks a message as deliberately delayed.
    pub(crate) fn delay(&mut self, id: u64) {
        if let Some(message) = self.message_in_flight(id) {
            message.is_delayed = true;
        }
    }

    /// Records that a message has arrived, has been lost or has found its receiver down. An unknown ID is ignored.
    pub fn end(&mut self, id: u64, fate: Fate) {
        let at = self.next_stamp();
        let Some(location) = self.in_flight.remove(&id) else {
            return;
        };
        let Some(message) = self.message_mut(location) else {
            return;
        };
        message.end = Some((at, fate));
        let Message { from, to, .. } = *message;

        let link = self.links.entry((from, to)).or_default();
        let is_lost = fate == Fate::Lost;
        let has_other_fate = is_lost != link.was_lost;
        link.was_lost = is_lost;
        if fate == Fate::Arrived {
            self.arrivals.insert(to, (at, location));
            // Whatever the receiver sends next must appear after this arrival, so it cannot join an earlier broadcast.
            self.open_broadcasts.remove(&to);
            self.causes.insert(at.event, location);
        }

        // Show the first loss on a link, and the first message that gets through again.
        if has_other_fate && !matches!(fate, Fate::ReceiverDown | Fate::ReceiverStopped) {
            self.show_from_now(Some(location));
        }
        self.keep_if_captioned(location);
    }

    /// Shows a message even if it is routine.
    pub fn keep(&mut self, id: u64) {
        self.show_from_now(self.in_flight.get(&id).copied());
    }

    /// Shows the message that this server has just received, even if it is routine, because it has had an effect.
    pub fn arrival_matters(&mut self, server: u64) {
        let Some(&(at, location)) = self.arrivals.get(&Actor::Server(server)) else {
            return;
        };
        let is_recent_in_trace = self.is_trace && self.now.us <= at.us.saturating_add(BROADCAST_US);
        if at.step == self.now.step || is_recent_in_trace {
            self.show_from_now(Some(location));
        }
    }

    pub fn standing(&self, server: u64) -> Option<Standing> {
        self.standings.get(server as usize - 1).copied().flatten()
    }

    /// Notes a server's role and term, unless they are as before. `why` is shown only for a leader that is elected or
    /// steps down.
    pub fn set_standing(&mut self, server: u64, standing: Standing, why: Option<Text>) {
        let before = self.standing(server);
        if before == Some(standing) {
            return;
        }
        let badge = match (before.map(|before| before.role), standing.role) {
            (None | Some(Role::Follower), Role::Follower) => Badge::Term,
            (Some(Role::Leader), _) | (_, Role::Leader) => Badge::Role(why),
            _ => Badge::Role(None),
        };
        self.change(server, Some(standing), badge);
    }

    /// Puts a badge on a server's lifeline, with its new role and term if they change. The message that has caused the
    /// change is shown too.
    pub fn change(&mut self, server: u64, standing: Option<Standing>, badge: Badge) {
        if let Some(standing) = standing {
            set_standing_in(&mut self.standings, server, standing);
        }
        self.arrival_matters(server);
        self.open_broadcasts.remove(&Actor::Server(server));
        let at = self.next_stamp();
        self.items.insert(
            at.nth,
            Item::Change(Change {
                at,
                actor: Actor::Server(server),
                standing,
                badge: Some(badge),
            }),
        );
    }

    pub(crate) fn change_client(&mut self, client: u64, badge: Badge) {
        let at = self.next_stamp();
        let change = Change {
            at,
            actor: Actor::Client(client),
            standing: None,
            badge: Some(badge),
        };
        self.items.insert(at.nth, Item::Change(change));
    }

    /// Whether the diagram has captions or notes. Only then are minor badges recorded, because they would use up the
    /// rows of other diagrams.
    pub(super) fn has_plot(&self) -> bool {
        !self.captioned_moments.is_empty()
    }

    /// Whether the current event has put a badge on a lifeline.
    pub fn has_new_badge(&self) -> bool {
        let mut new = self
            .items
            .values()
            .rev()
            .take_while(|item| item.at().event == self.now.event);
        new.any(|item| matches!(item, Item::Change(_)))
    }

    /// Adds a band across all lifelines. Links that are cut or healed at the same time share one.
    pub(crate) fn band(&mut self, kind: BandKind) {
        let last = self.items.values_mut().next_back();
        if let Some(Item::Band(last)) = last.filter(|last| last.at().us == self.now.us)
            && let (BandKind::Cut(links), BandKind::Cut(more)) | (BandKind::Healed(links), BandKind::Healed(more)) =
                (&mut last.kind, &kind)
        {
            links.extend(more);
            return;
        }
        self.open_broadcasts.clear();
        let at = self.next_stamp();
        self.items.insert(at.nth, Item::Band(Band { at, kind }));
    }

    /// Whether everything that a diagram at this step needs is still there.
    pub(crate) fn remembers(&self, step: u64) -> bool {
        self.forgotten_step.is_none_or(|forgotten| forgotten < step)
    }

    /// The diagram as it was known at `step`: the last `items_max` items that need a row, from `from_us` on.
    ///
    /// `break_step` is a step after which the author begins the diagram anew. Of the items up to that step, only the
    /// messages that were still in flight are included.
    pub fn sequence(&self, from_us: u64, break_step: Option<u64>, step: u64, items_max: usize) -> Sequence {
        // Read backward from the step.
        let passed = self.items.values().rev().skip_while(|item| item.at().step > step);
        let mut shown = passed
            .take_while(|item| item.at().us >= from_us && break_step.is_none_or(|cutoff| item.at().step > cutoff))
            .filter_map(|item| as_known_at(item, step));
        let items = take_newest(&mut shown, items_max);
        let mut servers = self.standings_before(&items, step);

        // Fold the failed elections, and drop the oldest rows if there are still too many.
        let mut items = fold_elections(items, &servers);
        let excess = excess_items(&items, items_max);
        for item in items.drain(..excess) {
            apply_standing(&mut servers, &item);
        }
        let has_earlier = excess > 0 || shown.next().is_some() || self.forgotten_step.is_some();

        if let Some(break_step) = break_step {
            items.splice(..0, self.in_flight_after(break_step, step));
        }
        let rounds = &self.rounds[..self.rounds.partition_point(|round| round.step <= step)];
        Sequence {
            servers: servers
                .into_iter()
                .map(|standing| Start { standing, log: None })
                .collect(),
            items,
            step,
            rounds: rounds[rounds.len().saturating_sub(ROUNDS_MAX)..].to_vec(),
            has_earlier,
            break_step,
            ..Sequence::default()
        }
    }

    /// The servers' roles and terms before the first of `items`, or at `step` if there are no items.
    fn standings_before(&self, items: &[Item], step: u64) -> Vec<Option<Standing>> {
        let is_earlier = |item: &&Item| match items.first() {
            Some(first) => item.at() < first.at(),
            None => item.at().step <= step,
        };
        let mut servers = self.initial_standings.clone();
        for item in self.items.values().take_while(is_earlier) {
            apply_standing(&mut servers, item);
        }
        servers
    }

    /// The messages that were on their way at a break and have not been lost, as they were known at a later step.
    fn in_flight_after(&self, break_step: u64, step: u64) -> impl Iterator<Item = Item> {
        let earlier = self.items.values().take_while(move |item| item.at().step <= break_step);
        earlier.filter_map(move |item| {
            let Item::Sent(mut messages) = as_known_at(item, step)? else {
                return None;
            };
            messages.retain(|message| crosses_break(message, break_step));
            (!messages.is_empty()).then_some(Item::Sent(messages))
        })
    }

    /// A new stamp in the current event, later than all earlier ones.
    fn next_stamp(&mut self) -> Stamp {
        self.now.nth += 1;
        self.now
    }

    /// Adds a message to its sender's open broadcast if it belongs there, and otherwise begins a new item.
    fn add_message(&mut self, message: Message) -> MessageLocation {
        let open = self.open_broadcasts.get(&message.from).copied();
        if let Some(key) = open
            && let Some(Item::Sent(others)) = self.items.get_mut(&key)
            && belongs_to_broadcast(&message, others)
        {
            others.push(message);
            return MessageLocation {
                item: key,
                index: others.len() - 1,
            };
        }

        self.count_round(&message);
        let key = message.sent.nth;
        self.open_broadcasts.insert(message.from, key);
        self.items.insert(key, Item::Sent(vec![message]));
        MessageLocation { item: key, index: 0 }
    }

    /// Counts a round of heartbeats or of repeated requests, if this message begins one.
    fn count_round(&mut self, message: &Message) {
        let is_new_round = self
            .rounds
            .last()
            .is_none_or(|round| round.us + BROADCAST_US < message.sent.us);
        if message.is_routine && !message.content.kind.is_reply() && is_new_round {
            match message.content.kind {
                MessageKind::Heartbeat => self.now.heartbeats += 1,
                _ => self.now.repeats += 1,
            }
            self.rounds.push(self.now);
        }
    }

    fn message_mut(&mut self, location: MessageLocation) -> Option<&mut Message> {
        match self.items.get_mut(&location.item)? {
            Item::Sent(messages) => messages.get_mut(location.index),
            Item::Change(_) | Item::Band(_) => None,
        }
    }

    fn message_in_flight(&mut self, id: u64) -> Option<&mut Message> {
        let location = *self.in_flight.get(&id)?;
        self.message_mut(location)
    }

    /// Shows a message from the current step on, even if it is routine.
    fn show_from_now(&mut self, location: Option<MessageLocation>) {
        let step = self.now.step;
        if let Some(message) = location.and_then(|location| self.message_mut(location)) {
            message.matters_since.get_or_insert(step);
        }
    }

    /// Bounds the memory of a long history. Drops the old routine messages, and then the oldest items of any kind.
    fn prune(&mut self) {
        if self.items.len() < self.prune_at_len {
            return;
        }
        let first_recent_key = self.items.keys().nth_back(RECENT_ITEMS).copied().unwrap_or(0);
        let is_in_flight =
            |item: &Item| matches!(item, Item::Sent(messages) if messages.iter().any(|message| message.end.is_none()));
        let is_ever_news = |item: &Item| has_news(item, u64::MAX);
        self.items
            .retain(|&key, item| key >= first_recent_key || is_in_flight(item) || is_ever_news(item));
        while self.items.len() > KEPT_ITEMS_MAX
            && let Some((_, item)) = self.items.pop_first()
        {
            apply_standing(&mut self.initial_standings, &item);
            self.forgotten_step = Some(item.at().step);
        }
        self.causes.retain(|_, arrival| self.items.contains_key(&arrival.item));
        self.prune_at_len = self.items.len() + ITEMS_BETWEEN_PRUNES;
    }
}

/// Whether a message takes a broadcast's content to a further receiver, at about the same time.
fn belongs_to_broadcast(message: &Message, broadcast: &[Message]) -> bool {
    let first = &broadcast[0];
    first.content == message.content
        && message.sent.us.saturating_sub(first.sent.us) <= BROADCAST_US
        && broadcast.iter().all(|other| other.to != message.to)
}

/// Takes the newest `items_max` items and returns them oldest first. Items that may be folded into one line count only
/// toward [`READ_ITEMS_MAX`].
fn take_newest(newest_first: &mut impl Iterator<Item = Item>, items_max: usize) -> Vec<Item> {
    let mut items = Vec::new();
    let mut unfoldable = 0;
    while unfoldable < items_max
        && items.len() < READ_ITEMS_MAX
        && let Some(item) = newest_first.next()
    {
        unfoldable += usize::from(!can_be_folded(&item));
        items.push(item);
    }
    items.reverse();
    items
}

/// How many items must be dropped from the front so that at most `rows_max` of the rest need a row.
fn excess_items(items: &[Item], rows_max: usize) -> usize {
    let rows = items.iter().enumerate().filter(|(_, item)| item.has_row());
    match rows.rev().nth(rows_max) {
        Some((last_dropped, _)) => last_dropped + 1,
        None => 0,
    }
}

/// Whether a message from before a break was still in flight at the break, and has not been lost since.
fn crosses_break(message: &Message, break_step: u64) -> bool {
    message
        .end
        .is_none_or(|(end, fate)| end.step > break_step && fate != Fate::Lost)
}

/// Whether an item counts toward a diagram's length.
fn has_news(item: &Item, step: u64) -> bool {
    match item {
        Item::Sent(messages) => messages
            .iter()
            .any(|message| message.sent.step <= step && message.is_news_at(step)),
        Item::Change(_) | Item::Band(_) => true,
    }
}

/// An item without what happened after a step. `None` if it is left out.
fn as_known_at(item: &Item, step: u64) -> Option<Item> {
    let mut item = has_news(item, step).then(|| item.clone())?;
    if let Item::Sent(messages) = &mut item {
        messages.retain(|message| message.sent.step <= step);
        for message in messages {
            message.end.take_if(|(end, _)| end.step > step);
            message.matters_since.take_if(|since| *since > step);
            // A delay has no stamp and may have come after `step`, so reveal it only once the flight has ended.
            message.is_delayed &= message.end.is_some();
        }
    }
    Some(item)
}

fn apply_standing(servers: &mut Vec<Option<Standing>>, item: &Item) {
    if let Item::Change(change) = item
        && let Some((server, standing)) = change.new_standing()
    {
        set_standing_in(servers, server, standing);
    }
}

fn set_standing_in(servers: &mut Vec<Option<Standing>>, server: u64, standing: Standing) {
    servers.resize(servers.len().max(server as usize), None);
    servers[server as usize - 1] = Some(standing);
}
