//! Entries and snapshots that reach the state machine out of order or damaged.

playground_text::texts! {
    deliveries;

    disagreement(index) = "Two different commands are applied at index {index}", "索引 {index} 处应用了两条不同的命令";
    misplaced(server) = "{server}'s entries first got out of place", "{server} 的条目开始错位";
    skips(server, channel) = "{server} skips an entry on {channel}", "{server} 在 {channel} 上跳过了条目";
    repeats(server, channel) = "{server} repeats an entry on {channel}", "{server} 在 {channel} 上重复交付了条目";
    has_no_index(server, channel) =
        "{server} puts an entry without a valid index on {channel}",
        "{server} 在 {channel} 上交付了索引无效的条目";
    out_of_order(headline, this, next) =
        "{headline}: it hands over entry {this} when {next} is next",
        "{headline}：应当交付条目 {next}，交付的却是 {this}";
    data_damaged = "its data is empty or damaged", "但数据为空或已损坏";
    data_ends_at(other) = "its data ends at entry {other}", "但数据只对应到条目 {other}";
    handed_it_over(server) = "{server} handed it over", "{server} 交付该快照";
    damaged_snapshot(server, index, content) =
        "{server} hands over a snapshot with index {index}, but {content}",
        "{server} 交付了索引为 {index} 的快照，{content}";
    handed_over_late(server) = "{server} handed over what it had skipped, too late,", "{server} 事后才交付被跳过的内容";
    saved_without_snapshot(server) = "{server} saved its state without its snapshot", "{server} 保存状态却没有带上快照";
    handed_over_snapshot(server) = "{server} handed over the snapshot", "{server} 交付快照";
    handed_over_entry(server, index) = "{server} handed over entry {index}", "{server} 交付条目 {index}";
    no_command = "no command", "空命令";
    started_empty(server) = "{server} started without a snapshot", "{server} 启动，没有快照";
    started_from(server, index) =
        "{server} started with a state machine that has everything up to entry {index}",
        "{server} 启动，状态机已包含截至条目 {index} 的内容";
    handed_over_up_to(server, index) =
        "{server} handed over a snapshot up to entry {index}",
        "{server} 交付了截至条目 {index} 的快照";
    applied(server, index, command) =
        "{server} applied entry {index}: {command}",
        "{server} 应用了条目 {index}：{command}";
    began_below(server, field, value, index) =
        "{server}'s constructor left {field} at {value}, but its state machine had everything up to entry {index}",
        "{server} 初始化完成时 {field} 是 {value}，而状态机已包含截至条目 {index} 的内容";
}
