//! The picture shows only the last few log indexes. If a server's log ends before them, a short text takes the place of
//! its entries: how far it is behind the leader, or else how long it is.

use playground_text::{Text, logs, picture};

use super::situation::Standing;
use super::{Membership, Scene};

/// A log's length, compared with the leader's.
#[derive(Clone, Copy, Debug)]
pub struct Lag {
    entries: u64,
    /// The number of entries by which the log trails the leader's; 0 if the server has nobody to catch up with.
    behind: u64,
}

impl Lag {
    /// Measures a server's lag. Only a member counts as behind, and only if the leader can commit, because otherwise
    /// the leader's extra entries may yet be overwritten.
    pub fn of(scene: &Scene, server: u64) -> Lag {
        let length = |server: u64| {
            scene
                .activity
                .tails
                .get(server as usize - 1)
                .map_or(0, |tail| tail.last_index)
        };
        let is_outsider = scene
            .servers
            .iter()
            .any(|view| view.id == server && view.membership == Membership::NotAMember);
        // An imported trace does not reveal whether its leader can commit, so assume that it can.
        let can_commit = scene
            .situation
            .leaders
            .first()
            .is_none_or(|leader| leader.standing == Standing::Sound);

        let entries = length(server);
        let behind = match scene.leader {
            Some(leader) if can_commit && !is_outsider => length(leader).saturating_sub(entries),
            _ => 0,
        };
        Lag { entries, behind }
    }

    pub fn text(self) -> Text {
        match self.behind {
            0 => logs::has_entries(self.entries),
            behind => picture::behind(behind),
        }
    }

    /// Alternative texts, from the longest to the shortest, so that the caller can take the first that fits.
    pub fn wordings(self) -> Vec<Text> {
        match self.behind {
            0 => vec![self.text(), logs::ends_at(self.entries)],
            behind => vec![
                picture::has_and_behind(self.entries, behind),
                self.text(),
                picture::behind_in_short(behind),
                picture::behind_in_brief(behind),
            ],
        }
    }
}
