//! A script can call a client by its label, unless that word already means something else.

use raft_scenario::{Scenario, Task, without_solution};

use crate::support::{HEAD, parse_error};

/// The triggers and actions, without their text.
fn meaning(header: &str, script: &str) -> String {
    let scenario = Scenario::parse(&format!("{HEAD}{header}\n{script}")).unwrap_or_else(|error| panic!("{error}"));
    let blocks = scenario.script.into_iter().map(|block| {
        let actions: Vec<_> = block.actions.into_iter().map(|(.., action)| action).collect();
        (block.when, actions)
    });
    format!("{:?}", blocks.collect::<Vec<_>>())
}

#[test]
fn a_label_stands_for_its_client() {
    let script = "then: write x=1 by _; drop the next request from _; _ gives up
when _ was told x=1 and _ does not wait: note on _: done";
    for name in ["app", "order service", "web-1", "reader", "B", "订单服务"] {
        let header = format!("labels: vote = Ballot, c2 = {name}\nnames: db-1, db-2\nshow: sequence");
        let [named, numbered] = [name, "c2"].map(|client| meaning(&header, &script.replace('_', client)));
        assert_eq!(named, numbered, "{name}");
    }
}

#[test]
fn a_label_never_takes_over_another_meaning() {
    for (name, script) in [
        ("leader", "when leader waits"),
        ("db-1", "then: drop every message from db-1"),
        ("request", "when request from c1 is in flight"),
        ("A", "when a vote is in flight and a follower waits"),
        ("c2", "then: write x=1 by c2"),
        ("operator", "then: note on operator: ready"),
    ] {
        let header = "names: db-1\nshow: sequence";
        let labeled = format!("{header}\nlabels: c1 = {name}");
        assert_eq!(meaning(&labeled, script), meaning(header, script), "{name}");
    }
    assert_ne!(
        parse_error("labels: c1 = app, c2 = app\nthen: write x=1 by app"),
        "no error"
    );
}

#[test]
fn a_goal_and_homework_keep_the_label_that_they_need() {
    let script = |client| {
        format!(
            "title: t\nlabels: c1 = app\ngoal: {client} was told v=1.0\nmay: write\n\
             then: say: Go.\nsolution: write v=1.0"
        )
    };
    let homework = without_solution(&script("app")).unwrap();
    let task = Scenario::parse(&homework).unwrap().play().stops.remove(0).task;
    assert_eq!(
        Task::parse(&task.source).unwrap().goals[0].conditions,
        task.goals[0].conditions
    );
    assert!(!without_solution(&script("c1")).unwrap().contains("labels"));
}
