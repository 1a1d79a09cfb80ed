//! Shows what the language can say about a clause's topic, when no rewording is sure to keep the author's meaning.
//!
//! One guess could say the opposite of what was meant. A topic therefore has several wordings, including opposites,
//! and the author chooses among them.

use std::cmp::Reverse;

use raft_core::NodeId;

use super::clause::Clause;
use super::draft::Words;
use super::{Grammar, idioms};
use crate::line::Line;

/// The words that indicate each topic, and its wordings. The first topic wins a tie, so narrow ones come first.
/// "S1", "S2", "c1", "x=1" and "3" stand for the author's own values.
#[rustfmt::skip]
const TOPICS: &[(&str, &str)] = &[
    // Instructions.
    ("note", "note on S1;note on S1, S2;note on the leader"),
    ("note", "note on S1: some text;note on the leader: some text"), // For a note that lacks its text too.
    ("look", "look at S1;look at entry 3;look at S1 and entries 1 to 3"),
    ("disk stall", "stall the disk of S1;unstall the disk of S1;erase the disk of S1;the disk of S1 takes 50 ms"),
    ("clock", "the clock of S1 runs 5% fast;the clock of S1 runs right;the clock of S1 jumps back by 1 s"),
    ("crash kill", "crash S1;crash S1, S2;crash every follower;crash the leader"),
    ("restart crashed", "restart S1;restart S1, S2;restart everybody;restart the crashed server"),
    ("pause resume", "pause S1;resume S1;pause S1 for 1 s"),
    ("partition isolate cut heal link network", "partition S1, S2 | the rest;isolate S1;cut S1 <-> S2;rejoin S1;heal"),
    ("add remove replace member learner voter", "add voter S1;add learner S1;remove S1;replace members by S1, S2"),
    ("drop delay message", "drop the next vote from S1;delay every message from S1 by 50 ms;leave messages alone"),
    ("write read", "write x=1 by c1;write x=1 to S1;read x by c1;read x locally from S1"),
    // Conditions.
    ("joint consensus change", "S1 is in joint consensus;S1 is not in joint consensus;the members are S1, S2"),
    ("quorum majority", "S1 can reach a majority;S1 cannot reach a majority;the members are S1, S2"),
    ("snapshot compacted", "S1 has a snapshot;S1 has no snapshot;S1 took a snapshot;S1 installed a snapshot"),
    ("disk", "S1 has entry 3 on disk;the disk of S1 is stalled;the disk of S1 is not stalled"),
    ("commit applied", "x=1 is committed;x=1 is not committed;S1 has committed 3;S1 applied x=1"),
    ("log", "S1 has log 1 1 2;S1 has no entries;S1 removed 3 entries;S1 has the log of S2;everybody has the same log"),
    ("entry", "S1 has entry 3;S1 lacks entry 3;S1 has 3 entries;S1 removed 3 entries;S1 rejected the entries of S2"),
    ("vote", "S1 voted for S2;S1 voted for nobody;S1 denied S2;S1 has 3 votes;the vote is split"),
    ("term", "S1 is in term 3;S1 is past term 3;S1 is not past term 3;S1 leads term 3"),
    ("member learner voter cluster", "S1 is a voter;S1 is a learner;S1 is no member;the members are S1, S2"),
    ("reach partition isolated", "S1 can reach S2;S1 cannot reach S2;S1 is isolated;S1 is not isolated"),
    ("client c1 told answer", "c1 was told x=1;c1 was told a value;c1 waits;c1 does not wait;c1 asked again"),
    ("value x=1 x", "S1 has x=1;S1 does not have x=1;S1 logged x=1;x=1 is committed"),
    ("leads election candidate", "S1 leads;S1 does not lead;nobody leads;S1 was elected;S1 became a candidate"),
];

impl Grammar<'_> {
    /// Valid lines on the clause's topic, beginning with those that share the most words with it. Empty if the clause
    /// has no known topic.
    pub(super) fn lines_on_topic(&self, clause: &Clause, words: &Words) -> Vec<String> {
        let values = self.values_of(clause);
        let mut best_shared = 0;
        let mut best_lines = Vec::new();
        for (keywords, wordings) in TOPICS {
            let shared = words.count_shared(&fill_in(keywords, &values));
            if shared <= best_shared {
                continue;
            }
            // The parser rejects the instructions where a condition belongs, and vice versa.
            let mut lines: Vec<String> = wordings
                .split(';')
                .filter_map(|wording| self.replace_clause(clause, &fill_in(wording, &values)))
                .collect();
            if !lines.is_empty() {
                lines.sort_by_key(|line| Reverse(words.count_shared(line)));
                best_shared = shared;
                best_lines = lines;
            }
        }
        best_lines
    }

    /// The placeholders in [`TOPICS`], each with what the author wrote. The first entry for a placeholder applies.
    fn values_of(&self, clause: &Clause) -> Vec<(&'static str, String)> {
        let source = (self.source)(&clause.text);
        let mut line = source.line();
        let mut values = Vec::new();
        let mut named = Vec::new();
        let mut servers = Vec::new();
        loop {
            let start = line;
            let placeholder = if line.optional(Line::key_value).is_some() {
                "x=1"
            } else if let Some(id) = line.optional(Line::server) {
                named.push(id);
                servers.push(line.written_since(&start).to_owned());
                continue;
            } else if line.optional(Line::client).is_some() {
                "c1"
            } else if line.optional(Line::index).is_some() {
                "3"
            } else if line.token().is_some() {
                continue;
            } else {
                break;
            };
            values.push((placeholder, line.written_since(&start).to_owned()));
        }

        // "everybody but S1" is about the servers that it does not name.
        if idioms::has_exception(&clause.text) {
            servers.clear();
        }
        let others = (1..).map(NodeId).filter(|id| !named.contains(id));
        let servers = servers.into_iter().chain(others.map(|id| format!("S{id}")));
        values.extend(["S1", "S2"].into_iter().zip(servers));
        values
    }
}

fn fill_in(wording: &str, values: &[(&str, String)]) -> String {
    let mut filled = String::new();
    for part in wording.split_inclusive([' ', ',']) {
        let (word, separator) = part.split_at(part.trim_end_matches([' ', ',']).len());
        let value = values.iter().find(|(placeholder, _)| *placeholder == word);
        filled.push_str(value.map_or(word, |(_, value)| value));
        filled.push_str(separator);
    }
    filled
}

#[cfg(test)]
mod tests {
    use playground_text::ServerNames;

    use super::TOPICS;
    use crate::Scenario;

    #[test]
    fn every_wording_is_valid() {
        let is_valid = |line: &str| {
            let text = format!("title: t\nthen: say: Look.\n{line}");
            Scenario::parse_without_suggestions(&text, ServerNames::default()).is_ok()
        };
        for wording in TOPICS.iter().flat_map(|(_, wordings)| wordings.split(';')) {
            let lines = [wording, &format!("expect {wording}"), &format!("{wording}: text")];
            assert!(lines.into_iter().any(is_valid), "{wording}");
        }
    }
}
