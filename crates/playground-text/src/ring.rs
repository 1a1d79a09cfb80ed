//! The ring: servers, what is unusual about them, votes, and the legend.

crate::texts! {
    ring;

    // Roles, in a word.
    follower = "follower", "Follower";
    pre_candidate = "pre-candidate", "PreCandidate";
    candidate = "candidate", "Candidate";
    leader = "leader", "Leader";
    unknown(write: &str) = "{write} unknown", "{write:data}结果未知";
    unread(key: &str) = "{key} not read", "{key:data}未读到";
    gave_up(outcome: crate::Text) = "gave up: {outcome}", "已放弃：{outcome}";
    crashed = "crashed", "已宕机";
    stopped = "stopped", "已停机";
    not_running = "not running", "未运行";
    learner = "learner", "Learner";
    not_a_member = "not a member", "非成员";

    // Longer forms.
    follower_in_full = "follower", "Follower（跟随者）";
    pre_candidate_in_full = "pre-candidate", "PreCandidate（预候选人）";
    candidate_in_full = "candidate", "Candidate（候选人）";
    leader_in_full = "leader", "Leader（领导者）";

    // Below a server.
    heartbeat_in(ms) = "heartbeat in {ms} ms", "{ms} ms 后发心跳";
    timeout_in(ms) = "timeout in {ms} ms", "{ms} ms 后超时";
    /// Two-stage election: the random wait after the heartbeat timeout.
    election_in(ms) = "election in {ms} ms", "随机等待 {ms} ms";
    votes(votes, needed) = "{votes} {votes|vote|votes}, {needed} needed", "已得 {votes} 票，需要 {needed} 票";
    writing_own_vote = "vote unsaved", "选票尚未落盘";
    /// The entries left on a crashed server's disk.
    kept(kept, had) = "kept {kept} of {had} {had|entry|entries}", "磁盘保留 {kept}/{had} 条";
    kept_in_short(kept, had) = "kept {kept} of {had}", "保留 {kept}/{had}";

    // What is unusual about a server.
    paused = "paused", "已暂停";
    isolated = "isolated", "已隔离";
    transferring_to(to) = "handoff to {to:name}", "移交给 {to:name}";
    clock_fast(percent) = "clock +{percent}%", "时钟快 {percent}%";
    clock_slow(percent) = "clock −{percent}%", "时钟慢 {percent}%";
    disk_slow = "slow disk", "磁盘慢";
    disk_stalled = "disk stalled", "磁盘卡住";
    disk_failed = "disk failed", "写盘失败";
    voted_for(candidate) = "voted for {candidate:name}", "投票给 {candidate:name}";
    term_not_on_disk = "term not on disk", "任期未落盘";
    vote_not_on_disk = "vote not on disk", "选票未落盘";

    // A candidate's votes.
    vote_granted(voter) = "{voter:name}: vote granted", "{voter:name}：已投票";
    vote_denied(voter) = "{voter:name}: vote denied", "{voter:name}：拒绝投票";
    pre_vote_granted(voter) = "{voter:name}: would vote for it", "{voter:name}：预投票同意";
    pre_vote_denied(voter) = "{voter:name}: would not vote for it", "{voter:name}：预投票拒绝";
    vote_pending(voter) = "{voter:name}: no reply yet", "{voter:name}：等待响应";
    vote_missing(voter) = "{voter:name}: no reply, nothing in flight", "{voter:name}：无响应，没有在途消息";

    // A server's tooltip.
    shape(server, role: crate::Text, term) = "{server:name}, {role}, term {term}. The outer circle is its timer. Click to crash it, or right-click for its menu",
        "{server:name}，{role}，任期 {term}。外圈是它的定时器。点击：让它宕机；右键：打开菜单";
    plain_shape(server) = "Click to crash {server:name}, or right-click for its menu", "点击：让 {server:name} 宕机；右键：打开菜单";
    stopped_shape(server) = "{server:name} is stopped. Click to restart it, or right-click for its menu",
        "{server:name} 已停机。点击：重启它；右键：打开菜单";
    crashed_shape(server) = "{server:name} has crashed. Click to restart it, or right-click for its menu",
        "{server:name} 已宕机。点击：重启它；右键：打开菜单";

    // For screen readers.
    log_facts(entries, committed) = "{entries} {entries|entry|entries}, {committed} committed", "{entries} 个条目，{committed} 个已提交";
    term(term) = "term {term}", "任期 {term}";
    ring(servers) = "{servers} {servers|server|servers}", "{servers} 个节点";
    ring_with_leader(servers, leader: crate::Text) = "{servers} {servers|server|servers}, {leader} leads", "{servers} 个节点，Leader 是{leader}";
    ring_with_leaders(servers, leaders: Vec<crate::Text>) = "{servers} servers, {leaders} each think they are the leader",
        "{servers} 个节点，{leaders} 都自认为是 Leader";
    ring_without_leader(servers) = "{servers} {servers|server|servers}, no leader", "{servers} 个节点，没有 Leader";

    // Clients.
    clients = "Clients", "客户端";
    own_client = "yours", "你的客户端";
    automatic_client = "automatic", "自动写入";
    waits_for(what: &str) = "waiting for {what}", "正在等待 {what}";
    last_answer(what: &str) = "last reply {what}", "最近的响应 {what}";

    // The legend of the ring.
    legend_term = "each term has its own color", "每个任期一种颜色";
    legend_timer = "time left until a timeout, or until the next heartbeat", "距超时或下一次心跳的剩余时间";
    legend_routine_reply = "reply to a heartbeat", "心跳的回复";
    legend_transferring = "transferring leadership", "正在移交领导权";
    legend_accused = "involved in a violation", "涉及违规";
    legend_client = "client; dashed while waiting", "客户端；虚线表示正在等待";
    legend_link_cut = "link cut", "链路已断开";
    legend_link_set_alone = "thick: link with its own delay or loss", "粗线：单独设置了延迟或丢包的链路";
    legend_heartbeat = "heartbeat", "心跳";
    legend_entries = "a log entry on its way; +2 means two more follow", "发送中的日志条目；+2 表示后面还有两条";
    legend_accepted = "acknowledgment", "确认";
    legend_rejected = "rejected", "拒绝";
    legend_vote_request = "vote request", "请求投票";
    legend_vote_granted = "vote granted", "投票";
    legend_vote_denied = "vote denied", "拒绝投票";
    legend_vote_pending = "no reply yet", "等待响应";
    legend_vote_missing = "no reply is coming", "不会有响应";
    legend_request = "client request", "客户端请求";
    legend_answer = "reply to a client", "响应客户端";
    legend_request_rejected = "client must try again", "让客户端重试";
    legend_pre_vote = "PreVote request", "预投票请求";
    legend_pre_vote_granted = "would vote", "预投票同意";
    legend_pre_vote_denied = "would not vote", "预投票拒绝";
    legend_snapshot = "snapshot chunk", "快照分块";
    legend_snapshot_received = "chunk received", "已收到分块";
    legend_timeout_now = "TimeoutNow: leadership transfer", "立即竞选（移交领导权）";
    legend_not_on_disk = "term or vote not on disk", "任期或选票未落盘";
    legend_wall = "partition: nothing gets through", "网络分区：消息无法通过";
    legend_counted = "a vote or a copy that counts", "已计入的选票或副本";
    legend_majority = "a tally must reach this bar: in Raft, a majority", "计数须达到这条竖线：Raft 要求过半";
    legend_kept = "faded: on disk while the server is down", "褪色：节点未运行，保存在磁盘上";
    legend_clock = "clock fast or slow", "时钟偏快或偏慢";

    // The legend of the logs.
    legend_uncommitted = "dashed: not known to be committed", "虚线：还不知道已提交";
    legend_not_durable = "not on disk yet", "尚未落盘";
    legend_commit = "commitIndex: the leader has committed up to here", "commitIndex：Leader 已提交到这里";
    legend_no_op = "no-op: entry that changes nothing", "空条目，不改变状态";
    legend_match = "matchIndex: the follower matches up to here", "matchIndex：Follower 已有此处及之前的条目";
    legend_next = "nextIndex: the leader sends this one next", "nextIndex：Leader 接下来从这里发送";
    legend_differs = "differs from the leader", "与 Leader 不一致";
    legend_copy = "duplicate, no effect", "重复的写入，不再生效";
    legend_in_snapshot = "also in the snapshot", "快照已包含";
}
