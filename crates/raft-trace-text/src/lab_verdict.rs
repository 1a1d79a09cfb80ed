//! The warnings and remarks in a solution's report.

playground_text::texts! {
    lab_verdict;

    numbering_tinykv = "S1 is the server whose id is 1.", "S1 是 id 为 1 的节点。";
    numbering_mit = "S1 is the server whose `me` is 0.", "S1 是 `me` 为 0 的节点。";
    reordering = "reordered messages", "消息乱序";
    repeats = "repeated messages", "消息重复";
    pauses = "pauses", "节点暂停";
    one_way_links = "links that fail in one direction", "链路单向断开";
    stalls = "goroutines that are held up", "goroutine 延迟";
    stricter(faults) =
        "  Stricter than the course: this run has {faults}. Raft must cope with that, but the course's tests may pass.\n",
        "  比课程更严格：这次运行出现了{faults}。Raft 应当能应对，但课程的测试可能照样通过。\n";
    and = " and ", "、";
    simultaneous_start =
        "  Stricter than the course: here all servers start at the same instant. Its tests start them a moment apart, which can hide this bug.\n",
        "  比课程更严格：这里所有节点在同一时刻启动。课程的测试里各节点的启动时间略有先后，可能掩盖这个问题。\n";
    empty_after_restart =
        "  Stricter than the course: here a restarted server's state machine is empty and needs every entry again. The course's tests may remember what it applied before the crash, and pass.\n",
        "  比课程更严格：这里节点重启后状态机是空的，所有条目都要重新交付。课程的测试可能还记着宕机前应用过的条目，因而照样通过。\n";
    also_found(mistake) = "  Also found: {mistake}\n", "  另外还发现：{mistake}\n";
    if_guessed_right(headline) = "{headline}, if the guessed fields are right", "{headline}（前提是字段没有猜错）";
    withdrawn_vote(server, term, candidate) =
        "{server} gave up its candidacy in term {term}, and then voted for {candidate} in the same term",
        "{server} 在任期 {term} 放弃竞选后，又在同一任期投票给了 {candidate}";
    mislabeled_vote(server, term, claimed) =
        "{server} voted in term {term}, but its reply says term {claimed}",
        "{server} 在任期 {term} 投票，回复里写的却是任期 {claimed}";
    that_happened = "That happened", "发生";
    broken_promise(promised, actual) =
        "Start returned index {promised} for a command that was then applied at index {actual}",
        "Start 为一条命令返回了索引 {promised}，但它后来在索引 {actual} 处被应用";
    lowercase_field(text) =
        "gob neither sends nor saves the field {text}, because its name begins with a lowercase letter",
        "字段 {text} 以小写字母开头，gob 既不会发送也不会保存它";
    declared = "It is declared", "声明该字段";
    guess_was_wrong =
        "  The picture shows no logs, because the guessed offset does not fit them after a snapshot. The guess may be wrong (see `--fields`), or the solution may misplace entries.\n",
        "  生成快照之后，猜测的 offset 与日志对不上，所以图中不显示日志。可能是猜错了（见 `--fields`），也可能是条目确实放错了位置。\n";
}
