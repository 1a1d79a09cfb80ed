//! The first steps, for new visitors.

crate::texts! {
    first_steps;

    purpose = "Raft keeps servers in sync, even when some fail.", "Raft 让多台机器的数据保持一致，坏几台也不怕。";
    new_to_raft = "New to Raft? ", "第一次接触 Raft？";
    // The one thing to do at first.
    invitation(leader) = "Click the leader, {leader:name}, to crash it.", "点击 Leader {leader:name}，让它宕机。";
    invitation_without_leader = "Wait for a leader, then crash it.", "等选出 Leader，再让它宕机。";
    invitation_while_paused = "Press Play, and the servers will elect a leader.", "点“播放”，节点就会选出 Leader。";
    write = "Write a value and watch it get committed", "写入一个值，看它如何提交";
    crash_leader = "Click the leader to crash it", "点击 Leader，让它宕机";
    cut_off_leader = "Cut the leader off from the majority", "把 Leader 与多数节点隔开";
    go_back = "Go back in time, or drag the timeline", "回到过去，也可以拖动时间轴";
    done = "done", "已完成";
    to_do = "not done yet", "尚未完成";
    read_the_tutorial = "Learn Raft in 30 minutes", "30 分钟读懂 Raft";
    /// The link to the comparison article, and the article's file in this language.
    comparison = "How does Raft compare with Multi-Paxos, VR and ZAB?", "Raft 与 Multi-Paxos、VR、ZAB 有什么区别？";
    comparison_address = "compare.html", "compare.zh.html";
    tutorial_address = "learn.html", "learn.zh.html";
    // What to do next in a step. Each must fit on one line on a phone, so that the steps do not shift.
    restart_and_cut_off = "Restart all servers, then cut off the leader", "重启宕机的节点，再隔离 Leader";
    restart_one = "Click a crashed server to restart it", "点击宕机的节点，让它重启";
    await_leader = "Wait for a leader", "等节点选出 Leader";
    await_second_leader = "Wait for a second leader", "等另一侧选出新的 Leader";
    write_to_both(new, old) = "Write to both leaders, {new:name} and {old:name}", "向两个 Leader {new:name} 和 {old:name} 各写入一个值";
    write_to(other) = "Now write to the other leader, {other:name}, too", "再向另一个 Leader {other:name} 写入一个值";
    await_commit = "Watch which write gets committed", "看看哪一个写入会被提交";
    heal = "Now heal the network", "现在恢复网络";
    crash_in_past(server) = "Now change the past: try crashing {server:name}", "这里是过去。做点改变：让 {server:name} 宕机";
    heal_in_past = "Now change the past: heal the network", "这里是过去。做点改变：恢复网络";
    restart_in_past = "Change the past: restart the crashed servers", "这里是过去。做点改变：重启宕机的节点";
    all_done = "That’s Raft: elections and a log, both decided by majority. Next, open Menu › Rules and choose “Show me what breaks”.",
        "这就是 Raft：选举、日志复制，两者都要过半数。接下来，打开“菜单 › 规则”，关掉一条，看看会出什么问题。";
}
