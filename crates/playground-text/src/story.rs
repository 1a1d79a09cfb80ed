//! What happened to the cluster: the lines of the story. A line about a server or a client begins with its name and a
//! space, in every language.

use crate::{Arg, Text};

crate::texts! {
    story;

    server(server) = "S{server}", "S{server}";
    client(client) = "Client {client}", "客户端 {client}";

    // Elections.

    started_election(server, term) = "S{server} became a candidate in term {term} and voted for itself",
        "S{server} 成为 Candidate，在任期 {term} 投票给自己";
    /// The server had already voted for another candidate in this term.
    started_election_without_own_vote(server, term) = "S{server} became a candidate in term {term} without its own vote",
        "S{server} 成为 Candidate，但它在任期 {term} 的一票已经投出";
    requested_votes_again(server, voters: Vec<Text>) = "S{server} requested votes from {voters} again", "S{server} 再次请求{voters}投票";
    moved_to_term(server, term) = "S{server} moved to term {term}", "S{server} 进入任期 {term}";
    stepped_down(server, term) = "S{server} stepped down as leader: term {term} had begun", "S{server} 退位：任期 {term} 已经开始";
    ended_candidacy(server, term) = "S{server} ended its candidacy: term {term} had begun",
        "S{server} 放弃竞选：任期 {term} 已经开始";
    granted_vote(server, to, term) = "S{server} voted for S{to} in term {term}", "S{server} 在任期 {term} 投票给 S{to}";
    denied_vote(server, to) = "S{server} refused to vote for S{to}", "S{server} 拒绝投票给 S{to}";
    elected(server, term) = "S{server} is the leader of term {term}", "S{server} 当选任期 {term} 的 Leader";
    lost_election(server, leader) = "S{server} gave up its candidacy and now follows S{leader}", "S{server} 放弃竞选，跟随 S{leader}";
    started_pre_vote(server, term) = "S{server} asked whether it could win an election in term {term}",
        "S{server} 发起预投票：能否在任期 {term} 当选";
    /// The first stage of a two-stage election.
    waits_to_campaign(server, term, delay_ms) = "S{server} moved to term {term} and will wait {delay_ms} ms before becoming a candidate",
        "S{server} 进入任期 {term}，随机等待 {delay_ms} ms 后再竞选";
    /// The leader has seen no higher term, but has lost its quorum or is no longer a voter.
    resigned(server) = "S{server} stepped down as leader", "S{server} 主动退位";

    restarted_timer(server, ms) = "S{server} reset its election timer to {ms} ms", "S{server} 重置选举定时器：{ms} ms";
    learned_removal(server) = "S{server} learned that it is no longer a member", "S{server} 得知自己已不是集群成员";
    postponed_election(server) = "S{server} did not start an election", "S{server} 推迟竞选";

    // Replication.

    appended(server, entries: Arg) = "S{server} appended {entries}", "S{server} 追加{entries}";
    replaced(server, count, entries: Arg) = "S{server} replaced {count} {count|entry|entries} with {entries}",
        "S{server} 删除 {count} 个条目，换成{entries}";
    entry(name: Arg) = "{name}", "{name}";
    replaced_these(server, old: Vec<Text>, entries: Arg) = "S{server} replaced {old} with {entries}", "S{server} 删除{old}，换成{entries}";
    rejected_entries(server, from) = "S{server} rejected AppendEntries from S{from}", "S{server} 拒绝 S{from} 的复制请求";
    went_back(server, to, next_index) = "S{server} set nextIndex for S{to} to {next_index}",
        "S{server} 回退到条目 {next_index}，重新向 S{to} 复制";
    reset_match_index(server, follower) = "S{server} reset matchIndex for S{follower} and resent its log",
        "S{server} 将 S{follower} 的 matchIndex 清零，重新复制日志";
    committed(server, entries: Arg) = "S{server} committed {entries}", "S{server} 提交{entries}";
    held_commit(server, index) = "S{server} held off committing entry {index}", "S{server} 暂不提交条目 {index}";
    applied(server, entries: Arg) = "S{server} applied {entries}", "S{server} 应用{entries}";
    ignored_message(server, from) = "S{server} ignored a message from S{from}", "S{server} 忽略 S{from} 发来的一条消息";

    // Membership changes, leadership transfers and snapshots.

    switched_configuration(server, members: Vec<Text>) = "S{server} switched to a configuration of {members}",
        "S{server} 启用新配置：{members}";
    change_is_stuck(server) = "S{server} logged the membership change, but it cannot be committed", "S{server} 记下了成员变更，但它无法提交";
    entered_joint_consensus(server, members: Vec<Text>) = "S{server} entered joint consensus, moving to {members}",
        "S{server} 进入联合共识，新配置为{members}";
    voters(count) = "{count} {count|voter|voters}", "{count} 个投票成员";
    learners(count) = "{count} {count|learner|learners}", "{count} 个 Learner";
    started_transfer(server, to) = "S{server} started transferring leadership to S{to}", "S{server} 开始把领导权移交给 S{to}";
    sent_timeout_now(server, to) = "S{server} told S{to} to start an election now", "S{server} 让 S{to} 立即竞选";
    abandoned_transfer(server, to) = "S{server} aborted the leadership transfer to S{to}", "S{server} 放弃向 S{to} 移交领导权";
    started_snapshot(server, to, last_index) = "S{server} started sending S{to} its snapshot up to entry {last_index}",
        "S{server} 开始向 S{to} 发送快照（截至条目 {last_index}）";
    installed_snapshot(server, last_index) = "S{server} installed a snapshot up to entry {last_index}",
        "S{server} 安装快照（截至条目 {last_index}）";
    took_snapshot(server, last_index) = "S{server} took a snapshot up to entry {last_index}", "S{server} 生成快照（截至条目 {last_index}）";

    // How a server handles a client's request.

    queued_read(server) = "S{server} queued a read", "S{server} 让读请求排队等待";
    confirms_leadership(server) = "S{server} asked the others to confirm its leadership before answering a read",
        "S{server} 请其他节点确认它仍是 Leader，以便响应读请求";
    answered(server, client, answer: Text) = "S{server} answered client {client}: {answer}", "S{server} 响应客户端 {client}：{answer}";
    written(label: &str) = "{label} is written", "{label} 已写入";
    not_written(label: &str) = "{label} is not written", "{label} 未写入";
    value(key: &str, value: &str) = "{key} = {value}", "{key} = {value}";
    no_value(key: &str) = "{key} does not exist", "{key} 不存在";
    rejected_write(server, label: &str) = "S{server} rejected the write {label}", "S{server} 拒绝写入 {label}";
    outcome_unknown(server, client) = "S{server} answered client {client}: outcome unknown, try again",
        "S{server} 答复客户端 {client}：结果未知，请重试";
    rejected_read(server) = "S{server} rejected a read", "S{server} 拒绝读请求";
    rejected_request(server) = "S{server} rejected the request", "S{server} 拒绝这个请求";
    /// An administrator's request.
    refused(server, request: Text) = "S{server} refused to {request}", "S{server} 拒绝{request}";
    /// The requests for `refused`.
    add_voter(server_to_add) = "add S{server_to_add} as a voter", "把 S{server_to_add} 加为投票成员";
    add_learner(server_to_add) = "add S{server_to_add} as a learner", "把 S{server_to_add} 加为 Learner";
    remove_member(server_to_remove) = "remove S{server_to_remove}", "移除 S{server_to_remove}";
    replace_members(members: &str) = "replace the members with {members}", "把成员换成 {members}";
    transfer_leadership(to) = "transfer leadership to S{to}", "向 S{to} 移交领导权";
    /// An administrator's request when there is no leader to receive it.
    no_leader = "Request failed: there is no leader", "请求失败：没有 Leader";

    // Clients.

    workload_stopped = "Automatic requests were stopped", "自动请求已停止";
    client_asked_to_write(client, to, label: &str) = "Client {client} asked S{to} to write {label}", "客户端 {client} 请求 S{to} 写入 {label}";
    client_asked_to_read(client, to, key: &str) = "Client {client} asked S{to} to read {key}", "客户端 {client} 请求 S{to} 读取 {key}";
    client_queued_write(client, label: &str) = "Client {client} queued the write {label}", "客户端 {client} 排队等待写入 {label}";
    client_queued_read(client, key: &str) = "Client {client} queued a read of {key}", "客户端 {client} 排队等待读取 {key}";
    client_redirected(client, to) = "Client {client} sent its request to S{to} instead", "客户端 {client} 改向 S{to} 发送请求";
    client_waits(client) = "Client {client} will try again soon", "客户端 {client} 稍后重试";
    client_retried(client, to) = "Client {client} resent its request to S{to}", "客户端 {client} 重发请求，发给 S{to}";
    client_received(client, from, answer: Text) = "Client {client} received S{from}’s reply: {answer}",
        "客户端 {client} 收到 S{from} 的响应：{answer}";
    client_read_outdated(client, answer: Text) = "Client {client} read an outdated value: {answer}", "客户端 {client} 读到旧值：{answer}";

    // What was lost.

    lost_message(server, to, message: Text) = "S{server} sent S{to} {message}, but the message was lost",
        "S{server} 发给 S{to} 的{message}丢失";
    // The messages for `lost_message`.

    vote_request = "a vote request", "投票请求";
    vote_reply = "a vote reply", "投票响应";
    pre_vote_request = "a pre-vote request", "预投票请求";
    pre_vote_reply = "a pre-vote reply", "预投票响应";
    log_entries = "entries", "日志条目";
    snapshot_piece = "a snapshot chunk", "快照分块";
    timeout_now = "a request to start an election", "竞选指令";
    lost_answer(server, client) = "S{server} answered client {client}, but the reply was lost", "S{server} 给客户端 {client} 的响应丢失";
    lost_request(client, to) = "Client {client} sent S{to} a request, but the request was lost", "客户端 {client} 发给 S{to} 的请求丢失";

    // What was done to servers.

    crashed(server) = "S{server} crashed", "S{server} 宕机";
    restarted(server) = "S{server} restarted", "S{server} 重启";
    joined(server) = "S{server} started for the first time", "S{server} 首次启动";
    paused(server) = "S{server} was paused", "S{server} 暂停";
    resumed(server) = "S{server} resumed", "S{server} 恢复运行";
    crashed_while_writing(server) = "S{server} crashed in the middle of a disk write", "S{server} 在写盘途中宕机";
    write_will_fail(server) = "S{server} will fail its next disk write", "S{server} 的下一次写盘将会失败";
    write_failed(server) = "S{server} could not write to its disk", "S{server} 写盘失败";
    clock_set_forward(server, us) = "S{server} had its clock set forward by {us:ms} ms", "S{server} 的时钟被拨快 {us:ms} ms";
    clock_set_back(server, us) = "S{server} had its clock set back by {us:ms} ms", "S{server} 的时钟被拨慢 {us:ms} ms";
    made_to_time_out(server) = "S{server} was forced to time out", "S{server} 被强制超时";
    clock_right(server) = "S{server} has an accurate clock again", "S{server} 的时钟恢复准确";
    clock_fast(server, ppm) = "S{server} now has a clock that runs {ppm:%}% fast", "S{server} 的时钟快 {ppm:%}%";
    clock_slow(server, ppm) = "S{server} now has a clock that runs {ppm:%}% slow", "S{server} 的时钟慢 {ppm:%}%";
    disk_erased(server) = "S{server} lost everything on its disk", "S{server} 磁盘上的数据全部丢失";
    disk_stalled(server) = "S{server} can no longer write to its disk", "S{server} 的磁盘停止写入";
    disk_resumed(server) = "S{server} can write to its disk again", "S{server} 的磁盘恢复写入";
    disk_set(server, time: Text) = "S{server} now takes {time} per disk write", "S{server} 的磁盘每次写盘用时 {time}";
    all_disks_set(time: Text) = "All disks take {time} per write", "所有磁盘每次写盘用时 {time}";

    // What was done to the network.

    cut_link(server, to) = "S{server} can no longer reach S{to}", "S{server} 发往 S{to} 的消息无法送达";
    healed_link(server, to) = "S{server} can reach S{to} again", "S{server} 到 S{to} 的链路已恢复";
    /// `groups` looks like `S1 S2 | S3`.
    partitioned(groups: &str) = "The network was partitioned: {groups}", "网络分区：{groups}";
    healed_all = "All links were healed", "所有链路恢复连通";
    link_set(from, to, setting: Text) = "S{from} to S{to}: {setting}", "S{from} 到 S{to}：{setting}";
    all_links_set(setting: Text) = "All links: {setting}", "所有链路：{setting}";
    latency(time: Text) = "messages take {time}", "消息用时 {time}";
    loss(ppm) = "{ppm:%}% of messages are lost", "{ppm:%}% 的消息丢失";
    duplication(ppm) = "{ppm:%}% of messages arrive twice", "{ppm:%}% 的消息送达两次";
    reordering(ppm) = "{ppm:%}% of messages are delayed and arrive out of order", "{ppm:%}% 的消息因延迟而乱序";
    time_between(us_min, us_max) = "{us_min:ms} to {us_max:ms} ms", "{us_min:ms}–{us_max:ms} ms";
    dropped_message(from: Text, to: Text) = "{from} to {to}: a message was dropped", "{from} 发给{to}的一条消息被丢弃";
    duplicated_message(from: Text, to: Text) = "{from} to {to}: a message was duplicated", "{from} 发给{to}的一条消息被重复投递";
    delayed_message(from: Text, to: Text, us) = "{from} to {to}: a message was delayed by {us:ms} ms",
        "{from} 发给{to}的一条消息延迟 {us:ms} ms";

    // What was done to the cluster.

    rule_off(rule: Text) = "A rule was switched off: {rule}", "关闭规则：{rule}";
    rule_on(rule: Text) = "A rule was switched back on: {rule}", "重新开启规则：{rule}";
    option_on(option: Text) = "All servers: “{option}” was switched on", "所有节点：“{option}”已开启";
    option_off(option: Text) = "All servers: “{option}” was switched off", "所有节点：“{option}”已关闭";
    settings_changed = "All servers were given new settings", "所有节点改用新的设置";
    server_settings_changed(server) = "S{server} was given new settings", "S{server} 改用新的设置";
    violated(server, property: Text) = "S{server} violated “{property}”", "S{server} 违反“{property}”";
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
                ["server", ..] => ["S{server} ", "S{server} "],
                ["client", ..] => ["Client {client} ", "客户端 {client} "],
                _ => continue,
            };
            for (text, name) in template.texts.iter().zip(names) {
                assert!(text.starts_with(name), "{text}");
            }
        }
    }
}
