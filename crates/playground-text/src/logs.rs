//! The log table and its entries.

use crate::{Arg, Text};

crate::texts! {
    logs;

    // The table.

    to_the_end = "To the end", "回到末尾";
    ends_at(index) = "ends at {index}", "止于 {index}";
    has_entries(count) = "← has {count} {count|entry|entries}", "← 共 {count} 个条目";
    term(term) = "term {term}", "任期 {term}";
    state = "state machine", "状态机";
    cut_off = "cut off", "已断开";
    state_in_short = "state", "状态机";
    state_empty = "empty", "空";
    /// Shown instead of a crashed server's values, which were only in memory.
    state_down = "down", "未运行";
    rebuilt_from_log = "These values were in memory. The log is on disk, so the server can rebuild them after a restart.",
        "状态机的值在内存中，日志在磁盘上。重启后，节点用日志重建这些值。";
    rebuilt_from_snapshot(last_index) =
        "These values were in memory. The snapshot (entries 1 to {last_index}) and the log are on disk, so the server can rebuild the values after a restart.",
        "状态机的值在内存中，快照（条目 1–{last_index}）和日志在磁盘上。重启后，节点先恢复快照，再用日志重建其余的值。";
    value_differs = "different on the leader", "与 Leader 上的值不同";
    log_facts(entries, committed) = "log: {entries} {entries|entry|entries}, {committed} committed",
        "日志：{entries} 个条目，{committed} 个已提交";
    progress(server, match_index, next_index) = "{server:name}: matches up to entry {match_index}, next is entry {next_index}",
        "{server:name}：条目 {match_index} 及之前的都一致，下一个发送条目 {next_index}";
    progress_without_match(server, next_index) = "{server:name}: no known match, next is entry {next_index}",
        "{server:name}：尚不知哪些条目一致，下一个发送条目 {next_index}";
    commit_index = "commitIndex", "commitIndex";
    match_index = "matchIndex", "matchIndex";
    next_index = "nextIndex", "nextIndex";
    lowest_next_index = "lowest nextIndex", "nextIndex 曾退到";
    index_axis = "Log index", "日志索引";
    numbers_are_terms = "terms in boxes", "方框内是任期";
    committed_entries = "committed entries", "已提交的条目";
    first_next_index = "start", "起点";
    snapshot = "snapshot", "快照";
    snapshot_of(last_index, term) = "Snapshot of entries 1 to {last_index}; the last entry is from term {term}",
        "快照：包含条目 1–{last_index}，最后一个条目的任期是 {term}";

    // One entry in the table.

    entry_facts(index, entry: Option<Arg>, term, state: Text) = "entry {index}, {entry}, term {term}, {state}",
        "索引 {index}，{entry}，任期 {term}，{state}";
    /// Names an entry that repeats an earlier one.
    copy_without_effect(entry: Arg) = "{entry} again (a duplicate with no effect)", "重复的 {entry}（不再生效）";
    copy_that_is_applied(entry: Arg) = "{entry} again (a duplicate)", "重复的 {entry}";
    committed = "committed", "已提交";
    /// Another server may already know that the entry is committed.
    uncommitted = "not known to be committed", "还不知道已提交";
    not_durable(state: Text) = "{state}, not on disk yet", "{state}，尚未落盘";
    kept_on_disk = "kept on disk", "已落盘";
    differs = "The leader has a different entry here.", "Leader 在此处的条目不同。";
    in_snapshot_too = "This entry is in the snapshot but stays in the log for lagging followers.",
        "快照已包含此条目；它暂留在日志中，供落后的 Follower 补齐。";

    // An entry's details.

    heading(index, term) = "Entry {index}, term {term}", "条目 {index}，任期 {term}";
    /// Describes a leader's first entry.
    no_op = "Each new leader begins its term with this empty entry. A leader only counts replicas for entries from its current term; older entries are committed along with them (§5.4.2).",
        "每个新 Leader 上任，都先写一个空条目。只有本任期的条目，它才能靠过半的副本提交；更早的条目随之提交（§5.4.2）。";
    initial_entry = "This entry was already on disk when the cluster started.", "集群启动时，这个条目就已在磁盘上。";
    previous_entry = "Previous entry", "上一个条目";
    next_entry = "Next entry", "下一个条目";
    copies = "Copies on the servers", "各节点上的副本";
    durable = "on disk", "已落盘";
    volatile = "in memory, not on disk yet", "仅在内存中，尚未落盘";
    durable_and_down = "on disk; the server is down", "已落盘；节点未运行";
    other(term) = "a different entry, from term {term}", "另一个条目，任期 {term}";
    missing = "missing", "没有";
    compacted = "included in the snapshot", "已包含在快照中";
    stored_on_majority(servers, voters) = "Committed: stored on {servers} of {voters} {voters|voter|voters}.",
        "已提交：{voters} 个投票成员中，已有 {servers} 个落盘。";
    stored_on_old_and_new = "Committed: stored on a majority of the old voters and a majority of the new ones.",
        "已提交：在新旧配置中都已过半落盘。";
    /// Adds a sentence about a duplicate entry to its verdict.
    copy_of(verdict: Text, first) =
        "{verdict} It duplicates entry {first} because the same request arrived again; the write takes effect at most once \
         (§8).",
        "{verdict}它与条目 {first} 重复，因为同一个请求再次送达：这条写入至多生效一次（§8）。";
    committed_on_too_few(servers, voters) =
        "Treated as committed, but stored on only {servers} of {voters} current {voters|voter|voters}.",
        "被当作已提交，但当前 {voters} 个投票成员中只有 {servers} 个落盘。";
    committed_before_change = "Treated as committed. The membership has changed since it was appended.",
        "被当作已提交。追加这个条目之后，集群成员有过变更。";
    committed_before = "Committed earlier, when a majority had it on disk.",
        "此前已提交：当时它已在过半节点上落盘。";
    /// Describes an entry from the initial logs that no server has applied yet.
    committed_at_start =
        "Committed from the start: a majority has it, and no server without it can be elected. The servers find out when a leader commits an entry from its own term (§5.4.2).",
        "启动时就已提交：过半节点都有它，没有它的节点无法当选。等 Leader 提交了本任期的条目，各节点才会得知（§5.4.2）。";
    stored_on_too_few(servers, needed) =
        "Not committed: stored on {servers} {servers|voter|voters}; {needed} {needed|is|are} needed.",
        "尚未提交：已在 {servers} 个投票成员上落盘，需要 {needed} 个。";
    not_committed = "Not committed yet.", "尚未提交。";
    lacks_both_majorities =
        "Not committed: it must be stored on a majority of the old voters and a majority of the new ones.",
        "尚未提交：要在新旧配置中分别过半落盘才行。";
    of_earlier_term(term) =
        "Stored on a majority but not committed: it is from an earlier term, so it can only be committed along with an entry from term {term} (§5.4.2).",
        "虽已在过半节点上落盘，仍未提交：它属于更早的任期，要等任期 {term} 的条目提交，才随之提交（§5.4.2）。";
    not_acknowledged = "Stored on a majority, but the leader has not received enough acknowledgments.",
        "已在过半节点上落盘，但 Leader 没有收到足够的确认。";
    no_leader = "Not committed, and there is no leader: it survives if the next leader has it and commits it.", "未提交，目前也没有 Leader：下一任 Leader 若有这个条目并提交它，它就能保留下来。";
    leader_lacks(leader) = "Not committed, and the leader, {leader:name}, does not have it.",
        "尚未提交，而且 Leader {leader:name} 的日志里没有它。";
    superseded(index, term) =
        "It can never be committed: it conflicts with entry {index} from term {term}, which is committed.",
        "它不可能再提交了：任期 {term} 的条目 {index} 已经提交，与它冲突。";

    // What happened to an entry that a server does not have.

    overwritten(leader, term, server) = "{leader:name}, the leader of term {term}, overwrote it on {server:name}.",
        "它在 {server:name} 上已被任期 {term} 的 Leader {leader:name} 覆盖。";
    removed(leader, term, server) = "{leader:name}, the leader of term {term}, removed it from {server:name}’s log.",
        "任期 {term} 的 Leader {leader:name} 已把它从 {server:name} 的日志中删除。";
    replaced_before(term, server) = "It is no longer in {server:name}’s log: an entry from term {term} replaced it.",
        "{server:name} 的日志中已经没有它：任期 {term} 的条目取代了它。";
    lost_in_stop(server) = "{server:name} stopped before it was on disk.", "它尚未落盘，{server:name} 就停机了。";
    lost_in_crash(server) = "{server:name} lost it in a crash because it was not on disk yet.", "它尚未落盘，{server:name} 宕机时丢失了它。";
    now_in_snapshot(server) = "{server:name} has compacted this part of its log, so the entry is now covered by its snapshot.",
        "{server:name} 已压缩到此处的日志，由快照代替这个条目。";
    not_there(server) = "{server:name} does not have it at this moment.", "此刻 {server:name} 的日志中没有它。";

    committed_by(server) = "{server:name} committed it", "由 {server:name} 提交";
    appended_by(server) = "{server:name} appended it first", "最先由 {server:name} 追加到日志";
}
