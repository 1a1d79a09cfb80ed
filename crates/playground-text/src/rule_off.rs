//! Why a server acts as it does while a rule is off: one sentence for each rule.

crate::macros::texts! {
    rule_off;

    one_vote_per_term = "The rule “one vote per term” is off, so it votes again even though it has already voted in this term.",
        "规则“每个任期只投一票”已关闭，所以它在本任期已投过票，却又投了一票。";
    persist_vote = "The rule “votes go to disk” is off, so it keeps its vote only in memory: after a restart it can vote again in the same term.",
        "规则“选票先落盘”已关闭，所以选票只记在内存里：重启后，它能在同一任期再投一次。";
    record_own_vote = "The rule “record your own vote” is off, so it counts its own vote and can still vote for another candidate.",
        "规则“记录投给自己的票”已关闭，所以它算上了自己的一票，还能再投给别人。";
    match_vote_term = "The rule “only votes from this term count” is off, so it counts a reply from an earlier term.",
        "规则“只统计本任期的选票”已关闭，所以它把旧任期的响应也算了进来。";
    distinct_votes = "The rule “count each voter once” is off, so it counts replies, and a duplicated reply counts as two votes.",
        "规则“每个节点只计一票”已关闭，所以它数的是响应，重复送达的算作两票。";
    majority = "The rule “more than half must agree” is off, so it only needs half of the voters, rounded down.",
        "规则“必须过半”已关闭，所以只要一半（向下取整）节点同意就够了。";
    log_up_to_date = "The rule “vote only for an up-to-date log” is off, so it agrees even though its own log is more up-to-date than the candidate’s.",
        "规则“只投给日志够新的节点”已关闭，所以尽管对方的日志比它的旧，它还是同意了。";
    compare_term_first = "The rule “compare the last terms first” is off, so it only compares log lengths; comparing the last terms would give the opposite result.",
        "规则“先比最后的任期”已关闭，所以它只比日志长度；若先比任期，结论正好相反。";
    commit_own_term_only = "The rule “count replicas only in your own term” is off, so it commits an entry from an earlier term, which another leader can still overwrite.",
        "规则“只靠副本数提交本任期的条目”已关闭，所以它提交了旧任期的条目，而这个条目仍可能被别的 Leader 覆盖。";
    adopt_higher_term = "The rule “adopt a higher term” is off, so it answers the candidate but stays in its own lower term.",
        "规则“见到更高的任期就更新”已关闭，所以它响应了 Candidate，自己却留在旧任期。";
    refuse_lower_term = "The rule “reject a lower term” is off, so it obeys a leader whose term is lower than its own.",
        "规则“拒绝更低的任期”已关闭，所以它听从了任期比自己低的 Leader。";
    check_previous_entry = "The rule “check the previous entry” is off, so it accepts the message even though its previous entry is from a different term.",
        "规则“核对前一个条目”已关闭，所以前一个条目的任期明明不同，它还是接受了。";
    truncate_only_on_conflict = "The rule “delete only what conflicts” is off, so it truncates its log where the message begins, even though nothing conflicts there.",
        "规则“有冲突才截断”已关闭，所以那里明明没有冲突，它却从消息的起点截断了日志。";
    bound_commit_by_match = "The rule “commit only what was compared” is off, so it also commits entries that this message did not check against the leader’s log.",
        "规则“只提交核对过的条目”已关闭，所以这条消息没有核对过的条目，它也提交了。";
    acknowledge_only_the_request = "The rule “acknowledge only the request” is off, so a follower acknowledges its whole log, including entries that were never compared.",
        "规则“只确认请求中的条目”已关闭，所以 Follower 会确认整份日志，包括没有核对过的条目。";
    hint_is_not_match = "The rule “a hint is not a match” is off, so the leader treats the hint in a rejection as proof that the logs match up to that point.",
        "规则“提示不等于匹配”已关闭，所以 Leader 把拒绝时附带的提示当成了日志一致的证明。";
    persist_before_acknowledge = "The rule “write before you acknowledge” is off, so entries are acknowledged and counted while they are only in memory.",
        "规则“先落盘再确认”已关闭，所以条目还在内存里，就被确认并计入副本数。";
    write_term_with_entries = "The rule “write the term with the entries” is off, so it acknowledges the entries before their term is on its disk.",
        "规则“任期和条目一起落盘”已关闭，所以新任期还没落盘，它就确认了条目。";
    confirm_leadership_for_reads = "The rule “confirm leadership before a read” is off, so a leader answers immediately, without checking whether it has been replaced.",
        "规则“读之前先确认领导权”已关闭，所以 Leader 直接响应，不确认自己是否已被取代。";
    own_term_before_reads = "The rule “commit in your term before a read” is off, so it accepts the read even though it does not yet know which entries are committed.",
        "规则“先提交本任期的条目再读”已关闭，所以它还不清楚哪些条目已提交，就受理了读请求。";
    lease_margin = "The rule “end a lease early” is off, so it trusts a lease timed from the last reply, even though another leader may have been elected by now.",
        "规则“租约留出余量”已关闭，所以它的租约从收到响应时才算起：此时可能已经选出了别的 Leader。";
    own_term_before_membership = "The rule “commit in your term before a change” is off, so it changes the membership even though an earlier leader’s change may still be in progress.",
        "规则“先提交本任期的条目再变更”已关闭，所以前任 Leader 的变更可能还没结束，它就开始变更成员。";
    overlapping_majorities = "The rule “old and new members must agree” is off, so it only needs a majority of the new members, not a majority of the old ones as well.",
        "规则“新旧配置都要过半”已关闭，所以只要新配置过半就够了，不管旧配置。";
    only_voters_count = "The rule “only voters count” is off, so it counts learners toward its majority.",
        "规则“只统计投票成员”已关闭，所以它把 Learner 也计入了多数派。";
    keep_matching_suffix = "The rule “keep what follows a snapshot” is off, so it deletes the entries after the snapshot even though its log matches.",
        "规则“保留快照之后的条目”已关闭，所以日志明明吻合，它却删除了快照之后的条目。";
    configuration_when_appended = "The rule “use a configuration immediately” is off, so it uses the last configuration it knows to be committed.",
        "规则“新配置立即生效”已关闭，所以它只认自己确知已提交的配置。";
    deduplicate_retries = "The rule “apply a retry only once” is off, so a retried write can take effect twice.",
        "规则“重试只应用一次”已关闭，所以重发的写入可能生效两次。";
    randomized_timeouts = "The rule “random timeouts” is off, so all servers use the same timeout.",
        "规则“超时时间随机”已关闭，所以所有节点等待的时间都一样。";
    equal_logs_may_win = "The rule “an equal log is enough” is off, so it refuses even though the candidate’s log is as up-to-date as its own.",
        "规则“日志一样新也能得票”已关闭，所以对方的日志和它的一样新，它却拒绝了。";
    keep_timer_on_denied_vote = "The rule “a denial leaves the timer alone” is off, so it resets its election timer anyway.",
        "规则“拒绝投票不重置定时器”已关闭，所以它照样重置了选举定时器。";
    no_op_per_term = "The rule “begin a term with a no-op” is off, so it appends nothing, and older entries have to wait for the next write.",
        "规则“当选后先追加空条目”已关闭，所以它什么也不追加：旧条目要等下一次写入才能提交。";
    answer_stale_leaders = "The rule “tell an old leader the new term” is off, so it sends no reply.",
        "规则“把新任期告知旧 Leader”已关闭，所以它不作任何响应。";
}
