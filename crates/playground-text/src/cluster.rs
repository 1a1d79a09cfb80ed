//! The cluster's options, partitions and dials.

crate::texts! {
    cluster;

    // Partitions.
    partition = "Partition", "网络分区";
    partition_hint = "Split the cluster (or drag a line across the ring)", "把节点隔开；也可以在节点之间划一条线";
    leader_alone(leader) = "Leader {leader:name} alone", "隔离 Leader {leader:name}";
    server_alone(server) = "{server:name} alone", "隔离 {server:name}";
    leader_in_minority(leader) = "Leader {leader:name} in a minority", "Leader {leader:name} 在少数派一侧";
    server_in_minority(server) = "{server:name} in a minority", "{server:name} 在少数派一侧";
    halves = "Two halves", "分成两组";
    three_groups = "Three groups", "分成三组";
    bridge = "Two sides linked by one server", "两侧仅靠一个节点相连";
    each_alone = "Every server alone", "所有节点互相隔离";
    leader_deaf(leader) = "Leader {leader:name} receives nothing", "Leader {leader:name} 收不到任何消息";
    server_deaf(server) = "{server:name} receives nothing", "{server:name} 收不到任何消息";
    draw_line = "Draw a line", "划一条线";
    draw_line_where = "across the ring, in any direction", "从节点之间划过，方向不限";
    draw_line_now = "Draw a line across the ring to split the cluster in two.", "在节点之间划一条线，把集群分成两侧。";
    heal = "Heal", "恢复网络";
    heal_hint = "Heal all cut links", "恢复所有断开的链路";
    nothing_to_heal = "No links are cut", "没有断开的链路";

    // Links.
    links = "Links", "链路";
    link(a, b) = "Link {a:name} – {b:name}", "链路 {a:name} – {b:name}";
    link_works = "works", "畅通";
    link_cut = "cut", "已断开";
    link_cut_one_way(from, to) = "no messages from {from:name} to {to:name}", "{from:name} 发往 {to:name} 的消息无法送达";
    link_set_alone = "has its own delay or loss", "单独设置了延迟或丢包";
    click_to_cut = "click to cut", "点击断开";
    click_to_heal = "click to heal", "点击恢复";

    // Dials.
    latency_min = "Minimum latency", "最小延迟";
    latency_max = "Maximum latency", "最大延迟";
    loss = "Packet loss", "丢包率";
    duplication = "Duplicates", "重复率";
    reordering = "Reordering", "乱序率";
    disk_write = "Disk write", "写盘耗时";
    latency_in_zones = "The zones’ round trips set the latency; see Servers.", "延迟取决于机房间的往返时间，见“节点”。";
    percent(ppm) = "{ppm:%}%", "{ppm:%}%";

    // The stage's notice about a degraded network or degraded disks.
    has_latency(us) = "latency up to {us:ms} ms", "延迟最高 {us:ms} ms";
    has_loss(ppm) = "{ppm:%}% packet loss", "丢包 {ppm:%}%";
    has_duplicates(ppm) = "{ppm:%}% duplicates", "重复 {ppm:%}%";
    has_reordering(ppm) = "{ppm:%}% reordering", "乱序 {ppm:%}%";
    on_link(problem: crate::Text, a, b) = "{problem} on {a:name} – {b:name}", "{a:name} – {b:name} {problem}";
    degraded_links(links) = "{links} degraded {links|link|links}", "{links} 条链路变差";
    slow_disk(server) = "{server:name}’s disk is slow", "{server:name} 磁盘变慢";
    slow_disks(disks) = "{disks} slow {disks|disk|disks}", "{disks} 块磁盘变慢";
    stalled_disk(server) = "{server:name}’s disk is stalled", "{server:name} 磁盘卡住";
    stalled_disks(disks) = "{disks} stalled {disks|disk|disks}", "{disks} 块磁盘卡住";
    restore = "Restore the network and disks", "让网络和磁盘恢复正常";

    // Random faults.
    random_faults = "Random faults", "随机故障";
    random_faults_do = "Crashes, restarts, partitions, heals and writes by itself", "自动制造宕机和网络分区，随后恢复，其间不断写入";
    no_random_faults = "Not available in a puzzle or a tour", "谜题和导览中不能开启";
    fault_counts(faults, writes) = "{faults} random {faults|fault|faults} · {writes} confirmed {writes|write|writes}", "随机故障 {faults} 次 · 写入成功 {writes} 次";
    guarantees_hold = "guarantees hold", "各项保证成立";
    guarantee_violated = "guarantee violated", "有保证被违反";
    stop_random_faults = "Stop random faults", "停止随机故障";

    // Options.
    settings = "Cluster", "集群";
    settings_hint = "Servers, zones, options, network and disks", "节点数、机房、选项、网络与磁盘";
    servers_tab = "Servers", "节点";
    network_tab = "Network and disks", "网络与磁盘";
    raft_tab = "Raft", "Raft";
    remove = "Remove", "移除";
    remove_server(server) = "Remove {server:name}", "移除 {server:name}";
    cannot_remove(server, why: crate::Text) = "{server:name} cannot be removed. {why}", "无法移除 {server:name}：{why}";
    starts_new_cluster = "Changing these starts a new cluster", "修改以下设置会新建集群";
    servers = "Servers", "节点数";
    writes_per_second = "Writes per second", "每秒写入次数";
    snapshot_every = "Entries per snapshot", "自动快照（条目数）";
    never = "never", "从不";
    election = "Election", "选举方式";
    standard_election = "Standard election", "标准选举";
    standard_election_does = "Wait a random time, then become a candidate, as in the paper", "随机等待后立即竞选，与论文一致";
    two_stage_election = "Two-stage election", "两阶段选举";
    two_stage_election_does = "A heartbeat timeout first, then a random wait", "先心跳超时，再随机等待";
    pre_vote = "PreVote", "PreVote";
    pre_vote_does = "A server checks that it can win before raising its term", "先询问能否当选，再增加任期";
    check_quorum = "CheckQuorum", "CheckQuorum";
    check_quorum_does = "A leader that cannot reach a majority steps down", "Leader 联系不到过半节点时主动退位";
    lease_reads = "Lease reads", "租约读";
    lease_reads_do = "The leader answers reads without asking the others", "Leader 不必询问其他节点就能响应读请求";
    announce_commits = "Announce commits immediately", "提交后立即通知";
    announce_commits_does = "The leader does not wait for the next heartbeat", "不等下一次心跳";

    // What an option protects against, and why it cannot be changed.
    why_options = "Why use PreVote and CheckQuorum?", "为什么需要 PreVote 和 CheckQuorum？";
    without_pre_vote =
        "Without PreVote and CheckQuorum, a server that receives nothing forces one leader after another to step down; writes still commit in between.",
        "PreVote 与 CheckQuorum 都不开时，收不到消息的节点会一再迫使 Leader 退位；不过其间仍能提交写入。";
    without_check_quorum =
        "Without CheckQuorum, a leader that receives nothing blocks the cluster. PreVote alone cannot replace that leader if the only server linking the two sides still receives its heartbeats.",
        "不开 CheckQuorum 时，收不到任何消息的 Leader 会让集群停摆；若两侧仅靠一个节点相连，而它仍能收到旧 Leader 的心跳，只开 PreVote 就选不出新的 Leader。";
    needs_pre_vote_off = "Switch PreVote off to use the two-stage election", "关闭 PreVote 后才能使用两阶段选举";
    pre_vote_in_two_stages =
        "PreVote and the two-stage election are mutually exclusive: PreVote increments the term only once the server can win, while the two-stage election increments it first.",
        "PreVote 与两阶段选举互斥：前者确认能当选才增加任期，后者先增加任期。";
    lease_without_check_quorum =
        "Lease reads require CheckQuorum: without it, the other servers could elect a new leader while the lease is still valid.",
        "租约读需要 CheckQuorum：没有它，租约到期之前就可能选出新的 Leader。";
    impossible_setting = "The cluster cannot work with this setting.", "集群无法在这种设置下工作。";
}
