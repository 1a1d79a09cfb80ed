//! What a server compares when a request arrives, as the close-up and the log table show it.

crate::texts! {
    comparison;

    // Above each side. Without room for these, the server's name is enough.
    last_entry_of(server) = "{server:name}’s last entry", "{server:name} 的最后一条";
    log_of(server) = "{server:name}’s log", "{server:name} 的日志";
    entry_of(server, index) = "{server:name}’s entry {index}", "{server:name} 的条目 {index}";
    term_of(server) = "{server:name}’s term", "{server:name} 的任期";
    vote_of(server) = "{server:name} voted for", "{server:name} 已投给";
    request_of(server) = "{server:name}’s request", "{server:name} 的请求";
    request = "request", "请求";
    candidate = "candidate", "Candidate";
    committed_by(server) = "{server:name} committed", "{server:name} 提交到";
    checked_by(server) = "{server:name} checked", "{server:name} 核对到";

    // In each side.
    entries(count) = "{count} {count|entry|entries}", "{count} 条";
    up_to(index) = "up to {index}", "条目 {index}";
    none = "none", "没有";

    // What the server finds.
    newer = "newer", "较新";
    older = "older", "较旧";
    longer = "longer", "较长";
    longer_but_older = "longer but older", "较长却较旧";
    as_long_but_older = "as long but older", "等长却较旧";
    shorter = "shorter", "较短";
    equal = "equal", "等长";
    matches = "match", "匹配";
    no_match = "no match", "不匹配";
    missing = "missing", "缺失";
    conflict = "conflict", "冲突";
    no_conflict = "no conflict", "没有冲突";
    has_voted = "already voted", "已投过票";
    outdated = "outdated", "已过期";
    unchecked = "unchecked", "未核对";

    // What it does about that.
    votes = "will vote", "投票";
    would_vote = "would vote", "愿意投票";
    no_vote = "no vote", "不投";
    votes_anyway = "votes anyway", "照样投票";
    accepted = "accepted", "接受";
    rejected = "rejected", "拒绝";
    accepted_anyway = "accepted anyway", "照样接受";
    replaced = "replaced", "覆盖";
    deletes_anyway = "deletes anyway", "照样删除";
    commits_anyway = "commits anyway", "照样提交";

    /// A finding about the request, where the two sides are not shown.
    of_sender(server, finding: crate::Text) = "{server:name} {finding}", "{server:name} {finding}";
    result(finding: crate::Text, outcome: crate::Text) = "{finding}: {outcome}", "{finding}：{outcome}";
}
