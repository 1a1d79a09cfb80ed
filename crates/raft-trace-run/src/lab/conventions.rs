//! Puts into words where a solution breaks a convention of its course's libraries, rather than a rule of Raft.

use raft_trace_check::localized;

/// Returns `None` for a harm of another kind. The texts come from `lab/mit/rpc.go` and `lab/tinykv/members.go`.
pub(super) fn headline(kind: &str, server: &str, text: &str) -> Option<String> {
    let words: Vec<&str> = text.split('|').collect();
    Some(match (kind, &words[..]) {
        ("service", [called, expected]) => localized!(
            "{server} calls \"{called}\", but labrpc knows that handler only as \"{expected}\"",
            "{server} 调用了“{called}”，但这个处理函数在 labrpc 里的名字是“{expected}”"
        ),
        ("arguments", [method, passed, taken]) => localized!(
            "{server} passes {passed} to the RPC {method}, but its handler takes {taken}",
            "{server} 调用 RPC {method} 时传入了 {passed}，而处理函数的参数类型是 {taken}"
        ),
        ("members", _) => localized!("On {server}, {}", "{server} 的 {}", ignores_conf_state()),
        _ => return None,
    })
}

/// The warning and its position, which can be empty. Returns `None` for a warning of another kind.
pub(super) fn warning<'a>(kind: &str, text: &'a str) -> Option<(String, &'a str)> {
    let (subject, line) = text.split_once(' ').unwrap_or((text, ""));
    let headline = match kind {
        "reused" => localized!(
            "{subject} is already set when labgob decodes into it. gob does not send zero or false, so the old value can \
             survive. Use a new, empty variable for each reply and for the saved state",
            "labgob 解码时，{subject} 里已经有值了。gob 不传输 0 和 false，旧值可能因此残留。每次接收回复或读取持久化状态，都应使用新的空变量",
        ),
        "repeat" => localized!(
            "entry {subject} is sent on applyCh twice. The course's tests allow that in parts A to C, but not in part D",
            "条目 {subject} 被重复发送到 applyCh。课程 A 到 C 部分的测试允许这样做，D 部分不允许",
        ),
        "members" => return Some((ignores_conf_state(), text)),
        _ => return None,
    };
    Some((headline, line))
}

fn ignores_conf_state() -> String {
    localized!(
        "newRaft takes its peers only from Config.peers, which the raftstore leaves empty. From project 2B on, they are in \
         the ConfState that Storage.InitialState returns",
        "newRaft 只从 Config.peers 获取成员列表，而 raftstore 不会填写这个字段。从 Project 2B 起，成员列表在 Storage.InitialState 返回的 ConfState 里"
    )
}
