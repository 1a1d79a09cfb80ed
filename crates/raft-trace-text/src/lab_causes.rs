//! The bugs that a solution's run can show at work, and what a run cannot show.

playground_text::texts! {
    lab_causes;

    lowered_term =
        "a server goes back to an earlier term, and forgets its vote on the way",
        "节点退回到了更早的任期，同时丢掉了自己投过的票";
    vote_with_old_term =
        "a reply carries the term that the server had before the request",
        "回复里带的是处理请求之前的旧任期";
    overwritten_vote =
        "a server overwrites its vote even though its term has not changed",
        "任期没有变，节点却改写了已投出的选票";
    unrecorded_vote =
        "a server grants its vote without recording it, so it is free to vote again",
        "节点投了票却没有记下来，于是还能再投一次";
    vote_not_restored =
        "a restarted server starts without the vote that its storage has",
        "Storage 里存着选票，节点重启后却没有恢复它";
    lowered_commit = "a server lowers its commit index", "节点调低了自己的提交位置";
    new_term_on_winning =
        "a candidate changes its term when it wins, so it leads a term in which nobody has voted for it",
        "Candidate 当选时又改了任期，于是在一个没人给它投过票的任期里当上了 Leader";
    leads_without_majority =
        "a server becomes the leader of a term in which no majority has voted for it",
        "节点在本任期没有得到多数票，却成了 Leader";
    sends_without_leading =
        "a server sends AppendEntries in a term that it has not won. Check the role under the same lock that builds the request",
        "节点在自己没有当选的任期里发出了 AppendEntries。检查角色和构造请求应当在同一次加锁内完成";
    reads_without_leading =
        "a server that is no longer the leader reads its log at nextIndex. Check the role under the same lock that reads the log",
        "节点已经不是 Leader，却还按 nextIndex 读取日志。检查角色和读取日志应当在同一次加锁内完成";
    match_not_reset = "a new leader does not reset matchIndex", "节点当选时没有重置 matchIndex";
    heartbeat_beyond_match =
        "a heartbeat carries a commit index beyond the follower's Match, so the follower commits entries that nobody has compared",
        "心跳里的提交位置超过了 Follower 的 Match，Follower 因此提交了未经核对的条目";
    false_acknowledgement =
        "a follower acknowledges an entry that it does not have",
        "Follower 确认了自己并没有的条目";
    keeps_conflicting_log =
        "a follower installs a snapshot but keeps a log that conflicts with it. If the log has another term at lastIncludedIndex, all of it must go",
        "Follower 安装了快照，却保留了与之冲突的日志。如果日志在 lastIncludedIndex 处的任期不同，就必须整个丢弃";
    stabled_not_lowered = "`stabled` is not lowered when entries are overwritten", "覆盖条目时没有调低 `stabled`";
    reads_compacted_entry =
        "a server reads before the start of its compacted log. The line lacks a check for an old index, or converts the index wrongly",
        "日志压缩之后，节点读到了日志起点之前。这一行没有检查过旧的索引，或者把索引换算错了";
    two_senders =
        "two goroutines send on applyCh, so one can overtake the other. Let a single goroutine send all entries and snapshots",
        "有两个 goroutine 都在向 applyCh 发送，后发的可能先到。应当只用一个 goroutine 发送所有条目和快照";
    wrong_order =
        "entries are handed over before the snapshot or the entries that precede them",
        "条目被提前交付，排在了它前面的快照或条目之前";
    outdated_snapshot =
        "a snapshot is handed over although later entries have already been applied",
        "更靠后的条目已经应用，却又交付了一个较旧的快照";
    snapshot_overtakes =
        "one goroutine hands over a snapshot while another still hands over entries that the snapshot covers",
        "一个 goroutine 已经交付了快照，另一个却还在交付快照已包含的条目";
    applied_skips =
        "the last applied index moves past entries before they, or a snapshot of them, have been handed over",
        "一些条目还没有交付，包含它们的快照也没有交付，lastApplied 就越过了它们";
    applied_moves_back =
        "the last applied index moves back, so entries are handed over again",
        "lastApplied 发生了回退，条目因此被再次交付";
    applied_behind_snapshot =
        "a snapshot is handed over without moving the last applied index to the snapshot's index",
        "交付快照时，没有把 lastApplied 推进到快照的索引";
    applied_not_restored =
        "a restarted server's last applied index begins below what its state machine already has (its snapshot, or TinyKV's Config.Applied)",
        "重启后，lastApplied 的初始值低于状态机已有的位置（即快照的索引，或 TinyKV 的 Config.Applied）";
    erased_snapshot =
        "a save erases the snapshot on the disk. Every call to the course's Save must pass the current snapshot",
        "保存状态时抹掉了磁盘上的快照。每次调用课程提供的 Save 都必须带上当前快照";
    not_unlocked = "a function returns without releasing the lock", "某个函数返回时没有释放锁";
    locks_twice = "a goroutine takes a lock that it already holds", "同一个 goroutine 重复获取了自己已经持有的锁";
    lock_order =
        "goroutines wait for each other's locks",
        "几个 goroutine 互相等待对方持有的锁";
    sends_locked =
        "a goroutine blocks on a channel while it holds the lock. Unlock before sending",
        "某个 goroutine 持有锁时阻塞在 channel 上。应当先解锁再发送";
    waits_locked = "a goroutine waits while it holds the lock", "某个 goroutine 持有锁时陷入了等待";
    rejected_call = "the call does not match the RPC's handler", "这次调用与 RPC 的处理函数不匹配";

    unknown(blind_spot) = "  Cause unknown: {blind_spot}.", "  原因不明：{blind_spot}。";
    interrupted =
        "the search was interrupted before it could look. Use `--replay` for the whole report",
        "搜索在查找原因之前被中断。加上 `--replay` 可以看到完整的报告";
    unseen_field(name) =
        "no field was recognized as {name}, so its changes could not be followed",
        "没有识别出哪个字段是 {name}，因此无法跟踪它的变化";
    unseen_restoring =
        "the run shows the state with which a server restarted, but not how that state was encoded, read back or overwritten",
        "只能看到节点重启后的状态，看不到这些状态是如何编码、读回或被覆盖的";
    unseen_snapshot_data =
        "the run does not show how a snapshot's data was copied from place to place",
        "看不到快照数据是如何一步步传递的";
    unseen_local_variables =
        "the run shows where fields changed, but not local variables, or which value was the wrong one",
        "只能看到字段在哪里被修改，看不到局部变量，也无法判断哪个值有误";
    unseen_omissions =
        "the run shows what the code did, but not which line should have done more, or how its timers were set",
        "只能看到代码做了什么，看不到哪一行漏做了什么，也看不到定时器是如何设置的";
    unseen_conditions =
        "the run shows where fields changed, but not the conditions that led there",
        "只能看到字段在哪里被修改，看不到执行到那里的条件";
    unseen_reason =
        "the run shows this step, but not which condition or value led to it",
        "能看到这一步，但看不出是哪个条件或哪个值导致的";
}
