//! Each rule's name in prose. It is short enough to be quoted in a line of narration on a phone.

crate::texts! {
    rule_names;

    one_vote_per_term = "one vote per term", "每任期只投一票";
    persist_vote = "save the vote first", "选票先落盘";
    record_own_vote = "record your own vote", "记下自己的一票";
    match_vote_term = "count only this term’s votes", "只计本任期选票";
    distinct_votes = "count each voter once", "选票不重复计数";
    majority = "require a majority", "必须过半";
    log_up_to_date = "vote only for up-to-date logs", "日志够新才投票";
    compare_term_first = "compare terms first", "先比任期再比长度";
    commit_own_term_only = "count only this term’s copies", "只直接提交本任期条目";
    adopt_higher_term = "adopt a higher term", "跟进更高任期";
    refuse_lower_term = "reject lower terms", "拒绝更低任期";
    check_previous_entry = "check the previous entry", "核对前一个条目";
    truncate_only_on_conflict = "truncate only on conflict", "有冲突才截断";
    bound_commit_by_match = "commit only checked entries", "核对过才提交";
    acknowledge_only_the_request = "acknowledge only what was sent", "只确认请求中的条目";
    hint_is_not_match = "a hint is not a match", "提示不算匹配";
    persist_before_acknowledge = "save entries first", "条目先落盘";
    write_term_with_entries = "save the term with its entries", "任期与条目一起落盘";
    confirm_leadership_for_reads = "confirm leadership before reads", "读前确认领导权";
    own_term_before_reads = "commit before serving reads", "先提交再响应读请求";
    lease_margin = "end leases early", "租约留余量";
    own_term_before_membership = "commit before changing members", "先提交再变更成员";
    overlapping_majorities = "require both majorities", "新旧配置都过半";
    only_voters_count = "count only voters", "只计投票成员";
    keep_matching_suffix = "keep entries after a snapshot", "保留快照后的条目";
    configuration_when_appended = "use new configurations at once", "新配置立即生效";
    deduplicate_retries = "apply retries once", "重试去重";
    randomized_timeouts = "random timeouts", "随机超时";
    equal_logs_may_win = "vote for equal logs too", "日志一样新也投票";
    keep_timer_on_denied_vote = "keep the timer on a denial", "拒绝投票不重置定时器";
    no_op_per_term = "start with a no-op", "当选后追加空条目";
    answer_stale_leaders = "answer stale leaders", "回应旧 Leader";
}
