//! What is wrong with a program's answer.

playground_text::texts! {
    protocol;

    not_an_object = "it is not a JSON object", "它不是 JSON 对象";
    a_role = "follower, pre-candidate, candidate or leader", " follower、pre-candidate、candidate 或 leader";
    a_time = "a time in microseconds", "以微秒计的时间";
    unknown_field(field, fields) =
        "unknown field `{field}`; the valid fields are {fields} and wake",
        "没有 `{field}` 这个字段；可用的字段有 {fields} 和 wake";
    wrong_value(field, expected, value) =
        "`{field}` must be {expected}, not {value}",
        "`{field}` 必须是{expected}，不能是 {value}";
    an_integer = "a non-negative integer", "非负整数";
    a_list = "a list", "列表";
    a_vote = "a server name or null", "节点名或 null";
    replies(reply) = "a list of {reply}", "由 {reply} 组成的列表";
    a_log = "a list of terms or of objects with a `term` field", "由任期组成的列表，或由带 `term` 字段的对象组成的列表";
    term_zero =
        "`log` begins with term 0: omit that entry if it is a placeholder, or give it \"index\":1 if it is entry 1",
        "`log` 的第一个条目任期为 0：如果它是占位条目，请去掉；如果它是条目 1，请加上 \"index\":1";
}
