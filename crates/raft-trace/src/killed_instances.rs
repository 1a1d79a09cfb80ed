//! Finds the lines that killed servers wrote.
//!
//! The tests of 6.5840 cannot stop a server. They cut it off, and start another instance with the same name. The old one
//! can still time out: it then writes a candidacy with the log and the commit index that it had.

use crate::history::{Role, ServerId};
use crate::statement::{Stated, Statements};

/// So many earlier instances of each server are remembered.
const KILLED_MAX: usize = 16;
/// A candidacy is compared with so many lines that its server writes next.
const AHEAD_MAX: usize = 16;

/// For each record, whether it continues a killed instance and contradicts the running one.
pub(crate) fn find(from: &Statements) -> Vec<bool> {
    let mut is_stray = vec![false; from.records.len()];
    let mut by_server = vec![Vec::new(); from.servers.len()];
    for (place, record) in from.records.iter().enumerate() {
        by_server[usize::from(record.server.0)].push(place);
    }
    for (server, records) in (0..).map(ServerId).zip(by_server) {
        let mut running = Stated::default();
        let mut killed: Vec<Stated> = Vec::new();
        for (place, &record) in records.iter().enumerate() {
            let line = from.stated(record);
            if line.starts {
                killed.truncate(KILLED_MAX - 1);
                killed.insert(0, std::mem::take(&mut running));
            }
            running.stops |= line.stops;
            if !is_whole(&line) {
                continue;
            }
            if line.role == Some(Role::Candidate) && !line.starts && !killed.is_empty() {
                let later = records[place + 1..]
                    .iter()
                    .take(AHEAD_MAX)
                    .map(|&next| from.stated(next));
                let later: Vec<Stated> = later.take_while(|next| !next.starts).filter(is_whole).collect();
                let next = later
                    .iter()
                    .find(|next| next.role != line.role || goes_back(&line, next));
                let has_other_log = is_whole(&running) && !have_same_log(from, &running, &line);
                let cannot_be_running =
                    has_other_log || goes_back(&running, &line) || next.is_some_and(|next| goes_back(&line, next));
                let votes_twice = later.iter().chain([&running]).any(|other| {
                    let is_follower = other.term == line.term && other.role == Some(Role::Follower);
                    is_follower && other.vote.flatten().is_some_and(|vote| vote != server)
                });
                let is_odd = votes_twice || running.role == Some(Role::Leader);
                is_stray[record] = killed.iter().any(|old| {
                    let continues =
                        old.commit == line.commit && old.term <= line.term && have_same_log(from, old, &line);
                    // An instance that has announced its end is no excuse for what a bug could explain too.
                    let times_out = !old.stops && old.term.map(|term| term + 1) == line.term;
                    continues && (cannot_be_running || is_odd && times_out)
                });
            }
            if !is_stray[record] {
                running = line;
            }
        }
    }
    is_stray
}

/// Only a line with the whole state tells one instance from another.
fn is_whole(line: &Stated) -> bool {
    line.term.is_some() && line.commit.is_some() && line.log.is_some()
}

fn goes_back(earlier: &Stated, later: &Stated) -> bool {
    later.term < earlier.term || later.commit < earlier.commit
}

fn have_same_log(from: &Statements, one: &Stated, other: &Stated) -> bool {
    let log = |line: &Stated| line.log.map(|log| (log.after, from.items_of(log)));
    log(one) == log(other)
}
