//! Splits a trace file into runs. A *run* is the life of one cluster, usually one test, and a *record* is one parsed
//! line.
//!
//! Usually a *marker* line announces each run, such as Go's `=== RUN TestElection`. Parallel tests interleave their
//! output, and `=== CONT TestElection` switches back to an earlier run. [`RunMarkers`] collects the markers while the
//! file is read, and [`split`] then assigns the records to their runs. In a file without markers, a run begins where
//! all servers start again and have forgotten everything.
//!
//! The tests of MIT's course 6.5840 "kill" a server by disconnecting it. Such a server keeps timing out and logging its
//! candidacies, even during later tests, under the same name as its replacement. Those records are left out.

mod unmarked;

use crate::history::Role;
use crate::killed_instances;
use crate::statement::{ReportedState, Statements};

/// The records that belong to one run.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct RunLines {
    pub(crate) records: Vec<u32>,
    pub(crate) name: Option<String>,
    /// The run's first line, if it was inferred from servers losing their state.
    pub(crate) guessed_at: Option<u32>,
    /// The first line that is left out because a killed server wrote it.
    pub(crate) killed_instance_line: Option<u32>,
}

/// The runs that a file announces.
#[derive(Debug, Default)]
pub(crate) struct RunMarkers {
    runs: Vec<MarkedRun>,
    /// Each switch between runs, in the order of the file.
    switches: Vec<RunSwitch>,
    /// The total length of the runs' names.
    name_bytes: usize,
}

#[derive(Debug)]
struct MarkedRun {
    name: String,
    has_ended: bool,
}

/// From `record` until the next switch, the records belong to `run`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RunSwitch {
    pub(crate) record: usize,
    pub(crate) run: usize,
}

impl RunMarkers {
    /// Begins a new run at this record, even if an earlier run has the same name.
    pub(crate) fn begin(&mut self, record: usize, name: &str) {
        self.switches.push(RunSwitch {
            record,
            run: self.runs.len(),
        });
        self.runs.push(MarkedRun {
            name: name.to_string(),
            has_ended: false,
        });
        self.name_bytes += name.len();
    }

    pub(crate) fn count(&self) -> usize {
        self.runs.len()
    }

    /// The approximate size in memory.
    pub(crate) fn memory_bytes(&self) -> usize {
        size_of_val(&*self.switches) + self.name_bytes
    }

    /// Continues the last run of this name, or begins it.
    pub(crate) fn resume(&mut self, record: usize, name: &str) {
        match self.find_by_name(name) {
            Some(run) => self.switch_to(record, run),
            None => self.begin(record, name),
        }
    }

    /// Continues the run with this index, if there is one.
    pub(crate) fn switch_to(&mut self, record: usize, run: usize) {
        if run < self.runs.len() && self.current() != Some(run) {
            self.switches.push(RunSwitch { record, run });
        }
    }

    pub(crate) fn switches(&self) -> &[RunSwitch] {
        &self.switches
    }

    pub(crate) fn name(&self, run: usize) -> &str {
        &self.runs[run].name
    }

    pub(crate) fn end(&mut self, name: &str) {
        if let Some(run) = self.find_by_name(name) {
            self.runs[run].has_ended = true;
        }
    }

    pub(crate) fn current(&self) -> Option<usize> {
        self.switches.last().map(|switch| switch.run)
    }

    /// Whether the current run has ended.
    pub(crate) fn has_ended(&self) -> bool {
        self.current().is_some_and(|run| self.runs[run].has_ended)
    }

    fn find_by_name(&self, name: &str) -> Option<usize> {
        self.runs.iter().rposition(|run| run.name == name)
    }
}

/// Assigns each record to a run, by the markers or else by guessing. Leaves out the records of killed servers.
pub(crate) fn split(statements: &Statements, marks: &RunMarkers) -> Vec<RunLines> {
    let mut switches = marks.switches.clone();
    let records = &statements.records;
    // Look for killed instances only if the runs are sequential: interleaved tests have live servers of the same name.
    let is_from_killed = if switches.is_sorted_by_key(|switch| switch.run) {
        killed_instances::find(statements)
    } else {
        vec![false; records.len()]
    };

    // The first part holds the records before the first run marker.
    let mut parts = vec![RunLines::default()];
    parts.extend(marks.runs.iter().map(|run| RunLines {
        name: Some(run.name.clone()),
        ..RunLines::default()
    }));
    if switches.is_empty() {
        let starts = unmarked::run_starts(statements, &is_from_killed);
        for (run, first) in starts.into_iter().enumerate() {
            switches.push(RunSwitch { record: first, run });
            parts.push(RunLines {
                guessed_at: Some(records[first].line),
                ..RunLines::default()
            });
        }
    }

    assign_records(statements, switches, &is_from_killed, &mut parts);

    // A test without events is not a run, and a 6.5840 test is announced twice: by Go, and by itself.
    parts.retain(|part| !part.records.is_empty());
    parts
}

/// Adds each record to the part that is current at its position, unless a killed server wrote it. Run `n` is part
/// `n + 1`, because part 0 holds the records before the first switch.
fn assign_records(statements: &Statements, switches: Vec<RunSwitch>, is_from_killed: &[bool], parts: &mut [RunLines]) {
    let mut switches = switches.into_iter().peekable();
    let mut part: usize = 0;
    let mut leftovers = LeftoverServers {
        last_live_part: vec![None; statements.servers.len()],
        has_new_cluster: vec![false; parts.len()],
    };
    for (position, record) in statements.records.iter().enumerate() {
        while let Some(RunSwitch { run, .. }) = switches.next_if(|switch| switch.record <= position) {
            part = run + 1;
        }

        let server = usize::from(record.server.0);
        leftovers.observe(server, part, &statements.reported(position));
        if is_from_killed[position] || leftovers.is_left_over(server, part) {
            parts[part].killed_instance_line.get_or_insert(record.line);
        } else {
            parts[part].records.push(position as u32);
        }
    }
}

/// Recognizes servers from an earlier test that are still campaigning during a later one.
struct LeftoverServers {
    /// For each server, the latest part in which it has started or done anything but campaign. `None` until the server
    /// reports a start.
    last_live_part: Vec<Option<usize>>,
    /// For each part, whether any server has started in term 0 so far.
    has_new_cluster: Vec<bool>,
}

impl LeftoverServers {
    fn observe(&mut self, server: usize, part: usize, line: &ReportedState) {
        self.has_new_cluster[part] |= line.starts && line.term == Some(0);

        let last_live = self.last_live_part[server];
        let has_started_before = last_live.is_some();
        let is_campaigning = line.role == Some(Role::Candidate);
        if line.starts || (has_started_before && !is_campaigning) {
            self.last_live_part[server] = last_live.max(Some(part));
        }
    }

    /// Whether this part has started a new cluster that the server has not joined.
    fn is_left_over(&self, server: usize, part: usize) -> bool {
        self.has_new_cluster[part] && self.last_live_part[server].is_some_and(|last_live| last_live < part)
    }
}
