//! The evidence for why a cluster makes no progress, and the bugs that fit it.

playground_text::texts! {
    stalls;

    applied_stays(server, commit, field, value) =
        "  {server} has committed entry {commit}, but its {field} stays at {value}.\n",
        "  {server} 已提交条目 {commit}，但 {field} 停在 {value}。\n";
    last_message = "the last message of the run was sent", "发出了整次运行的最后一条消息";
    decided_to_campaign(server) = "{server} decided to campaign", "{server} 决定参选";
    no_heartbeats = "a leader sends no heartbeats, or sends them too rarely", "Leader 不发心跳，或者心跳间隔太长";
    timer_not_reset =
        "a follower does not reset its election timer when it hears from the leader",
        "Follower 收到 Leader 的消息后没有重置选举定时器";
    timeout_too_short =
        "the election timeout is sometimes shorter than the time between heartbeats",
        "选举超时有时比心跳间隔还短";
    both_term_and_length =
        "the up-to-date check demands a log that is at least as long, even if its last term is higher; the length only matters if the last terms are equal",
        "比较日志新旧时，即使对方最后一个条目的任期更高，也要求对方的日志不短于自己；其实只有任期相同时才比较长度";
    refuses_up_to_date =
        "a server refuses its vote to a candidate whose log is up to date",
        "Candidate 的日志足够新，节点却拒绝投票";
    next_not_lowered =
        "a leader does not lower nextIndex after a rejection, or the follower's hint leads it back to the same index",
        "Leader 被拒绝后没有减小 nextIndex，或者 Follower 给出的提示又让它回到了同一个索引";
    before_snapshot =
        "a follower rejects a request that starts inside its snapshot, and the leader never moves nextIndex past that snapshot",
        "请求的起点落在 Follower 的快照之内，Follower 拒绝了它，而 Leader 始终没有把 nextIndex 移到快照之后";
    rejects_first =
        "a follower rejects a request that starts at the beginning of the log; check prevLogTerm for index 0",
        "请求从日志开头发起，Follower 却拒绝了它；请检查索引 0 对应的 prevLogTerm";
    match_too_high =
        "a leader's matchIndex is higher than what the follower acknowledged",
        "Leader 的 matchIndex 超过了 Follower 确认过的位置";
    keeps_conflicting_log =
        "a follower answers InstallSnapshot, but its log still does not match the snapshot. It must discard a log that has another term at lastIncludedIndex",
        "Follower 回复了 InstallSnapshot，日志却没有与快照衔接上。如果日志在 lastIncludedIndex 处的任期与快照不同，就必须丢弃整个日志";
    wrong_snapshot_term =
        "a follower compares prevLogTerm with something other than its snapshot's lastIncludedTerm, or loses that term in a restart",
        "Follower 没有拿快照的 lastIncludedTerm 与 prevLogTerm 比较，或者重启后丢失了这个任期";
    acknowledges_too_much =
        "a follower acknowledges more than the request contained (rule acknowledge-only-the-request)",
        "Follower 确认的范围超出了请求所含的条目（规则 acknowledge-only-the-request）";
    timed_out(follower, ms, leader, pace) =
        "{follower} timed out {ms} ms after the last message from leader {leader}; {pace}",
        "Leader {leader} 的上一条消息之后 {ms} ms，{follower} 就超时了；{pace}";
    heartbeat_pace(ms) = "a leader's heartbeats were up to {ms} ms apart", "Leader 的心跳间隔最长为 {ms} ms";
    no_second_heartbeat = "no leader got to send a follower two heartbeats", "没有哪个 Leader 给同一个 Follower 发出过两次心跳";
    needless_refusal(voter, voter_index, voter_term, candidate, candidate_index, candidate_term) =
        "{voter} (last entry {voter_index}, term {voter_term}) refused to vote for {candidate} (last entry {candidate_index}, term {candidate_term})",
        "{voter}（最后一个条目 {voter_index}，任期 {voter_term}）拒绝投票给 {candidate}（最后一个条目 {candidate_index}，任期 {candidate_term}）";
    false_acknowledgement(name, index, leader) =
        "{name} acknowledged entry {index}, but its entry there is not {leader}'s",
        "{name} 确认了条目 {index}，但它在该位置的条目与 {leader} 的不同";
    refuses_after_snapshot(name, index, leader) =
        "{name} acknowledged {leader}'s snapshot up to {index}, but rejects the entries after it",
        "{name} 确认了 {leader} 截至 {index} 的快照，却一直拒绝紧随其后的条目";
    acknowledged_only(most) = " and has acknowledged only up to {most}", "，而且只确认到 {most}";
    keeps_sending(leader, index, name, most) =
        "{leader} keeps sending the entries after {index}, though {name} rejects them{most}",
        "{leader} 反复发送 {index} 之后的条目，但 {name} 一直拒绝{most}";
    repeated_exchange(count) =
        "  This exchange has happened {count} times since the faults ended:",
        "  故障结束后，下面这一问一答重复了 {count} 次：";
    unanswered_request(count) =
        "  This request has gone unanswered {count} times since the faults ended:",
        "  故障结束后，下面这个请求发了 {count} 次，都没有得到回复：";
    accepts = "accepts", "接受";
    refuses = "refuses", "拒绝";
    replies = "replies", "回复";
    same_term = "a candidate that tries again does not increase its term", "Candidate 再次参选时没有增加任期";
    wrong_previous_term =
        "a leader's prevLogTerm is not the term of its entry at prevLogIndex",
        "Leader 发送的 prevLogTerm 不是 prevLogIndex 处条目的任期";
    not_committed =
        "a leader does not commit an entry from its own term once a majority, itself included, has it",
        "包括 Leader 在内的多数节点已有本任期的条目，Leader 却没有提交";
    not_random =
        "election timeouts are not randomized, so the candidates split the vote in every term",
        "选举超时没有随机化，每个任期的选票都被几个 Candidate 瓜分";
    not_adopted = "a follower does not adopt the leader's commit index", "Follower 没有跟进 Leader 的提交位置";
    asks_in_same_term(server, count) =
        "{server} has asked for votes {count} times in the same term",
        "{server} 在同一个任期里请求了 {count} 次投票";
    lockstep(servers, terms) =
        "{servers} servers campaigned at the same moment, as in {terms} earlier terms",
        "{servers} 个节点同时参选，此前已有 {terms} 个任期如此";
    claims_term(leader, claimed, index, actual) =
        "{leader} claims term {claimed} for index {index}, where its log has term {actual}",
        "{leader} 声称索引 {index} 的任期是 {claimed}，而它的日志里是 {actual}";
    commit_stayed(follower, told, own) =
        "{follower} was told that entry {told} is committed, but stayed at {own}",
        "{follower} 已得知条目 {told} 已提交，提交位置却停在 {own}";
    does_not_commit(index, leader) =
        "a majority has acknowledged entry {index}, but {leader} does not commit it",
        "多数节点已确认条目 {index}，{leader} 却没有提交它";
}
