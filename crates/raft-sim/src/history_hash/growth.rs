//! Tests that adding a property, a rule or a setting does not change the trace hash, the fingerprint of a history that
//! existing links contain.

use raft_core::{Rule, Rules, Settings};

use super::TraceHash;
use super::table::{Hashed, fields};
use crate::{Code, Property, Timeline};

/// Recordings that violate properties. Their hashes come from a build without [`Property::AddedLater`].
const VIOLATIONS: &str = include_str!("../../tests/violations.txt");

#[test]
fn adding_a_property_keeps_old_hashes() {
    // Test builds have an extra property at the front of the enum, which shifts every other discriminant.
    assert_eq!(Property::ALL[0], Property::AddedLater, "shifts all the others");
    for line in VIOLATIONS.lines() {
        let (hash, code) = line.split_once(' ').expect("a hash and a code");
        let code = Code::decode(code).expect("a valid code");
        let mut timeline = Timeline::replay(code.recording);
        timeline.seek(code.moment);
        let world = timeline.world();
        let violations = world.properties().expect("properties are checked").violations();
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
fn adding_a_rule_keeps_old_hashes() {
    for rules in [Rules::ALL, Rules::ALL.without(Rule::Majority)] {
        // Hashes the rules together with an imaginary new one, given as its number and whether it is on.
        let hash_with = |added: Option<(u64, bool)>| {
            let known = Rule::ALL.iter().map(|&rule| (rule.number(), rules.has(rule)));
            let mut hash = TraceHash::default();
            hash.rules(added.into_iter().chain(known));
            hash
        };
        let new_number = Rule::ALL.len() as u64;
        assert_eq!(hash_with(None), hash(&rules));

        // A new rule changes the hash only if it is switched off.
        assert_eq!(hash_with(Some((new_number, true))), hash(&rules));
        assert_ne!(hash_with(Some((new_number, false))), hash(&rules));
    }
}

#[test]
fn adding_a_setting_keeps_old_hashes() {
    struct More {
        settings: Settings,
        added: u64,
    }
    // 7 stands for the new setting's default, which is left out of the hash.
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
