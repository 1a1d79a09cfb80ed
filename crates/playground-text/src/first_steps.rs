//! The first steps, for new visitors.

crate::macros::texts! {
    first_steps;

    purpose = "Raft keeps servers in sync, even when some fail.", "Raft 让多台机器的数据保持一致，坏几台也不怕。";
    /// These two surround the link to the tutorial.
    new_to_raft = "New to it? ", "第一次接触？先看教程 ";
    or_try_it = ". Or press Play and work through these four steps.", "，或者点“播放”，按下面四步试一试。";
    heading = "These servers share a log. One of them must lead.", "这些节点共同维护一份日志，其中一个必须担任 Leader。";
    intro = "Each server waits a random time for a leader. The first to time out asks the others for votes.",
        "每个节点都随机等待一段时间。谁先等到超时，谁就向其他节点请求投票。";
    /// Follows the heading while time is paused.
    press_play = " Press Play and watch.", "点“播放”。";
    /// Follows the heading once there is a leader.
    heading_led(leader) = "S{leader} leads. The others copy its log.", "S{leader} 是 Leader，其他节点复制它的日志。";
    // What follows a heading fits into one line of a phone.
    about_terms = "Each server shows its term, an election counter.", "节点里写着任期，每次选举都会进入新的任期。";
    /// After that, where there is room.
    now_break_things = " Now try to break things.", "现在来制造点故障。";
    write = "Write a value and watch it reach every log", "写入一个值，看它进入每一份日志";
    crash_leader = "Click the leader to crash it", "点击 Leader，让它宕机";
    cut_off_leader = "Cut off the leader, then write to both sides", "隔离 Leader，再向两侧各写入一个值";
    go_back = "Go back in time and change something", "回到过去，换一种做法";
    go_back_where = "drag below", "拖动下方时间轴";
    done = "done", "已完成";
    to_do = "not done yet", "尚未完成";
    read_the_tutorial = "Learn Raft in 30 minutes", "30 分钟读懂 Raft";
    /// The file of that article in this language.
    comparison = "How does Raft compare with Multi-Paxos, VR and ZAB?", "Raft 与 Multi-Paxos、VR、ZAB 有什么区别？";
    comparison_address = "compare.html", "compare.zh.html";
    tutorial_address = "learn.html", "learn.zh.html";
    heading_cut_off(leader, some, all) = "S{leader}’s side is cut off: {some} of {all} servers.", "S{leader} 一侧被隔离：{all} 个节点中只有 {some} 个。";
    no_majority = "With no majority, it cannot commit.", "这一侧不过半，无法提交。";
    /// The network is cut so that no part of it has a majority of running servers.
    heading_no_side = "No side is large enough to elect a leader.", "没有一侧过半，哪一侧都选不出 Leader。";
    heal_to_go_on = "Nothing can be committed. Heal the network.", "现在什么都提交不了，请恢复网络。";
    heading_too_few = "Too few servers are up to elect a leader.", "运行的节点不过半，选不出 Leader。";
    restart_to_go_on = "Nothing can be committed. Restart a server.", "现在什么都提交不了，请重启节点。";
    has_restarted = "Crashed servers were restarted first.", "为此，宕机的节点已重启。";
    /// The other headings explain what Raft does, which can be false now.
    heading_violated = "A Raft guarantee has been violated.", "Raft 的一条保证被破坏了。";
    see_violation = "Press ✗ beside the tabs to see why.", "点标签页旁边的 ✗ 查看原因。";
    /// A leader that is cut off does not know that it has been replaced.
    heading_split(new, old) = "S{new} leads, but S{old} is cut off and unaware.", "S{new} 是新的 Leader，被隔离的 S{old} 还不知道。";
    intro_split(old) = "S{old} still accepts writes in its old term but cannot commit them without a majority.",
        "S{old} 仍在旧任期里接受写入，但联系不到过半节点，无法提交。";
    /// The network is healed, but the old leader has not heard of the new one.
    heading_healed(new, old) = "S{new} leads, but S{old} has not heard yet.", "S{new} 是新的 Leader，S{old} 还没收到消息。";
    intro_healed(old) = "S{old} will step down and lose its conflicting entries.", "收到后，S{old} 会成为 Follower，有冲突的条目会被覆盖。";
    heading_overwritten(new, old) = "S{new} leads. S{old}’s entry was overwritten.", "S{new} 是 Leader，S{old} 的条目已被覆盖。";
    will_ask_again = "The client got no reply and will retry.", "客户端没有收到响应，会重发请求。";
    has_asked_again = "The client retried, and the write committed.", "客户端重发了请求，这次提交了。";
    // What comes next in a step. Each fits into one line of a phone, so that no step moves.
    await_leader = "First the servers have to elect a leader", "先等节点选出 Leader";
    await_write = "The leader is copying it to a majority", "Leader 正在把它复制到过半节点";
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
    written = "Committed: a majority has confirmed it", "已提交：过半节点已确认，不会丢失";
    written_in_tab = "Committed: open Logs to see who has it", "已提交：打开“日志”，看谁有它";
    crashed = "The other servers elected a new leader", "收不到心跳，其他节点选出了新的 Leader";
    split = "Only the side with a majority could commit", "只有过半的一侧能提交";
    went_back = "You made a new branch; the old one is kept", "开始了新的分支，原来的分支仍然保留";
    all_done = "That’s Raft: elections and a log, both decided by majority. Next, open Rules and choose “Show me what breaks”.",
        "这就是 Raft：选举、日志复制，两者都要过半数。接下来，打开“规则”，关掉一条，看看会出什么问题。";
}
