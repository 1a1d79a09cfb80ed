//! A server in detail, and what can be done to it.

use crate::Text;

crate::texts! {
    server;

    // The menu.

    actions = "Actions", "操作";
    show_details = "Show details", "查看详情";
    actions_for(server) = "Actions for {server:name}", "对 {server:name} 的操作";
    crash = "Crash", "宕机";
    restart = "Restart", "重启";
    pause = "Pause (keeps its memory)", "暂停（内存不丢失）";
    resume = "Resume", "恢复运行";
    time_out = "Time out now", "立即超时";
    isolate = "Isolate: cut all its links", "隔离：断开它的所有链路";
    reconnect = "Reconnect: heal its links", "重新连接：恢复它的链路";
    transfer = "Transfer leadership to it", "把领导权移交给它";
    erase_disk = "Crash and wipe the disk", "宕机并丢失磁盘数据";
    take_snapshot = "Take a snapshot", "生成快照";
    make_learner = "Make it a learner", "改为 Learner（只复制日志，不投票）";
    make_voter = "Make it a voter", "改为投票成员";
    remove = "Remove from the cluster", "移出集群";
    add(server) = "Add a server, {server:name}", "添加节点 {server:name}";
    add_none = "Add a server", "添加节点";
    write_here = "Write here", "向它写入";
    read_here = "Read here", "从它读取";
    read_index = "ReadIndex", "ReadIndex";
    read_index_hint = "The leader first confirms its leadership with a majority (§8)",
        "Leader 先向过半节点确认自己仍是 Leader（§8）";
    read_lease = "lease", "租约";
    read_lease_hint = "While its lease is valid, the leader answers immediately", "租约有效期内，Leader 直接响应";
    read_local = "local", "本地";
    read_local_hint = "The server answers from its own state, so the value may be outdated",
        "直接读取它自己的状态机：可能读到旧值";
    clock = "Clock", "时钟";
    clock_slow = "half speed", "0.5 倍速";
    clock_accurate = "accurate", "准确";
    clock_fast = "double speed", "2 倍速";
    disk = "Disk", "磁盘";
    disk_normal = "normal", "正常";
    disk_slow(ms) = "slow, {ms} ms", "慢，{ms} ms";
    disk_stalled = "stalled", "卡住";

    // Why an action is not possible.

    is_down = "It is not running", "它没有运行";
    is_paused = "It is paused", "它已暂停";
    no_leader = "There is no leader now", "现在没有 Leader";
    leads_already = "It is already the leader", "它已经是 Leader";
    only_voters_lead = "Only voters can become leader", "只有投票成员才能成为 Leader";
    change_in_progress = "A membership change is in progress", "成员变更正在进行";
    transfer_in_progress = "A leadership transfer is in progress", "领导权正在移交";
    not_a_member = "It is not a member of the cluster", "它不是集群成员";
    only_voter = "It is the only voter", "它是唯一的投票成员";
    cluster_is_full = "The cluster is at its maximum size", "节点数已达上限";
    nothing_to_compact = "Nothing has been applied since the last snapshot", "上次快照之后没有应用新的条目";
    no_leases = "Lease reads are off (see Cluster › Raft)", "未开启租约读（见“集群 › Raft”）";
    no_other_server = "There is no other server", "没有其他节点";

    // What a server keeps, as in figure 2 of the paper.

    persistent = "Persistent, on all servers", "所有节点：持久状态";
    volatile = "Volatile, on all servers", "所有节点：易失状态";
    state_machine = "State machine", "状态机";
    votes = "This candidate’s votes", "本次竞选的选票";
    pre_votes = "Pre-votes for this server", "本次预投票的结果";
    on_leaders = "On leaders", "仅 Leader：对每个 Follower";
    role_state = "Role state", "当前角色的状态";
    timers = "Timers (due, duration) and clock", "定时器：到期时刻（时长）；时钟";
    disk_and_crash = "Disk, and what a crash loses", "磁盘，以及宕机会丢失什么";
    configuration = "Configuration", "集群配置";
    sessions = "Client sessions", "客户端会话";

    none = "none", "无";
    number(number) = "{number}", "{number}";
    servers(servers: Vec<Text>) = "{servers}", "{servers}";
    with(one: Text, other: Text) = "{one} · {other}", "{one} · {other}";
    log_empty = "no entries", "没有条目";
    log_of_one(index, term) = "entry {index}, from term {term}", "条目 {index}，任期 {term}";
    log_of(first, last, term) = "entries {first} to {last}, the last from term {term}", "条目 {first}–{last}，末尾条目的任期是 {term}";
    snapshot_up_to = "snapshot up to", "快照截至";
    entry_of_term(index, term) = "{index} (term {term})", "{index}（任期 {term}）";

    // What a server that is down had in memory.
    lost_and_then(index) = "lost; {index} after a restart", "已丢失；重启后为 {index}";
    state_lost = "was in memory; rebuilt from the log after a restart", "原在内存中；重启后用日志重建";
    state_lost_but_snapshot = "was in memory; rebuilt from the snapshot and the log after a restart", "原在内存中；重启后用快照和日志重建";

    leader = "known leader", "已知的 Leader";
    last_heard = "last message from a leader", "上次收到 Leader 的消息";
    last_heard_ago(ms) = "{ms} ms ago by its clock", "{ms} ms 前（按本机时钟）";
    votes_granted = "votes granted", "已得选票";
    pre_votes_granted = "pre-votes granted", "预投票同意数";
    votes_of_needed(votes, needed) = "{votes}, {needed} needed", "{votes} 票，需要 {needed} 票";
    old_and_new(old: Text, new: Text) = "old voters: {old}; new voters: {new}",
        "旧配置：{old}；新配置：{new}";
    own_vote = "own vote", "自己的一票";
    voted_for_itself = "for itself", "投给自己";
    own_vote_does_not_count = "does not count: it is not a voter", "不计入：它不是投票成员";
    voted_before = "already given to another candidate", "竞选前已投给其他节点";
    lease = "lease valid until", "租约有效期至";
    queued_reads = "queued reads", "排队中的读请求";
    transferring_to = "transferring to", "正在移交给";
    uncommitted = "uncommitted", "未提交";
    bytes(bytes) = "{bytes} {bytes|byte|bytes}", "{bytes} 字节";

    election_timeout = "election timeout", "选举超时";
    random_wait = "random wait", "随机等待";
    next_heartbeat = "next heartbeat", "下次心跳";
    requests_votes_again = "next vote request", "再次请求投票";
    quorum_check = "next CheckQuorum", "下次 CheckQuorum";
    transfer_timeout = "transfer deadline", "放弃移交";
    due(us, ms) = "{us:s} s ({ms} ms)", "{us:s} 秒（{ms} ms）";
    expired_ago(ms) = "expired {ms} ms ago by its clock", "已于 {ms} ms 前到期（按本机时钟）";
    clock_field = "clock speed", "时钟速度";
    fast_by(percent) = "{percent}% fast", "快 {percent}%";
    slow_by(percent) = "{percent}% slow", "慢 {percent}%";
    backlog = "messages waiting while it is paused", "暂停期间积压的消息";

    durable_term_and_vote = "term and vote on disk", "已落盘的任期与选票";
    durable_log = "log on disk up to", "日志已落盘至";
    pending_writes = "pending writes", "正在落盘";
    more_writes(count) = "and {count} more", "另有 {count} 次写盘";
    held_messages = "messages waiting for the disk", "等待落盘才发出的消息";
    write_time = "time per write", "每次写盘用时";
    stalled = "stalled: nothing is written", "卡住：无法落盘";
    between(us_min, us_max) = "{us_min:ms}–{us_max:ms} ms", "{us_min:ms}–{us_max:ms} ms";
    crash_now = "a crash now would lose", "此刻宕机会丢失";
    last_crash = "last crash", "上次宕机";
    whole_disk = "its whole disk (wiped then or later)", "整个磁盘（当时或之后被清空）";
    last_stop = "last stop", "上次停机";
    stop_lost = "lost at the last stop", "上次停机丢失了";
    crash_lost = "the last crash lost", "上次宕机丢失了";

    vote_for_itself = "its vote for itself", "投给自己的选票";
    vote_for(candidate) = "its vote for {candidate:name}", "投给 {candidate:name} 的选票";
    snapshot(last_index) = "the snapshot up to entry {last_index}", "快照（截至条目 {last_index}）";
    truncation(last_index) = "the deletion of all entries after {last_index}", "删除条目 {last_index} 之后的日志";
    leadership = "its leadership, with nextIndex and matchIndex", "领导权，以及 nextIndex 和 matchIndex";
    memory = "commitIndex, lastApplied and the state machine",
        "commitIndex、lastApplied 和状态机";

    voters = "voters", "投票成员";
    old_voters = "old voters (joint consensus)", "旧投票成员（联合共识）";
    learners = "learners", "Learner";
    last_write(serial) = "last write: request {serial}", "最近一次写入：{serial} 号请求";

    follower_state = "state", "状态";
    probe = "probe", "探测";
    replicate = "replicate", "复制";
    sends_snapshot = "snapshot", "快照";

    // The role diagram, and why the role has changed.

    role_diagram(stage: Text) = "Role state diagram: {stage}", "角色状态图：{stage}";
    no_change = "It has not campaigned since it started.",
        "它启动以来还没有发起过选举。";
    in_earlier_term(term, why: Text) = "Its role last changed in term {term}. {why}",
        "它的角色上一次转变是在任期 {term}。{why}";
    started = "It started, and every server starts as a follower.", "节点启动时都是 Follower。";
    stopped = "It was stopped as planned.", "它按计划停机了。";
    crashed = "It crashed.", "它宕机了。";
    majority_would_vote = "A majority would vote for it, so it becomes a candidate.", "过半节点预投票同意：正式竞选。";
    won(votes, needed) = "It won {votes} {votes|vote|votes} and needed {needed}.", "获得 {votes} 票，需要 {needed} 票。";
    voted_for_another(candidate) = "It voted for {candidate:name}, so it is no longer waiting to become a candidate.",
        "它投票给了 {candidate:name}，不再等待竞选。";
    long_ago = "The reason is no longer recorded.", "原因已没有记录。";

    // Why a follower has another title.

    is_learner = "It is a learner: a member that receives the log but is not a voter.", "它是 Learner：只接收日志，不是投票成员。";
    is_outsider = "The cluster’s current configuration does not include it.", "集群当前的配置里没有它。";
    not_in_own_log(why: Text) = "{why} Its own log does not reflect this.", "{why}它自己的日志里没有记下这一点。";
}
