//! Chooses current terms when only the servers' logs are given, as in exam questions.

use raft_core::{NodeId, Term};

use super::history::check_strictly;
use super::{InitialDisk, InitialDiskError};
use crate::Config;

impl Config {
    /// Gives the `open` servers terms with which Raft could have reached the initial disks. The highest term is as low
    /// as possible, and none of the others could be lower either.
    ///
    /// # Errors
    ///
    /// Fails if no choice of terms explains the logs.
    pub fn choose_initial_terms(&mut self, open: &[NodeId]) -> Result<(), InitialDiskError> {
        let least = |config: &Config, server| config.initial_disk(server).map_or(Term(0), |disk| disk.last().term);
        let last = self.initial_disks.iter().map(|disk| disk.last().term).max();
        let last = last.unwrap_or_default().min(InitialDisk::TERM_MAX);
        let mut raise_all = |term: Term| {
            for &server in open {
                self.set_initial_term(server, term.max(least(self, server)));
            }
            check_strictly(self).map(|()| term)
        };
        // A later leader can have copied older entries without leaving any of its own. One such term explains as much
        // as any number of them.
        let highest = raise_all(last).or_else(|_| raise_all(last.next().min(InitialDisk::TERM_MAX)))?;
        // The servers that are furthest behind come first, because they would have to be raised the most.
        let mut open = open.to_vec();
        open.sort_by_key(|&server| least(self, server));
        for server in open {
            let terms: Vec<Term> = (least(self, server).0..=highest.0).map(Term).collect();
            // If a term explains the logs, so does every higher term, which allows a binary search.
            let lowest = terms.partition_point(|&term| {
                self.set_initial_term(server, term);
                check_strictly(self).is_err()
            });
            self.set_initial_term(server, terms[lowest]);
        }
        self.initial_disks.sort_by_key(|disk| disk.server);
        Ok(())
    }

    fn set_initial_term(&mut self, server: NodeId, term: Term) {
        match self.initial_disks.iter_mut().find(|disk| disk.server == server) {
            Some(disk) => disk.term = term,
            None => self.initial_disks.push(InitialDisk {
                term,
                ..InitialDisk::new(server, Vec::new())
            }),
        }
    }
}
