//! A cluster that does not recover after the faults end, or that floods the network.

playground_text::texts! {
    recovery;

    stuck(headline, timeouts, servers) =
        "The cluster does not recover: {headline}, even {timeouts} election timeouts after the faults ended\n     {servers}\n",
        "集群无法恢复：{headline}，而故障结束后已经过了 {timeouts} 个选举超时\n     {servers}\n";
    no_replies = "no request gets a reply", "任何请求都得不到回复";
    no_single_leader = "there is no single leader", "没有唯一的 Leader";
    leader_changes = "the leader keeps changing", "Leader 不断更换";
    no_write_replies = "no write gets a reply", "写入都得不到回复";
    roles_unknown =
        "The servers' roles are unknown, because their output does not reveal them.",
        "从节点的输出里看不出它们的角色。";
    other_term(server) = "{server} is not in the leader's term", "{server} 的任期与 Leader 不同";
    applies_nothing(server) = "{server} applies no new write", "{server} 没有应用任何新的写入";
    missing_entry(server, goal) = "{server} is still missing entry {goal}", "{server} 仍然缺少条目 {goal}";
    uncommitted_entry(server, goal) = "{server} has not committed entry {goal}", "{server} 还没有提交条目 {goal}";
    term = "term", "任期";
    last_index = "last index", "最后索引";
    commit_index = "commit index", "提交位置";
    number(what, value) = ", {what} {value}", "，{what} {value}";
    role_unknown = "role unknown", "角色未知";
    restless =
        "a candidate does not wait for a new election timeout before it tries again",
        "Candidate 没有等到新的选举超时就再次参选";
    endless_elections(server, elections, us: u64, timeout_us: u64) =
        "{server} has started {elections} elections in {us:s} s, although its election timeout was measured at {timeout_us:ms} ms",
        "{server} 在 {us:s} 秒内发起了 {elections} 次选举，而实测的选举超时是 {timeout_us:ms} ms";
    in_flight(count) = "{count} messages are in flight at once", "同时有 {count} 条消息在途中";
    messages_sent(count) = "the servers have sent {count} messages", "各节点已经发出 {count} 条消息";
    last_message(kind, to, source) = "{kind} to {to}, sent at {source}", "发给 {to} 的 {kind}，发送位置 {source}";
    flood(server, how_many, last) =
        "{server} never stops sending: {how_many}\n  last message: {last}",
        "{server} 不停地发送消息：{how_many}\n  最后一条：{last}";
}
