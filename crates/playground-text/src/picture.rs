//! The words inside the ring's picture. Space is tight, so many have a shorter form.

crate::texts! {
    picture;

    // Logs.
    term_in_short(term) = "T{term}", "T{term}";
    entry(index) = "entry {index}", "条目 {index}";
    /// Below a write that is already earlier in the log.
    retried = "retry", "重试";
    /// Below a conditional write.
    if_unset = "if unset", "若不存在";
    no_effect = "no effect", "未生效";
    /// In the footer, if the entries show only their values.
    each_write_sets(key: &str) = "Each write sets {key}", "写入的键都是 {key}";
    has_and_behind(has, count) = "← has {has} {has|entry|entries}, {count} behind", "← 已有 {has} 条，落后 {count} 条";
    behind(count) = "← {count} {count|entry|entries} behind", "← 落后 {count} 个条目";
    behind_in_short(count) = "← {count} behind", "← 落后 {count}";
    behind_in_brief(count) = "← {count}", "← {count}";

    /// Joins two notes about a server.
    both(first: crate::Text, second: crate::Text) = "{first} · {second}", "{first}，{second}";

    // Membership. An entry's label is split into two lines at its space.
    add(server) = "add {server:name}", "添加 {server:name}";
    promote(server) = "promote {server:name}", "提升 {server:name}";
    demote(server) = "demote {server:name}", "降级 {server:name}";
    remove(server) = "remove {server:name}", "移除 {server:name}";
    replace(old, new) = "replace {old:name}→{new:name}", "替换 {old:name}→{new:name}";
    enter_joint = "old+new voters", "联合配置";
    leave_joint = "new voters", "新配置";
    new_members = "change config", "变更配置";
    the_joint_entry = "old+new", "联合配置";
    the_change = "change", "变更";
    timer_reset = "timer reset", "重新计时";
    not_added_yet = "not added yet", "尚未加入";
    voters(voters, needed) = "{voters} {voters|voter|voters} · a majority is {needed}", "{voters} 个投票成员 · 多数派为 {needed} 个";
    /// With the rule for majorities switched off.
    voters_and_quorum(voters, needed) = "{voters} {voters|voter|voters} · {needed} must agree", "{voters} 个投票成员 · 需 {needed} 个同意";
    /// With the rule that only voters count switched off.
    members_and_quorum(members, needed) = "{members} members · {needed} must agree", "{members} 个成员 · 需 {needed} 个同意";
    /// Servers may disagree about the members.
    according_to(server: crate::Text, voters: crate::Text) = "for {server}: {voters}", "在 {server} 看来：{voters}";
    joint_voters(old_needed, old, new_needed, new) = "needs {old_needed} of {old} old voters and {new_needed} of {new} new voters",
        "需旧配置 {old} 个中的 {old_needed} 个，以及新配置 {new} 个中的 {new_needed} 个";

    // Timers.
    own_timeout(duration: crate::Text) = "timeout: {duration}", "超时时间 {duration}";
    duration_range(us_min, us_max) = "{us_min:ms}–{us_max:ms} ms", "{us_min:ms}–{us_max:ms} ms";

    // Tallies.
    votes(votes, needed) = "{votes} {votes|vote|votes}, needs {needed}", "已得 {votes} 票，需 {needed} 票";
    pre_candidate_in_short = "pre-vote", "预投票";
    not_a_member_in_short = "outsider", "非成员";
    saving_vote = "own vote not yet saved", "自己的选票尚未落盘";
    pre_votes(votes, needed) = "{votes} in favor, needs {needed}", "{votes} 个同意，需 {needed} 个";
    of_its_voters(tally: crate::Text, voters) = "{tally} of its {voters}",
        "{tally}（共 {voters} 票）";
    copies_of(entry: &str, copies, needed) = "{entry}: knows of {copies} {copies|copy|copies}, needs {needed}",
        "{entry}：已确认 {copies} 份，需要 {needed} 份";
    known_copies_and_needed(copies, needed) = "knows of {copies} {copies|copy|copies}, needs {needed}", "已确认 {copies} 份，需要 {needed} 份";
    known_copies_of(entry: &str, copies) = "{entry}: knows of {copies} {copies|copy|copies}", "{entry}：已确认 {copies} 份";
    known_copies(copies) = "knows of {copies} {copies|copy|copies}", "已确认 {copies} 份";
    saving_entry(entry: &str) = "{entry} not yet on disk", "{entry}尚未落盘";
    own_copy_does_not_count = "its own copy does not count", "自己的副本不计入";
    no_longer_a_voter = "no longer a voter", "已不是投票成员";
    saving = "not yet on disk", "尚未落盘";
    /// A trace does not say what the leader knows, so these two count the copies that exist.
    copies_of_in_short(entry: &str, copies, needed) = "{entry}: {copies} {copies|copy|copies}, needs {needed}",
        "{entry}：已有 {copies} 份，需 {needed} 份";
    copies(copies, needed) = "{copies} {copies|copy|copies}, needs {needed}", "已有 {copies} 份，需 {needed} 份";
    joint_in_full(old, old_needed, new, new_needed) = "{old} old, needs {old_needed} · {new} new, needs {new_needed}",
        "旧配置 {old}，需 {old_needed}；新配置 {new}，需 {new_needed}";
    /// Joint consensus. Each argument looks like `1/2`: the votes received and the votes needed.
    joint(old: &str, new: &str) = "{old} old, {new} new", "旧 {old}，新 {new}";
    committed(entry: &str) = "{entry} is committed", "{entry}已提交";
    had_no_effect(entry: &str) = "{entry} had no effect", "{entry:data}未生效";
    committed_with(entry: &str, copies) = "{entry} committed: {copies} {copies|copy|copies}", "{entry}已提交，{copies} 个副本";
    old_term(entry: &str) = "{entry} is on hold: from an old term", "{entry}来自旧任期，暂不提交";
    old_term_in_short = "old term: on hold", "旧任期，暂不提交";
    stranded(entry: &str) = "{entry} is stuck: no majority", "{entry:data}无法提交：凑不齐多数派";
    stranded_idle = "no majority can reply", "收不到过半响应";
    stranded_in_short = "no majority", "凑不齐多数派";
    no_majority(connected, voters, needed) = "No majority: {connected} of {voters} {voters|voter|voters} available, {needed} needed",
        "凑不齐多数派：{voters} 个投票成员中 {connected} 个可用，需要 {needed} 个";

    // Effects.
    accused_in_short = "in a violation", "涉及违规";
    timed_out = "timed out", "超时";
    elected = "elected", "当选";
    won(votes) = "won with {votes} {votes|vote|votes}", "以 {votes} 票当选";
    won_both = "won both majorities", "新旧配置均过半";
    refused = "refused a request", "拒绝了请求";
    clock_back(us) = "clock −{us:ms} ms", "时钟回拨 {us:ms} ms";
    clock_ahead(us) = "clock +{us:ms} ms", "时钟拨快 {us:ms} ms";
    disk_erased = "disk erased", "磁盘已清空";
    installed_snapshot = "installed a snapshot", "已安装快照";
    took_snapshot = "took a snapshot", "已生成快照";
    overwritten(count) = "{count} {count|entry|entries} overwritten", "{count} 个条目被覆盖";
    overwritten_entry(entry: &str) = "{entry} overwritten", "{entry}被覆盖";
    overwritten_in_short(count) = "{count} overwritten", "覆盖 {count} 条";
    cut = "link cut", "链路断开";
    cut_one_way(from, to) = "{from:name} → {to:name} cut", "{from:name} → {to:name} 不通";
    partition = "partition", "网络分区";

    // Messages.
    vote_request = "vote?", "投票？";
    pre_vote_request = "pre-vote?", "预投票？";
    vote = "vote", "投票";
    no_vote = "no vote", "不投";
    would_vote = "would vote", "会投";
    would_not_vote = "would not", "不会投";
    ack = "ack", "确认";
    has(entry: &str) = "has {entry}", "已存{entry}";
    rejected = "rejected", "拒绝";
    /// The reasons on a refusal.
    refusal_term(term) = "term {term}", "任期 {term}";
    refusal_voted = "already voted", "已投过票";
    refusal_log_behind = "log behind", "日志落后";
    refusal_logs_equal = "log not ahead", "日志不更新";
    refusal_has_leader = "has a leader", "已有 Leader";
    refusal_lacks(index) = "no entry {index}", "缺条目 {index}";
    refusal_differs(index) = "entry {index} differs", "条目 {index} 不符";
    refusal_ask(leader) = "ask {leader:name}", "请找 {leader:name}";
    refusal_not_leader = "not leader", "不是 Leader";
    refusal_unknown = "outcome unknown", "结果未知";
    entries(count) = "{count} {count|entry|entries}", "{count} 个条目";
    /// The entries that follow the first in a message.
    more(count) = "+{count} more", "另 {count} 条";
    removed = "removed", "已移除";
    take_over = "take over", "接任";
    write(write: &str) = "write {write}", "写 {write}";
    read(key: &str) = "read {key}", "读 {key}";
    read_locally(key: &str) = "local read {key}", "本地读 {key}";
    read_by_lease(key: &str) = "lease read {key}", "租约读 {key}";
    /// The round that confirms a read, and its replies.
    still_leader = "leader?", "仍在任？";
    is_still_leader = "yes", "是";
    request = "request", "请求";
    reply = "reply", "响应";
    retry = "retry", "请重试";

    // Clients.
    client(client) = "{client:or client C#}", "{client:or 客户端 C#}";
    waiting_for(request: &str) = "waiting for {request}", "等待 {request}";
    waiting_for_in_short(request: &str) = "awaits {request}", "等待 {request}";
    client_waits_for(client, request: &str) = "{client:or C#} awaits {request}", "{client:or C#} 等待 {request}";
    client_waits(client) = "{client:or C#} waits", "{client:or C#} 等待中";
    /// A client sends one request at a time, and the others wait in its queue.
    client_queue(client, queued) = "{client:or C#}: {queued} queued", "{client:or C#}：{queued} 个排队中";
    client_queue_in_short(client, queued) = "{client:or C#} +{queued}", "{client:or C#} +{queued}";
    client_overlapped(client, write: &str) = "{client:or C#} overlapped {write}", "{client:or C#} 与 {write} 并发";
    client_concurrent(client) = "{client:or C#} overlapped", "{client:or C#} 并发读";
    refused_by(server) = "refused by {server:name}", "被 {server:name} 拒绝";
    /// For a card that is too narrow for a whole phrase, these follow the client's name.
    is_written = "written", "已写入";
    is_not_written = "not written", "未写入";
    is_unknown = "unknown", "结果未知";
    is_unread = "not read", "未读到";
    has_read = "got", "读到";
    is_unset = "found no", "不存在";
    is_waiting = "awaits", "等待";
    is_refused = "refused by", "被拒绝";
    is_stale = "stale", "旧值";
    is_wrong = "wrong", "有误";
    is_lost = "lost", "丢失";
    stale(answer: &str) = "{answer} (stale)", "{answer}，旧值";
    wrong(answer: &str) = "{answer} (wrong)", "{answer}，有误";
    lost(answer: &str) = "{answer} (lost)", "{answer}（丢失）";
    written(write: &str) = "{write} written", "{write:data}已写入";
    not_written(write: &str) = "{write} not written", "{write:data}未写入";
    outcome_unknown(write: &str) = "{write}: outcome unknown", "{write}：结果未知";
    value(key: &str, value: &str) = "{key} was {value}", "读到 {key}={value}";
    /// The pair may have lost its key.
    got(pair: &str) = "got {pair}", "读到 {pair}";
    no_value_in_short(key: &str) = "no {key}", "无 {key}";
    no_value(key: &str) = "{key} was unset", "{key} 不存在";

    // The key.
    empty_log = "empty log", "日志为空";
    /// In a tray, after its entries.
    log = "log", "日志";
    key_committed = "committed", "已提交";
    key_uncommitted = "commit unknown", "未确认提交";
    key_kept = "kept on disk", "留在磁盘上";
    /// One of the dots beside a leader.
    key_copy = "server with a copy", "已有副本的节点";
    key_vote_or_copy = "vote or copy", "选票或副本";
    key_heartbeat = "heartbeat", "心跳";
    not_known_to_be_committed = "not known to be committed", "尚未确认提交";
    election_timer = "election timer", "选举定时器";
    key_timer = "timer", "定时器";
    key_differs = "conflict", "冲突";
    key_not_durable = "not on disk yet", "尚未落盘";
    key_vote_request = "vote request", "请求投票";
    key_pre_vote = "pre-vote, replies", "预投票及回复";
    key_lost = "lost message", "丢失的消息";
    key_stored = "stored", "已存下";
    key_slow_link = "slow link", "慢链路";
    key_altered_link = "altered link", "特殊链路";
    majority_lost = "No majority", "无法过半";
    connected(connected, needed) = "{connected} available, needs {needed}", "{connected} 个可用，需 {needed} 个";
}
