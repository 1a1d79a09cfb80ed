//! A write, stage by stage.

crate::texts! {
    write;

    heading = "One write, step by step", "跟踪一次写入";
    from_client(client) = "from {client:or client #}", "来自{client:or 客户端 #}";
    next_stage = "Next stage", "下一步";
    write_and_follow = "Write and follow", "写入并跟踪";
    follow_latest = "Follow the latest write", "跟踪最近一次写入";
    written_by(client) = "Written by {client:or client #}.", "由{client:or 客户端 #} 写入。";
    follow = "Follow this write", "跟踪这次写入";

    // The stages.

    sent = "The client sends its request", "客户端发出请求";
    appended = "The leader appends the write to its log", "Leader 把写入追加到自己的日志";
    replicated = "The leader sends the entry to the followers", "Leader 把条目复制给 Follower";
    stored = "The followers write the entry to disk", "Follower 将条目落盘";
    committed = "Once a majority has stored the entry, the leader commits it", "条目已在过半节点上落盘：Leader 提交";
    committed_without_rule = "The leader commits the entry", "Leader 提交该条目";
    applied = "The leader applies the entry", "Leader 把条目应用到状态机";
    answered = "The client receives the reply", "客户端收到响应";
    learned = "The others learn of the commit and apply the entry: its outline turns solid",
        "其他节点得知已提交，也应用该条目：虚线框变为实线";

    // A stage's details.

    to(server) = "to {server:name}", "发给 {server:name}";
    tries(tries) = "sent {tries} times", "共发送 {tries} 次";
    rejected(server) = "{server:name} rejected it", "{server:name} 拒绝了请求";
    outcome_unknown(server) = "{server:name} stepped down before committing it", "{server:name} 还没提交这条写入就退位了";
    redirected(server, leader) = "{server:name} rejected it and named {leader:name} as the leader",
        "{server:name} 拒绝了请求，并说出 Leader 是 {leader:name}";
    entry(server, index, term) = "on {server:name}, as entry {index} in term {term}", "位于 {server:name}，条目 {index}，任期 {term}";
    copies(copies) = "appended {copies} times", "共追加 {copies} 次";
    messages(messages) = "{messages} {messages|message|messages}", "{messages} 条消息";
    followers(some, all) = "{some} of {all} {all|follower|followers}", "{all} 个 Follower 中的 {some} 个";
    others(some, all) = "{some} of {all} other {all|server|servers}", "其他 {all} 个节点中的 {some} 个";
    among_current_members(count: crate::Text) = "{count} in the current configuration", "按当前配置计，{count}";
    by(server) = "by {server:name}", "由 {server:name} 完成";

    // What happened to the write.

    nothing_written = "No client has written anything yet.", "还没有客户端写入。";
    out_of_sight = "This write was requested after the moment shown, or too long before it.",
        "这次写入发生在当前时刻之后，或者早得已没有记录。";
    not_appended = "No server has appended it yet.", "还没有节点把它追加到日志。";
    uncommitted(servers) = "In {servers} {servers|log|logs}, but not committed yet: it can still be lost.",
        "已在 {servers} 份日志中，但尚未提交：仍可能丢失。";
    gone = "It is no longer in any log. The client will retry its request.", "已没有日志保留它。客户端会重发请求。";
    overwritten(term) = "An entry from term {term} was committed in its place. The client will retry its request.",
        "它的位置上已提交了任期 {term} 的条目。客户端会重发请求。";
    safe_unanswered =
        "Committed, but the client has not received a reply yet. Even if it retries, the write is applied only once.",
        "已提交。客户端尚未收到响应；即使它重发请求，这次写入也只执行一次。";
    abandoned = "Not committed. The client has given up and will not retry, so it never learns the outcome.",
        "没有提交。客户端已放弃，不再重试，也无从得知结果。";
    abandoned_but_committed = "Committed, but the client has given up, so it never learns the outcome.",
        "已提交，但客户端已放弃，无从得知结果。";
    safe = "Committed, and the client has received the reply. The write survives crashes, as long as the servers keep their disks.",
        "已提交，客户端也已收到响应：只要各节点的磁盘还在，宕机也不会丢失。";
    unprotected = "Treated as committed, but with a rule off, even a committed write can be lost.",
        "已被当作提交。可是少了一条规则，提交过的写入也可能丢。";
    stuck = "There will be no progress in the next 2 s unless you do something.", "接下来 2 秒内不会有进展，除非你做些操作。";
    stuck_safe =
        "Committed, and the client has received the reply. The remaining servers cannot catch up for now.",
        "已提交，客户端也已收到响应。其余节点暂时无法补齐日志。";
}
