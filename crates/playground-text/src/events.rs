//! Events that have no line in the story, and what led to them.

use crate::Text;

crate::texts! {
    events;

    // The panel.

    causes = "What led to it, newest first", "来龙去脉（由近及远）";
    came_from_outside = "Root cause: nothing else in the cluster triggered this.", "这就是起因：集群里没有更早的原因。";
    somebody_did_this = "Root cause: a manual action.", "起因是手动操作。";
    /// Shown if there are more causes.
    more = "…and so on, back to the beginning", "……如此一直追溯到开头";
    go_there = "Go to this moment", "回到这一刻";
    /// Marks an action of the user.
    by_hand(what: Text) = "{what} · manual", "{what} · 手动";

    // What happened to a message.

    message_arrived(message: Text) = "{message} · arrived", "{message} · 已到达";
    message_lost(message: Text) = "{message} · lost in transit", "{message} · 途中丢失";
    message_undeliverable(message: Text) = "{message} · the receiver was down", "{message} · 到达时对方已宕机";

    // What happened.

    command = "The cluster was changed manually", "有人对集群做了操作";
    client_called(client) = "Client {client} made a request", "客户端 {client} 发起请求";
    client_asked(client, to) = "Client {client} sent its request to S{to}", "客户端 {client} 把请求发给 S{to}";
    request_arrived(server, client) = "S{server} received client {client}’s request", "S{server} 收到客户端 {client} 的请求";
    request_lost(client) = "Client {client}’s request was lost", "客户端 {client} 的请求丢失";
    answered(server, client) = "S{server} answered client {client}", "S{server} 响应客户端 {client}";
    answer_lost(server, client) = "S{server}’s reply to client {client} was lost", "S{server} 给客户端 {client} 的响应丢失";
    answer_arrived(client, from) = "Client {client} received S{from}’s reply", "客户端 {client} 收到 S{from} 的响应";
    client_rejected(client, from) = "S{from} told client {client} to try again", "S{from} 让客户端 {client} 重试";
    client_timed_out(client) = "Client {client} timed out waiting for a reply", "客户端 {client} 等待超时";
    sent(server, to) = "S{server} sent a message to S{to}", "S{server} 向 S{to} 发送消息";
    arrived(server, from) = "S{server} received a message from S{from}", "S{server} 收到 S{from} 的消息";
    lost(from, to) = "A message from S{from} to S{to} was lost", "S{from} 发给 S{to} 的消息丢失";
    undeliverable(from, to) = "S{to} was down when a message from S{from} arrived", "S{from} 的消息到达时，S{to} 已宕机";
    duplicated = "A message was duplicated", "一条消息被重复投递";
    started(server, term) = "S{server} started in term {term}", "S{server} 启动，任期 {term}";
    timer_ran_out(server) = "A timer on S{server} expired", "S{server} 的定时器到期";
    heartbeat_timer_ran_out(server) = "S{server}’s heartbeat timer expired", "S{server} 的心跳定时器到期";
    election_timer_ran_out(server) = "S{server}’s election timer expired", "S{server} 的选举定时器到期";
    retry_timer_ran_out(server) = "S{server}’s retry timer expired", "S{server} 的重发定时器到期";
    write_began(server, number) = "S{server} started disk write {number}", "S{server} 开始第 {number} 次写盘";
    write_durable(server, number) = "S{server} completed disk write {number}", "S{server} 的第 {number} 次写盘已完成";
    term_durable(server, term) = "Term {term} is on S{server}’s disk", "任期 {term} 已在 S{server} 落盘";
    vote_durable(server, term, to) = "The vote for S{to} in term {term} is on S{server}’s disk", "任期 {term} 投给 S{to} 的选票已在 S{server} 落盘";
    snapshot_durable(server, last_index) = "The snapshot up to entry {last_index} is on S{server}’s disk",
        "截至条目 {last_index} 的快照已在 S{server} 落盘";
    entry_durable(server, index) = "Entry {index} is on S{server}’s disk", "条目 {index} 已在 S{server} 落盘";
    entries_durable(server, first, last) = "Entries {first} to {last} are on S{server}’s disk", "条目 {first}–{last} 已在 S{server} 落盘";
    proposed(server, index) = "S{server} appended the command as entry {index}", "S{server} 把命令追加到日志，成为条目 {index}";
    restored(server, last_index) = "S{server} loaded the snapshot up to entry {last_index}", "S{server} 载入快照（截至条目 {last_index}）";
    read_ready(server) = "S{server} can answer a read", "S{server} 可以响应读请求";
    read_refused(server) = "S{server} cannot answer a read", "S{server} 无法响应读请求";
    follows(server, leader) = "S{server} follows S{leader}", "S{server} 跟随 S{leader}";
    counted_vote(server, from) = "S{server} counted S{from}’s vote", "S{server} 计入 S{from} 的选票";
    noted_denial(server, from) = "S{server} noted that S{from} did not vote for it", "S{server} 得知 S{from} 拒绝投票";
    counted_pre_vote(server, from) = "S{server} counted S{from}’s pre-vote", "S{server} 计入 S{from} 的预投票";
    sent_heartbeats(server) = "S{server} sent heartbeats", "S{server} 发送心跳";
    appended(server, index, term) = "S{server} appended entry {index} from term {term}", "S{server} 追加任期 {term} 的条目 {index}";
    accepted(server, from, index, appended, deleted) = "S{server} accepted S{from}’s log up to entry {index}: {appended} appended, {deleted} deleted",
        "S{server} 接受 S{from} 截至条目 {index} 的日志：追加 {appended} 个，删除 {deleted} 个";
    matched(server, from, index) = "S{server} set matchIndex for S{from} to {index}", "S{server} 把 S{from} 的 matchIndex 更新为 {index}";
    committed(server, index) = "S{server} committed up to entry {index}", "S{server} 提交到条目 {index}";
    has_bytes(server, from, bytes) = "S{server} has {bytes} bytes of S{from}’s snapshot", "S{server} 已收到 S{from} 快照的 {bytes} 字节";
    has_snapshot(server, from, bytes) = "S{server} has all {bytes} bytes of S{from}’s snapshot", "S{server} 已收齐 S{from} 的快照，共 {bytes} 字节";
    violated = "A guarantee was violated", "违反了一条保证";
}
