//! Branches, their comparison, and the marks on the slider.

use crate::Text;

crate::texts! {
    time;

    // The list of branches.

    branches_hint = "Changing something in the past starts a new branch. Every branch with an action of yours is kept.",
        "回到过去做一个操作，就会产生新的分支。含有你的操作的分支都会保留。";
    no_branches = "There is only one branch so far. Go back in time and change something to start a new one; this branch will be kept.",
        "目前只有一个分支。回到过去做一个操作，就会产生新的分支，这一个也会保留。";
    branch(number) = "Branch {number}", "分支 {number}";
    shown_now = "Shown now", "当前显示";
    reaches(us, leader: Text) = "runs to {us:s} s · {leader}", "到 {us:s} 秒 · {leader}";
    led_by(server, term) = "{server:name} leads term {term}", "{server:name} 是任期 {term} 的 Leader";
    no_leader = "no leader", "没有 Leader";
    begins_at = "branches off at", "分岔于";
    here(what: Text) = "on the current branch instead: {what}", "当前分支则是：{what}";
    later(us, what: Text) = "{what} (at {us:s} s)", "{what}（{us:s} 秒）";
    nothing_done = "no action", "没有操作";
    switch = "Switch to it", "切换到此分支";
    compare = "Compare", "对比";
    stop_comparing = "Stop comparing", "结束对比";

    // What was done in a branch, in a few words.

    client_request(client, label: &str) = "{client:or C#} requested {label}", "{client:or C#} 请求 {label}";
    partitioned = "network partition", "网络分区";
    all_links_healed = "all links healed", "恢复全部链路";
    message_dropped = "a message dropped", "丢弃一条消息";
    message_delayed = "a message delayed", "延迟一条消息";
    message_duplicated = "a message duplicated", "复制一条消息";
    members_changed = "members changed", "变更成员";
    leadership_transferred(server) = "leadership transferred to {server:name}", "领导权移交给 {server:name}";
    snapshot_taken(server) = "snapshot taken on {server:name}", "{server:name} 生成快照";
    rule_changed = "a rule switched on or off", "开启或关闭一条规则";
    fault(server) = "a fault on {server:name}", "{server:name} 发生故障";
    setting_changed = "a setting changed", "修改设置";

    // Two branches side by side.

    simulated_since(us) = "no actions from you since {us:s} s", "{us:s} 秒后无人操作";
    first_difference = "First events that differ", "最先不同的事件";
    nothing_until_now = "nothing else so far", "到此刻为止没有其他事件";
    no_difference = "There is no difference at this moment.", "此刻没有区别。";
    not_started = "not started", "尚未加入";
    role = "role", "角色";
    term = "term", "任期";
    voted_for = "voted for", "投票给";
    commit_index = "committed up to", "已提交至";
    last_entry = "last entry", "末尾条目";
    nothing = "—", "—";
    logs_differ_from(index) = "the logs diverge at entry {index}", "日志从条目 {index} 起不同";
    client_waits_for(client) = "{client:or client #} is waiting for", "{client:or 客户端 #} 正在等待";

    // The marks on the slider.

    turn(us, what: Text) = "{us:s} {what}", "{us:s} {what}";
    legend_elected = "is elected", "当选";
    legend_commits = "commits", "提交";
    legend_crashes = "crashes", "宕机";
    legend_starts = "starts", "启动";
    mark(us, what: Text) = "{us:s} s: {what}", "第 {us:s} 秒：{what}";
    mark_of_server(us, server: Text, what: Text) = "{us:s} s: {server} {what}", "第 {us:s} 秒：{server} {what}";
}
