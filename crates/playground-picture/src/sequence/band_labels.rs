//! The words on a sequence diagram's *bands*, the rows that span its whole width: which links are cut or healed, and
//! how much time passes.

use playground_model::sequence::{BandKind, Stamp};
use playground_text::{Text, sequence as words, story, trace};

pub(super) fn band_label(kind: &BandKind) -> Text {
    match kind {
        BandKind::Cut(links) => words::cut(links_label(links)),
        BandKind::Healed(links) => words::healed(links_label(links)),
        BandKind::Network(text, _) | BandKind::Fault(text) | BandKind::Violation(text) | BandKind::Other(text) => {
            text.clone()
        }
        BandKind::Folded(fold) => fold.text.clone(),
    }
}

/// Says which links were cut before the diagram began. Of two sides, the smaller one is called cut off.
pub(super) fn cuts_label(cuts: &[(u64, u64)]) -> Text {
    let names = |servers: &[u64]| servers.iter().copied().map(story::server).collect();
    match &link_groups(cuts)[..] {
        [group] if group.is_mutual && group.senders.len() <= group.receivers.len() => {
            words::cut_off(names(&group.senders), names(&group.receivers))
        }
        [group] if group.is_mutual => words::cut_off(names(&group.receivers), names(&group.senders)),
        _ => words::already_cut(links_label(cuts)),
    }
}

/// Says how long a wait is, and how many rounds of routine messages it hides.
pub(super) fn wait_label(from: Stamp, to: Stamp) -> Text {
    let time = duration(to.us - from.us);
    let heartbeats = to.heartbeats.saturating_sub(from.heartbeats);
    let repeats = to.repeats.saturating_sub(from.repeats);
    let routine = match (heartbeats, repeats) {
        (0, 0) => return words::later(time),
        (_, 0) => words::heartbeat_count(heartbeats),
        (0, _) => words::repeat_count(repeats),
        _ => words::with_comma(words::heartbeat_count(heartbeats), words::repeat_count(repeats)),
    };
    words::later_after(time, routine)
}

/// Whole milliseconds below a second, and otherwise seconds, rounded to the nearest tenth.
fn duration(us: u64) -> Text {
    const SECOND_US: u64 = 1_000_000;
    const TENTH_US: u64 = SECOND_US / 10;
    if us < SECOND_US {
        return words::milliseconds(us / 1_000);
    }
    let tenths = (us + TENTH_US / 2) / TENTH_US;
    words::seconds(tenths / 10, tenths % 10)
}

/// Lists each server's links once, as in `S1, S2 ↔ S3, S4`.
fn links_label(links: &[(u64, u64)]) -> Text {
    let labels = link_groups(links).into_iter().filter_map(LinkGroup::label);
    labels.reduce(words::with_semicolon).unwrap_or_else(|| trace::name(""))
}

/// The links from each of the senders to each of the receivers.
struct LinkGroup {
    senders: Vec<u64>,
    receivers: Vec<u64>,
    /// Whether the opposite directions are included.
    is_mutual: bool,
}

impl LinkGroup {
    fn label(self) -> Option<Text> {
        let list = |servers: Vec<u64>| servers.into_iter().map(story::server).reduce(words::with_comma);
        let arrow = if self.is_mutual { "↔" } else { "→" };
        Some(words::link(list(self.senders)?, arrow, list(self.receivers)?))
    }
}

/// Groups links, each given as (sender, receiver), so that senders with the same receivers share a group. For example,
/// `[(1, 3), (3, 1), (2, 3), (3, 2)]` becomes the single group `S1, S2 ↔ S3`.
fn link_groups(links: &[(u64, u64)]) -> Vec<LinkGroup> {
    let mut rest = links.to_vec();
    let mut groups: Vec<LinkGroup> = Vec::new();
    while let Some(&(sender, first_receiver)) = rest.first() {
        // Take this sender's mutual links, with their opposite directions, or else its one-way links.
        let is_mutual = links.contains(&(first_receiver, sender));
        let is_alike = |&mut (from, to): &mut (u64, u64)| from == sender && links.contains(&(to, from)) == is_mutual;
        let receivers: Vec<u64> = rest.extract_if(.., is_alike).map(|(_, to)| to).collect();
        rest.retain(|(from, to)| !(*to == sender && receivers.contains(from)));

        let same = groups
            .iter_mut()
            .find(|group| group.is_mutual == is_mutual && group.receivers == receivers);
        match same {
            Some(group) => group.senders.push(sender),
            None => groups.push(LinkGroup {
                senders: vec![sender],
                receivers,
                is_mutual,
            }),
        }
    }
    groups
}
