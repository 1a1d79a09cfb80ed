//! The conditions, faults and requests of a failing run.

playground_text::texts! {
    story;

    next_sentence(sentence) = ". {sentence}", "。{sentence}";
    replay_lists_all = "--replay lists them all", "加上 --replay 可以看到全部";
    trace_has_all = "the trace has them all", "事件记录里都有";
    not_shown(left_out: u64, listing) =
        "  Not shown: {left_out} more {left_out|fault or request|faults and requests}; {listing}.\n",
        "  另有 {left_out} 条故障和请求没有列出；{listing}。\n";
    share_of_messages(percent, fate) = "{percent}% of messages {fate}", "{percent}% 的消息{fate}";
    lost = "are lost", "丢失";
    repeated = "arrive twice", "重复送达";
    late = "are late", "迟到";
    reordered = "messages can be reordered", "消息可能乱序";
    slow_disks(disk_ms) = "saving takes {disk_ms} ms", "写盘耗时 {disk_ms} ms";
    stalls = "goroutines can be held up for 20 ms", "goroutine 可能被延迟最多 20 ms";
    snapshots(entries) = "a snapshot every {entries} entries", "每 {entries} 个条目生成一次快照";
    servers(count) = "{count} servers", "{count} 个节点";
    next_condition(fact) = "; {fact}", "；{fact}";
    crash(target, duration) = "crash {target} for {duration}", "{target} 宕机 {duration}";
    pause(target, duration) = "pause {target} for {duration}", "{target} 暂停 {duration}";
    delay(window, target, delay) =
        "for {window}, messages from {target} take {delay}",
        "接下来的 {window} 内，{target} 发出的消息要走 {delay}";
    slow_disk(target, duration) = "disk writes on {target} take {duration}", "{target} 写盘耗时 {duration}";
    partition(target, others) = "partition: {target} | {others}", "网络分区：{target} | {others}";
    cut(target, others) = "messages from {target} no longer reach {others}", "{target} 的消息到不了 {others}";
    heal = "all links work again", "所有链路恢复";
    request(kind, id, target) = "{kind} {id} to {target}", "向 {target} 发出{kind} {id}";
    faults_end = "all faults end", "所有故障结束";
    faults_end_except(absent, others) =
        "all faults end, except for a partition: {absent} | {others}",
        "所有故障结束，只留下网络分区：{absent} | {others}";
    writes(first, id, server) = "writes {first}–{id} to {server}", "向 {server} 发出写请求 {first}–{id}";
}
