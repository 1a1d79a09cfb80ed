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

    requests_vote(from, to, term, log: Text) =
        "{from:name} asks {to:name} for its vote in term {term}; {from:name} reports the log on its disk, which {log}",
        "{from:name} 在任期 {term} 请求 {to:name} 投票；{from:name} 报告的是已落盘的日志，它{log}";
    grants_vote(from, to, term) = "{from:name} votes for {to:name} in term {term}", "{from:name} 在任期 {term} 投票给 {to:name}";
    denies_vote(from, to, term) = "{from:name}, in term {term}, refuses to vote for {to:name}", "{from:name} 处于任期 {term}，拒绝投票给 {to:name}";
    sends_heartbeat(from, to, term, commit_index) = "{from:name} sends {to:name} a heartbeat: term {term}, commit index {commit_index}",
        "{from:name} 向 {to:name} 发送心跳：任期 {term}，提交索引 {commit_index}";
    sends_entries(from, to, entries: Arg, previous_index, previous_term) =
        "{from:name} sends {entries} to {to:name}, following entry {previous_index} from term {previous_term}",
        "{from:name} 向 {to:name} 复制{entries}，接在任期 {previous_term} 的条目 {previous_index} 之后";
    sends_first_entries(from, to, entries: Arg) = "{from:name} sends {entries} to {to:name}, from the start of the log",
        "{from:name} 从日志开头起向 {to:name} 复制{entries}";
    acknowledges(from, to) = "{from:name} acknowledges {to:name}’s heartbeat", "{from:name} 向 {to:name} 确认心跳";
    acknowledges_entries(from, to, match_index) = "{from:name} acknowledges {to:name}’s entries up to index {match_index}",
        "{from:name} 向 {to:name} 确认：已收到条目 {match_index} 及之前的条目";
    rejects_entries(from, to, previous_index) =
        "{from:name} rejects {to:name}’s AppendEntries that starts after index {previous_index}",
        "{from:name} 拒绝 {to:name} 接在索引 {previous_index} 之后的复制请求";
    requests_pre_vote(from, to, term, log: Text) =
        "{from:name} asks whether {to:name} would vote for it in term {term}; {from:name} reports the log on its disk, which {log}",
        "{from:name} 向 {to:name} 请求任期 {term} 的预投票；{from:name} 报告的是已落盘的日志，它{log}";
    grants_pre_vote(from, to, term) = "{from:name} would vote for {to:name} in term {term}", "{from:name} 预投票同意 {to:name} 在任期 {term} 竞选";
    denies_pre_vote(from, to) = "{from:name} would not vote for {to:name}", "{from:name} 预投票拒绝 {to:name} 竞选";
    sends_snapshot(from, to, last_index, bytes) =
        "{from:name} sends {to:name} a chunk of its snapshot up to entry {last_index}: {bytes} bytes so far",
        "{from:name} 向 {to:name} 发送快照（截至条目 {last_index}）的一块：累计 {bytes} 字节";
    sends_last_piece(from, to, last_index, bytes) =
        "{from:name} sends {to:name} the last chunk of its snapshot up to entry {last_index}: {bytes} bytes in total",
        "{from:name} 向 {to:name} 发送快照（截至条目 {last_index}）的最后一块：共 {bytes} 字节";
    acknowledges_snapshot(from, to, bytes) = "{from:name} acknowledges {bytes} bytes of {to:name}’s snapshot",
        "{from:name} 向 {to:name} 确认：已收到快照的 {bytes} 字节";
    reports_removal(from, to) = "{from:name} tells {to:name} that it is no longer a member", "{from:name} 告知 {to:name}：它已不是集群成员";
    transfers_leadership(from, to) = "{from:name} transfers leadership to {to:name}: start an election now",
        "{from:name} 向 {to:name} 移交领导权：请立即竞选";
    /// Wraps any of the texts above.
    will_be_lost(message: Text) = "{message} (will be lost in transit)", "{message}（将在途中丢失）";

    // Short forms, for lists.

    vote_request(from, to) = "{from:name} asks {to:name} for its vote", "{from:name} 请求 {to:name} 投票";
    vote(from, to) = "{from:name} votes for {to:name}", "{from:name} 投票给 {to:name}";
    vote_denial(from, to) = "{from:name} refuses to vote for {to:name}", "{from:name} 拒绝投票给 {to:name}";
    heartbeat(from, to) = "{from:name} sends {to:name} a heartbeat", "{from:name} 向 {to:name} 发送心跳";
    append_entries(from, to) = "{from:name} sends entries to {to:name}", "{from:name} 向 {to:name} 复制条目";
    acknowledgement(from, to) = "{from:name} acknowledges {to:name}’s message", "{from:name} 向 {to:name} 确认";
    rejection(from, to) = "{from:name} rejects AppendEntries from {to:name}", "{from:name} 拒绝 {to:name} 的复制请求";
    pre_vote_request(from, to) = "{from:name} asks whether {to:name} would vote for it", "{from:name} 向 {to:name} 请求预投票";
    pre_vote(from, to) = "{from:name} would vote for {to:name}", "{from:name} 预投票同意 {to:name} 竞选";
    snapshot_piece(from, to) = "{from:name} sends {to:name} a snapshot chunk", "{from:name} 向 {to:name} 发送快照分块";
    snapshot_acknowledgement(from, to) = "{from:name} acknowledges {to:name}’s snapshot chunk", "{from:name} 向 {to:name} 确认快照分块";
    timeout_now(from, to) = "{from:name} tells {to:name} to start an election", "{from:name} 让 {to:name} 立即竞选";
}
