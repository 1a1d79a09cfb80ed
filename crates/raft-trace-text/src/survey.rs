//! Which parts of a solution are tested, and which of its fields were guessed.

playground_text::texts! {
    survey;

    tinykv_parts =
        "TinyKV has the parts 2A and 2C. Project 2B is about the raftstore, which this command does not run.",
        "TinyKV 只能测试 2A 和 2C。Project 2B 的内容是 raftstore，本命令不会运行它。";
    untestable_part(reason) =
        "This part cannot be tested: {reason}. Leave out --part to test the rest.",
        "无法测试这一部分：{reason}。去掉 --part 即可测试其余部分。";
    no_raw_node =
        "NewRawNode returns nothing yet. Finish rawnode.go (project 2AC) first.",
        "NewRawNode 还没有返回节点。请先完成 rawnode.go（Project 2AC）。";
    nothing_to_test =
        "There is nothing to test yet: no server asks for a vote within ten seconds.",
        "还没有可以测试的内容：十秒之内没有任何节点请求投票。";
    no_commands = "Start() accepts no commands yet", "你的 Start() 还不接受命令";
    no_saves = "the solution saves nothing yet", "你的代码还没有持久化任何状态";
    no_snapshot_method(name) =
        "the method `{name}` is missing or empty, and snapshots are only tested under that name",
        "没有找到 `{name}` 方法，或者它还是空的，而快照测试只认这个方法名";
    no_snapshots =
        "the first run could not take a snapshot, which needs the method `Snapshot(index int, snapshot []byte)` and the field `ApplyMsg.SnapshotValid`",
        "首次运行没能生成快照，这需要 `Snapshot(index int, snapshot []byte)` 方法和 `ApplyMsg.SnapshotValid` 字段";
    tinykv_a_and_c = "TinyKV's projects 2A and 2C", " TinyKV 的 Project 2A 和 2C";
    tinykv_a = "TinyKV's project 2A", " TinyKV 的 Project 2A";
    part_a = "part A (elections)", " A 部分（选举）";
    parts_a_and_b = "parts A and B (elections and the log)", " A、B 两部分（选举和日志）";
    parts_a_to_c = "parts A to C (elections, the log and persistence)", " A 到 C 部分（选举、日志和持久化）";
    parts_a_to_d =
        "parts A to D (elections, the log, persistence and snapshots)",
        " A 到 D 部分（选举、日志、持久化和快照）";
    testing_because(parts, reason) = "Testing {parts}, because {reason}.", "测试{parts}，因为{reason}。";
    testing(parts) = "Testing {parts}.", "测试{parts}。";
    fields_ignored_for_tinykv =
        "\n--fields is ignored, because TinyKV's fields have fixed names.",
        "\nTinyKV 的字段名是固定的，已忽略 --fields。";
    fields_ignored_in_part_a =
        "\n--fields is ignored, because part A has no log.",
        "\nA 部分不涉及日志，已忽略 --fields。";
    snapshot_offset = "(the index of the saved snapshot)", "（已保存快照的索引）";
    agreeing_fields(fields) =
        "\nThese fields agree with Start, applyCh and the messages: {fields}",
        "\n以下字段与 Start、applyCh 和消息相符：{fields}";
    field_ignored(name, field, reason) =
        "\n{name}={field} is ignored, because {reason}.",
        "\n已忽略 {name}={field}，因为{reason}。";
    unsure(fields, first) =
        "\nUnsure about: {fields}. The same failures are found without these fields, but with fewer causes. To name one, use --fields {first}=NAME.",
        "\n无法确定的字段：{fields}。这不影响对错的判断，只是能给出的原因会变少。可以用 --fields {first}=字段名 来指定。";
    no_such_field = "your Raft struct has no such field", " Raft 结构体里没有这个字段";
    not_a_log = "it is not a slice of structs with a term and a command", "它不是由带任期和命令的结构体组成的切片";
    not_an_integer = "it is not an integer", "它不是整数";
    beyond_the_log = "on a leader, it was beyond the end of the log", "它在 Leader 上超出了日志末尾";
    below_applied =
        "on a leader, it was below an index that had been applied or sent as committed",
        "它在 Leader 上小于已应用或已作为提交位置发出的索引";
    needs_the_log = "it cannot be checked until the log is known", "不知道日志字段就无法核对它";
    wrong_indexes =
        "with it, the first run's entries were not at the indexes that Start and applyCh gave them",
        "按它推算，首次运行中条目的位置与 Start 和 applyCh 给出的索引不符";
}
