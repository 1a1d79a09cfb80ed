//! The properties that the simulator checks, and the texts about their violations.
//!
//! The simulator reports a violation as two [`Fact`]s that cannot both hold in a correct cluster, such as "S1 leads
//! term 3" and "S4 leads term 3". [`contradiction`] turns such a pair into a sentence.

use std::rc::Rc;

use playground_text::{Text, properties as words};
use raft_core::Rule;
use raft_sim::Fact;

use super::details::EventLine;

/// A safety or liveness property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Property {
    pub name: Text,
    pub meaning: Text,
    pub violation: Option<ViolationView>,
}

impl Property {
    /// Says that the property is violated, without a period.
    pub fn verdict(&self) -> Text {
        let stall = self.violation.as_ref().and_then(|violation| violation.stall.clone());
        stall.unwrap_or_else(|| words::is_violated(self.name.clone()))
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ViolationView {
    pub at_us: u64,
    /// The first event after which the property did not hold.
    pub event: u64,
    /// The two facts that contradict each other, in one sentence.
    pub facts: Text,
    /// See [`stall`].
    pub stall: Option<Text>,
    /// The answers to clients that the facts mention, oldest first, as far as they are still recorded.
    pub answers: Rc<[EventLine]>,
    /// The rules that were off when the violation happened.
    pub without: Rc<[Rule]>,
}

/// Something that happens in only some histories, such as a change of leader. These properties show how much of Raft a
/// history has exercised.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SometimesProperty {
    pub name: Text,
    pub meaning: Text,
    /// The event in which the property first held.
    pub event: Option<u64>,
}

pub fn name(property: raft_sim::Property) -> Text {
    let [name, _] = texts(property);
    name
}

/// What a property means, in a sentence.
pub fn says(property: raft_sim::Property) -> Text {
    let [_, meaning] = texts(property);
    meaning
}

/// Says that a liveness property is violated, and what has not happened. `None` for any other property.
pub fn stall(property: raft_sim::Property) -> Option<Text> {
    match property {
        raft_sim::Property::LeaderEmerges => Some(words::no_leader_emerges()),
        raft_sim::Property::LogsAgree => Some(words::logs_never_agree()),
        _ => None,
    }
}

/// A property's name and meaning.
fn texts(property: raft_sim::Property) -> [Text; 2] {
    use raft_sim::Property;
    match property {
        Property::ElectionSafety => [words::election_safety(), words::election_safety_says()],
        Property::LeaderAppendOnly => [words::leader_append_only(), words::leader_append_only_says()],
        Property::LogMatching => [words::log_matching(), words::log_matching_says()],
        Property::LeaderCompleteness => [words::leader_completeness(), words::leader_completeness_says()],
        Property::StateMachineSafety => [words::state_machine_safety(), words::state_machine_safety_says()],
        Property::Linearizability => [words::linearizability(), words::linearizability_says()],
        Property::Durability => [words::durability(), words::durability_says()],
        Property::LeaderEmerges => [words::leader_emerges(), words::leader_emerges_says()],
        Property::LogsAgree => [words::logs_agree(), words::logs_agree_says()],
        Property::LeaderElected => [words::leader_elected(), words::leader_elected_says()],
        Property::LeaderReplaced => [words::leader_replaced(), words::leader_replaced_says()],
        Property::WriteCommitted => [words::write_committed(), words::write_committed_says()],
        Property::RetryAnswered => [words::retry_answered(), words::retry_answered_says()],
        Property::SnapshotInstalled => [words::snapshot_installed(), words::snapshot_installed_says()],
        Property::MembersChanged => [words::members_changed(), words::members_changed_says()],
    }
}

/// States two contradictory facts in one sentence. Three kinds of pair have their own wording, and any other pair is
/// joined with "but".
pub fn contradiction(facts: [Fact; 2]) -> Text {
    match facts {
        // Two leaders in one term.
        [
            Fact::Leads { server: one, term },
            Fact::Leads {
                server: other,
                term: other_term,
            },
        ] if term == other_term => words::two_leaders(one.0, other.0, term.0),
        // Two logs have an entry with the same index and term. The terms before it agree too, so the difference must be
        // in its content.
        [
            Fact::Has {
                server: one,
                index,
                term,
                previous_term,
            },
            Fact::Has {
                server: other,
                previous_term: other_previous_term,
                ..
            },
        ] if previous_term == other_previous_term => words::different_contents(one.0, other.0, index.0, term.0),
        // A client got an answer that the other fact rules out.
        [evidence, Fact::Returned { client, serial, .. }] => not_linearizable(evidence, client.0, serial.0),
        [one, other] => words::contradiction(describe_fact(one), describe_fact(other)),
    }
}

/// Explains how `evidence` contradicts the answer to a client's request number `serial`.
fn not_linearizable(evidence: Fact, client: u64, serial: u64) -> Text {
    match evidence {
        // An earlier answer says otherwise.
        Fact::ToldBefore {
            client: other_client,
            serial: other_serial,
        } => words::told_otherwise(client, serial, other_client.0, other_serial.0),
        // Another compare-and-set replaced the same value.
        Fact::Rival {
            client: other_client,
            serial: other_serial,
        } => words::rival(client, serial, other_client.0, other_serial.0),
        // The compare-and-set supposedly failed, but another request saw its value.
        Fact::Saw {
            client: other_client,
            serial: other_serial,
        } => words::seen_by(client, serial, other_client.0, other_serial.0),
        _ => words::unexplained(client, serial),
    }
}

/// States one fact as a clause.
fn describe_fact(fact: Fact) -> Text {
    match fact {
        Fact::Leads { server, term } => words::leads(server.0, term.0),
        Fact::Rewrote {
            server,
            index,
            last_index,
            ..
        } => words::rewrote(server.0, index.0, last_index.0),
        Fact::Has {
            server,
            index,
            term,
            previous_term,
        } => words::has_entry(server.0, index.0, term.0, previous_term.0),
        Fact::Committed { index, term, in_term } => words::committed(index.0, term.0, in_term.0),
        Fact::Lacks {
            server,
            leads_term,
            index,
        } => words::lacks(server.0, leads_term.0, index.0),
        Fact::Applied { server, index, term } => words::applied(server.0, index.0, term.0),
        Fact::Told { client, serial, index } => words::told(client.0, serial.0, index.0),
        Fact::Returned { client, serial, .. }
        | Fact::ToldBefore { client, serial }
        | Fact::Rival { client, serial }
        | Fact::Saw { client, serial } => words::answered(client.0, serial.0),
        Fact::NeverSo => words::no_write_explains(),
        Fact::Works { since } => words::works_since(since.0),
        Fact::NobodyLeads => words::no_common_leader(),
        Fact::Behind { server, applied, of } => words::behind(server.0, applied.0, of.0),
    }
}

#[cfg(test)]
mod tests {
    use playground_text::Lang;
    use raft_core::{Index, NodeId, Term};
    use raft_sim::{ClientId, Instant, Serial};

    use super::*;

    fn check(facts: [Fact; 2], en: &str, zh: &str) {
        assert_eq!(contradiction(facts).sentence(Lang::En), en);
        assert_eq!(contradiction(facts).sentence(Lang::Zh), zh);
    }

    fn snake_case(camel_case: &str) -> String {
        let mut result = String::new();
        for letter in camel_case.chars() {
            if letter.is_uppercase() && !result.is_empty() {
                result.push('_');
            }
            result.push(letter.to_ascii_lowercase());
        }
        result
    }

    /// Catches a mixed-up row in `texts`: `LogMatching` must use `log_matching` and `log_matching_says`.
    #[test]
    fn property_texts_are_named_after_the_property() {
        for &property in raft_sim::Property::ALL {
            let expected = snake_case(&format!("{property:?}"));
            assert_eq!(name(property).name(), expected);
            assert_eq!(says(property).name(), expected + "_says");
        }
    }

    #[test]
    fn describes_two_leaders_of_one_term() {
        let leads = |server| Fact::Leads {
            server: NodeId(server),
            term: Term(3),
        };
        check(
            [leads(1), leads(4)],
            "S1 and S4 were both elected leader of term 3.",
            "S1 和 S4 都成了任期 3 的 Leader。",
        );
    }

    #[test]
    fn describes_entries_with_different_contents() {
        let has = |server| Fact::Has {
            server: NodeId(server),
            index: Index(5),
            term: Term(2),
            previous_term: Term(2),
        };
        check(
            [has(5), has(1)],
            "S5 and S1 both have an entry 5 from term 2, but the contents differ.",
            "S5 和 S1 的条目 5 都属于任期 2，内容却不同。",
        );
    }

    #[test]
    fn describes_a_leader_that_lacks_a_committed_entry() {
        let committed = Fact::Committed {
            index: Index(7),
            term: Term(2),
            in_term: Term(4),
        };
        let lacks = Fact::Lacks {
            server: NodeId(5),
            leads_term: Term(6),
            index: Index(7),
        };
        check(
            [committed, lacks],
            "Entry 7 from term 2 was committed in term 4, but S5, the leader of term 6, does not have \
             committed entry 7.",
            "任期 2 的条目 7 已在任期 4 提交；但是，任期 6 的 Leader S5 缺少已提交的条目 7。",
        );
    }

    #[test]
    fn describes_an_answer_that_no_write_explains() {
        let returned = Fact::Returned {
            client: ClientId(1),
            serial: Serial(4),
            from: NodeId(2),
        };
        check(
            [Fact::NeverSo, returned],
            "No write explains the reply to client 1’s request 4.",
            "没有任何写入能解释客户端 1 的请求 4 得到的响应。",
        );
    }

    #[test]
    fn describes_a_working_cluster_without_a_leader() {
        let works = Fact::Works {
            since: Instant(2_500_000),
        };
        check(
            [works, Fact::NobodyLeads],
            "Everything has been working since 2.500 s, but there is no leader that all servers follow.",
            "自第 2.500 秒起一切正常；但是，还没有一个所有节点都跟随的 Leader。",
        );
    }
}
