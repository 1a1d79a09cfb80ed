//! The sequence diagram. Its labels are short, and in the present tense.

use crate::Text;

crate::texts! {
    sequence;

    tab = "Sequence", "时序图";
    name = "Sequence diagram", "时序图";
    keys = "Sequence diagram. The up and down arrow keys move between rows, and Enter selects one.", "时序图。上下方向键在各行之间移动，Enter 选中。";
    crash(name: &str) = "Crash {name}", "让 {name} 宕机";
    restart(name: &str) = "Restart {name}", "重启 {name}";
    arrow(from: Text, to: Vec<Text>, said: &str) = "{from} to {to}: {said}", "{from} 发给 {to}：{said}";
    client = "client", "客户端";
    the_operator = "operator", "管理员";
    numbered_client(client) = "client C{client}", "客户端 C{client}";

    with_space(one: Text, next: Text) = "{one} {next}", "{one} {next}";
    with_comma(one: Text, next: Text) = "{one}, {next}", "{one}，{next}";
    with_colon(one: Text, next: Text) = "{one}: {next}", "{one}：{next}";
    with_semicolon(one: Text, next: Text) = "{one}; {next}", "{one}；{next}";
    in_parentheses(one: Text, remark: Text) = "{one} ({remark})", "{one}（{remark}）";
    in_quotes(name: Text) = "“{name}”", "“{name}”";
    in_brackets(entries: Text) = "[{entries}]", "[{entries}]";

    // Arrows.
    term(term) = "term\u{a0}{term}", "任期 {term}";
    proposed_term(term) = "for term\u{a0}{term}", "拟用任期 {term}";
    vote_granted = "vote granted", "同意投票";
    vote_denied = "vote denied", "拒绝投票";
    pre_vote_granted = "pre-vote granted", "同意预投票";
    pre_vote_denied = "pre-vote denied", "拒绝预投票";
    granted = "granted", "同意";
    denied = "denied", "拒绝";
    term_is(term) = "my term is {term}", "我的任期是 {term}";
    voted_for(server) = "voted for {server:name}", "已投给 {server:name}";
    log_behind = "your log is behind", "你的日志落后";
    logs_equal = "our logs are equal", "我们的日志一样新";
    has_a_leader = "the leader is alive", "已有 Leader";
    heartbeat = "heartbeat", "心跳";
    commit(index) = "commit {index}", "提交到 {index}";
    no_op = "no-op", "空条目";
    entry(index) = "entry\u{a0}{index}", "条目 {index}";
    success = "OK", "成功";
    has(entry: Text) = "has {entry}", "已有 {entry}";
    rejected = "rejected", "拒绝";
    lacks_entry(index) = "no entry {index}", "没有条目 {index}";
    entry_differs(index, term) = "entry {index} is from term {term}", "条目 {index} 属于任期 {term}";
    up_to(index) = "up to entry {index}", "到条目 {index}";
    piece(index, offset) = "up to entry {index}, from byte {offset}", "到条目 {index}，从第 {offset} 字节起";
    removed = "(you were removed)", "（你已被移除）";
    received = "received", "已收到";
    bytes(count) = "{count} bytes", "{count} 字节";
    write(write: &str) = "write {write}", "写入 {write}";
    read(key: &str) = "read {key}", "读取 {key}";
    read_locally(key: &str) = "read {key} locally", "本地读取 {key}";
    again(request: Text) = "{request} again", "再次{request}";
    written(write: &str) = "{write} written", "{write} 已写入";
    no_value(key: &str) = "no {key}", "没有 {key}";
    not_as_expected = "not as expected", "与预期不符";
    set_voters(servers: Vec<Text>) = "make {servers} the voters", "把投票成员换成 {servers}";
    late_answer = "answer", "响应";
    try_at(leader) = "ask {leader:name}", "请找 {leader:name}";
    not_the_leader = "not the leader", "不是 Leader";
    refused = "refused", "被拒绝";
    outcome_unknown = "outcome unknown", "结果未知";
    lost = "lost", "丢失";
    in_flight = "in\u{a0}flight", "在途";
    still_in_flight = "has not arrived yet", "至今尚未到达";
    in_flight_to(servers: Vec<Text>) = "in flight to {servers}", "正发往 {servers}";
    delayed = "delayed", "延迟";
    duplicate = "network’s duplicate", "网络产生的副本";

    // Badges.
    follower = "follower", "Follower";
    pre_candidate = "pre-candidate", "PreCandidate";
    candidate = "candidate", "Candidate";
    leader = "leader", "Leader";
    down = "down", "已宕机";
    term_from(server) = "learned from {server:name}", "从 {server:name} 得知";
    no_majority = "hears no majority", "联系不上多数派";
    no_voter = "no longer a voter", "不再是投票成员";
    times_out = "times out", "超时";
    crashes = "crashes", "宕机";
    crashes_with_vote = "crashes, forgets its vote", "宕机，丢了投票记录";
    crashes_with_entries(count) = "crashes, loses {count} {count|entry|entries}", "宕机，丢了 {count} 个条目";
    starts = "starts", "启动";
    restarts = "restarts", "重启";
    paused = "paused", "暂停";
    resumes = "resumes", "恢复运行";
    disk_stalls = "disk stalls", "磁盘卡住";
    disk_works = "disk works again", "磁盘恢复";
    disk_erased = "disk erased", "磁盘被清空";
    write_fails = "disk write fails", "写盘失败";
    clock_jumps_back(us) = "clock jumps back {us:ms} ms", "时钟回拨 {us:ms} 毫秒";
    clock_jumps_ahead(us) = "clock jumps ahead {us:ms} ms", "时钟拨快 {us:ms} 毫秒";
    disk_takes(us) = "disk now takes {us:ms} ms", "写盘改为需要 {us:ms} 毫秒";
    timer_runs_out = "timer expires", "定时器到期";
    clock_is_fast = "clock runs fast", "时钟变快";
    clock_is_slow = "clock runs slow", "时钟变慢";
    refuses = "refuses", "拒绝";
    log(terms: &str) = "log terms {terms}", "日志任期 {terms}";
    empty_log = "empty log", "日志为空";
    overwrites(count) = "deletes {count} {count|entry|entries}", "删除 {count} 个条目";
    deletes(entries: Text) = "deletes {entries}", "删除 {entries}";
    appends(entries: Text) = "appends {entries}", "追加 {entries}";
    on_disk(entries: Text) = "writes {entries} to disk", "{entries} 落盘";
    ignores(why: Text) = "ignores it: {why}", "不予理会：{why}";
    not_a_member = "not from a member", "对方不是成员";
    votes(count) = "{count}\u{a0}{count|vote|votes}", "{count} 票";
    change_under_way = "a change is pending", "上一次变更尚未完成";
    next_index(server, index) = "nextIndex[{server:name}] = {index}", "nextIndex[{server:name}] = {index}";
    commits(entries: Text) = "commits {entries}", "提交 {entries}";
    commits_with(entries: Text, copies, voters) = "commits {entries}: {copies}\u{a0}of\u{a0}{voters}", "提交 {entries}：{copies}/{voters}";
    holds(entry: Text, term) = "cannot commit {entry} from term {term} yet", "{entry} 属于任期 {term}，暂不能提交";
    applies(entries: Text) = "applies {entries}", "应用 {entries}";
    compacts(index) = "snapshot up to entry {index}", "快照到条目 {index}";
    installs_snapshot = "installs the snapshot", "安装快照";
    gives_up_transfer = "gives up the transfer", "放弃转移";
    read_waits = "read waits for a commit", "读请求等待提交";
    lease_holds = "trusts its lease", "认为租约有效";
    confirmed = "leadership confirmed", "确认仍是 Leader";
    violated(guarantee: Text) = "violates “{guarantee}”", "违反“{guarantee}”";

    // The tables of states.
    state_before = "State before", "此前的状态";
    state_now = "State now", "当前状态";
    no_answer_yet = "no answer yet", "尚未得到结果";
    waiting = "waiting", "等待中";
    newcomer = "new server", "新节点";
    no_vote_recorded = "no vote recorded", "没有投票记录";
    lease = "lease", "租约";
    voters = "voters", "投票者";
    old_group(voters: Text) = "old: {voters}", "旧：{voters}";
    new_group(voters: Text) = "new: {voters}", "新：{voters}";
    old_voters = "old voters", "旧投票者";
    new_voters = "new voters", "新投票者";
    share_of(count, all, voters: Text, needed) = "{count} of {all} {voters}, {needed} needed", "{all} 个{voters}中有 {count} 个，需要 {needed} 个";
    copies_known(leader, entry: Text, share: Text) = "Copies of {entry} that {leader:name} counts: {share}", "{leader:name} 统计的 {entry} 副本：{share}";
    votes_counted(candidate, share: Text) = "Votes that {candidate:name} counts: {share}", "{candidate:name} 统计的选票：{share}";
    counted = "counted", "已计入";
    not_counted = "not counted", "未计入";
    time_left(ms) = "{ms} ms left", "还剩 {ms} 毫秒";
    retried(write: &str) = "{write} (retry)", "{write}（重试）";
    values = "values", "状态机";
    in_snapshot = "in snapshot", "在快照中";

    // Bands.
    link(from: Text, arrow: &str, to: Text) = "{from}\u{a0}{arrow}\u{a0}{to}", "{from} {arrow} {to}";
    cut(links: Text) = "network cut: {links}", "网络断开：{links}";
    already_cut(links: Text) = "links already cut: {links}", "此前已断开：{links}";
    healed(links: Text) = "network healed: {links}", "网络恢复：{links}";
    partition(groups: Text) = "partition: {groups}", "分区：{groups}";
    all_healed = "network healed", "网络恢复";
    rule_on(rule: &str) = "rule on: {rule}", "开启规则：{rule}";
    rule_off(rule: &str) = "rule off: {rule}", "关闭规则：{rule}";
    operator(request: Text) = "operator: {request}", "管理员：{request}";
    milliseconds(ms) = "{ms} ms", "{ms} 毫秒";
    seconds(whole, tenths) = "{whole}.{tenths} s", "{whole}.{tenths} 秒";
    later(time: Text) = "{time} later", "{time}后";
    heartbeat_count(count) = "{count} {count|heartbeat|heartbeats}", "{count} 轮心跳";
    repeat_count(count) = "{count} {count|resend|resends}", "{count} 次重发";

    // What is left out.
    failed_elections(candidates: Vec<Text>, count, term) = "{candidates} started {count} more {count|election|elections} without a winner, up to term {term}", "{candidates} 又发起 {count} 轮选举，无人胜出，直到任期 {term}";
    skipped(count) = "{count} more {count|event|events} left out", "此处略去 {count} 个事件";
    earlier = "Earlier events are not shown.", "更早的事件未画出。";
    left_out(things: Vec<Text>) = "Not shown: {things}.", "未画出：{things}。";
    other(things: Text) = "other {things}", "其余的{things}";
    two_stages = "Two-stage elections: a follower enters the new term first, and becomes a candidate after a random wait.",
        "两阶段选举：Follower 先进入新任期，随机等待之后才成为 Candidate。";
    without_rule(rule: Text) = "Rule switched off: “{rule}”", "已关闭的规则：“{rule}”";
    rules_off(count, rules: &str) = "{count|Rule|Rules} switched off: {rules}.", "已关闭 {count} 条规则：{rules}。";
    elections = "election messages", "选举消息";
    entries = "AppendEntries", "AppendEntries";
    replies = "AppendEntries replies", "AppendEntries 的响应";
    requests = "clients’ requests", "客户端请求";
    heartbeats = "heartbeats", "心跳";
    no_ops = "no-op messages", "空条目的消息";
    retries = "retries", "重试";
    clients = "clients", "客户端";
    on_links(links: Text) = "messages {links}", "{links} 之间的消息";
    other_messages = "other messages", "其余消息";
    cut_links = "cut links", "链路的通断";
    automatic_clients = "automatic clients", "自动客户端";
    repeats = "repeated requests", "重复的请求";
    routine_heartbeats = "routine heartbeats", "例行心跳";
}
