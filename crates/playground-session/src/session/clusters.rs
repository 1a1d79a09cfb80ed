//! The clusters that are not on screen: those that undo returns to, and those that redo does.
//!
//! They form one row, in which the cluster on screen has a place. A cluster with the user's work in it is never
//! dropped. One of the earlier clusters can be the *home*: the user's own cluster, while an example or a row of the
//! failure table is open.

use std::cell::OnceCell;
use std::mem;

use raft_sim::{Instant, Moment, Recording, Timeline};

use super::first_steps::FirstSteps;
use super::saved_cluster::{SavedBranch, SavedCluster};
use super::undo::UndoStack;

/// This many clusters on either side of the one on screen keep their checkpoints. The others need a replay.
const NEARBY_MAX: usize = 10;

#[derive(Debug, Default)]
pub(crate) struct Clusters {
    row: Vec<Cluster>,
    /// How many of them come before the cluster on screen.
    earlier: usize,
    /// Set while undo has led to the home, so that it is the home again after a redo.
    home_on_screen: Option<SavedHome>,
    /// Whether the cluster on screen only stands in for a saved one. Unless the user acts in it, it is not kept.
    pub(crate) shows_stand_in: bool,
}

/// A cluster, with what the user has done in it.
#[derive(Debug)]
pub(crate) struct Cluster {
    timeline: Timeline,
    /// A timeline without checkpoints is at its start instead.
    cursor: Moment,
    /// A saved timeline has yet to be replayed this far.
    end: Moment,
    undo_stack: UndoStack,
    first_steps: FirstSteps,
    home: Option<SavedHome>,
    /// Whether it was on screen when it was saved.
    was_on_screen: bool,
    saved: OnceCell<SavedCluster>,
}

/// What a reload keeps of the home.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SavedHome {
    /// The encoded history.
    pub code: String,
    pub shows_failures: bool,
    /// In the format of `Session::save_instruction`.
    pub first_steps: String,
}

impl Clusters {
    /// Adds a cluster that has just been replaced, so that undo returns to it.
    pub(crate) fn push(&mut self, replaced: Cluster) {
        self.forget_later();
        self.row.insert(self.earlier, replaced);
        self.earlier += 1;

        let distant = self.earlier.saturating_sub(NEARBY_MAX);
        self.earlier -= self.row.extract_if(..distant, |cluster| cluster.can_go()).count();
        self.free_distant();
    }

    /// The earlier and the later clusters that outlast a reload.
    pub(super) fn saved(&self) -> [Vec<SavedCluster>; 2] {
        let (earlier, later) = self.row.split_at(self.earlier);
        [earlier, later].map(|side| {
            let kept = side.iter().filter(|cluster| !cluster.can_go());
            kept.map(|cluster| cluster.saved().clone()).collect()
        })
    }

    /// Adds the saved clusters after the user's present ones. The one that was on screen is the next.
    pub(crate) fn load(&mut self, earlier: Vec<Cluster>, on_screen: Option<Cluster>, later: Vec<Cluster>) {
        let on_screen = on_screen.map(|cluster| Cluster {
            was_on_screen: true,
            ..cluster
        });
        self.forget_home();
        self.row.retain(|cluster| !cluster.can_go());
        self.row.extend(earlier);
        self.earlier = self.row.len();
        self.row.extend(on_screen.into_iter().chain(later));
    }

    /// The position of the cluster that was on screen when it was saved, if the present one `stands_in_for` it.
    pub(crate) fn resume(&mut self, stands_in_for: impl Fn(&Recording) -> bool) -> Option<usize> {
        let is_due = |cluster: &Cluster| cluster.was_on_screen && stands_in_for(cluster.timeline.recording());
        let index = self.row.iter().rposition(is_due)?;
        self.shows_stand_in = true;
        Some(index)
    }

    /// Call this when the user acts, so that no saved cluster takes the place of the one on screen any more.
    pub(crate) fn keep_on_screen(&mut self) {
        self.shows_stand_in = false;
        for cluster in &mut self.row {
            cluster.was_on_screen = false;
        }
    }

    /// Call this when the user has gone another way. Redo then leads only to the clusters with their work.
    pub(crate) fn forget_later(&mut self) {
        let mut later = self.row.split_off(self.earlier);
        self.home_on_screen = None;
        for cluster in &mut later {
            cluster.home = None;
        }
        self.row.extend(later.into_iter().filter(|cluster| !cluster.can_go()));
    }

    /// Leaves nothing to redo. The later clusters with work become earlier ones.
    pub(crate) fn go_past_later(&mut self) {
        self.forget_later();
        self.earlier = self.row.len();
    }

    /// The position of the cluster that undo returns to.
    pub(crate) fn previous(&self) -> Option<usize> {
        self.earlier.checked_sub(1)
    }

    /// The position of the cluster that redo returns to.
    pub(crate) fn next(&self) -> Option<usize> {
        (self.earlier < self.row.len()).then_some(self.earlier)
    }

    /// The position of the nearest cluster with this history and this cursor.
    pub(crate) fn find(&self, recording: &Recording, cursor: Moment) -> Option<usize> {
        let matches = |&index: &usize| {
            let cluster = &self.row[index];
            cluster.cursor == cursor && cluster.timeline.recording() == recording
        };
        // Two saved clusters can differ only in their branches.
        let resumed = self.next().filter(|&index| self.row[index].was_on_screen);
        let nearest_first = (0..self.earlier).rev().chain(self.earlier..self.row.len());
        resumed.into_iter().chain(nearest_first).find(matches)
    }

    /// Hands the cluster at `index` to `show`, which returns the one that was on screen. The row keeps its order.
    pub(crate) fn go_to(&mut self, index: usize, show: impl FnOnce(Cluster) -> Cluster) {
        let mut cluster = self.row.remove(index);
        let goes_back = index < self.earlier;
        if goes_back {
            // The next redo must lead to the cluster that is being left.
            cluster.undo_stack.forget_undone();
        }
        let home = mem::replace(&mut self.home_on_screen, cluster.home.take());
        let left = Cluster { home, ..show(cluster) };
        if mem::take(&mut self.shows_stand_in) {
            self.earlier = index;
        } else if goes_back {
            self.row.insert(self.earlier - 1, left);
            self.earlier = index;
        } else {
            self.row.insert(self.earlier, left);
            self.earlier = index + 1;
        }
        self.free_distant();
    }

    /// Replays a piece of the cluster at `index`, if it has no checkpoints. Returns the time that it has reached and
    /// the time that it heads for, or `None` once it is back at its cursor.
    pub(crate) fn prepare(&mut self, index: usize) -> Option<[Instant; 2]> {
        let Cluster {
            timeline, cursor, end, ..
        } = &mut self.row[index];
        if timeline.end() < *end && !timeline.seek_in_pieces(*end) {
            return Some([timeline.world().now(), end.at]);
        }
        let has_arrived = timeline.moment() == *cursor || timeline.seek_in_pieces(*cursor);
        (!has_arrived).then(|| [timeline.world().now(), cursor.at])
    }

    /// The home and its position.
    pub(crate) fn home(&self) -> Option<(usize, &SavedHome)> {
        let mut earlier = self.row[..self.earlier].iter().enumerate().rev();
        earlier.find_map(|(index, cluster)| Some((index, cluster.home.as_ref()?)))
    }

    /// Makes the cluster at `index` the home. A later cluster moves to just before the one on screen.
    pub(crate) fn set_home(&mut self, index: usize, home: SavedHome) {
        self.forget_home();
        self.row[index].home = Some(home);
        if index >= self.earlier {
            self.row[self.earlier..=index].rotate_right(1);
            self.earlier += 1;
        }
    }

    pub(crate) fn forget_home(&mut self) {
        self.home_on_screen = None;
        for cluster in &mut self.row {
            cluster.home = None;
        }
    }

    fn free_distant(&mut self) {
        let nearby = self.earlier.saturating_sub(NEARBY_MAX)..self.earlier + NEARBY_MAX;
        for (index, cluster) in self.row.iter_mut().enumerate() {
            if !nearby.contains(&index) && cluster.timeline.moment().step > 0 {
                cluster.timeline.free_checkpoints();
            }
        }
    }
}

impl Cluster {
    pub(crate) fn new(timeline: Timeline, mut undo_stack: UndoStack, first_steps: FirstSteps) -> Cluster {
        undo_stack.begin();
        Cluster {
            cursor: timeline.moment(),
            end: timeline.end(),
            timeline,
            undo_stack,
            first_steps,
            home: None,
            was_on_screen: false,
            saved: OnceCell::new(),
        }
    }

    /// Moves the cursor and the end without simulating anything yet.
    pub(crate) fn at(self, cursor: Moment, end: Moment) -> Cluster {
        Cluster { cursor, end, ..self }
    }

    pub(crate) fn into_parts(mut self) -> (Timeline, UndoStack, FirstSteps) {
        if self.timeline.end() < self.end {
            self.timeline.seek(self.end);
        }
        if self.timeline.moment() != self.cursor {
            self.timeline.seek(self.cursor);
        }
        (self.timeline, self.undo_stack, self.first_steps)
    }

    fn saved(&self) -> &SavedCluster {
        self.saved.get_or_init(|| {
            let (moments, branches) = ([self.cursor, self.end], SavedBranch::all_of(&self.timeline));
            SavedCluster::new(&self.timeline, moments, branches, &self.undo_stack, &self.first_steps)
        })
    }

    fn can_go(&self) -> bool {
        !self.undo_stack.is_work && self.home.is_none()
    }
}
