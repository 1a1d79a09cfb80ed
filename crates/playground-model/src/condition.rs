//! Words for a server's condition apart from its role: membership, connectivity, disk and clock.

use playground_text::{Text, ring, trace};

use super::{DiskState, Membership, Role, ServerView};

impl ServerView {
    /// Everything unusual about the server, most important first. Membership is left out because [`ServerView::title`]
    /// shows it.
    pub fn conditions(&self) -> Vec<Text> {
        let conditions = [
            self.paused.then(ring::paused),
            self.transferring_to.map(ring::transferring_to),
            self.is_isolated.then(ring::isolated),
            match self.disk {
                DiskState::Normal => None,
                DiskState::Slow => Some(ring::disk_slow()),
                DiskState::Stalled => Some(ring::disk_stalled()),
                DiskState::Failed => Some(ring::disk_failed()),
            },
            self.clock(),
        ];
        conditions.into_iter().flatten().collect()
    }

    /// How fast or slow the server's clock runs; `None` if it does not drift.
    pub fn clock(&self) -> Option<Text> {
        const PPM_PER_PERCENT: u64 = 10_000;
        let percent = self.drift_ppm.unsigned_abs().div_ceil(PPM_PER_PERCENT);
        match self.drift_ppm {
            0 => None,
            1.. => Some(ring::clock_fast(percent)),
            _ => Some(ring::clock_slow(percent)),
        }
    }

    /// The title that replaces the role of a follower that is not a voter.
    pub fn membership_title(&self) -> Option<Text> {
        match (self.membership, self.role) {
            (_, Role::Crashed | Role::Stopped | Role::PreCandidate | Role::Candidate | Role::Leader)
            | (Membership::Voter, _) => None,
            (Membership::Learner, _) => Some(ring::learner()),
            (Membership::NotAMember, _) => Some(ring::not_a_member()),
            (Membership::Unknown, _) => Some(trace::not_heard_of()),
        }
    }

    /// The server's role, or its membership if it is a follower that does not vote.
    pub fn title(&self) -> Text {
        self.membership_title().unwrap_or_else(|| self.role.word())
    }

    /// The candidate that a follower voted for in this term, which is the follower itself if it campaigned and lost.
    /// Candidates show their own vote in [`ServerView::votes`].
    pub fn follower_vote(&self) -> Option<u64> {
        match self.role {
            // A vote from before its demotion would contradict a learner's title.
            Role::Follower if self.membership != Membership::Learner => self.voted_for,
            _ => None,
        }
    }
}
