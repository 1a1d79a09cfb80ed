//! A search's progress and result.

playground_text::texts! {
    search;

    out_of_range = "a number is out of range", "有数值超出了范围";
    cluster_size = "A cluster must have 2 to 9 servers.", "集群必须有 2 到 9 个节点。";
    timeout_range =
        "The election timeout must be between one millisecond and ten minutes.",
        "选举超时必须在 1 毫秒到 10 分钟之间。";
    did_not_recur(seed, problem) =
        "Seed {seed}: the servers are not deterministic. The following problem occurred once but did not recur with fresh servers. Does `start` reset all state?\n{problem}",
        "种子 {seed}：节点的行为不确定。下面的问题出现过一次，换用新启动的节点后却没有重现。`start` 是否重置了全部状态？\n{problem}";
    shrunk(before, after, report) =
        "Shrinking took it from {before} steps to {after}; one step can produce several of the lines below.\n\n{report}",
        "已从 {before} 步精简到 {after} 步；一步可能对应下面的好几行。\n\n{report}";
    needs_no_faults(report) = "No faults are needed for this failure.\n\n{report}", "不注入任何故障也会失败。\n\n{report}";
    needs_only_conditions(report) =
        "This failure needs no crash or partition, only the conditions below.\n\n{report}",
        "不需要宕机或分区，只要有下面这些条件就会失败。\n\n{report}";
    totals(seeds, seconds, crashes, elections, commits, replies) =
        "Seeds: {seeds}, virtual seconds: {seconds}, crashes: {crashes}, elections: {elections}, commits: {commits}, replies: {replies}.",
        "共 {seeds} 个种子，虚拟时间 {seconds} 秒，宕机 {crashes} 次，选举 {elections} 次，提交 {commits} 次，回复 {replies} 次。";
    no_commits =
        "\nNo leader's `commit` ever advanced, so replication was not checked.",
        "\nLeader 的 `commit` 从未前进，所以没有检查日志复制。";
    no_replies =
        "\nNo client request ever succeeded, so linearizability was not checked.",
        "\n没有任何客户端请求成功，所以没有检查线性一致性。";
    found(seed, details) = "Seed {seed} fails. {details}", "种子 {seed} 未通过。{details}";
    progress(seconds, status) = "After {seconds} s: {status}", "已运行 {seconds} 秒：{status}";
    reproduce(seed) =
        "To reproduce it, use the same options with --from {seed} --seeds 1",
        "要重现，请在同样的选项后加上 --from {seed} --seeds 1";
    looks_like_maelstrom =
        "\nThis looks like a Maelstrom node. If it is, add --maelstrom.",
        "\n这看起来是 Maelstrom 节点。如果是，请加上 --maelstrom。";
    expects_n0 =
        "\nThe node seems to expect IDs that start at n0, as in Maelstrom: without faults, it crashes only if they start at n1. Add --first-node n0.",
        "\n节点似乎假定 ID 和 Maelstrom 一样从 n0 开始：不注入故障时，只有从 n1 开始编号它才会崩溃。请加上 --first-node n0。";
    no_signals(error) = "cannot handle signals: {error}", "无法处理信号：{error}";
    nothing_found(seconds, played) =
        "Nothing found in {seconds} s. {played}",
        "用时 {seconds} 秒，没有发现问题。{played}";
    only_warnings(seconds, count: u64, played) =
        "No seed failed in {seconds} s, but see the {count|warning|warnings} above. {played}",
        "用时 {seconds} 秒，运行的种子全部通过，但有 {count} 条警告，见上文。{played}";
    interrupted(seconds, passed) = "Interrupted after {seconds} s: {passed}.", "运行 {seconds} 秒后被中断：{passed}。";
    time_limit(summary, passed, next, left) =
        "{summary}\nStopped at the default time limit: {passed}. To run the rest, use --from {next} --seeds {left}",
        "{summary}\n已到默认的时间上限：{passed}。要运行其余的种子，请用 --from {next} --seeds {left}";
    shrinking_interrupted = "Interrupted before shrinking was complete.", "精简还没完成就被中断了。";
    title(seed) = "Seed {seed} fails", "种子 {seed} 未通过";
    warning(seed, summary) = "Warning from seed {seed}: {summary}", "种子 {seed} 的警告：{summary}";
    warning_title(seed) =
        "Warning from seed {seed}, which shows a mistake but does not fail",
        "种子 {seed} 的警告（有错误，但这次运行仍算通过）";
    titled(title, text) = "{title}:\n{text}", "{title}：\n{text}";
    save_warning(seed) =
        "To save this warning's trace and picture, add --trace warning.jsonl --from {seed} --seeds 1\n",
        "要保存这条警告的事件记录和图示，请加上 --trace warning.jsonl --from {seed} --seeds 1\n";
    shrinking(seed, steps) = "shrinking seed {seed}: {steps} steps", "正在精简种子 {seed}：{steps} 步";
    starting = "running the first seeds", "正在运行第一批种子";
    searching(done, all) = "ran {done} of {all} seeds so far", "已运行 {done}/{all} 个种子";
    seeds_passed(passed, all) = "{passed} of {all} seeds passed", "{passed}/{all} 个种子已通过";
    fails_and_saved(seed, file) =
        "Seed {seed} fails. Saved its trace to {file}; now shrinking it.",
        "种子 {seed} 未通过。事件记录已保存到 {file}，正在精简。";
    fails(seed) = "Seed {seed} fails; now shrinking it.", "种子 {seed} 未通过，正在精简。";
}
