//! Draws the top of a sequence diagram, which shows the cluster as it is before the first event.
//!
//! From top to bottom, it has the zones' names, the links that are already cut, and the servers' states. The states are
//! either a table or *badges*, which are boxes on the servers' lifelines. A server's *standing* is its role and term.

use playground_model::sequence::{Band, BandKind, Item, Stamp};
use playground_model::{Actor, Layer, Role, zones};
use playground_text::sequence as words;

use super::Subject;
use super::badges::{FONT, PADDING, Style};
use super::band_labels::cuts_label;
use super::canvas::{Canvas, Phase};
use super::selection::links_between;
use super::state_rows::StateRow;
use crate::palette::{EDGE, INK, WIRE};

impl Canvas<'_> {
    /// Draws everything above `first`, the diagram's first message or event.
    pub(super) fn draw_opening(&mut self, first: Option<&Item>) {
        self.draw_zones();
        self.draw_earlier_cuts(first);
        self.begin_lifelines();
        match self.initial_state_rows() {
            Some(rows) => {
                self.add(self.states_table(&words::state_before(), &rows));
            }
            None => self.draw_initial_roles(),
        }
        self.draw_initial_logs();
    }

    /// Draws a zone's name across each run of adjacent lifelines in that zone.
    fn draw_zones(&mut self) {
        let named_zones = &self.subject.sequence.zones;
        let zone_of = |actor: &Actor| {
            let server = actor.server()?;
            named_zones.iter().find(|(_, servers)| servers.contains(&server))
        };
        let lifelines = self.lifelines.clone();
        for run in lifelines.chunk_by(|one, next| zone_of(one) == zone_of(next)) {
            let Some((name, _)) = zone_of(&run[0]) else { continue };
            let text = zones::title(name);
            let room = run.len() as f64 * self.pitch - 3.0 * PADDING;
            let line = FONT.shortened(&self.subject.localize(&text), room);
            self.add(self.badge_part(run, &text, &[line], Style::new(EDGE, EDGE, INK)));
        }
        self.begin_row();
    }

    /// Shows the links that were cut before the diagram began, unless the `first` item heals or replaces those cuts.
    fn draw_earlier_cuts(&mut self, first: Option<&Item>) {
        let cuts = links_between(&self.subject.sequence.cuts, &self.lifelines);
        if cuts.is_empty() || !self.subject.layers.has(Layer::Links) {
            return;
        }
        if !first.is_some_and(|item| heals_or_replaces(item, &cuts)) {
            self.draw_band(&Band {
                at: Stamp::default(),
                kind: BandKind::Network(cuts_label(&cuts), cuts),
            });
        }
    }

    /// Records the first [`Phase`] of each server's lifeline, which sets its look until the server's state changes.
    fn begin_lifelines(&mut self) {
        let sequence = self.subject.sequence;
        for (nth, start) in sequence.servers.iter().enumerate() {
            let actor = Actor::Server(nth as u64 + 1);
            if let Some(standing) = start.standing
                && self.lifelines.contains(&actor)
            {
                let state = sequence.before.as_ref().and_then(|states| states.servers.get(nth));
                self.phases.push(Phase {
                    actor,
                    top: 0.0,
                    is_paused: state.is_some_and(|state| state.is_paused),
                    standing,
                });
            }
        }
    }

    /// The rows for a table of the servers' initial states, or `None` if the table is not worth drawing.
    fn initial_state_rows(&self) -> Option<Vec<StateRow>> {
        let sequence = self.subject.sequence;
        let rows = self.state_rows(sequence.before.as_ref());

        // The diagram also ends with a table. At one of an example's captions, don't show the same table twice.
        let is_at_caption = self.subject.current_stop().is_some();
        let repeats_final_table = is_at_caption && self.state_rows(sequence.after.as_ref()) == rows;
        // A single row has only the roles. Badges are enough for those, unless this diagram continues an earlier one.
        let badges_suffice = rows.len() == 1 && !self.subject.is_after_break();
        if rows.is_empty() || repeats_final_table || badges_suffice {
            return None;
        }
        Some(rows)
    }

    /// Draws a badge with the initial role of each server that is not a follower.
    fn draw_initial_roles(&mut self) {
        // Don't label a server as a candidate if the very first item makes it the leader.
        let winner = first_winner(&self.subject.sequence.items);
        for Phase { actor, standing, .. } in self.phases.clone() {
            if standing.role != Role::Follower
                && actor.server() != winner
                && self.subject.layers.shows_title(standing.role)
            {
                self.draw_badge(
                    actor,
                    &self.subject.standing_label(standing),
                    self.role_style(standing),
                    None,
                );
            }
        }
    }

    /// Draws a badge with each server's initial log, unless the logs are hidden or belong in the tables of states.
    fn draw_initial_logs(&mut self) {
        let Subject { layers, sequence, .. } = self.subject;
        if !layers.has(Layer::Logs) || layers.has(Layer::States) {
            return;
        }
        for (actor, start) in (1..).map(Actor::Server).zip(&sequence.servers) {
            if let Some(log) = &start.log
                && self.lifelines.contains(&actor)
            {
                self.draw_badge(actor, log, Style::of_fact(WIRE, INK), None);
            }
        }
    }
}

/// Whether `item` heals all of these cut links, or shows a new state of the network.
fn heals_or_replaces(item: &Item, cuts: &[(u64, u64)]) -> bool {
    let Item::Band(band) = item else { return false };
    match &band.kind {
        BandKind::Healed(links) => cuts.iter().all(|cut| links.contains(cut)),
        BandKind::Network(..) => true,
        _ => false,
    }
}

/// The server that becomes the leader in the very first item, if any.
fn first_winner(items: &[Item]) -> Option<u64> {
    let Item::Change(change) = items.first()? else {
        return None;
    };
    let (server, standing) = change.new_standing()?;
    (standing.role == Role::Leader).then_some(server)
}
