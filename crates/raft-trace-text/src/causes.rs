//! The likely bugs behind a finding that breaks no guarantee.

playground_text::texts! {
    causes;

    never_saves =
        "no answer in this run had `save`, so a server that restarts has forgotten everything. If your program does not persist its state yet, add --without crashes",
        "这次运行的所有应答都没有 `save`，节点一重启就什么都不记得了。如果程序还没有实现持久化，请加上 --without crashes";
    follower_reads =
        "a server that is not the leader answers reads from its own state",
        "不是 Leader 的节点直接用自己的状态回答了读请求";
    unconfirmed_read =
        "a leader answers a read without confirming that it is still the leader and has applied every committed entry",
        "Leader 回答读请求之前，没有确认自己仍是 Leader 且已应用全部已提交的条目";
    early_write = "a server replies to a write before it is committed", "节点在写入提交之前就回复了客户端";
    wrong_request =
        "a server replies to a request when another entry is committed at its index",
        "某个索引上提交的已是别的条目，节点却仍然回复了原来的请求";
    wrong_apply =
        "a server does not apply each committed entry exactly once and in order",
        "节点没有做到按顺序把每个已提交的条目恰好应用一次";
    not_answered = "a server does not reply to a committed write", "写入提交后，节点没有回复客户端";
    postponed =
        "a server resets its election timer when it refuses a vote, so candidates that cannot win keep the others from running. Reset it only when granting a vote",
        "节点拒绝投票时也重置了选举定时器，于是赢不了的 Candidate 让其他节点一直无法参选。应当只在投出选票时重置";
    postponed_wake(server) =
        "{server} refused a vote and postponed its `wake`",
        "{server} 拒绝投票，却推迟了自己的 `wake`";
    ignores_requests = "a server ignores the clients' requests", "节点没有处理客户端的请求";
    no_leader = "no leader is elected", "没有选出 Leader";
    no_resend = "a leader does not resend lost entries", "Leader 没有重发丢失的条目";
    commit_stuck =
        "a leader does not advance its commit index, or followers do not adopt it",
        "Leader 没有推进提交位置，或者 Follower 没有跟进";
    not_randomized = "election timeouts are not randomized", "选举超时没有随机化";
    timer_not_reset = "a timer is not reset", "某个定时器没有重置";
    votes_missing = "votes are not granted or not counted", "节点不投票，或者选票没有被计入";
    never_steps_down = "an old leader never steps down", "旧 Leader 始终不退位";
    checklist =
        "  The trace does not show the cause. Check for these common bugs:",
        "  从事件记录里看不出原因。可以先排查这些常见错误：";
}
