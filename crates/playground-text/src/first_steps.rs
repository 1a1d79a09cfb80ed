//! The first steps, for new visitors.

crate::texts! {
    first_steps;

    purpose = "Raft keeps servers in sync, even when some fail.", "Raft 让多台机器的数据保持一致，坏几台也不怕。";
    new_to_raft = "New to Raft? ", "第一次接触 Raft？";
    // What the cluster is doing.
    nobody_leads = "No server leads yet, so each one waits for its timer.", "还没有 Leader，每个节点都在等自己的定时器。";
    no_heartbeats = "The heartbeats have stopped, and the timers are running out.", "心跳停了，各节点的定时器正在倒数。";
    one_candidate(server) = "S{server} timed out and asks the others for their votes.", "S{server} 超时了，正在向其他节点请求投票。";
    candidates(servers: Vec<crate::Text>) = "{servers} timed out and compete for votes.", "{servers} 都超时了，正在争夺选票。";
    has_won(leader) = "S{leader} won a majority of the votes and is now the leader.", "S{leader} 得到过半选票，成为 Leader。";
    copying(leader, write: &str) = "A client writes {write}, and S{leader} copies it to the others.", "客户端写入 {write}，S{leader} 把它复制给其他节点。";
    on_a_majority(write: &str) = "A majority has stored {write}, so it is committed.", "过半节点已经存下 {write}，它提交了。";
    in_every_log(write: &str, leader) = "Every log has {write}, and S{leader}’s heartbeats keep it in charge.", "每份日志都有了 {write}，S{leader} 靠心跳维持领导地位。";
    keeps_leading(leader) = "S{leader} leads, and the others copy its log.", "S{leader} 是 Leader，其他节点复制它的日志。";
    // The one thing to do at first.
    invitation(leader) = "Click the leader, S{leader}, to crash it.", "点击 Leader S{leader}，让它宕机。";
    invitation_without_leader = "When there is a leader, click it to crash it.", "等选出 Leader，点击它，让它宕机。";
    invitation_while_paused = "Press Play, and the servers will elect a leader.", "点“播放”，节点就会选出 Leader。";
    write = "Write a value and watch it reach every log", "写入一个值，看它进入每一份日志";
    crash_leader = "Click the leader to crash it", "点击 Leader，让它宕机";
    cut_off_leader = "Cut off the leader, then write to both sides", "隔离 Leader，再向两侧各写入一个值";
    go_back = "Go back in time and change something", "回到过去，换一种做法";
    go_back_where = "drag below", "拖动下方时间轴";
    done = "done", "已完成";
    to_do = "not done yet", "尚未完成";
    read_the_tutorial = "Learn Raft in 30 minutes", "30 分钟读懂 Raft";
    /// The link to the comparison article, and the article's file in this language.
    comparison = "How does Raft compare with Multi-Paxos, VR and ZAB?", "Raft 与 Multi-Paxos、VR、ZAB 有什么区别？";
    comparison_address = "compare.html", "compare.zh.html";
    tutorial_address = "learn.html", "learn.zh.html";
    heading_cut_off(leader, some, all) = "S{leader}’s side is cut off: {some} of {all} servers.", "S{leader} 一侧被隔离：{all} 个节点中只有 {some} 个。";
    no_majority = "With no majority, it cannot commit.", "这一侧不过半，无法提交。";
    /// Shown when no side of a partition has a majority of running servers.
    heading_no_side = "No side is large enough to form a majority.", "没有一侧过半，哪一侧都凑不齐多数派。";
    heal_to_go_on = "Nothing can be committed. Heal the network.", "现在什么都提交不了，请恢复网络。";
    heading_too_few = "Too few servers are up to form a majority.", "运行的节点不过半，凑不齐多数派。";
    restart_to_go_on = "Nothing can be committed. Restart a server.", "现在什么都提交不了，请重启节点。";
    has_restarted = "Crashed servers were restarted first.", "为此，宕机的节点已重启。";
    /// Replaces the other headings, whose claims about Raft can be false after a violation.
    heading_violated = "A Raft guarantee has been violated.", "Raft 的一条保证被破坏了。";
    see_violation = "Press ✗ beside the tabs to see why.", "点标签页旁边的 ✗ 查看原因。";
    /// A leader that is cut off does not know that it has been replaced.
    heading_split(new, old) = "S{new} leads, but S{old} is cut off and unaware.", "S{new} 是新的 Leader，被隔离的 S{old} 还不知道。";
    intro_split(old) = "S{old} accepts writes but cannot commit them.", "S{old} 仍接受写入，但不过半，无法提交。";
    /// The network is healed, but the old leader has not heard of the new one.
    heading_healed(new, old) = "S{new} leads, but S{old} has not heard yet.", "S{new} 是新的 Leader，S{old} 还没收到消息。";
    intro_healed(old) = "S{old} will step down and lose conflicting entries.", "收到后 S{old} 会退位，冲突的条目会被覆盖。";
    heading_overwritten(new, old) = "S{new} leads. S{old}’s entry was overwritten.", "S{new} 是 Leader，S{old} 的条目已被覆盖。";
    will_ask_again = "The client got no reply and will retry.", "客户端没有收到响应，会重发请求。";
    has_asked_again = "The client retried, and the write committed.", "客户端重发了请求，这次提交了。";
    // What comes next in a step. Each must fit on one line on a phone, so that the steps do not shift.
    await_leader = "First the servers have to elect a leader", "先等节点选出 Leader";
    await_write = "Copying your write to a majority", "正在把你的写入复制到过半节点";
    await_election(crashed) = "S{crashed} is down. Another server will time out", "S{crashed} 没有心跳了，很快会有节点请求投票";
    await_second_leader(old) = "S{old} is cut off. The others will elect a leader", "S{old} 被隔离，其他节点会选出新的 Leader";
    write_to_both(new, old) = "S{new} and S{old} both act as leader. Write to each", "S{new} 和 S{old} 都是 Leader，各写入一个值";
    write_to(other) = "Now write to the other leader, S{other}, too", "再向另一个 Leader S{other} 写入一个值";
    await_commit = "Which of the two writes will be committed?", "两个写入，哪一个会被提交？";
    heal = "Only a majority can commit. Press Heal", "只有过半的一侧能提交。现在恢复网络";
    crash_in_past(server) = "Now change the past: try crashing S{server}", "这里是过去。做点改变：让 S{server} 宕机";
    heal_in_past = "Now change the past: heal the network", "这里是过去。做点改变：恢复网络";
    restart_in_past = "Change the past: restart the crashed servers", "这里是过去。做点改变：重启宕机的节点";
    // What each step has shown.
    written = "Your write is committed: a majority has it", "你的写入已提交：过半节点都有它";
    crashed = "The other servers elected a new leader", "收不到心跳，其他节点选出了新的 Leader";
    split = "Only the side with a majority could commit", "只有过半的一侧能提交";
    went_back = "You made a new branch; the old one is kept", "开始了新的分支，原来的分支仍然保留";
    all_done = "That’s Raft: elections and a log, both decided by majority. Next, open Menu › Rules and choose “Show me what breaks”.",
        "这就是 Raft：选举、日志复制，两者都要过半数。接下来，打开“菜单 › 规则”，关掉一条，看看会出什么问题。";
}
