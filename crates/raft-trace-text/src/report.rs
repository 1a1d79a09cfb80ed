//! The verdict on a trace, laid out for a terminal.

playground_text::texts! {
    report;

    broken(guarantee, headline) = "{guarantee} is broken: {headline}", "“{guarantee}”不成立：{headline}";
    skipped = "Skipped or only partly read:", "以下内容被跳过或只读取了一部分：";
    nothing_checked = "Nothing was checked.", "没有进行任何检查。";
    the_file = "The file", "文件";
    see_help = "\n`raft-trace --help` lists the fields.", "\n可用的字段见 `raft-trace --help`。";
    test_failed(step) = "The test that recorded this run failed:\n{step}\n", "记录这次运行的测试未通过：\n{step}\n";
    failed_anyway = "The test failed, although the trace shows no broken guarantee.", "测试未通过，不过从事件记录看，没有违反任何保证。";
    no_verdict(line) =
        "Some events could not be read (the first is on line {line}), so there is no verdict. The remaining events break no guarantee.",
        "有事件未能读取（第一处在第 {line} 行），因此无法得出结论。其余事件没有违反任何保证。";
    no_hints =
        "This trace was saved without hints, so only the failure is shown.",
        "这份事件记录保存时关闭了提示，所以只显示失败的现象。";
    period = ".", "。";
    broken_count(count: u64) = "{count} {count|guarantee is|guarantees are} broken.", "违反了 {count} 条保证。";
    consequence(label, guarantee, headline, line) =
        "{label}: {guarantee}. {headline}, trace line {line}",
        "{label}：{guarantee}。{headline}，事件记录第 {line} 行";
    trace_line(line) = "trace line {line}", "事件记录第 {line} 行";
    rule(id) = " (rule {id})", "（规则 {id}）";
    possible_causes(causes) = "  Possible causes:\n    - {causes}", "  可能的原因：\n    - {causes}";
    numbered_server(name) = "server {name}", "节点 {name}";
}
