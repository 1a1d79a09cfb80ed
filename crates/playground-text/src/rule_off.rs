//! Why a server acts as it does while a rule is off: one sentence for each rule. None says that the rule is off now,
//! because a reason stays in the story after its rule is switched back on.

crate::texts! {
    rule_off;

    one_vote_per_term = "Without the rule against voting twice, it votes again even though it has already voted in this term.",
        "由于关闭了禁止重复投票的规则，它在本任期已投过票，却又投了一票。";
    persist_vote = "Without the rule that votes must be saved to disk, it keeps its vote only in memory: after a restart it can vote again in the same term.",
        "由于关闭了选票必须先落盘的规则，选票只记在内存里：重启后，它能在同一任期再投一次。";
    record_own_vote =
        "Without the rule on recording self-votes, it does not record its own vote and can still vote for \
         another candidate.",
        "由于关闭了投给自己也要记录的规则，它没有记下投给自己的一票，还能再投给别人。";
    match_vote_term = "Without the rule against counting old votes, it counts a reply from an earlier term.",
        "由于关闭了只统计本任期选票的规则，它把旧任期的响应也算了进来。";
    distinct_votes = "Without the rule that each voter counts once, it counts replies, so a duplicated reply is worth two votes.",
        "由于关闭了每个节点只计一票的规则，它数的是响应，重复送达的算作两票。";
    majority = "Without the rule that requires a majority, it only needs half of the voters, rounded down.",
        "由于关闭了必须过半的规则，只要一半（向下取整）节点同意就够了。";
    log_up_to_date =
        "Without the rule against voting for outdated logs, it agrees even though comparing the logs would \
         rule the candidate out.",
        "由于关闭了日志够新才能得票的规则，尽管对方的日志不够新，它还是同意了。";
    compare_term_first = "Without the rule that last terms are compared first, it only compares log lengths; comparing the last terms would give the opposite result.",
        "由于关闭了先比末尾任期的规则，它只比日志长度；若先比任期，结论正好相反。";
    commit_own_term_only =
        "Without the rule against committing old entries by counting replicas, it commits an entry from an \
         earlier term. A majority does not always protect such an entry from being overwritten.",
        "由于关闭了不能靠副本数提交旧条目的规则，它提交了旧任期的条目。这类条目仅凭副本过半，不能保证不被覆盖。";
    adopt_higher_term = "Without the rule on adopting higher terms, it answers the candidate but stays in its own lower term.",
        "由于关闭了见到更高任期就更新的规则，它响应了 Candidate，自己却留在旧任期。";
    refuse_lower_term = "Without the rule on rejecting lower terms, it obeys a leader whose term is lower than its own.",
        "由于关闭了拒绝更低任期的规则，它听从了任期比自己低的 Leader。";
    check_previous_entry = "Without the rule that the previous entry must match, it accepts the message even though its previous entry is from a different term.",
        "由于关闭了核对前一个条目的规则，前一个条目的任期明明不同，它还是接受了。";
    truncate_only_on_conflict = "Without the rule against deleting matching entries, it truncates its log where the message begins, even though nothing conflicts there.",
        "由于关闭了有冲突才截断的规则，那里明明没有冲突，它却从消息的起点截断了日志。";
    bound_commit_by_match = "Without the rule against committing unchecked entries, it also commits entries that this message did not check against the leader’s log.",
        "由于关闭了核对过才能提交的规则，这条消息没有核对过的条目，它也提交了。";
    acknowledge_only_the_request = "Without the rule that limits acknowledgments to the request, a follower acknowledges its whole log, including entries that were never compared.",
        "由于关闭了确认范围以请求为限的规则，Follower 会确认整份日志，包括没有核对过的条目。";
    hint_is_not_match = "Without the rule against treating hints as matches, the leader treats the hint in a rejection as proof that the logs match up to that point.",
        "由于关闭了提示不能当作匹配的规则，Leader 把拒绝时附带的提示当成了日志一致的证明。";
    persist_before_acknowledge = "Without the rule that entries must be saved first, they are acknowledged and counted while they are only in memory.",
        "由于关闭了先落盘再确认的规则，条目还在内存里，就被确认并计入副本数。";
    write_term_with_entries = "Without the rule on saving the term with the entries, it acknowledges the entries before their term is on its disk.",
        "由于关闭了任期和条目一起落盘的规则，新任期还没落盘，它就确认了条目。";
    confirm_leadership_for_reads = "Without the rule on confirming leadership before a read, a leader answers immediately, without checking whether it has been replaced.",
        "由于关闭了读之前先确认领导权的规则，Leader 直接响应，不确认自己是否已被取代。";
    own_term_before_reads = "Without the rule that a leader must first commit in its term, it accepts the read even though it does not yet know which entries are committed.",
        "由于关闭了先提交本任期条目再读的规则，它还不清楚哪些条目已提交，就受理了读请求。";
    lease_margin =
        "Without the rule that leases must end early, it trusts a lease timed from the last reply, with no \
         safety margin.",
        "由于关闭了租约要留出余量的规则，它的租约从收到响应时才算起，也不留余量。";
    own_term_before_membership =
        "Without the rule that a leader must first commit in its term, it changes the membership before it has \
         committed an entry of its own.",
        "由于关闭了先提交本任期条目再变更的规则，它还没提交过本任期的条目，就开始变更成员。";
    overlapping_majorities = "Without the rule that old and new members must agree, it only needs a majority of the new members, not a majority of the old ones as well.",
        "由于关闭了新旧配置都要过半的规则，只要新配置过半就够了，不管旧配置。";
    only_voters_count = "Without the rule that only voters count, it counts learners toward its majority.",
        "由于关闭了只统计投票成员的规则，它把 Learner 也计入了多数派。";
    keep_matching_suffix =
        "Without the rule on keeping what follows a snapshot, it discards its whole log even though the log \
         matches the snapshot.",
        "由于关闭了安装快照时保留后续条目的规则，日志明明与快照吻合，它却丢弃了整份日志。";
    configuration_when_appended = "Without the rule that configurations apply immediately, it uses the last configuration it knows to be committed.",
        "由于关闭了新配置立即生效的规则，它只认自己确知已提交的配置。";
    deduplicate_retries = "Without the rule on deduplicating retries, a retried write can take effect twice.",
        "由于关闭了重试只应用一次的规则，重发的写入可能生效两次。";
    randomized_timeouts =
        "Without the rule that randomizes timeouts, servers with the same settings now pick the same timeout.",
        "由于关闭了超时时间必须随机的规则，设置相同的节点，新选的超时时间都一样。";
    equal_logs_may_win = "Without the rule that lets an equal log win, it refuses even though the candidate’s log is as up-to-date as its own.",
        "由于关闭了日志一样新也能得票的规则，对方的日志和它的一样新，它却拒绝了。";
    keep_timer_on_denied_vote = "Without the rule that denials leave the timer alone, it resets its election timer anyway.",
        "由于关闭了拒绝投票时不重置定时器的规则，它照样重置了选举定时器。";
    no_op_per_term =
        "Without the rule that a term must begin with a no-op, it appends nothing when it is elected.",
        "由于关闭了当选后先追加空条目的规则，它当选时不追加任何条目。";
    answer_stale_leaders = "Without the rule on telling old leaders the new term, it sends no reply.",
        "由于关闭了把新任期告知旧 Leader 的规则，它不作任何响应。";
}
