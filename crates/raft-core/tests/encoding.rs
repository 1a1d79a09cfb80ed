//! The feature `serde`: everything that a server sends or stores can be written and read back, in a compact format and
//! in JSON, and deserializing keeps the invariants of each type.

use std::fmt::Debug;

use proptest::collection::{btree_set, vec};
use proptest::option;
use proptest::prelude::*;
use raft_core::session::{ClientId, Serial, Sessions};
use raft_core::{
    AppendEntries, Body, Change, Configuration, Entries, Entry, HardState, Index, InstallSnapshot, Log, Message,
    NodeId, Payload, Position, ReadMode, Refusal, Round, SnapshotWrite, Stable, Suffix, Term, Write,
};
use serde::Serialize;
use serde::de::DeserializeOwned;

fn assert_round_trips<T: Serialize + DeserializeOwned + PartialEq + Debug>(value: &T) {
    let json = serde_json::to_string(value).unwrap();
    assert_eq!(&serde_json::from_str::<T>(&json).unwrap(), value, "{json}");
    let bytes = postcard::to_allocvec(value).unwrap();
    assert_eq!(&postcard::from_bytes::<T>(&bytes).unwrap(), value, "{bytes:?}");
}

/// The error for an invalid JSON text.
fn decoding_error<T: DeserializeOwned + Debug>(json: &str) -> String {
    serde_json::from_str::<T>(json).unwrap_err().to_string()
}

fn position() -> impl Strategy<Value = Position> {
    any::<(u64, u64)>().prop_map(|(term, index)| Position {
        term: Term(term),
        index: Index(index),
    })
}

/// Any configuration. It can be joint, and a learner of the new side can still be a voter of the old side.
fn configuration() -> impl Strategy<Value = Configuration> {
    let ids = || btree_set((0u64..9).prop_map(NodeId), 0..5);
    (ids(), ids(), ids()).prop_map(|(old, new, learners)| {
        let next = Configuration::new(new).with_learners(learners);
        Configuration::new(old).joint_with(&next)
    })
}

fn entry() -> impl Strategy<Value = Entry<String>> {
    let payload = prop_oneof![
        Just(Payload::NoOp),
        ".*".prop_map(Payload::Command),
        configuration().prop_map(Payload::Configuration),
    ];
    (any::<u64>(), payload).prop_map(|(term, payload)| Entry {
        term: Term(term),
        payload,
    })
}

fn entries() -> impl Strategy<Value = Entries<String>> {
    vec(entry(), 0..4).prop_map(Entries::from_iter)
}

fn body() -> impl Strategy<Value = Body<String>> {
    let index = || any::<u64>().prop_map(Index);
    let round = || any::<u64>().prop_map(Round);
    let term = || any::<u64>().prop_map(Term);
    prop_oneof![
        (term(), position()).prop_map(|(next_term, last)| Body::RequestPreVote { next_term, last }),
        (term(), any::<bool>()).prop_map(|(next_term, granted)| Body::RequestPreVoteReply { next_term, granted }),
        (position(), any::<bool>()).prop_map(|(last, transfer)| Body::RequestVote { last, transfer }),
        any::<bool>().prop_map(|granted| Body::RequestVoteReply { granted }),
        (position(), entries(), index(), round()).prop_map(|(previous, entries, commit, round)| {
            Body::AppendEntries(AppendEntries {
                previous,
                entries,
                commit,
                round,
            })
        }),
        (index(), round()).prop_map(|(match_index, round)| Body::AppendEntriesReply { match_index, round }),
        (index(), position(), round()).prop_map(|(previous_index, hint, round)| Body::AppendEntriesRejected {
            previous_index,
            hint,
            round,
        }),
        (position(), configuration(), any::<(u64, Vec<u8>, bool)>(), round()).prop_map(
            |(last, configuration, (offset, data, done), round)| {
                Body::InstallSnapshot(InstallSnapshot {
                    last,
                    configuration,
                    offset,
                    data,
                    done,
                    round,
                })
            }
        ),
        (index(), any::<u64>(), round()).prop_map(|(last_index, next_offset, round)| Body::InstallSnapshotReply {
            last_index,
            next_offset,
            round,
        }),
        Just(Body::TimeoutNow),
    ]
}

fn hard_state() -> impl Strategy<Value = HardState> {
    (any::<u64>(), option::of(any::<u64>())).prop_map(|(term, voted_for)| HardState {
        current_term: Term(term),
        voted_for: voted_for.map(NodeId),
    })
}

/// A disk with some entries, perhaps compacted, and the writes that led to it.
fn disk_and_writes() -> impl Strategy<Value = (Stable<String>, Vec<Write<String>>)> {
    let snapshot_inputs = any::<(u64, u64, Vec<u8>)>();
    let inputs = (configuration(), hard_state(), vec(entry(), 0..80), snapshot_inputs);
    inputs.prop_map(|(configuration, hard_state, entries, snapshot_inputs)| {
        // The first write fills the log.
        let mut stable = Stable::new(configuration.clone());
        let append = Write {
            hard_state: Some(hard_state),
            snapshot: None,
            suffix: Some(Suffix {
                first_index: Index(1),
                entries: entries.into_iter().collect(),
            }),
        };
        stable.write(append.clone());

        // The second takes a snapshot anywhere in the log, and compacts up to any index that the snapshot covers.
        let (snapshot_choice, compaction_choice, data) = snapshot_inputs;
        let snapshot_index = index_up_to(stable.log.last_index(), snapshot_choice);
        let last = stable.log.position_at(snapshot_index).unwrap();
        let snapshot = raft_core::Snapshot {
            last,
            configuration,
            data,
        };
        let compact = Write {
            snapshot: Some(SnapshotWrite {
                snapshot: snapshot.into(),
                keep_after: Some(index_up_to(snapshot_index, compaction_choice)),
            }),
            ..Write::default()
        };
        stable.write(compact.clone());
        (stable, vec![append, compact])
    })
}

/// Maps an arbitrary number to an index from 0 to `max`.
fn index_up_to(max: Index, choice: u64) -> Index {
    Index(choice % (max.0 + 1))
}

proptest! {
    #[test]
    fn messages_round_trip(numbers in any::<(u64, u64, u64)>(), body in body()) {
        let (from, to, term) = numbers;
        assert_round_trips(&Message { from: NodeId(from), to: NodeId(to), term: Term(term), body });
    }

    #[test]
    fn disks_and_writes_round_trip((stable, writes) in disk_and_writes()) {
        assert_round_trips(&stable);
        assert_round_trips(&writes);
    }

    #[test]
    fn configurations_round_trip_through_serde_and_constructors(configuration in configuration()) {
        assert_round_trips(&configuration);
        let ids = |ids: &[NodeId]| ids.to_vec();
        let next = Configuration::new(ids(configuration.voters())).with_learners(ids(configuration.learners()));
        prop_assert_eq!(Configuration::new(ids(configuration.outgoing())).joint_with(&next), configuration);
    }

    #[test]
    fn sessions_round_trip(sessions in vec(any::<(u64, u64, String)>(), 0..9)) {
        let sessions = sessions.into_iter().map(|(client, serial, answer)| (ClientId(client), Serial(serial), answer));
        assert_round_trips(&sessions.collect::<Sessions<String>>());
    }

    /// Deserializing any bytes returns a value or an error.
    #[test]
    fn deserializing_arbitrary_bytes_never_panics(bytes in any::<Vec<u8>>()) {
        let _ = postcard::from_bytes::<Message<Vec<u8>>>(&bytes);
        let _ = postcard::from_bytes::<Stable<Vec<u8>>>(&bytes);
        let _ = postcard::from_bytes::<Sessions<Vec<u8>>>(&bytes);
    }
}

#[test]
fn client_types_round_trip() {
    let leader = Some(NodeId(2));
    assert_round_trips(&Refusal::NotLeader { leader });
    assert_round_trips(&[ReadMode::ReadIndex, ReadMode::Lease, ReadMode::Local]);
    assert_round_trips(&Change::Replace(Configuration::new([NodeId(1)])));
}

/// Programs must read files that earlier versions wrote, so these texts and bytes must never change.
#[test]
fn the_encoding_does_not_change() {
    let configuration = Configuration::new([1, 2, 3].map(NodeId)).with_learner(NodeId(4));
    let write = Write {
        hard_state: Some(HardState {
            current_term: Term(2),
            voted_for: Some(NodeId(1)),
        }),
        snapshot: None,
        suffix: Some(Suffix {
            first_index: Index(5),
            entries: [
                Payload::NoOp,
                Payload::Command(7u64),
                Payload::Configuration(configuration),
            ]
            .into_iter()
            .map(|payload| Entry { term: Term(2), payload })
            .collect(),
        }),
    };

    let json = concat!(
        r#"{"hard_state":{"current_term":2,"voted_for":1},"snapshot":null,"suffix":{"first_index":5,"entries":["#,
        r#"{"term":2,"payload":"NoOp"},{"term":2,"payload":{"Command":7}},"#,
        r#"{"term":2,"payload":{"Configuration":{"voters":[1,2,3],"outgoing":[],"learners":[4]}}}]}}"#
    );
    assert_eq!(serde_json::to_string(&write).unwrap(), json);

    // Postcard writes 0 for `None` and 1 for `Some`, a list's length before its items, and a variant as its number.
    let fields: [&[u8]; 7] = [
        &[1, 2, 1, 1],          // The hard state: term 2, voted for S1.
        &[0],                   // No snapshot.
        &[1, 5, 3],             // The suffix: from index 5, three entries.
        &[2, 0],                // Term 2, a no-op.
        &[2, 1, 7],             // Term 2, the command 7.
        &[2, 2],                // Term 2, a configuration.
        &[3, 1, 2, 3, 0, 1, 4], // Its three voters, no outgoing voters and one learner.
    ];
    assert_eq!(postcard::to_allocvec(&write).unwrap(), fields.concat());
}

#[test]
fn the_order_of_message_kinds_does_not_change() {
    let message = |body| Message::<u64> {
        from: NodeId(1),
        to: NodeId(2),
        term: Term(3),
        body,
    };
    let last = Position::default();
    let round = Round(0);
    let bodies = [
        Body::RequestPreVote {
            next_term: Term(4),
            last,
        },
        Body::RequestPreVoteReply {
            next_term: Term(4),
            granted: true,
        },
        Body::RequestVote { last, transfer: true },
        Body::RequestVoteReply { granted: true },
        Body::AppendEntries(AppendEntries {
            previous: last,
            entries: Entries::new(),
            commit: Index(0),
            round,
        }),
        Body::AppendEntriesReply {
            match_index: Index(0),
            round,
        },
        Body::AppendEntriesRejected {
            previous_index: Index(0),
            hint: last,
            round,
        },
        Body::InstallSnapshot(InstallSnapshot {
            last,
            configuration: Configuration::default(),
            offset: 0,
            data: vec![9],
            done: true,
            round,
        }),
        Body::InstallSnapshotReply {
            last_index: Index(0),
            next_offset: 0,
            round,
        },
        Body::TimeoutNow,
    ];

    // A compact format identifies message kinds by their order. The kind follows the sender, receiver and term.
    for (body, kind) in bodies.into_iter().zip(0..) {
        let bytes = postcard::to_allocvec(&message(body)).unwrap();
        assert_eq!(bytes[..4], [1, 2, 3, kind]);
    }
}

#[test]
fn members_are_sorted_and_deduplicated() {
    let read = |json| serde_json::from_str::<Configuration>(json).unwrap();
    let configuration = read(r#"{"voters":[3,1,2,1],"outgoing":[],"learners":[]}"#);
    assert_eq!(configuration, Configuration::new([1, 2, 3].map(NodeId)));
}

#[test]
fn a_voter_that_is_also_a_learner_is_refused() {
    let why = decoding_error::<Configuration>(r#"{"voters":[1,2],"outgoing":[],"learners":[2]}"#);
    assert!(why.contains("server 2 is both a voter and a learner"), "{why}");
}

#[test]
fn a_client_has_one_session() {
    // Each session is `[client, serial, answer]`.
    let why = decoding_error::<Sessions<u64>>("[[1,5,0],[2,1,0],[1,4,0]]");
    assert!(why.contains("client 1 has two sessions"), "{why}");
}

#[test]
fn a_log_beyond_the_maximum_index_is_refused() {
    // The log begins after index `u64::MAX`, so its entry's index would overflow.
    let why = decoding_error::<Log<u64>>(
        r#"{"base":{"term":1,"index":18446744073709551615},"entries":[{"term":1,"payload":"NoOp"}]}"#,
    );
    assert!(why.contains("above the highest valid index"), "{why}");
}

#[test]
fn snapshot_beyond_the_log_is_refused() {
    // The log is empty, but the snapshot claims to end with entry 7.
    let stable = Stable::<u64>::new(Configuration::new([NodeId(1)]));
    let mut json = serde_json::to_value(&stable).unwrap();
    json["snapshot"]["last"] = serde_json::json!({"term": 1, "index": 7});
    let why = serde_json::from_value::<Stable<u64>>(json).unwrap_err().to_string();
    assert!(
        why.contains("the snapshot ends with entry 7 of term 1, which is not in the log"),
        "{why}"
    );
}

#[test]
fn snapshot_before_the_log_is_refused() {
    // The log begins after entry 7, but the snapshot is still the empty one.
    let mut stable = Stable::<u64>::new(Configuration::new([NodeId(1)]));
    stable.log.reset(Position {
        term: Term(1),
        index: Index(7),
    });
    let json = serde_json::to_string(&stable).unwrap();
    assert!(decoding_error::<Stable<u64>>(&json).contains("the snapshot ends with entry 0"));
}
