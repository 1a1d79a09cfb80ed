//! Runs the model checker within a bound: a small cluster with limits on its timeouts, crashes and requests.

use std::thread;
use std::time::{Duration, Instant as Clock};

use stateright::{Checker, Expectation, HasDiscoveries, Model, Property};

use super::bound::Bound;
use super::counterexample;
use super::model::ClusterModel;

/// The result of a run.
#[derive(Clone, Debug)]
pub struct Exploration {
    pub explored: Explored,
    /// The violated properties, each with the steps that lead to the violation and a description.
    pub violated: Vec<(&'static str, Vec<String>)>,
    /// The properties that hold in all explored states.
    pub held: Vec<&'static str>,
    /// The examples that were seen. An example is a situation that must be reachable, such as "a server leads".
    pub seen: Vec<&'static str>,
    /// The examples that were not seen.
    pub missed: Vec<&'static str>,
}

impl Exploration {
    /// Whether no property is violated and all examples were seen.
    pub fn holds(&self) -> bool {
        self.violated.is_empty() && self.missed.is_empty()
    }
}

/// The size of the explored part.
#[derive(Clone, Copy, Debug)]
pub struct Explored {
    /// Different states.
    pub states: usize,
    /// Transitions between states.
    pub steps: usize,
    /// The longest path.
    pub depth: usize,
    /// The elapsed time.
    pub took: Duration,
}

/// How to explore the states.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchOrder {
    /// All states, depth first, on two threads: this takes the least memory.
    Everything,
    /// Breadth first until this property is violated: this finds the shortest path.
    ShortestViolation(&'static str),
    /// Breadth first, up to this many steps.
    Steps(usize),
}

/// Explores a bound. Calls `on_progress` with the progress every few seconds.
pub fn run(bound: &Bound, search: SearchOrder, on_progress: &mut dyn FnMut(&Explored)) -> Exploration {
    let checker = ClusterModel::new(bound.clone()).checker();
    match search {
        SearchOrder::Everything => wait_for_checker(checker.threads(2).spawn_dfs(), on_progress),
        SearchOrder::ShortestViolation(property) => {
            let violated = HasDiscoveries::AllOf([property].into());
            wait_for_checker(checker.finish_when(violated).spawn_bfs(), on_progress)
        }
        // A path of `steps` steps has `steps + 1` states, and the checker's limit on states is exclusive.
        SearchOrder::Steps(steps) => wait_for_checker(checker.target_max_depth(steps + 2).spawn_bfs(), on_progress),
    }
}

fn wait_for_checker(mut checker: impl Checker<ClusterModel>, on_progress: &mut dyn FnMut(&Explored)) -> Exploration {
    const PAUSE: Duration = Duration::from_millis(5);
    const BETWEEN_REPORTS: Duration = Duration::from_secs(10);
    let started = Clock::now();
    let handles = checker.handles();
    let mut reported = started;
    while !handles.iter().all(thread::JoinHandle::is_finished) {
        thread::sleep(PAUSE);
        if reported.elapsed() >= BETWEEN_REPORTS {
            reported = Clock::now();
            on_progress(&measure_progress(&checker, started));
        }
    }
    for handle in handles {
        handle.join().expect("no node and no property panics");
    }
    collect_results(&checker, started)
}

fn measure_progress(checker: &impl Checker<ClusterModel>, started: Clock) -> Explored {
    Explored {
        states: checker.unique_state_count(),
        steps: checker.state_count(),
        depth: checker.max_depth(),
        took: started.elapsed(),
    }
}

fn collect_results(checker: &impl Checker<ClusterModel>, started: Clock) -> Exploration {
    let explored = measure_progress(checker, started);
    let cluster = checker.model();
    let mut found = checker.discoveries();
    let mut outcome = Exploration {
        explored,
        violated: Vec::new(),
        held: Vec::new(),
        seen: Vec::new(),
        missed: Vec::new(),
    };
    for Property { name, expectation, .. } in cluster.properties() {
        match (expectation, found.remove(name)) {
            (Expectation::Sometimes, None) => outcome.missed.push(name),
            (Expectation::Sometimes, Some(_)) => outcome.seen.push(name),
            (_, None) => outcome.held.push(name),
            (_, Some(path)) => outcome
                .violated
                .push((name, counterexample::describe(cluster, name, path))),
        }
    }
    outcome
}
