//! The words inside the ring's picture. Space is tight, so many have a shorter form.

crate::texts! {
    picture;

    // Logs.
    term_word = "term", "任期";
    term_in_short(term) = "T{term}", "T{term}";
    members = "members", "成员";
    entry(index) = "entry {index}", "条目 {index}";
    has_and_behind(has, count) = "← has {has} {has|entry|entries}, {count} behind", "← 已有 {has} 条，落后 {count} 条";
    behind(count) = "← {count} {count|entry|entries} behind", "← 落后 {count} 个条目";
    behind_in_short(count) = "← {count} behind", "← 落后 {count}";
    behind_in_brief(count) = "← {count}", "← {count}";

    /// Joins two notes about a server.
    both(first: crate::Text, second: crate::Text) = "{first} · {second}", "{first}，{second}";

    // Tallies.
    votes(votes, needed) = "has {votes} {votes|vote|votes}, needs {needed}", "已得 {votes} 票，需要 {needed} 票";
    votes_in_short(votes, needed) = "{votes} {votes|vote|votes}, needs {needed}", "已得 {votes} 票，需 {needed} 票";
    saving_vote = "saving its own vote", "自己的选票正在落盘";
    pre_votes(votes, needed) = "{votes} would vote, needs {needed}", "{votes} 个同意，需要 {needed} 个";
    copies_of(entry: &str, copies, needed) = "{entry}: knows of {copies} {copies|copy|copies}, needs {needed}",
        "{entry}：已确认 {copies} 份，需要 {needed} 份";
    confirmed_of(entry: &str, copies, needed) = "{entry}: {copies} confirmed, needs {needed}", "{entry}：确认 {copies} 份，需 {needed} 份";
    confirmed(copies, needed) = "{copies} confirmed, needs {needed}", "确认 {copies} 份，需 {needed} 份";
    /// A trace does not say what the leader knows, so these two count the copies that exist.
    copies_of_in_short(entry: &str, copies, needed) = "{entry}: {copies} {copies|copy|copies}, needs {needed}",
        "{entry}：已有 {copies} 份，需 {needed} 份";
    copies(copies, needed) = "{copies} {copies|copy|copies}, needs {needed}", "已有 {copies} 份，需 {needed} 份";
    /// Joint consensus. Each argument looks like `1/2`: the votes received and the votes needed.
    joint_votes(old: &str, new: &str) = "votes: {old} old, {new} new", "选票：旧配置 {old}，新配置 {new}";
    joint_copies(old: &str, new: &str) = "copies: {old} old, {new} new", "副本：旧配置 {old}，新配置 {new}";
    joint(old: &str, new: &str) = "{old} old, {new} new", "旧 {old}，新 {new}";
    committed(entry: &str) = "{entry} is committed", "{entry}已提交";
    all_committed = "all committed", "全部已提交";
    old_term(entry: &str) = "{entry} waits: it is from an old term", "{entry}来自旧任期，暂不提交";
    old_term_in_short = "old term: must wait", "旧任期，暂不提交";
    stranded(entry: &str) = "{entry} is stuck: no majority", "{entry}无法提交：凑不齐多数派";
    stranded_idle = "cannot reach a majority", "联系不上多数派";
    stranded_in_short = "no majority", "凑不齐多数派";
    no_majority(connected, voters, needed) = "No majority: {connected} of {voters} {voters|voter|voters} connected, {needed} needed",
        "凑不齐多数派：{voters} 个投票成员中 {connected} 个可用，需要 {needed} 个";

    // Effects.
    timed_out = "timed out", "超时";
    elected = "elected", "当选";
    overwritten(count) = "{count} {count|entry|entries} overwritten", "{count} 个条目被覆盖";
    overwritten_entry(entry: &str) = "{entry} overwritten", "{entry}被覆盖";
    overwritten_in_short(count) = "{count} overwritten", "覆盖 {count} 条";
    partition = "partition", "网络分区";

    // Messages.
    vote_for(candidate) = "vote for S{candidate}?", "投给 S{candidate}？";
    vote_request = "vote?", "求票";
    pre_vote_request = "pre-vote?", "预投票？";
    vote = "vote", "投票";
    no_vote = "no vote", "不投";
    would_vote = "would vote", "会投";
    would_not_vote = "would not", "不会投";
    ack = "ack", "确认";
    has(entry: &str) = "has {entry}", "已存{entry}";
    rejected = "rejected", "拒绝";
    entries(count) = "{count} {count|entry|entries}", "{count} 个条目";
    take_over = "take over", "接任";
    write(write: &str) = "write {write}", "写 {write}";
    read(key: &str) = "read {key}", "读 {key}";
    request = "request", "请求";
    reply = "reply", "响应";
    retry = "retry", "请重试";

    // Clients.
    client(client) = "client C{client}", "客户端 C{client}";
    waiting_for(request: &str) = "waiting for {request}", "等待 {request}";
    waiting = "waiting", "等待中";
    written(write: &str) = "{write} written", "{write} 已写入";
    not_written(write: &str) = "{write} not written", "{write} 未写入";
    value(key: &str, value: &str) = "{key} is {value}", "{key} 是 {value}";
    no_value(key: &str) = "{key} is not set", "{key} 不存在";

    // The key.
    key_committed = "committed", "已提交";
    key_uncommitted = "not known to be committed", "尚不知是否提交";
    key_uncommitted_in_short = "not yet", "未提交";
    key_differs = "differs from the leader", "与 Leader 不一致";
    key_kept = "on a crashed server's disk", "在宕机节点的磁盘上";
    key_timer = "election timer", "选举定时器";
    key_heartbeat = "heartbeat", "心跳";
    key_entries(first, last) = "log entries {first}–{last}", "日志条目 {first}–{last}";
    key_entry(index) = "log entry {index}", "日志条目 {index}";
}
