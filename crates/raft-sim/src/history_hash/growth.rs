//! What is added later changes no hash of an old link.

use raft_core::{Rule, Rules, Settings};

use super::TraceHash;
use super::table::{Hashed, fields};
use crate::{Code, Property, Timeline};

/// Recordings in which properties are violated. A build without [`Property::AddedLater`] has written their hashes.
const VIOLATIONS: &str = include_str!("../../tests/violations.txt");

#[test]
fn another_property() {
    assert_eq!(Property::ALL[0], Property::AddedLater, "all others have moved");
    for line in VIOLATIONS.lines() {
        let (hash, code) = line.split_once(' ').expect("a hash and a code");
        let code = Code::decode(code).expect("what has been encoded can be decoded");
        let mut timeline = Timeline::replay(code.recording);
        timeline.seek(code.moment);
        let world = timeline.world();
        let violations = world.properties().expect("they are checked").violations();
        assert!(violations.count() > 0, "the hash contains a property: {line}");
        assert_eq!(world.trace_hash().to_string(), hash, "{line}");
    }
}

fn hash(part: &impl Hashed) -> TraceHash {
    let mut hash = TraceHash::default();
    part.add_to(&mut hash);
    hash
}

#[test]
fn another_rule() {
    for rules in [Rules::ALL, Rules::ALL.without(Rule::Majority)] {
        let hash_with = |added: Option<(u64, bool)>| {
            let known = Rule::ALL.iter().map(|&rule| (rule.number(), rules.has(rule)));
            let mut hash = TraceHash::default();
            hash.rules(added.into_iter().chain(known));
            hash
        };
        let next = Rule::ALL.len() as u64;
        assert_eq!(hash_with(None), hash(&rules));
        assert_eq!(hash_with(Some((next, true))), hash(&rules));
        assert_ne!(hash_with(Some((next, false))), hash(&rules));
    }
}

#[test]
fn another_setting() {
    struct More {
        settings: Settings,
        added: u64,
    }
    fields!(More { settings, added unless 7 });

    let hash_with = |added| {
        hash(&More {
            settings: Settings::default(),
            added,
        })
    };
    assert_eq!(hash_with(7), hash(&Settings::default()));
    assert_ne!(hash_with(8), hash(&Settings::default()));
}
