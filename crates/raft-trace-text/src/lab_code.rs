//! The places in a solution's code that a report points to, and the values that it has seen there.

playground_text::texts! {
    lab_code;

    summary(headline, position) = "{headline} ({position})", "{headline}，见 {position}";
    answered(sender, kind) = "{sender} answered the {kind}", "{sender} 回复 {kind}";
    answered_with(sender, kind, fields) = "{sender} answered the {kind} with {fields}", "{sender} 回复 {kind}（{fields}）";
    sent_message(sender) = "{sender} sent the message", "{sender} 发送消息";
    sent(sender, kind) = "{sender} sent the {kind}", "{sender} 发送 {kind}";
    place(what, positions) = "  {what} at {positions}\n", "  {what}的位置：{positions}\n";
    set(server, field, value) = "{server} set {field} to {value}", "{server} 把 {field} 改为 {value}";
    lead_up = "  What led to it:\n", "  经过：\n";
    sent_without_winning(sender, term) =
        "{sender} sent AppendEntries in term {term}, which it had not won",
        "{sender} 并未赢得任期 {term}，却发出了该任期的 AppendEntries";
    became_leader(server) = "{server} became the leader", "{server} 成为 Leader";
    removed_entries(server) = "{server} removed entries", "{server} 删除条目";
    appended_entries(server) = "{server} appended entries", "{server} 追加条目";
    position(file, line, function) = "{file}:{line} in {function}", "{file}:{line}（{function}）";
    moved(server, field, old, new) =
        "{server} changed {field} from {old} to {new}",
        "{server} 把 {field} 从 {old} 改为 {new}";
    built(server) = "{server} created its Raft", "{server} 创建 Raft";
    began_without_vote(server, field, value, saved) =
        "{server}'s constructor left {field} at {value}, although the storage had {saved}",
        "{server} 初始化完成时 {field} 是 {value}，而 Storage 里是 {saved}";
    noticed_here =
        "  Where it was noticed, which need not be where the bug is:\n",
        "  发现问题的位置（bug 未必在这里）：\n";
    suspicious_step = "  The most suspicious step:\n", "  最可疑的一步：\n";
    seen_earlier(guarantee) =
        "  Seen earlier, which may or may not have led to this failure: {guarantee} was broken\n",
        "  此前已经违反了“{guarantee}”（未必与这次失败有关）：\n";
    earlier_mistake(mistake) = "    The mistake in these steps: {mistake}\n", "    其中的错误：{mistake}\n";
    never_saved(server) =
        "{server} made the change that is marked below, and did not save before it crashed",
        "{server} 做了下面标出的修改，直到宕机都没有保存";
    led_with_votes(server, term, votes, servers) =
        "{server} took the lead with {votes} of {servers} votes from term {term}, counting its own",
        "{server} 成为 Leader 时，任期 {term} 的 {servers} 张选票里只有 {votes} 张（含自己的一票）";
    kept_after_snapshot(server, index, own_term, term, last) =
        "{server}'s entry {index} was from term {own_term} and the snapshot's from term {term}, but it kept its entries up to {last}",
        "{server} 的条目 {index} 来自任期 {own_term}，快照的来自任期 {term}，它却保留了直到 {last} 的条目";
    acknowledged_beyond_log(follower, index, last) =
        "{follower} accepted a request up to entry {index}, but its log then ended at {last}",
        "{follower} 接受了直到条目 {index} 的请求，它的日志却只到 {last}";
    compared_logs(voter, own_index, own_term, index, term) =
        "{voter}'s log ends at entry {own_index} from term {own_term}, and the request says entry {index} from term {term}",
        "{voter} 的日志止于任期 {own_term} 的条目 {own_index}，而请求里是任期 {term} 的条目 {index}";
    obeyed_earlier_term(server, own, theirs) =
        "{server} was in term {own}, but changed its log for a request from term {theirs}",
        "{server} 已在任期 {own}，却按任期 {theirs} 的请求修改了日志";
    committed_earlier_term(leader, term, index, entry_term) =
        "{leader} led term {term}, and committed up to entry {index} from term {entry_term}",
        "{leader} 是任期 {term} 的 Leader，却提交到了任期 {entry_term} 的条目 {index}";
    told_beyond_match(leader, follower, commit, matched) =
        "{leader} sent {follower} the commit index {commit}, although its Match was {matched}",
        "{leader} 发给 {follower} 的提交位置是 {commit}，而它的 Match 只有 {matched}";
    committed_beyond_request(follower, index, last) =
        "{follower} committed entry {index} for a request that ends at {last}",
        "请求只到条目 {last}，{follower} 却提交了条目 {index}";
    matched_beyond_replies(leader, field, value, follower, acknowledged) =
        "{leader}'s {field} was {value}, but in this term {follower} had acknowledged only up to {acknowledged}",
        "{leader} 的 {field} 是 {value}，但 {follower} 在本任期只确认到 {acknowledged}";
}
