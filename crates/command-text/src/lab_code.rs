//! The places in a solution's code that a report points to, and how they lose votes or entries.

playground_text::texts! {
    lab_code;

    summary(headline, position) = "{headline} ({position})", "{headline}，见 {position}";
    accepted(sender, kind) = "{sender} accepted the {kind}", "{sender} 接受 {kind}";
    refused(sender, kind) = "{sender} refused the {kind}", "{sender} 拒绝 {kind}";
    answered(sender, kind) = "{sender} answered the {kind}", "{sender} 回复 {kind}";
    sent_message(sender) = "{sender} sent the message", "{sender} 发送消息";
    sent(sender, kind) = "{sender} sent the {kind}", "{sender} 发送 {kind}";
    place(what, positions) = "  {what} at {positions}\n", "  {what}的位置：{positions}\n";
    reply_has_old_term(server, actual, claimed) =
        "{server} was already in term {actual}, but its reply says term {claimed}",
        "{server} 此时已进入任期 {actual}，响应里写的却是任期 {claimed}";
    replies_with_old_term =
        "a server fills in its reply's term before it adopts the request's, so its vote belongs to the wrong term",
        "节点先填好了响应的任期，之后才更新为请求中的任期，于是这一票算到了错误的任期里";
    not_recorded =
        "a server grants its vote without recording it, so it is free to vote again",
        "节点投了票却没有记下来，于是还能再投一次";
    overwritten =
        "a server overwrites its vote even though its term has not changed",
        "任期没有变，节点却改写了已投出的选票";
    not_restored =
        "the state was saved after this change, but the change is missing from what is saved, is not read back, or is overwritten in Make",
        "这次修改之后保存过状态，但保存的内容里没有它、启动时没有读回它，或者它又在 Make 里被覆盖了";
    not_in_ready =
        "the change is missing from the Ready, is not read back from the storage, or is overwritten in newRaft or NewRawNode",
        "Ready 里没有包含这次修改，节点启动时没有从 Storage 读回它，或者它在 newRaft、NewRawNode 里被覆盖了";
    set(server, field, value) = "{server} set {field} to {value}", "{server} 把 {field} 改为 {value}";
    changed(server, field) = "{server} changed {field}", "{server} 修改 {field}";
    did_not_save(server) =
        "  {server} did not save the change that is marked below before it crashed.\n",
        "  直到宕机，{server} 都没有保存下面标出的修改。\n";
    last_saved(server) = "{server} last saved", "{server} 最后一次保存";
    started(server) = "{server} started", "{server} 启动";
    lowers_term =
        "a server goes back to an earlier term, and forgets its vote on the way",
        "节点退回到了更早的任期，同时丢掉了自己投过的票";
    restored(server) = "{server} restored its state", "{server} 恢复状态";
    not_the_leader =
        "a server that is no longer the leader sends requests with its new term. Check the role under the same lock that builds the request",
        "已经不是 Leader 的节点带着新任期发出了请求。检查角色和构造请求应当在同一次加锁内完成";
    wins_another_term =
        "a candidate changes its term when it wins, so it leads a term in which nobody has voted for it",
        "Candidate 当选时又改了任期，于是在一个没人给它投过票的任期里当上了 Leader";
    wrong_snapshot_term =
        "a snapshot is stored or restored with another term than that of its last entry, so the log looks newer than it is",
        "保存或恢复快照时，记下的任期不是快照最后一个条目的任期，日志因此显得比实际更新";
    overstates_snapshot(server, index, term) =
        "{server}, whose log ends with its snapshot, asked for votes as if entry {index} were from term {term}",
        "{server} 的日志止于快照，拉票时却声称条目 {index} 来自任期 {term}";
    stored_snapshot(server) = "{server} stored that snapshot", "{server} 记下该快照";
    heartbeat_commit =
        "a heartbeat, which a follower cannot check, carries a commit index beyond the follower's Match, or Match is too high",
        "Follower 无从核对心跳，而心跳里的提交位置超过了它的 Match，或者 Match 本身偏大";
    lead_up = "  What led to it:\n", "  经过：\n";
    sent_without_winning(sender, term) =
        "{sender} sent AppendEntries in term {term}, which it had not won",
        "{sender} 并未赢得任期 {term}，却发出了该任期的 AppendEntries";
    became_leader(server) = "{server} became the leader", "{server} 成为 Leader";
    removed_entries(server) = "{server} removed entries", "{server} 删除条目";
    appended_entries(server) = "{server} appended entries", "{server} 追加条目";
    position(file, line, function) = "{file}:{line} in {function}", "{file}:{line}（{function}）";
}
