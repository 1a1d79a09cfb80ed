//! Finds the writes that the ring can show of a scene.

use super::Scene;
use crate::{AnswerView, Cargo, EffectKind, EntryView};

impl Scene {
    /// The label of each write in the logs, on messages and on clients, most of them several times. An example's later
    /// writes are included, so that a label does not change when they appear.
    pub fn write_labels(&self) -> impl Iterator<Item = &str> {
        let scripted = self.cast().into_iter().flat_map(|cast| &cast.writes);
        let entries = self.shown_entries().filter(|entry| entry.is_write());
        let requests = self.cargoes().filter_map(|cargo| match cargo {
            Cargo::Write(label, _) => Some(&**label),
            Cargo::Answer(answer) => answer.write(),
            _ => None,
        });
        let clients = || self.activity.clients.iter();
        let answers = clients().filter_map(|client| client.answer.as_ref().and_then(AnswerView::write));
        let calls = clients().filter_map(|client| client.call.as_ref().filter(|call| call.is_write));
        (scripted.map(String::as_str))
            .chain(entries.map(|entry| &*entry.label))
            .chain(requests)
            .chain(answers)
            .chain(calls.map(|call| &*call.label))
    }

    fn shown_entries(&self) -> impl Iterator<Item = &EntryView> {
        let activity = &self.activity;
        let logged = activity.tails.iter().flat_map(|tail| &tail.entries);
        let counted = activity.copies.iter().chain(&activity.commits);
        let overwritten = activity.effects.iter().flat_map(|effect| match &effect.kind {
            EffectKind::Overwritten { old, .. } => &old[..],
            _ => &[],
        });
        let carried = self.cargoes().filter_map(|cargo| match cargo {
            Cargo::Entry(_, entry) | Cargo::Confirms(_, entry) => Some(entry),
            _ => None,
        });
        logged
            .chain(counted.flat_map(|copies| &copies.entry))
            .chain(overwritten)
            .chain(carried)
    }

    fn cargoes(&self) -> impl Iterator<Item = &Cargo> {
        let staged = self.staging.messages.iter().map(|(message, _)| message);
        self.in_flight().chain(staged).map(|message| &message.cargo)
    }
}
