//! Where a run deviated from its script. `script` is the line or instruction that failed.

use crate::Text;

crate::texts! {
    failures;

    in_line(line, us, message: Text) = "line {line}, at {us:ms} ms: {message}", "第 {line} 行，{us:ms} ms 时：{message}";
    passes_only_in_retry(lines: Vec<Text>) = "this fails, and passes only when the script is tried again with older defaults; to choose that run, add {lines} to the header",
        "这里没有通过，改用以前的默认设置重新运行才能通过；要采用那次运行，请在文件头加上{lines}";
    flaw(line, message: Text) = "line {line}: {message}", "第 {line} 行：{message}";
    at_time(us, message: Text) = "at {us:ms} ms: {message}", "{us:ms} ms 时：{message}";

    // Steps, instructions and expectations.
    timed_out(script: &str) = "this did not happen in time, so the script continued without it: {script}",
        "没有等到“{script}”，脚本已继续执行";
    true_too_early(script: &str) =
        "this needs earlier events, but only those since the previous \"when\" (or the opening election) count: {script}",
        "“{script}”需要更早的事件才成立，但只有前一个“when”（或开场选举）之后的事件才计入";
    time_passed(script: &str) = "this time had already passed: {script}", "“{script}”的时刻已经过去";
    no_server(server, script: &str) = "there is no {server:name}: {script}", "没有 {server:name} 这个节点：“{script}”";
    no_zone(script: &str) = "there is no such zone: {script}", "没有这个机房：“{script}”";
    not_active(server, script: &str) = "{server:name} is down or paused: {script}", "{server:name} 已宕机或暂停：“{script}”";
    not_waiting(client, script: &str) = "{client:or c#} is not waiting for an answer, so it has nothing to give up: {script}",
        "{client:or C#} 没有在等待响应，无从放弃：“{script}”";
    not_writing(server, script: &str) = "{server:name} is not writing; wait with \"when {server:name} is writing\": {script}",
        "{server:name} 没有在写磁盘；请先用“when {server:name} is writing”等待，再执行“{script}”";
    no_match(script: &str) = "no server matches at this time: {script}", "此时没有节点符合“{script}”";
    no_message(script: &str) = "no such message is in flight; \"the next\" selects one that is sent later: {script}",
        "传输中没有符合“{script}”的消息；之后才发出的消息要用“the next”来选";
    cannot_set(why: Text, script: &str) = "this cannot be set because {why}: {script}", "{why}，所以无法执行“{script}”";
    not_true(script: &str) = "this is not true: {script}", "“{script}”不成立";
    violated(property: &str) = "{property} was violated", "违反了“{property}”";
    learner_cannot_win(server) = "{server:name} cannot be elected, because it is not a voter", "{server:name} 不是投票成员，无法当选";
    log_cannot_win(server) = "{server:name} cannot be elected, because too many voters have a more up-to-date log",
        "{server:name} 的日志不够新，得不到过半选票，无法当选";
    cannot_win_without(server, rule: &str) = "{server:name} cannot be elected while the rule \"{rule}\" is off",
        "关闭规则“{rule}”后，{server:name} 无法当选";
    voters_unreachable(server) = "{server:name} cannot be elected, because its links to the voters that it needs lose every message",
        "{server:name} 与所需投票成员之间的链路丢包率为 100%，无法当选";
    did_not_stay_leader(server) =
        "{server:name} was elected but stepped down, because replies were late or lost; check the election timeout against the links and disks",
        "{server:name} 当选后没能及时收到答复，又退位了；请对照链路和磁盘的设置检查选举超时";
    no_votes_in_time(server) =
        "{server:name} did not get enough votes in time; check the election timeout against the links and disks",
        "{server:name} 没能及时得到足够的选票；请对照链路和磁盘的设置检查选举超时";
    not_a_member(server, script: &str) = "{server:name} is not a member: {script}",
        "{server:name} 不是成员，无法执行“{script}”";
    unplaced(server) = "the new server {server:name} is in no zone", "新节点 {server:name} 不属于任何机房";
    other_zone(script: &str) = "only a scenario can choose a new server's zone: {script}",
        "只有场景脚本才能指定新节点的机房：“{script}”";
    one_sided(script: &str) = "\"{script}\" does not say whether the other servers stay together",
        "“{script}”没有说明其余节点之间是否连通";

    // Conditions that are neither true nor false.
    cannot_tell(why: Text, script: &str) = "cannot tell, because {why}: {script}", "{why}，无法判断“{script}”是否成立";
    memory_is_lost(server) = "{server:name} is down and kept this only in memory",
        "{server:name} 已宕机，而这项状态只保存在内存中";
    log_is_compacted(server) = "{server:name} has replaced that part of its log with a snapshot",
        "{server:name} 的这段日志已压缩成快照";
    client_is_missing(client) = "{client:or c#} never sends a request", "{client:or c#} 从未发出请求";
    server_is_missing(server) = "there is no {server:name}", "没有 {server:name} 这个节点";
    leader_is_missing = "there is no leader", "此时没有 Leader";
    role_is_unclear = "it is unclear which server the role refers to (name the server, like \"S1\", or write \"somebody\")",
        "不清楚这个角色指哪个节点（请直接写出节点，如“S1”，或改用“somebody”）";
    zone_is_missing = "there is no such zone", "没有这个机房";

    // Questions and puzzles.
    true_choices(count, script: &str) = "exactly one choice must be true at the next caption, but {count} are: {script}",
        "到下一段解说时必须恰好有一个选项成立，实际有 {count} 个：“{script}”";
    not_solved = "the solution does not reach the goal", "解法没有达成目标";
    not_allowed(nth, tool: &str) = "\"may\" does not allow move {nth} of the solution: {tool}", "“may”不允许解法的第 {nth} 步：“{tool}”";
    other_moves = "the solution has a different number of moves", "解法的步数与所写的不符";
    solves_itself = "the goal is reached without making a move", "一步不走也能达成目标";

    // Refused requests. "It" is the server that refused.
    no_leader_to(request: &str) = "there is no leader to {request}", "没有 Leader 来执行“{request}”";
    refused(server, request: &str, why: Text) = "{server:name} refused to {request}: {why}", "{server:name} 拒绝执行“{request}”：{why}";
    other_leader(leader) = "it is not the leader; the leader is {leader:name}", "它不是 Leader；Leader 是 {leader:name}";
    unknown_leader = "it is not the leader and does not know who is", "它不是 Leader，也不知道谁是";
    transferring(to) = "it is transferring leadership to {to:name}", "它正在把领导权转移给 {to:name}";
    change_under_way(index) = "the membership change in entry {index} is still in progress", "条目 {index} 中的成员变更还没有完成";
    nothing_committed = "it has not committed an entry in its term yet", "它还没有提交本任期的条目";
    no_voters = "no voters would be left", "那样就没有投票成员了";
    not_a_voter = "only another voter can become leader", "只有别的投票成员才能接任 Leader";
    no_change = "the cluster already has these members", "集群的成员已经是这些节点";
    no_leases = "lease reads are not enabled", "没有启用租约读";
    too_much_uncommitted(bytes) = "{bytes} bytes are already waiting to be committed", "已有 {bytes} 字节在等待提交";

    // Limits. The counts are formatted with thousands separators.
    stopped(script: &str) = "the script was stopped here because it exceeded a limit: {script}", "脚本超出了运行上限，停在“{script}”";
    too_many_steps(count: &str) = "the cluster has taken {count} steps", "集群已运行 {count} 步";
    too_many_waits(count: &str) = "the script has waited {count} steps without success", "脚本已空等 {count} 步";
    too_many_events(count: &str) = "there have been {count} events", "已产生 {count} 个事件";
    too_much_work = "the conditions take too long to evaluate after each event", "每个事件之后都要判断这些条件，耗时太长";
    too_many_messages(count: &str, kind: Text) = "{count} messages are in flight, most of them {kind}", "有 {count} 条消息正在传输，大多是{kind}";

    // The kinds for `too_many_messages`.
    requests = "client requests", "客户端的请求";
    replies = "replies to clients", "给客户端的答复";
    between(kind: Text, from, to) = "{kind} from {from:name} to {to:name}", "{from:name} 发给 {to:name} 的{kind}";
    append_entries = "AppendEntries", "AppendEntries";
    append_entries_replies = "replies to AppendEntries", "AppendEntries 答复";
    snapshot_chunks = "snapshot chunks", "快照分块";
    snapshot_replies = "replies to snapshot chunks", "快照答复";
    election_messages = "election messages", "选举消息";
}
