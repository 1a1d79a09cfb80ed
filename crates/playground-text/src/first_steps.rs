//! The first steps, for new visitors.

crate::texts! {
    first_steps;

    purpose = "Raft keeps servers in sync, even when some fail.", "Raft 让多台机器的数据保持一致，坏几台也不怕。";
    new_to_raft = "New to Raft? ", "第一次接触 Raft？";
    // The one thing to do at first.
    invitation(leader) = "Click the leader, {leader:name}, to crash it.", "点击 Leader {leader:name}，让它宕机。";
    invitation_to_tap(leader) = "Tap the leader, {leader:name}, to crash it.", "轻点 Leader {leader:name}，让它宕机。";
    invitation_without_leader = "Wait for a leader, then crash it.", "等选出 Leader，再让它宕机。";
    invitation_while_paused = "Press Play, and the servers will elect a leader.", "点“播放”，节点就会选出 Leader。";
    write = "Write a value and watch it commit", "写入一个值，看它如何提交";
    crash_leader(leader) = "Crash the leader, {leader:name}", "让 Leader {leader:name} 宕机";
    cut_off_leader = "Cut the leader off from the majority", "把 Leader 与多数节点隔开";
    done = "done", "已完成";
    to_do = "not done yet", "尚未完成";
    read_the_tutorial = "Learn Raft in 30 minutes", "30 分钟读懂 Raft";
    /// The link to the comparison article, and the article's file in this language.
    comparison = "How does Raft compare with Multi-Paxos, VR and ZAB?", "Raft 与 Multi-Paxos、VR、ZAB 有什么区别？";
    comparison_address = "compare.html", "compare.zh.html";
    /// The same for the tutorial's section on Byzantine faults.
    limits = "What does Raft not promise?", "Raft 不保证什么？";
    limits_address = "learn.html#limits", "learn.zh.html#limits";
    tutorial_address = "learn.html", "learn.zh.html";
    // What to do next in a step. Each must fit on one line on a phone, so that the steps do not shift.
    restart_and_cut_off(down: Vec<crate::Text>) = "Restart {down}, then cut off the leader", "重启 {down}，再隔离 Leader";
    too_few_servers = "Too few servers to split: start over with five", "节点太少，分不出多数派：换成五个重来";
    restart(server) = "Restart {server:name}", "重启 {server:name}";
    await_leader = "Wait for a leader", "等节点选出 Leader";
    await_second_leader = "Wait for a second leader", "等另一侧选出新的 Leader";
    write_to_both(new, old) = "Write to both leaders, {new:name} and {old:name}", "向两个 Leader {new:name} 和 {old:name} 各写入一个值";
    write_to(other) = "Now write to the other leader, {other:name}, too", "再向另一个 Leader {other:name} 写入一个值";
    await_writes = "Watch what gets committed", "看看什么会被提交";
    await_repair = "Watch the leader repair the logs", "看 Leader 修复日志";
    play_for_leader = "Play, and wait for a leader", "继续播放，等节点选出 Leader";
    play_for_second_leader = "Play, and wait for a second leader", "继续播放，等另一侧选出 Leader";
    play_for_writes = "Play, and watch what gets committed", "继续播放，看看什么会被提交";
    play_for_repair = "Play, and watch the logs get repaired", "继续播放，看 Leader 修复日志";
    heal = "Now heal the network", "现在恢复网络";
    retry(write: &str) = "Let the client try {write} again", "让客户端重试 {write}";
    resume = "Back to the lesson", "回到入门引导";
    term = "Terms number the elections; the latest one counts.", "任期就是选举的轮次，以最新的任期为准。";
    no_op = "A blank entry is a no-op: each new leader adds one.", "空白的是空条目，新 Leader 上任时都会追加一条。";
    // What a step has shown.
    replaced(old, new) = "The cluster survived {old:name}’s crash, because a majority was left to elect {new:name}.",
        "{old:name} 宕机也不要紧：剩下的节点仍然过半，选出了 {new:name}。";
    committed(write: &str) = "{write} is committed, because a majority has stored it.", "过半节点存下了 {write}，它就提交了。";
    committed_without(write: &str, down: Vec<crate::Text>) = "{write} is committed even with {down} down, because a majority is enough.",
        "{down} 宕机了，{write} 照样提交：过半节点存下就够了。";
    two_leaders(new, old) = "Now there are two leaders: the majority elected {new:name}, and {old:name} hasn’t heard.",
        "现在有两个 Leader：多数派选出了 {new:name}，{old:name} 还不知情。";
    new_commits(new, write: &str) = "{new:name} committed {write}, because its side has a majority.",
        "{new:name} 这一侧的节点过半，所以 {write} 提交了。";
    old_is_stuck(old, write: &str, reached, voters) = "{old:name} accepted {write}, but can’t commit it with {reached} of {voters} servers.",
        "{old:name} 收下了 {write}，却无法提交：{voters} 个节点中只有 {reached} 个存下。";
    only_new_commits(new, committed: &str, old, stuck: &str) =
        "Only a majority can commit: {new:name} committed {committed}, but {stuck} is stuck at {old:name}.",
        "只有多数派能提交：{new:name} 提交了 {committed}，{stuck} 却卡在 {old:name}。";
    survived_and_lost(old, lost: &str, kept: &str) =
        "{old:name} stepped down: its uncommitted {lost} was overwritten, and the committed {kept} survived.",
        "{old:name} 退位了：未提交的 {lost} 被覆盖，已提交的 {kept} 保留了下来。";
    lost(old, lost: &str) = "{old:name} stepped down, and its uncommitted {lost} was overwritten.",
        "{old:name} 退位了，它未提交的 {lost} 被覆盖。";
    stepped_down(old, new) = "{old:name} saw a higher term and stepped down, so its log now follows {new:name}’s.",
        "{old:name} 遇到更高的任期就退位了，日志以 {new:name} 的为准。";
    retried(write: &str, leader) = "{write} was never confirmed, so its client retried, and {leader:name} committed it as a new entry.",
        "{write} 一直没得到确认，客户端便重试，{leader:name} 把它作为新条目提交了。";
    gone_back = "You have gone back in time. Acting now starts a new branch, and the old one is kept.",
        "你回到了过去。现在操作会开出新的分支，原来的历史仍然保留。";
    stuck_apart = "No side has a majority, so Raft commits nothing new. Heal the network to go on.",
        "哪一侧都不过半，Raft 无法提交新的写入。恢复网络才能继续。";
    stuck_down = "Without a majority, Raft commits nothing new. Restart servers to go on.",
        "运行的节点不过半，Raft 无法提交新的写入。重启节点才能继续。";
    goes_on(leader, reached, voters) = "The cluster keeps working, because {leader:name} has a majority: {reached} of {voters}.",
        "集群照常工作：{leader:name} 仍能联系上过半节点（{reached}/{voters}）。";
    branched(new, old) = "This is branch {new}. The earlier history is kept as branch {old}.",
        "现在是分支 {new}，原来的历史保留在分支 {old}。";
    // The end.
    summary_of_election = "A majority replaced the crashed leader.", "Leader 宕机后，过半节点选出了新 Leader。";
    summary_of_commit = "Only what a majority stored was committed.", "只有过半节点存下的写入才会提交。";
    summary_of_partition = "Committed writes survived the partition.", "经历了网络分区，已提交的写入也没有丢失。";
    rewind = "Rewind and try something else", "回到过去，换个做法";
    try_something_else = "Now try something else.", "现在换个做法试试。";
    try_crashing(leader) = "Try something else: crash {leader:name}.", "换个做法：让 {leader:name} 宕机。";
    tutorial = "Read the tutorial", "阅读教程";
}
