//! What it takes for each disabled rule to do harm. The rule's example plays such a case.

crate::texts! {
    harm;

    one_vote_per_term = "One term can now get two leaders if two candidates campaign in it at once.",
        "只要两个 Candidate 在同一任期同时竞选，就可能都当选。";
    persist_vote = "One term can now get two leaders if a server votes, restarts and is asked again.",
        "只要节点投票后重启，又收到别人的投票请求，同一任期就可能有两个 Leader。";
    record_own_vote = "One term can now get two leaders if two candidates ask each other for a vote.",
        "只要两个 Candidate 互相请求投票，同一任期就可能有两个 Leader。";
    match_vote_term = "One term can now get two leaders if a vote is delayed until the next election.",
        "只要一张选票迟到至下一轮选举，同一任期就可能有两个 Leader。";
    distinct_votes = "A minority can now elect a leader if the network duplicates a vote.",
        "只要网络把一张选票送达两次，少数节点就可能选出 Leader。";
    majority = "One term can now get two leaders if a partition splits the servers about evenly.",
        "只要网络把节点大致对半分开，两侧就可能在同一任期各选出一个 Leader。";
    log_up_to_date = "A committed entry can now be lost if a server that lacks it times out first.",
        "只要缺少某个已提交条目的节点先超时，这个条目就可能丢失。";
    compare_term_first = "A committed entry can now be lost if an old leader campaigns with a longer log.",
        "只要旧 Leader 带着更长的日志竞选，已提交的条目就可能丢失。";
    commit_own_term_only = "A committed entry can now be lost if leaders keep crashing before their entries spread.",
        "只要 Leader 接连在复制完成前宕机，已提交的条目就可能丢失。";
    adopt_higher_term = "An old leader can now commit if a follower has voted in a newer term and still hears it.",
        "只要 Follower 在新任期投票后还能收到旧 Leader 的消息，旧 Leader 就可能提交。";
    refuse_lower_term = "A committed entry can now be overwritten if an old leader’s entries arrive late.",
        "只要旧 Leader 发出的条目迟到，已提交的条目就可能被覆盖。";
    check_previous_entry = "Logs can now stay different if a follower has an entry that the new leader lacks.",
        "只要 Follower 有新 Leader 没有的条目，两份日志就可能一直不一致。";
    truncate_only_on_conflict = "A committed entry can now be deleted if an older message arrives after a newer one.",
        "只要旧消息比新消息后到，已提交的条目就可能被删除。";
    bound_commit_by_match = "A follower can now apply a wrong entry if its log ends in an old leader’s leftovers.",
        "只要 Follower 的日志末尾残留着旧 Leader 的条目，它就可能错误地应用这些条目。";
    acknowledge_only_the_request = "A leader can now commit too early if a follower’s log ends in an old leader’s leftovers.",
        "只要 Follower 的日志末尾残留着旧 Leader 的条目，Leader 就可能过早提交。";
    hint_is_not_match = "A leader can now commit too early if a follower with a conflicting log rejects it.",
        "只要日志有冲突的 Follower 拒绝一次请求，Leader 就可能过早提交。";
    persist_before_acknowledge = "A committed entry can now be lost if a follower crashes before it has saved its copy.",
        "只要 Follower 在副本落盘前宕机，已提交的条目就可能丢失。";
    write_term_with_entries = "An old leader can now be obeyed again if a follower crashes before saving a new term.",
        "只要 Follower 在新任期落盘前宕机，它就可能又听从旧 Leader。";
    confirm_leadership_for_reads = "A read can now be stale if it goes to a leader that was cut off and replaced.",
        "只要读请求发给了已被隔离并取代的 Leader，就可能读到旧值。";
    own_term_before_reads = "A read can now be stale if it reaches a leader right after its election.",
        "只要读请求在 Leader 刚当选时到达，就可能读到旧值。";
    lease_margin = "A lease read can now be stale if replies to the leader are slow and it is then replaced.",
        "只要给 Leader 的响应迟到，随后它又被取代，租约读就可能读到旧值。";
    own_term_before_membership = "A committed entry can now be lost if two leaders in a row each change the members.",
        "只要前后两任 Leader 各自变更成员，已提交的条目就可能丢失。";
    overlapping_majorities = "Two leaders can now win one term if the leader crashes while replacing several voters.",
        "只要 Leader 在更换多个投票成员的中途宕机，同一任期就可能有两个 Leader。";
    only_voters_count = "A committed entry can now be lost if learners store it while most voters miss it.",
        "只要条目存到了 Learner 上，多数投票成员却没收到，它提交后就可能丢失。";
    keep_matching_suffix = "A committed entry can now be deleted if a snapshot arrives after later entries.",
        "只要快照晚于后续条目到达，已提交的条目就可能被删除。";
    configuration_when_appended = "One term can now get two leaders if servers restart after two changes of members.",
        "只要节点在两次成员变更之后重启，同一任期就可能有两个 Leader。";
    deduplicate_retries = "A write can now take effect twice if its reply is lost and the client retries.",
        "只要响应丢失、客户端重试，同一个写入就可能生效两次。";
    randomized_timeouts = "Elections can now fail again and again if the servers time out at the same moment.",
        "只要各节点同时超时，选举就可能一次又一次失败。";
    equal_logs_may_win = "Now no server can win an election if the leader is lost while all logs are equal.",
        "只要失去 Leader 时各份日志都相同，就谁也无法当选。";
    keep_timer_on_denied_vote = "An election can now drag on if a server whose log is behind keeps timing out first.",
        "只要日志落后的节点总是先超时，选举就可能久拖不决。";
    no_op_per_term = "An entry can now stay uncommitted if its leader crashes and nobody writes again.",
        "只要 Leader 宕机后再没有新的写入，它留下的条目就可能一直无法提交。";
    answer_stale_leaders = "With CheckQuorum, a server can now be shut out if it returns with a higher term.",
        "开启 CheckQuorum 后，只要节点带着更高的任期回来，就可能无法重新加入。";
}
