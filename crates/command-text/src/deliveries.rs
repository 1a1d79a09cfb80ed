//! Entries and snapshots that reach the state machine out of order or damaged.

playground_text::texts! {
    deliveries;

    two_senders =
        "two goroutines send on applyCh, so one can overtake the other. Let a single goroutine send all entries and snapshots",
        "有两个 goroutine 都在向 applyCh 发送，后发的可能先到。应当只用一个 goroutine 发送所有条目和快照";
    wrong_order =
        "entries are handed over before the snapshot or the entries that precede them",
        "条目被提前交付，排在了它前面的快照或条目之前";
    snapshot_not_saved =
        "the log was trimmed, but the disk has no snapshot. Every call to Save must pass the current snapshot, also after a restart",
        "日志已被截断，磁盘上却没有快照。每次调用 Save 都必须带上当前快照，重启之后也是如此";
    snapshot_not_read =
        "a restarted server does not read its snapshot back with ReadSnapshot, so its next Save erases it",
        "节点重启后没有用 ReadSnapshot 读回快照，下一次 Save 就把它抹掉了";
    restart_index =
        "after a restart, the last applied index does not begin at the index of the saved snapshot, or at 0 without one",
        "重启后，lastApplied 没有从已保存快照的索引开始（没有快照时应从 0 开始）";
    ignores_applied =
        "after a restart, the applied index does not begin at Config.Applied",
        "重启后，applied 没有从 Config.Applied 开始";
    snapshot_index =
        "after a snapshot is installed, the last applied index is not that of the snapshot",
        "安装快照之后，lastApplied 与快照的索引不一致";
    old_snapshot =
        "a snapshot is handed over although later entries have already been applied",
        "更靠后的条目已经应用，却又交付了一个较旧的快照";
    advances_unsent =
        "the last applied index advances past entries that were not handed over, for example because the commit index is read again after unlocking",
        "lastApplied 越过了尚未交付的条目，例如解锁之后又重新读取了 commitIndex";
    snapshot_not_sent =
        "a follower installs a snapshot without handing it over first",
        "Follower 安装了快照，却没有先把它交付给状态机";
    moves_back =
        "the last applied index moves back, so entries are handed over again",
        "lastApplied 发生了回退，条目因此被再次交付";
    not_advanced =
        "the last applied index is not advanced when an entry is handed over",
        "交付条目时没有推进 lastApplied";
    wrong_index =
        "an entry is stored or applied at a different index than the leader gave it; check how indexes map to the log's slice",
        "条目存放或应用的位置与 Leader 分配的索引不同；请检查索引与日志切片下标的换算";
    no_snapshot_yet =
        "a server sends or hands over a snapshot although none has been taken. Check that nextIndex never falls below 1",
        "还没有生成过快照，节点却发送或交付了快照。请检查 nextIndex 是否会降到 1 以下";
    wrong_snapshot =
        "a snapshot's data and its index are not kept, saved or restored together",
        "快照的数据和索引没有一起更新、保存或恢复";
    data_not_kept =
        "a follower takes a snapshot's index from InstallSnapshot, but does not keep its data or hands over other data",
        "Follower 采用了 InstallSnapshot 里的快照索引，却没有保留快照数据，或者交付的不是这份数据";
    data_not_sent =
        "the leader's InstallSnapshot does not carry the data that belongs to its index",
        "Leader 发出的 InstallSnapshot 没有带上与索引对应的快照数据";
    wrong_trim =
        "Snapshot removes more or fewer entries than the snapshot covers, which shifts the rest of the log",
        "Snapshot 删掉的条目数与快照覆盖的条目数不一致，剩下的日志因此整体错位";
    trimmed_unevenly(server, field, old, new, removed) =
        "{server} moved {field} from {old} to {new}, but shortened its log by {removed},",
        "{server} 把 {field} 从 {old} 改为 {new}，却把日志缩短了 {removed} 条";
    disagreement(index) = "Two different commands are applied at index {index}", "索引 {index} 处应用了两条不同的命令";
    misplaced(server) = "{server}'s entries first got out of place", "{server} 的条目开始错位";
    skips(server, channel) = "{server} skips an entry on {channel}", "{server} 在 {channel} 上跳过了条目";
    repeats(server, channel) = "{server} repeats an entry on {channel}", "{server} 在 {channel} 上重复交付了条目";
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
    last_trimmed(server) = "{server} last trimmed its log", "{server} 最后一次截断日志";
    saved_without_snapshot(server) = "{server} saved its state without its snapshot", "{server} 保存状态却没有带上快照";
    moved(server, field, old, new) =
        "{server} moved {field} from {old} to {new}",
        "{server} 把 {field} 从 {old} 改为 {new}";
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
}
