//! Messages in flight, and their contents.

use crate::{Arg, Text};

crate::texts! {
    messages;

    /// An entry without a command.
    no_op = "a no-op", "空条目";
    members(label: &str) = "members {label}", "成员配置 {label}";
    /// An entry of which only the index is known.
    entry(index) = "entry {index}", "条目 {index}";
    entries(first, last) = "entries {first} to {last}", "条目 {first}–{last}";
    /// Completes “the log of S1 …”.
    log_ends_with(index, term) = "ends with entry {index} from term {term}", "末尾是任期 {term} 的条目 {index}";
    log_is_empty = "is empty", "是空的";

    requests_vote(from, to, term, log: Text) = "S{from} asks S{to} for its vote in term {term}; S{from}’s log {log}",
        "S{from} 在任期 {term} 请求 S{to} 投票；S{from} 的日志{log}";
    grants_vote(from, to, term) = "S{from} votes for S{to} in term {term}", "S{from} 在任期 {term} 投票给 S{to}";
    denies_vote(from, to, term) = "S{from}, in term {term}, refuses to vote for S{to}", "S{from} 处于任期 {term}，拒绝投票给 S{to}";
    sends_heartbeat(from, to, term, commit_index) = "S{from} sends S{to} a heartbeat: term {term}, commit index {commit_index}",
        "S{from} 向 S{to} 发送心跳：任期 {term}，提交索引 {commit_index}";
    sends_entries(from, to, entries: Arg, previous_index, previous_term) =
        "S{from} sends {entries} to S{to}, following entry {previous_index} from term {previous_term}",
        "S{from} 向 S{to} 复制{entries}，接在任期 {previous_term} 的条目 {previous_index} 之后";
    sends_first_entries(from, to, entries: Arg) = "S{from} sends {entries} to S{to}, from the start of the log",
        "S{from} 从日志开头起向 S{to} 复制{entries}";
    acknowledges(from, to) = "S{from} acknowledges S{to}’s heartbeat", "S{from} 向 S{to} 确认心跳";
    acknowledges_entries(from, to, match_index) = "S{from} acknowledges S{to}’s entries up to index {match_index}",
        "S{from} 向 S{to} 确认：条目 {match_index} 及之前的都已落盘";
    rejects_entries(from, to, previous_index) = "S{from} rejects S{to}’s entries: S{from} has no matching entry {previous_index}",
        "S{from} 响应 S{to}：自己的日志中没有匹配的条目 {previous_index}";
    requests_pre_vote(from, to, term, log: Text) =
        "S{from} asks whether S{to} would vote for it in term {term}; S{from}’s log {log}",
        "S{from} 向 S{to} 请求预投票，准备在任期 {term} 竞选；S{from} 的日志{log}";
    grants_pre_vote(from, to, term) = "S{from} would vote for S{to} in term {term}", "S{from} 预投票同意 S{to} 在任期 {term} 竞选";
    denies_pre_vote(from, to) = "S{from} would not vote for S{to}", "S{from} 预投票拒绝 S{to} 竞选";
    sends_snapshot(from, to, last_index, bytes) =
        "S{from} sends S{to} a chunk of its snapshot up to entry {last_index}: {bytes} bytes so far",
        "S{from} 向 S{to} 发送快照（截至条目 {last_index}）的一块：累计 {bytes} 字节";
    sends_last_piece(from, to, last_index, bytes) =
        "S{from} sends S{to} the last chunk of its snapshot up to entry {last_index}: {bytes} bytes in total",
        "S{from} 向 S{to} 发送快照（截至条目 {last_index}）的最后一块：共 {bytes} 字节";
    acknowledges_snapshot(from, to, bytes) = "S{from} acknowledges {bytes} bytes of S{to}’s snapshot",
        "S{from} 向 S{to} 确认：已收到快照的 {bytes} 字节";
    reports_removal(from, to) = "S{from} tells S{to} that it is no longer a member", "S{from} 告知 S{to}：它已不是集群成员";
    transfers_leadership(from, to) = "S{from} transfers leadership to S{to}: start an election now",
        "S{from} 向 S{to} 移交领导权：请立即竞选";
    /// Wraps any of the texts above.
    will_be_lost(message: Text) = "{message} (will be lost in transit)", "{message}（将在途中丢失）";

    // Short forms, for lists.

    vote_request(from, to) = "S{from} asks S{to} for its vote", "S{from} 请求 S{to} 投票";
    vote(from, to) = "S{from} votes for S{to}", "S{from} 投票给 S{to}";
    vote_denial(from, to) = "S{from} refuses to vote for S{to}", "S{from} 拒绝投票给 S{to}";
    heartbeat(from, to) = "S{from} sends S{to} a heartbeat", "S{from} 向 S{to} 发送心跳";
    append_entries(from, to) = "S{from} sends entries to S{to}", "S{from} 向 S{to} 复制条目";
    acknowledgement(from, to) = "S{from} acknowledges S{to}’s message", "S{from} 向 S{to} 确认";
    rejection(from, to) = "S{from} rejects AppendEntries from S{to}", "S{from} 拒绝 S{to} 的复制请求";
    pre_vote_request(from, to) = "S{from} asks whether S{to} would vote for it", "S{from} 向 S{to} 请求预投票";
    pre_vote(from, to) = "S{from} would vote for S{to}", "S{from} 预投票同意 S{to} 竞选";
    snapshot_piece(from, to) = "S{from} sends S{to} a snapshot chunk", "S{from} 向 S{to} 发送快照分块";
    snapshot_acknowledgement(from, to) = "S{from} acknowledges S{to}’s snapshot chunk", "S{from} 向 S{to} 确认快照分块";
    timeout_now(from, to) = "S{from} tells S{to} to start an election", "S{from} 让 S{to} 立即竞选";
}
