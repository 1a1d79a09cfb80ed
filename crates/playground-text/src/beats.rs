//! The lines that are shown while a film plays. Each is one sentence of about ten words, in the present tense.
//!
//! `who` acts, `whom` is the other party, and `things` are entries, requests or answers.

use crate::Text;

type List = Vec<Text>;

crate::texts! {
    beats;

    client(client) = "{client:or C#}", "{client:or C#}";
    /// An author's own words.
    verbatim(words: &str) = "{words}", "{words}";
    conflicting_entries = "conflicting entries", "冲突的条目";

    // What is done to servers.

    crashes(who: List) = "{who} {who|crashes|crash}.", "{who} 宕机。";
    stops(who: List) = "{who} {who|stops|stop}.", "{who} 停机。";
    crashes_while_writing(who: List) = "{who} {who|crashes|crash} in the middle of a disk write.", "{who} 在写盘途中宕机。";
    fails_to_write(who: List) = "A disk write fails, so {who} {who|stops|stop}.", "写盘失败，{who} 随即停止运行。";
    loses_disk(who: List) = "{who} {who|loses|lose} everything on {who|its disk|their disks}.", "{who} 磁盘上的数据全部丢失。";
    restarts(who: List) = "{who} {who|restarts|restart}.", "{who} 重启。";
    reboots(who: List) = "{who} {who|crashes|crash} and {who|restarts|restart} right away.", "{who} 宕机，随即重启。";
    restarts_without_snapshot(who: List) = "{who} {who|restarts|restart} without {who|its unsaved snapshot|their unsaved snapshots}.",
        "{who} 重启，没落盘的快照丢了。";
    restarts_empty(who: List) = "{who} {who|restarts|restart} with an empty disk.", "{who} 重启，磁盘是空的。";
    restarts_without(who: List, things: List) = "{who} {who|restarts|restart} without {things}.", "{who} 重启，没落盘的{things}丢了。";
    restarts_without_unsaved_vote(who: List) = "{who} {who|restarts|restart} without {who|its unsaved vote|their unsaved votes}.",
        "{who} 重启，没落盘的选票丢了。";
    restarts_in_older_term(who: List, term) = "{who} {who|restarts|restart}, back in term {term}.", "{who} 重启，退回了任期 {term}。";
    pauses(who: List) = "{who} {who|is|are} paused.", "{who} 暂停运行。";
    resumes(who: List) = "{who} {who|resumes|resume}.", "{who} 恢复运行。";
    disk_stalls(who: List) = "{who} can no longer write to {who|its disk|their disks}.", "{who} 的磁盘卡住了。";
    disk_resumes(who: List) = "{who} can write to {who|its disk|their disks} again.", "{who} 的磁盘恢复写入。";
    clock_jumps_forward(who: List, us) = "The {who|clock|clocks} on {who} {who|jumps|jump} forward by {us:ms} ms.",
        "{who} 的时钟被拨快 {us:ms} ms。";
    clock_jumps_back(who: List, us) = "The {who|clock|clocks} on {who} {who|jumps|jump} back by {us:ms} ms.",
        "{who} 的时钟被拨慢 {us:ms} ms。";
    clock_runs_fast(who: List, ppm) = "The {who|clock|clocks} on {who} now {who|runs|run} {ppm:%}% fast.", "{who} 的时钟走快 {ppm:%}%。";
    clock_runs_slow(who: List, ppm) = "The {who|clock|clocks} on {who} now {who|runs|run} {ppm:%}% slow.", "{who} 的时钟走慢 {ppm:%}%。";
    clock_is_right(who: List) = "The {who|clock|clocks} on {who} {who|is|are} accurate again.", "{who} 的时钟恢复准确。";
    disk_takes(who: List, time: Text) = "{who} {who|takes|take} {time} per disk write from now on.", "{who} 现在每次写盘要用 {time}。";
    will_fail_to_write(who: List) = "The next disk write on {who} will fail.", "{who} 的下一次写盘将会失败。";
    is_asked(who: List, request: Text) = "{who} is asked to {request}.", "{who} 收到请求：{request}。";
    refuses(who: List, request: Text) = "{who} refuses to {request}.", "{who} 拒绝{request}。";
    refuses_because(who: List, request: Text, reason: Text) = "{who} refuses to {request}: {reason}.",
        "{who} 拒绝{request}：{reason}。";
    is_no_leader = "it is not the leader", "它不是 Leader";
    change_is_pending = "one change at a time", "上一次变更还没完成";
    first_commit_is_pending = "nothing from its term is committed", "它在本任期还没提交过条目";
    transfer_is_pending = "a transfer is under way", "正在移交领导权";
    is_no_other_voter = "only another voter can take over", "只有别的投票成员才能接任";
    nobody_can(request: Text) = "No leader is available to {request}.", "没有可用的 Leader，无法{request}。";

    // What is done to the network and to the settings.

    splits(groups: Text) = "The network splits: {groups}.", "网络分区：{groups}。";
    regroups(groups: Text) = "The network is now split differently: {groups}.", "分区变了：{groups}。";
    heals = "The network heals.", "网络恢复。";
    is_isolated(server) = "{server:name} is cut off from the others.", "{server:name} 与其他节点断开。";
    is_reconnected(server) = "{server:name} is reconnected.", "{server:name} 恢复连接。";
    cut_between(who: List, whom: List) = "{who} {who|loses|lose} contact with {whom}.", "{who} 与 {whom} 断开。";
    cut_one_way(who: List, whom: List) = "Messages from {who} no longer reach {whom}.", "{who} 发往 {whom} 的消息送不到了。";
    healed_between(who: List, whom: List) = "{who} {who|is|are} connected to {whom} again.", "{who} 与 {whom} 恢复连通。";
    healed_one_way(who: List, whom: List) = "Messages from {who} reach {whom} again.", "{who} 的消息又能送到 {whom} 了。";
    links_are_cut = "Several links are cut.", "几条链路断开。";
    links_change = "The connections between the servers change.", "节点之间的连通情况变了。";
    link_takes(who: List, whom: List, time: Text) = "Messages from {who} to {whom} now take {time}.", "{who} 发往 {whom} 的消息现在要走 {time}。";
    link_takes_both_ways(who: List, whom: List, time: Text) = "Messages from {who} to {whom}, and back, now take {time}.",
        "{who} 与 {whom} 之间的消息现在要走 {time}。";
    several_links_take(time: Text) = "Messages on several links now take {time}.", "几条链路上的消息现在要走 {time}。";
    link_fails(who: List, whom: List, fault: Text) = "On the way from {who} to {whom}, {fault}.", "从 {who} 到 {whom}，{fault}。";
    link_fails_both_ways(who: List, whom: List, fault: Text) = "On the way from {who} to {whom}, and back, {fault}.",
        "{who} 与 {whom} 之间，{fault}。";
    several_links_fail(fault: Text) = "On several links, {fault}.", "在几条链路上，{fault}。";
    are_lost(who: List, whom: List) = "Messages from {who} to {whom} are lost.", "{who} 发给 {whom} 的消息丢失。";
    is_lost(who: List, whom: List) = "A message from {who} to {whom} is lost.", "{who} 发给 {whom} 的一条消息丢失。";
    is_delayed(who: List, whom: List) = "The network delays a message from {who} to {whom}.", "{who} 发给 {whom} 的一条消息被延迟。";
    are_delayed(who: List, whom: List) = "The network delays messages from {who} to {whom}.", "{who} 发给 {whom} 的消息被延迟。";
    is_duplicated(who: List, whom: List) = "The network duplicates a message from {who} to {whom}.", "{who} 发给 {whom} 的消息多出一份。";
    are_duplicated(who: List, whom: List) = "The network duplicates messages from {who} to {whom}.", "{who} 发给 {whom} 的消息各多出一份。";
    options_on(things: List) = "The {things|option|options} {things} {things|is|are} switched on.", "开启{things}。";
    options_off(things: List) = "The {things|option|options} {things} {things|is|are} switched off.", "关闭{things}。";
    timeouts_are(time: Text) = "Election timeouts are now {time}.", "选举超时改为 {time}。";
    timeout_is(who: List, time: Text) = "The election timeout on {who} is now {time}.", "{who} 的选举超时改为 {time}。";
    settings_change = "The servers get new settings.", "节点改用新的设置。";
    gets_settings(who: List) = "{who} {who|gets|get} new settings.", "{who} 改用新的设置。";
    quoted(name: Text) = "“{name}”", "“{name}”";
    rule_goes_off(things: List) = "The {things|rule|rules} {things} {things|is|are} switched off.", "关闭规则{things}。";
    rule_goes_on(things: List) = "The {things|rule|rules} {things} {things|is|are} switched back on.", "重新开启规则{things}。";

    time_passes(ms) = "{ms} ms {ms|passes|pass}.", "过了 {ms} ms。";
    other_servers(count) = "{count} other servers", "另外 {count} 个节点";
    and_then(line: Text, next: Text) = "{line} {next}", "{line}{next}";
    and_deletes(line: Text, things: List) = "{line} That deletes {things}.", "{line}{things}因此被删除。";
    and_retried(line: Text, things: List) = "{line} But {things|a retry|retries} of {things} {things|has|have} been committed.",
        "{line}不过 {things} 已通过重试提交。";

    // Clients.

    writes(who: List, things: List, whom: List) = "{who|Client|Clients} {who} {who|sends|send} {things} to {whom}.",
        "客户端 {who} 向 {whom} 写入 {things}。";
    writes_and_commits(who: List, things: List, whom: List) =
        "{who} {who|writes|write} {things}, which {whom} replicates and commits.",
        "{who} 写入 {things}，{whom} 复制并提交。";
    replicates_and_commits(who: List, things: List) = "{who} replicates and commits {things}.",
        "{who} 复制并提交 {things}。";
    writes_and_confirms(who: List, things: List, whom: List) =
        "{who} {who|writes|write} {things}, which {whom} commits and confirms.",
        "{who} 写入 {things}，{whom} 提交后响应。";
    replicates_and_confirms(who: List, things: List) = "{who} replicates, commits and confirms {things}.",
        "{who} 复制并提交 {things}，响应客户端。";
    reads(who: List, whom: List, things: List) = "{who|Client|Clients} {who} {who|asks|ask} {whom} for {things}.",
        "客户端 {who} 向 {whom} 读取 {things}。";
    reads_locally(who: List, whom: List, things: List) = "{who|Client|Clients} {who} {who|asks|ask} {whom} for its local value of {things}.",
        "客户端 {who} 直接读 {whom} 本地的 {things}。";
    confirms_writes(who: List, whom: List, things: List) = "{who} tells {whom} that {things} {things|is|are} written.",
        "{who} 响应 {whom}：{things} 已写入。";
    condition_failed(who: List, whom: List, things: List) = "{who} tells {whom} that {things} had no effect: the condition was false.",
        "{who} 响应 {whom}：条件不成立，{things} 没有生效。";
    answers(who: List, whom: List, things: List) = "{who} tells {whom} that {things}.", "{who} 响应 {whom}：{things}。";
    gives_up(who: List, things: List) = "{who} {who|gives|give} up: {things}.", "{who} 放弃等待：{things}。";
    answers_late(who: List, whom: List, things: List) = "{who}’s reply from before its crash tells {whom} that {things}.",
        "{who} 宕机前发出的响应送到了 {whom}：{things}。";
    answers_stale(who: List, whom: List, things: List) = "{who} tells {whom} that {things}, which is out of date.",
        "{who} 响应 {whom}：{things}，这是旧值。";
    answers_wrongly(who: List, whom: List, things: List) = "{who} tells {whom} that {things}, which is wrong.",
        "{who} 响应 {whom}：{things}，这是错的。";
    redirects(who: List, whom: List, leader) = "{who} is not the leader and redirects {whom} to {leader:name}.",
        "{who} 不是 Leader，让 {whom} 改找 {leader:name}。";
    turns_away(who: List, whom: List) = "{who} tells {whom} to try again.", "{who} 让 {whom} 重试。";
    refuses_during_transfer(who: List, whom: List) = "{who} refuses {whom}, because a leader takes no writes during a transfer.",
        "移交领导权期间不接受写入，{who} 拒绝 {whom}。";
    retries(who: List, whom: List) = "{who} {who|gets|get} no reply and {who|tries|try} {whom}.", "{who} 等不到响应，向 {whom} 重试。";
    checks_leadership(who: List) = "Before answering, {who} checks that it is still the leader.", "{who} 先确认自己仍是 Leader，再响应。";
    holds_read(who: List) = "{who} holds the read until it commits an entry from its term.", "{who} 要等本任期有条目提交，才处理读请求。";
    uses_lease(who: List) = "{who} holds a lease, so it answers at once.", "{who} 的租约还有效，直接响应。";

    // Elections.

    campaigns(who: List) = "{who} {who|times|time} out and {who|asks|ask} for votes.", "{who} 超时，请求投票。";
    campaigns_in(who: List, term) = "{who} {who|times|time} out and {who|asks|ask} for votes in term {term}.",
        "{who} 超时，在任期 {term} 请求投票。";
    /// For a picture without vote requests.
    becomes_candidate(who: List) = "{who} {who|times|time} out and {who|becomes a candidate|become candidates}.",
        "{who} 超时，成为 Candidate。";
    campaigns_again(who: List, term) = "{who} {who|has|have} not won and {who|tries|try} again in term {term}.",
        "{who} 没能当选，在任期 {term} 再试一次。";
    campaigns_after_wait(who: List) = "{who} {who|finishes|finish} waiting and {who|asks|ask} for votes.", "{who} 等待结束，请求投票。";
    campaigns_after_pre_vote(who: List) = "With enough pre-votes, {who} {who|starts|start} a real election.", "{who} 的预投票过半，正式发起选举。";
    campaigns_alone(who: List) = "{who} is the only voter and votes for itself.", "只有 {who} 有投票权，它投票给自己。";
    campaigns_on_stalled_disk(who: List) = "{who} {who|becomes|become} {who|a candidate|candidates}, but {who|its disk is|their disks are} stalled.",
        "{who} 成为 Candidate，可是磁盘卡住了。";
    takes_over(who: List) = "{who} {who|is|are} told to take over and {who|asks|ask} for votes.", "{who} 受命接任，请求投票。";
    asks_for_pre_votes(who: List) = "{who} {who|times|time} out and first {who|asks|ask} for pre-votes.", "{who} 超时，先发起预投票。";
    waits_to_campaign(who: List, term) = "{who} {who|times|time} out, {who|moves|move} to term {term} and {who|waits|wait}.",
        "{who} 超时，进入任期 {term}，开始随机等待。";
    cannot_campaign(who: List) = "{who} cannot campaign until {who|its disk catches|their disks catch} up.", "{who} 要等写盘完成，才能竞选。";
    votes(who: List, whom: List) = "{who} {who|votes|vote} for {whom}.", "{who} 投票给 {whom}。";
    would_vote(who: List, whom: List) = "{who} would vote for {whom}.", "{who} 表示愿意投给 {whom}。";
    denies_old_term(who: List, whom: List) = "{who} {who|refuses|refuse} to vote for {whom}, whose term is lower.",
        "{whom} 的任期更低，{who} 拒绝投票。";
    denies_second_vote(who: List, whom: List) = "{who} {who|has|have} already voted and {who|refuses|refuse} {whom}.",
        "{who} 已经投过票，拒绝 {whom}。";
    denies_old_log(who: List, whom: List) = "{who} {who|refuses|refuse} to vote for {whom}, whose log is behind.",
        "{whom} 的日志落后，{who} 拒绝投票。";
    denies_old_report(who: List, whom: List) = "{who} {who|refuses|refuse} {whom}, whose request names an older log.",
        "{whom} 请求里报的日志更旧，{who} 拒绝投票。";
    denies_late(who: List, whom: List) = "{who} {who|refuses|refuse} a late vote request from {whom}.",
        "{whom} 的投票请求迟到了，{who} 拒绝。";
    denies(who: List, whom: List) = "{who} {who|refuses|refuse} to vote for {whom}.", "{who} 拒绝投票给 {whom}。";
    defends_leader(who: List, whom: List) = "{who} still {who|knows|know} of a leader and {who|refuses|refuse} {whom}.",
        "{who} 认为 Leader 还在，拒绝 {whom}。";
    denies_as_leader(who: List, whom: List) = "{who} is still the leader and refuses {whom}.", "{who} 仍是 Leader，拒绝 {whom}。";
    /// More votes may be on their way, and the line before may have named them all.
    wins(who: List, votes) = "Once {votes} {votes|vote is|votes are} in, {who} becomes the leader.", "{who} 凑够 {votes} 票，当选 Leader。";
    wins_term(who: List, votes, term) = "Once {votes} {votes|vote is|votes are} in, {who} becomes the leader of term {term}.",
        "{who} 凑够 {votes} 票，成为任期 {term} 的 Leader。";
    /// For a picture without votes.
    becomes_leader(who: List) = "{who} becomes the leader.", "{who} 成为 Leader。";
    wins_both(who: List, term) = "{who} wins both majorities and leads term {term}.", "{who} 在新旧配置中都过半，成为任期 {term} 的 Leader。";
    gives_way(who: List, whom: List) = "{who} {who|hears|hear} from the leader, {whom}, and {who|gives|give} up.",
        "{who} 收到 Leader {whom} 的消息，放弃竞选。";
    adopts_term(who: List, term) = "Refused, {who} only {who|catches|catch} up to term {term}.",
        "{who} 被拒绝，只是跟上了任期 {term}。";
    steps_down(who: List, term) = "{who} learns of term {term} and steps down.", "{who} 得知任期 {term} 已经开始，退位。";
    steps_down_and_drops(who: List, term, things: List) = "{who} learns of term {term}, steps down and deletes {things}.",
        "{who} 得知任期 {term} 已经开始，退位并删除{things}。";
    loses_quorum(who: List) = "{who} gets too few replies for a majority and steps down.", "{who} 收不到过半节点的回复，主动退位。";
    ignores_outsider(who: List, whom: List) = "{who} {who|ignores|ignore} {whom}, which is not a member.", "{whom} 不是集群成员，{who} 不予理会。";
    hears_heartbeat(who: List, whom: List) = "A heartbeat from {whom} reaches {who}.", "{who} 收到 {whom} 的心跳。";
    ignores_old_message(who: List, term) = "{who} {who|ignores|ignore} a message from term {term}.", "{who} 忽略任期 {term} 的过期消息。";

    // Replication.

    replicates(who: List, things: List) = "{who} appends {things} and sends {things|it|them} to its followers.",
        "{who} 追加{things}，并发给 Follower。";
    replicates_to_some(who: List, things: List) = "{who} appends {things} and sends {things|it|them} out.",
        "{who} 追加{things}，随即发出。";
    /// For a picture without logs.
    passes_on(who: List, things: List) = "{who} passes {things} on to its followers.", "{who} 把{things}发给 Follower。";
    passes_on_to_some(who: List, things: List) = "{who} passes {things} on.", "{who} 把{things}转发出去。";
    appends_again(who: List, things: List) = "{who} gets the same request again and appends {things} once more.",
        "{who} 又收到同一个请求，再次追加{things}。";
    appends(who: List, things: List) = "{who} {who|appends|append} {things}.", "{who} 追加{things}。";
    receives(who: List, things: List) = "{who} {who|receives|receive} {things}.", "{who} 收到{things}。";
    overwrites(who: List, things: List, whom: List) = "{who} {who|replaces|replace} {things} with {whom}’s entries.",
        "{who} 删除{things}，换成 {whom} 的条目。";
    rejects_old_leader(who: List, term, whom: List) = "{who} {who|is|are} in term {term} and {who|rejects|reject} {whom}.",
        "{who} 已在任期 {term}，拒绝 {whom}。";
    rejects_late_message(who: List, whom: List, term) = "{who} {who|rejects|reject} a late message that {whom} sent in term {term}.",
        "{whom} 在任期 {term} 发出的消息迟到了，{who} 拒绝。";
    rejects_gap(who: List, index, whom: List) = "{who} {who|lacks|lack} entry {index} and {who|rejects|reject} {whom}’s request.",
        "{who} 缺少条目 {index}，拒绝 {whom} 的请求。";
    rejects_conflict(who: List, index, whom: List) = "{who} {who|has|have} a different entry {index} and {who|rejects|reject} {whom}’s request.",
        "{who} 的条目 {index} 对不上，拒绝 {whom} 的请求。";
    goes_back(who: List, whom: List, index) = "{who} goes back and sends {whom} its log from entry {index}.",
        "{who} 往回退，从条目 {index} 起重发给 {whom}。";
    /// For a picture without terms and replies.
    sends_what_is_missing(who: List, whom: List) = "{who} sends {whom} what {whom|it has|they have} missed.",
        "{who} 给 {whom} 补发错过的内容。";
    commits(who: List, things: List) = "Once a majority has {things}, {who} commits {things|it|them}.", "过半节点存下{things}后，{who} 提交。";
    commits_range(who: List, things: List) = "With copies on a majority, {who} commits {things}.", "副本已经过半，{who} 提交{things}。";
    commits_lost_copy(who: List, things: List) = "{who} commits {things}, counting a copy that is gone.", "{who} 算上一个已丢失的副本，提交了{things}。";
    commits_with_no_op(who: List, things: List) = "{who} commits its no-op, and with it {things}.", "{who} 提交空条目，{things}随之提交。";
    learns_with_no_op(who: List, things: List) = "{who} commits its no-op, and learns that {things} had been committed.",
        "{who} 提交空条目，由此得知{things}早已提交。";
    holds_commit(who: List, things: List) = "{who} cannot commit {things} yet: it is from an older term.", "{things}来自旧任期，{who} 暂不能提交。";
    learns_commit(who: List, things: List) = "{who} {who|learns|learn} of the commit and {who|applies|apply} {things}.",
        "{who} 得知已提交，应用{things}。";
    applies(who: List, things: List) = "{who} {who|applies|apply} {things}.", "{who} 应用{things}。";

    // Members and snapshots.

    leaves_joint(who: List) = "Once both majorities have the change, {who} moves on to the new members.",
        "等新旧配置都有过半节点存下变更，{who} 就转入新配置。";
    commits_members(who: List) = "{who} commits the membership change.", "{who} 提交成员变更。";
    adopts_members(who: List) = "{who} {who|appends|append} the membership change.", "{who} 追加成员变更条目。";
    resigns(who: List) = "{who}’s removal from the voters is committed, so it steps down.", "变更已提交，{who} 不再有投票权，随即退位。";
    learns_removal(who: List) = "{who} {who|learns|learn} that {who|it is|they are} no longer in the cluster.", "{who} 得知自己已被移出集群。";
    abandons_transfer(who: List, whom: List) = "{who} gives up on the transfer to {whom}.", "{who} 放弃向 {whom} 移交领导权。";
    takes_snapshot(who: List, index) = "{who} {who|takes|take} a snapshot up to entry {index}.", "{who} 生成快照，截至条目 {index}。";
    take_snapshots(who: List) = "{who} each take a snapshot.", "{who} 各自生成快照。";
    sends_snapshot(who: List, whom: List) = "{who} sends {whom} its snapshot in place of compacted entries.",
        "条目已被压缩，{who} 改向 {whom} 发送快照。";
    installs_snapshot(who: List, index) = "{who} {who|installs|install} the snapshot, up to entry {index}.", "{who} 安装快照，截至条目 {index}。";
    steps_down_for_snapshot(who: List) = "{who} steps down and installs the snapshot.", "{who} 退位，安装快照。";

    // Upshots: what a happening means in the light of earlier ones.

    queues(who: List, things: List) = "{who} is still waiting for a reply, so its request {things} is queued.",
        "{who} 还在等响应，对 {things} 的请求先排队。";
    split_the_vote(who: List) = "{who} split the vote, so none of them has a majority.", "{who} 瓜分了选票，谁都不过半。";
    keeps_failing(who: List, term) = "Elections keep failing, and now {who} {who|tries|try} in term {term}.",
        "选举接连失败，{who} 又在任期 {term} 发起竞选。";
    keeps_failing_out_of_reach(who: List) = "{who} cannot reach a majority, so {who|its|their} elections keep failing.",
        "{who} 联系不上过半节点，选举一再失败。";
    keeps_failing_in_step(who: List) = "Elections keep failing: {who} {who|times|time} out after the same fixed wait.",
        "选举接连失败：{who} 又等了同样长的时间就超时。";
    pre_votes_keep_failing(who: List) = "{who} {who|has|have} had too few pre-votes so far, and {who|asks|ask} again.",
        "{who} 的预投票一直没过半，又发起一轮。";
    catches_up(who: List, whom: List) = "{who} {who|catches|catch} up on the missed entries from {whom}.",
        "{who} 追上来了：{whom} 补发了缺少的条目。";
    catches_up_without_snapshot(who: List, whom: List) =
        "{who} {who|catches|catch} up without a snapshot, because {whom} has kept the entries.",
        "{whom} 还留着条目，{who} 不用快照就追上了。";
    snapshot_keeps_entries(who: List) = "{who} takes a snapshot, but keeps recent entries for servers that fall behind.",
        "{who} 生成快照，但留下最近的条目，供落后的节点补齐。";

    // Violated guarantees.

    second_leader(who: List, term) = "{who} wins too, so term {term} has two leaders.", "{who} 也当选了，任期 {term} 有两个 Leader。";
    wins_without(who: List, things: List) = "{who} wins, although it lacks the committed {things}.", "{who} 当选，却没有已提交的{things}。";
    commits_past_leader(who: List, things: List, whom: List) = "{who} commits {things}, which the newer leader, {whom}, lacks.",
        "{who} 提交了{things}，新 Leader {whom} 却没有它。";
    violated(property: Text) = "The guarantee “{property}” is violated.", "“{property}”这条保证被破坏了。";
    stalled(stall: Text) = "{stall}.", "{stall}。";
    and_violated(line: Text, property: Text) = "{line} That violates {property}.", "{line}这违反了{property}。";
    and_two_leaders(line: Text) = "{line} The term now has two leaders.", "{line}这个任期有了两个 Leader。";

    // What a server does because a rule is off. Each clause completes `rule_is_off`.

    rule_is_off(clause: Text) = "With the rule off, {clause}.", "规则已关闭，{clause}。";
    wins_short(who: List) = "{who} wins without a real majority", "{who} 没有真正过半也当选了";
    wins_by_old_members(who: List) = "{who} wins under the old configuration", "{who} 按旧配置当选了";
    commits_short(who: List) = "{who} commits without a real majority", "{who} 没有真正过半也提交了";
    trusts_minority(who: List) = "{who} does without a real majority", "{who} 不再需要真正的多数派";
    votes_twice(who: List) = "{who} {who|casts|cast} a second vote in this term", "{who} 在本任期又投了一票";
    votes_unsaved(who: List, whom: List) = "{who} {who|votes|vote} for {whom} without saving the vote", "{who} 投票给 {whom}，却没有落盘";
    skips_own_vote(who: List) = "{who} {who|campaigns|campaign} without recording {who|its own vote|their own votes}", "{who} 竞选时没记下自己那一票";
    counts_old_vote(who: List) = "{who} counts a vote from an earlier term", "{who} 把旧任期的选票也算上了";
    wins_by_old_vote(who: List) = "{who} counts an old vote and wins", "{who} 算上旧任期的选票，当选了";
    counts_vote_twice(who: List) = "{who} counts one vote twice and wins", "{who} 把一票算成两票，当选了";
    votes_for_old_log(who: List) = "{who} {who|votes|vote} for a candidate that is behind", "{who} 投给了日志落后的 Candidate";
    compares_lengths(who: List) = "{who} {who|compares|compare} only the lengths of the logs", "{who} 只比较日志的长度";
    refuses_equal_log(who: List) = "{who} {who|refuses|refuse} a candidate with an equal log", "{who} 连日志一样新的也拒绝";
    commits_old_entry(who: List) = "{who} commits an entry from an older term", "{who} 提交了旧任期的条目";
    commits_unsaved(who: List) = "{who} counts an unsaved copy and commits", "{who} 算上没落盘的副本就提交了";
    keeps_old_term(who: List) = "{who} {who|answers|answer} the candidate but {who|keeps|keep} the old term", "{who} 响应了 Candidate，却留在旧任期";
    obeys_old_leader(who: List) = "{who} {who|obeys|obey} a leader from an older term", "{who} 听从了旧任期的 Leader";
    skips_check(who: List) = "{who} {who|accepts|accept} a request despite a conflict", "前一个条目对不上，{who} 也接受了";
    truncates(who: List) = "{who} {who|deletes|delete} entries that do not conflict", "{who} 删掉了没有冲突的条目";
    commits_unchecked(who: List) = "{who} {who|applies|apply} an entry that nobody has checked", "{who} 应用了没核对过的条目";
    acknowledges_too_much(who: List) = "{who} {who|acknowledges|acknowledge} more than the leader sent", "{who} 多确认了没核对过的条目";
    trusts_hint(who: List) = "{who} takes a rejection’s hint for a match", "{who} 把拒绝里的提示当成了匹配";
    acknowledges_unsaved(who: List) = "{who} {who|acknowledges|acknowledge} an entry before saving it", "{who} 没落盘就确认了条目";
    leaves_term_unsaved(who: List) = "{who} {who|saves|save} the entries but not the term", "{who} 只存了条目，没存任期";
    skips_confirmation(who: List) = "{who} answers without confirming its leadership", "{who} 不确认领导权就响应";
    reads_early(who: List) = "{who} takes the read before its first commit", "{who} 本任期还没提交过就处理读请求";
    trusts_lease(who: List) = "{who} trusts a lease that has no margin", "{who} 相信了没留余量的租约";
    changes_members_early(who: List) = "{who} changes members before its first commit", "{who} 本任期还没提交过就变更成员";
    discards_log(who: List) = "{who} {who|discards|discard} the entries after the snapshot", "{who} 丢弃了快照之后的条目";
    switches_late(who: List) = "{who} {who|uses|use} a membership change only once it is committed", "成员变更要等提交了，{who} 才启用";
    applies_twice(who: List) = "{who} applies the same write a second time", "{who} 把同一个写入又执行了一遍";
    times_out_in_step(who: List) = "{who} {who|times|time} out after a fixed wait", "{who} 等了固定的时间就超时";
    resets_timer(who: List) = "{who} {who|refuses|refuse} but still {who|resets its timer|reset their timers}", "{who} 拒绝投票，却重置了定时器";
    skips_no_op(who: List) = "{who} wins but appends no no-op", "{who} 当选后不追加空条目";
    stays_silent(who: List) = "{who} {who|ignores|ignore} the old leader without replying", "{who} 不理旧 Leader，也不回复";
}
