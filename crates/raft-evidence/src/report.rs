//! Describes a history that ended with a problem: its cluster, what the page says about it, and a link.

use playground_view::report::history;
use raft_sim::{Code, Moment, Recording};

use crate::campaign::FailedCampaign;
use crate::reproduce::{Counterexample, Goal};
use crate::script::replay;

/// The part of a link after the page's address. The page then shows this moment of the recording.
pub fn link(recording: &Recording, moment: Moment) -> String {
    let (_, world) = replay(recording, moment);
    let code = Code::new(recording.clone(), world.moment(), world.trace_hash());
    format!("#{}", code.encode())
}

/// The full report: the cluster, the contradiction, the events that led to it, and a link.
pub fn report(counterexample: &Counterexample) -> String {
    let commands = counterexample.recording.commands.len();
    let seconds = counterexample.moment.at.0 as f64 / 1e6;
    let cluster = describe_cluster(&counterexample.recording);
    let mut lines = history(&counterexample.recording, counterexample.moment);
    match counterexample.goal {
        Goal::Panics => lines.push("An assertion fails in the next step.".to_owned()),
        Goal::Outage(outage) => lines.push(format!("{} at {seconds:.6} s.", outage.describe())),
        Goal::WrongMembers(wrong) => lines.push(format!("{} at {seconds:.6} s.", wrong.describe())),
        _ => (),
    }
    let lines = lines.join("\n  ");
    let link = link(&counterexample.recording, counterexample.moment);
    format!("After {commands} commands and {seconds:.6} s, in a cluster of {cluster}:\n\n  {lines}\n\n  Link: {link}\n")
}

/// The report on a shrunk failure. If the failure could not be reproduced, only a link to the whole history.
pub fn of_failure(failure: &FailedCampaign, shrunk: Option<&Counterexample>) -> String {
    if let Some(counterexample) = shrunk {
        return report(counterexample);
    }
    format!(
        "Replaying the commands by time does not reproduce the failure, so the history was not shrunk.\n\n  Link: {}\n",
        link(&failure.recording, failure.moment)
    )
}

/// The size of the cluster, and the settings that differ from the defaults.
fn describe_cluster(recording: &Recording) -> String {
    let config = &recording.config;
    let raft = &config.raft;
    let mut parts = vec![format!("{} servers", config.servers)];
    let off = raft_core::Rule::ALL.iter().filter(|&&rule| !raft.rules.has(rule));
    parts.extend(off.map(|rule| format!("rule {} off", rule.id())));
    if raft.election_style != raft_core::ElectionStyle::Standard {
        parts.push("two-stage elections".to_owned());
    }
    let options = [
        (raft.pre_vote, "PreVote"),
        (raft.check_quorum, "CheckQuorum"),
        (raft.lease_drift_ppm_max.is_some(), "leases"),
    ];
    parts.extend(options.iter().filter(|(on, _)| *on).map(|(_, name)| (*name).to_owned()));
    if let Some(workload) = &config.workload {
        parts.push(format!("{} workload clients", workload.clients));
    }
    parts.push(format!("seed {}", recording.seed));
    parts.join(", ")
}

#[cfg(test)]
mod tests {
    use raft_core::NodeId;
    use raft_sim::{Command, Config, Instant};

    use super::*;
    use crate::campaign::Finding;
    use crate::script::{TimedHistory, play_through};
    use crate::shrink::shrink;

    #[test]
    fn a_failure_that_is_not_shrunk_has_its_link() {
        let script = TimedHistory {
            config: Config::default(),
            seed: 3,
            commands: vec![(Instant(200_000), Command::Crash { server: NodeId(1) })],
        };
        let (recording, world) = play_through(&script, Instant(900_000));
        let failure = FailedCampaign {
            seed: 3,
            recording,
            moment: world.moment(),
            problem: Finding::NoAnswer,
        };

        let goal = Goal::of(&failure.problem);
        let counterexample = shrink(&failure.recording, goal, failure.moment.at);
        assert!(counterexample.is_none(), "no client waits");

        let text = of_failure(&failure, counterexample.as_ref());
        let code = text.rsplit('#').next().expect("the last line is a link");
        let code = Code::decode(code.trim()).expect("which can be read");
        assert_eq!(code.recording, failure.recording);
        assert_eq!(code.moment, failure.moment);
    }

    #[test]
    fn a_report_has_the_words_of_the_page() {
        let example = raft_scenario::included::all().find(|example| example.name == "one-vote-per-term");
        let play = example.unwrap().scenario().play();
        let text = history(&play.recording, play.end).join("\n");
        for words in [
            "S3 voted for S2 in term 1. Without the rule against voting twice",
            "is violated:",
            "What led to it",
        ] {
            assert!(text.contains(words), "{words}: {text}");
        }
    }
}
