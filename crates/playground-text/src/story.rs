//! What happened to the cluster: the lines of the story. A line about a server or a client begins with its name and a
//! space, in every language.

use crate::{Arg, Text};

crate::texts! {
    story;

    server(server) = "{server:name}", "{server:name}";
    client(client) = "{client:or Client #}", "{client:or 客户端 #}";

    // Elections.

    started_election(server, term) = "{server:name} became a candidate in term {term} and voted for itself",
        "{server:name} 成为 Candidate，在任期 {term} 投票给自己";
    /// The server had already voted for another candidate in this term.
    started_election_without_own_vote(server, term) = "{server:name} became a candidate in term {term} without its own vote",
        "{server:name} 成为 Candidate，但在任期 {term} 没有自己的一票";
    started_election_as_non_voter(server, term) =
        "{server:name} became a candidate in term {term}, but its own vote does not count",
        "{server:name} 成为任期 {term} 的 Candidate，但自己的一票不计入";
    requested_votes_again(server, voters: Vec<Text>) = "{server:name} requested votes from {voters} again", "{server:name} 再次请求{voters}投票";
    asked_voters_again(server, voters: Vec<Text>) = "{server:name} repeated its request to {voters}", "{server:name} 再次向{voters}发出请求";
    moved_to_term(server, term) = "{server:name} moved to term {term}", "{server:name} 进入任期 {term}";
    stepped_down(server, term) = "{server:name} stepped down as leader: term {term} had begun", "{server:name} 退位：任期 {term} 已经开始";
    ended_candidacy(server, term) = "{server:name} ended its candidacy: term {term} had begun",
        "{server:name} 放弃竞选：任期 {term} 已经开始";
    granted_vote(server, to, term) = "{server:name} voted for {to:name} in term {term}", "{server:name} 在任期 {term} 投票给 {to:name}";
    denied_vote(server, to) = "{server:name} refused to vote for {to:name}", "{server:name} 拒绝投票给 {to:name}";
    elected(server, term) = "{server:name} became the leader of term {term}", "{server:name} 成为任期 {term} 的 Leader";
    lost_election(server, leader) = "{server:name} gave up its candidacy and now follows {leader:name}", "{server:name} 放弃竞选，跟随 {leader:name}";
    started_pre_vote(server, term) = "{server:name} asked whether it could win an election in term {term}",
        "{server:name} 发起预投票：能否在任期 {term} 当选";
    requested_pre_votes_again(server, voters: Vec<Text>) = "{server:name} requested pre-votes from {voters} again",
        "{server:name} 再次向{voters}请求预投票";
    ended_pre_vote(server, leader) = "{server:name} stopped asking for pre-votes and now follows {leader:name}",
        "{server:name} 停止预投票，跟随 {leader:name}";
    /// The first stage of a two-stage election.
    waits_to_campaign(server, term, delay_ms) = "{server:name} moved to term {term} and will wait {delay_ms} ms by its clock before becoming a candidate",
        "{server:name} 进入任期 {term}，按本机时钟随机等待 {delay_ms} ms 后再竞选";
    /// The leader has seen no higher term, but has lost its quorum or is no longer a voter.
    resigned(server) = "{server:name} stepped down as leader", "{server:name} 主动退位";

    restarted_timer(server, ms) = "{server:name} reset its election timer to {ms} ms", "{server:name} 重置选举定时器：{ms} ms";
    learned_removal(server) = "{server:name} learned that it is no longer a member", "{server:name} 得知自己已不是集群成员";
    postponed_election(server) = "{server:name} did not start an election", "{server:name} 推迟竞选";

    // Replication.

    appended(server, entries: Arg) = "{server:name} appended {entries}", "{server:name} 追加{entries}";
    replaced(server, count, entries: Arg) = "{server:name} replaced {count} {count|entry|entries} with {entries}",
        "{server:name} 删除 {count} 个条目，换成{entries}";
    entry(name: Arg) = "{name}", "{name}";
    replaced_these(server, old: Vec<Text>, entries: Arg) = "{server:name} replaced {old} with {entries}", "{server:name} 删除{old}，换成{entries}";
    rejected_entries(server, from) = "{server:name} rejected AppendEntries from {from:name}", "{server:name} 拒绝 {from:name} 的复制请求";
    went_back(server, to, next_index) = "{server:name} set nextIndex for {to:name} to {next_index}",
        "{server:name} 从条目 {next_index} 起重新向 {to:name} 复制";
    reset_match_index(server, follower) = "{server:name} reset matchIndex for {follower:name} and resent its log",
        "{server:name} 将 {follower:name} 的 matchIndex 清零，重新复制日志";
    committed(server, entries: Arg) = "{server:name} committed {entries}", "{server:name} 提交{entries}";
    held_commit(server, index) = "{server:name} held off committing entry {index}", "{server:name} 暂不提交条目 {index}";
    applied(server, entries: Arg) = "{server:name} applied {entries}", "{server:name} 应用{entries}";
    ignored_message(server, from) = "{server:name} ignored a message from {from:name}", "{server:name} 忽略 {from:name} 发来的一条消息";

    // Membership changes, leadership transfers and snapshots.

    switched_configuration(server, members: Vec<Text>) = "{server:name} switched to a configuration of {members}",
        "{server:name} 启用新配置：{members}";
    kept_configuration(server) = "{server:name} kept the same configuration",
        "{server:name} 的配置保持不变";
    lost_configuration(server) = "{server:name} no longer knows the cluster’s members", "{server:name} 不再知道集群有哪些成员";
    change_is_stuck(server) = "{server:name} logged the membership change, which is stuck for now", "{server:name} 记下了成员变更，但眼下无法提交";
    entered_joint_consensus(server, members: Vec<Text>) = "{server:name} entered joint consensus, moving to {members}",
        "{server:name} 进入联合共识，新配置为{members}";
    voters(count) = "{count} {count|voter|voters}", "{count} 个投票成员";
    learners(count) = "{count} {count|learner|learners}", "{count} 个 Learner";
    started_transfer(server, to) = "{server:name} started transferring leadership to {to:name}", "{server:name} 开始把领导权移交给 {to:name}";
    sent_timeout_now(server, to) = "{server:name} told {to:name} to start an election now", "{server:name} 让 {to:name} 立即竞选";
    abandoned_transfer(server, to) = "{server:name} aborted the leadership transfer to {to:name}", "{server:name} 放弃向 {to:name} 移交领导权";
    started_snapshot(server, to, last_index) = "{server:name} started sending {to:name} its snapshot up to entry {last_index}",
        "{server:name} 开始向 {to:name} 发送快照（截至条目 {last_index}）";
    installed_snapshot(server, last_index) = "{server:name} installed a snapshot up to entry {last_index}",
        "{server:name} 安装快照（截至条目 {last_index}）";
    took_snapshot(server, last_index) = "{server:name} took a snapshot up to entry {last_index}", "{server:name} 生成快照（截至条目 {last_index}）";

    // How a server handles a client's request.

    queued_read(server) = "{server:name} queued a read", "{server:name} 让读请求排队等待";
    confirms_leadership(server) = "{server:name} began to confirm its leadership before answering a read",
        "{server:name} 开始确认自己仍是 Leader，以便响应读请求";
    answered(server, client, answer: Text) = "{server:name} answered {client:or client #}: {answer}", "{server:name} 响应{client:or 客户端 #}：{answer}";
    written(label: &str) = "{label} is written", "{label} 已写入";
    unknown(label: &str) = "the outcome of {label} is unknown", "{label} 的结果未知";
    unread(key: &str) = "the value of {key} is unknown", "{key} 的值未知";
    not_written(label: &str) = "{label} is not written", "{label} 未写入";
    value(key: &str, value: &str) = "{key} = {value}", "{key} = {value}";
    no_value(key: &str) = "{key} does not exist", "{key} 不存在";
    rejected_write(server, label: &str) = "{server:name} rejected the write {label}", "{server:name} 拒绝写入 {label}";
    outcome_unknown(server, client) = "{server:name} answered {client:or client #}: outcome unknown, try again",
        "{server:name} 答复{client:or 客户端 #}：结果未知，请重试";
    rejected_read(server) = "{server:name} rejected a read", "{server:name} 拒绝读请求";
    rejected_request(server) = "{server:name} rejected the request", "{server:name} 拒绝这个请求";
    /// An administrator's request.
    refused(server, request: Text) = "{server:name} refused to {request}", "{server:name} 拒绝{request}";
    /// The requests for `refused`.
    add_voter(server_to_add) = "add {server_to_add:name} as a voter", "把 {server_to_add:name} 加为投票成员";
    add_learner(server_to_add) = "add {server_to_add:name} as a learner", "把 {server_to_add:name} 加为 Learner";
    promote(learner) = "promote {learner:name} to a voter", "把 {learner:name} 提升为投票成员";
    demote(voter) = "demote {voter:name} to a learner", "把 {voter:name} 降为 Learner";
    remove_member(server_to_remove) = "remove {server_to_remove:name}", "移除 {server_to_remove:name}";
    replace_members(members: &str) = "replace the members with {members}", "把成员换成 {members}";
    transfer_leadership(to) = "transfer leadership to {to:name}", "向 {to:name} 移交领导权";
    /// An administrator's request when there is no leader to receive it.
    no_leader = "Request failed: there is no leader", "请求失败：没有 Leader";
    leader_is_paused(leader) = "Request failed: it was meant for {leader:name}, which is paused", "请求失败：接收请求的 {leader:name} 已暂停";

    // Clients.

    workload_stopped = "Automatic requests were stopped", "自动请求已停止";
    client_asked_to_write(client, to, label: &str) = "{client:or Client #} asked {to:name} to write {label}", "{client:or 客户端 #} 请求 {to:name} 写入 {label}";
    client_asked_to_read(client, to, key: &str) = "{client:or Client #} asked {to:name} to read {key}", "{client:or 客户端 #} 请求 {to:name} 读取 {key}";
    client_queued_write(client, label: &str) = "{client:or Client #} queued the write {label}", "{client:or 客户端 #} 排队等待写入 {label}";
    client_queued_read(client, key: &str) = "{client:or Client #} queued a read of {key}", "{client:or 客户端 #} 排队等待读取 {key}";
    client_redirected(client, to) = "{client:or Client #} sent its request to {to:name} instead", "{client:or 客户端 #} 改向 {to:name} 发送请求";
    client_gave_up(client, outcome: Text) = "{client:or Client #} gave up: {outcome}", "{client:or 客户端 #} 放弃等待：{outcome}";
    client_waits(client) = "{client:or Client #} will try again soon", "{client:or 客户端 #} 稍后重试";
    client_retried(client, to) = "{client:or Client #} resent its request to {to:name}", "{client:or 客户端 #} 重发请求，发给 {to:name}";
    client_received(client, from, answer: Text) = "{client:or Client #} received {from:name}’s reply: {answer}",
        "{client:or 客户端 #} 收到 {from:name} 的响应：{answer}";
    client_read_outdated(client, answer: Text) = "{client:or Client #} read an outdated value: {answer}", "{client:or 客户端 #} 读到旧值：{answer}";

    // What was lost.

    lost_message(server, to, message: Text) = "{server:name} sent {to:name} {message}, but the message was lost",
        "{server:name} 发给 {to:name} 的{message}丢失";
    // The messages for `lost_message`.

    vote_request = "a vote request", "投票请求";
    vote_reply = "a vote reply", "投票响应";
    pre_vote_request = "a pre-vote request", "预投票请求";
    pre_vote_reply = "a pre-vote reply", "预投票响应";
    log_entries = "entries", "日志条目";
    snapshot_piece = "a snapshot chunk", "快照分块";
    timeout_now = "a request to start an election", "竞选指令";
    lost_answer(server, client) = "{server:name} answered {client:or client #}, but the reply was lost", "{server:name} 给{client:or 客户端 #} 的响应丢失";
    late_answer(server, client) = "{server:name} answered {client:or client #}, which had already given up",
        "{server:name} 响应了{client:or 客户端 #}，但对方已经放弃";
    lost_request(client, to) = "{client:or Client #} sent {to:name} a request, but the request was lost", "{client:or 客户端 #} 发给 {to:name} 的请求丢失";

    // What was done to servers.

    stopped(server) = "{server:name} stopped", "{server:name} 停机";
    crashed(server) = "{server:name} crashed", "{server:name} 宕机";
    restarted(server) = "{server:name} restarted", "{server:name} 重启";
    joined(server) = "{server:name} started for the first time", "{server:name} 首次启动";
    paused(server) = "{server:name} was paused", "{server:name} 暂停";
    resumed(server) = "{server:name} resumed", "{server:name} 恢复运行";
    crashed_while_writing(server) = "{server:name} crashed in the middle of a disk write", "{server:name} 在写盘途中宕机";
    write_will_fail(server) = "{server:name} will fail its next disk write", "{server:name} 的下一次写盘将会失败";
    write_failed(server) = "{server:name} could not write to its disk", "{server:name} 写盘失败";
    clock_set_forward(server, us) = "{server:name} had its clock set forward by {us:ms} ms", "{server:name} 的时钟被拨快 {us:ms} ms";
    clock_set_back(server, us) = "{server:name} had its clock set back by {us:ms} ms", "{server:name} 的时钟被拨慢 {us:ms} ms";
    made_to_time_out(server) = "{server:name} was forced to time out", "{server:name} 被强制超时";
    heartbeat_timer_forced(server) = "{server:name} had its heartbeat timer triggered early",
        "{server:name} 的心跳定时器被提前触发";
    timer_forced(server) = "{server:name} had its timer triggered early",
        "{server:name} 的定时器被提前触发";
    clock_right(server) = "{server:name} has an accurate clock again", "{server:name} 的时钟恢复准确";
    clock_fast(server, ppm) = "{server:name} now has a clock that runs {ppm:%}% fast", "{server:name} 的时钟快 {ppm:%}%";
    clock_slow(server, ppm) = "{server:name} now has a clock that runs {ppm:%}% slow", "{server:name} 的时钟慢 {ppm:%}%";
    disk_erased(server) = "{server:name} lost everything on its disk", "{server:name} 磁盘上的数据全部丢失";
    disk_stalled(server) = "{server:name} can no longer write to its disk", "{server:name} 的磁盘停止写入";
    disk_resumed(server) = "{server:name} can write to its disk again", "{server:name} 的磁盘恢复写入";
    disk_set(server, time: Text) = "{server:name} now takes {time} per disk write", "{server:name} 的磁盘每次写盘用时 {time}";
    all_disks_set(time: Text) = "All disks take {time} per write", "所有磁盘每次写盘用时 {time}";

    // What was done to the network.

    cut_link(server, to) = "{server:name} can no longer reach {to:name}", "{server:name} 发往 {to:name} 的消息无法送达";
    healed_link(server, to) = "{server:name} can reach {to:name} again", "{server:name} 到 {to:name} 的链路已恢复";
    side_by_side(first: Text, sign: &str, next: Text) = "{first}{sign}{next}", "{first}{sign}{next}";
    /// `groups` looks like `S1 S2 | S3`.
    partitioned(groups: Text) = "The network was partitioned: {groups}", "网络分区：{groups}";
    healed_all = "All links were healed", "所有链路恢复连通";
    link_set(from, to, setting: Text) = "{from:name} to {to:name}: {setting}", "{from:name} 到 {to:name}：{setting}";
    all_links_set(setting: Text) = "All links: {setting}", "所有链路：{setting}";
    latency(time: Text) = "messages take {time}", "消息用时 {time}";
    loss(ppm) = "{ppm:%}% of messages are lost", "{ppm:%}% 的消息丢失";
    duplication(ppm) = "{ppm:%}% of messages arrive twice", "{ppm:%}% 的消息送达两次";
    reordering(ppm) = "{ppm:%}% of messages are delayed and arrive out of order", "{ppm:%}% 的消息因延迟而乱序";
    time_between(us_min, us_max) = "{us_min:ms} to {us_max:ms} ms", "{us_min:ms}–{us_max:ms} ms";
    dropped_message(from: Text, to: Text) = "{from} to {to}: a message was dropped", "{from} 发给{to}的一条消息被丢弃";
    duplicated_message(from: Text, to: Text) = "{from} to {to}: a message was duplicated", "{from} 发给{to}的一条消息在网络中多出一份";
    delayed_message(from: Text, to: Text, us) = "{from} to {to}: a message was delayed by {us:ms} ms",
        "{from} 发给{to}的一条消息延迟 {us:ms} ms";

    // What was done to the cluster.

    rule_off(rule: Text) = "The rule “{rule}” was switched off", "规则“{rule}”已关闭";
    rule_on(rule: Text) = "The rule “{rule}” was switched back on", "规则“{rule}”已重新开启";
    option_on(option: Text) = "All servers: “{option}” was switched on", "所有节点：“{option}”已开启";
    option_off(option: Text) = "All servers: “{option}” was switched off", "所有节点：“{option}”已关闭";
    settings_changed = "All servers were given new settings", "所有节点改用新的设置";
    server_settings_changed(server) = "{server:name} was given new settings", "{server:name} 改用新的设置";
    violated(server, property: Text) = "{server:name} violated “{property}”", "{server:name} 违反“{property}”";
    violated_by_all(property: Text) = "“{property}” was violated", "“{property}”被违反";
}

#[cfg(test)]
mod tests {
    use super::TEMPLATES;

    /// The page formats the name differently from the rest of the line.
    #[test]
    fn story_lines_start_with_their_subject() {
        for template in TEMPLATES {
            let names = match template.args {
                [_] if ["server", "client"].contains(&template.name) => continue,
                ["server", ..] => ["{server:name} ", "{server:name} "],
                ["client", ..] => ["{client:or Client #} ", "{client:or 客户端 #} "],
                _ => continue,
            };
            for (text, name) in template.texts.iter().zip(names) {
                assert!(text.starts_with(name), "{text}");
            }
        }
    }
}
