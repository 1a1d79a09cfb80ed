//! Traces of other programs. Servers have the names that the trace gives them.

use crate::Text;

crate::texts! {
    trace;

    // While a trace is loading.
    reading(name: &str, percent) = "Reading {name}: {percent}%", "正在读取 {name}：{percent}%";
    reading_lines(name: &str, events: &str) = "Reading {name}: {events} events so far", "正在读取 {name}：已有 {events} 个事件";
    checking(name: &str, percent) = "Checking {name}: {percent}%", "正在检查 {name}：{percent}%";

    // Files that cannot be opened.
    no_events(name: &str, example: &str) =
        "{name} contains no Raft server events. Each line of a trace is a JSON object with a time and a server, such as {example}",
        "{name} 里没有 Raft 节点的事件。事件记录的每一行都是 JSON，包含时间和节点，例如 {example}";
    file_too_large(mb: &str) = "Its uncompressed size is over the limit of {mb} MB", "未压缩的大小超过了 {mb} MB 的上限";
    too_many_lines(max: &str) = "It is over the limit of {max} lines", "行数超过了 {max} 行的上限";
    line_too_long(line, mb: &str) = "Line {line}, or the JSON that starts there, is over the limit of {mb} MB",
        "第 {line} 行（或从该行开始的 JSON）超过了 {mb} MB 的上限";
    event_too_long(line, mb: &str) = "The event at line {line} is over the limit of {mb} MB", "第 {line} 行的事件超过了 {mb} MB 的上限";
    name_too_long(line, bytes: &str) = "A server’s name at line {line} is over the limit of {bytes} bytes",
        "第 {line} 行的节点名超过了 {bytes} 字节的上限";
    too_many_events(max: &str) = "It is over the limit of {max} events", "事件数超过了 {max} 个的上限";
    too_many_runs(max: &str) = "It is over the limit of {max} runs", "运行次数超过了 {max} 次的上限";
    too_much_memory(line, mb: &str) = "By line {line}, its logs and messages are over the limit of {mb} MB of memory",
        "读到第 {line} 行时，日志和消息占用的内存超过了 {mb} MB 的上限";
    elsewhere(name: &str) = "{name} is on another site, and traces can only be loaded from URLs on this site. Download the file and drop it here.",
        "{name} 在别的网站上。地址中只能写本站的事件记录；请先下载，再拖到这里。";
    not_read(name: &str, why: &str) = "{name} could not be read: {why}", "{name} 读取失败：{why}";

    // The open trace.
    summary(servers, events: Text, seconds: &str) = "{servers} {servers|server|servers} · {events} · {seconds} s",
        "{servers} 个节点 · {events} · {seconds} 秒";
    one_event = "1 event", "1 个事件";
    events(count: &str) = "{count} events", "{count} 个事件";
    open_another = "Open another…", "打开另一个…";
    close = "Close the trace", "关闭事件记录";
    run = "Run", "运行";
    run_number(number) = "Run {number}", "第 {number} 次运行";
    guessed_run(line, mark: &str) =
        "At line {line}, all servers start in a lower term, so this is treated as a new run. If they were supposed to keep their terms, votes and logs, they failed to save them. To remove any doubt, log {mark} before each run.",
        "在第 {line} 行，所有节点都以更低的任期启动，所以从那里算作另一次运行。如果它们本应保留任期、选票和日志，那就是没有保存。在每次运行前写一行 {mark} 即可确定。";
    lines_not_read(count) = "{count} {count|line was|lines were} skipped or partly read", "有 {count} 行没有读取，或只读取了一部分";
    skipped(what: Text, lines: &str) = "{what}: line {lines}", "{what}：第 {lines} 行";
    skipped_lines(what: Text, count: &str, lines: &str) = "{what}: {count} lines ({lines})", "{what}：{count} 行（第 {lines} 行）";
    not_json = "Not JSON", "不是 JSON";
    cut_off = "Truncated", "不完整";
    malformed = "Malformed JSON", "JSON 有错误";
    lacks_field(field: &str) = "JSON without “{field}”", "JSON 中没有“{field}”";
    too_many_servers = "More than a thousand servers", "节点超过一千个";
    unknown_field(field: &str) = "Unknown field “{field}”", "未知字段“{field}”";
    wrong_value(field: &str) = "Invalid value for “{field}”", "“{field}”的值无效";
    misnamed_field(field: &str, meant: &str) = "Unknown field “{field}” (did you mean “{meant}”?)", "未知字段“{field}”（是否应为“{meant}”？）";
    wrong_time = "The time is neither a number nor a date such as 2026-12-21T12:35:27Z", "时间既不是数字，也不是 2026-12-21 12:35:27 这样的日期";
    other_unit(unit: &str) = "“t” is too large for seconds and was read as {unit} (rename it to “{unit}”)", "时间太大，不可能是秒，已按 {unit} 读取（请把字段改名为“{unit}”）";
    other_names(names: &str) = "Unexpected field names (rename {names})", "字段名不同（请改名：{names}）";
    other_quotes = "JSON needs straight double quotes", "JSON 只能用半角双引号";
    not_utf_8 = "Not UTF-8 (save the file as UTF-8)", "不是 UTF-8（请另存为 UTF-8）";
    after_end = "Written after the end of its run", "写在运行结束之后";
    newest_first(command: &str) =
        "The newest line comes first (reverse the lines, for example with {command})",
        "最新的一行排在最前（请把各行的顺序倒过来，例如用 {command}）";
    damaged = "The compressed file is damaged or truncated, and the rest is missing", "压缩文件已损坏或不完整，后面的内容缺失";
    archive(kind: &str) = "This is a {kind} archive: extract it first", "这是 {kind} 压缩包，请先解压";
    not_read_because(name: &str, why: Text) = "{name} cannot be opened. {why}.", "{name} 打不开。{why}。";
    no_events_because(no_events: Text, why: Text) = "{why}. {no_events}", "{why}。{no_events}";

    // Other kinds of logs.
    with_hint(hint: Text, no_events: Text) = "{hint} {no_events}", "{hint}{no_events}";
    log_of_etcd(etcd: &str, tag: &str) =
        "This looks like {etcd}’s ordinary log, which is too coarse to check: search the playground’s examples for the symptom, or build {etcd}’s Raft library with the tag “{tag}” to record a trace.",
        "这像是 {etcd} 的普通日志，信息太少，无法检查：可以按故障现象搜索演练场的示例，或用构建标签 {tag} 编译 {etcd} 的 Raft 库，记录状态变化。";
    log_of_hashicorp(consul: &str, vault: &str, nomad: &str) =
        "This looks like a log of {consul}, {vault} or {nomad}, which is too coarse to check: search the playground’s examples for the symptom, or recreate the outage with its zones.",
        "这像是 {consul}、{vault} 或 {nomad} 的日志，信息太少，无法检查：可以按故障现象搜索演练场的示例，或用机房布局重现这次故障。";
    jepsen_history(jepsen: &str, knossos: &str, porcupine: &str) =
        "This looks like a {jepsen} history, which records clients rather than servers: check it for linearizability with {knossos} or {porcupine}.",
        "这像是 {jepsen} 的操作历史，记录的是客户端而不是节点：请用 {knossos} 或 {porcupine} 检查它是否线性一致。";
    maelstrom_messages(maelstrom: &str, command: &str) =
        "These look like {maelstrom}’s messages, which don’t show the servers’ state: test the node itself, as in “{command}”.",
        "这像是 {maelstrom} 的消息，从中看不出节点的状态：请直接测试节点程序，例如“{command}”。";
    course_log(command: &str) =
        "This looks like the output of a 6.5840 lab: run “{command}” in your solution’s folder, which tests the code without any logging.",
        "这像是 6.5840 实验的输出：请在实验代码所在的目录运行“{command}”，它会直接测试代码，不需要打日志。";

    // What a trace cannot decide.
    doubt_unsaved(line, field: &str) =
        "Cannot tell whether line {line} is a bug: a term or vote was lost in a restart, which is safe if no other server knew about it. To find out, log a line with {field} for each message.",
        "无法判断第 {line} 行是否有错：节点重启后丢了任期或选票；只要别的节点还不知道，这就是安全的。每发一条消息写一行 {field} 即可确定。";
    doubt_half_changed(line) =
        "Cannot tell whether line {line} is a bug: it has a new term with the old vote or role, which is safe in the middle of an update. To find out, log a single line when the server releases its lock.",
        "无法判断第 {line} 行是否有错：任期是新的，选票或角色还是旧的；如果只是改到一半，这就是安全的。改为在释放锁时写一行即可确定。";
    doubt_killed(line, field: &str) =
        "Cannot tell which server wrote line {line}: it picks up where a killed instance left off, so such lines are ignored. To find out, log a line with {field} when an instance is killed, and nothing after that.",
        "无法判断第 {line} 行是谁写的：它接续的是已被终止的旧实例，所以这类行没有计入。终止时写一行 {field}，此后不再写，即可确定。";
    doubt_first_entry(line, field: &str) =
        "Cannot tell whether line {line} is a bug: the entry with term 0 could be entry 1 or a placeholder at index 0. To find out, log its index, as in {field}.",
        "无法判断第 {line} 行是否有错：任期为 0 的条目可能是条目 1，也可能是索引 0 处的占位条目。写出它的索引即可确定，例如 {field}。";
    doubt_check(line, field: &str) =
        "Cannot tell which check is missing at line {line}: the follower either commits past the end of the request or does not compare the previous entry. To find out, log a line with {field} for each request.",
        "无法判断第 {line} 行缺的是哪项检查：Follower 可能提交到了请求的末尾之后，也可能没有核对前一个条目。每收到一个请求写一行 {field} 即可确定。";
    doubt_restart(line, field: &str) =
        "Cannot tell whether line {line} is a bug: the commit index decreases, which is safe only on a restart. To find out, log a line with {field} at each startup.",
        "无法判断第 {line} 行是否有错：提交索引变小了，只有重启时这才是安全的。每次启动时写一行 {field} 即可确定。";
    doubt_log_start(line, field: &str) =
        "Cannot tell whether line {line} is a bug: the trace does not say where a log begins after a snapshot. To find out, log the index before the first entry as {field}.",
        "无法判断第 {line} 行是否有错：看不出快照之后的日志从哪里开始。用 {field} 写出第一个条目之前的索引即可确定。";
    doubt_snapshot(line, field: &str) =
        "Cannot tell whether line {line} is a bug: the server keeps entries that conflict with committed ones, unless a snapshot replaced them. To find out, add {field} to that line (0 for no snapshot).",
        "无法判断第 {line} 行是否有错：该节点留着与已提交条目冲突的条目，除非它们已被快照取代。在这一行写上 {field}（没有快照时写 0）即可确定。";
    doubt_logs(line, field: &str) =
        "Cannot tell whether line {line} is a bug: the trace does not show which entries the followers accept. To find out, log a line with {field} whenever a log changes.",
        "无法判断第 {line} 行是否有错：从记录中看不出 Follower 接受了哪些条目。日志每次变化时写一行 {field} 即可确定。";

    // The guarantees that are only checked in traces, and the display of a violation.
    guarantees = "Guarantees", "保证";
    all_hold = "No guarantee is broken", "没有违反任何保证";
    checked(guarantees: Vec<Text>) = "As far as the trace shows, these hold: {guarantees}.", "从这份记录看，以下各条都成立：{guarantees}。";
    all_read_hold = "No guarantee is broken in the readable part", "能读取的部分没有违反任何保证";
    one_vote_per_term = "One Vote per Term", "每个任期一票";
    one_vote_per_term_says = "A server votes for at most one candidate in a term. §5.2", "一个节点在一个任期内最多投一票。§5.2";
    terms_never_fall = "Monotonic Terms", "任期不减小";
    terms_never_fall_says = "A server’s current term never decreases, even across restarts. §5.1", "节点的当前任期从不减小，重启也一样。§5.1";
    commits_never_fall = "Monotonic Commits", "提交不倒退";
    commits_never_fall_says = "A running server’s commit index never decreases.", "节点运行期间，提交索引从不减小。";
    what_led_to_it = "What led to it", "事情的经过";
    line(line: &str) = "trace line {line}", "记录第 {line} 行";
    also_broken = "Also broken", "还违反了";
    expectations = "Test Expectations", "测试的预期";
    test_failed = "The test that recorded this trace failed here.", "生成这份记录的测试在这里失败。";
    consequences = "Broken as a consequence", "由此还违反了";
    usually(what: Text) = "The usual cause: {what}.", "通常是因为{what}。";
    the_cause(what: Text) = "The cause: {what}.", "原因是{what}。";
    possible_causes(what: Text) = "Possible causes: {what}.", "可能的原因：{what}。";
    either(first: Text, second: Text) = "{first}; or {second}", "{first}；或者{second}";
    see_rule = "See what the rule is for:", "看看这条规则防的是什么：";

    // The broken guarantee in a few words.
    two_leaders(term) = "Two leaders in term {term}", "任期 {term} 有两个 Leader";
    voted_twice(server: &str, term) = "{server} voted twice in term {term}", "{server} 在任期 {term} 投了两次票";
    term_fell(server: &str) = "{server}’s term decreased", "{server} 的任期变小了";
    commit_fell(server: &str) = "{server}’s commit index decreased", "{server} 的提交索引变小了";
    leader_removed(server: &str) = "{server} removed entries from its own log while it was leader", "{server} 身为 Leader，却删除了自己日志中的条目";
    logs_differ(index) = "Two logs have the same term at index {index} but differ", "两份日志在索引 {index} 处任期相同，内容却不同";
    leader_lacks(server: &str, index) = "Leader {server} is missing committed entry {index}", "Leader {server} 缺少已提交的条目 {index}";
    committed_differently(index) = "Two servers committed different entries at index {index}", "两个节点在索引 {index} 提交了不同的条目";

    // What happened. Each begins with the name of a server and a space.
    elected(server: &str, term) = "{server} became the leader of term {term}", "{server} 成为任期 {term} 的 Leader";
    leads(server) = "{server:name} became the leader", "{server:name} 当选 Leader";
    became_candidate(server, term) = "{server:name} became a candidate in term {term}", "{server:name} 在任期 {term} 开始竞选";
    began_pre_vote(server) = "{server:name} asked whether it could win an election", "{server:name} 发起预投票";
    stepped_down(server) = "{server:name} stepped down as leader", "{server:name} 退位";
    gave_up(server) = "{server:name} gave up its candidacy", "{server:name} 放弃竞选";
    voted(server: &str, candidate: &str, term) = "{server} voted for {candidate} in term {term}", "{server} 在任期 {term} 投票给 {candidate}";
    voted_for_itself(server: &str, term) = "{server} voted for itself in term {term}", "{server} 在任期 {term} 投票给自己";
    started(server) = "{server:name} started", "{server:name} 启动";
    stopped(server) = "{server:name} stopped", "{server:name} 停止运行";
    restarted(server: &str) = "{server} restarted", "{server} 重启";
    restarted_in(server: &str, term) = "{server} restarted in term {term}", "{server} 重启，任期为 {term}";
    restarted_without_vote(server: &str, term) = "{server} restarted in term {term} without a vote", "{server} 重启，任期为 {term}，没有选票";
    restarted_with_vote(server: &str, term, candidate: &str) = "{server} restarted in term {term} with its vote for {candidate}",
        "{server} 重启，任期为 {term}，仍记得投票给 {candidate}";
    term_went_back(server: &str, from, to) = "{server} went from term {from} back to term {to}", "{server} 从任期 {from} 退回任期 {to}";
    commit_went_back(server: &str, from, to) = "{server} lowered its commit index from {from} to {to}",
        "{server} 曾提交到条目 {from}，现在只到 {to}";
    committed(server: &str, index, entry: Text) = "{server} committed entry {index}: {entry}", "{server} 提交条目 {index}：{entry}";
    committed_up_to(server, index) = "{server:name} committed up to entry {index}", "{server:name} 提交到条目 {index}";
    lacks(server: &str, index) = "{server} is the leader but does not have entry {index}", "{server} 是 Leader，却没有条目 {index}";
    has(server: &str, index, entry: Text) = "{server} has {entry} at index {index}", "{server} 的条目 {index} 是{entry}";
    has_after(server: &str, index, entry: Text, previous: Text) = "{server} has {entry} at index {index}, after {previous}",
        "{server} 的条目 {index} 是{entry}，前一个是{previous}";
    removed(server: &str, index) = "{server} removed entry {index}", "{server} 删除条目 {index}";
    removed_many(server: &str, first, last) = "{server} removed entries {first} to {last}", "{server} 删除条目 {first} 到 {last}";
    acknowledged_without(server: &str, index) = "{server} acknowledged entry {index} but does not have it", "{server} 确认了条目 {index}，自己却没有它";
    counted(server: &str, had, voters) = "{server} was backed by only {had} of {voters} servers, which is not a majority",
        "{server} 这时只有 {had} 个节点（共 {voters} 个），没有过半";
    cleared_vote(server: &str, candidate: &str, term) = "{server} cleared its vote for {candidate} while still in term {term}",
        "{server} 仍在任期 {term}，却清除了投给 {candidate} 的选票";
    carried_vote(server: &str, candidate: &str, term) = "{server} carried its vote for {candidate} into term {term}",
        "{server} 把投给 {candidate} 的选票带进了任期 {term}";
    appended_without_leading(server: &str, index) = "{server} created entry {index} although it is not the leader", "{server} 不是 Leader，却新建了条目 {index}";
    appended_twice(server: &str, index, again) = "{server} stored entry {index} again at index {again}", "{server} 把条目 {index} 又存到了索引 {again}";
    misreported_last_term(server: &str, term) = "{server} wrongly claimed that its log ends in term {term}", "{server} 声称自己的日志止于任期 {term}，与实际不符";
    stayed_leader(server: &str, term) = "{server} moved to term {term} but remained the leader", "{server} 进入任期 {term}，却没有退位";
    stayed_candidate(server: &str, term) = "{server} moved to term {term} but remained a candidate", "{server} 进入任期 {term}，却没有放弃竞选";
    accepted_without(server: &str, index) = "{server} accepted a request without having its previous entry, {index}",
        "{server} 没有请求所要求的前一个条目 {index}，却接受了请求";
    committed_early(server: &str, index, had, voters) = "{server} committed entry {index}, which only {had} of {voters} servers had",
        "{server} 提交了条目 {index}，但 {voters} 个节点中只有 {had} 个有它";
    took_snapshot(server, index) = "{server:name} has a snapshot up to entry {index}", "{server:name} 有了快照（截至条目 {index}）";
    switched_members(server, members: &str) = "{server:name} switched to a configuration of {members}", "{server:name} 启用新的成员：{members}";
    sent_from(message: Text, source: &str) = "{message}, sent at {source}", "{message}，发送位置 {source}";
    after_message(source: &str) = "It received a message that was sent at {source}.", "它收到了一条消息，发送位置是 {source}。";
    in_code(source: &str) = "This happened at {source}.", "代码位置：{source}。";
    noted(server, note: &str) = "{server:name} noted: {note}", "{server:name} 记录：{note}";

    // Entries.
    entry_of(term) = "an entry from term {term}", "任期 {term} 的条目";
    value_of(value: &str, term) = "{value} from term {term}", "任期 {term} 的 {value}";
    some_entry = "an entry from an unknown term", "任期未知的条目";

    // Messages.
    message(kind: &str, from: &str, to: &str) = "{kind} from {from} to {to}", "{from} 发给 {to} 的 {kind}";
    message_in_term(kind: &str, from: &str, to: &str, term) = "{kind} from {from} to {to}, term {term}", "{from} 发给 {to} 的 {kind}，任期 {term}";

    // Below a server in the ring.
    name(name: &str) = "{name}", "{name}";
    since(us) = "since {us:s} s", "自第 {us:s} 秒";
    not_heard_of = "not seen", "未出现";

    // What is usually wrong in a program that breaks a rule.
    blame_one_vote_per_term = "a server grants its vote even though it has voted for another candidate", "节点已经投票给别的 Candidate，却又投了一次";
    blame_persist_vote = "a server replies or requests votes without having saved its term and vote", "节点还没有保存任期和选票就发出了响应或投票请求";
    blame_record_own_vote = "a candidate does not record its vote for itself", "Candidate 没有记录投给自己的一票";
    blame_match_vote_term = "a candidate counts votes from earlier terms", "Candidate 把旧任期的选票也算了进去";
    blame_distinct_votes = "a candidate counts a vote twice when the reply is duplicated", "响应重复送达时，同一票被算了两次";
    blame_majority = "a server treats half of the servers as a majority", "节点把半数当成了过半";
    blame_log_up_to_date = "a server votes for a candidate whose log is behind its own", "节点投票给了日志比自己旧的 Candidate";
    blame_compare_term_first = "a server votes without first comparing the logs’ last terms", "节点投票时没有先比较末尾条目的任期";
    blame_commit_own_term_only = "a leader commits an entry from an earlier term by counting replicas", "Leader 靠统计副本数提交了旧任期的条目";
    blame_adopt_higher_term = "a server votes in a higher term without adopting that term", "节点在更高的任期投了票，却没有更新自己的任期";
    blame_refuse_lower_term = "a server accepts messages from a lower term", "节点接受了任期更低的消息";
    blame_check_previous_entry = "a follower accepts a request without checking the previous entry", "Follower 不核对前一个条目就接受请求";
    blame_truncate_only_on_conflict = "a follower removes entries even though they match the request", "条目并不冲突，Follower 却删除了它们";
    blame_bound_commit_by_match = "a follower commits entries that it has not compared with the leader’s", "Follower 提交了没有与 Leader 核对过的条目";
    blame_acknowledge_only_the_request = "a follower acknowledges more than the request contained", "Follower 确认的条目比请求中的还多";
    blame_hint_is_not_match = "a leader counts a server that has not acknowledged the entry, or treats too few servers as a majority",
        "Leader 把没有确认条目的节点也算了进去，或者没有过半就提交了";
    blame_cleared_vote = "a server clears its vote even though its term has not changed", "任期没有变，节点却清除了选票";
    blame_carried_vote = "a server does not clear its vote when it moves to a higher term", "节点进入更高的任期时没有清除选票";
    blame_kept_role = "a server does not become a follower when it sees a higher term", "节点看到更高的任期后没有转为 Follower";
    blame_kept_conflict = "a follower keeps entries that conflict with the request", "条目与请求冲突，Follower 却保留了它们";
    blame_altered_entries = "a follower does not store entries exactly as it receives them, each with its own term and index",
        "Follower 没有按原样保存收到的条目，改动了它们的任期或位置";
    blame_appends_blindly = "a follower appends entries that it already has", "Follower 把已有的条目又追加了一遍";
    blame_follower_appends = "a server that is not the leader adds a client’s request to its log", "不是 Leader 的节点把客户端的请求写进了日志";
    blame_leader_truncates = "a new leader removes entries from its own log", "新 Leader 删除了自己日志里的条目";
    blame_wrong_last_term = "a candidate does not send the term of its last entry with its vote request", "Candidate 请求投票时，带的不是自己最后一个条目的任期";
    blame_commit_on_start = "a server that restarts treats its whole log as committed", "节点重启后把整份日志都当成了已提交";
    blame_lowered_commit = "a follower takes its commit index from a request even if its own is higher", "Follower 自己的提交位置更高，却仍按请求把它改低了";
    blame_stale_reply = "a leader counts an AppendEntries reply from an earlier term", "旧任期的 AppendEntries 响应也被 Leader 算了进去";
    blame_match_not_reset = "a leader keeps matchIndex from an earlier term in which it led", "节点再次当选时没有重置 matchIndex";
    blame_match_too_high = "a leader sets matchIndex higher than what the follower acknowledged", "Leader 记录的 matchIndex 超过了 Follower 确认的位置";
    blame_counted_rejection = "a leader counts a rejection as an acknowledgement", "Leader 把拒绝当成了确认";
    blame_counted_refusal = "a candidate counts a refusal as a vote", "Candidate 把拒绝也算成了选票";
    blame_kept_votes = "a candidate keeps the votes from its previous election", "Candidate 沿用了上一轮选举的选票";
    blame_too_few = "a server treats fewer than half of the servers as a majority", "不到半数就被当成了过半";
    blame_persist_before_acknowledge = "a server acknowledges entries before it has saved them", "节点还没有保存条目就确认了";
    blame_overlapping_majorities = "the new members decide alone before the change is complete", "成员变更还没有完成，新成员就单独做了决定";
    blame_only_voters_count = "a leader counts a server that is not a voter", "Leader 把没有投票权的节点也算了进去";
    blame_own_term_before_membership = "a leader changes the membership before it has committed an entry from its own term", "Leader 还没有提交本任期的条目就变更了成员";
    blame_keep_matching_suffix = "a snapshot removes entries that follow it", "安装快照时，删掉了快照之后的条目";
    blame_configuration_when_appended = "a server uses a new configuration only once it is committed", "节点等到新配置提交后才使用它";
}
