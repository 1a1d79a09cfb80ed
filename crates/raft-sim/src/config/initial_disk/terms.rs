//! Chooses current terms when only the servers' logs are given, as in exam questions.
//!
//! A server's last entry only gives a lower bound for its term, because the server may have voted in later elections.
//! The search first raises all unknown terms until Raft could have produced the logs, and then lowers them one by one.

use raft_core::{NodeId, Term};

use super::history::check_strictly;
use super::{InitialDisk, InitialDiskError};
use crate::Config;

impl Config {
    /// Chooses current terms for `servers` with which Raft could have reached the initial disks. The highest term is as
    /// low as possible, and no single term could be lower.
    ///
    /// # Errors
    ///
    /// Fails if no choice of terms explains the logs.
    pub fn choose_initial_terms(&mut self, servers: &[NodeId]) -> Result<(), InitialDiskError> {
        let last_entry_term =
            |config: &Config, server| config.initial_disk(server).map_or(Term(0), |disk| disk.last().term);
        let newest_term = self.initial_disks.iter().map(|disk| disk.last().term).max();
        let newest_term = newest_term.unwrap_or_default().min(InitialDisk::TERM_MAX);
        let mut raise_all = |term: Term| {
            for &server in servers {
                self.set_initial_term(server, term.max(last_entry_term(self, server)));
            }
            check_strictly(self).map(|()| term)
        };

        // Try the newest term in any log, and then the next term, whose leader could have replicated older entries
        // without leaving any of its own. Still higher terms would explain nothing more.
        let highest = raise_all(newest_term).or_else(|_| raise_all(newest_term.next().min(InitialDisk::TERM_MAX)))?;

        // Lower each term again, starting with the servers whose logs are oldest, because they were raised the most.
        let mut servers = servers.to_vec();
        servers.sort_by_key(|&server| last_entry_term(self, server));
        for server in servers {
            let terms: Vec<Term> = (last_entry_term(self, server).0..=highest.0).map(Term).collect();
            // If a term explains the logs, so does every higher term, which allows a binary search. Each probe
            // overwrites the server's term, so the result is set again afterward.
            let first_valid = terms.partition_point(|&term| {
                self.set_initial_term(server, term);
                check_strictly(self).is_err()
            });
            self.set_initial_term(server, terms[first_valid]);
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
