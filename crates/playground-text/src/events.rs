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
    message_duplicated(message: Text) = "{message} · duplicated", "{message} · 被复制了一份";
    message_undeliverable(message: Text) = "{message} · the receiver was down", "{message} · 到达时对方未运行";

    // What happened.

    command = "The cluster was changed manually", "有人对集群做了操作";
    client_called(client) = "{client:or Client #} made a request", "{client:or 客户端 #} 发起请求";
    client_asked(client, to) = "{client:or Client #} sent its request to {to:name}", "{client:or 客户端 #} 把请求发给 {to:name}";
    request_arrived(server, client) = "{server:name} received {client:or client #}’s request", "{server:name} 收到{client:or 客户端 #} 的请求";
    request_lost(client) = "{client:or Client #}’s request was lost", "{client:or 客户端 #} 的请求丢失";
    answered(server, client) = "{server:name} answered {client:or client #}", "{server:name} 响应{client:or 客户端 #}";
    answer_lost(server, client) = "{server:name}’s reply to {client:or client #} was lost", "{server:name} 给{client:or 客户端 #} 的响应丢失";
    answer_arrived(client, from) = "{client:or Client #} received {from:name}’s reply", "{client:or 客户端 #} 收到 {from:name} 的响应";
    client_rejected(client, from) = "{from:name} told {client:or client #} to try again", "{from:name} 让{client:or 客户端 #} 重试";
    client_gave_up(client) = "{client:or Client #} gave up on its request", "{client:or 客户端 #} 放弃了请求";
    client_timed_out(client) = "{client:or Client #} timed out waiting for a reply", "{client:or 客户端 #} 等待超时";
    client_ended_pause(client) = "{client:or Client #} ended its pause before retrying",
        "{client:or 客户端 #} 稍等之后准备重试";
    sent(server, to) = "{server:name} sent a message to {to:name}", "{server:name} 向 {to:name} 发送消息";
    arrived(server, from) = "{server:name} received a message from {from:name}", "{server:name} 收到 {from:name} 的消息";
    lost(from, to) = "A message from {from:name} to {to:name} was lost", "{from:name} 发给 {to:name} 的消息丢失";
    undeliverable(from, to) = "{to:name} was down when a message from {from:name} arrived", "{from:name} 的消息到达时，{to:name} 未运行";
    duplicated = "A message was duplicated", "一条消息在网络中多出一份";
    started(server, term) = "{server:name} started in term {term}", "{server:name} 启动，任期 {term}";
    timer_ran_out(server) = "A timer on {server:name} expired", "{server:name} 的定时器到期";
    heartbeat_timer_ran_out(server) = "{server:name}’s heartbeat timer expired", "{server:name} 的心跳定时器到期";
    election_timer_ran_out(server) = "{server:name}’s election timer expired", "{server:name} 的选举定时器到期";
    retry_timer_ran_out(server) = "{server:name}’s retry timer expired", "{server:name} 的重发定时器到期";
    write_began(server, number) = "{server:name} started disk write {number}", "{server:name} 开始第 {number} 次写盘";
    write_durable(server, number) = "{server:name} completed disk write {number}", "{server:name} 的第 {number} 次写盘已完成";
    term_durable(server, term) = "Term {term} is on {server:name}’s disk", "任期 {term} 已在 {server:name} 落盘";
    vote_durable(server, term, to) = "The vote for {to:name} in term {term} is on {server:name}’s disk", "任期 {term} 投给 {to:name} 的选票已在 {server:name} 落盘";
    snapshot_durable(server, last_index) = "The snapshot up to entry {last_index} is on {server:name}’s disk",
        "截至条目 {last_index} 的快照已在 {server:name} 落盘";
    entry_durable(server, index) = "Entry {index} is on {server:name}’s disk", "条目 {index} 已在 {server:name} 落盘";
    entries_durable(server, first, last) = "Entries {first} to {last} are on {server:name}’s disk", "条目 {first}–{last} 已在 {server:name} 落盘";
    proposed(server, index) = "{server:name} appended the command as entry {index}", "{server:name} 把命令追加到日志，成为条目 {index}";
    restored(server, last_index) = "{server:name} loaded the snapshot up to entry {last_index}", "{server:name} 载入快照（截至条目 {last_index}）";
    read_ready(server) = "{server:name} can answer a read", "{server:name} 可以响应读请求";
    read_refused(server) = "{server:name} cannot answer a read", "{server:name} 无法响应读请求";
    follows(server, leader) = "{server:name} follows {leader:name}", "{server:name} 跟随 {leader:name}";
    counted_vote(server, from) = "{server:name} counted {from:name}’s vote", "{server:name} 计入 {from:name} 的选票";
    noted_denial(server, from) = "{server:name} noted that {from:name} did not vote for it", "{server:name} 得知 {from:name} 拒绝投票";
    counted_pre_vote(server, from) = "{server:name} counted {from:name}’s pre-vote", "{server:name} 计入 {from:name} 的预投票";
    noted_pre_vote_denial(server, from) = "{server:name} noted that {from:name} would not vote for it",
        "{server:name} 得知 {from:name} 不会投票给它";
    sent_heartbeats(server) = "{server:name} sent heartbeats", "{server:name} 发送心跳";
    appended(server, index, term) = "{server:name} appended entry {index} from term {term}", "{server:name} 追加任期 {term} 的条目 {index}";
    accepted(server, from, index, appended, deleted) = "{server:name} accepted {from:name}’s log up to entry {index}: {appended} appended, {deleted} deleted",
        "{server:name} 接受 {from:name} 截至条目 {index} 的日志：追加 {appended} 个，删除 {deleted} 个";
    matched(server, from, index) = "{server:name} set matchIndex for {from:name} to {index}", "{server:name} 把 {from:name} 的 matchIndex 更新为 {index}";
    committed(server, index) = "{server:name} committed up to entry {index}", "{server:name} 提交到条目 {index}";
    has_bytes(server, from, bytes) = "{server:name} has {bytes} bytes of {from:name}’s snapshot", "{server:name} 已收到 {from:name} 快照的 {bytes} 字节";
    has_snapshot(server, from, bytes) = "{server:name} has all {bytes} bytes of {from:name}’s snapshot", "{server:name} 已收齐 {from:name} 的快照，共 {bytes} 字节";
    violated = "A guarantee was violated", "违反了一条保证";
}
