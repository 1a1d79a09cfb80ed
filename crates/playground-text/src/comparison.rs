//! What a server compares when a request arrives, as the picture shows it. The message's side comes first.

crate::texts! {
    comparison;

    // The outline of an entry that a request names.
    last(index) = "last: {index}", "末条 {index}";
    no_last = "empty", "空日志";
    previous(index) = "after {index}", "前一条 {index}";

    // The two sides.
    terms(theirs, sign: &str, mine) = "term {theirs} {sign} term {mine}", "任期 {theirs} {sign} 任期 {mine}";
    terms_in_short(theirs, sign: &str, mine) = "T{theirs} {sign} T{mine}", "T{theirs} {sign} T{mine}";
    lengths(theirs, sign: &str, mine) = "{theirs} {sign} {mine} {mine|entry|entries}", "{theirs} 条 {sign} {mine} 条";
    lengths_in_short(theirs, sign: &str, mine) = "{theirs} {sign} {mine}", "{theirs} {sign} {mine}";
    no_entry(index) = "no entry {index}", "缺条目 {index}";
    no_entry_in_short = "no entry", "缺条目";
    voted_for_itself = "voted for itself", "已投给自己";
    has_voted = "has voted", "已投过票";

    // The result.
    newer = "newer", "较新";
    older = "older", "较旧";
    longer = "longer", "较长";
    shorter = "shorter", "较短";
    equal = "equal", "等长";
    matches = "match", "匹配";
    no_match = "no match", "不匹配";
    in_term(term) = "in term {term}", "任期 {term} 内";
    outdated = "outdated", "已过期";
    ignored = "ignored", "被忽略";
    terms_ignored = "terms ignored", "未比较任期";

    // Beside the entries that the receiver has given up.
    deleted = "deleted", "已删除";
}
