//! Splits a line into *facts*: claims that name only one server, client or value in each of their arguments.
//!
//! “S2 and S3 append x=1 and y=2” makes four. “C1 and C2 send x=1 and y=2” makes two, because a reader pairs each
//! client with its own request.

use playground_text::{Arg, Text, beats, story};
use raft_sim::Config;

use crate::claims::claim::Claim;

/// At least `needed` of the facts must be true. Only “4 other servers” leaves a choice.
pub(super) struct Requirement {
    pub(super) facts: Vec<Claim>,
    pub(super) needed: usize,
}

pub(super) fn requirements(line: &Text) -> Vec<Requirement> {
    clauses(line).into_iter().flat_map(split).collect()
}

/// The statements of a line, each of which one step can make true.
fn clauses(line: &Text) -> Vec<Claim> {
    let claim = Claim::of(line);
    let list = |name| claim.list(name).to_vec();
    match line.name() {
        "rule_is_off" => clauses(claim.text("clause")),
        "and_violated" => [claim.text("line"), &beats::violated(claim.text("property").clone())]
            .map(clauses)
            .concat(),
        // These are about the server of the line that they extend.
        "and_two_leaders" | "and_deletes" | "and_retried" => {
            let mut clauses = clauses(claim.text("line"));
            let mut addition = claim.clone();
            addition.args[0] = ("who", clauses[0].list("who").to_vec().into());
            clauses.push(addition);
            clauses
        }
        "writes_and_commits" => [
            &beats::writes(list("who"), list("things"), list("whom")),
            &beats::replicates_and_commits(list("whom"), list("things")),
        ]
        .map(clauses)
        .concat(),
        "and_then" => [claim.text("line"), claim.text("next")].map(clauses).concat(),
        "reboots" => [&beats::crashes(list("who")), &beats::restarts(list("who"))]
            .map(clauses)
            .concat(),
        "link_takes_both_ways" => [("who", "whom"), ("whom", "who")]
            .map(|(from, to)| Claim::of(&beats::link_takes(list(from), list(to), claim.text("time").clone())))
            .into(),
        "link_fails_both_ways" => [("who", "whom"), ("whom", "who")]
            .map(|(from, to)| Claim::of(&beats::link_fails(list(from), list(to), claim.text("fault").clone())))
            .into(),
        "writes_and_confirms" => [
            &beats::writes(list("who"), list("things"), list("whom")),
            &beats::replicates_and_confirms(list("whom"), list("things")),
        ]
        .map(clauses)
        .concat(),
        "replicates_and_confirms" => {
            let mut clauses = clauses(&beats::replicates_and_commits(list("who"), list("things")));
            clauses.push(claim);
            clauses
        }
        "replicates_and_commits" => vec![Claim::of(&beats::appends(list("who"), list("things"))), claim],
        _ => vec![claim],
    }
}

fn split(claim: Claim) -> Vec<Requirement> {
    let mut lists = claim.args.iter().filter_map(|(name, arg)| match arg {
        Arg::List(items) => Some((*name, items)),
        _ => None,
    });
    let Some((name, items)) = lists.next() else {
        return vec![Requirement {
            facts: vec![claim],
            needed: 1,
        }];
    };
    assert!(!items.is_empty(), "{claim:?} has an empty list");
    let requests = lists.find(|(name, things)| *name == "things" && things.len() == items.len());

    let mut requirements = Vec::new();
    for (nth, item) in items.iter().enumerate() {
        let mut single = claim.with(name, item.clone());
        if let ("client", Some((_, requests))) = (item.name(), requests) {
            single = single.with("things", requests[nth].clone());
        }
        for mut requirement in split(single) {
            if item.name() == "other_servers" {
                let servers = (1..=Config::SERVERS_MAX).map(story::server);
                let unnamed = servers.filter(|server| !items.contains(server));
                requirement = Requirement {
                    facts: unnamed.map(|server| requirement.facts[0].with(name, server)).collect(),
                    needed: Claim::of(item).number("count") as usize,
                };
            }
            requirements.push(requirement);
        }
    }
    requirements
}
