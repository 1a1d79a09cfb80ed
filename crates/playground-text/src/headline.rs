//! The headline: what the cluster is doing, and what has become of the reader's write. `tests/claims` in `playground-session`
//! holds each sentence against the world.

crate::texts! {
    headline;

    // A healthy cluster.
    nobody_leads = "No server leads yet, so each one waits for its timer.", "还没有 Leader，每个节点都在等自己的定时器。";
    no_heartbeats = "No leader sends heartbeats, so the timers are running out.", "没有 Leader 发心跳，各节点的定时器正在倒数。";
    one_candidate(server) = "{server:name} timed out and asks the others for their votes.", "{server:name} 超时了，正在向其他节点请求投票。";
    candidates(servers: Vec<crate::Text>) = "{servers} are candidates, and each needs a majority.",
        "{servers} 都成了 Candidate，各自都需要过半选票。";
    saving_vote(server) = "{server:name} cannot win until its own vote is on its disk.",
        "{server:name} 要等自己的选票落盘，才能当选。";
    successor(server) = "{server:name} was told to take over and asks the others for their votes.",
        "{server:name} 受命接任，正在向其他节点请求投票。";
    pre_candidates(servers: Vec<crate::Text>) =
        "{servers} timed out and {servers|asks|ask} for pre-votes before starting an election.",
        "{servers} 超时了，正式竞选之前先发起预投票。";
    refused(servers: Vec<crate::Text>) = "{servers} cannot win this time: too many voters have refused.",
        "{servers} 这一轮无法当选：拒绝的节点太多了。";
    has_won(leader) = "{leader:name} is the leader, with a majority of the votes.", "{leader:name} 是现任 Leader，得票过半。";
    copying(leader, write: &str) = "A client writes {write}, which {leader:name} must copy to the others.",
        "客户端写入 {write}，{leader:name} 要把它复制给其他节点。";
    on_a_majority(write: &str) = "A majority has stored {write}, so it is committed.", "多数派已经存下 {write}，它提交了。";
    in_every_log(write: &str, leader) = "Every log has {write}, and {leader:name}’s heartbeats keep it in charge.", "每份日志都有了 {write}，{leader:name} 靠心跳维持领导地位。";
    keeps_leading(leader) = "{leader:name} leads, and the others copy its log.", "{leader:name} 是 Leader，其他节点复制它的日志。";

    // Members, snapshots and reads.
    leads_voters(leader, voters) = "{leader:name} leads a cluster of {voters} {voters|voter|voters}.",
        "{leader:name} 是 Leader，集群有 {voters} 个投票成员。";
    saving(leader, write: &str) = "{leader:name} is the only member and saves {write} to its disk.",
        "{leader:name} 是唯一的成员，正在把 {write} 写入磁盘。";
    changing_members(leader) = "{leader:name} has logged a membership change and has yet to commit it.",
        "{leader:name} 记下了一次成员变更，还没有提交。";
    joint(leader) = "{leader:name} is changing the members and needs a majority of both old and new voters.",
        "{leader:name} 正在变更成员，新旧配置都要过半。";
    transferring(leader, to) = "{leader:name} is transferring leadership to {to:name}.",
        "{leader:name} 正在把领导权移交给 {to:name}。";
    sending_snapshot(leader, to) = "{leader:name} sends {to:name} a snapshot in place of compacted entries.",
        "条目已被压缩，{leader:name} 改向 {to:name} 发送快照。";
    has_snapshot(server, index) = "{server:name} has a snapshot of its state up to entry {index}.",
        "{server:name} 已有截至条目 {index} 的状态快照。";
    keeps_entries(server) = "Despite its snapshot, {server:name} keeps recent entries for servers that fall behind.",
        "{server:name} 虽有快照，仍留着最近的条目，供落后的节点补齐。";
    reading(key: &str) = "A read of {key} is waiting for its answer.", "对 {key} 的读请求正在等待响应。";
    has_read(key: &str) = "The last read of {key} was answered. Reads add nothing to the log.",
        "最近一次对 {key} 的读请求已得到响应，读取不写日志。";
    gave_up(client, outcome: crate::Text) = "{client:or C#} gave up: {outcome}.", "{client:or C#} 已放弃：{outcome}。";
    stale_read(key: &str) = "The local read of {key} was stale: its server was behind.", "本地读取 {key} 读到了旧值：该节点落后了。";
    overlapping_read(write: &str) = "The read overlapped {write}, so it was allowed to miss that write.",
        "这次读取与写入 {write} 并发，读不到它也是合法的。";

    // Missing servers.
    down(servers: Vec<crate::Text>) = "{servers} {servers|is|are} down.", "{servers} 已宕机。";
    majority_without(servers: Vec<crate::Text>, leader, reached, voters) =
        "{servers} {servers|is|are} down, but {leader:name} has a majority: {reached} of {voters}.",
        "{servers} 已宕机，但 {leader:name} 一方仍然过半：{voters} 个中有 {reached} 个。";
    not_running(servers: Vec<crate::Text>) = "{servers} {servers|is|are} not running.", "{servers} 未运行。";
    majority_without_stopped(servers: Vec<crate::Text>, leader, reached, voters) =
        "{servers} {servers|is|are} not running, but {leader:name} has a majority: {reached} of {voters}.",
        "{servers} 未运行，但 {leader:name} 一方仍然过半：{voters} 个中有 {reached} 个。";
    none_running = "No server is running.", "没有节点在运行。";
    majority_left(leader, reached, voters) = "{leader:name} is not in touch with all voters, but has a majority: {reached} of {voters}.",
        "{leader:name} 与部分节点不互通，但仍然过半：{voters} 个中有 {reached} 个。";
    disks_stalled(leader) = "{leader:name} cannot commit new writes while a disk that it needs is stalled.",
        "所需的磁盘卡住期间，{leader:name} 无法提交新的写入。";
    cannot_save_votes(servers: Vec<crate::Text>) = "{servers} cannot save a new vote: {servers|its disk is|their disks are} stalled.",
        "{servers} 的磁盘卡住，新选票无法落盘。";
    all_down = "Every server is down.", "所有节点都宕机了。";
    disks_remain = "Only their disks are left. Restart a majority of the voters.", "只剩下磁盘上的数据，请重启过半的投票成员。";
    too_few = "Too few voters are running to form a majority.", "运行的投票成员不过半，凑不齐多数派。";
    bring_one_back = "No new write can be committed until more are back.", "更多节点恢复之前，新的写入都无法提交。";
    no_side = "No server can gather a majority.", "没有哪个节点能凑齐多数派。";
    heal_to_go_on = "No new write can be committed until a majority is connected.",
        "过半节点重新连通之前，新的写入都无法提交。";

    // A leader in trouble.
    cut_off(leader, reached, voters) = "{leader:name}’s side is cut off: {reached} of {voters} voters.",
        "{leader:name} 一侧被隔离：{voters} 个投票成员中只有 {reached} 个。";
    cut_off_in_joint(leader) = "{leader:name} needs two majorities, old and new, but too few voters can reply.",
        "{leader:name} 需新旧配置都过半，能响应的却不够。";
    cannot_commit(leader) = "{leader:name} accepts writes but cannot commit them.", "{leader:name} 仍接受写入，但无法提交。";
    deaf(leader) = "{leader:name} leads, but too few replies can reach it.", "{leader:name} 是 Leader，却收不到足够的响应。";
    still_heard = "Its heartbeats still arrive and reset its followers’ timers.", "它的心跳仍能送达，Follower 随之重新计时。";
    paused(leader) = "{leader:name} was paused as leader and sends no heartbeats.", "{leader:name} 在担任 Leader 时被暂停，不再发心跳。";
    outdated(leader) = "{leader:name} still acts as leader, but a newer term has begun.", "{leader:name} 还以 Leader 自居，但新的任期已经开始。";
    split(new, old) = "{new:name} leads, but {old:name} is cut off and unaware.", "{new:name} 是新的 Leader，被隔离的 {old:name} 还不知道。";
    has_not_heard(new, old) = "{new:name} leads, but {old:name} has not heard yet.", "{new:name} 是新的 Leader，{old:name} 还没收到消息。";
    will_step_down(old) = "{old:name} will step down when it learns of the newer term.", "{old:name} 得知新的任期后就会退位。";

    // A write in trouble.
    sent(write: &str, server) = "A client sends {write} to {server:name}.", "客户端把 {write} 发给 {server:name}。";
    resent(write: &str, server) = "The client tries again and sends {write} to {server:name}.",
        "客户端重试，把 {write} 发给 {server:name}。";
    in_no_log(write: &str) = "No log has {write}, so its client keeps trying.", "哪份日志里都没有 {write}，客户端会继续重试。";
    stuck(write: &str, copies, leader) = "{write} is stuck in {copies} {copies|log|logs}: too few replies reach {leader:name}.",
        "{write} 卡在 {copies} 份日志里：{leader:name} 收不到过半确认。";
    unconfirmed(write: &str, copies) = "{write} is in {copies} {copies|log|logs}, but no live server has committed it.", "{copies} 份日志里有 {write}，但存活的节点都没有提交它。";
    copying_again(leader, write: &str) = "The client retries {write}, and {leader:name} must copy it to the others.", "客户端重试 {write}，{leader:name} 要把它复制给其他节点。";
    doubled(write: &str, server) = "{write} is unconfirmed, and its client has resent it. {server:name} has logged it more than once.",
        "{write} 尚未确认，客户端重发过它。{server:name} 记了不止一遍。";
    applied_once(write: &str, server) =
        "A repeated request put {write} in {server:name}’s log again, but it takes effect only once.",
        "重复的请求让 {write} 在 {server:name} 的日志里再次出现，但它只生效一次。";
    committed_on_retry(server, write: &str) = "Writing {write} at {server:name} failed, but the client’s retry succeeded.", "向 {server:name} 写入 {write} 未果，客户端重试后才成功。";

    // The same, in a figure that hides the clients.
    copies(leader, write: &str) = "{leader:name} replicates {write} to the others.", "{leader:name} 把 {write} 复制给其他节点。";
    on_its_way(write: &str, server) = "{write} is on its way to {server:name}.", "{write} 正在发往 {server:name}。";
    not_logged(write: &str) = "No log has {write}.", "哪份日志里都没有 {write}。";
    logged_again(write: &str, server) = "{write} is unconfirmed, and {server:name} has logged it again.", "{write} 尚未确认，{server:name} 又记了一遍。";
    committed_elsewhere(server, write: &str) = "Writing {write} at {server:name} failed, but a retry succeeded.", "向 {server:name} 写入 {write} 未果，重试后才成功。";

    // With a rule switched off, only the facts are certain.
    news(what: crate::Text) = "{what}.", "{what}。";
    violated(guarantee: crate::Text) = "A guarantee has been violated: {guarantee}.", "有一条保证被破坏了：{guarantee}。";
}
