//! Traces in the format of etcd's Raft library. The library reports only the length of each log, so the reader has to
//! infer the entries' terms from the leaders and their messages.

use raft_trace::{History, MessageKind, Role, Server};

use crate::files::{broken, read};

/// A server's state, which the library repeats in every line. A `vote` of 0 is no vote.
#[derive(Clone, Copy, Default)]
struct Node {
    id: u32,
    role: &'static str,
    term: u32,
    vote: u32,
    commit: u32,
    log_len: u32,
}

#[derive(Clone, Copy, Default)]
struct Message {
    kind: &'static str,
    term: u32,
    from: u32,
    to: u32,
    index: u32,
    log_term: u32,
    entries: u32,
    commit: u32,
    rejects: bool,
}

impl Node {
    fn follower(id: u32) -> Node {
        Node {
            id,
            role: "Follower",
            ..Node::default()
        }
    }

    fn leader(id: u32) -> Node {
        Node {
            id,
            role: "Leader",
            vote: id,
            ..Node::default()
        }
    }

    fn term(self, term: u32) -> Node {
        Node { term, ..self }
    }

    fn vote(self, vote: u32) -> Node {
        Node { vote, ..self }
    }

    fn commit(self, commit: u32) -> Node {
        Node { commit, ..self }
    }

    fn log_len(self, log_len: u32) -> Node {
        Node { log_len, ..self }
    }

    fn event(self, name: &str) -> String {
        self.line(name, "")
    }

    fn message_event(self, name: &str, message: Message) -> String {
        let Message {
            kind,
            term,
            from,
            to,
            index,
            log_term,
            entries,
            commit,
            rejects,
        } = message;
        let header = format!(r#""type":"{kind}","term":{term},"from":"{from}","to":"{to}""#);
        let log = format!(r#""entries":{entries},"logTerm":{log_term},"index":{index},"commit":{commit}"#);
        self.line(name, &format!(r#","msg":{{{header},{log},"reject":{rejects}}}"#))
    }

    fn line(self, name: &str, more_fields: &str) -> String {
        let Node {
            id,
            role,
            term,
            vote,
            commit,
            log_len,
        } = self;
        let state = format!(r#"{{"term":{term},"vote":"{vote}","commit":{commit}}}"#);
        let status = format!(r#""state":{state},"role":"State{role}","log":{log_len},"conf":[["1","2"],[]]"#);
        let event = format!(r#"{{"name":"{name}","nid":"{id}",{status}{more_fields}}}"#);
        format!(r#"{{"ts":1712329729.5,"msg":"trace","event":{event}}}"#) + "\n"
    }
}

impl Message {
    fn reply(self, kind: &'static str, index: u32) -> Message {
        Message {
            kind,
            from: self.to,
            to: self.from,
            index,
            entries: 0,
            ..self
        }
    }
}

fn entry_terms(history: &History, server: &Server) -> Vec<Option<u64>> {
    server.log.iter_from(1).map(|(_, id)| history.entry(id).term).collect()
}

/// Both servers start with two entries. Server 1 then leads term 3, and replicates a third entry.
fn replication() -> String {
    let leader = Node::leader(1).term(3).commit(2).log_len(2);
    let follower = Node::follower(2).term(3).vote(1).commit(2).log_len(2);
    let append = Message {
        kind: "MsgApp",
        term: 3,
        from: 1,
        to: 2,
        index: 2,
        log_term: 1,
        entries: 1,
        ..Message::default()
    };
    let reply = append.reply("MsgAppResp", 3);

    let mut text = String::new();
    for id in [1, 2] {
        let started = Node::follower(id).log_len(2);
        text += &started.event("InitState");
        text += &started.term(1).commit(2).event("BecomeFollower");
    }
    text += &leader.event("BecomeLeader");
    text += &leader.log_len(3).message_event("SendAppendEntriesRequest", append);
    text += &follower.message_event("ReceiveAppendEntriesRequest", append);
    text += &follower.log_len(3).message_event("SendAppendEntriesResponse", reply);
    text
}

#[test]
fn etcd_entry_terms_are_inferred() {
    let trace = read(replication().as_bytes());

    assert_eq!(trace.skipped, []);
    assert_eq!(broken(&trace), []);
    let history = &trace.runs[0].history;
    let end = history.state(history.events().len());
    assert_eq!(end.servers()[0].role, Role::Leader);
    for server in end.servers() {
        assert_eq!(entry_terms(history, server), [Some(1), Some(1), Some(3)]);
    }

    let before_arrival = history.state(4);
    let kinds = before_arrival.in_flight(history).map(|(_, flight)| flight.message.kind);
    assert_eq!(kinds.collect::<Vec<_>>(), [MessageKind::AppendEntries]);
}

#[test]
fn etcd_cluster_that_starts_again_is_a_new_run() {
    let trace = read(replication().repeat(2).as_bytes());

    assert_eq!(trace.runs.len(), 2);
    assert_eq!(broken(&trace), []);
}

#[test]
fn etcd_follower_keeps_entries_until_replaced() {
    let old_leader = Node::leader(1).term(1);
    let leader = Node::leader(2).term(2).commit(1);
    let follower = Node::follower(1).term(2).commit(1).log_len(3);
    let heartbeat = Message {
        kind: "MsgHeartbeat",
        term: 2,
        from: 2,
        to: 1,
        log_term: 2,
        commit: 1,
        ..Message::default()
    };

    // Server 1 gets three entries from term 1. Server 2 has only the first when it wins term 2.
    let mut text = old_leader.event("BecomeLeader");
    text += &old_leader.commit(1).log_len(3).event("Ready");
    text += &Node::follower(2).term(1).commit(1).log_len(1).event("BecomeFollower");
    text += &leader.log_len(1).event("BecomeLeader");

    // Neither a rejected request nor an accepted heartbeat changes server 1's entries.
    let append = Message {
        kind: "MsgApp",
        index: 2,
        entries: 1,
        ..heartbeat
    };
    let rejection = Message {
        rejects: true,
        ..append.reply("MsgAppResp", 2)
    };
    text += &leader.log_len(3).message_event("SendAppendEntriesRequest", append);
    text += &follower.message_event("ReceiveAppendEntriesRequest", append);
    text += &follower.message_event("SendAppendEntriesResponse", rejection);
    text += &follower.message_event("ReceiveAppendEntriesRequest", heartbeat);
    text += &follower.message_event("SendAppendEntriesResponse", heartbeat.reply("MsgHeartbeatResp", 0));
    check_log_of_server_1(&text, 0, &[Some(1); 3]);

    // A snapshot replaces them.
    let snapshot = Message {
        kind: "MsgSnap",
        entries: 3,
        ..heartbeat
    };
    let reply = snapshot.reply("MsgAppResp", 3);
    text += &follower.message_event("ReceiveAppendEntriesRequest", snapshot);
    text += &follower.commit(3).message_event("SendAppendEntriesResponse", reply);
    check_log_of_server_1(&text, 3, &[]);
}

/// Expects a trace without violations, at whose end server 1 has entries from these terms after index `base`.
#[track_caller]
fn check_log_of_server_1(text: &str, base: u64, terms: &[Option<u64>]) {
    let trace = read(text.as_bytes());
    assert_eq!(broken(&trace), []);

    let history = &trace.runs[0].history;
    let end = history.state(history.events().len());
    let server = &end.servers()[0];
    assert_eq!(server.log.base(), base);
    assert_eq!(entry_terms(history, server), terms);
}
